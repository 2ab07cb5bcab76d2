//! Tests of branches and run comparison. A learner's runs survive edits and undo.

use std::rc::Rc;

use lockscope_core::run::{Divergence, EditNumber, MOST_EDITS, RunKey, event};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_narrate::Tone;
use lockscope_state::action::{
    Against, DragAction, EditAction, PlaybackAction, SearchAction, StoryAction, WorkAction,
};
use lockscope_state::current_run::faults::MenuChoice;
use lockscope_state::current_run::{Field, Number};
use lockscope_state::page::announcer::Announcement;
use lockscope_state::saved_work::lesson_work::SavedWork;
use lockscope_state::workbench::Comparison;
use lockscope_state::{Action, Destination, State, strings};

use super::support::{after, race_in_workbench};
use crate::support::{inject, released};

const LENGTH: Number = Number { edit: 0, span: EditNumber::Length };

fn names(state: &State) -> Vec<String> {
    state.work.kept().branches.list().iter().map(|b| state.name_of(b)).collect()
}

#[test]
fn an_edit_keeps_the_old_future_as_a_branch() {
    let state =
        race_in_workbench().after(Action::Playback(PlaybackAction::Seek(Micros::from_secs(5))));
    let pause = inject("Pause now", ProcId(1), MenuChoice::None, Micros::from_secs(4));
    let broken = state.after(pause);
    assert_eq!(
        names(&broken),
        ["A long pause", "A long pause, with “Client B is paused for 4 s at 5 s”"]
    );
    let old = broken.work.kept().branches.list()[0].clone();
    assert_eq!((old.run_key, old.at), (state.run_key(), state.head().at));
    assert_eq!(broken.work.branch(), broken.run_key().id());
    // The branch reopens at its saved playhead. Undo returns to the run shown before.
    let back = broken.after(Action::Work(WorkAction::Branch(old.id)));
    assert_eq!((back.edits(), back.head()), (state.edits(), state.head()));
    assert_eq!(back.after(Action::Edit(EditAction::Undo)).edits(), broken.edits());
    // Repeating the same edits reuses the branch.
    let again = after(back, [Action::Edit(EditAction::Add(broken.edits()[1].clone()))]);
    assert_eq!(again.work.kept().branches.list().len(), 2);
}

#[test]
fn a_run_with_as_many_edits_as_it_may_have_says_why_nothing_more_happens() {
    let many = (0..MOST_EDITS - 1).map(|n| format!("at {}ms send resource 1", 100 + n));
    let own = race_in_workbench().edits().to_vec();
    let edits = own.into_iter().chain(many).collect();
    let full = State::open(
        (**race_in_workbench().lesson()).clone(),
        &Destination { edits: Some(edits), ..Destination::default() },
    );
    let full = full.expect("it runs");
    assert_eq!(full.edits().len(), MOST_EDITS);
    assert!(strings::EDITS_FULL.contains(&MOST_EDITS.to_string()));
    let kill = inject("Kill", ProcId(0), MenuChoice::None, Micros::ZERO);
    for action in [Action::Edit(EditAction::Defend(0)), kill, Action::Edit(EditAction::Send(7))] {
        let tried = full.after(action);
        assert_eq!(
            (tried.page.notice(), tried.edits().len()),
            (Some(strings::EDITS_FULL), MOST_EDITS)
        );
        assert_eq!(tried.page.spoken().1, Announcement::Done(strings::EDITS_FULL.into()));
    }
}

#[test]
fn a_story_that_is_only_read_leaves_no_branches_and_a_comparison_tells_both_ends() {
    let all = race_in_workbench().lesson().beats.len() + 12;
    let read = after(race_in_workbench(), (0..all).map(|_| Action::Story(StoryAction::Next)));
    assert!(read.variant() > 0, "the story turned to other runs");
    assert_eq!((read.work.kept().branches.list().len(), read.made()), (0, 0));
    let made =
        after(race_in_workbench(), [Action::Edit(EditAction::Add("at 5s crash client-b".into()))]);
    assert_eq!((names(&made).len(), made.made()), (2, 1));
    let other = made.work.kept().branches.list()[0].id;
    assert_eq!(made.verdict_of(made.work.kept().branches.list()[0]), None);
    let compared = made.after(Action::Search(SearchAction::Compare(Some(Against::Branch(other)))));
    let list = compared.work.kept().branches.list();
    assert!(list.iter().all(|b| compared.verdict_of(b).is_some()), "both ends were on screen");
}

#[test]
fn steps_of_one_number_and_one_drag_are_one_branch() {
    let state = race_in_workbench().after(Action::Playback(PlaybackAction::End));
    let nudged = after(
        state.clone(),
        (0..5).map(|_| Action::Drag(DragAction::Nudge(Field::Edit(LENGTH), 100_000))),
    );
    assert_eq!(nudged.work.kept().branches.list().len(), 2);
    // Nudging another number starts a new branch. So does a nudge after any other action.
    let start = Number { edit: 0, span: EditNumber::Moment };
    let other = after(
        nudged,
        [
            Action::Drag(DragAction::Nudge(Field::Edit(start), 100_000)),
            Action::Drag(DragAction::Nudge(Field::Edit(start), 100_000)),
        ],
    );
    assert_eq!(other.work.kept().branches.list().len(), 3);
    let handle =
        state.drag_handles().into_iter().find(|g| g.number == LENGTH).expect("it can be dragged");
    let drag = (1..9).map(|n| Action::Drag(DragAction::Move(handle.point.y - 5 * n, false)));
    let dragged = after(state, [Action::Drag(DragAction::Grab(LENGTH))].into_iter().chain(drag));
    assert!(dragged.work.kept().branches.list().is_empty(), "as long as the hand holds it");
    assert_eq!(dragged.after(Action::Drag(DragAction::LetGo)).work.kept().branches.list().len(), 2);
}

#[test]
fn branches_are_renamed_deleted_and_brought_back() {
    let state = after(
        race_in_workbench(),
        [
            Action::Edit(EditAction::Defend(0)),
            Action::Edit(EditAction::Add("at 5s crash client-b".into())),
        ],
    );
    let ids: Vec<u64> = state.work.kept().branches.list().iter().map(|b| b.id).collect();
    let named =
        state.after(Action::Work(WorkAction::Rename(ids[0], " the  worked example ".into())));
    assert_eq!(names(&named)[0], "the worked example");
    let deleted = named.after(Action::Work(WorkAction::Delete(ids[0])));
    assert_eq!((names(&deleted).len(), deleted.edits().len()), (2, state.edits().len()));
    assert_eq!(names(&deleted.after(Action::Work(WorkAction::Revive))), names(&named));
    // The branch on screen cannot be deleted.
    assert_eq!(names(&named.after(Action::Work(WorkAction::Delete(named.work.branch())))).len(), 3);
    let nameless = named.after(Action::Work(WorkAction::Rename(ids[0], "  ".into())));
    assert_eq!(names(&nameless)[0], "A long pause");
}

#[test]
fn a_verdict_is_told_only_of_what_was_seen() {
    let state = race_in_workbench().after(Action::Edit(EditAction::Defend(0)));
    let first = |s: &State| s.verdict_of(s.work.kept().branches.list()[0]).map(|v| v.0);
    assert_eq!(first(&state), None);
    let seen = after(
        race_in_workbench(),
        [Action::Playback(PlaybackAction::End), Action::Edit(EditAction::Defend(0))],
    );
    assert_eq!(first(&seen), Some(Tone::Harm));
    let second = seen.verdict_of(seen.work.kept().branches.list()[1]).map(|v| v.0);
    assert_eq!(second, Some(Tone::Fenced), "whoever has seen a verdict sees the next one's");
}

#[test]
fn a_branch_whose_run_is_gone_says_so_and_stays() {
    let mut kept = SavedWork::default();
    let gone = RunKey { variant: "no-such".into(), ..RunKey::default() };
    let bad = RunKey {
        variant: "base".into(),
        edits: Rc::new(vec!["at 3s crush client-a".into()]),
        seed: None,
    };
    for run_key in [&gone, &bad] {
        kept.branches.visit(run_key, None, Micros::ZERO);
    }
    let state = race_in_workbench().recall(kept, &[]);
    for (run_key, why) in [(gone, "no longer has that run"), (bad, "character 7")] {
        let tried = state.after(Action::Work(WorkAction::Branch(run_key.id())));
        let (id, told) = tried.work.unopened().cloned().expect("it is said");
        assert_eq!(id, run_key.id(), "where the button is");
        assert!(told.contains(why), "{told}");
        assert_eq!(tried.page.spoken().1, Announcement::Done(told), "nothing else is said");
        assert_eq!(tried.current.editing().wrong, None, "nothing that was typed is wrong");
        assert_eq!((tried.edits(), tried.current.undo().past().len()), (state.edits(), 0));
        assert_eq!(tried.work.kept().branches.list().len(), 2);
    }
}

#[test]
fn a_defence_is_compared_on_and_off_and_the_first_difference_is_where_the_resource_decides() {
    for state in
        [race_in_workbench(), race_in_workbench().after(Action::Edit(EditAction::Defend(0)))]
    {
        let comparison = Comparison::of(&state, &Against::Defence(0)).expect("there is a defence");
        let [on, off] = comparison.runs().expect("both run");
        let divergence = comparison.divergence.expect("they part");
        let kinds = [(on, divergence.here), (off, divergence.there)]
            .map(|(run, event)| event::kind(run.record.event(event.expect("both go on"))));
        assert_eq!(kinds, ["reject", "accept"]);
        assert_eq!(divergence.at, Micros::from_millis(13_250));
        let words = comparison.words();
        assert!(
            words.starts_with(
                "Both runs are the same until 13.25 s. Then with the fix: The resource rejects"
            ),
            "{words}"
        );
        assert!(words.contains(" Without the fix: The resource accepts"), "{words}");
        let tones = comparison.verdicts().expect("both run").map(|v| v.tone);
        assert_eq!(tones, [Tone::Fenced, Tone::Harm]);
        let figures: Vec<&str> = comparison.figures().iter().map(|f| f.0.key).collect();
        assert!(figures.contains(&"stale_accepted") && !figures.contains(&"grants"), "{figures:?}");
        let [one, other] = comparison.pictures(460).expect("both are drawn");
        let text = |e: &lockscope_diagram::Element| {
            e.attributes.iter().find(|a| a.0 == "height").map(|a| a.1.clone())
        };
        assert_eq!(text(&one), text(&other), "one scale");
        // Opening one side puts the playhead at the divergence.
        let opened = state
            .after(Action::Search(SearchAction::Compare(Some(Against::Defence(0)))))
            .after(Action::Search(SearchAction::Side(1)));
        assert_eq!(opened.head().at, divergence.at);
        assert!(opened.workbench.comparison().is_none());
    }
}

#[test]
fn any_two_runs_are_compared_and_a_run_never_parts_from_itself() {
    let state =
        after(race_in_workbench(), [Action::Edit(EditAction::Add("at 5s crash client-b".into()))]);
    let first = state.work.kept().branches.list()[0].id;
    let comparison = Comparison::of(&state, &Against::Branch(first)).expect("it is there");
    let divergence = comparison.divergence.expect("they part");
    assert_eq!(divergence.at, Micros::from_secs(5));
    assert!(
        comparison.words().contains("Then in run 1, at 5.00 s: Client B crashes"),
        "{}",
        comparison.words()
    );
    let [one, other] = comparison.runs().expect("both run");
    let count = divergence.here.expect("something happens").0 as usize;
    assert_eq!(one.record.events[..count], other.record.events[..count]);
    let itself =
        Comparison::of(&state, &Against::Branch(state.work.branch())).expect("it is there");
    assert_eq!((itself.divergence, itself.figures().len()), (None, 0));
    assert!(itself.words().contains("the same from the first event to the last"));
    // Runs with the same nodes but different programs also diverge.
    let other = after(race_in_workbench(), [Action::Edit(EditAction::Variant(2))]);
    let mine = race_in_workbench();
    assert!(Divergence::of(&mine.show().run, &other.show().run).is_some());
}

#[test]
fn a_read_that_carries_a_token_is_not_the_same_as_one_that_carries_none() {
    let lesson = released("06-fencing-tokens");
    let state = State::open(lesson, &Destination::default()).expect("it runs");
    let comparison =
        Comparison::of(&state, &Against::Defence(1)).expect("there is a second defence");
    let words = comparison.words();
    assert!(
        words
            .contains("Then with the fix: Client A sends a request to read “seats” with token 41."),
        "{words}"
    );
    assert!(
        words.contains("Without the fix: Client A sends a request to read “seats”."),
        "{words}"
    );
}

#[test]
fn a_name_that_nobody_gave_says_what_is_not_as_in_the_lessons_run() {
    let fixed = race_in_workbench().after(Action::Edit(EditAction::Variant(1)));
    let pause = "pause client-a before write#1 for 12s";
    assert_eq!(fixed.edits(), [pause, "set resource.check token"]);
    let own = fixed.edits().to_vec();
    let name = |edits: &[&str]| {
        let edits = Rc::new(edits.iter().map(|e| e.to_string()).collect());
        let run_key = RunKey { edits, ..fixed.run_key() };
        lockscope_state::saved_work::named_runs::name_of(fixed.lesson(), &run_key)
    };
    let [one, two] = [own[0].as_str(), own[1].as_str()];
    for (edits, expected) in [
        (vec![one, two], ""),
        (vec![one], ", without “The resource checks the token”"),
        (vec![], ", without any change"),
        (
            vec!["pause client-a before write#1 for 8s", two],
            ", with “Client A is paused for 8 s before its write”, changed",
        ),
        (
            vec!["at 1s crash client-b"],
            ", with “Client B crashes at 1 s”, without 2 of its changes",
        ),
        (vec![one, two, one], ", with “Client A is paused for 12 s before its write”"),
    ] {
        assert_eq!(name(&edits), format!("The resource checks{expected}"), "{edits:?}");
    }
}
