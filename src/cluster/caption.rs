//! The words for one moment: what has come of the last fault, and who holds the lock.
//!
//! A remark's words hold until the next remark. Whatever can change without one, such as who has
//! the lock, is read from the account here.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, What};
use lockscope_narrate::account::{Account, Leadership, Tenure};
use lockscope_narrate::{self as narrate, Tone, name_in_sentence};

use crate::remarks::{Remark, capital, listed};

/// After this many further grants, a remark is out of date.
const GRANTS_UNTIL_OLD: usize = 2;
/// After one further grant, it is out of date once it is this long ago.
const TIME_UNTIL_OLD: Micros = Micros::from_secs(5);

/// What has happened, and how things stand.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    /// How much it matters.
    pub tone: Tone,
    /// One short sentence.
    pub title: String,
    /// A few more sentences, or none.
    pub text: String,
}

impl Caption {
    pub(crate) fn of(remark: &Remark) -> Caption {
        Caption { tone: remark.tone, title: remark.title.clone(), text: remark.text.clone() }
    }

    /// The caption with one more sentence, which may be empty.
    #[must_use]
    pub fn and(self, sentence: &str) -> Caption {
        if self.title.is_empty() {
            return Caption { title: sentence.into(), ..self };
        }
        Caption { text: format!("{} {sentence}", self.text).trim().into(), ..self }
    }
}

/// The parts from which a page puts its caption together.
#[derive(Clone, Debug)]
pub struct Situation {
    /// What has come of the last fault: a loss or rejection, servers that cannot decide, or else
    /// the latest consequence.
    pub outcome: Option<Caption>,
    /// The remark on that fault itself, unless it is out of date. It is `None` after any other action.
    pub fault: Option<Caption>,
    /// Who holds the lock. It is empty in a run without locks.
    pub holders: String,
    /// The lock is about to change hands, so `holders` will not last long enough to be read.
    pub is_handover: bool,
    /// A client acts on a lock that it has lost.
    pub has_stale_holder: bool,
}

impl Situation {
    /// The situation at the account's moment. Only remarks from the event `since` on count.
    pub(crate) fn of(account: &Account, remarks: &[Remark], since: u32) -> Situation {
        let (run, now) = (account.run(), account.moment());
        let is_recent = |remark: &&Remark| since <= remark.event && Some(remark.event) <= now.event;
        let recent = Vec::from_iter(remarks.iter().filter(is_recent).filter(|r| !r.is_routine));
        let current = || recent.iter().copied().rev().take_while(|r| !is_old(account, r.event));
        let consequence = current().find(|remark| !restates_a_fault(run, remark));
        let outage = || outage(account).filter(|_| may_cause_outage(run, since));
        let outcome = damage(account, &recent).or_else(outage).or(consequence.map(Caption::of));
        // Several faults may share an instant, and the learner's last one need not be the last event.
        let mut faults = current().filter(|remark| restates_a_fault(run, remark));
        let fault = faults.find(|remark| since == 0 || remark.event == since).map(|remark| {
            let is_on_server = is_server(run, remark.event) && remark.text.is_empty();
            let servers = is_on_server.then(|| state_of_servers(account)).flatten();
            Caption::of(remark).and(&servers.unwrap_or_default())
        });
        let has_stale_holder = account.stale().next().is_some();
        let is_held = account.held().any(|hold| hold.tenure == Tenure::Holding);
        let is_granted = account.held().any(|hold| hold.tenure == Tenure::GrantUnderWay);
        let holders = match now.event.map(|last| narrate::holders(run, EventId(last), now.at)) {
            _ if !is_held && !is_granted && !has_stale_holder && !can_grant(account) => {
                format!("Nobody can get the {}.", run.names().wording.lock)
            }
            Some(holders) if !holders.is_empty() => holders,
            _ if run.judgement.metrics.attempts == 0 => String::new(),
            _ => format!("Nobody has the {}.", run.names().wording.lock),
        };
        let is_handover = !is_held && !has_stale_holder && can_grant(account);
        Situation { outcome, fault, holders, is_handover, has_stale_holder }
    }

    /// The caption for a page that does not know who has caused the faults.
    pub(crate) fn caption(self) -> Caption {
        let tone = if self.has_stale_holder { Tone::Near } else { Tone::Calm };
        let blank = Caption { tone, title: String::new(), text: String::new() };
        self.outcome.or(self.fault).unwrap_or(blank).and(&self.holders)
    }
}

/// Whether a remark tells a fault or its end, and not what follows from it.
pub(crate) fn restates_a_fault(run: &Run, remark: &Remark) -> bool {
    let event = EventId(remark.event);
    let is_fault =
        run.record.event(event).note().is_none() || run.edit_events.contains(&Some(event));
    !remark.is_outcome && is_fault
}

fn is_server(run: &Run, event: u32) -> bool {
    run.names().node(run.record.event(EventId(event)).node).kind == NodeKind::Service
}

/// Whether an outage of the servers can be the outcome of the fault at this event. After any other
/// fault, it is old news.
fn may_cause_outage(run: &Run, event: u32) -> bool {
    let Some(fault) = run.record.events.get(event as usize) else { return false };
    let serves = |node| run.names().node(node).kind == NodeKind::Service;
    let mut links = run.record.events[event as usize..].iter().map_while(|link| match link.what {
        What::Cut(other) | What::Heal(other) if link.at == fault.at => Some([link.node, other]),
        _ => None,
    });
    event == 0 || serves(fault.node) || links.any(|ends| ends.into_iter().any(serves))
}

fn is_old(account: &Account, event: u32) -> bool {
    let since = &account.run().record.events[event as usize..account.moment().count()];
    let grants = since[1..].iter().filter(|e| matches!(e.note(), Some(Testimony::Believe(..))));
    let is_long_ago = account.moment().at.since(since[0].at) >= TIME_UNTIL_OLD;
    grants.count() >= if is_long_ago { 1 } else { GRANTS_UNTIL_OLD }
}

/// The latest loss or rejection among these remarks. It stays in the caption, but once the run has
/// moved on, it loses its colour and its explanation.
fn damage(account: &Account, remarks: &[&Remark]) -> Option<Caption> {
    let is_rejection = |remark: &Remark| {
        let note = account.run().record.event(EventId(remark.event)).note();
        matches!(note, Some(Testimony::Reject(..)))
    };
    let mut outcomes = remarks.iter().copied().rev().filter(|remark| remark.is_outcome);
    let latest = outcomes.clone().next()?;
    let rejection = outcomes.clone().find(|remark| is_rejection(remark));
    let loss = outcomes.find(|remark| remark.tone == Tone::Harm && !is_rejection(remark));
    let in_the_past = |remark: &Remark| remark.title.replace(" is rejected", " was rejected");
    let earlier = [rejection, loss].into_iter().flatten().filter(|remark| *remark != latest);
    let earlier = Vec::from_iter(earlier.map(in_the_past)).join(" ");
    Some(if !earlier.is_empty() && latest.tone == Tone::Harm {
        Caption { text: earlier, ..Caption::of(latest) }
    } else if !earlier.is_empty() {
        let text = in_the_past(latest);
        Caption { tone: Tone::Calm, title: earlier, text }
    } else if is_old(account, latest.event) {
        Caption { tone: Tone::Calm, title: in_the_past(latest), text: String::new() }
    } else {
        Caption::of(latest)
    })
}

/// Whether enough of the lock service is up to give the lock to anybody.
fn can_grant(account: &Account) -> bool {
    let mut servers = account.run().names().of_kind(NodeKind::Service).peekable();
    let is_up = servers.peek().is_none() || servers.any(|server| !account.node(server).is_down());
    is_up && account.quorum().is_none_or(|quorum| quorum.is_up())
}

/// What keeps the servers from deciding.
fn outage(account: &Account) -> Option<Caption> {
    let quorum = account.quorum()?;
    let name = |client| name_in_sentence(account.run(), client);
    let no_leader = || "The servers have no working leader.".to_owned();
    let (title, text) = match quorum.leadership {
        _ if quorum.up == 0 => ("All lock servers are down.".into(), ""),
        _ if !quorum.is_up() => (format!("{}, which is no quorum.", count_up(account)?), ""),
        _ if quorum.served.is_empty() && !quorum.cut_off.is_empty() => {
            ("No client can reach a quorum.".into(), "")
        }
        // An election is too short for a title of its own.
        Leadership::Silent => (no_leader(), "They will elect a new one after a timeout."),
        Leadership::Electing => (no_leader(), "They are electing one."),
        Leadership::Settled if quorum.cut_off.is_empty() || account.stale().next().is_some() => {
            return None;
        }
        Leadership::Settled => {
            let clients = Vec::from_iter(quorum.cut_off.iter().copied().map(name));
            (format!("{} cannot reach a quorum.", listed(&clients)), "")
        }
    };
    Some(Caption { tone: Tone::Calm, title: capital(&title), text: text.into() })
}

/// Names a server in its restart delay, or says that those which are up can still decide.
fn state_of_servers(account: &Account) -> Option<String> {
    let mut servers = account.run().names().of_kind(NodeKind::Service);
    if let Some(silent) = servers.find(|server| account.silent_until(*server).is_some()) {
        return Some(format!("{} answers nobody yet.", name_in_sentence(account.run(), silent)));
    }
    let quorum = account.quorum()?;
    // Behind a partition, the number of servers that are up says nothing about a quorum.
    if quorum.up == quorum.servers || account.has_cuts() || outage(account).is_some() {
        return None;
    }
    Some(format!("{}, so clients can still reach a quorum.", count_up(account)?))
}

fn count_up(account: &Account) -> Option<String> {
    let quorum = account.quorum()?;
    let is = if quorum.up == 1 { "is" } else { "are" };
    Some(format!("{} of {} servers {is} up", quorum.up, quorum.servers))
}
