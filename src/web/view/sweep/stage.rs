//! A part's sweep, in place of the picture.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_lesson::{Lesson, Sweep};
use lockscope_narrate::sweep::distribution;
use lockscope_state::strings;
use lockscope_sweep::Distribution;
use yew::{Callback, Html, component, use_force_update};

use super::chart::{OpenSweep, SweepChart, SweepChartProps};
use crate::browser::component::part;
use crate::browser::dispatch::{Shared, StateProps};
use crate::browser::html::html;
use crate::view::widgets::{Choice, ChoiceProps};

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
    let chart = opened(&page.state.lesson, sweep, None).map(|open| {
        let (lesson, chosen) = (page.state.lesson.clone(), sweep.clone());
        let on_choice = Callback::from(move |index: String| {
            // The next render reports an error.
            let _ = opened(&lesson, &chosen, index.parse().ok());
            again.force_update();
        });
        let controls = draws(sweep, open.draw, on_choice);
        part::<SweepChart>(
            "chart",
            SweepChartProps { page: page.clone(), open: Shared(open), controls },
        )
    });
    html! {
        <div class="stage sweep-stage">
            <section class="stage-scroll" id="stage" tabindex="-1" aria-label={strings::SWEEP}>
                { chart.unwrap_or_else(|why| html! { <p class="wrong" role="alert">{ strings::sweep_failed(&why) }</p> }) }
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
    let choice = ChoiceProps::new(
        sweep.draw_label.clone(),
        "sweep-draw",
        options,
        chosen.to_string(),
        on_choice,
    );
    part::<Choice>("draw", choice)
}
