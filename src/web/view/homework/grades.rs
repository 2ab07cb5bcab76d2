//! The table of grades, and above it the warnings and the identical answers.

use std::rc::Rc;

use lockscope_homework::{Cell, Grade, Gradebook, Row, Warning, export, strings};
use lockscope_narrate::isolated;
use yew::prelude::*;

use crate::browser::grader::Grader;
use crate::browser::{self, site};
use crate::view::editor::with_code;
use crate::view::widgets::button;

/// A warning with more files folds them away.
const MOST_FILES_SHOWN: usize = 4;

pub fn table(grader: &Rc<Grader>, gradescope: bool) -> Html {
    let book = grader.book.borrow();
    html! {
        <section class="homework-grades" tabindex="0" aria-label={strings::GRADES}>
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ strings::STUDENT }</th>
                        <th scope="col">{ strings::POINTS }</th>
                        for (index, task) in book.tasks.iter().enumerate() {
                            <th scope="col">
                                { with_code(&task.title()) }
                                <small>{ strings::passed(book.passes(index)) }</small>
                            </th>
                        }
                        if gradescope {
                            <th scope="col">{ strings::GRADESCOPE }</th>
                        }
                    </tr>
                </thead>
                <tbody>
                    for (index, one) in book.rows.iter().enumerate() {
                        { row(grader, index, one, gradescope) }
                    }
                </tbody>
            </table>
        </section>
    }
}

fn row_id(index: usize) -> String {
    format!("row-{index}")
}

fn row(grader: &Rc<Grader>, index: usize, row: &Row, gradescope: bool) -> Html {
    let book = grader.book.borrow();
    let points = book.score(row).map(|score| match row.counts {
        true => format!("{score}/{}", book.tasks.len()),
        false => format!("({score})"),
    });
    let (exported, own) = (grader.clone(), [row.clone()]);
    let onclick = move |_| {
        let results = export::gradescope(&exported.book.borrow(), &own, &site::file_url(""));
        browser::save(strings::RESULTS_FILE, "application/json", &results);
    };
    html! {
        <tr id={row_id(index)} tabindex="-1" class={(!row.counts).then_some("is-aside")}>
            <th scope="row">
                <bdi>{ row.who() }</bdi>
                if !row.name.is_empty() {
                    <small><bdi>{ &row.file }</bdi></small>
                }
                if row.saved_ms > 0 {
                    <small>{ strings::downloaded_at(&browser::date_and_time(row.saved_ms)) }</small>
                }
                if !row.cells.is_empty() {
                    <small><strong>{ &row.note }</strong></small>
                }
            </th>
            if row.cells.is_empty() {
                <td colspan={(book.tasks.len() + 1 + usize::from(gradescope)).to_string()}>{ &row.note }</td>
            } else {
                <td>{ points.as_deref().unwrap_or_default() }</td>
                for cell in &row.cells {
                    { result(&book, row, cell) }
                }
                if gradescope {
                    <td>
                        if row.counts && points.is_some() {
                            { button("quietly", onclick, strings::RESULTS_FILE) }
                        }
                    </td>
                }
            }
        </tr>
    }
}

fn result(book: &Gradebook, row: &Row, cell: &Cell) -> Html {
    let outcome = book.outcome(cell);
    let word = outcome.map_or(strings::WAITING, |outcome| outcome.grade.word());
    let Some(outcome) = outcome.filter(|_| cell.answer.is_some()) else {
        return html! { <td class="quiet">{ word }</td> };
    };
    let class = if outcome.grade == Grade::Passed { "word-fenced" } else { "word-harm" };
    html! {
        <td class="homework-result">
            if let Some(address) = book.named_address(row, cell) {
                <a {class} href={site::file_url(&address)} target="_blank">{ word }</a>
            } else {
                <span {class}>{ word }</span>
            }
            if let Some(number) = cell.group {
                <small>{ strings::in_group(number) }</small>
            }
            <small>{ with_code(&outcome.why) }</small>
        </td>
    }
}

/// Each names its files, which lead to their rows.
pub fn warnings(book: &Gradebook) -> Html {
    let warnings = book.warnings();
    let file = |index: usize| {
        let onclick = move |_| _ = browser::focus(&row_id(index));
        html! { <li><button type="button" class="quietly" {onclick}><bdi>{ &book.rows[index].file }</bdi></button></li> }
    };
    html! {
        if !warnings.is_empty() {
            <section class="homework-warnings" aria-labelledby="check-first">
                <h3 id="check-first">{ strings::CHECK_FIRST }</h3>
                <ul>
                    for Warning { text, rows } in warnings {
                        <li>
                            { isolated(&text) }
                            if rows.len() > MOST_FILES_SHOWN {
                                <details>
                                    <summary>{ strings::files(rows.len()) }</summary>
                                    <ul>{ for rows.into_iter().map(file) }</ul>
                                </details>
                            } else {
                                <ul>{ for rows.into_iter().map(file) }</ul>
                            }
                        </li>
                    }
                </ul>
            </section>
        }
    }
}

pub fn identical(book: &Gradebook) -> Html {
    let groups = book.groups();
    html! {
        if !groups.is_empty() {
            <details class="homework-groups">
                <summary>{ strings::IDENTICAL }</summary>
                <p class="quiet">{ strings::IDENTICAL_NOTE }</p>
                <dl>
                    for (heading, students) in groups {
                        <dt>{ heading }</dt>
                        for student in students {
                            <dd><bdi>{ student }</bdi></dd>
                        }
                    }
                </dl>
            </details>
        }
    }
}
