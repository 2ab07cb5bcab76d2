//! Words for a goal about figures and cells.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{Binary, Event, Expr, Micros, What};
use lockscope_narrate as narrate;

use crate::assertion::{holds, values};
use crate::figures::FIGURES;

/// The figures that count: the key, what it counts, and what was done to that.
const COUNTS: &[(&str, &str, &str)] = &[
    ("grants", "lock", "granted"),
    ("double_grant", "lock", "granted while another client held it"),
    ("broken_promises", "lock", "ended early"),
    ("outlived", "lock", "overrun"),
    ("stale_attempts", "stale write", "delivered"),
    ("stale_accepted", "stale write", "accepted"),
    ("stale_rejected", "stale write", "rejected"),
    ("stale_pending", "stale write", "left undecided"),
    ("legit_rejected", "request", "wrongly rejected"),
    ("token_regress", "token", "handed out in the wrong order"),
    ("corruption", "value", "corrupted"),
    ("lost_updates", "update", "lost"),
    ("torn_sections", "update", "left half finished"),
    ("invariant_broken", "wrong result", "stored"),
    ("invariant_judged", "result", "checked"),
    ("duplicate_work", "job", "done twice"),
    ("missed_work", "job", "missed"),
    ("lost_commits", "commit", "lost"),
    ("final_broken", "wrong result", "left at the end"),
    ("false_expiry", "lock", "taken from a client that was still alive"),
    ("foreign_release", "lock", "deleted by another client"),
    ("silent_reacquire", "lock", "silently reacquired"),
    ("loss_unreported", "lock", "lost unnoticed"),
    ("stalled", "client", "left waiting"),
    ("renewal_failures", "renewal", "left unconfirmed"),
    ("undecided", "question", "left open"),
    ("attempts", "lock request", "sent"),
    ("failed_attempts", "lock request", "unsuccessful"),
    ("messages", "message", "sent"),
    ("round_trips_to_acquire", "round trip", "needed for the first lock"),
    ("wakeups", "waiting client", "notified"),
    ("releases", "release", "sent"),
];

/// The figures that measure time, with their names.
const SPANS: &[(&str, &str)] = &[
    ("overlap_us", "the time with two holders at once"),
    ("orphan_us", "the time in which a client holds the lock without knowing it"),
    ("wait_us_p50", "the median wait for the lock"),
    ("wait_us_p95", "the 95th percentile of the waits for the lock"),
    ("wait_us_max", "the longest wait for the lock"),
    ("recovery_us", RECOVERY),
    ("idle_us", "the time in which clients wait for a free lock"),
    ("paused_us", "the length of the pauses"),
];

const RECOVERY: &str = "the wait after a crash";

/// Each comparison with its opposite and its words.
const COMPARISONS: [(Binary, Binary, &str); 6] = [
    (Binary::Equal, Binary::Unequal, "be exactly"),
    (Binary::Unequal, Binary::Equal, "not be"),
    (Binary::Less, Binary::GreaterEqual, "stay below"),
    (Binary::LessEqual, Binary::Greater, "be at most"),
    (Binary::Greater, Binary::LessEqual, "be more than"),
    (Binary::GreaterEqual, Binary::Less, "be at least"),
];

/// Names the part of an expression that makes it fail.
pub fn missed(run: &Run, expr: &Expr) -> String {
    explain(run, expr, true)
}

/// Says that a figure has to arise in the run, or must not.
pub fn presence(run: &Run, figure: usize, wanted: bool) -> String {
    let name = name(run, &Expr::Var(figure));
    let is_crash = |event: &&Event<Testimony>| matches!(event.what, What::Crash(_));
    let crash = run.record.events.iter().rfind(is_crash).map(|event| event.at);
    let is_later_grant = |event: &Event<Testimony>| {
        Some(event.at) >= crash && matches!(event.note(), Some(Testimony::Grant { .. }))
    };
    let still_waits = crash.is_some() && !run.record.events.iter().any(is_later_grant);
    match wanted {
        true if still_waits && span(figure) == Some(RECOVERY) => {
            format!(
                "after the crash, nobody gets the lock before the run ends at {}",
                narrate::span(run.end)
            )
        }
        true => format!("this run does not show {name} yet"),
        false => format!("the goal needs a run in which {name} cannot be measured"),
    }
}

/// Explains why an expression does not have the `wanted` truth value.
fn explain(run: &Run, expr: &Expr, wanted: bool) -> String {
    let (op, left, right) = match expr {
        Expr::Not(inner) => return explain(run, inner, !wanted),
        Expr::Binary(Binary::And | Binary::Or, left, right) => {
            let misses =
                |part: &Expr| absent(run, part).is_some() || holds(part, run).is_ok() != wanted;
            let either = matches!(expr, Expr::Binary(Binary::Or, ..)) == wanted;
            if either && misses(left) && misses(right) {
                return format!(
                    "{}. Or: {}",
                    explain(run, left, wanted),
                    explain(run, right, wanted)
                );
            }
            return explain(run, if misses(left) { left } else { right }, wanted);
        }
        Expr::Binary(op, left, right) if comparison(*op).is_some() => (*op, &**left, &**right),
        number => (Binary::Unequal, number, &Expr::Const(0)),
    };
    let op = comparison(op).filter(|_| !wanted).map_or(op, |(opposite, _)| opposite);
    match absent(run, expr) {
        Some(figure) => presence(run, figure, true),
        None if left.first_var().is_none() => compare(run, right, mirrored(op), left),
        None => compare(run, left, op, right),
    }
}

fn compare(run: &Run, left: &Expr, op: Binary, right: &Expr) -> String {
    let numbers: Vec<i64> = values(run).into_iter().map(|value| value.unwrap_or(0)).collect();
    let (given, limit) = (left.eval(&numbers), right.eval(&numbers));
    let is_span = left.first_var().and_then(span).is_some();
    let show = |number: i64| match u64::try_from(number) {
        Ok(micros) if is_span => narrate::span(Micros(micros)),
        _ => number.to_string(),
    };
    let relation = comparison(op).map_or("", |(_, words)| words);
    let must = match right.first_var() {
        Some(_) => format!("must {relation} {}, which is {}", name(run, right), show(limit)),
        None => format!("must {relation} {}", show(limit)),
    };
    if let Expr::Var(index) = *left {
        match (count(index), given) {
            (Some((thing, done)), 0) => return format!("no {thing} has been {done} yet"),
            (Some((thing, done)), _) if (op, right) == (Binary::Equal, &Expr::Const(0)) => {
                let were = if given == 1 { " was" } else { "s were" };
                return format!("{given} {thing}{were} {done}, but the goal does not allow that");
            }
            (None, 0) if key(index) == "paused_us" => {
                return "no process has been paused yet".into();
            }
            (None, _) if key(index) == "paused_us" => {
                return format!("the pauses last {}, but they {must}", show(given));
            }
            _ => {}
        }
    }
    format!("{} is {}, but it {must}", name(run, left), show(given))
}

/// An expression as a noun phrase.
fn name(run: &Run, expr: &Expr) -> String {
    match expr {
        Expr::Const(number) => number.to_string(),
        Expr::Var(index) => match (count(*index), span(*index)) {
            (Some((thing, done)), _) => format!("the number of {thing}s {done}"),
            (_, Some(name)) => name.into(),
            _ => {
                let cell = run.names().cells.get(index.saturating_sub(FIGURES.len()));
                format!("the final “{}”", cell.map_or("", String::as_str))
            }
        },
        Expr::Binary(Binary::Add, a, b) => format!("{} plus {}", name(run, a), name(run, b)),
        Expr::Binary(Binary::Sub, a, b) => format!("{} minus {}", name(run, a), operand(run, b)),
        Expr::Binary(Binary::Mul, a, b) => format!("{} times {}", operand(run, a), operand(run, b)),
        _ => "the result of a comparison".into(),
    }
}

fn operand(run: &Run, expr: &Expr) -> String {
    match expr {
        Expr::Binary(Binary::Add | Binary::Sub, ..) => format!("({})", name(run, expr)),
        _ => name(run, expr),
    }
}

/// The first figure of an expression that does not arise in the run.
fn absent(run: &Run, expr: &Expr) -> Option<usize> {
    let values = values(run);
    expr.bound(&|index| values.get(index).copied().flatten()).first_var()
}

fn comparison(op: Binary) -> Option<(Binary, &'static str)> {
    COMPARISONS.iter().find(|row| row.0 == op).map(|row| (row.1, row.2))
}

/// The comparison that means the same with its sides swapped.
fn mirrored(op: Binary) -> Binary {
    match op {
        Binary::Less => Binary::Greater,
        Binary::LessEqual => Binary::GreaterEqual,
        Binary::Greater => Binary::Less,
        Binary::GreaterEqual => Binary::LessEqual,
        symmetric => symmetric,
    }
}

fn key(index: usize) -> &'static str {
    FIGURES.get(index).map_or("", |figure| figure.key)
}

fn count(index: usize) -> Option<(&'static str, &'static str)> {
    COUNTS.iter().find(|row| row.0 == key(index)).map(|row| (row.1, row.2))
}

fn span(index: usize) -> Option<&'static str> {
    SPANS.iter().find(|row| row.0 == key(index)).map(|row| row.1)
}
