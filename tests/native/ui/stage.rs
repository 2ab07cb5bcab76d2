//! The stage: its layout, its news, the playhead's progress and the time line's scale.

use std::rc::Rc;

use lockscope_core::sim::{EventId, Micros};
use lockscope_state::action::{
    GuideAction, PlaybackAction, StageAction, StoryAction, WorkbenchAction,
};
use lockscope_state::stage::StepSize;
use lockscope_state::stage::progress::Progress;
use lockscope_state::stage::time_scale::TimeScale;
use lockscope_state::{Action, State};

use super::support::{opened, race};
use crate::support::lessons;

const FRAME_MILLIS: u32 = 10;

fn resized(state: &State, width: i32, height: i32) -> State {
    state.after(Action::Stage(StageAction::Resize { width, height }))
}

fn moved(state: &State, action: PlaybackAction) -> State {
    state.after(Action::Playback(action))
}

/// Plays in simulated frames until the run stops. Returns the milliseconds that this took.
fn play(state: &mut State, reduced_motion: bool) -> u32 {
    let (mut progress, mut millis) = (Progress::new(state), 0);
    while state.playback().playing && state.head().event != progress.halt.or(state.show().last()) {
        millis += FRAME_MILLIS;
        assert!(millis < 600_000, "the run never stops");
        if let Some(action) = progress.advance(state, FRAME_MILLIS.into(), reduced_motion) {
            *state = moved(state, action);
        }
    }
    millis
}

#[test]
fn the_picture_stays_when_the_height_changes_a_little() {
    let state = resized(&race(), 390, 420);
    let stays = |next: State| Rc::ptr_eq(&next.show().picture, &state.show().picture);
    assert!(stays(resized(&state, 390, 360)));
    assert!(!stays(resized(&state, 390, 800)));
    assert!(!stays(resized(&state, 400, 420)));
    // The workbench shows every call.
    assert!(!stays(state.after(Action::Workbench(WorkbenchAction::Open(true)))));
}

#[test]
fn the_news_of_every_decision_fits_a_small_stage() {
    for lesson in lessons() {
        let mut state = resized(&opened(lesson), 360, 200);
        for event in state.show().decisions.clone() {
            state = state.after(Action::Guide(GuideAction::StopAt(event)));
            let (news, picture) =
                (state.news().expect("an event has happened"), &state.show().picture);
            let place = format!("{} at {event}: {news:?}", state.lesson().id);
            assert!(news.right - news.left <= 360, "{place}");
            assert!(news.bottom - news.top <= 200 - picture.header_height, "{place}");
            let run = &state.show().run;
            let own = picture.news(run, EventId(event));
            // An event without a mark stands at the playhead, above the later rows of its instant.
            let is_at_playhead = state.covered_from() == Some(news.bottom);
            assert!(
                news.meets(&own) || is_at_playhead || run.judgement.verdict.harmed(),
                "{place}"
            );
        }
    }
}

#[test]
fn a_step_back_is_one_step_from_anywhere() {
    let end =
        moved(&race().after(Action::Workbench(WorkbenchAction::Open(true))), PlaybackAction::End);
    for millis in (70..14_000).step_by(310) {
        let here = moved(&end, PlaybackAction::Seek(Micros::from_millis(millis)));
        let back = moved(&here, PlaybackAction::Step(StepSize::Event, false));
        assert_eq!(back.show().step(back.head()) + 1, here.show().step(here.head()), "{millis} ms");
        assert!(back.stage.stepped() && !here.stage.stepped());
    }
}

#[test]
fn a_leg_of_the_story_is_neither_a_flash_nor_a_wait() {
    let (mut state, mut legs) = (race(), 0);
    for _ in 0..8 {
        state = state.after(Action::Story(StoryAction::Next));
        if state.is_travelling() {
            assert_eq!(play(&mut state.clone(), true), FRAME_MILLIS);
            assert!((500..=2500).contains(&play(&mut state, false)));
            legs += 1;
        }
    }
    assert!(legs >= 3, "{legs}");
}

#[test]
fn reduced_motion_begins_at_once_and_is_no_slower() {
    let open = race().after(Action::Workbench(WorkbenchAction::Open(true)));
    let state = moved(&moved(&open, PlaybackAction::Start), PlaybackAction::Play);
    let first = Progress::new(&state).advance(&state, 0.0, true);
    assert_eq!(first, Some(PlaybackAction::Reached(state.show().decisions[0])));
    let (mut slid, mut glided) = (state.clone(), state);
    assert!(play(&mut slid, true) <= play(&mut glided, false));
    assert_eq!(slid.head(), glided.head());
}

#[test]
fn a_finger_hits_whole_seconds_and_a_mouse_hits_signs() {
    let scale = TimeScale { end: Micros::from_secs(14), width: 280 };
    let (eleven, write) = (Micros::from_secs(11), Micros::from_millis(11_250));
    assert!(scale.ticks().all(|at| at != eleven), "a second needs no label for that");
    assert!((211..230).all(|x| scale.time_at(x, true, &[write]) == eleven));
    assert_eq!(scale.time_at(226, false, &[write]), write);
    assert_eq!([-5, 300].map(|x| scale.time_at(x, true, &[])), [Micros::ZERO, scale.end]);
}
