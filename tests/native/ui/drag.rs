//! Tests of dragging, nudging and typing the times in edits. Each change updates the run at once,
//! is one undo step, and keeps the playhead.

use lockscope_core::run::EditNumber;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_narrate::Tone;
use lockscope_state::action::{DragAction, EditAction, PlaybackAction, WorkbenchAction};
use lockscope_state::current_run::drag::DragHandle;
use lockscope_state::current_run::faults::MenuChoice;
use lockscope_state::current_run::number_field::{in_seconds, seconds};
use lockscope_state::current_run::{Field, Number};
use lockscope_state::page::announcer::Announcement;
use lockscope_state::{Action, State};

use super::support::after;
use crate::support::inject;

const LENGTH: Number = Number { edit: 0, span: EditNumber::Length };
const START: Number = Number { edit: 0, span: EditNumber::Moment };

/// The race at its start, in the workbench.
fn race() -> State {
    let open = super::support::race().after(Action::Workbench(WorkbenchAction::Open(true)));
    open.after(Action::Playback(PlaybackAction::Start))
}

fn handle(state: &State, number: Number) -> DragHandle {
    state
        .drag_handles()
        .into_iter()
        .find(|g| g.number == number)
        .expect("the edge is in the picture")
}

fn length(state: &State) -> Micros {
    state.show().number(LENGTH).expect("the pause has a length")
}

#[test]
fn dragging_the_end_of_a_pause_recomputes_the_run_and_keeps_the_edge_under_the_hand() {
    // Only the diagram with every message has handles.
    let dense = race().after(Action::Workbench(WorkbenchAction::EveryMessage(true)));
    let open = dense.after(Action::Playback(PlaybackAction::End));
    let from = handle(&open, LENGTH).point.y;
    let top = handle(&open, START).point.y + 8;
    let mut state = open.after(Action::Drag(DragAction::Grab(LENGTH)));
    let mut verdicts = Vec::new();
    for y in (top..from).rev().step_by(3).chain(top..from + 200) {
        state = state.after(Action::Drag(DragAction::Move(y, false)));
        let edge = handle(&state, LENGTH).point.y;
        assert!((edge - y).abs() <= 4, "the hand is at {y}, the edge at {edge}");
        // The diagram ends the pause at the drag handle.
        let at = state.show().pause_end();
        assert!((state.show().picture.y_of(at) - edge).abs() <= 1);
        verdicts.push(state.show().headline.tone);
        assert!(length(&state).0.is_multiple_of(10_000));
    }
    assert!(verdicts.contains(&Tone::Calm) && verdicts.contains(&Tone::Harm));
    let fine = state.after(Action::Drag(DragAction::Move(from - 33, true)));
    assert!(!length(&fine).0.is_multiple_of(10_000) || length(&fine).0.is_multiple_of(1_000));
}

trait PauseEnd {
    fn pause_end(&self) -> Micros;
}

impl PauseEnd for lockscope_state::current_run::shown_run::ShownRun {
    fn pause_end(&self) -> Micros {
        let value = |n| self.number(n).expect("the pause has both");
        value(START).plus(value(LENGTH))
    }
}

#[test]
fn what_lies_above_the_hand_does_not_move() {
    let open = race().after(Action::Playback(PlaybackAction::End));
    let from = handle(&open, LENGTH).point.y;
    let drag =
        [Action::Drag(DragAction::Grab(LENGTH)), Action::Drag(DragAction::Move(from - 120, false))];
    let dragged = after(open.clone(), drag);
    let (old, new) = (&open.show().picture, &dragged.show().picture);
    let edge = dragged.show().pause_end();
    let above: Vec<_> = new.knots.iter().filter(|k| k.at < edge).collect();
    assert!(above.len() > 5);
    for knot in above {
        assert_eq!(old.y_of(knot.at), knot.y, "{}", knot.at);
    }
}

#[test]
fn one_drag_is_one_thing_to_undo_and_escape_takes_it_back() {
    let open = race().after(Action::Playback(PlaybackAction::End));
    let hash = open.show().run.hash();
    let from = handle(&open, LENGTH).point.y;
    let moves: Vec<Action> =
        (1..40).map(|n| Action::Drag(DragAction::Move(from - 4 * n, false))).collect();
    let held =
        after(open.clone(), [Action::Drag(DragAction::Grab(LENGTH))].into_iter().chain(moves));
    assert_ne!(held.show().run.hash(), hash);
    assert!(held.current.undo().past().is_empty());

    let done = held.after(Action::Drag(DragAction::LetGo));
    assert_eq!(done.current.undo().past().len(), 1);
    assert!(done.current.editing().drag.is_none());
    let Announcement::Done(words) = &done.page.spoken().1 else { panic!("what was done is said") };
    assert!(words.starts_with("Length of the pause of Client A: "), "{words}");
    let undone = done.after(Action::Edit(EditAction::Undo));
    assert_eq!(undone.show().run.hash(), hash);
    assert_eq!(undone.edits(), open.edits());
    assert_eq!(undone.after(Action::Edit(EditAction::Redo)).edits(), done.edits());

    let cancelled = held.after(Action::Drag(DragAction::Cancel));
    assert_eq!((cancelled.edits(), cancelled.head()), (open.edits(), open.head()));
    assert_eq!(cancelled.show().picture, open.show().picture);
    assert!(cancelled.current.undo().past().is_empty());

    // A drag that returns to its start changes nothing.
    let back = after(
        held.clone(),
        [Action::Drag(DragAction::Move(from, true)), Action::Drag(DragAction::LetGo)],
    );
    assert_eq!((back.edits(), back.current.undo().past().len()), (open.edits(), 0));
    // Any other action ends the drag first.
    assert_eq!(held.after(Action::Playback(PlaybackAction::Start)).current.undo().past().len(), 1);
}

#[test]
fn the_learner_stays_at_the_moment_and_never_before_the_edge() {
    let open = race();
    let told = open.show().head(open.show().decisions.iter().copied().find(|e| {
        let event = &open.show().run.record.events[*e as usize];
        lockscope_core::run::event::kind(event) == "resume"
    }));
    let at = open.after(Action::Playback(PlaybackAction::GoTo(told.event)));
    let y = handle(&at, LENGTH).point.y;
    let shorter = after(
        at.clone(),
        [
            Action::Drag(DragAction::Grab(LENGTH)),
            Action::Drag(DragAction::Move(y - 60, false)),
            Action::Drag(DragAction::LetGo),
        ],
    );
    assert_eq!(shorter.head().at, at.head().at.min(shorter.show().run.end));
    let longer = after(
        at.clone(),
        [
            Action::Drag(DragAction::Grab(LENGTH)),
            Action::Drag(DragAction::Move(y + 60, false)),
            Action::Drag(DragAction::LetGo),
        ],
    );
    assert_eq!(longer.head().at, longer.show().pause_end());
    // If the learner has seen the end of the run, the page shows the new end.
    let end = after(
        open.clone(),
        [
            Action::Playback(PlaybackAction::End),
            Action::Drag(DragAction::Grab(LENGTH)),
            Action::Drag(DragAction::Move(y - 90, false)),
        ],
    );
    assert!(end.at_end());
    assert_eq!(end.playback().seen, end.show().run.end);
    // A pause that the playhead has not reached has no drag handles.
    assert!(open.drag_handles().is_empty());
}

#[test]
fn dragging_the_start_moves_the_whole_pause() {
    let open = race().after(Action::Playback(PlaybackAction::End));
    let y = handle(&open, START).point.y;
    let moved = after(
        open.clone(),
        [
            Action::Drag(DragAction::Grab(START)),
            Action::Drag(DragAction::Move(y - 20, false)),
            Action::Drag(DragAction::LetGo),
        ],
    );
    let at = moved.show().number(START).expect("it has a start");
    assert!(at < Micros::from_millis(1_200), "{at}");
    assert_eq!(moved.edits()[0], format!("at {at} pause client-a for 12s"));
    assert_eq!(length(&moved), Micros::from_secs(12));
    // Dragged past the client's lifetime, the pause has no effect. Its handle still follows the
    // pointer.
    let far = after(
        open.clone(),
        [Action::Drag(DragAction::Grab(START)), Action::Drag(DragAction::Move(y + 9_000, false))],
    );
    assert!(far.show().run.unused_edits.contains(&0));
    assert!((handle(&far, START).point.y - y - 9_000).abs() <= 1);
    assert_eq!(far.after(Action::Drag(DragAction::Cancel)).edits(), open.edits());
}

#[test]
fn steps_of_one_number_are_one_thing_to_undo() {
    let open = race().after(Action::Playback(PlaybackAction::End));
    let steps = (0..60).map(|_| Action::Drag(DragAction::Nudge(Field::Edit(LENGTH), 100_000)));
    let state = after(open.clone(), steps);
    assert_eq!(length(&state), Micros::from_secs(18));
    assert_eq!(state.current.undo().past().len(), 1);
    let other = after(
        state.clone(),
        [
            Action::Drag(DragAction::Nudge(Field::Edit(START), -100_000)),
            Action::Drag(DragAction::Nudge(Field::Edit(LENGTH), 1_000)),
        ],
    );
    assert_eq!(other.current.undo().past().len(), 3);
    assert_eq!(state.after(Action::Edit(EditAction::Undo)).edits(), open.edits());
    // A nudge stops at the smallest allowed value.
    let least =
        after(open.clone(), [Action::Drag(DragAction::Nudge(Field::Edit(LENGTH), -900_000_000))]);
    assert_eq!(length(&least), Micros::from_millis(1));
}

#[test]
fn a_number_is_typed_and_what_cannot_be_read_stays() {
    let open = race();
    let typed = |text: &str| {
        after(
            open.clone(),
            [
                Action::Drag(DragAction::Type(Field::Edit(LENGTH), text.into())),
                Action::Drag(DragAction::Enter(Field::Edit(LENGTH))),
            ],
        )
    };
    for (text, time) in [("20", 20_000), ("11,284", 11_284), (" 0.5 s", 500), ("250ms", 250)] {
        let state = typed(text);
        assert_eq!(length(&state), Micros::from_millis(time), "{text}");
        assert_eq!(
            (&state.current.editing().typed, state.current.undo().past().len()),
            (&None, 1),
            "{text}"
        );
        assert_eq!(state.head(), open.head());
    }
    for text in ["", "0", "-3", "twelve", "601", "1e3", "12.0000001"] {
        let state = typed(text);
        assert!(matches!(&state.current.editing().typed, Some((_, kept, Some(_))) if kept == text));
        assert_eq!(state.edits(), open.edits(), "{text}");
    }
    assert_eq!(typed("12").current.undo().past().len(), 0, "the same number is no change");
}

#[test]
fn seconds_read_back_as_they_are_shown() {
    for micros in [0, 1_000, 250_000, 11_284_000, 12_000_000, 600_000_000, 1] {
        assert_eq!(seconds(&in_seconds(Micros(micros))), Some(Micros(micros)));
    }
    assert_eq!(in_seconds(Micros(11_280_000)), "11.28");
}

#[test]
fn whatever_the_menu_offers_finds_its_occasion_and_keeps_the_past() {
    let open = race();
    let (a, service, resource) = (ProcId(0), ProcId(2), ProcId(3));
    let span = Micros::from_secs(2);
    let mut tried = 0;
    for step in open.show().stops.clone() {
        let state = open.after(Action::Playback(PlaybackAction::GoTo(Some(step))));
        let before = |word| {
            state.next_time(a, word)?;
            Some(inject("Pause just before that", a, MenuChoice::Instruction(word), span))
        };
        let message = |label| {
            state.next_message(a, resource)?;
            Some(inject(label, a, MenuChoice::Peer(resource), span))
        };
        let alone = MenuChoice::Sides(vec![a], vec![ProcId(1), service, resource]);
        let faults = [
            Some(inject("Pause now", a, MenuChoice::None, span)),
            before("write"),
            before("release"),
            Some(inject("Cut", a, MenuChoice::Peer(service), span)),
            Some(inject("Cut", a, alone, span)),
            Some(inject("Cut this direction only", resource, MenuChoice::Peer(a), span)),
            message("Lose the next message"),
            message("Delay the next message"),
        ];
        for fault in faults.into_iter().flatten() {
            let broken = state.after(fault.clone());
            assert_eq!(broken.current.editing().wrong, None, "{fault:?}");
            let done = (step + 1) as usize;
            let past = |s: &State| s.show().run.record.events[..done].to_vec();
            assert!(past(&state) == past(&broken), "{fault:?} at {step}");
            let alive = !state.show().world(state.head()).is_down(a) && !state.at_end();
            if alive && state.head().at < Micros::from_secs(13) {
                let last = broken.edits().len() - 1;
                assert!(!broken.show().run.unused_edits.contains(&last), "{fault:?} at {step}");
                tried += 1;
            }
        }
    }
    assert!(tried > 100, "{tried}");
    assert!(open.offers("pause") && !open.offers("drop"), "the lesson says what it offers");
}
