//! Describes the bounds of an exhaustive search. The search's counts mean nothing without them.

use super::format::{and, span, thousands};
use crate::run::NodeKind;
use crate::search::{ExhaustiveSearch, SearchGoal};

/// Says whether the search goal occurs even without a pause. No pause is to blame then. `None`
/// until the baseline runs have finished.
pub fn without_pause(search: &ExhaustiveSearch) -> Option<String> {
    let (comes, comes_not) = match search.aim() {
        SearchGoal::Harm => ("harm is done", "no harm is done"),
        SearchGoal::Corruption => ("the resource is corrupted", "the resource is not corrupted"),
        SearchGoal::Overlap => {
            ("two clients believe against each other", "no two clients believe against each other")
        }
        SearchGoal::Stall => ("a client is left waiting", "no client is left waiting"),
    };
    let mut there = Vec::new();
    for row in &search.rows {
        if row.plain?.met {
            there.push(if row.check == "none" { "nothing" } else { &row.check });
        }
    }
    Some(match there.len() {
        0 => format!("Without a pause {comes_not}."),
        n if n == search.rows.len() => format!(
            "Without any pause, {comes} already, whatever the resource checks: no pause is to blame for that."
        ),
        _ => format!(
            "Without any pause, {comes} already where the resource checks {}: there, no pause is to blame for \
             that.",
            there.join(" or ")
        ),
    })
}

/// Sentences that list the cases that the search covered and skipped.
pub fn bounds(search: &ExhaustiveSearch) -> Vec<String> {
    let mut said = vec![where_it_begins(search)];
    if search.untried_places > 0 {
        let left = search.untried_places;
        let s = if left == 1 { "" } else { "s" };
        let why = if search.exhausted { worked(search) } else { String::new() };
        said.push(format!("The run is long: its last {left} instruction{s} are not tried{why}."));
    }
    if search.untried_schedules > 0 {
        let left = search.untried_schedules;
        let s = if left == 1 { "" } else { "s" };
        said.push(format!("The last {left} schedule{s} are not tried{}.", worked(search)));
    }
    if search.counted() {
        said.push(how_long_it_is(search));
    }
    if let Some(period) = search.period {
        said.push(format!(
            "Where all others only repeat themselves, at the latest every {}, a later return meets what one \
             of a period before met: those of one period are tried, and those so late that the run ends \
             before their consequences do.",
            span(period)
        ));
    }
    said.push(
        "An order is what each node sees, one thing after the other, and what the judge weighs."
            .into(),
    );
    said.push(format!(
        "Seed {}; settings and other edits as they are here; the run ends at {} at the latest.",
        search.seed,
        span(search.until)
    ));
    if search.left_out > 0 {
        said.push(match search.left_out {
            1 => "The edit that stops a process is left out.".into(),
            n => format!("{n} edits that stop a process are left out."),
        });
    }
    said.push(
        "Not tried: two pauses, a pause in the middle of waiting or working, any other fault."
            .into(),
    );
    said
}

/// The clause that explains why a search stopped early.
fn worked(search: &ExhaustiveSearch) -> String {
    format!(": the search ends after {} events", thousands(search.most))
}

fn where_it_begins(search: &ExhaustiveSearch) -> String {
    let clients = search.names.of_kind(NodeKind::Client).filter_map(|client| {
        let count = search.places.iter().filter(|p| p.0 == client).count();
        (count > 0).then(|| format!("{} {count}", search.names.node(client).label))
    });
    let (clients, count) = (and(&clients.collect::<Vec<_>>()), search.places.len());
    if count == 0 && search.exhausted {
        return format!(
            "There is too much to try: all that a pause before its first instruction can \
             bring about takes more than {} events.",
            thousands(search.most)
        );
    }
    if count == 0 {
        return "No client executes an instruction, so that there is nothing to pause.".into();
    }
    let which = if count == 1 { "the one".into() } else { format!("any of the {count}") };
    let s = if count == 1 { "" } else { "s" };
    format!("One pause, right before {which} instruction{s} that the clients execute: {clients}.")
}

fn how_long_it_is(search: &ExhaustiveSearch) -> String {
    let longest = search.schedules.iter().map(|s| s.length).max().unwrap_or_default();
    let turned = search.schedules.iter().filter(|s| s.turned).count();
    let turned = match turned {
        0 => String::new(),
        n => format!(", {n} of them with timers first on resume"),
    };
    format!(
        "For each of them one length for every order that a length can bring about: {} schedules{turned}, \
         the longest pause {}. Longer ones change no order any more, as long as the run goes on.",
        search.schedules.len(),
        span(longest)
    )
}
