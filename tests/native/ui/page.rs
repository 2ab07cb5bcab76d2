//! Native tests of the page: keyboard shortcuts and announcements.

use lockscope_core::run::{FAULTS, MenuSlot};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_state::action::{
    EditAction, PageAction, PlaybackAction, PresentAction, SelectAction, StageAction, StoryAction,
    WorkbenchAction,
};
use lockscope_state::current_run::faults::MenuChoice;
use lockscope_state::page::announcer::Announcement;
use lockscope_state::page::keyboard::{KeyCommand, Press, command_for, latin_key};
use lockscope_state::page::{Act, DialogKind};
use lockscope_state::stage::StepSize;
use lockscope_state::workbench::Panel;
use lockscope_state::{Action, State};

use super::support::{opened, race, race_in_workbench};
use crate::support::{inject, released};

fn press(state: &State, keys: &str, letters: bool) -> Option<KeyCommand> {
    let (held, key) = keys.rsplit_once('+').unwrap_or(("", keys));
    let press = Press {
        key,
        shift: held.contains("shift"),
        ctrl: held.contains("ctrl"),
        alt: held.contains("alt"),
        meta: held.contains("meta"),
        apple: held.contains("apple"),
    };
    command_for(press, state, letters)
}

#[test]
fn shortcuts_work_on_other_layouts() {
    for (key, code, latin) in [("я", "KeyZ", "z"), ("y", "KeyZ", "y"), ("ö", "Semicolon", "ö")] {
        assert_eq!(latin_key(key, code), latin);
    }
    let state = race_in_workbench();
    let plain = press(&state, "]", true);
    assert!(plain.is_some());
    assert_eq!(
        [press(&state, "alt+]", true), press(&state, "ctrl alt+]", true)],
        [plain.clone(), plain]
    );
    assert_eq!(press(&state, "ctrl+]", true), None);
}

#[test]
fn every_key_of_the_table_does_what_it_says() {
    let state = race_in_workbench();
    let act = |action| Some(KeyCommand::Do(action));
    let opens = |fault| act(Action::Page(PageAction::Dialog(Some(DialogKind::Fault(fault)))));
    for (keys, expected) in [
        (" ", Some(KeyCommand::Main)),
        ("ArrowRight", act(Action::Playback(PlaybackAction::Step(StepSize::Event, true)))),
        ("shift+ArrowLeft", act(Action::Playback(PlaybackAction::Step(StepSize::Decision, false)))),
        ("ctrl+ArrowRight", act(Action::Story(StoryAction::Next))),
        ("apple alt+ArrowRight", act(Action::Story(StoryAction::Next))),
        ("ctrl+ArrowLeft", act(Action::Story(StoryAction::Back))),
        ("alt+ArrowLeft", None),
        ("apple ctrl+ArrowLeft", None),
        ("meta+ArrowLeft", None),
        ("ctrl+Home", None),
        ("Home", act(Action::Playback(PlaybackAction::Start))),
        ("End", act(Action::Playback(PlaybackAction::End))),
        ("ArrowDown", None),
        ("PageDown", None),
        ("Escape", None),
        ("F5", None),
    ] {
        for letters in [true, false] {
            assert_eq!(press(&state, keys, letters), expected, "{keys}");
        }
    }
    for (keys, expected) in [
        ("k", act(Action::Playback(PlaybackAction::Play))),
        ("K", act(Action::Playback(PlaybackAction::Play))),
        (",", act(Action::Playback(PlaybackAction::Speed(2)))),
        (".", act(Action::Playback(PlaybackAction::Speed(8)))),
        ("f", act(Action::Edit(EditAction::Defend(0)))),
        ("]", act(Action::Select(SelectAction::Node(ProcId(1))))),
        ("[", act(Action::Select(SelectAction::Node(ProcId(2))))),
        ("g", act(Action::Page(PageAction::Dialog(Some(DialogKind::GoToStep))))),
        ("i", opens(None)),
        ("p", opens(Some(Act::Pause))),
        ("c", opens(Some(Act::Crash))),
        ("x", opens(Some(Act::Cut))),
        ("1", act(Action::Workbench(WorkbenchAction::Panel(Panel::Log)))),
        ("2", act(Action::Workbench(WorkbenchAction::Panel(Panel::Diagram)))),
        ("3", act(Action::Workbench(WorkbenchAction::Panel(Panel::Program)))),
        ("4", act(Action::Workbench(WorkbenchAction::Panel(Panel::Knows)))),
        ("l", Some(KeyCommand::Link)),
    ] {
        assert_eq!(press(&state, keys, true), expected, "{keys}");
        assert_eq!(press(&state, keys, false), None, "{keys} is switched off");
        assert_eq!(press(&state, &format!("ctrl+{keys}"), true), None, "{keys} is the browser's");
    }
}

#[test]
fn on_a_projector_the_keys_of_a_presenter_work_and_no_others() {
    let state = race().after(Action::Present(PresentAction::Enter));
    for (key, expected) in [
        ("PageDown", Some(KeyCommand::Do(Action::Story(StoryAction::Next)))),
        ("PageUp", Some(KeyCommand::Do(Action::Story(StoryAction::Back)))),
        ("Escape", Some(KeyCommand::Do(Action::Present(PresentAction::Leave)))),
        ("ArrowRight", Some(KeyCommand::Do(Action::Story(StoryAction::Next)))),
        ("ArrowLeft", Some(KeyCommand::Do(Action::Story(StoryAction::Back)))),
        ("alt+ArrowLeft", None),
        (
            "shift+ArrowRight",
            Some(KeyCommand::Do(Action::Playback(PlaybackAction::Step(StepSize::Event, true)))),
        ),
    ] {
        assert_eq!(press(&state, key, false), expected, "{key}");
    }
    for key in [".", "b", "B"] {
        assert_eq!(
            press(&state, key, true),
            Some(KeyCommand::Do(Action::Present(PresentAction::Blank(true))))
        );
        assert_eq!(press(&state, key, false), None);
    }
    for key in [",", "g", "i", "p", "1", "f", "F5"] {
        assert_eq!(press(&state, key, true), None, "{key}");
    }
}

#[test]
fn what_is_done_to_a_run_is_said_briefly() {
    let state = race()
        .after(Action::Playback(PlaybackAction::Step(StepSize::Event, true)))
        .after(Action::Playback(PlaybackAction::Step(StepSize::Event, true)));
    let (a, b, span) = (ProcId(0), ProcId(2), Micros::from_millis(12_345));
    let clicks = FAULTS.iter().flat_map(|fault| fault.buttons).map(|button| {
        let choice = match button.slot {
            MenuSlot::Instruction => MenuChoice::Instruction("write"),
            MenuSlot::Task => MenuChoice::Task("main".into()),
            MenuSlot::ClockRate => MenuChoice::Rate(lockscope_core::sim::Ratio { num: 4, den: 5 }),
            MenuSlot::Link | MenuSlot::OneWay | MenuSlot::CutLink | MenuSlot::Message => {
                MenuChoice::Peer(b)
            }
            _ => MenuChoice::None,
        };
        inject(button.label, a, choice, span)
    });
    let mut actions: Vec<Action> = clicks.collect();
    actions.extend([
        Action::Edit(EditAction::Defend(0)),
        Action::Edit(EditAction::Add("at 3s crash client-b".into())),
        Action::Edit(EditAction::Remove(0)),
        Action::Select(SelectAction::Node(b)),
        Action::Playback(PlaybackAction::Speed(8)),
    ]);
    for action in actions {
        let after = state.after(action.clone());
        let Announcement::Done(words) = &after.page.spoken().1 else {
            panic!("{action:?} says nothing")
        };
        let count = words.split_whitespace().count();
        // A new fault is told in full, with its nodes, its time and its length.
        let most = if words.starts_with("Added: ") { 20 } else { 12 };
        assert!(count <= most, "{count} words: {words}");
        assert_eq!(after.current.editing().wrong, None, "{action:?}");
        assert!(!words.contains('{'), "an unknown placeholder: {words}");
    }
}

#[test]
fn a_step_wishes_its_sentence_and_moving_wishes_silence() {
    let state =
        race_in_workbench().after(Action::Playback(PlaybackAction::Step(StepSize::Decision, true)));
    let Announcement::Step { words, decision: true } = &state.page.spoken().1 else {
        panic!("it decides")
    };
    assert!(words.ends_with('.'), "{words}");
    let before = state.page.spoken().0;
    let state = state.after(Action::Playback(PlaybackAction::Seek(Micros::from_secs(5))));
    assert_eq!(*state.page.spoken(), (before + 1, Announcement::Moving));
    let grant = state.show().decisions[0];
    let state = state
        .after(Action::Playback(PlaybackAction::Start))
        .after(Action::Playback(PlaybackAction::Play))
        .after(Action::Playback(PlaybackAction::Reached(grant)));
    assert!(
        matches!(state.page.spoken().1, Announcement::Passed { .. }),
        "{:?}",
        state.page.spoken().1
    );
}

#[test]
fn a_run_of_few_lanes_takes_the_room_of_the_page_again_after_one_of_many() {
    let herd = released("13-herd");
    let place =
        |name: &str| herd.variants.iter().position(|v| v.name == name).expect("it is there");
    let (few, many) = (0, place("fifty"));
    let mut state =
        opened(herd).after(Action::Stage(StageAction::Resize { width: 640, height: 600 }));
    let alone = state.show().picture.clone();
    for act in [Action::Edit(EditAction::Variant(many)), Action::Edit(EditAction::Variant(few))] {
        state = state.after(act);
    }
    assert_eq!(state.show().picture, alone);
    state =
        state.after(Action::Edit(EditAction::Variant(many))).after(Action::Edit(EditAction::Undo));
    assert_eq!(state.show().picture, alone);
}
