//! Compares the judge with a count of amounts, at every crash point and pause of random programs.
//!
//! Each piece of work adds its own power of 16 to two counters. A counter's digits therefore say
//! how often each piece is in it, and the log says how often each was applied. Neither uses the
//! judge.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, ProcId};
use lockscope_narrate::log;

use crate::support::{Case, Draws, seeds};

const AMOUNTS: [i64; 2] = [1, 16];

/// Reads a counter and adds `amount`, in one of the ways that its storage has.
fn addition(draws: &mut Draws, counter: &str, has_rows: bool) -> String {
    match if has_rows { draws.up_to(1) + 1 } else { 0 } {
        0 => format!(
            "read {counter}; if not ok goto out; work 100ms; write {counter} = {counter} + amount"
        ),
        1 => format!("update {counter} set n = n + amount"),
        _ => format!(
            "select n as seen from {counter}; if not ok goto out; work 100ms; update {counter} set n = seen + amount"
        ),
    }
}

/// Returns a scenario, and how many of the [`AMOUNTS`] it owes.
fn random_program(draws: &mut Draws) -> (Case, usize) {
    let kind = draws.up_to(2);
    let mut case = match kind {
        0 => Case::new(&[("x", 0), ("y", 0)]).set("lease.ttl", "3s"),
        1 => Case::new(&[])
            .system("postgres")
            .table("x", "n")
            .table("y", "n")
            .row("x", &[])
            .row("y", &[]),
        _ => Case::new(&[("x", 0), ("y", 0)]).system("kafka").set("session.timeout", "4s"),
    };
    let shares_job = draws.up_to(3) == 0;
    for (index, id) in ["client-a", "client-b"].into_iter().enumerate() {
        let [x, y] = ["x", "y"].map(|counter| addition(draws, counter, kind == 1));
        let amount = AMOUNTS[if shares_job { 0 } else { index }];
        let body = format!("job add amount; {x}; {y}");
        let program = match (kind, draws.up_to(2)) {
            (2, order) => {
                let (before, after) = if order == 0 { ("commit", "") } else { ("", "commit") };
                let job = if shares_job { "" } else { "job add" };
                format!(
                    "loop; poll amount within 12s; if not ok goto out; {before}; {job}; {x}; {y}; {after}; end"
                )
            }
            (_, 0) => format!("let amount = {amount}; {body}"),
            (1, 1) => format!("let amount = {amount}; begin; {body}; commit"),
            _ => format!("let amount = {amount}; acquire; {body}; release"),
        };
        case = case.client(id, draws.pick(&["0s", "150ms", "2s"]), &format!("{program}; out:"));
    }
    if kind == 2 {
        return (case.client("producer", "0s", "produce 1; produce 16"), 2);
    }
    (case, if shares_job { 1 } else { 2 })
}

/// The amount that a client was adding at an event.
fn amount_at(run: &Run, client: ProcId, event: EventId) -> usize {
    let place = run.names().locals[usize::from(client.0)].iter().position(|name| name == "amount");
    let amount = run.world_at(event).locals(client)[place.unwrap()];
    AMOUNTS.iter().position(|known| *known == amount).unwrap()
}

/// For each counter, how often each amount was applied, and the final value.
fn applied(run: &Run) -> ([[i64; 2]; 2], [i64; 2]) {
    let (mut counts, mut values) = ([[0; 2]; 2], [0; 2]);
    let mut open: Vec<(ProcId, usize, usize, i64)> = Vec::new();
    let mut in_transaction = Vec::new();
    for (id, event) in (0..).map(EventId).zip(&run.record.events) {
        match event.note() {
            Some(Testimony::Accept(op, write, _, msg)) => {
                let amount = amount_at(run, op.section.client, run.record.sending(*msg));
                open.push((op.section.client, usize::from(op.cell.0), amount, write.value));
            }
            Some(Testimony::Own(own)) => match (own.spec.kind, own.text.as_deref(), own.client) {
                ("statement", Some("begin"), _) => in_transaction.push(event.node),
                ("update", Some(table), Some(client)) => {
                    let sent = (0..id.0).rev().map(EventId).find(|earlier| {
                        let earlier = run.record.event(*earlier);
                        earlier.node == client
                            && earlier.note().is_some_and(|n| n.kind() == "statement")
                    });
                    let value = own.detail.as_ref().unwrap()[0].1;
                    open.push((
                        client,
                        usize::from(table == "y"),
                        amount_at(run, client, sent.unwrap()),
                        value,
                    ));
                }
                (end @ ("commit" | "rollback"), _, Some(client)) => {
                    in_transaction.retain(|other| *other != client);
                    open.retain(|write| end == "commit" || write.0 != client);
                }
                _ => {}
            },
            _ => {}
        }
        for (_, counter, amount, value) in open.extract_if(.., |w| !in_transaction.contains(&w.0)) {
            counts[counter][amount] += 1;
            values[counter] = value;
        }
    }
    (counts, values)
}

/// Returns which of lost, doubled, half-finished and missed work the run has.
fn compare(run: &Run, owed: usize) -> Result<[bool; 4], &'static str> {
    let (counts, values) = applied(run);
    let verdict = &run.judgement.verdict;
    let sum = |counter: usize| counts[counter][0] * AMOUNTS[0] + counts[counter][1] * AMOUNTS[1];
    let pieces = || (0..owed).map(|piece| (counts[0][piece], counts[1][piece]));
    let lost = values != [sum(0), sum(1)];
    let doubled = pieces().any(|(x, y)| x > 1 || y > 1);
    let (half, uneven) =
        (pieces().any(|(x, y)| (x == 0) != (y == 0)), pieces().any(|(x, y)| x != y));
    // Each message and each program's amount is known, and so owed, from the start.
    let missed = pieces().filter(|piece| *piece == (0, 0)).count() as u64;
    let is_named = run.names().jobs.len() == 1;
    let says_doubled = verdict.duplicate_work > Some(0);
    match () {
        () if lost != (verdict.lost_updates > 0) => Err("lost updates"),
        // A repeat without a name counts only if it writes another value.
        () if doubled != says_doubled && (is_named || !lost || says_doubled) => {
            Err("duplicate work")
        }
        () if half && verdict.torn_sections == 0 => Err("a half-finished update goes unseen"),
        () if !uneven && missed == 0 && verdict.torn_sections > 0 => {
            Err("no update is half finished")
        }
        () if Some(missed) != verdict.missed_work => Err("missed work"),
        () => Ok([lost, doubled, half, missed > 0]),
    }
}

/// No fault, and a crash, a crash with a restart, and a pause before each word of each client.
fn faults(run: &Run) -> Vec<String> {
    let mut all = vec![String::new()];
    for (id, tasks) in ["client-a", "client-b"].into_iter().zip(&run.names().programs) {
        let mut words: Vec<&str> =
            tasks[0].iter().filter_map(|line| line.split(' ').next()).collect();
        words.retain(|word| !["let", "if", "loop", "end", "out:"].contains(word));
        for (index, word) in words.iter().enumerate() {
            let number = words[..=index].iter().filter(|other| *other == word).count();
            all.push(format!("kill {id} before {word}#{number}"));
            all.push(format!("kill {id} before {word}#{number}; at 9s restart {id}"));
            all.push(format!("pause {id} before {word}#{number} for 6s"));
        }
    }
    all
}

#[test]
fn the_judge_agrees_with_a_count_of_amounts() {
    let mut seen = [0; 4];
    for seed in seeds(60) {
        let (mut case, owed) = random_program(&mut Draws::new(seed));
        for edits in faults(&case.run()) {
            case.edits = crate::support::lines(&edits);
            let run = case.run();
            match compare(&run, owed) {
                Ok(kinds) => (0..4).for_each(|kind| seen[kind] += u32::from(kinds[kind])),
                Err(what) => panic!("{what}: {edits}\n{:#?}\n{}", case.scenario.clients, log(&run)),
            }
        }
    }
    assert!(crate::support::replaying() || seen.iter().all(|runs| *runs > 50), "{seen:?}");
}
