//! The last slide of the quiz: the score, the wrong beliefs, and a way back to each answer.

use lockscope_narrate::isolated;
use lockscope_state::action::StoryAction;
use lockscope_state::story::script::Content;
use lockscope_state::strings::quiz;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use super::widgets::button;
use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::site;

/// A class has voted by hands, so it gets no score.
pub fn quiz_result(StateProps { state, to }: &StateProps) -> Html {
    let (questions, in_class) = (&state.lesson().predictions, state.page.is_presenting());
    let results = Vec::from_iter(
        (0..questions.len())
            .map(|question| state.has_guessed_right(question).filter(|_| !in_class)),
    );
    let right = results.iter().filter(|result| **result == Some(true)).count();
    let title =
        if in_class { strings::SUMMARY.into() } else { quiz::score(right, questions.len()) };
    let rows = results.iter().enumerate().map(|(index, result)| {
        let topic = state.lesson().variant(&questions[index].variant).map_or("", |run| &run.title);
        let onclick = on_click(to, Action::Story(StoryAction::Open(Content::Feedback(index))));
        html! {
            <li class={result.map(|is_right| if is_right { "is-right" } else { "is-missed" })}>
                { button("link", onclick, isolated(topic)) }
                if !in_class {
                    <span class="aloud">{ quiz::result(*result) }</span>
                }
            </li>
        }
    });
    let guesses = questions.iter().enumerate().filter_map(|(index, question)| {
        Some(format!("{}:{} ", question.id, state.guess_for(index)?))
    });
    html! {
        <div class="quiz-result">
            <h1>{ title }</h1>
            if !in_class {
                // `static/quiz.js` fills this element.
                <round-ideas data-guesses={String::from_iter(guesses)} />
            }
            <ol>{ for rows }</ol>
            <p><a href={site::file_url("lessons/quiz.html")}>{ quiz::ANOTHER_ROUND }</a></p>
            <p class="quiet">{ quiz::SAME_ROUND }</p>
        </div>
    }
}
