//! Free play obeys: the experiments, the TTL, rewinding, undo and further clients.

use lockscope::sim::{Micros, What};
use lockscope_cluster::Act;
use lockscope_playground::Press;
use lockscope_state::Action;
use lockscope_state::action::{DragAction, EditAction, PlaybackAction};
use lockscope_state::model::Field;

use super::guided_round::at_first_harm;
use super::learner::{A, B, LEASE, Learner, REDLOCK, TABS, ZOOKEEPER};

pub fn type_ttl(learner: &mut Learner, text: &str) {
    let field = Field::Live(learner.play.state.ttl().unwrap().0.into());
    learner.send(Action::Drag(DragAction::Type(field.clone(), text.into())));
    learner.send(Action::Drag(DragAction::Enter(field)));
}

#[test]
fn a_crashed_waiters_successor_watches_the_holder() {
    let mut learner = Learner::free(ZOOKEEPER);
    learner.press(Press::Experiment);
    learner.click("Crash B");
    learner.watch_to_stop();
    let words = learner.words();
    assert!(words.starts_with("C’s watch moved from B to A."), "{words}");
}

#[test]
fn redlock_goes_on_without_two_servers_and_has_two_holders_after_three_restarts() {
    let mut learner = Learner::free(REDLOCK);
    learner.press(Press::Experiment);
    learner.click("Crash Redis 4");
    learner.click("Crash Redis 5");
    learner.playback(PlaybackAction::Play);
    learner.watch(60_000.0);
    assert!(learner.words().contains("still a quorum"), "{}", learner.words());
    assert!(!learner.run().judgement.verdict.harmed() && learner.now > Micros::from_secs(20));

    learner.press(Press::Experiment);
    for server in 1..=3 {
        learner.click(&format!("Crash and restart Redis {server}"));
    }
    learner.playback(PlaybackAction::Play);
    learner.watch_to_stop();
    assert!(learner.words().starts_with("Two clients think"), "{}", learner.words());
    assert!(!learner.run().record.events.iter().any(|e| matches!(e.what, What::Halt(..))));
    learner.playback(PlaybackAction::Play);
    learner.watch_to_stop();
    assert!(learner.missing_money() > 0, "{}", learner.words());
}

#[test]
fn the_search_for_the_shortest_pause_begins_with_one_that_loses_money() {
    let mut learner = Learner::free(LEASE);
    learner.press(Press::Experiment);
    assert!(learner.missing_money() > 0 && !learner.is_playing(), "{}", learner.words());
}

#[test]
fn faults_of_one_stopped_instant_share_its_time() {
    for tab in TABS {
        let mut learner = Learner::free(tab);
        learner.watch(1500.0);
        learner.playback(PlaybackAction::Pause);
        let server = learner.run().names().of_kind(lockscope::run::NodeKind::Service).next();
        for act in [Act::Pause(A), Act::Crash(B), Act::JumpClock(server.unwrap()), Act::Isolate(A)]
        {
            learner.act(act);
            assert!(!learner.is_playing(), "{act:?}");
        }
        let times = Vec::from_iter(learner.run().compiled.edits.iter().map(|edit| edit.at()));
        assert_eq!(times, [Some(learner.now); 4]);
    }
}

#[test]
fn a_press_in_the_past_replaces_the_later_ones_and_undo_brings_them_back() {
    for tab in TABS {
        let mut learner = at_first_harm(tab);
        let before = (learner.play.state.edits.clone(), learner.now, learner.words());
        learner.playback(PlaybackAction::Seek(Micros::from_millis(10)));
        learner.act(Act::Crash(B));
        assert_eq!(learner.play.state.edits.len(), 1);
        assert!(learner.play.state.edits[0].ends_with("kill client-b"));
        learner.send(Action::Edit(EditAction::Undo));
        learner.playback(PlaybackAction::Seek(before.1));
        assert_eq!((learner.play.state.edits.clone(), learner.now, learner.words()), before);
    }
}

#[test]
fn a_shorter_ttl_ends_the_lease_sooner_and_outlasts_a_new_start() {
    let mut learner = Learner::free(LEASE);
    type_ttl(&mut learner, "3s");
    learner.press(Press::Again);
    learner.act(Act::Pause(A));
    learner.watch_to_stop();
    assert!(learner.now < Micros::from_secs(6), "{}", learner.now);
    assert_eq!(learner.play.asked_act(), Some(Act::Wake(A)));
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
        learner.watch_to_stop();
        assert!(learner.words().contains("The run ends at 120 s"), "{}", learner.words());
    }
}
