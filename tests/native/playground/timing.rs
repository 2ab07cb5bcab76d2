//! The stage's timing diagram: its band and its words agree with the run that a drag leads to.

use lockscope_cluster::Act;
use lockscope_core::judge::Finding;
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_diagram::timing::{CellContent, Lengths, OutcomeKind};
use lockscope_lesson::live::LiveValue;
use lockscope_narrate::Tone;
use lockscope_playground::Press;
use lockscope_state::action::{DragAction, EditAction, PlaybackAction, StageAction, TimingChange};
use lockscope_state::current_run::shown_run::simulated;
use lockscope_state::stage::{Puzzle, View};
use lockscope_state::{Action, State};

use super::learner::{A, LEASE, Learner, REDLOCK, TABS, ZOOKEEPER};
use crate::support::{replay_hint, seeds, stream, usual_or_full};

/// The complete band of the fault that the page would offer.
fn band(state: &State) -> Option<Lengths> {
    let (edits, edit) = state.timed_fault()?.without_later_presses(state.edits());
    let run = simulated(state.lesson(), state.variant(), &edits).unwrap();
    let mut lengths = Lengths::of(run.compiled, edit)?;
    while !lengths.is_complete() {
        lengths.try_next();
    }
    Some(lengths)
}

fn open_timing(learner: &mut Learner) {
    *learner = Learner::of(learner.play.after(Action::Stage(StageAction::Tab(View::Timing))));
}

fn drag(learner: &mut Learner, length: Micros) {
    let field = learner.play.state.timed_fault().unwrap().field();
    learner.send(Action::Drag(DragAction::Tune(field, LiveValue::Duration(length))));
}

/// A is paused where a first story asks for that, and the timing diagram is open.
fn paused(tab: usize) -> Learner {
    let mut learner = Learner::holding(tab);
    learner.act(Act::Pause(A));
    learner.watch(60_000.0);
    open_timing(&mut learner);
    learner
}

/// A pause or a held message at a random moment, often with the check on and with a later press.
fn with_random_fault(seed: u64) -> Learner {
    let mut draw = stream(seed, 9);
    let mut learner = Learner::free(TABS[seed as usize % TABS.len()]);
    if draw(2) == 0 {
        learner.press(Press::Switch);
    }
    let wants_delay = draw(2) == 0;
    let is_wanted = |act: &Act| match act {
        Act::Hold(_) => wants_delay,
        Act::Pause(_) => !wants_delay,
        _ => false,
    };
    let latest = if draw(3) == 0 { 60_000 } else { 5_000 };
    let from = Micros::from_millis(draw(latest));
    let run = learner.run();
    for at in run.record.events.iter().map(|event| event.at).filter(|at| *at >= from) {
        learner.playback(PlaybackAction::Seek(at));
        let acts =
            Vec::from_iter(learner.buttons(None).into_iter().map(|(_, act)| act).filter(is_wanted));
        if !acts.is_empty() {
            learner.act(acts[draw(acts.len() as u64 - 1) as usize]);
            break;
        }
    }
    learner.playback(PlaybackAction::Seek(learner.now.plus(Micros::from_secs(2))));
    if draw(1) == 0 {
        learner.act(Act::Crash(A));
    }
    learner.playback(PlaybackAction::Pause);
    open_timing(&mut learner);
    learner
}

fn has(run: &Run, is_wanted: fn(&Finding) -> bool) -> bool {
    run.judgement.findings.iter().any(is_wanted)
}

#[test]
fn each_cell_is_the_verdict_of_its_run_and_no_harm_is_called_harmless() {
    let mut kinds = Vec::new();
    for seed in seeds(usual_or_full(9, 300)) {
        let mut learner = with_random_fault(seed);
        let lengths = band(&learner.play.state).unwrap_or_else(|| panic!("{}", replay_hint(seed)));
        let cells = lengths.cells(u64::MAX);
        let positions = (1..=lengths.steps).map(|position| Micros(position * lengths.step.0));
        let boundaries = cells.iter().skip(1).map(|cell| cell.from);
        for length in positions.step_by(3).chain(boundaries) {
            drag(&mut learner, length);
            let (state, run) = (&learner.play.state, learner.run());
            let (summary, name) =
                (lengths.summary(&run), format!("{length}, {}", replay_hint(seed)));
            let cell = cells.iter().find(|cell| (cell.from..cell.to).contains(&length)).unwrap();
            let CellContent::Known(outcome) = cell.content else { panic!("{cell:?}: {name}") };
            let is_harmful = run.judgement.verdict.harmed();
            assert_eq!(outcome.kind == OutcomeKind::Harm, is_harmful, "{name}");
            assert_eq!(summary.tone == Tone::Harm, is_harmful, "{summary:?}: {name}");
            assert!(!is_harmful || !summary.title.to_lowercase().contains("no harm"), "{name}");
            let is_rejected = has(&run, |finding| {
                matches!(finding, Finding::StaleRejected { .. } | Finding::LegitRejected { .. })
            });
            assert!(outcome.kind != OutcomeKind::Rejected || is_rejected, "{name}");
            let is_stale = has(&run, |finding| matches!(finding, Finding::StaleAccepted { .. }));
            let took_luck = is_stale && !crate::support::storage_checks_reads(&run);
            assert!(outcome.kind != OutcomeKind::Safe || !took_luck && !is_rejected, "{name}");

            let fault = state.timed_fault().unwrap();
            assert!(state.is_at_result_of(&fault), "{name}");
            assert!(!state.edits().iter().any(|edit| edit.contains("kill")), "{name}");
            let harm = run.judgement.findings.iter().find(|finding| finding.is_failure());
            assert!(harm.map(|harm| harm.event().0) <= state.head().event, "{name}");
            kinds.push(outcome.kind);
            let mut playing = learner.clone();
            playing.playback(PlaybackAction::Play);
            playing.watch(3_000.0);
            assert!(playing.now > learner.now || state.at_end(), "time goes on: {name}");
        }
    }
    assert!(kinds.contains(&OutcomeKind::Harm) && kinds.contains(&OutcomeKind::Safe), "{kinds:?}");
}

#[test]
fn each_tab_has_its_outcomes_in_order_and_explains_its_shortest_harmful_pause() {
    for tab in [LEASE, ZOOKEEPER, REDLOCK] {
        let mut learner = paused(tab);
        let lengths = band(&learner.play.state).unwrap();
        let mut said = Vec::new();
        for cell in lengths.cells(u64::MAX) {
            drag(&mut learner, Micros(cell.from.0.midpoint(cell.to.0)));
            let summary = lengths.summary(&learner.run());
            said.push(format!("{} {}", summary.title, summary.text));
        }
        let wanted = [
            "A still holds the lock when its write arrives.",
            "Lucky: no harm is done.",
            "A’s $10 is lost. B reads before A’s write arrives, and then replaces $110 with $120.",
            "B’s $20 is lost. A’s stale write arrives after B’s, and replaces $120 with $110.",
        ];
        assert!(said.len() >= wanted.len(), "{said:#?}");
        assert!(said.iter().zip(wanted).all(|(said, wanted)| said.contains(wanted)), "{said:#?}");

        let shortest = lengths.shortest_harmful().unwrap();
        drag(&mut learner, shortest.since(Micros::from_millis(1)));
        assert!(!learner.run().judgement.verdict.harmed());
        let lucky = lengths.summary(&learner.run()).text;
        assert!(lucky.starts_with("A’s stale write arrives before B’s first read."), "{lucky}");
        drag(&mut learner, shortest);
        let why = lengths.summary_of_boundary(&learner.run(), shortest);
        assert!(why.title.starts_with("The shortest harmful pause is"), "{why:?}");
        assert!(why.tone == Tone::Harm && why.text.ends_with("to finish and write."), "{why:?}");
    }
}

#[test]
fn one_undo_takes_back_a_whole_drag_with_the_presses_that_it_has_dropped() {
    let mut learner = paused(LEASE);
    learner.act(Act::Crash(A));
    let before = learner.play.state.edits().to_vec();
    assert!(learner.play.state.timed_fault().unwrap().has_later_presses());
    (3..6).for_each(|seconds| drag(&mut learner, Micros::from_secs(seconds)));
    learner.send(Action::Drag(DragAction::LetGo));
    let edits = learner.play.state.edits();
    assert!(matches!(edits, [only] if only == "pause client-a before write#1 for 5s"), "{edits:?}");
    learner.send(Action::Edit(EditAction::Undo));
    assert_eq!(learner.play.state.edits(), before);
}

#[test]
fn the_shortest_pause_opens_covered_and_leads_on_only_after_its_answer() {
    let play = Learner::guided(LEASE).play;
    let mut learner = Learner::of(play.in_scenario("base.shortest-pause").unwrap());
    let state = learner.play.state.clone();
    assert!(state.stage.view() == View::Timing && state.covers_band());
    let lengths = band(&state).unwrap();
    let covered = lengths.cells(state.stage.uncovered());
    assert!(matches!(covered[..], [cell] if cell.content == CellContent::Covered), "{covered:?}");
    learner.play =
        learner.play.after(Action::Stage(StageAction::Timing(TimingChange::Uncover(0b110))));
    drag(&mut learner, Micros::from_secs(1));
    let cells = lengths.cells(learner.play.state.stage.uncovered());
    let known = cells.iter().filter(|cell| cell.content != CellContent::Covered);
    let step = lengths.step.0;
    assert_eq!(Vec::from_iter(known.map(|cell| [cell.from.0, cell.to.0])), [[step, 3 * step]]);

    assert_eq!(learner.play.main_label().as_deref(), Some("Show me"));
    learner.press(Press::Main);
    assert_eq!(learner.play.state.stage.puzzle(), Some(Puzzle::GivenUp));
    assert!(learner.play.is_scenario_over() && !learner.play.state.covers_band());
    learner.press(Press::Again);
    assert!(learner.play.state.covers_band());
    let other = learner.play.in_scenario("base.late-write").unwrap();
    assert!(other.state.stage.view() != View::Timing && !other.state.covers_band());
}
