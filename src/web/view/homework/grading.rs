//! The grading page: takes files, shows the progress, and offers the export.

use std::rc::Rc;

use lockscope_homework::{Assignment, export, strings};
use lockscope_state::strings::TRY_AGAIN;
use yew::prelude::*;

use super::desk::Desk;
use super::grades::{identical, table, warnings};
use crate::browser;
use crate::browser::assignment::homework_url;
use crate::browser::grader::Grader;
use crate::browser::homework_files::{chosen, use_drops};
use crate::view::handlers::typed;
use crate::view::translation::translatable;
use crate::view::widgets::button;

#[derive(Properties, PartialEq)]
pub struct GradingProps {
    pub linked: Option<Assignment>,
}

#[component]
pub fn Grading(GradingProps { linked }: &GradingProps) -> Html {
    let redraw = use_force_update();
    let desk = use_memo((), |()| Desk {
        link: linked.as_ref().map(|one| homework_url(&one.query())).unwrap_or_default().into(),
        redraw: Callback::from(move |()| redraw.force_update()),
        ..Desk::default()
    });
    use_drops(on(&desk, Desk::add));
    let oninput = on(&desk, |desk, event| {
        desk.link.replace(typed(event));
        desk.grade();
    });
    let (value, grader) = (desk.link.borrow().clone(), desk.grader.borrow().clone());
    let has_files = !desk.files.borrow().is_empty();
    translatable(html! {
        <>
            <p>{ strings::GRADE_LEAD }</p>
            <div class="homework-drop">
                <div class="homework-ways">
                    { chooser(&desk, false) }
                    { chooser(&desk, true) }
                    <span>{ strings::DROP }</span>
                </div>
                <label class="homework-field">
                    { strings::ASSIGNMENTS_LINK }
                    <input type="text" {value} {oninput} />
                </label>
            </div>
            <p role="status" id="grading">{ status(&desk) }</p>
            if let Some(Err(why)) = &grader {
                <p class="note" role="alert">{ why }{ " " }{ try_again(&desk) }</p>
            }
            if let Some(Ok(grader)) = grader.filter(|_| has_files) {
                { results(&desk, &grader) }
            }
        </>
    })
}

fn on<E: 'static>(desk: &Rc<Desk>, act: fn(&Rc<Desk>, E)) -> Callback<E> {
    let desk = desk.clone();
    Callback::from(move |event| act(&desk, event))
}

fn chooser(desk: &Rc<Desk>, is_folder: bool) -> Html {
    let onchange = on(desk, Desk::add).reform(chosen);
    html! {
        <label class={if is_folder { "plain file" } else { "homework-main file" }}>
            { if is_folder { strings::CHOOSE_FOLDER } else { strings::CHOOSE_FILES } }
            <input type="file" class="aloud" multiple=true webkitdirectory={is_folder} {onchange} />
        </label>
    }
}

/// A screen reader hears the stages, and not each count.
fn status(desk: &Desk) -> String {
    match &*desk.grader.borrow() {
        _ if desk.awaited.get() > 0 => strings::READING.into(),
        Some(Ok(grader)) if !desk.files.borrow().is_empty() => {
            let book = grader.book.borrow();
            if book.is_done() { book.summary() } else { strings::GRADING.into() }
        }
        _ => String::new(),
    }
}

fn try_again(desk: &Rc<Desk>) -> Html {
    let onclick = on(desk, |desk, _| {
        desk.grade();
        browser::focus("homework-title");
    });
    button("plain", onclick, TRY_AGAIN)
}

fn results(desk: &Rc<Desk>, grader: &Rc<Grader>) -> Html {
    let (book, exported) = (grader.book.borrow(), grader.clone());
    let save = move |_| {
        let book = exported.book.borrow();
        browser::save(&book.assignment.file_name("grades", "csv"), "text/csv", &export::csv(&book));
    };
    let clear = on(desk, |desk, _| {
        desk.files.take();
        desk.grade();
        browser::focus("homework-title");
    });
    let onchange = on(desk, |desk, _| {
        desk.shows_gradescope.update(|shows| !shows);
        desk.redraw.emit(());
    });
    let (done, all) = book.progress();
    html! {
        <>
            <div class="homework-ways">
                if done < all {
                    <progress aria-labelledby="grading" value={done.to_string()} max={all.to_string()} />
                    <span>{ strings::graded((done, all)) }</span>
                } else {
                    { button("primary", save, strings::DOWNLOAD_CSV) }
                }
                if book.has_gaps() {
                    { try_again(desk) }
                }
                { button("quietly", clear, strings::CLEAR) }
                <label class="choice">
                    <input type="checkbox" checked={desk.shows_gradescope.get()} {onchange} />
                    { strings::SHOW_GRADESCOPE }
                </label>
            </div>
            <h2><bdi>{ &book.assignment.title }</bdi></h2>
            if !book.tasks.is_empty() {
                <p class="quiet">
                    if desk.link.borrow().trim().is_empty() {
                        { strings::FROM_FILES }{ " " }
                    }
                    { strings::OPENS_RUN }
                </p>
            }
            { warnings(&book) }
            { identical(&book) }
            { table(grader, desk.shows_gradescope.get()) }
        </>
    }
}
