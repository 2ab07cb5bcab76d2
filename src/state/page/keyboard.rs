//! Keyboard shortcuts: maps key presses to commands, without browser dependencies.

use lockscope_core::run::NodeKind;
use lockscope_core::sim::ProcId;

use super::{Act, DialogKind};
use crate::action::{
    AnswerAction, EditAction, PageAction, PlaybackAction, PresentAction, SelectAction, StageAction,
    StoryAction, WorkbenchAction,
};
use crate::stage::{SPEEDS, StepSize};
use crate::workbench::Panel;
use crate::{Action, State};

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
    /// Presses the main button.
    Main,
    /// Copies the link.
    Link,
}

/// The browser's name for a key, or on a layout of another script the Latin letter in its place.
pub fn latin_key(key: &str, code: &str) -> String {
    let is_other_script = key.chars().all(|letter| letter.is_alphabetic() && !letter.is_ascii());
    code.strip_prefix("Key")
        .filter(|_| is_other_script)
        .map_or_else(|| key.into(), str::to_ascii_lowercase)
}

/// Maps a key press in a lesson to its command, if any. `letters` enables single-character
/// shortcuts.
pub fn command_for(press: Press, state: &State, letters: bool) -> Option<KeyCommand> {
    let Press { key, shift, ctrl, alt, meta, apple } = press;
    // Many layouts need Option or AltGr for a bracket, and Windows reports AltGr as Ctrl with Alt.
    let is_bracket = alt && matches!(key, "[" | "]");
    let (ctrl, alt) = (ctrl && !is_bracket, alt && !is_bracket);
    // On a projector the arrows turn slides, and need Shift to step through events.
    let turns_slide = state.page.is_presenting && !(shift || ctrl || alt || meta);
    let key = match key {
        "ArrowRight" if turns_slide => "PageDown",
        "ArrowLeft" if turns_slide => "PageUp",
        _ => key,
    };
    let size = match (shift, if apple { alt } else { ctrl }) {
        (true, _) if state.page.is_presenting => StepSize::Event,
        (true, _) => StepSize::Decision,
        (_, true) => StepSize::Beat,
        _ => StepSize::Event,
    };
    // Leave arrows with other modifiers to the browser, which uses them for history navigation.
    let held = meta || if apple { ctrl } else { alt };
    let act = |action| Some(KeyCommand::Do(action));
    let selection = state.workbench.selection();
    match key {
        "ArrowRight" if !held => return act(step(state, size, true)),
        "ArrowLeft" if !held => return act(step(state, size, false)),
        _ if ctrl || alt || meta => return None,
        "Home" => return act(Action::Playback(PlaybackAction::Start)),
        "End" => return act(Action::Playback(PlaybackAction::End)),
        " " => return Some(KeyCommand::Main),
        "PageDown" if leads_class_on(state) => return Some(KeyCommand::Main),
        // An assignment has no story to turn to.
        "PageDown" | "PageUp" if state.is_homework() && state.task().is_some() => return None,
        // In the workbench these keys scroll.
        "PageDown" if !state.workbench.is_open() => return act(Action::Story(StoryAction::Next)),
        "PageUp" if !state.workbench.is_open() => return act(Action::Story(StoryAction::Back)),
        "Escape" if state.page.is_presenting => return act(Action::Present(PresentAction::Leave)),
        "Escape" if selection.chosen.is_some() || selection.asked.is_some() => {
            return act(Action::Select(SelectAction::Clear));
        }
        "Escape" if selection.perspective.is_some() => {
            return act(Action::Select(SelectAction::Perspective(None)));
        }
        _ if !letters => return None,
        "k" | "K" => return act(toggle(state)),
        "." | "b" | "B" if state.page.is_presenting => {
            return act(Action::Present(PresentAction::Blank(true)));
        }
        _ if state.page.is_presenting => return None,
        _ => {}
    }
    if let (Some(question), Ok(place @ 1..)) = (state.asked(), key.parse::<usize>()) {
        let answer = *state.lesson().answer_order(question).get(place - 1)?;
        return act(Action::Answer(AnswerAction::Guess(answer)));
    }
    tool_for(key, state)
}

/// Whether a class has reached the summary, and another lesson follows. A remote control has no Space.
fn leads_class_on(state: &State) -> bool {
    state.page.is_presenting && state.lesson().next.is_some() && state.shows_summary()
}

impl State {
    /// Whether the story stands at its end.
    pub fn shows_summary(&self) -> bool {
        self.story.slide() == self.story.script().end && self.shows_slide()
    }
}

/// The single-character shortcuts for the tools.
fn tool_for(key: &str, state: &State) -> Option<KeyCommand> {
    let act = |action| Some(KeyCommand::Do(action));
    let open = |dialog| act(Action::Page(PageAction::Dialog(Some(dialog))));
    let panel = |panel| act(Action::Workbench(WorkbenchAction::Panel(panel)));
    match key {
        // These keys act on what only the workbench shows.
        "1" | "2" | "3" | "4" | "[" | "]" | "w" | "W" | "s" | "S" if !state.workbench.is_open() => {
            None
        }
        "?" => open(DialogKind::Help),
        "," => faster(state, false),
        "." => faster(state, true),
        "e" | "E" => panel(Panel::Length),
        "f" | "F" => act(Action::Edit(EditAction::Defend(0))),
        "[" => neighbour(state, false),
        "]" => neighbour(state, true),
        "g" | "G" => open(DialogKind::GoToStep),
        "i" | "I" => open(DialogKind::Fault(None)),
        "p" | "P" => open(DialogKind::Fault(Some(Act::Pause))),
        "c" | "C" => open(DialogKind::Fault(Some(Act::Crash))),
        "t" | "T" => open(DialogKind::Fault(Some(Act::Clock))),
        "x" | "X" => open(DialogKind::Fault(Some(Act::Cut))),
        "1" => panel(Panel::Log),
        "2" => panel(Panel::Diagram),
        "3" => panel(Panel::Program),
        "4" => panel(Panel::Knows),
        "l" | "L" => Some(KeyCommand::Link),
        "w" | "W" => act(Action::Select(SelectAction::Why(None))),
        "v" | "V" if state.workbench.selection().perspective.is_none() => {
            act(Action::Stage(StageAction::Front(state.stage.view().other())))
        }
        "s" | "S" => act(Action::Select(SelectAction::Perspective(other_perspective(state)))),
        _ => None,
    }
}

/// The action for an arrow key. While the story is visible, beat steps act like its buttons and may
/// switch runs.
pub fn step(state: &State, size: StepSize, forward: bool) -> Action {
    if size == StepSize::Beat && state.shows_slide() {
        return Action::Story(if forward { StoryAction::Next } else { StoryAction::Back });
    }
    Action::Playback(PlaybackAction::Step(size, forward))
}

/// Toggles between the selected node's perspective and the global view.
fn other_perspective(state: &State) -> Option<ProcId> {
    state.workbench.selection().perspective.is_none().then_some(state.workbench.program())
}

fn toggle(state: &State) -> Action {
    if state.playback().playing {
        Action::Playback(PlaybackAction::Pause)
    } else if state.shows_slide() && !state.workbench.is_open() {
        Action::Story(StoryAction::GoOn)
    } else {
        Action::Playback(PlaybackAction::Play)
    }
}

fn faster(state: &State, more: bool) -> Option<KeyCommand> {
    let now = SPEEDS.iter().position(|s| *s == state.playback().speed)?;
    let next = if more { now + 1 } else { now.checked_sub(1)? };
    SPEEDS.get(next).map(|speed| KeyCommand::Do(Action::Playback(PlaybackAction::Speed(*speed))))
}

fn neighbour(state: &State, forward: bool) -> Option<KeyCommand> {
    // The lanes of the lock service come first.
    let (mut nodes, others): (Vec<_>, Vec<_>) =
        state.nodes().into_iter().partition(|node| node.2 == NodeKind::Service);
    nodes.extend(others);
    let now = nodes.iter().position(|n| n.0 == state.workbench.program()).unwrap_or(0);
    let next = if forward { now + 1 } else { now + nodes.len() - 1 } % nodes.len().max(1);
    nodes.get(next).map(|n| KeyCommand::Do(Action::Select(SelectAction::Node(n.0))))
}
