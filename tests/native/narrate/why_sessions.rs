//! Tests of "Why?" with sessions and several servers.

use expect_test::{Expect, expect};
use lockscope_core::judge::{SessionState, Testimony};
use lockscope_core::run::{Run, why};
use lockscope_core::sim::EventId;
use lockscope_narrate as narrate;

use super::why::{CASES, because, ensemble};
use crate::support::{Case, Draws, replaying, seeds};

/// Three servers with the third as leader. A client of the first server holds the lock for a long
/// time.
fn session(timeout: &str, edits: &str) -> Run {
    let case = Case::new(&[("x", 0)]).system("zookeeper");
    let work = "acquire; read x; work 40s; write x = x + 1; release";
    let case = case.set("zookeeper.servers", "3").set("session.timeout", timeout);
    case.client("client-a", "0s", work).edits(edits).run()
}

#[test]
fn the_end_of_a_session_leads_back_to_what_kept_its_client_silent() {
    let ends = |timeout: &str, edits: &str, expected: Expect| {
        because(&session(timeout, edits), "expire", "zk-c", 1, expected);
    };
    // The earlier short pause did not cause the silence, so the explanation omits it.
    ends(
        "10s",
        "at 1s pause client-a for 100ms; at 1500ms suspend client-a for 20s",
        expect![[r#"
             1.50 s  Client A is suspended for 20 s, so its monotonic clock stops.
            12.00 s  ZooKeeper C has not heard from Client A's session for 10.9 s. The session timeout is 10 s, so ZooKeeper C starts to expire the session.
            12.10 s  Client A's session (czxid 4) expires. Client A still thinks it holds the lock.
        "#]],
    );
    ends(
        "10s",
        "at 5s crash client-a",
        expect![[r#"
             5.00 s  Client A crashes. The lock service still lists Client A as the holder of the lock.
            16.00 s  ZooKeeper C has not heard from Client A's session for 11.9 s. The session timeout is 10 s, so ZooKeeper C starts to expire the session.
            16.10 s  Client A's session (czxid 4) expires. Client A had crashed while holding the lock.
        "#]],
    );
    ends(
        "10s",
        "at 1500ms cut {client-a}|{zk-a zk-b zk-c} for 20s",
        expect![[r#"
             1.50 s  The link from Client A to ZooKeeper A is cut.
             1.50 s  The link from Client A to ZooKeeper B is cut.
            3.983 s  Client A's “ping” message is held up because the link to ZooKeeper A is cut.
            8.250 s  Client A's “connect” message is held up because the link to ZooKeeper B is cut.
            12.00 s  ZooKeeper C has not heard from Client A's session for 10.9 s. The session timeout is 10 s, so ZooKeeper C starts to expire the session.
            12.10 s  Client A's session (czxid 4) expires.
        "#]],
    );
    // The client's server receives its pings but cannot forward them to the leader.
    ends(
        "4s",
        "at 1500ms cut {client-a zk-a}|{zk-b zk-c} for 20s",
        expect![[r#"
            0.00 s  ZooKeeper C becomes the leader for epoch 1.
            1.50 s  The link from ZooKeeper C to ZooKeeper A is cut.
            2.05 s  ZooKeeper C's “ping” message is held up because the link to ZooKeeper A is cut.
            6.00 s  ZooKeeper C has not heard from Client A's session for 4.9 s. The session timeout is 4 s, so ZooKeeper C starts to expire the session.
            6.10 s  Client A's session (czxid 4) expires. Client A still thinks it holds the lock.
        "#]],
    );
}

#[test]
fn two_sessions_that_end_have_each_their_own_reason() {
    let work = "acquire; read x; work 40s; write x = x + 1; release";
    let case = Case::new(&[("x", 0)]).system("zookeeper");
    let case = case.client("client-a", "0s", work).client("client-b", "1s", work);
    let run = case.edits("at 1800ms crash client-a; at 1800ms pause client-b for 20s").run();
    because(
        &run,
        "expire",
        "zk-c",
        2,
        expect![[r#"
             1.80 s  Client B is paused for 20 s.
            14.00 s  ZooKeeper C has not heard from Client B's session for 11.9 s. The session timeout is 10 s, so ZooKeeper C starts to expire the session.
            14.10 s  Client B's session (czxid 6) expires. Client B never learned that it had the lock.
        "#]],
    );
}

/// Up to four random faults, some of them long, for the scenario of `session`.
fn faults(draws: &mut Draws) -> String {
    let edit = |draws: &mut Draws| {
        let (at, lasts) = (500 * draws.up_to(30), 2 + draws.up_to(24));
        let node = draws.pick(&["client-a", "zk-a", "zk-b", "zk-c"]);
        let (one, other) = draws.pick(&[
            ("client-a", "zk-a zk-b zk-c"),
            ("client-a zk-a", "zk-b zk-c"),
            ("client-a zk-a zk-b", "zk-c"),
        ]);
        match draws.up_to(5) {
            0 => format!("at {at}ms pause {node} for {lasts}s"),
            1 => format!("at {at}ms suspend {node} for {lasts}s"),
            2 => format!("at {at}ms freeze {node} for {lasts}s"),
            3 => format!("at {at}ms crash {node}"),
            _ => format!("at {at}ms cut {{{one}}}|{{{other}}} for {lasts}s"),
        }
    };
    let edits: Vec<String> = (0..=draws.up_to(3)).map(|_| edit(draws)).collect();
    edits.join("; ")
}

#[test]
fn no_session_that_a_client_had_ends_without_what_kept_it_silent() {
    let mut ends = 0;
    for seed in seeds(4 * CASES) {
        let mut draws = Draws::new(seed);
        let timeout = draws.pick(&["4s", "10s"]);
        let run = session(timeout, &faults(&mut draws));
        let events = || run.record.events.iter().enumerate();
        for (index, event) in events() {
            let Some(Testimony::Lapse { which, heard, .. }) = event.note() else { continue };
            // A server may have a session that its client never learned of and never pinged.
            let begun = Testimony::Session(SessionState::Begun);
            let had = events().filter(|(_, e)| e.note() == Some(&begun) && e.at < *heard).count();
            if had >= usize::from(*which) {
                ends += 1;
                let id = EventId(index as u32);
                let story = narrate::why_text(&run, id);
                assert!(!why::observed(&run, id).is_empty(), "{story}");
            }
        }
    }
    assert!(ends > 0 || replaying());
}

#[test]
fn a_refusal_by_a_server_that_lags_says_so_and_what_keeps_it_back() {
    // Lane order decides which server a client contacts first.
    let run = ensemble()
        .set("resource.check", "session")
        .client("client-a", "0s", "sleep 1s")
        .client("client-b", "1s", "acquire; read x; release")
        .edits("at 1050ms cut zk-c>zk-a for 2s")
        .run();
    because(
        &run,
        "reject",
        "resource",
        1,
        expect![[r#"
            1.05 s  The link from ZooKeeper C to ZooKeeper A is cut.
            1.06 s  ZooKeeper C's “proposal” message (zxid (1,4)) is held up because the link to ZooKeeper A is cut.
            1.20 s  Client B's znode is the lowest, so Client B holds the lock (czxid 6).
            1.30 s  The resource asks the lock service whether token 6 belongs to the holder.
            1.34 s  The resource rejects Client B's read of “x” because the lock service did not confirm token 6 as the holder's token. Client B is rejected even though it holds the lock. ZooKeeper A lags behind, so it does not know the new holder yet.

            The resource rejected the request because the lock service did not confirm token 6 as the holder's token. ZooKeeper A lagged behind, so it gave the resource an outdated answer.
        "#]],
    );
}

#[test]
fn a_lock_that_is_taken_for_granted_names_what_misled_its_client() {
    let hold = "sleep 500ms; acquire; read x; work 4s; write x = x + 1; release";
    let by_name = ensemble()
        .set("lock.name", "session")
        .set("lock.sort", "name")
        .client("client-a", "0s", hold)
        .client("client-b", "1s", hold)
        .run();
    because(
        &by_name,
        "believe",
        "client-b",
        1,
        expect![[r#"
            0.50 s  Client A asks for the lock (create2 /locks/lock/x-72057594039238657-lock-, ephemeral sequential).
            0.66 s  Client A now thinks it holds the lock (czxid 4).
            1.66 s  Client B assumes that it holds the lock (czxid 6). Client B sorts the queue by full name, so its own entry comes first. In fact, Client A (number 0) is ahead of Client B (number 1).
            1.66 s  The servers do not list Client B as the holder.
            1.66 s  Client B now thinks it holds the lock (czxid 6). In fact, Client B is not the holder. Client A still thinks it holds the lock too, so there are two holders at once for 3.08 s.
        "#]],
    );
    because(
        &by_name,
        "accept",
        "resource",
        2,
        expect![[r#"
            0.50 s  Client A asks for the lock (create2 /locks/lock/x-72057594039238657-lock-, ephemeral sequential).
            1.66 s  Client B assumes that it holds the lock (czxid 6). Client B sorts the queue by full name, so its own entry comes first. In fact, Client A (number 0) is ahead of Client B (number 1).
            1.66 s  The servers do not list Client B as the holder.
            1.68 s  The resource returns x = 0 to Client B. Client B is not the holder.
            4.72 s  The resource accepts Client A's write (x = 1, token 4).
            5.70 s  Client B sends a write (x = 1) with token 6.
            5.72 s  The resource accepts Client B's write (x = 1, token 6). The write overwrites Client A's value 1, which Client B never read. The data is now inconsistent.
        "#]],
    );
    let runs_over = ensemble()
        .set("zookeeper.version", "zookeeper-3.5")
        .set("zookeeper.created", "2147483647")
        .client("client-a", "0s", hold)
        .client("client-b", "1s", hold)
        .run();
    because(
        &runs_over,
        "believe",
        "client-b",
        1,
        expect![[r#"
            0.50 s  Client A asks for the lock (create2 /locks/lock/da00-lock-, ephemeral sequential).
            0.66 s  Client A now thinks it holds the lock (czxid 4).
            1.66 s  Client B assumes that it holds the lock (czxid 6). The counter has overflowed, so Client B's number (-2147483648) is lower than Client A's (2147483647).
            1.66 s  The servers do not list Client B as the holder.
            1.66 s  Client B now thinks it holds the lock (czxid 6). In fact, Client B is not the holder. Client A still thinks it holds the lock too, so there are two holders at once for 3.08 s.
        "#]],
    );
}

#[test]
fn an_old_look_at_the_queue_leads_back_to_the_end_of_its_session() {
    // The reply stays unread until after the session has expired.
    let old_look = ensemble()
        .set("lock.token", "sequence")
        .set("session.timeout", "4s")
        .client("client-a", "0s", "acquire; read x; release")
        .edits("at 250ms pause client-a for 20s")
        .run();
    because(
        &old_look,
        "believe",
        "client-a",
        1,
        expect![[r#"
             0.12 s  Client A asks to join the queue for the lock (create /locks/lock/da00-lock-, ephemeral sequential).
             0.24 s  Client A asks which clients are in the queue for the lock (getChildren /locks/lock).
             0.25 s  Client A is paused for 20 s.
             6.00 s  ZooKeeper C has not heard from Client A's session for 4.96 s. The session timeout is 4 s, so ZooKeeper C starts to expire the session.
             6.04 s  Client A's session (number 0) expires. Client A has not yet learned that it got the lock.
            20.25 s  Client A wakes up.
            20.25 s  Client A now thinks it holds the lock (number 0). In fact, Client A has already lost the lock.
        "#]],
    );
}
