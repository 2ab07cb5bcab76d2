//! The workbench's sweep: a form about the run on screen, and the chart below it.

use lockscope_state::model::DialogKind;
use lockscope_state::sweep::SweepForm;
use lockscope_state::{State, strings};
use lockscope_sweep::FIGURES;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::chart::{OpenSweep, SweepChart, failure};
use crate::browser::dispatch::{Shared, StateProps};
use crate::view::dialogs::frame::{Dialog, close, opener};
use crate::view::widgets::Choice;

/// The workbench's way to the dialog. A task leaves the searching to the learner.
pub fn section(StateProps { state, to }: &StateProps) -> Html {
    html! {
        if state.tasks.level.is_none() {
            <div class="panel panel-head">
                <span>{ strings::SWEEP_ABOUT }</span>
                { opener(to, DialogKind::Sweep, strings::OPEN_SWEEP) }
            </div>
        }
    }
}

#[component]
pub fn SweepDialog(page: &StateProps) -> Html {
    let form = use_state(|| page.state.sweep_form(page.state.variables().swap_remove(0).0));
    let sweep = |state: &State, form: &SweepForm| {
        state.own_sweep(form).and_then(|sweep| OpenSweep::new(&state.lesson, sweep, 0))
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
            <form class="sweep-form" {onsubmit}>
                { fields(&page.state, &form) }
                <button type="submit" class="plain suggested">{ strings::SWEEP_START }</button>
            </form>
            <div>{ result }</div>
        </Dialog>
    }
}

fn fields(state: &Shared<State>, form: &UseStateHandle<SweepForm>) -> Html {
    let (variables, times) = (state.variables(), state.random_times());
    let choice = |label: &'static str,
                  words: Vec<String>,
                  chosen: Option<usize>,
                  change: fn(&State, &SweepForm, usize) -> SweepForm| {
        let (state, form) = (state.clone(), form.clone());
        let on_choice = Callback::from(move |index: String| {
            form.set(change(&state, &form, index.parse().unwrap_or(0)))
        });
        let options: Vec<_> = words
            .into_iter()
            .enumerate()
            .map(|(index, words)| (index.to_string(), words))
            .collect();
        html! {
            <Choice
                {label}
                class="stack"
                {options}
                value={chosen.unwrap_or(0).to_string()}
                {on_choice}
            />
        }
    };
    let field = |label: &'static str, value: &str, change: fn(&mut SweepForm, String)| {
        let form = form.clone();
        let oninput = Callback::from(move |event: InputEvent| {
            let mut changed = (*form).clone();
            change(&mut changed, event.target_unchecked_into::<HtmlInputElement>().value());
            form.set(changed);
        });
        html! {
            <label class="stack">
                <span>{ label }</span>
                <input
                    type="text"
                    value={value.to_owned()}
                    autocomplete="off"
                    autocapitalize="off"
                    {oninput}
                />
            </label>
        }
    };
    let varied = variables.iter().position(|variable| variable.0 == form.varied);
    let random = times.iter().position(|time| Some(time.0) == form.random).map(|index| index + 1);
    let randoms =
        [strings::SWEEP_ONLY_SEED.into()].into_iter().chain(times.into_iter().map(|time| time.2));
    let figure = FIGURES.iter().position(|figure| figure.key == form.figure);
    Html::from_iter([
        choice(
            strings::SWEEP_VARY,
            variables.into_iter().map(|variable| variable.1).collect(),
            varied,
            |state, _, index| state.sweep_form(state.variables().swap_remove(index).0),
        ),
        field(strings::SWEEP_VALUES, &form.values, |form, text| form.values = text),
        field(strings::SWEEP_RUNS, &form.runs, |form, text| form.runs = text),
        choice(strings::SWEEP_RANDOM, randoms.collect(), random, |state, form, index| {
            let random = index.checked_sub(1).map(|index| state.random_times()[index].0);
            SweepForm { random, ..form.clone() }
        }),
        choice(
            strings::SWEEP_MEASURE,
            FIGURES.iter().map(|figure| figure.title.into()).collect(),
            figure,
            |_, form, index| SweepForm { figure: FIGURES[index].key.into(), ..form.clone() },
        ),
    ])
}
