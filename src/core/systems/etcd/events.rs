//! etcd's own events, with their sentences and marks.

use crate::judge::{EventMark, EventMeaning, EventSpec, MarkIcon, MarkTone, Weight};

pub(super) const EVENTS: &[EventSpec] =
    &[LEASE, OVERDUE, DEQUEUE, REFRESH, DEPOSED, SESSION_SILENT, LEASE_GONE, KEY_GONE];

pub(super) const LEASE: EventSpec = EventSpec {
    kind: "lease",
    meaning: EventMeaning::Other,
    about: "The cluster grants a lease.",
    weight: Weight::Step,
    says: "{node} grants {client} a lease with a TTL of {span}.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Neutral, "lease: {span}"),
};

pub(super) const OVERDUE: EventSpec = EventSpec {
    kind: "overdue",
    meaning: EventMeaning::Overdue,
    about: "The leader's check finds a lease whose TTL has passed.",
    weight: Weight::Step,
    says: "{node} finds that the lease of {client} ran out {span} ago, and sets out to revoke it.",
    mark: None,
};

pub(super) const DEQUEUE: EventSpec = EventSpec {
    kind: "dequeue",
    meaning: EventMeaning::Other,
    about: "A waiter's key is deleted against its will.",
    weight: Weight::Decision,
    says: "{node} revokes the lease of {client} and deletes its key from the queue.",
    mark: EventMark::short(MarkIcon::Hourglass, MarkTone::Stale, "waiter’s key deleted"),
};

pub(super) const REFRESH: EventSpec = EventSpec {
    kind: "refresh",
    meaning: EventMeaning::Other,
    about: "A new leader gives every lease its full TTL again.",
    weight: Weight::Decision,
    says: "{node} does not know when the leases were last renewed, so it gives each its full TTL \
           plus {span}.",
    mark: EventMark::short(MarkIcon::Clock, MarkTone::Neutral, "restarts all TTLs"),
};

pub(super) const DEPOSED: EventSpec = EventSpec {
    kind: "deposed",
    meaning: EventMeaning::Other,
    about: "A former leader drops the revocations that it had prepared.",
    weight: Weight::Decision,
    says: "{node} is no longer the leader, so it revokes no lease.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Fenced, "revokes nothing"),
};

pub(super) const SESSION_SILENT: EventSpec = EventSpec {
    kind: "session-silent",
    meaning: EventMeaning::Other,
    about: "A session ends because no keepalive was answered in time.",
    weight: Weight::Decision,
    says: "{node} ends its session because no keepalive has been answered for {span}.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Stale, "session ends"),
};

pub(super) const LEASE_GONE: EventSpec = EventSpec {
    kind: "lease-gone",
    meaning: EventMeaning::Other,
    about: "A session ends because etcd says that its lease no longer exists.",
    weight: Weight::Decision,
    says: "{node} learns that its lease no longer exists, so its session ends.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Stale, "lease is gone"),
};

pub(super) const KEY_GONE: EventSpec = EventSpec {
    kind: "key-gone",
    meaning: EventMeaning::Other,
    about: "A client that has waited finds that its own key was deleted.",
    weight: Weight::Decision,
    says: "{node} finds that its own key is gone, so it does not take {lock}.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Fenced, "key is gone"),
};
