//! Tests of the validity time that each Redlock library computes. A reference model here uses the
//! same replies, independently of the simulated client.

use lockscope_core::judge::{Interval, IntervalKind, Testimony, Token};
use lockscope_core::run::Run;
use lockscope_core::sim::{MessageInfo, Micros, ProcId};
use lockscope_core::systems::redis::PROFILES;
use lockscope_core::systems::{Body, Fact, Registry};

use crate::support::{Case, Draws, counters, replaying, seeds};

const CASES: u64 = 150;
const REDISSON: &str = "redisson";

/// A library's behaviour according to its source code.
struct Row {
    word: &'static str,
    /// Whether the library contacts the masters sequentially.
    in_turn: bool,
    /// Whether the library decides as soon as a majority has agreed.
    at_majority: bool,
    /// The clock drift allowance in microseconds, for a TTL in milliseconds.
    drift: fn(u64) -> u64,
    /// How much of the TTL must remain.
    left: Left,
    /// The timeout per master, in milliseconds.
    patience: u64,
    /// Whether a missing reply raises an error, even if a majority agreed in time.
    raises: bool,
    /// Whether elapsed time counts from the first attempt instead of the successful one.
    from_first: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Left {
    Some,
    NothingIsEnough,
    Whatever,
}

/// `(ttl * 0.01).to_i + 2`: whole milliseconds, rounded down.
fn down(ttl: u64) -> u64 {
    (ttl / 100 + 2) * 1_000
}

/// `Math.round(0.01 * ttl) + 2`.
fn nearest(ttl: u64) -> u64 {
    ((ttl + 50) / 100 + 2) * 1_000
}

/// 1 % of the TTL plus 2 ms, without rounding to milliseconds.
fn exact(ttl: u64) -> u64 {
    ttl * 10 + 2_000
}

const fn row(word: &'static str, drift: fn(u64) -> u64) -> Row {
    let (in_turn, at_majority, raises, from_first) = (false, false, false, false);
    Row { word, in_turn, at_majority, drift, left: Left::Some, patience: 500, raises, from_first }
}

/// All libraries except Redisson, which sets the TTLs after the last master has replied.
fn table() -> [Row; 8] {
    [
        row("by-the-book", down),
        Row { in_turn: true, patience: 5_000, ..row("redlock-rb", down) },
        Row {
            in_turn: true,
            patience: 200,
            left: Left::NothingIsEnough,
            ..row("redlock-rb-2023", down)
        },
        Row { in_turn: true, patience: 60_000, raises: true, ..row("redlock-py", down) },
        Row { patience: 400, ..row("redsync", |ttl| ttl * 10) },
        Row {
            at_majority: true,
            patience: 60_000,
            left: Left::Whatever,
            from_first: true,
            ..row("node-redlock", nearest)
        },
        Row { at_majority: true, patience: 60_000, ..row("pottery", exact) },
        Row { patience: 5_000, ..row("redlock-net", exact) },
    ]
}

/// One attempt as seen on the network: the request to each master and its reply.
struct Try<'r> {
    token: Option<Token>,
    sent: Vec<(Micros, Option<(Micros, bool)>)>,
    run: &'r Run,
}

fn tries(run: &Run) -> Vec<Try<'_>> {
    let of = |id| run.record.event(id).at;
    let set = |m: &&MessageInfo<Body>| m.body.name.starts_with("SET") && m.from == ProcId(0);
    let sets: Vec<&MessageInfo<Body>> = run.record.messages.iter().filter(set).collect();
    let mut tries: Vec<Try<'_>> = Vec::new();
    for set in &sets {
        let answer = run
            .record
            .messages
            .iter()
            .find(|m| (m.from, m.to, m.body.request) == (set.to, set.from, set.body.request));
        let answer = answer.and_then(|m| Some((of(m.delivered?), m.body.name == "OK")));
        // Each attempt starts with the first master.
        if set.to == ProcId(1) {
            tries.push(Try { token: set.body.token, sent: Vec::new(), run });
        }
        let current = tries.last_mut().expect("a try begins with the first master");
        current.sent.push((of(set.sent), answer));
    }
    tries
}

impl Try<'_> {
    /// Returns the client's decision time, the yes votes by then, and whether any master timed out.
    fn counted(&self, row: &Row, masters: usize) -> Option<(Micros, usize, bool)> {
        let patience = Micros::from_millis(row.patience);
        let heard = |(sent, answer): &(Micros, Option<(Micros, bool)>)| {
            let limit = sent.plus(patience);
            match answer {
                Some((at, yes)) if *at < limit => (*at, Some(*yes)),
                _ => (limit, None),
            }
        };
        let mut answers: Vec<(Micros, Option<bool>)> = self.sent.iter().map(heard).collect();
        if answers.len() < masters {
            return None;
        }
        for (place, sent) in self.sent.iter().enumerate().skip(1) {
            let due = if row.in_turn { answers[place - 1].0 } else { self.sent[0].0 };
            assert_eq!(sent.0, due, "{} asks its masters at other times", row.word);
        }
        answers.sort();
        let majority = masters / 2 + 1;
        let yes = |of: &[(Micros, Option<bool>)]| of.iter().filter(|a| a.1 == Some(true)).count();
        let early = (1..=masters).find(|n| row.at_majority && yes(&answers[..*n]) >= majority);
        let last = early.unwrap_or(masters);
        let (at, _) = answers[last - 1];
        (at <= self.run.end).then(|| {
            let silent = answers[..last].iter().any(|a| a.1.is_none());
            (at, yes(&answers[..last]), silent)
        })
    }
}

/// The deadline that the client reports at the start of its belief.
fn deadline(run: &Run, belief: &Interval) -> Option<Micros> {
    run.world_at(belief.began).facts(ProcId(0)).into_iter().find_map(|fact| match fact {
        Fact::Ring { until, .. } => until,
        _ => None,
    })
}

fn case(row: &Row, seed: u64) -> (Case, u64, usize) {
    let mut draws = Draws::new(seed);
    let masters = draws.pick(&[3, 4, 5, 7]);
    // Mix long TTLs with short ones that mostly elapse before the votes are counted.
    let ttl = draws.pick(&[150, 700, 3_000, 30_000]) + draws.up_to(700);
    let program = "acquire within 20s; sleep 1us";
    let mut case = counters("redlock", program, "0s")
        .set("redlock.profile", row.word)
        .set("redlock.masters", &masters.to_string())
        .set("lock.ttl", &format!("{ttl}ms"))
        .set("link.delay", &format!("{}us", 3_000 + draws.up_to(60_000)))
        .set("link.jitter", &format!("{}us", draws.up_to(most(seed))))
        .until("30s")
        .seed(seed);
    case.scenario.clients.remove("client-b");
    if draws.up_to(2) == 0 {
        let dead = draws.pick(&["redis-a", "redis-b", "redis-c"]);
        case = case.edits(&format!("at 0s power-off {dead}"));
    }
    (case, ttl, masters)
}

fn most(seed: u64) -> u64 {
    [1, 20_000, 400_000][(seed % 3) as usize]
}

#[test]
fn each_library_believes_for_as_long_as_its_own_source_says_and_not_at_all_where_that_is_nothing() {
    let table = table();
    let others = PROFILES.iter().map(|p| p.word).filter(|word| *word != REDISSON);
    assert_eq!(table.each_ref().map(|row| row.word)[..], others.collect::<Vec<_>>()[..]);
    for row in &table {
        let (mut held, mut failed) = (0, 0);
        for seed in seeds(CASES) {
            let (case, ttl, masters) = case(row, seed);
            let run = case.run();
            let beliefs: Vec<&Interval> =
                run.judgement.intervals.iter().filter(|i| i.kind == IntervalKind::Belief).collect();
            let tries = tries(&run);
            for tried in &tries {
                let Some((at, yes, silent)) = tried.counted(row, masters) else { continue };
                let began = if row.from_first { &tries[0] } else { tried }.sent[0].0;
                let elapsed = at.since(began).0;
                let left = (ttl * 1_000) as i64 - elapsed as i64 - (row.drift)(ttl) as i64;
                let enough = match row.left {
                    Left::Some => left > 0,
                    Left::NothingIsEnough => left >= 0,
                    Left::Whatever => true,
                };
                let good = yes > masters / 2 && enough && !(row.raises && silent);
                let belief = beliefs.iter().find(|b| b.from == at && b.token == tried.token);
                let place = format!("{}, ttl {ttl} ms, {left} us left of {elapsed}", row.word);
                assert_eq!(belief.is_some(), good, "{place}");
                if let Some(belief) = belief {
                    held += 1;
                    // A deadline in the past is clamped to the current time.
                    let until = deadline(&run, belief).expect("it counts its own deadline");
                    assert_eq!(until.0 as i64, at.0 as i64 + left.max(0), "{place}");
                } else {
                    failed += 1;
                }
            }
        }
        if !replaying() {
            let fails = failed > 10 || row.left == Left::Whatever;
            assert!(held > 30 && fails, "{}: {held} held, {failed} failed", row.word);
        }
    }
}

#[test]
fn redisson_asks_for_a_limited_time_and_its_keys_live_from_the_last_answer_on() {
    let row = Row { in_turn: true, patience: 3_000, ..row(REDISSON, |_| 0) };
    let (mut held, mut late) = (0, 0);
    for seed in seeds(CASES) {
        let (case, ttl, masters) = case(&row, seed);
        let run = case.run();
        let may_ask = Micros::from_millis(ttl.min(1_500 * masters as u64));
        let beliefs = || run.judgement.intervals.iter().filter(|i| i.kind == IntervalKind::Belief);
        let tries = tries(&run);
        for (index, tried) in tries.iter().enumerate() {
            let Some((at, yes, _)) = tried.counted(&row, masters) else { continue };
            let next = tries.get(index + 1).map_or(run.end, |next| next.sent[0].0);
            let in_time = at.since(tried.sent[0].0) < may_ask;
            let belief = beliefs().find(|belief| at <= belief.from && belief.from < next);
            assert_eq!(belief.is_some(), in_time && yes > masters / 2, "seed {seed}");
            late += u32::from(!in_time);
            if let Some(belief) = belief {
                held += 1;
                let until = deadline(&run, belief).expect("it counts its own deadline");
                let end = at.plus(Micros::from_millis(ttl));
                assert_eq!(until, end.max(belief.from), "seed {seed}");
            }
        }
    }
    assert!(replaying() || held > 30 && late > 10, "{held} held, {late} late");
}

#[test]
fn node_redlock_counts_from_its_first_try() {
    // A holds the lock at first. B's validity of 2 s minus 22 ms still counts from 500 ms.
    let run = counters("redlock", "acquire; work 1400ms; release", "500ms")
        .set("redlock.profile", "node-redlock")
        .set("lock.ttl", "2s")
        .client("client-b", "500ms", "acquire; sleep 1us")
        .run();
    let beliefs = run.judgement.intervals.iter().filter(|i| i.kind == IntervalKind::Belief);
    let belief = beliefs.max_by_key(|belief| belief.from).expect("it holds the lock");
    assert!(belief.client == ProcId(1) && belief.from > Micros::from_millis(1_500), "{belief:?}");
    let left = belief.from.0.abs_diff(2_478_000);
    let counted = run.record.events.iter().rev().find_map(|event| match event.note() {
        Some(Testimony::Count(_, _, ballot, _, left)) if ballot.carried() => *left,
        _ => None,
    });
    assert_eq!(counted, Some(Micros(left)));
}

#[test]
fn every_preset_of_every_system_can_lock_with_the_default_settings() {
    for system in Registry::standard().iter() {
        for preset in system.presets() {
            let mut case = counters(system.name(), "acquire; release", "0s");
            case.scenario.settings = [(preset.key.to_string(), preset.word.to_string())].into();
            case.scenario.clients.remove("client-b");
            let v = case.verdict();
            assert_eq!((v.grants, v.stalled), (1, 0), "{}", preset.word);
        }
    }
}

#[test]
fn ten_seconds_of_which_three_tenths_are_gone_leave_9_598_ms() {
    let mut case = counters("redlock", "acquire; sleep 1us", "0s").set("link.delay", "150ms");
    case.scenario.clients.remove("client-b");
    let run = case.run();
    let belief = run.judgement.intervals.iter().find(|i| i.kind == IntervalKind::Belief);
    let belief = belief.expect("it holds the lock");
    assert_eq!(belief.from, Micros::from_millis(300));
    assert_eq!(deadline(&run, belief), Some(Micros::from_millis(300 + 9_598)));
}

#[test]
fn where_nothing_at_all_is_left_one_library_takes_the_lock_and_the_others_do_not() {
    // Three sequential round trips take 240 ms. The TTL of 244 ms minus the drift allowance (2 ms +
    // 2 ms) is also 240 ms.
    let takes = |profile: &str| {
        let mut case = counters("redlock", "acquire within 230ms; sleep 1us", "0s")
            .set("redlock.profile", profile)
            .set("redlock.masters", "3")
            .set("redlock.order", "sequential")
            .set("redlock.decide", "all")
            .set("link.delay", "40ms")
            .set("lock.ttl", "244ms");
        case.scenario.clients.remove("client-b");
        let run = case.run();
        run.judgement.intervals.iter().any(|i| i.kind == IntervalKind::Belief)
    };
    let all: Vec<&str> = PROFILES.iter().map(|p| p.word).filter(|word| takes(word)).collect();
    // redsync allows 2 ms less drift. node-redlock does not check the remainder. Redisson counts
    // from the last reply.
    assert_eq!(all, ["redlock-rb-2023", "redsync", "node-redlock", REDISSON]);
}
