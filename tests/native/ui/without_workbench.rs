//! The reducer that runs until the workbench's code has loaded.

use lockscope_state::action::{
    EditAction, PageAction, PlaybackAction, SearchAction, StoryAction, WorkbenchAction,
};
use lockscope_state::links::address::Route;
use lockscope_state::page::DialogKind;
use lockscope_state::stage::StepSize;
use lockscope_state::{Action, Destination, State};

use super::support::{opened, race_lesson};
use crate::support::lessons;

#[test]
fn every_story_plays_to_its_end_as_it_does_with_the_workbench() {
    for lesson in lessons() {
        let mut lean =
            State::open_without_workbench(lesson.clone(), &Destination::default()).unwrap();
        let mut full = opened(lesson);
        while full.story.slide() < full.story.script().end {
            let action = match full.is_travelling() {
                true => Action::Playback(PlaybackAction::Arrived(full.halts()[0])),
                false => Action::Story(StoryAction::Next),
            };
            lean =
                lean.after_without_workbench(action.clone()).expect("the story needs no workbench");
            full = full.after(action);
            let seen =
                |s: &State| (Route::of(s), s.page.spoken().clone(), s.show().picture.clone());
            assert!(seen(&lean) == seen(&full), "{}", Route::of(&full));
        }
    }
}

#[test]
fn a_fix_needs_no_workbench_and_a_tool_does() {
    let state = State::open_without_workbench(race_lesson(), &Destination::default()).unwrap();
    let fixed = state.after_without_workbench(Action::Edit(EditAction::Defend(0))).unwrap();
    assert_eq!(fixed.edits().len(), state.edits().len() + 1);
    for action in [
        Action::Workbench(WorkbenchAction::Open(true)),
        Action::Page(PageAction::Dialog(Some(DialogKind::Share))),
        Action::Search(SearchAction::Compare(None)),
        Action::Playback(PlaybackAction::Step(StepSize::Decision, true)),
    ] {
        assert!(state.after_without_workbench(action.clone()).is_none(), "{action:?}");
    }
}
