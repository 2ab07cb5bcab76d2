//! Describes the bounds of an exhaustive search. The search's counts mean nothing without them.

use lockscope_core::run::NodeKind;
use lockscope_core::search::{ExhaustiveSearch, SearchGoal};

use super::articles::with_article;
use super::format::{and, quoted, span, thousands};

/// Says whether the search goal occurs even without a pause. No pause is to blame then. `None`
/// until the baseline runs have finished.
pub fn without_pause(search: &ExhaustiveSearch) -> Option<String> {
    let (comes, comes_not) = match search.aim() {
        SearchGoal::Harm => ("The run does harm", "The run does no harm"),
        SearchGoal::Corruption => ("The data is corrupted", "The data stays consistent"),
        SearchGoal::Overlap => {
            ("The lock has two holders at once", "The lock never has two holders at once")
        }
        SearchGoal::Stall => ("A client is left waiting", "No client is left waiting"),
    };
    let mut there = Vec::new();
    for row in &search.rows {
        if row.plain?.met {
            there.push(quoted(&row.check));
        }
    }
    Some(match there.len() {
        0 if search.rows[search.own].plain?.is_undecided => {
            "The run is undecided even without a pause.".into()
        }
        0 => format!("{comes_not} if no client is paused."),
        n if n == search.rows.len() => {
            format!("{comes} even without a pause, whichever check the resource uses.")
        }
        _ => format!(
            "{comes} even without a pause if the resource's check is {}.",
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
        said.push(format!(
            "The search skips the last {left} instruction{s} because the run is long."
        ));
    }
    if search.sampled_places > 0 {
        said.insert(0, partial(search));
    }
    if search.untried_schedules > 0 {
        let left = search.untried_schedules;
        let s = if left == 1 { "" } else { "s" };
        let why = format!("because it stops after {} events", thousands(search.most));
        said.push(format!("The search skips the last {left} schedule{s} {why}."));
    }
    if search.counted() && search.sampled_places == 0 {
        said.push(how_long_it_is(search));
    }
    if let Some(period) = search.period {
        said.push(format!(
            "When the other nodes only repeat a cycle of at most {}, the search tries the pauses \
             that end within one cycle. The search also tries pauses that end too late for the \
             run to show all their effects.",
            span(period)
        ));
    }
    said.push(
        "Two runs count as one order if each node and the verdict see the same event sequence."
            .into(),
    );
    said.push(format!(
        "Each run uses seed {} with the current settings and edits, and lasts at most {}.",
        search.seed,
        span(search.until)
    ));
    if search.left_out > 0 {
        said.push(match search.left_out {
            1 => "The search ignores the edit that already pauses a process.".into(),
            n => format!("The search ignores the {n} edits that already pause a process."),
        });
    }
    said.push(
        "The search does not try two pauses, a pause during an instruction, or other faults."
            .into(),
    );
    said
}

fn partial(search: &ExhaustiveSearch) -> String {
    let [short, long] = search.sample_lengths().map(span);
    let (which, others) = match search.places.len() - search.sampled_places {
        0 => ("each instruction".into(), String::new()),
        exact => (
            format!("the last {} instructions", search.sampled_places),
            format!(" For the first {exact}, it tries every order of events."),
        ),
    };
    format!(
        "This answer is partial, because finding every order of events would exceed the budget of {} \
         events. Before {which}, the search tries only pauses of {short} and {long}.{others}",
        thousands(search.most)
    )
}

fn where_it_begins(search: &ExhaustiveSearch) -> String {
    let clients = search.names.of_kind(NodeKind::Client).filter_map(|client| {
        let count = search.places.iter().filter(|p| p.0 == client).count();
        (count > 0)
            .then(|| format!("{count} in {}", with_article(&search.names.node(client).label)))
    });
    let (clients, count): (Vec<_>, _) = (clients.collect(), search.places.len());
    let clients =
        if clients.len() > 6 { format!("in {} clients", clients.len()) } else { and(&clients) };
    if count == 0 {
        return "No client executes an instruction, so there is nothing to pause.".into();
    }
    let which = if count == 1 { "the only".into() } else { format!("each of the {count}") };
    let s = if count == 1 { "" } else { "s" };
    format!("The search tries a pause right before {which} executed instruction{s} ({clients}).")
}

fn how_long_it_is(search: &ExhaustiveSearch) -> String {
    let longest = search.schedules.iter().map(|s| s.length).max().unwrap_or_default();
    let turned = search.schedules.iter().filter(|s| s.turned).count();
    let turned = match turned {
        0 => String::new(),
        n => format!(" In {n} of the schedules, timers fire first when the client wakes up."),
    };
    format!(
        "The search tries one pause length per possible order of events, which makes {} \
         schedules.{turned} The longest pause is {}, because longer pauses give no new order \
         before the run ends.",
        search.schedules.len(),
        span(longest)
    )
}
