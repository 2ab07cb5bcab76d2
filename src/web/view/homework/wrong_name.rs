//! Lets a student take an answer that was written under the previous student's name, and lets that
//! student take it back.

use lockscope_homework::{Answer, Gradebook, Submission, strings};
use lockscope_narrate::isolated;
use yew::prelude::*;

use super::answers::kept_answers;
use super::download::{last_download, submission};
use crate::browser::dispatch::Shared;
use crate::browser::drafts::{draft, keep_draft};
use crate::browser::grader::Grader;
use crate::browser::students::{self, Student};
use crate::browser::{self, tab_memory};
use crate::view::widgets::button;

/// An answer of the previous student that is in no download.
#[derive(Clone)]
struct NewAnswer {
    task: usize,
    answer: Answer,
}

/// The key of the answers that others have taken from this student.
const TAKEN: &str = "homework.taken";

fn taken() -> Submission {
    draft(TAKEN).and_then(|text| Submission::read(text.as_bytes()).ok()).unwrap_or_default()
}

fn keep_taken(change: impl FnOnce(&mut Submission)) {
    let mut taken = taken();
    change(&mut taken);
    keep_draft(TAKEN, (!taken.answers.is_empty()).then(|| taken.write()));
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

fn adopt(book: &Gradebook, new: &NewAnswer) -> Html {
    kept_answers(book)[new.task].continue_with(&new.answer, browser::now());
    isolated(&strings::now_yours(&book.tasks[new.task].title())).into()
}

/// The previous student's file goes back to its last download, until that student objects.
fn take_over(book: &Gradebook, previous: &Student, new: &NewAnswer) -> Html {
    let item = book.assignment.items[new.task].to_string();
    students::as_student(previous, || {
        let downloaded = last_download(book).and_then(|file| file.answers.get(&item).cloned());
        kept_answers(book)[new.task].go_back_to(downloaded.as_deref());
        keep_taken(|taken| _ = taken.answers.insert(item, new.answer.clone()));
    });
    adopt(book, new)
}

/// The questions about the previous student's answers, and about those that others have taken.
pub fn offer(grader: &Shared<Grader>, on_change: &Callback<Html>) -> Html {
    html! { <>{ offer_back(grader, on_change) }{ offer_previous(grader, on_change) }</> }
}

fn offer_back(grader: &Shared<Grader>, on_change: &Callback<Html>) -> Html {
    let (book, taken) = (grader.book.borrow(), taken().answers);
    let items = Vec::from_iter(book.assignment.items.iter().map(ToString::to_string));
    let answer = |(task, item)| Some(NewAnswer { task, answer: taken.get(item)?.clone() });
    let answers = items.iter().enumerate().filter_map(answer).collect();
    let grader = grader.clone();
    let on_mine = on_change.reform(move |new: NewAnswer| {
        let book = grader.book.borrow();
        keep_taken(|taken| _ = taken.answers.remove(&book.assignment.items[new.task].to_string()));
        adopt(&book, &new)
    });
    let on_none = on_change.reform(move |_| {
        keep_taken(|taken| items.iter().for_each(|item| _ = taken.answers.remove(item)));
        Html::default()
    });
    question(&book, strings::TAKEN_BY_ANOTHER, answers, &on_mine, on_none)
}

fn offer_previous(grader: &Shared<Grader>, on_change: &Callback<Html>) -> Html {
    let id = tab_memory::previous_student();
    let Some(previous) = students::others().into_iter().find(|one| Some(one.id()) == id) else {
        return html! {};
    };
    let (book, words) = (grader.book.borrow(), strings::not_downloaded_by(&previous.label()));
    let (answers, grader) = (new_answers(&book, &previous), grader.clone());
    let on_mine = on_change.reform(move |new| take_over(&grader.book.borrow(), &previous, &new));
    let on_none = on_change.reform(|_| {
        tab_memory::keep_previous_student(None);
        Html::default()
    });
    question(&book, &words, answers, &on_mine, on_none)
}

/// Each task has a button of its own, because two students may each have written some.
fn question(
    book: &Gradebook,
    words: &str,
    answers: Vec<NewAnswer>,
    on_mine: &Callback<NewAnswer>,
    on_none: Callback<MouseEvent>,
) -> Html {
    let claim = |new: NewAnswer| {
        let words = strings::i_wrote(&book.tasks[new.task].title());
        let onclick = on_mine.reform(move |_| new.clone());
        button("plain", onclick, isolated(&words))
    };
    html! {
        if !answers.is_empty() {
            <div class="note homework-question">
                <p>{ isolated(words) }</p>
                <p class="homework-ways">
                    for new in answers {
                        { claim(new) }
                    }
                    { button("quietly", on_none, strings::NONE_IS_MINE) }
                </p>
            </div>
        }
    }
}
