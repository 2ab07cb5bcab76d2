//! The student's page: the tasks, and their progress by the teacher's own rules.

use std::rc::Rc;

use lockscope_homework::{Answer, Grade, Gradebook, Task, strings};
use lockscope_state::strings::TRY_AGAIN;
use yew::prelude::*;

use super::answers::{KeptAnswer, kept_answers};
use super::hand_in::{HandIn, QUESTION_ID};
use super::in_task::storage_warning;
use super::shared_computer::{SharedComputer, TOLD_ID, WHO_ID};
use super::signature::{Signature, profiles};
use crate::browser::assignment::url_within;
use crate::browser::dispatch::Shared;
use crate::browser::drafts::{keep_draft, use_drafts};
use crate::browser::grader::Grader;
use crate::browser::{self, students};
use crate::view::editor::with_code;
use crate::view::translation::translatable;
use crate::view::widgets::button;

#[derive(Properties, PartialEq)]
pub struct StudentProps {
    pub grader: Shared<Grader>,
}

#[component]
pub fn Student(StudentProps { grader }: &StudentProps) -> Html {
    let (redraw, student) = (use_drafts(), students::current_id());
    use_checks(grader, &redraw);
    // A file from *My work* needs both, even if the student never downloads the answers.
    let (query, is_signed) =
        (grader.book.borrow().assignment.query(), Signature::kept() != Signature::default());
    use_effect_with(is_signed.then(|| student.clone()), move |signed| {
        if signed.is_some() {
            profiles("");
            keep_draft("homework.opened", Some(query));
        }
    });
    // A message is for the student who has caused it. Its number starts the form afresh.
    let told = use_state(|| (0_u32, student.clone(), Html::default()));
    let (count, tell) = (told.0, told.setter());
    let on_change = Callback::from(move |words| {
        tell.set((count + 1, students::current_id(), words));
        browser::focus_soon(TOLD_ID);
    });
    let tell = told.setter();
    let on_signed = move |()| tell.set((count, students::current_id(), Html::default()));
    let book = grader.book.borrow();
    translatable(html! {
        <>
            <p>{ strings::STUDENT_LEAD }</p>
            if let Some(warning) = storage_warning() {
                <p class="note" role="alert">{ warning }</p>
            }
            <SharedComputer {grader} on_change={&on_change} told={if told.1 == student { told.2.clone() } else { Html::default() }} />
            <div class="homework-columns">
                <div key="tasks">{ tasks(grader, &book) }</div>
                <HandIn key={format!("{student} {count}")} {grader} {on_change} {on_signed} />
            </div>
        </>
    })
}

/// Grades each answer again on each visit, because the site may have changed since it passed.
#[hook]
fn use_checks(grader: &Shared<Grader>, redraw: &UseForceUpdateHandle) {
    let (heard, news) = (grader.0.clone(), redraw.clone());
    use_effect_with(students::current_id(), move |_| {
        kept_answers(&heard.book.borrow()).iter().for_each(KeptAnswer::store_again);
        let shown = news.clone();
        heard.news.listen(move || news.force_update());
        let again = move |_| shown.force_update();
        let listener = browser::listen_to_window("visibilitychange", again);
        move || drop(listener)
    });
    let (grader, redraw) = (grader.0.clone(), redraw.clone());
    use_effect(move || {
        let book = grader.book.borrow();
        let (mut wanted, mut has_news) = (Vec::new(), false);
        for (task, kept) in kept_answers(&book).iter().enumerate() {
            has_news |= kept.note_results(&book, task);
            let answers = kept.to_hand_in(&book, task).into_iter().chain(kept.unchecked());
            wanted.extend(answers.map(|answer| (task, answer)));
        }
        drop(book);
        // A hidden tab would attack each key that the student types in another.
        if !browser::document().is_some_and(|document| document.hidden()) {
            grader.grade_answers(wanted);
        }
        if has_news {
            redraw.force_update();
        }
    });
}

fn tasks(grader: &Shared<Grader>, book: &Gradebook) -> Html {
    let kept = kept_answers(book);
    let grade = |(task, kept): (usize, &KeptAnswer)| {
        let is_known =
            kept.unchecked().iter().all(|answer| book.outcome_of(task, Some(answer)).is_some());
        Some(
            book.outcome_of(task, kept.to_hand_in(book, task).as_ref()).filter(|_| is_known)?.grade,
        )
    };
    let grades = Vec::from_iter(kept.iter().enumerate().map(grade));
    let (solved, all) =
        (grades.iter().filter(|grade| **grade == Some(Grade::Passed)).count(), kept.len());
    let retried = Rc::clone(&grader.0);
    html! {
        <>
            <p role="status" id="solved">
                { if grades.contains(&None) { strings::CHECKING.into() } else { strings::solved(solved, all) } }
            </p>
            <progress aria-labelledby="solved" value={solved.to_string()} max={all.to_string()} />
            if book.has_gaps() {
                <p>{ button("plain", move |_| retried.try_again(), TRY_AGAIN) }</p>
            }
            <ol class="homework-tasks">
                for (index, (kept, grade)) in kept.iter().zip(grades).enumerate() {
                    { task(book, index, kept, grade) }
                }
            </ol>
        </>
    }
}

fn task(book: &Gradebook, index: usize, kept: &KeptAnswer, grade: Option<Grade>) -> Html {
    let task = &book.tasks[index];
    let answer = kept.to_hand_in(book, index).filter(|_| !students::may_have_left());
    let (class, status) = match grade {
        None => ("quiet", strings::CHECKING),
        Some(Grade::Missing) => ("quiet", strings::NOT_BEGUN),
        Some(Grade::Ungraded) => ("quiet", strings::NOT_CHECKED),
        Some(Grade::Passed) => ("word-fenced", strings::SOLVED),
        Some(_) => ("word-harm", strings::NOT_SOLVED),
    };
    // A problem's page finds the student's draft by itself.
    let edits = answer.as_deref().filter(|_| matches!(task, Task::Exercise(..)));
    let href = url_within(&book.assignment, &task.address(edits));
    // Until the question is answered, the task would open as somebody else's.
    let onclick = |event: MouseEvent| {
        if browser::focus(WHO_ID) || browser::focus(QUESTION_ID) {
            event.prevent_default();
        }
    };
    let why = book.outcome_of(index, answer.as_ref()).filter(|outcome| !outcome.why.is_empty());
    html! {
        <li>
            <h2><a {href} {onclick}>{ with_code(&task.title()) }</a></h2>
            <strong {class}>{ status }</strong>
            <p class="quiet">{ with_code(task.about()) }</p>
            if grade == Some(Grade::Passed) && answer.is_some() && kept.draft() != answer {
                <p>{ strings::EARLIER_PASS }</p>
            } else if matches!(grade, Some(Grade::Failed | Grade::Refused | Grade::Undecided)) && !kept.candidates().is_empty() {
                <p>{ strings::PASSED_BEFORE }</p>
            }
            if let Some(outcome) = why {
                <p>{ with_code(&outcome.why) }</p>
            }
            { answer.map(my_answer).unwrap_or_default() }
        </li>
    }
}

fn my_answer(answer: Answer) -> Html {
    html! {
        <details>
            <summary>{ strings::MY_ANSWER }</summary>
            for part in answer {
                <pre>{ part }</pre>
            }
        </details>
    }
}
