//! The sandbox in the page: puts a learner's setup on screen, and keeps the setups of saved runs at hand.

use std::rc::Rc;

use lockscope_core::run::{self, RunKey};
use lockscope_core::sim::{EventId, Micros};
use lockscope_core::systems::Registry;
use lockscope_lesson::sandbox::{LONGEST_SETUP, ProgramSetup, SANDBOX, Setup};
use lockscope_lesson::{Lesson, Variant, sandbox};

use crate::{State, strings};

/// The variant with this name, if the name is a setup.
fn variant_of_setup(sandbox: &Lesson, name: &str) -> Option<Variant> {
    let variant = match ProgramSetup::parse(name) {
        Some(setup) => setup.variant(sandbox),
        None => Setup::parse(name)?.variant(sandbox),
    };
    variant.filter(|variant| variant.name == name)
}

/// Gives the sandbox's lesson the variant that a link names.
///
/// # Errors
/// The notice for a setup that does not run.
pub(crate) fn add_linked_variant(sandbox: &mut Lesson, name: &str) -> Result<(), String> {
    let refuse = |why: &str| Err(strings::link_not_run(why));
    if name.len() > LONGEST_SETUP {
        return refuse(strings::SETUP_TOO_LONG);
    }
    if let Some(why) = ProgramSetup::parse(name).and_then(|setup| setup.refusal(sandbox)) {
        return refuse(&why);
    }
    if sandbox.variant_index(name).is_none() {
        sandbox.variants.extend(variant_of_setup(sandbox, name));
    }
    let runs = sandbox.variant_index(name).is_some() && sandbox.compile(name, &[]).is_ok();
    if runs { Ok(()) } else { refuse(strings::SETUP_DAMAGED) }
}

impl State {
    /// Whether the page shows the sandbox.
    pub fn is_sandbox(&self) -> bool {
        self.lesson().id == SANDBOX && self.current.own_file().is_none()
    }

    /// The setup on screen, as the editors show it.
    pub fn program_setup(&self) -> ProgramSetup {
        ProgramSetup::of(&self.lesson().variants[self.variant()], self.lesson())
            .unwrap_or_else(|| ProgramSetup::empty(self.lesson()))
    }

    /// The name under which the browser keeps what the learner types over this setup.
    pub fn draft_key(&self) -> String {
        let setup = RunKey { seed: None, edits: Rc::default(), ..self.run_key() };
        format!("{SANDBOX}.{:x}", setup.id())
    }

    /// Whether going from `draft` to `next` drops a typed text that has never run, so that *Undo* cannot bring it back.
    pub fn loses_typed(&self, draft: &ProgramSetup, next: &ProgramSetup) -> bool {
        let running = self.program_setup().on_system(&draft.system, self.lesson());
        let is_kept = |text| next.texts().chain(running.texts()).any(|other| other == text);
        draft.texts().any(|text| !text.trim().is_empty() && !is_kept(text))
    }

    /// The run on screen as a lesson file.
    pub fn lesson_file(&self) -> String {
        let variant = &self.lesson().variants[self.variant()];
        let (title, scenario) =
            (self.run_name().unwrap_or(&variant.title), self.lesson().scenario_of(variant));
        sandbox::lesson_file(
            title,
            &scenario,
            self.edits(),
            &self.show().run,
            EventId(self.show().decided),
        )
    }

    /// Saved runs arrive from storage, from other tabs and from files. Each needs its variant before it can open.
    pub(crate) fn add_saved_setups(&mut self) {
        if self.is_sandbox() {
            let kept = self.work.kept().clone();
            for branch in kept.branches.list() {
                self.variant_named(&branch.run_key.variant);
            }
        }
    }

    fn variant_named(&mut self, name: &str) -> Option<usize> {
        let known = self.lesson().variant_index(name);
        known.or_else(|| Some(self.current.add_variant(variant_of_setup(self.lesson(), name)?)))
    }

    /// Shows the outcome of a setup, with those of `edits` that fit it.
    pub(crate) fn build(&mut self, setup: &str, edits: &[String]) {
        let Some(variant) = self.variant_named(setup) else { return };
        let scenario = self.lesson().scenario_of(&self.lesson().variants[variant]);
        let (wanted, mut fitting) = (edits.len(), Vec::new());
        for edit in edits {
            fitting.push(edit.clone());
            if run::compile(&scenario, &fitting, &Registry::standard()).is_err() {
                fitting.pop();
            }
        }
        let dropped = wanted - fitting.len();
        self.edit(variant, fitting, Some(Micros::ZERO), String::new());
        if self.current.editing().wrong.is_none() {
            self.jump(self.show().head(Some(self.show().finished)));
            self.report(strings::setup_changed(dropped, &self.show().headline.word));
        }
    }
}
