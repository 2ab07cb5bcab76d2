//! The learner's hand: carries out presses on the cluster, and lets the run go on.

use std::rc::Rc;

use lockscope_cluster::{Act, DeedTarget, Remark, hand};
use lockscope_core::run::{Edit, Run, event};
use lockscope_core::sim::{Event, Micros, ProcId, What};
use lockscope_narrate::Tone;
use lockscope_player::{self as player, Refusal, Wait};

use super::{Playhead, View};
use crate::current_run::shown_run::simulated;
use crate::page::DialogKind;
use crate::story::Fit;
use crate::story::script::variant_index;
use crate::{State, own_edits, strings};

impl State {
    /// Whether the stage takes presses. The dense diagram and a node's perspective are for reading.
    pub fn takes_presses(&self) -> bool {
        let is_for_reading =
            self.shows_full_picture() || self.workbench.selection().perspective.is_some();
        self.stage.front() == View::Cluster || !is_for_reading
    }

    /// Carries out a press at this time. While the run plays, that is later than the playhead.
    pub(crate) fn act(&mut self, act: Act, at: Micros) {
        if let Act::MoreFaults(node) = act {
            self.hold_story();
            self.workbench.select_node(node);
            self.page.set_dialog(Some(DialogKind::Fault(None)));
            return self.player().stop();
        }
        if self.story_does(act) {
            return self.follow_story(act);
        }
        // An attempt replaces the previous fault. In the workbench, faults accumulate instead.
        if self.has_goal() && !self.is_travelling() && !self.workbench.is_open() {
            return self.attempt(act, at);
        }
        let head = self.moment_of(act, at);
        // The workbench lists the faults as a plan, which a press only adds to.
        let own = own_edits(self.lesson(), self.variant());
        let planned = if self.workbench.is_open() { self.edits() } else { &own };
        let pressed = match player::press(act, &self.show().run, head, self.edits(), planned) {
            Ok(pressed) => pressed,
            Err(refusal) => return self.refuse(refusal),
        };
        // A task opens with time standing, which the learner has not asked for.
        let opens_task = self.story.level().is_some() && self.edits() == own;
        let is_invited = self.has_story() && self.is_at_slide() || opens_task;
        let plays =
            self.playback().playing || player::starts_time(act, self.asked_act(), is_invited);
        self.hold_story();
        self.player().reach(head);
        self.edit(self.variant(), pressed.edits, Some(pressed.at), String::new());
        self.leave_story();
        // A task has its goal, and the workbench its verdict.
        if self.story.level().is_none() && !self.workbench.is_open() {
            self.stage.this_run.is_experiment = true;
        }
        let plays = plays && !self.at_end() && !self.is_at_wait() && !self.is_at_conclusion();
        self.player().play_if(plays);
        self.done(self.remark().map(in_words).unwrap_or_default());
    }

    pub(crate) fn moment_of(&self, act: Act, now: Micros) -> Playhead {
        match act {
            Act::AtRow { fault, .. } if let Some(event) = fault.event(&self.show().run) => {
                self.show().head_at(self.show().time(event.0))
            }
            _ => self.moment_of_press(now),
        }
    }

    /// Where a press at this time takes effect. At the run's limit no time is left for its
    /// consequences, so it goes back to the standstill, since which nothing has changed.
    pub fn moment_of_press(&self, now: Micros) -> Playhead {
        // A slide may stand between two events of one instant.
        let head = if now <= self.head().at { self.head() } else { self.show().head_at(now) };
        let standstill = self.standstill().filter(|_| player::is_over(&self.show().run, head));
        standstill.map_or(head, |event| self.show().head(Some(event)))
    }

    /// Whether it is too late for any press on the cluster.
    pub fn is_too_late(&self) -> bool {
        player::is_over(&self.show().run, self.moment_of_press(self.head().at))
    }

    pub(crate) fn refuse(&mut self, refusal: Refusal) {
        let why = match refusal {
            Refusal::Full => strings::EDITS_FULL,
            Refusal::Over => strings::RUN_IS_OVER,
            Refusal::Needless => return,
        };
        self.player().stop();
        self.notify(why);
    }

    /// Whether the story's next step is this very act: its deed, or the end of its own pause.
    fn story_does(&self, act: Act) -> bool {
        self.has_story() && self.is_at_slide() && self.story_act() == Some(act)
    }

    pub(super) fn is_at_slide(&self) -> bool {
        self.shows_slide()
            && self.story.fit() != Fit::Other
            && !self.is_travelling()
            && self.head() == self.head_of_slide(self.slide())
    }

    /// The run that the slide's deed leads to.
    pub(super) fn deeds_run(&self) -> Option<&Rc<Run>> {
        self.current.written()[variant_index(self.lesson(), &self.deed()?.variant)].as_ref()
    }

    /// What the slide's deed concerns in the cluster.
    pub(super) fn deed_target(&self) -> Option<DeedTarget> {
        let (deed, cluster) = (self.deed()?, self.cluster()?);
        let given = &self.current.written()[self.slide().variant].as_ref()?.compiled.edits;
        let all = self.deeds_run().into_iter().flat_map(|run| &run.compiled.edits);
        let added = Vec::from_iter(all.filter(|edit| !given.contains(edit)));
        cluster.deed_target(deed.on.as_deref(), &added)
    }

    fn story_act(&self) -> Option<Act> {
        let (run, happened) = (&self.show().run, self.next_event() as usize);
        if self.deed().is_some_and(|deed| deed.goal.is_none()) {
            return self.deed_target()?.same_as;
        }
        let next = self.slide_at(self.fits().after(self.story.slide()));
        let until = self.fits().event(next).filter(|_| next.variant == self.slide().variant)?;
        let on_the_way = run.record.events.get(happened..=until as usize)?;
        let first = on_the_way.iter().find(|e| event::weight(e) == event::Weight::Decision)?;
        (matches!(first.what, What::Resume)).then_some(Act::Wake(first.node))
    }

    /// Goes on in the story, and shows the press at once.
    fn follow_story(&mut self, act: Act) {
        self.go_on(self.stride());
        let is_effect = |event: &Event<_>| match (act, &event.what) {
            (Act::Pause(node), What::Halt(..)) | (Act::Wake(node), What::Resume) => {
                node == event.node
            }
            _ => false,
        };
        let from = self.next_event() as usize;
        let effect = self.show().run.record.events[from..].iter().position(is_effect);
        if let Some(effect) = effect.filter(|_| self.is_travelling()) {
            let effect = (from + effect) as u32;
            if self.halts().contains(&effect) {
                return self.go_on(self.story.stride());
            }
            let head = self.show().head(Some(effect));
            self.player().skip_to(head);
        }
    }

    fn is_at_wait(&self) -> bool {
        self.hand_waits().iter().any(|wait| Some(*wait) == self.head().event)
    }

    fn fault_waits(&self) -> impl Iterator<Item = (u32, Wait)> {
        let has_waits = self.is_free_play() || self.is_by_hand();
        // A scenario plays to its last stop first.
        let earliest = self.stage.this_run.guided_until().unwrap_or(0);
        let waits = if has_waits { self.show().waits() } else { &[] };
        waits.iter().map(move |(event, why)| (earliest.max(*event), *why))
    }

    /// Why time has last waited, at or before the playhead.
    fn reached_wait(&self) -> Option<Wait> {
        Some(self.fault_waits().filter(|(event, _)| Some(*event) <= self.head().event).last()?.1)
    }

    /// The event after which no further write arrives unless the learner changes something.
    pub(super) fn standstill(&self) -> Option<u32> {
        Some(self.fault_waits().find(|(_, why)| *why == Wait::Standstill)?.0)
    }

    /// Whether free play has reached its standstill. Time then waits until the learner changes something.
    pub fn is_stuck(&self) -> bool {
        self.is_free_play() && self.reached_wait() == Some(Wait::Standstill)
    }

    fn second_chance(&self) -> Option<(u32, ProcId)> {
        // In a task, finding the moment is the learner's part.
        let helps = self.has_story() && self.is_by_hand() && self.story.level().is_none();
        let is_harmless = || self.show().cluster().outcomes().is_empty();
        (helps && is_harmless()).then(|| player::second_chance(&self.show().run)).flatten()
    }

    /// The events at which playing stops for a press.
    pub(super) fn hand_waits(&self) -> Vec<u32> {
        let mut waits = Vec::from_iter(self.fault_waits().map(|(event, _)| event));
        if waits.is_empty() {
            waits.extend(self.second_chance().map(|(event, _)| event));
        }
        waits
    }

    /// The press that time has stopped for. Once the learner has played on, it asks for none.
    pub fn asked_act(&self) -> Option<Act> {
        let awaited = self.awaited_act().map(|(act, _)| act);
        if self.is_stuck() {
            return hand::repair(&self.show().run, self.head().moment(), awaited);
        }
        awaited.filter(|_| self.is_at_wait())
    }

    /// Whether the run may have a fault that the learner has yet to end.
    fn is_by_hand(&self) -> bool {
        !self.is_lessons(&self.run_key()) && (self.workbench.is_open() || !self.has_goal())
    }

    /// Whether time stands for a press.
    pub fn awaits_hand(&self) -> bool {
        self.awaited_act().is_some()
    }

    /// The press that time waits for.
    pub(crate) fn awaited_act(&self) -> Option<(Act, String)> {
        let (run, cluster) =
            (&self.show().run, self.takes_presses().then(|| self.show().cluster())?);
        if let Some((_, node)) =
            self.second_chance().filter(|(at, _)| Some(*at) == self.head().event)
        {
            return Some((Act::Pause(node), strings::pause_client(&cluster.name(node))));
        }
        let why = self.reached_wait().filter(|_| !self.is_too_late())?;
        if let Some(node) = player::sleeper(run, why, self.head()) {
            return Some((Act::Wake(node), strings::wake(&cluster.name(node))));
        }
        Some((Act::Deliver(hand::held_message(run)?), strings::DELIVER.into()))
    }

    /// The client whose button the run waits for.
    pub(crate) fn invited(&self) -> Option<ProcId> {
        // A ring on “Wake” would tell that the pause ends before anything else happens.
        if self.lesson().is_quiz() {
            return None;
        }
        let own = self.awaited_act().map(|(act, _)| act);
        let story =
            || self.story_act().filter(|act| !self.playback().playing && self.story_does(*act));
        let (Act::Pause(node) | Act::Wake(node)) = own.or_else(story)? else { return None };
        Some(node)
    }

    /// The last thing that has happened in the run on screen, in words.
    pub(crate) fn remark(&self) -> Option<Remark> {
        self.remarks().pop()
    }

    /// What has happened so far, without what every run has.
    pub fn remarks(&self) -> Vec<Remark> {
        let cluster = self.show().cluster();
        let told = cluster
            .remarks()
            .iter()
            .filter(|r| !r.is_routine && Some(r.event) <= self.head().event);
        told.cloned().collect()
    }

    /// The edits for a link, if they are not those on screen: an unfinished pause has its length
    /// so far.
    fn shortened_edits(&self) -> Option<Vec<String>> {
        let edits = hand::edits_so_far(&self.show().run, self.edits(), self.head().moment());
        (edits != self.edits() && self.is_by_hand()).then_some(edits)
    }

    /// Whether a link to this moment has other edits, and so needs a simulation of its own.
    pub fn links_to_another_run(&self) -> bool {
        self.shortened_edits().is_some()
    }

    /// Those edits, and their run.
    pub(crate) fn edits_so_far(&self) -> Option<(Vec<String>, Run)> {
        let edits = self.shortened_edits()?;
        let run = simulated(self.lesson(), self.variant(), &edits).ok()?;
        Some((edits, run))
    }

    /// Whether a switch plays the learner's run again. Beside a diagram in the workbench, they
    /// compare the two outcomes instead.
    pub(crate) fn replays_fix(&self) -> bool {
        self.stage.front() == View::Cluster || !self.has_story() && !self.workbench.is_open()
    }

    /// After a switch, plays the learner's run again from just before its last stop ends.
    pub(crate) fn replay_with_fix(&mut self, before: &State) {
        let old = before.show().cluster();
        let seen = old.outcomes().iter().rfind(|outcome| Some(**outcome) <= before.head().event);
        let Some(seen) = seen.map(|outcome| before.show().time(*outcome)) else {
            // Nothing has gone wrong yet, so the run goes on from where it is.
            self.jump(self.show().head_at(before.head().at));
            let plays = before.playback().playing && self.reached_wait().is_none();
            return self.player().play_if(plays);
        };
        let (events, edits) = (&self.show().run.record.events, &self.show().run.compiled.edits);
        let is_start = |e: &Event<_>| e.at < seen && matches!(e.what, What::Resume);
        let lead_in = edits.iter().filter_map(Edit::at).filter(|at| *at < seen).max();
        let head = match events.iter().rposition(is_start) {
            Some(resume) => self.show().head((resume as u32).checked_sub(1)),
            None => lead_in.map_or_else(Playhead::default, |at| self.show().head_at(at)),
        };
        self.jump(head);
        self.player().play();
    }

    /// Why time has stopped, for a screen reader.
    pub(super) fn stop_in_words(&self) -> String {
        if let Some(words) = self.attempt_in_words() {
            return words;
        }
        let harmless =
            self.harmless_caption().map(|caption| format!("{} {}", caption.title, caption.text));
        let words = harmless
            .or_else(|| self.remark().map(in_words))
            .into_iter()
            .chain(self.hint_for_hand());
        Vec::from_iter(words).join(" ")
    }

    /// What the learner can do next, while time stands for that.
    pub fn hint_for_hand(&self) -> Option<String> {
        if let Some((_, label)) = self.awaited_act() {
            return Some(strings::time_waits(&label));
        }
        let remark = self.remark()?;
        if remark.tone != Tone::Harm {
            return Some(remark.advice).filter(|advice| !advice.is_empty());
        }
        Some(strings::try_fix(&self.lesson().defences[self.suggested_fix()?].title))
    }

    /// The index of the switch that [`State::hint_for_hand`] suggests after a harm.
    pub fn suggested_fix(&self) -> Option<usize> {
        let (index, fix) = self.offered_defence()?;
        let is_needed = self.remark()?.tone == Tone::Harm && !self.edits().contains(&fix.edit.text);
        (is_needed && !self.awaits_hand()).then_some(index)
    }

    /// The remark that playing has just passed, for a screen reader.
    pub(super) fn remark_since(&self, event: Option<u32>) -> Option<String> {
        self.remark().filter(|remark| Some(remark.event) > event).map(in_words)
    }
}

fn in_words(remark: Remark) -> String {
    format!("{} {}", remark.title, remark.text).trim_end().into()
}
