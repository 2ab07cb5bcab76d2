//! The core course is done by hand: its goals, its questions that ask why, and its exercises.

use lockscope_cluster::{Act, RowFault};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_lesson::live::LiveValue;
use lockscope_lesson::{Level, NextLesson};
use lockscope_state::action::{AnswerAction, DragAction, PlaybackAction, StoryAction, TaskAction};
use lockscope_state::current_run::Field;
use lockscope_state::print::lesson_slides::of_lesson;
use lockscope_state::stage::View;
use lockscope_state::stage::row_menu::fault_groups;
use lockscope_state::story::main_button::MainEffect;
use lockscope_state::story::script::{Content, first_harm};
use lockscope_state::{Action, State};

use super::support::{after, next_slide, opened};
use crate::support::lessons;

fn core() -> Vec<State> {
    let course: toml::Table = include_str!("../../../lessons/course.toml").parse().unwrap();
    let ids = Vec::from_iter(
        course["chapters"].as_array().unwrap().iter().map(|own| own["core"].clone()),
    );
    let mut core = lessons();
    core.retain(|lesson| ids.contains(&lesson.id.as_str().into()));
    assert_eq!(core.len(), 6);
    for lesson in &mut core {
        lesson.next = Some(NextLesson { id: "next".into(), title: "Next".into() });
    }
    core.into_iter().map(opened).collect()
}

fn at_goal(mut state: State) -> State {
    while !state.has_goal() {
        assert_ne!(state.slide().content, Content::End, "{} has no goal", state.lesson().id);
        state = next_slide(&state);
    }
    state
}

/// Presses *Skip* until time stands.
fn skipped(mut state: State) -> State {
    while let Some(skip) = state.skip_action() {
        state = state.after(skip);
    }
    state
}

fn press_main(state: &State) -> State {
    let MainEffect::Do(action) = state.main_button().effect else { panic!("it leaves the lesson") };
    skipped(state.after(action))
}

/// Every fault that a row of the diagram or a node's menu offers.
fn presses(state: &State) -> Vec<Action> {
    let run = &state.show().run;
    let rows = (0..100).filter_map(|row| state.story_rows().text_of(row));
    let rows = rows.filter(|row| Some(row.completed.0) <= state.head().event);
    let groups = rows.flat_map(|row| fault_groups(run, &row.exchanges, 0));
    let faults = groups.flat_map(|group| group.choices);
    let mut acts = Vec::from_iter(faults.map(|(_, fault)| Act::AtRow { fault, plays: true }));
    for node in (0..run.names().nodes.len() as u16).map(ProcId) {
        acts.extend([Act::Pause, Act::Crash, Act::Reboot, Act::JumpClock].map(|act| act(node)));
    }
    acts.into_iter().map(|act| Action::Hand(act, state.head().at)).collect()
}

/// The attempts that the goal's own means offer: its number, its places for the pause, or the stage.
fn attempts(state: &State) -> Vec<Vec<Action>> {
    if let Some(name) = state.number_of_goal() {
        let drag = |halves: u64| {
            let length = LiveValue::Duration(Micros::from_millis(halves * 500));
            let tune = DragAction::Tune(Field::Live(name.into()), length);
            [tune, DragAction::LetGo].map(Action::Drag).to_vec()
        };
        return (1..30).map(drag).collect();
    }
    let places = state.pause_places().into_iter().filter(|place| !place.chosen);
    let moves = places.map(|place| Action::Story(StoryAction::MovePause(place.instruction)));
    let moves = Vec::from_iter(moves);
    let actions = if moves.is_empty() { presses(state) } else { moves };
    actions.into_iter().map(|action| vec![action]).collect()
}

#[test]
fn at_most_three_presses_in_a_row_only_advance() {
    let mut minutes = 0;
    for mut state in core() {
        // The press that has opened the lesson counts, and so does the one that leaves its summary.
        let (id, mut in_a_row) = (state.lesson().id.clone(), 1);
        minutes += state.lesson().minutes;
        assert!(state.lesson().predictions.iter().any(|question| question.asks_why()), "{id}");
        for _ in 0..=state.story.script().end {
            in_a_row = match state.asked() {
                Some(_) => 0,
                None if state.has_goal() => 1,
                None => in_a_row + 1,
            };
            assert!(in_a_row <= 3, "{id} #{}", state.slide().content.id(state.lesson()));
            state = next_slide(&state);
        }
    }
    assert!(minutes <= 22, "{minutes}");
}

#[test]
fn each_goal_can_be_met_and_missed_and_a_miss_is_explained() {
    for goal in core().into_iter().map(at_goal) {
        let id = &goal.lesson().id;
        assert!(goal.attempt_in_words().is_none() && goal.covers_band(), "{id}");
        let tried =
            attempts(&goal).into_iter().map(|actions| skipped(after(goal.clone(), actions)));
        let (met, missed): (Vec<_>, Vec<_>) =
            tried.filter(State::is_attempt).partition(State::deed_is_done);
        assert!(!met.is_empty() && !missed.is_empty(), "{id}");
        let mut explained = 0;
        for state in &missed {
            let words = state.attempt_in_words().expect(id);
            assert_eq!(state.main_button().label, "Show me", "{id}");
            let mut written = state.lesson().variants.iter().filter_map(|run| run.shows.as_ref());
            explained += usize::from(written.any(|shows| words.ends_with(shows)));
        }
        assert!(2 * explained > missed.len(), "{id}: {explained} of {}", missed.len());
        for state in &met {
            assert_eq!(state.attempt_in_words().as_deref(), Some("You did it."), "{id}");
            assert_eq!(press_main(state).story.slide(), goal.story.slide() + 1, "{id}");
        }
    }
}

#[test]
fn a_new_attempt_replaces_the_last() {
    for goal in core().into_iter().map(at_goal) {
        let all = attempts(&goal);
        let tried =
            |state: &State, actions: &[Action]| skipped(after(state.clone(), actions.to_vec()));
        let own = goal.edits().len();
        for missed in all.iter().step_by(7).map(|first| tried(&goal, first)) {
            let again = attempts(&missed).into_iter().map(|second| tried(&missed, &second));
            let mut solved = again.filter(State::deed_is_done);
            let is_clean = |state: State| state.edits().len() <= own + 2;
            assert!(solved.any(is_clean), "{} after {:?}", goal.lesson().id, missed.edits());
        }
    }
}

#[test]
fn a_restart_continues_the_attempt_that_a_crash_began() {
    let goal =
        core().into_iter().find(|state| state.lesson().id == "redlock").map(at_goal).unwrap();
    let node = goal.show().run.names().find("redis-c").unwrap();
    let press = |state: &State, act| skipped(state.after(Action::Hand(act, state.head().at)));
    let crashed = press(&goal, Act::Crash(node));
    assert!(!crashed.deed_is_done() && press(&crashed, Act::Restart(node)).deed_is_done());
}

#[test]
fn a_lesson_prints_a_page_for_each_slide_with_its_own_run() {
    for state in core() {
        let (deck, script) = (of_lesson(&state), state.story.script());
        let pages = Vec::from_iter(deck.children[1..].iter().map(|page| format!("{page:?}")));
        assert_eq!(pages.len(), script.end + 1);
        for (page, slide) in pages.iter().zip(&script.slides[..script.end]) {
            assert!(page.contains(&state.slide_title(slide.content)), "{page}");
            // A part that asks to drag a pause shows the picture in which one does that.
            let pictures = match page.contains("Drag") {
                true => &["Timing diagram"][..],
                false => &["cluster-box", "diagram-pane"],
            };
            assert!(pictures.iter().any(|picture| page.contains(picture)), "{page}");
        }
    }
}

#[test]
fn show_me_leads_on_and_gives_no_praise() {
    for goal in core().into_iter().map(at_goal) {
        let playing = goal.after(Action::Story(StoryAction::Next));
        assert!(playing.attempt_in_words().is_none());
        assert_eq!(skipped(playing).story.slide(), goal.story.slide() + 1);
    }
}

#[test]
fn a_question_that_asks_why_is_answered_with_a_reason() {
    for state in core() {
        let mut questions = state.lesson().predictions.iter();
        let question = questions.position(|question| question.asks_why()).unwrap();
        let asked = state.after(Action::Story(StoryAction::Open(Content::Question(question))));
        let right = asked.right_answer(question).expect("one reason holds");
        let answered = asked.after(Action::Answer(AnswerAction::Guess(right)));
        assert_eq!(answered.result_of_guess(question), Some(true));
    }
}

#[test]
fn a_pause_after_a_reply_comes_before_the_call_that_follows_it() {
    let goal =
        core().into_iter().find(|state| state.lesson().id == "one-redis").map(at_goal).unwrap();
    let is_after_reply = |press: &Action| {
        matches!(press, Action::Hand(Act::AtRow { fault: RowFault::PauseAfterReply(_), .. }, _))
    };
    let mut pauses = presses(&goal).into_iter().filter(is_after_reply);
    assert!(pauses.any(|press| goal.after(press).deed_is_done()));
}

#[test]
fn the_summary_offers_an_exercise_that_one_fault_and_the_main_button_solve() {
    for state in core() {
        let summary = state.after(Action::Story(StoryAction::Open(Content::End)));
        let id = &summary.lesson().id;
        assert!(summary.offers_exercise(), "{id}");
        assert_eq!(summary.main_button(), summary.button_to_next_lesson(), "{id}");
        let task = summary.after(Action::Task(TaskAction::Level(Some(Level::Help))));
        assert_eq!(task.task_needs_rows(), task.stage.front() == View::Diagram, "{id}");
        let mut solved = None;
        for press in presses(&task) {
            let mut state = skipped(task.after(press));
            for _ in 0..4 {
                if !state.has_solved() && (!state.at_end() || state.awaits_hand()) {
                    state = press_main(&state);
                }
            }
            assert_eq!(
                state.missing_for_task().is_none(),
                state.has_solved(),
                "{id}: {:?}",
                state.edits()
            );
            solved = solved.or(state.has_solved().then_some(state));
        }
        let solved = solved.expect(id);
        assert_eq!(solved.main_button().label, "Next lesson: Next", "{id}");
        let shown =
            after(task, [Action::Task(TaskAction::Solve), Action::Playback(PlaybackAction::End)]);
        assert!(!shown.has_solved() && shown.main_button().label == "Next lesson: Next", "{id}");
        let mut written = shown.lesson().variants.iter().filter_map(|run| run.shows.as_ref());
        assert!(written.any(|shows| *shows == shown.solution_in_words()), "{id}");
    }
}

#[test]
fn a_solved_exercise_plays_on_to_the_harm_that_follows_at_once() {
    let lesson = core().into_iter().find(|state| state.lesson().id == "ask-the-resource").unwrap();
    let task = lesson.after(Action::Task(TaskAction::Level(Some(Level::Help))));
    let mut tried = presses(&task).into_iter().map(|press| skipped(task.after(press)));
    let solved = tried.find(|state| state.edits() == ["drop resource>client-a#2"]).unwrap();
    assert!(solved.has_solved());
    assert_eq!(solved.head().event, Some(first_harm(&solved.show().run).expect("A pays twice")));
}

#[test]
fn each_challenge_can_be_missed_and_explains_the_miss() {
    let course: toml::Table = include_str!("../../../lessons/course.toml").parse().unwrap();
    let challenges = course["challenges"].as_array().unwrap();
    assert_eq!(challenges.len(), 12);
    for challenge in challenges {
        let [id, word] = ["lesson", "level"].map(|key| challenge[key].as_str().unwrap());
        let lesson = lessons().into_iter().find(|lesson| lesson.id == id).unwrap();
        let level = Level::ALL.into_iter().find(|level| level.word() == word);
        let task = opened(lesson).after(Action::Task(TaskAction::Level(level)));
        assert!(task.task().is_some(), "{id}");
        let to_end = |press| after(task.clone(), [press, Action::Playback(PlaybackAction::End)]);
        let misses = presses(&task).into_iter().map(to_end).filter(|state| !state.at_goal());
        let misses = Vec::from_iter(misses.take(3));
        assert!(!misses.is_empty(), "{id} cannot be missed");
        for miss in misses {
            let why = miss.missing_for_task().expect(id);
            assert!(miss.goal_status().contains(&why), "{id}: {}", miss.goal_status());
        }
    }
}
