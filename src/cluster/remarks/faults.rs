//! Remarks on faults, and on why one does no harm.

use lockscope_core::judge::Testimony;
use lockscope_core::sim::{CrashKind, EventId, Halt, ProcId, What};
use lockscope_narrate::account::{Belief, Progress};
use lockscope_narrate::{self as narrate, Tone};

use super::fault_words::{self, only_sets_the_scene};
use super::teller::{Remark, Teller};

impl Teller<'_> {
    pub fn halts(&mut self, node: ProcId, how: Halt) {
        let (who, noun, client) = (self.name(node), self.noun(), *self.account.node(node));
        let text = match client.progress {
            _ if !self.is_client(node) => "It answers no message.",
            _ if self.account.belief(node) == Belief::Waits => {
                &format!("It was waiting for the {noun}.")
            }
            // The client has released the lock, so no write will follow that read.
            Progress::HasRead if client.has_released() => "",
            Progress::HasRead => "It has sent its read, but not its write.",
            Progress::MayWriteMore => "It has already sent a write.",
            Progress::HasWritten => "It has already sent its write.",
            Progress::Nothing => "It has no write pending.",
        };
        let advice = if self.run.judgement.metrics.attempts == 0 || !self.is_client(node) {
            String::new()
        } else if client.progress == Progress::HasWritten
            && self.account.belief(node) != Belief::Waits
        {
            "The dangerous time is between a read and its write.".into()
        } else if self.account.held().chain(self.account.believed()).all(|own| own.client != node) {
            format!("For a stale write, pause a client that has the {noun}.")
        } else {
            String::new()
        };
        let title = format!("{who} is {}.", narrate::stopped(how));
        self.say(Tone::Calm, title, text.into()).advice = advice;
    }

    pub fn resumes(&mut self, node: ProcId) {
        let (who, noun, client) = (self.name(node), self.noun(), *self.account.node(node));
        let (tone, text, advice) = match (self.account.belief(node), client.progress) {
            _ if !self.is_client(node) || self.run.judgement.metrics.attempts == 0 => {
                (Tone::Calm, String::new(), "")
            }
            _ if self.gets_lapsed_grant(node) => {
                let text =
                    format!("{who} was granted the {noun} during the pause, and lost it again.");
                (Tone::Near, text, "")
            }
            (belief, Progress::HasWritten) if belief != Belief::Waits => {
                (Tone::Calm, format!("{who} had sent its write before the pause."), "")
            }
            (Belief::Stale | Belief::AsksAgain, _) => {
                (Tone::Near, format!("{who} had lost the {noun} by then."), "")
            }
            (Belief::True, _) => (
                Tone::Calm,
                format!("{who}’s {noun} had outlasted the pause."),
                "Try a longer pause.",
            ),
            _ => (Tone::Calm, format!("{who} was not using the {noun} when it paused."), ""),
        };
        self.say(tone, format!("{who} woke up."), text).advice = advice.into();
    }

    /// Whether a client that wakes in this event goes on to believe in a grant that has already ended.
    fn gets_lapsed_grant(&self, node: ProcId) -> bool {
        let later = &self.run.record.events[self.id.0 as usize..];
        let instant = later.iter().take_while(|event| event.at == later[0].at);
        instant.filter(|event| event.node == node).any(|event| {
            matches!(event.note(), Some(Testimony::Believe(_, grant, _)) if !self.account.is_held(*grant))
        })
    }

    pub fn crashes(&mut self, node: ProcId, how: CrashKind) {
        let (title, text) = match how {
            CrashKind::Clean => ("has shut down", "Its program stopped where it was."),
            _ => ("has crashed", "It sends nothing more."),
        };
        let text = if self.is_client(node) { text } else { "" };
        self.say(Tone::Calm, format!("{} {title}.", self.name(node)), text.into());
    }

    pub fn restarts(&mut self, node: ProcId) {
        let noun = if self.is_independent() { "key" } else { self.noun() };
        let (tone, text) = match self.forgotten_by(node) {
            Some(owner) => (Tone::Near, format!("It had forgotten {}’s {noun}.", self.name(owner))),
            None => (Tone::Calm, String::new()),
        };
        self.say(tone, format!("{} restarted.", self.name(node)), text);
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

    /// Adds a generic remark at the first event of a fault that has no dedicated method.
    pub fn other_fault(&mut self) {
        let (run, event) = (self.run, self.run.record.event(self.id));
        let Some(index) = run.edit_events.iter().position(|began| *began == Some(self.id)) else {
            return self.end_of_cut();
        };
        let edit = &run.compiled.edits[index];
        let title = match fault_words::of_edit(run, self.tiers, index) {
            _ if only_sets_the_scene(run, edit) => return,
            Some(fault) if edit.fault.word != "clock" => fault.passive(),
            _ if !edit.fault.is_fault => return,
            // The edit's sentence is in the present tense, so it needs its time.
            _ => {
                let noun = narrate::edit_text(run.names(), edit, edit.fault.says);
                let title =
                    format!("At {}: {}.", narrate::moment(event.at), noun.trim_end_matches('.'));
                self.say(Tone::Calm, title, String::new()).has_time = true;
                return;
            }
        };
        self.say(Tone::Calm, title, String::new());
    }

    /// Adds a remark when the last cut link heals. A cut with a duration ends by itself, so there
    /// is no `heal` edit to describe.
    fn end_of_cut(&mut self) {
        let event = self.run.record.event(self.id);
        let is_told = |remark: &Remark| self.run.record.event(EventId(remark.event)).at == event.at;
        if matches!(event.what, What::Heal(_))
            && !self.account.has_cuts()
            && !self.remarks.last().is_some_and(is_told)
        {
            self.say(Tone::Calm, "The partition has healed.".into(), String::new());
        }
    }
}
