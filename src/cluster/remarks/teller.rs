//! What the remarks remember of each client. The file of each subject adds its own methods.

use lockscope_core::judge::{Ask, Finding, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::run::event::grantee;
use lockscope_core::sim::{Event, EventId, ProcId, What};
use lockscope_narrate::account::{Account, Moment, Severity};
use lockscope_narrate::{Ledger, Tone, name_in_sentence};

use super::words::capital;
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
    /// It tells of harm or a rejection, so nothing else competes with it.
    pub is_outcome: bool,
    /// It is easy to miss, and no harm follows yet.
    pub is_surprise: bool,
    /// It also happens in a run without faults.
    pub is_routine: bool,
    /// Its title begins with its time.
    pub has_time: bool,
}

/// What earlier remarks have told of a client. How things stand is in the account.
#[derive(Clone, Copy, Default)]
pub(super) struct Told {
    /// It has been paused since it asked for its lock, which may be granted during that pause.
    pub was_paused: bool,
    /// Its library has reported the loss of the lock, and its program goes on.
    pub ignores_loss: bool,
    /// A remark has called its lock suspended, and none has told how that ended.
    pub is_suspended: bool,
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
    pub account: Account<'r>,
    clients: Vec<Told>,
}

impl<'r> Teller<'r> {
    pub fn new(run: &'r Run, tiers: &'r Tiers, ledger: &'r Ledger) -> Teller<'r> {
        let clients = vec![Told::default(); run.names().nodes.len()];
        let (remarks, account) = (Vec::new(), Account::at(run, Moment::default()));
        Teller { run, tiers, ledger, remarks, id: EventId(0), findings: &[], account, clients }
    }

    /// Brings the memory up to this event.
    pub fn hear(&mut self, id: EventId, event: &Event<Testimony>) {
        let findings = &self.run.judgement.findings;
        let [from, to] = [id.0, id.0 + 1].map(|n| findings.partition_point(|f| f.event().0 < n));
        (self.id, self.findings) = (id, &findings[from..to]);
        // Most events only move a message, and no remark on those asks how things stand.
        if event.note().is_some() || event.message().is_none() {
            self.account.advance(Moment::of_event(self.run, id.0));
        }
        let client = &mut self.clients[usize::from(event.node.0)];
        match (&event.what, event.note()) {
            (_, Some(Testimony::Believe(..))) => {
                (client.ignores_loss, client.watched) = (false, None)
            }
            (_, Some(Testimony::Ask { ask: Ask::Acquire, .. })) => {
                (client.was_paused, client.watched) = (false, None)
            }
            (What::Halt(..), _) => client.was_paused = true,
            (What::Crash(_), _) => *client = Told::default(),
            _ => {}
        }
    }

    pub fn client(&mut self, node: ProcId) -> &mut Told {
        &mut self.clients[usize::from(node.0)]
    }

    pub fn is_client(&self, node: ProcId) -> bool {
        self.tiers.row(node) == Some(self.tiers.clients)
    }

    /// Another client that only thinks it holds a lock.
    pub fn stale_other(&self, node: ProcId) -> Option<ProcId> {
        self.account.stale().map(|hold| hold.client).find(|other| *other != node)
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

    /// Adds a remark on the current event, and returns it for further changes.
    pub fn say(&mut self, tone: Tone, title: String, text: String) -> &mut Remark {
        self.remarks.push_mut(Remark {
            event: self.id.0,
            tone,
            title: capital(&title),
            text: capital(&text),
            advice: String::new(),
            is_outcome: false,
            is_surprise: false,
            is_routine: false,
            has_time: false,
        })
    }

    /// Tells what the event has done to the data, in the colour that it has everywhere.
    pub fn outcome(&mut self, title: String, text: String) {
        let severity = Severity::of_event(self.run, self.ledger, self.id);
        self.say(severity.tone(), title, text).is_outcome = true;
    }

    pub fn surprise(&mut self, title: String, text: String) {
        self.say(Tone::Near, title, text).is_surprise = true;
    }

    pub fn mention(&mut self, title: String) {
        self.say(Tone::Calm, title, String::new()).is_routine = true;
    }
}
