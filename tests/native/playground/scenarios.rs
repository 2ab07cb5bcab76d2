//! The scenarios: each leads to its end by buttons and by clicker, and a wrong one is refused.

use lockscope_cluster::Act;
use lockscope_core::sim::Micros;
use lockscope_diagram::{Mark, Shape};
use lockscope_playground::{Mode, Play, Press, words};
use lockscope_state::Action;
use lockscope_state::action::StageAction;

use super::guided_round::{fence, follow_the_guide};
use super::learner::{FILE, LEASE, Learner, REDLOCK, SECOND_EDITION, TABS, ZOOKEEPER, file, read};
use super::links::opened;
use super::random_presses::MOST_LETTERS;
use crate::cluster::support::text;

/// Does what the caption asks for, with a button that is in sight.
fn obey(learner: &mut Learner) {
    match learner.play.asked_act() {
        Some(Act::Partition(_) | Act::HealAll | Act::Lose(_)) => learner.press(Press::Main),
        Some(act) => {
            assert!(learner.buttons(None).iter().any(|button| button.1 == act), "{act:?}");
            learner.act(act);
        }
        None if learner.play.asks_for_switch() => learner.press(Press::Switch),
        None => learner.press(Press::Main),
    }
    learner.watch(60_000.0);
}

#[test]
fn each_stop_is_reached_by_buttons_by_clicker_and_by_link_and_the_clicker_takes_it_back() {
    let file = file();
    let mut counts = FILE.split("[[scenarios]]").skip(1).map(|own| own.matches(".stops]]").count());
    for (tab, (name, _)) in
        TABS.iter().flat_map(|tab| file.scenarios_of(*tab).map(|own| (*tab, own)))
    {
        let mut learner = Learner::of(Learner::guided(tab).play.in_scenario(name).unwrap());
        learner.watch(60_000.0);
        for left in (0..counts.next().unwrap()).rev() {
            let said = learner.words();
            assert!(!learner.is_playing() && words(&learner.play).is_written, "{name}: {said}");
            assert!(said.chars().count() <= MOST_LETTERS, "{said}");
            assert_eq!(opened(&file, &learner.play.link()).words(), said);
            assert_eq!(
                learner.play.state.show().run.judgement.verdict.undecided,
                0,
                "{name}: {said}"
            );
            if left > 0 {
                let mut teacher = learner.clone();
                obey(&mut learner);
                teacher.press(Press::Forward);
                if teacher.is_playing() {
                    teacher.press(Press::Forward);
                }
                assert_eq!(teacher.words(), learner.words());
                teacher.press(Press::Back);
                assert_eq!(teacher.words(), said);
            }
        }
    }
}

/// The words of the sequence diagram that are in view.
fn diagram(learner: &Learner) -> String {
    let state = &learner.play.state;
    let offset = state.least_offset(state.news().unwrap(), state.stage.size().height).max(0);
    let shown = state.show().picture.marks.iter().filter(|mark| {
        mark.has_appeared(state.head().at, &state.pending_events())
            && mark.bounds.top >= offset + state.covered_by_header(offset)
    });
    let words = shown.filter_map(|mark| match &mark.shape {
        Shape::Words(words) => Some(words.text.replace('\u{a0}', " ")),
        _ => None,
    });
    Vec::from_iter(words).join(" ")
}

/// A scenario at one of its stops, with the diagram of a window of 1280 by 720 pixels.
fn at_stop(tab: usize, name: &str, stop: usize) -> Learner {
    let mut learner = Learner::of(Learner::guided(tab).play.in_scenario(name).unwrap());
    learner.send(Action::Stage(StageAction::Resize { width: 555, height: 460 }));
    learner.watch(60_000.0);
    (1..stop).for_each(|_| obey(&mut learner));
    learner
}

#[test]
fn the_rows_that_explain_a_stop_are_in_view() {
    let stops: [(usize, &str, usize, &[&str]); 8] = [
        (LEASE, "base", 4, &["granted, token 41", "A pauses", "token 42", "rejected"]),
        (ZOOKEEPER, "zookeeper", 4, &["C: join", "C: watch lock-1", "waits for lock-0"]),
        (ZOOKEEPER, "zookeeper", 7, &["A pauses", "expires", "B: write", "rejected"]),
        (
            ZOOKEEPER,
            "zookeeper.herd",
            1,
            &[
                "B: getChildren with a watch",
                "C: getChildren with a watch",
                "D: getChildren with a watch",
                "E: getChildren with a watch",
            ],
        ),
        (ZOOKEEPER, "zookeeper.herd", 2, &["is deleted", "to B:", "to C:", "to D:", "to E:"]),
        (ZOOKEEPER, "zookeeper.leader-crashes", 2, &["loses power", "leader"]),
        (REDLOCK, "redlock", 5, &["100, version 0", "version 1", "if version 0"]),
        (REDLOCK, "redlock.split-vote", 1, &["A: SET lock", "B: SET lock", "C: SET lock"]),
    ];
    for (tab, name, stop, rows) in stops {
        let seen = diagram(&at_stop(tab, name, stop));
        assert!(rows.iter().all(|row| seen.contains(row)), "{name}: {rows:?} in {seen}");
    }
}

#[test]
fn a_bar_that_a_fault_ends_is_drawn_although_its_beginning_is_folded() {
    for (name, stop) in [("redlock.node-forgets", 4), ("redlock.clock-jumps", 3)] {
        let picture = at_stop(REDLOCK, name, stop).play.state.show().picture.clone();
        let redis_3 = picture.lanes[2].x;
        let is_first_key = |mark: &Mark| {
            matches!(mark.shape, Shape::Truth { area } if (area.left..area.right).contains(&redis_3))
                && mark.from < Micros::from_millis(100)
        };
        assert!(picture.marks.iter().any(is_first_key), "{name}");
    }
}

#[test]
#[ignore = "long"]
fn a_scenario_prints_a_page_for_each_beat_and_stop_and_a_long_run_says_what_it_leaves_out() {
    for (learner, written) in
        Learner::in_each_scenario().iter().zip(FILE.split("[[scenarios]]").skip(1))
    {
        let (slides, mut pages) = (learner.play.slides(), written.matches(".stops]]").count());
        for beat in written.split("says = \"").skip(1) {
            let last_word = beat.split('"').next().unwrap().rsplit(' ').next().unwrap();
            assert!(text(&slides).contains(last_word), "{beat}");
            pages += 1;
        }
        assert!(slides.children.len() > pages, "{}", learner.play.scenario_name());
    }
    let mut learner = Learner::free(LEASE);
    learner.press(Press::AddClient);
    let slides = text(&learner.play.slides());
    assert!(slides.contains("Left out: 0 earlier and") && slides.ends_with("31 of 31"));
}

#[test]
fn a_file_without_scenarios_keeps_the_guided_round() {
    let file = read(SECOND_EDITION).unwrap();
    for tab in TABS {
        assert_eq!(file.scenarios_of(tab).count(), 0);
        let mut learner = Learner::of(Play::open(&file, tab, Mode::Story).unwrap());
        follow_the_guide(&mut learner);
        fence(&mut learner);
        assert!(learner.play.is_free(), "nothing else follows");
    }
}

#[test]
fn a_teacher_adds_the_scenario_of_the_manual_and_each_mistake_in_it_is_named() {
    let manual = include_str!("../../../docs/playground.md").replace("\r\n", "\n");
    let own = manual.split("```toml").find(|block| block.contains("[[scenarios]]\n")).unwrap();
    let own = own.split("```").next().unwrap();
    assert!(
        include_str!("../../../src/cli/template/playground.toml")
            .replace("\r\n", "\n")
            .ends_with(own)
    );
    let with = |own: &str| read(&format!("{SECOND_EDITION}{own}"));
    let file = with(&own.replace('\n', "\r\n")).unwrap();
    let titles = Vec::from_iter(file.scenarios_of(LEASE).map(|own| own.1));
    assert_eq!(titles, ["The holder pauses", "The holder is cut off"]);
    for (from, to, words) in [
        ("\"base\"", "\"lease\"", "found the tab `lease`, expected one of: base"),
        (
            "partition client-a",
            "crash A",
            "at stop 1: found the node `A`, expected one of: client-a",
        ),
        ("partition client-a", "break client-a", "found the press `break client-a`"),
        ("partition client-a", "wake client-a", "changes nothing"),
        ("[\"expire client-a", "[\"accept client-a", "at stop 2: `accept client-a before"),
        ("at = \"believe", "at = \"acquire", "expected one after the stop before it"),
        ("lease expires.", "lease, of which it has so far been sure, now expires.", "12 words"),
        ("at = \"expire", "at = \"read", "expected an event after the beat"),
        ("title = \"The", "# ", "expected a `tab` and a `title`"),
        ("press =", "pres =", "found the key `pres`"),
        ("name =", "joins = [\"soon\"]\nname =", "`joins` is wrong"),
    ] {
        let error = with(&own.replace(from, to)).expect_err(to);
        assert!(error.contains(words), "{error}");
    }
    let paused = own.replace("partition client-a", "pause client-a before write");
    let error = with(&paused.replace("at = \"believe", "# ")).unwrap_err();
    assert!(error.contains("at stop 2: expected `at`"), "{error}");
}
