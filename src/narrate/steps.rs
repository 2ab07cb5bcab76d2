//! The steps of a run's algorithm: which one a client is in, and what a call is for.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, ProcId};
use lockscope_core::systems::{Activity, Step};

use super::account::{Account, Moment, Progress};
use super::short_names::name_in_sentence;
use super::values::cell_label;

/// The steps that a run's clients follow. There may be none.
#[derive(Debug)]
pub struct Algorithm {
    /// The steps, in their order.
    pub steps: Vec<Step>,
}

impl Algorithm {
    /// A program that a learner has typed, or that calls the service by hand, has its own lines
    /// in place of steps.
    pub fn of(run: &Run) -> Algorithm {
        let compiled = &run.compiled;
        let has = |verb| run.names().verbs.iter().flatten().any(|task| task.contains(&verb));
        let system =
            run.system().filter(|_| (has("acquire") || has("enter")) && !compiled.scenario.typed);
        let mut steps = system.map_or_else(Vec::new, |system| system.steps(&compiled.settings));
        steps.retain(|step| match step.activity {
            Activity::List => has("acquire") || has("list"),
            Activity::Watch => has("acquire") || has("watch"),
            Activity::ListAgain => has("acquire") || has("watch") && !skips_second_list(run),
            Activity::Read => has("read"),
            Activity::Work => has("work"),
            Activity::Write => has("write") || has("insert"),
            Activity::Release => has("release"),
            _ => true,
        });
        Algorithm { steps }
    }

    /// The index of the step that a client is in.
    pub fn step_of(&self, account: &Account, client: ProcId) -> Option<usize> {
        let node = account.node(client);
        let activity = match node.activity? {
            // The `Work` step means working on data that was read. Before any read, show `Hold`.
            Activity::Work if node.progress == Progress::Nothing => Activity::Hold,
            activity => activity,
        };
        let instead: &[Activity] = match activity {
            Activity::Read | Activity::Work | Activity::Write => &[Activity::Hold],
            // A holder has left `acquire`, so it stands at the first step that follows.
            Activity::Hold => &[Activity::Read, Activity::Work, Activity::Write, Activity::Ask],
            Activity::ListAgain => &[Activity::List],
            _ => &[],
        };
        self.index(activity).or_else(|| instead.iter().find_map(|other| self.index(*other)))
    }

    /// The index of the step with this activity.
    pub fn index(&self, activity: Activity) -> Option<usize> {
        self.steps.iter().position(|step| step.activity == activity)
    }

    /// What a client has done in an event, and what for. `None` if the event is no call.
    /// A step shows a call with its reply, so the purpose must hold after that reply too.
    pub fn explain(&self, run: &Run, id: EventId) -> Option<(String, &'static str)> {
        let event = run.record.event(id);
        let (note, lock) = (event.note()?, run.names().wording.lock);
        let who = name_in_sentence(run, note.client().unwrap_or(event.node));
        let account = Account::at(run, Moment::of_event(run, id.0));
        let activity = account.node(event.node).activity;
        // Omit the step's purpose if the client is cut off from every server, since the call cannot
        // achieve it.
        let mut servers = run.names().of_kind(NodeKind::Service).peekable();
        let is_cut_off =
            servers.peek().is_some() && servers.all(|server| account.is_apart(event.node, server));
        let purpose = |activity| {
            let index = self.index(activity).filter(|_| !is_cut_off);
            index.map_or("", |index| self.steps[index].purpose)
        };
        let own = activity.map_or("", purpose);
        let (did, why) = match (note, activity) {
            (Testimony::Read(op), _) => (
                format!("asked for the value of {}", cell_label(run, op.cell)),
                "It will decide by that value, however old it gets.",
            ),
            (Testimony::Write(..), _) => {
                ("sent its write".into(), "The storage alone decides whether a write counts.")
            }
            (Testimony::Wake(..), _) => (
                "was notified".into(),
                "The notification is not the lock. It only says that something has changed.",
            ),
            (Testimony::Count(..), _) => ("counted the answers".into(), purpose(Activity::Hold)),
            (Testimony::Ask { ask: Ask::Renew, .. }, _) => (
                format!("asked to renew the {lock}"),
                "Each successful renewal starts the TTL again.",
            ),
            (Testimony::Ask { ask: Ask::Token | Ask::Holder | Ask::Find, .. }, _) => return None,
            (Testimony::Ask { .. }, Some(Activity::Ask)) => (format!("asked for the {lock}"), own),
            (Testimony::Ask { .. }, Some(Activity::List)) => ("listed the queue".into(), own),
            (Testimony::Ask { .. }, Some(Activity::ListAgain)) => {
                ("listed the queue again".into(), own)
            }
            (Testimony::Ask { .. }, Some(Activity::Watch)) => ("asked for a watch".into(), own),
            (Testimony::Ask { .. }, Some(Activity::Retry)) => ("cleaned up".into(), own),
            (Testimony::Ask { .. }, Some(Activity::Release)) => ("sent its release".into(), own),
            _ => return None,
        };
        Some((format!("{who} {did}."), why))
    }
}

/// Whether a program goes on to the data straight from its watch.
fn skips_second_list(run: &Run) -> bool {
    let mut account = Account::at(run, Moment::default());
    let mut accesses = (0..).zip(&run.record.events).filter(|(_, event)| {
        matches!(event.note(), Some(Testimony::Read(_) | Testimony::Write(..)))
    });
    accesses.any(|(id, event)| {
        account.advance(Moment::of_event(run, id - 1));
        account.node(event.node).activity == Some(Activity::Watch)
    })
}
