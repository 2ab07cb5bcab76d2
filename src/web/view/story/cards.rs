//! A card to sort, with the answer of its run.

use lockscope_lesson::Class;
use lockscope_narrate::isolated;
use lockscope_state::action::AnswerAction;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};
use crate::view::widgets::toggle_button;

/// The wasteful tray always comes first, so the order gives no hint.
const TRAYS: [Class; 2] = [Class::Efficiency, Class::Correctness];

/// The slide of a card.
pub fn card(index: usize, props: &StateProps) -> Html {
    let cards = &props.state.lesson().cards;
    let (card, chosen) = (&cards[index], props.state.story.answers().trays[index]);
    let trays = TRAYS.map(|tray| {
        let onclick = on_click(&props.to, Action::Answer(AnswerAction::Sort(tray)));
        toggle_button("plain", chosen == Some(tray), onclick, strings::tray(tray))
    });
    html! {
        <>
            <h1>{ strings::card_of(index + 1, cards.len()) }</h1>
            <p>{ isolated(&card.text) }</p>
            <fieldset>
                <legend>{ strings::ASK_TRAY }</legend>
                <div class="run-row">{ for trays }</div>
            </fieldset>
            if let Some(chosen) = chosen {
                <p class="feedback">
                    { strings::sorted(chosen, card.tray) }
                    { " " }
                    { isolated(&card.why) }
                </p>
            }
            if index + 1 == cards.len() {
                { result(props) }
            }
        </>
    }
}

/// Once all cards are sorted, shows the score and the misconceptions behind wrong choices.
fn result(props: &StateProps) -> Html {
    let state = &props.state;
    let all = state.lesson().cards.len();
    if state.story.answers().trays.contains(&None) {
        return html! {};
    }
    let agreed = (0..all).filter(|card| state.agrees(*card)).count();
    let stumbled = state.stumbled();
    html! {
        <>
            <p>
                <strong>{ strings::agreed(agreed, all) }</strong>
            </p>
            for (belief, titles) in &stumbled {
                <p>{ isolated(&strings::stumbled(titles, belief)) }</p>
            }
        </>
    }
}
