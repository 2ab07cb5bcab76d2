//! What the adversary wants: conditions on the end of a run, and the sink that decides them.

use std::rc::Rc;

use lockscope_core::judge::{Judge, Judgement, Stall, Testimony, Verdict};
use lockscope_core::run::{Compiled, Names, NodeKind, event};
use lockscope_core::sim::{
    Event, EventId, Expr, Limit, LineError, MessageInfo, Micros, ProcId, Scanner, Sink, Table,
    What, World, instead,
};
use lockscope_core::systems::{Body, Locks};

use crate::faults::Kind;
use crate::keys::Keys;
use crate::strike::Strike;

/// A goal that has a word of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "`docs/adversary.md` explains each word")]
pub enum NamedGoal {
    Harm,
    Corruption,
    Overlap,
    Stall,
    Missed,
    Final,
    Unfinished,
}

const GOALS: [(&str, NamedGoal); 7] = [
    ("harm", NamedGoal::Harm),
    ("corruption", NamedGoal::Corruption),
    ("overlap", NamedGoal::Overlap),
    ("stall", NamedGoal::Stall),
    ("missed", NamedGoal::Missed),
    ("final", NamedGoal::Final),
    ("unfinished", NamedGoal::Unfinished),
];

impl NamedGoal {
    /// The goal with this word.
    pub fn of(word: &str) -> Option<NamedGoal> {
        GOALS.iter().find(|goal| goal.0 == word).map(|goal| goal.1)
    }

    /// The goal of a condition whose only variable has a word of its own.
    pub(crate) fn among(values: &[(String, i64)]) -> Option<NamedGoal> {
        let [(name, _)] = values else { return None };
        NamedGoal::of(name)
    }
}

/// The goal that stands for harm, an outage and missed work.
pub const ANY_GOAL: &str = "any";

/// The conditions of a goal as a user names it, the worst first.
pub fn conditions_of(goal: &str, compiled: &Compiled) -> Vec<String> {
    // A cell that is called `any` keeps its meaning.
    if goal != ANY_GOAL || compiled.names.cells.iter().any(|cell| cell == goal) {
        return vec![goal.into()];
    }
    let setup = &compiled.setup;
    let has_data = setup.jobs || !setup.cells.is_empty();
    // Without data, two holders leave no trace that `harm` could count.
    let harm = ("harm", can_show_harm(compiled));
    let all = [harm, ("overlap", !has_data), ("stall", true), ("missed", setup.jobs)];
    all.iter().filter(|goal| goal.1).map(|goal| goal.0.into()).collect()
}

/// Whether the scenario has data, jobs or a condition that a run can break.
pub fn can_show_harm(Compiled { setup, .. }: &Compiled) -> bool {
    let has_condition = setup.invariant.is_some() || setup.final_condition.is_some();
    setup.jobs || !setup.cells.is_empty() || has_condition
}

/// A number that a condition can name.
#[derive(Clone, Copy)]
enum Variable {
    Verdict(fn(&Verdict) -> u64),
    /// The number of stalled clients. It counts as 0 if they recover in a longer run.
    Stall,
    /// An index into the verdict's figures, followed by the metrics.
    Figure(usize),
    /// A cell or a measure of rows: an index into the judge's values.
    Data(usize),
    /// The living clients whose program has not ended, or only this one.
    Unfinished(Option<ProcId>),
    /// The milliseconds from the end of the last fault until this client's program ends.
    Took(ProcId),
    /// An index into the counters of events.
    Events(usize),
    UnlockedWrites(ProcId),
    LeftKeys(ProcId),
    Faults,
    LateStarts,
}

/// A kind of event at one node.
type Counter = (&'static str, ProcId);

/// The parsed conditions of a target.
pub(crate) struct Goals {
    conditions: Vec<Expr>,
    /// Only the variables that a condition uses, each with its text.
    variables: Vec<(usize, String, Variable)>,
    counters: Rc<[Counter]>,
}

/// A condition that came true, with the values of its variables.
#[derive(PartialEq)]
pub(crate) struct Hit {
    pub goal: usize,
    pub values: Vec<(String, i64)>,
    /// The only harm is a critical section that made some of its writes.
    pub is_only_torn: bool,
}

impl Goals {
    /// Parses the conditions, and makes the judge measure the rows that they name.
    pub fn new(texts: &[String], compiled: &mut Compiled) -> Result<Goals, String> {
        let mut known = named_variables(&compiled.names);
        let names = Vec::from_iter(known.iter().map(|variable| variable.0.clone()));
        let (mut conditions, mut counters) = (Vec::new(), Vec::new());
        for text in texts {
            let mut scanner = Scanner::new(text);
            let parsed = Expr::parse_with(&mut scanner, &names, &mut |s| {
                let whole = s.rest();
                let variable = call(s, compiled, &mut counters)?;
                let text = whole.strip_suffix(s.rest()).unwrap_or(whole).trim();
                Ok(known.iter().position(|other| other.0 == text).unwrap_or_else(|| {
                    known.push((text.into(), variable));
                    known.len() - 1
                }))
            });
            let parsed = parsed.and_then(|condition| scanner.end().map(|()| condition));
            conditions.push(parsed.map_err(|error| complaint(text, &error))?);
        }
        let used = known.into_iter().enumerate();
        let used = used.filter(|(place, _)| conditions.iter().any(|one| uses(one, *place)));
        let variables = Vec::from_iter(used.map(|(place, (text, what))| (place, text, what)));
        if compiled.setup.final_condition.is_none() && variables.iter().any(|v| v.1 == "final") {
            return Err("The goal `final` needs a `final` condition in the scenario.".into());
        }
        Ok(Goals { conditions, variables, counters: counters.into() })
    }

    pub fn has_variable(&self, text: &str) -> bool {
        self.variables.iter().any(|variable| variable.1 == text)
    }

    pub fn referee(&self, compiled: &Compiled) -> Referee {
        let needs_keys = self.variables.iter().any(|(.., variable)| {
            matches!(variable, Variable::UnlockedWrites(_) | Variable::LeftKeys(_))
        });
        Referee {
            keys: needs_keys.then(|| Keys::new(compiled.names.of_kind(NodeKind::Service).count())),
            judge: Judge::new(compiled.setup.clone()),
            counts: vec![0; self.counters.len()],
            counters: self.counters.clone(),
            ends: Table::new(),
            heard: 0,
            acquisitions: 0,
            has_met_limit: false,
            is_cut_short: false,
            has_failed: false,
        }
    }

    /// Whether one of the first conditions asks what this run leaves open.
    fn is_left_open(&self, judgement: &Judgement, conditions: usize) -> bool {
        let is_used = |place| self.conditions[..conditions].iter().any(|one| uses(one, place));
        self.variables.iter().filter(|variable| is_used(variable.0)).any(|(_, name, _)| {
            match NamedGoal::of(name) {
                Some(NamedGoal::Harm | NamedGoal::Corruption | NamedGoal::Missed) => {
                    !judgement.decides_harm()
                }
                Some(NamedGoal::Stall) => !judgement.decides_progress(),
                _ => false,
            }
        })
    }

    /// The first condition that is true at the end of a run with these faults. `stall_lasts` needs
    /// a second simulation, so it is called only if that condition uses `stall` and a client is
    /// stalled. `on_open` is called if the run leaves open one of the conditions before `first_watched`.
    pub fn hit(
        &self,
        compiled: &Compiled,
        (world, referee): (&World<Locks>, Referee),
        strikes: &[Strike],
        stall_lasts: impl FnOnce() -> bool,
        (first_watched, on_open): (usize, impl FnOnce()),
    ) -> Option<Hit> {
        let Referee { judge, counts, ends, keys, has_failed, .. } = referee;
        let keys = keys.unwrap_or_default();
        let needs_verdict =
            |what| matches!(what, Variable::Verdict(_) | Variable::Stall | Variable::Figure(_));
        let judgement = if self.variables.iter().any(|variable| needs_verdict(variable.2)) {
            compiled.finish(judge, world)
        } else {
            let mut data = Judgement::default();
            data.values = judge.values();
            data
        };
        if has_failed || self.is_left_open(&judgement, first_watched) {
            on_open();
        }
        let signed = |number: u64| i64::try_from(number).unwrap_or(i64::MAX);
        let mut values = vec![0; self.variables.last().map_or(0, |last| last.0 + 1)];
        for (place, _, variable) in &self.variables {
            values[*place] = match *variable {
                Variable::Verdict(read) => signed(read(&judgement.verdict)),
                Variable::Stall => stalled(&judgement, world) as i64,
                Variable::Figure(index) => signed(figures(&judgement)[index].1.unwrap_or(0)),
                Variable::Data(index) => judgement.values[index],
                Variable::Unfinished(None) => world.unfinished().len() as i64,
                Variable::Unfinished(Some(client)) => world.unfinished().contains(&client).into(),
                Variable::Took(client) => {
                    let over = strikes.iter().map(|strike| strike.end(&compiled.names)).max();
                    let end = ends.get(&client).copied().unwrap_or(world.now());
                    signed(end.since(over.unwrap_or_default()).0 / 1000)
                }
                Variable::Events(index) => counts[index],
                Variable::UnlockedWrites(client) => keys.unlocked_writes(client) as i64,
                Variable::LeftKeys(client) => keys.left_keys(client, strikes) as i64,
                Variable::Faults => strikes.len() as i64,
                Variable::LateStarts => {
                    strikes.iter().filter(|strike| strike.kind == Kind::LateStart).count() as i64
                }
            };
        }
        let first_true = |values: &[i64]| {
            self.conditions.iter().position(|condition| condition.eval(values) != 0)
        };
        let mut goal = first_true(&values)?;
        if let Some((stall, ..)) =
            self.variables.iter().find(|variable| matches!(variable.2, Variable::Stall))
            && values[*stall] > 0
            && uses(&self.conditions[goal], *stall)
            && !stall_lasts()
        {
            values[*stall] = 0;
            goal = first_true(&values)?;
        }
        let own = self.variables.iter().filter(|variable| uses(&self.conditions[goal], variable.0));
        Some(Hit {
            goal,
            values: own.map(|(place, text, _)| (text.clone(), values[*place])).collect(),
            is_only_torn: judgement.verdict.torn_sections > 0 && judgement.verdict.corruption == 0,
        })
    }
}

/// Counts the stalled clients. One that has only just begun to wait (`Stall::Waits`) counts only if
/// the run is stuck: some client is unfinished, and no event is pending.
fn stalled(judgement: &Judgement, world: &World<Locks>) -> usize {
    let is_stuck = world.is_dry() && !world.unfinished().is_empty();
    judgement.stalled.iter().filter(|(_, how)| *how != Stall::Waits || is_stuck).count()
}

pub(crate) fn uses(condition: &Expr, place: usize) -> bool {
    condition.has_place(&|other| other == place)
}

fn figures(judgement: &Judgement) -> Vec<(&'static str, Option<u64>)> {
    [judgement.verdict.figures(), judgement.metrics.figures()].concat()
}

fn named_variables(names: &Names) -> Vec<(String, Variable)> {
    let words = [
        ("harm", Variable::Verdict(|verdict| verdict.harmed().into())),
        ("overlap", Variable::Verdict(|verdict| (verdict.overlap_us > 0).into())),
        ("stall", Variable::Stall),
        ("missed", Variable::Verdict(|verdict| verdict.missed_work.unwrap_or(0))),
        ("final", Variable::Verdict(|verdict| verdict.final_broken.unwrap_or(0))),
        ("unfinished", Variable::Unfinished(None)),
        ("faults", Variable::Faults),
        ("late_starts", Variable::LateStarts),
    ];
    let keys = figures(&Judgement::default()).into_iter().map(|figure| figure.0);
    let cells = names.cells.iter().map(String::as_str).chain(["done"]);
    let all = words.into_iter().chain(keys.zip((0..).map(Variable::Figure)));
    let mut all = Vec::from_iter(all.map(|(text, what)| (text.to_string(), what)));
    all.extend(cells.map(String::from).zip((0..).map(Variable::Data)));
    all
}

/// Parses a function of a node such as `crashed(NODE)`, `events(KIND NODE)`, or a measure of rows.
fn call(
    s: &mut Scanner<'_>,
    compiled: &mut Compiled,
    counters: &mut Vec<Counter>,
) -> Result<Variable, LineError> {
    let functions = ["crashed", "unfinished", "took_ms", "events", "unlocked_writes", "left_keys"];
    let Some(function) = functions.into_iter().find(|f| s.accept(f)) else {
        return compiled.add_measure(s).map(Variable::Data);
    };
    let (names, mut kind) = (&compiled.names, "crash");
    s.demand("(")?;
    if function == "events" {
        let kinds = Vec::from_iter(event::kinds(names.events));
        kind = kinds[one_of(s, &kinds, "event")?];
    }
    let ids = Vec::from_iter(names.nodes.iter().map(|node| node.id.as_str()));
    let node = ProcId(one_of(s, &ids, "node")? as u16);
    s.demand(")")?;
    match function {
        "unfinished" => return Ok(Variable::Unfinished(Some(node))),
        "unlocked_writes" | "left_keys" if !names.deployment.is_independent() => {
            let message = format!("`{function}` needs a lock on independent nodes");
            return Err(LineError { at: 0, message });
        }
        "unlocked_writes" => return Ok(Variable::UnlockedWrites(node)),
        "left_keys" => return Ok(Variable::LeftKeys(node)),
        "took_ms" => return Ok(Variable::Took(node)),
        _ => {}
    }
    Ok(Variable::Events(counters.iter().position(|c| *c == (kind, node)).unwrap_or_else(|| {
        counters.push((kind, node));
        counters.len() - 1
    })))
}

fn one_of(s: &mut Scanner<'_>, known: &[&str], what: &str) -> Result<usize, LineError> {
    let token = s.take(&format!("the name of the {what}"))?;
    known.iter().position(|name| *name == token.text).ok_or_else(|| {
        let advice = instead(token.text, &format!("{what}s"), known.iter().copied());
        s.wrong(token, format!("no {what} `{}`{advice}", token.text))
    })
}

fn complaint(text: &str, error: &LineError) -> String {
    if text.chars().all(char::is_alphabetic) {
        return format!(
            "There is no goal `{text}`{}",
            instead(text, "goals", [ANY_GOAL].into_iter().chain(GOALS.map(|goal| goal.0)))
        );
    }
    format!("The goal `{text}`, character {}: {}", error.at + 1, error.message)
}

/// Hears a run for the goals, and keeps no events.
#[derive(Clone)]
pub(crate) struct Referee {
    judge: Judge,
    /// Only if a goal asks about them.
    keys: Option<Keys>,
    counters: Rc<[Counter]>,
    counts: Vec<i64>,
    /// When each program has ended.
    ends: Table<ProcId, Micros>,
    heard: u32,
    /// How often a client has learned that it has a lock.
    pub acquisitions: u32,
    /// The run has reached the simulator's limit of events or of instructions.
    pub has_met_limit: bool,
    /// A limit leaves the run without a result. For a goal that asks about limits, a program
    /// that uses up its instructions is a result.
    pub is_cut_short: bool,
    /// An arithmetic error has ended the run.
    has_failed: bool,
}

impl Referee {
    /// Whether a client is stalled at the end of the run. Also true if the run hit a simulator
    /// limit, because such a run cannot show that the client recovers.
    pub fn finds_stall(self, compiled: &Compiled, world: &World<Locks>) -> bool {
        self.has_met_limit || stalled(&compiled.finish(self.judge, world), world) > 0
    }

    pub fn hear(&mut self, event: &Event<Testimony>) {
        match event.what {
            What::Limit(Limit::Arithmetic { .. }) => self.has_failed = true,
            What::Limit(limit) => {
                let is_asked = self.counters.iter().any(|counter| counter.0 == "limit");
                self.has_met_limit = matches!(limit, Limit::Events | Limit::Budget);
                self.is_cut_short = limit == Limit::Events || !is_asked;
            }
            What::End(0) => _ = self.ends.insert(event.node, event.at),
            What::Note(Testimony::Believe(..)) => self.acquisitions += 1,
            _ => {}
        }
        for ((kind, node), count) in self.counters.iter().zip(&mut self.counts) {
            *count += i64::from(*node == event.node && *kind == event::kind(event));
        }
        if let Some(keys) = &mut self.keys {
            keys.hear(event);
        }
        self.judge.hear(EventId(self.heard), event);
        self.heard += 1;
    }
}

impl Sink<Locks> for Referee {
    fn event(&mut self, event: Event<Testimony>) {
        self.hear(&event);
    }

    fn message(&mut self, _: MessageInfo<Body>) {}
}
