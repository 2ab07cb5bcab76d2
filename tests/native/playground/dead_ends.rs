//! Free play has no dead end, and its picture keeps nothing that is over.

use lockscope_cluster::{Act, Moment, Side};
use lockscope_core::judge::{Testimony, TruthEnd};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId};
use lockscope_playground::Press;
use lockscope_state::Action;
use lockscope_state::action::PlaybackAction;

use super::controls::groups;
use super::learner::{A, B, LEASE, Learner, REDLOCK, TABS, ZOOKEEPER};
use crate::cluster::support::{attribute, has, lacks, text, with_class};
use crate::support::stream;

const PLAY: Action = Action::Playback(PlaybackAction::Play);
/// A message that is not held up arrives well within this time, and a lost one fades.
const SHORT: Micros = Micros::from_millis(1_500);
/// Time never runs for longer than this without a stop, nor without a request to the storage.
const LONG: Micros = Micros::from_secs(65);

/// Each bubble and dot is a message in flight. An old one has a reason to wait that the learner can see.
pub fn check_bubbles(learner: &Learner) -> Result<(), String> {
    let (state, run) = (&learner.play.state, learner.run());
    let (record, now) = (&run.record, state.head().at);
    let scene = state.show().cluster().scene(state.head().moment());
    let picture = state.show().cluster().picture(state.head().moment(), &learner.play.options());
    let is_past = |event: EventId| Some(event.0) <= state.head().event;
    for bubble in with_class(&picture, "flight") {
        let key = attribute(bubble, "data-key").unwrap().split(' ').next().unwrap();
        let id = MsgId(key.parse().unwrap());
        let (message, flight) =
            (record.message(id), scene.flights.iter().find(|flight| flight.id == id).unwrap());
        let sent = record.event(message.sent).at;
        let is_old = now.since(sent) > SHORT;
        let has_ended = message.delivered.is_some_and(is_past)
            || message.lost.is_some_and(is_past) && (is_old || !flight.is_lost);
        let client = [message.from, message.to].into_iter().min().unwrap();
        let is_service = |node| run.names().node(node).kind == NodeKind::Service;
        let has_moved_on = run.names().deployment.is_consensus()
            && (is_service(message.from) || is_service(message.to))
            && record.messages[id.0 as usize..].iter().any(|later| {
                is_past(later.sent)
                    && later.from == client
                    && is_service(later.to)
                    && later.conn > message.conn
            });
        if sent > now || has_ended || is_old && has_moved_on && flight.delay.is_none() {
            return Err(format!("stale bubble “{}”, sent at {sent}", text(bubble)));
        }
    }
    Ok(())
}

/// No countdown stays at zero.
pub fn check_countdowns(learner: &Learner) -> Result<(), String> {
    let (state, run) = (&learner.play.state, learner.run());
    let at_zero = |at| {
        let picture = state.show().cluster().picture(Moment::at(&run, at), &learner.play.options());
        let entries = with_class(&picture, "entry").into_iter().map(text);
        Vec::from_iter(entries.filter(|entry| entry.contains(" 0.0 s")))
    };
    let later = at_zero(state.head().at.plus(Micros::from_millis(500)));
    let stuck = at_zero(state.head().at).into_iter().find(|entry| later.contains(entry));
    stuck.map_or(Ok(()), |entry| Err(format!("a countdown stays at zero: {entry}")))
}

/// Presses *Play* and *Skip* for as long as the page allows that.
pub fn check_time_stops(learner: &Learner) -> Result<(), String> {
    let (mut play, run) = (learner.play.clone(), learner.run());
    let is_request = |note| matches!(note, Some(&(Testimony::Accept(..) | Testimony::Reject(..))));
    let last_request = run.record.events.iter().rfind(|event| is_request(event.note()));
    let quiet_since = last_request.map_or(learner.now, |event| event.at.max(learner.now));
    for _ in 0..3 {
        if play.state.at_end() || !play.state.allows(&PLAY) {
            break;
        }
        let from = play.state.head().at;
        play = play.after(PLAY);
        let to = play.halt().map_or(run.end, |halt| play.state.show().time(halt));
        if to.since(from) > LONG {
            return Err(format!("time runs from {from} to {to} without a stop"));
        }
        if to >= run.compiled.plan.until && to.since(quiet_since) > LONG {
            return Err(format!("time runs to the limit, but all wait since {quiet_since}"));
        }
        if play.halt().is_none() {
            break;
        }
        play = play.press(Press::Forward, from);
    }
    Ok(())
}

pub fn unguided_at(tab: usize, millis: u64) -> Learner {
    let mut learner = Learner::guided(tab);
    learner.press(Press::Free);
    learner.playback(PlaybackAction::Seek(Micros::from_millis(millis)));
    learner
}

pub fn node(learner: &Learner, id: &str) -> ProcId {
    learner.run().names().find(id).unwrap()
}

fn assert_each_control_works(learner: &Learner) {
    // A long run has hundreds of rows, of which the last ones are closest to the limit.
    let groups = groups(learner, &mut stream(1, 0));
    for (name, control) in groups.iter().flat_map(|group| group.iter().rev().take(12)) {
        assert_eq!(control.press(&mut learner.clone()), Ok(()), "{name}: {}", learner.words());
    }
}

#[test]
fn after_a_crash_of_the_only_server_time_waits_for_its_restart() {
    let mut learner = unguided_at(LEASE, 1_500);
    learner.act(Act::Crash(node(&learner, "lock-service")));
    while learner.play.state.allows(&PLAY) && !learner.play.state.at_end() {
        learner.send(PLAY);
        learner.watch_to_stop();
    }
    assert!(learner.now < Micros::from_secs(40), "{}", learner.now);
    assert_eq!(learner.play.main_label().unwrap(), "Restart the lock service");
    assert_each_control_works(&learner);
    learner.playback(PlaybackAction::End);
    assert_each_control_works(&learner);
    learner.press(Press::Main);
    assert!(learner.now < Micros::from_secs(40) && learner.words().contains("restarted"));
}

#[test]
fn at_the_limit_of_a_run_without_faults_each_control_works() {
    for tab in TABS {
        let mut learner = unguided_at(tab, 1_500);
        learner.playback(PlaybackAction::End);
        assert_each_control_works(&learner);
    }
}

#[test]
fn a_cut_off_leader_leaves_no_countdown_at_zero_and_no_old_bubble() {
    let mut learner = unguided_at(ZOOKEEPER, 6_300);
    learner.act(Act::Partition(Side::default().toggled(node(&learner, "zk-c"))));
    for half_seconds in 13..90 {
        learner.playback(PlaybackAction::Seek(Micros::from_millis(half_seconds * 500)));
        assert_eq!(
            check_countdowns(&learner).and(check_bubbles(&learner)),
            Ok(()),
            "{}",
            learner.now
        );
    }
    learner.act(Act::HealAll);
    assert_eq!(check_bubbles(&learner), Ok(()));
}

#[test]
fn after_a_wake_the_caption_speaks_of_the_pause_and_not_of_an_earlier_crash() {
    let mut learner = unguided_at(REDLOCK, 300);
    for act in [
        Act::Pause(B),
        Act::Crash(node(&learner, "redis-a")),
        Act::Crash(node(&learner, "redis-b")),
    ] {
        learner.act(act);
    }
    learner.playback(PlaybackAction::Seek(Micros::from_secs(5)));
    learner.act(Act::Wake(B));
    learner.send(PLAY);
    learner.watch_to_stop();
    has(&learner.words(), "You woke B. The pause of ");
    lacks(&learner.words(), "crash");
}

#[test]
fn with_the_fix_on_the_caption_says_why_a_stale_write_has_passed() {
    for (tab, why) in [
        (LEASE, "the storage had not seen a higher one yet"),
        (ZOOKEEPER, "the storage had not seen a higher one yet"),
        (REDLOCK, "Nobody had written since its read"),
    ] {
        let mut learner = Learner::frozen(tab);
        learner.press(Press::Free);
        learner.playback(PlaybackAction::Seek(Micros::from_millis(2_500)));
        learner.act(Act::Pause(A));
        learner.playback(PlaybackAction::Seek(Micros::from_secs(11)));
        learner.act(Act::Wake(A));
        learner.press(Press::Switch);
        learner.send(PLAY);
        learner.watch_to_stop();
        has(&learner.words(), "stale write of $110 was accepted");
        has(&learner.words(), why);
    }
}

#[test]
fn a_waiter_that_wakes_to_a_lapsed_grant_is_told_so() {
    let mut learner = unguided_at(LEASE, 1_500);
    learner.act(Act::Pause(B));
    learner.playback(PlaybackAction::Seek(Micros::from_secs(16)));
    learner.act(Act::Wake(B));
    has(&learner.words(), "B was granted the lock during the pause, and lost it again.");
}

#[test]
fn one_press_leads_from_free_play_back_to_the_first_story() {
    for tab in TABS {
        let mut learner = unguided_at(tab, 1_500);
        learner.act(Act::Crash(B));
        for press in [Press::Switch, Press::AddClient, Press::Story] {
            learner.press(press);
        }
        let first = Learner::guided(tab);
        assert_eq!((learner.words(), learner.run().hash()), (first.words(), first.run().hash()));
        assert!(!learner.play.is_free() && !learner.play.offers_switch());
    }
}

#[test]
fn a_delivered_message_loses_its_buttons_even_if_it_cannot_arrive() {
    for is_cut in [false, true] {
        let mut learner = unguided_at(LEASE, 2_500);
        let run = learner.run();
        let is_write = |id: &MsgId| {
            matches!(run.record.event(run.record.sending(*id)).note(), Some(Testimony::Write(..)))
        };
        let write = (0..).map(MsgId).find(is_write).unwrap();
        learner.act(Act::Hold(write));
        let sent = run.record.event(run.record.sending(write)).at;
        learner.playback(PlaybackAction::Seek(sent.plus(SHORT)));
        if is_cut {
            learner.act(Act::Isolate(A));
        }
        let offers_delivery = |learner: &Learner| {
            learner.buttons(None).iter().any(|(_, act)| *act == Act::Deliver(write))
        };
        assert!(offers_delivery(&learner));
        learner.act(Act::Deliver(write));
        assert!(!offers_delivery(&learner));
        has(&learner.words(), if is_cut { "You stopped delaying" } else { "You delivered" });
    }
}

#[test]
fn an_action_is_not_credited_with_what_an_earlier_fault_did() {
    let mut learner = unguided_at(ZOOKEEPER, 1_500);
    learner.act(Act::Isolate(B));
    has(&learner.words(), "B cannot reach a quorum");
    learner.playback(PlaybackAction::Seek(Micros::from_millis(1_700)));
    learner.act(Act::Partition(Side::default().toggled(node(&learner, "zk-a"))));
    lacks(&learner.words(), "B cannot reach");

    let mut learner = unguided_at(LEASE, 1_120);
    let (_, read) =
        learner.buttons(None).into_iter().find(|(name, _)| name.contains("“read")).unwrap();
    let Act::Hold(read) = read else { panic!("{read:?}") };
    learner.act(Act::Lose(read));
    learner.send(PLAY);
    learner.watch_to_stop();
    has(&learner.words(), "no reply");
    learner.press(Press::Switch);
    lacks(&learner.words(), "no reply");
}

#[test]
fn a_restarted_server_does_not_claim_to_have_seen_a_key_expire() {
    let mut learner = unguided_at(REDLOCK, 1_500);
    let server = node(&learner, "redis-a");
    learner.act(Act::Crash(server));
    learner.playback(PlaybackAction::Seek(Micros::from_secs(14)));
    learner.act(Act::Restart(server));
    let state = &learner.play.state;
    let picture = state.show().cluster().picture(state.head().moment(), &learner.play.options());
    assert_eq!(Vec::from_iter(with_class(&picture, "is-gone").into_iter().map(text)), [""; 0]);
}

#[test]
fn a_restarted_client_is_not_mistaken_for_its_earlier_self() {
    let mut learner = unguided_at(ZOOKEEPER, 700);
    learner.press(Press::AddClient);
    let run = learner.run();
    let turn = run
        .record
        .events
        .iter()
        .find(|event| event.node == B && matches!(event.note(), Some(Testimony::Believe(..))));
    learner.playback(PlaybackAction::Seek(turn.unwrap().at.plus(SHORT)));
    learner.act(Act::Reboot(B));
    let state = &learner.play.state;
    let scene = state.show().cluster().scene(state.head().moment());
    assert!(scene.clients.iter().all(|client| !client.is_woken));

    let run = learner.run();
    let is_expiry = |note| matches!(note, Some(&Testimony::Free(_, TruthEnd::Expired(_))));
    let expiry = run.record.events.iter().find(|event| is_expiry(event.note())).unwrap();
    learner.playback(PlaybackAction::Seek(expiry.at));
    has(&learner.words(), "B’s old session expired.");
}
