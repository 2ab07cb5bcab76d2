//! The form in which a student signs the answers, downloads them, and may then remove them.

use lockscope_homework::{Gradebook, LONGEST_NAME, Submission, strings};
use lockscope_narrate::isolated;
use yew::prelude::*;

use super::answers::kept_answers;
use super::field::typed;
use super::sharing::start_another;
use super::signature::{NAME_ID, Signature};
use crate::browser::dispatch::Shared;
use crate::browser::drafts::{draft, keep_draft};
use crate::browser::grader::Grader;
use crate::browser::{self, students, tab_memory};

const QUESTION_ID: &str = "whose-answers";

#[derive(Properties, PartialEq)]
pub struct HandInProps {
    pub grader: Shared<Grader>,
    /// Gets what to tell after a change of the student.
    pub on_change: Callback<Html>,
    /// The signature or the download has changed.
    pub on_signed: Callback<()>,
}

/// The student's file as of now, without its time.
fn submission(book: &Gradebook) -> Submission {
    let (kept, Signature { name, number }) = (kept_answers(book), Signature::kept());
    let answers = book.assignment.items.iter().zip(&kept).enumerate();
    let answers = answers
        .filter_map(|(task, (item, kept))| Some((item.to_string(), kept.to_hand_in(book, task)?)));
    Submission {
        assignment: book.assignment.query(),
        name,
        student_id: number,
        saved_ms: 0,
        answers: answers.collect(),
    }
}

/// Whom the work belongs to, if a name that is typed now may be somebody else's. Answers that this
/// tab has not seen begin have an owner without a name.
fn owner(book: &Gradebook) -> Option<Signature> {
    let signed = Signature::kept();
    if !signed.name.trim().is_empty() {
        return Some(signed);
    }
    if submission(book).answers.is_empty() {
        tab_memory::claim_answers();
        return None;
    }
    (!tab_memory::has_claimed_answers()).then_some(signed)
}

#[component]
pub fn HandIn(HandInProps { grader, on_change, on_signed }: &HandInProps) -> Html {
    let book = grader.book.borrow();
    // A signature that contradicts the owner's waits for the answer to a question.
    let (owner, unsure) = (use_state(|| owner(&book)), use_state(|| None::<Signature>));
    let is_refused = use_state(|| false);
    let shown = (*unsure).clone().unwrap_or_else(Signature::kept);
    let on_typed = {
        let (owner, unsure, on_signed) = ((*owner).clone(), unsure.setter(), on_signed.clone());
        Callback::from(move |typed: Signature| {
            let is_unsure =
                owner.as_ref().is_some_and(|owner| owner.identity().contradicts(&typed.identity()));
            if !is_unsure {
                typed.keep();
            }
            unsure.set(is_unsure.then_some(typed));
            on_signed.emit(());
        })
    };
    let onsubmit = {
        let (grader, is_unsure, on_signed) = (grader.clone(), unsure.is_some(), on_signed.clone());
        let (owner, is_refused) = (owner.setter(), is_refused.setter());
        move |event: SubmitEvent| {
            event.prevent_default();
            if is_unsure {
                browser::focus(QUESTION_ID);
            } else {
                is_refused.set(!download(&grader.book.borrow()));
                owner.set(Some(Signature::kept()));
                on_signed.emit(());
            }
        }
    };
    let on_mine = {
        let (typed, owner, unsure) = (shown.clone(), owner.setter(), unsure.setter());
        on_signed.reform(move |_| {
            typed.keep();
            // The student may not have finished typing.
            owner.set(None);
            unsure.set(None);
            browser::focus("download");
        })
    };
    html! {
        <form class="homework-box" {onsubmit}>
            <h2>{ strings::HAND_IN }</h2>
            { fields(&shown, book.assignment.needs_number, &on_typed) }
            if let Some(owner) = owner.as_ref().filter(|_| unsure.is_some()) {
                { question(owner, &shown, on_change, on_mine) }
            }
            <button type="submit" class="homework-main" id="download">{ strings::DOWNLOAD }</button>
            { after_download(&book, *is_refused, on_change) }
        </form>
    }
}

/// The key of what the last download has held. A later visit compares the answers with it.
fn download_key(book: &Gradebook) -> String {
    format!("homework.downloaded.{}", book.assignment.query())
}

/// Whether the browser has taken the file.
fn download(book: &Gradebook) -> bool {
    let own = submission(book);
    let text = Submission { saved_ms: js_sys::Date::now() as u64, ..own.clone() }.write();
    let is_saved =
        browser::save(&book.assignment.file_name(&own.name, "json"), "application/json", &text);
    if is_saved {
        keep_draft(&download_key(book), Some(own.write()));
    }
    is_saved
}

fn fields(shown: &Signature, needs_number: bool, on_typed: &Callback<Signature>) -> Html {
    let (with_number, with_name) = (shown.clone(), shown.clone());
    let on_name =
        on_typed.reform(move |event| Signature { name: typed(event), ..with_number.clone() });
    let on_number =
        on_typed.reform(move |event| Signature { number: typed(event), ..with_name.clone() });
    let (pattern, maxlength) = (r".*\S.*", LONGEST_NAME.to_string());
    html! {
        <>
            <label class="homework-field">
                { strings::YOUR_NAME }
                <input type="text" id={NAME_ID} dir="auto" autocomplete="name" required=true {pattern} maxlength={maxlength.clone()} value={shown.name.clone()} oninput={on_name} />
            </label>
            <label class="homework-field">
                { if needs_number { strings::YOUR_NUMBER } else { strings::YOUR_ID } }
                <input type="text" required={needs_number} pattern={needs_number.then_some(pattern)} {maxlength} value={shown.number.clone()} oninput={on_number} />
            </label>
        </>
    }
}

fn question(
    owner: &Signature,
    typed: &Signature,
    on_change: &Callback<Html>,
    on_mine: Callback<MouseEvent>,
) -> Html {
    // What the newcomer has left unchanged is still the owner's. Namesakes differ only in the number.
    let number = if typed.number == owner.number { String::new() } else { typed.number.clone() };
    let own = Signature { name: typed.name.clone(), number };
    let earlier = owner.clone();
    let on_another = on_change.reform(move |_| {
        // A number that was typed before the name has gone to the owner.
        earlier.keep();
        start_another(&own)
    });
    let (words, mine) = match owner.name.trim() {
        "" => (strings::NAMELESS_ANSWERS.into(), strings::THEY_ARE_MINE),
        _ => (strings::answers_belong_to(&owner.label()), strings::ONLY_CORRECTED),
    };
    html! {
        <div class="note homework-question" id={QUESTION_ID} tabindex="-1">
            <p role="alert">{ isolated(&words) }</p>
            <p class="homework-ways">
                <button type="button" class="plain" onclick={on_another}>{ strings::ANOTHER_STUDENT }</button>
                <button type="button" class="plain" onclick={on_mine}>{ mine }</button>
            </p>
        </div>
    }
}

fn after_download(book: &Gradebook, is_refused: bool, on_change: &Callback<Html>) -> Html {
    let (own, downloaded) = (submission(book), draft(&download_key(book)));
    let is_current = !is_refused && downloaded == Some(own.write());
    let file = book.assignment.file_name(&own.name, "json");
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
                <button type="button" class="plain" {onclick}>{ strings::REMOVE_WORK }</button>
            }
        </>
    }
}
