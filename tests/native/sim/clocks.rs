//! Tests of clock faults: jumps, drift, suspend and freeze. Results must match a formula over a
//! range of values.
//!
//! The holder always requests a lease of `ttl` at 0 s. The service grants it one link delay later.
//! So the lease expires at `delay + ttl` on the service's clock. The holder counts from its
//! request, so its deadline is `ttl` on its own clock.

use lockscope_core::judge::{Interval, IntervalKind};
use lockscope_core::run::{Run, compile, event};
use lockscope_core::sim::{ClockKind, EventId, Micros, ProcId};
use lockscope_core::systems::Registry;
use lockscope_lesson::Lesson;

use crate::support::{Case, released, when};

const DELAY: u64 = 50_000;
const TTL: u64 = 10_000_000;
/// The time at which clock faults occur.
const AT: u64 = 3_000_000;

/// A keeps a lease until its belief ends, and B waits. A timer on A's clock ends the belief.
fn holder() -> Case {
    Case::new(&[("x", 0)])
        .set("lease.ttl", &format!("{TTL}us"))
        .set("link.delay", &format!("{DELAY}us"))
        .set("deadline.rule", "timer")
        .until("10m")
        .client("client-a", "0s", "acquire; work 5m")
        .client("client-b", "1s", "acquire; write x = 1; release")
}

fn span(run: &Run, of: IntervalKind) -> &Interval {
    let a = ProcId(0);
    let found = run.judgement.intervals.iter().find(|i| i.kind == of && i.client == a);
    found.expect("A was granted the lock and believed it")
}

/// The end times of A's grant at the service and of A's belief.
fn ends(run: &Run) -> (u64, u64) {
    (span(run, IntervalKind::Truth).to.0, span(run, IntervalKind::Belief).to.0)
}

fn seconds(range: std::ops::RangeInclusive<u64>) -> impl Iterator<Item = u64> {
    range.map(|n| n * 500_000)
}

#[test]
fn a_server_whose_wall_clock_jumps_forward_ends_the_lease_that_much_earlier() {
    for n in seconds(1..=30) {
        let case = holder().set("lease.clock", "wall");
        let run = case.edits(&format!("at {AT}us clock lock-service +{n}us")).run();
        // A jump past the deadline expires the lease at the jump, never earlier.
        assert_eq!(ends(&run).0, (DELAY + TTL).saturating_sub(n).max(AT), "+{n} us");
        let v = &run.judgement.verdict;
        assert_eq!((v.broken_promises, v.false_expiry), (1, 1), "+{n} us");
        // B gets the lock at once. A keeps believing until its own deadline.
        let b = when(&run, "believe", "client-b", 1).0;
        assert_eq!(
            v.overlap_us,
            TTL.saturating_sub(b).min(2 * DELAY),
            "+{n} us: B writes and goes"
        );
        assert_eq!(v.double_grant, 1, "+{n} us");
    }
}

#[test]
fn a_server_whose_wall_clock_jumps_back_keeps_the_lease_that_much_longer() {
    for n in seconds(1..=30) {
        let case = holder().set("lease.clock", "wall");
        let run = case.edits(&format!("at {AT}us clock lock-service -{n}us")).run();
        assert_eq!(ends(&run), (DELAY + TTL + n, TTL), "-{n} us");
        let v = &run.judgement.verdict;
        // No harm is done. B only waits longer.
        assert_eq!((v.broken_promises, v.double_grant, v.overlap_us), (0, 0, 0), "-{n} us");
        assert_eq!(when(&run, "grant", "lock-service", 2).0, DELAY + TTL + n, "-{n} us");
    }
}

#[test]
fn a_client_whose_wall_clock_jumps_back_believes_that_much_longer() {
    for n in seconds(1..=30) {
        let case = holder().set("client.clock", "wall");
        let run = case.edits(&format!("at {AT}us clock client-a -{n}us")).run();
        let (truth, belief) = ends(&run);
        assert_eq!((truth, belief), (DELAY + TTL, TTL + n), "-{n} us");
        // The jump goes unnoticed: the service keeps its promise, and A sends no request.
        let v = &run.judgement.verdict;
        assert_eq!((v.broken_promises, v.double_grant, v.loss_unreported), (0, 0, 0), "-{n} us");
    }
}

#[test]
fn a_client_whose_wall_clock_jumps_forward_only_stops_early() {
    for n in seconds(1..=30) {
        let case = holder().set("client.clock", "wall");
        let run = case.edits(&format!("at {AT}us clock client-a +{n}us")).run();
        assert_eq!(ends(&run), (DELAY + TTL, TTL.saturating_sub(n).max(AT)), "+{n} us");
        assert_eq!(run.judgement.verdict.overlap_us, 0, "+{n} us");
    }
}

#[test]
fn a_step_of_the_wall_clock_does_nothing_where_the_monotonic_clock_is_read() {
    let plain = ends(&holder().run());
    assert_eq!(plain, (DELAY + TTL, TTL));
    for node in ["client-a", "lock-service"] {
        for (sign, n) in ["+", "-"].into_iter().flat_map(|s| seconds(1..=30).map(move |n| (s, n))) {
            let run = holder().edits(&format!("at {AT}us clock {node} {sign}{n}us")).run();
            assert_eq!(ends(&run), plain, "{node} {sign}{n} us");
            let v = &run.judgement.verdict;
            assert_eq!((v.broken_promises, v.overlap_us), (0, 0), "{node} {sign}{n} us");
        }
    }
}

#[test]
fn drifting_clocks_are_safe_as_long_as_their_ratio_is_at_most_term_over_deadline() {
    let mut both = [0, 0];
    for (ttl, deadline) in [(60, 30), (15, 10), (10, 8), (10, 10), (12, 3)] {
        for (fast, slow) in [(1, 1), (5, 4), (3, 2), (199, 100), (2, 1), (201, 100), (7, 3), (4, 1)]
        {
            for drifts in ["client-a", "lock-service"] {
                // Either A's second is longer than the service's, or the service's is shorter.
                let rate = if drifts == "client-a" { (slow, fast) } else { (fast, slow) };
                let run = holder()
                    .set("link.delay", "0s")
                    .set("lease.ttl", &format!("{ttl}s"))
                    .set("client.margin", &format!("{}s", ttl - deadline))
                    .client("client-b", "1s", "acquire; work 5m")
                    .edits(&format!("at 0s rate {drifts} {}/{}", rate.0, rate.1))
                    .run();
                let safe = run.judgement.verdict.overlap_us == 0;
                let hint = format!("{ttl} s, {deadline} s, {fast}/{slow}, {drifts}");
                assert_eq!(safe, fast * deadline <= ttl * slow, "{hint}");
                both[usize::from(safe)] += 1;
            }
        }
    }
    assert!(both[0] > 20 && both[1] > 20, "{both:?}");
}

#[test]
fn the_overlap_of_drifting_clocks_is_the_difference_of_their_deadlines() {
    for percent in 101..=150 {
        let run = holder()
            .set("link.delay", "0s")
            .client("client-b", "1s", "acquire; work 5m")
            .edits(&format!("at 0s rate client-a 100/{percent}"))
            .run();
        // Each second on A's clock lasts `percent` % of a real second.
        assert_eq!(run.judgement.verdict.overlap_us, TTL * percent / 100 - TTL, "{percent} %");
    }
}

/// The end times of A's grant and belief when A reads `clock` and a fault occurs at [`AT`].
fn belief_ends(clock: &str, edits: &str) -> (u64, u64) {
    ends(&holder().set("client.clock", clock).edits(edits).run())
}

#[test]
fn a_host_that_sleeps_is_late_by_its_sleep_on_the_monotonic_clock_and_by_its_waking_on_others() {
    for d in seconds(1..=40) {
        let edit = format!("at {AT}us suspend client-a for {d}us");
        assert_eq!(belief_ends("mono", &edit), (DELAY + TTL, TTL + d), "{d} us");
        // These clocks keep running. The timer fires on time, or as soon as the host wakes.
        for clock in ["wall", "boot"] {
            assert_eq!(belief_ends(clock, &edit), (DELAY + TTL, TTL.max(AT + d)), "{clock} {d} us");
        }
    }
}

#[test]
fn a_frozen_machine_is_late_on_every_clock_until_its_wall_clock_is_set() {
    for d in seconds(1..=40) {
        let freeze = format!("at {AT}us freeze client-a for {d}us");
        for clock in ["mono", "wall", "boot"] {
            assert_eq!(belief_ends(clock, &freeze), (DELAY + TTL, TTL + d), "{clock} {d} us");
        }
        let set = format!("{freeze}; at {}us clock client-a +{d}us", AT + d);
        assert_eq!(belief_ends("wall", &set), (DELAY + TTL, TTL.max(AT + d)), "{d} us");
        assert_eq!(belief_ends("mono", &set), (DELAY + TTL, TTL + d), "{d} us");
    }
}

#[test]
fn a_pause_stops_no_clock() {
    for d in seconds(1..=40) {
        let edit = format!("at {AT}us pause client-a for {d}us");
        for clock in ["mono", "wall", "boot"] {
            assert_eq!(belief_ends(clock, &edit), (DELAY + TTL, TTL.max(AT + d)), "{clock} {d} us");
        }
    }
}

#[test]
fn a_server_that_sleeps_keeps_its_leases_that_much_longer_on_the_clock_that_sleeps_with_it() {
    for d in seconds(1..=40) {
        for (stop, stands) in [("suspend", &["mono"][..]), ("freeze", &["mono", "wall", "boot"])] {
            for clock in ["mono", "wall", "boot"] {
                let case = holder().set("lease.clock", clock);
                let run = case.edits(&format!("at {AT}us {stop} lock-service for {d}us")).run();
                let later = if stands.contains(&clock) { d } else { 0 };
                assert_eq!(ends(&run).0, DELAY + TTL + later, "{stop} {clock} {d} us");
                // The service records the expiry only when it is awake.
                let said = when(&run, "expire", "lock-service", 1).0;
                assert_eq!(said, (DELAY + TTL + later).max(AT + d), "{stop} {clock} {d} us");
                assert_eq!(run.judgement.verdict.broken_promises, 0, "{stop} {clock} {d} us");
            }
        }
    }
}

#[test]
fn a_lease_that_ran_out_while_its_server_was_stopped_stays_over_when_the_clock_is_put_back() {
    for back in seconds(1..=30) {
        let case = holder().set("lease.clock", "wall");
        let edits =
            format!("at {AT}us pause lock-service for 15s; at 12s clock lock-service -{back}us");
        let run = case.edits(&edits).run();
        assert_eq!(ends(&run).0, DELAY + TTL, "-{back} us");
        assert_eq!(when(&run, "expire", "lock-service", 1).0, AT + 15_000_000, "-{back} us");
    }
}

#[test]
fn a_margin_makes_up_for_a_jump_of_its_length_and_for_no_longer_one() {
    for margin in seconds(0..=8) {
        for n in seconds(0..=8) {
            let case = holder().set("client.clock", "wall").set("link.delay", "0s");
            let case = case.client("client-b", "1s", "acquire; work 5m");
            let case = case.set("client.margin", &format!("{margin}us"));
            let run = case.edits(&format!("at 1s clock client-a -{n}us")).run();
            let over = run.judgement.verdict.overlap_us;
            assert_eq!(over, n.saturating_sub(margin), "margin {margin} us, -{n} us");
        }
    }
}

#[test]
fn a_deadline_that_is_counted_from_the_receipt_is_late_by_the_time_that_the_answer_took() {
    for late in seconds(0..=20) {
        for (rule, counted_from) in [("send", 0), ("receipt", 2 * DELAY + late)] {
            let run = holder()
                .set("lease.deadline", rule)
                .set("request.timeout", "60s")
                .client("client-b", "1s", "acquire; work 5m")
                .edits(&format!("delay lock-service>client-a#1 by {late}us"))
                .run();
            // If the grant arrives after A's own deadline, A never believes in it.
            if rule == "send" && 2 * DELAY + late >= TTL {
                continue;
            }
            assert_eq!(ends(&run), (DELAY + TTL, counted_from + TTL), "{rule}, {late} us late");
            // B learns of its grant one link delay after A's lease expires.
            let both = (counted_from + TTL).saturating_sub(DELAY + TTL + DELAY);
            assert_eq!(run.judgement.verdict.overlap_us, both, "{rule}, {late} us late");
        }
    }
}

/// Whether the resource accepts a stale write from A in the clocks lesson with these edits.
fn late_in_the_lesson(lesson: &Lesson, variant: &str, edits: &[String]) -> bool {
    let found = lesson.variant(variant).expect("the lesson has it");
    let compiled = compile(&lesson.scenario_of(found), edits, &Registry::standard());
    let run = Run::of(compiled.expect("it compiles"));
    assert!(run.unused_edits.is_empty(), "{edits:?}");
    run.judgement.verdict.stale_accepted == 1
}

#[test]
fn in_the_lesson_about_clocks_each_lie_does_harm_from_the_millisecond_on_that_arithmetic_gives() {
    let lesson = released("08-clocks-lie");
    // A requests the lock at 0 s and reads at 0.1 s. The reply arrives at 0.2 s. A then works for 6
    // s in most runs and 12 s in some. It checks its clock against its deadline of 10 s. Its write
    // arrives 0.05 s later. Unless A releases, its lease lasts until 10.05 s. Then B gets the lock.
    let (term, delay, end) = (10_000, 50, 10_050);
    let (six, twelve) = (200 + 6_000, 200 + 12_000);
    let mono = "set lease.clock mono";
    let wall = "set client.clock wall";
    // Columns: variant, fault, settings, and the threshold of the fault's length in milliseconds.
    let cases: [(&str, &str, &[&str], u64); 5] = [
        // The jump makes the lease expire earlier. A's write is stale if it arrives after the
        // expiry.
        ("base", "at 3s clock lock-service +Nms", &[], end - (six + delay)),
        // A's clock was set back. A writes only if 12.2 s minus the jump is below 10 s.
        ("back", "at 4s clock client-a -Nms", &[mono, wall], twelve - term + 1),
        // A suspend or freeze lengthens the six seconds of work, unnoticed by A's clock. A's write
        // is stale if B gets the lock first.
        ("asleep", "at 4s suspend client-a for Nms", &[mono], end - (six + delay)),
        (
            "frozen",
            "at 4s freeze client-a for Nms",
            &[mono, "set client.clock boot"],
            end - (six + delay),
        ),
        ("frozen-wall", "at 4s freeze client-a for Nms", &[mono, wall], end - (six + delay)),
    ];
    for (variant, lie, settings, first) in cases {
        let late = |n: u64| {
            let mut edits = vec![lie.replace('N', &n.to_string())];
            edits.extend(settings.iter().map(ToString::to_string));
            late_in_the_lesson(&lesson, variant, &edits)
        };
        // At the threshold itself both events coincide, and creation order decides.
        let about = [first - 1, first + 1].map(late);
        assert_eq!(about, [false, true], "{variant}: from {first} ms on");
        for n in (500_u64..8_500).step_by(500).filter(|n| n.abs_diff(first) > 1) {
            assert_eq!(late(n), n > first, "{variant}: {n} ms");
        }
    }
    // The write is never stale if the clock in use ignores the jump or counts the suspend.
    for n in (500..8_500).step_by(500) {
        for (variant, edits) in [
            ("base", vec![format!("at 3s clock lock-service +{n}ms"), mono.into()]),
            ("back", vec![format!("at 4s clock client-a -{n}ms"), mono.into()]),
            (
                "asleep",
                vec![
                    format!("at 4s suspend client-a for {n}ms"),
                    mono.into(),
                    "set client.clock boot".into(),
                ],
            ),
        ] {
            assert!(!late_in_the_lesson(&lesson, variant, &edits), "{variant}: {edits:?}");
        }
    }
    // A slow clock shows 12.2 s times its rate. A writes only if that is below 10 s.
    for (num, den) in [(1, 2), (3, 4), (4, 5), (819, 1000), (820, 1000), (9, 10), (1, 1), (5, 4)] {
        let edits = [format!("at 0s rate client-a {num}/{den}"), mono.into()];
        let late = twelve * num < term * den;
        assert_eq!(late_in_the_lesson(&lesson, "drift", &edits), late, "{num}/{den}");
    }
}

#[test]
fn each_process_has_a_wall_a_monotonic_and_a_boot_clock_of_its_own() {
    let edits = "at 1s clock client-a +8s; at 2s rate client-a 1/2; at 4s suspend client-a for 2s; \
                 at 8s freeze client-a for 3s; at 12s clock client-a -1s";
    let run = Case::new(&[]).client("client-a", "0s", "work 30s").edits(edits).run();
    let shown = |at: u64| {
        let at = Micros::from_secs(at);
        let last = run.record.events.iter().rposition(|e| e.at <= at).expect("it has begun");
        let world = crate::support::world_when(&run, EventId(last as u32), at);
        let read = |p: u16, kind| world.clocks(ProcId(p)).get(kind).read(at).0 / 500_000;
        let kinds = [ClockKind::Wall, ClockKind::Mono, ClockKind::Boot];
        assert_eq!(kinds.map(|kind| read(1, kind)), [at.0 as i64 / 500_000; 3], "of the service");
        kinds.map(|kind| read(0, kind))
    };
    // In half seconds: wall, monotonic, boot.
    assert_eq!(shown(1), [18, 2, 2]);
    assert_eq!(shown(2), [20, 4, 4]);
    assert_eq!(shown(4), [22, 6, 6]);
    assert_eq!(shown(6), [24, 6, 8]);
    assert_eq!(shown(8), [26, 8, 10]);
    assert_eq!(shown(11), [26, 8, 10]);
    assert_eq!(shown(12), [25, 9, 11]);
    // The duration of `work` is CPU time and depends on no clock.
    assert_eq!(when(&run, "end", "client-a", 1), Micros::from_secs(35));
}

#[test]
fn stops_of_several_kinds_do_not_disturb_each_other() {
    let run = Case::new(&[])
        .client("client-a", "0s", "sleep 10s")
        .edits("at 1s suspend client-a for 4s; at 2s freeze client-a for 1s; at 4s pause client-a for 3s")
        .run();
    let own = run.record.events.iter().filter(|e| e.node == ProcId(0));
    let told: Vec<(u64, &str)> = own.map(|e| (e.at.0 / 1_000_000, event::kind(e))).collect();
    let all = [
        (0, "start"),
        (0, "sleep"),
        (1, "suspend"),
        (2, "freeze"),
        // Wall and boot time run again; the host still sleeps.
        (3, "wake"),
        (4, "pause"),
        // The monotonic clock runs again; the process is still paused.
        (5, "wake"),
        (7, "resume"),
        // The monotonic clock was stopped from 1 s to 5 s.
        (14, "end"),
    ];
    assert_eq!(told, all);
}
