//! The form in which a student signs the answers. It asks before one student signs another's.

use lockscope_homework::{Gradebook, LONGEST_NAME, strings};
use lockscope_narrate::isolated;
use yew::prelude::*;

use super::download::{after_download, download, submission};
use super::shared_computer::{start_another, switch_button};
use super::signature::{NAME_ID, Signature};
use crate::browser::dispatch::Shared;
use crate::browser::grader::Grader;
use crate::browser::students::{self, Student};
use crate::browser::{self, tab_memory};
use crate::view::handlers::typed;
use crate::view::translation::translatable;
use crate::view::widgets::button;

/// The id of the question about the owner, while it is open.
pub const QUESTION_ID: &str = "whose-answers";

#[derive(Properties, PartialEq)]
pub struct HandInProps {
    pub grader: Shared<Grader>,
    /// Gets what to tell after a change of the student.
    pub on_change: Callback<Html>,
    /// The signature or the download has changed.
    pub on_signed: Callback<()>,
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
    // The page may have stood open since somebody else signed, here or in another tab.
    let is_signed = !shown.name.trim().is_empty() && !submission(&book).answers.is_empty();
    let signer = owner.setter();
    let onfocus = Callback::from(move |_| signer.set(Some(Signature::kept())));
    let onfocus = (is_signed && unsure.is_none()).then_some(onfocus);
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
    translatable(html! {
        <form class="homework-box" {onsubmit}>
            <h2>{ strings::HAND_IN }</h2>
            { fields(&shown, book.assignment.needs_number, &on_typed, onfocus) }
            if let Some(owner) = owner.as_ref().filter(|_| unsure.is_some()) {
                { question(owner, &shown, on_change, on_mine) }
            }
            if unsure.is_none() {
                { earlier_self(&book, &shown, on_change) }
            }
            <button type="submit" class="primary" id="download">{ strings::DOWNLOAD }</button>
            { after_download(&book, *is_refused, on_change) }
        </form>
    })
}

fn fields(
    shown: &Signature,
    needs_number: bool,
    on_typed: &Callback<Signature>,
    onfocus: Option<Callback<FocusEvent>>,
) -> Html {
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
                <input type="text" id={NAME_ID} dir="auto" autocomplete="name" required=true {pattern} maxlength={maxlength.clone()} value={shown.name.clone()} oninput={on_name} onfocus={onfocus.clone()} />
            </label>
            <label class="homework-field">
                { if needs_number { strings::YOUR_NUMBER } else { strings::YOUR_ID } }
                <input type="text" required={needs_number} pattern={needs_number.then_some(pattern)} {maxlength} value={shown.number.clone()} oninput={on_number} {onfocus} />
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
                { button("plain", on_another, strings::ANOTHER_STUDENT) }
                { button("plain", on_mine, mine) }
            </p>
        </div>
    }
}

/// A student who has begun anew under a known name probably wants the earlier work back.
fn earlier_self(book: &Gradebook, typed: &Signature, on_change: &Callback<Html>) -> Html {
    let is_same = |other: &Student| !Signature::of(other).identity().contradicts(&typed.identity());
    let is_new = !typed.name.trim().is_empty() && submission(book).answers.is_empty();
    let Some(other) = students::others().into_iter().filter(|_| is_new).find(is_same) else {
        return html! {};
    };
    html! {
        <p class="note">
            { isolated(&strings::has_work_here(&other.label())) }{ " " }{ switch_button(&other, on_change) }
        </p>
    }
}
