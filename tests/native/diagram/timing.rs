//! Compares the drawn timing diagram with a naive replay of the run's events, and its outcome with
//! the verdict. The runs have random programs and faults, on every lock service.

use std::collections::{BTreeMap, BTreeSet};

use lockscope_core::judge::{BeliefEnd, CellId, Grant, LockId, Testimony, TruthEnd};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId, What};
use lockscope_core::systems::Registry;
use lockscope_diagram::Element;
use lockscope_diagram::timing::{self, LabelSet, Options, Outcome, OutcomeKind, TimeAxis};
use lockscope_narrate::{headline, pictured_value, short_name};

use crate::run::random_scripts::script;
use crate::support::{Draws, lessons, race, seeds, storage_checks_reads, usual_or_full};

/// A position on the axis, in thousandths. Rounding may move an edge by this much.
const ROUNDING: u64 = 3;

/// `script` covers eight systems in turn, and has no queues. Every ninth run is therefore Kafka's.
fn random_run(seed: u64) -> Run {
    if seed % 9 < 8 {
        return script(seed - seed / 9).run();
    }
    let lesson = lessons().into_iter().find(|lesson| lesson.scenario.system == "kafka").unwrap();
    let mut draws = Draws::new(seed);
    let clients = Vec::from_iter(lesson.scenario.clients.keys());
    let edits = Vec::from_iter((0..3).map(|_| {
        let (at, client) = (draws.up_to(9_000), draws.pick(&clients));
        match draws.up_to(2) {
            0 => format!("at {at}ms kill {client}"),
            _ => format!("at {at}ms pause {client} for {}s", 1 + draws.up_to(20)),
        }
    }));
    Run::of(lesson.compile("base", &edits).unwrap())
}

/// How things stand at one time, according to the events alone.
#[derive(Default)]
struct Replay {
    holders: BTreeMap<Grant, (LockId, ProcId)>,
    deadlines: BTreeMap<Grant, Option<Micros>>,
    ended: BTreeSet<Grant>,
    beliefs: BTreeMap<(ProcId, LockId), Grant>,
    /// The owner and expiry of each server's key.
    keys: BTreeMap<(ProcId, LockId), (ProcId, Option<Micros>)>,
    paused: BTreeSet<ProcId>,
    down: BTreeSet<ProcId>,
    values: Vec<i64>,
}

impl Replay {
    fn at(run: &Run, now: Micros) -> Replay {
        let mut replay = Replay { values: run.compiled.setup.cells.clone(), ..Replay::default() };
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            // A service may report an expiry long after it has happened.
            let at = match event.note() {
                Some(Testimony::Free(_, TruthEnd::Expired(at))) => *at,
                _ => event.at,
            };
            if at <= now {
                replay.expire(at.since(Micros(1)));
                replay.apply(id, event.node, &event.what, event.note());
            }
        }
        replay.expire(now);
        replay.keys.retain(|_, (_, until)| until.is_none_or(|until| now < until));
        replay
    }

    /// A lock also runs out while its service is down, and cannot report that.
    fn expire(&mut self, now: Micros) {
        for (grant, deadline) in &self.deadlines {
            if deadline.is_some_and(|deadline| deadline <= now)
                && self.holders.remove(grant).is_some()
            {
                self.ended.insert(*grant);
            }
        }
    }

    fn apply(
        &mut self,
        id: EventId,
        node: ProcId,
        what: &What<Testimony>,
        note: Option<&Testimony>,
    ) {
        match what {
            What::Halt(..) => _ = self.paused.insert(node),
            What::Resume => _ = self.paused.remove(&node),
            What::Crash(_) => _ = (self.paused.remove(&node), self.down.insert(node)),
            What::Restart => _ = self.down.remove(&node),
            _ => {}
        }
        match note.cloned() {
            Some(Testimony::Grant { lock, client, expires, .. }) => {
                self.holders.insert(Grant(id), (lock, client));
                self.deadlines.insert(Grant(id), expires);
            }
            Some(Testimony::Extend(grant, _, expires, _) | Testimony::Expires(grant, expires)) => {
                self.deadlines.insert(grant, expires);
            }
            Some(Testimony::Free(grant, _)) => {
                self.holders.remove(&grant);
                self.ended.insert(grant);
            }
            Some(Testimony::Believe(lock, grant, _)) => {
                _ = self.beliefs.insert((node, lock), grant)
            }
            Some(Testimony::Doubt(lock, why)) if why != BeliefEnd::Ignored => {
                self.beliefs.remove(&(node, lock));
            }
            Some(Testimony::Keep { lock, of: Some((owner, _)), until, .. }) => {
                self.keys.insert((node, lock), (owner, until));
            }
            Some(Testimony::Keep { lock, of: None, .. }) => _ = self.keys.remove(&(node, lock)),
            Some(Testimony::Moves(lock, until)) => {
                self.keys.entry((node, lock)).and_modify(|key| key.1 = until);
            }
            Some(Testimony::Accept(op, write, ..)) => {
                if let Some(value) = self.values.get_mut(usize::from(op.cell.0)) {
                    *value = write.value;
                }
            }
            _ => {}
        }
    }
}

/// The times at which a bar may begin or end.
fn times_of_change(run: &Run) -> Vec<Micros> {
    let times = run.record.events.iter().flat_map(|event| match (&event.what, event.note()) {
        (_, Some(Testimony::Free(_, TruthEnd::Expired(at)))) => vec![*at],
        (
            _,
            Some(
                Testimony::Keep { until, .. }
                | Testimony::Moves(_, until)
                | Testimony::Grant { expires: until, .. }
                | Testimony::Extend(_, _, until, _)
                | Testimony::Expires(_, until),
            ),
        ) => until.iter().copied().chain([event.at]).collect(),
        (What::Deliver(_), _) | (What::Send(..), None) => Vec::new(),
        _ => vec![event.at],
    });
    times.collect()
}

/// A rectangle of the diagram, as a reader sees it.
struct Rectangle {
    class: String,
    owner: Option<ProcId>,
    across: std::ops::Range<u64>,
    down: std::ops::Range<i32>,
}

/// A text of the diagram, with its position on the axis and the height of its middle.
struct Text {
    words: String,
    x: Option<u64>,
    y: i32,
}

#[derive(Default)]
struct Seen {
    /// The client that each class of a colour stands for.
    owners_of_hues: BTreeMap<String, ProcId>,
    rectangles: Vec<Rectangle>,
    texts: Vec<Text>,
}

impl Seen {
    fn read(&mut self, element: &Element, mut owner: Option<ProcId>, mut x: Option<u64>) {
        let get = |name| element.attributes.iter().find(|one| one.0 == name).map(|one| &one.1);
        let permille =
            |name| Some((get(name)?.strip_suffix('%')?.parse::<f64>().ok()? * 10.0).round() as u64);
        let pixels = |name| get(name).unwrap().parse::<i32>().unwrap();
        let class = get("class").cloned().unwrap_or_default();
        owner = self.owners_of_hues.get(&class).copied().or(owner);
        x = permille("x").or(x);
        match (element.tag, permille("x").zip(permille("width"))) {
            ("rect", Some((left, width))) => {
                let down = pixels("y")..pixels("y") + pixels("height");
                self.rectangles.push(Rectangle { class, owner, across: left..left + width, down });
            }
            ("text", _) => {
                self.texts.push(Text { words: element.text.clone(), x, y: pixels("y") - 5 })
            }
            _ => element.children.iter().for_each(|child| self.read(child, owner, x)),
        }
    }

    /// The height of the lane with this name.
    fn lane(&self, name: &str) -> Option<i32> {
        self.texts.iter().find(|text| text.x.is_none() && text.words == name).map(|text| text.y)
    }

    /// The rectangles of a class that cross a lane at a position.
    fn at(&self, class: &str, x: u64, lane: i32, reach: i32) -> Vec<&Rectangle> {
        let crosses = |one: &&Rectangle| {
            one.class.starts_with(class)
                && one.across.contains(&x)
                && one.down.start < lane + reach
                && lane - reach < one.down.end
        };
        self.rectangles.iter().filter(crosses).collect()
    }

    fn owners(&self, x: u64, lane: i32, reach: i32) -> BTreeSet<ProcId> {
        self.at("f-hold", x, lane, reach).iter().filter_map(|bar| bar.owner).collect()
    }
}

/// Counts what the comparisons have met, so that the test cannot pass on empty pictures.
type Met = BTreeMap<String, u32>;

fn compare(run: &Run, seen: &Seen, x: u64, replay: &Replay, met: &mut Met) {
    let names = run.names();
    let mut meet = |what: &str, has: bool| *met.entry(what.into()).or_default() += u32::from(has);
    if names.deployment.is_independent() {
        for server in names.of_kind(NodeKind::Service).filter(|node| !replay.down.contains(node)) {
            let keys = replay.keys.iter().filter(|((node, _), _)| *node == server);
            let owners = BTreeSet::from_iter(keys.map(|(_, key)| key.0));
            let lane = seen.lane(&short_name(run, server)).unwrap();
            assert_eq!(seen.owners(x, lane, 8), owners, "the keys of {server:?} at {x}");
            meet(&run.compiled.scenario.system, !owners.is_empty());
        }
    } else {
        let locks = BTreeSet::from_iter(replay.holders.values().map(|holder| holder.0));
        let lanes = names
            .locks
            .iter()
            .map(|name| seen.lane(name))
            .chain(["Lock", "Leader"].map(|name| seen.lane(name)));
        let drawn = BTreeSet::from_iter(lanes.flatten().flat_map(|lane| seen.owners(x, lane, 12)));
        assert_eq!(
            drawn,
            replay.holders.values().map(|holder| holder.1).collect(),
            "holders at {x}"
        );
        for (lock, lane) in
            locks.iter().filter_map(|lock| Some((lock, seen.lane(names.lock(*lock))?)))
        {
            let holders = replay.holders.values().filter(|holder| holder.0 == *lock);
            assert_eq!(
                seen.owners(x, lane, 12),
                holders.map(|holder| holder.1).collect(),
                "at {x}"
            );
        }
        meet(&run.compiled.scenario.system, !drawn.is_empty());
    }
    for client in names.of_kind(NodeKind::Client) {
        let lane = seen.lane(&short_name(run, client)).unwrap();
        let grants = || replay.beliefs.iter().filter(|(key, _)| key.0 == client).map(|one| one.1);
        for (class, expected) in [
            ("f-hold", grants().any(|grant| !replay.ended.contains(grant))),
            ("h-stale", grants().any(|grant| replay.ended.contains(grant))),
            ("timing-pause", replay.paused.contains(&client)),
        ] {
            // The box of a pause sits on top of the bar.
            let reach = if class == "timing-pause" { 10 } else { 1 };
            assert_eq!(
                !seen.at(class, x, lane, reach).is_empty(),
                expected,
                "{class} of {client:?} at {x}"
            );
            meet(class, expected);
        }
    }
    for (cell, value) in replay.values.iter().enumerate() {
        let home = &names.node(names.homes[cell]).label;
        let name = if names.cells.len() == 1 { home } else { &names.cells[cell] };
        let Some(lane) = seen.lane(name) else { continue };
        let [bar] = seen.at("", x, lane, 1)[..] else { panic!("{name} needs one bar at {x}") };
        let is_inside = |text: &&Text| {
            (text.y - lane).abs() <= 1 && text.x.is_some_and(|x| bar.across.contains(&x))
        };
        let label = seen.texts.iter().find(is_inside).unwrap();
        let expected = pictured_value(run, CellId(cell as u16), *value, Micros::ZERO);
        assert_eq!(label.words.split(", ").next().unwrap(), expected, "{name} at {x}");
        meet("changed value", *value != run.compiled.setup.cells[cell]);
    }
}

#[test]
fn bars_and_values_agree_with_a_replay_of_the_events() {
    let mut met = Met::new();
    let all = seeds(usual_or_full(270, 4_500));
    let mut count = 0;
    for seed in all {
        let run = random_run(seed);
        let end = run.end.min(Micros::from_secs(15)).max(Micros(1_000));
        // At this width, every value has room for its label.
        let label_sets = &[LabelSet { class: "", width: 100_000, size: 13 }];
        let axis = TimeAxis::until(end);
        let options = Options {
            axis,
            gutter: 400,
            label_sets,
            shows_tokens: false,
            room: lockscope_diagram::timing::Room::Ample,
        };
        let hue = |client| (lockscope_diagram::hue_class(&run, client).into(), client);
        let owners_of_hues = run.names().of_kind(NodeKind::Client).map(hue).collect();
        let mut seen = Seen { owners_of_hues, ..Seen::default() };
        let diagram = timing::draw(&[&run], 0, &options).remove(0);
        diagram.elements.iter().for_each(|element| seen.read(element, None, None));
        let changes = BTreeSet::from_iter(
            times_of_change(&run).iter().map(|at| at.0.saturating_mul(1000) / end.0),
        );
        for x in (5..995).step_by(10) {
            if changes.range(x - ROUNDING..=x + ROUNDING).next().is_none() {
                compare(&run, &seen, x, &Replay::at(&run, Micros(end.0 * x / 1000)), &mut met);
            }
        }
        count += 1;
    }
    let systems = Vec::from_iter(Registry::standard().iter().map(|system| system.name()));
    for what in systems.into_iter().chain(["f-hold", "h-stale", "timing-pause", "changed value"]) {
        assert!(count == 1 || met.get(what) > Some(&0), "no run had {what}: {met:?}");
    }
}

/// The categories that fit a verdict, by the words that a learner reads.
fn kinds_for(verdict: &str) -> &'static [OutcomeKind] {
    use OutcomeKind::{Caught, Harm, Lucky, Rejected, Safe, Stuck};
    match verdict.trim_end_matches('.').trim_end_matches(" so far") {
        "Lost update"
        | "Half-finished update"
        | "Inconsistent data"
        | "Commit lost"
        | "Wrong data"
        | "Duplicate work"
        | "Missed work" => &[Harm],
        "Stale write rejected"
        | "Stale write rejected by luck"
        | "The lock holder was rejected" => &[Rejected],
        "No client got the lock"
        | "Deadlock"
        | "No progress"
        | "Write never applied"
        | "Cannot tell"
        | "All clients are down" => &[Stuck],
        "Harmless" => &[Lucky],
        "Near miss" => &[Lucky, Caught],
        "Safe" => &[Safe, Caught],
        other => panic!("a band has no place for “{other}”"),
    }
}

#[test]
fn the_band_agrees_with_the_verdict() {
    let (mut met, mut count) = (BTreeSet::new(), 0);
    for seed in seeds(usual_or_full(270, 9_000)) {
        let run = random_run(seed);
        let (Outcome { kind, label, .. }, verdict) = (Outcome::of(&run), headline(&run).word);
        // The verdict says what happened. The band also says whether it took luck.
        let has_failover =
            run.record.events.iter().any(|event| matches!(event.note(), Some(Testimony::Lead(_))));
        let differs_by_luck = match verdict.trim_end_matches('.').trim_end_matches(" so far") {
            "Harmless" | "Near miss" => kind == OutcomeKind::Safe && storage_checks_reads(&run),
            "Safe" => kind == OutcomeKind::Lucky && has_failover,
            _ => false,
        };
        assert!(
            kinds_for(&verdict).contains(&kind) || differs_by_luck,
            "“{label}” for “{verdict}”"
        );
        let counts = &run.judgement.verdict;
        assert_eq!(kind == OutcomeKind::Harm, counts.harmed() || counts.missed_work > Some(0));
        // A client that has caught its expiry must not have let a stale write through.
        assert!(kind != OutcomeKind::Caught || counts.stale_attempts == 0, "{verdict}");
        met.insert(kind.word());
        count += 1;
    }
    assert!(count == 1 || met.len() == 6, "{met:?}");
}

#[test]
fn one_of_several_cells_is_not_taken_for_money() {
    let mut lesson = crate::support::released("01-break-it");
    let picture = |lesson: &lockscope_lesson::Lesson| {
        timing::svg(&Run::of(lesson.compile("base", &[]).unwrap()))
    };
    lesson.scenario.currency = Some("$".into());
    assert!(picture(&lesson).contains("$1000"));
    lesson.scenario.cells.insert("count".into(), 3);
    assert!(picture(&lesson).contains(">1000<") && !picture(&lesson).contains("$1000"));
}

#[test]
fn a_lost_withdrawal_is_not_called_a_lost_negative_amount() {
    let mut case = race();
    case.edits.push("pause client-a before write#1 for 20s".into());
    assert_eq!(Outcome::of(&case.run()).label, "B’s update lost");
}

#[test]
fn every_lesson_has_a_diagram_as_a_file_and_on_a_card() {
    for lesson in lessons() {
        let run = Run::of(lesson.compile("base", &[]).unwrap());
        let first = run.names().of_kind(NodeKind::Client).next().unwrap();
        let name = String::from_iter(short_name(&run, first).chars().take(3));
        for file in [timing::svg(&run), timing::card_svg(&run)] {
            assert!(
                file.starts_with("<svg") && file.contains(&format!(">{name}")),
                "{}",
                lesson.id
            );
            assert!(!file.contains("width=\"-"), "{}", lesson.id);
        }
    }
}
