//! The queue's own events, with their sentences and marks.

use crate::judge::{
    EventMark, EventMeaning, EventSpec, LockId, MarkIcon, MarkTone, OwnEvent, Report, Testimony,
    Weight,
};
use crate::sim::ProcId;

pub(super) const EVENTS: &[EventSpec] =
    &[PRODUCE, APPEND, CONSUME, REDELIVER, COMMIT, REFUSE_COMMIT, REBALANCE, OVERDUE];

/// An event about a message or an offset in one partition.
pub(super) fn in_partition(
    spec: &'static EventSpec,
    client: ProcId,
    partition: LockId,
    value: i64,
    report: Option<Report>,
) -> Testimony {
    Testimony::Own(OwnEvent {
        client: Some(client),
        lock: Some(partition),
        value: Some(value),
        report: report.and_then(Report::sealed),
        ..spec.event()
    })
}

pub(super) const PRODUCE: EventSpec = EventSpec {
    kind: "produce",
    meaning: EventMeaning::Other,
    about: "A client sends a message to a partition.",
    weight: Weight::Step,
    says: "{node} sends the message “{value}” to {lock}.",
    mark: None,
};

pub(super) const APPEND: EventSpec = EventSpec {
    kind: "append",
    meaning: EventMeaning::Append,
    about: "The broker appends a message to a partition.",
    weight: Weight::Step,
    says: "{node} appends the message “{value}” from {client} to {lock}.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Neutral, "queues “{value}”"),
};

pub(super) const CONSUME: EventSpec = EventSpec {
    kind: "consume",
    meaning: EventMeaning::Consume,
    about: "A poll returns a message.",
    weight: Weight::Step,
    says: "{node} receives the message “{value}” from {lock}.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Neutral, "gets “{value}”"),
};

pub(super) const REDELIVER: EventSpec = EventSpec {
    kind: "redeliver",
    meaning: EventMeaning::Redelivery,
    about: "The broker sends a message that it has sent before.",
    weight: Weight::Decision,
    says: "{node} redelivers the message “{value}” to {client}.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Stale, "redelivers “{value}”"),
};

pub(super) const COMMIT: EventSpec = EventSpec {
    kind: "commit",
    meaning: EventMeaning::Commit,
    about: "The broker stores a new committed offset.",
    weight: Weight::Step,
    says: "{node} accepts the commit from {client}, so the next consumer of {lock} will start at \
           offset {value}.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "offset {value}"),
};

pub(super) const REFUSE_COMMIT: EventSpec = EventSpec {
    kind: "refuse-commit",
    meaning: EventMeaning::Other,
    about: "The broker refuses the commit of a consumer whose assignment has ended.",
    weight: Weight::Decision,
    says: "{node} refuses the commit from {client} because the assignment with token {token} has \
           ended.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Fenced, "commit refused"),
};

pub(super) const REBALANCE: EventSpec = EventSpec {
    kind: "rebalance",
    meaning: EventMeaning::Other,
    about: "The broker starts to wait for the consumers to rejoin.",
    weight: Weight::Step,
    says: "{node} starts a rebalance and waits for every consumer to rejoin the group.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "rebalance"),
};

pub(super) const OVERDUE: EventSpec = EventSpec {
    kind: "overdue",
    meaning: EventMeaning::Overdue,
    about: "A consumer leaves the group because its program polls too late.",
    weight: Weight::Decision,
    says: "{node} leaves the consumer group because its program has not polled for {span}.",
    mark: EventMark::short(MarkIcon::Hourglass, MarkTone::Stale, "poll overdue"),
};
