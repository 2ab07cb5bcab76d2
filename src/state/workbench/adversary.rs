//! *Attack this run*: the learner's choices, and the way from an attack to its run.

use lockscope_adversary::{
    ANY_GOAL, Allowance, Attack, Brief, Cause, Kind, Scope, Target, can_show_harm, conditions_of,
    without_faults,
};
use lockscope_core::run::{Compiled, Run};
use lockscope_core::sim::sort_by_key;

use crate::stage::{PictureChoice, View};
use crate::{State, strings};

/// What the learner lets the adversary do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choices {
    /// One of [`goals`].
    pub goal: String,
    /// The most faults in one run.
    pub most_faults: usize,
    /// The allowed faults.
    pub faults: Vec<Allowance>,
}

/// The goals that a scenario can meet, each with its label. The first is the default.
pub fn goals(compiled: &Compiled) -> Vec<(String, String)> {
    let all = [
        (ANY_GOAL, strings::GOAL_ANY, true),
        ("harm", strings::GOAL_HARM, can_show_harm(compiled)),
        ("overlap", strings::GOAL_OVERLAP, true),
        ("stall", strings::GOAL_STALL, true),
        ("missed", strings::GOAL_MISSED, compiled.setup.jobs),
    ];
    all.iter().filter(|goal| goal.2).map(|goal| (goal.0.into(), goal.1.into())).collect()
}

/// The attacks in the order of the page: harm before outages, and last what no lock prevents.
///
/// The search puts the program's own flaws first, but a long list of outages would bury a lost update.
pub fn worst_first(attacks: &[Attack]) -> Vec<Attack> {
    let mut all = attacks.to_vec();
    sort_by_key(&mut all, |one| (one.cause == Cause::AnyLock, one.goal, one.cause, one.kind()));
    all
}

impl Choices {
    /// Up to two faults of any kind.
    pub fn anything(compiled: &Compiled) -> Choices {
        let faults = Kind::all().map(Kind::everywhere).collect();
        Choices { goal: goals(compiled).swap_remove(0).0, most_faults: 2, faults }
    }

    /// What a lesson's `search:` link tries. Its sentence speaks of harm, and not of outages.
    pub fn one_pause(compiled: &Compiled) -> Choices {
        let pause = Allowance { kind: Kind::Pause, scopes: vec![Scope::Clients] };
        Choices { goal: goals(compiled).swap_remove(1).0, most_faults: 1, faults: vec![pause] }
    }

    /// Whether the adversary may use this kind.
    pub fn allows(&self, kind: Kind) -> bool {
        self.faults.iter().any(|allowance| allowance.kind == kind)
    }

    /// The same choices with one kind switched on or off.
    #[must_use]
    pub fn toggled(&self, kind: Kind) -> Choices {
        let others = self.faults.iter().filter(|allowance| allowance.kind != kind).cloned();
        let faults = others.chain((!self.allows(kind)).then(|| kind.everywhere())).collect();
        Choices { faults, ..self.clone() }
    }

    /// The search on a run's design: its programs and settings, without its faults.
    pub fn brief(&self, run: &Run) -> Brief {
        let (compiled, edits) = (&run.compiled, without_faults(&run.compiled.edits));
        let goals = conditions_of(&self.goal, compiled);
        let target = Target::new((*compiled.scenario).clone(), edits, goals);
        Brief::new(vec![target], self.faults.clone(), self.most_faults)
    }
}

impl State {
    /// Plays a run on the cluster, from just before its first fault.
    pub(crate) fn watch(&mut self, variant: usize, edits: Vec<String>) {
        self.edit(variant, edits, None, String::new());
        self.leave_story();
        self.page.set_dialog(None);
        self.workbench.put_away();
        self.choose_picture(PictureChoice::Front(View::Cluster));
        self.play_from_first_fault();
    }
}
