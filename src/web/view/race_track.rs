//! The race itself: a bet on the designs, and then their runs on one clock.

use gloo_timers::callback::Interval;
use lockscope_core::sim::Micros;
use lockscope_documents::scoreboard::finish_word;
use lockscope_lesson::Finish;
use lockscope_narrate as narrate;
use lockscope_narrate::isolated;
use lockscope_state::race::lanes::RaceLane;
use lockscope_state::strings;
use yew::prelude::*;

use super::translation::translatable;
use super::widgets::{button, tone};
use crate::browser;
use crate::browser::dispatch::Shared;

/// How long the slowest design takes on screen, and the time between two frames, in milliseconds.
const RACE_MS: u64 = 11_000;
const FRAME_MS: u32 = 40;
/// The whole race, in the unit of a lane's places.
const WHOLE: u64 = 1_000;

/// How far the learner has come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RacePhase {
    Betting,
    Running,
    Over,
}

#[derive(Properties, PartialEq)]
pub struct RaceTrackProps {
    pub lanes: Shared<Vec<RaceLane>>,
    /// What the learner bets on.
    pub question: String,
    pub phase: UseStateHandle<RacePhase>,
}

#[component]
pub fn RaceTrack(props: &RaceTrackProps) -> Html {
    let (lanes, phase) = (&props.lanes, *props.phase);
    let bet = use_state(|| vec![false; lanes.len()]);
    let reset = bet.setter();
    use_effect_with(lanes.clone(), move |lanes| reset.set(vec![false; lanes.len()]));
    let share = use_share(&props.phase);
    let end = lanes.iter().map(|lane| lane.end.0).max().unwrap_or(0) + 1;
    let now = Micros(end * share / WHOLE);
    let rows = lanes.iter().zip(bet.iter()).enumerate().map(|(index, (lane, is_picked))| {
        let bet = bet.clone();
        let pick = Callback::from(move |_: Event| {
            bet.set(bet.iter().enumerate().map(|(i, old)| old ^ (i == index)).collect());
        });
        row(lane, (phase, now, end), *is_picked, pick)
    });
    let (words, next) = match phase {
        RacePhase::Running => (strings::RACE_SKIP, RacePhase::Over),
        RacePhase::Betting | RacePhase::Over if browser::reduced_motion() => {
            (strings::RACE_START, RacePhase::Over)
        }
        RacePhase::Betting => (strings::RACE_START, RacePhase::Running),
        RacePhase::Over => (strings::RACE_WATCH_AGAIN, RacePhase::Running),
    };
    let winners = lanes.iter().zip(bet.iter()).filter(|(lane, _)| lane.finish == Finish::Correct);
    let won = winners.clone().filter(|(_, is_picked)| **is_picked).count();
    let picked = bet.iter().filter(|is_picked| **is_picked).count();
    let set_phase = props.phase.setter();
    translatable(html! {
        <div class="race-track screen">
            <fieldset><legend>{ isolated(&props.question) }</legend>{ for rows }</fieldset>
            <p class="race-go">
                { button("plain", move |_| set_phase.set(next), words) }
                if phase == RacePhase::Running {
                    <span class="quiet">
                        { narrate::moment(Micros(now.0 / 100_000 * 100_000)) }
                    </span>
                }
                <strong role="status">
                    if phase == RacePhase::Over && picked > 0 {
                        { strings::bet_result(won, picked, winners.count()) }
                    }
                </strong>
            </p>
        </div>
    })
}

/// How much of the race has passed.
#[hook]
fn use_share(phase: &UseStateHandle<RacePhase>) -> u64 {
    let share = use_state_eq(|| 0);
    let (set_share, set_phase) = (share.setter(), phase.setter());
    use_effect_with(**phase, move |phase| {
        let begun = browser::now();
        set_share.set(0);
        let frame = move || match browser::now().abs_diff(begun) * WHOLE / RACE_MS {
            WHOLE.. => set_phase.set(RacePhase::Over),
            share => set_share.set(share),
        };
        #[expect(clippy::disallowed_methods, reason = "playback is not pending work")]
        let timer = (*phase == RacePhase::Running).then(|| Interval::new(FRAME_MS, frame));
        move || drop(timer)
    });
    match **phase {
        RacePhase::Betting => 0,
        RacePhase::Running => *share,
        RacePhase::Over => WHOLE,
    }
}

fn row(
    lane: &RaceLane,
    (phase, now, end): (RacePhase, Micros, u64),
    is_picked: bool,
    onchange: Callback<Event>,
) -> Html {
    let place = |at: Micros| format!("--at:{}", at.0 * WHOLE / end);
    let has_begun = phase != RacePhase::Betting;
    let signs = lane.news.iter().filter(|news| has_begun && news.at <= now).map(|news| {
        html! {
            <span style={place(news.at)} title={news.words.clone()}>{ tone(Some(news.tone)) }</span>
        }
    });
    let finish = (now > lane.end).then(|| finish_word(lane.finish));
    html! {
        <div class={classes!("race-lane", finish)}>
            <label>
                <input type="checkbox" checked={is_picked} disabled={has_begun} {onchange} />
                { isolated(&lane.title) }
            </label>
            <div class="race-way" aria-hidden="true" style={place(now.min(lane.end))}>
                { for signs }
            </div>
            <b>{ lane.amount(now) }</b>
            <span class="race-news">if has_begun { { isolated(lane.words(now)) } }</span>
        </div>
    }
}
