//! Edits: one-line changes to a run, such as faults, with their parser and printer. The syntax is
//! the same everywhere.

use std::fmt;

use crate::sim::{CrashKind, Halt, LineError, Micros, Ratio, Scanner, instead, meant};

/// How many edits a run may have.
pub const MOST_EDITS: usize = 200;

/// The largest clock step: a year, in microseconds.
pub const MOST_STEP: i64 = 366 * 24 * 60 * 60 * 1_000_000;

/// A parse error in an edit.
pub type EditError = LineError;

/// The target of a stop: a process or one task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StopTarget {
    /// A whole process.
    Process(Halt, String),
    /// One task of a process; the others go on.
    Task(String, String),
}

impl StopTarget {
    /// The id of the target node.
    pub fn node(&self) -> &str {
        match self {
            StopTarget::Process(_, node) | StopTarget::Task(node, _) => node,
        }
    }

    /// The name of the task whose instruction triggers a `before` edit.
    pub fn task(&self) -> &str {
        match self {
            StopTarget::Process(..) => "main",
            StopTarget::Task(_, task) => task,
        }
    }
}

/// When an action happens.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum When {
    /// At a moment.
    At(Micros),
    /// Before the n-th execution of an instruction by the stopped task, or else by the client's
    /// main task.
    Before(String, u32),
}

/// One line of change to a scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Edit {
    /// The edit's effect.
    pub action: EditKind,
}

/// The kinds of edit. Edits refer to nodes by id, so they apply to any run with those nodes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EditKind {
    /// A process, or one task of it, stops for that long.
    Halt(StopTarget, When, Micros),
    /// Cuts these network links, for a duration or until healed.
    Cut(Ways, Micros, Option<Micros>),
    /// Heals these network links.
    Heal(Ways, Micros),
    /// A process dies.
    Crash(String, CrashKind, Micros),
    /// A dead process starts again.
    Restart(String, Micros),
    /// Drops a message and all later messages on its stream.
    Drop(String, String, u32),
    /// Delays a message and the messages behind it on its stream.
    Delay(String, String, u32, Micros),
    /// Delivers a copy of a message on a fresh connection. The copy follows after the given delay,
    /// by default one latency.
    Duplicate(String, String, u32, Option<Micros>),
    /// The wall clock of a process is stepped by that many microseconds.
    Clock(String, i64, Micros),
    /// All clocks of a process run at that rate.
    Rate(String, Ratio, Micros),
    /// A setting, from the start or from a moment on.
    Set(String, String, Option<Micros>),
    /// Sends a token to a resource by hand, at the start or at a given time.
    Send(String, i64, Option<Micros>),
    /// The first server is replaced as master by the second one.
    FailOver(String, String, Micros),
    /// A server evicts its record of a lock.
    Evict(String, String, Micros),
}

/// The role of a time value in an edit.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum EditNumber {
    /// The time at which the edit applies.
    Moment,
    /// The duration of a fault, or a message's delay.
    Length,
    /// The new value of a setting.
    Value,
}

impl Edit {
    /// The key, value and time of a `set` edit.
    pub fn setting(&self) -> Option<(&str, &str, Option<Micros>)> {
        let EditKind::Set(key, value, at) = &self.action else { return None };
        Some((key, value, *at))
    }

    /// Whether the edit is a fault. `heal`, `restart`, `set` and `send` are not.
    pub fn is_fault(&self) -> bool {
        use EditKind::{Heal, Restart, Send, Set};
        !matches!(self.action, Heal(..) | Restart(..) | Set(..) | Send(..))
    }

    /// The edit's time values, in written order. An edit triggered by an instruction or a message
    /// has no start time.
    pub fn spans(&self) -> Vec<(EditNumber, Micros)> {
        let moment = |at: &Micros| (EditNumber::Moment, *at);
        let length = |span: &Micros| (EditNumber::Length, *span);
        match &self.action {
            EditKind::Halt(_, When::At(at), span) | EditKind::Cut(_, at, Some(span)) => {
                vec![moment(at), length(span)]
            }
            EditKind::Halt(_, When::Before(..), span)
            | EditKind::Delay(_, _, _, span)
            | EditKind::Duplicate(_, _, _, Some(span)) => vec![length(span)],
            // A clock step is signed, so it does not count as a duration.
            EditKind::Cut(_, at, None)
            | EditKind::Heal(_, at)
            | EditKind::Crash(_, _, at)
            | EditKind::Clock(_, _, at)
            | EditKind::Rate(_, _, at)
            | EditKind::FailOver(_, _, at)
            | EditKind::Evict(_, _, at)
            | EditKind::Restart(_, at) => vec![moment(at)],
            EditKind::Drop(..) | EditKind::Duplicate(_, _, _, None) => Vec::new(),
            EditKind::Set(_, value, at) => {
                let value = Micros::parse(value).map(|v| (EditNumber::Value, v));
                at.iter().map(moment).chain(value).collect()
            }
            EditKind::Send(_, _, at) => at.iter().map(moment).collect(),
        }
    }

    /// Returns the edit with one time value replaced. Setting the start time of a `before` pause
    /// replaces its trigger. An edit without such a value stays unchanged.
    #[must_use]
    pub fn with(&self, which: EditNumber, time: Micros) -> Edit {
        let mut edit = self.clone();
        match (&mut edit.action, which) {
            (EditKind::Halt(_, when, _), EditNumber::Moment) => *when = When::At(time),
            (
                EditKind::Cut(_, at, _)
                | EditKind::Heal(_, at)
                | EditKind::Crash(_, _, at)
                | EditKind::Clock(_, _, at)
                | EditKind::Rate(_, _, at)
                | EditKind::Restart(_, at)
                | EditKind::FailOver(_, _, at)
                | EditKind::Evict(_, _, at)
                | EditKind::Set(_, _, Some(at))
                | EditKind::Send(_, _, Some(at)),
                EditNumber::Moment,
            ) => *at = time,
            (
                EditKind::Halt(_, _, span)
                | EditKind::Cut(_, _, Some(span))
                | EditKind::Duplicate(_, _, _, Some(span))
                | EditKind::Delay(_, _, _, span),
                EditNumber::Length,
            ) => *span = time,
            (EditKind::Set(_, value, _), EditNumber::Value) => *value = time.to_string(),
            _ => {}
        }
        edit
    }
}

/// A set of directed network links.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Ways {
    /// Both directions between two nodes.
    Between(String, String),
    /// One direction.
    OneWay(String, String),
    /// Both directions between every node of one group and every node of the other.
    Groups(Vec<String>, Vec<String>),
}

impl Ways {
    /// Every direction, as pairs of node ids.
    pub fn pairs(&self) -> Vec<(&str, &str)> {
        match self {
            Ways::OneWay(a, b) => vec![(a, b)],
            Ways::Between(a, b) => vec![(a, b), (b, a)],
            Ways::Groups(left, right) => left
                .iter()
                .flat_map(|a| right.iter().flat_map(move |b| [(a.as_str(), b.as_str()), (b, a)]))
                .collect(),
        }
    }
}

const ACTIONS: &str = "`at`, `pause`, `suspend`, `freeze`, `set`, `send`, `drop`, `delay` or \
                       `duplicate`";
const TIMED: [&str; 15] = [
    "pause",
    "suspend",
    "freeze",
    "cut",
    "heal",
    "kill",
    "power-off",
    "shut-down",
    "restart",
    "clock",
    "rate",
    "fail-over",
    "evict",
    "set",
    "send",
];

/// Parses `pause`, `suspend` or `freeze`.
fn halt(word: &str) -> Option<Halt> {
    Halt::ALL.into_iter().find(|halt| halt.word() == word)
}

/// Parses the keyword of a crash. `crash` is an alias of `kill`.
fn death(word: &str) -> Option<CrashKind> {
    match word {
        "kill" | "crash" => Some(CrashKind::Kill),
        "power-off" => Some(CrashKind::Power),
        "shut-down" => Some(CrashKind::Clean),
        _ => None,
    }
}

/// Parses one edit. `nodes` lists the valid node ids.
///
/// # Errors
/// Reports the found and the expected text. For an unknown name, the error lists the valid names.
pub fn parse_edit(text: &str, nodes: &[&str]) -> Result<Edit, EditError> {
    let mut s = Scanner::new(text);
    let mut reader = EditParser { s: &mut s, nodes };
    let action = reader.action()?;
    s.end()?;
    Ok(Edit { action })
}

struct EditParser<'r, 'a> {
    s: &'r mut Scanner<'a>,
    nodes: &'r [&'r str],
}

impl EditParser<'_, '_> {
    fn action(&mut self) -> Result<EditKind, EditError> {
        match self.s.peek_text() {
            "at" => {
                self.s.demand("at")?;
                let at = self.s.duration()?;
                self.timed(at)
            }
            "pause" | "suspend" | "freeze" => {
                let whom = self.whom()?;
                let when = if self.s.accept("before") {
                    let word: String =
                        self.s.take("a word of the program such as `write`")?.text.into();
                    if self.s.peek_text() != "#" {
                        return Err(self.which(&word));
                    }
                    self.s.demand("#")?;
                    When::Before(word, self.ordinal()?)
                } else if self.s.accept("at") {
                    When::At(self.s.duration()?)
                } else {
                    return Err(self.s.expected("when, such as `at 3s` or `before write#1`"));
                };
                self.s.demand("for")?;
                Ok(EditKind::Halt(whom, when, self.s.duration()?))
            }
            "set" => self.set(None),
            "send" => self.send(None),
            "drop" => {
                self.s.demand("drop")?;
                let (from, to, n) = self.message()?;
                Ok(EditKind::Drop(from, to, n))
            }
            "delay" => {
                self.s.demand("delay")?;
                let (from, to, n) = self.message()?;
                self.s.demand("by")?;
                Ok(EditKind::Delay(from, to, n, self.s.duration()?))
            }
            "duplicate" => {
                self.s.demand("duplicate")?;
                let (from, to, n) = self.message()?;
                let later = if self.s.accept("by") { Some(self.s.duration()?) } else { None };
                Ok(EditKind::Duplicate(from, to, n, later))
            }
            word if TIMED.contains(&word) => {
                Err(self.s.expected(&format!("a moment before it, such as `at 3s {word} …`")))
            }
            word => {
                let mut error = self.s.expected(ACTIONS);
                error.message += &meant(word, ["pause"].into_iter().chain(TIMED));
                Err(error)
            }
        }
    }

    fn timed(&mut self, at: Micros) -> Result<EditKind, EditError> {
        let word = self.s.peek_text();
        if word == "set" {
            return self.set(Some(at));
        }
        if word == "send" {
            return self.send(Some(at));
        }
        if halt(word).is_some() {
            let whom = self.whom()?;
            self.s.demand("for")?;
            return Ok(EditKind::Halt(whom, When::At(at), self.s.duration()?));
        }
        let others = ["cut", "heal", "restart", "clock", "rate", "fail-over", "evict"];
        if !others.contains(&word) && death(word).is_none() {
            return Err(self.s.expected_one("what happens then", &TIMED));
        }
        self.s.take("an action")?;
        if let Some(how) = death(word) {
            return Ok(EditKind::Crash(self.node()?, how, at));
        }
        match word {
            "cut" => {
                let ways = self.ways()?;
                let span = if self.s.accept("for") { Some(self.s.duration()?) } else { None };
                Ok(EditKind::Cut(ways, at, span))
            }
            "heal" => Ok(EditKind::Heal(self.ways()?, at)),
            "clock" => {
                let node = self.node()?;
                Ok(EditKind::Clock(node, self.step()?, at))
            }
            "rate" => {
                let node = self.node()?;
                Ok(EditKind::Rate(node, self.rate()?, at))
            }
            "fail-over" => {
                let from = self.node()?;
                self.s.demand("to")?;
                let token = self.s.peek();
                let to = self.node()?;
                match token {
                    Some(token) if from == to => {
                        Err(self.s.wrong(token, "found the same node twice, expected two".into()))
                    }
                    _ => Ok(EditKind::FailOver(from, to, at)),
                }
            }
            "evict" => {
                let node = self.node()?;
                Ok(EditKind::Evict(node, self.s.take("the name of a lock")?.text.into(), at))
            }
            _ => Ok(EditKind::Restart(self.node()?, at)),
        }
    }

    /// Parses a stop keyword and its target: `pause client-a`, `pause client-a.heartbeat`.
    fn whom(&mut self) -> Result<StopTarget, EditError> {
        let word = self.s.take("a stop")?;
        let how = halt(word.text).unwrap_or(Halt::Pause);
        let whole = |text: &str| self.nodes.contains(&text);
        let token = self.s.peek();
        match token.and_then(|t| t.text.split_once('.')) {
            Some((node, task)) if whole(node) && how == Halt::Pause => {
                self.s.take("a task")?;
                Ok(StopTarget::Task(node.into(), task.into()))
            }
            Some((node, _)) if whole(node) => {
                let what = format!("`{node}`: only `pause` can stop one task of a process");
                Err(self.s.expected(&what))
            }
            _ => Ok(StopTarget::Process(how, self.node()?)),
        }
    }

    /// The error for an instruction name without its `#n`. The message suggests the corrected line.
    fn which(&self, word: &str) -> EditError {
        let line = self.s.line();
        let at = self.s.peek().map_or(line.chars().count(), |token| token.at);
        let chars = || line.chars();
        let before: String = chars().take(at).collect();
        let after: String = chars().skip(at).collect();
        let mended = format!("{}#1 {after}", before.trim_end());
        let first = format!("which `{word}` it is, by its number: `{}`", mended.trim_end());
        self.s.expected(&first)
    }

    /// Parses a clock step: `+8s`, `-500ms`.
    fn step(&mut self) -> Result<i64, EditError> {
        let forward = self.s.accept("+");
        if !forward && !self.s.accept("-") {
            return Err(self.s.expected("how far and which way, such as `+8s` or `-8s`"));
        }
        let token = self.s.peek();
        let span = i64::try_from(self.s.duration()?.0).unwrap_or(i64::MAX);
        match token {
            Some(token) if span > MOST_STEP => {
                let message = format!("found `{}`, expected at most a year", token.text);
                Err(self.s.wrong(token, message))
            }
            _ => Ok(if forward { span } else { -span }),
        }
    }

    /// Parses a clock rate: `4/5`, `2`.
    fn rate(&mut self) -> Result<Ratio, EditError> {
        let wanted = "a fraction from `1/1000` to `1000` such as `4/5`; a clock that stands still is \
                      `freeze`";
        let token = self.s.peek().ok_or_else(|| self.s.expected(wanted))?;
        let num = self.s.number(wanted)?;
        let den = if self.s.accept("/") { self.s.number(wanted)? } else { 1 };
        let near = |a: u32, b: u32| u64::from(a) <= 1_000 * u64::from(b);
        if num == 0 || den == 0 || !near(num, den) || !near(den, num) {
            let message = format!("found `{num}/{den}`, expected {wanted}");
            return Err(self.s.wrong(token, message));
        }
        Ok(Ratio { num, den })
    }

    fn set(&mut self, at: Option<Micros>) -> Result<EditKind, EditError> {
        self.s.demand("set")?;
        let key = self.s.take("a setting such as `resource.check`")?.text.to_string();
        // A client may be called `to`.
        let to = self.s.peek_text() == "to" && !self.s.peek_second().is_empty();
        if to || ["=", ":", "\"", "'"].contains(&self.s.peek_text()) {
            let rest = self.s.rest();
            let value = rest.strip_prefix("to ").unwrap_or(rest);
            let value = value.trim_matches(['=', ':', '"', '\'', ' ']);
            return Err(self.s.expected(&format!("its value: `set {key} {value}`")));
        }
        let value = self.s.take("a value")?.text.to_string();
        Ok(EditKind::Set(key, value, at))
    }

    fn send(&mut self, at: Option<Micros>) -> Result<EditKind, EditError> {
        self.s.demand("send")?;
        let node = self.node()?;
        let token = self.s.whole("a token, a whole number")?;
        Ok(EditKind::Send(node, token, at))
    }

    fn node(&mut self) -> Result<String, EditError> {
        let token = self.s.peek().ok_or_else(|| self.s.expected("the id of a node"))?;
        if token.text == "{" {
            return Err(self.s.expected("one node; a cut between groups is `{a b}|{c d}`"));
        }
        if !self.nodes.contains(&token.text) {
            let known = instead(token.text, "nodes", self.nodes.iter().copied());
            let message = format!("no node `{}`{known}", token.text);
            return Err(self.s.wrong(token, message));
        }
        self.s.take("a node")?;
        Ok(token.text.to_string())
    }

    fn ordinal(&mut self) -> Result<u32, EditError> {
        if self.s.peek_text() == "0" {
            return Err(self.s.expected("a number from 1"));
        }
        self.s.number("a number from 1")
    }

    fn message(&mut self) -> Result<(String, String, u32), EditError> {
        let from = self.node()?;
        self.s.demand(">")?;
        let to = self.node()?;
        self.s.demand("#")?;
        Ok((from, to, self.ordinal()?))
    }

    fn ways(&mut self) -> Result<Ways, EditError> {
        let first = self.s.peek();
        let ways = if self.s.peek_text() == "{" {
            let left = self.group()?;
            if !self.s.accept("|") {
                return Err(self.s.expected("`|` and a second group, as in `{a b}|{c d}`"));
            }
            Ways::Groups(left, self.group()?)
        } else {
            let from = self.node()?;
            if self.s.accept(">") {
                Ways::OneWay(from, self.node()?)
            } else {
                Ways::Between(from, self.node()?)
            }
        };
        match (ways.pairs().iter().any(|(a, b)| a == b), first) {
            (true, Some(token)) => {
                Err(self.s.wrong(token, "found a node on both sides, expected two nodes".into()))
            }
            _ => Ok(ways),
        }
    }

    fn group(&mut self) -> Result<Vec<String>, EditError> {
        self.s.demand("{")?;
        let mut nodes = vec![self.node()?];
        while !self.s.accept("}") {
            self.s.accept(",");
            nodes.push(self.node()?);
        }
        Ok(nodes)
    }
}

impl fmt::Display for Ways {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Ways::Between(a, b) => write!(f, "{a} {b}"),
            Ways::OneWay(a, b) => write!(f, "{a}>{b}"),
            Ways::Groups(a, b) => write!(f, "{{{}}}|{{{}}}", a.join(" "), b.join(" ")),
        }
    }
}

impl fmt::Display for StopTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StopTarget::Process(how, node) => write!(f, "{} {node}", how.word()),
            StopTarget::Task(node, task) => write!(f, "pause {node}.{task}"),
        }
    }
}

/// The keyword for a kind of crash.
fn death_word(how: CrashKind) -> &'static str {
    match how {
        CrashKind::Kill => "kill",
        CrashKind::Power => "power-off",
        CrashKind::Clean => "shut-down",
    }
}

/// The canonical form. [`parse_edit`] parses it back to the same edit.
impl fmt::Display for Edit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.action {
            EditKind::Halt(whom, When::At(at), span) => write!(f, "at {at} {whom} for {span}"),
            EditKind::Halt(whom, When::Before(word, n), span) => {
                write!(f, "{whom} before {word}#{n} for {span}")
            }
            EditKind::Cut(ways, at, None) => write!(f, "at {at} cut {ways}"),
            EditKind::Cut(ways, at, Some(span)) => write!(f, "at {at} cut {ways} for {span}"),
            EditKind::Heal(ways, at) => write!(f, "at {at} heal {ways}"),
            EditKind::Crash(node, how, at) => write!(f, "at {at} {} {node}", death_word(*how)),
            EditKind::Clock(node, by, at) => {
                let sign = if *by < 0 { '-' } else { '+' };
                write!(f, "at {at} clock {node} {sign}{}", Micros(by.unsigned_abs()))
            }
            EditKind::Rate(node, rate, at) => write!(f, "at {at} rate {node} {rate}"),
            EditKind::Restart(node, at) => write!(f, "at {at} restart {node}"),
            EditKind::Drop(from, to, n) => write!(f, "drop {from}>{to}#{n}"),
            EditKind::Delay(from, to, n, span) => write!(f, "delay {from}>{to}#{n} by {span}"),
            EditKind::Duplicate(from, to, n, None) => write!(f, "duplicate {from}>{to}#{n}"),
            EditKind::Duplicate(from, to, n, Some(later)) => {
                write!(f, "duplicate {from}>{to}#{n} by {later}")
            }
            EditKind::Set(key, value, None) => write!(f, "set {key} {value}"),
            EditKind::Set(key, value, Some(at)) => write!(f, "at {at} set {key} {value}"),
            EditKind::Send(node, token, None) => write!(f, "send {node} {token}"),
            EditKind::Send(node, token, Some(at)) => write!(f, "at {at} send {node} {token}"),
            EditKind::FailOver(from, to, at) => write!(f, "at {at} fail-over {from} to {to}"),
            EditKind::Evict(node, lock, at) => write!(f, "at {at} evict {node} {lock}"),
        }
    }
}
