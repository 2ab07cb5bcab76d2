//! ZooKeeper's program words: its own calls, and the steps that choose what a waiter watches.

use super::call_words::{await_as, create, data_call, delete, exists, get_children, pick};
use super::options::Watching;
use crate::judge::LockId;
use crate::sim::Outcome::{self, Closed, Refused};
use crate::systems::client::optional_lock;
use crate::systems::{OwnOp, OwnWord, WordDoc};

#[derive(Clone, Copy, Debug)]
pub(super) struct Watch(pub LockId, pub Watching);

pub(crate) const WORDS: &[OwnWord] = &[
    OwnWord {
        keywords: &["create"],
        parse: create,
        doc: Some(WordDoc {
            form: "create LOCK [ephemeral] sequential [as LOCAL]",
            outcomes: &[Outcome::Ok, Refused, Closed],
            about: "Creates a numbered znode under the lock’s path. The local gets the number.",
        }),
    },
    OwnWord {
        keywords: &["getChildren"],
        parse: get_children,
        doc: Some(WordDoc {
            form: "getChildren [LOCK] [watch]",
            outcomes: &[Outcome::Ok, Refused, Closed],
            about: "Lists the znodes for `pick`. The watch fires when one comes or goes.",
        }),
    },
    OwnWord { keywords: &["get_children"], parse: get_children, doc: None },
    OwnWord { keywords: &["getData"], parse: data_call, doc: None },
    OwnWord { keywords: &["setData"], parse: data_call, doc: None },
    OwnWord {
        keywords: &["pick"],
        parse: pick,
        doc: Some(WordDoc {
            form: "pick lowest|highest [below VALUE] [above VALUE] as LOCAL",
            outcomes: &[Outcome::Ok, Refused],
            about: "Takes a number from the last listing, and sends nothing. `pick own as LOCAL` takes that of the client’s own znode. Refused: none fits, and the local is -1.",
        }),
    },
    OwnWord {
        keywords: &["exists"],
        parse: exists,
        doc: Some(WordDoc {
            form: "exists [LOCK/]NUMBER [watch] [as LOCAL]",
            outcomes: &[Outcome::Ok, Refused, Closed],
            about: "Looks for the znode with that number. Unless it is the client’s own or in the last listing, the client assumes the name `lock-NUMBER`. Refused: there is none of that name. The local gets 1 if found, or else 0. The watch is set either way, and fires when that znode goes or comes.",
        }),
    },
    OwnWord {
        keywords: &["await", "as"],
        parse: await_as,
        doc: Some(WordDoc {
            form: "await as LOCAL",
            outcomes: &[Outcome::Ok, Outcome::Lost],
            about: "Like `await`, and tells the kind of event. The local is 1 if a watch has fired, and 0 if the connection or the session was lost.",
        }),
    },
    OwnWord {
        keywords: &["delete"],
        parse: delete,
        doc: Some(WordDoc {
            form: "delete [LOCK/]NUMBER",
            outcomes: &[Outcome::Ok, Refused, Closed],
            about: "Deletes the znode with that number, whoever has created it. It guesses names \
                    as `exists` does. Refused: there is none.",
        }),
    },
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
            about: "Sets a watch on the first listed entry that blocks the client.",
        }),
    },
];
