//! Tests of the workbench's tools: adding faults, the shortest pause, seeds and comparisons.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_lesson::Lesson;
use lockscope_state::action::{Against, EditAction, PlaybackAction, SearchAction, SelectAction};
use lockscope_state::page::announcer::Announcement;
use lockscope_state::{Action, Destination, State};

use super::support::{opened, race};
use crate::run::given::teller;
use crate::support::lessons;

fn edited(state: &State, action: EditAction) -> State {
    state.after(Action::Edit(action))
}

fn healthy() -> State {
    edited(&race(), EditAction::Remove(0))
}

#[test]
fn several_edits_are_one_undo_step_and_are_drawn_at_once() {
    let text = "at 3s kill client-b; set resource.check token\n\n at 4s restart client-b;";
    let state = edited(&race(), EditAction::Add(text.into()));
    assert_eq!(state.edits().len(), 4);
    assert_eq!(state.head().at, Micros::from_secs(4));
    assert_eq!(edited(&state, EditAction::Undo).edits(), race().edits());
}

#[test]
fn a_wrong_line_is_named_and_nothing_is_added() {
    let text = "at 3s kill client-b\n\nat 4s crush client-b";
    let state = edited(&race(), EditAction::Add(text.into()));
    assert_eq!(state.edits(), race().edits());
    let (edit, why) = state.current.editing().wrong.clone().unwrap();
    assert_eq!(edit, "at 4s crush client-b");
    assert!(why.starts_with("line 3, character 7: "), "{why}");
}

#[test]
fn the_suggested_fault_breaks_a_healthy_run() {
    let (edit, words) = healthy().suggested_fault().unwrap();
    assert_eq!(words, "Pause Client A just before its write, for 12 s");
    let state = edited(&healthy(), EditAction::Add(edit));
    assert!(state.show().run.judgement.verdict.harmed());
    let added = "Added: Client A is paused for 12 s before its write.";
    assert_eq!(state.page.spoken().1, Announcement::Done(added.into()));
}

#[test]
fn every_lesson_suggests_a_fault_that_changes_its_run() {
    for lesson in lessons() {
        let state = State::open(lesson, &Destination::default()).unwrap();
        let (edit, _) = state.suggested_fault().unwrap_or_else(|| panic!("{}", state.lesson().id));
        let changed = edited(&state, EditAction::Add(edit));
        assert_ne!(changed.show().hash(), state.show().hash(), "{}", state.lesson().id);
    }
}

#[test]
fn another_seed_keeps_the_edits_and_can_be_taken_back() {
    let state = edited(&race(), EditAction::Seed(77));
    assert_eq!((state.run_key().seed, state.edits()), (Some(77), race().edits()));
    for back in [EditAction::Undo, EditAction::Seed(state.current.own_seed())] {
        assert_eq!(edited(&state, back).run_key(), race().run_key());
    }
}

#[test]
fn a_comparison_counts_wakeups_where_they_differ() {
    let herd = lessons().into_iter().find(|lesson| lesson.id == "herd").unwrap();
    let compare = Action::Search(SearchAction::Compare(Some(Against::Defence(0))));
    let state = State::open(herd, &Destination::default()).unwrap().after(compare.clone());
    let comparison = state.workbench.comparison().unwrap();
    assert!(comparison.wakeups(0).unwrap() < comparison.wakeups(1).unwrap());
    assert_eq!(race().after(compare).workbench.comparison().unwrap().wakeups(0), None);
}

#[test]
fn the_menu_and_the_program_know_redis_commands_and_given_steps() {
    let case = teller("set lock me nx; read x; let n = deposit(x); write x = n; DEL lock");
    let (state, client) = (opened(Lesson::of_scenario(case.system("redis").scenario)), ProcId(0));
    let go_to = |event| state.after(Action::Playback(PlaybackAction::GoTo(event)));
    assert_eq!(go_to(None).occasions(client), ["write", "read", "SET", "deposit", "DEL"]);
    let end = go_to(state.show().stops.last().copied());
    assert!(end.occasions(client).is_empty());
    for line in 0..5 {
        let chosen = end
            .after(Action::Select(SelectAction::Line(client, 0, line)))
            .workbench
            .selection()
            .chosen;
        assert_eq!(chosen.and_then(|event| end.line_of(event)), Some((0, line)));
    }
}

#[test]
fn a_task_gets_no_suggestion_and_no_setting_that_it_forbids() {
    let with_goal = |rule: &str, solution: &str| {
        let state = healthy();
        let mut lesson = (**state.lesson()).clone();
        let task = &mut lesson.tasks[0];
        [task.done, task.solution] = [rule, solution].map(|text| {
            vec![lockscope_lesson::SourceText { text: text.into(), place: Default::default() }]
        });
        let (level, variant) = (Some(task.level), Some(state.run_key().variant));
        let place = Destination {
            level,
            variant,
            edits: Some(state.edits().to_vec()),
            ..Destination::default()
        };
        State::open(lesson, &place).expect("it runs")
    };
    let crash = "at 1s crash client-a";
    assert_eq!(with_goal("lost_updates >= 1", crash).suggested_fault(), None);
    for (rule, solution, is_allowed) in [
        ("lost_updates >= 1", crash, true),
        ("without pause set", crash, false),
        ("setting lease.ttl 5s", crash, false),
        ("setting resource.check token", crash, true),
        ("setting lease.ttl 20s", "set lease.ttl 20s", true),
    ] {
        let state = with_goal(rule, solution);
        assert_eq!(state.task_allows_setting("lease.ttl"), is_allowed, "{rule}");
    }
}
