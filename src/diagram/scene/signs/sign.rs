//! A sign: the icon and label of one event.

use lockscope_core::judge::{EventMark, MarkIcon, MarkTone, Testimony};
use lockscope_core::sim::{Event, EventId, Micros, MsgId, ProcId};

use crate::palette::Role;

/// The kind of icon.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SignKind {
    Accepted,
    StaleAccepted,
    Duplicate,
    Rejected,
    Corruption,
    Torn,
    Expired,
    Crash,
    Restart,
    Notice,
    Clock,
    /// A server's vote in a majority lock.
    Yes,
    No,
    /// A label without an icon.
    Bare,
}

/// An event's icon and label.
#[derive(Clone, Debug)]
pub(crate) struct Sign {
    pub kind: SignKind,
    pub role: Role,
    pub event: EventId,
    pub at: Micros,
    pub node: ProcId,
    /// The message that caused the event. Its arrow ends at the edge of the icon.
    pub message: Option<MsgId>,
    /// Alternative line breaks of the label, best first.
    pub words: Vec<Vec<String>>,
    pub strong: bool,
    /// The event was injected by hand, not sent by a node.
    pub by_hand: bool,
    /// The sign shows a finding of the judge, not the event itself.
    pub of_finding: bool,
    /// The label is required. Other labels are dropped if they do not fit.
    pub needed: bool,
}

impl Sign {
    /// A sign on the event's lane. The label shows `words` on one line, or else stacked.
    pub(super) fn new(
        id: EventId,
        event: &Event<Testimony>,
        kind: SignKind,
        role: Role,
        words: &[&str],
    ) -> Sign {
        let lines: Vec<String> = words.iter().map(|w| w.to_string()).collect();
        let words = match lines.len() {
            0 => Vec::new(),
            1 => vec![lines],
            _ => vec![vec![lines.join(" ")], lines],
        };
        Sign {
            kind,
            role,
            event: id,
            at: event.at,
            node: event.node,
            message: None,
            words,
            strong: matches!(
                kind,
                SignKind::Accepted | SignKind::Rejected | SignKind::Corruption | SignKind::Torn
            ),
            by_hand: matches!(event.note(), Some(Testimony::Hand(..))),
            of_finding: false,
            needed: kind != SignKind::Bare,
        }
    }

    /// The sign for a mark that a system or the fault table declares.
    pub(super) fn declared(
        id: EventId,
        event: &Event<Testimony>,
        mark: EventMark,
        words: &[&str],
    ) -> Sign {
        let kind = match mark.icon {
            MarkIcon::Notice => SignKind::Notice,
            MarkIcon::Hourglass => SignKind::Expired,
            MarkIcon::Clock => SignKind::Clock,
            MarkIcon::LabelOnly => SignKind::Bare,
        };
        let role = match mark.tone {
            MarkTone::Neutral => Role::Ink,
            MarkTone::Muted => Role::Muted,
            MarkTone::Hold => Role::Hold,
            MarkTone::Stale => Role::Stale,
            MarkTone::Danger => Role::Danger,
            MarkTone::Fenced => Role::Fenced,
        };
        Sign::new(id, event, kind, role, words)
    }
}
