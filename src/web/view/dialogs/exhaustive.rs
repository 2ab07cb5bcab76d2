//! The exhaustive search panel. The search tries every pause placement, in time slices between
//! frames.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockscope_core::run::{self, Run};
use lockscope_core::search::{CheckResult, ExhaustiveSearch, SearchGoal};
use lockscope_core::systems::Registry;
use lockscope_narrate::{self as narrate, isolated};
use lockscope_state::action::{EditAction, PageAction};
use lockscope_state::shown_run::simulated;
use lockscope_state::{Action, own_edits, strings};
use yew::prelude::*;

use super::frame::{Dialog, close};
use crate::browser;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};

/// The length of a slice, in milliseconds. A frame must fit one slice and all other work.
const SLICE: u64 = 6;
/// The interval between progress renders, in milliseconds.
const FOLLOW: u64 = 120;

/// A background search. The search survives while its panel is hidden.
#[derive(Default)]
pub struct SearchDriver {
    search: RefCell<Option<ExhaustiveSearch>>,
    /// The timer for the next slice, or `None` while stopped.
    next: RefCell<Option<Timeout>>,
    /// The callback that renders the panel again.
    drawn: RefCell<Option<Callback<()>>>,
    shown: RefCell<u64>,
}

impl SearchDriver {
    /// Starts a new search from a run.
    fn start(self: &Rc<Self>, run: &Run) {
        let given = &run.compiled;
        let registry = Registry::standard();
        let compile = |edits: &[String]| run::compile(&given.scenario, edits, &registry);
        let edits: Vec<String> = given.edits.iter().map(ToString::to_string).collect();
        // The run compiles, with or without its pauses.
        *self.search.borrow_mut() = ExhaustiveSearch::new(&compile, &edits, SearchGoal::Harm).ok();
        self.go_on();
        self.draw();
    }

    fn go_on(self: &Rc<Self>) {
        let me = self.clone();
        *self.next.borrow_mut() = Some(Timeout::new(0, move || me.slice()));
    }

    fn slice(self: &Rc<Self>) {
        let begun = browser::now();
        let mut more = false;
        if let Some(search) = self.search.borrow_mut().as_mut() {
            more = search.step();
            while more && browser::now().saturating_sub(begun) < SLICE {
                more = search.step();
            }
        }
        if more {
            self.go_on();
        } else {
            *self.next.borrow_mut() = None;
        }
        if !more || begun.saturating_sub(*self.shown.borrow()) >= FOLLOW {
            *self.shown.borrow_mut() = begun;
            self.draw();
        }
    }

    /// Stops the search and keeps the results so far.
    pub fn stop(&self) {
        *self.next.borrow_mut() = None;
        self.draw();
    }

    fn draw(&self) {
        if let Some(drawn) = &*self.drawn.borrow() {
            drawn.emit(());
        }
    }
}

/// A search that stops when its component unmounts.
#[hook]
pub fn use_search_driver() -> Shared<SearchDriver> {
    let driver = Shared(use_memo((), |()| SearchDriver::default()));
    let leaving = driver.clone();
    use_effect_with((), move |()| move || leaving.stop());
    driver
}

#[derive(Properties, PartialEq)]
struct PanelProps {
    /// The id of the button that starts and stops the search.
    id: &'static str,
    /// The run that the search starts from, and its variant.
    run: Shared<Run>,
    variant: usize,
    to: Dispatcher,
    driver: Shared<SearchDriver>,
}

/// The search on the run on screen, in a lesson that offers pauses.
pub fn section(StateProps { state, to }: &StateProps, driver: &Shared<SearchDriver>) -> Html {
    if state.tasks.level.is_some() || !state.offers("pause") {
        return html! {};
    }
    let run = Shared(state.show.run.clone());
    html! { <ExhaustivePanel id="prove" {run} variant={state.variant} {to} {driver} /> }
}

#[derive(Properties, PartialEq)]
pub struct EveryPauseProps {
    pub page: StateProps,
    pub variant: usize,
}

/// A dialog that starts the search on one of the lesson's runs at once.
#[component]
pub fn EveryPause(props: &EveryPauseProps) -> Html {
    let (lesson, to, variant) = (&props.page.state.lesson, &props.page.to, props.variant);
    let driver = use_search_driver();
    let run = use_memo(variant, |_| {
        let run = simulated(lesson, variant, &own_edits(lesson, variant)).ok()?;
        driver.0.start(&run);
        Some(Shared(Rc::new(run)))
    });
    let (Some(run), Some(about)) = ((*run).clone(), lesson.variants.get(variant)) else {
        return html! {};
    };
    html! {
        <Dialog title={strings::every_pause_in(&about.title)} on_close={close(to)}>
            <ExhaustivePanel id="prove-variant" {run} {variant} {to} {driver} />
        </Dialog>
    }
}

#[component]
fn ExhaustivePanel(props: &PanelProps) -> Html {
    let (driver, id) = (&props.driver, props.id);
    let again = use_force_update();
    driver.drawn.replace(Some(Callback::from(move |()| again.force_update())));
    let leaving = driver.clone();
    use_effect_with((), move |()| move || drop(leaving.drawn.take()));
    let held = driver.search.borrow();
    let search = held.as_ref().filter(|p| p.counts(&props.run.compiled));
    let going = driver.next.borrow().is_some() && search.is_some();
    if !going && driver.next.borrow().is_some() {
        // The run has changed, so cancel the obsolete search.
        *driver.next.borrow_mut() = None;
    }
    let press = {
        let (driver, run) = (driver.clone(), props.run.clone());
        Callback::from(
            move |_: MouseEvent| if going { driver.stop() } else { driver.0.start(&run) },
        )
    };
    // A stopped search can resume. The resume button then disappears, so focus its neighbour.
    let stopped = search.is_some_and(|p| !going && !p.is_done());
    let on = stopped.then(|| {
        let driver = driver.clone();
        Callback::from(move |_: MouseEvent| {
            driver.0.go_on();
            driver.draw();
            browser::focus(id);
        })
    });
    let word = match search {
        None => strings::PROVE,
        Some(_) if going => strings::PROVE_STOP,
        Some(_) => strings::PROVE_AGAIN,
    };
    html! {
        <div class="prove">
            <p class="pair">
                <button type="button" class="link" {id} onclick={press}>{ word }</button>
                if let Some(on) = on {
                    <button type="button" class="link" onclick={on}>{ strings::PROVE_ON }</button>
                }
            </p>
            if let Some(search) = search {
                { count(search, &props.run) }
                { progress(search, going) }
            }
            <p role="status" class="aloud">
                { search.map(|search| told(search, going)) }
            </p>
            if let Some(search) = search {
                if let Some(words) = narrate::without_pause(search) {
                    <p>{ isolated(&words) }</p>
                }
                if search.tried > 0 {
                    { table(props, search) }
                }
                if !going {
                    { bounds(search) }
                }
            }
        </div>
    }
}

/// The result of a finished search, for the check that this run uses.
fn count(search: &ExhaustiveSearch, run: &Run) -> Html {
    let check = run.compiled.settings.text("resource.check");
    let row = search.rows.iter().find(|row| row.check == check);
    html! {
        if let Some(row) = row.filter(|_| search.is_done() && search.tried > 0) {
            <p>
                <strong>{ strings::harmful_pauses(row.harmful, search.tried) }</strong>
            </p>
        }
    }
}

/// The visible progress indicator.
fn progress(search: &ExhaustiveSearch, going: bool) -> Html {
    let (done, all) = if search.counted() {
        (search.tried, search.schedules.len())
    } else {
        (search.counted_places(), search.places.len())
    };
    let words = if search.is_done() {
        strings::all_tried(all, search.runs)
    } else {
        match (search.counted(), going) {
            (false, true) => strings::counting(done, all),
            (false, false) => strings::stopped_counting(done, all),
            (true, true) => strings::trying(done, all),
            (true, false) => strings::stopped_trying(done, all),
        }
    };
    html! {
        <>
            if going {
                <progress
                    aria-label={strings::PROVE}
                    value={done.to_string()}
                    max={all.max(1).to_string()}
                />
            }
            <p class="so-far">
                { words }
            </p>
        </>
    }
}

/// The progress text for screen readers: at the start, at each quarter, and with the result.
fn told(search: &ExhaustiveSearch, going: bool) -> String {
    let all = search.schedules.len();
    if going {
        if !search.counted() {
            return strings::counting(0, search.places.len());
        }
        let quarter = (search.tried * 4).checked_div(all).unwrap_or(0);
        return strings::trying(all * quarter / 4, all);
    }
    if !search.counted() {
        return strings::stopped_counting(search.counted_places(), search.places.len());
    }
    let rows = search.rows.iter().map(|row| {
        let count = strings::of(row.harmful, search.tried);
        format!("{}: {count}", strings::check_word(&row.check))
    });
    let rows: Vec<String> = rows.collect();
    let plain = narrate::without_pause(search).unwrap_or_default();
    let mut words = format!("{plain} {}. {}.", strings::PROVE_CAPTION, rows.join(", "));
    if !search.is_done() {
        words = format!("{} {words}", strings::stopped_trying(search.tried, all));
    }
    words
}

/// The results by check. Each kind of harm links to an example run.
fn table(props: &PanelProps, search: &ExhaustiveSearch) -> Html {
    let rows = search.rows.iter().enumerate().map(|(index, row)| {
        let kinds = (0..row.kinds.len()).filter_map(|kind| way(props, search, (index, row), kind));
        html! {
            <tr data-check={row.check.clone()}>
                <th scope="row">{ strings::check_word(&row.check) }</th>
                <td>
                    <p class={(row.harmful > 0).then_some("harm")}>
                        { strings::of(row.harmful, search.tried) }
                    </p>
                    <ul>{ for kinds }</ul>
                </td>
            </tr>
        }
    });
    let all = |row: &CheckResult| row.check == "token" && row.harmful > 0;
    html! {
        <>
            if search.rows.iter().any(all) {
                <p class="surprise">{ strings::TOKEN_IS_NOT_ALL }</p>
            }
            <table>
                <caption class="aloud">{ strings::PROVE_CAPTION }</caption>
                <thead>
                    <tr>
                        <th scope="col">{ strings::CHECKED }</th>
                        <th scope="col">{ strings::DO_HARM }</th>
                    </tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
        </>
    }
}

/// A button that opens the first run with this kind of harm under this check.
fn way(
    props: &PanelProps,
    search: &ExhaustiveSearch,
    (index, row): (usize, &CheckResult),
    kind: usize,
) -> Option<Html> {
    let first = (*row.firsts.get(kind)?)?;
    let (count, word) = (*row.kinds.get(kind)?, *strings::KINDS_OF_HARM.get(kind)?);
    let (edits, label) = if row.plain.is_some_and(|plain| plain.harm.get(kind) == Some(&true)) {
        (search.plain_edits(index), strings::open_without_pause(word, count))
    } else {
        let edits = search.edits(first, index);
        let label = strings::open_harm(word, count, &edits);
        (edits, label)
    };
    let (to, run, variant) = (props.to.clone(), props.run.clone(), props.variant);
    let onclick = Callback::from(move |_: MouseEvent| {
        let at = first_harm(&run, &edits);
        to.dispatch(Action::Edit(EditAction::Open(variant, edits.clone(), at)));
        to.dispatch(Action::Page(PageAction::Notice(strings::HARM_OPENED)));
    });
    Some(html! {
        <li key={kind}>
            <button type="button" class="link" aria-label={label.clone()} title={label} {onclick}>
                { word }
            </button>
            { ": " }
            { count }
        </li>
    })
}

/// The event of the first harm in the run with these edits.
fn first_harm(searched: &Run, edits: &[String]) -> u32 {
    let scenario = &searched.compiled.scenario;
    let compiled = run::compile(scenario, edits, &Registry::standard());
    let run = compiled.ok().map(Run::of);
    let found =
        run.and_then(|r| Some(r.judgement.findings.iter().find(|f| f.is_harm())?.event().0));
    found.unwrap_or(0)
}

/// Lists the bounds of the search.
fn bounds(search: &ExhaustiveSearch) -> Html {
    html! {
        <details>
            <summary>{ strings::PROVE_BOUNDS }</summary>
            <p class="quiet">{ strings::PROVE_ABOUT }</p>
            <ul class="bounds">
                for words in narrate::bounds(search) {
                    <li>{ words }</li>
                }
            </ul>
        </details>
    }
}
