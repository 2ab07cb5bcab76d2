//! Tests of tasks, and of tokens sent by hand.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_lesson::Level;
use lockscope_state::action::{EditAction, PlaybackAction, SelectAction, TaskAction};
use lockscope_state::current_run::faults::MenuChoice;
use lockscope_state::links::address::Route;
use lockscope_state::story::tasks::StepStatus;
use lockscope_state::{Action, Destination, State};

use super::support::{after, open, opened, race_in_workbench, spoilt};
use crate::support::{inject, lessons, released};

fn variant(state: &State) -> &str {
    state.lesson().variants[state.variant()].name.as_str()
}

const BREAK_IT: &str = "01-break-it";
const RACE: &str = "05-lease-expiration";
const FENCING: &str = "06-fencing-tokens";

#[test]
fn only_a_change_fulfils_a_task() {
    for lesson in lessons() {
        let file = lesson.id.as_str();
        for level in lesson.tasks.iter().map(|task| task.level) {
            let state = opened(lesson.clone()).after(Action::Task(TaskAction::Level(Some(level))));
            let (index, task) = state.task().expect(file);
            assert_eq!(variant(&state), task.variant, "{file}");
            // Watching to the end is not enough.
            let watched = state.after(Action::Playback(PlaybackAction::End));
            assert!(!watched.at_goal() && !watched.story.tasks().solved[index], "{file} {level:?}");
            // The solution loads at once, and never counts as the learner's own.
            let solved = watched.after(Action::Task(TaskAction::Solve));
            assert!(solved.shows_solution() && !solved.at_goal(), "{file} {level:?}");
            let seen = solved.after(Action::Playback(PlaybackAction::End));
            assert!(seen.at_goal() && !seen.story.tasks().solved[index], "{file} {level:?}");
            // Nor does its link, or a step back and forth. In another browser, the link counts.
            let Route::Lesson { place, .. } = Route::parse(&Route::of(&seen)) else {
                panic!("{file}")
            };
            let linked = State::open(lesson.clone(), &place).expect(file);
            assert!(linked.has_solved(), "{file} {level:?}");
            let linked = linked.with_shown_solutions(|shown| shown == level);
            let redone =
                after(seen.clone(), [EditAction::Undo, EditAction::Redo].map(Action::Edit));
            for again in
                [linked, redone].map(|one| one.after(Action::Playback(PlaybackAction::End)))
            {
                assert!(again.at_goal() && !again.story.tasks().solved[index], "{file} {level:?}");
            }
            let respell = |text: &str| text.replace("crash", "kill").replace(".5s", "500ms");
            let edits = task.solution.iter().map(|edit| respell(&edit.text)).collect();
            let retyped = seen.after(Action::Edit(EditAction::Open(state.variant(), edits, 0)));
            assert!(retyped.shows_solution(), "{file} {level:?}");
            let edits = task.solution.iter().map(|edit| edit.text.clone()).collect();
            let own = state.after(Action::Edit(EditAction::Open(state.variant(), edits, 0)));
            let own = own.after(Action::Playback(PlaybackAction::End));
            assert!(own.has_solved() && own.story.tasks().solved[index], "{file} {level:?}");
            // One undo restores the previous edits.
            let back = seen.after(Action::Edit(EditAction::Undo));
            assert_eq!(back.edits(), state.edits(), "{file} {level:?}");
            assert!(!back.at_goal() && !back.story.tasks().solved[index], "{file} {level:?}");
        }
    }
}

#[test]
fn a_task_opens_on_the_picture_that_it_needs_and_no_single_switch_solves_it() {
    let mut easy = Vec::new();
    for lesson in lessons() {
        for level in lesson.tasks.iter().map(|task| task.level) {
            let state = opened(lesson.clone()).after(Action::Task(TaskAction::Level(Some(level))));
            let has_rows = state.cluster().is_none() && state.head().event.is_some();
            assert!(
                has_rows == state.task_needs_rows() && !state.workbench.is_open(),
                "{}",
                lesson.id
            );
            for (index, defence) in state.defences() {
                let switched = state.after(Action::Edit(EditAction::Defend(index)));
                if switched.after(Action::Playback(PlaybackAction::End)).at_goal() {
                    easy.push(format!("{} {level:?}: {}", lesson.id, defence.title));
                }
            }
        }
    }
    assert_eq!(easy, [""; 0]);
}

#[test]
fn steps_are_given_open_or_done_as_far_as_the_run_was_seen() {
    let step_statuses = |state: &State| {
        let steps = state.task().map_or(0, |(_, t)| t.steps.len());
        (0..steps).map(|i| state.status(i)).collect::<Vec<_>>()
    };
    let state = open(BREAK_IT).after(Action::Task(TaskAction::Level(Some(Level::Help))));
    use StepStatus::{Done, Given, Open};
    assert_eq!(step_statuses(&state), [Given, Open, Open, Open]);
    let state = state.after(Action::Task(TaskAction::Solve));
    assert_eq!(step_statuses(&state), [Given, Open, Open, Open]);
    // At 7.2 s A has resumed, and its write is in flight.
    let state = state.after(Action::Playback(PlaybackAction::Seek(Micros::from_millis(7_220))));
    assert_eq!(step_statuses(&state), [Given, Done, Done, Open]);
    let state = state.after(Action::Playback(PlaybackAction::End));
    assert_eq!(step_statuses(&state), [Given, Done, Done, Done]);
    // Steps stay done after a rewind.
    assert_eq!(
        step_statuses(&state.after(Action::Playback(PlaybackAction::Start))),
        [Given, Done, Done, Done]
    );
}

#[test]
fn a_goal_is_said_once() {
    let state = after(
        open(RACE),
        [
            Action::Task(TaskAction::Level(Some(Level::Challenge))),
            Action::Playback(PlaybackAction::Start),
            Action::Edit(EditAction::Add("delay client-a>resource#2 by 12s".into())),
        ],
    );
    let reached = state.after(Action::Playback(PlaybackAction::End));
    let words = |state: &State| format!("{:?}", state.page.spoken().1);
    assert!(words(&reached).contains("You have reached the goal"), "{}", words(&reached));
    let again = after(
        reached,
        [Action::Playback(PlaybackAction::Start), Action::Playback(PlaybackAction::End)],
    );
    assert!(!words(&again).contains("You have reached the goal"), "{}", words(&again));
}

#[test]
fn a_level_survives_the_address_and_the_undo_list() {
    let state = after(
        open(FENCING),
        [Action::Task(TaskAction::Level(Some(Level::Help))), Action::Edit(EditAction::Send(41))],
    );
    let address = Route::of(&state);
    let Route::Lesson { place, .. } = Route::parse(&address) else { panic!("{address}") };
    let again = State::open(released(FENCING), &place).expect("it runs");
    assert_eq!(
        (again.story.level(), again.edits(), again.head()),
        (state.story.level(), state.edits(), state.head())
    );
    assert_eq!(again.status(0), StepStatus::Given);
    assert_eq!(again.status(1), StepStatus::Done);
    let story = after(state, [Action::Edit(EditAction::Undo), Action::Edit(EditAction::Undo)]);
    assert_eq!((story.story.level(), variant(&story)), (None, "base"));
    assert_eq!(story.after(Action::Edit(EditAction::Redo)).story.level(), Some(Level::Help));
    // A link with only a level opens the starting run of that level's task.
    let place = Destination { level: Some(Level::Help), ..Destination::default() };
    let bare = State::open(released(FENCING), &place).expect("it runs");
    assert_eq!(variant(&bare), "by-hand");
    // A lesson that has no such task opens with its story.
    let mut plain = released(BREAK_IT);
    plain.tasks.clear();
    assert_eq!(State::open(plain, &place).expect("it runs").story.level(), None);
}

#[test]
fn tokens_are_sent_one_after_the_other_and_the_learner_sees_each() {
    let state = open(FENCING).after(Action::Task(TaskAction::Level(Some(Level::Help))));
    let state = after(state, [41, 43, 42].map(|value| Action::Edit(EditAction::Send(value))));
    assert_eq!(
        state.edits()[1..],
        [
            "at 1s send resource 42",
            "at 2s send resource 41",
            "at 3s send resource 43",
            "at 4s send resource 42"
        ]
    );
    assert_eq!(state.head().at, Micros::from_secs(4));
    assert!(state.at_goal());
    // During a run, the token is sent at the playhead. Earlier events do not change.
    let race = after(
        open(FENCING),
        [
            Action::Playback(PlaybackAction::Seek(Micros::from_millis(10_500))),
            Action::Edit(EditAction::Send(42)),
        ],
    );
    assert_eq!(race.edits()[1], "at 10500ms send resource 42");
}

#[test]
fn an_address_with_an_endless_edit_is_answered_in_a_sentence() {
    let place =
        Destination { edits: Some(vec!["at 0s ".repeat(20_000)]), ..Destination::default() };
    let state = State::open(released(RACE), &place).expect("it runs");
    assert_eq!(state.edits(), lockscope_state::own_edits(state.lesson(), 0));
    let [words] = state.page.link_notes() else { panic!("one sentence") };
    assert!(
        words.starts_with("The page skipped the invalid edit “at 0s at 0s") && words.len() < 700,
        "{words}"
    );
}

#[test]
fn a_perspective_survives_the_address() {
    let state = open(FENCING).after(Action::Select(SelectAction::Perspective(Some(ProcId(1)))));
    let placed = |address: &str| match Route::parse(address) {
        Route::Lesson { place, .. } => State::open(released(FENCING), &place).expect("it runs"),
        other => panic!("{other:?}"),
    };
    let again = placed(&Route::of(&state));
    assert_eq!(again.workbench.selection().perspective.as_ref().map(|e| e.node), Some(ProcId(1)));
    assert!(again.page.link_notes().is_empty(), "{:?}", again.page.link_notes());
    let strange = placed("#/lesson/fencing-tokens?view=as-nobody");
    assert!(
        strange.workbench.selection().perspective.is_none()
            && strange.page.link_notes()[0].contains("no node “nobody”")
    );
}

#[test]
fn the_longest_edit_that_the_page_itself_makes_survives_the_address() {
    let place = Destination { variant: Some("fifty".into()), ..Destination::default() };
    let state = State::open(released("13-herd"), &place).expect("it runs");
    let clients: Vec<ProcId> = (0..50).map(ProcId).collect();
    let sides = MenuChoice::Sides(clients, vec![ProcId(50)]);
    let cut = inject("Cut", ProcId(0), sides, Micros::from_secs(1));
    let broken = state.after(cut);
    assert!(broken.edits().last().expect("it was made").len() > 500);
    let Route::Lesson { place, .. } = Route::parse(&Route::of(&broken)) else { panic!("a lesson") };
    let again = State::open(released("13-herd"), &place).expect("it runs");
    assert_eq!((again.edits(), again.page.link_notes()), (broken.edits(), &[][..]));
}

#[test]
fn in_a_task_nothing_is_asked_and_the_verdict_is_not_kept_back() {
    let state = after(
        open(RACE),
        [Action::Task(TaskAction::Level(Some(Level::Help))), Action::Playback(PlaybackAction::End)],
    );
    assert!(state.asked().is_none() && state.at_end() && state.verdict().is_some());
}

#[test]
fn what_is_wrong_with_tasks_evidence_and_links_is_said_at_its_place() {
    for (from, to, said, at) in [
        ("[^packets]", "[^pakets]", "no evidence `pakets`; the entries are `promise`", "[^pakets]"),
        (
            "id = \"packets\"",
            "id = \"parcels\"",
            "expected `[^parcels]` in the text",
            "id = \"parcels\"",
        ),
        (
            "id = \"packets\"",
            "id = \"trade\"",
            "found the evidence `trade` twice",
            "id = \"trade\"",
        ),
        (
            "kind = \"inference\"",
            "kind = \"rumour\"",
            "expected one of `recorded`, `source`",
            "kind = \"rumour\"",
        ),
        ("(run:starved)", "(run:straved)", "no variant `straved`", "(run:straved)"),
        ("level = \"challenge\"", "level = \"help\"", "a second task of the level", "[[task]]"),
        (
            "level = \"challenge\"",
            "level = \"exam\"",
            "expected one of `help` and `challenge`",
            "level = \"exam\"",
        ),
        (
            "\"no pause client-b\"",
            "\"no pauze client-b\"",
            "no kind of event `pauze`",
            "\"no pauze client-b\"",
        ),
        (
            "solution = [\"delay client-a>resource#2 by 12s\"]",
            "solution = []",
            "in the solution of `challenge`",
            "\"corruption >= 1\",\n",
        ),
        (
            "done = [\"corruption >= 1\", \"check",
            "done = [\"corruption == 0\", \"check",
            "in the solution of `help`",
            "done = [\"corruption == 0\"",
        ),
        (
            "variant = \"checked\"",
            "variant = \"own-check\"",
            "already reaches the goal",
            "done = [\"corruption >= 1\", \"check",
        ),
        (
            "done = \"check client-a value 1\"",
            "done = \"pause client-a\"",
            "0 of 4 steps of `help` are done from the start",
            "done = [\"corruption >= 1\", \"check",
        ),
    ] {
        let (text, errors) = spoilt(RACE, from, to);
        let error = errors.iter().find(|e| e.message.contains(said));
        let line = error.unwrap_or_else(|| panic!("{to}: {errors:#?}")).place.line;
        let found = text.lines().nth(line - 1).unwrap_or("");
        assert!(found.contains(at.trim_end()), "{to}: {error:?} at `{found}`");
    }
}

#[test]
fn why_at_the_very_end_asks_about_the_last_event() {
    let ended = race_in_workbench().after(Action::Playback(PlaybackAction::End));
    let asked = ended.after(Action::Select(SelectAction::Why(None)));
    assert_eq!(asked.workbench.selection().chosen, ended.show().last());
    assert!(
        asked.workbench.selection().asked.is_some()
            && format!("{:?}", asked.page.spoken().1).contains("explains the causes"),
        "{:?}",
        asked.page.spoken()
    );
}

#[test]
fn a_client_whose_program_is_over_can_be_broken_no_more() {
    let going =
        race_in_workbench().after(Action::Playback(PlaybackAction::Seek(Micros::from_secs(5))));
    let ended = going.after(Action::Playback(PlaybackAction::End));
    for client in [ProcId(0), ProcId(1)] {
        assert!(!going.show().world(going.head()).has_ended(client));
        assert!(ended.show().world(ended.head()).has_ended(client));
        let pause = inject("Pause now", client, MenuChoice::None, Micros::from_secs(1));
        let broken = ended.after(pause);
        assert_eq!(
            broken.show().run.unused_edits,
            [ended.edits().len()],
            "it would change nothing"
        );
    }
}

#[test]
fn a_step_is_done_as_soon_as_its_figure_comes_true() {
    let lesson = lessons().into_iter().find(|l| l.id == "why-a-mutex-does-not-stretch").unwrap();
    let state = opened(lesson).after(Action::Task(TaskAction::Level(Some(Level::Help))));
    let state = state.after(Action::Playback(PlaybackAction::Start));
    let state =
        state.after(Action::Edit(EditAction::Add("at 700ms pause client-a for 20s".into())));
    let at = |secs| state.after(Action::Playback(PlaybackAction::Seek(Micros::from_secs(secs))));
    assert_eq!([at(5).status(1), at(5).status(2)], [StepStatus::Open; 2]);
    // A is still paused, so the verdict is open.
    assert_eq!([at(15).status(1), at(15).status(2)], [StepStatus::Done; 2]);
}

#[test]
fn a_task_whose_solution_the_site_lacks_shows_none_and_counts_the_learners_own() {
    let mut lesson = lessons().into_iter().find(|lesson| !lesson.tasks.is_empty()).unwrap();
    let solution = std::mem::take(&mut lesson.tasks[0].solution);
    lesson.tasks[0].hides_solution = true;
    let level = Action::Task(TaskAction::Level(Some(lesson.tasks[0].level)));
    let watched = after(opened(lesson), [level, Action::Playback(PlaybackAction::End)]);
    assert_ne!(watched.main_button().label, "Show a solution");
    let pressed = watched.after(Action::Task(TaskAction::Solve));
    assert!(!pressed.shows_solution() && pressed.edits() == watched.edits());
    assert!(watched.task_needs(|edit| edit.setting().is_some()));
    let edits = solution.into_iter().filter(|edit| !watched.edits().contains(&edit.text));
    let actions = edits.map(|edit| Action::Edit(EditAction::Add(edit.text)));
    assert!(
        after(watched.clone(), actions.chain([Action::Playback(PlaybackAction::End)])).has_solved()
    );
}
