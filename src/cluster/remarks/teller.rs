//! What the remarks remember of each client. The file of each subject adds its own methods.

use lockscope_core::judge::{Ask, Finding, Grant, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, ProcId, Set, What};
use lockscope_diagram::Ledger;
use lockscope_narrate::{Tone, with_article};

use crate::tiers::{Tiers, short_name};

/// Something that has happened, in words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Remark {
    /// The event.
    pub event: u32,
    /// How much it matters.
    pub tone: Tone,
    /// What has happened, as one short sentence.
    pub title: String,
    /// What follows from it, or why it does no harm. It may be empty.
    pub text: String,
    /// It also happens in a run without faults.
    pub is_routine: bool,
}

/// How far a client has come with its update.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum Progress {
    #[default]
    Nothing,
    HasRead,
    HasWritten,
}

#[derive(Clone, Copy, Default)]
pub(super) struct ClientState {
    /// The grant that the client acts under.
    pub belief: Option<Grant>,
    /// Its newest grant, which it may not have heard of.
    pub granted: Option<Grant>,
    pub progress: Progress,
    pub is_paused: bool,
    /// Its library has reported the loss of the lock, and its program goes on.
    pub ignores_loss: bool,
    /// Its last operation was rejected.
    pub was_rejected: bool,
}

pub(super) struct Teller<'r> {
    pub run: &'r Run,
    pub tiers: &'r Tiers,
    pub ledger: &'r Ledger,
    pub remarks: Vec<Remark>,
    /// The event that is being told, and its findings.
    pub id: EventId,
    pub findings: &'r [Finding],
    pub truths: Set<Grant>,
    pub down: Set<ProcId>,
    clients: Vec<ClientState>,
}

impl<'r> Teller<'r> {
    pub fn new(run: &'r Run, tiers: &'r Tiers, ledger: &'r Ledger) -> Teller<'r> {
        let clients = vec![ClientState::default(); run.names().nodes.len()];
        let (remarks, truths, down) = Default::default();
        Teller { run, tiers, ledger, remarks, id: EventId(0), findings: &[], truths, down, clients }
    }

    /// Brings the memory up to this event.
    pub fn hear(&mut self, id: EventId, event: &Event<Testimony>) {
        let findings = &self.run.judgement.findings;
        let [from, to] = [id.0, id.0 + 1].map(|n| findings.partition_point(|f| f.event().0 < n));
        (self.id, self.findings) = (id, &findings[from..to]);
        let client = &mut self.clients[usize::from(event.node.0)];
        match (&event.what, event.note()) {
            (_, Some(Testimony::Grant { client, .. })) => {
                self.truths.insert(Grant(id));
                self.client(*client).granted = Some(Grant(id));
            }
            (_, Some(Testimony::Free(grant, _))) => _ = self.truths.remove(grant),
            (_, Some(Testimony::Believe(_, grant, _))) => {
                (client.belief, client.progress) = (Some(*grant), Progress::Nothing);
                client.ignores_loss = false;
            }
            (_, Some(Testimony::Doubt(..))) => client.belief = None,
            (_, Some(Testimony::Ask { ask: Ask::Acquire, .. })) => {
                client.progress = Progress::Nothing
            }
            (_, Some(Testimony::Read(_))) => client.progress = Progress::HasRead,
            (_, Some(Testimony::Write(_, write))) if !write.more => {
                client.progress = Progress::HasWritten
            }
            (What::Halt(..), _) => client.is_paused = true,
            (What::Resume | What::Crash(_), _) => client.is_paused = false,
            _ => {}
        }
    }

    pub fn client(&mut self, node: ProcId) -> &mut ClientState {
        &mut self.clients[usize::from(node.0)]
    }

    pub fn is_client(&self, node: ProcId) -> bool {
        self.tiers.row(node) == Some(self.tiers.clients)
    }

    /// Whether a client thinks it holds a lock, and does not.
    pub fn is_stale(&self, client: &ClientState) -> bool {
        client.belief.is_some_and(|grant| !self.truths.contains(&grant))
    }

    /// Another client that is stale.
    pub fn stale_other(&self, node: ProcId) -> Option<(ProcId, ClientState)> {
        let mut all = (0..).map(ProcId).zip(self.clients.iter().copied());
        all.find(|(other, state)| *other != node && self.is_stale(state))
    }

    /// A node's name within a sentence: `A`, `the storage`, `Client 7`.
    pub fn name(&self, node: ProcId) -> String {
        let short = short_name(self.run, node);
        if short.len() == 1 { short } else { with_article(&self.run.names().node(node).label) }
    }

    pub fn noun(&self) -> &'static str {
        self.run.names().wording.lock
    }

    pub fn say(&mut self, tone: Tone, title: String, text: String) {
        let (title, text) = (capital(&title), capital(&text));
        self.remarks.push(Remark { event: self.id.0, tone, title, text, is_routine: false });
    }

    pub fn mention(&mut self, title: String) {
        let (event, tone, title, text) = (self.id.0, Tone::Calm, capital(&title), String::new());
        self.remarks.push(Remark { event, tone, title, text, is_routine: true });
    }
}

/// Words that begin a sentence. Only an article changes, because a name keeps its spelling.
fn capital(words: &str) -> String {
    words.strip_prefix("the ").map_or_else(|| words.into(), |rest| format!("The {rest}"))
}
