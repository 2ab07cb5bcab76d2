//! Queues and sessions: old entries, suspended locks, and clients that do not wait for their turn.

use std::rc::Rc;

use lockscope_cluster::{Cluster, Moment, Options};
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_narrate::log;

use super::support::{caption_at, cards_at, has, lacks, tab, text, with_class};
use crate::support::{Draws, counters, seeds, when};

/// It takes a notification for the lock.
const NO_SECOND_LIST: &str = "create lock ephemeral sequential as mine; getChildren lock; \
    pick highest below mine as ahead; if ok; exists lock/ahead watch; await; end; \
    locked; read x; work 8s; write x = x + 1; delete lock/mine";

#[test]
fn a_disconnect_suspends_the_lock_and_does_not_lose_it() {
    let cluster = tab("zookeeper", "at 2s kill zk-c");
    let suspended = when(cluster.run(), "doubt", "client-a", 1).to_string();
    has(&cards_at(&cluster, &suspended), "Lock in doubt");
    has(&cards_at(&cluster, "8s"), "Session survived");
    has(&log(cluster.run()), "Client A is notified that the lock is suspended");
    lacks(&log(cluster.run()), "has lost the lock");
}

#[test]
fn a_late_expiry_and_a_write_after_a_known_loss_have_their_reasons() {
    let cluster = tab("zookeeper", "at 1s pause client-a for 10s");
    lacks(&cards_at(&cluster, "1.1s"), "A’s session is alive");
    let expired = when(cluster.run(), "expire", "zk-c", 1).to_string();
    has(&caption_at(&cluster, &expired), "at the next tick after its 4 s timeout");
    has(&cards_at(&cluster, "9s"), "B’s znode is lowest");
    let written = when(cluster.run(), "write", "client-a", 1).to_string();
    has(&cards_at(&cluster, &written), "“I lost the lock”");
    has(&caption_at(&cluster, &written), "Its program did not check that, and went on.");
}

#[test]
fn the_old_entry_of_a_restarted_client_runs_out_with_its_own_session() {
    for system in ["zookeeper", "etcd"] {
        for client in ["client-a", "client-b"] {
            let case = counters(system, "acquire; work 30s; release", "1s");
            let run = case.edits(&format!("at 3s kill {client}; at 4s restart {client}")).run();
            let cluster = Cluster::of(Rc::new(run));
            let scene = cluster.scene(Moment::at(cluster.run(), Micros::from_secs(9)));
            let (_, queue) = &scene.servers[0].queues[0];
            let new = &queue[2];
            let old = queue.iter().find(|entry| entry.client == new.client).unwrap();
            assert!(old.timer.unwrap().until < new.timer.unwrap().until, "{queue:#?}");
            assert_eq!(old.watches, None);
            has(&cards_at(&cluster, "9s"), " old: ");
        }
    }
    let cluster = tab("zookeeper", "at 1s kill client-a; at 1s restart client-a");
    has(&caption_at(&cluster, "3s"), "A’s old znode is still the lowest.");
}

#[test]
fn after_random_restarts_the_znodes_stand_in_order_and_every_watch_points_ahead() {
    for seed in seeds(12) {
        let mut draws = Draws::new(seed);
        let restarts = [1_000, 4_000, 7_000].map(|earliest| {
            let (at, client) = (earliest + draws.up_to(2_500), draws.pick(&["a", "b", "c"]));
            format!("at {at}ms kill client-{client}; at {at}ms restart client-{client}")
        });
        let cluster = tab("zookeeper", &restarts.join(";"));
        for _ in 0..20 {
            let moment = Moment::at(cluster.run(), Micros::from_millis(draws.up_to(30_000)));
            let picture = cluster.picture(moment, &Options::default());
            let names = with_class(&picture, "entry-name").into_iter().map(text);
            let numbers = names.map(|name| name["lock-".len()..].parse::<u32>().unwrap());
            assert!(numbers.is_sorted(), "{}", text(&picture));
            assert!(with_class(&picture, "points-right").is_empty(), "{}", text(&picture));
        }
    }
}

fn out_of_turn() -> Cluster {
    let case = counters("zookeeper", NO_SECOND_LIST, "500ms");
    let case = case.client("client-c", "1s", NO_SECOND_LIST).set("session.timeout", "4s");
    Cluster::of(Rc::new(case.edits("at 1900ms kill client-b").run()))
}

#[test]
fn a_client_that_began_before_its_turn_has_the_lock_once_its_znode_is_the_lowest() {
    let cluster = out_of_turn();
    has(&cards_at(&cluster, "8.5s"), "but that is no longer true");
    lacks(&cards_at(&cluster, "11s"), "but that is no longer true");
    has(&caption_at(&cluster, "11s"), "C has the lock now, but began before its turn.");
}

#[test]
fn a_card_leaves_a_line_at_the_same_event_as_the_editor() {
    let (cluster, client) = (out_of_turn(), ProcId(2));
    let run = cluster.run();
    for event in 0..run.record.events.len() as u32 {
        let Some((_, line)) = run.world_at(EventId(event)).source_line(client, 0) else { continue };
        let card = &cluster.scene(Moment::of_event(run, event)).clients[2];
        let card_awaits = card.step.as_deref() == Some("await");
        assert_eq!(card_awaits, run.names().programs[2][0][line] == "await", "event {event}");
    }
}
