//! The words on a row's arrows.

use lockscope_core::judge::{Operation, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Instr, MsgId, ProcId, Table, sort};
use lockscope_core::systems::{Check, Condition, Op};
use lockscope_narrate as narrate;

use super::labels::{Font, Piece};
use super::plot::Plot;
use super::plot::model::{Call, Instant, Leg, Row};
use crate::palette::Role;
use crate::scene::inbox::is_email;
use crate::scene::message_words::{cause, label};

/// Stands between a call and its reply.
pub(super) const GIVES: &str = "→";

/// Words the calls of a plot.
#[derive(Clone, Copy)]
pub(super) struct Wording<'p> {
    pub plot: &'p Plot<'p>,
    pub shows_tokens: bool,
    /// The words stand without a picture, so no arrow says whose a call is.
    pub stands_alone: bool,
}

/// What a row adds to its label, once that is known.
pub(super) struct Outcome {
    pub words: Vec<Piece>,
    pub known: Instant,
    /// The sending of the message that it is about.
    pub event: EventId,
    /// The sign of an accepted or rejected write says the same.
    pub repeats_a_sign: bool,
}

impl Wording<'_> {
    /// The words with which a row begins.
    pub fn label(&self, row: &Row, call: &Call) -> Vec<Piece> {
        let (plot, id) = (self.plot, call.messages[0]);
        let message = plot.run.record.message(id);
        let mut words = match call.leg {
            Leg::Loss => return vec![plain(&format!("{} is lost", self.name(id)))],
            Leg::Arrival if !plot.is_request(id) => {
                return vec![plain(&format!("{} arrives", self.name(id)))];
            }
            Leg::Arrival => vec![plain(&format!("{}’s", plot.name(message.from)))],
            Leg::Whole | Leg::Departure => Vec::from_iter(self.party(id).as_deref().map(plain)),
        };
        words.extend(message.copy_of.map(|_| Piece::new("a copy of", Font::Strong, Role::Ink)));
        if plot.pairs.request(id).is_some() {
            if !plot.is_with_a_voter(id) {
                words.extend(self.answers(&call.messages));
            }
        } else if call.leg == Leg::Whole && self.has_arguments_above(row, id) {
            let font = if plot.is_plain { Font::Plain } else { Font::Code };
            words.push(Piece::new(&plot.words(id), font, Role::Hold));
        } else {
            words.extend(self.content(id, Font::Plain));
        }
        if call.leg == Leg::Arrival {
            let has_waited = message.delivered.is_some_and(|at| plot.time(at) < row.when.at);
            words.push(plain(if has_waited { "takes effect" } else { "arrives" }));
        }
        words
    }

    /// Whether a row continues a broadcast, and a reader who looks up finds that broadcast first.
    /// An older `EVAL` of the same client may have arrived in between, with another value.
    fn has_arguments_above(&self, row: &Row, id: MsgId) -> bool {
        let (plot, record) = (self.plot, &self.plot.run.record);
        let Some(origin) = row.origin.filter(|_| plot.pairs.is_broadcast(id)) else { return false };
        let between = plot.rows[origin..].iter().take_while(|above| !std::ptr::eq(*above, row));
        between
            .filter_map(|above| Some(above.call()?.messages[0]))
            .filter(|other| record.message(*other).from == record.message(id).from)
            .all(|other| plot.pairs.first_twin(other) == plot.pairs.first_twin(id))
    }

    /// The words before a label that say whose message it is: `A:` or `to B:`. `None` where the
    /// arrow says enough, as in most runs with only two clients.
    fn party(&self, id: MsgId) -> Option<String> {
        let (plot, names) = (self.plot, self.plot.run.names());
        let message = plot.run.record.message(id);
        let (from, to) = (plot.name(message.from), plot.name(message.to));
        let with_service = [message.from, message.to].map(|end| plot.is_service(end));
        // These systems' commands are long, so the arrows of two clients end far from their labels.
        let has_sessions = plot.system.is_some_and(|system| system.session_noun().is_some());
        let has_long_arrows =
            names.group.is_some() || has_sessions && names.of_kind(NodeKind::Client).count() > 1;
        let is_needed = self.stands_alone
            || names.of_kind(NodeKind::Client).count() > 2
            || has_long_arrows && with_service.contains(&true);
        if with_service == [true; 2] || plot.is_client(message.to) && is_needed {
            Some(format!("to {to}:"))
        } else if plot.is_client(message.from) {
            is_needed.then(|| format!("{from}:"))
        } else {
            self.stands_alone.then(|| format!("{from} to {to}:"))
        }
    }

    /// A message as the subject of a sentence: `A’s write`, or `the reply to A’s write`.
    pub fn name(&self, id: MsgId) -> String {
        let (plot, message) = (self.plot, self.plot.run.record.message(id));
        if let Some(request) = plot.pairs.request(id) {
            return format!("the reply to {}", self.name(request));
        }
        let words = plot.words(id);
        if plot.is_client(message.to) {
            return format!("{words} for {}", plot.name(message.to));
        }
        format!("{}’s {words}", plot.name(message.from))
    }

    /// What has become of a call.
    pub fn outcome(&self, row: &Row, call: &Call) -> Option<Outcome> {
        let mut outcome = self.result(row, call)?;
        let missed = self.lost_at_running_servers(row, call);
        if !missed.is_empty() {
            let words = format!("\nlost on an old connection to {}", self.servers(&missed));
            outcome.words.push(Piece::new(&words, Font::Plain, Role::Ink));
        }
        Some(outcome)
    }

    /// The requests of a broadcast that servers have dropped during this row, although they are up.
    /// A server that has restarted knows no earlier connection, so a broadcast seems to skip it.
    fn lost_at_running_servers(&self, row: &Row, call: &Call) -> Vec<MsgId> {
        let (plot, record) = (self.plot, &self.plot.run.record);
        let is_missed = |id: &MsgId| {
            let message = record.message(*id);
            message.lost.is_some_and(|lost| {
                record.event(lost).node == message.to
                    && (row.when.at..=row.ends.at).contains(&plot.time(lost))
                    && !plot.is_out_of_service(message.to, plot.instant(lost))
            })
        };
        let twins = plot.pairs.broadcast(call.messages[0]).filter(|id| !call.messages.contains(id));
        twins.filter(is_missed).collect()
    }

    /// A call's replies, or else where it has got to.
    fn result(&self, row: &Row, call: &Call) -> Option<Outcome> {
        let (plot, record, first) = (self.plot, &self.plot.run.record, call.messages[0]);
        let muted = |words: &str| Piece::new(words, Font::Plain, Role::Muted);
        if let Some(last) = call.replies.last() {
            let words = [vec![muted(GIVES)], self.answers(&call.replies)].concat();
            let repeats_a_sign = plot.notes_of(row).any(|note| {
                let said = record.event(note.event).note();
                matches!(said, Some(Testimony::Accept(..) | Testimony::Reject(..)))
            });
            let repeats_a_sign = repeats_a_sign && self.version(*last).is_none();
            let known = plot.sent(*last);
            return Some(Outcome { words, known, event: known.event, repeats_a_sign });
        }
        let servers = || self.servers(&call.messages);
        let words = match call.leg {
            Leg::Departure if record.message(first).lost == Some(row.when.event) => {
                vec![muted("(lost)")]
            }
            Leg::Departure => vec![muted("(sent)")],
            _ if !plot.is_with_a_voter(first) => return None,
            _ if plot.is_request(first) => {
                let reaches_all = call.messages.len() == plot.server_count();
                if reaches_all {
                    return None;
                }
                vec![plain(&format!("at {}", servers()))]
            }
            Leg::Whole => self.answers(&call.messages),
            Leg::Arrival | Leg::Loss => vec![plain(&format!("from {}", servers()))],
        };
        let event = plot.sent(first).event;
        Some(Outcome { words, known: row.ends, event, repeats_a_sign: false })
    }

    /// The independent servers at one end of these messages.
    fn servers(&self, messages: &[MsgId]) -> String {
        let server = |id: &MsgId| -> ProcId {
            let message = self.plot.run.record.message(*id);
            if self.plot.is_service(message.to) { message.to } else { message.from }
        };
        let mut servers = Vec::from_iter(messages.iter().map(server));
        sort(&mut servers);
        self.plot.servers(&servers)
    }

    /// One reply, or those of several servers: `OK at Redis 1, 2, 3; nil at 4, 5`.
    fn answers(&self, replies: &[MsgId]) -> Vec<Piece> {
        let (plot, run) = (self.plot, self.plot.run);
        if !plot.is_with_a_voter(replies[0]) {
            let mut words = self.content(replies[0], Font::Strong);
            if let Some(behind) = run.commits().lag(run.record.sending(replies[0])) {
                let server = plot.name(run.record.message(replies[0]).from);
                let lag =
                    format!("\nfrom {server}, {} behind", narrate::tally(behind as u32, "change"));
                words.push(Piece::new(&lag, Font::Plain, Role::Ink));
            }
            return words;
        }
        let mut alike: Table<String, Vec<MsgId>> = Table::new();
        for reply in replies {
            alike.entry(plot.words(*reply)).or_default().push(*reply);
        }
        let (mut words, noun) = (Vec::new(), run.names().group.map_or("", |group| group.each));
        for (index, (answer, replies)) in alike.iter().enumerate() {
            let servers = self.servers(replies);
            let servers = if index > 0 { servers.trim_start_matches(noun) } else { &servers };
            let separator = if index + 1 < alike.len() { ";" } else { "" };
            words.push(Piece::new(answer, Font::Strong, Role::Hold));
            words.push(plain(&format!("at {servers}{separator}")));
        }
        words
    }

    fn content(&self, id: MsgId, font: Font) -> Vec<Piece> {
        let run = self.plot.run;
        let (mut label, token) = label(run, id);
        if let Some(words) = self.plot.plain_words(id) {
            // Of a command's arguments, only the znode's name means something yet.
            let entry =
                label.code.split_once(' ').filter(|_| run.names().deployment.is_consensus());
            label.gloss = match entry {
                Some((_, entry)) if words == "it is gone" => format!("{entry} is gone"),
                Some((_, entry)) if words == "watch" => format!("watch {entry}"),
                _ => words.into(),
            };
            label.code.clear();
        }
        let said = run.record.event(run.record.sending(id)).note();
        // The sum shows on which read a write rests.
        if let Some(Testimony::Write(op, write)) = said
            && !is_email(run, op.cell)
            && let now = self.plot.sent(id).at
            && let value = narrate::pictured_value(run, op.cell, write.value, now)
            && let Some(start) = label.gloss.strip_suffix(&value)
        {
            label.gloss = format!("{start}{}", self.plot.ledger.sum(run, op, write, now));
        }
        // The request has already named the cell.
        if let Some(&Testimony::Serve(ref op, _, value)) = cause(run, id) {
            label.gloss = narrate::pictured_value(run, op.cell, value, self.plot.sent(id).at);
        }
        // A lock's random value is no token, and matters only to a storage that compares it.
        let operation = said.and_then(Testimony::operation);
        let is_value = operation.is_some_and(|op| {
            run.carries_lock_value(op)
                && !matches!(run.check(run.record.sending(id)), Check::Token(_))
        });
        // Where programs ask for the check themselves, only a request that does so names its token.
        let is_unfenced = operation.is_some_and(|op| run.names().fences && !op.fenced)
            && run.check(run.record.sending(id)) == Check::None;
        if let Some(token) = token.filter(|_| self.shows_tokens && !is_value && !is_unfenced) {
            let named = match operation {
                Some(_) if run.has_ordered_tokens() => {
                    format!("token {}", narrate::figure(run.names(), token))
                }
                _ => narrate::named_token(run, operation, token),
            };
            label.gloss += &format!(", {}", named.replace(' ', "\u{a0}"));
        }
        if let Some(version) = self.version(id) {
            let version = format!("version\u{a0}{version}");
            label.gloss = match (said, cause(run, id)) {
                (Some(_), _) => format!("{} if\u{a0}{version}", label.gloss),
                (None, Some(Testimony::Accept(..))) => version,
                (None, _) => format!("{}, {version}", label.gloss),
            };
        }
        vec![
            Piece::new(&label.code, Font::Code, Role::Hold),
            Piece::new(&label.gloss, font, Role::Hold),
        ]
    }

    /// The version that a write or a reply names, while the storage compares versions.
    fn version(&self, id: MsgId) -> Option<u32> {
        let run = self.plot.run;
        let sending = run.record.sending(id);
        let compares = |op: &Operation| {
            run.check(sending) == Check::Version || always_names_version(run, op.section.client)
        };
        match run.record.event(sending).note().or(cause(run, id))? {
            Testimony::Write(op, _) if compares(op) => self.known_version(op, sending),
            Testimony::Serve(op, version, _) | Testimony::Accept(op, _, version, _) => {
                compares(op).then_some(*version)
            }
            _ => None,
        }
    }

    /// The version that a write's section has read, unless it has written that cell since.
    fn known_version(&self, write: &Operation, sent: EventId) -> Option<u32> {
        let is_same_cell = |op: &Operation| (op.section, op.cell) == (write.section, write.cell);
        for event in self.plot.run.record.events[..sent.0 as usize].iter().rev() {
            match event.note() {
                Some(Testimony::Serve(op, version, _)) if is_same_cell(op) => {
                    return Some(*version);
                }
                Some(Testimony::Accept(op, ..)) if is_same_cell(op) => return None,
                Some(Testimony::Begin(section)) if *section == write.section => return None,
                _ => {}
            }
        }
        None
    }
}

/// Whether a client writes, and only ever `where version`.
fn always_names_version(run: &Run, client: ProcId) -> bool {
    let lines =
        run.compiled.plan.procs[usize::from(client.0)].tasks.iter().flat_map(|task| &task.lines);
    let mut writes = lines
        .filter_map(|line| match &line.instr {
            Instr::Call(Op::Write { condition, .. }) => Some(condition.as_deref()),
            _ => None,
        })
        .peekable();
    writes.peek().is_some() && writes.all(|condition| matches!(condition, Some(Condition::Version)))
}

fn plain(words: &str) -> Piece {
    Piece::new(words, Font::Plain, Role::Hold)
}
