//! Exports a run as a Mermaid sequence diagram.
//!
//! Mermaid has no slanted arrows, so it cannot show both the send time and the arrival time. Each
//! arrow appears when its message arrives or is lost. Other events appear when they happen. So the
//! diagram shows the order in which the nodes learned and acted. A write that was sent early but
//! arrived late appears late.

use lockscope_core::judge::{
    Ask, BeliefEnd, Finding, Grant, IntervalKind, LockId, SessionState, Testimony, TruthEnd, Weight,
};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{CrashKind, EventId, Halt, Micros, MsgId, ProcId, Table, What, sort};
use lockscope_core::systems::Mechanism;

use super::articles::sentence_case;
use super::format::{capital, count, one_line, span};
use super::narrator::Narrator;
use super::values::cell_label;

/// The warning for a diagram that does not [fit](fits_mermaid).
pub const TOO_LONG_FOR_MERMAID: &str = "Mermaid will not draw this diagram, because it has more than \
    50,000 characters. Raise Mermaid’s setting maxTextSize, or use the SVG export.";

/// Whether a diagram is within Mermaid's default `maxTextSize`, which counts UTF-16 units.
pub fn fits_mermaid(diagram: &str) -> bool {
    diagram.encode_utf16().count() <= 50_000
}

/// Renders a run as a Mermaid sequence diagram, with participants in lane order. Requests are solid
/// arrows, replies are dashed, and lost messages end in a cross. Other events are notes.
pub fn mermaid(run: &Run) -> String {
    let narrator = Narrator::of(run);
    let mut writer = MermaidWriter::new(narrator);
    for index in 0..run.record.events.len() as u32 {
        writer.event(EventId(index));
    }
    writer.still_on_the_way();
    let mut text = "sequenceDiagram\n".to_string();
    for (lane, node) in run.names().nodes.iter().enumerate() {
        let id = id(ProcId(lane as u16));
        text.push_str(&format!("    participant {id} as {}\n", escape(&node.label)));
    }
    text.extend(folded(writer.lines).into_iter().map(|line| line + "\n"));
    text
}

/// Escapes a label. Characters that are special to Mermaid or HTML become entities.
fn escape(text: &str) -> String {
    let mut out = String::new();
    for c in one_line(text).chars() {
        if "#;<>&%$\"`\\{}".contains(c) {
            out.push_str(&format!("#{};", u32::from(c)));
        } else {
            out.push(c);
        }
    }
    // Mermaid treats a leading `wrap:` as a line-wrapping directive and hides it.
    out.trim().replace("wrap:", "wrap#58;")
}

/// A generated participant name. A node id could contain a Mermaid keyword.
fn id(node: ProcId) -> String {
    format!("p{}", node.0 + 1)
}

/// A line of the diagram; arrows may fold into loops.
#[derive(Clone, PartialEq, Eq)]
enum MermaidLine {
    Arrow(String),
    Note(String),
}

/// Requests that were repeated with the same answer become one loop.
fn folded(lines: Vec<MermaidLine>) -> Vec<String> {
    let pair = |i: usize| match lines.get(i..i + 2) {
        Some([MermaidLine::Arrow(a), MermaidLine::Arrow(b)]) => Some((a, b)),
        _ => None,
    };
    let mut out = Vec::new();
    let mut i = 0;
    while i < lines.len() {
        let first = pair(i);
        let mut times = 1;
        while first.is_some() && pair(i + 2 * times) == first {
            times += 1;
        }
        match (first, &lines[i]) {
            (Some((a, b)), _) if times > 1 => {
                out.push(format!("    loop {times} times"));
                out.extend([format!("        {a}"), format!("        {b}"), "    end".into()]);
                i += 2 * times;
            }
            (_, MermaidLine::Arrow(line) | MermaidLine::Note(line)) => {
                out.push(format!("    {line}"));
                i += 1;
            }
        }
    }
    out
}

struct MermaidWriter<'r> {
    narrator: Narrator<'r>,
    lines: Vec<MermaidLine>,
    /// Messages of writes that came late.
    late: Vec<MsgId>,
    /// `lease` if grants expire, otherwise `lock`.
    thing: String,
    /// Maps each request to the grant that answers it.
    granted: Table<(ProcId, ProcId, u64), EventId>,
}

impl<'r> MermaidWriter<'r> {
    fn new(narrator: Narrator<'r>) -> MermaidWriter<'r> {
        let run = narrator.run;
        let late = run.judgement.findings.iter().filter_map(|f| {
            let late = matches!(f, Finding::StaleAccepted { .. } | Finding::StaleRejected { .. });
            match run.record.event(f.event()).note() {
                Some(Testimony::Accept(_, _, _, msg)) if late => Some(*msg),
                Some(Testimony::Reject(_, Some((_, msg)), _)) if late => Some(*msg),
                _ => None,
            }
        });
        let ends_by_time = |e: &lockscope_core::sim::Event<Testimony>| {
            matches!(e.note(), Some(Testimony::Grant { term: Some(_), .. }))
        };
        let by_time = run.record.events.iter().any(ends_by_time);
        let mut writer = MermaidWriter {
            narrator,
            lines: Vec::new(),
            late: late.collect(),
            thing: if by_time { narrator.run.names().wording.timed_grant } else { "lock" }.into(),
            granted: Default::default(),
        };
        for (index, message) in run.record.messages.iter().enumerate() {
            if let Some((grant, Testimony::Grant { .. })) = writer.because(MsgId(index as u32)) {
                let key = (message.to, message.from, message.body.request);
                writer.granted.insert(key, grant);
            }
        }
        writer
    }

    fn note(&mut self, over: &[ProcId], text: &str) {
        let mut lanes = over.to_vec();
        sort(&mut lanes);
        let place = match lanes[..] {
            [] => return,
            [one] => id(one),
            [first, .., last] => format!("{},{}", id(first), id(last)),
        };
        self.remark(&format!("Note over {place}"), text);
    }

    fn self_arrow(&mut self, node: ProcId, text: &str) {
        self.remark(&format!("{0}->>{0}", id(node)), text);
    }

    /// Adds a line that is never folded into a loop.
    fn remark(&mut self, head: &str, text: &str) {
        let text = escape(&sentence_case(self.narrator.run.names(), text));
        self.lines.push(MermaidLine::Note(format!("{head}: {text}")));
    }

    fn event(&mut self, id: EventId) {
        let event = self.narrator.run.record.event(id);
        let node = event.node;
        match &event.what {
            What::Deliver(msg) => self.arrow(*msg, false),
            What::Lose(msg) => self.arrow(*msg, true),
            What::Halt(how, d) => self.pause(id, node, *how, *d),
            What::Resume => {
                let still = self.narrator.still_believes(id, node);
                let still =
                    if still.is_empty() { "" } else { " and still thinks it holds the lock" };
                self.note(&[node], &format!("Wakes up{still}"));
            }
            What::Crash(CrashKind::Clean) => self.note(&[node], "Shuts down"),
            What::Crash(_) => self.note(&[node], "Crashes"),
            What::Restart => {
                let text = format!("Restarts.{}", self.narrator.forgotten(id));
                self.note(&[node], text.trim_end_matches('.'));
            }
            What::Cut(to) | What::Heal(to) => self.plain(id, &[node, *to]),
            What::PauseTask(..)
            | What::ResumeTask(_)
            | What::Fault(..)
            | What::ClockRate(_)
            | What::Limit(_) => self.plain(id, &[node]),
            What::Set(_) => {
                let last = self.narrator.run.names().nodes.len().saturating_sub(1);
                self.plain(id, &[ProcId(0), ProcId(last as u16)]);
            }
            What::Note(note) => self.testimony(id, node, note),
            _ => {}
        }
        self.harm(id, node);
    }

    /// The event's own sentence as a note.
    fn plain(&mut self, id: EventId, over: &[ProcId]) {
        let text = super::sentence(self.narrator.run, id);
        self.note(over, text.trim_end_matches('.'));
    }

    fn pause(&mut self, id: EventId, node: ProcId, halt: Halt, d: Micros) {
        let run = self.narrator.run;
        let resumes = run.record.event(id).at.plus(d);
        let mut truths = self.narrator.open_at(IntervalKind::Truth, id);
        let outlasts = truths.any(|i| i.client == node && !i.open && i.to < resumes);
        let thing = &self.thing;
        let how = if outlasts { format!(", longer than its {thing} lasts") } else { String::new() };
        let stopped = capital(super::format::stopped(halt));
        self.self_arrow(node, &format!("{stopped} for {}{how}", span(d)));
    }

    fn testimony(&mut self, id: EventId, node: ProcId, note: &Testimony) {
        match note {
            Testimony::Free(_, TruthEnd::Released) => {}
            Testimony::Free(grant, TruthEnd::Expired(_)) => {
                let holder = self.narrator.holder(*grant);
                let who = holder.map_or_else(String::new, |p| self.narrator.name(p));
                let (what, token) = (&self.thing, self.narrator.bracket(*grant, id));
                self.self_arrow(node, &format!("{who}'s {what} expires{token}"));
            }
            Testimony::Free(..) => {
                let text = super::sentence(self.narrator.run, id);
                self.self_arrow(node, text.trim_end_matches('.'));
            }
            Testimony::Own(own) if own.spec.weight > Weight::Detail => self.plain(id, &[node]),
            Testimony::Believe(..) => self.overlap(id),
            Testimony::Decide(_, ballot) => {
                let [yes, _, of] = ballot.counts();
                self.note(&[node], &format!("Logged by {yes} of {of}"));
            }
            // The diagram omits the servers' initial roles.
            Testimony::Stand(_) if self.narrator.run.record.event(id).at == Micros::ZERO => {}
            Testimony::Hand(..)
            | Testimony::Admit(..)
            | Testimony::Void(..)
            | Testimony::Lead(_)
            | Testimony::Evict(_)
            | Testimony::Stand(_)
            | Testimony::Lapse { .. }
            | Testimony::Session(SessionState::Unsure | SessionState::Over) => {
                self.plain(id, &[node]);
            }
            Testimony::Doubt(..) if crate::account::is_suspension(self.narrator.run, id) => {
                self.note(&[node], "Treats the lock as suspended");
            }
            Testimony::Doubt(
                _,
                BeliefEnd::Refused
                | BeliefEnd::Notice
                | BeliefEnd::Disconnected
                | BeliefEnd::Ignored,
            ) => {
                self.note(&[node], "Learns that it no longer holds the lock");
            }
            Testimony::Doubt(_, BeliefEnd::Deadline) => {
                self.note(&[node], "Sees that its deadline has passed");
            }
            Testimony::Doubt(_, BeliefEnd::GivenUp) => {
                self.note(&[node], "Abandons the lock");
            }
            _ => {}
        }
    }

    fn overlap(&mut self, id: EventId) {
        let found = self.narrator.found_at(id).iter().find_map(|f| match f {
            Finding::Overlap { lock, from, to, .. } => Some((*lock, to.since(*from))),
            _ => None,
        });
        let Some((lock, d)) = found else { return };
        let believers = self.narrator.open_at(IntervalKind::Belief, id).filter(|i| i.lock == lock);
        let mut who: Vec<ProcId> =
            believers.filter(|i| i.ended != Some(id)).map(|i| i.client).collect();
        sort(&mut who);
        who.dedup();
        let both = match who.len() {
            2 => "Both".into(),
            3.. => self.narrator.names(who.iter()),
            few => capital(&count(few)),
        };
        let lock = self.narrator.lock(lock);
        self.note(&who, &format!("{both} think they hold {lock} for {}", span(d)));
    }

    /// Adds a note over the resource for each harm found at an event.
    fn harm(&mut self, id: EventId, node: ProcId) {
        let found = self.narrator.found_at(id);
        let lost = found.iter().any(|f| matches!(f, Finding::LostUpdate { .. }));
        let texts: Vec<String> = found
            .iter()
            .filter_map(|f| match f {
                Finding::LostUpdate { lost, .. } => {
                    let value = self.narrator.overwritten(id, *lost);
                    Some(format!("Lost update: the write overwrites {value}"))
                }
                Finding::Corruption { .. } if lost => None,
                Finding::Corruption { .. } => {
                    Some("The data is inconsistent because critical sections interleaved".into())
                }
                Finding::Torn { .. }
                | Finding::InvariantBroken { .. }
                | Finding::FinalBroken { .. }
                | Finding::Missed { .. }
                | Finding::LostCommit { .. }
                | Finding::Duplicate { .. } => self.narrator.consequence(f, false),
                _ => None,
            })
            .collect();
        let names = self.narrator.run.names();
        let resource = names.of_kind(NodeKind::Resource).next();
        let place =
            resource.filter(|_| names.node(node).kind != NodeKind::Resource).unwrap_or(node);
        for text in texts {
            self.note(&[place], text.trim_end_matches('.'));
        }
    }

    /// Whether to omit a message: a heartbeat, replication traffic, or a message to a finished
    /// client. One note summarises the replication of each change.
    fn chatter(&self, msg: MsgId, lost: bool) -> bool {
        let (run, info) = (self.narrator.run, self.narrator.run.record.message(msg));
        let deployment = &run.names().deployment;
        if deployment.beats().is_empty() {
            return false;
        }
        let events = &run.record.events;
        let ended = || events.iter().any(|e| e.node == info.to && matches!(e.what, What::End(0)));
        let answered = || {
            let sent = run.record.event(run.record.sending(msg));
            let asked = sent.causes.iter().next().and_then(|c| run.record.event(c).message());
            asked.map(|asked| run.record.message(asked).body.name)
        };
        let beat = |name: &str| deployment.beats().contains(&name);
        let round = deployment.replicates(info.body.name);
        match lost {
            true => ended(),
            false => round || beat(info.body.name) || answered().is_some_and(beat),
        }
    }

    fn arrow(&mut self, msg: MsgId, lost: bool) {
        if self.chatter(msg, lost) {
            return;
        }
        let info = self.narrator.run.record.message(msg);
        let (from, to) = (id(info.from), id(info.to));
        let answer = self.narrator.is_answer(msg);
        let line = if answer { "--" } else { "-" };
        let head = if lost { "x" } else { ">>" };
        let label = escape(&self.label(msg));
        let gone = if lost { " (lost)" } else { "" };
        self.lines.push(MermaidLine::Arrow(format!("{from}{line}{head}{to}: {label}{gone}")));
    }

    /// The cause of a reply: the note that its sender made just before.
    fn because(&self, msg: MsgId) -> Option<(EventId, &'r Testimony)> {
        let record = &self.narrator.run.record;
        let sent = record.event(record.sending(msg));
        let cause = sent.causes.iter().next().filter(|_| self.narrator.is_answer(msg))?;
        Some((cause, record.event(cause).note()?))
    }

    fn label(&self, msg: MsgId) -> String {
        let record = &self.narrator.run.record;
        let answer = self.because(msg).and_then(|(id, note)| self.answer(id, note));
        let request = || self.request(msg, record.event(record.sending(msg)).note()?);
        answer.or_else(request).unwrap_or_else(|| capital(record.message(msg).body.name))
    }

    /// ` on orders` if the run has several locks.
    fn on(&self, lock: LockId) -> String {
        let names = self.narrator.run.names();
        let several = names.locks.len() > 1;
        if several { format!(" on {}", names.lock(lock)) } else { String::new() }
    }

    fn request(&self, msg: MsgId, note: &Testimony) -> Option<String> {
        let info = self.narrator.run.record.message(msg);
        let thing = &self.thing;
        match note {
            Testimony::Ask { lock, ask, .. } => {
                let on = self.on(*lock);
                Some(match ask {
                    Ask::Acquire => {
                        let key = (info.from, info.to, info.body.request);
                        let token =
                            self.granted.get(&key).map(|g| self.narrator.bracket(Grant(*g), *g));
                        format!("Acquire {thing}{on}{}", token.unwrap_or_default())
                    }
                    Ask::Renew => format!("Renew {thing}{on}"),
                    Ask::Release => format!("Release {thing}{on}"),
                    Ask::Token => format!("Fetch a token{on}"),
                    Ask::Holder => format!("Who holds the {thing}{on}?"),
                    Ask::Enter => format!("Join the queue{on}"),
                    Ask::List => format!("Who is in the queue{on}?"),
                    Ask::Watch => format!("Watch the entry ahead{on}"),
                    Ask::WatchAll => format!("Watch the queue{on}"),
                    Ask::Find => format!("Am I in the queue{on}?"),
                })
            }
            Testimony::Read(op) => Some(format!("Read {}", cell_label(self.narrator.run, op.cell))),
            Testimony::Claim(op) => Some(format!("Claim{}", self.narrator.carried(op))),
            Testimony::Forward(op, Some((write, _))) => {
                let what = self.narrator.assignment(op, write.value);
                Some(format!("Forward write {what}{}", self.narrator.carried(op)))
            }
            Testimony::Forward(op, None) => {
                let cell = cell_label(self.narrator.run, op.cell);
                Some(format!("Forward read {cell}"))
            }
            Testimony::Inquire(_, token) => {
                Some(format!("Is token {} current?", self.narrator.figure(*token)))
            }
            Testimony::Write(op, write) => {
                let what = self.narrator.assignment(op, write.value);
                let late = self.late.contains(&msg);
                let (write, stale) = if late { ("Delayed write", "stale ") } else { ("Write", "") };
                let token =
                    op.token.map(|t| format!(" with {stale}token {}", self.narrator.figure(t)));
                Some(format!("{write} {what}{}", token.unwrap_or_default()))
            }
            _ => None,
        }
    }

    fn answer(&self, id: EventId, note: &Testimony) -> Option<String> {
        let thing = capital(&self.thing);
        Some(match note {
            Testimony::Grant { lock, .. } => {
                let token = self.narrator.bracket(Grant(id), id);
                match self.narrator.run.mechanism() {
                    Mechanism::Grant => format!("{thing}{} granted{token}", self.on(*lock)),
                    _ => format!("OK{token}"),
                }
            }
            Testimony::Extend(grant, ..) => {
                format!("{thing} renewed{}", self.narrator.bracket(*grant, id))
            }
            Testimony::Refuse(..) => "Refused".into(),
            Testimony::Queue(..) => "Queued".into(),
            Testimony::Free(_, TruthEnd::Released) => "Released".into(),
            Testimony::Mint(_, token) => capital(&self.narrator.token(*token)),
            Testimony::Serve(op, _, value) => self.narrator.assignment(op, *value),
            Testimony::Mark(op) => format!("Claim accepted{}", self.narrator.carried(op)),
            Testimony::Accept(op, ..) => format!("Accepted{}", self.narrator.carried(op)),
            Testimony::Reject(op, _, why) => {
                format!("Rejected because {}", self.narrator.reason(op, *why))
            }
            _ => return None,
        })
    }

    /// Adds notes for messages still in flight at the end of the run.
    fn still_on_the_way(&mut self) {
        for index in 0..self.narrator.run.record.messages.len() as u32 {
            let info = self.narrator.run.record.message(MsgId(index));
            if info.delivered.is_none() && info.lost.is_none() {
                let text = format!("Still in flight at the end: {}", self.label(MsgId(index)));
                self.note(&[info.from, info.to], &text);
            }
        }
    }
}
