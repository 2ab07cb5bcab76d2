//! The strip for a student who shares a computer, or uses several: who is working, and the way to
//! go on from a file.

use lockscope_homework::{Submission, strings};
use lockscope_narrate::isolated;
use web_sys::File;
use yew::prelude::*;

use super::continue_from_file::{self, Owner};
use super::signature::{NAME_ID, Signature};
use super::wrong_name;
use crate::browser::dispatch::Shared;
use crate::browser::grader::Grader;
use crate::browser::homework_files::{chosen, use_drops};
use crate::browser::students::{self, Student};
use crate::browser::{self, pending};
use crate::view::translation::translatable;
use crate::view::widgets::button;

/// The id of the message about the last change.
pub const TOLD_ID: &str = "homework-told";
/// The id of the question who is at the computer, while it is open.
pub const WHO_ID: &str = "who-is-there";
const QUESTION_ID: &str = "whose-file";

#[derive(Properties, PartialEq)]
pub struct SharedComputerProps {
    pub grader: Shared<Grader>,
    /// Gets what to tell after a change of the student or of the answers.
    pub on_change: Callback<Html>,
    pub told: Html,
}

/// Lets a new student begin, and returns what to tell.
pub fn start_another(signature: &Signature) -> Html {
    if !wrong_name::switch_to(None) {
        return strings::NOT_SWITCHED.into();
    }
    signature.keep();
    html! {
        <>
            { strings::BEGUN_ANEW }
            if signature.name.trim().is_empty() {
                { " " }{ strings::TYPE_YOUR_NAME }
            }
        </>
    }
}

#[component]
pub fn SharedComputer(
    SharedComputerProps { grader, on_change, told }: &SharedComputerProps,
) -> Html {
    // A file whose owner is unclear, and the student here who may be that owner.
    let asked = use_state(|| None::<(Submission, Student)>);
    let (ask, (opener, tell)) = (asked.setter(), (grader.clone(), on_change.clone()));
    let on_files = Callback::from(move |files: Vec<File>| {
        let (ask, grader, tell) = (ask.clone(), opener.clone(), tell.clone());
        pending::spawn("file", async move {
            ask.set(None);
            let assignment = grader.book.borrow().assignment.clone();
            let file = match continue_from_file::read(files, &assignment).await {
                Ok(file) => file,
                Err(why) => return tell.emit(why),
            };
            match continue_from_file::owner(&file) {
                Owner::Known(id) => {
                    tell.emit(continue_from_file::open(&grader.book.borrow(), &file, Some(id)))
                }
                Owner::Perhaps(student) => {
                    ask.set(Some((file, student)));
                    browser::focus_soon(QUESTION_ID);
                }
            }
        });
    });
    use_drops(on_files.clone());
    translatable(html! {
        <section class="homework-sharing" aria-label={strings::STUDENTS}>
            <div class="homework-ways">
                <label class="plain file">
                    { strings::CONTINUE }
                    <input type="file" class="aloud" onchange={on_files.reform(chosen)} />
                </label>
                { who(on_change) }
            </div>
            if asked.is_some() {
                { question(grader, &asked, on_change) }
            }
            <p role="status" id={TOLD_ID} tabindex="-1">
                if asked.is_none() {
                    { told.clone() }
                }
            </p>
            if asked.is_none() {
                { wrong_name::offer(grader, on_change) }
            }
        </section>
    })
}

pub fn switch_button(other: &Student, on_change: &Callback<Html>) -> Html {
    let (id, words) = (other.id(), strings::switched_to(&other.label()));
    let onclick = on_change.reform(move |_| match wrong_name::switch_to(Some(id.clone())) {
        true => isolated(&words).into(),
        false => strings::NOT_SWITCHED.into(),
    });
    button("quietly", onclick, isolated(&strings::switch_to(&other.label())))
}

fn who(on_change: &Callback<Html>) -> Html {
    let (current, others) = (students::current().filter(Student::has_work), students::others());
    let on_another = on_change.reform(|_| start_another(&Signature::default()));
    let on_same = on_change.reform(|_| {
        students::set_has_left(false);
        Html::default()
    });
    html! {
        <>
            if let Some(last) = current.as_ref().filter(|_| students::may_have_left()) {
                <div class="note homework-question" id={WHO_ID} tabindex="-1">
                    <p>{ isolated(&strings::who_is_there(&last.label())) }</p>
                    <p class="homework-ways">
                        { button("plain", on_same, isolated(&strings::i_am(&last.label()))) }
                        { button("plain", on_another, strings::ANOTHER_STUDENT) }
                    </p>
                </div>
            } else if let Some(current) = current {
                <p>
                    if current.name().is_empty() {
                        { strings::NOT_YOUR_WORK }
                    } else {
                        <strong>{ isolated(&strings::working_as(&current.label())) }</strong>
                        { " " }{ isolated(&strings::not_you(&current.name())) }
                    }
                    { " " }
                    { button("quietly", on_another, strings::ANOTHER_STUDENT) }
                </p>
            } else if students::current().is_some() {
                { button("quietly", |_| _ = browser::focus(NAME_ID), strings::NAME_FIRST) }
            }
            { for others.iter().map(|other| switch_button(other, on_change)) }
        </>
    }
}

fn question(
    grader: &Shared<Grader>,
    asked: &UseStateHandle<Option<(Submission, Student)>>,
    on_change: &Callback<Html>,
) -> Html {
    let Some((file, student)) = &**asked else { return html! {} };
    let answer = |id: Option<String>| {
        let (grader, file, ask) = (grader.clone(), file.clone(), asked.setter());
        on_change.reform(move |_| {
            ask.set(None);
            continue_from_file::open(&grader.book.borrow(), &file, id.clone())
        })
    };
    let ask = asked.setter();
    let cancel = on_change.reform(move |_| {
        ask.set(None);
        Html::default()
    });
    let words = strings::whose_file(&continue_from_file::signature(file).label(), &student.label());
    html! {
        <div class="note homework-question" id={QUESTION_ID} tabindex="-1">
            <p role="alert">{ isolated(&words) }</p>
            <p class="homework-ways">
                { button("plain", answer(Some(student.id())), strings::COMBINE) }
                { button("plain", answer(None), strings::KEEP_APART) }
                { button("quietly", cancel, strings::CANCEL) }
            </p>
        </div>
    }
}
