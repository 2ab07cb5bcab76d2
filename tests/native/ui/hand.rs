//! The learner's hand in a lesson: pausing, waking, the fix, the words and the link.

use lockscope_cluster::{Act, Cluster, RowFault};
use lockscope_core::judge::Testimony;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::{Mark, Shape};
use lockscope_homework::{Grade, grade_exercise};
use lockscope_lesson::Level;
use lockscope_state::action::{
    EditAction, PlaybackAction, SelectAction, StageAction, StoryAction, TaskAction, WorkbenchAction,
};
use lockscope_state::links::address::Route;
use lockscope_state::stage::progress::Progress;
use lockscope_state::stage::{PictureChoice, View};
use lockscope_state::story::main_button::{MainButton, MainEffect};
use lockscope_state::{Action, Destination, State};

use super::support::{arrived, next_slide, opened, race};
use crate::cluster::support::{buttons, text, with_class};
use crate::support::{Draws, lessons, seeds};

fn open(id: &str, part: &str) -> State {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == id).expect("a lesson");
    let place = Destination { part: Some(part.into()), ..Destination::default() };
    State::open_without_workbench(lesson, &place).expect("it runs")
}

/// Nothing here may wait for the workbench's download.
fn after(state: &State, action: Action) -> State {
    state.after_without_workbench(action).expect("it needs no workbench")
}

fn offered(state: &State) -> Vec<(String, Act)> {
    buttons(&state.show().cluster().picture(state.head().moment(), &Default::default()))
}

fn press(state: &State, name: &str) -> State {
    let (_, act) = offered(state).into_iter().find(|button| button.0 == name).expect(name);
    after(state, Action::Hand(act, state.head().at))
}

/// Plays frames until time stops or this many have passed. Also returns their number.
fn play(mut state: State, frames: u32) -> (State, u32) {
    let mut progress = Progress::new(&state);
    for frame in 0..frames {
        if !state.playback().playing {
            return (state, frame);
        }
        if let Some(action) = progress.advance(&state, 50.0, false) {
            state = after(&state, Action::Playback(action));
        }
    }
    (state, frames)
}

fn played(state: State) -> State {
    let (state, frames) = play(state, 600);
    assert!(frames < 600, "time stops within 30 s");
    state
}

fn title(state: &State) -> String {
    state.remarks().pop().expect("the run is told").title
}

fn seek(state: &State, millis: u64) -> State {
    after(state, Action::Playback(PlaybackAction::Seek(Micros::from_millis(millis))))
}

fn play_on(state: State) -> State {
    after(&state, Action::Playback(PlaybackAction::Play))
}

/// The run at this time, while it plays.
fn passing(state: &State, millis: u64) -> State {
    play_on(seek(state, millis))
}

#[test]
fn a_press_leaves_time_stopped_where_the_learner_has_stopped_it() {
    let stopped = seek(&open("redlock", "five"), 350);
    let paused = press(&stopped, "Pause A");
    assert!(!paused.playback().playing && !press(&paused, "Pause B").playback().playing);
    let later = seek(&played(play_on(paused)), 3_000);
    assert!(!press(&later, "Wake A").playback().playing);
}

#[test]
fn a_press_in_the_past_replaces_the_later_ones_and_undo_brings_them_back() {
    let paused = played(press(&passing(&open("redlock", "five"), 200), "Pause A"));
    let harmed = played(press(&paused, "Wake A"));
    let earlier = press(&seek(&harmed, 100), "Pause B");
    assert_eq!(earlier.edits().len(), 1, "{:?}", earlier.edits());
    assert_eq!(after(&earlier, Action::Edit(EditAction::Undo)).edits(), harmed.edits());
    // The press that woke A came later, so A is paused again.
    let meanwhile = press(&seek(&harmed, 5_000), "Pause B");
    assert_eq!(meanwhile.edits()[0], paused.edits()[0]);
}

#[test]
fn after_a_pause_that_came_too_early_time_waits_for_a_better_one() {
    let queue = press(&passing(&open("zookeeper-recipe", "queue"), 450), "Pause A");
    // This client reads at the very instant at which it wakes.
    let votes = press(&passing(&open("redlock", "five"), 10), "Pause A");
    for (case, paused) in
        [passing(&queue, 750), played(queue), passing(&votes, 310)].iter().enumerate()
    {
        let mut state = played(press(paused, "Wake A"));
        for verb in ["Pause", "Wake"] {
            let label = state.main_button().label.to_string();
            assert!(label.starts_with(verb), "case {case}: {label}");
            state = played(press(&state, &label));
        }
        assert!(title(&state).ends_with(" is gone."), "case {case}");
    }
}

#[test]
fn three_presses_lose_a_deposit_and_get_the_stale_write_rejected() {
    for (id, part, times) in
        [("zookeeper-recipe", "queue", [700, 1_100, 1_550]), ("redlock", "five", [100, 200, 1_150])]
    {
        for millis in times {
            let waiting = played(press(&passing(&open(id, part), millis), "Pause A"));
            assert_eq!(waiting.main_button().label, "Wake A", "{id} at {millis}");
            let harmed = played(press(&waiting, "Wake A"));
            assert!(title(&harmed).ends_with(" is gone."), "{id} at {millis}: {}", title(&harmed));
            let (fix, defence) = harmed.offered_defence().expect("a fix");
            assert_eq!(defence.title, "Reject stale writes");
            let fixed = played(after(&harmed, Action::Edit(EditAction::Defend(fix))));
            assert_eq!(title(&fixed), "A’s stale write is rejected.", "{id} at {millis}");
            assert!(!fixed.show().run.judgement.verdict.harmed() && !fixed.workbench.is_open());
            assert_eq!(fixed.made(), 2, "the unfinished pause is no saved run");
            let back = after(&fixed, Action::Story(StoryAction::Resume));
            assert_eq!(back.edits(), open(id, part).edits());
        }
    }
}

#[test]
fn a_pause_that_does_no_harm_is_explained() {
    for (millis, who, frames, why) in [
        (1_220, "A", 600, "A had sent its write before the pause."),
        (300, "A", 40, "A’s lock had outlasted the pause."),
        (700, "B", 600, "B was not using the lock when it paused."),
    ] {
        let (paused, _) = play(
            press(&passing(&open("redlock", "five"), millis), &format!("Pause {who}")),
            frames,
        );
        let (woken, _) = play(press(&paused, &format!("Wake {who}")), 2_000);
        assert!(woken.remarks().iter().any(|remark| remark.text == why), "{:#?}", woken.remarks());
        assert!(!woken.show().run.judgement.verdict.harmed() && !woken.shows_slide());
    }
}

#[test]
fn the_press_that_the_story_asks_for_goes_on_in_the_story() {
    let start = open("break-it", "in-turn");
    let MainEffect::Do(deed) = start.main_button().effect else { panic!("a deed") };
    let (by_hand, by_button) = (press(&start, "Pause A"), arrived(after(&start, deed)));
    assert!(by_hand.shows_slide());
    assert_eq!(
        (by_hand.edits(), by_hand.story.slide()),
        (by_button.edits(), by_button.story.slide())
    );
}

#[test]
fn random_presses_give_a_link_that_replays_the_same_run() {
    let starts =
        [open("break-it", "in-turn"), open("zookeeper-recipe", "queue"), open("redlock", "five")];
    for seed in seeds(24) {
        let mut draws = Draws::new(seed);
        let mut state = starts[seed as usize % starts.len()].clone();
        for _ in 0..5 {
            let all = offered(&state);
            let (_, act) = all[draws.up_to(all.len() as u64 - 1) as usize];
            state = after(&state, Action::Hand(act, state.head().at));
            state = play(state, draws.up_to(80) as u32).0;
        }
        state = after(&state, Action::Playback(PlaybackAction::Pause));
        let link = Route::of(&state);
        let Route::Lesson { place, .. } = Route::parse(&link) else { panic!("{link}") };
        let opened = State::open((**state.lesson()).clone(), &place).expect("it opens");
        assert_eq!((opened.head(), opened.page.link_notes()), (state.head(), &[][..]), "{link}");
        assert_eq!(offered(&opened), offered(&state), "{link}");
        let until = format!(" {}", state.show().run.compiled.plan.until);
        assert!(opened.edits().iter().all(|edit| !edit.ends_with(&until)), "{:?}", opened.edits());
        if state.edits() == opened.edits() {
            assert_eq!(opened.show().hash(), state.show().hash());
        }
    }
}

#[test]
fn a_lesson_chooses_its_picture_and_the_learner_and_old_links_choose_another() {
    let shown = |state: &State| {
        let Route::Lesson { place, .. } = Route::parse(&Route::of(state)) else { panic!() };
        let again = State::open((**state.lesson()).clone(), &place).expect("it opens");
        assert_eq!(again.stage.front(), state.stage.front());
        state.stage.front()
    };
    let choose = |state: &State, view| after(state, Action::Stage(StageAction::Front(view)));
    let cluster = open("break-it", "lost");
    assert_eq!((shown(&cluster), shown(&race())), (View::Cluster, View::Diagram));
    assert!(cluster.shows_both_pictures() && race().shows_both_pictures());
    assert!(!open("zookeeper-recipe", "gone").shows_both_pictures());
    assert!(!choose(&cluster, View::Diagram).shows_both_pictures());
    assert_eq!(shown(&choose(&cluster, View::Diagram)), View::Diagram);
    assert_eq!(shown(&choose(&race(), View::Cluster)), View::Cluster);
    let Route::Lesson { place, .. } = Route::parse("#/lesson/a?view=topology") else { panic!() };
    assert_eq!((place.picture, place.workbench), (Some(PictureChoice::Front(View::Cluster)), true));
}

#[test]
fn a_press_on_the_client_that_a_deed_pauses_does_what_the_main_button_does() {
    let mut compared = 0;
    for lesson in lessons() {
        for part in lesson.story().iter().filter(|part| part.deed.is_some()) {
            let state = open(&lesson.id, &part.id);
            let Some(client) = state.cluster_options().invited else { continue };
            let MainEffect::Do(main) = state.main_button().effect else { panic!("{}", part.id) };
            let pressed = arrived(state.after(Action::Hand(Act::Pause(client), state.head().at)));
            let wanted = arrived(state.after(main));
            assert_eq!(Route::of(&pressed), Route::of(&wanted), "{} #{}", lesson.id, part.id);
            compared += 1;
        }
    }
    assert!(compared >= 5, "{compared}");
}

#[test]
fn the_workbench_opens_on_the_diagram_and_a_link_keeps_the_choice() {
    let tools = open("break-it", "expired").after(Action::Workbench(WorkbenchAction::Open(true)));
    let calm = tools.after(Action::Stage(StageAction::Front(View::Diagram)));
    let dense = tools.after(Action::Workbench(WorkbenchAction::EveryMessage(true)));
    let picture = |state: &State| (state.stage.front(), state.shows_full_picture());
    for (state, wanted) in [
        (tools.after(Action::Stage(StageAction::Front(View::Cluster))), (View::Cluster, false)),
        (tools, (View::Diagram, false)),
        (calm, (View::Diagram, false)),
        (dense, (View::Diagram, true)),
    ] {
        let Route::Lesson { place, .. } = Route::parse(&Route::of(&state)) else {
            panic!("no lesson")
        };
        let linked = State::open((**state.lesson()).clone(), &place).expect("it opens");
        assert_eq!([picture(&state), picture(&linked)], [wanted; 2]);
    }
}

#[test]
fn each_arrow_of_the_history_can_be_lost() {
    let state = open("break-it", "lost").after(Action::Stage(StageAction::Front(View::Diagram)));
    let is_arrow =
        |mark: &&Mark| matches!(mark.shape, Shape::Message { .. }) && mark.from < state.head().at;
    let arrows = Vec::from_iter(state.show().picture.marks.iter().filter(is_arrow));
    assert!(arrows.len() > 3);
    for arrow in arrows {
        let chosen = state.after(Action::Select(SelectAction::Event(arrow.event.0)));
        let id = chosen.chosen_message().expect("an arrow is a message");
        let lost = chosen.after(Action::Hand(Act::Lose(id), chosen.head().at));
        assert!(lost.show().run.record.message(id).lost.is_some() && lost.head().at <= arrow.from);
    }
}

#[test]
fn the_cluster_shows_a_detail_from_the_part_that_explains_it() {
    assert!(open("one-redis", "granted").cluster_options().random_values);
    let explained = open("redlock", "validity");
    let before = open("redlock", &explained.lesson().beats[0].id).cluster_options();
    assert!(before.hides_deadlines && !before.random_values);
    assert!(!explained.cluster_options().hides_deadlines);
    let tells_validity =
        |state: &State| format!("{:?}", state.show().picture.marks).contains("valid for");
    assert!(
        tells_validity(&explained)
            && !tells_validity(&open("redlock", &explained.lesson().beats[0].id))
    );
    let place = Destination { part: Some("granted".into()), ..Destination::default() };
    let without_key = State::open(crate::support::released("04-one-redis"), &place).unwrap();
    assert!(without_key.cluster_options().random_values);
}

fn in_exercise(id: &str) -> State {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == id).expect("a lesson");
    opened(lesson).after(Action::Task(TaskAction::Level(Some(Level::Help))))
}

#[test]
fn a_message_that_is_still_held_at_the_runs_limit_can_be_delivered() {
    let state = in_exercise("lease-expiration");
    let mut events = state.show().run.record.events.iter();
    let write = events.find(|event| matches!(event.note(), Some(Testimony::Write(..)))).unwrap();
    let delay = Act::AtRow { fault: RowFault::Delay(write.message().unwrap()), plays: false };
    let end = Action::Playback(PlaybackAction::End);
    let at_limit = state.after(Action::Hand(delay, state.head().at)).after(end.clone());
    let MainButton { label, effect: MainEffect::Do(deliver) } = at_limit.main_button() else {
        panic!("it stays in the lesson")
    };
    assert_eq!(label, "Deliver the message");
    let delivered = at_limit.after(deliver).after(end);
    assert!(delivered.has_solved() && delivered.page.notice().is_none());
    assert_eq!(grade_exercise(state.lesson(), Level::Help, delivered.edits()).grade, Grade::Passed);
}

#[test]
fn a_solved_exercise_says_nothing_of_what_is_still_to_come() {
    let at = |state: State, seconds| {
        state.after(Action::Playback(PlaybackAction::Seek(Micros::from_secs(seconds))))
    };
    let state = at(in_exercise("why-a-mutex-does-not-stretch"), 1);
    let solved = at(state.after(Action::Hand(Act::Pause(ProcId(0)), state.head().at)), 12);
    let words = solved.solution_in_words();
    assert!(solved.has_solved() && !words.contains("30 s") && !words.contains("never"), "{words}");
}

#[test]
fn after_a_harm_of_ones_own_the_hint_has_its_switch() {
    let waiting = played(press(&passing(&open("redlock", "five"), 200), "Pause A"));
    assert_eq!(waiting.suggested_fix(), None);
    let harmed = played(press(&waiting, "Wake A"));
    assert_eq!(harmed.hint_for_hand().unwrap(), "Would “Reject stale writes” help here?");
    let switch = Action::Edit(EditAction::Defend(harmed.suggested_fix().unwrap()));
    assert_eq!(title(&played(after(&harmed, switch))), "A’s stale write is rejected.");
}

#[test]
fn a_remark_says_whether_it_names_its_own_time() {
    let state = seek(&open("redlock", "five"), 200);
    let jumped = after(&state, Action::Hand(Act::JumpClock(ProcId(0)), state.head().at));
    let remarks = press(&jumped, "Pause B").remarks();
    assert!(remarks.iter().any(|remark| remark.has_time));
    assert!(remarks.iter().all(|remark| remark.has_time == remark.title.starts_with("At ")));
}

#[test]
fn a_guided_stop_has_no_buttons_on_its_cards_and_a_goal_marks_them() {
    let mut goals = 0;
    for lesson in lessons() {
        let mut state = opened(lesson);
        while state.story.slide() < state.story.script().end {
            let (options, moment) = (state.guided_cluster_options(), state.head().moment());
            let place = format!("{}, slide {}", state.lesson().id, state.story.slide());
            let picture = state.show().cluster().picture(moment, &options);
            let pauses = buttons(&picture).into_iter().any(|(_, act)| matches!(act, Act::Pause(_)));
            assert!(!pauses || with_class(&picture, "client-card").is_empty(), "{place}");
            let is_marked = !with_class(&picture, "is-target").is_empty();
            if state.cluster().is_some() && state.number_of_goal().is_none() {
                assert_eq!(is_marked, state.has_goal(), "{place}");
                goals += usize::from(is_marked);
            }
            // A second run has other events, and gets the same options.
            if let Some(second) = state.second_run() {
                Cluster::of(second.run.clone()).picture(second.moment(moment), &options);
            }
            state = next_slide(&state);
        }
    }
    assert!(goals >= 2);
}

#[test]
fn a_stop_keeps_only_the_messages_that_it_is_about() {
    for (id, part, kept) in [
        ("redlock", "released", "EVAL"),
        ("without-a-lock", "locked", "OK"),
        ("one-redis", "script", "0 (refused)"),
        ("redlock", "five", ""),
        // These words have the “it” of a reply “it exists”.
        ("herd", "predecessor", ""),
    ] {
        let state = open(id, part);
        let cluster = state.show().cluster();
        let picture = cluster.picture(state.head().moment(), &state.guided_cluster_options());
        let labels = String::from_iter(with_class(&picture, "pill-words").into_iter().map(text));
        assert_eq!(labels.trim(), kept, "{id}, {part}");
    }
}
