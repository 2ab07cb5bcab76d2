//! Turns five answers about an incident into a setup and its edits.

use lockscope_core::judge::IntervalKind;
use lockscope_core::run::{self, NodeKind, Run};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;

use super::pieces::{HEARTBEAT, Job, Step, WORK};
use super::setup::{Client, Setup};
use crate::{Lesson, Variant};

/// A fault outlasts the TTL by half of it, and at least by this. Some systems notice an expiry late.
const PAST_TTL: Micros = Micros::from_secs(5);
/// How long after A gets the lock the fault begins, unless A's work is shorter.
const INTO_WORK: Micros = Micros::from_millis(500);
/// How long a restart takes.
const DOWN: Micros = Micros::from_millis(300);

/// The answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Incident {
    /// The name of one of the sandbox's systems.
    pub system: String,
    /// What the lock protected.
    pub job: Job,
    /// The lock's TTL. A system without one ignores it.
    pub ttl: Micros,
    /// Whether the program renewed the lock in the background.
    pub renews: bool,
    /// How long the holder worked.
    pub work: Micros,
    /// What went wrong.
    pub trouble: Trouble,
}

/// What went wrong while the first client held the lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Trouble {
    /// The holder's process was paused.
    Pause,
    /// Nothing failed. The work may still have outlasted the TTL.
    None,
    /// The holder crashed.
    Crash,
    /// The holder could not reach the lock service.
    Cut,
    /// The network delayed the holder's write.
    LateWrite,
    /// The lock service's servers restarted.
    Restart,
    /// The clocks of those servers jumped forward.
    ClockJump,
}

impl Trouble {
    /// All, in the order of the form.
    pub const ALL: [Trouble; 7] = [
        Trouble::Pause,
        Trouble::None,
        Trouble::Crash,
        Trouble::Cut,
        Trouble::LateWrite,
        Trouble::Restart,
        Trouble::ClockJump,
    ];
}

impl Incident {
    /// The setup and its edits.
    ///
    /// # Errors
    /// Says why the system cannot run with these answers.
    pub fn build(&self, sandbox: &Lesson) -> Result<(Setup, Vec<String>), String> {
        let setup = self.setup();
        let edits = self.edits(sandbox, setup.variant(sandbox))?;
        Ok((setup, edits))
    }

    /// Whether both sets of answers give the same programs. The TTL and the trouble are edits.
    pub fn has_programs_of(&self, other: &Incident) -> bool {
        self.setup() == other.setup()
    }

    /// The TTL and the trouble as edits of a variant.
    ///
    /// # Errors
    /// Says why the variant cannot run with these answers.
    pub fn edits(&self, sandbox: &Lesson, variant: Option<Variant>) -> Result<Vec<String>, String> {
        let variant = variant.ok_or("the sandbox has no such system")?;
        let compile = |edits: &[String]| {
            run::compile(&sandbox.scenario_of(&variant), edits, &Registry::standard())
                .map_err(|errors| errors.into_iter().next().map(|e| e.message).unwrap_or_default())
        };
        let settings = compile(&[])?.settings;
        let ttl = settings
            .ttl_key()
            .filter(|key| ![Micros::ZERO, self.ttl].contains(&settings.duration(key)));
        let mut edits = Vec::from_iter(ttl.map(|key| format!("set {key} {}", self.ttl)));
        edits.extend(self.faults(&Run::of(compile(&edits)?)));
        Ok(edits)
    }

    fn setup(&self) -> Setup {
        let mut steps = self.job.steps();
        for step in steps.iter_mut().filter(|step| *step.piece == WORK) {
            step.span = Some(self.work);
        }
        if self.renews {
            let third = Micros::from_millis((self.ttl.0 / 3000).max(1));
            steps.insert(1, Step { piece: &HEARTBEAT, span: Some(third) });
        }
        let clients = vec![Client { start: Micros::ZERO, steps }];
        let mut setup = Setup { system: self.system.clone(), clients };
        setup.add_client();
        setup
    }

    /// The trouble as edits. `calm` is the run without it.
    fn faults(&self, calm: &Run) -> Vec<String> {
        let mut intervals = calm.judgement.intervals.iter();
        let held =
            intervals.find(|i| i.kind == IntervalKind::Belief).map_or(Micros::ZERO, |i| i.from);
        let at =
            Micros::from_millis(held.plus(INTO_WORK.min(Micros(self.work.0 / 2))).0.div_ceil(1000));
        let long = self.ttl.plus(PAST_TTL.max(Micros(self.ttl.0 / 2)));
        let names = calm.names();
        let servers: Vec<_> =
            names.of_kind(NodeKind::Service).map(|node| names.node(node).id.as_str()).collect();
        let on_each = |edit: &dyn Fn(&str) -> String| {
            servers.iter().map(|server| edit(server)).collect::<Vec<_>>()
        };
        match self.trouble {
            Trouble::None => Vec::new(),
            Trouble::Pause => vec![format!("pause client-a before write#1 for {long}")],
            Trouble::Crash => vec![format!("at {at} crash client-a")],
            Trouble::Cut => {
                vec![format!("at {at} cut {{client-a}}|{{{}}} for {long}", servers.join(" "))]
            }
            // Both jobs read once before they write.
            Trouble::LateWrite => vec![format!("delay client-a>resource#2 by {long}")],
            Trouble::Restart => [
                on_each(&|server| format!("at {at} crash {server}")),
                on_each(&|server| format!("at {} restart {server}", at.plus(DOWN))),
            ]
            .concat(),
            Trouble::ClockJump => on_each(&|server| format!("at {at} clock {server} +{long}")),
        }
    }
}
