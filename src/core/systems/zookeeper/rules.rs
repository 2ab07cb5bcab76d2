//! The rules that the simulated ZooKeeper follows, each with its evidence.

use crate::systems::rules::steps;
use crate::systems::{Rule, Rules};

/// Rules of the servers and of the recipe.
pub const RULES: Rules =
    Rules { name: "zookeeper", title: "A ZooKeeper ensemble and its clients", list: LIST };

/// The release of the recorded server.
const ASKED: &str = "ZooKeeper 3.8.0";

const fn recorded(says: &'static str, steps: &'static [crate::systems::TranscriptSteps]) -> Rule {
    Rule::recorded(says, ASKED, steps)
}

const LIST: &[Rule] = &[
    recorded(
        "A sequence number has ten digits and counts all children ever created under the parent, \
         sequential or not. Deletions and failed creates do not change the counter.",
        &[
            steps("zookeeper-3.8/ephemeral_sequential_names", 6, 18),
            steps("zookeeper-3.8/ephemeral_sequential_names", 22, 26),
        ],
    )
    .under(&["create created", "create2 created"]),
    recorded(
        "The `cversion` that a client sees counts both creations and deletions, so it differs \
         from the sequence counter.",
        &[steps("zookeeper-3.8/ephemeral_sequential_names", 9, 14)],
    )
    .under(&["getChildren2 children"]),
    recorded(
        "The sequence counter restarts at 0 if the parent is deleted and created again.",
        &[steps("zookeeper-3.8/ephemeral_sequential_names", 45, 47)],
    ),
    recorded(
        "A sequential create fails if the next name is taken. It keeps failing until another \
         child advances the counter.",
        &[steps("zookeeper-3.8/ephemeral_sequential_names", 29, 35)],
    )
    .under(&["create NodeExists", "create2 NodeExists"]),
    Rule::source(
        "Up to ZooKeeper 3.5, the sequence counter wraps from 2147483647 to −2147483648, which \
         takes eleven characters. From 3.6 on, the counter stays at its maximum, so the next \
         create finds its name taken.",
        "ZooKeeper, DataTree.createNode, releases 3.5.9 and 3.6.0",
    ),
    recorded(
        "A failed write changes no data but uses up a transaction id. A read does not use a \
         transaction id.",
        &[steps("zookeeper-3.8/errors", 3, 18), steps("zookeeper-3.8/errors", 28, 35)],
    )
    .under(&[
        "create NoNode", "create2 NoNode", "create BadArguments", "create NoChildrenForEphemerals",
        "delete NoNode", "delete BadVersion", "delete NotEmpty", "delete BadArguments",
        "setData NoNode", "setData BadVersion", "createContainer NodeExists",
        "createContainer NoNode",
    ]),
    recorded(
        "A delete applies either to any version of a znode, or only to the version that the \
         client names.",
        &[steps("zookeeper-3.8/errors", 23, 26)],
    )
    .under(&["delete ok"]),
    recorded(
        "Setting a znode’s data increments its version.",
        &[steps("zookeeper-3.8/errors", 17, 22)],
    )
    .under(&["setData stat", "getData data", "getData NoNode"]),
    recorded(
        "A multi applies several changes atomically. If it fails, the operations before the error \
         return 0, and the operations after the error return −2.",
        &[steps("zookeeper-3.8/multi_fencing", 6, 13)],
    )
    .under(&["multi results"]),
    recorded(
        "A client can fence a write by checking its lock’s znode in the same transaction. A stale \
         write then fails because the znode no longer exists.",
        &[steps("zookeeper-3.8/multi_fencing", 14, 21)],
    ),
    recorded(
        "The server grants the requested session timeout, by default within 2 to 20 ticks.",
        &[steps("zookeeper-3.8/connection_loss_and_resume", 27, 29)],
    )
    .under(&["connect connected"]),
    recorded(
        "A session and its znodes survive a broken connection. The client resumes the session \
         with its id and password.",
        &[
            steps("zookeeper-3.8/connection_loss_and_resume", 10, 15),
            steps("zookeeper-3.8/connection_loss_and_resume", 24, 26),
        ],
    )
    .under(&["connect connected"]),
    recorded(
        "If a client sends a wrong password, the server closes the session’s existing connection \
         and tells that client that the session has expired. The session itself survives.",
        &[steps("zookeeper-3.8/connection_loss_and_resume", 21, 26)],
    )
    .under(&["connect expired"]),
    recorded(
        "A session expires at the next tick after its client has been silent for the session \
         timeout. ZooKeeper deletes the session’s znodes in one transaction and closes the \
         connection. The client learns of the expiry when it reconnects.",
        &[steps("zookeeper-3.8/session_expiry", 10, 18)],
    )
    .under(&["expire", "connect expired", "send close"]),
    Rule::source(
        "Only the leader expires sessions, and it uses its monotonic clock. It counts from the \
         last time it heard of the session, and rounds the expiry up to the next tick. Followers \
         report active sessions in their replies to the leader’s pings.",
        "ZooKeeper, SessionTrackerImpl, ExpiryQueue, LearnerHandler",
    )
    .under(&["expire", "lapse", "send ping", "ping ok"]),
    Rule::source(
        "A new leader restarts the timeout of every session. Expiring a session is a transaction, \
         so it needs a majority.",
        "ZooKeeper, SessionTrackerImpl, PrepRequestProcessor",
    )
    .under(&["expire"]),
    recorded(
        "When a client closes its session, ZooKeeper deletes the session’s znodes in one \
         transaction.",
        &[steps("zookeeper-3.8/close_session", 10, 13)],
    )
    .under(&["closeSession ok", "free", "send close"]),
    recorded(
        "A client that wakes up after its session has expired finds its connection closed, so its \
         writes to ZooKeeper fail.",
        &[steps("zookeeper-3.8/session_expiry_paused_writer", 10, 12)],
    )
    .under(&["send close"]),
    recorded(
        "A watch fires once, and a client’s two watches on one znode produce one event. On a \
         missing znode, `exists` sets a watch for the creation, but getData and getChildren set \
         no watch.",
        &[
            steps("zookeeper-3.8/watch_semantics", 4, 14),
            steps("zookeeper-3.8/watch_semantics", 16, 29),
        ],
    )
    .under(&[
        "exists stat", "exists NoNode", "send NodeCreated", "send NodeDeleted",
        "send NodeDataChanged", "send NodeChildrenChanged", "wake-up", "watched",
    ]),
    recorded(
        "A client receives a watch event before the reply to its own change, and before it can \
         read the new state.",
        &[
            steps("zookeeper-3.8/watch_semantics", 31, 34),
            steps("zookeeper-3.8/predecessor_watch", 29, 30),
        ],
    )
    .under(&["send NodeDeleted", "send NodeDataChanged", "send NodeChildrenChanged"]),
    recorded(
        "A persistent watch reports changes to a znode or its whole subtree until the client \
         removes the watch.",
        &[steps("zookeeper-3.8/watch_semantics", 36, 49)],
    )
    .under(&["addWatch ok", "removeWatches ok", "removeWatches NoWatcher"]),
    recorded(
        "The server drops a client’s watches when the connection closes. When the client sets \
         them again, they fire at once for changes since the transaction that the client names.",
        &[steps("zookeeper-3.8/connection_loss_and_resume", 16, 19)],
    )
    .under(&["setWatches ok"]),
    Rule::source(
        "A client misses a znode that was created and deleted while its watch was not set.",
        "ZooKeeper, DataTree.setWatches",
    )
    .under(&["setWatches ok"]),
    recorded(
        "A client that watches the znode ahead of it is notified only when that znode is deleted. \
         The client then checks the queue again, because the znode’s owner may just have given up \
         waiting.",
        &[steps("zookeeper-3.8/predecessor_watch", 14, 24)],
    )
    .under(&["wake-up", "getChildren children", "getChildren NoNode", "getChildren2 NoNode"]),
    recorded(
        "If all clients watch the parent, every release notifies every waiting client. For n \
         clients, that makes n(n−1)/2 notifications, compared with n−1 if each client watches its \
         predecessor.",
        &[steps("zookeeper-3.8/herd", 1, 14)],
    )
    .under(&["wake-up"]),
    Rule::document(
        "The client with the oldest znode holds the lock, and the other clients wait in creation \
         order. With a shared lock, all readers ahead of the first writer hold the lock.",
        "ZooKeeper documentation, Recipes, “Locks” and “Shared Locks”",
    )
    .under(&["grant", "queue", "line", "free"]),
    Rule::inference(
        "A client or an administrator can end another client’s lock by deleting its znode, \
         because the servers treat it like any other znode.",
        "follows from how a delete is checked",
    )
    .under(&["remove", "forget", "evict"]),
    Rule::source(
        "A server answers a read from its own copy of the data, so the result may be stale.",
        "ZooKeeper, FollowerRequestProcessor, FinalRequestProcessor",
    )
    .under(&["exists stat", "getChildren children", "getData data"]),
    Rule::source(
        "A server answers a sync after it has applied every change that the leader had proposed \
         when the sync arrived.",
        "ZooKeeper, Leader.processSync",
    )
    .under(&["sync ok", "send ok"]),
    Rule::source(
        "A server that neither leads nor follows closes its clients’ connections and refuses new \
         connections.",
        "ZooKeeper, QuorumPeer, ZooKeeperServer.shutdown",
    )
    .under(&["send close"]),
    Rule::source(
        "A server refuses a client that has seen a newer transaction than the server has.",
        "ZooKeeper, ZooKeeperServer.processConnectRequest",
    )
    .under(&["send close"]),
    Rule::source(
        "The leader proposes all changes in order. A change is committed when a majority has \
         logged it.",
        "ZooKeeper, PrepRequestProcessor, Leader.tryToCommit; Junqueira, Reed, Serafini, Zab (DSN 2011)",
    )
    .under(&[
        "decide", "send proposal", "send ack", "send commit", "send request", "send request create",
        "send request delete", "send request setData", "send request closeSession",
        "send request connect", "send request sync",
    ]),
    Rule::source(
        "When a session moves to another server, the leader validates the session and then \
         accepts its writes only from that server. The first write on the old connection closes \
         that connection.",
        "ZooKeeper, Learner.validateSession, SessionTrackerImpl.checkSession",
    )
    .under(&["send revalidate", "send ok", "send expired", "send close"]),
    Rule::source(
        "The servers elect a leader by highest epoch, then transaction id, then server id. The \
         new leader agrees on an epoch with its followers and syncs them. It starts serving when \
         a majority is in sync.",
        "ZooKeeper, FastLeaderElection, Leader.lead, Learner.syncWithLeader",
    )
    .under(&[
        "stand", "send notification", "send followerInfo", "send leaderInfo", "send ackEpoch", "send diff",
        "send trunc", "send newLeader", "send upToDate",
    ]),
    Rule::source(
        "A leader pings its followers twice per tick. Either side drops the connection after \
         `syncLimit` ticks of silence. Until then, a follower keeps answering its clients’ pings.",
        "ZooKeeper, Leader.lead, LearnerHandler, Learner",
    )
    .under(&["send ping", "ping ok"]),
    Rule::source(
        "Once per minute, ZooKeeper deletes empty containers that used to have children.",
        "ZooKeeper, ContainerManager",
    )
    .under(&["createContainer created"]),
];
