//! The debate view: a point with its runs, and the table of claims.

use lockscope_diagram::text_tag;
use lockscope_documents::claims_table::claims_table;
use lockscope_documents::{self as documents, RunLinks};
use lockscope_lesson::{DebatePoint, RunOutcome};
use lockscope_narrate::isolated;
use lockscope_state::action::{DebateAction, EditAction};
use lockscope_state::{Action, State, own_edits, strings};
use yew::prelude::*;

use super::prose::{mark, source};
use crate::browser;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps, on_click};
use crate::browser::svg_nodes::node;
use crate::view::dialogs::frame::Dialog;
use crate::view::widgets::{button, toggle_button};

/// The slide of a point.
pub fn point(index: usize, props: &StateProps) -> Html {
    let point = &props.state.lesson().debate[index];
    let onclick = on_click(&props.to, Action::Debate(DebateAction::AllClaims(true)));
    html! {
        <>
            <h1>{ isolated(&strings::point_of(&point.id, &point.title)) }</h1>
            { open_point(props, index, point, props.state.story.debate().run) }
            <p>
                <button type="button" class="link" aria-haspopup="dialog" {onclick}>
                    { strings::ALL_CLAIMS }
                </button>
            </p>
        </>
    }
}

/// Renders the open point: its claim, runs, concession and related points.
fn open_point(props: &StateProps, index: usize, point: &DebatePoint, shown: usize) -> Html {
    let state = &props.state;
    let runs = point.runs.iter().enumerate().map(|(i, run)| {
        let name = &run.variant.text;
        let variant = state.lesson().variant_index(name);
        let title =
            variant.and_then(|v| state.lesson().variants.get(v)).map_or("", |v| v.title.as_str());
        let now =
            i == shown && variant.is_some_and(|v| own_edits(state.lesson(), v) == state.edits());
        let onclick = on_click(&props.to, Action::Debate(DebateAction::Point(index, i)));
        // The metrics come from the current run, not from the lesson file.
        let given = || documents::figures(&RunOutcome::of(&state.show().run.judgement));
        let changed = if now { "" } else { strings::WITH_CHANGES };
        let figures = (i == shown).then(|| format!("{changed}{}", given()));
        html! {
            <li>
                { toggle_button("link", now, onclick, isolated(title)) }
                <span class="says">{ isolated(&run.shows) }</span>
                if let Some(figures) = figures {
                    <span class="figures-of">{ isolated(&figures) }</span>
                }
            </li>
        }
    });
    let answers: Vec<(usize, &DebatePoint)> =
        point.answers.iter().filter_map(|id| state.lesson().point(id)).collect();
    html! {
        <>
            <p>
                <strong>{ strings::claims(&point.by) }</strong>
                { " " }
                { isolated(&point.claim) }
                { " " }
                { mark(&point.evidence, props) }
            </p>
            { source(&point.evidence, state) }
            <p class="quiet">{ strings::SHOWN_BY }</p>
            <ul class="shown">{ for runs }</ul>
            if let Some(words) = &point.gave_up {
                <p>
                    <strong>{ strings::GAVE_UP }</strong>
                    { isolated(words) }
                </p>
            }
            { linked(props, strings::ANSWERS, &answers) }
            { linked(props, strings::ANSWERED_BY, &state.lesson().replies(&point.id)) }
        </>
    }
}

/// Links to the opponent's related points.
fn linked(props: &StateProps, words: &'static str, points: &[(usize, &DebatePoint)]) -> Html {
    if points.is_empty() {
        return html! {};
    }
    let each = points.iter().map(|(index, point)| {
        let onclick = on_click(&props.to, Action::Debate(DebateAction::Point(*index, 0)));
        button("link", onclick, isolated(&strings::point_name(&point.id, &point.title)))
    });
    html! { <p class="linked">{ words }{ for each }</p> }
}

/// The table that ends the debate's story. Each row leads to its first claim and that claim's run.
pub fn claims_stage(StateProps { state, to }: &StateProps) -> Html {
    let table = claims_table(state.lesson(), &|row| {
        let point = state.lesson().point(&row.claims[0].id).map_or(0, |(index, _)| index);
        let button = text_tag("button", "link", strings::SHOW_THE_RUN);
        let run = row.runs.first().map_or("", |run| &run.variant.text);
        button.with("type", "button").with("data-run", run).with("data-point", point)
    });
    let to = to.clone();
    let onclick = move |event: MouseEvent| {
        if let Some(Ok(point)) = browser::marked(&event, "data-point").map(|index| index.parse()) {
            to.dispatch(Action::Debate(DebateAction::Point(point, 0)));
            browser::focus_soon("main");
        }
    };
    html! {
        <section class="stage claims-stage" id="stage" tabindex="0" aria-label={strings::ALL_CLAIMS_TITLE} {onclick}>
            { node(&table) }
        </section>
    }
}

/// The dialog with the table of claims, while open. Data attributes on its buttons name the run to
/// open.
pub fn claims_dialog(state: &Shared<State>, to: &Dispatcher) -> Option<Html> {
    if !state.story.debate().table {
        return None;
    }
    let table = documents::debate(state.lesson(), RunLinks::Page)?;
    let lesson = state.lesson().clone();
    let sender = to.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        let Some(run) = browser::marked(&event, "data-run") else { return };
        let point = browser::marked(&event, "data-point").and_then(|p| p.parse::<usize>().ok());
        let shown = point.and_then(|p| {
            let runs = lesson.debate.get(p)?.runs.iter();
            Some((p, runs.clone().position(|r| r.variant.text == run)?))
        });
        match (shown, lesson.variant_index(&run)) {
            (Some((point, shown)), _) => {
                sender.dispatch(Action::Debate(DebateAction::Point(point, shown)))
            }
            (None, Some(variant)) => {
                sender.dispatch(Action::Debate(DebateAction::AllClaims(false)));
                sender.dispatch(Action::Edit(EditAction::Variant(variant)));
            }
            (None, None) => {}
        }
        browser::focus_soon("main");
    });
    let on_close = to.doing(Action::Debate(DebateAction::AllClaims(false)));
    Some(html! {
        <Dialog title={strings::ALL_CLAIMS_TITLE} class="edge-dialog claims-dialog" {on_close}>
            <div {onclick}>{ node(&table) }</div>
        </Dialog>
    })
}
