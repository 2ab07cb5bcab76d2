//! Fills in the entry points of the workbench's chunk. Only `main.rs` may name the result.

use std::rc::Rc;

use lockscope_lesson::Lesson;
use lockscope_state::race::OpenRace;
use lockscope_state::{Destination, State};
use yew::Html;

use super::dialogs::current::dialogs;
use super::handout::handout;
use super::open_file::{OpenFile, OpenFileProps};
use super::race_page::{RacePage, RacePageProps};
use super::sandbox::panel::sandbox;
use super::stage::diagram::open_fault_menu;
use super::stage::perspective::perspective_card;
use super::stage::topology::{self, OtherPictureProps};
use super::stage::{drag, selection};
use super::sweep::stage::SweepStage;
use super::workbench::branches::StorageWarning;
use super::workbench::tabs::workbench;
use super::workbench::tasks::task;
use super::workbench_chunk::WorkbenchChunk;
use crate::browser::component::part;
use crate::browser::dispatch::{Shared, StateProps};
use crate::browser::html::html;

/// The chunk.
pub const WORKBENCH_CHUNK: WorkbenchChunk = WorkbenchChunk {
    open: State::open,
    after: State::after,
    race_page,
    ask_for_file,
    workbench,
    dialogs,
    storage_warning: |props| part::<StorageWarning>("unkept", props.clone()),
    handout,
    words,
    other_picture,
    sweep: |props| part::<SweepStage>("sweep", props.clone()),
    drag_handles: |props, player, open| drag::drag_handles(&props.state, &props.to, player, open),
    selection: |StateProps { state, to }| {
        html! { <>{ selection::corner(state, to) }{ selection::chosen(state, to) }</> }
    },
    on_diagram: selection::on_diagram,
    lit: State::lit,
};

fn race_page(lesson: &Lesson, place: &Destination) -> Html {
    let page = |race| part::<RacePage>("race", RacePageProps { open: Shared(Rc::new(race)) });
    OpenRace::of(lesson, place).map(page).unwrap_or_default()
}

fn ask_for_file(id: &str) -> Html {
    part::<OpenFile>("file", OpenFileProps { needed: Some(id.into()), ..OpenFileProps::default() })
}

fn words(props: &StateProps) -> Html {
    match props.state.selection.perspective {
        Some(_) => perspective_card(&props.state, &props.to),
        None if props.state.is_sandbox() => sandbox(props),
        None => task(props),
    }
}

fn other_picture(props: &StateProps) -> Html {
    let StateProps { state, to } = props.clone();
    let sender = to.clone();
    let on_break = (move |node| open_fault_menu(node, &sender)).into();
    topology::other(OtherPictureProps { state, to, on_break })
}
