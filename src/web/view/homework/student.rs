//! The student's page: the tasks, their progress by the teacher's own rules, and the download.

use std::rc::Rc;

use lockscope_homework::{
    Cell, Grade, Gradebook, HandedIn, LONGEST_NAME, Submission, Task, strings,
};
use yew::prelude::*;

use super::answers::submission;
use super::field::typed;
use crate::browser::assignment::url_within;
use crate::browser::dispatch::Shared;
use crate::browser::drafts::{self, use_draft};
use crate::browser::grader::Grader;
use crate::browser::{self, Listener};
use crate::view::editor::with_code;

const NAME_KEY: &str = "homework.name";

#[derive(Properties, PartialEq)]
pub struct StudentProps {
    pub grader: Shared<Grader>,
}

#[component]
pub fn Student(StudentProps { grader }: &StudentProps) -> Html {
    let (redraw, checked) = (use_force_update(), grader.0.clone());
    use_effect_with((), move |()| {
        // A write shows whether the browser stores anything, before the student begins.
        drafts::keep_draft(NAME_KEY, Some(drafts::draft(NAME_KEY).unwrap_or_default()));
        checked.news.listen(move || redraw.force_update());
        check(&checked);
        // The student may come back from another tab, or with the browser's Back.
        let again = move |_| check(&checked);
        let listeners = browser::window().map(|window| {
            ["focus", "pageshow"].map(|name| Listener::new(&window, name, again.clone()))
        });
        move || drop(listeners)
    });
    let hand_in = use_hand_in(grader);
    let book = grader.book.borrow();
    let cells = book.rows.first().map_or(&[][..], |row| &row.cells);
    let outcomes = cells.iter().filter_map(|cell| book.outcome(cell));
    let (solved, all) =
        (outcomes.filter(|one| one.grade == Grade::Passed).count(), book.tasks.len());
    html! {
        <>
            <p>{ strings::STUDENT_LEAD }</p>
            if drafts::is_refused() {
                <p class="note" role="alert">{ strings::NOT_KEPT }</p>
            }
            <div class="homework-columns">
                <div>
                    <p role="status" id="solved">
                        { if book.is_done() { strings::solved(solved, all) } else { strings::CHECKING.into() } }
                    </p>
                    <progress aria-labelledby="solved" value={solved.to_string()} max={all.to_string()} />
                    <ol class="homework-tasks">
                        for cell in cells {
                            { task(&book, cell) }
                        }
                    </ol>
                </div>
                { hand_in }
            </div>
        </>
    }
}

fn check(grader: &Rc<Grader>) {
    let own = submission(&grader.book.borrow());
    grader.grade(&[HandedIn::new("", Ok(own))]);
}

fn task(book: &Gradebook, cell: &Cell) -> Html {
    let (task, outcome) = (&book.tasks[cell.task], book.outcome(cell));
    let (class, status) = match outcome.map(|outcome| outcome.grade) {
        None => ("quiet", strings::CHECKING),
        Some(Grade::Missing) => ("quiet", strings::NOT_BEGUN),
        Some(Grade::Ungraded) => ("quiet", strings::NOT_CHECKED),
        Some(Grade::Passed) => ("word-fenced", strings::SOLVED),
        Some(_) => ("word-harm", strings::NOT_SOLVED),
    };
    // A problem's page finds the student's draft by itself.
    let edits = cell.answer.as_deref().filter(|_| matches!(task, Task::Exercise(..)));
    let href = url_within(&book.assignment, &task.address(edits));
    html! {
        <li>
            <h2><a {href}>{ with_code(&task.title()) }</a></h2>
            <strong {class}>{ status }</strong>
            <p class="quiet">{ with_code(task.about()) }</p>
            if let Some(outcome) = outcome.filter(|outcome| !outcome.why.is_empty()) {
                <p>{ with_code(&outcome.why) }</p>
            }
            if let Some(answer) = &cell.answer {
                <details>
                    <summary>{ strings::MY_ANSWER }</summary>
                    for part in answer {
                        <pre>{ part }</pre>
                    }
                </details>
            }
        </li>
    }
}

#[hook]
fn use_hand_in(grader: &Shared<Grader>) -> Html {
    let ((name, keep_name), (id, keep_id)) =
        (use_draft(NAME_KEY.into()), use_draft("homework.id".into()));
    let (name, id, told) =
        (name.unwrap_or_default(), id.unwrap_or_default(), use_state(String::new));
    let (grader, who, tell) = (grader.clone(), (name.clone(), id.clone()), told.setter());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let (book, (name, student_id)) = (grader.book.borrow(), who.clone());
        let file = book.assignment.file_name(&name, "json");
        let text = Submission { name, student_id, ..submission(&book) }.write();
        tell.set(match browser::save(&file, "application/json", &text) {
            true => strings::downloaded(&file),
            false => strings::NOT_DOWNLOADED.into(),
        });
    };
    let [on_name, on_id] = [keep_name, keep_id].map(|keep| keep.reform(|event| Some(typed(event))));
    html! {
        <form class="homework-box" {onsubmit}>
            <h2>{ strings::HAND_IN }</h2>
            <label class="homework-field">
                { strings::YOUR_NAME }
                <input type="text" dir="auto" autocomplete="name" required=true pattern=r".*\S.*" maxlength={LONGEST_NAME.to_string()} value={name} oninput={on_name} />
            </label>
            <label class="homework-field">
                { strings::YOUR_ID }
                <input type="text" maxlength={LONGEST_NAME.to_string()} value={id} oninput={on_id} />
            </label>
            <button type="submit" class="homework-main">{ strings::DOWNLOAD }</button>
            <p role="status">{ told.as_str() }</p>
        </form>
    }
}
