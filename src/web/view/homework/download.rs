//! Makes the student's file, and remembers what its last download has held.

use lockscope_homework::{Gradebook, Submission, strings};
use yew::prelude::*;

use super::answers::kept_answers;
use super::signature::{Signature, profiles};
use crate::browser::drafts::{draft, keep_draft};
use crate::browser::{self, students};
use crate::view::widgets::button;

/// The student's file as of now, without its time and profiles.
pub fn submission(book: &Gradebook) -> Submission {
    let (kept, Signature { name, number }) = (kept_answers(book), Signature::kept());
    let answers = book.assignment.items.iter().zip(&kept).enumerate();
    let answers = answers
        .filter_map(|(task, (item, kept))| Some((item.to_string(), kept.to_hand_in(book, task)?)));
    Submission {
        assignment: book.assignment.query(),
        name,
        student_id: number,
        answers: answers.collect(),
        ..Submission::default()
    }
}

/// The key of what the last download has held. A later visit compares the answers with it.
fn download_key(book: &Gradebook) -> String {
    format!("homework.downloaded.{}", book.assignment.query())
}

/// What the last download has held.
pub fn last_download(book: &Gradebook) -> Option<Submission> {
    Submission::read(draft(&download_key(book))?.as_bytes()).ok()
}

/// With the number, a namesake's file does not replace this one in the teacher's folder.
fn file_name(book: &Gradebook, own: &Submission) -> String {
    book.assignment.file_name(&format!("{} {}", own.student_id, own.name), "json")
}

/// Whether the browser has taken the file.
pub fn download(book: &Gradebook) -> bool {
    let own = Submission { saved_ms: browser::now(), profiles: profiles(""), ..submission(book) };
    let text = own.write();
    let is_saved = browser::save(&file_name(book, &own), "application/json", &text);
    if is_saved {
        keep_draft(&download_key(book), Some(text));
        students::set_has_left(true);
    }
    is_saved
}

/// Says whether the last download is up to date. If it is, the student may remove the work.
pub fn after_download(book: &Gradebook, is_refused: bool, on_change: &Callback<Html>) -> Html {
    let (own, downloaded) = (submission(book), last_download(book));
    let is_own = |file: &Submission| {
        (&file.name, &file.student_id, &file.answers) == (&own.name, &own.student_id, &own.answers)
    };
    let is_current = !is_refused && downloaded.as_ref().is_some_and(is_own);
    let file = file_name(book, &own);
    let words = match downloaded {
        _ if is_refused => strings::NOT_DOWNLOADED.into(),
        _ if is_current => strings::downloaded(&file, own.answers.len(), book.tasks.len()),
        Some(_) => strings::DOWNLOAD_AGAIN.into(),
        None => String::new(),
    };
    let on_change = on_change.clone();
    let onclick = move |_| {
        if browser::confirm(strings::REMOVE_FOR_SURE) {
            on_change.emit(
                if students::remove_current() { strings::REMOVED } else { strings::NOT_SWITCHED }
                    .into(),
            );
        }
    };
    html! {
        <>
            <p role="status">{ words }</p>
            if is_current && students::current().is_some() {
                <p class="quiet">{ strings::SHARED_COMPUTER }</p>
                { button("plain", onclick, strings::REMOVE_WORK) }
            }
        </>
    }
}
