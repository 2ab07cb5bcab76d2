//! Keyboard shortcuts: maps key presses to commands, without browser dependencies.

use super::action::{EditAction, PlaybackAction, PresentAction, SelectAction, StoryAction};
use super::model::{Act, DialogKind, Panel, View};
use super::playhead::StepSize;
use super::{Action, SPEEDS, State};
use crate::sim::ProcId;

/// A key press with its modifiers.
#[derive(Clone, Copy, Default, Debug)]
#[allow(missing_docs, reason = "the names say it")]
pub struct Press<'a> {
    /// The browser's name for the key.
    pub key: &'a str,
    pub shift: bool,
    pub ctrl: bool,
    pub alt: bool,
    pub meta: bool,
    /// Whether this is an Apple keyboard, where the system reserves Ctrl with an arrow.
    pub apple: bool,
}

/// The command that a key triggers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum KeyCommand {
    /// Dispatches an action.
    Do(Action),
    /// Opens a dialog.
    Open(DialogKind),
    /// Focuses a panel.
    To(Panel),
    /// Focuses the first duration field in the edit list.
    Length,
    /// Copies the link.
    Link,
    /// Moves to the next or previous beat in presenter mode.
    Turn(bool),
    /// Blanks the screen.
    Blank,
    /// Leaves presenter mode.
    Leave,
}

/// Maps a key press in a lesson to its command, if any. `letters` enables single-character
/// shortcuts.
pub fn command_for(press: Press, state: &State, letters: bool) -> Option<KeyCommand> {
    let Press { key, shift, ctrl, alt, meta, apple } = press;
    let size = match (shift, if apple { alt } else { ctrl }) {
        (true, _) => StepSize::Decision,
        (_, true) => StepSize::Beat,
        _ => StepSize::Event,
    };
    // Leave arrows with other modifiers to the browser, which uses them for history navigation.
    let held = meta || if apple { ctrl } else { alt };
    let act = |action| Some(KeyCommand::Do(action));
    match key {
        "ArrowRight" if !held => return act(step(state, size, true)),
        "ArrowLeft" if !held => return act(step(state, size, false)),
        _ if ctrl || alt || meta => return None,
        "Home" => return act(Action::Playback(PlaybackAction::Start)),
        "End" => return act(Action::Playback(PlaybackAction::End)),
        " " => return act(toggle(state)),
        "PageDown" if state.presenter.present => return Some(KeyCommand::Turn(true)),
        "PageUp" if state.presenter.present => return Some(KeyCommand::Turn(false)),
        "Escape" if state.presenter.present => return Some(KeyCommand::Leave),
        "Escape" if state.selection.chosen.is_some() || state.selection.asked.is_some() => {
            return act(Action::Select(SelectAction::Clear));
        }
        "Escape" if state.selection.perspective.is_some() => {
            return act(Action::Select(SelectAction::Perspective(None)));
        }
        _ if !letters => return None,
        "k" | "K" => return act(toggle(state)),
        "." | "b" | "B" if state.presenter.present => return Some(KeyCommand::Blank),
        _ if state.presenter.present => return None,
        _ => {}
    }
    match key {
        "," => faster(state, false),
        "." => faster(state, true),
        "e" | "E" => Some(KeyCommand::Length),
        "f" | "F" => act(Action::Edit(EditAction::Defend(0))),
        "[" => neighbour(state, false),
        "]" => neighbour(state, true),
        "g" | "G" => Some(KeyCommand::Open(DialogKind::GoToStep)),
        "i" | "I" => Some(KeyCommand::Open(DialogKind::Fault(None))),
        "p" | "P" => Some(KeyCommand::Open(DialogKind::Fault(Some(Act::Pause)))),
        "c" | "C" => Some(KeyCommand::Open(DialogKind::Fault(Some(Act::Crash)))),
        "t" | "T" => Some(KeyCommand::Open(DialogKind::Fault(Some(Act::Clock)))),
        "x" | "X" => Some(KeyCommand::Open(DialogKind::Fault(Some(Act::Cut)))),
        "1" => Some(KeyCommand::To(Panel::Log)),
        "2" => Some(KeyCommand::To(Panel::Diagram)),
        "3" => Some(KeyCommand::To(Panel::Program)),
        "4" => Some(KeyCommand::To(Panel::Knows)),
        "l" | "L" => Some(KeyCommand::Link),
        "w" | "W" => act(Action::Select(SelectAction::Why(None))),
        "v" | "V" if state.selection.perspective.is_none() => {
            act(Action::Select(SelectAction::View(other_view(state))))
        }
        "s" | "S" => act(Action::Select(SelectAction::Perspective(other_perspective(state)))),
        _ => None,
    }
}

/// The action for an arrow key. While the story is visible, beat steps act like its buttons and may
/// switch runs.
pub fn step(state: &State, size: StepSize, forward: bool) -> Action {
    let told = state.tasks.level.is_none()
        && state.cards.sorting.is_none()
        && state.selection.perspective.is_none();
    match size {
        StepSize::Beat if state.presenter.present => Action::Present(PresentAction::Turn(forward)),
        StepSize::Beat if told => Action::Story(StoryAction::Next(forward)),
        _ => Action::Playback(PlaybackAction::Step(size, forward)),
    }
}

fn other_view(state: &State) -> View {
    match state.selection.view {
        View::Diagram => View::Topology,
        View::Topology => View::Diagram,
    }
}

/// Toggles between the selected node's perspective and the global view.
fn other_perspective(state: &State) -> Option<ProcId> {
    state.selection.perspective.is_none().then_some(state.program)
}

fn toggle(state: &State) -> Action {
    if state.playback.playing {
        Action::Playback(PlaybackAction::Pause)
    } else {
        Action::Playback(PlaybackAction::Play)
    }
}

fn faster(state: &State, more: bool) -> Option<KeyCommand> {
    let now = SPEEDS.iter().position(|s| *s == state.playback.speed)?;
    let next = if more { now + 1 } else { now.checked_sub(1)? };
    SPEEDS.get(next).map(|speed| KeyCommand::Do(Action::Playback(PlaybackAction::Speed(*speed))))
}

fn neighbour(state: &State, forward: bool) -> Option<KeyCommand> {
    let nodes = state.nodes();
    let now = nodes.iter().position(|n| n.0 == state.program).unwrap_or(0);
    let next = if forward { now + 1 } else { now + nodes.len() - 1 } % nodes.len().max(1);
    nodes.get(next).map(|n| KeyCommand::Do(Action::Select(SelectAction::Node(n.0))))
}
