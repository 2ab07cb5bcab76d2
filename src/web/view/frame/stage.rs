//! The stage: the pictures and the transport.

use lockscope_cluster::{Controls, Options};
use yew::prelude::*;

use super::transport::{play_button, speed, step_button, undo_button};
use crate::browser::animation::{Animation, Nodes};
use crate::browser::dispatch::{Shared, StateProps};
use crate::view::stage::pictures::Pictures;
use crate::view::stage::timeline::Timeline;
use crate::view::workbench_chunk;

/// The words about the moment. The timing diagram replaces them with its summary of the whole run.
pub fn caption(nodes: &Nodes, words: Html) -> Html {
    html! {
        <div class="caption">
            <div class="run-summary" role="status" ref={&nodes.summary} />
            { words }
        </div>
    }
}

/// A run, and what its page adds to it.
pub struct Stage<'p> {
    pub page: &'p StateProps,
    pub nodes: &'p Nodes,
    pub animation: &'p Shared<Animation>,
    pub options: Options,
    /// The strip under the pictures, for pages whose panel has no room for the caption.
    pub caption: Html,
    /// *Present*, *Share* and the like.
    pub tools: Html,
    pub has_undo: bool,
    /// A phone that follows a story has no tabs, timeline or speed. An exercise keeps its timeline.
    pub is_bare: bool,
    /// Set while the editor has another program than the run. *Play* then asks for that one.
    pub on_renew: Option<Callback<()>>,
}

impl Stage<'_> {
    pub fn view(self) -> Html {
        let (page, nodes, is_old) = (self.page, self.nodes, self.on_renew.is_some());
        let pictures = self.pictures();
        let has_no_run = page.state.shown_sweep().is_some() || page.state.shows_claims();
        html! {
            <div class={classes!("stage-area", has_no_run.then_some("has-no-run"))}>
                <div class="of-run" inert={is_old}>{ pictures }</div>
                <>{ self.caption }</>
                <div class="transport">
                    <div class="transport-buttons">
                        { play_button(page, self.on_renew) }
                        <div class="of-run" inert={is_old}>
                            { step_button(page, false) }
                            { step_button(page, true) }
                        </div>
                    </div>
                    if !self.is_bare || page.state.story.level().is_some() {
                        <div class="of-run" inert={is_old}><Timeline {page} nodes={nodes.clone()} /></div>
                    }
                    <div class="stage-tools">
                        // A first story needs neither.
                        if self.options.controls != Controls::Few && !self.is_bare {
                            { speed(page, nodes) }
                            // The workbench has its own.
                            if self.has_undo && !is_old && !page.state.workbench.is_open() {
                                { undo_button(page) }
                            }
                        }
                        { self.tools }
                    </div>
                </div>
            </div>
        }
    }

    /// The pictures, or what replaces them: a sweep, a debate's table or one node's perspective.
    fn pictures(&self) -> Html {
        let (page, state) = (self.page, &self.page.state);
        let in_perspective =
            state.workbench.selection().perspective.is_some() && state.shows_tools();
        match workbench_chunk::loaded() {
            Some(chunk) if state.shown_sweep().is_some() => (chunk.sweep)(page),
            Some(chunk) if state.shows_claims() => (chunk.claims)(page),
            Some(chunk) if in_perspective => (chunk.perspective)(page),
            _ => html! {
                <Pictures {page} nodes={self.nodes.clone()} animation={self.animation} options={self.options.clone()} is_bare={self.is_bare} />
            },
        }
    }
}
