//! State for changing an edit's times by dragging the edges of a pause in the diagram.

use std::rc::Rc;

use lockscope_core::run::EditNumber;
use lockscope_core::sim::{EventId, Micros, ProcId, What};
use lockscope_diagram::{Frozen, Point, layout_frozen};
use lockscope_lesson::live::LiveValue;

use super::number_field::LONGEST;
use super::shown_run::{ShownRun, simulated};
use super::{Drag, Field, Number};
use crate::action::{
    DragAction, PageAction, PlaybackAction, StageAction, TimingChange, WorkAction,
};
use crate::stage::Playhead;
use crate::{Action, State};

/// Dragging snaps to this many microseconds, or to a millisecond in fine mode.
const GRAIN: u64 = 10_000;
const FINE: u64 = 1_000;

/// A drag handle on the start or end of a pause.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DragHandle {
    /// The value to change: the start time for a start handle, the duration for an end handle.
    pub number: Number,
    /// The paused node.
    pub node: ProcId,
    /// The handle's position in the diagram.
    pub point: Point,
    /// The length of the pause.
    pub length: Micros,
}

impl Drag {
    /// The playhead before the drag.
    pub(crate) fn before_head(&self) -> Playhead {
        self.before.head
    }

    /// The diagram's height before the drag. The diagram never gets shorter than this during the
    /// drag.
    pub fn height(&self) -> i32 {
        self.show.picture.height
    }
}

impl ShownRun {
    /// The first event, start time, node and duration of an edit's pause in this run.
    fn pause(&self, edit: usize) -> Option<(EventId, Micros, ProcId, Micros)> {
        let span = self.run.compiled.edits.get(edit).filter(|edit| edit.is_stop())?.lasts?;
        let id = (*self.run.edit_events.get(edit)?)?;
        let event = self.run.record.events.get(id.0 as usize)?;
        Some((id, event.at, event.node, span))
    }

    /// An edit's current time values. A triggered pause reports its trigger's time, if the trigger
    /// fires.
    pub fn numbers(&self, edit: usize) -> Vec<(Number, Micros)> {
        let Some(written) = self.run.compiled.edits.get(edit) else { return Vec::new() };
        let mut spans = written.spans();
        if !spans.iter().any(|s| s.0 == EditNumber::Moment)
            && let Some((_, at, ..)) = self.pause(edit)
        {
            spans.insert(0, (EditNumber::Moment, at));
        }
        spans.into_iter().map(|(span, time)| (Number { edit, span }, time)).collect()
    }

    /// The current value of one of an edit's times.
    pub fn number(&self, number: Number) -> Option<Micros> {
        let found = self.numbers(number.edit).into_iter().find(|n| n.0 == number);
        found.map(|n| n.1)
    }

    /// The drag handles of pauses up to `until`, in edit order.
    pub fn drag_handles(&self, until: Micros) -> Vec<DragHandle> {
        let mut drag_handles = Vec::new();
        for edit in 0..self.run.compiled.edits.len() {
            let Some((id, start, node, length)) = self.pause(edit) else { continue };
            let Some(lane) = self.picture.lane(node) else { continue };
            let end = start.plus(length);
            let rest = self.run.record.events.iter().skip(id.0 as usize);
            let resumed = rest.filter(|e| e.node == node && matches!(e.what, What::Resume));
            // When pauses overlap, only the one that ends last gets an end handle.
            let ends = resumed.map(|e| e.at).next() == Some(end);
            let edges = [(EditNumber::Moment, start, true), (EditNumber::Length, end, ends)];
            for (span, at, there) in edges {
                if there && at <= until {
                    let point = Point { x: lane.x, y: self.picture.y_of(at) };
                    drag_handles.push(DragHandle {
                        number: Number { edit, span },
                        node,
                        point,
                        length,
                    });
                }
            }
        }
        drag_handles
    }
}

impl State {
    /// Changes a number. Returns an action that drags in the workbench's picture instead.
    pub(crate) fn reduce_field(&mut self, action: DragAction) -> Option<DragAction> {
        match action {
            DragAction::Grab(_) | DragAction::Move(..) => return Some(action),
            DragAction::LetGo => self.let_go(),
            DragAction::Cancel => self.cancel(),
            DragAction::Nudge(field, by) => self.nudge(field, by),
            DragAction::Tune(field, value) => self.set_in_series(value, field),
            DragAction::Type(field, text) => self.current.editing.typed = Some((field, text, None)),
            DragAction::Enter(field) => self.enter(field),
            DragAction::Revert(_) => self.revert_field(),
        }
        None
    }

    /// The current drag handles. The dragged handle stays under the pointer even when the run
    /// changes.
    pub fn drag_handles(&self) -> Vec<DragHandle> {
        let mut drag_handles =
            self.head().event.map_or_default(|_| self.show().drag_handles(self.head().at));
        let Some(drag) = &self.current.editing.drag else { return drag_handles };
        let y = drag.map.y_of(drag.edge);
        match drag_handles.iter_mut().find(|g| g.number == drag.number) {
            Some(handle) => handle.point.y = y,
            None => {
                let mut held = drag.show.drag_handles(Micros(u64::MAX)).into_iter();
                if let Some(handle) = held.find(|g| g.number == drag.number) {
                    drag_handles.push(DragHandle { point: Point { y, ..handle.point }, ..handle });
                }
            }
        }
        drag_handles
    }

    /// Ends a drag or a series of nudges when another action arrives.
    pub(crate) fn settle(&mut self, action: &Action) {
        let is_aside = matches!(
            action,
            Action::Stage(
                StageAction::Resize { .. }
                    | StageAction::RoomForBoth(_)
                    | StageAction::Timing(TimingChange::Uncover(_))
            ) | Action::Page(PageAction::Notice(_) | PageAction::HideNotice)
                | Action::Work(WorkAction::TakeOver(_))
                | Action::Playback(PlaybackAction::Pause)
                | Action::Drag(DragAction::Move(..) | DragAction::Cancel)
        );
        if is_aside {
            return;
        }
        self.let_go();
        self.current.editing.tuning = matches!(action, Action::Drag(DragAction::Tune(..)));
        let goes_on = matches!(
            action,
            Action::Drag(DragAction::Nudge(field, _) | DragAction::Tune(field, _) | DragAction::Revert(field))
                if self.current.editing.nudged.as_ref() == Some(field)
        );
        if !goes_on {
            self.current.editing.nudged = None;
        }
    }

    pub(crate) fn grab(&mut self, number: Number) {
        let Some((_, start, ..)) = self.show().pause(number.edit) else { return };
        let Some(value) = self.show().number(number) else { return };
        let Some(edit) = self.show().run.compiled.edits.get(number.edit) else { return };
        // To map times beyond the edge, simulate the run with the edge moved out of reach.
        let mut edits = self.edits().to_vec();
        let Some(text) = edits.get_mut(number.edit) else { return };
        let from = if number.span == EditNumber::Length {
            *text = edit.with(EditNumber::Length, LONGEST).to_string();
            start
        } else {
            edits.remove(number.edit);
            Micros::ZERO
        };
        let Ok(beyond) = simulated(self.lesson(), self.variant(), &edits) else { return };
        let edge = from.plus(value);
        let map = Rc::new(Frozen::of(&self.show().picture, edge, &beyond));
        self.player().stop();
        self.current.editing.typed = None;
        let (show, on_stage) = (self.show().clone(), self.stage.this_run().clone());
        let before = self.snapshot();
        self.current.editing.drag = Some(Drag { number, edge, map, from, show, on_stage, before });
    }

    pub(crate) fn drag_to(&mut self, y: i32, fine: bool) {
        let Some(drag) = self.current.editing.drag.clone() else { return };
        let grain = if fine { FINE } else { GRAIN };
        let asked = drag.map.time_of(y).0.saturating_sub(drag.from.0);
        let field = Field::Edit(drag.number);
        let [least, most] = self.range(&field);
        let value = Micros((asked + grain / 2) / grain * grain).clamp(least, most);
        if self.show().number(drag.number) == Some(value) {
            return;
        }
        let Some(edits) = self.edits_with(&field, LiveValue::Duration(value)) else { return };
        let (edge, width) = (drag.from.plus(value), self.show().picture.room);
        let show = ShownRun::of(self.lesson(), self.variant(), &edits, &self.current.written);
        let Ok(mut show) = show else { return };
        show.picture = Rc::new(layout_frozen(&show.run, width, &drag.map, edge));
        // The playhead stays where it was before the drag, or follows the edge beyond that.
        let head = drag.show.seen_in(&show, drag.before.head);
        let head = if head.at < edge { show.head_at(edge) } else { head };
        self.put_on_screen(self.variant(), edits, show);
        self.jump(head);
        self.current.editing.drag = Some(Drag { edge, ..drag });
    }

    /// Commits a drag as a single undo step.
    fn let_go(&mut self) {
        let Some(drag) = self.current.editing.drag.take() else { return };
        if self.edits() == *drag.before.run_key.edits {
            self.put_back(drag);
            return;
        }
        let head = self.head();
        self.player().skip_to(head);
        self.current.editing.wrong = None;
        self.remember(drag.before);
        self.announce_field(&Field::Edit(drag.number));
    }

    fn cancel(&mut self) {
        if let Some(drag) = self.current.editing.drag.take() {
            self.put_back(drag);
        }
    }

    fn put_back(&mut self, drag: Drag) {
        self.current.show = drag.show;
        self.current.edits.clone_from(&drag.before.run_key.edits);
        self.stage.set_run(drag.on_stage);
        self.player().skip_to(drag.before.head);
    }

    /// The label of a time value: `Length of the pause of Client A`.
    pub fn label(&self, number: Number) -> String {
        self.field_label(&Field::Edit(number))
    }
}
