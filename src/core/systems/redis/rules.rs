//! The rules that the simulated Redis and Redlock follow, and the evidence for each.

use crate::systems::rules::steps;
use crate::systems::{Rule, Rules};

/// Rules of the servers.
pub const SERVER_RULES: Rules =
    Rules { name: "redis", title: "A Redis server and its clients", list: SERVER };

/// The rules of Redlock's client and masters. The masters are unaware of the algorithm.
pub const REDLOCK_RULES: Rules =
    Rules { name: "redlock", title: "Redlock, its Redis nodes and its clients", list: REDLOCK };

/// The rules of the libraries for one Redis.
pub(super) const LIBRARY_RULES: Rules =
    Rules { name: "redis-libraries", title: "Libraries for a lock on one Redis", list: LIBRARIES };

const SERVER: &[Rule] = &[
    Rule::recorded(
        "SET NX PX sets a key that does not exist. If the key exists, the command returns nil \
         rather than an error.",
        "Redis 7.0.15",
        &[steps("redis-7.0/set_nx_px", 1, 3)],
    )
    .under(&["SET NX PX OK", "SET NX PX nil", "grant", "refuse acquire", "decline acquire"]),
    Rule::recorded(
        "A plain SET replaces a value of any type and removes the key’s TTL.",
        "Redis 7.0.15",
        &[steps("redis-7.0/set_variants", 14, 15), steps("redis-7.0/wrong_type", 7, 7)],
    )
    .under(&["SET OK"]),
    Rule::recorded(
        "A plain DEL deletes the key, no matter which client holds the lock.",
        "Redis 7.0.15",
        &[steps("redis-7.0/plain_del_steals", 4, 6)],
    )
    .under(&["DEL 1", "DEL 0", "remove"]),
    Rule::source(
        "Redis runs a command, a script or a transaction atomically, with one reading of the \
         clock. A key therefore cannot expire between the comparison and the deletion in a \
         release.",
        "Redis, server.c: commandTimeSnapshot",
    ),
    Rule::recorded(
        "A compare-and-delete script returns 1 if it deleted the key. It returns 0 if the key is \
         missing or has another value.",
        "Redis 7.0.15",
        &[steps("redis-7.0/compare_and_delete", 6, 16)],
    )
    .under(&[
        "compare and delete 1",
        "compare and delete 0",
        "free",
        "refuse release",
        "decline release",
    ]),
    Rule::recorded(
        "A compare-and-extend script returns 1 if it set a new TTL, whether longer or shorter. It \
         returns 0 if the key is missing or has another value. It never creates a key.",
        "Redis 7.0.15",
        &[
            steps("redis-7.0/compare_and_extend", 2, 7),
            steps("redis-7.0/compare_and_extend", 15, 15),
        ],
    )
    .under(&[
        "compare and extend 1",
        "compare and extend 0",
        "extend lock.extend=compare",
        "extend redlock.extend=compare",
        "refuse renew",
        "decline renew",
    ]),
    Rule::recorded(
        "PEXPIRE changes the key’s TTL, no matter which client holds the lock. It returns 0 if \
         the key is missing.",
        "Redis 7.0.15",
        &[
            steps("redis-7.0/compare_and_extend", 8, 9),
            steps("redis-7.0/compare_and_extend", 16, 16),
        ],
    )
    .under(&["EXPIRE 1", "EXPIRE 0", "PEXPIRE 1", "PEXPIRE 0", "extend lock.extend=pexpire"]),
    Rule::recorded(
        "GET followed by DEL is not atomic, so another client can get the lock in between.",
        "Redis 7.0.15",
        &[steps("more-redis-7.0/wrong_release", 1, 6)],
    )
    .under(&["GET value", "GET nil", "GET number"]),
    Rule::recorded(
        "A renewal with SET silently recreates a key that has expired.",
        "Redis 7.0.15",
        &[steps("more-redis-7.0/wrong_release", 8, 11)],
    )
    .under(&["SET OK", "extend lock.extend=set", "extend redlock.extend=set"]),
    Rule::recorded(
        "SETNX sets a key without a TTL, so the key stays forever unless a client adds one.",
        "Redis 7.0.15",
        &[steps("more-redis-7.0/wrong_release", 12, 14)],
    )
    .under(&["SETNX 1", "SETNX 0", "SET NX OK", "SET NX nil"]),
    Rule::recorded(
        "A set-and-count script creates the lock and its token atomically. It increments the \
         counter only if it set the key.",
        "Redis 7.0.15",
        &[steps("redis-7.0/incr_fencing", 1, 4)],
    )
    .under(&[
        "set and count number",
        "set and count 1",
        "set and count nil",
        "mint lock.acquire=script",
        "grant lock.acquire=script",
    ]),
    Rule::recorded(
        "INCR serves any client, so a former holder that fetches its token late gets a higher \
         token than the current holder.",
        "Redis 7.0.15",
        &[steps("redis-7.0/incr_fencing", 9, 14)],
    )
    .under(&["INCR number", "INCR 1", "INCR 0", "mint lock.acquire=set-then-incr"]),
    Rule::recorded(
        "PEXPIRE with a zero or negative TTL deletes the key and returns 1.",
        "Redis 7.0.15",
        &[steps("redis-7.0/compare_and_extend", 18, 22)],
    ),
    Rule::source(
        "Redis stores a key’s expiry as an absolute time on the server’s wall clock. The key \
         exists until the clock has passed that millisecond.",
        "Redis, db.c: keyIsExpired",
    )
    .under(&["expire", "keep"]),
    Rule::recorded(
        "A jump of the wall clock makes keys expire early or late.",
        "Redis 7.0.15, with a shim for its clock",
        &[steps("redlock/clock_jump", 12, 13), steps("redlock/clock_jump", 21, 22)],
    )
    .under(&["shift"]),
    Rule::recorded(
        "An expired key is invisible to every reader. Redis deletes it on the next access, or in \
         a scan that runs ten times per second.",
        "Redis 7.0.15",
        &[steps("redis-7.0/read_after_expiry", 6, 9), steps("redis-7.0/read_after_expiry", 23, 23)],
    )
    .under(&["expire"]),
    Rule::recorded(
        "EXEC returns nil and does nothing if a watched key has expired or was written, even with \
         the same value.",
        "Redis 7.0.15",
        &[steps("redis-7.0/multi_watch", 8, 22)],
    ),
    Rule::recorded(
        "A failed command in a transaction does not roll back the other commands.",
        "Redis 7.0.15",
        &[steps("redis-7.0/multi_watch", 27, 31)],
    ),
    Rule::recorded(
        "Redis keeps scripts in memory, so EVALSHA returns NOSCRIPT after a restart.",
        "Redis 7.0.15",
        &[steps("more-redis-7.0/connection_state", 56, 59)],
    ),
    Rule::document(
        "A replica connects to its master and asks to continue from its offset. If the replica is \
         too far behind, it first gets a full copy. It then receives every later write.",
        "Redis documentation, “Redis replication”",
    )
    .under(&["send PSYNC", "send snapshot", "send close"]),
    Rule::recorded(
        "A master replies before any replica has received the write.",
        "Redis 7.0.15",
        &[steps("redis-7.0/replica_promotion", 8, 12)],
    )
    .under(&["send stream", "send ACK", "send GETACK"]),
    Rule::recorded(
        "WAIT counts the replicas that have all writes up to this connection’s last command. If \
         too few have them, WAIT neither fails nor rolls anything back.",
        "Redis 7.0.15",
        &[steps("redis-7.0/wait_result", 11, 15)],
    )
    .under(&["WAIT 0", "WAIT 1", "WAIT number"]),
    Rule::recorded(
        "Before Redis 7.2, WAIT covers all writes before the connection’s last command. In later \
         versions, it covers only the connection’s own writes.",
        "Redis 7.0.15 and Valkey 9.1.2",
        &[steps("more-redis-7.0/wait_more", 5, 8), steps("more-valkey-9.1/wait_more", 5, 8)],
    ),
    Rule::recorded(
        "A promoted replica has only the writes that reached it. The old master keeps serving \
         until it learns of the failover, and then discards its unreplicated writes.",
        "Redis 7.0.15",
        &[steps("redis-7.0/replica_promotion", 13, 25)],
    )
    .under(&["forget", "lead"]),
    Rule::document(
        "A failover keeps only the writes that reached the replica. Clients and the old master \
         learn of the failover later, and the old master keeps serving until then. A later \
         failover overrides an earlier one.",
        "Redis documentation, “High availability with Redis Sentinel”",
    )
    .under(&["lead", "forget", "send REPLICAOF", "send greeting"]),
    Rule::source(
        "A replica receives a key’s expiry as an absolute time on its master’s clock. After a \
         promotion, the replica compares that time with its own clock.",
        "Redis, t_string.c: setGenericCommand; expire.c: propagation of PEXPIREAT",
    )
    .under(&["shift"]),
    Rule::document(
        "A lock can be lost even after WAIT succeeds, because a failover can promote a different \
         replica.",
        "Redis documentation, WAIT",
    )
    .under(&["WAIT number", "WAIT 1"]),
    Rule::recorded(
        "A master that restarts empty also empties its replica.",
        "Redis 7.0.15",
        &[steps("more-redis-7.0/master_restarts_empty", 4, 8)],
    ),
    Rule::recorded(
        "A master notices that it has too few replicas only after a timeout. It then refuses \
         writes, including a release by script.",
        "Redis 7.0.15",
        &[steps("redis-7.0/wait_result", 16, 23)],
    ),
    Rule::recorded(
        "Without persistence, a restart loses all keys, including the token counter.",
        "Redis 7.0.15",
        &[steps("redis-7.0/restart_no_persistence", 5, 10)],
    )
    .under(&["forget redis.files=none"]),
    Rule::recorded(
        "With snapshots, a crash loses all writes since the last snapshot. A clean shutdown first \
         takes a snapshot if save points are configured.",
        "Redis 7.0.15",
        &[steps("redis-7.0/restart_rdb", 1, 24)],
    )
    .under(&["forget redis.files=rdb"]),
    Rule::recorded(
        "Redis writes to the append-only file before it replies, unless a slow sync delays the \
         write. A process crash loses nothing from that file, even with everysec.",
        "Redis 7.0.15",
        &[steps("more-redis-7.0/aof_everysec", 1, 6)],
    ),
    Rule::document(
        "A power loss erases unsynced writes. That is about one second of writes with everysec, \
         and no writes with always.",
        "Redis documentation, “Redis persistence”",
    )
    .under(&["forget redis.files=aof-everysec"]),
    Rule::recorded(
        "Redis stores expiries as absolute times, so a TTL keeps running while the server is down.",
        "Redis 7.0.15",
        &[steps("redis-7.0/restart_aof", 3, 11)],
    ),
    Rule::recorded(
        "CLIENT PAUSE holds commands and runs them later in order. TTLs keep running meanwhile.",
        "Redis 7.0.15",
        &[steps("redis-7.0/client_pause", 1, 6)],
    ),
    Rule::recorded(
        "Redis still runs a command that has reached it, even if the client has timed out.",
        "Redis 7.0.15",
        &[steps("redlock/timed_out_set_still_applies", 6, 13)],
    ),
    Rule::recorded(
        "Under memory pressure, a volatile policy evicts only keys that have a TTL. A lock’s key \
         has a TTL, so Redis can evict it.",
        "Redis 7.0.15",
        &[steps("more-redis-7.0/memory", 19, 25)],
    )
    .under(&["forget", "evict"]),
    Rule::recorded(
        "In Valkey, SET IFEQ compares and sets, and DELIFEQ compares and deletes.",
        "Valkey 9.1.2",
        &[steps("valkey-9.1/set_ifeq", 2, 9)],
    ),
    Rule::document(
        "From Redis 8.4 on, SET IFEQ compares and sets, and DELEX IFEQ compares and deletes.",
        "Redis documentation, SET and DELEX",
    )
    .under(&["SET IFEQ OK", "SET IFEQ nil", "DELEX IFEQ 1", "DELEX IFEQ 0"]),
    Rule::inference(
        "Numbers in a script have 53 bits of precision, so a counter repeats values beyond 2^53.",
        "Lua numbers are doubles (Redis documentation, “Redis Lua API reference”).",
    ),
    Rule::recorded(
        "An expiry time in the past deletes the key at once.",
        "Redis 7.0.15",
        &[steps("more-redis-7.0/exact_end", 13, 14)],
    )
    .under(&["past-expiry"]),
];

const REDLOCK: &[Rule] = &[
    Rule::document(
        "A client holds the lock if a majority of the Redis nodes granted it and the attempt took \
         less than the TTL.",
        "Redis documentation, “Distributed Locks with Redis”",
    )
    .under(&["believe", "grant", "count"]),
    Rule::source(
        "A client may use the lock for the TTL, minus the elapsed time, minus a drift allowance. \
         The allowance is 1 % of the TTL plus 2 ms.",
        "antirez/redlock-rb, redlock.rb",
    )
    .under(&["believe", "doubt", "check", "count"]),
    Rule::document(
        "After a failed attempt, a client deletes its value on all Redis nodes, even on nodes \
         that did not seem to set it.",
        "Redis documentation, “Distributed Locks with Redis”",
    )
    .under(&["compare and delete 0", "compare and delete 1"]),
    Rule::recorded(
        "A Redis node that replies too late has still set the key.",
        "Five nodes of Redis 7.0.15",
        &[steps("redlock/timed_out_set_still_applies", 6, 13)],
    ),
    Rule::recorded(
        "If an attempt takes longer than the TTL, the first keys expire before the last reply \
         arrives. The client then counts a majority but does not hold the lock.",
        "Five nodes of Redis 7.0.15",
        &[steps("redlock/slow_acquire_validity", 2, 14)],
    )
    .under(&["refuse acquire"]),
    Rule::recorded(
        "A Redis node that restarts without persistence can grant the lock again. A second client \
         can then get a majority before the first client’s TTL has passed.",
        "Five nodes of Redis 7.0.15",
        &[steps("redlock/restart_double_grant", 8, 23)],
    )
    .under(&["forget"]),
    Rule::recorded(
        "A forward jump of one Redis node’s wall clock makes its key expire early.",
        "Five nodes of Redis 7.0.15, the third with a shim for its clock",
        &[steps("redlock/clock_jump", 8, 19)],
    )
    .under(&["shift", "expire"]),
    Rule::document(
        "A restart is safe if the Redis node stays offline for longer than the TTL, because its \
         lost keys would have expired by then.",
        "Redis documentation, “Distributed Locks with Redis”",
    ),
    Rule::document(
        "A client must limit its extensions, or the other clients may wait forever.",
        "Redis documentation, “Distributed Locks with Redis”",
    )
    .under(&["extend"]),
    Rule::inference(
        "Each Redis node stores one value per lock, so only one client can have a majority at a \
         time. But that client can lose its majority before its TTL has passed.",
        "Any two majorities of the same nodes have a node in common.",
    )
    .under(&["grant", "expire", "free", "remove", "forget", "keep"]),
    Rule::disputed(
        "Experts disagree on whether Redlock is safe enough for a correctness lock.",
        "Martin Kleppmann, “How to do distributed locking”, 2016; antirez, “Is Redlock safe?”, 2016",
    ),
];

const LIBRARIES: &[Rule] = &[
    Rule::source(
        "Redisson stores the owning thread and its hold count. Each acquire by that thread \
         raises the count and resets the TTL. Any other thread is told the remaining TTL.",
        "Redisson 4.7.0, RedissonLock.java: tryLockInnerAsync",
    )
    .under(&["add hold OK", "add hold taken", "hold-count"]),
    Rule::source(
        "An unlock by the owner lowers the hold count and resets the TTL. At 0, it deletes the \
         key and publishes a message. An unlock by any other thread fails.",
        "Redisson 4.7.0, RedissonLock.java: unlockInnerAsync",
    )
    .under(&["drop hold OK", "drop hold 1", "drop hold 0", "hold-count", "wake-up"]),
    Rule::source(
        "A refused client subscribes to the lock’s channel and tries again. Then it sleeps until \
         a message arrives or the holder’s TTL has passed.",
        "Redisson 4.7.0, RedissonLock.java: lock",
    )
    .under(&["SUBSCRIBE array", "UNSUBSCRIBE array", "subscribe", "wake-up"]),
    Rule::source(
        "The watchdog runs only for a lock without a given lease time. It renews after a third \
         of the TTL, also after an error. If the lock is gone, it stops and does not tell the \
         thread.",
        "Redisson 4.7.0, RedissonLock.java, RenewalTask.java and LockTask.java",
    )
    .under(&["extend hold OK", "extend hold 0", "extend lock.watchdog=on"]),
    Rule::source(
        "RFencedLock increments its token in the script that takes the lock, also at a re-entry.",
        "Redisson 4.7.0, RedissonFencedLock.java: tryLockInnerAsync",
    )
    .under(&["add hold 1", "add hold number", "mint lock.acquire=reentrant-fenced"]),
    Rule::source(
        "By default, the Lock of redis-py sets no TTL and retries every 0.1 s.",
        "redis-py 8.1.0, redis/lock.py",
    )
    .under(&["grant redis.profile=redis-py"]),
    Rule::source(
        "ShedLock makes one attempt. A release before lockAtLeastFor shortens the TTL with SET \
         XX, and a later one sends DEL. Only with safeUpdate does it compare the owner.",
        "ShedLock 7.9.0, InternalRedisLockProvider.java",
    )
    .under(&[
        "grant redis.profile=shedlock",
        "extend lock.extend=set-xx",
        "SET nil lock.extend=set-xx",
    ]),
];
