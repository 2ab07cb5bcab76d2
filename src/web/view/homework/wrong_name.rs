//! Offers a student the answers that may have been written under the previous student's name.

use lockscope_homework::{Answer, Gradebook, strings};
use lockscope_narrate::isolated;
use yew::prelude::*;

use super::answers::kept_answers;
use super::download::{last_download, submission};
use crate::browser::dispatch::Shared;
use crate::browser::grader::Grader;
use crate::browser::students::{self, Student};
use crate::browser::{self, tab_memory};

/// An answer of the previous student that is in no download.
#[derive(Clone)]
struct NewAnswer {
    task: usize,
    answer: Answer,
}

/// Like [`students::switch_to`], and the page then makes its offer.
pub fn switch_to(id: Option<String>) -> bool {
    let previous = students::current_id();
    let has_switched = students::switch_to(id);
    if has_switched {
        students::set_has_left(false);
        tab_memory::keep_previous_student(Some(&previous));
    }
    has_switched
}

fn new_answers(book: &Gradebook, previous: &Student) -> Vec<NewAnswer> {
    let own = submission(book).answers;
    let (now, then) = students::as_student(previous, || (submission(book), last_download(book)));
    let new = |(task, item): (usize, String)| {
        let answer = now.answers.get(&item)?.clone();
        let downloaded = then.as_ref().and_then(|file| file.answers.get(&item));
        let is_new = downloaded != Some(&answer) && own.get(&item) != Some(&answer);
        is_new.then_some(NewAnswer { task, answer })
    };
    book.assignment.items.iter().map(ToString::to_string).enumerate().filter_map(new).collect()
}

/// Returns what to tell. The previous student keeps the answer, which may be theirs after all.
fn take_over(book: &Gradebook, new: &NewAnswer) -> Html {
    kept_answers(book)[new.task].continue_with(&new.answer, browser::now());
    isolated(&strings::copied(&book.tasks[new.task].title())).into()
}

/// Each task has a button of its own, because the previous student may have written the others.
pub fn offer(grader: &Shared<Grader>, on_change: &Callback<Html>) -> Html {
    let id = tab_memory::previous_student();
    let Some(previous) = students::others().into_iter().find(|one| Some(one.id()) == id) else {
        return html! {};
    };
    let book = grader.book.borrow();
    let answers = new_answers(&book, &previous);
    let button = |new: NewAnswer| {
        let words = strings::i_wrote(&book.tasks[new.task].title());
        let grader = grader.clone();
        let onclick = on_change.reform(move |_| take_over(&grader.book.borrow(), &new));
        html! { <button type="button" class="plain" {onclick}>{ isolated(&words) }</button> }
    };
    let decline = on_change.reform(|_| {
        tab_memory::keep_previous_student(None);
        Html::default()
    });
    html! {
        if !answers.is_empty() {
            <div class="note homework-question">
                <p>{ isolated(&strings::not_downloaded_by(&previous.label())) }</p>
                <p class="homework-ways">
                    for new in answers {
                        { button(new) }
                    }
                    <button type="button" class="quietly" onclick={decline}>{ strings::NONE_IS_MINE }</button>
                </p>
            </div>
        }
    }
}
