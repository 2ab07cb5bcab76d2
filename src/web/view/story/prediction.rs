//! A question in the place of the words, and the same question with the run's answer.

use lockscope_narrate::isolated;
use lockscope_state::action::AnswerAction;
use lockscope_state::story::Pace;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use super::vote;
use crate::browser::dispatch::{StateProps, on_click};

/// The slide of a question. `decided` shows the run's answer.
pub fn prediction(question: usize, decided: bool, props: &StateProps) -> Html {
    let state = &props.state;
    let text = &state.lesson().predictions[question].question;
    // The last sentence asks. Those before it give the situation.
    let (given, asked) = text.split_at(text.rfind(". ").map_or(0, |stop| stop + 2));
    let right = decided.then(|| state.right_answer(question)).flatten();
    let order = state.lesson().answer_order(question).into_iter().enumerate();
    let answers = order.map(|(place, index)| {
        answer(&Row { question, index, place, decided, happened: right == Some(index) }, props)
    });
    let is_ahead = !decided && state.story.pace() == Pace::Travel(state.story.slide());
    html! {
        <div id="predict" class={classes!("prediction", decided.then_some("decided"), is_ahead.then_some("is-ahead"))}>
            if let Some(is_right) = state.result_of_guess(question).filter(|_| decided) {
                <p class={classes!("result", is_right.then_some("is-right"))}>{ strings::result_of_guess(is_right) }</p>
            }
            <p class="given">{ isolated(given) }</p>
            <h1 id="question" tabindex="-1">{ isolated(asked) }</h1>
            if state.page.is_presenting() { { vote::legend(question, decided, props) } }
            <ol class="answers">{ for answers }</ol>
            if decided { <p class="feedback">{ isolated(state.feedback(question)) }</p> }
        </div>
    }
}

struct Row {
    question: usize,
    /// The answer's place in the lesson file.
    index: usize,
    /// Its place on the screen.
    place: usize,
    decided: bool,
    happened: bool,
}

fn answer(row: &Row, props: &StateProps) -> Html {
    let (state, in_class) = (&props.state, props.state.page.is_presenting());
    let guessed = !in_class && state.guess_for(row.question) == Some(row.index);
    let class =
        classes!("answer", row.happened.then_some("happened"), guessed.then_some("guessed"));
    let tag = strings::answer_tag(guessed, row.happened);
    let words = html! {
        <>
            <span class="answer-key">{ row.place + 1 }<span class="aloud">{ "." }</span></span>
            <span>
                { isolated(&state.lesson().predictions[row.question].answers[row.index].text) }
                if let Some(tag) = tag {
                    { " " }
                    <small>{ tag }</small>
                }
            </span>
        </>
    };
    let hands = match (in_class, row.decided) {
        (true, true) => vote::bars(&state.story.answers().hands[row.question], row.index),
        (true, false) => vote::fields(row.question, row.index, row.place, props),
        (false, true) => html! {},
        (false, false) => {
            let onclick = on_click(&props.to, Action::Answer(AnswerAction::Guess(row.index)));
            return html! { <li><button type="button" {class} {onclick}>{ words }</button></li> };
        }
    };
    html! { <li {class}>{ words }{ hands }</li> }
}
