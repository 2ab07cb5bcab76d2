//! Computes the outcome band a few runs at a time, so that the page stays responsive.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::Date;
use lockscope_core::run;
use lockscope_core::systems::Registry;
use lockscope_diagram::timing::Lengths;
use lockscope_state::State;
use lockscope_state::stage::TimedFault;
use yew::prelude::*;

use crate::browser::dispatch::Shared;
use crate::browser::pending;

/// How many milliseconds to simulate before yielding to the browser.
const SLICE: f64 = 25.0;
/// The minimum time between redraws, in milliseconds. Redrawing after every slice would take almost
/// as long as the simulation.
const BETWEEN_RENDERS: f64 = 300.0;
/// A single run of more events than this would make the page stutter.
const MOST_EVENTS: usize = 30_000;

pub type SharedLengths = Rc<RefCell<Lengths>>;

thread_local! {
    /// The most recent band, cached for when the learner returns from another picture.
    static LAST: RefCell<Option<SharedLengths>> = const { RefCell::new(None) };
}

/// Simulates the run at each duration of `fault` in the background, and re-renders the calling
/// component as the outcomes arrive.
#[hook]
pub fn use_lengths(state: &State, fault: Option<&TimedFault>) -> Option<SharedLengths> {
    let inputs = (Shared(state.show().run.clone()), fault.cloned());
    let lengths = use_memo(inputs, |(_, fault)| lengths_of(state, fault.as_ref()?));
    let (lengths, redraw) = ((*lengths).clone(), use_force_update());
    let unfinished = lengths.clone().filter(|lengths| !lengths.borrow().is_complete());
    use_effect_with(unfinished.map(Shared), |unfinished| {
        let mut last_render = Date::now();
        let timer = unfinished.clone().map(|lengths| {
            pending::in_slices("outcomes", move || {
                let (mut lengths, until) = (lengths.borrow_mut(), Date::now() + SLICE);
                while !lengths.is_complete() && Date::now() < until {
                    lengths.try_next();
                }
                let is_due = lengths.is_complete() || Date::now() - last_render >= BETWEEN_RENDERS;
                drop(lengths);
                if is_due {
                    last_render = Date::now();
                    redraw.force_update();
                }
            })
        });
        move || drop(timer)
    });
    lengths
}

/// The cached band if it matches this run and fault, or else a new one that has yet to be
/// simulated. `None` if the run has too many events or its fault cannot be varied.
fn lengths_of(state: &State, fault: &TimedFault) -> Option<SharedLengths> {
    let run = Some(&state.show().run).filter(|run| run.record.events.len() <= MOST_EVENTS)?;
    let (edits, edit) = fault.without_later_presses(state.edits());
    let compiled = match fault.has_later_presses() {
        true => run::compile(&run.compiled.scenario, &edits, &Registry::standard()).ok()?,
        false => run.compiled.clone(),
    };
    let last = LAST.take().filter(|last| last.borrow().fits(&compiled, edit));
    let lengths = last.or_else(|| Some(Rc::new(RefCell::new(Lengths::of(compiled, edit)?))));
    LAST.set(lengths.clone());
    lengths
}
