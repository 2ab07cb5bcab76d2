//! In random play, the caption names the learner's last action and what it has cost, and all views
//! show the same instant.

use lockscope_cluster::{Act, Moment, RowFault, short_name};
use lockscope_core::judge::Finding;
use lockscope_core::run::EditNumber;
use lockscope_core::sim::{Micros, MsgId};
use lockscope_playground::words;
use lockscope_state::Action;
use lockscope_state::action::{DragAction, PlaybackAction};
use lockscope_state::current_run::{Field, Number};
use lockscope_state::stage::StepSize;

use super::learner::{Learner, REDLOCK, TABS, read};
use super::links::opened;
use super::random_presses::press_at_random;
use crate::support::{replaying, seeds, stream, usual_or_full};

const PRESSES: usize = 25;

/// The words that a caption needs after a press, judged only by the press itself.
fn expected_words(learner: &Learner, press: &str) -> Option<String> {
    let name = |node| short_name(&learner.run(), node).to_lowercase();
    let on = |verb: &str, node| format!("{verb} {}", name(node));
    Some(match learner.last_act {
        Some(Act::Pause(node)) => on("paused", node),
        Some(Act::Wake(node)) => on("woke", node),
        Some(Act::Crash(node)) => on("crashed", node),
        Some(Act::Restart(node) | Act::Reboot(node)) => on("restarted", node),
        Some(Act::JumpClock(node)) => on("jumped", node),
        Some(Act::Cut(..) | Act::Isolate(_) | Act::Partition(_)) => "you cut".into(),
        Some(Act::Heal(..) | Act::Rejoin(_) | Act::HealAll) => "you healed".into(),
        Some(Act::Hold(_) | Act::AtRow { fault: RowFault::Delay(_), .. }) => "you held back".into(),
        Some(Act::Lose(_) | Act::AtRow { fault: RowFault::Lose(_), .. }) => "network lose".into(),
        Some(Act::Deliver(_)) => "you delivered".into(),
        Some(Act::AtRow { .. }) => "you paused".into(),
        _ if press == "AddClient" => "you added client".into(),
        _ if press == "Switch" => "you switched".into(),
        _ if press.starts_with("TTL") => "you set the".into(),
        _ => return None,
    })
}

/// A press that has changed the run.
struct Pressed {
    words: String,
    /// What the judge finds after this time is the press's outcome.
    at: Micros,
}

fn check_caption(
    learner: &Learner,
    pressed: &Pressed,
    seen: &mut [usize; 2],
) -> Result<(), String> {
    let (run, head) = (learner.run(), learner.play.state.head());
    if words(&learner.play).is_written {
        return Ok(());
    }
    let said = learner.words().to_lowercase().replace("the lock service", "lock service");
    let said = said.replace("the storage", "storage");
    // A message that cannot arrive has the other verb, which `dead_ends.rs` tests.
    let said = said.replace("you stopped delaying", "you delivered");
    let since = run.judgement.findings.iter().filter(|finding| {
        Some(finding.event().0) <= head.event && run.record.event(finding.event()).at > pressed.at
    });
    let mut needed = vec![&*pressed.words];
    needed.extend(since.filter_map(|finding| match finding {
        Finding::LostUpdate { .. } => Some(" gone"),
        Finding::StaleRejected { .. } | Finding::LegitRejected { .. } => Some(" rejected"),
        _ => None,
    }));
    seen[usize::from(needed.len() > 1)] += 1;
    if let Some(missing) = needed.iter().find(|words| !said.contains(**words)) {
        return Err(format!("no “{missing}” in: {said}"));
    }
    // Only the sentence on the learner's action may speak of a link or a message.
    let mut others = said.split(". ").filter(|sentence| !sentence.starts_with("you "));
    let blames = |sentence: &&str| {
        ["link", "cut off", "message from", "was lost"].iter().any(|words| sentence.contains(words))
            && !sentence.contains("lock was lost")
    };
    others.find(blames).map_or(Ok(()), |sentence| Err(format!("not the learner's: {sentence}")))
}

fn play(seed: u64, seen: &mut [usize; 2]) -> Result<(), String> {
    let (mut draw, mut learner) = (stream(seed, 5), Learner::free(seed as usize % TABS.len()));
    let mut pressed = None;
    for _ in 0..PRESSES {
        let before = learner.play.state.run_key();
        let press = press_at_random(&mut learner, &mut draw);
        if learner.play.state.run_key() != before {
            let at = learner.play.state.head().at;
            pressed = expected_words(&learner, &press).map(|words| Pressed { words, at });
        } else if press.starts_with("seek") {
            pressed = None;
        }
        for _ in 0..3 {
            let state = &learner.play.state;
            let place = format!(
                "SEED={seed}, at {} with {:?}, after {press}",
                state.head().at,
                state.edits()
            );
            let checked =
                pressed.iter().try_for_each(|pressed| check_caption(&learner, pressed, seen));
            checked.map_err(|fault| format!("{fault}\n{place}"))?;
            learner.watch(draw(6000) as f64);
        }
    }
    views_agree_on_the_way_back(learner).map_err(|fault| format!("{fault}\nSEED={seed}"))
}

/// Steps back through a run. Each fault that the rows have shown so far must be whole in the
/// cluster, and the caption must name no later one.
fn views_agree_on_the_way_back(mut learner: Learner) -> Result<(), String> {
    for _ in 0..40 {
        learner.playback(PlaybackAction::Step(StepSize::Event, false));
        let (state, said) = (&learner.play.state, learner.words());
        let (cluster, pending) = (state.show().cluster(), state.pending_events());
        let texts = state.story_rows().texts.iter();
        let rows = Vec::from_iter(texts.filter_map(|text| text.words(state.head().at, &pending)));
        let scene = cluster.scene(state.head().moment());
        for client in &scene.clients {
            let is_fault = |row: &&&str| {
                let fault = row.strip_prefix(&client.name).unwrap_or_default();
                [" pauses", " wakes", " crashes"].iter().any(|verb| fault.starts_with(verb))
            };
            let is_paused = rows.iter().rfind(is_fault).is_some_and(|row| row.contains(" pauses"));
            let is_named = said.starts_with(&format!("You paused {}.", client.name));
            if is_paused != client.condition.halt.is_some() || is_named && !is_paused {
                return Err(format!("{} at {}: {said}\n{rows:#?}", client.name, state.head().at));
            }
        }
        let settled = cluster.scene(Moment::at(&state.show().run, state.head().at));
        let names_links = said.starts_with("You cut") || said.starts_with("You healed");
        if names_links && scene.sides.cuts != settled.sides.cuts {
            return Err(format!(
                "the cluster has a part of the cut at {}: {said}",
                state.head().at
            ));
        }
    }
    Ok(())
}

#[test]
#[ignore = "long"]
fn the_caption_names_the_last_action_and_each_loss_or_rejection_since() {
    let mut seen = [0; 2];
    let series = seeds(usual_or_full(24, 300));
    let faults = Vec::from_iter(series.filter_map(|seed| play(seed, &mut seen).err()));
    assert!(faults.is_empty(), "{} series fail:\n{}", faults.len(), faults.join("\n\n"));
    assert!(replaying() || seen[0] > 400 && seen[1] > 10, "{seen:?}");
}

#[test]
fn a_step_back_to_a_partition_shows_all_of_it() {
    let file = read(include_str!("../../../lessons/earlier/playground-4.toml")).unwrap();
    let link = "#/play?v=1.8.kWMd.aqdV&edition=4&run=zookeeper.holder-cut-off&time=3410ms&part=free&e=ByqDQswhztxhyh0h1h2u";
    assert_eq!(views_agree_on_the_way_back(opened(&file, link)), Ok(()));
}

#[test]
fn a_message_that_is_delivered_at_once_is_still_the_last_action() {
    let mut learner = Learner::frozen(REDLOCK);
    learner.playback(PlaybackAction::Seek(Micros::from_millis(10)));
    learner.act(Act::Hold(MsgId(0)));
    learner.act(Act::Deliver(MsgId(0)));
    learner.playback(PlaybackAction::Seek(Micros::from_millis(20)));
    assert!(learner.words().starts_with("You delivered"), "{}", learner.words());
}

#[test]
fn a_scenarios_delay_is_not_the_learners_after_its_length_has_changed() {
    let has_delay = |learner: &Learner| {
        learner.play.state.edits().first().is_some_and(|edit| edit.starts_with("delay"))
    };
    let mut learner = Learner::in_each_scenario().into_iter().find(has_delay).unwrap();
    let field = Field::Edit(Number { edit: 0, span: EditNumber::Length });
    learner.send(Action::Drag(DragAction::Type(field.clone(), "2s".into())));
    learner.send(Action::Drag(DragAction::Enter(field)));
    assert!(learner.play.state.edits()[0].ends_with(" by 2s"));
    learner.playback(PlaybackAction::Seek(Micros::from_secs(1)));
    assert!(!learner.words().contains("You held back"), "{}", learner.words());
}
