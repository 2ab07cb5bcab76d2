//! Tests of the verdict at a moment of a run.

use lockscope_core::judge::{Finding, judge};
use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
use lockscope_narrate as narrate;
use lockscope_state::current_run::live_verdict::LiveVerdict;

use super::sentences::{CASES, ids};
use crate::support::{Case, random_case, replaying, seeds};

/// Two clients run two rounds. A pauses before its write in each round, so harm occurs twice,
/// seconds apart.
fn two_harms() -> Case {
    let program = |rest| {
        format!(
            "repeat 2; acquire; read balance; work 1s; write balance = balance - 10; release; sleep {rest}; end"
        )
    };
    Case::new(&[("balance", 100)])
        .until("90s")
        .invariant("balance == 100 - 10 * done")
        .client("client-a", "0s", &program("20s"))
        .client("client-b", "500ms", &program("25s"))
        .edits("pause client-a before write#1 for 12s; pause client-a before write#2 for 12s")
}

#[test]
fn the_verdict_of_a_moment_is_that_of_the_run_until_then() {
    let run = two_harms().run();
    let harmed = |f: &&Finding| matches!(f, Finding::LostUpdate { .. });
    let lost: Vec<EventId> =
        run.judgement.findings.iter().filter(harmed).map(Finding::event).collect();
    assert_eq!(lost.len(), 2);
    let said = |run: &Run, last: EventId| {
        let now = run.record.event(last).at;
        let events = &run.record.events[..=last.0 as usize];
        narrate::explained_at(run, &judge(events, &run.compiled.setup, now), last, now).0
    };
    let first = said(&run, lost[0]);
    assert_eq!(first.word, "Lost update.");
    assert!(!first.rest.contains("In total"), "{}", first.rest);
    assert!(said(&run, lost[1]).rest.contains("In total, two stale writes"));
    for last in ids(&run).filter(|id| *id >= lost[0]) {
        let now = run.record.event(last).at;
        if run.record.events.get(last.0 as usize + 1).is_some_and(|next| next.at > now) {
            let until = two_harms().until(&format!("{}us", now.0)).run();
            let (here, there) = (said(&run, last), narrate::headline(&until));
            assert_eq!(here.word, there.word, "at {}", narrate::moment(now));
            assert!(there.rest.starts_with(&here.rest), "{} | {}", here.rest, there.rest);
        }
    }
}

#[test]
fn the_judge_goes_on_and_back_in_a_long_run_and_says_the_same_as_from_the_start() {
    let count = "loop; acquire; read x; write x = x + 1; release; end";
    let case = Case::new(&[("x", 0)]).until("400s");
    let run = case.client("client-a", "0s", count).client("client-b", "0s", count).run();
    let (events, mut hearing) = (&run.record.events, LiveVerdict::default());
    assert!(events.len() > 12_000, "{}", events.len());
    for last in [10, 9_000, 9_001, 8_999, 8_191, 8_190, 4_000, 4_095, 12_000, 3] {
        let now = events[last].at;
        let whole = judge(&events[..=last], &run.compiled.setup, now);
        let heard = hearing.judge(&run, EventId(last as u32), now);
        assert!(heard == whole, "up to event {last}");
    }
}

#[test]
fn a_step_that_changes_nothing_about_the_verdict_needs_no_judge_and_gets_the_same_one() {
    let mut compared = 0;
    for seed in seeds(CASES) {
        let run = random_case(seed).run();
        let harm = run.judgement.findings.iter().find(|f| f.is_failure()).map(Finding::event);
        let mut hearing = LiveVerdict::default();
        for last in ids(&run).skip_while(|id| harm.is_none_or(|harm| *id < harm)).step_by(3) {
            let now = run.record.event(last).at;
            let judged = judge(&run.record.events[..=last.0 as usize], &run.compiled.setup, now);
            let whole = narrate::explained_at(&run, &judged, last, now).0;
            let heard = hearing.explained(&run, last, now).0.clone();
            assert_eq!(heard.word, whole.word);
            // The experiments end at different moments, so they may name different faults.
            let (ending, faults) =
                (heard.rest.rsplit(". ").next().unwrap(), run.compiled.edits.len());
            assert!(
                heard == whole || faults > 1 && whole.rest.ends_with(ending),
                "{heard:?} {whole:?}"
            );
            compared += 1;
        }
    }
    assert!(compared > 100 || replaying(), "{compared}");
}
