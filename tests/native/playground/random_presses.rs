//! Thousands of random presses give no untrue word, no dead control, no stale bubble and no reset.

use lockscope_cluster::scene::Server;
use lockscope_cluster::{Act, Controls, Moment, Options, Side};
use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_lesson::Lesson;
use lockscope_playground::Press;
use lockscope_state::action::{EditAction, PlaybackAction};
use lockscope_state::{Action, Destination, State};

use super::claims::Reality;
use super::controls::{Control, groups};
use super::dead_ends::{check_bubbles, check_countdowns, check_time_stops};
use super::free_play::type_ttl;
use super::learner::{Learner, TABS, file};
use super::links::opened;
use super::row_faults::offered;
use super::surfaces::{Seen, check_sentences, check_surfaces};
use crate::cluster::scenes::{check_clients, check_server};
use crate::cluster::support::buttons;
use crate::diagram::rows::assert_true_at;
use crate::support::{lessons, replaying, seeds, stream, usual_or_full};

const PRESSES: usize = 30;
/// A phone has room for this many letters under the stage.
pub const MOST_LETTERS: usize = 200;

type Draw<'d> = &'d mut dyn FnMut(u64) -> u64;

/// What has happened before a time.
fn history(run: &Run, before: Micros) -> Vec<(Micros, String)> {
    let events = run.record.events.iter().take_while(|event| event.at < before);
    let decided = events.filter(|event| event.note().is_some());
    Vec::from_iter(decided.map(|event| (event.at, run.names().node(event.node).id.clone())))
}

/// Presses one of the cluster's buttons, or one in a node's menu.
fn press_a_button(learner: &mut Learner, draw: Draw) -> String {
    let node = ProcId(draw(learner.run().names().nodes.len() as u64 - 1) as u16);
    let mut buttons = learner.buttons((draw(3) == 0).then_some(node));
    buttons.retain(|(_, act)| !matches!(act, Act::Menu(_)));
    // Most presses would be on wires, and would soon bring each run to a standstill.
    let is_lively = |act: Act| {
        matches!(
            act,
            Act::Pause(_) | Act::Wake(_) | Act::Restart(_) | Act::Heal(..) | Act::Deliver(_)
        )
    };
    if draw(1) == 0 && buttons.iter().any(|(_, act)| is_lively(*act)) {
        buttons.retain(|(_, act)| is_lively(*act));
    }
    let (name, act) = buttons.swap_remove(draw(buttons.len() as u64 - 1) as usize);
    // In a run's last seconds the caption asks for nothing, but the press that frees it still starts time.
    let is_repair = learner.play.state.asked_act() == Some(act);
    let (before, is_asked) = (learner.clone(), is_repair || learner.play.asked_act().is_some());
    learner.act(act);
    assert!(before.is_playing() || is_asked || !learner.is_playing(), "{name} starts time");
    if !matches!(act, Act::Hold(_) | Act::Lose(_)) {
        assert!(learner.now >= before.play.state.head().at, "{name} goes back in time");
        let since = before.play.state.head().at;
        assert!(
            history(&learner.run(), since) == history(&before.run(), since),
            "{name} changes the past"
        );
    }
    name
}

pub fn press_at_random(learner: &mut Learner, draw: Draw) -> String {
    let is_free = learner.play.is_free();
    if let Some(asked) = learner.play.asked_act().filter(|_| draw(1) == 0) {
        learner.act(asked);
        return format!("{asked:?}");
    }
    let press = match draw(29) {
        0 => Press::Switch,
        1 | 2 if !is_free => Press::Free,
        1 => {
            let side = (0..3).map(|_| ProcId(draw(5) as u16)).fold(Side::default(), Side::toggled);
            let state = &learner.play.state;
            let has_cuts = state.show().cluster().scene(state.head().moment()).has_cuts;
            let act = if has_cuts { Act::HealAll } else { Act::Partition(side) };
            learner.act(act);
            return format!("{act:?}");
        }
        15 => Press::Forward,
        16 | 17 if let faults @ [_, ..] = &offered(&learner.play.state)[..] => {
            let (name, act) = faults[draw(faults.len() as u64 - 1) as usize].clone();
            learner.act(act);
            return name;
        }
        2 => Press::AddClient,
        3 if is_free => {
            let ttl = ["500ms", "2s", "4s", "7s", "30s"][draw(4) as usize];
            type_ttl(learner, ttl);
            return format!("TTL {ttl}");
        }
        4 => {
            learner.playback(PlaybackAction::Seek(Micros(draw(learner.now.0 + 5_000_000))));
            return format!("seek {}", learner.now);
        }
        5 => {
            learner.send(Action::Edit(EditAction::Undo));
            return "undo".into();
        }
        6 => {
            learner.playback(PlaybackAction::Pause);
            return "stop".into();
        }
        7..15 if !learner.is_playing() && !learner.play.state.at_end() => {
            learner.playback(PlaybackAction::Play);
            return "play".into();
        }
        _ => return press_a_button(learner, draw),
    };
    learner.press(press);
    format!("{press:?}")
}

fn check_words(learner: &Learner, seen: &mut Seen) -> Result<(), String> {
    let (run, state, words) = (learner.run(), &learner.play.state, learner.words());
    // Within one instant the world has no state to compare with.
    if Moment::at(&run, state.head().at).event != state.head().event {
        return Ok(());
    }
    let reality = Reality {
        is_stopped: !learner.is_playing(),
        is_checking: learner.play.is_checking(),
        ..Reality::at(&run, state.head().moment())
    };
    if words.is_empty() || words.chars().count() > MOST_LETTERS {
        return Err(format!("the caption does not fit: {words}"));
    }
    let said = state.page.notice().map_or(words.as_str(), |notice| words.trim_end_matches(notice));
    // A scenario's own words have their assertions, and `steps.rs` checks those of a step.
    if !lockscope_playground::words(&learner.play).is_written && !state.stage.stepped() {
        check_sentences(&reality, said, seen)?;
    }
    let scene = state.show().cluster().scene(state.head().moment());
    // A leader may crash before its followers have its last change.
    let is_whole = |server: &&Server| server.members.iter().all(|own| !own.condition.is_down);
    for server in scene.servers.iter().filter(is_whole) {
        check_server(server, &reality.world, reality.now);
    }
    check_clients(&scene, &run, &reality.world);
    // Cards and verdict cost more to check than the caption, so a run that plays gets samples.
    if learner.is_playing() && state.head().event.is_some_and(|event| event % 4 > 0) {
        return Ok(());
    }
    check_surfaces(state, &reality, seen)
}

fn play_at_random(seed: u64, seen: &mut Seen) -> Result<(), String> {
    let (mut draw, mut presses) = (stream(seed, 0), Vec::new());
    let mut learner = Learner::guided(seed as usize % TABS.len());
    for _ in 0..PRESSES {
        presses.push(press_at_random(&mut learner, &mut draw));
        let pressed = (learner.run().hash(), learner.play.state.head().at);
        for _ in 0..3 {
            let state = &learner.play.state;
            let place = format!(
                "SEED={seed}, at {} with {:?}, after {:?}",
                state.head().at,
                state.edits(),
                presses.last()
            );
            check_words(&learner, seen).map_err(|fault| format!("{fault}\n{place}"))?;
            learner.watch(draw(2500) as f64);
        }
        assert!(learner.run().hash() == pressed.0 && learner.now >= pressed.1, "it has reset");
    }
    let (link, state) = (learner.play.link(), &learner.play.state);
    let opened = opened(&file(), &link);
    assert_eq!(opened.play.state.page.link_notes(), [""; 0], "{link}");
    assert_eq!(
        (opened.run().hash(), opened.now),
        (learner.run().hash(), state.head().at),
        "{link}"
    );
    assert!(!opened.is_playing());
    Ok(())
}

#[test]
#[ignore = "long"]
fn random_presses_give_only_true_words_and_no_reset_and_a_link_to_the_same_moment() {
    let (series, mut seen) = (seeds(usual_or_full(18, 45)), Seen::new());
    let faults = Vec::from_iter(series.filter_map(|seed| play_at_random(seed, &mut seen).err()));
    assert!(faults.is_empty(), "{} series fail:\n{}", faults.len(), faults.join("\n\n"));
    assert!(replaying() || seen.len() >= 50, "only these sentences came up: {seen:#?}");
}

/// Presses any of the controls that the page offers, and looks at the stage after each press.
fn press_any_control(seed: u64, seen: &mut Seen) -> Result<(), String> {
    let (mut draw, mut learner) = (stream(seed, 6), Learner::guided(seed as usize % TABS.len()));
    let mut name = "Play freely".to_owned();
    if draw(3) > 0 {
        learner.press(Press::Free);
    }
    for _ in 0..PRESSES {
        let place = |name: &str, learner: &Learner| {
            format!("SEED={seed}, {name} at {} with {:?}", learner.now, learner.play.state.edits())
        };
        check_words(&learner, seen)
            .and_then(|()| check_bubbles(&learner))
            .and_then(|()| check_countdowns(&learner))
            .and_then(|()| check_time_stops(&learner))
            .map_err(|fault| format!("{fault}\n{}", place(&name, &learner)))?;
        let mut groups = groups(&learner, &mut draw);
        let mut group = groups.swap_remove(draw(groups.len() as u64 - 1) as usize);
        let control: Control;
        (name, control) = group.swap_remove(draw(group.len() as u64 - 1) as usize);
        let before = place(&name, &learner);
        control.press(&mut learner).map_err(|fault| format!("{fault}\n{before}"))?;
        learner.watch([0.0, 1_500.0, 6_000.0, 60_000.0][draw(3) as usize]);
    }
    Ok(())
}

#[test]
#[ignore = "long"]
fn each_control_does_something_and_leaves_a_true_picture() {
    let (series, mut seen) = (seeds(usual_or_full(4, 300)), Seen::new());
    let faults = Vec::from_iter(series.filter_map(|seed| press_any_control(seed, &mut seen).err()));
    assert!(faults.is_empty(), "{} series fail:\n{}", faults.len(), faults.join("\n\n"));
}

#[test]
#[ignore = "long"]
fn random_presses_keep_the_sequence_diagram_true() {
    for seed in seeds(3) {
        let (mut draw, mut learner) =
            (stream(seed, 2), Learner::guided(seed as usize % TABS.len()));
        for width in [620, 390, 1200].into_iter().cycle().take(PRESSES) {
            press_at_random(&mut learner, &mut draw);
            let name = format!("SEED={seed}, at {width} px with {:?}", learner.play.state.edits());
            assert_true_at(&learner.play.state.show().run, width, &name);
            learner.watch(draw(5000) as f64);
        }
    }
}

/// Presses a few buttons of a lesson's cluster, and looks at random moments of each new run.
fn press_in_lesson(lesson: &Lesson, seed: u64, seen: &mut Seen) -> Result<(), String> {
    let mut draw = stream(seed, 1);
    let seek = |state: &State, at| state.after(Action::Playback(PlaybackAction::Seek(Micros(at))));
    let mut state = State::open(lesson.clone(), &Destination::default()).expect("it opens");
    for _ in 0..5 {
        let wait = [500_000, 2_000_000, 15_000_000][draw(2) as usize];
        state = seek(&state, state.head().at.0 + 1 + draw(wait));
        let node = ProcId(draw(state.show().run.names().nodes.len() as u64 - 1) as u16);
        let menu = (draw(3) == 0).then_some(node);
        let side = (draw(3) == 0).then(Side::default);
        let options = Options { menu, side, controls: Controls::All, ..Options::default() };
        let mut all = buttons(&state.show().cluster().picture(state.head().moment(), &options));
        all.retain(|(_, act)| !matches!(act, Act::Menu(_) | Act::Choose(_)));
        if all.is_empty() {
            continue;
        }
        state =
            state.after(Action::Hand(all[draw(all.len() as u64 - 1) as usize].1, state.head().at));
        let run = state.show().run.clone();
        let mut any = || run.record.events[draw(run.record.events.len() as u64 - 1) as usize].at;
        for at in [any(), any(), any(), run.end] {
            let moment = seek(&state, at.0.max(1));
            let reality = Reality::at(&moment.show().run, moment.head().moment());
            let caption = moment.show().cluster().caption(moment.head().moment());
            check_sentences(&reality, &format!("{} {}", caption.title, caption.text), seen)
                .and_then(|()| check_surfaces(&moment, &reality, seen))
                .map_err(|fault| {
                    format!("{fault}\nSEED={seed}, {} at {at} with {:?}", lesson.id, state.edits())
                })?;
        }
    }
    Ok(())
}

#[test]
#[ignore = "long"]
fn random_presses_in_lessons_give_only_true_words() {
    let ids = [
        "break-it",
        "efficiency-or-correctness",
        "one-redis",
        "lease-expiration",
        "fencing-tokens",
        "zookeeper-recipe",
        "etcd",
        "redlock",
    ];
    let (all, mut seen) = (lessons(), Seen::new());
    let faults = Vec::from_iter(seeds(48).filter_map(|seed| {
        let lesson = all.iter().find(|own| own.id == ids[seed as usize % ids.len()]).unwrap();
        press_in_lesson(lesson, seed, &mut seen).err()
    }));
    assert!(faults.is_empty(), "{} series fail:\n{}", faults.len(), faults.join("\n\n"));
    assert!(replaying() || seen.len() >= 30, "only these sentences came up: {seen:#?}");
}
