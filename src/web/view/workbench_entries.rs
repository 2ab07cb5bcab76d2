//! Fills in the entry points of the workbench's chunk. Only `main.rs` may name the result.

use std::rc::Rc;

use lockscope_lesson::Lesson;
use lockscope_state::problem::variables::client_variables;
use lockscope_state::race::open_race::OpenRace;
use lockscope_state::{Destination, State};
use yew::prelude::*;

use super::dialogs::current::dialogs;
use super::editor::variables;
use super::handout::handout;
use super::homework;
use super::homework::exercise::ExerciseStatus;
use super::homework::in_task::is_homework;
use super::my_work::MyWork;
use super::open_file::OpenFile;
use super::problem;
use super::quiz_result::quiz_result;
use super::race_page::RacePage;
use super::sandbox::panel::{or_example, sandbox};
use super::stage::perspective::perspective_card;
use super::stage::perspective_stage::PerspectiveStage;
use super::stage::{drag, selection};
use super::story::debate::claims_stage;
use super::sweep::stage::SweepStage;
use super::workbench::tabs::{Workbench, legend};
use super::workbench::tasks::task;
use super::workbench_chunk::WorkbenchChunk;
use crate::browser::dispatch::{Shared, StateProps};

/// The chunk.
pub const WORKBENCH_CHUNK: WorkbenchChunk = WorkbenchChunk {
    open: |lesson, place| Ok(or_example(homework::exercise::open_lesson(lesson, place)?, place)),
    after: State::after,
    race_page,
    other_page: |kind, id| match kind {
        "homework" => Box::pin(homework::page::open()),
        "my-work" => Box::pin(async { Ok(html! { <MyWork /> }) }),
        _ => Box::pin(problem::page::open(id)),
    },
    ask_for_file: |id| {
        html! { <OpenFile needed={id.to_owned()} /> }
    },
    workbench: |page, animation| {
        html! { <Workbench {page} {animation} /> }
    },
    dialogs,
    handout,
    words,
    variables: |state| variables(&client_variables(state), &state.line_marks().concat()),
    legend,
    perspective: |props| {
        html! { <PerspectiveStage ..props.clone() /> }
    },
    sweep: |props| {
        html! { <SweepStage ..props.clone() /> }
    },
    claims: claims_stage,
    drag_handles: drag::drag_handles,
    selection: selection::chosen,
    on_diagram: selection::on_diagram,
    lit: State::lit,
};

fn race_page(lesson: &Lesson, place: &Destination) -> Html {
    html! {
        if let Some(race) = OpenRace::of(lesson, place) {
            <RacePage open={Shared(Rc::new(race))} />
        }
    }
}

fn words(props: &StateProps) -> Html {
    match props.state.workbench.selection().perspective {
        Some(_) => html! {
            <>
                { perspective_card(&props.state, &props.to) }
                // The student can solve an exercise in this view too.
                if is_homework() && props.state.task().is_some() {
                    <ExerciseStatus ..props.clone() />
                }
            </>
        },
        None if props.state.is_sandbox() => sandbox(props),
        None if props.state.lesson().is_quiz() => quiz_result(props),
        None => task(props),
    }
}
