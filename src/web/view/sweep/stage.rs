//! A part's sweep, in place of the picture.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_lesson::{Lesson, Sweep};
use lockscope_narrate::sweep::distribution;
use lockscope_state::strings;
use lockscope_sweep::Distribution;
use yew::prelude::*;

use super::chart::{OpenSweep, SweepChart, failure};
use crate::browser::dispatch::{Shared, StateProps};
use crate::view::widgets::Choice;

thread_local! {
    /// The last sweep. A learner who comes back to its part finds the pin and the results again.
    static LAST: RefCell<Option<Rc<OpenSweep>>> = const { RefCell::new(None) };
}

/// The last sweep if it is this one, and else a new one. Another distribution leaves the pin in place.
fn opened(lesson: &Lesson, sweep: &Sweep, draw: Option<usize>) -> Result<Rc<OpenSweep>, String> {
    let last = LAST.take().filter(|last| last.sweep == *sweep);
    let open = match last {
        Some(last) if draw.is_none_or(|draw| draw == last.draw) => last,
        last => {
            let open = OpenSweep::new(lesson, sweep.clone(), draw.unwrap_or(0))?;
            open.pin.set(last.as_ref().unwrap_or(&open).pin.get());
            open
        }
    };
    LAST.set(Some(open.clone()));
    Ok(open)
}

#[component]
pub fn SweepStage(page: &StateProps) -> Html {
    let again = use_force_update();
    let Some(sweep) = page.state.shown_sweep() else { return html! {} };
    let chart = match opened(page.state.lesson(), sweep, None) {
        Ok(open) => {
            let (lesson, chosen) = (page.state.lesson().clone(), sweep.clone());
            let on_choice = Callback::from(move |index: String| {
                // The next render reports an error.
                let _ = opened(&lesson, &chosen, index.parse().ok());
                again.force_update();
            });
            let controls = draws(sweep, open.draw, on_choice);
            html! { <SweepChart {page} open={Shared(open)}>{ controls }</SweepChart> }
        }
        Err(why) => failure(&why),
    };
    html! {
        <div class="stage sweep-stage">
            <section class="stage-scroll" id="stage" tabindex="-1" aria-label={strings::SWEEP}>
                { chart }
            </section>
        </div>
    }
}

/// The choice of the distribution.
fn draws(sweep: &Sweep, chosen: usize, on_choice: Callback<String>) -> Html {
    let option = |(index, text): (usize, &String)| {
        Some((index.to_string(), distribution(Distribution::parse(text).ok()?)))
    };
    let options: Vec<_> = sweep.draws.iter().enumerate().filter_map(option).collect();
    if options.is_empty() {
        return html! {};
    }
    html! {
        <Choice
            label={sweep.draw_label.clone()}
            class="sweep-draw"
            {options}
            value={chosen.to_string()}
            {on_choice}
        />
    }
}
