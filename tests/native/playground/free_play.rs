//! Free play obeys: partitions, the TTL, rewinding, undo and further clients.

use lockscope_cluster::{Act, Side};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_playground::Press;
use lockscope_state::Action;
use lockscope_state::action::{DragAction, EditAction, PlaybackAction};
use lockscope_state::current_run::Field;

use super::guided_round::at_first_harm;
use super::learner::{A, B, LEASE, Learner, REDLOCK, TABS, ZOOKEEPER};
use crate::support::{seeds, stream};

pub fn type_ttl(learner: &mut Learner, text: &str) {
    let field = Field::Live(learner.play.state.ttl().unwrap().0.into());
    learner.send(Action::Drag(DragAction::Type(field.clone(), text.into())));
    learner.send(Action::Drag(DragAction::Enter(field)));
}

#[test]
fn any_partition_is_one_edit_with_two_sides_and_one_press_heals_every_link() {
    for seed in seeds(24) {
        let (mut draw, mut learner) = (stream(seed, 0), Learner::free(seed as usize % TABS.len()));
        learner.playback(PlaybackAction::Seek(Micros::from_secs(2)));
        let nodes = Vec::from_iter((0..learner.run().names().nodes.len() as u16).map(ProcId));
        let side =
            nodes.iter().copied().filter(|_| draw(1) == 0).fold(Side::default(), Side::toggled);
        let Some((own, rest)) = side.split(&learner.run()) else { continue };
        let assert_cut = |learner: &Learner, side: Side| {
            let world = learner.play.state.show().world(learner.play.state.head());
            for (one, other) in
                nodes.iter().flat_map(|one| nodes.iter().map(|other| (*one, *other)))
            {
                assert_eq!(
                    world.is_cut(one, other),
                    side.has(one) != side.has(other),
                    "SEED={seed}"
                );
            }
        };
        let before = learner.play.state.edits().len();
        learner.act(Act::Partition(side));
        assert_cut(&learner, side);
        let state = &learner.play.state;
        let shown = &state.show().cluster().scene(state.head().moment()).sides.cut_off;
        assert!(
            [own, rest].contains(shown) && state.edits().len() == before + 1,
            "SEED={seed}: {shown:?}"
        );
        learner.act(Act::Isolate(nodes[draw(nodes.len() as u64 - 1) as usize]));
        let next = side.toggled(nodes[draw(nodes.len() as u64 - 1) as usize]);
        if next.split(&learner.run()).is_some() {
            learner.act(Act::Partition(next));
            assert_cut(&learner, next);
        }
        learner.act(Act::HealAll);
        assert_cut(&learner, Side::default());
    }
}

#[test]
fn the_two_sides_outlast_a_new_client_an_isolated_one_and_a_further_cut() {
    for (tab, server) in [(ZOOKEEPER, "zk-a"), (REDLOCK, "redis-a")] {
        let mut learner = Learner::free(tab);
        learner.playback(PlaybackAction::Seek(Micros::from_secs(2)));
        let find = |learner: &Learner| learner.run().names().find(server).unwrap();
        learner.act(Act::Partition(Side::default().toggled(A).toggled(find(&learner))));
        learner.press(Press::AddClient);
        let sides = |learner: &Learner| {
            let state = &learner.play.state;
            let own = state.show().cluster().scene(state.head().moment()).sides.clone();
            (own.cut_off, own.isolated)
        };
        assert_eq!(sides(&learner), (vec![A, find(&learner)], vec![]));
        learner.act(Act::Isolate(B));
        assert_eq!(sides(&learner), (vec![A, find(&learner)], vec![B]));
        learner.press(Press::AddClient);
        let storage = learner.run().names().find("resource").unwrap();
        learner.act(Act::Cut(ProcId(2), storage));
        assert_eq!(sides(&learner), (vec![A, find(&learner)], vec![B]));
    }
}

#[test]
fn without_a_leader_no_deleted_znode_comes_back() {
    let mut learner = Learner::frozen(ZOOKEEPER);
    let [stale, leader] = ["zk-a", "zk-c"].map(|id| learner.run().names().find(id).unwrap());
    let side = Side::default().toggled(A).toggled(stale);
    for (second, act) in [(1, Act::Partition(side)), (15, Act::Crash(leader)), (17, Act::HealAll)] {
        learner.playback(PlaybackAction::Seek(Micros::from_secs(second)));
        learner.act(act);
    }
    for second in 18..22 {
        learner.playback(PlaybackAction::Seek(Micros::from_secs(second)));
        let state = &learner.play.state;
        let scene = state.show().cluster().scene(state.head().moment());
        let first = scene.servers[0].queues[0].1.iter().find(|entry| entry.gone.is_none());
        assert_ne!(first.unwrap().label, "lock-0", "at {second} s");
    }
}

#[test]
fn a_waiter_that_a_restart_has_taken_from_the_queue_says_so() {
    let mut learner = Learner::free(LEASE);
    learner.playback(PlaybackAction::Seek(Micros::from_millis(700)));
    let notes = |learner: &Learner| {
        let state = &learner.play.state;
        state.show().cluster().scene(state.head().moment()).clients[1].condition.notes.clone()
    };
    assert_eq!(notes(&learner), [""; 0]);
    learner.act(Act::Reboot(learner.run().names().find("lock-service").unwrap()));
    learner.playback(PlaybackAction::Seek(Micros::from_secs(5)));
    assert_eq!(notes(&learner), ["no longer queued"]);
}

#[test]
fn a_follower_is_cut_off_from_the_other_follower_too_and_its_menu_heals_that() {
    let mut learner = Learner::free(ZOOKEEPER);
    let [one, other] = ["zk-a", "zk-b"].map(|id| learner.run().names().find(id).unwrap());
    learner.act(Act::Isolate(one));
    assert!(learner.play.state.show().world(learner.play.state.head()).is_cut(one, other));
    assert!(learner.buttons(Some(one)).iter().any(|(_, act)| *act == Act::Rejoin(one)));
}

#[test]
fn faults_of_one_stopped_instant_share_its_time() {
    for tab in TABS {
        let mut learner = Learner::free(tab);
        learner.press(Press::Free);
        learner.watch(300.0);
        learner.playback(PlaybackAction::Pause);
        let server = learner.run().names().of_kind(lockscope_core::run::NodeKind::Service).next();
        for act in [Act::Pause(A), Act::Crash(B), Act::JumpClock(server.unwrap()), Act::Isolate(A)]
        {
            learner.act(act);
            assert!(!learner.is_playing(), "{act:?}");
        }
        let times =
            Vec::from_iter(learner.run().compiled.edits.iter().filter_map(|edit| edit.at()));
        assert_eq!(times, [learner.now; 4]);
    }
}

#[test]
fn a_press_in_the_past_replaces_the_later_ones_and_undo_brings_them_back() {
    for tab in TABS {
        let mut learner = at_first_harm(tab);
        let before = (learner.play.state.edits().to_vec(), learner.now, learner.words());
        learner.playback(PlaybackAction::Seek(Micros::from_millis(10)));
        learner.act(Act::Crash(B));
        let own =
            Vec::from_iter(learner.play.state.edits().iter().filter(|own| own.starts_with("at")));
        assert!(matches!(own[..], [only] if only.ends_with("kill client-b")), "{own:?}");
        learner.send(Action::Edit(EditAction::Undo));
        learner.playback(PlaybackAction::Seek(before.1));
        assert_eq!((learner.play.state.edits().to_vec(), learner.now, learner.words()), before);
    }
}

#[test]
fn a_shorter_ttl_ends_the_lease_sooner_and_outlasts_a_new_start() {
    let mut learner = Learner::free(LEASE);
    type_ttl(&mut learner, "3s");
    learner.press(Press::Again);
    learner.act(Act::Pause(A));
    learner.watch_to_stop();
    assert!(learner.now < Micros::from_secs(9), "{}", learner.now);
    assert_eq!(learner.play.asked_act(), Some(Act::Wake(A)));
}

#[test]
fn another_ttl_ends_the_words_that_name_the_old_one() {
    let mut learner = Learner::free(LEASE);
    assert!(learner.words().contains("10 s"));
    type_ttl(&mut learner, "9s");
    learner.press(Press::Again);
    assert!(!learner.words().contains("10 s"), "{}", learner.words());
}

#[test]
fn a_client_joins_now_up_to_five_and_leaves_the_past_as_it_was() {
    for tab in TABS {
        let mut learner = at_first_harm(tab);
        let (lost, clients) =
            (learner.missing_money(), |own: &Learner| own.run().compiled.scenario.clients.len());
        let first = clients(&learner);
        for _ in 0..5 {
            learner.press(Press::AddClient);
            assert_eq!(learner.missing_money(), lost, "tab {tab}: {}", learner.words());
        }
        assert_eq!(clients(&learner), 5);
        (first..5).for_each(|_| learner.send(Action::Edit(EditAction::Undo)));
        assert_eq!(clients(&learner), first);
    }
}

#[test]
fn at_its_end_a_run_stops_and_says_why() {
    for tab in TABS {
        let mut learner = Learner::free(tab);
        learner.watch(60_000.0);
        while !learner.play.state.at_end() {
            learner.playback(PlaybackAction::Play);
            learner.watch_to_stop();
        }
        assert!(learner.words().contains("The run ends at 120 s"), "{}", learner.words());
        learner.act(Act::Pause(A));
        learner.playback(PlaybackAction::Seek(Micros::from_secs(3)));
        assert!(!learner.words().contains("is over"), "{}", learner.words());
    }
}
