//! A run, prepared for drawing any of its moments.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use lockscope_core::judge::{Finding, Testimony};
use lockscope_core::run::{Edit, Run};
use lockscope_core::sim::{Discard, EventId, ProcId, What, World};
use lockscope_core::systems::Locks;
use lockscope_diagram::Element;
use lockscope_narrate::account::{Account, Moment};
use lockscope_narrate::{Ledger, Tone};

use crate::caption::{Caption, Situation, restates_a_fault};
use crate::conclusion::{Conclusion, conclusion};
use crate::deed_target::DeedTarget;
use crate::hand::Act;
use crate::markup::{self, Options};
use crate::remarks::fault_words::{self, FaultWords};
use crate::remarks::{self, Remark};
use crate::scene::{Belief, Reading, Scene};
use crate::shapes;
use crate::status;
use crate::tempo::Tempo;
use crate::tiers::Tiers;
use crate::traffic::{self, Traffic};
use crate::waiting_cost::WaitingCost;

/// Up to this many events, simulating on is quicker than starting from a keyframe.
const NEAR: u32 = 256;

/// A run with what all its pictures share.
pub struct Cluster {
    run: Rc<Run>,
    tiers: Tiers,
    traffic: Vec<Traffic>,
    ledger: Ledger,
    cost: WaitingCost,
    outcomes: Vec<u32>,
    tempo: OnceCell<Tempo>,
    remarks: OnceCell<Vec<Remark>>,
    conclusion: OnceCell<Option<Conclusion>>,
    /// The last world, and the number of events that it was asked for. Playing steps it on in place.
    world: RefCell<Option<(u32, World<Locks>)>>,
    /// The last scene. It holds for every frame up to the next change.
    scene: RefCell<Option<(Moment, Rc<Scene>)>>,
}

impl std::fmt::Debug for Cluster {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Cluster")
    }
}

impl Cluster {
    /// Prepares a run.
    pub fn of(run: Rc<Run>) -> Cluster {
        let tiers = Tiers::of(&run);
        let is_outcome = |f: &&Finding| {
            f.is_failure()
                || matches!(f, Finding::StaleRejected { .. } | Finding::LegitRejected { .. })
        };
        let findings = run.judgement.findings.iter().filter(is_outcome);
        // One act can break several rules, and a rule's breach shows only when its section ends.
        let mut outcomes = Vec::new();
        for finding in findings {
            let follows =
                matches!(finding, Finding::InvariantBroken { .. }) && !outcomes.is_empty();
            if !follows && outcomes.last() != Some(&finding.event().0) {
                outcomes.push(finding.event().0);
            }
        }
        Cluster {
            traffic: traffic::classify(&run, &tiers),
            ledger: Ledger::of(&run),
            cost: WaitingCost::of(&run),
            tiers,
            outcomes,
            run,
            tempo: OnceCell::new(),
            remarks: OnceCell::new(),
            conclusion: OnceCell::new(),
            world: RefCell::new(None),
            scene: RefCell::new(None),
        }
    }

    /// The run.
    pub fn run(&self) -> &Rc<Run> {
        &self.run
    }

    /// A node's name in the picture.
    pub fn name(&self, node: ProcId) -> String {
        self.tiers.name(&self.run, node)
    }

    /// The picture of a moment: an HTML element that fills its parent.
    pub fn picture(&self, moment: Moment, options: &Options) -> Element {
        let painters = shapes::loaded().map(|shapes| &shapes.painters);
        markup::cluster(&self.run, &self.tiers, &self.scene(moment), moment.at, options, painters)
    }

    /// The author's steps with the clients on them, or else the algorithm's, or else the programs' lines.
    pub fn steps(&self, moment: Moment, options: &Options) -> Option<Element> {
        let steps = markup::steps(&self.run, &self.tiers, &self.scene(moment).clients, options);
        (!steps.children.is_empty()).then_some(steps)
    }

    /// What a call was for, if this event is one.
    pub fn explain(&self, call: EventId) -> Option<Caption> {
        let (title, text) = self.tiers.algorithm.explain(&self.run, call)?;
        Some(Caption { tone: Tone::Calm, title: remarks::capital(&title), text: text.into() })
    }

    /// What the main button of a client does at a moment, and its verb. `None` once it has ended.
    pub fn main_press(&self, moment: Moment, node: ProcId) -> Option<(Act, &'static str)> {
        let scene = self.scene(moment);
        let client =
            scene.clients.iter().find(|own| own.node == node && own.belief != Belief::Done)?;
        let press = markup::press(&self.run, node, &client.condition);
        Some((press.act, press.verb))
    }

    /// What a deed concerns that adds these edits. `on` is the id of the node that its author names.
    pub fn deed_target(&self, on: Option<&str>, added: &[&Edit]) -> Option<DeedTarget> {
        DeedTarget::of(&self.run, &self.tiers, on, added)
    }

    /// The class of a frame whose cluster has more rows than a phone's usual picture has room for.
    pub fn height_class(&self) -> Option<&'static str> {
        let has_many_cards = !self.tiers.is_crowd && self.tiers.rows[self.tiers.clients].len() > 3;
        has_many_cards.then_some(if self.tiers.group.is_empty() { "is-high" } else { "is-higher" })
    }

    /// How things stand at a moment.
    pub fn scene(&self, moment: Moment) -> Rc<Scene> {
        let (moment, mut kept) = (moment.last_change(&self.run), self.scene.borrow_mut());
        if let Some((_, scene)) = kept.as_ref().filter(|(since, _)| *since == moment) {
            return scene.clone();
        }
        let Cluster { run, tiers, traffic, ledger, .. } = self;

        let mut cursor = self.world.borrow_mut();
        let world = self.seek(&mut cursor, self.settled(moment));
        let readers = shapes::loaded().map(|shapes| &shapes.readers);
        let scene = Rc::new(
            Reading::new(run, tiers, traffic, ledger, world, moment, readers).scene(&self.cost),
        );
        *kept = Some((moment, scene.clone()));
        scene
    }

    /// The number of events whose world a moment shows. A world exists only between whole steps of
    /// a node. If the step still has a decision to make, the world before it gives nothing away.
    fn settled(&self, moment: Moment) -> u32 {
        let (past, ahead) = self.run.record.events.split_at(moment.count());
        let Some(last) = past.last() else { return 0 };
        // The world before a restart would show the node as off. That before a client's step would
        // keep its card on a line that the editor's mark has left.
        let is_client = self.tiers.row(last.node) == Some(self.tiers.clients);
        if is_client || matches!(last.what, What::Restart) {
            return past.len() as u32;
        }
        let step = (last.node, last.at);
        let mut rest = ahead.iter().take_while(|event| (event.node, event.at) == step);
        let decides = rest.any(|event| {
            use Testimony::{Accept, Free, Grant};
            matches!(event.note(), Some(Grant { .. } | Free(..) | Accept(..)))
        });
        let begun = past.iter().rev().take_while(|event| (event.node, event.at) == step).count();
        (past.len() - if decides { begun } else { 0 }) as u32
    }

    fn seek<'w>(
        &self,
        cursor: &'w mut Option<(u32, World<Locks>)>,
        events: u32,
    ) -> &'w World<Locks> {
        cursor.take_if(|(reached, _)| !(*reached..*reached + NEAR).contains(&events));
        let (reached, world) = cursor.get_or_insert_with(|| match events.checked_sub(1) {
            Some(last) => (events, self.run.world_at(EventId(last))),
            None => (0, self.run.compiled.world()),
        });
        while world.events() < events && world.step(&mut Discard) {}
        *reached = events;
        world
    }

    /// How fast the run's time passes on screen.
    pub fn tempo(&self) -> &Tempo {
        self.tempo.get_or_init(|| Tempo::of(&self.run, &self.traffic, self.tiers.is_crowd))
    }

    /// The whole run in words, in the order of its events.
    pub fn remarks(&self) -> &[Remark] {
        self.remarks.get_or_init(|| remarks::tell(&self.run, &self.tiers, &self.ledger))
    }

    /// What has come of the last fault, unless that is one of the [`Cluster::outcomes`].
    pub fn conclusion(&self) -> Option<&Conclusion> {
        self.conclusion
            .get_or_init(|| conclusion(&self.run, self.remarks(), &self.outcomes))
            .as_ref()
    }

    /// The caption at a moment: the outcome of the last fault, and who holds the lock.
    pub fn caption(&self, moment: Moment) -> Caption {
        let is_fault = |remark: &&Remark| {
            Some(remark.event) <= moment.event && restates_a_fault(&self.run, remark)
        };
        let since = self.remarks().iter().rfind(is_fault).map_or(0, |remark| remark.event);
        self.situation(moment, since).caption()
    }

    /// The parts of the caption at a moment. Remarks before the event `since` are ignored.
    pub fn situation(&self, moment: Moment, since: u32) -> Situation {
        Situation::of(&Account::at(&self.run, moment), self.remarks(), since)
    }

    /// Describes the fault of the edit with this index. `None` unless a button can cause that kind
    /// of fault.
    pub fn fault_words(&self, edit: usize) -> Option<FaultWords> {
        fault_words::of_edit(&self.run, &self.tiers, edit)
    }

    /// The status line shown under a lesson's pictures until the run has a verdict. It may be
    /// empty.
    pub fn status(&self, moment: Moment) -> String {
        // A client that only thinks it has the lock matters more than the cost of waiting.
        if self.tiers.is_crowd
            && Account::at(&self.run, moment).stale().next().is_none()
            && let Some(cost) = self.cost.summary(moment)
        {
            return cost;
        }
        let Some(holders) = status::of_locks(&self.run, moment) else { return String::new() };
        let waiter = self
            .tiers
            .session_noun
            .and_then(|_| status::only_waiter(&self.run, &self.scene(moment)));
        holders + &waiter.unwrap_or_default()
    }

    /// Words in which each client's letter has its hue.
    pub fn with_hues(&self, words: &str) -> Vec<Element> {
        markup::with_hues(&self.run, words)
    }

    /// The events of harm and of rejections by a check, in order.
    pub fn outcomes(&self) -> &[u32] {
        &self.outcomes
    }
}
