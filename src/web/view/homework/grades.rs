//! The table of grades, and the list of identical answers.

use std::rc::Rc;

use lockscope_homework::{Cell, Grade, Gradebook, Row, export, strings};
use yew::prelude::*;

use crate::browser::grader::Grader;
use crate::browser::{self, site};
use crate::view::editor::with_code;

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
                    for one in &book.rows {
                        { row(grader, one, gradescope) }
                    }
                </tbody>
            </table>
        </section>
    }
}

fn row(grader: &Rc<Grader>, row: &Row, gradescope: bool) -> Html {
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
        <tr class={(!row.counts).then_some("is-aside")}>
            <th scope="row">
                <bdi>{ row.who() }</bdi>
                if !row.name.is_empty() {
                    <small><bdi>{ &row.file }</bdi></small>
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
                    { result(&book, cell) }
                }
                if gradescope {
                    <td>
                        if row.counts && points.is_some() {
                            <button type="button" class="link" {onclick}>{ strings::RESULTS_FILE }</button>
                        }
                    </td>
                }
            }
        </tr>
    }
}

fn result(book: &Gradebook, cell: &Cell) -> Html {
    let outcome = book.outcome(cell);
    let word = outcome.map_or(strings::WAITING, |outcome| outcome.grade.word());
    let Some((outcome, address)) = outcome.zip(book.address(cell)) else {
        return html! { <td class="quiet">{ word }</td> };
    };
    let class = if outcome.grade == Grade::Passed { "word-fenced" } else { "word-harm" };
    html! {
        <td class="homework-result">
            <a {class} href={site::file_url(&address)} target="_blank">{ word }</a>
            if let Some(number) = cell.group {
                <small>{ strings::in_group(number) }</small>
            }
            <small>{ with_code(&outcome.why) }</small>
        </td>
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
