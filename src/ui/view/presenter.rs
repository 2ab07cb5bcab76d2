//! The presenter view for a projector: beat, diagram, verdict, and a vote before each answer.

use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, InputEvent, MouseEvent};
use yew::{Callback, Html};

use super::widgets::{BACK, FORWARD, icon};
use super::{cards, debate, prose, verdict};
use crate::lesson::Predict;
use crate::ui::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::ui::browser::html::html;
use crate::ui::state::action::{HandCountChange, PresentAction};
use crate::ui::state::{Action, State};
use crate::ui::strings;

const LEAVE: &str = "M5 5l10 10M15 5 5 15";
const FEWER: &str = "M4 10h12";
const MORE: &str = "M4 10h12M10 4v12";

/// The page as a class sees it.
pub fn view(controls: &StateProps, stage: Html) -> Html {
    let (state, to) = (&controls.state, &controls.to);
    let asked = state.presenter.vote.and_then(|i| Some((i, state.lesson.predictions.get(i)?)));
    let body = match asked {
        Some((index, question)) => vote(state, to, index, question),
        None if state.cards.sorting.is_some() && state.heard().is_none() => {
            let props = StateProps { state: state.clone(), to: to.clone() };
            html! { <div class="vote">{ cards::cards(&props) }</div> }
        }
        None => lesson(controls, stage),
    };
    let act = |word: &'static str, path: &'static str, action: Action| {
        let to = to.clone();
        let onclick = Callback::from(move |_: MouseEvent| to.dispatch(action.clone()));
        html! { <button type="button" class="square" aria-label={word} title={word} {onclick}>{ icon(path) }</button> }
    };
    let lit = {
        let to = to.clone();
        Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::Present(PresentAction::Blank(false)))
        })
    };
    html! {
        <>
            <main class="wall" id="lesson" tabindex="-1">
                { body }
                <div class="corner">
                    <p class="count">{ strings::step_of(state.show.step(state.head), state.show.stops.len()) }</p>
                    { act(strings::PREVIOUS, BACK, Action::Present(PresentAction::Turn(false))) }
                    { act(strings::NEXT, FORWARD, Action::Present(PresentAction::Turn(true))) }
                    { act(strings::LEAVE, LEAVE, Action::Present(PresentAction::Leave)) }
                </div>
            </main>
            if state.presenter.blank { <div class="blank" onclick={lit}></div> }
        </>
    }
}

/// Renders the current text and the diagram. At the beat's own event, the text gets all the space
/// it needs. Later, the style sheet replaces overflowing text with the event's sentence.
fn lesson(controls: &StateProps, stage: Html) -> Html {
    let (state, to) = (&controls.state, &controls.to);
    let beat = state.beat().and_then(|i| state.lesson.beats.get(i));
    let beat = beat.filter(|_| state.strayed().is_none());
    let heard = state.heard();
    // A linked variant has its own text.
    let followed = state.followed().filter(|_| state.tells_story());
    let told = (heard.is_none() && state.stands_at_beat()).to_string();
    let title = match (heard, followed) {
        (Some((_, point, _)), _) => strings::point_of(&point.id, &point.title),
        (None, Some(variant)) => variant.title.clone(),
        (None, None) => beat.map_or(&state.lesson.title, |b| &b.title).clone(),
    };
    let full = match (heard, beat, state.head.event) {
        (Some((_, point, run)), ..) => debate::presented_point(point, run, false),
        (None, Some(beat), _) => match followed {
            Some(variant) => prose::linked_variant(variant, beat, state, to),
            None => prose::blocks(&beat.blocks, state, to),
        },
        (None, None, None) => html! { <p>{ &state.lesson.hook }</p> },
        (None, None, Some(_)) => html! {},
    };
    let brief = match heard {
        Some((_, point, run)) => debate::presented_point(point, run, true),
        None => html! {},
    };
    html! {
        <>
            <section class="said" aria-label={strings::STORY}>
                <h1>{ title }</h1>
                <div class="fits" id="fits" data-told={told}>
                    <div class="prose full">{ full }</div>
                    <div class="brief">{ brief }</div>
                </div>
                { outcome(state) }
            </section>
            { stage }
            if state.decided() { { verdict::verdict(controls) } }
        </>
    }
}

/// Shows the vote counts once the run has revealed the answer.
fn outcome(state: &State) -> Html {
    let Some(index) = state.voted() else { return html! {} };
    let (Some(hand_count), Some(question)) =
        (state.presenter.hand_counts.get(index), state.lesson.predictions.get(index))
    else {
        return html! {};
    };
    let Some(right) = state.show.answer(question) else { return html! {} };
    let answer = question.answers.get(right).map_or("", |a| a.text.trim_end_matches('.'));
    let hands = |round: usize| {
        let own = hand_count.hands.get(right).and_then(|h| h.get(round)).copied().unwrap_or(0);
        strings::hands(own, hand_count.all(round))
    };
    html! {
        <p class="result">
            <strong>{ strings::run_says(answer) }</strong>{ " " }{ hands(0) }
            if hand_count.again { { strings::then(&hands(1)) } }
        </p>
    }
}

/// Shows the question in large type, with count fields for two voting rounds.
fn vote(state: &Shared<State>, to: &Dispatcher, index: usize, question: &Predict) -> Html {
    let Some(hand_count) = state.presenter.hand_counts.get(index) else { return html! {} };
    let rounds = if hand_count.again { 0..2 } else { 0..1 };
    let rows = question.answers.iter().enumerate().map(|(i, answer)| {
        let fields = rounds.clone().map(|round| {
            let hands = hand_count.hands.get(i).and_then(|h| h.get(round)).copied().unwrap_or(0);
            let open = round == usize::from(hand_count.again);
            field(to, i, hands, open, strings::hands_for(&answer.text, round))
        });
        html! { <li key={i}><span>{ &answer.text }</span><>{ for fields }</></li> }
    });
    let act = |word: &'static str, count: HandCountChange| {
        let to = to.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::Present(PresentAction::Count(count)))
        });
        html! { <button type="button" class="plain" {onclick}>{ word }</button> }
    };
    let counted = hand_count.all(0) > 0;
    html! {
        <section class="vote" aria-labelledby="vote-title">
            <h1 id="vote-title" tabindex="-1">{ &question.question }</h1>
            <ol class="answers">{ for rows }</ol>
            <p class="help">{ if hand_count.again { strings::VOTE_AGAIN } else { strings::VOTE } }</p>
            <div class="acts">
                if !hand_count.again { { act(strings::DISCUSSED, HandCountChange::Again) } }
                { act(if counted { strings::RUN_DECIDES_NOW } else { strings::SKIP_VOTE }, HandCountChange::Over) }
            </div>
        </section>
    }
}

fn field(to: &Dispatcher, answer: usize, hands: u32, open: bool, label: String) -> Html {
    let sender = to.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let field = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok());
        let number = field.and_then(|f| f.value().parse().ok()).unwrap_or(0);
        sender
            .dispatch(Action::Present(PresentAction::Count(HandCountChange::Set(answer, number))));
    });
    let add = |word: &'static str, path: &'static str, number: u32| {
        let to = to.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::Present(PresentAction::Count(HandCountChange::Set(
                answer, number,
            ))));
        });
        let name = format!("{word} {label}");
        html! { <button type="button" class="plain" aria-label={name} {onclick}>{ icon(path) }</button> }
    };
    if !open {
        return html! { <span class="was" aria-label={label}>{ hands.to_string() }</span> };
    }
    html! {
        <span class="hands">
            { add(strings::FEWER, FEWER, hands.saturating_sub(1)) }
            <input type="number" min="0" aria-label={label.clone()} value={hands.to_string()} {oninput} />
            { add(strings::MORE, MORE, hands + 1) }
        </span>
    }
}
