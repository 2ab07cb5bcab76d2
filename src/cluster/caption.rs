//! The caption for one moment: the outcome of the last fault, and who holds the lock.
//!
//! A remark belongs to one grant, pause or write, and goes when a newer one replaces that. Whatever
//! can change without a remark, such as who has the lock, is read from the account here.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{Event, EventId, Micros, What};
use lockscope_narrate::account::{Account, Leadership, Moment, Quorum, Tenure};
use lockscope_narrate::{self as narrate, Tone, name_in_sentence};

use crate::remarks::{Remark, capital, listed};

/// After this many further grants, a remark is out of date.
const GRANTS_UNTIL_OLD: usize = 2;
/// A remark this old is already out of date after one further grant.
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

    /// Appends a sentence, which may be empty. If the caption has no title, it becomes the title.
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
    /// The outcome of the last fault. In order of priority: a loss or rejection, a surprise in this
    /// instant, an outage of the lock servers, or the latest remark on a consequence.
    pub outcome: Option<Caption>,
    /// The outcome is one that the TTL or the storage's check can change.
    pub depends_on_settings: bool,
    /// The remark that describes the fault itself. `None` if that remark is out of date, or if the
    /// last action was not a fault.
    pub fault: Option<Caption>,
    /// A sentence that says who holds the lock. Empty in a run without locks.
    pub holders: String,
    /// The lock is about to change hands, so `holders` will not last long enough to be read.
    pub is_handover: bool,
    /// A client acts on a lock that it has lost.
    pub has_stale_holder: bool,
}

impl Situation {
    /// The situation at the account's moment. Remarks before the event `since` are ignored.
    pub(crate) fn of(account: &Account, remarks: &[Remark], since: u32) -> Situation {
        let (run, now) = (account.run(), account.moment());
        let is_recent = |remark: &&Remark| since <= remark.event && Some(remark.event) <= now.event;
        let recent = Vec::from_iter(remarks.iter().filter(is_recent).filter(|r| !r.is_routine));
        let current = || recent.iter().copied().rev().take_while(|r| !is_old(account, r.event));
        let consequence = current().find(|remark| !restates_a_fault(run, remark));
        let outage = || outage(account).filter(|outage| has_caused(run, since, outage));
        // Time stops at a surprise, so a lasting outage must not take its place then.
        let is_now = |remark: &&Remark| run.record.event(EventId(remark.event)).at == now.at;
        let surprise = consequence.filter(|remark| remark.is_surprise).filter(is_now);
        let damage = damage(account, &recent);
        let outage = (damage.is_none() && surprise.is_none()).then(outage).flatten();
        let depends_on_settings = damage.is_some()
            || outage.is_none() && consequence.is_some_and(|remark| is_end_or_write(run, remark));
        let outcome = damage.or(outage).or(consequence.map(Caption::of));
        // Several faults may happen at the same time, so find the learner's last one by its event
        // instead of taking the latest.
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
        Situation { outcome, depends_on_settings, fault, holders, is_handover, has_stale_holder }
    }

    /// The default caption: the outcome, or else the fault, followed by who holds the lock. It does
    /// not say who caused the fault.
    pub(crate) fn caption(self) -> Caption {
        let tone = if self.has_stale_holder { Tone::Near } else { Tone::Calm };
        let blank = Caption { tone, title: String::new(), text: String::new() };
        self.outcome.or(self.fault).unwrap_or(blank).and(&self.holders)
    }
}

/// Whether a remark describes the start or end of a fault, rather than a consequence.
pub(crate) fn restates_a_fault(run: &Run, remark: &Remark) -> bool {
    let event = EventId(remark.event);
    let is_fault =
        run.record.event(event).note().is_none() || run.edit_events.contains(&Some(event));
    !remark.is_outcome && is_fault
}

/// Whether a remark is about the end of a lock or a session, or about a write.
fn is_end_or_write(run: &Run, remark: &Remark) -> bool {
    use Testimony::{Accept, Doubt, Free, Lapse, Reject};
    let note = run.record.event(EventId(remark.event)).note();
    matches!(note, Some(Accept(..) | Reject(..) | Free(..) | Lapse { .. } | Doubt(..)))
}

/// Whether an event happened on a server of the lock service.
fn is_server(run: &Run, event: u32) -> bool {
    run.names().node(run.record.event(EventId(event)).node).kind == NodeKind::Service
}

/// Whether the fault at this event has caused an outage: it hits a lock server or a link to one, and
/// things stood otherwise before. Always true for event 0, which means "since the start of the run".
fn has_caused(run: &Run, event: u32, caption: &Caption) -> bool {
    let Some(fault) = run.record.events.get(event as usize) else { return false };
    let serves = |node| run.names().node(node).kind == NodeKind::Service;
    let mut links = run.record.events[event as usize..].iter().map_while(|link| match link.what {
        What::Cut(other) | What::Heal(other) if link.at == fault.at => Some([link.node, other]),
        _ => None,
    });
    let before = || outage(&Account::at(run, Moment::of_event(run, event - 1)));
    event == 0
        || (serves(fault.node) || links.any(|ends| ends.into_iter().any(serves)))
            && before().as_ref() != Some(caption)
}

/// Whether the grant, pause or write that the remark on `event` is about has been replaced by the
/// end of the first `count` events. A client's next grant replaces all that happened to it before.
pub(crate) fn is_replaced(run: &Run, event: u32, count: usize) -> bool {
    let [own, later @ ..] = &run.record.events[event as usize..count] else { return false };
    let subject = event::client(&run.record, own).unwrap_or(own.node);
    later.iter().filter_map(Event::note).any(|note| match (own.note(), note) {
        (Some(Testimony::Believe(..)), Testimony::Grant { .. }) => true,
        (Some(Testimony::Accept(old, ..)), Testimony::Accept(new, ..)) => old.cell == new.cell,
        (_, Testimony::Grant { client, .. }) => *client == subject,
        _ => false,
    })
}

/// Whether a remark on `event` is out of date: it is replaced, or the lock has moved on since.
fn is_old(account: &Account, event: u32) -> bool {
    let since = &account.run().record.events[event as usize..account.moment().count()];
    let grants = since[1..].iter().filter(|e| matches!(e.note(), Some(Testimony::Believe(..))));
    let is_long_ago = account.moment().at.since(since[0].at) >= TIME_UNTIL_OLD;
    grants.count() >= if is_long_ago { 1 } else { GRANTS_UNTIL_OLD }
        || is_replaced(account.run(), event, account.moment().count())
}

/// The caption for the latest loss or rejection among these remarks, which also mentions an earlier
/// one of the other kind. Once out of date, a single remark keeps only its title, in a calm tone.
fn damage(account: &Account, remarks: &[&Remark]) -> Option<Caption> {
    let is_rejection = |remark: &Remark| {
        let note = account.run().record.event(EventId(remark.event)).note();
        matches!(note, Some(Testimony::Reject(..)))
    };
    // A loss or rejection stays, but a successful retry names a value that is soon out of date.
    let stays = |remark: &&Remark| {
        remark.tone != Tone::Fenced || is_rejection(remark) || !is_old(account, remark.event)
    };
    let mut outcomes = remarks.iter().copied().rev().filter(|own| own.is_outcome).filter(stays);
    let latest = outcomes.clone().next()?;
    let rejection = outcomes.clone().find(|remark| is_rejection(remark));
    let loss = outcomes.find(|remark| remark.tone == Tone::Harm && !is_rejection(remark));
    let in_the_past = |remark: &Remark| remark.title.replace(" is rejected", " was rejected");
    let earlier = [rejection, loss].into_iter().flatten().filter(|remark| *remark != latest);
    let earlier = Vec::from_iter(earlier.map(in_the_past)).join(" ");
    Some(if !earlier.is_empty() && latest.tone == Tone::Harm {
        Caption { text: earlier, ..Caption::of(latest) }
    } else if !earlier.is_empty() {
        // The latest outcome did no harm, so the earlier one matters more and gets the title.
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

/// A caption that explains why the servers cannot serve some or all clients: too few are up, they
/// have no leader, or clients are cut off. `None` if there is no outage to report.
fn outage(account: &Account) -> Option<Caption> {
    let quorum = account.quorum()?;
    let name = |client| name_in_sentence(account.run(), client);
    let no_leader = || "The servers have no working leader.".to_owned();
    let (title, text) = match quorum.leadership {
        _ if quorum.up == 0 => ("All lock servers are down.".into(), ""),
        _ if !quorum.is_up() => (format!("{}, which is no quorum.", count_up(&quorum)), ""),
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

/// A sentence to follow a server's fault. It names a server that is in its restart delay, or says
/// that enough servers are still up for a quorum.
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
    Some(format!("{}, so clients can still reach a quorum.", count_up(&quorum)))
}

/// Text such as `2 of 3 servers are up`.
fn count_up(quorum: &Quorum) -> String {
    let is = if quorum.up == 1 { "is" } else { "are" };
    format!("{} of {} servers {is} up", quorum.up, quorum.servers)
}
