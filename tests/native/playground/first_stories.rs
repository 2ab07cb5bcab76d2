//! The three first stories: they compare, stay quiet, and lead from one to the next.

use std::collections::BTreeSet;
use std::rc::Rc;

use lockscope_cluster::{Act, Controls};
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_diagram::Shape;
use lockscope_diagram::timing::Lengths;
use lockscope_lesson::Lesson;
use lockscope_playground::{Mode, Next, Play, Playground, Press};
use lockscope_state::Action;
use lockscope_state::action::{PlaybackAction, StageAction};
use lockscope_state::current_run::shown_run::simulated;
use lockscope_state::stage::View;

use super::guided_round::at_first_harm;
use super::learner::{
    A, FILE, FRAME_MILLIS, LEASE, Learner, REDLOCK, SECOND_EDITION, TABS, ZOOKEEPER, file, parsed,
};
use super::links::opened;
use crate::cluster::support::{attribute, text, with_class};

const ARTICLE_RUNS: &str = include_str!("../../../lessons/article/runs/redis.toml");

fn paused_before_write(lesson: &Lesson, variant: usize, length: Micros) -> Run {
    simulated(lesson, variant, &[format!("pause client-a before write#1 for {length}")]).unwrap()
}

fn shortest_harmful_pause(lesson: &Lesson, variant: usize) -> Micros {
    let run = paused_before_write(lesson, variant, Micros::from_secs(1));
    let mut lengths = Lengths::of(run.compiled, 0).unwrap();
    while !lengths.is_complete() {
        lengths.try_next();
    }
    lengths.shortest_harmful().unwrap()
}

/// A playground as a built site has it.
fn with_comparison(text: &str) -> Rc<Playground> {
    let mut file = Playground::of(parsed(text));
    file.add_scenarios(text).unwrap();
    file.compare_tabs();
    Rc::new(Playground::unpack(&file.pack()).unwrap())
}

/// The four stops of a tab's first story, with the diagram of a window of 1366 by 650 pixels.
fn stops(file: &Rc<Playground>, tab: usize) -> Vec<Play> {
    let play = Play::open(file, tab, Mode::Story).unwrap();
    let mut first =
        Learner::of(play.after(Action::Stage(StageAction::Resize { width: 531, height: 516 })));
    first.watch(60_000.0);
    Vec::from_iter(
        std::iter::successors(Some(first.play), |play| Some(play.at_stop_after_press())).take(4),
    )
}

/// All text of the cluster, the steps and the sequence diagram.
fn pictures(play: &Play) -> String {
    let (state, options) = (&play.state, play.options());
    let cluster = state.show().cluster();
    let marks = state.show().picture.marks.iter();
    let shown = marks.filter(|mark| mark.has_appeared(state.head().at, &state.pending_events()));
    let labels = shown.filter_map(|mark| match &mark.shape {
        Shape::Words(words) => Some(words.text.clone()),
        _ => None,
    });
    let markup = [
        cluster.picture(state.head().moment(), &options),
        cluster.steps(state.head().moment(), &options).unwrap(),
    ];
    Vec::from_iter(markup.iter().map(text).chain(labels)).join(" ").replace('\u{a0}', " ")
}

#[test]
fn the_shortest_harmful_pause_differs_by_at_most_a_second_between_the_tabs_and_the_article() {
    let mut pauses = Vec::from(TABS.map(|tab| shortest_harmful_pause(&parsed(FILE), tab)));
    pauses.push(shortest_harmful_pause(&parsed(ARTICLE_RUNS), 0));
    let spread = pauses.iter().max().unwrap().since(*pauses.iter().min().unwrap());
    assert!(spread <= Micros::from_secs(1), "{pauses:?}");
}

#[test]
fn a_pause_takes_effect_just_before_the_write_whenever_it_is_pressed() {
    for tab in TABS {
        let scripted = stops(&file(), tab)[1].state.show().hash();
        for millis in (50..3_200).step_by(350) {
            let mut learner = Learner::guided(tab);
            learner.playback(PlaybackAction::Pause);
            learner.playback(PlaybackAction::Seek(Micros::from_millis(millis)));
            learner.click("Pause A");
            assert_eq!(learner.run().hash(), scripted, "tab {tab}, at {millis} ms");
        }
    }
}

#[test]
fn a_writes_before_it_learns_anything() {
    for tab in TABS {
        let learner = at_first_harm(tab);
        let (run, seen) = (learner.run(), learner.play.state.head().moment().count());
        let notes = run.record.events[..seen].iter().filter_map(|event| event.note());
        assert!(!notes.into_iter().any(|note| matches!(note, Testimony::Doubt(..))), "tab {tab}");
        let shown = pictures(&learner.play);
        assert!(shown.contains("“I have the lock”") && !shown.contains("disconnected"), "{shown}");
    }
}

#[test]
fn controls_and_tokens_appear_when_they_are_needed() {
    for tab in TABS {
        for (index, play) in stops(&file(), tab).iter().enumerate() {
            let (shown, is_last) = (pictures(play), index == 3);
            assert_eq!(play.options().controls, Controls::Few);
            assert_eq!(play.offers_switch(), is_last);
            let has_token = ["token", "czxid", "version"].iter().any(|word| shown.contains(word));
            assert_eq!(has_token, is_last, "{shown}");
            for cold in ["EVAL", "drift", "(1,", "read 1", "→ 1", "write 1", "wrote 1"] {
                assert!(!shown.contains(cold), "{cold} in {shown}");
            }
        }
    }
}

#[test]
fn the_wires_of_a_first_story_carry_no_command() {
    for (tab, wanted) in
        [(ZOOKEEPER, ["list", "watch", "it is gone"]), (REDLOCK, ["lock", "taken", "clean up"])]
    {
        let (mut learner, mut labels) = (Learner::guided(tab), BTreeSet::new());
        while !learner.play.is_scenario_over() {
            let state = &learner.play.state;
            let picture =
                state.show().cluster().picture(state.head().moment(), &learner.play.options());
            labels.extend(with_class(&picture, "pill-words").into_iter().map(text));
            if learner.is_playing() {
                learner.watch(FRAME_MILLIS);
            } else {
                learner.press(Press::Main);
            }
        }
        assert!(wanted.iter().all(|label| labels.contains(*label)), "{labels:?}");
        let commands =
            ["SET", "EVAL", "nil", "0", "getChildren", "exists", "it exists", "NodeDeleted"];
        assert!(!commands.iter().any(|command| labels.contains(*command)), "{labels:?}");
    }
}

#[test]
fn an_expired_znode_stays_crossed_out_while_its_client_does_not_know() {
    for play in &stops(&file(), ZOOKEEPER)[1..] {
        let picture =
            play.state.show().cluster().picture(play.state.head().moment(), &play.options());
        let gone = Vec::from_iter(with_class(&picture, "is-gone").into_iter().map(text));
        assert!(matches!(&gone[..], [only] if only.starts_with("lock-0")), "{gone:?}");
    }
}

#[test]
fn the_stories_lead_to_a_comparison_whose_bands_agree_with_the_runs() {
    let file = with_comparison(FILE);
    let last_stops = TABS.map(|tab| stops(&file, tab).swap_remove(3));
    assert!(matches!(last_stops[LEASE].next(), Some(Next::Tab(ZOOKEEPER, _))));
    assert!(matches!(last_stops[ZOOKEEPER].next(), Some(Next::Tab(REDLOCK, _))));
    let mut learner = Learner::of(last_stops[REDLOCK].clone());
    learner.press(Press::Main);
    assert!(matches!(learner.play.next(), Some(Next::Course)));
    assert_eq!(opened(&file, &learner.play.link()).words(), learner.words());

    let markup = learner.play.comparison().unwrap().markup();
    let bands = with_class(&markup, "outcome-band");
    for tab in TABS {
        let step = Micros::from_millis(500);
        let from = Micros(shortest_harmful_pause(&file.lesson, tab).0.next_multiple_of(step.0));
        let from = lockscope_narrate::span(from);
        for (band, label) in [(tab, "money lost"), (tab + TABS.len(), "write rejected")] {
            let last = bands[band].children.last().unwrap();
            assert_eq!(attribute(last, "title"), Some(&*format!("From {from}: {label}")));
        }
    }
    learner.press(Press::Back);
    assert_eq!(learner.words(), Learner::of(last_stops[REDLOCK].clone()).words());
}

#[test]
fn the_way_to_the_next_story_stays_when_the_run_plays_on() {
    let mut learner = Learner::of(stops(&file(), LEASE).swap_remove(3));
    learner.playback(PlaybackAction::Play);
    learner.watch(3_000.0);
    assert!(learner.is_playing());
    assert_eq!(learner.play.main_label().unwrap(), "Next: ZooKeeper");
}

#[test]
fn stories_that_pause_at_other_places_are_not_compared() {
    let fifth_edition = include_str!("../../../lessons/earlier/playground-5.toml");
    for text in [SECOND_EDITION, fifth_edition] {
        let play = Play::open(&with_comparison(text), REDLOCK, Mode::Comparison).unwrap();
        assert!(play.comparison().is_none());
    }
}

#[test]
fn no_other_scenario_leads_on() {
    for mut learner in Learner::in_each_scenario().into_iter().filter(|other| other.play.is_free())
    {
        learner.watch(60_000.0);
        while !learner.play.is_scenario_over() {
            learner.press(Press::Main);
            learner.watch(60_000.0);
        }
        assert!(learner.play.next().is_none(), "{}", learner.play.scenario_name());
    }
}

#[test]
fn free_play_ends_the_story_and_a_link_keeps_that() {
    for tab in TABS {
        let mut learner = Learner::of(stops(&file(), tab).swap_remove(0));
        learner.press(Press::Free);
        assert!(!learner.words().contains("Now pause"), "{}", learner.words());
        assert_eq!(opened(&file(), &learner.play.link()).words(), learner.words());
        let now = learner.now;
        learner.act(Act::Pause(A));
        assert!(learner.now.since(now) <= Micros::from_millis(10) && !learner.is_playing());
        learner.press(Press::Again);
        learner.watch(60_000.0);
        assert!(learner.words().contains("Now pause A") && learner.play.is_free());
    }
}

#[test]
fn one_press_tries_the_same_pause_on_another_lock() {
    let file = file();
    let [_, open_ended, lost, rejected] = &stops(&file, ZOOKEEPER)[..] else { unreachable!() };
    assert_eq!(open_ended.finished_pause(), None);
    let length = lost.finished_pause().unwrap();
    for tab in [LEASE, REDLOCK] {
        let other = Learner::guided(tab).play;
        let tried = Learner::of(
            other
                .with_pause_of(&lost.after(Action::Stage(StageAction::Tab(View::Timing))))
                .unwrap(),
        );
        assert_eq!(tried.run().hash(), paused_before_write(&file.lesson, tab, length).hash());
        assert!(
            tried.words().starts_with("You paused A for 12.66 s. B’s $20 is gone."),
            "{}",
            tried.words()
        );
        assert!(tried.play.state.stage.view() == View::Timing);
        let fenced = Learner::of(other.with_pause_of(rejected).unwrap());
        assert!(fenced.words().contains("stale write is rejected"), "{}", fenced.words());
    }
}

#[test]
fn each_storys_pause_erases_the_same_deposit_on_the_other_locks() {
    for (from, to) in TABS.into_iter().flat_map(|from| TABS.map(|to| (from, to))) {
        let tried = Learner::guided(to).play.with_pause_of(&stops(&file(), from)[2]).unwrap();
        let words = Learner::of(tried).words();
        assert!(words.contains("B’s $20 is gone."), "from tab {from} to tab {to}: {words}");
    }
}

#[test]
fn a_link_records_the_choice_of_picture() {
    let play = at_first_harm(LEASE).play;
    for choice in [View::Both, View::Cluster, View::Diagram, View::Timing] {
        let reopened =
            opened(&file(), &play.after(Action::Stage(StageAction::Tab(choice))).link()).play;
        assert_eq!(reopened.state.shown_picture(Some(View::Both)), choice);
        assert_eq!(reopened.state.page.link_notes(), [""; 0]);
    }
}
