//! Deeds: what a part of the story asks the learner to do, and whether it is done.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{EditForm, Run};
use lockscope_core::sim::Halt;
use lockscope_lesson::{Deed, Defence, unmet};

use super::Fit;
use super::script::{Content, Slide, first_harm, variant_index};
use crate::{State, own_edits};

impl State {
    /// Whether the run on screen is what the slide's deed asks for.
    pub fn deed_is_done(&self) -> bool {
        self.deed().is_some_and(|deed| match &deed.goal {
            Some(goal) => unmet(&self.show().run, goal).is_none(),
            None => {
                self.story.fit != Fit::Exact
                    && self.fits().of(variant_index(self.lesson(), &deed.variant)) != Fit::Other
            }
        })
    }

    /// The deed whose run plays now. The words on screen still describe the run before it.
    pub fn playing_deed(&self) -> Option<&Deed> {
        self.deed().filter(|deed| self.is_travelling() && deed.goal.is_none())
    }

    /// Whether words about a variant can use the run on screen. Other numbers stay only if the
    /// learner chose them: two of the lesson's own runs may also differ in just a live number.
    pub(super) fn can_stay_for(&self, variant: usize) -> bool {
        match self.fits().of(variant) {
            Fit::Exact => true,
            Fit::Retimed => self.story.fit != Fit::Exact,
            Fit::Other => false,
        }
    }

    /// Puts a variant on screen. Changed live numbers stay if the words still hold with them.
    pub(super) fn change_variant(&mut self, variant: usize) {
        if self.can_stay_for(variant) {
            return;
        }
        if self.story.fit == Fit::Retimed {
            let written = own_edits(self.lesson(), self.slide().variant);
            let added =
                own_edits(self.lesson(), variant).into_iter().filter(|e| !written.contains(e));
            let mut tried = self.clone();
            tried.edit(
                variant,
                self.edits().iter().cloned().chain(added).collect(),
                None,
                String::new(),
            );
            if tried.fits().of(variant) != Fit::Other {
                *self = tried;
                return;
            }
        }
        self.load_variant(variant);
    }

    /// Goes on if the learner has done a deed by another way than the main button, and answers an
    /// attempt at a goal. Returns whether the change of the run was either.
    pub(super) fn judge_deed(&mut self, before: &State) -> bool {
        if self.has_goal() {
            self.show_attempt();
            return true;
        }
        let variant = self.slide().variant;
        let ahead = self.story.slide..self.story.script.end;
        let done = ahead.take_while(|i| self.slide_at(*i).variant == variant).find(|index| {
            self.slide_at(*index).content.deed(self.lesson()).is_some_and(|deed| {
                self.story.fit == Fit::Other
                    && self.fits().of(variant_index(self.lesson(), &deed.variant)) != Fit::Other
            })
        });
        if let Some(deed) = done {
            // The words stay while the run plays, as after a press on the main button.
            self.story.fit = before.story.fit;
            self.story.stride = self.stride();
            self.play_deed(deed, &before.show().run);
        }
        done.is_some()
    }

    /// Whether the words offer the search for the shortest pause. They do in a lesson that opens by
    /// adding a harmful pause, once the learner has changed the run.
    pub fn offers_shortest_pause(&self) -> bool {
        let has_room = !self.workbench.is_open()
            && !self.page.is_presenting()
            && self.story.tasks.level.is_none()
            && !self.has_goal()
            && self.slide().content != Content::End;
        let pauses = [0, 1].map(|index| {
            let variant = self.story.script.slides.get(index)?.variant;
            let run = self.current.written()[variant].as_ref()?;
            let pauses = run
                .compiled
                .edits
                .iter()
                .filter(|edit| matches!(edit.fault.form, EditForm::Stop(Halt::Pause)));
            first_harm(run).and(pauses.filter_map(|edit| edit.lasts).max())
        });
        has_room && matches!(pauses, [None, Some(_)]) && self.story.fit != Fit::Exact
    }

    /// The one switch of the story view, with its index. It appears once there is harm to prevent.
    pub fn offered_defence(&self) -> Option<(usize, &Defence)> {
        let mut defences = self.defences().into_iter();
        let first = defences.clone().next();
        let on = defences.find(|(_, defence)| self.edits().contains(&defence.edit.text));
        let in_story = self.story.slide > 0
            && !matches!(self.slide().content, Content::Question(_) | Content::Card(_));
        match self.story.fit {
            // A goal has its own means.
            Fit::Other => {
                on.or(first.filter(|_| self.deed().is_none_or(|deed| deed.goal.is_none())))
            }
            Fit::Exact | Fit::Retimed if in_story => {
                let working = || self.working_defence().filter(|(_, fix)| !self.teaches_later(fix));
                on.or_else(|| self.has_seen_harm().then(working).flatten())
            }
            Fit::Exact | Fit::Retimed => None,
        }
    }

    /// That switch, in the part that has just turned it on, and once a run of the learner's own
    /// has come to harm.
    pub fn taught_defence(&self) -> Option<(usize, &Defence)> {
        let has = |slide: usize, fix: &Defence| {
            own_edits(self.lesson(), self.slide_at(slide).variant).contains(&fix.edit.text)
        };
        let now = self.story.slide;
        self.offered_defence().filter(|(_, fix)| match self.story.fit {
            Fit::Other => self.edits().contains(&fix.edit.text) || self.has_seen_harm(),
            _ => has(now, fix) && !has(now.saturating_sub(1), fix),
        })
    }

    fn has_seen_harm(&self) -> bool {
        first_harm(&self.show().run).is_some_and(|e| self.show().time(e) <= self.playback().seen)
    }

    /// Whether a deed in a later run applies this fix. The story has not explained it yet.
    fn teaches_later(&self, fix: &Defence) -> bool {
        let applies = |slide: &&Slide| {
            let deed = slide.content.deed(self.lesson());
            let target = deed.and_then(|deed| self.lesson().variant(&deed.variant));
            target.is_some_and(|target| target.edits.iter().any(|edit| edit.text == fix.edit.text))
        };
        let mut ahead = self.story.script.slides[self.story.slide..].iter();
        ahead.find(applies).is_some_and(|slide| slide.variant != self.slide().variant)
    }

    /// The first fix that prevents the harm of the slide's run.
    fn working_defence(&self) -> Option<(usize, &Defence)> {
        let (lesson, variant) = (self.lesson(), self.slide().variant);
        let works = |defence: &Defence| {
            let edit = std::slice::from_ref(&defence.edit.text);
            let fixed = lesson.compile(&lesson.variants[variant].name, edit);
            // A check that turns the true holder away is no fix, and neither is one that accepts nothing.
            fixed.map(Run::of).is_ok_and(|run| {
                let mut notes = run.record.events.iter().filter_map(|event| event.note());
                notes.any(|note| matches!(note, Testimony::Accept(..)))
                    && first_harm(&run).is_none()
                    && run.judgement.verdict.legit_rejected == 0
            })
        };
        let known = &self.story.script.working_defences[variant];
        let index = (*known.get_or_init(|| lesson.defences.iter().position(works)))?;
        Some((index, &lesson.defences[index]))
    }
}
