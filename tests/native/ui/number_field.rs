//! Live numbers: a series of values is one change, and the lesson's value gives the lesson's run.

use lockscope_core::sim::Micros;
use lockscope_lesson::live::LiveValue;
use lockscope_state::action::DragAction;
use lockscope_state::current_run::Field;
use lockscope_state::{Action, State};

use super::support::{after, race};

fn live(name: &str) -> Field {
    Field::Live(name.into())
}

fn typed(state: State, name: &str, text: &str) -> State {
    let actions = [DragAction::Type(live(name), text.into()), DragAction::Enter(live(name))];
    after(state, actions.map(Action::Drag))
}

#[test]
fn the_original_value_restores_the_original_edits() {
    let open = race();
    for (name, original) in [("pause", "12"), ("lease.ttl", "10")] {
        let changed = typed(open.clone(), name, "20");
        assert_ne!(changed.show().hash(), open.show().hash());
        assert_eq!(typed(changed, name, original).edits(), open.edits());
    }
}

#[test]
fn a_drag_is_one_undo_step_and_one_branch() {
    let tune = |s| DragAction::Tune(live("lease.ttl"), LiveValue::Duration(Micros::from_secs(s)));
    let held = after(race(), [10, 11, 11, 12, 10, 9, 8].map(tune).map(Action::Drag));
    let done = held.after(Action::Drag(DragAction::LetGo));
    assert!(held.current.editing().tuning && !done.current.editing().tuning);
    assert_eq!((done.current.undo().past().len(), done.made()), (1, 1));
}

#[test]
fn escape_takes_a_series_of_nudges_back() {
    let nudges = [100_000; 3].map(|by| Action::Drag(DragAction::Nudge(live("pause"), by)));
    let back = after(race(), nudges).after(Action::Drag(DragAction::Revert(live("pause"))));
    assert_eq!(
        (back.edits(), back.current.undo().past().len(), back.made()),
        (race().edits(), 0, 0)
    );
}

#[test]
fn a_value_that_the_run_refuses_stays_in_the_field() {
    let state = typed(race(), "lease.ttl", "0");
    assert!(matches!(state.current.editing().typed, Some((_, _, Some(_)))));
    assert_eq!((state.edits(), &state.current.editing().wrong), (race().edits(), &None));
}
