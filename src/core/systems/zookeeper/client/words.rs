//! The program words that choose what a waiter watches, whatever `lock.watch` says.

use super::options::Watching;
use crate::judge::LockId;
use crate::sim::Outcome::{self, Closed, Refused};
use crate::systems::client::optional_lock;
use crate::systems::{OwnOp, OwnWord, WordDoc};

#[derive(Clone, Copy, Debug)]
pub(super) struct Watch(pub LockId, pub Watching);

pub(crate) const WORDS: &[OwnWord] = &[
    OwnWord {
        keywords: &["watch", "every", "entry"],
        parse: |s, _, known| Ok(OwnOp::new(Watch(optional_lock(s, known)?, Watching::Parent))),
        doc: Some(WordDoc {
            form: "watch every entry [LOCK]",
            outcomes: &[Outcome::Ok, Refused, Closed],
            about: "Sets a watch on the whole queue. Any new or deleted entry wakes the client.",
        }),
    },
    OwnWord {
        keywords: &["watch", "first", "entry"],
        parse: |s, _, known| Ok(OwnOp::new(Watch(optional_lock(s, known)?, Watching::Lowest))),
        doc: Some(WordDoc {
            form: "watch first entry [LOCK]",
            outcomes: &[Outcome::Ok, Refused, Closed],
            about: "Sets a watch on the entry that was first in the list.",
        }),
    },
];
