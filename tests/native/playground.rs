//! The playground of the start page, played as a learner plays it.

use std::rc::Rc;

use lockscope::judge::Testimony;
use lockscope::lesson::{self, Lesson};
use lockscope::run::NodeKind;
use lockscope::sim::{Micros, ProcId};
use lockscope_cluster::{Act, hand};
use lockscope_playground::{Cue, Play, Press, caption, check, markup};

use crate::support::stream;

const FILE: &str = include_str!("../../lessons/playground.toml");
const TABS: [usize; 3] = [0, 1, 2];
const A: ProcId = ProcId(0);
const B: ProcId = ProcId(1);
const FRAME_MILLIS: f64 = 50.0;

fn parsed(text: &str) -> Rc<Lesson> {
    Rc::new(lesson::draft_of_bytes("playground.toml", text.as_bytes()).runnable().unwrap())
}

fn open(tab: usize) -> Play {
    Play::open(&parsed(FILE), tab).unwrap()
}

/// Plays to the next cue. Returns it with the real time that has passed, in milliseconds.
fn timed_cue(play: &mut Play) -> (Cue, f64) {
    let (mut millis, mut has_moved) = (0.0, false);
    loop {
        match play.cue() {
            Some(cue) if has_moved => return (cue, millis),
            cue => has_moved |= cue.is_none(),
        }
        assert!(play.is_running(), "time waits at {:?}", play.cue());
        play.advance(FRAME_MILLIS);
        millis += FRAME_MILLIS;
    }
}

fn next_cue(play: &mut Play) -> Cue {
    timed_cue(play).0
}

/// The client and the value of each write that the storage has accepted so far.
fn deposits(play: &Play) -> Vec<(ProcId, i64)> {
    let events = play.cluster().run().record.events.iter();
    let past = events.filter(|event| event.at <= play.moment().at);
    past.filter_map(|event| match event.note()? {
        Testimony::Accept(operation, write, ..) => Some((operation.section.client, write.value)),
        _ => None,
    })
    .collect()
}

fn missing_money(play: &Play) -> i64 {
    let deposits = deposits(play);
    let paid: i64 = deposits.iter().map(|(client, _)| 10 << client.0).sum();
    100 + paid - deposits.last().map_or(100, |(_, balance)| *balance)
}

fn at_first_harm(tab: usize) -> Play {
    let mut play = open(tab);
    play.act(Act::Pause(A));
    assert_eq!(next_cue(&mut play), Cue::Wake(A));
    play.act(Act::Wake(A));
    assert_eq!(next_cue(&mut play), Cue::Harm);
    play
}

/// One press on the switch at a harm must lead through the rejection to free play.
fn mend(play: &mut Play) {
    assert!(missing_money(play) > 0 && !play.is_running());
    play.press(Press::Switch);
    assert_eq!(play.cue(), Some(Cue::Replay));
    assert_eq!(next_cue(play), Cue::Rejection(A));
    assert_eq!(next_cue(play), Cue::Counted);
    assert_eq!(missing_money(play), 0);
    assert!(play.is_running() && play.is_checking());
}

#[test]
fn two_presses_lose_money_and_one_more_saves_it_wherever_the_pause_begins() {
    for tab in TABS {
        let mut intro = open(tab);
        let (cue, intro_millis) = timed_cue(&mut intro);
        assert_eq!((cue, intro.is_running()), (Cue::Pause(A), false));
        for eighth in 0..=8 {
            let mut play = open(tab);
            let waited = intro_millis * f64::from(eighth) / 8.0;
            play.advance(waited);
            assert_eq!(play.options(false).invited, Some(A));
            play.act(Act::Pause(A));
            let (cue, paused) = timed_cue(&mut play);
            assert_eq!((cue, play.options(false).invited), (Cue::Wake(A), Some(A)));
            play.act(Act::Wake(A));
            let (cue, woken) = timed_cue(&mut play);
            assert_eq!((cue, missing_money(&play)), (Cue::Harm, 20), "tab {tab}, {eighth}/8");
            let millis = waited + paused + woken;
            assert!(millis < 22_000.0, "tab {tab} takes {millis} ms");
            mend(&mut play);
        }
    }
}

#[test]
fn a_late_wake_loses_money_too() {
    for (tab, frames) in TABS.into_iter().flat_map(|tab| [7, 60, 190, 400].map(|n| (tab, n))) {
        let mut play = open(tab);
        play.act(Act::Pause(A));
        next_cue(&mut play);
        for _ in 0..frames {
            if !play.is_running() {
                play.press(Press::Time);
            }
            play.advance(FRAME_MILLIS);
        }
        play.act(Act::Wake(A));
        assert_eq!(next_cue(&mut play), Cue::Harm, "tab {tab}, {frames} frames");
        mend(&mut play);
    }
}

#[test]
fn the_switch_works_at_each_step_before_the_harm() {
    for (tab, step) in TABS.into_iter().flat_map(|tab| [0, 1, 2, 3].map(|step| (tab, step))) {
        let mut play = open(tab);
        for now in 0..4 {
            if now == step {
                play.press(Press::Switch);
            }
            match now {
                0 => play.act(Act::Pause(A)),
                1 => assert_eq!(next_cue(&mut play), Cue::Wake(A)),
                2 => play.act(Act::Wake(A)),
                _ => assert_eq!(next_cue(&mut play), Cue::Rejection(A), "tab {tab}, step {step}"),
            }
        }
        // Off again, the same pause loses the money.
        play.press(Press::Switch);
        assert_eq!(next_cue(&mut play), Cue::Harm);
    }
}

#[test]
fn the_switch_also_rejects_a_write_that_was_held_back() {
    let mut play = open(0);
    let record = &play.cluster().run().clone().record;
    let write = record.events.iter().find(|e| matches!(e.note(), Some(Testimony::Write(..))));
    let write = write.and_then(|event| event.message()).unwrap();
    play.act(Act::Hold(write));
    while deposits(&play).is_empty() {
        if !play.advance(FRAME_MILLIS) {
            play.press(Press::Time);
        }
    }
    play.act(Act::Deliver(write));
    assert_eq!(next_cue(&mut play), Cue::Harm);
    play.press(Press::Switch);
    assert_eq!(next_cue(&mut play), Cue::Rejection(A));
}

/// Does what the guide asks for, until money is lost.
fn follow_the_guide(play: &mut Play) {
    for _ in 0..6 {
        match next_cue(play) {
            Cue::Pause(client) => play.act(Act::Pause(client)),
            Cue::Wake(client) => play.act(Act::Wake(client)),
            cue => return assert_eq!(cue, Cue::Harm),
        }
    }
    panic!("the guide does not lead to a harm");
}

#[test]
fn after_a_miss_the_guide_offers_the_next_chance() {
    let misses = [
        &[Act::Pause(B)][..],
        &[Act::Pause(A), Act::Wake(A)],
        &[Act::Pause(A), Act::Pause(B)],
        &[Act::Pause(B), Act::Pause(A)],
    ];
    for (tab, acts) in TABS.into_iter().flat_map(|tab| misses.map(|acts| (tab, acts))) {
        for millis in [0.0, 1000.0, 3000.0] {
            let mut play = open(tab);
            for act in acts {
                play.advance(millis);
                play.act(*act);
            }
            follow_the_guide(&mut play);
        }
    }
}

#[test]
fn the_next_round_keeps_the_switch_and_begins_with_the_first_balance() {
    for tab in TABS {
        let mut play = at_first_harm(tab);
        mend(&mut play);
        let seed = |play: &Play| play.cluster().run().compiled.scenario.seed;
        let first_seed = seed(&play);
        assert_eq!(next_cue(&mut play), Cue::NewRound);
        assert!(play.is_checking() && deposits(&play).is_empty() && seed(&play) != first_seed);
        assert_eq!(next_cue(&mut play), Cue::NewRound);
        let events = play.cluster().run().record.events.len();
        assert!(events < 6000, "each press simulates {events} events in tab {tab}");
    }
}

#[test]
fn the_next_round_waits_for_a_press_if_a_server_was_still_off() {
    let mut play = at_first_harm(0);
    mend(&mut play);
    play.act(Act::SwitchOff(ProcId(2)));
    assert_eq!(next_cue(&mut play), Cue::NewRound);
    assert!(!play.is_running());
    assert_eq!(caption(&play).title, "The last round ran out of time.");
    play.press(Press::Time);
    assert!(play.is_running());
}

#[test]
fn why_shows_the_diagram_and_leads_back_to_the_same_moment() {
    for tab in TABS {
        let mut play = at_first_harm(tab);
        let before = (play.moment().at, markup(&play, None));
        play.press(Press::Why([700, 400]));
        assert!(format!("{:?}", markup(&play, None)).contains("110"));
        assert!(play.shows_history() && !play.advance(1000.0));
        play.press(Press::Why([700, 400]));
        assert_eq!((play.moment().at, markup(&play, None)), before);
    }
}

#[test]
fn stopped_time_stays_stopped_after_a_pause() {
    let mut play = open(0);
    play.press(Press::Time);
    play.act(Act::Pause(A));
    assert!(!play.advance(1000.0));
    play.press(Press::Time);
    assert_eq!(next_cue(&mut play), Cue::Wake(A));
}

fn press_at_random(play: &mut Play, draw: &mut impl FnMut(u64) -> u64) {
    let run = play.cluster().run().clone();
    let clients = run.names().nodes.iter().filter(|node| node.kind == NodeKind::Client).count();
    let client = ProcId(draw(clients as u64 - 1) as u16);
    match draw(9) {
        0 => play.press(Press::Switch),
        1 if !play.is_running() => play.press(Press::Time),
        2..5 if hand::open_pauses(&run).contains(&client) => play.act(Act::Wake(client)),
        2..4 => play.act(Act::Pause(client)),
        5 => {
            let node = ProcId(draw(run.names().nodes.len() as u64 - 1) as u16);
            let acts =
                [Act::SwitchOff(node), Act::SwitchOn(node), Act::Cut(A, node), Act::Mend(A, node)];
            play.act(acts[draw(3) as usize]);
        }
        _ => drop(play.advance(draw(9000) as f64)),
    }
}

#[test]
fn random_presses_give_a_link_that_opens_the_same_run_at_the_same_moment() {
    let lesson = parsed(FILE);
    for seed in 0..18 {
        let mut draw = stream(seed, 0);
        let mut play = Play::open(&lesson, seed as usize % TABS.len()).unwrap();
        for step in 1..=40 {
            press_at_random(&mut play, &mut draw);
            let words = caption(&play);
            assert!(!words.title.is_empty(), "seed {seed}, step {step}");
            // A phone has room for four lines.
            assert!(words.title.len() + words.text.len() <= 170, "{words:?}");
            if step % 20 == 0 {
                let opened = Play::of_link(&lesson, &play.link()).unwrap();
                let facts = |play: &Play| {
                    (play.tab(), play.cluster().run().hash(), play.moment().at, play.is_checking())
                };
                assert_eq!(facts(&opened), facts(&play), "{}", play.link());
                assert!(!opened.is_running());
            }
        }
    }
}

#[test]
fn a_link_keeps_the_guide_and_a_damaged_one_says_so() {
    let lesson = parsed(FILE);
    let link = at_first_harm(1).link();
    mend(&mut Play::of_link(&lesson, &link).unwrap());
    for damaged in [&link[..link.len() - 2], "#/play?run=none", "#/play?edits=no+edit"] {
        let mut play = Play::of_link(&lesson, damaged).unwrap();
        assert_eq!(play.cue(), Some(Cue::BrokenLink), "{damaged}");
        assert_eq!(next_cue(&mut play), Cue::Pause(A));
    }
    let late = Play::of_link(&lesson, "#/play?time=9h").unwrap();
    assert!(late.moment().at <= Micros::from_secs(120));
}

#[test]
fn a_file_that_cannot_show_the_guided_round_is_refused() {
    assert_eq!(check(&parsed(FILE)), Ok(()));
    for (from, to, words) in [
        ("\"read balance\"", "\"let balance = 1\"", "`base`, no client reads"),
        ("\"lease.ttl\" = \"10s\"", "\"lease.ttl\" = \"1h\"", "a lock that expires"),
        (
            "\"lock.ttl\"",
            "\"resource.check\" = \"version\", \"lock.ttl\"",
            "`redlock`, the storage",
        ),
    ] {
        let error = check(&parsed(&FILE.replace(from, to))).unwrap_err();
        assert!(error.contains(words), "{error}");
    }
}
