//! The clients' own events, with their sentences and marks.

use crate::judge::{EventMark, EventMeaning, EventSpec, MarkIcon, MarkTone, Weight};

pub(super) const ELECTOR_EVENTS: &[EventSpec] = &[OBSERVE, TAKE_OVER, SUCCESSOR, RELEASE_FIRST];
pub(super) const LOCK_CLIENT_EVENTS: &[EventSpec] = &[OBSERVE, TAKE_OVER, HEARTBEATS_END];

pub(super) const OBSERVE: EventSpec = EventSpec {
    kind: "observe",
    meaning: EventMeaning::Other,
    about: "A waiter begins to watch a version of the record.",
    weight: Weight::Step,
    says: "{node} notes the record's version, and starts counting {span} on its own clock.",
    mark: None,
};

pub(super) const TAKE_OVER: EventSpec = EventSpec {
    kind: "take-over",
    meaning: EventMeaning::Other,
    about: "A waiter concludes that the holder's lease has expired.",
    weight: Weight::Decision,
    says: "{node} has seen no change of the record for {span}, so it tries to take over {lock}.",
    mark: EventMark::short(MarkIcon::Clock, MarkTone::Neutral, "unchanged for {span}"),
};

pub(super) const SUCCESSOR: EventSpec = EventSpec {
    kind: "successor",
    meaning: EventMeaning::Other,
    about: "A leader reads that another client holds the Lease.",
    weight: Weight::Decision,
    says: "{node} reads that another client leads, but stops only at its renew deadline.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Stale, "sees its successor"),
};

pub(super) const RELEASE_FIRST: EventSpec = EventSpec {
    kind: "release-first",
    meaning: EventMeaning::Other,
    about: "After a failed renewal, the library tries a release before it stops the leader's work.",
    weight: Weight::Decision,
    says: "{node} has failed to renew {lock}. Its library tries a release first, so the program \
           keeps working.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Stale, "keeps working"),
};

pub(super) const HEARTBEATS_END: EventSpec = EventSpec {
    kind: "heartbeats-end",
    meaning: EventMeaning::Other,
    about: "The library gives up a lock without telling the program.",
    weight: Weight::Decision,
    says: "{node} sends no more heartbeats for {lock}. Its library does not tell the program.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Stale, "stops heartbeats"),
};
