//! Native tests of the page: keyboard shortcuts, announcements and presenter votes.

use super::support::{opened, race};
use crate::support::{inject, lessons, released};
use lockscope::run::{FAULTS, MenuSlot};
use lockscope::sim::{Micros, ProcId};
use lockscope::ui::state::action::{
    AnswerAction, EditAction, HandCountChange, PageAction, PlaybackAction, PresentAction,
    SelectAction, StoryAction,
};
use lockscope::ui::state::announcer::Announcement;
use lockscope::ui::state::answer::CommittedAnswer;
use lockscope::ui::state::faults::MenuChoice;
use lockscope::ui::state::keyboard::{KeyCommand, Press, command_for};
use lockscope::ui::state::model::{Act, DialogKind, Panel};
use lockscope::ui::state::playhead::StepSize;
use lockscope::ui::state::{Action, State};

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
fn every_key_of_the_table_does_what_it_says() {
    let state = race();
    let act = |action| Some(KeyCommand::Do(action));
    let opens = |act| Some(KeyCommand::Open(DialogKind::Fault(act)));
    for (keys, expected) in [
        (" ", act(Action::Playback(PlaybackAction::Play))),
        ("ArrowRight", act(Action::Playback(PlaybackAction::Step(StepSize::Event, true)))),
        ("shift+ArrowLeft", act(Action::Playback(PlaybackAction::Step(StepSize::Decision, false)))),
        ("ctrl+ArrowRight", act(Action::Story(StoryAction::Next(true)))),
        ("apple alt+ArrowRight", act(Action::Story(StoryAction::Next(true)))),
        ("ctrl+ArrowLeft", act(Action::Story(StoryAction::Next(false)))),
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
        ("[", act(Action::Select(SelectAction::Node(ProcId(3))))),
        ("g", Some(KeyCommand::Open(DialogKind::GoToStep))),
        ("i", opens(None)),
        ("p", opens(Some(Act::Pause))),
        ("c", opens(Some(Act::Crash))),
        ("x", opens(Some(Act::Cut))),
        ("1", Some(KeyCommand::To(Panel::Log))),
        ("2", Some(KeyCommand::To(Panel::Diagram))),
        ("3", Some(KeyCommand::To(Panel::Program))),
        ("4", Some(KeyCommand::To(Panel::Knows))),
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
        ("PageDown", Some(KeyCommand::Turn(true))),
        ("PageUp", Some(KeyCommand::Turn(false))),
        ("Escape", Some(KeyCommand::Leave)),
        (
            "ArrowRight",
            Some(KeyCommand::Do(Action::Playback(PlaybackAction::Step(StepSize::Event, true)))),
        ),
    ] {
        assert_eq!(press(&state, key, false), expected, "{key}");
    }
    for key in [".", "b", "B"] {
        assert_eq!(press(&state, key, true), Some(KeyCommand::Blank));
        assert_eq!(press(&state, key, false), None);
    }
    for key in [",", "g", "i", "p", "1", "f", "F5"] {
        assert_eq!(press(&state, key, true), None, "{key}");
    }
}

#[test]
fn a_class_is_asked_before_any_way_on_passes_a_prediction() {
    for lesson in lessons() {
        let (title, count) = (lesson.title.clone(), lesson.predictions.len());
        assert!(count > 0, "{title}");
        let mut state = opened(lesson).after(Action::Present(PresentAction::Enter));
        let mut asked = Vec::new();
        // Each beat, each question and the end take one press. Needing more would mean that the
        // presenter is stuck.
        for _ in 0..60 {
            state = state.after(Action::Present(PresentAction::Turn(true)));
            if let Some(question) = state.presenter.vote {
                assert!(!state.answered(question), "{title}: the run has answered it already");
                let (at, _) = state.show.questions[question].expect("it belongs to this run");
                assert!(state.head.event >= Some(at), "{title}: it is asked at its moment");
                asked.push(question);
                state = state.after(Action::Present(PresentAction::Count(HandCountChange::Over)));
                assert_eq!(state.presenter.vote, None);
            }
        }
        assert!(state.at_end(), "{title}: turning leads to the end");
        assert!(!asked.is_empty(), "{title}");
        let mut once = asked.clone();
        once.dedup();
        assert_eq!(asked, once, "{title}: nobody is asked twice");
        for _ in 0..60 {
            state = state.after(Action::Present(PresentAction::Turn(false)));
        }
        assert_eq!(state.head.event, None, "{title}: and back to its beginning");
    }
}

#[test]
fn playing_before_a_class_stops_to_ask_and_a_vote_lets_it_go_on() {
    let mut state = race().after(Action::Present(PresentAction::Enter));
    let (at, _) = state.show.questions.iter().flatten().min().copied().expect("it asks");
    state = state
        .after(Action::Playback(PlaybackAction::Play))
        .after(Action::Playback(PlaybackAction::Arrived(at)));
    assert!(state.presenter.vote.is_some() && !state.playback.playing);
    // Any forward action reopens the question. Closing the question does not move the playhead.
    for action in [
        Action::Playback(PlaybackAction::Play),
        Action::Playback(PlaybackAction::Step(StepSize::Event, true)),
        Action::Playback(PlaybackAction::End),
    ] {
        let left = state.after(Action::Present(PresentAction::Leave));
        assert!(left.presenter.vote.is_none() && left.presenter.present);
        let again = left.after(action);
        assert_eq!(
            (again.presenter.vote, again.head.event, again.playback.playing),
            (state.presenter.vote, Some(at), false)
        );
    }
    for count in [
        HandCountChange::Set(0, 12),
        HandCountChange::Set(1, 5),
        HandCountChange::Again,
        HandCountChange::Set(0, 17),
    ] {
        state = state.after(Action::Present(PresentAction::Count(count)));
    }
    let question = state.presenter.vote.expect("it is open");
    assert_eq!(
        (
            state.presenter.hand_counts[question].all(0),
            state.presenter.hand_counts[question].all(1)
        ),
        (17, 17)
    );
    state = state
        .after(Action::Present(PresentAction::Count(HandCountChange::Over)))
        .after(Action::Playback(PlaybackAction::Play));
    assert!(state.playback.playing && state.presenter.vote.is_none());
    let last = state.after(Action::Playback(PlaybackAction::End));
    assert_eq!(last.voted(), Some(question));
    // A learner who reads alone is never stopped by a vote.
    assert_eq!(race().after(Action::Playback(PlaybackAction::End)).presenter.vote, None);
}

#[test]
fn what_is_done_to_a_run_is_said_in_twelve_words() {
    let state = race()
        .after(Action::Playback(PlaybackAction::Step(StepSize::Event, true)))
        .after(Action::Playback(PlaybackAction::Step(StepSize::Event, true)));
    let (a, b, span) = (ProcId(0), ProcId(2), Micros::from_millis(12_345));
    let clicks = FAULTS.iter().flat_map(|fault| fault.buttons).map(|button| {
        let choice = match button.slot {
            MenuSlot::Instruction => MenuChoice::Instruction("write"),
            MenuSlot::Task => MenuChoice::Task("main".into()),
            MenuSlot::ClockRate => MenuChoice::Rate(lockscope::sim::Ratio { num: 4, den: 5 }),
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
        let Announcement::Done(words) = &after.notices.spoken.1 else {
            panic!("{action:?} says nothing")
        };
        let count = words.split_whitespace().count();
        assert!(count <= 12, "{count} words: {words}");
        assert_eq!(after.editing.wrong, None, "{action:?}");
        assert!(!words.contains('{'), "an unknown placeholder: {words}");
    }
}

#[test]
fn a_step_wishes_its_sentence_and_moving_wishes_silence() {
    let state = race().after(Action::Playback(PlaybackAction::Step(StepSize::Decision, true)));
    let Announcement::Step { words, decision: true } = &state.notices.spoken.1 else {
        panic!("it decides")
    };
    assert!(words.ends_with('.'), "{words}");
    let before = state.notices.spoken.0;
    let state = state.after(Action::Playback(PlaybackAction::Seek(Micros::from_secs(5))));
    assert_eq!(state.notices.spoken, (before + 1, Announcement::Moving));
    let grant = state.show.decisions[0];
    let state = state
        .after(Action::Playback(PlaybackAction::Start))
        .after(Action::Playback(PlaybackAction::Play))
        .after(Action::Playback(PlaybackAction::Reached(grant)));
    assert!(
        matches!(state.notices.spoken.1, Announcement::Passed { .. }),
        "{:?}",
        state.notices.spoken.1
    );
}

#[test]
fn going_on_tells_every_beat_and_asks_and_decides_every_question() {
    for lesson in lessons() {
        let id = lesson.id.clone();
        let (beats, questions) = (lesson.beats.len(), lesson.predictions.len());
        let mut state = opened(lesson);
        let (mut told, mut decided) = (Vec::new(), vec![false; questions]);
        for _ in 0..3 * (beats + questions) {
            if let Some(question) = state.question() {
                if state.said[question].is_none() {
                    let said = CommittedAnswer { answer: 0, sure: 50, why: String::new() };
                    state = state.after(Action::Answer(AnswerAction::Commit(question, said)));
                }
                decided[question] |= state.answered(question);
            }
            told.extend(state.beat().filter(|b| told.last() != Some(b)));
            if told.last() == Some(&(beats - 1)) && state.at_end() {
                break;
            }
            state = state.after(Action::Story(StoryAction::Next(true)));
        }
        told.dedup();
        let mut all = told.clone();
        all.sort_unstable();
        all.dedup();
        assert_eq!(all, (0..beats).collect::<Vec<_>>(), "{id}: {told:?}");
        assert!(decided.iter().all(|d| *d), "{id}: {decided:?}");
        assert!(state.at_end(), "{id}");
    }
}

#[test]
fn before_a_class_every_part_of_the_story_is_told_once_and_every_question_is_asked_once() {
    for lesson in lessons() {
        let id = lesson.id.clone();
        let (beats, questions) = (lesson.beats.len(), lesson.predictions.len());
        let mut state = opened(lesson).after(Action::Present(PresentAction::Enter));
        let (mut told, mut asked) = (Vec::new(), Vec::new());
        for _ in 0..3 * (beats + questions) {
            state = state.after(Action::Present(PresentAction::Turn(true)));
            if let Some(question) = state.presenter.vote {
                assert!(!state.answered(question), "{id}: question {question} is answered");
                asked.push(question);
                state = state.after(Action::Present(PresentAction::Count(HandCountChange::Over)));
                continue;
            }
            if state.at_end() && state.beat() == Some(beats - 1) && told.len() >= beats {
                break;
            }
            let beat = state.beat().unwrap_or_else(|| panic!("{id}: nothing is told"));
            if told.last() != Some(&beat) {
                told.push(beat);
                assert!(state.stands_at_beat(), "{id}: beat {beat} is not at its event");
                let variant = &state.lesson.variants[state.show.variant].name;
                assert_eq!(*variant, state.lesson.beats[beat].variant, "{id}: beat {beat}");
            }
        }
        assert_eq!(told, (0..beats).collect::<Vec<_>>(), "{id}");
        asked.sort_unstable();
        assert_eq!(asked, (0..questions).collect::<Vec<_>>(), "{id}");
    }
}

#[test]
fn a_run_of_few_lanes_takes_the_room_of_the_page_again_after_one_of_many() {
    let herd = released("13-herd");
    let place =
        |name: &str| herd.variants.iter().position(|v| v.name == name).expect("it is there");
    let (few, many) = (0, place("fifty"));
    let mut state =
        opened(herd).after(Action::Page(PageAction::Resize { width: 640, height: 600 }));
    let alone = state.show.picture.clone();
    for act in [Action::Edit(EditAction::Variant(many)), Action::Edit(EditAction::Variant(few))] {
        state = state.after(act);
    }
    assert_eq!(state.show.picture, alone);
    state =
        state.after(Action::Edit(EditAction::Variant(many))).after(Action::Edit(EditAction::Undo));
    assert_eq!(state.show.picture, alone);
}
