//! The debate view: the list of points, the open point with its runs, and the table of claims.

use web_sys::MouseEvent;
use yew::{Callback, Html};

use super::dialog::dialog;
use super::prose::{mark, source};
use crate::documents::{self, RunLinks};
use crate::lesson::{DebatePoint, RunOutcome};
use crate::ui::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::ui::browser::html::html;
use crate::ui::browser::svg_nodes::node;
use crate::ui::state::action::{DebateAction, EditAction};
use crate::ui::state::{Action, State, own_edits};
use crate::ui::{browser, strings};

/// A button that opens a point and focuses its title.
fn to_point(
    props: &StateProps,
    class: &'static str,
    words: String,
    label: Option<String>,
    at: (usize, usize),
) -> Html {
    let to = props.to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Debate(DebateAction::Point(at.0, at.1)));
        browser::focus_soon("point-title");
    });
    let now = props.state.heard().map(|(index, _, _)| index) == Some(at.0);
    let current = now.then_some("true");
    html! { <button type="button" {class} aria-label={label} aria-current={current} {onclick}>{ words }</button> }
}

/// The debate card in the story column: the open point and the list of all points.
pub fn debate(props: &StateProps) -> Html {
    let state = &props.state;
    if state.lesson.debate.is_empty() || state.tasks.level.is_some() {
        return html! {};
    }
    let heard = state.heard();
    let to = props.to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Debate(DebateAction::AllClaims(true)))
    });
    let all = html! { <p><button type="button" class="link" aria-haspopup="dialog" {onclick}>{ strings::ALL_CLAIMS }</button></p> };
    let body = match heard {
        Some((index, point, shown)) => html! {
            <>
                <h1 id="point-title" tabindex="-1">{ strings::point_of(&point.id, &point.title) }</h1>
                { open_point(props, index, point, shown) }
                { turns(props, index) }
            </>
        },
        None => html! {
            <>
                <h2 id="point-title" tabindex="-1">{ strings::DEBATE }</h2>
                <p class="quiet">{ strings::DEBATE_ABOUT }</p>
            </>
        },
    };
    html! {
        <section class={if heard.is_some() { "card hearing" } else { "card" }} aria-labelledby="point-title">
            { body }
            { sides(props, heard.is_some()) }
            { all }
        </section>
    }
}

/// Lists the points in one column per debater. With `brief`, shows only their ids.
fn sides(props: &StateProps, brief: bool) -> Html {
    let lesson = &props.state.lesson;
    let opens = lesson.opens();
    let other = lesson.debate.iter().find(|p| p.by != opens).map_or("", |p| p.by.as_str());
    let side = |by: &str| {
        let points = lesson.debate.iter().enumerate().filter(|(_, point)| point.by == by);
        let each = points.map(|(index, point)| {
            let name = strings::point_name(&point.id, &point.title);
            let (class, words) = match brief {
                true => ("plain", point.id.clone()),
                false => ("link", name.clone()),
            };
            html! { <li key={index}>{ to_point(props, class, words, brief.then_some(name), (index, 0)) }</li> }
        });
        html! { <div><p><strong>{ by }</strong></p><ul aria-label={by.to_string()}>{ for each }</ul></div> }
    };
    html! { <div class={if brief { "sides brief" } else { "sides" }}>{ side(opens) }{ side(other) }</div> }
}

/// Renders the open point: its claim, runs, concession and related points.
fn open_point(props: &StateProps, index: usize, point: &DebatePoint, shown: usize) -> Html {
    let state = &props.state;
    let runs = point.runs.iter().enumerate().map(|(i, run)| {
        let name = &run.variant.text;
        let variant = state.lesson.variants.iter().position(|v| v.name == *name);
        let title = variant.and_then(|v| state.lesson.variants.get(v)).map_or("", |v| v.title.as_str());
        let now = i == shown && variant.is_some_and(|v| own_edits(&state.lesson, v) == state.edits);
        let to = props.to.clone();
        let onclick = Callback::from(move |_: MouseEvent| to.dispatch(Action::Debate(DebateAction::Point(index, i))));
        // The metrics come from the current run, not from the lesson file.
        let given = || documents::figures(&RunOutcome::of(&state.show.run.judgement.verdict));
        let changed = if now { "" } else { strings::WITH_CHANGES };
        let figures = (i == shown).then(|| format!("{changed}{}", given()));
        html! {
            <li key={i}>
                <button type="button" class="link" aria-pressed={now.to_string()} {onclick}>{ title }</button>
                <span class="says">{ &run.shows }</span>
                <>if let Some(figures) = figures { <span class="figures-of">{ figures }</span> }</>
            </li>
        }
    });
    let answers: Vec<(usize, &DebatePoint)> =
        point.answers.iter().filter_map(|id| state.lesson.point(id)).collect();
    html! {
        <>
            <p class="kicker">{ strings::claims(&point.by) }</p>
            <p>{ &point.claim }{ " " }{ mark(&point.evidence, state) }</p>
            { source(&point.evidence, state) }
            <p class="quiet">{ strings::SHOWN_BY }</p>
            <ul class="shown">{ for runs }</ul>
            <>if let Some(words) = &point.gave_up { <p><strong>{ strings::GAVE_UP }</strong>{ words }</p> }</>
            { linked(props, strings::ANSWERS, &answers) }
            { linked(props, strings::ANSWERED_BY, &state.lesson.replies(&point.id)) }
        </>
    }
}

/// Links to the opponent's related points.
fn linked(props: &StateProps, words: &'static str, points: &[(usize, &DebatePoint)]) -> Html {
    if points.is_empty() {
        return html! {};
    }
    let each = points.iter().map(|(index, point)| {
        to_point(props, "link", strings::point_name(&point.id, &point.title), None, (*index, 0))
    });
    html! { <p class="linked">{ words }{ for each }</p> }
}

/// Renders the open point in presenter mode: the claim and the run's result. With `brief`, omits
/// the claim.
pub fn presented_point(point: &DebatePoint, shown: usize, brief: bool) -> Html {
    let shows = point.runs.get(shown).map_or("", |run| run.shows.as_str());
    let claim = || html! { <p>{ strings::claims(&point.by) }{ " " }{ &point.claim }</p> };
    html! {
        <>
            <>if !brief { { claim() } }</>
            <p>{ strings::THE_RUN }<strong>{ shows }</strong></p>
        </>
    }
}

fn turns(props: &StateProps, index: usize) -> Html {
    let all = props.state.lesson.debate.len();
    html! {
        <p class="sorting">
            if index > 0 { { to_point(props, "plain", strings::POINT_BEFORE.into(), None, (index - 1, 0)) } }
            if index + 1 < all { { to_point(props, "plain", strings::NEXT_POINT.into(), None, (index + 1, 0)) } }
        </p>
    }
}

/// The dialog with the table of claims, while open. Data attributes on its buttons name the run to
/// open.
pub fn claims_dialog(state: &Shared<State>, to: &Dispatcher) -> Option<Html> {
    if !state.debate.table {
        return None;
    }
    let table = documents::debate(&state.lesson, RunLinks::Page)?;
    let lesson = state.lesson.clone();
    let sender = to.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        let Some(run) = browser::marked(&event, "data-run") else { return };
        let point = browser::marked(&event, "data-point").and_then(|p| p.parse::<usize>().ok());
        let shown = point.and_then(|p| {
            let runs = lesson.debate.get(p)?.runs.iter();
            Some((p, runs.clone().position(|r| r.variant.text == run)?))
        });
        match (shown, lesson.variants.iter().position(|v| v.name == run)) {
            (Some((point, shown)), _) => {
                sender.dispatch(Action::Debate(DebateAction::Point(point, shown)))
            }
            (None, Some(variant)) => {
                sender.dispatch(Action::Debate(DebateAction::AllClaims(false)));
                sender.dispatch(Action::Edit(EditAction::Variant(variant)));
            }
            (None, None) => {}
        }
        browser::focus_soon("point-title");
    });
    let shut = to.clone();
    let on_close =
        Callback::from(move |()| shut.dispatch(Action::Debate(DebateAction::AllClaims(false))));
    let body = html! { <div {onclick}>{ node(&table) }</div> };
    Some(dialog(strings::ALL_CLAIMS_TITLE.into(), "edge-dialog claims-dialog", on_close, body))
}
