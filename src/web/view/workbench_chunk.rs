//! The story's only way to the code that loads later: workbench, dialogs, hand-out, race and problems.
//!
//! The build moves all code that only [`WorkbenchChunk`] reaches into a file of its own. A direct
//! call from the story's code moves it back, and `cargo xtask test` then reports the larger download.

use std::cell::Cell;
use std::pin::Pin;

use lockscope_lesson::Lesson;
use lockscope_state::action::WorkbenchAction;
use lockscope_state::current_run::Number;
use lockscope_state::{Action, Destination, State};
use wasm_bindgen_futures::JsFuture;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::animation::Animation;
use crate::browser::dispatch::{Dispatcher, FULL_REDUCER, Reducer, Shared, StateProps};
use crate::browser::{self, pending, site};

/// The controls that need this chunk.
const TOOLS: &str = "[data-tool], [href$='help.html'], .stage-tools > .switch, .story-end button";

/// The time value whose field is open beside its drag handle.
pub type OpenNumber = UseStateHandle<Option<Number>>;

/// A page on its way, or the words that say why it did not open.
pub type Opening = Pin<Box<dyn Future<Output = Result<Html, String>>>>;

/// The entry points of the chunk. `workbench_entries.rs` fills them in.
pub struct WorkbenchChunk {
    pub(super) open: fn(Lesson, &Destination) -> Result<State, String>,
    pub(super) after: Reducer,
    pub(super) race_page: fn(&Lesson, &Destination) -> Html,
    /// Opens a page that is no lesson. It gets the page's kind and its id.
    pub(super) other_page: fn(&str, String) -> Opening,
    pub(super) ask_for_file: fn(&str) -> Html,
    pub(super) workbench: fn(&StateProps, Shared<Animation>) -> Html,
    pub(super) dialogs: fn(&StateProps) -> Html,
    pub(super) handout: fn(&State) -> Html,
    /// A task, the sandbox, a quiz's result or a node's perspective, in place of the story's words.
    pub(super) words: fn(&StateProps) -> Html,
    /// The sandbox's variables.
    pub(super) variables: fn(&State) -> Html,
    pub(super) legend: fn(&State) -> Html,
    /// A node's perspective, in place of the diagram.
    pub(super) perspective: fn(&StateProps) -> Html,
    /// A part's sweep, in place of the diagram.
    pub(super) sweep: fn(&StateProps) -> Html,
    /// A debate's table of claims, in place of the pictures.
    pub(super) claims: fn(&StateProps) -> Html,
    pub(super) drag_handles: fn(&StateProps, &Shared<Animation>, &OpenNumber) -> Html,
    /// The controls over the diagram.
    pub(super) selection: fn(&StateProps) -> Html,
    pub(super) on_diagram: fn(&Shared<State>, &Dispatcher, i32) -> Callback<MouseEvent>,
    pub(super) lit: fn(&State) -> Vec<u32>,
}

/// Downloads a chunk. The result is `None` if the download fails.
pub type Download<Chunk> = fn() -> Pin<Box<dyn Future<Output = Option<&'static Chunk>>>>;

thread_local! {
    pub static DOWNLOAD: Cell<Option<Download<WorkbenchChunk>>> = const { Cell::new(None) };
    static LOADED: Cell<Option<&'static WorkbenchChunk>> = const { Cell::new(None) };
}

/// The chunk, if it has loaded.
pub fn loaded() -> Option<&'static WorkbenchChunk> {
    LOADED.get()
}

/// Loads the chunk. After a failure, the next call tries again.
pub async fn load() -> Option<&'static WorkbenchChunk> {
    let style = JsFuture::from(site::load_workbench_style());
    let chunk = DOWNLOAD.get()?().await?;
    style.await.ok()?;
    LOADED.set(Some(chunk));
    FULL_REDUCER.set(Some(chunk.after));
    Some(chunk)
}

/// Whether the learner has hovered over or focused a control that needs this chunk. The download
/// can then start before the click.
#[hook]
fn use_tool_in_reach() -> bool {
    let is_in_reach = use_state_eq(|| false);
    let setter = is_in_reach.setter();
    use_effect_with((), move |()| {
        let listen_to = |name| {
            let setter = setter.clone();
            let document = browser::document()?;
            Some(browser::listen(&document, name, move |event| {
                let target = event.target_dyn_into::<Element>();
                if target.and_then(|target| target.closest(TOOLS).ok()?).is_some() {
                    setter.set(true);
                }
            }))
        };
        let listeners = ["pointerover", "focusin"].map(listen_to);
        move || drop(listeners)
    });
    *is_in_reach
}

/// Loads the chunk when `wanted` is true or the learner hovers over or focuses a tool's control.
/// Retries whenever another action is waiting for the chunk.
#[hook]
pub fn use_workbench_chunk(wanted: bool, waiting: usize, to: &Dispatcher) {
    let is_in_reach = use_tool_in_reach();
    let (wanted, to) = (wanted || is_in_reach, to.clone());
    use_effect_with((wanted, waiting), move |&(wanted, waiting)| {
        if (wanted || waiting > 0) && loaded().is_none() {
            pending::spawn("workbench", async move {
                load().await;
                to.dispatch(Action::Workbench(WorkbenchAction::LoadEnded));
            });
        }
    });
}
