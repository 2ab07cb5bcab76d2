//! What a verdict says about who waits for whom, who holds the lock and when it becomes free agrees
//! with the servers' facts. A claim about the future is checked by letting the run go on.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId, Table, TaskState, World};
use lockscope_core::systems::{Fact, Locks};
use lockscope_narrate::headline;

use super::lock_designs::{LOCKS, two_clients};
use super::planted_lines::planted_case;
use crate::support::{Case, Draws, replay_hint, replaying, seeds, usual_or_full, world_at};

const CLIENTS: [(ProcId, &str); 2] = [(ProcId(0), "Client A"), (ProcId(1), "Client B")];

/// Whether the running servers have this client as the holder. Independent nodes need a majority.
fn holds(run: &Run, world: &World<Locks>, client: ProcId) -> bool {
    let servers = Vec::from_iter(run.names().of_kind(NodeKind::Service));
    let is_holder = |fact: &Fact| match *fact {
        Fact::Holder { client: of, .. } | Fact::Seat { client: of, holds: true, .. } => {
            of == client
        }
        _ => false,
    };
    let agreeing = servers.iter().filter(|server| world.facts(**server).iter().any(is_holder));
    let needed = if run.names().deployment.is_independent() { servers.len() / 2 + 1 } else { 1 };
    agreeing.count() >= needed
}

/// The time in `… at 12.40 s.`
fn last_time(sentence: &str) -> Option<Micros> {
    let seconds = sentence.rsplit_once(" at ")?.1.trim_end_matches('.').strip_suffix(" s")?;
    Some(Micros((seconds.parse::<f64>().ok()? * 1e6).round() as u64))
}

/// The end of a run, and the same run with more time.
struct Evidence<'a> {
    run: &'a Run,
    end: World<Locks>,
    longer: &'a dyn Fn(Micros) -> Run,
}

impl Evidence<'_> {
    fn holder(&self) -> Option<ProcId> {
        CLIENTS.iter().map(|client| client.0).find(|client| holds(self.run, &self.end, *client))
    }

    /// Whether the present holder still has the lock at a later time. `None` if the run ends before.
    fn is_kept_until(&self, at: Micros) -> Option<bool> {
        let (run, holder) = ((self.longer)(at), self.holder()?);
        (run.end >= at).then(|| holds(&run, &world_at(&run, at), holder))
    }

    /// The kind of a sentence's claim, and whether it is true. `None` if it makes no such claim.
    fn test(&self, sentence: &str) -> Option<(&'static str, bool)> {
        let has = |words: &str| sentence.contains(words);
        let subject = CLIENTS.iter().find(|client| sentence.starts_with(client.1)).map(|own| own.0);
        let holds_now = |client| holds(self.run, &self.end, client);
        let margin = Micros::from_secs(3);
        Some(match subject {
            _ if has("waiting for each other") => {
                ("cycle", CLIENTS.iter().all(|client| holds_now(client.0)))
            }
            // The servers do not know who has created a persistent znode.
            _ if self
                .run
                .names()
                .programs
                .concat()
                .concat()
                .contains(&"create lock sequential".into()) =>
            {
                return None;
            }
            Some(client) if has("holds the lock") && !has("thinks") && !has("thought") => {
                ("holder", holds_now(client) && has("but is down") == self.end.is_down(client))
            }
            Some(client) if has("is waiting behind") => {
                let is_waiting =
                    matches!(self.end.task(client, 0), Some((TaskState::Waiting(_), _)));
                let ahead = CLIENTS.iter().find(|own| has(&format!("behind {}", own.1)));
                ("queue", is_waiting && self.has_entry(ahead.map_or(client, |own| own.0)))
            }
            Some(_) if has("inserted row") => (
                "row",
                self.facts()
                    .any(|fact| matches!(fact, Fact::Table { rows, .. } if !rows.is_empty())),
            ),
            _ if has("can take over at") || has("free when the lease expires at") => {
                let at = last_time(sentence)?;
                let is_early =
                    self.is_kept_until(at.since(margin).max(self.run.end)) == Some(false);
                (
                    "expiry",
                    at >= self.run.end
                        && !is_early
                        && self.is_kept_until(at.plus(margin)) != Some(true),
                )
            }
            _ if has("free when the lease expires")
                || has("free when the holder's session ends") =>
            {
                let later = self.run.end.plus(Micros::from_secs(1_000));
                ("release", self.is_kept_until(later) != Some(true))
            }
            _ if has("stays taken until it is deleted") || has("never expires") => {
                let later = self.run.end.plus(Micros::from_secs(120));
                ("for ever", self.is_kept_until(later) != Some(false))
            }
            _ => return None,
        })
    }

    fn facts(&self) -> impl Iterator<Item = Fact> {
        self.run.names().of_kind(NodeKind::Service).flat_map(|server| self.end.facts(server))
    }

    fn has_entry(&self, client: ProcId) -> bool {
        self.facts().any(|fact| matches!(fact, Fact::Seat { client: of, .. } if of == client))
    }
}

fn random_fault(draws: &mut Draws, server: &str) -> String {
    let (client, at) = (draws.pick(&["client-a", "client-b"]), draws.up_to(12_000));
    let (length, number) = (1 + draws.up_to(40), 1 + draws.up_to(3));
    match draws.up_to(6) {
        0 => format!("kill {client} before write#1"),
        1 => format!("at {at}ms kill {client}"),
        2 => format!("at {at}ms pause {client} for {length}s"),
        3 => format!("at {at}ms cut {client} {server} for {length}s"),
        4 => format!("drop {client}>{server}#{number}"),
        5 => format!("drop {server}>{client}#{number}"),
        _ => format!("at {}ms kill client-a; drop client-b>{server}#{number}", 200 + at / 20),
    }
}

fn random_scenario(lock: super::lock_designs::Lock, draws: &mut Draws) -> Option<Case> {
    let mut case = match draws.up_to(1) {
        0 => planted_case(lock, draws)?.0,
        _ => two_clients(lock, draws, |program| program),
    };
    let run = case.run();
    let server = &run.names().node(run.names().of_kind(NodeKind::Service).next()?).id;
    for _ in 0..draws.up_to(2) {
        case = case.edits(&random_fault(draws, server));
    }
    Some(case.until(&format!("{}ms", 14_000 + draws.up_to(40_000))))
}

#[test]
fn each_claim_about_waits_and_holders_agrees_with_the_servers() {
    let (mut false_claims, mut tested) = (Vec::new(), Table::new());
    for seed in seeds(usual_or_full(60, 600)) {
        let mut draws = Draws::new(seed);
        for lock in LOCKS {
            let Some(case) = random_scenario(lock, &mut draws) else { continue };
            let run = case.run();
            let longer = |until: Micros| {
                let copy = Case { scenario: case.scenario.clone(), edits: case.edits.clone() };
                copy.until(&format!("{}ms", until.0 / 1_000 + 1)).run()
            };
            let end = crate::support::world_when(
                &run,
                EventId(run.record.events.len() as u32 - 1),
                run.end,
            );
            let (evidence, verdict) =
                (Evidence { run: &run, end, longer: &longer }, headline(&run));
            for sentence in verdict.rest.split_inclusive(". ").map(str::trim) {
                let Some((kind, is_true)) = evidence.test(sentence) else { continue };
                *tested.entry(kind).or_insert(0) += 1;
                if !is_true {
                    let (system, edits, all) = (lock.system, &case.edits, &verdict.rest);
                    let hint = replay_hint(seed);
                    false_claims.push(format!("{system} {edits:?}: `{sentence}` in: {all} {hint}"));
                }
            }
        }
    }
    assert!(false_claims.is_empty(), "{} claims: {false_claims:#?}", false_claims.len());
    println!("{tested:?}");
    let kinds = ["holder", "queue", "row", "expiry", "for ever"];
    assert!(replaying() || kinds.iter().all(|kind| tested.get(kind) >= Some(&5)), "{tested:?}");
}
