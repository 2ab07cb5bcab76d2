//! A client's own watch over a record: which version it has seen, and since when.

use super::events::{OBSERVE, TAKE_OVER};
use super::protocol::Record;
use crate::judge::{LockId, OwnEvent, Testimony};
use crate::sim::insides::{LibraryTimer, Timer};
use crate::sim::{ClockKind, Clocks, Local, Micros};
use crate::systems::{ClientCx, Fact, Piece};

#[derive(Clone, Copy)]
pub(super) struct Sighting {
    pub record: Record,
    /// When the first reply with this version arrived. The record's own times play no part.
    pub since: Local,
}

impl Sighting {
    /// The sighting after a reply with this record. `is_foreign` says that another client holds it.
    pub fn after(
        before: Option<Sighting>,
        cx: &mut ClientCx,
        record: Record,
        is_foreign: bool,
    ) -> Sighting {
        before.filter(|known| known.record.version == record.version).unwrap_or_else(|| {
            if is_foreign && record.duration.is_some() {
                cx.note(Testimony::Own(OwnEvent { span: record.duration, ..OBSERVE.event() }));
            }
            Sighting { record, since: cx.clock(ClockKind::Mono) }
        })
    }

    pub fn has_expired(&self, now: Local) -> bool {
        self.record.duration.is_some_and(|duration| self.since.plus(duration) <= now)
    }

    pub fn report_takeover(&self, cx: &mut ClientCx, lock: LockId) {
        let span = Some(self.since.until(cx.clock(ClockKind::Mono)));
        cx.note(Testimony::Own(OwnEvent { lock: Some(lock), span, ..TAKE_OVER.event() }));
    }

    /// How long the record must still stay as it is, before this client takes it over.
    pub fn takeover_timer(&self, now: Micros, clocks: &Clocks) -> Option<LibraryTimer> {
        let span = self.record.duration.filter(|_| self.record.holder.is_some())?;
        Some(LibraryTimer {
            running: format!("if version {} stays, takes over in", self.record.version),
            due: "saw no change: may take over",
            timer: Timer { until: clocks.mono.when(now, self.since.plus(span)), span },
        })
    }

    pub fn fact(&self, lock: LockId, now: Micros, clocks: &Clocks) -> Fact {
        Fact::Row {
            key: vec![Piece::Word("record of"), Piece::Lock(lock)],
            value: vec![
                Piece::Word("version"),
                Piece::Number(self.record.version),
                Piece::Word("seen for"),
                Piece::Span(self.since.until(clocks.mono.read(now))),
            ],
        }
    }
}
