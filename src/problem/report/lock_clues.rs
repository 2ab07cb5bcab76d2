//! Finds why a client takes another's lock for its own.

use lockscope_core::judge::{Ask, Seat, Testimony};
use lockscope_core::sim::{EventId, ProcId};
use lockscope_narrate::adversary::capital;
use lockscope_narrate::span;

use super::clues::Clue;
use super::scene::Scene;

impl Scene<'_> {
    /// Says so if two clients send one value to a lock, and the program relies on a comparison.
    pub fn shared_value(&self, one: ProcId, other: ProcId) -> Option<String> {
        let mut verbs = self.run.names().verbs.iter().flatten().flatten();
        verbs.find(|verb| ["EVAL", "DELEX", "GET"].contains(verb))?;
        let values = |client: ProcId| {
            self.events().filter_map(move |(_, event)| match event.note()? {
                Testimony::Grant { client: own, token, .. } if *own == client => *token,
                Testimony::Ask { ask: Ask::Acquire, .. } if event.node == client => {
                    self.run.record.message(event.message()?).body.token
                }
                _ => None,
            })
        };
        let value = values(one).find(|own| one != other && values(other).any(|v| v == *own))?;
        Some(format!(
            "{} and {} both use the value {} for the lock, so a comparison cannot tell whose it is.",
            capital(&self.name(one)),
            self.name(other),
            value.0
        ))
    }

    /// The last time before `write` that the entry ahead of a watching client goes, if its owner
    /// only waited.
    pub fn vanished_waiter(&self, client: ProcId, write: EventId) -> Clue {
        let (mut before, mut last, mut watches): (&[Seat], _, _) = (&[], None, false);
        for (id, event) in self.events().take(write.0 as usize) {
            let seats = match event.note() {
                Some(Testimony::Line(_, seats)) => &seats[..],
                Some(Testimony::Ask { ask: Ask::Watch | Ask::WatchAll, .. }) => {
                    watches |= event.node == client;
                    continue;
                }
                _ => continue,
            };
            let ahead =
                before.windows(2).find(|pair| pair[1].client == client).map(|pair| &pair[0]);
            let is_gone = |ahead: &&Seat| seats.iter().all(|seat| seat.number != ahead.number);
            let holder = seats.iter().find(|seat| seat.holds && seat.client != client);
            if let Some((gone, holder)) = ahead.filter(is_gone).filter(|own| !own.holds).zip(holder)
            {
                last = Some((id, event.at, gone.client, holder.client));
            }
            before = seats;
        }
        let (id, at, gone, holder) = last.filter(|_| watches)?;
        let [name, gone, holder] = [client, gone, holder].map(|own| self.name(own));
        let told = format!(
            "At {}, the entry ahead of {name} goes. It belongs to {gone}, who was only waiting, so {holder} still holds the lock.",
            span(at)
        );
        Some((id, told))
    }
}
