//! Chooses the run whose pause the timing diagram varies.

use lockscope_core::run::{EditForm, FAULTS};

use crate::{State, own_edits};

/// Whether an edit stops a process or a task.
fn is_pause(edit: &str) -> bool {
    let stops = |word| FAULTS.iter().any(|f| f.word == word && matches!(f.form, EditForm::Stop(_)));
    let mut words = edit.split_whitespace();
    let keyword = if words.clone().next() == Some("at") { words.nth(2) } else { words.next() };
    keyword.is_some_and(stops)
}

impl State {
    /// Whether an edit belongs to one of the lesson's defence switches.
    pub fn is_fix(&self, edit: &str) -> bool {
        self.lesson().defences.iter().any(|defence| defence.edit.text == edit)
    }

    /// The variant and edits of the run on screen if it has a pause. Otherwise those of the
    /// lesson's first run with a pause, with the learner's fixes and settings.
    pub fn run_with_pause(&self) -> Option<(usize, Vec<String>)> {
        if self.edits().iter().any(|edit| is_pause(edit)) {
            return Some((self.variant(), self.edits().to_vec()));
        }
        let variants = &self.lesson().variants;
        let variant = variants.iter().position(|v| v.edits.iter().any(|e| is_pause(&e.text)))?;
        let mut edits = own_edits(self.lesson(), variant);
        if variants.get(self.variant())?.same_scene(&variants[variant]) {
            for (text, edit) in self.edits().iter().zip(&self.show().run.compiled.edits) {
                if edit.setting().is_some() && !edits.contains(text) {
                    edits.push(text.clone());
                }
            }
        }
        Some((variant, edits))
    }
}
