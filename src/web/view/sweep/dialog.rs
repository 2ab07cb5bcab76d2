//! The workbench's sweep: a form about the run on screen, and the chart below it.

use lockscope_state::workbench::sweep::{SweepForm, Varied};
use lockscope_state::{State, strings};
use lockscope_sweep::FIGURES;
use yew::prelude::*;

use super::chart::{OpenSweep, SweepChart, failure};
use crate::browser::dispatch::{Shared, StateProps};
use crate::view::dialogs::frame::{Dialog, close};
use crate::view::handlers::{setting, typed};
use crate::view::widgets::Choice;

#[component]
pub fn SweepDialog(page: &StateProps) -> Html {
    let form = use_state(|| page.state.sweep_form(page.state.variables().swap_remove(0).0));
    let sweep = |state: &State, form: &SweepForm| {
        state
            .own_sweep(&with_units(form))
            .and_then(|sweep| OpenSweep::new(state.lesson(), sweep, 0))
    };
    // The form's first values run at once, so that the dialog opens on a chart.
    let open = use_state(|| sweep(&page.state, &form));
    let (state, asked, started) = (page.state.clone(), form.clone(), open.setter());
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        started.set(sweep(&state, &asked));
    });
    let result = match (*open).clone() {
        Ok(open) => html! { <SweepChart {page} open={Shared(open)} /> },
        Err(why) => failure(&why),
    };
    html! {
        <Dialog title={strings::SWEEP_TITLE} class="sweep-dialog" on_close={close(&page.to)}>
            <p class="quiet">{ strings::frame::ABOUT_SWEEP }</p>
            <form class="sweep-form" {onsubmit}>{ fields(&page.state, &form) }</form>
            <div>{ result }</div>
        </Dialog>
    }
}

/// The value and its range. The other fields are folded, because their defaults suit most charts.
fn fields(state: &Shared<State>, form: &UseStateHandle<SweepForm>) -> Html {
    let (variables, times) = (state.variables(), state.random_times());
    let varied = variables.iter().position(|variable| variable.0 == form.varied);
    let random = times.iter().position(|time| Some(time.0) == form.random).map(|index| index + 1);
    let randoms =
        [strings::SWEEP_ONLY_SEED.into()].into_iter().chain(times.into_iter().map(|time| time.2));
    let figure = FIGURES.iter().position(|figure| figure.key == form.figure);
    let [from, to, step] = range_parts(&form.values);
    let fields = Fields { state, form };
    let variables = variables.into_iter().map(|variable| variable.1);
    let vary = fields.choice(strings::SWEEP_VARY, variables, varied, |state, _, index| {
        state.sweep_form(state.variables().swap_remove(index).0)
    });
    let draw = fields.choice(strings::SWEEP_RANDOM, randoms, random, |state, form, index| {
        let random = index.checked_sub(1).map(|index| state.random_times()[index].0);
        SweepForm { random, ..form.clone() }
    });
    let figures = FIGURES.iter().map(|figure| figure.title.into());
    let measure = fields.choice(strings::SWEEP_MEASURE, figures, figure, |_, form, index| {
        SweepForm { figure: FIGURES[index].key.into(), ..form.clone() }
    });
    html! {
        <>
            <div>
                { vary }
                { fields.text("From", &from, |form, text| set_range_part(form, 0, text)) }
                { fields.text("To", &to, |form, text| set_range_part(form, 1, text)) }
                <button type="submit" class="primary">{ strings::SWEEP_START }</button>
            </div>
            <details>
                <summary>{ strings::frame::MORE_OPTIONS }</summary>
                <div>
                    { measure }
                    { fields.text("Step", &step, |form, text| set_range_part(form, 2, text)) }
                    { fields.text(strings::SWEEP_RUNS, &form.runs, |form, text| form.runs = text) }
                    { draw }
                </div>
            </details>
        </>
    }
}

/// Makes the fields that change the form.
struct Fields<'a> {
    state: &'a Shared<State>,
    form: &'a UseStateHandle<SweepForm>,
}

impl Fields<'_> {
    fn choice(
        &self,
        label: &'static str,
        words: impl Iterator<Item = String>,
        chosen: Option<usize>,
        change: fn(&State, &SweepForm, usize) -> SweepForm,
    ) -> Html {
        let (state, form) = (self.state.clone(), self.form.clone());
        let on_choice = Callback::from(move |index: String| {
            form.set(change(&state, &form, index.parse().unwrap_or(0)))
        });
        let options = Vec::from_iter(words.enumerate().map(|(i, words)| (i.to_string(), words)));
        let value = chosen.unwrap_or(0).to_string();
        html! { <Choice {label} class="stack" {options} {value} {on_choice} /> }
    }

    fn text(&self, label: &'static str, value: &str, change: fn(&mut SweepForm, String)) -> Html {
        let oninput = setting(self.form, change).reform(typed);
        html! {
            <label class="stack">
                <span>{ label }</span>
                <input type="text" value={value.to_owned()} autocomplete="off" autocapitalize="off" {oninput} />
            </label>
        }
    }
}

/// The start, end and step of a range such as `2..20:2`. A list such as `1,2,5` is all start.
fn range_parts(values: &str) -> [String; 3] {
    let (from, rest) = values.split_once("..").unwrap_or((values, ""));
    let (to, step) = rest.split_once(':').unwrap_or((rest, ""));
    [from, to, step].map(String::from)
}

fn range_of([from, to, step]: [String; 3]) -> String {
    match (to.is_empty(), step.is_empty()) {
        (true, true) => from,
        (false, true) => format!("{from}..{to}"),
        (_, false) => format!("{from}..{to}:{step}"),
    }
}

fn set_range_part(form: &mut SweepForm, index: usize, text: String) {
    let mut parts = range_parts(&form.values);
    parts[index] = text;
    form.values = range_of(parts);
}

/// Reads a bare number as seconds, unless it counts clients.
fn with_units(form: &SweepForm) -> SweepForm {
    let is_time = form.varied != Varied::Clients;
    let parts = range_parts(&form.values).map(|part| match part.trim().parse::<f64>() {
        Ok(_) if is_time => format!("{}s", part.trim()),
        _ => part,
    });
    SweepForm { values: range_of(parts), ..form.clone() }
}
