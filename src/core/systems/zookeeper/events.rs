//! The events of a program that makes ZooKeeper's calls itself.

use crate::judge::{EventMark, EventMeaning, EventSpec, MarkIcon, MarkTone, Weight};

pub(super) const LOOK: EventSpec = EventSpec {
    kind: "look",
    meaning: EventMeaning::Other,
    about: "A program’s `exists` without a watch asks for the znode with the number `value`.",
    weight: Weight::Step,
    says: "{node} asks whether znode {value} exists.",
    mark: None,
};

pub(super) const NO_ZNODE: EventSpec = EventSpec {
    kind: "no-znode",
    meaning: EventMeaning::Other,
    about: "A program’s `exists` has found no znode.",
    weight: Weight::Step,
    says: "{node} learns that {text} does not exist (NoNode).",
    mark: None,
};

/// `NO_ZNODE` for a name that the program guessed. Client libraries prefix a znode's name with a
/// GUID, so the name of another client's znode can only be learned by listing the children.
pub(super) const NO_ZNODE_OF_GUESSED_NAME: EventSpec = EventSpec {
    says: "{node} learns that no znode has the name {text} (NoNode). A znode with that number may \
           have another prefix, which only “getChildren” would tell.",
    ..NO_ZNODE
};

pub(super) const NEW_SESSION: EventSpec = EventSpec {
    kind: "new-session",
    meaning: EventMeaning::Other,
    about: "After its session has expired, a program’s calls go on in a new one.",
    weight: Weight::Decision,
    says: "{node} begins a new session. Java's client would fail each further call with SessionExpired.",
    mark: Some(EventMark {
        icon: MarkIcon::LabelOnly,
        tone: MarkTone::Neutral,
        label: "new session",
        long_label: Some("new session (in Java, its calls would fail)"),
    }),
};

pub(super) const PARENT_STAYS: EventSpec = EventSpec {
    kind: "parent-stays",
    meaning: EventMeaning::Other,
    about: "A program’s `delete` leaves the lock’s parent, although `lock.parent` is `delete`.",
    weight: Weight::Step,
    says: "{node} leaves the parent znode, because lock.parent applies only to “release”.",
    mark: None,
};

pub(super) const EVENTS: &[EventSpec] = &[LOOK, NO_ZNODE, NEW_SESSION, PARENT_STAYS];
