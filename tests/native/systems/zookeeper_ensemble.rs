//! Tests of several ZooKeeper servers under faults, driven through raw connections.

use lockscope_core::judge::Testimony;
use lockscope_core::sim::Micros;
use lockscope_core::systems::zookeeper::{Change, CreateMode, Reply, Request};

use super::zookeeper::{TICK, events};
use crate::support::zookeeper::{Heard, Zoo, children, create, delete, draws, exists, path, set};
use crate::support::{self, Case};

/// Three synchronised servers with the last as leader. The lock's parent znode exists.
fn three(clients: usize) -> Zoo {
    let mut zoo =
        Zoo::with(3, clients, TICK, |start| start.installed = [(path("/locks"), 0)].into());
    assert_eq!(zoo.leader(), Some(2));
    for client in 0..clients {
        zoo.connect(client, client % 3, 5_000);
    }
    zoo
}

const LOCK: &str = "/locks/lock-";

fn lock() -> Request {
    create(LOCK, CreateMode::EphemeralSequential)
}

#[test]
fn what_one_server_took_all_know_and_each_transaction_has_the_epoch_above_its_counter() {
    let mut zoo = three(3);
    for client in 0..3 {
        assert!(matches!(zoo.call(client, client, lock()), Reply::Created(..)));
    }
    // The parent and three sessions came before the znodes.
    assert_eq!(zoo.zxid(2), (1 << 32) + 7);
    for client in 0..3 {
        let names = ["lock-0000000000", "lock-0000000001", "lock-0000000002"];
        assert_eq!(
            children(zoo.call(client, client, support::zookeeper::list("/locks", false))),
            names
        );
    }
}

#[test]
fn a_killed_leader_takes_no_session_with_it_and_the_next_one_begins_an_epoch() {
    let mut zoo = three(2);
    zoo.call(1, 1, lock());
    zoo.kill(2);
    zoo.until(10_000, |zoo| zoo.leader().is_some());
    assert!(zoo.is_closed(0) && zoo.is_closed(1), "whoever is not in a quorum serves nobody");
    assert_eq!(zoo.leader(), Some(1), "of equal logs the higher number decides");
    zoo.pass(Micros::from_millis(100));
    assert!(zoo.reconnect(1, 0) && zoo.reconnect(0, 1));
    assert_eq!(
        children(zoo.call(1, 0, support::zookeeper::list("/locks", false))),
        ["lock-0000000000"]
    );
    assert!(matches!(zoo.call(1, 0, lock()), Reply::Created(..)));
    assert_eq!(zoo.zxid(1), (2 << 32) + 1);
    zoo.restart(2);
    zoo.until(10_000, |zoo| zoo.role(2).is_some_and(|role| role.0 == "follows"));
    assert_eq!(zoo.role(2), Some(("follows", (2 << 32) + 1)));
}

#[test]
fn a_follower_that_is_cut_off_answers_with_what_it_knows_and_sync_waits_for_the_leader() {
    let mut zoo = three(3);
    zoo.call(2, 2, lock());
    zoo.call(0, 0, exists("/locks/lock-0000000000", true));
    zoo.cut(0, 2, true);
    zoo.call(2, 2, delete("/locks/lock-0000000000"));
    zoo.call(1, 1, lock());
    let old = zoo.call(0, 0, support::zookeeper::list("/locks", false));
    assert_eq!(children(old), ["lock-0000000000"]);
    zoo.forget();
    let number = zoo.say(0, 0, Request::Sync { path: path("/") });
    let behind = zoo.say(0, 0, support::zookeeper::list("/locks", false));
    zoo.pass(Micros::from_millis(500));
    assert_eq!(zoo.heard(0), []);
    zoo.cut(0, 2, false);
    zoo.settle();
    let heard = zoo.heard(0);
    assert_eq!(events(&heard[..1]), [(Change::Deleted, "/locks/lock-0000000000")]);
    assert!(matches!(heard[1], Heard::Answer(n, Reply::Done, _) if n == number));
    let new = zoo.answer(behind).expect("it waited behind the other").1;
    assert_eq!(children(new), ["lock-0000000001"]);
}

#[test]
fn a_session_that_has_moved_can_still_read_on_its_old_connection_and_loses_it_with_a_write() {
    let mut zoo = three(2);
    zoo.call(0, 0, lock());
    let (session, password) = zoo.session(0);
    zoo.hang_up(1, 1);
    let (timeout, seen) = (Micros::from_secs(5), zoo.seen(0));
    let connect = Request::Connect { session: Some((session, password)), timeout, seen };
    assert!(matches!(zoo.call(1, 1, connect), Reply::Connected { .. }));
    zoo.call(1, 1, lock());
    assert_eq!(children(zoo.call(0, 0, support::zookeeper::list("/locks", false))).len(), 2);
    let before = zoo.zxid(1);
    zoo.say(0, 0, set("/locks", "old", None));
    zoo.settle();
    assert!(zoo.is_closed(0));
    assert!(matches!(zoo.call(1, 1, exists("/locks", false)), Reply::Stat(s) if s.version == 0));
    assert_eq!(zoo.zxid(1), before + 1, "the refusal took a number");
}

#[test]
fn nothing_expires_without_a_majority_and_after_it_every_session_has_all_its_time() {
    let mut zoo = three(1);
    zoo.call(0, 0, lock());
    zoo.kill(1);
    zoo.kill(2);
    zoo.pass(Micros::from_secs(100));
    assert_eq!(zoo.expired(), None);
    assert!(zoo.is_closed(0));
    zoo.restart(1);
    let elected = zoo.until(20_000, |zoo| zoo.leader().is_some());
    zoo.pass(Micros::from_secs(20));
    let silent = zoo.expired().expect("it is over").0 - elected.0;
    assert!(silent > 5_000_000 - 1_000 && silent <= 5_000_000 + TICK * 1_000 + 1_000, "{silent}");
}

#[test]
fn a_follower_that_is_cut_off_answers_pings_until_it_has_not_heard_its_leader_for_six_ticks() {
    let mut zoo = three(1);
    zoo.pass(Micros::from_millis(100));
    zoo.cut(0, 2, true);
    let (cut, mut last) = (zoo.now(), zoo.now());
    while !zoo.is_closed(0) {
        let number = zoo.say(0, 0, Request::Ping);
        zoo.pass(Micros::from_millis(10));
        if let Some((at, _)) = zoo.answer(number) {
            last = at;
        }
    }
    let answered = last.0 - cut.0;
    // The follower last heard from its leader at most half a tick before the cut.
    let most = 6 * TICK * 1_000;
    assert!(answered <= most && answered >= most - TICK * 500 - 20_000, "{answered}");
}

/// A session expires after its timeout and at most one tick later, even if servers fail. The
/// timeout counts from the current leader's last contact with the session, or from its election.
#[test]
fn a_session_of_an_ensemble_ends_in_its_tick_under_any_leader() {
    for seed in 0..24 {
        let mut draw = draws(100 + seed);
        let mut zoo = Zoo::with(3, 1, TICK, |start| start.installed = [(path("/locks"), 0)].into());
        zoo.pass(Micros(draw(1_500_000)));
        let timeout = 2_000 + draw(6_000);
        let server = draw(2) as usize;
        zoo.connect(0, server, timeout);
        zoo.call(0, server, lock());
        for _ in 0..draw(3) {
            zoo.pass(Micros(draw(1_500_000)));
            zoo.call(0, server, Request::Ping);
        }
        let asked = zoo.asked_at();
        let killed = draw(1) > 0;
        if killed {
            zoo.kill(2);
        }
        zoo.pass(Micros::from_secs(30));
        let heard = zoo.lapsed().expect("a leader said so");
        let silent = zoo.expired().expect("it ended").0 - heard.0;
        // A leader learns of client activity from the next reply to its pings. A new leader counts
        // from its election.
        let soon = asked.0 + TICK * 500 + 4 * zoo.latency();
        assert!(heard >= asked && (killed || heard.0 <= soon), "seed {seed}");
        let commit = 2 * zoo.latency();
        assert!(silent > timeout * 1_000, "seed {seed}: {silent} of {timeout} ms");
        assert!(
            silent <= (timeout + TICK) * 1_000 + commit,
            "seed {seed}: {silent} of {timeout} ms"
        );
    }
}

/// Random server and link faults, while clients create and delete queue entries.
struct Storm {
    zoo: Zoo,
    draw: Box<dyn FnMut(u64) -> u64>,
    servers: usize,
    down: Vec<usize>,
    cuts: Vec<(usize, usize)>,
    /// The server that each client is connected to, if any.
    at: Vec<Option<usize>>,
    /// Each client's request numbers whose replies have not been checked yet.
    asked: Vec<Vec<u64>>,
    kept: Vec<String>,
    names: u32,
}

impl Storm {
    fn new(seed: u64) -> Storm {
        let servers = if seed.is_multiple_of(4) { 5 } else { 3 };
        let zoo = Zoo::with(servers, 3, TICK, |start| {
            start.timing.sync_limit = 2;
            start.installed = [(path("/locks"), 0), (path("/kept"), 0)].into();
        });
        let (at, asked) = (vec![None; 3], vec![Vec::new(); 3]);
        let (down, cuts, kept, names) = (Vec::new(), Vec::new(), Vec::new(), 0);
        Storm {
            zoo,
            draw: Box::new(draws(1_000 + seed)),
            servers,
            down,
            cuts,
            at,
            asked,
            kept,
            names,
        }
    }

    fn strike(&mut self) {
        let server = (self.draw)(self.servers as u64 - 1) as usize;
        match (self.draw)(9) {
            0 if !self.down.contains(&server) && self.down.len() + 1 < self.servers => {
                self.zoo.kill(server);
                self.down.push(server);
            }
            1 | 2 => {
                if let Some(server) = self.down.pop() {
                    self.zoo.restart(server);
                }
            }
            3 if !self.down.contains(&server) => {
                let span = Micros::from_millis((self.draw)(6_000));
                self.zoo.pause(server, span);
            }
            4 => {
                let other = (self.draw)(self.servers as u64 - 1) as usize;
                if other != server {
                    self.zoo.cut(server, other, true);
                    self.cuts.push((server, other));
                }
            }
            5 | 6 => {
                if let Some((a, b)) = self.cuts.pop() {
                    self.zoo.cut(a, b, false);
                }
            }
            _ => {}
        }
    }

    fn act(&mut self) {
        let client = (self.draw)(2) as usize;
        if self.zoo.is_closed(client) {
            self.at[client] = None;
        }
        let Some(server) = self.at[client] else {
            let server = (self.draw)(self.servers as u64 - 1) as usize;
            if self.zoo.reconnect_or_begin(client, server, 2_000) {
                self.at[client] = Some(server);
            } else {
                self.zoo.hang_up(client, server);
            }
            return;
        };
        let request = match (self.draw)(6) {
            0 | 1 => lock(),
            2 => delete(&format!("/locks/lock-{:010}", (self.draw)(12))),
            3 => {
                self.names += 1;
                create(&format!("/kept/{}", self.names), CreateMode::Persistent)
            }
            4 => support::zookeeper::list("/locks", true),
            5 => Request::CloseSession,
            _ => Request::Ping,
        };
        let number = self.zoo.say(client, server, request);
        self.asked[client].push(number);
    }

    /// Records the acknowledged creates, which must survive.
    fn note(&mut self) {
        for number in self.asked.iter_mut().flat_map(std::mem::take) {
            if let Some((_, Reply::Created(path, _))) = self.zoo.answer(number)
                && path.as_str().starts_with("/kept/")
            {
                self.kept.push(path.name().to_string());
            }
        }
    }

    /// Repairs all faults and waits until the servers agree.
    fn calm(&mut self) {
        for (a, b) in std::mem::take(&mut self.cuts) {
            self.zoo.cut(a, b, false);
        }
        for server in std::mem::take(&mut self.down) {
            self.zoo.restart(server);
        }
        // Seven seconds outlast the longest pause.
        self.zoo.pass(Micros::from_secs(7));
        let servers = self.servers;
        self.zoo.until(60_000, |zoo| {
            let roles: Vec<_> = (0..servers).filter_map(|server| zoo.role(server)).collect();
            roles.len() == servers
                && roles.iter().all(|role| role.0 != "looks for a leader")
                && roles.iter().filter(|role| role.0 == "leads").count() == 1
        });
        self.zoo.pass(Micros::from_secs(1));
    }
}

/// Checks the servers' testimony: grants never overlap, tokens increase, and each grant ends once.
fn one_at_a_time(zoo: &Zoo, seed: u64) -> usize {
    let (mut open, mut last, mut grants) = (None, 0, 0);
    for (_, _, said) in zoo.said() {
        match said {
            Testimony::Grant { token: Some(token), .. } => {
                assert_eq!(open, None, "seed {seed}: two hold it");
                assert!(token.0 > last, "seed {seed}: {} after {last}", token.0);
                (open, last, grants) = (Some(*token), token.0, grants + 1);
            }
            Testimony::Free(..) => assert!(open.take().is_some(), "seed {seed}: nobody held it"),
            _ => {}
        }
    }
    grants
}

#[test]
fn whatever_happens_nobody_holds_beside_another_and_nothing_that_was_answered_is_lost() {
    let (mut grants, mut kept, mut led) = (0, 0, 0);
    for seed in 0..60 {
        let mut storm = Storm::new(seed);
        for _ in 0..120 {
            match (storm.draw)(5) {
                0 => storm.strike(),
                1 | 2 => {
                    let span = (storm.draw)(400);
                    storm.zoo.pass(Micros::from_millis(span));
                }
                _ => storm.act(),
            }
        }
        storm.zoo.settle();
        storm.note();
        storm.calm();
        grants += one_at_a_time(&storm.zoo, seed);
        kept += storm.kept.len();
        storm.zoo.connect(0, 0, 5_000);
        for server in 0..storm.servers {
            storm.zoo.hang_up(0, server);
            assert!(storm.zoo.reconnect(0, server), "seed {seed}, server {server}");
            let there =
                children(storm.zoo.call(0, server, support::zookeeper::list("/kept", false)));
            let lost = storm.kept.iter().find(|name| !there.contains(name));
            assert_eq!(lost, None, "seed {seed}, server {server}");
        }
        led += storm.zoo.role(0).expect("it runs").1 >> 32;
    }
    assert!(grants > 100 && kept > 100 && led > 100, "{grants} {kept} {led}");
}

#[test]
fn a_connection_between_servers_that_breaks_is_mended_wherever_it_does() {
    for (from, to) in [(0, 2), (2, 0), (0, 1), (1, 0)] {
        for number in 1..16 {
            let start = |start: &mut lockscope_core::systems::zookeeper::Start| {
                start.timing.sync_limit = 2;
                start.installed = [(path("/locks"), 0)].into();
            };
            let mut zoo = Zoo::losing(3, 1, TICK, start, Some((from, to, number)));
            zoo.connect(0, 1, 5_000);
            // Force an election, because its connections can break too.
            zoo.pass(Micros::from_millis(300));
            zoo.pause(2, Micros::from_secs(4));
            zoo.pass(Micros::from_secs(25));
            let roles: Vec<_> = (0..3).filter_map(|server| zoo.role(server)).collect();
            let lead = roles.iter().filter(|role| role.0 == "leads").count();
            let follow = roles.iter().filter(|role| role.0 == "follows").count();
            assert_eq!((lead, follow), (1, 2), "{from}>{to}#{number}: {roles:?}");
        }
    }
}

/// How long both clients believe that they hold the lock. A holds it and B waits when A's server is
/// cut off from the other servers.
fn overlap(timeout: u64, sync_limit: u64, policy: &str, cut_ms: u64) -> u64 {
    let mut case = Case::new(&[("x", 0)])
        .client("client-a", "0s", "acquire; work 50s; release")
        .client("client-b", "1s", "acquire; work 30s; release");
    case.scenario.system = "zookeeper".into();
    case.scenario.settings = Default::default();
    let case = case
        .set("session.timeout", &format!("{timeout}s"))
        .set("zookeeper.sync_limit", &sync_limit.to_string())
        .set("lock.disconnected", policy)
        .edits(&format!("at {cut_ms}ms cut {{zk-a}}|{{zk-b zk-c}} for 55s"));
    case.verdict().overlap_us
}

/// A cut-off server answers pings until it abandons its leader. Its last forwarded ping may precede
/// the cut by a third of the session timeout plus half a tick. Consider a holder that stops as soon
/// as it is disconnected. It is safe only if two thirds of its timeout exceed the sync limit plus
/// half a tick.
#[test]
fn to_stop_when_disconnected_is_safe_only_where_a_session_outlasts_the_limit_of_silence() {
    const TICK: u64 = 2;
    let mut at = draws(3);
    let (mut safe, mut unsafe_) = (0, 0);
    for sync_limit in [2, 5] {
        for timeout in [4, 5, 6, 8, 10, 12, 13, 14, 16, 17, 20] {
            for _ in 0..4 {
                let cut = 2_000 + at(3_000);
                let of = |policy| overlap(timeout, sync_limit, policy, cut);
                let [stop, wait, ignore] = ["stop", "wait", "ignore"].map(of);
                let told = format!("{timeout} s, {sync_limit} ticks, cut at {cut} ms: {stop} us");
                assert!(stop <= wait && wait <= ignore, "{told}, {wait}, {ignore}");
                if 4 * timeout > 3 * (2 * sync_limit + 1) * TICK {
                    assert_eq!(stop, 0, "{told}");
                    safe += 1;
                }
                if timeout + 2 * TICK < sync_limit * TICK {
                    assert!(stop > 0, "{told}");
                    unsafe_ += 1;
                }
            }
        }
    }
    assert!(safe > 20 && unsafe_ > 4, "{safe} {unsafe_}");
    // A timeout of the sync limit plus one tick is not enough. This cut comes just before a ping is
    // forwarded.
    assert_eq!(overlap(12, 5, "stop", 5_100), 800_000);
    assert!((0..140).all(|step| overlap(17, 5, "stop", 2_000 + step * 50) == 0));
}
