//! Opens a student's file again, so that the student can go on in another browser.

use lockscope_homework::{Assignment, Gradebook, HandedIn, Submission, strings};
use lockscope_narrate::isolated;
use web_sys::File;
use yew::prelude::*;

use super::answers::{Newer, kept_answers};
use super::signature::{Signature, profiles};
use crate::browser::assignment::homework_url;
use crate::browser::students::{self, Student};
use crate::browser::{self, homework_files};

/// Whose work in this browser a file joins.
pub enum Owner {
    /// The student with this id.
    Known(String),
    /// Only the person at the keyboard can tell.
    Perhaps(Student),
}

/// The one file of homework among these.
///
/// # Errors
/// Tells the student why nothing was opened.
pub async fn read(files: Vec<File>, assignment: &Assignment) -> Result<Submission, Html> {
    let (good, bad): (Vec<_>, Vec<_>) = homework_files::read(files)
        .await
        .into_iter()
        .map(|HandedIn { content, .. }| content)
        .partition(Result::is_ok);
    let refused = |why: &str| Html::from(format!("{} {why}", strings::NOT_OPENED));
    let file = match (&good[..], bad.first()) {
        ([Ok(file)], _) => file.clone(),
        ([_, ..], _) => return Err(refused(strings::SEVERAL_FILES)),
        ([], Some(Err(why))) if why == strings::DAMAGED => {
            return Err(refused(strings::OWN_FILE_DAMAGED));
        }
        ([], Some(Err(why))) => return Err(refused(why)),
        ([], _) => return Err(refused(strings::NO_HOMEWORK)),
    };
    // Saved work has the answers to all assignments.
    if !file.drafts.is_empty() {
        return Ok(file);
    }
    let named =
        Assignment::read(&file.assignment).map_err(|_| refused(strings::OWN_FILE_DAMAGED))?;
    if named.overlaps(assignment) {
        return Ok(file);
    }
    let why = refused(&isolated(&strings::other_assignment(&named.title, &assignment.title)));
    Err(html! { <>{ why }{ link_to(&named) }</> })
}

fn link_to(assignment: &Assignment) -> Html {
    html! { <>{ " " }<a href={homework_url(&assignment.query())}>{ strings::OPEN_ITS_ASSIGNMENT }</a></> }
}

pub fn signature(file: &Submission) -> Signature {
    Signature { name: file.name.clone(), number: file.student_id.clone() }
}

/// A name alone is not enough, because a class can have namesakes.
pub fn owner(file: &Submission) -> Owner {
    let own = signature(file).identity();
    let identity = |one: &Student| Signature::of(one).identity();
    let all = Vec::from_iter(
        students::current().filter(Student::has_work).into_iter().chain(students::others()),
    );
    if let Some(same) = all.iter().find(|one| identity(one) == own && !own.number.is_empty()) {
        return Owner::Known(same.id());
    }
    let namesake = all.iter().find(|one| !identity(one).contradicts(&own));
    let at_work = all.iter().find(|one| one.id() == students::current_id());
    namesake
        .or(at_work)
        .cloned()
        .map_or_else(|| Owner::Known(students::current_id()), Owner::Perhaps)
}

/// Adds the file's answers to the work of this student, or of a new one. Returns what to tell.
pub fn open(book: &Gradebook, file: &Submission, student: Option<String>) -> Html {
    if student != Some(students::current_id()) && !students::switch_to(student) {
        return strings::NOT_SWITCHED.into();
    }
    students::set_has_left(false);
    profiles(&file.profiles);
    let (kept, signed) = (Signature::kept(), signature(file));
    let or_signed = |kept: String, signed| if kept.trim().is_empty() { signed } else { kept };
    Signature {
        name: or_signed(kept.name, signed.name),
        number: or_signed(kept.number, signed.number),
    }
    .keep();
    // A clock that runs ahead must not make the file newer than a later pass.
    let saved_ms = file.saved_ms.min(browser::now());
    let (mut opened, mut differing) = (0, Vec::new());
    for ((item, task), kept) in
        book.assignment.items.iter().zip(&book.tasks).zip(kept_answers(book))
    {
        let Some(answer) = file.answer_to(item, task) else { continue };
        opened += 1;
        differing.extend(
            kept.continue_with(&answer, saved_ms)
                .map(|newer| (newer, format!("“{}”", task.title()))),
        );
    }
    let sentence = |wanted: Newer, words: fn(&str) -> String| {
        let titles = Vec::from_iter(
            differing.iter().filter(|one| one.0 == wanted).map(|one| one.1.as_str()),
        );
        if titles.is_empty() { String::new() } else { format!(" {}", words(&titles.join(", "))) }
    };
    let rest = Assignment::read(&file.assignment).ok().filter(|_| opened < file.answers.len());
    html! {
        <>
            { strings::file_opened(opened) }
            { sentence(Newer::File, strings::programs_replaced) }
            { sentence(Newer::Draft, strings::programs_kept) }
            if let Some(other) = rest {
                { " " }{ isolated(&strings::file_has_other_tasks(&other.title)) }{ link_to(&other) }
            }
        </>
    }
}
