//! Tests of the exhaustive search. It must find every schedule, and its counts must match the
//! individual runs.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use lockscope_core::judge::{Testimony, Verdict};
use lockscope_core::run::{EditNumber, NodeKind, Run, compile, event};
use lockscope_core::search::{CHECKS, ExhaustiveSearch, Schedule, SearchGoal};
use lockscope_core::sim::{Micros, What};
use lockscope_core::systems::Registry;

use crate::support::{Case, Draws, busy, race, seeds, transfer};

fn compiled(case: &Case, edits: &[String]) -> Run {
    Run::of(compile(&case.scenario, edits, &Registry::standard()).expect("it compiles"))
}

fn proof(case: &Case, aim: SearchGoal) -> ExhaustiveSearch {
    let compile = |edits: &[String]| compile(&case.scenario, edits, &Registry::standard());
    let mut proof = ExhaustiveSearch::new(&compile, &case.edits, aim).expect("the case compiles");
    proof.finish();
    proof
}

/// The event order at each node, plus the global order of the events that the judge uses. This
/// reads the record and shares no code with the search.
fn order(run: &Run) -> u64 {
    // The judge has the lane after the last node.
    let mut lanes = vec![DefaultHasher::new(); run.names().nodes.len() + 1];
    let judge = lanes.len() - 1;
    for event in &run.record.events {
        let address =
            event.message().map(|m| run.record.message(m)).map(|m| (m.from, m.to, m.number));
        let what = (event::kind(event), address);
        let section = matches!(
            event.note(),
            Some(
                Testimony::Grant { .. }
                    | Testimony::Free(..)
                    | Testimony::Believe(..)
                    | Testimony::Doubt(..)
                    | Testimony::Begin(..)
                    | Testimony::Job { .. }
                    | Testimony::Close(..)
                    | Testimony::Write(..)
                    | Testimony::Accept(..)
                    | Testimony::Reject(..)
                    | Testimony::Void(..)
                    | Testimony::Learn(..)
            )
        );
        if section || matches!(event.what, What::Lose(_)) {
            (event.node, what).hash(&mut lanes[judge]);
        }
        what.hash(&mut lanes[usize::from(event.node.0)]);
    }
    let mut all = DefaultHasher::new();
    lanes.iter().for_each(|lane| all.write_u64(lane.finish()));
    all.finish()
}

/// Every instruction that the unpaused run executes, as client, keyword and ordinal.
fn instructions(case: &Case, edits: &[String]) -> BTreeSet<(String, String, u32)> {
    let words = ["acquire", "renew", "release", "check", "read", "write", "begin", "abort", "job"];
    let plain = compiled(case, edits);
    let clients = plain.names().nodes.iter().filter(|n| n.kind == NodeKind::Client);
    let mut found = BTreeSet::new();
    for client in clients {
        let lines = plain.names().programs[plain.names().find(&client.id).unwrap().0 as usize][0]
            .join("\n");
        for word in words.into_iter().chain(["work", "sleep"]).filter(|w| lines.contains(w)) {
            for number in 1.. {
                let pause = format!("pause {} before {word}#{number} for 1us", client.id);
                let edits = [edits, &[pause]].concat();
                if compiled(case, &edits).unused_edits.contains(&(edits.len() - 1)) {
                    break;
                }
                found.insert((client.id.clone(), word.to_string(), number));
            }
        }
    }
    found
}

/// Finds all schedules by trying every pause length on a grid. Returns their number and, per check,
/// the harmful ones in total and by kind of harm.
fn brute_force(
    case: &Case,
    edits: &[String],
    grid: u64,
    longest: u64,
) -> (usize, Vec<(usize, [usize; 7])>) {
    let (mut count, mut rows) = (0, vec![(0, [0; 7]); CHECKS.len()]);
    for (client, word, number) in instructions(case, edits) {
        let mut classes: BTreeMap<Vec<u64>, Vec<[bool; 7]>> = BTreeMap::new();
        for order_on_resume in ["program-first", "timers-first"] {
            let mut worlds = CHECKS.map(|check| {
                let more = [
                    format!("set resume.order {order_on_resume}"),
                    format!("set resource.check {check}"),
                    format!("pause {client} before {word}#{number} for 1s"),
                ];
                compiled(case, &[edits, &more].concat()).compiled
            });
            for length in (1..=longest / grid).map(|n| Micros::from_millis(n * grid)) {
                let runs = worlds.each_mut().map(|world| {
                    let pause = (edits.len() + 2, EditNumber::Length, length);
                    world.retime(case.scenario.seed, [pause].into_iter());
                    Run::of(world.clone())
                });
                let harm = runs.iter().map(|r| harm(&r.judgement.verdict)).collect();
                let known = classes.insert(runs.iter().map(order).collect(), Clone::clone(&harm));
                assert!(known.is_none_or(|known| known == harm), "one order, two verdicts");
            }
        }
        count += classes.len();
        for harms in classes.values() {
            for (row, harm) in rows.iter_mut().zip(harms) {
                row.0 += usize::from(harm.contains(&true));
                row.1.iter_mut().zip(harm).for_each(|(n, h)| *n += usize::from(*h));
            }
        }
    }
    (count, rows)
}

fn harm(verdict: &Verdict) -> [bool; 7] {
    [
        verdict.corruption > 0,
        verdict.lost_updates > 0,
        verdict.torn_sections > 0,
        verdict.invariant_broken.is_some_and(|n| n > 0),
        verdict.duplicate_work.is_some_and(|n| n > 0),
        verdict.lost_commits > 0,
        verdict.final_broken.is_some_and(|n| n > 0),
    ]
}

/// A client whose heartbeat pauses with it, so its timers are overdue on resume.
fn heartbeat() -> Case {
    let program =
        "acquire; read x; work 500ms; check; if lost goto out; write x = x + 1; release; out:";
    Case::new(&[("x", 0)])
        .invariant("x == done")
        .until("20s")
        .set("lease.ttl", "2s")
        .client("client-a", "0s", program)
        .task("client-a", "heartbeat", "loop; sleep 700ms; renew; end")
        .client("client-b", "300ms", "acquire; read x; write x = x + 1; release")
}

#[test]
#[ignore = "long"]
fn the_counts_equal_those_of_trying_every_length() {
    for (name, case, grid, longest) in [
        ("race", race(), 25, 16_000),
        ("transfer", transfer(), 25, 12_000),
        ("heartbeat", heartbeat(), 25, 6_000),
    ] {
        let proof = proof(&case, SearchGoal::Harm);
        let plain: Vec<String> = Vec::new();
        let (count, rows) = brute_force(&case, &plain, grid, longest);
        let places = instructions(&case, &plain);
        assert_eq!(proof.places.len(), places.len(), "{name}");
        // The search tries pauses of both clients.
        let clients: BTreeSet<&str> = places.iter().map(|p| p.0.as_str()).collect();
        assert_eq!(clients, BTreeSet::from(["client-a", "client-b"]), "{name}");
        let found: Vec<_> = proof.rows.iter().map(|r| (r.harmful, r.kinds)).collect();
        assert_eq!((proof.schedules.len(), found), (count, rows), "{name}");
        println!("{name}: {count} {:?}", proof.rows.iter().map(|r| r.harmful).collect::<Vec<_>>());
    }
}

#[test]
fn every_schedule_replays_from_its_edits_to_what_was_counted() {
    for case in [race(), transfer(), heartbeat()] {
        let proof = proof(&case, SearchGoal::Harm);
        for (index, row) in proof.rows.iter().enumerate() {
            let mut kinds = [0; 7];
            let mut harmful = 0;
            for schedule in 0..proof.schedules.len() {
                let run = compiled(&case, &proof.edits(schedule, index));
                assert!(run.unused_edits.is_empty(), "{:?}", proof.edits(schedule, index));
                assert_eq!(run.compiled.settings.choice("resource.check"), row.check);
                let harm = harm(&run.judgement.verdict);
                harmful += usize::from(harm.contains(&true));
                kinds.iter_mut().zip(harm).for_each(|(n, h)| *n += usize::from(h));
                if row.first == Some(schedule) {
                    assert!(harm.contains(&true));
                }
            }
            assert_eq!((harmful, kinds), (row.harmful, row.kinds), "{}", row.check);
        }
    }
}

#[test]
#[ignore = "long"]
fn no_length_leads_to_an_order_that_was_not_tried() {
    for seed in seeds(3) {
        let mut draws = Draws::new(seed);
        let mut case = busy(&mut draws).until("9s");
        case.scenario.clients.remove("client-c");
        let mut known: BTreeMap<usize, BTreeSet<Vec<u64>>> = BTreeMap::new();
        let proof = proof(&case, SearchGoal::Harm);
        let longest = |place: usize| {
            let here = proof.schedules.iter().filter(|s| s.place == place);
            here.map(|s| s.span.1.0).max().unwrap_or(1)
        };
        let cut = std::cell::Cell::new(false);
        let runs = |edits: &dyn Fn(usize) -> Vec<String>| -> Vec<u64> {
            cut.set(false);
            let one = |row| {
                let run = compiled(&case, &edits(row));
                cut.set(cut.get() | (run.end == run.compiled.plan.until));
                order(&run)
            };
            (0..proof.rows.len()).map(one).collect()
        };
        for (index, schedule) in proof.schedules.iter().enumerate() {
            known.entry(schedule.place).or_default().insert(runs(&|row| proof.edits(index, row)));
        }
        let mut whole = 0;
        for _ in 0..200 {
            let index = draws.up_to(proof.schedules.len() as u64 - 1) as usize;
            let place = proof.schedules[index].place;
            // Longer pauses produce no new order, but the run's time limit may truncate them.
            let length = 1 + draws.up_to(longest(place) - 1);
            let orders = runs(&|row| {
                let mut edits = proof.edits(index, row);
                let pause = edits.pop().expect("the pause is last");
                let (before, _) = pause.rsplit_once(' ').expect("its length is last");
                edits.push(format!("{before} {length}us"));
                edits
            });
            let hint = format!("{:?} {length}us", proof.edits(index, 0));
            assert!(cut.get() || known[&place].contains(&orders), "{hint}");
            whole += u32::from(!cut.get());
        }
        println!("seed {seed}: {whole} of 200 lengths lead to whole runs");
    }
}

#[test]
fn a_token_does_not_keep_a_transfer_in_one_piece() {
    // The resource accepts A's first write and rejects the late second one. Half the transfer is
    // applied.
    let proof = proof(&transfer(), SearchGoal::Harm);
    let by = |check: &str| proof.rows.iter().position(|r| r.check == check).expect("it is there");
    let (none, token) = (&proof.rows[by("none")], &proof.rows[by("token")]);
    assert!(none.harmful > token.harmful && token.harmful > 0);
    assert_eq!(none.kinds[2], 0, "without a check nothing is refused, so that nothing is torn");
    // The sections are serialisable and no update is lost, but the sum is still wrong.
    let torn = |schedule: &usize| {
        let run = compiled(&transfer(), &proof.edits(*schedule, by("token")));
        let verdict = run.judgement.verdict;
        (verdict.stale_rejected > 0 && verdict.torn_sections == 1)
            && verdict.invariant_broken == Some(1)
            && (verdict.corruption, verdict.lost_updates) == (0, 0)
    };
    assert!((0..proof.schedules.len()).filter(torn).count() > 2);
}

#[test]
fn harm_that_is_done_without_a_pause_is_not_blamed_on_one() {
    // Neither client locks, and both read before either writes. Only the version check detects the
    // outdated read.
    let work = "begin; read x; work 3s; write x = x + 1";
    let unlocked = Case::new(&[("x", 6)])
        .invariant("x == 6 + done")
        .client("client-a", "0s", work)
        .client("client-b", "300ms", work);
    let found = proof(&unlocked, SearchGoal::Harm);
    let plain = |check: &str| {
        let row = found.rows.iter().position(|row| row.check == check).expect("it is there");
        let harm = found.rows[row].plain.expect("it is judged").harm;
        let run = compiled(&unlocked, &found.plain_edits(row));
        assert_eq!(harm, self::harm(&run.judgement.verdict), "{check}");
        harm.contains(&true)
    };
    assert!(plain("none") && !plain("version"));
    let said = lockscope_narrate::without_pause(&found).expect("it is judged");
    assert!(said.contains("without a pause if the resource's check is “none”"), "{said}");
    let said = lockscope_narrate::without_pause(&proof(&race(), SearchGoal::Harm));
    assert_eq!(said.as_deref(), Some("The run does no harm if no client is paused."));
}

#[test]
fn pauses_of_the_variant_are_left_out_and_its_own_check_has_a_row() {
    let case = race().edits("set resource.check token-once; at 2s cut client-b resource for 1s");
    let proof = proof(&case, SearchGoal::Overlap);
    assert_eq!((proof.left_out, proof.rows.len()), (1, CHECKS.len() + 1));
    assert_eq!(proof.rows[proof.own].check, "token-once");
    let met = proof.rows[proof.own].first_met.expect("two clients can believe at once");
    let edits = proof.edits(met, proof.own);
    assert_eq!(edits[..2], ["at 2s cut client-b resource for 1s", "set resource.check token-once"]);
    assert_eq!(edits.len(), 3);
    assert!(compiled(&case, &edits).judgement.verdict.overlap_us > 0);
}

#[test]
fn searches_that_share_the_work_find_the_same() {
    let case = heartbeat();
    let compile = |edits: &[String]| compile(&case.scenario, edits, &Registry::standard());
    for most in [lockscope_core::search::MOST_WORK, 30_000] {
        let [mut alone, mut shared, mut others @ ..] = [(); 4].map(|()| {
            let mut search =
                ExhaustiveSearch::new(&compile, &[], SearchGoal::Harm).expect("it compiles");
            search.most = most;
            search
        });
        alone.finish();
        shared.judge_baselines();
        while !shared.counted() {
            let place = shared.counted_places();
            shared.add_place(others[place % 2].scan_place(place));
        }
        while !shared.is_done() {
            shared.add_tried(others[shared.tried % 2].try_schedule(shared.schedules[shared.tried]));
        }
        assert_eq!(alone.is_exhaustive(), most > 30_000);
        assert_eq!(
            (shared.rows, shared.schedules, shared.runs),
            (alone.rows, alone.schedules, alone.runs)
        );
    }
}

#[test]
fn a_search_has_a_bound_and_says_what_it_left_out() {
    let case = race();
    let compile = |edits: &[String]| compile(&case.scenario, edits, &Registry::standard());
    let bounded = |most: u32| {
        let mut proof = ExhaustiveSearch::new(&compile, &case.edits, SearchGoal::Harm)
            .expect("the case compiles");
        proof.most = most;
        proof.finish();
        proof
    };
    let whole = bounded(lockscope_core::search::MOST_WORK);
    let said = |proof: &ExhaustiveSearch| lockscope_narrate::bounds(proof).join(" ");
    assert!(whole.is_exhaustive() && !said(&whole).contains("partial"), "{}", said(&whole));
    for most in [u32::try_from(whole.work).expect("it is small") / 2, 4_000] {
        let part = bounded(most);
        assert!(part.is_done() && part.places == whole.places && part.sampled_places > 0);
        assert!(said(&part).starts_with("This answer is partial"), "{}", said(&part));
        // The first instructions have the full search's schedules, and each later one has two.
        let exact = whole.places.len() - part.sampled_places;
        let (scanned, sampled): (Vec<&Schedule>, Vec<_>) =
            part.schedules.iter().partition(|s| s.place < exact);
        assert!(scanned.into_iter().eq(whole.schedules.iter().filter(|s| s.place < exact)));
        assert_eq!(sampled.len() + part.untried_schedules, 2 * part.sampled_places);
        let harmful = part.rows[0].first.expect("twice the TTL does harm");
        assert!(compiled(&case, &part.edits(harmful, 0)).judgement.verdict.harmed());
    }
    let least = bounded(10);
    assert!(least.untried_schedules > 0 && said(&least).contains("because it stops after"));
}

#[test]
#[ignore = "long"]
fn where_servers_only_keep_one_another_company_one_round_stands_for_all() {
    // Three servers exchange messages throughout the run. An edit that names a message by number
    // disables the periodicity shortcut. The named message is never sent.
    let work = "acquire; read x; work 300ms; write x = x + 1; release";
    let case = Case::new(&[("x", 0)]).client("client-a", "0s", work).system("zookeeper");
    let case = case
        .client("client-b", "200ms", work)
        .set("session.timeout", "4s")
        .set("lock.disconnected", "wait")
        // In this version the client expires its session itself. No event shows that deadline.
        .set("zookeeper.version", "zookeeper-3.9.3")
        .set("link.delay", "10ms")
        .until("28s");
    let whole = "drop client-a>resource#9999";
    let short = proof(&case, SearchGoal::Harm);
    let case = case.edits(whole);
    let long = proof(&case, SearchGoal::Harm);
    assert!(short.period == Some(Micros::from_secs(1)) && long.period.is_none());
    assert!(short.is_exhaustive() && long.is_exhaustive() && short.places == long.places);
    assert!(10 * short.work < 9 * long.work, "{} {}", short.work, long.work);
    let mut harmful = 0;
    for (a, b) in short.rows.iter().zip(&long.rows) {
        assert_eq!(a.kinds.map(|n| n > 0), b.kinds.map(|n| n > 0), "{}", a.check);
        let first = |proof: &ExhaustiveSearch, row: &lockscope_core::search::CheckResult| {
            row.first.map(|first| (proof.schedules[first].place, proof.schedules[first].length))
        };
        assert_eq!(first(&short, a), first(&long, b), "{}", a.check);
        harmful += a.harmful;
    }
    assert!(harmful > 0, "it is to be seen in something");
    // Both searches find the same verdicts for every instruction.
    let outcomes = |proof: &ExhaustiveSearch, scenario: &lockscope_core::run::Scenario| {
        let mut found: BTreeSet<(usize, bool, String)> = BTreeSet::new();
        for (index, schedule) in proof.schedules.iter().enumerate() {
            let edits = proof.edits(index, 0);
            let run =
                Run::of(compile(scenario, &edits, &Registry::standard()).expect("it compiles"));
            let mut verdict = run.judgement.verdict;
            // Ignore durations, which grow with the pause.
            (verdict.overlap_us, verdict.orphan_us) = (0, 0);
            found.insert((schedule.place, schedule.turned, format!("{verdict:?}")));
        }
        found
    };
    assert_eq!(outcomes(&short, &case.scenario), outcomes(&long, &case.scenario));
}
