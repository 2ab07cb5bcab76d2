//! A vote by show of hands: two fields for each answer, and then two bars.

use lockscope_state::action::{AnswerAction, StoryAction};
use lockscope_state::story::Hands;
use lockscope_state::story::script::Content;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::{StateProps, on_click};
use crate::view::dialogs::frame::select_on_focus;
use crate::view::widgets::button;

/// The id of a field. The fields of the first vote come first, from the top.
pub fn field_id(position: usize) -> String {
    format!("hands-{position}")
}

/// The names of the two rounds.
pub fn legend(question: usize, decided: bool, props: &StateProps) -> Html {
    let again = on_click(&props.to, Action::Story(StoryAction::Open(Content::Question(question))));
    let hands = &props.state.story.answers().hands[question];
    let rounds = (0..2).filter(|round| !decided || was_held(hands, *round));
    html! {
        <p class="rounds">
            if decided {
                { button("quietly", again, strings::ASK_AGAIN) }
            } else {
                <span>{ strings::hands_counted([0, 1].map(|round| total(hands, round))) }</span>
            }
            for round in rounds {
                <span data-round={round.to_string()}>{ strings::ROUNDS[round] }</span>
            }
        </p>
    }
}

/// The fields for the answer at `place` on the screen.
pub fn fields(question: usize, answer: usize, place: usize, props: &StateProps) -> Html {
    let hands = &props.state.story.answers().hands[question];
    let text = &props.state.lesson().predictions[question].answers[answer].text;
    let field = |round: usize| {
        let position = round * hands.len() + place;
        let to = props.to.clone();
        let oninput = Callback::from(move |_: InputEvent| {
            let mut digits = browser::typed(&field_id(position)).unwrap_or_default();
            digits.retain(|c| c.is_ascii_digit());
            to.dispatch(Action::Answer(AnswerAction::Hands {
                answer,
                round,
                count: digits.parse().ok(),
            }));
        });
        let value = hands[answer][round].map(|count| count.to_string()).unwrap_or_default();
        html! {
            <input
                type="text"
                inputmode="numeric"
                enterkeyhint="next"
                maxlength="4"
                autocomplete="off"
                id={field_id(position)}
                aria-label={strings::hands_for(text, round)}
                {value}
                {oninput}
                onkeydown={down_the_column(position)}
                onfocus={select_on_focus()}
            />
        }
    };
    (0..2).map(field).collect()
}

/// A teacher counts one round at a time, so Enter and Tab go to the next answer of that round.
fn down_the_column(position: usize) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let moved = match (event.key().as_str(), event.shift_key()) {
            ("Enter" | "Tab", false) => {
                browser::focus(&field_id(position + 1)) || browser::focus("main")
            }
            ("Tab", true) => position > 0 && browser::focus(&field_id(position - 1)),
            _ => false,
        };
        if moved {
            event.prevent_default();
        }
    })
}

/// One answer's bars, for the rounds that were held.
pub fn bars(hands: &[Hands], answer: usize) -> Html {
    let most = hands.iter().flatten().flatten().copied().max().unwrap_or(0).max(1);
    let bar = |round: usize| {
        let count = hands[answer][round].unwrap_or(0);
        let style = format!("inline-size:{}%", u32::from(count) * 100 / u32::from(most));
        html! {
            <span class="hands" data-round={round.to_string()}>
                <span class="aloud">{ strings::ROUNDS[round] }</span>
                <i {style} />
                <b>{ count }</b>
            </span>
        }
    };
    (0..2).filter(|round| was_held(hands, *round)).map(bar).collect()
}

fn total(hands: &[Hands], round: usize) -> u32 {
    hands.iter().filter_map(|answer| answer[round]).map(u32::from).sum()
}

fn was_held(hands: &[Hands], round: usize) -> bool {
    hands.iter().any(|answer| answer[round].is_some())
}
