//! A queue that the clients keep: their numbers, watches and wake-ups.

use lockscope_core::judge::{LockId, Testimony};
use lockscope_core::sim::{EventId, Table};

use super::draft::Plot;
use super::model::{Arrow, ClientBar, Standing, Subject};
use crate::palette::Role;
use crate::scene::crowd::is_crowd;
use crate::scene::names::short;
use crate::scene::queue::{watches, woken};

impl Plot<'_> {
    pub(super) fn queue(&mut self) {
        let run = self.run;
        // Only a few lanes leave room for each client's place and watch.
        let few = !is_crowd(run);
        if few {
            self.places();
        }
        if self.crowd {
            self.woken = woken(run);
        }
        // The entry that each client has watched last.
        let mut seen = Table::new();
        for watch in watches(run) {
            let worded = self.has_room_for(watch.event) || few && seen.is_empty();
            let is_new = seen.insert(watch.watcher, watch.of) != Some(watch.of);
            if few && (is_new || watch.of.is_some() && !self.crowd)
                || self.told.contains(&watch.event)
            {
                let whom = watch.of.map_or("the queue".into(), |client| short(run, client));
                let words = if worded { format!("watches {whom}") } else { String::new() };
                let subject = Subject::Watch(watch.of.unwrap_or(watch.server));
                let note = self.say(watch.event, subject, &[&words]);
                (note.node, note.role) = (watch.watcher, Role::Hold);
            }
            if let Some((event, ..)) = watch.fired.filter(|_| !self.crowd) {
                let message = run.record.event(event).message();
                self.draw(message, Arrow::NEWS);
                self.word(message, Some(event), &["notification", "notified"]);
            }
        }
    }

    /// An outlined bar for each place in a queue. The bar of a holder covers it.
    fn places(&mut self) {
        let run = self.run;
        let mut open: Vec<(LockId, i64, usize)> = Vec::new();
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            let Some(Testimony::Line(lock, seats)) = event.note() else { continue };
            open.retain(|(of, number, bar)| {
                let stays = of != lock || seats.iter().any(|seat| seat.number == *number);
                if !stays {
                    self.bars[*bar].to = event.at;
                }
                stays
            });
            for seat in seats.iter() {
                if open.iter().any(|place| (place.0, place.1) == (*lock, seat.number)) {
                    continue;
                }
                open.push((*lock, seat.number, self.bars.len()));
                let (client, standing) = (seat.client, Standing::Queued);
                self.bars.push(ClientBar {
                    client,
                    event: id,
                    standing,
                    from: event.at,
                    to: run.end,
                });
                if !self.crowd {
                    let [full, brief] =
                        ["gets number", "no."].map(|w| format!("{w} {}", seat.number));
                    self.say(id, Subject::Moment, &[&full, &brief]).node = client;
                }
            }
        }
    }
}
