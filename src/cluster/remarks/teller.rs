//! What the remarks remember of each client. The file of each subject adds its own methods.

use lockscope_core::judge::{Ask, Finding, Grant, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::run::event::grantee;
use lockscope_core::sim::{Event, EventId, ProcId, Set, What};
use lockscope_narrate::Ledger;
use lockscope_narrate::Tone;

use super::words::{capital, name_in_sentence};
use crate::tiers::Tiers;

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
    /// What a lesson suggests to try next. It may be empty.
    pub advice: String,
    /// It is easy to miss, and no harm follows yet.
    pub is_surprise: bool,
    /// It also happens in a run without faults.
    pub is_routine: bool,
}

/// How far a client has come with its update.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum Progress {
    #[default]
    Nothing,
    HasRead,
    /// It has sent a write, and its program may have another.
    MayWriteMore,
    HasWritten,
}

#[derive(Clone, Copy, Default)]
pub(super) struct ClientState {
    /// The grant that the client acts under.
    pub belief: Option<Grant>,
    /// The grant that it holds, which it may not have heard of.
    pub granted: Option<Grant>,
    pub progress: Progress,
    pub is_paused: bool,
    /// It has been paused since it got its lock.
    pub was_paused: bool,
    /// Its library has reported the loss of the lock, and its program goes on.
    pub ignores_loss: bool,
    /// The owner of the entry that it has watched last while it waits.
    pub watched: Option<ProcId>,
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
            (_, Some(Testimony::Free(grant, _))) => {
                self.truths.remove(grant);
                let owner = self.clients.iter_mut().find(|own| own.granted == Some(*grant));
                owner.into_iter().for_each(|owner| owner.granted = None);
            }
            (_, Some(Testimony::Believe(_, grant, _))) => {
                (client.belief, client.progress) = (Some(*grant), Progress::Nothing);
                (client.ignores_loss, client.was_paused, client.watched) = (false, false, None);
            }
            (_, Some(Testimony::Doubt(..))) => client.belief = None,
            (_, Some(Testimony::Ask { ask: Ask::Acquire, .. })) => {
                (client.progress, client.watched) = (Progress::Nothing, None);
            }
            (_, Some(Testimony::Read(_))) => client.progress = Progress::HasRead,
            (_, Some(Testimony::Write(_, write))) => {
                client.progress =
                    if write.more { Progress::MayWriteMore } else { Progress::HasWritten }
            }
            (What::Halt(..), _) => (client.is_paused, client.was_paused) = (true, true),
            (What::Resume, _) => client.is_paused = false,
            (What::Crash(_), _) => *client = ClientState::default(),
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

    /// The client whose lock or key this restart of a server has wiped out.
    pub fn forgotten_by(&self, server: ProcId) -> Option<ProcId> {
        let (record, restart) = (&self.run.record, self.run.record.event(self.id));
        let (past, ahead) = record.events.split_at(self.id.0 as usize);
        let step = ahead.iter().take_while(|event| event.at == restart.at).count();
        let own = |event: &&Event<Testimony>| event.node == server;
        let crash = past.iter().rposition(|e| own(&e) && matches!(e.what, What::Crash(_)))?;
        let mut since = record.events[crash..past.len() + step].iter().filter(own);
        since.find_map(|event| match event.note()? {
            Testimony::Free(grant, TruthEnd::Forgotten) if !self.is_independent() => {
                grantee(record, *grant)
            }
            Testimony::Keep { ended: Some(TruthEnd::Forgotten), .. } => {
                let mut earlier = past[..crash].iter().rev().filter(own).filter_map(Event::note);
                earlier.find(|note| matches!(note, Testimony::Keep { .. }))?.client()
            }
            _ => None,
        })
    }

    pub fn is_independent(&self) -> bool {
        self.run.names().deployment.is_independent()
    }

    pub fn name(&self, node: ProcId) -> String {
        name_in_sentence(self.run, node)
    }

    pub fn noun(&self) -> &'static str {
        self.run.names().wording.lock
    }

    pub fn say(&mut self, tone: Tone, title: String, text: String) {
        let (event, title, text, advice) =
            (self.id.0, capital(&title), capital(&text), String::new());
        self.remarks.push(Remark {
            event,
            tone,
            title,
            text,
            advice,
            is_surprise: false,
            is_routine: false,
        });
    }

    /// Adds advice to the last remark.
    pub fn advise(&mut self, advice: String) {
        if let Some(last) =
            self.remarks.last_mut().filter(|_| self.run.judgement.metrics.attempts > 0)
        {
            last.advice = advice;
        }
    }

    pub fn surprise(&mut self, title: String, text: String) {
        self.say(Tone::Near, title, text);
        if let Some(last) = self.remarks.last_mut() {
            last.is_surprise = true;
        }
    }

    pub fn mention(&mut self, title: String) {
        self.say(Tone::Calm, title, String::new());
        if let Some(last) = self.remarks.last_mut() {
            last.is_routine = true;
        }
    }
}
