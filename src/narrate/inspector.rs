//! The inspector's content: a table of each node's state at one time.

use std::cmp::Reverse;
use std::rc::Rc;

use lockscope_core::judge::{LockId, Token};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{
    ClockKind, EventId, Local, Micros, Pc, ProcId, TaskState, World, sort_by_key,
};
use lockscope_core::systems::{Fact, Locks, NumberFormat, ON_DISK, Piece, TableRow, UNNUMBERED};

use super::format::{change, hex, moment, one_line, reading, span, stopped};
use super::narrator::Narrator;

/// The key of the row that shows the state of a client's main program.
pub const PROGRAM: &str = "program";

/// One node's state at one time, as a small table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NodeReport {
    /// The node.
    pub node: ProcId,
    /// `Client A knows`.
    pub title: String,
    /// The key-value rows, in order.
    pub lines: Vec<(String, String)>,
    /// The indices of the rows that are queue entries.
    pub seats: Vec<usize>,
}

/// The state table of one node.
pub fn node_report(run: &Run, world: &World<Locks>, node: ProcId) -> NodeReport {
    let narrator = Narrator::of(run);
    let (lines, seats) = narrator.lines(world, node);
    NodeReport { node, title: format!("{} knows", narrator.label(node)), lines, seats }
}

/// Clients whose programs are at the same place.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientGroup {
    /// The group's size, as in `38 clients`, or a single client's label.
    pub who: String,
    /// The shared program line or state.
    pub place: String,
    /// The members, if there are several: `Client 13 to Client 50`.
    pub which: String,
}

/// Groups clients by program position, largest group first. Fifty separate tables would be
/// unreadable.
pub fn alike(run: &Run, world: &World<Locks>) -> Vec<ClientGroup> {
    let narrator = Narrator::of(run);
    let mut places: Vec<(String, Vec<ProcId>)> = Vec::new();
    for client in run.names().of_kind(NodeKind::Client) {
        let place = narrator.place(world, client);
        match places.iter_mut().find(|p| p.0 == place) {
            Some((_, clients)) => clients.push(client),
            None => places.push((place, vec![client])),
        }
    }
    sort_by_key(&mut places, |(_, clients)| Reverse(clients.len()));
    let told = |(place, clients): (String, Vec<ProcId>)| {
        let who = match clients.as_slice() {
            [one] => narrator.label(*one),
            several => format!("{} clients", several.len()),
        };
        let which = if clients.len() > 1 { narrator.ranges(&clients) } else { String::new() };
        ClientGroup { who, place, which }
    };
    places.into_iter().map(told).collect()
}

/// A task's current line. While an instruction waits, the program counter already points past it.
pub fn line_of(state: &TaskState, next: Pc) -> Option<Pc> {
    match state {
        TaskState::Working(..) | TaskState::Sleeping(_) | TaskState::Waiting(_) => {
            next.checked_sub(1)
        }
        TaskState::Idle | TaskState::Ready | TaskState::Ended => Some(next),
    }
}

/// The last event that has happened in a world.
pub(super) fn last_of(world: &World<Locks>) -> EventId {
    EventId(world.events().saturating_sub(1))
}

/// Rows for a node's clocks, if any deviates from true time or rate. Clocks share one row if all
/// agree.
fn clocks(world: &World<Locks>, node: ProcId) -> Vec<(String, String)> {
    let (clocks, now) = (world.clocks(node), world.now());
    let shown = |kind: ClockKind| {
        let clock = clocks.get(kind);
        let (read, rate, stopped) = (clock.read(now), clock.rate(), clock.is_stopped());
        let ahead = read.0.saturating_sub_unsigned(now.0);
        let off = match ahead {
            0 => String::new(),
            us => {
                let way = if us < 0 { "behind" } else { "ahead" };
                format!(", {} {way}", span(Micros(us.unsigned_abs())))
            }
        };
        let runs = match (stopped, rate.num == rate.den) {
            (true, _) => ", stopped".into(),
            (false, true) => String::new(),
            (false, false) => format!(", runs at {rate} speed"),
        };
        let what = format!("{}{off}{runs}", reading(read));
        (!off.is_empty() || !runs.is_empty()).then_some(what)
    };
    let [wall, mono, boot] = [ClockKind::Wall, ClockKind::Mono, ClockKind::Boot].map(shown);
    let lines = if wall == mono && mono == boot {
        vec![("all its clocks", wall)]
    } else {
        vec![("wall clock", wall), ("monotonic clock", mono), ("boot clock", boot)]
    };
    let told = |(key, value): (&str, Option<String>)| {
        // If one clock is wrong, show the correct ones for comparison.
        (key.to_string(), value.unwrap_or_else(|| format!("{}, correct", moment(now))))
    };
    if lines.iter().all(|l| l.1.is_none()) {
        return Vec::new();
    }
    lines.into_iter().map(told).collect()
}

fn countdown(until: Option<Micros>, now: Micros) -> String {
    match until.map(|until| (until, until.since(now))) {
        None => "on hold while the clock is stopped".to_string(),
        // The fact reports a passed deadline as now, so the original time is unknown.
        Some((_, Micros::ZERO)) => "passed".to_string(),
        Some((until, left)) => format!("{}, {} left", moment(until), span(left)),
    }
}

fn tally(answers: &[Option<bool>]) -> String {
    let yes = answers.iter().filter(|a| **a == Some(true)).count();
    let marks = answers.iter().map(|a| match a {
        Some(true) => "yes",
        Some(false) => "no",
        None => "no reply",
    });
    let marks: Vec<&str> = marks.collect();
    format!("{yes} of {}: {}", answers.len(), marks.join(", "))
}

/// A table's size, and then its newest rows.
fn table_rows(
    name: &str,
    columns: &[Rc<str>],
    rows: &[TableRow],
    earlier: usize,
) -> Vec<(String, String)> {
    let (name, count) = (one_line(name), earlier + rows.len());
    let unit = if count == 1 { "row" } else { "rows" };
    let size = match rows.iter().filter(|row| row.uncommitted.is_some()).count() {
        0 => format!("{count} {unit}"),
        open => format!("{count} {unit}, {open} uncommitted"),
    };
    let mut lines = vec![(name.clone(), size)];
    for row in rows {
        let state = if row.uncommitted.is_some() { "uncommitted " } else { "" };
        let named = columns.iter().zip(&row.values);
        let values: Vec<String> =
            named.map(|(column, value)| format!("{} {value}", one_line(column))).collect();
        lines.push((format!("{state}{name} row"), values.join(" · ")));
    }
    lines
}

impl Narrator<'_> {
    fn lines(&self, world: &World<Locks>, node: ProcId) -> (Vec<(String, String)>, Vec<usize>) {
        let (mut lines, mut seats) = (Vec::new(), Vec::new());
        if world.is_down(node) {
            lines.push(("state".into(), "down".into()));
        } else if let Some((how, until)) = world.halt(node) {
            let (how, left) = (stopped(how), span(until.since(world.now())));
            lines.push(("state".into(), format!("{how} until {}, {left} more", moment(until))));
        }
        lines.extend(clocks(world, node));
        lines.extend(self.doing(world, node, false));
        match self.run.names().deployment.is_independent() {
            true if self.run.names().node(node).kind == NodeKind::Service => {
                lines.extend(self.records(world, node));
            }
            _ => {
                let facts =
                    world.facts(node).into_iter().filter(|fact| self.holds(world, node, fact));
                for fact in facts {
                    seats.extend(matches!(fact, Fact::Seat { .. }).then_some(lines.len()));
                    lines.extend(self.fact_rows(world, &fact));
                }
            }
        }
        if !world.is_down(node) {
            lines.extend(self.locals(world, node));
        }
        let others = (0..self.run.names().nodes.len() as u16).map(ProcId);
        let cut: Vec<String> =
            others.filter(|other| world.is_cut(node, *other)).map(|o| self.label(o)).collect();
        if !cut.is_empty() {
            lines.push(("cut off from".into(), cut.join(", ")));
        }
        (lines, seats)
    }

    /// The position of a client's main program.
    fn place(&self, world: &World<Locks>, client: ProcId) -> String {
        if world.is_down(client) {
            return "down".into();
        }
        let line = |pc: Pc| {
            let program = self.run.names().programs.get(usize::from(client.0))?.first()?;
            Some(format!("at {}", one_line(program.get(pc)?.trim())))
        };
        let here = match world.task(client, 0) {
            Some((TaskState::Idle, _)) => return "not started".into(),
            Some((TaskState::Ended, _)) | None => None,
            Some((state, next)) => line_of(state, next).and_then(line),
        };
        here.unwrap_or_else(|| "finished".into())
    }

    /// Lists clients as ranges, with the common prefix once: `Client 1, 4 to 9`.
    fn ranges(&self, clients: &[ProcId]) -> String {
        let row = |a: &ProcId, b: &ProcId| a.0 + 1 == b.0;
        let called = clients.first().map(|client| self.label(*client)).unwrap_or_default();
        let called = called.rsplit_once(' ').map_or("", |(kind, _)| kind);
        let own = |client: &ProcId| {
            let label = self.label(*client);
            let own = label.strip_prefix(called).map(|own| own.trim_start().to_string());
            own.unwrap_or(label)
        };
        let told = clients.chunk_by(row).map(|neighbours| match neighbours {
            [first, _, .., last] => format!("{} to {}", own(first), own(last)),
            few => few.iter().map(own).collect::<Vec<_>>().join(", "),
        });
        format!("{called} {}", told.collect::<Vec<_>>().join(", ")).trim_start().to_string()
    }

    /// Whether a fact still applies. A crashed process has only its persistent state.
    fn holds(&self, world: &World<Locks>, node: ProcId, fact: &Fact) -> bool {
        let kept = matches!(fact, Fact::Row { key, .. } if key[..] == [Piece::Word(ON_DISK)]);
        let stored = self.run.names().node(node).kind == NodeKind::Resource;
        kept || stored || !world.is_down(node)
    }

    /// The rows of a voting server. There are many such servers, so related facts share a row:
    /// `Client A: 5736, 9.001 s left`.
    fn records(&self, world: &World<Locks>, node: ProcId) -> Vec<(String, String)> {
        let mut lines: Vec<(String, String)> = Vec::new();
        for fact in world.facts(node).into_iter().filter(|fact| self.holds(world, node, fact)) {
            match (&fact, lines.last_mut()) {
                (Fact::Holder { lock, client, token: Some(token), .. }, _) => {
                    let holder = format!("{}: {}", self.label(*client), self.figure(*token));
                    lines.push((self.short_lock(*lock), holder));
                }
                (Fact::Ring { until: Some(until), .. }, Some(line)) => {
                    line.1 += &format!(", {} left", span(until.since(world.now())));
                }
                (fact, _) => lines.extend(self.fact_rows(world, fact)),
            }
        }
        lines
    }

    /// The state of each task of a client. `own` selects the client's perspective instead of the
    /// observer's.
    pub fn doing(&self, world: &World<Locks>, node: ProcId, own: bool) -> Vec<(String, String)> {
        let tasks = self.run.names().tasks.get(usize::from(node.0)).map_or(&[][..], |t| &t[..]);
        let mut lines = Vec::new();
        for (index, name) in tasks.iter().enumerate() {
            let Some((state, pc)) = world.task(node, index) else { continue };
            let asleep = matches!(state, TaskState::Idle | TaskState::Ended);
            if world.is_down(node) || (index > 0 && asleep) {
                continue;
            }
            let key = if index == 0 { PROGRAM.into() } else { one_line(name) };
            let state = match state {
                // A program does not know how long its work will still take.
                TaskState::Working(..) if own => "works".into(),
                state => self.task_state(world, node, index, state, pc),
            };
            lines.push((key, state));
        }
        lines
    }

    fn task_state(
        &self,
        world: &World<Locks>,
        node: ProcId,
        task: usize,
        state: &TaskState,
        pc: Pc,
    ) -> String {
        let on_its_clock = |at: Local| format!("until {} by its own clock", reading(at));
        match state {
            TaskState::Idle => "has not started".into(),
            TaskState::Ended => "has finished".into(),
            TaskState::Ready => {
                let lines = self.run.names().programs.get(usize::from(node.0));
                let line = lines.and_then(|p| p.get(task)).and_then(|l| l.get(pc));
                line.map_or_else(
                    || "is about to finish".into(),
                    |l| format!("next: {}", one_line(l.trim())),
                )
            }
            TaskState::Working(left, since) => {
                let paused =
                    world.halt(node).is_some() || world.task_paused_until(node, task).is_some();
                let done = if paused { Micros::ZERO } else { world.now().since(*since) };
                format!("works, {} to go", span(left.since(done)))
            }
            TaskState::Sleeping(until) => format!("sleeps {}", on_its_clock(*until)),
            TaskState::Waiting(waiting) => {
                let names = self.run.names();
                let several = names.group.filter(|_| {
                    names.deployment.is_independent() && names.member(waiting.on).is_some()
                });
                let on =
                    several.map_or_else(|| self.name(waiting.on), |g| format!("the {}", g.name));
                let verb = waiting.verb;
                let until = waiting.until.map(on_its_clock);
                let until = until.map_or_else(String::new, |u| format!(" {u}"));
                format!("waits for {on} ({verb}){until}")
            }
        }
    }

    /// The client's locals that have a known value.
    pub fn locals(&self, world: &World<Locks>, node: ProcId) -> Vec<(String, String)> {
        let learned = self.run.firsts.get(usize::from(node.0)).and_then(|f| f.learned);
        let learned = learned.is_some_and(|event| event.0 < world.events());
        let names = self.run.names().locals.get(usize::from(node.0));
        let values = world.locals(node);
        let named = names.into_iter().flatten().zip(values);
        // A local is 0 before the first read, and that value means nothing.
        let known = named.filter(|(name, value)| !name.is_empty() && (**value != 0 || learned));
        known.map(|(name, value)| (one_line(name), value.to_string())).collect()
    }

    fn pieces(&self, pieces: &[Piece]) -> String {
        let words: Vec<String> = pieces
            .iter()
            .map(|piece| match piece {
                Piece::Word(word) => (*word).to_string(),
                Piece::Name(name) => one_line(name),
                Piece::Lock(lock) => self.short_lock(*lock),
                Piece::Client(client) => self.label(*client),
                Piece::Cell(cell) => one_line(self.run.names().cell(*cell)),
                Piece::Token(token) => self.token(*token),
                Piece::Number(number) => number.to_string(),
                Piece::Change(number) => change(self.run.names(), number.cast_signed()),
                Piece::ChangeInFull(number) => {
                    let number = number.cast_signed();
                    format!("{} = {}", change(self.run.names(), number), hex(number))
                }
                Piece::Span(d) => span(*d),
            })
            .collect();
        words.join(" ")
    }

    /// Formats a standalone token. A zxid also gets its whole integer value, which assertions need.
    fn with_number(&self, figure: String, number: i64) -> String {
        match self.run.names().wording.token_format {
            NumberFormat::Pair if figure != number.to_string() => {
                format!("{figure} (in full: {number})")
            }
            _ => figure,
        }
    }

    /// `deadline`, with the lock's name if there are several locks.
    pub fn deadline_of(&self, lock: LockId) -> String {
        if self.run.names().locks.len() < 2 {
            return "deadline".into();
        }
        format!("deadline of {}", self.short_lock(lock))
    }

    /// A lock as a row key: its name, or `the lock` if there is only one.
    fn short_lock(&self, lock: LockId) -> String {
        let noun = self.run.names().wording.lock;
        if self.run.names().locks.len() < 2 {
            return format!("the {noun}");
        }
        one_line(self.run.names().lock(lock))
    }

    /// The rows that tell a fact. A fact that only pictures show has none.
    pub fn fact_rows(&self, world: &World<Locks>, fact: &Fact) -> Vec<(String, String)> {
        let row = match fact {
            Fact::CellLock { .. } | Fact::Session { which: UNNUMBERED, .. } => return Vec::new(),
            Fact::Table { name, columns, rows, earlier } => {
                return table_rows(name, columns, rows, *earlier);
            }
            Fact::Partition { lock, first, messages, committed } => {
                let backlog = messages.get(committed.saturating_sub(*first)..).unwrap_or_default();
                return self.partition_rows(*lock, *committed, backlog);
            }
            Fact::Uncommitted { cell, value, .. } => {
                (self.pieces(&[Piece::Word("uncommitted"), Piece::Cell(*cell)]), value.to_string())
            }
            Fact::Snapshot { cell, value, client } => (
                self.pieces(&[Piece::Client(*client), Piece::Word("sees"), Piece::Cell(*cell)]),
                value.to_string(),
            ),
            Fact::HoldCount { count, .. } => ("hold count".into(), count.to_string()),
            Fact::Watchdog { period } => ("watchdog".into(), format!("every {}", span(*period))),
            Fact::Version { lock, version } => {
                (format!("record of {}", self.short_lock(*lock)), format!("version {version}"))
            }
            Fact::Copy { lock, token } => {
                let of =
                    token.map_or_else(String::new, |token| format!(" of {}", self.token(token)));
                (self.short_lock(*lock), format!("a copy{of}"))
            }
            Fact::Row { key, value } => (self.pieces(key), self.pieces(value)),
            Fact::Holder { lock, client, token, created } => {
                (self.short_lock(*lock), self.holding(*client, *token, *created))
            }
            Fact::Closed { lock, until } => {
                (self.short_lock(*lock), format!("blocked until {}", moment(*until)))
            }
            Fact::Mark { lock, token, claimed } => {
                let what = if *claimed { "claimed token" } else { "highest token" };
                let key = format!("{what} for {}", self.short_lock(*lock));
                (key, self.with_number(self.figure(*token), token.0))
            }
            Fact::Cell { cell, value } => (self.pieces(&[Piece::Cell(*cell)]), value.to_string()),

            Fact::Ring { lock, until, .. } => {
                (self.deadline_of(*lock), countdown(*until, world.now()))
            }
            Fact::Ticks { label, answers } => ((*label).to_string(), tally(answers)),
            Fact::Queue { lock, waiting } => {
                let who: Vec<String> = waiting.iter().map(|p| self.label(*p)).collect();
                (format!("waiting for {}", self.short_lock(*lock)), who.join(", then "))
            }
            Fact::Watch { watcher, of } => self.watch_row(*watcher, *of),
            Fact::Seat { client, name, holds, .. } => {
                let holds = if *holds { ", holds the lock" } else { "" };
                (one_line(name), format!("{}{holds}", self.label(*client)))
            }
            Fact::Session { client, which, until, span, rounded } => {
                let key = self.session_of(*client, *which, last_of(world));
                let Some(until) = until else {
                    return vec![(key, "cannot expire while the clock is stopped".to_string())];
                };
                let left = until.since(world.now());
                self.session_row(key, (moment(*until), left), (*span, *rounded))
            }
        };
        vec![row]
    }

    fn watch_row(&self, watcher: ProcId, of: ProcId) -> (String, String) {
        // A server as the target denotes the parent node of the whole queue.
        let whole = self.run.names().node(of).kind == NodeKind::Service;
        let of = if whole { "the parent".into() } else { self.label(of) };
        (format!("{} watches", self.label(watcher)), of)
    }

    fn holding(
        &self,
        client: ProcId,
        token: Option<Token>,
        created: Option<(&'static str, u64)>,
    ) -> String {
        let what = match created {
            Some((name, number)) => self.pieces(&[Piece::Word(name), Piece::Change(number)]),
            None => token.map_or_else(|| "it".into(), |token| self.token(token)),
        };
        format!("{} holds {what}", self.label(client))
    }

    fn partition_rows(
        &self,
        lock: LockId,
        committed: usize,
        backlog: &[i64],
    ) -> Vec<(String, String)> {
        let partition = self.short_lock(lock);
        let mut lines = vec![(format!("committed offset of {partition}"), committed.to_string())];
        if !backlog.is_empty() {
            let values: Vec<String> = backlog.iter().map(i64::to_string).collect();
            lines.push((format!("uncommitted in {partition}"), values.join(" ")));
        }
        lines
    }

    /// The inspector row for a session: when it expires unless the server hears from its client.
    pub fn session_row(
        &self,
        key: String,
        (at, left): (String, Micros),
        (lasts, rounded): (Micros, Micros),
    ) -> (String, String) {
        let left = match left {
            Micros::ZERO => "timed out".to_string(),
            left => format!("expires at {at}, {} left", span(left)),
        };
        let up = format!("timeout {}, rounded up by at most {}", span(lasts), span(rounded));
        (key, format!("{left} ({up})"))
    }
}
