//! A caption of free play is no older than its picture. Each token, holder and duration that it
//! names is the one that the cluster shows at that moment.

use std::rc::Rc;

use lockscope_cluster::scene::{Client, Scene};
use lockscope_cluster::{Act, Moment};
use lockscope_core::judge::Testimony;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_lesson::live::LiveValue;
use lockscope_narrate::account::Belief;
use lockscope_narrate::{figure, span};
use lockscope_playground::{Press, words};
use lockscope_state::Action;
use lockscope_state::action::{DragAction, PlaybackAction};
use lockscope_state::current_run::Field;
use lockscope_state::current_run::number_field::in_seconds;

use super::claims::{Reality, filled};
use super::dead_ends::{node, unguided_at};
use super::free_play::type_ttl;
use super::learner::{A, B, LEASE, Learner, REDLOCK, SIXTH_EDITION, TABS, ZOOKEEPER, read};
use super::links::opened;
use super::surfaces::{Seen, check_sentences};
use crate::cluster::support::{has, lacks, text, with_class};
use crate::support::{replaying, seeds, stream, usual_or_full};

const PLAY: Action = Action::Playback(PlaybackAction::Play);
const PRESSES: usize = 8;

/// The cluster beside a caption.
struct Picture<'l> {
    learner: &'l Learner,
    scene: &'l Scene,
}

/// A sentence with `{}` for its names and numbers, and whether the picture agrees with these.
type Rule = (&'static str, fn(&Picture, &[&str]) -> bool);

/// A sentence must satisfy each rule whose pattern it has.
const RULES: &[Rule] = &[
    ("{} has the lock", |p, w| p.card(w[0]).is_none_or(|card| card.belief == Belief::True)),
    ("Nobody has the {}", |p, _| p.scene.clients.iter().all(|card| card.belief != Belief::True)),
    ("{} thinks it holds the lock, but {}", |p, w| p.is_stale(w[0])),
    ("{} got the lock{}", |p, w| p.has_no_other_holder(w[0])),
    ("{} with the same token {}", |p, w| p.holders_tokens().iter().all(|token| token == w[1])),
    ("{} sent token {}, but {}", |p, w| p.token_of(w[0]).is_none_or(|token| token == w[1])),
    ("{}’s lock expired", |p, w| p.has_no_newer_lock(w[0])),
    ("{}’s session expired", |p, w| p.has_no_newer_lock(w[0])),
    ("{}’s session expired at the next tick after its {} timeout", |p, w| {
        p.has_no_newer_lock(w[0]) && p.is_term(w[1])
    }),
    ("{}’s keys fell below a quorum", |p, w| p.has_no_newer_lock(w[0])),
    ("{} lost the lock", |p, w| p.has_no_newer_lock(w[0])),
    ("{} had lost the lock by then", |p, w| p.has_no_newer_lock(w[0])),
    ("{}’s library reported the lock as lost", |p, w| p.has_no_newer_lock(w[0])),
    ("{} was granted the lock during the pause, and lost it again", |p, w| {
        p.has_no_newer_lock(w[0])
    }),
    ("{} got a quorum, but too late", |p, w| p.has_no_newer_lock(w[0])),
    ("{} wrote ${}", |p, w| w[1].contains(' ') || p.is_balance(w[1])),
    ("{} stale write of ${} was accepted", |p, w| p.is_balance(w[1])),
    ("{} wrote {} over {}’s {}, and the storage accepted it", |p, w| {
        let terms =
            w[1].split_whitespace().filter_map(|term| term.strip_prefix('$')?.parse::<i64>().ok());
        p.is_balance(&terms.sum::<i64>().to_string())
    }),
    ("You set the {} to {}", |p, w| p.is_term(w[1])),
    ("You woke {}", |p, w| p.card(w[0]).is_none_or(|card| card.condition.halt.is_none())),
    ("The pause of {} has done no harm so far", |p, w| {
        let woken = p.learner.words();
        let client = woken.strip_prefix("You woke ").map(|rest| &rest[..1]);
        client.and_then(|name| p.pause_of(name)).is_none_or(|length| length == w[0])
    }),
];

impl Picture<'_> {
    fn card(&self, name: &str) -> Option<&Client> {
        self.scene.clients.iter().find(|card| card.name == name)
    }

    fn is_stale(&self, name: &str) -> bool {
        self.card(name).is_none_or(|card| matches!(card.belief, Belief::Stale | Belief::AsksAgain))
    }

    fn has_no_newer_lock(&self, name: &str) -> bool {
        self.card(name).is_none_or(|card| card.belief != Belief::True)
    }

    fn has_no_other_holder(&self, name: &str) -> bool {
        self.scene.clients.iter().all(|card| card.name == name || card.belief != Belief::True)
    }

    /// The length of the finished pause that a card names.
    fn pause_of(&self, name: &str) -> Option<&str> {
        self.card(name)?.condition.past.as_deref()?.strip_prefix("was paused ")
    }

    fn token_of(&self, name: &str) -> Option<String> {
        Some(figure(self.learner.run().names(), self.card(name)?.token?))
    }

    /// The tokens that the lock service shows for its holder.
    fn holders_tokens(&self) -> Vec<String> {
        let servers = || self.scene.servers.iter();
        let keys = servers().flat_map(|server| &server.keys).filter(|key| key.holds);
        let entries = servers().flat_map(|server| &server.queues).flat_map(|(_, queue)| queue);
        let entries = entries.filter(|entry| entry.holds).map(|entry| entry.token);
        let tokens = keys.map(|key| key.token).chain(entries).flatten();
        tokens.map(|token| figure(self.learner.run().names(), token)).collect()
    }

    /// Whether each countdown of a key or a session has this full length.
    fn is_term(&self, length: &str) -> bool {
        terms(self.scene).into_iter().all(|term| span(term) == length)
    }

    fn is_balance(&self, value: &str) -> bool {
        let mut values = self.scene.servers.iter().flat_map(|server| &server.values);
        values.all(|own| own.value.to_string() == value)
    }
}

/// The full length of each countdown on a key or a znode.
fn terms(scene: &Scene) -> Vec<Micros> {
    let keys = scene.servers.iter().flat_map(|server| &server.keys).map(|key| key.timer);
    let queues = scene.servers.iter().flat_map(|server| &server.queues);
    let entries = queues.flat_map(|(_, queue)| queue).map(|entry| entry.timer);
    keys.chain(entries).flatten().map(|timer| timer.span).collect()
}

/// Compares the caption on screen with the picture, and with what has really happened.
fn check_frame(learner: &Learner, seen: &mut Seen) -> Result<(), String> {
    let (run, state, said) = (learner.run(), &learner.play.state, learner.words());
    // Within one instant, a server's card may still lack what the caption reports.
    if Moment::at(&run, state.head().at).event != state.head().event {
        return Ok(());
    }
    let scene = state.show().cluster().scene(state.head().moment());
    let picture = Picture { learner, scene: &scene };
    for sentence in said.split(". ").map(|sentence| sentence.trim_end_matches('.')) {
        for (pattern, agrees) in RULES {
            let Some(parts) = filled(pattern, sentence) else { continue };
            *seen.entry(pattern).or_default() += 1;
            if !agrees(&picture, &parts) {
                return Err(format!("the picture contradicts: {sentence}\nin: {said}"));
            }
        }
    }
    if learner.is_playing() || words(&learner.play).is_written {
        return Ok(());
    }
    let is_checking = learner.play.is_checking();
    let reality = Reality::at(&run, state.head().moment());
    let said = state.page.notice().map_or(said.as_str(), |notice| said.trim_end_matches(notice));
    check_sentences(&Reality { is_stopped: true, is_checking, ..reality }, said, &mut Seen::new())
}

/// Plays until time stops, or for this many milliseconds on screen, and checks each caption.
fn play_on(learner: &mut Learner, millis: u64, seen: &mut Seen) -> Result<(), String> {
    if !learner.is_playing() && !learner.play.state.at_end() {
        learner.send(PLAY);
    }
    let mut checked = None;
    for _ in 0..millis / 250 {
        learner.watch(250.0);
        let frame = (learner.play.state.head(), learner.is_playing());
        if checked.replace(frame) != Some(frame) {
            check_frame(learner, seen)?;
        }
    }
    Ok(())
}

/// Pauses, wakes, crashes or restarts a node, or changes a setting.
fn press_at_random(learner: &mut Learner, draw: &mut dyn FnMut(u64) -> u64) {
    let (run, state) = (learner.run(), learner.play.state.clone());
    let world = state.show().world(state.head());
    let nodes = Vec::from_iter((0..run.names().nodes.len() as u16).map(ProcId));
    let ends = Vec::from_iter(nodes.iter().filter_map(|node| match world.is_down(*node) {
        true => Some(Act::Restart(*node)),
        false => world.halt(*node).map(|_| Act::Wake(*node)),
    }));
    let mut any = |kind| {
        let nodes = Vec::from_iter(run.names().of_kind(kind));
        nodes[draw(nodes.len() as u64 - 1) as usize]
    };
    let (client, server) = (any(NodeKind::Client), any(NodeKind::Service));
    let act = match draw(9) {
        _ if !ends.is_empty() && draw(2) > 0 => ends[draw(ends.len() as u64 - 1) as usize],
        0 => return learner.press(Press::Switch),
        1 => return type_ttl(learner, ["0.5", "2", "4", "7", "30"][draw(4) as usize]),
        2 => Act::Crash(client),
        3 => Act::Crash(server),
        4 => Act::Reboot(server),
        _ => Act::Pause(client),
    };
    let menu = matches!(act, Act::Reboot(_) | Act::Crash(_));
    let offered = [None, menu.then_some(client), menu.then_some(server)];
    if offered.into_iter().flat_map(|menu| learner.buttons(menu)).any(|(_, own)| own == act) {
        learner.act(act);
    }
}

fn play_at_random(seed: u64, seen: &mut Seen) -> Result<(), String> {
    let mut draw = stream(seed, 7);
    let mut learner = unguided_at(seed as usize % TABS.len(), 1_500 + draw(6_000));
    let played = (0..PRESSES).try_for_each(|_| {
        press_at_random(&mut learner, &mut draw);
        check_frame(&learner, seen)?;
        for _ in 0..=draw(1) {
            play_on(&mut learner, [1_000, 5_000, 30_000][draw(2) as usize], seen)?;
        }
        // The caption is longer while time stands.
        let later = learner.now.plus(Micros::from_millis(draw(1) * draw(8_000)));
        learner.playback(PlaybackAction::Pause);
        learner.playback(PlaybackAction::Seek(later));
        check_frame(&learner, seen)
    });
    let state = &learner.play.state;
    played.map_err(|fault| {
        format!("{fault}\nSEED={seed}, at {} with {:?}", state.head().at, state.edits())
    })
}

#[test]
fn in_random_free_play_each_token_holder_and_duration_matches_the_picture() {
    let (series, mut seen) = (seeds(usual_or_full(9, 100)), Seen::new());
    let faults = Vec::from_iter(series.filter_map(|seed| play_at_random(seed, &mut seen).err()));
    assert!(faults.is_empty(), "{} series fail:\n{}", faults.len(), faults.join("\n\n"));
    println!("{seen:#?}");
    let least = usual_or_full(8, 16) as usize;
    assert!(replaying() || seen.len() >= least, "only these sentences came up: {seen:#?}");
}

/// Each caption from here up to this second of the run, both while time runs and where it stops.
fn captions_until(learner: &mut Learner, second: u64) -> Vec<String> {
    let mut captions = vec![learner.words()];
    while learner.now < Micros::from_secs(second) && !learner.play.state.is_stuck() {
        if !learner.is_playing() {
            learner.send(PLAY);
        }
        learner.watch(100.0);
        assert_eq!(check_frame(learner, &mut Seen::new()), Ok(()), "at {}", learner.now);
        captions.push(learner.words());
    }
    captions.dedup();
    captions
}

/// The Lease tab, just after its lock service has crashed while A has the lock and B waits.
fn after_a_crash() -> (Learner, ProcId) {
    let mut learner = unguided_at(LEASE, 1_500);
    let service = node(&learner, "lock-service");
    learner.act(Act::Crash(service));
    (learner, service)
}

fn seek(learner: &mut Learner, second: u64) {
    learner.playback(PlaybackAction::Seek(Micros::from_secs(second)));
}

fn scene(learner: &Learner) -> Rc<Scene> {
    learner.play.state.show().cluster().scene(learner.play.state.head().moment())
}

#[test]
fn a_waiter_that_was_paused_through_its_lease_is_no_surprise_as_a_second_holder() {
    let mut learner = unguided_at(LEASE, 1_500);
    learner.act(Act::Pause(B));
    seek(&mut learner, 16);
    learner.act(Act::Wake(B));
    let captions = captions_until(&mut learner, 30).join("\n");
    has(&captions, "B thinks it holds the lock, but A has it.");
    lacks(&captions, "not paused");
    lacks(&captions, "while B still");
}

#[test]
fn the_remark_on_a_repeated_token_goes_with_the_next_grant() {
    let (mut learner, service) = after_a_crash();
    learner.act(Act::Restart(service));
    has(&captions_until(&mut learner, 10).join("\n"), "with the same token 41");
    captions_until(&mut learner, 17);
    let later = captions_until(&mut learner, 25).join("\n");
    has(&later, "has done no harm so far. A has the lock.");
    lacks(&later, "token 41");
}

#[test]
fn the_remark_on_an_expired_lock_goes_when_its_client_gets_another() {
    let (mut learner, service) = after_a_crash();
    // A asks for the lock again in the next moment.
    learner.playback(PlaybackAction::Seek(Micros::from_millis(10_250)));
    learner.act(Act::Restart(service));
    let captions = captions_until(&mut learner, 20).join("\n");
    has(&captions, "A’s lock expired.");
    has(&captions, "A has the lock.");
    lacks(&captions, "A’s lock expired. A has the lock.");
}

#[test]
fn after_a_restart_of_the_lock_service_each_client_asks_again_and_gets_the_lock() {
    // The longer outages also swallow A’s next request, and B’s second one.
    for restart in [2, 12, 45] {
        let (mut learner, service) = after_a_crash();
        seek(&mut learner, restart);
        learner.act(Act::Restart(service));
        let run = learner.run();
        let soon = Micros::from_secs(restart)..Micros::from_secs(restart + 40);
        for client in [A, B] {
            let mut own = run.record.events.iter().filter(|event| event.node == client);
            let has_lock = own.any(|event| {
                soon.contains(&event.at) && matches!(event.note(), Some(Testimony::Believe(..)))
            });
            assert!(has_lock, "{client:?} after a restart at {restart} s");
        }
    }
}

#[test]
fn a_waiter_that_is_no_longer_queued_does_not_wait_for_its_turn() {
    let card = |learner: &Learner| {
        let (state, options) = (&learner.play.state, learner.play.options());
        let picture = state.show().cluster().picture(state.head().moment(), &options);
        text(with_class(&picture, "client-card")[1])
    };
    has(&card(&unguided_at(LEASE, 1_500)), "for its turn");
    let (mut learner, service) = after_a_crash();
    learner.act(Act::Restart(service));
    seek(&mut learner, 5);
    has(&card(&learner), "no longer queued");
    lacks(&card(&learner), "for its turn");
}

fn ttl_field(learner: &Learner) -> Field {
    Field::Live(learner.play.state.ttl().unwrap().0.into())
}

/// Types into the field for the TTL, and returns the message with which it refuses the text.
fn refusal(learner: &mut Learner, text: &str) -> Option<String> {
    type_ttl(learner, text);
    learner.play.state.current.editing().typed.as_ref()?.2.clone()
}

#[test]
fn a_session_of_30_s_outlasts_a_pause_of_13_s() {
    let mut learner = unguided_at(ZOOKEEPER, 4_000);
    assert_eq!(refusal(&mut learner, "30"), None);
    learner.act(Act::Pause(A));
    seek(&mut learner, 17);
    learner.act(Act::Wake(A));
    has(&learner.words(), "A’s lock had outlasted the pause.");
    assert_eq!(terms(&scene(&learner)), [Micros::from_secs(30); 3]);
}

#[test]
fn the_field_shows_the_timeout_that_the_servers_grant_to_a_link_that_asks_for_more() {
    let link = "#/play?edition=6&run=zookeeper&time=5s&part=own&edits=set%20session.timeout%2030s";
    let learner = opened(&read(SIXTH_EDITION).unwrap(), link);
    assert_eq!(learner.play.state.ttl().unwrap().1, Micros::from_secs(30));
    let granted = Micros::from_secs(10);
    assert_eq!(terms(&scene(&learner)), [granted; 3]);
    let shown = learner.play.state.field_value(&ttl_field(&learner));
    assert_eq!(shown, Some(LiveValue::Duration(granted)));
}

#[test]
fn the_field_for_the_ttl_takes_exactly_the_range_that_its_message_states() {
    for (tab, ends, outside) in [
        (LEASE, ["0.001", "600"], ["-5", "0", "600.001"]),
        (REDLOCK, ["0.001", "600"], ["-5", "0", "600.001"]),
        (ZOOKEEPER, ["1", "60"], ["0", "0.999", "60.001"]),
    ] {
        let mut learner = unguided_at(tab, 1_500);
        let message = format!("Enter a value from {} to {} seconds.", ends[0], ends[1]);
        for text in outside {
            assert_eq!(refusal(&mut learner, text), Some(message.clone()), "{text} in tab {tab}");
        }
        for (text, beyond) in ends.into_iter().zip([-1_000_000, 1_000_000]) {
            assert_eq!(refusal(&mut learner, text), None, "{text} in tab {tab}");
            learner.send(Action::Drag(DragAction::Nudge(ttl_field(&learner), beyond)));
            assert_eq!(in_seconds(learner.play.state.ttl().unwrap().1), text);
        }
    }
}

#[test]
fn after_a_crash_of_a_redlock_node_no_fold_begins_with_the_clean_up_of_an_attempt() {
    for mut learner in [Learner::frozen(REDLOCK), Learner::free(REDLOCK)] {
        learner.press(Press::Free);
        learner.playback(PlaybackAction::Seek(Micros::from_millis(1_500)));
        learner.act(Act::Crash(node(&learner, "redis-a")));
        seek(&mut learner, 60);
        let (state, pending) = (&learner.play.state, learner.play.state.pending_events());
        let texts = state.story_rows().texts.iter();
        let rows = Vec::from_iter(texts.filter_map(|text| text.words(state.head().at, &pending)));
        has(&rows.join("\n"), "A has no quorum: 0 of 5\nA: EVAL delete if it is");
        lacks(&rows.join("\n"), "EVAL again");
    }
}
