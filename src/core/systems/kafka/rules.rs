//! The rules of the broker and its consumers, and the evidence for each.

use crate::systems::{Rule, Rules};

pub(super) const RULES: Rules =
    Rules { name: "kafka", title: "The Kafka broker and its consumers", list: LIST };

const LIST: &[Rule] = &[
    Rule::source(
        "The broker appends each message to the end of one partition. The message’s position there \
         is its offset.",
        "Kafka 3.8.0, UnifiedLog.appendAsLeader",
    )
    .under(&["append"]),
    Rule::source(
        "A fetch does not name a member of the group, so the broker also serves a consumer that \
         has lost its partition.",
        "Kafka 3.8.0, FetchRequest.json",
    )
    .under(&["fetch message", "consume"]),
    Rule::source(
        "A rebalance starts when a consumer joins or leaves. The other consumers find out from the \
         reply to their next heartbeat.",
        "Kafka 3.8.0, GroupCoordinator.prepareRebalance and handleHeartbeat",
    )
    .under(&["rebalance", "heartbeat rebalancing"]),
    Rule::source(
        "In an eager rebalance, a consumer gives up all its partitions before it rejoins. It also \
         loses them if it leaves the group.",
        "Kafka 3.8.0, ConsumerCoordinator.onJoinPrepare and onLeavePrepare",
    )
    .under(&["free"]),
    Rule::source(
        "Once all consumers have rejoined, each partition goes to one of them, and the token goes \
         up by 1. Kafka calls this number the generation ID.",
        "Kafka 3.8.0, GroupCoordinator.onCompleteJoin and RoundRobinAssignor",
    )
    .under(&["grant", "join assigned", "join no partition"]),
    Rule::source(
        "The broker removes a consumer that sends neither a heartbeat nor a commit within the \
         session timeout.",
        "Kafka 3.8.0, GroupCoordinator.onExpireHeartbeat and doCommitOffsets",
    )
    .under(&["lapse", "expire", "heartbeat ok", "heartbeat refused"]),
    Rule::source(
        "A consumer leaves the group if its program does not poll in time. The program keeps \
         running.",
        "Kafka 3.8.0, AbstractCoordinator.handlePollTimeoutExpiry",
    )
    .under(&["overdue"]),
    Rule::source(
        "The broker accepts a consumer’s commit only if the consumer is still in the group and has \
         the current token.",
        "Kafka 3.8.0, GroupCoordinator.validateOffsetCommit",
    )
    .under(&["commit", "commit ok", "refuse-commit"]),
    Rule::source(
        "After a rebalance, a consumer starts at the committed offset, so uncommitted messages are \
         delivered again.",
        "Kafka 3.8.0, ConsumerCoordinator.initWithCommittedOffsetsIfNeeded",
    )
    .under(&["redeliver"]),
    Rule::source(
        "A restarted broker keeps the group and gives each consumer a full session timeout.",
        "Kafka 3.8.0, GroupCoordinator.onGroupLoaded",
    ),
    Rule::inference(
        "The broker never sees a consumer’s writes to other storage, so only that storage can \
         reject a stale write.",
        "Lockscope’s model of a consumer group",
    )
    .under(&["refuse-commit"]),
    Rule::inference(
        "The simulated storage can ask the broker whether a token is current. The answer may be \
         out of date when it arrives.",
        "Lockscope’s model of a consumer group",
    )
    .under(&["question yes", "question no"]),
];
