//! The card-sorting view: the top card, two trays and the results.

use web_sys::MouseEvent;
use yew::{Callback, Html};

use crate::lesson::Class;
use crate::ui::browser::dispatch::StateProps;
use crate::ui::browser::html::html;
use crate::ui::state::Action;
use crate::ui::state::action::{CardsAction, StoryAction};
use crate::ui::{browser, strings};

/// The wasteful tray always comes first, so the order gives no hint.
const TRAYS: [Class; 2] = [Class::Efficiency, Class::Correctness];

/// A button that dispatches a card action and focuses the card's title.
fn button(props: &StateProps, class: &'static str, words: &str, action: Action) -> Html {
    let to = props.to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        to.dispatch(action.clone());
        browser::focus_soon("cards-title");
    });
    html! { <button type="button" {class} {onclick}>{ words }</button> }
}

/// Renders the top card with the learner's choice, and the trays below it.
pub fn cards(props: &StateProps) -> Html {
    let state = &props.state;
    let all = state.lesson.cards.len();
    let Some((card, said)) = state.card().filter(|_| state.tasks.level.is_none()) else {
        return html! {};
    };
    let top = state.cards.top;
    let go = |words, to: usize| button(props, "plain", words, Action::Cards(CardsAction::Deal(to)));
    let body = match said {
        None => html! {
            <div role="group" aria-label={strings::ASK_TRAY}>
                <p>{ strings::ASK_TRAY }</p>
                <p class="sorting">
                    { for TRAYS.map(|t| button(props, "plain", strings::tray(t), Action::Cards(CardsAction::Sort(t)))) }
                </p>
            </div>
        },
        Some(said) => html! {
            <>
                <p><strong>{ strings::sorted(said, card.tray) }</strong></p>
                <p class="quiet">{ &card.why }</p>
            </>
        },
    };
    // The story is hidden during sorting, so the card provides the main heading.
    let words = strings::card_of(top + 1, all);
    let title = match state.cards.sorting {
        Some(_) => html! { <h1 id="cards-title" tabindex="-1">{ words }</h1> },
        None => html! { <h2 id="cards-title" tabindex="-1">{ words }</h2> },
    };
    html! {
        <section class="card sort" aria-labelledby="cards-title">
            { title }
            <p class="question">{ &card.text }</p>
            { body }
            <p class="sorting">
                if top > 0 { { go(strings::CARD_BEFORE, top - 1) } }
                if top + 1 < all { { go(strings::NEXT_CARD, top + 1) } }
            </p>
            { result(props) }
            <div class="trays">{ for TRAYS.map(|t| tray(props, t)) }</div>
        </section>
    }
}

/// Lists a tray's cards. Each card links to its run.
fn tray(props: &StateProps, tray: Class) -> Html {
    let state = &props.state;
    let cards = state.tray(tray).into_iter().map(|card| {
        html! {
            <li key={card}>
                { button(props, "link", state.card_title(card), Action::Cards(CardsAction::Deal(card))) }
                if !state.agrees(card) { <span class="quiet">{ strings::RUN_DIFFERS }</span> }
            </li>
        }
    });
    let name = strings::tray(tray);
    html! { <div><p><strong>{ name }</strong></p><ul aria-label={name}>{ for cards }</ul></div> }
}

/// Once all cards are sorted, shows the score and the misconceptions behind wrong choices.
fn result(props: &StateProps) -> Html {
    let state = &props.state;
    let all = state.lesson.cards.len();
    if !state.cards.done() {
        return html! {};
    }
    let agreed = (0..all).filter(|card| state.agrees(*card)).count();
    let stumbled = state.stumbled();
    html! {
        <>
            <p><strong>{ strings::agreed(agreed, all) }</strong></p>
            { for stumbled.iter().map(|(belief, titles)| html! {
                <p>{ strings::stumbled(titles, belief) }</p>
            }) }
        </>
    }
}

/// The button that returns from card sorting to the story.
pub fn back(props: &StateProps) -> Html {
    let to = props.to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Story(StoryAction::Resume));
        browser::focus("words");
    });
    html! {
        <div class="turns">
            <button type="button" class="plain" {onclick}>{ strings::STORY_AGAIN }</button>
        </div>
    }
}
