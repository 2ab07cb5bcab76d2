//! A sweep's charts, the slider that moves the pin, and the words for the pinned value.

use std::cell::Cell;
use std::rc::Rc;

use lockscope_core::run::{Run, compile};
use lockscope_core::systems::Registry;
use lockscope_diagram::chart;
use lockscope_documents::sweep_table;
use lockscope_lesson::{Lesson, Sweep};
use lockscope_narrate::sweep::{against_limits, axis_value, fill_in, method};
use lockscope_narrate::{self as narrate, Tone, isolated};
use lockscope_state::action::EditAction;
use lockscope_state::{Action, strings};
use lockscope_sweep::Results;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::browser::dispatch::{Shared, StateProps};
use crate::browser::svg_nodes::node;
use crate::browser::sweep_workers::SweepProgress;
use crate::browser::worker_pool::Workload;
use crate::browser::{self, use_box};
use crate::view::handlers::typed;
use crate::view::translation::translatable;
use crate::view::widgets::{button, tone};

/// The least size of a chart in its own pixels. Below it, the charts scroll.
const LEAST: (i32, i32) = (340, 118);
const GAP: i32 = 12;

/// A sweep with its results and its pin.
pub struct OpenSweep {
    pub sweep: Sweep,
    /// The index of the chosen distribution.
    pub draw: usize,
    pub progress: Rc<SweepProgress>,
    /// The index of the pinned value.
    pub pin: Cell<usize>,
}

impl OpenSweep {
    /// # Errors
    /// The sweep's first mistake.
    pub fn new(lesson: &Lesson, sweep: Sweep, draw: usize) -> Result<Rc<OpenSweep>, String> {
        let results = lesson.plan(&sweep, draw)?;
        // A crowd is most telling at its largest. Any other pin starts low, for the learner to move.
        let last = results.axis.values.len() - 1;
        let pin = Cell::new(if results.axis.varies_clients() { last } else { last / 9 });
        Ok(Rc::new(OpenSweep { sweep, draw, progress: SweepProgress::new(results), pin }))
    }
}

#[derive(Properties, PartialEq)]
pub struct SweepChartProps {
    pub page: StateProps,
    pub open: Shared<OpenSweep>,
    /// More controls, below the words.
    #[prop_or_default]
    pub children: Html,
}

/// Measures the sweep while it is mounted.
#[component]
pub fn SweepChart(SweepChartProps { page, open, children }: &SweepChartProps) -> Html {
    let again = use_force_update();
    let redraw = Callback::from(move |()| again.force_update());
    let listener = redraw.clone();
    open.progress.news.listen(move || listener.emit(()));
    use_effect_with(open.clone(), |open| {
        let progress = open.progress.clone();
        progress.start();
        move || {
            progress.news.stop_listening();
            progress.stop();
        }
    });
    let (frame, size) = (use_node_ref(), use_state_eq(|| (0, 0)));
    let measured = size.setter();
    use_box(
        &frame,
        Callback::from(move |e: HtmlElement| measured.set((e.client_width(), e.client_height()))),
    );
    let (results, pin) = (&*open.progress.results.borrow(), open.pin.get());
    let pinned = axis_value(results, results.axis.values[pin]);
    let moved = open.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        moved.pin.set(typed(event).parse().unwrap_or(pin));
        redraw.emit(());
    });
    // A projector enlarges the words, and the charts with them.
    let zoom = if page.state.page.is_presenting() && size.0 > 2 * LEAST.0 { 3 } else { 2 };
    // One line's charts stand above the slider, so its thumb can stand below the pin.
    let is_below_axis = results.figures().iter().all(|figure| results.lines_of(figure).len() == 1);
    translatable(html! {
        <div class="sweep" data-measured={results.is_complete().then_some("")}>
            <section
                class="sweep-charts"
                ref={frame}
                tabindex="0"
                aria-label={strings::SWEEP_CHART}
            >
                if size.0 > 0 {
                    { charts(results, pin, size.0 * 2 / zoom, size.1 * 2 / zoom) }
                }
            </section>
            <label
                class={classes!("sweep-pin", is_below_axis.then_some("below-axis"))}
                style={format!("--zoom:{zoom}")}
            >
                <span>
                    <span class={is_below_axis.then_some("aloud")}>
                        { isolated(&results.label) }
                        { " " }
                    </span>
                    <strong>{ pinned.clone() }</strong>
                </span>
                <input
                    type="range"
                    id="sweep-pin"
                    min="0"
                    max={(results.axis.values.len() - 1).to_string()}
                    value={pin.to_string()}
                    aria-valuetext={pinned}
                    {oninput}
                />
            </label>
            <div
                class="sweep-words"
                role="status"
                aria-busy={open.progress.is_running().to_string()}
            >
                { words(open.sweep.says.as_deref(), results, pin) }
            </div>
            <div class="sweep-controls">{ children.clone() }{ ways_on(page, open, results) }</div>
            { progress_line(&open.progress, results) }
        </div>
    })
}

/// What the results say about the pinned value: in the lesson's words, or else as a table.
fn words(says: Option<&str>, results: &Results, pin: usize) -> Html {
    html! {
        <>
            if let Some((is_met, words)) = against_limits(results, pin) {
                <p class="sweep-verdict">
                    { tone(Some(if is_met { Tone::Calm } else { Tone::Harm })) }
                    <strong>{ words }</strong>
                </p>
            }
            if let Some(says) = says {
                <p>
                    if results.is_complete() {
                        { isolated(&fill_in(says, results, pin)) }
                    }
                </p>
            } else {
                { node(&sweep_table(results, pin)) }
            }
        </>
    }
}

/// Takes the chart's place when a sweep cannot start.
pub fn failure(why: &str) -> Html {
    html! { <p class="wrong" role="alert">{ isolated(&strings::sweep_failed(why)) }</p> }
}

/// The charts share the box: in two columns if there are many, and else one below the other.
fn charts(results: &Results, pin: usize, width: i32, height: i32) -> Html {
    let figures = results.figures();
    let columns = if figures.len() > 1
        && width >= 2 * LEAST.0 + GAP
        && (figures.len() > 2 || height < 2 * LEAST.1)
    {
        2
    } else {
        1
    };
    let rows = figures.len().div_ceil(columns as usize) as i32;
    let least = if figures.len() > 2 { LEAST.1 + 30 } else { LEAST.1 };
    let (width, height) = ((width - GAP * (columns - 1)) / columns, (height / rows - 2).max(least));
    let charts =
        figures.into_iter().map(|figure| node(&chart(results, figure, Some(pin), width, height)));
    html! { <div style={format!("--columns:{columns}")}>{ for charts }</div> }
}

fn progress_line(progress: &Rc<SweepProgress>, results: &Results) -> Html {
    let (is_running, pressed) = (progress.is_running(), progress.clone());
    let onclick = Callback::from(
        move |_: MouseEvent| if is_running { pressed.stop() } else { pressed.start() },
    );
    html! {
        <p class="sweep-progress">
            if let Some(why) = &*progress.problem.borrow() {
                <strong role="alert">{ isolated(&strings::sweep_failed(why)) }</strong>
            }
            <span>
                { method(results, true) }
            </span>
            if !results.is_complete() {
                <progress
                    aria-label={strings::SWEEP_PROGRESS}
                    max={results.points.len().to_string()}
                    value={results.measured().to_string()}
                />
                { button("quietly", onclick, if is_running { strings::SWEEP_STOP } else { strings::SWEEP_GO_ON }) }
            }
        </p>
    }
}

fn ways_on(page: &StateProps, open: &Shared<OpenSweep>, results: &Results) -> Html {
    let save = |words: &'static str,
                ending: &'static str,
                kind: &'static str,
                text: fn(&Results) -> String| {
        let (name, open) =
            (format!("lockscope-{}-sweep.{ending}", page.state.lesson().id), open.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            browser::save(&name, kind, &text(&open.progress.results.borrow()));
        });
        button("quietly sweep-export", onclick, words)
    };
    let (page_now, shown) = (page.clone(), open.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let actions = worst_run(page_now.state.lesson(), &shown).unwrap_or_default();
        actions.into_iter().for_each(|action| page_now.to.dispatch(Action::Edit(action)));
    });
    html! {
        <>
            if !results.axis.varies_clients() {
                { button("quietly", onclick, strings::SWEEP_WORST_RUN) }
            }
            { save(strings::SWEEP_CSV, "csv", "text/csv", narrate::sweep_csv) }
            { save(strings::SWEEP_JSON, "json", "application/json", narrate::sweep_json) }
        </>
    }
}

/// The actions that open the pinned value's worst run: that of a figure over its limit, or else of the first.
fn worst_run(lesson: &Lesson, open: &OpenSweep) -> Option<Vec<EditAction>> {
    let (results, pin) = (open.progress.results.borrow(), open.pin.get());
    let figures: Vec<_> =
        results.figures().into_iter().map(|f| (f, results.lines_of(f)[0])).collect();
    let (figure, line) =
        *figures.iter().find(|(f, line)| results.exceeds(pin, *line, f)).or(figures.first())?;
    let seed = results.summary(pin, line, figure)?.worst_seed;
    let edits = results.plan.edits(results.point(pin, line), seed).ok()?;
    let variant = lesson.variant_index(&open.sweep.lines[line].variant)?;
    let mut scenario = lesson.scenario_of(&lesson.variants[variant]);
    let [usual, seeded] = [scenario.seed, seed].map(|seed| {
        scenario.seed = seed;
        compile(&scenario, &edits, &Registry::standard()).ok().map(Run::of)
    });
    let (usual, seeded) = usual.zip(seeded)?;
    // The drawn times stand in the edits. Most runs then need no seed of their own.
    let reseed = (usual.hash() != seeded.hash()).then_some(EditAction::Seed(seed));
    let last = seeded.record.events.len().saturating_sub(1) as u32;
    Some(reseed.into_iter().chain([EditAction::Open(variant, edits, last)]).collect())
}
