//! The bars: what each client has or only thinks that it has, and whose the lock is at a server.

use lockscope_core::judge::{Mode, Testimony, TruthEnd};
use lockscope_core::run::event::is_overwrite;
use lockscope_core::run::why::is_presumed;
use lockscope_core::sim::{EventId, Set, Table};
use lockscope_core::systems::Mechanism;
use lockscope_narrate::account::{Account, Hold, Tenure};

use super::draft::Plot;
use super::model::{Bar, Bearing, Instant, Standing};
use crate::palette::Role;

impl Plot<'_> {
    /// Ends and begins bars so that they match the account. `open` has the index of each that goes on.
    pub(super) fn update_bars(&mut self, account: &Account, open: &mut Vec<(Hold, usize)>) {
        let (run, moment) = (self.run, Instant::of_moment(account.moment()));
        // A queue has entries and no holder, whether it stands on one server or on three.
        let is_queue = matches!(run.mechanism(), Mechanism::Queue(_));
        let servers_keep_holders = run.names().group.is_none() && !is_queue && !self.crowd;
        let mut now = Vec::new();
        for hold in account.held() {
            // A crowd has no arrows that would explain a gap between two turns.
            let is_used = hold.tenure == Tenure::Holding || self.crowd;
            now.push((hold, hold.client, if is_used { Standing::Holds } else { Standing::Unused }));
            let server = run.record.event(hold.grant.0).node;
            if servers_keep_holders && self.is_service(server) {
                now.push((hold, server, Standing::Keeps(hold.client)));
            }
        }
        let lost = account.believed().filter(|hold| hold.tenure != Tenure::Holding);
        now.extend(lost.map(|hold| (hold, hold.client, Standing::Stale)));
        open.retain(|(hold, index)| {
            let (bar, before) = (&mut self.bars[*index], now.len());
            now.retain(|own| (own.0.grant, own.1, own.2) != (hold.grant, bar.node, bar.standing));
            if now.len() == before {
                bar.to = moment;
            }
            now.len() < before
        });
        for (hold, node, standing) in now {
            let event = if node == hold.client { moment.event } else { hold.grant.0 };
            open.push((hold, self.bars.len()));
            let bar = Bar { node, event, standing, from: moment, to: Instant::end_of(run.end) };
            self.bars.push(bar);
            self.explain(hold, bar);
        }
    }

    /// Says why a bar begins, unless a reply says it.
    fn explain(&mut self, hold: Hold, bar: Bar) {
        let (names, who) = (self.run.names(), self.name(hold.client));
        let lock = match names.locks.len() {
            1 => format!("the {}", names.wording.lock),
            _ => names.lock(hold.lock).into(),
        };
        let believes = match self.run.record.event(bar.event).note() {
            Some(Testimony::Believe(.., mode)) => Some(*mode),
            _ => None,
        };
        let words = match (bar.standing, believes, self.run.mechanism()) {
            (Standing::Stale, None, _) if self.overwrites_itself(bar.event) => {
                format!("{who} still uses its old value")
            }
            (Standing::Stale, None, _) => format!("{who} still thinks it has {lock}"),
            // The note on its assumption says that already.
            (Standing::Stale, ..) if is_presumed(self.run, hold.grant.0) => return,
            (Standing::Stale, ..) => format!("{who} thinks it has {lock}"),
            (Standing::Holds, Some(Mode::Shared), _) => format!("{who} shares {lock}"),
            (Standing::Holds, Some(_), Mechanism::Queue(entry)) => {
                format!("{who}’s {entry} is lowest: it has {lock}")
            }
            _ => return,
        };
        // A server may notice an expiry only later. The words follow the note on it.
        let ends = |id| {
            self.run.record.event(id).note().and_then(Testimony::earlier_grant) == Some(hold.grant)
        };
        let end = self.notes.iter().find(|note| note.at == bar.from.at && ends(note.event));
        let event = end.filter(|_| believes.is_none()).map_or(bar.event, |own| own.event);
        let role = if ends(event) { Role::Hold } else { Role::Ink };
        let note = self.say(event, &words);
        (note.node, note.at, note.role) = (bar.node, bar.from.at, role);
        note.strong = bar.standing == Standing::Holds;
        note.bearing = if note.strong { Bearing::Concludes } else { Bearing::Explains };
    }

    /// Whether a holder has ended its own grant by storing a new value in the lock's key.
    fn overwrites_itself(&self, id: EventId) -> bool {
        let record = &self.run.record;
        matches!(record.event(id).note(), Some(Testimony::Free(_, TruthEnd::Released)))
            && is_overwrite(record, id)
    }

    /// Adds work without a lock, and drops the bars that would say nothing.
    pub(super) fn other_bars(&mut self) {
        // A client may learn of its loss in the instant of that loss.
        for bar in self.bars.iter().filter(|bar| bar.from.at == bar.to.at) {
            let place = (Bearing::Explains, bar.node, bar.event);
            self.notes.retain(|note| (note.bearing, note.node, note.event) != place);
        }
        for section in &self.spans.sections {
            let (node, event, [from, to]) = (section.node, section.event, self.ends_of(section));
            self.bars.push(Bar { node, event, standing: Standing::Unlocked, from, to });
        }
        self.work_after_the_lock();
        self.interrupt_bars();
        // The usual travel time of a grant needs no bar. That of a release does, because other rows
        // may come before the release takes effect.
        let held = self.bars.iter().filter(|bar| bar.standing == Standing::Holds);
        let released = Set::from_iter(held.map(|bar| (bar.to, bar.node)));
        self.bars.retain(|bar| match bar.standing {
            Standing::Unused if !released.contains(&(bar.from, bar.node)) => {
                bar.to.at.since(bar.from.at) > self.slow
            }
            Standing::Keeps(_) => bar.from < bar.to,
            _ => bar.from.at < bar.to.at,
        });
    }

    /// Adds an empty bar from the end of a client's lock to each later read or write of the same
    /// section. A client may write although it has released its lock, or has learned of its loss.
    fn work_after_the_lock(&mut self) {
        let mut closed = Table::new();
        for (id, event) in (0..).map(EventId).zip(&self.run.record.events) {
            let node = event.node;
            match event.note() {
                Some(Testimony::Close(section, ..)) => _ = closed.insert(node, (*section, id)),
                Some(Testimony::Believe(..)) => _ = closed.remove(&node),
                Some(Testimony::Write(op, _) | Testimony::Read(op)) => {
                    let Some((section, since)) = closed.get_mut(&node) else { continue };
                    let (from, to) = (self.instant(*since), self.instant(id));
                    // A lock that is still in the client's name has the same empty bar.
                    let has_bar = |bar: &Bar| bar.node == node && (bar.from..bar.to).contains(&to);
                    if *section == op.section && !self.bars.iter().any(has_bar) {
                        let (event, standing) = (std::mem::replace(since, id), Standing::Unlocked);
                        self.bars.push(Bar { node, event, standing, from, to });
                    }
                }
                _ => {}
            }
        }
    }
}
