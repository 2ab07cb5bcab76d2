//! The faults that have no sign in the full picture: pauses, cuts and faults of messages.

use lockscope_core::run::EditForm;
use lockscope_core::sim::{EventId, Halt, Micros, ProcId, Set, What, sort_by_key};
use lockscope_narrate as narrate;

use super::draft::Plot;
use super::model::Length;
use crate::scene::model::CutSpan;
use crate::scene::names::{listed, task_name};

#[derive(Clone, Copy)]
enum LinkChange {
    Cut,
    Heal,
}

impl Plot<'_> {
    pub(super) fn faults(&mut self) {
        let run = self.run;
        for (index, (edit, id)) in run.compiled.edits.iter().zip(&run.edit_events).enumerate() {
            let Some(id) = *id else { continue };
            let Some(event) = run.record.events.get(id.0 as usize) else { continue };
            let who = self.name(event.node);
            let (words, preposition) = match (&event.what, event.message()) {
                (What::Halt(Halt::Pause, _), _) => (format!("{who} pauses"), "for"),
                (What::Halt(how, _), _) => (format!("{who} is {}", narrate::stopped(*how)), "for"),
                (What::PauseTask(task, _), _) => {
                    (format!("{who}’s {} pauses", task_name(run, event.node, *task)), "for")
                }
                (_, Some(message)) if edit.fault.form.names_message() => {
                    self.want(Some(message));
                    if narrate::is_latency(run, edit) {
                        continue;
                    }
                    let info = run.record.message(message);
                    let mut what = self.message_name(message).to_owned();
                    if self.is_client(info.to) || run.names().member(info.to).is_some() {
                        what = format!("{what} to {}", self.name(info.to));
                    }
                    if !matches!(edit.fault.form, EditForm::MessageBy(_)) {
                        if let Some(lost) = info.lost {
                            self.say(lost, &format!("{what} lost")).date();
                        }
                        continue;
                    }
                    self.delayed.insert(message);
                    (format!("{what} delayed"), "by")
                }
                (What::Outside(_), _) => {
                    self.order(id);
                    continue;
                }
                _ => continue,
            };
            let lasts = edit.lasts.filter(|lasts| *lasts != run.compiled.plan.until);
            let lasts = lasts.filter(|lasts| !self.is_cut_short(id, *lasts));
            let last = run.record.events.last().map_or(run.end, |last| last.at);
            // A delay comes on top of its message's usual time.
            let start = if event.message().is_some() { event.at.plus(self.slow) } else { event.at };
            let known = lasts.map_or(last, |lasts| start.plus(lasts).min(last));
            let arrival = event.message().and_then(|id| run.record.message(id).delivered);
            let known = arrival.map_or(known, |arrival| known.min(self.time(arrival)));
            let note = self.say(id, &words);
            (note.strong, note.length) =
                (true, Some(Length { edit: index, preposition, lasts, known }));
            if event.message().is_none() {
                note.date();
            }
        }
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            match event.what {
                What::Resume => {
                    _ = self.say(id, &format!("{} wakes", self.name(event.node))).date()
                }
                What::Copy(copy, _) => self.want(Some(copy)),
                _ => {}
            }
        }
        // The words for a cut must not depend on how it will heal.
        let mut cuts = self.spans.cuts.clone();
        for together in cuts.chunk_by(|a, b| a.at == b.at) {
            self.tell_links(together, LinkChange::Cut);
        }
        cuts.retain(|cut| cut.healed.is_some());
        sort_by_key(&mut cuts, |cut| cut.until);
        for together in cuts.chunk_by(|a, b| (a.at, a.until) == (b.at, b.until)) {
            self.tell_links(together, LinkChange::Heal);
        }
    }

    /// Whether a crash ends a pause before its planned length, which would then be untrue.
    fn is_cut_short(&self, start: EventId, planned: Micros) -> bool {
        let pause = self.spans.pauses.iter().find(|pause| pause.event == start);
        pause.is_some_and(|pause| pause.ended.is_some() && pause.to < pause.from.plus(planned))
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

    /// Words the cuts that begin or end together, on the lane of the smaller side.
    fn tell_links(&mut self, cuts: &[CutSpan], change: LinkChange) {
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
            return cuts
                .chunk_by(|a, b| a.from == b.from)
                .for_each(|cut| self.tell_links(cut, change));
        }
        let verb = if first.both { "cut off from" } else { "cannot reach" };
        let (these, those) = (listed(self.run, &near), listed(self.run, &far));
        if let (LinkChange::Heal, Some(healed)) = (change, first.healed) {
            self.say(healed, &format!("{these} can reach {those} again")).date().node = near[0];
        } else {
            self.say(first.event, &format!("{these} {verb} {those}")).date().node = near[0];
            self.shared.extend(cuts[1..].iter().map(|cut| (cut.event, first.event)));
        }
    }
}
