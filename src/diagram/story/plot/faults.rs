//! The faults that have no sign in the full picture: pauses, cuts and faults of messages.

use lockscope_core::run::EditForm;
use lockscope_core::sim::{EventId, Halt, MsgId, ProcId, Set, What};
use lockscope_narrate as narrate;

use super::draft::Plot;
use super::model::{Arrow, Subject};
use crate::scene::model::CutSpan;
use crate::scene::names::{listed, task_name};

impl Plot<'_> {
    pub(super) fn faults(&mut self) {
        let run = self.run;
        for (index, (edit, id)) in run.compiled.edits.iter().zip(&run.edit_events).enumerate() {
            let Some(id) = *id else { continue };
            let Some(event) = run.record.events.get(id.0 as usize) else { continue };
            let (subject, what, preposition) = match (&event.what, event.message()) {
                (What::Halt(how, _), _) => {
                    (Subject::Pause(*how), narrate::stopped(*how).into(), "for")
                }
                (What::PauseTask(task, _), _) => {
                    let words = format!("{} paused", task_name(run, event.node, *task));
                    (Subject::Pause(Halt::Pause), words, "for")
                }
                (_, Some(message)) if edit.fault.form.names_message() => {
                    self.single_out(message);
                    if !matches!(edit.fault.form, EditForm::MessageBy(_)) {
                        self.mishap(message);
                        continue;
                    }
                    (Subject::Moment, format!("{} delayed", self.message_name(message)), "by")
                }
                (What::Outside(_), _) => {
                    self.order(id);
                    continue;
                }
                _ => continue,
            };
            // A fault that lasts until the learner ends it has no length yet.
            let lasts = edit.lasts.filter(|lasts| *lasts != run.compiled.plan.until);
            let in_full = lasts.map_or_else(String::new, |_| format!("{what} {preposition}"));
            let note = self.say(id, subject, &[&in_full, &what]);
            (note.strong, note.duration) = (true, lasts.map(|lasts| (index, lasts)));
        }
        self.stray_messages();
        for cuts in self.spans.cuts.clone().chunk_by(|a, b| (a.at, a.until) == (b.at, b.until)) {
            self.cut(cuts);
        }
    }

    /// An order by hand is shown by its effect, or else by words of its own.
    fn order(&mut self, id: EventId) {
        let at = self.run.record.event(id).at;
        let effects = self.notes.iter().filter(|note| note.at == at && note.event > id);
        match effects.map(|note| note.event).min() {
            Some(effect) => self.shared.push((id, effect)),
            None => self.mention(id),
        }
    }

    /// Draws a message to its own server, not to the whole group.
    pub(super) fn single_out(&mut self, message: MsgId) {
        self.arrows[message.0 as usize].get_or_insert(Arrow::NEWS).whole_group = false;
    }

    /// Says that a message is lost, if it is.
    fn mishap(&mut self, message: MsgId) {
        if let Some(lost) = self.run.record.message(message).lost {
            self.mention(lost);
        }
    }

    /// Shows copies, and the first request of each client that a single server does not get.
    fn stray_messages(&mut self) {
        let run = self.run;
        let mut seen = Set::new();
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            match event.what {
                What::Copy(..) => self.mention(id),
                What::Lose(message) | What::Hold(message) if !self.crowd => {
                    let info = run.record.message(message);
                    let asks =
                        self.is_client(info.from) && run.record.event(info.sent).note().is_some();
                    let single = run.names().member(info.to).is_none();
                    if asks && single && seen.insert((info.from, info.to)) && !self.has_note(id) {
                        self.mention(id);
                    }
                }
                _ => {}
            }
        }
    }

    /// Words the cuts that begin and end together, on the lane of the smaller side.
    fn cut(&mut self, cuts: &[CutSpan]) {
        let Some(first) = cuts.first() else { return };
        let side = |end: fn(&CutSpan) -> ProcId| -> Vec<ProcId> {
            cuts.iter().map(end).collect::<Set<_>>().iter().copied().collect()
        };
        let (mut near, mut far) = (side(|cut| cut.from), side(|cut| cut.to));
        if first.both && (far.len(), far[0]) < (near.len(), near[0]) {
            (near, far) = (far, near);
        }
        if cuts.iter().any(|cut| cut.from != first.from) && cuts.len() != near.len() * far.len() {
            // These cuts do not part two sides, so each node needs its own words.
            return cuts.chunk_by(|a, b| a.from == b.from).for_each(|cut| self.cut(cut));
        }
        let verb = if first.both { "cut off from" } else { "cannot reach" };
        let (these, those) = (listed(self.run, &near), listed(self.run, &far));
        let words = format!("{these} {verb} {those}");
        let note = self.say(first.event, Subject::Moment, &[&words]);
        (note.node, note.strong) = (near[0], true);
        self.shared.extend(cuts[1..].iter().map(|cut| (cut.event, first.event)));
        if let Some(healed) = first.healed {
            self.say(healed, Subject::Moment, &["healed"]).node = near[0];
        }
    }
}
