//! The three first stories: they compare, stay quiet, and lead from one to the next.

use std::collections::BTreeSet;

use lockscope_cluster::{Act, Controls};
use lockscope_core::judge::Testimony;
use lockscope_core::sim::Micros;
use lockscope_diagram::Shape;
use lockscope_playground::{Mode, Next, Play, Press};
use lockscope_state::Action;
use lockscope_state::action::{PlaybackAction, StageAction};
use lockscope_state::current_run::shown_run::simulated;
use lockscope_state::stage::View;

use super::guided_round::at_first_harm;
use super::learner::{
    A, FILE, FRAME_MILLIS, LEASE, Learner, REDLOCK, SECOND_EDITION, SIXTH_EDITION, TABS, ZOOKEEPER,
    file, parsed, read,
};
use super::links::opened;
use crate::cluster::support::{text, with_class};

/// What the lock libraries really send and receive.
pub const COMMANDS: [&str; 7] =
    ["SET", "EVAL", "nil", "create", "getChildren", "exists", "NodeDeleted"];

/// The stops of a tab's first story, with the diagram of a window of 1366 by 650 pixels.
fn stops(tab: usize) -> Vec<Learner> {
    let mut learner = Learner::guided(tab);
    learner.send(Action::Stage(StageAction::Resize { width: 531, height: 516 }));
    learner.stops()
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
fn the_stories_have_few_stops_and_beats_and_each_ends_at_rest_with_both_deposits() {
    let stories = FILE.split("[[scenarios]]").filter(|scenario| scenario.contains("plain = true"));
    let written = Vec::from_iter(stories.flat_map(|story| story.split(".stops]]").skip(1)));
    // The comparison is the twentieth.
    assert!(written.len() < 20);
    for stop in written {
        assert!(stop.matches("says =").count() <= 3 && stop.contains("expect = ["), "{stop}");
    }
    for tab in TABS {
        let all = stops(tab);
        for stop in &all {
            assert!(!pictures(&stop.play).contains("Awaits"), "{}", stop.words());
        }
        let last = all.last().unwrap();
        let state = &last.play.state;
        let listed =
            text(&state.show().cluster().picture(state.head().moment(), &last.play.options()));
        assert!(last.words().contains("$130") && last.missing_money() == 0, "{}", last.words());
        assert!(
            tab != REDLOCK || listed.contains("version 2") && !listed.contains("token"),
            "{listed}"
        );
        assert!(listed.contains("B wrote $100") && listed.contains("A wrote $120"), "{listed}");
    }
}

#[test]
fn each_lock_outlasts_as_many_crashed_servers_as_its_story_says() {
    let lesson = parsed(FILE);
    for (tab, servers, outlasted) in [
        (LEASE, &["lock-service"][..], 0),
        (ZOOKEEPER, &["zk-b", "zk-a"], 1),
        (REDLOCK, &["redis-e", "redis-d", "redis-c"], 2),
    ] {
        for down in [outlasted, outlasted + 1] {
            let edits =
                Vec::from_iter(servers[..down].iter().map(|id| format!("at 0s power-off {id}")));
            let verdict = simulated(&lesson, tab, &edits).unwrap().judgement.verdict;
            assert_eq!(verdict.grants > 0, down == outlasted, "{edits:?}");
        }
    }
}

#[test]
fn a_pause_takes_effect_just_before_the_write_whenever_it_is_pressed() {
    for (tab, moments) in [(LEASE, 50..3_200), (ZOOKEEPER, 3_600..4_500)] {
        let holding = Learner::holding(tab);
        let scripted = holding.play.at_stop_after_press().state.show().hash();
        for millis in moments.step_by(350) {
            let mut learner = holding.clone();
            learner.playback(PlaybackAction::Seek(Micros::from_millis(millis)));
            learner.click("Pause A");
            assert_eq!(learner.run().hash(), scripted, "tab {tab}, at {millis} ms");
        }
    }
}

#[test]
fn a_pause_at_an_earlier_stop_takes_effect_at_once() {
    let mut learner = stops(ZOOKEEPER).swap_remove(1);
    let now = learner.now;
    learner.click("Pause A");
    assert!(learner.now.since(now) <= Micros::from_millis(10), "{}", learner.words());
}

#[test]
fn a_clicker_goes_back_through_a_story_whose_end_came_by_link() {
    for tab in TABS {
        let mut all = stops(tab);
        let mut teacher = opened(&file(), &all.pop().unwrap().play.link());
        while let Some(earlier) = all.pop() {
            assert!(!teacher.play.has_nothing_to_take_back());
            teacher.press(Press::Back);
            assert_eq!(teacher.words(), earlier.words());
        }
        assert!(teacher.play.has_nothing_to_take_back());
    }
}

#[test]
fn a_writes_before_it_learns_anything() {
    for tab in TABS {
        let learner = at_first_harm(tab);
        let (run, seen) = (learner.run(), learner.play.state.head().moment().count());
        let notes = run.record.events[..seen]
            .iter()
            .filter(|event| event.node == A)
            .filter_map(|event| event.note());
        assert!(!notes.into_iter().any(|note| matches!(note, Testimony::Doubt(..))), "tab {tab}");
        let shown = pictures(&learner.play);
        assert!(shown.contains("“I have the lock”") && !shown.contains("disconnected"), "{shown}");
    }
}

#[test]
fn controls_and_tokens_appear_when_they_are_needed() {
    for tab in TABS {
        let all = stops(tab);
        for (index, Learner { play, .. }) in all.iter().enumerate() {
            let (shown, is_checked) = (pictures(play), index + 2 >= all.len());
            assert_eq!(play.options().controls, Controls::Few);
            assert_eq!(play.offers_switch(), is_checked);
            let has_token = ["token", "czxid", "version"].iter().any(|word| shown.contains(word));
            assert_eq!(has_token, is_checked, "{shown}");
            for cold in
                COMMANDS.iter().chain(&["drift", "(1,", "read 1", "→ 1", "write 1", "wrote 1"])
            {
                assert!(!shown.contains(cold), "{cold} in {shown}");
            }
        }
    }
}

#[test]
fn a_first_story_has_its_own_words_throughout_and_no_command_on_a_wire() {
    for (tab, wanted) in [
        (LEASE, ["read"; 3]),
        (ZOOKEEPER, ["list", "watch", "it is gone"]),
        (REDLOCK, ["lock", "taken", "clean up"]),
    ] {
        let (mut learner, mut labels) = (Learner::guided(tab), BTreeSet::new());
        while !learner.play.is_scenario_over() {
            let state = &learner.play.state;
            let picture =
                state.show().cluster().picture(state.head().moment(), &learner.play.options());
            assert!(
                !learner.words().starts_with("You "),
                "the story has no words here: {}",
                learner.words()
            );
            labels.extend(with_class(&picture, "pill-words").into_iter().map(text));
            if learner.is_playing() {
                learner.watch(FRAME_MILLIS);
            } else {
                learner.press(Press::Main);
            }
        }
        assert!(wanted.iter().all(|label| labels.contains(*label)), "{labels:?}");
        let is_raw =
            |label: &String| label == "0" || COMMANDS.iter().any(|one| label.contains(one));
        assert!(!labels.iter().any(is_raw), "{labels:?}");
    }
}

#[test]
fn an_expired_znode_stays_crossed_out_while_its_client_does_not_know() {
    for Learner { play, .. } in &stops(ZOOKEEPER)[4..7] {
        let picture =
            play.state.show().cluster().picture(play.state.head().moment(), &play.options());
        let gone = Vec::from_iter(with_class(&picture, "is-gone").into_iter().map(text));
        assert!(matches!(&gone[..], [only] if only.starts_with("lock-0")), "{gone:?}");
    }
}

#[test]
fn the_stories_lead_to_a_table_with_each_ones_facts() {
    let [lease, zookeeper, redlock] = TABS.map(|tab| stops(tab).pop().unwrap());
    assert!(matches!(lease.play.next(), Some(Next::Tab(ZOOKEEPER, _))));
    assert!(matches!(zookeeper.play.next(), Some(Next::Tab(REDLOCK, _))));
    let mut learner = redlock.clone();
    learner.press(Press::Main);
    assert!(matches!(learner.play.next(), Some(Next::Course)));
    assert_eq!(opened(&file(), &learner.play.link()).words(), learner.words());

    let table = learner.play.comparison().unwrap().markup();
    let rows = table.children.iter().flat_map(|part| &part.children);
    let cells = Vec::from_iter(rows.map(|row| Vec::from_iter(row.children.iter().map(text))));
    assert_eq!(cells[0], ["", "Lease", "ZooKeeper", "Redlock"]);
    assert_eq!(cells[1][..2], ["Servers", "One"]);
    assert!(
        cells.len() == 5 && cells[1..].iter().flatten().all(|cell| !cell.is_empty()),
        "{cells:?}"
    );
    learner.press(Press::Back);
    assert_eq!(learner.words(), redlock.words());
}

#[test]
fn the_way_to_the_next_story_stays_when_the_run_plays_on() {
    let mut learner = stops(LEASE).pop().unwrap();
    learner.playback(PlaybackAction::Play);
    learner.watch(3_000.0);
    assert!(learner.is_playing());
    assert_eq!(learner.play.main_label().unwrap(), "Next: ZooKeeper");
}

#[test]
fn stories_without_facts_are_not_compared() {
    for text in [SECOND_EDITION, SIXTH_EDITION] {
        let play = Play::open(&read(text).unwrap(), REDLOCK, Mode::Comparison).unwrap();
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
        let mut learner = Learner::holding(tab);
        learner.press(Press::Free);
        assert!(!learner.words().contains("Now pause"), "{}", learner.words());
        assert_eq!(opened(&file(), &learner.play.link()).words(), learner.words());
        let now = learner.now;
        learner.act(Act::Pause(A));
        assert!(learner.now.since(now) <= Micros::from_millis(10) && !learner.is_playing());
        learner.press(Press::Again);
        learner.watch(60_000.0);
        assert!(learner.words() == stops(tab)[0].words() && learner.play.is_free());
    }
}

#[test]
fn one_press_tries_the_same_pause_on_another_lock() {
    let all = Vec::from_iter(stops(ZOOKEEPER).into_iter().map(|stop| stop.play));
    let [open_ended, lost, rejected] = &all[4..7] else { unreachable!() };
    assert_eq!(open_ended.finished_pause(), None);
    let pause = format!("pause client-a before write#1 for {}", lost.finished_pause().unwrap());
    for tab in [LEASE, REDLOCK] {
        let other = Learner::guided(tab).play;
        let tried = Learner::of(
            other
                .with_pause_of(&lost.after(Action::Stage(StageAction::Tab(View::Timing))))
                .unwrap(),
        );
        assert_eq!(tried.play.state.edits().last(), Some(&pause));
        let words = tried.words();
        assert!(words.starts_with("You paused A for 1") && words.contains("is gone."), "{words}");
        assert!(tried.play.state.stage.view() == View::Timing);
        let fenced = Learner::of(other.with_pause_of(rejected).unwrap());
        assert!(fenced.play.is_checking() && !fenced.run().judgement.verdict.harmed());
        // On Redlock this pause ends before B writes, so the version check has nothing against A.
        let words = fenced.words();
        assert!(tab == REDLOCK || words.contains("stale write is rejected"), "{words}");
    }
}

#[test]
fn each_storys_pause_erases_a_deposit_on_the_other_locks() {
    for (from, to) in TABS.into_iter().flat_map(|from| TABS.map(|to| (from, to))) {
        let tried = Learner::guided(to).play.with_pause_of(&at_first_harm(from).play).unwrap();
        let words = Learner::of(tried).words();
        assert!(words.contains("0 is gone."), "from tab {from} to tab {to}: {words}");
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
