//! State of the debate and the label exercise.
//!
//! Each debate point has its own runs. A label stays on a design while attacks are harmless.

use std::rc::Rc;

use lockscope_lesson::RunOutcome;

use super::script::Content;
use super::{DebatePosition, Trial};
use crate::action::DebateAction;
use crate::{State, strings};

impl Trial {
    /// Whether the label is still on.
    pub fn stays(&self) -> bool {
        self.outcomes.iter().all(RunOutcome::is_harmless)
    }
}

/// The debate.
impl State {
    /// Whether a part is the last one in the story of a debate that has replies.
    pub(crate) fn ends_debate(&self, beat: usize) -> bool {
        beat + 1 == self.lesson().story().len()
            && self.lesson().debate.iter().any(|point| !point.answers.is_empty())
    }

    /// Whether the stage shows the table of claims instead of the pictures. A debate's last part
    /// does, because no single run sums up a debate.
    pub fn shows_claims(&self) -> bool {
        matches!(self.slide().content, Content::Part(beat) if self.ends_debate(beat))
            && self.shows_story()
            && !self.workbench.is_open()
    }

    pub(crate) fn reduce_debate(&mut self, action: DebateAction) {
        match action {
            DebateAction::Point(point, run) => self.hear(point, run),
            DebateAction::AllClaims(on) => self.show_all_claims(on),
            DebateAction::PinLabel => self.pin_label(),
            DebateAction::TryAttack => self.try_attack(),
            DebateAction::ShowAttack(attack) => self.show_attack(attack),
        }
    }

    /// Opens a point and shows one of its runs at the deciding event.
    pub(crate) fn hear(&mut self, index: usize, shown: usize) {
        let lesson = self.lesson().clone();
        let Some(point) = lesson.debate.get(index) else { return };
        let Some(run) = point.runs.get(shown) else { return };
        let name = &run.variant.text;
        let Some(variant) = lesson.variant_index(name) else { return };
        self.open_content(Content::Point(index));
        self.load_variant(variant);
        self.set_slide(self.story.slide);
        self.story.debate = DebatePosition { run: shown, table: false };
        let words = strings::heard(&point.id, &point.by, &point.title, &run.shows);
        self.jump(self.show().head(Some(self.show().decided)));
        self.done(words);
    }

    /// Opens or closes the table of all claims.
    fn show_all_claims(&mut self, on: bool) {
        self.player().stop();
        self.story.debate.table = on && !self.lesson().debate.is_empty();
    }
}

/// The label.
impl State {
    /// Pins the label on the design on screen; nothing is tried yet.
    fn pin_label(&mut self) {
        let Some(pin) = &self.lesson().pin else { return };
        let words = strings::label_pinned(&pin.label, pin.attacks.len());
        let design = self.lesson().design(self.edits());
        self.story.trial = Some(Rc::new(Trial { design, outcomes: Vec::new() }));
        self.done(words);
    }

    /// Whether attacks are left to try.
    pub fn tries(&self) -> bool {
        let attacks = self.lesson().pin.as_ref().map_or(0, |pin| pin.attacks.len());
        self.story.trial.as_ref().is_some_and(|trial| trial.outcomes.len() < attacks)
    }

    /// Runs the next attack. Announces the result after the last one.
    fn try_attack(&mut self) {
        let (Some(pin), Some(trial)) = (&self.lesson().pin, &self.story.trial) else { return };
        let Some(attack) = pin.attacks.get(trial.outcomes.len()) else { return };
        let outcome = self.lesson().outcome_of_attack(&attack.text, &trial.design);
        let mut trial = (**trial).clone();
        // `check` has already run this attack, so no error is expected.
        trial.outcomes.push(outcome.unwrap_or_default());
        let words = (trial.outcomes.len() == pin.attacks.len()).then(|| self.came_of(&trial));
        self.story.trial = Some(Rc::new(trial));
        if let Some(words) = words {
            self.done(words);
        }
    }

    /// Describes whether the label survived the attacks.
    pub fn came_of(&self, trial: &Trial) -> String {
        let label = self.lesson().pin.as_ref().map_or("", |pin| pin.label.as_str());
        let harmful = trial.outcomes.iter().filter(|outcome| outcome.harmed()).count();
        strings::label_came_of(label, trial.stays(), harmful, trial.outcomes.len())
    }

    /// An attack's title.
    pub fn attack_title(&self, attack: usize) -> &str {
        let name = self.lesson().pin.as_ref().and_then(|pin| pin.attacks.get(attack));
        name.and_then(|name| self.lesson().variant(&name.text)).map_or("", |v| v.title.as_str())
    }

    /// Shows an attack against the current design, at the deciding event.
    fn show_attack(&mut self, attack: usize) {
        let lesson = self.lesson().clone();
        let name = lesson.pin.as_ref().and_then(|pin| pin.attacks.get(attack));
        let Some(name) = name.map(|name| name.text.as_str()) else { return };
        let Some(variant) = lesson.variant_index(name) else { return };
        let design = self.story.trial.as_ref().map(|trial| trial.design.clone());
        let edits = lesson.attack(name, &design.unwrap_or_else(|| lesson.design(self.edits())));
        let words = strings::attack_shown(self.attack_title(attack));
        self.edit(variant, edits, None, words.clone());
        self.jump(self.show().head(Some(self.show().decided)));
        self.done(words);
    }

    /// Removes the label if the design has changed, except by fixes that do not fit the variant.
    pub(crate) fn keep_label(&mut self) {
        let Some(trial) = &self.story.trial else { return };
        let (lesson, design) = (self.lesson(), self.lesson().design(self.edits()));
        let fitting = || lesson.attack(&lesson.variants[self.variant()].name, &trial.design);
        if design != trial.design && design != lesson.design(&fitting()) {
            self.story.trial = None;
        }
    }
}
