//! Compares the judge with an oracle that runs random transactions in every serial order.

use lockscope_lesson::cells_at_end;

use crate::support::postgres::database;
use crate::support::{Case, Draws, replaying, seeds, usual_or_full};

/// The values of rows 1 and 2, and of a cell in the same database.
type Data = [i64; 3];
const FIRST: Data = [1, 2, 3];
const CELL: usize = 2;

/// A transaction has two locals, which start at 0.
#[derive(Clone, Copy, Debug)]
enum Step {
    Read {
        from: usize,
        local: usize,
    },
    /// Counts the rows whose value is below 5.
    Count {
        local: usize,
    },
    /// Writes the first local, the second one times 3, and a number.
    Write {
        to: usize,
        more: i64,
    },
    /// Writes a number if the first local is below 5.
    WriteIfLow {
        to: usize,
        value: i64,
    },
    Add {
        row: usize,
        more: i64,
    },
}

impl Step {
    fn random(draws: &mut Draws, is_early: bool) -> Step {
        let (place, row, local) =
            (draws.pick(&[0, 0, 1, 1, CELL]), draws.pick(&[0, 1]), draws.pick(&[0, 0, 1]));
        let number = 5 + draws.up_to(90) as i64;
        match draws.up_to(if is_early { 3 } else { 11 }) {
            0..=2 => Step::Read { from: place, local },
            3 => Step::Count { local },
            4..=7 => Step::Write { to: place, more: number },
            8..=10 => Step::WriteIfLow { to: place, value: number },
            _ => Step::Add { row, more: number },
        }
    }

    fn apply(self, data: &mut Data, locals: &mut [i64; 2]) {
        match self {
            Step::Read { from, local } => locals[local] = data[from],
            Step::Count { local } => {
                locals[local] = data[..CELL].iter().filter(|v| **v < 5).count() as i64
            }
            Step::Write { to, more } => data[to] = locals[0] + 3 * locals[1] + more,
            Step::WriteIfLow { to, value } if locals[0] < 5 => data[to] = value,
            Step::WriteIfLow { .. } => {}
            Step::Add { row, more } => data[row] += more,
        }
    }

    fn text(self) -> String {
        let write = |to: usize, value: &str| match to {
            CELL => format!("write cell = {value}"),
            row => format!("UPDATE t SET v = {value} WHERE id = {}", row + 1),
        };
        match self {
            Step::Read { from: CELL, local } => format!("read cell as r{local}"),
            Step::Read { from, local } => {
                format!("SELECT v AS r{local} FROM t WHERE id = {}", from + 1)
            }
            Step::Count { local } => {
                format!("SELECT 1 FROM t WHERE v < 5; let r{local} = rowcount")
            }
            Step::Write { to, more } => write(to, &format!("r0 + 3 * r1 + {more}")),
            Step::WriteIfLow { to, value } => {
                format!("if r0 < 5; {}; end", write(to, &value.to_string()))
            }
            Step::Add { row, more } => write(row, &format!("v + {more}")),
        }
    }
}

fn is_explained(transactions: &[&[Step]], data: Data, result: Data) -> bool {
    let after_first = |first: usize| {
        let (mut rest, mut data, mut locals) = (transactions.to_vec(), data, [0; 2]);
        rest.remove(first).iter().for_each(|step| step.apply(&mut data, &mut locals));
        is_explained(&rest, data, result)
    };
    transactions.is_empty() && data == result || (0..transactions.len()).any(after_first)
}

/// Each client reports its commit, and a late one copies the rows, to cells outside the database.
fn case(transactions: &[Vec<Step>], draws: &mut Draws) -> Case {
    let mut case = database().table("t", "v").until("120s");
    case.scenario.cells = [("cell".to_string(), FIRST[CELL])].into();
    let mut audit = String::new();
    for (id, value) in (1..).zip(&FIRST[..CELL]) {
        case = case.row("t", &[("v", *value)]).outside(&format!("copy-{id}"), &format!("row{id}"));
        audit += &format!("SELECT v FROM t WHERE id = {id}; write row{id} = v; ");
    }
    for (n, steps) in transactions.iter().enumerate() {
        let level = draws.pick(&["READ COMMITTED", "REPEATABLE READ"]);
        let mut program = format!("let r0 = 0; let r1 = 0; BEGIN ISOLATION LEVEL {level}; ");
        for step in steps {
            program += &format!("sleep {}ms; {}; ", draws.up_to(400), step.text());
        }
        let afterwards = draws.pick(&["", "SELECT v FROM t WHERE id = 1", "read cell"]);
        program += &format!("COMMIT; if not ok stop; {afterwards}; write committed{n} = 1");
        case = case.outside(&format!("report-{n}"), &format!("committed{n}"));
        case = case.client(&format!("client-{n}"), &format!("{}ms", draws.up_to(700)), &program);
    }
    case.set("request.timeout", "30s").client("auditor", "100s", &audit)
}

#[test]
fn a_result_that_no_serial_order_explains_is_harm() {
    let (mut unexplained, mut harmless) = (0, 0);
    for seed in seeds(usual_or_full(600, 20_000)) {
        let mut draws = Draws::new(seed);
        let transactions = Vec::from_iter((0..2 + draws.up_to(1)).map(|_| {
            Vec::from_iter((0..2 + draws.up_to(2)).map(|n| Step::random(&mut draws, n == 0)))
        }));
        let run = case(&transactions, &mut draws).run();
        let cells = cells_at_end(&run);
        let cell =
            |name: &str| cells[run.names().cells.iter().position(|own| own == name).unwrap()];
        let committed =
            transactions.iter().enumerate().filter(|(n, _)| cell(&format!("committed{n}")) == 1);
        let committed = Vec::from_iter(committed.map(|(_, steps)| &steps[..]));
        let is_explained = is_explained(&committed, FIRST, ["row1", "row2", "cell"].map(cell));
        let is_harmed = run.judgement.verdict.harmed();
        assert!(is_explained || is_harmed, "{committed:?}\n{}", lockscope_narrate::log(&run));
        unexplained += u32::from(!is_explained);
        harmless += u32::from(!is_harmed);
    }
    assert!(replaying() || unexplained > 60 && harmless > 200, "{unexplained}, {harmless}");
}

fn accounts() -> Case {
    database().table("t", "v").row("t", &[("v", 100)]).row("t", &[("v", 100)])
}

#[test]
fn a_transaction_that_commits_again_after_a_lost_reply_is_duplicate_work() {
    for (change, verdict) in [("v + 10", "Duplicate work"), ("110", "Safe")] {
        let program =
            format!("loop; BEGIN; UPDATE t SET v = {change} WHERE id = 1; COMMIT; until ok");
        let case = || accounts().client("client-a", "0s", &program);
        case().edits("drop postgres>client-a#3").expect(&format!("verdict {verdict}"));
        case().edits("drop client-a>postgres#3").expect("duplicate_work == 0");
    }
}

#[test]
fn a_sum_over_half_of_a_transfer_without_a_transaction_is_left_open() {
    let transfer =
        "UPDATE t SET v = v - 10 WHERE id = 1; work 2s; UPDATE t SET v = v + 10 WHERE id = 2";
    let sum = "SELECT v AS a FROM t WHERE id = 1; SELECT v AS b FROM t WHERE id = 2; write balance = a + b";
    for audit in [sum.into(), format!("BEGIN; {sum}; COMMIT")] {
        let case = |transfer: &str, start| {
            accounts().client("client-a", "0s", transfer).client("client-b", start, &audit)
        };
        case(transfer, "1s").expect("balance == 190; verdict Cannot tell");
        case(transfer, "1s").at_end("balance == 200").expect("verdict Wrong data");
        case(transfer, "3s").expect("verdict Safe");
        case(&format!("BEGIN; {transfer}; COMMIT"), "1s").expect("verdict Safe");
    }
}
