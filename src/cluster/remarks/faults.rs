//! Remarks on faults, and on why one does no harm.

use lockscope_core::run::{Edit, EditTarget};
use lockscope_core::sim::{CrashKind, Halt, ProcId, What};
use lockscope_narrate::account::{Belief, Progress};
use lockscope_narrate::{self as narrate, Tone};

use super::teller::Teller;
use super::words::listed;

impl<'r> Teller<'r> {
    pub fn halts(&mut self, node: ProcId, how: Halt) {
        let (who, noun, client) = (self.name(node), self.noun(), *self.account.node(node));
        let text = match client.progress {
            _ if !self.is_client(node) => "It answers no message.",
            Progress::HasRead => "It has sent its read, but not its write.",
            Progress::MayWriteMore => "It has already sent a write.",
            Progress::HasWritten => "It has already sent its write.",
            Progress::Nothing => "It is not between a read and a write.",
        };
        self.say(Tone::Calm, format!("{who} is {}.", narrate::stopped(how)), text.into());
        if client.progress == Progress::HasWritten {
            self.advise("The dangerous time is between a read and its write.".into());
        } else if self.is_client(node)
            && self.account.held().chain(self.account.believed()).all(|own| own.client != node)
        {
            self.advise(format!("For a stale write, pause a client that has the {noun}."));
        }
    }

    pub fn resumes(&mut self, node: ProcId) {
        let (who, noun, client) = (self.name(node), self.noun(), *self.account.node(node));
        let title = format!("{who} woke up.");
        match (self.account.belief(node), client.progress) {
            _ if !self.is_client(node) || self.run.judgement.metrics.attempts == 0 => {
                self.say(Tone::Calm, title, String::new());
            }
            (_, Progress::HasWritten) => {
                self.say(Tone::Calm, title, "It had sent its write before the pause.".into());
            }
            (Belief::Stale | Belief::AsksAgain, _) => {
                self.say(Tone::Near, title, format!("It had lost the {noun} by then."));
            }
            (Belief::True, _) => {
                self.say(Tone::Calm, title, format!("Its {noun} had outlasted the pause."));
                self.advise("Try a longer pause.".into());
            }
            _ => self.say(Tone::Calm, title, format!("It was not using the {noun}.")),
        }
    }

    pub fn crashes(&mut self, node: ProcId, how: CrashKind) {
        let (title, text) = match (self.is_client(node), how) {
            (true, CrashKind::Clean) => ("has shut down", "Its program stopped where it was."),
            (true, _) => ("has crashed", "It sends nothing more."),
            (false, CrashKind::Clean) => ("has shut down", ""),
            (false, _) => ("has crashed", ""),
        };
        self.say(Tone::Calm, format!("{} {title}.", self.name(node)), text.into());
    }

    pub fn restarts(&mut self, node: ProcId) {
        let title = format!("{} restarted.", self.name(node));
        match self.forgotten_by(node) {
            Some(owner) => {
                let noun = if self.is_independent() { "key" } else { self.noun() };
                self.say(
                    Tone::Near,
                    title,
                    format!("It had forgotten {}’s {noun}.", self.name(owner)),
                );
            }
            None => self.say(Tone::Calm, title, String::new()),
        }
    }

    /// A delayed request will have an outcome of its own, but after a lost one this is all that happens.
    pub fn misses_reply(&mut self, node: ProcId) {
        let edits = self.run.compiled.edits.iter().zip(&self.run.edit_events);
        let begun = edits.filter(|(_, began)| began.is_some_and(|began| began < self.id));
        if begun.max_by_key(|(_, began)| **began).is_some_and(|(edit, _)| edit.fault.word == "drop")
        {
            let text = "It cannot know whether its request arrived.";
            self.surprise(format!("{} got no reply, and gave up.", self.name(node)), text.into());
        }
    }

    pub fn leads(&mut self, server: ProcId) {
        if self.account.has_changed_leader() {
            self.say(
                Tone::Calm,
                format!("{} was elected leader.", self.name(server)),
                String::new(),
            );
        }
    }

    /// The edit whose first event is being told.
    fn edit(&self) -> Option<&'r Edit> {
        let mut edits = self.run.compiled.edits.iter().zip(&self.run.edit_events);
        edits.find(|(_, began)| **began == Some(self.id)).map(|(edit, _)| edit)
    }

    /// Each direction of each link has an event. The first one of an edit tells them all.
    pub fn link_changes(&mut self, node: ProcId, other: ProcId, is_cut: bool) {
        let (names, events) = (self.run.names(), &self.run.record.events);
        let before = self.id.0.checked_sub(1).map(|before| &events[before as usize]);
        let goes_on = before.is_some_and(|before| {
            let is_alike =
                matches!((&before.what, is_cut), (What::Cut(_), true) | (What::Heal(_), false));
            is_alike && before.at == events[self.id.0 as usize].at
        });
        let pairs = match self.edit().map(|edit| &edit.target) {
            Some(EditTarget::Links(ways)) => {
                let find =
                    |(one, other): (&str, &str)| Some((names.find(one)?, names.find(other)?));
                Vec::from_iter(ways.pairs().into_iter().filter_map(find))
            }
            _ if goes_on => return,
            _ => vec![(node, other)],
        };
        let ends = |of| Vec::from_iter(pairs.iter().filter(|pair| pair.0 == of).map(|pair| pair.1));
        let is_everywhere = |n: &ProcId| pairs.iter().all(|pair| [pair.0, pair.1].contains(n));
        let (state, first) = (if is_cut { "cut" } else { "healed" }, pairs.first().copied());
        let center = first.and_then(|(one, other)| [one, other].into_iter().find(is_everywhere));
        let (side, rest) = first.map(|(one, other)| (ends(other), ends(one))).unwrap_or_default();
        let title = match center.map(|center| (self.name(center), self.places(&ends(center)))) {
            Some((one, others)) if others.len() == 1 => {
                format!("The link between {one} and {} is {state}.", others[0])
            }
            Some((one, others)) if others.len() > 1 => {
                format!("The links from {one} to {} are {state}.", listed(&others))
            }
            _ if is_cut && side.len() + rest.len() == names.nodes.len() => {
                let smaller = self.places(if side.len() <= rest.len() { &side } else { &rest });
                let is = if smaller.len() == 1 { "is" } else { "are" };
                format!("{} {is} cut off from the others.", listed(&smaller))
            }
            _ => format!("Several links are {state}."),
        };
        let term = if is_cut { "This is a network partition." } else { "" };
        self.say(Tone::Calm, title, term.into());
    }

    /// The names of these nodes. All servers of a group have one name.
    fn places(&self, nodes: &[ProcId]) -> Vec<String> {
        let has_group = self.tiers.group.iter().all(|member| nodes.contains(member));
        let mut names = Vec::from_iter(nodes.iter().map(|node| match has_group {
            true if self.tiers.group.contains(node) => self.tiers.name(self.run, *node),
            _ => self.name(*node),
        }));
        names.dedup();
        names
    }

    /// Tells a fault that has no remark of its own, in the words of its edit.
    pub fn other_fault(&mut self) {
        let (run, event) = (self.run, self.run.record.event(self.id));
        let Some(edit) =
            self.edit().filter(|edit| edit.fault.is_fault && !narrate::is_latency(run, edit))
        else {
            return;
        };
        let title = match (event.message().map(|id| run.record.message(id)), edit.fault.word) {
            (Some(message), word @ ("delay" | "drop")) => {
                let fate = if word == "drop" { "lost" } else { "held back" };
                let [from, to] = [message.from, message.to].map(|node| self.name(node));
                format!("One message from {from} to {to} was {fate}.")
            }
            // The edit's sentence is in the present tense, so it needs its time.
            _ => {
                let noun = narrate::edit_text(run.names(), edit, edit.fault.says);
                format!("At {}: {}.", narrate::moment(event.at), noun.trim_end_matches('.'))
            }
        };
        self.say(Tone::Calm, title, String::new());
    }
}
