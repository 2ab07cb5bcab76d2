//! Tests of the story: where playing stops, deeds, questions, and words that stay true.

use lockscope_cluster::Act;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_lesson::{Lesson, Level};
use lockscope_state::action::{
    AnswerAction, EditAction, PlaybackAction, PresentAction, StageAction, StoryAction, TaskAction,
    WorkbenchAction,
};
use lockscope_state::links::address::Route;
use lockscope_state::stage::{StepSize, View};
use lockscope_state::story::main_button::MainEffect;
use lockscope_state::story::script::Content;
use lockscope_state::story::{Fit, Pace};
use lockscope_state::{Action, State};

use super::support::{arrived, next_slide, opened, race};
use crate::support::{Draws, cases, lessons, lessons_in, seeds};

fn newest(id: &str) -> State {
    let editions = lessons().into_iter().filter(|lesson| lesson.id == id);
    opened(editions.max_by_key(|lesson| lesson.edition).expect("the lesson exists"))
}

fn every_lesson() -> Vec<Lesson> {
    [lessons(), cases(), lessons_in("lessons/earlier")].concat()
}

fn slide(state: &State) -> String {
    state.slide().content.id(state.lesson())
}

/// Lets the story play to its next slide, and a question's guard pass.
fn played(state: State) -> State {
    let state = arrived(state);
    state.after(Action::Story(StoryAction::Read(state.story.slide())))
}

/// Presses the main button until the story shows this slide.
fn pressed_to(mut state: State, wanted: &str) -> State {
    while slide(&state) != wanted {
        state = pressed(&state);
    }
    state
}

fn pressed(state: &State) -> State {
    played(press(state))
}

fn press(state: &State) -> State {
    let MainEffect::Do(action) = state.main_button().effect else { panic!("the story is over") };
    state.after(action)
}

fn with_pause(state: &State, length: &str) -> State {
    let edits = vec![format!("pause client-a before write#1 for {length}")];
    state.after(Action::Edit(EditAction::Open(state.variant(), edits, 0)))
}

#[test]
fn each_press_turns_one_part_and_the_story_waits_there() {
    let mut state = newest("break-it");
    for (button, stop) in [
        ("Pause A for 12 s", "break"),
        ("Go on", "expired"),
        ("Go on", "b-deposits"),
        ("Next: A question", "question.1"),
        ("Show the answer", "answer.1"),
        ("Next: $20 is gone", "lost"),
        ("Next: Who can stop it?", "mend"),
        ("Compare the numbers", "rejected"),
        ("Go on", "again"),
        ("Next: Summary", "story.end"),
    ] {
        assert_eq!(state.main_button().label, button);
        state = pressed(&state);
        assert_eq!(slide(&state), stop);
        assert!(!state.playback().playing && state.reading_ms().is_none(), "{stop}");
        assert_eq!(
            state.shows_tokens(),
            ["mend", "rejected", "again", "story.end"].contains(&stop)
        );
    }
    assert_eq!(state.made(), 0, "the story's runs are not the learner's work");
}

#[test]
fn every_lesson_shows_each_slide_once_with_its_own_run() {
    for lesson in every_lesson() {
        let mut state = opened(lesson);
        for index in 0..=state.story.script().end {
            let (now, place) = (state.slide(), format!("{} {}", state.lesson().id, slide(&state)));
            assert_eq!((state.story.slide(), state.story.fit()), (index, Fit::Exact), "{place}");
            assert!(now.event.is_none() || now.event == state.head().event, "{place}");
            if let Content::Question(question) = now.content {
                let asks_why = state.lesson().predictions[question].asks_why();
                assert_eq!(state.open_question().is_none(), asks_why, "{place}");
                assert!(state.right_answer(question).is_some(), "{place}");
            }
            state = next_slide(&state);
        }
    }
}

#[test]
fn a_link_opens_the_slide_and_the_moment_that_it_was_made_on() {
    for mut state in [newest("break-it"), newest("fencing-tokens"), race()] {
        for _ in 0..=state.story.script().end {
            for sent in [
                state.clone(),
                state.after(Action::Playback(PlaybackAction::Start)),
                state.after(Action::Playback(PlaybackAction::Step(StepSize::Event, true))),
            ] {
                let address = Route::of(&sent);
                let Route::Lesson { place, .. } = Route::parse(&address) else {
                    panic!("{address}")
                };
                let got = State::open((**sent.lesson()).clone(), &place).expect("it opens");
                assert_eq!(
                    (slide(&got), got.show().hash()),
                    (slide(&sent), sent.show().hash()),
                    "{address}"
                );
                assert!(got.head().event == sent.head().event, "{address}");
            }
            state = next_slide(&state);
        }
    }
}

#[test]
fn hurried_presses_skip_neither_the_question_nor_the_accident() {
    let hurry = |state: State, _| press(&state);
    let asked = (0..20).fold(newest("break-it"), hurry);
    assert_eq!(slide(&asked), "question.1");
    let answered = hurry(asked.after(Action::Answer(AnswerAction::Guess(1))), 0);
    assert_eq!((slide(&answered).as_str(), answered.story.pace()), ("answer.1", Pace::Still));
    assert_eq!((answered.guess_for(0), answered.right_answer(0)), (Some(1), Some(2)));
    assert_eq!(answered.ringed(), answered.head().event);
}

#[test]
fn the_time_line_does_not_pass_a_question_and_going_back_keeps_the_words() {
    let asked = next_slide(&newest("break-it")).after(Action::Playback(PlaybackAction::End));
    assert!(asked.open_question().is_some() && asked.verdict().is_none());
    let back = pressed(&asked).after(Action::Playback(PlaybackAction::Seek(Micros::from_secs(11))));
    assert_eq!((slide(&back).as_str(), back.ringed()), ("answer.1", None));
}

#[test]
fn the_switch_does_what_the_button_does_and_takes_it_back() {
    let asked = pressed_to(newest("break-it"), "question.1");
    assert!(asked.offered_defence().is_none());
    let harmed = pressed(&asked);
    assert!(harmed.offered_defence().is_some());
    let on = played(harmed.after(Action::Edit(EditAction::Defend(0))));
    assert_eq!(slide(&on), "rejected");
    let off = on.after(Action::Edit(EditAction::Defend(0)));
    assert_eq!((slide(&off).as_str(), off.show().hash()), ("mend", harmed.show().hash()));
}

#[test]
fn the_story_offers_no_switch_that_leaves_the_harm() {
    let mut lesson = (**newest("break-it").lesson()).clone();
    lesson.defences[0].edit.text = "set lease.ttl 11s".into();
    assert!(pressed_to(opened(lesson), "answer.1").offered_defence().is_none());
}

#[test]
fn a_wrong_answer_gets_its_own_explanation() {
    let asked = pressed_to(newest("break-it"), "question.1");
    let question = &asked.lesson().predictions[0];
    for (index, answer) in question.answers.iter().enumerate() {
        let answered = asked.after(Action::Answer(AnswerAction::Guess(index)));
        assert_eq!(answered.feedback(0) == question.why, answer.misconception.is_none());
    }
}

#[test]
fn a_longer_pause_keeps_the_story_but_not_its_question() {
    let longer = with_pause(&next_slide(&newest("break-it")), "20s");
    assert_eq!((slide(&longer).as_str(), longer.story.fit()), ("break", Fit::Retimed));
    assert_eq!(next_slide(&next_slide(&longer)).skipped_question(), Some(Content::Question(0)));
    let harmed = pressed(&pressed_to(longer.clone(), "b-deposits"));
    assert_eq!(slide(&harmed), "lost");
    let mended = pressed(&pressed(&harmed));
    assert_eq!((slide(&mended).as_str(), &mended.edits()[0]), ("rejected", &longer.edits()[0]));
}

#[test]
fn a_pause_with_another_outcome_replaces_the_words() {
    let told = next_slide(&newest("break-it"));
    // With 9.5 s the verdict is the same, but the other deposit is lost.
    for length in ["3s", "9.5s"] {
        let other = with_pause(&told, length);
        assert!(!other.shows_slide() && other.verdict().is_some(), "{length}");
        assert_eq!(other.main_button().label, "Back to 12 s");
        assert_eq!(Route::of(&pressed(&other)), Route::of(&told));
    }
}

#[test]
fn a_goal_accepts_any_way_and_says_what_is_missing() {
    let state = newest("lease-expiration");
    let part =
        state.lesson().beats.iter().position(|beat| beat.id == "beat-it").expect("it is there");
    let state = state.after(Action::Story(StoryAction::Open(Content::Part(part))));
    let moved =
        |before: &str| played(state.after(Action::Story(StoryAction::MovePause(before.into()))));
    assert!(moved("work").missing_for_goal().is_some() && moved("work").shows_slide());
    assert!(moved("write").deed_is_done());
    let delayed = state.after(Action::Edit(EditAction::Open(
        state.variant(),
        vec!["delay client-a>storage#2 by 12s".into()],
        0,
    )));
    assert!(delayed.deed_is_done());
    let seen = delayed.after(delayed.skip_action().expect("the attempt plays"));
    assert_eq!(slide(&pressed(&seen)), "question.1");
}

#[test]
fn a_class_turns_each_part_by_hand_and_its_hands_stay() {
    let class = newest("break-it").after(Action::Present(PresentAction::Enter));
    assert_eq!(slide(&pressed(&class)), "break");
    let asked = pressed_to(class, "question.1");
    let voted =
        asked.after(Action::Answer(AnswerAction::Hands { answer: 2, round: 1, count: Some(12) }));
    let again = pressed(&voted).after(Action::Story(StoryAction::Back));
    assert_eq!((again.asked(), again.story.answers().hands[0][2]), (Some(0), [None, Some(12)]));
}

#[test]
fn a_linked_run_keeps_its_slide() {
    let state = race();
    let part = state.lesson().links_to("starved").expect("a part links to it");
    let starved =
        state.lesson().variants.iter().position(|v| v.name == "starved").expect("it is there");
    let linked = state
        .after(Action::Story(StoryAction::Open(Content::Part(part))))
        .after(Action::Story(StoryAction::Follow(starved)));
    assert!(linked.linked_run().is_some() && linked.verdict().is_some());
    assert_eq!(next_slide(&linked).story.slide(), linked.story.slide() + 1);
}

fn random_action(state: &State, draws: &mut Draws) -> Action {
    match draws.up_to(14) {
        0 => Action::Story(StoryAction::Back),
        1 => Action::Answer(AnswerAction::Guess(0)),
        2 => Action::Edit(EditAction::Defend(0)),
        3 => Action::Edit(EditAction::Undo),
        4 => Action::Edit(EditAction::Add(format!("set lease.ttl {}s", 8 + draws.up_to(8)))),
        5 => Action::Playback(PlaybackAction::Seek(Micros::from_secs(draws.up_to(20)))),
        6 => Action::Playback(PlaybackAction::Step(StepSize::Event, true)),
        7 => Action::Playback(PlaybackAction::Pause),
        8 => Action::Workbench(WorkbenchAction::Open(!state.workbench.is_open())),
        9 => Action::Story(StoryAction::Read(state.story.slide())),
        10 | 11 => Action::Story(StoryAction::GoOn),
        _ => Action::Story(StoryAction::GoOn),
    }
}

#[test]
#[ignore = "long"]
fn after_any_actions_questions_are_true_and_the_story_reaches_its_end() {
    let starts = ["break-it", "lease-expiration", "fencing-tokens"].map(newest);
    for seed in seeds(60) {
        let mut draws = Draws::new(seed);
        let mut state = starts[seed as usize % starts.len()].clone();
        for _ in 0..40 {
            state = state.after(random_action(&state, &mut draws));
            assert!(!state.is_travelling() || state.playback().playing, "the story hangs");
            if state.open_question().is_some() {
                let written =
                    state.current.written()[state.slide().variant].as_ref().expect("it has a run");
                assert_eq!(state.show().hash(), written.hash());
            }
        }
        let end = state.story.script().end;
        let state = (0..=end).fold(played(state), |state, _| next_slide(&state));
        assert_eq!(state.story.slide(), end);
    }
}

#[test]
fn a_deed_names_its_run_only_while_that_plays() {
    let before = pressed_to(newest("efficiency-or-correctness"), "efficiency");
    let playing = press(&before);
    assert_eq!(playing.playing_deed().map(|deed| &*deed.button), Some("Guard money instead"));
    assert_eq!(playing.main_button().label, "Skip ahead");
    assert!(before.playing_deed().is_none() && played(playing).playing_deed().is_none());
}

#[test]
fn an_invoice_number_is_no_money() {
    let amount = |state: &State| lockscope_narrate::amount(&state.show().run, 7);
    let deposit = newest("efficiency-or-correctness");
    assert_eq!(amount(&deposit), "$7");
    assert_eq!(amount(&pressed_to(deposit, "card.2")), "7");
}

#[test]
fn the_summary_gives_way_to_an_attack_that_equals_one_of_the_lessons_runs() {
    let summary = pressed_to(newest("fencing-tokens"), "story.end");
    for variant in 0..summary.lesson().variants.len() {
        let edits = lockscope_state::own_edits(summary.lesson(), variant);
        let watching = summary.after(Action::Edit(EditAction::Watch(variant, edits)));
        assert!(watching.playback().playing && !watching.shows_slide(), "variant {variant}");
        let back = watching.after(Action::Story(StoryAction::Resume));
        assert!(back.shows_slide(), "variant {variant}");
        assert_eq!(slide(&back), "story.end");
    }
}

#[test]
fn a_task_leads_back_to_the_summary_and_its_run() {
    let summary = pressed_to(newest("lease-expiration"), "story.end");
    let task = summary.after(Action::Task(TaskAction::Level(Some(Level::Help))));
    let back = task.after(Action::Story(StoryAction::Resume));
    assert!(!task.shows_slide() && back.shows_slide());
    assert_eq!((slide(&back), back.show().hash()), (slide(&summary), summary.show().hash()));
}

#[test]
fn back_to_the_story_brings_back_the_picture_of_its_words() {
    let story = newest("redlock");
    let paused = story.after(Action::Hand(Act::Pause(ProcId(5)), story.head().at));
    for tab in [View::Steps, View::Timing, View::Diagram] {
        let elsewhere = paused.after(Action::Stage(StageAction::Tab(tab)));
        let back = elsewhere.after(Action::Story(StoryAction::Resume));
        assert_eq!(back.shown_picture(Some(View::Steps)), View::Cluster, "{tab:?}");
    }
}
