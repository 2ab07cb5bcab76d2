//! A verdict's evidence has the request that created the state which blocks a client. The oracle finds that
//! request by comparing the servers' facts after each step, and reads no testimony.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Micros, ProcId, Record, Set, Table, What, World};
use lockscope_core::systems::{Fact, Locks};
use lockscope_narrate::{EvidenceRow, explained};

use super::lock_designs::{KEY, LOCKS, Lock, QUORUM, two_clients};
use crate::support::{Draws, replay_hint, replaying, seeds, usual_or_full};

const A: ProcId = ProcId(0);

/// The servers' records that keep others out for Client A: its key, lease, queue entry or row.
fn records_of_a(run: &Run, world: &World<Locks>) -> Set<String> {
    let servers = run.names().of_kind(NodeKind::Service);
    let facts = servers.flat_map(|server| world.facts(server));
    let records = facts.filter_map(|fact| match fact {
        Fact::Seat { client: A, number, .. } => Some(format!("entry {number}")),
        Fact::Holder { client: A, token, created: None, .. } if !has_queue(run) => {
            Some(format!("token {token:?}"))
        }
        Fact::Table { rows, .. } if !rows.is_empty() => Some("row".into()),
        _ => None,
    });
    records.collect()
}

fn has_queue(run: &Run) -> bool {
    ["zookeeper", "etcd"].contains(&run.compiled.scenario.system.as_str())
}

/// When the record appeared that is left at the end, and the line whose request brought it about.
fn origin(run: &Run) -> Option<(Micros, usize)> {
    let (mut world, mut record) = (run.compiled.world(), Record::default());
    let (mut known, mut origins, mut sent_in) = (Set::new(), Table::new(), Vec::new());
    loop {
        let (first, waits_in) = (record.events.len(), world.source_line(A, 0));
        if !world.step(&mut record) {
            break;
        }
        sent_in.resize(record.messages.len(), world.source_line(A, 0));
        let arrived = record.events[first..].iter().find_map(|event| match event.what {
            What::Deliver(id) if record.message(id).from == A => sent_in[id.0 as usize],
            _ => None,
        });
        let records = records_of_a(run, &world);
        for new in records.iter().filter(|record| !known.contains(*record)) {
            origins.insert(new.clone(), arrived.or(waits_in).map(|line| (world.now(), line.1)));
        }
        known = records;
    }
    known.iter().filter_map(|record| *origins.get(record)?).min()
}

/// Client A takes the lock on up to three different lines, and keeps it the last time.
fn program_of_a(lock: Lock, draws: &mut Draws, round: &str) -> String {
    let (takes, _) = round.split_once("; read x").expect("the round reads");
    // A renewal changes the record last, but it has not created it.
    let renewal = match lock {
        _ if lock.takes == KEY.takes => "; PEXPIRE lock 900000",
        _ if lock.takes == QUORUM.takes => "; PEXPIRE lock 900000 on all",
        _ if lock.takes.contains("acquire") && lock.system != "postgres" => "; renew",
        _ => "",
    };
    let rounds = format!("{round}; ").repeat(draws.up_to(2) as usize);
    format!("{rounds}{takes}; sleep 300ms{}; sleep 10m", draws.pick(&["", renewal]))
}

#[test]
fn the_evidence_has_the_request_that_created_the_blocking_record() {
    let (mut wrong, mut compared) = (Vec::new(), Table::new());
    for seed in seeds(usual_or_full(6, 60)) {
        let mut draws = Draws::new(seed);
        for lock in LOCKS {
            let mut case = two_clients(lock, &mut draws, |program| program);
            let round = case.scenario.clients.get("client-a").unwrap().program.join("; ");
            let program = program_of_a(lock, &mut draws, &round);
            case = case.client("client-a", &format!("{}ms", draws.up_to(900)), &program);
            let fault = draws.pick(&["", "at 7500ms kill client-a", "at 1s pause client-a for 2s"]);
            let run = case.edits(fault).run();
            let Some((at, line)) = origin(&run).filter(|_| run.cut_off.contains(&ProcId(1))) else {
                continue;
            };
            let (_, evidence) = explained(&run);
            // A call that waits for its turn stands where it ends.
            let is_origin = |row: &EvidenceRow| {
                row.line.is_some_and(|own| (own.client, own.index) == (A, line))
                    && at.since(row.at) < Micros::from_millis(500)
            };
            *compared.entry((lock.system, lock.takes)).or_insert(0) += 1;
            if !evidence.rows.iter().any(is_origin) {
                let (rows, hint) = (evidence.text(), replay_hint(seed));
                wrong.push(format!(
                    "{}: line {} at {at:?} in\n{rows}{hint}",
                    lock.system,
                    line + 1
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(replaying() || compared.len() == LOCKS.len(), "{compared:?}");
}
