//! The log as plain text for the terminal: events, verdict and grants. Folds long logs.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use lockscope_core::judge::{Interval, IntervalKind};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::{EventId, What, sort};

use super::format::{fits_two_decimals, moment_with, one_line};
use super::headline::explained;
use super::narrator::Narrator;
use super::sentence::{is_logged, sentence};
use super::text_table::{Align, table};
use super::typed_commands::typed_commands;
use super::verdict_counts::{Count, counts};

/// The terminal log: events, verdict, non-zero counts and grants.
pub fn log(run: &Run) -> String {
    written(run, lines(run), grants(run), "")
}

/// Like `log`, but a long log folds each repetitive stretch, such as heartbeats, into one line.
pub fn folded_log(run: &Run) -> String {
    let (all, grants) = (lines(run), grants(run));
    let before = all.len() + grants.len();
    if before <= LONG {
        return written(run, all, grants, "");
    }
    let (lines, grants) = (folded(all), shortened(grants));
    let folded = lines.len() + grants.len() < before;
    let note = "\nNote: this long log omits lines that differ from earlier ones only in their \
        numbers. Use `--format log` to print every line.\n";
    written(run, lines, grants, if folded { note } else { "" })
}

/// The events and grants of `folded_log`, for a run that a problem's goals judge.
pub fn log_without_verdict(run: &Run) -> String {
    let all = lines(run);
    let mut text = log_table(if all.len() > LONG { folded(all) } else { all });
    section(&mut text, "Holders", &table(&shortened(grants(run)), &[Align::Left; 5], "  "));
    text
}

/// Logs with more lines than this are folded, because they need too much scrolling.
const LONG: usize = 200;
/// How often a line is printed before its repetitions are folded.
const TOLD: usize = 2;
/// The shortest stretch worth folding.
const LEAST_FOLDED: usize = 4;
/// How many grants of a long log are printed at its beginning, and at its end.
const GRANTS_AT_EACH_END: usize = 10;

fn written(run: &Run, lines: Vec<LogLine>, grants: Vec<Vec<String>>, note: &str) -> String {
    let mut text = log_table(lines);
    let (headline, evidence) = explained(run);
    let _ = write!(text, "\n{} {}\n", headline.word, headline.rest);
    section(&mut text, "Executed lines", &evidence.text());
    section(&mut text, "Verdict", &verdict_table(run));
    section(&mut text, "Holders", &table(&grants, &[Align::Left; 5], "  "));
    for note in notes(run) {
        let _ = write!(text, "\nNote: {note}\n");
    }
    text + note
}

/// Folds each stretch that repeats earlier lines, ignoring numbers, into one line.
fn folded(lines: Vec<LogLine>) -> Vec<LogLine> {
    let mut told: BTreeMap<String, usize> = BTreeMap::new();
    let (mut out, mut again): (Vec<LogLine>, Vec<LogLine>) = (Vec::new(), Vec::new());
    for line in lines {
        let words = line.row.get(2).map_or("", String::as_str);
        let times = told.entry(words.replace(|c: char| c.is_ascii_digit(), "")).or_default();
        *times += 1;
        if *times > TOLD && line.own {
            again.push(line);
            continue;
        }
        fold(&mut again, &mut out);
        out.push(line);
    }
    fold(&mut again, &mut out);
    out
}

fn fold(again: &mut Vec<LogLine>, out: &mut Vec<LogLine>) {
    let ends = again.first().zip(again.last());
    match ends.and_then(|(first, last)| Some((first.row.first()?, last.row.first()?))) {
        Some((from, to)) if again.len() >= LEAST_FOLDED => {
            let words = format!("The log omits {} similar lines up to {to}.", again.len());
            out.push(LogLine { row: vec![from.clone(), "...".into(), words], own: true });
            again.clear();
        }
        _ => out.append(again),
    }
}

/// Keeps only the first and the last grants.
fn shortened(mut grants: Vec<Vec<String>>) -> Vec<Vec<String>> {
    let (first, last) = (1 + GRANTS_AT_EACH_END, grants.len().saturating_sub(GRANTS_AT_EACH_END));
    if first + LEAST_FOLDED <= last {
        let words = format!("... and {} more", last - first);
        grants.splice(first..last, [vec![words]]);
    }
    grants
}

/// A line of the log.
struct LogLine {
    /// `time  node  sentence`.
    row: Vec<String>,
    /// Whether the event is the node's own action.
    own: bool,
}

/// The log alone.
pub(super) fn event_table(run: &Run) -> String {
    log_table(lines(run))
}

fn log_table(lines: Vec<LogLine>) -> String {
    let rows = Vec::from_iter(lines.into_iter().map(|line| line.row));
    table(&rows, &[Align::Right, Align::Left, Align::Left], "")
}

/// One line per relevant event.
fn lines(run: &Run) -> Vec<LogLine> {
    let narrator = Narrator::of(run);
    let mut typed = typed_commands(run);
    let all = (0..run.record.events.len() as u32).map(EventId);
    let ids = Vec::from_iter(all.filter(|id| typed.contains_key(id) || is_logged(run, *id)));
    let exact = ids.iter().all(|id| fits_two_decimals(run.record.event(*id).at));
    let decimals = if exact { 2 } else { 3 };
    ids.into_iter()
        .map(|id| {
            let event = run.record.event(id);
            let at = moment_with(event.at, decimals);
            // Settings and the limit belong to the run, not to the node that carries the event.
            let whole = matches!(event.what, What::Set(_) | What::Limit(_));
            let who = if whole { "(the run)".into() } else { narrator.label(event.node) };
            // Faults, settings and the end of a run are never folded.
            let command = typed.remove(&id);
            let own = command.is_some()
                || event.note().is_some()
                || matches!(event.what, What::Sleep(_) | What::Work(_));
            LogLine { row: vec![at, who, command.unwrap_or_else(|| sentence(run, id))], own }
        })
        .collect()
}

/// The non-zero counts, and a zero that shows that the invariant was never judged.
pub(super) fn listed_counts(run: &Run) -> Vec<Count> {
    // Random values are no tokens, so their order matters only if somebody compares them.
    let has_order = Narrator::of(run).last().is_some_and(|last| run.compares_tokens(last));
    let counts = counts(run).into_iter().filter(|c| has_order || c.key != "token_regress");
    counts.filter(|c| c.value.is_some_and(|n| n > 0 || c.key == "invariant_judged")).collect()
}

fn verdict_table(run: &Run) -> String {
    let rows: Vec<Vec<String>> = listed_counts(run)
        .iter()
        .map(|c| vec![c.key.to_string(), c.text(), c.about.to_string()])
        .collect();
    table(&rows, &[Align::Left, Align::Right, Align::Left], "  ")
}

/// One row per grant: client, token, and the intervals of truth, promise and belief.
fn grants(run: &Run) -> Vec<Vec<String>> {
    let narrator = Narrator::of(run);
    let several = run.names().locks.len() > 1;
    let intervals = &run.judgement.intervals;
    let truths = intervals.iter().filter(|i| i.kind == IntervalKind::Truth);
    let exact = intervals.iter().all(|i| fits_two_decimals(i.from) && fits_two_decimals(i.to));
    let decimals = if exact { 2 } else { 3 };
    let mut rows = Vec::new();
    let mut by_grant = Vec::from_iter(intervals.iter().enumerate().map(|(at, i)| (i.grant, at)));
    sort(&mut by_grant);
    for truth in truths {
        let later = &by_grant[by_grant.partition_point(|(grant, _)| *grant < truth.grant)..];
        let own =
            later.iter().map(|(_, at)| &intervals[*at]).take_while(|i| i.grant == truth.grant);
        let mut who = narrator.label(truth.client);
        if several {
            who = format!("{who}, {}", one_line(run.names().lock(truth.lock)));
        }
        let token = truth.token.map_or_else(|| "no token".into(), |t| narrator.token(t));
        let span = |kind| {
            let interval = own.clone().find(|i| i.kind == kind);
            interval.map_or_else(|| "–".into(), |i| from_to(i, decimals))
        };
        // The judge's truth and promise only stand in for a grant that no server has made.
        let [held, promised] = if narrator.is_only_assumed(truth.grant) {
            ["–"; 2].map(String::from)
        } else if event::is_declared(run.record.event(truth.grant.0)) {
            ["unknown"; 2].map(String::from)
        } else {
            [IntervalKind::Truth, IntervalKind::Promise].map(span)
        };
        rows.push(vec![who, token, held, promised, span(IntervalKind::Belief)]);
        // A client can give up a lock and take it up again under the same grant.
        for belief in own.filter(|i| i.kind == IntervalKind::Belief).skip(1) {
            let mut row = vec![String::new(); 4];
            row.push(from_to(belief, decimals));
            rows.push(row);
        }
    }
    if !rows.is_empty() {
        let holds = format!("holds the {}", run.names().wording.lock);
        let heading = ["", "", &holds, "may rely on it", "thinks it holds it"];
        rows.insert(0, heading.map(String::from).into());
    }
    rows
}

fn from_to(interval: &Interval, decimals: usize) -> String {
    let from = moment_with(interval.from, decimals);
    let to = if interval.open { "the end".into() } else { moment_with(interval.to, decimals) };
    format!("{} to {to}", from.trim_end_matches(" s"))
}

/// Notes about edits that never triggered.
pub(super) fn notes(run: &Run) -> Vec<String> {
    let edits = run.unused_edits.iter().filter_map(|i| run.compiled.edits.get(*i));
    edits.map(|edit| format!("the edit `{edit}` never took effect in this run.")).collect()
}

fn section(text: &mut String, title: &str, body: &str) {
    if !body.is_empty() {
        let _ = write!(text, "\n{title}\n{body}");
    }
}
