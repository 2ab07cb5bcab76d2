//! The handle under the outcome band: its markup, and its pointer and keyboard handling.
//!
//! The articles load no WebAssembly, so `static/figure.js` has a second handle. Keep the two alike:
//! `tests/browser/timing.test.mjs` makes the same gestures on both.

use lockscope_core::sim::Micros;
use lockscope_diagram::timing::{Lengths, Outcome, OutcomeKind, TimeAxis};
use lockscope_lesson::live::LiveValue;
use lockscope_narrate::{isolated, short_name};
use lockscope_state::action::{DragAction, StageAction, TimingChange};
use lockscope_state::stage::{Puzzle, TimedFault};
use lockscope_state::strings::timing as strings;
use lockscope_state::{Action, State};
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlInputElement};
use yew::prelude::*;

use crate::browser::dispatch::{Dispatcher, StateProps};
use crate::browser::svg_nodes::node;
use crate::view::widgets::button;

/// Dragging one of these elements moves the handle by the distance that the pointer moves.
const GRIPS: &str = ".figure-handle, .timing-pause, .timing-flight";
/// Clicking one of these elements moves the handle to the pointer.
const TRACKS: &str = ".outcome-band, .figure-slider";
/// The horizontal distance in pixels at which a drag begins. A shorter move may start a scroll.
const TREMBLE: i32 = 5;

/// What an event handler needs to know about the handle.
#[derive(Clone, PartialEq)]
pub struct Handle {
    to: Dispatcher,
    fault: TimedFault,
    axis: TimeAxis,
    band_start: Micros,
    step: Micros,
    steps: u64,
    /// The fault's length. `None` while it has no end.
    length: Option<Micros>,
    /// The shortest harmful length, once it is known.
    shortest: Option<Micros>,
}

impl Handle {
    pub fn of(
        StateProps { state, to }: &StateProps,
        lengths: &Lengths,
        fault: &TimedFault,
    ) -> Handle {
        let Lengths { axis, band_start, step, steps, .. } = *lengths;
        let compiled = &state.show().run.compiled;
        let length =
            compiled.edits[fault.edit].lasts.filter(|length| *length < compiled.plan.until);
        let (to, fault, shortest) = (to.clone(), fault.clone(), lengths.shortest_harmful());
        Handle { to, fault, axis, band_start, step, steps, length, shortest }
    }

    /// The slider position: the fault's duration in whole steps, at most `steps`. An open-ended
    /// fault is at the last position.
    fn position(&self) -> u64 {
        self.length.map_or(self.steps, |length| (length.0 / self.step.0).min(self.steps))
    }

    fn set(&self, length: Micros) {
        let tune = DragAction::Tune(self.fault.field(), LiveValue::Duration(length));
        self.to.dispatch(Action::Drag(tune));
    }

    /// Moves the handle to `position`, and reveals the band's outcomes between `from` and there.
    fn move_to(&self, position: u64, from: u64) {
        let (first, last) = (position.min(from), position.max(from));
        self.set(Micros(position * self.step.0));
        // A mask with the bits `first..=last` set.
        let passed = (2 << last) - (1 << first);
        self.to.dispatch(Action::Stage(StageAction::Timing(TimingChange::Uncover(passed))));
    }

    fn let_go(&self) {
        self.to.dispatch(Action::Drag(DragAction::LetGo));
    }

    fn jump_to(&self, length: Micros) {
        self.set(length);
        self.let_go();
    }

    /// The question, the band and the handle, for a time axis of this many pixels.
    pub fn view(&self, state: &State, lengths: &Lengths, width: i32) -> Html {
        let (run, noun, is_covered) = (&state.show().run, lengths.noun(), state.covers_band());
        let uncovered = if is_covered { state.stage.uncovered() } else { u64::MAX };
        let share = |time: Micros| time.0 as f64 / self.axis.length().0 as f64;
        let style = format!(
            "--left:{};--width:{};--count:{};--inset:0;--index:calc({}/{})",
            fraction(share(self.band_start.since(self.axis.start))),
            fraction(share(lengths.end_of_band())),
            self.steps + 1,
            self.length.unwrap_or(lengths.longest()).min(lengths.end_of_band()).0,
            self.step.0,
        );
        let first = lengths.trials().first().filter(|_| !is_covered);
        let question = if self.fault.has_later_presses() {
            strings::without_later_presses(noun)
        } else if first.is_some_and(|trial| trial.outcome.kind == OutcomeKind::Harm) {
            strings::harmful_anyway(noun)
        } else {
            strings::question(noun, &short_name(run, lengths.client), lengths.moves_write)
        };
        let words = strings::handle(noun, self.length);
        let outcome = state.is_at_result_of(&self.fault).then(|| Outcome::of(run).label);
        let spoken = outcome.map_or_else(|| words.clone(), |outcome| format!("{words}: {outcome}"));
        let [slide, rest, jump] = [(); 3].map(|()| self.clone());
        let oninput = move |event: InputEvent| {
            let position =
                event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u64;
            slide.move_to(position, position);
        };
        html! {
            <div class="figure-control" {style} aria-busy={(!lengths.is_complete()).to_string()}>
                <p class="figure-question">
                    <span>{ isolated(&question) }</span>
                    if let Some((kind, shortest)) = lengths.shortest().filter(|_| !is_covered) {
                        { button("quietly", move |_| jump.jump_to(shortest), strings::shortest(noun, kind == OutcomeKind::Harm, shortest)) }
                    }
                </p>
                <div class="figure-bands">{ node(&lengths.band(uncovered, width)) }</div>
                <div class="figure-slider">
                    <input
                        type="range"
                        min="1"
                        max={self.steps.to_string()}
                        value={self.position().to_string()}
                        aria-label={state.field_label(&self.fault.field())}
                        aria-valuetext={spoken}
                        {oninput}
                        onchange={move |_| rest.let_go()}
                    />
                    <span class="figure-handle" aria-hidden="true" translate="no">{ words }</span>
                </div>
            </div>
        }
    }
}

/// Formats a fraction as a CSS `calc()` of integers, which keeps Rust's float formatting out of the
/// download.
fn fraction(share: f64) -> String {
    format!("calc({}/10000)", (share * 10_000.0) as u32)
}

/// Ends the puzzle when the learner gives up or releases the handle next to the shortest harmful
/// duration. The handle then snaps to that duration.
#[hook]
pub fn use_puzzle(state: &State, handle: Option<Handle>) {
    let ending = handle.as_ref().and_then(|handle| {
        let position = handle.shortest?.0 / handle.step.0;
        let is_beside = (position..=position + 1).contains(&handle.position());
        let is_found = is_beside
            && state.stage.uncovered() >> position & 1 == 1
            && !state.current.editing().tuning;
        match state.stage.puzzle()? {
            Puzzle::Open if is_found => Some(Puzzle::Found),
            Puzzle::GivenUp => Some(Puzzle::Shown),
            _ => None,
        }
    });
    use_effect_with(ending, move |ending| {
        if let Some((handle, ending)) = handle.zip(*ending) {
            handle.to.dispatch(Action::Stage(StageAction::Timing(TimingChange::Puzzle(ending))));
            handle.shortest.into_iter().for_each(|shortest| handle.jump_to(shortest));
        }
    });
}

/// A drag in progress, which began on the handle, the band or the fault.
#[derive(Clone, Copy)]
struct Grab {
    x: i32,
    /// How far the pointer is from the end of the fault, in steps.
    offset: f64,
    is_on_track: bool,
    /// -1 or 1 if the drag began on the handle's left or right arrow, and otherwise 0. A click on
    /// an arrow moves the handle by one step.
    arrow: i64,
    /// The last position that this drag set. `None` until it has moved the handle.
    position: Option<u64>,
}

/// The element that is as wide as the time axis, and the handler of its pointer events.
pub struct Drag {
    pub plot: NodeRef,
    pub on_pointer: Callback<PointerEvent>,
}

#[hook]
pub fn use_drag(handle: Option<Handle>) -> Drag {
    let (plot, grab) = (use_node_ref(), use_mut_ref(|| None::<Grab>));
    let element = plot.clone();
    let on_pointer = Callback::from(move |event: PointerEvent| {
        if let Some((handle, plot)) = handle.as_ref().zip(element.cast::<Element>()) {
            let before = grab.take();
            grab.replace(follow(handle, &plot, &event, before));
        }
    });
    Drag { plot, on_pointer }
}

/// Handles one pointer event. Returns the updated drag, or `None` if no drag is in progress.
fn follow(
    handle: &Handle,
    plot: &Element,
    event: &PointerEvent,
    grab: Option<Grab>,
) -> Option<Grab> {
    let kind = event.type_();
    let steps_at_pointer = || {
        let area = plot.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - area.left()) / area.width();
        let time = handle.axis.start.0 as f64 + share * handle.axis.length().0 as f64;
        (time - handle.band_start.0 as f64) / handle.step.0 as f64
    };
    let mut grab = if kind == "pointerdown" {
        let target = event.target_dyn_into::<Element>().filter(|_| event.button() == 0)?;
        let is_in = |selector| matches!(target.closest(selector), Ok(Some(_)));
        let is_on_track = !is_in(GRIPS);
        if is_on_track && !is_in(TRACKS) {
            return None;
        }
        plot.set_pointer_capture(event.pointer_id()).ok()?;
        let end = handle
            .length
            .map_or(handle.steps as f64, |length| length.0 as f64 / handle.step.0 as f64);
        let offset = if is_on_track { 0.0 } else { steps_at_pointer() - end };
        let arrow = arrow_at(&target, event.client_x()).unwrap_or(0);
        Grab { x: event.client_x(), offset, is_on_track, arrow, position: None }
    } else {
        grab?
    };
    let has_moved = grab.position.is_some() || (event.client_x() - grab.x).abs() >= TREMBLE;
    let follows = match kind.as_str() {
        // A finger may be about to scroll.
        "pointerdown" => grab.is_on_track && event.pointer_type() != "touch",
        "pointermove" => has_moved,
        "pointerup" => grab.is_on_track,
        _ => false,
    };
    if follows {
        let position = ((steps_at_pointer() - grab.offset).round() as u64).clamp(1, handle.steps);
        let start = if grab.is_on_track { position } else { handle.position() };
        if grab.position != Some(position) {
            handle.move_to(position, grab.position.unwrap_or(start));
            grab.position = Some(position);
        }
    }
    if kind == "pointerdown" || kind == "pointermove" {
        return Some(grab);
    }
    if kind == "pointerup" && grab.position.is_none() && grab.arrow != 0 {
        let position = handle.position().saturating_add_signed(grab.arrow).clamp(1, handle.steps);
        handle.move_to(position, handle.position());
        grab.position = Some(position);
    }
    if grab.position.is_some() {
        handle.let_go();
        focus_slider(plot);
    }
    None
}

/// Lets the arrow keys go on from where the pointer has left the handle.
fn focus_slider(plot: &Element) -> Option<()> {
    let slider = plot.query_selector(".figure-slider > input").ok()??;
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    options.set_focus_visible(false);
    slider.dyn_into::<HtmlInputElement>().ok()?.focus_with_options(&options).ok()
}

/// -1 if `x` is in the handle's left third, 1 in its right third, and 0 in between. `None` if
/// `target` is not part of the handle.
fn arrow_at(target: &Element, x: i32) -> Option<i64> {
    let area = target.closest(".figure-handle").ok()??.get_bounding_client_rect();
    let share = (f64::from(x) - area.left()) / area.width();
    Some(i64::from(share > 2.0 / 3.0) - i64::from(share < 1.0 / 3.0))
}
