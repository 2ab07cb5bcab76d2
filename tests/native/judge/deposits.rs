//! Compares the judge with an oracle that adds up the deposits that the storage has accepted.

use std::collections::BTreeSet;

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_lesson::cells_at_end;

use crate::support::{Case, Draws, replaying, seeds, usual_or_full};

const CLIENTS: [(&str, i64); 3] = [("client-a", 1), ("client-b", 10), ("client-c", 100)];
const FIRST_BALANCE: i64 = 5_000;

/// Ways to deposit `$`. Each read begins another deposit.
const DEPOSITS: [&str; 7] = [
    "read balance; write balance = balance + $",
    "read balance; work 1s; write balance = balance + $",
    "read balance; if not ok stop; write balance = balance + $ where version",
    "read balance as old; let new = old + $; write balance = new",
    "read balance; repeat 3; write balance = balance + $; until ok",
    "read balance; write balance = balance + $; if not ok; sleep 1s; end",
    "read balance as old; write balance = old + $ where balance == old",
];

fn program(draws: &mut Draws) -> String {
    let (one, other) = (draws.pick(&DEPOSITS), draws.pick(&DEPOSITS));
    match draws.up_to(4) {
        0 => format!("acquire; {one}; release"),
        1 => format!("acquire; {one}; {other}; release"),
        2 => format!("acquire; {one}; release; acquire; {other}; release"),
        3 => format!("acquire; repeat 2; {one}; end; release"),
        _ => format!("{one}; {other}"),
    }
}

fn fault(draws: &mut Draws, client: &str) -> String {
    let (at, lasts, n) = (draws.up_to(4_000), 1 + draws.up_to(12_000), 1 + draws.up_to(3));
    let (from, to) =
        draws.pick(&[(client, "resource"), (client, "resource"), ("resource", client)]);
    match draws.up_to(7) {
        0 => format!("at {at}ms pause {client} for {lasts}ms"),
        1 => format!("at {at}ms kill {client}"),
        2 => format!("at {at}ms cut {client} resource for {lasts}ms"),
        3 => format!("drop {from}>{to}#{n}"),
        4 => format!("duplicate {client}>resource#{n} by {lasts}ms"),
        _ => format!("delay {from}>{to}#{n} by {}ms", 1_500 + lasts / 3),
    }
}

/// A deposit counts once, however many of its retries and copies were accepted.
fn accepted_sum(run: &Run) -> i64 {
    let (record, mut deposits) = (&run.record, BTreeSet::new());
    for event in &record.events {
        let Some(Testimony::Accept(.., msg)) = event.note() else { continue };
        let write = record.message(record.message(*msg).copy_of.unwrap_or(*msg));
        let earlier = record.events[..write.sent.0 as usize].iter();
        let reads = earlier
            .filter(|own| own.node == write.from && matches!(own.note(), Some(Testimony::Read(_))));
        deposits.insert((&run.names().node(write.from).id, reads.count()));
    }
    let amount = |id: &str| CLIENTS.iter().find(|client| client.0 == id).unwrap().1;
    deposits.iter().map(|deposit| amount(deposit.0)).sum()
}

#[test]
fn a_balance_that_differs_from_the_accepted_deposits_is_harm() {
    let (mut wrong, mut harmless) = (0, 0);
    for seed in seeds(usual_or_full(1_500, 50_000)) {
        let mut draws = Draws::new(seed);
        let mut case = Case::new(&[("balance", FIRST_BALANCE)]).until("200s");
        case = case.set("resource.check", draws.pick(&["none", "none", "token", "version"]));
        for (id, amount) in &CLIENTS[..=draws.up_to(2) as usize] {
            let program = program(&mut draws).replace('$', &amount.to_string());
            case = case.client(id, &format!("{}ms", draws.up_to(3_000)), &program);
            case.edits.extend((0..draws.up_to(2)).map(|_| fault(&mut draws, id)));
        }
        let run = case.run();
        let is_right = cells_at_end(&run)[0] == FIRST_BALANCE + accepted_sum(&run);
        let is_harmed = run.judgement.verdict.harmed();
        assert!(
            is_right || is_harmed,
            "{:?}\n{}",
            case.scenario.clients,
            lockscope_narrate::log(&run)
        );
        wrong += u32::from(!is_right);
        harmless += u32::from(!is_harmed);
    }
    assert!(replaying() || wrong > 200 && harmless > 500, "{wrong}, {harmless}");
}

#[test]
fn a_retry_that_reads_again_replaces_its_own_first_try_without_a_loss() {
    let program =
        "acquire; loop; read balance; work 1s; write balance = balance + 10; until ok; release";
    let case = Case::new(&[("balance", 100)]).client("client-a", "0s", program);
    case.edits("delay client-a>resource#2 by 2500ms").expect("balance == 110; lost_updates == 0");
}

/// Ways to make one deposit, and to try again after a failure.
const RETRIES: [(&str, &str); 4] = [
    (
        "lease",
        "acquire; loop; read balance; if not ok continue; write balance = balance + $; until ok; release",
    ),
    (
        "lease",
        "loop; acquire; read balance; if not ok continue; write balance = balance + $; if ok break; release; end",
    ),
    (
        "postgres",
        "loop; BEGIN; lock-row balance; read balance; write balance = balance + $; COMMIT; until ok",
    ),
    (
        "postgres",
        "loop; BEGIN; lock-row balance; read balance; write balance = balance + $; COMMIT; if ok break; sleep 1s; end",
    ),
];

#[test]
fn a_deposit_that_a_retry_makes_twice_is_harm() {
    let mut doubled = 0;
    for seed in seeds(usual_or_full(400, 20_000)) {
        let mut draws = Draws::new(seed);
        let (system, program) = draws.pick(&RETRIES);
        let server = if system == "lease" { "resource" } else { system };
        let mut case = Case::new(&[("balance", FIRST_BALANCE)]).system(system).until("200s");
        for (id, amount) in &CLIENTS[..=draws.up_to(2) as usize] {
            let start = format!("{}ms", draws.up_to(3_000));
            case = case.client(id, &start, &program.replace('$', &amount.to_string()));
            for _ in 0..draws.up_to(2) {
                let (from, to) = draws.pick(&[(*id, server), (server, id), (server, id)]);
                case.edits.push(format!("drop {from}>{to}#{}", 1 + draws.up_to(5)));
            }
        }
        let run = case.run();
        // Each client has a digit of its own.
        let deposits = (cells_at_end(&run)[0] - FIRST_BALANCE).to_string();
        let (is_doubled, verdict) =
            (deposits.bytes().any(|digit| digit > b'1'), &run.judgement.verdict);
        let log = || lockscope_narrate::log(&run);
        assert!(!is_doubled || verdict.harmed(), "{program}\n{}", log());
        assert!(
            is_doubled || verdict.duplicate_work <= Some(0) || verdict.lost_updates > 0,
            "{program}\n{}",
            log()
        );
        doubled += u32::from(is_doubled);
    }
    assert!(replaying() || doubled > 30, "{doubled}");
}

#[test]
fn a_retry_that_may_be_the_next_deposit_is_left_open() {
    let program = "repeat 2; loop; read balance; write balance = balance + 10; until ok; end";
    let case = Case::new(&[("balance", 100)]).client("client-a", "0s", program);
    case.expect("verdict Safe");
    case.edits("drop resource>client-a#2").expect("balance == 130; verdict Cannot tell");
}
