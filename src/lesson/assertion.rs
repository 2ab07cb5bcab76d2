//! Parses and evaluates lesson assertions, and the event references that anchor beats.
//!
//! ```text
//! stale_accepted == 1 and balance == 90          figures of the verdict, metrics, cells at the end
//! invariant_broken == null                       the figure does not apply to this run
//! expire client-a#1 before write client-a#1      order of events
//! accept client-a#1 token 41 value 90 at 13.2s   an event and facts about it
//! no reject client-a                             an event that must not happen
//! verdict Lost update                            the first words of the verdict
//! setting resource.check token                   a setting, from the start to the end
//! at most 2 faults                               a limit on the number of faults
//! without pause freeze on client-a               faults that must not happen
//! paused less than 9s                            a limit on the length of all pauses
//! 0 of 81 pauses do harm                         the result of the exhaustive search
//! 2 of 9 crashes do harm                         the result of trying every crash point
//! after every crash balance == 110               an expression at the end of each of those runs
//! ```

use std::fmt;

use lockscope_core::judge::{Judge, Judgement, Testimony};
use lockscope_core::run::{self, Names, Run, event};
use lockscope_core::search::{CrashSearch, ExhaustiveSearch, SearchGoal};
use lockscope_core::sim::{
    Event, EventId, Expr, LineError, Micros, ProcId, Scanner, instead, list,
};
use lockscope_core::systems::Registry;

use super::figures::{FIGURES, figures};
use super::restriction::{Without, fault_count, pause_length, scan_node};

/// A reference to an event by kind, node and occurrence number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventRef {
    /// One of [`event::kinds`].
    pub kind: &'static str,
    /// The node where the event happens, or the client that it concerns. For a lost or held
    /// message, either end matches.
    pub node: ProcId,
    /// The occurrence number, from 1.
    pub number: u32,
}

/// A fact about an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum EventFact {
    At(Micros),
    Token(i64),
    Value(i64),
}

/// A parsed assertion.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Assertion(pub(super) AssertionForm);

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum AssertionForm {
    /// The expression is not 0; its variables are figures and then cells.
    Holds(Expr),
    /// The figure at this index is null if the flag is true, and not null otherwise.
    Null(usize, bool),
    /// These events happen in this order, and each has the given facts.
    Happen(Vec<(EventRef, Vec<EventFact>)>),
    /// The event does not happen.
    Never(EventRef),
    /// The setting has this value for the whole run.
    Setting(String, String),
    /// The verdict begins with these words.
    Verdict(String),
    /// At most this many edits are faults.
    AtMost(usize),
    /// These faults do not happen.
    Without(Without),
    /// Something is paused, and all pauses together are shorter than this.
    PausedLess(Micros),
    /// The exhaustive search tries so many pauses, and so many of them do harm.
    Pauses { harmful: usize, tried: usize },
    /// The clients have so many crash points, and so many of them do harm.
    Crashes { harmful: usize, tried: usize },
    /// The expression holds in the run of every crash point.
    AfterEveryCrash(Expr),
}

impl EventRef {
    /// Parses a reference such as `grant client-a#1`. The number defaults to 1.
    ///
    /// # Errors
    /// The kind or node is unknown. The message lists valid ones.
    pub fn parse(text: &str, names: &Names) -> Result<EventRef, LineError> {
        let mut s = Scanner::new(text);
        let event = EventRef::scan(&mut s, names)?;
        s.end()?;
        Ok(event)
    }

    fn scan(s: &mut Scanner<'_>, names: &Names) -> Result<EventRef, LineError> {
        let token = s.take("the kind of an event such as `grant`")?;
        let Some(kind) = event::kinds(names.events).find(|kind| *kind == token.text) else {
            let known = instead(token.text, "kinds", event::kinds(names.events));
            let message = format!("no kind of event `{}`{known}", token.text);
            return Err(s.wrong(token, message));
        };
        let node = scan_node(s, names)?;
        let mut number = 1;
        if s.accept("#") {
            if s.peek_text() == "0" {
                return Err(s.expected("a number from 1"));
            }
            number = s.number("a number from 1")?;
        }
        Ok(EventRef { kind, node, number })
    }

    /// The event in this run, if it happens.
    pub fn find(&self, run: &Run) -> Option<EventId> {
        let skipped = usize::try_from(self.number.saturating_sub(1)).unwrap_or(usize::MAX);
        self.all(run).nth(skipped)
    }

    fn all<'r>(&self, run: &'r Run) -> impl Iterator<Item = EventId> + use<'r> {
        let EventRef { kind, node, .. } = *self;
        let events = run.record.events.iter().enumerate();
        let is = move |e: &Event<Testimony>| {
            event::kind(e) == kind && (e.node == node || event::concerns(&run.record, e, node))
        };
        events.filter(move |(_, e)| is(e)).map(|(i, _)| EventId(i as u32))
    }

    fn words(&self, names: &Names) -> String {
        format!("{} {}#{}", self.kind, names.node(self.node).id, self.number)
    }

    /// Lists the event kinds that the node does have, in run order, for an error message.
    fn others(&self, run: &Run) -> String {
        let mut kinds = Vec::new();
        for event in run.record.events.iter().filter(|event| event.node == self.node) {
            let kind = event::kind(event);
            if event::weight(event) > event::Weight::Detail && !kinds.contains(&kind) {
                kinds.push(kind);
            }
        }
        format!("; `{}` has {}", run.names().node(self.node).id, list(kinds))
    }

    /// Explains why the event is not in this run.
    fn absence(&self, run: &Run) -> String {
        let of = format!("{} {}", self.kind, run.names().node(self.node).id);
        match self.all(run).count() {
            0 => format!("there is no `{of}` in this run{}", self.others(run)),
            1 => format!("there is only one `{of}` in this run"),
            n => format!("there are only {n} `{of}` in this run"),
        }
    }
}

/// Finds the event that a beat or prediction is anchored to.
///
/// # Errors
/// The reference cannot be parsed for this run, or the event did not happen.
pub fn anchor(run: &Run, text: &str) -> Result<EventId, String> {
    let event = EventRef::parse(text, run.names()).map_err(|e| e.to_string())?;
    event.find(run).ok_or_else(|| event.absence(run))
}

impl Assertion {
    /// Parses an assertion about runs with these names.
    ///
    /// # Errors
    /// A syntax error, with the found text, the expected text and the position in the line.
    pub fn parse(text: &str, names: &Names) -> Result<Assertion, LineError> {
        let mut s = Scanner::new(text);
        let form = AssertionForm::scan(&mut s, names)?;
        s.end()?;
        Ok(Assertion(form))
    }

    /// Checks the assertion against a run, or against the search that starts from it.
    ///
    /// # Errors
    /// The assertion fails. The message gives the actual result.
    pub fn test_with_searches(&self, run: &Run) -> Result<(), String> {
        match &self.0 {
            AssertionForm::Pauses { harmful, tried } => pauses_do_harm(*harmful, *tried, run),
            AssertionForm::Crashes { harmful, tried } => crashes_do_harm(*harmful, *tried, run),
            AssertionForm::AfterEveryCrash(expr) => try_crashes(run, &mut |run| holds(expr, run)),
            _ => self.test(run),
        }
    }

    /// Checks the assertion against a run. The page calls only this, and so downloads no search.
    ///
    /// # Errors
    /// The assertion fails. The message gives the actual result.
    pub fn test(&self, run: &Run) -> Result<(), String> {
        match &self.0 {
            AssertionForm::Holds(expr) => holds(expr, run),
            AssertionForm::Null(index, wanted) => {
                let given = figures(&run.judgement).get(*index).copied().flatten();
                if given.is_none() == *wanted { Ok(()) } else { Err(shown(*index, given)) }
            }
            AssertionForm::Never(event) => match event.find(run) {
                None => Ok(()),
                Some(id) => {
                    let at = run.record.event(id).at;
                    Err(format!("`{}` happened at {}", event.words(run.names()), seconds(at)))
                }
            },
            AssertionForm::Happen(events) => happen(events, run),
            AssertionForm::Setting(key, value) => set(key, value, run),
            AssertionForm::Verdict(words) => verdict_begins(words, run),
            AssertionForm::Pauses { .. }
            | AssertionForm::Crashes { .. }
            | AssertionForm::AfterEveryCrash(_) => Err("only `expect` takes a search".into()),
            AssertionForm::Without(without) => {
                without.broken_by(run).map_or(Ok(()), |edit| Err(format!("`{edit}` happened")))
            }
            AssertionForm::PausedLess(limit) => match pause_length(run) {
                length if Micros::ZERO < length && length < *limit => Ok(()),
                length => Err(format!("paused for {}", seconds(length))),
            },
            AssertionForm::AtMost(most) => {
                let given = fault_count(run);
                if given <= *most { Ok(()) } else { Err(format!("{given} faults")) }
            }
        }
    }

    /// The event that completes the assertion, if it asserts that events happen.
    pub fn comes_true(&self, run: &Run) -> Option<EventId> {
        match &self.0 {
            AssertionForm::Happen(events) => events.last().and_then(|(event, _)| event.find(run)),
            _ => None,
        }
    }

    /// Whether a condition on the figures was false at the start, and is true in this part of the run.
    #[doc(hidden)]
    pub fn has_become_true(&self, run: &Run, so_far: &Judgement) -> bool {
        let AssertionForm::Holds(expr) = &self.0 else { return false };
        let is_true = |judgement: &Judgement| {
            let values = values_in(judgement, run.names()).into_iter();
            expr.eval(&Vec::from_iter(values.map(|value| value.unwrap_or(0)))) != 0
        };
        is_true(so_far) && !is_true(&Judge::new(run.compiled.setup.clone()).close(Micros::ZERO))
    }

    /// Whether testing the assertion takes an exhaustive search, which simulates many runs.
    pub fn is_search(&self) -> bool {
        matches!(
            self.0,
            AssertionForm::Pauses { .. }
                | AssertionForm::Crashes { .. }
                | AssertionForm::AfterEveryCrash(_)
        )
    }

    /// Whether the assertion tests the run's final figures.
    pub fn is_figure(&self) -> bool {
        matches!(
            self.0,
            AssertionForm::Holds(_) | AssertionForm::Null(..) | AssertionForm::Verdict(_)
        )
    }
}

impl AssertionForm {
    fn scan(s: &mut Scanner<'_>, names: &Names) -> Result<AssertionForm, LineError> {
        if s.peek_text() == "no" {
            s.demand("no")?;
            let event = EventRef::scan(s, names)?;
            if s.peek_text() == "before" {
                let (first, then) = s.line().split_once("before").unwrap_or_default();
                let (first, then) = (first.trim().trim_start_matches("no "), then.trim());
                return Err(s.expected(&format!(
                    "the end of the line: `no` says that one event never happens, and an order is \
                     written `{then} before {first}`"
                )));
            }
            return Ok(AssertionForm::Never(event));
        }
        let second = s.peek_second();
        if s.peek_text() == "setting" && second.starts_with(char::is_alphabetic) {
            s.demand("setting")?;
            let key = s.take("a setting such as `resource.check`")?.text.to_string();
            return Ok(AssertionForm::Setting(key, s.take("its value")?.text.to_string()));
        }
        if let Some(words) = scan_verdict(s) {
            return Ok(AssertionForm::Verdict(words));
        }
        if s.peek_text() == "at" && second == "most" {
            s.demand("at")?;
            s.demand("most")?;
            let most = s.number("how many faults, a whole number")? as usize;
            s.demand("faults")?;
            return Ok(AssertionForm::AtMost(most));
        }
        if second == "of" && s.peek_text().starts_with(|c: char| c.is_ascii_digit()) {
            return AssertionForm::scan_count(s);
        }
        if second == "every" && s.accept("after") {
            s.demand("every")?;
            s.demand("crash")?;
            return scan_expr(s, names).map(AssertionForm::AfterEveryCrash);
        }
        let joins = ["", "and", "or"].contains(&second);
        if second.starts_with(char::is_alphabetic) && !joins && s.peek_text() != "not" {
            if s.accept("without") {
                return Without::scan(s, names).map(AssertionForm::Without);
            }
            if second == "less" && s.accept("paused") {
                s.demand("less")?;
                s.demand("than")?;
                return s.duration().map(AssertionForm::PausedLess);
            }
            return AssertionForm::scan_event(s, names);
        }
        let figure = FIGURES.iter().position(|f| f.key == s.peek_text());
        if let Some(index) = figure {
            let mut ahead = s.clone();
            ahead.take("a figure")?;
            let wanted = ahead.peek_text() == "==";
            if (wanted || ahead.peek_text() == "!=") && ahead.peek_second() == "null" {
                ahead.take("a comparison")?;
                ahead.demand("null")?;
                *s = ahead;
                return Ok(AssertionForm::Null(index, wanted));
            }
        }
        scan_expr(s, names).map(AssertionForm::Holds).map_err(|error| {
            let event = s.peek_text();
            if event == "no" || event::kinds(names.events).any(|kind| kind == event) {
                let rest: String = s.line().chars().skip(error.at).collect();
                return s.expected(&format!("a figure; write `{rest}` as an assertion of its own"));
            }
            error
        })
    }

    fn scan_count(s: &mut Scanner<'_>) -> Result<AssertionForm, LineError> {
        let harmful = s.number("how many pauses do harm, a whole number")? as usize;
        s.demand("of")?;
        let tried = s.number("how many pauses the search tries, a whole number")? as usize;
        let form = if s.accept("pauses") {
            AssertionForm::Pauses { harmful, tried }
        } else if s.accept("crashes") {
            AssertionForm::Crashes { harmful, tried }
        } else {
            return Err(s.expected("`pauses` or `crashes`"));
        };
        s.demand("do")?;
        s.demand("harm")?;
        Ok(form)
    }

    fn scan_event(s: &mut Scanner<'_>, names: &Names) -> Result<AssertionForm, LineError> {
        let mut events = Vec::new();
        loop {
            let event = EventRef::scan(s, names)?;
            events.push((event, AssertionForm::scan_facts(s)?));
            if !s.accept("before") {
                return Ok(AssertionForm::Happen(events));
            }
        }
    }

    fn scan_facts(s: &mut Scanner<'_>) -> Result<Vec<EventFact>, LineError> {
        let mut facts = Vec::new();
        while s.peek().is_some() && s.peek_text() != "before" {
            if s.accept("at") {
                facts.push(EventFact::At(s.duration()?));
            } else if s.accept("token") {
                facts.push(EventFact::Token(s.whole("a token, a whole number")?));
            } else if s.accept("value") {
                facts.push(EventFact::Value(s.whole("a value, a whole number")?));
            } else {
                return Err(s.expected("`before`, `at`, `token`, `value` or the end of the line"));
            }
        }
        Ok(facts)
    }
}

/// Takes the whole line if it is `verdict WORDS`. A cell may be called `verdict` too.
fn scan_verdict(s: &mut Scanner<'_>) -> Option<String> {
    const QUOTES: [char; 4] = ['"', '\'', '“', '”'];
    let second = s.peek_second();
    let is_word = second.starts_with(|c: char| c.is_alphabetic() || QUOTES.contains(&c));
    (is_word && !["and", "or"].contains(&second) && s.accept("verdict")).then(|| {
        let words = s.rest().trim().trim_matches(QUOTES).trim_end_matches('.').into();
        while s.take("a word").is_ok() {}
        words
    })
}

fn scan_expr(s: &mut Scanner<'_>, names: &Names) -> Result<Expr, LineError> {
    let known: Vec<String> = variables(names).map(String::from).collect();
    Expr::parse(s, &known)
}

/// The variables of assertion expressions: figures, then cells.
fn variables(names: &Names) -> impl Iterator<Item = &str> {
    FIGURES.iter().map(|f| f.key).chain(names.cells.iter().map(String::as_str))
}

/// The values of the [`variables`]. `None` for a figure that does not arise in this run.
pub(super) fn values(run: &Run) -> Vec<Option<i64>> {
    values_in(&run.judgement, run.names())
}

fn values_in(judgement: &Judgement, names: &Names) -> Vec<Option<i64>> {
    let figures = figures(judgement).into_iter();
    let figures = figures.map(|f| f.map(|n| i64::try_from(n).unwrap_or(i64::MAX)));
    figures.chain(judgement.values.iter().take(names.cells.len()).copied().map(Some)).collect()
}

pub(super) fn holds(expr: &Expr, run: &Run) -> Result<(), String> {
    let values = values(run);
    let mut used = Vec::new();
    collect(expr, &mut used);
    if let Some(index) = used.iter().find(|i| values.get(**i).copied().flatten().is_none()) {
        let key = FIGURES.get(*index).map_or("?", |f| f.key);
        return Err(format!("{key} == null, a figure that does not arise in this run"));
    }
    let numbers: Vec<i64> = values.iter().map(|v| v.unwrap_or(0)).collect();
    if expr.eval(&numbers) != 0 {
        return Ok(());
    }
    let known: Vec<&str> = variables(run.names()).collect();
    let parts =
        used.iter().filter_map(|i| Some(format!("{} == {}", known.get(*i)?, numbers.get(*i)?)));
    Err(parts.collect::<Vec<_>>().join(", "))
}

/// The values of all cells when the run ends.
pub fn cells_at_end(run: &Run) -> Vec<i64> {
    run.judgement.values[..run.names().cells.len()].to_vec()
}

fn verdict_begins(words: &str, run: &Run) -> Result<(), String> {
    let verdict = lockscope_narrate::result(run).word;
    let (start, rest) = verdict.split_at_checked(words.len()).unwrap_or_default();
    if start.eq_ignore_ascii_case(words)
        && !rest.starts_with(char::is_alphabetic)
        && !start.is_empty()
    {
        return Ok(());
    }
    Err(format!("the verdict is “{}”", verdict.trim_end_matches('.')))
}

fn collect(expr: &Expr, used: &mut Vec<usize>) {
    match expr {
        Expr::Const(_) => {}
        Expr::Var(place) if used.contains(place) => {}
        Expr::Var(place) => used.push(*place),
        Expr::Not(inner) => collect(inner, used),
        Expr::Binary(_, left, right) => {
            collect(left, used);
            collect(right, used);
        }
    }
}

fn shown(index: usize, given: Option<u64>) -> String {
    let key = FIGURES.get(index).map_or("?", |f| f.key);
    given.map_or_else(|| format!("{key} == null"), |n| format!("{key} == {n}"))
}

/// Checks that these events happen in this order, each with its facts.
pub(super) fn happen(events: &[(EventRef, Vec<EventFact>)], run: &Run) -> Result<(), String> {
    let mut last: Option<(EventRef, EventId)> = None;
    for (event, facts) in events {
        let id = event.find(run).ok_or_else(|| event.absence(run))?;
        facts_hold(event, run.record.event(id), facts, run)?;
        if let Some((earlier, before)) = last.filter(|(_, before)| *before >= id) {
            return Err(format!(
                "`{}` at {} does not come before `{}` at {}",
                earlier.words(run.names()),
                seconds(run.record.event(before).at),
                event.words(run.names()),
                seconds(run.record.event(id).at),
            ));
        }
        last = Some((*event, id));
    }
    Ok(())
}

fn facts_hold(
    event: &EventRef,
    found: &Event<Testimony>,
    facts: &[EventFact],
    run: &Run,
) -> Result<(), String> {
    for fact in facts {
        let (holds, given) = match fact {
            EventFact::At(at) => (found.at == *at, format!("at {}", seconds(found.at))),
            EventFact::Token(token) => {
                let given = event::token(&run.record, found).map(|t| t.0);
                (given == Some(*token), or_none("token", given))
            }
            EventFact::Value(value) => {
                let given = event::value(&run.record, found);
                (given == Some(*value), or_none("value", given))
            }
        };
        if !holds {
            return Err(format!("`{}` {given}", event.words(run.names())));
        }
    }
    Ok(())
}

fn or_none(what: &str, given: Option<impl fmt::Display>) -> String {
    given.map_or_else(|| format!("without a {what}"), |g| format!("{what} {g}"))
}

fn set(key: &str, value: &str, run: &Run) -> Result<(), String> {
    let then = run.compiled.settings.text(key);
    if then.is_empty() {
        let known = instead(key, "settings", run.compiled.settings.specs().iter().map(|s| s.key));
        return Err(format!("no setting `{key}`{known}"));
    }
    if then != value {
        return Err(format!("{key} is {then}"));
    }
    let later = run.compiled.edits.iter().find_map(|edit| match edit.setting()? {
        (other, new, Some(at)) if other == key && new != value => Some((new, at)),
        _ => None,
    });
    later.map_or(Ok(()), |(new, at)| Err(format!("{key} becomes {new} at {at}")))
}

fn pauses_do_harm(harmful: usize, tried: usize, run: &Run) -> Result<(), String> {
    let compile =
        |edits: &[String]| run::compile(&run.compiled.scenario, edits, &Registry::standard());
    let edits: Vec<String> = run.compiled.edits.iter().map(ToString::to_string).collect();
    let mut search =
        ExhaustiveSearch::new(&compile, &edits, SearchGoal::Harm).map_err(|e| cannot_start(&e))?;
    search.finish();
    if !search.is_exhaustive() {
        return Err(format!("the search reached its limit after {} pauses", search.tried));
    }
    let found = search.rows[search.own].harmful;
    if (found, search.tried) == (harmful, tried) {
        return Ok(());
    }
    Err(format!("{found} of {} pauses do harm", search.tried))
}

fn crashes_do_harm(harmful: usize, tried: usize, run: &Run) -> Result<(), String> {
    let (mut found, mut all) = (0, 0);
    try_crashes(run, &mut |run| {
        found += usize::from(run.judgement.verdict.harmed());
        all += 1;
        Ok(())
    })?;
    if (found, all) == (harmful, tried) {
        return Ok(());
    }
    Err(format!("{found} of {all} crashes do harm"))
}

/// Tests the run of every crash point. An error names the edits of the first run that fails.
fn try_crashes(run: &Run, test: &mut dyn FnMut(&Run) -> Result<(), String>) -> Result<(), String> {
    let mut search =
        CrashSearch::new(&run.compiled, Registry::standard()).map_err(|e| cannot_start(&e))?;
    for (_, run) in &mut search {
        test(&run).map_err(|found| {
            let edits: Vec<String> = run.compiled.edits.iter().map(ToString::to_string).collect();
            format!("{found} with `{}`", edits.join("; "))
        })?;
    }
    match search.untried() {
        0 => Ok(()),
        left => Err(format!("the search reached its limit with {left} crashes left to try")),
    }
}

fn cannot_start(errors: &[run::ScenarioError]) -> String {
    let why = errors.first().map_or("", |error| &error.message);
    format!("the search cannot start: {why}")
}

/// A moment as assertions write it: `10.05s`.
fn seconds(at: Micros) -> String {
    let (whole, rest) = (at.0 / 1_000_000, at.0 % 1_000_000);
    if rest == 0 {
        return format!("{whole}s");
    }
    format!("{whole}.{}s", format!("{rest:06}").trim_end_matches('0'))
}

#[cfg(test)]
mod tests {
    use lockscope_core::run::Node;

    use super::*;

    fn error(text: &str) -> (usize, String) {
        let client = lockscope_core::run::NodeKind::Client;
        let node = Node { id: "client-a".into(), label: "Client A".into(), kind: client };
        let cells = vec!["balance".to_string()];
        let names = Names { nodes: vec![node], cells, ..Names::default() };
        match Assertion::parse(text, &names) {
            Ok(_) => (usize::MAX, String::new()),
            Err(error) => (error.at, error.message),
        }
    }

    #[test]
    fn assertions_that_can_be_read() {
        for text in [
            "balance == 90",
            "not balance",
            "invariant_broken == null",
            "wait_us_p50 != null",
            "grant client-a before expire client-a#2 before accept client-a",
            "accept client-a token 18446744073709551615 value -5 at 1.5s",
            "no grant client-a#3",
            "grant client-a token 41 before accept client-a value 90 at 2s before expire client-a",
            "setting resource.check token",
            "at most 2 faults",
        ] {
            assert_eq!(error(text).0, usize::MAX, "{text}: {}", error(text).1);
        }
    }

    #[test]
    fn what_cannot_be_read_is_said_with_its_place() {
        for (text, at, said) in [
            ("balnce == 90", 0, "there is no `balnce` here"),
            ("corruption == nil", 14, "there is no `nil` here"),
            ("balance == null", 11, "there is no `null` here"),
            ("grnt client-a", 0, "no kind of event `grnt`; did you mean `grant`?"),
            ("grant client-b", 6, "no node `client-b`; the nodes are `client-a`"),
            ("grant client-a#0", 15, "expected a number from 1"),
            ("grant client-a before", 21, "expected the kind of an event"),
            ("grant client-a after", 15, "expected `before`, `at`, `token`"),
            ("grant client-a token x", 21, "expected a token, a whole number"),
            ("grant client-a at -1s", 18, "expected a duration"),
            ("no", 2, "expected the kind of an event"),
            ("at most two faults", 8, "expected how many faults"),
            ("without paus", 8, "did you mean `pause`?"),
            ("without pause on", 16, "the id of a node"),
            ("0 of 81 pauses", 14, "`do`"),
            ("at most 2", 9, "`faults`"),
            ("", 0, "expected a number, a name or `(`"),
        ] {
            let (place, message) = error(text);
            assert_eq!(place, at, "{text}: {message}");
            assert!(message.contains(said), "{text}: {message}");
        }
    }
}
