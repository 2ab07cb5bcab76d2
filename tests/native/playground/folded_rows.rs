//! At each stop of a scenario or a core lesson, the sequence diagram shows what the words are about.

use lockscope_core::sim::EventId;
use lockscope_diagram::timing::Outcome;
use lockscope_diagram::{Mark, Shape};
use lockscope_playground::Press;
use lockscope_state::action::{PlaybackAction, SelectAction, StageAction};
use lockscope_state::stage::StepSize;
use lockscope_state::story::script::Content;
use lockscope_state::{Action, State};

use super::first_stories::COMMANDS;
use super::learner::{FILE, LEASE, Learner, REDLOCK, TABS, ZOOKEEPER, parsed};
use crate::support::lessons;
use crate::ui::support::{next_slide, opened};

/// The diagram's box beside the cluster, in a window of 1366 by 650 pixels.
const LAPTOP: Action = Action::Stage(StageAction::Resize { width: 531, height: 516 });
const CORE: [&str; 6] = [
    "lease-expiration",
    "fencing-tokens",
    "one-redis",
    "zookeeper-recipe",
    "redlock",
    "ask-the-resource",
];

fn rows(state: &State) -> Vec<String> {
    let (texts, pending) = (state.story_rows().texts.iter(), state.pending_events());
    texts.filter_map(|text| Some(text.words(state.head().at, &pending)?.into())).collect()
}

/// How many rows have scrolled away at the top.
fn hidden_rows(state: &State) -> usize {
    let least = state.news().map_or(0, |news| state.least_offset(news, state.stage.size().height));
    let offset = if least > 0 { state.resting_offset(least) } else { return 0 };
    state.story_rows().count_above(offset + state.covered_by_header(offset) - 7)
}

/// What is wrong at a stop. The words speak of the rows since the event `since`.
fn flaws(state: &State, since: u32, place: &str) -> Vec<String> {
    let (story, pending) = (state.story_rows(), state.pending_events());
    let names = story.folds.iter().filter_map(|fold| fold.name(state.head().at, &pending));
    let mut flaws = Vec::from_iter(names.filter(|name| !name.contains(" gives ")));
    let earlier =
        story.top_from(EventId(since + 1)).map_or(usize::MAX, |top| story.count_above(top - 3));
    if hidden_rows(state) > earlier {
        flaws.push(format!("{} new rows are out of sight", hidden_rows(state) - earlier));
    }
    flaws.into_iter().map(|flaw| format!("{place}: {flaw}")).collect()
}

/// A scenario at each of its stops.
fn stops(mut learner: Learner) -> Vec<Learner> {
    learner.send(LAPTOP);
    learner.stops()
}

#[test]
fn each_first_story_has_few_rows_and_no_command_in_them() {
    for (tab, most, wanted) in [
        (LEASE, 18, &["A: acquire gives granted"][..]),
        (
            ZOOKEEPER,
            26,
            &["C: acquire gives lock-2, waits for lock-1", "B: notified gives holds the lock"],
        ),
        (REDLOCK, 20, &["A: acquire gives 3 of 5, holds the lock; B gets 1"]),
    ] {
        let all = stops(Learner::guided(tab));
        for row in all.iter().flat_map(|stop| rows(&stop.play.state)) {
            assert!(!COMMANDS.iter().any(|command| row.contains(command)), "{row}");
        }
        let state = &all.last().unwrap().play.state;
        let crosses_bars = |mark: &Mark| {
            matches!(mark.shape, Shape::Backing { .. }) && mark.from <= state.head().at
        };
        let last = rows(state);
        assert!(!state.show().picture.marks.iter().any(crosses_bars), "{last:#?}");
        assert!(last.len() <= most, "{last:#?}");
        assert!(wanted.iter().all(|row| last.iter().any(|own| own.starts_with(row))), "{last:#?}");
    }
}

#[test]
fn each_stop_of_each_scenario_shows_its_new_rows_and_the_result_of_each_fold() {
    let mut all = Vec::new();
    // The herd has more new rows than any window. `scenarios.rs` lists those that its words name.
    let is_herd = |learner: &Learner| learner.play.scenario_name() == "zookeeper.herd";
    for learner in Learner::in_each_scenario().into_iter().filter(|learner| !is_herd(learner)) {
        let (name, mut since) = (learner.play.scenario_name().to_owned(), 0);
        for (index, stop) in stops(learner).iter().enumerate() {
            let state = &stop.play.state;
            all.extend(flaws(state, since, &format!("{name}, stop {}", index + 1)));
            since = state.head().event.unwrap();
        }
    }
    assert_eq!(all, [""; 0]);
}

#[test]
fn each_part_of_each_core_lesson_does_the_same() {
    let mut all = Vec::new();
    for lesson in lessons().into_iter().filter(|lesson| CORE.contains(&lesson.id.as_str())) {
        let mut state = opened(lesson).after(LAPTOP);
        while state.slide().content != Content::End {
            let next = next_slide(&state);
            let goes_on = next.slide().variant == state.slide().variant;
            let since = state.head().event.filter(|_| goes_on).or(next.head().event).unwrap_or(0);
            let place = format!("{} {}", next.lesson().id, next.slide().content.id(next.lesson()));
            if next.slide().content != Content::End {
                all.extend(flaws(&next, since, &place));
            }
            state = next;
        }
    }
    assert_eq!(all, [""; 0]);
}

#[test]
fn a_fold_opens_on_a_press_and_on_a_step_and_while_a_story_teaches_its_calls() {
    let all = stops(Learner::guided(ZOOKEEPER));
    let has_call = |learner: &Learner, call: &str| {
        rows(&learner.play.state).iter().any(|row| row.starts_with(call))
    };
    assert!(has_call(&all[2], "B: watch lock-0") && !has_call(&all[4], "B: watch"));

    let mut pressed = all[6].clone();
    let first = pressed.play.state.story_rows().folds[0].event();
    pressed.send(Action::Select(SelectAction::Event(first.0)));
    assert!(has_call(&pressed, "A: getChildren") && !has_call(&pressed, "B: getChildren"));

    let (mut stepping, mut heard) = (all[6].clone(), String::new());
    stepping.playback(PlaybackAction::Start);
    for _ in 0..30 {
        stepping.playback(PlaybackAction::Step(StepSize::Event, true));
        heard += &stepping.play.state.stepped_rows();
    }
    for call in ["A: create", "A: getChildren", "C: exists lock-1", "to B: NodeDeleted"] {
        assert!(heard.contains(call), "{call}: {heard}");
    }
}

#[test]
fn a_stage_without_a_diagram_lays_none_out_until_it_is_needed() {
    let mut learner = Learner::of(
        Learner::free(ZOOKEEPER).play.after(Action::Stage(StageAction::RoomForBoth(false))),
    );
    learner.press(Press::AddClient);
    let has_picture =
        |play: &lockscope_playground::Play| !play.state.show().picture.marks.is_empty();
    assert!(!has_picture(&learner.play));
    let step = Action::Playback(PlaybackAction::Step(StepSize::Event, true));
    let switch = Action::Stage(StageAction::Front(lockscope_state::stage::View::Diagram));
    assert!(has_picture(&learner.play.after(Action::Stage(StageAction::RoomForBoth(true)))));
    assert!(has_picture(&learner.play.after(step)) && has_picture(&learner.play.after(switch)));
}

#[test]
#[ignore = "long"]
fn each_outcome_of_a_pause_spans_at_least_a_second() {
    let file = parsed(FILE);
    for tab in TABS {
        let outcome = |tenths: u32| {
            let pause = [format!("pause client-a before write#1 for {}ms", 100 * tenths)];
            let compiled = file.compile(&file.variants[tab].name, &pause).unwrap();
            Outcome::of(&lockscope_core::run::Run::of(compiled)).label
        };
        let band = Vec::from_iter((1..=150).map(outcome));
        let stretches =
            Vec::from_iter(band.chunk_by(|one, next| one == next).map(|all| (&*all[0], all.len())));
        let labels = Vec::from_iter(stretches.iter().take(4).map(|stretch| stretch.0));
        assert_eq!(labels, ["safe", "lucky", "A’s $10 lost", "B’s $20 lost"], "{stretches:?}");
        // The last stretch is cut off by the end of the range.
        assert!(stretches.iter().rev().skip(1).all(|(_, tenths)| *tenths > 10), "{stretches:?}");
    }
}
