//! The labels of the stage's timing diagram during random play. The learner's edits and a replay of
//! the deposits say what they must name.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Edit, EditTarget, Run};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::timing::{LabelPlaces, LabelSet, Lengths, LiveRun, Options, Room, TimeAxis};
use lockscope_diagram::{Element, Mark, Shape, StoryLayout, layout_story};
use lockscope_narrate::facts::RunFacts;
use lockscope_narrate::short_name;

use super::guided_round::follow_the_guide;
use super::learner::{LEASE, Learner, REDLOCK, TABS, ZOOKEEPER};
use super::random_presses::press_at_random;
use crate::cluster::support::attribute;
use crate::support::{replaying, seeds, stream, usual_or_full};

const PRESSES: usize = 25;
/// The axis on a phone, and in a laptop's window.
const WIDTHS: [i32; 2] = [314, 900];

/// What a reader sees. Horizontal positions are thousandths of the axis.
#[derive(Default)]
struct Seen {
    /// Each label's position, baseline and text.
    labels: Vec<(i32, i32, String)>,
    /// The baseline of the first lane's name.
    first_lane: Option<i32>,
    /// The position and upper end of each solid black line.
    lines: Vec<(i32, i32)>,
    /// The left edge, right edge and top of each red bar.
    red_bars: Vec<[i32; 3]>,
}

impl Seen {
    fn of(run: &Rc<Run>, axis: TimeAxis, now: Option<Micros>, width: i32) -> Seen {
        let label_sets = &[LabelSet { class: "", width, size: 13 }];
        let options =
            Options { axis, gutter: 56, label_sets, shows_tokens: false, room: Room::Ample };
        let diagram = LiveRun::of(run.clone()).draw(now, &options, &mut LabelPlaces::default());
        let mut seen = Seen::default();
        diagram.elements.iter().for_each(|element| seen.read(element, None));
        seen
    }

    fn read(&mut self, element: &Element, outer: Option<i32>) {
        let permille = |name| {
            let percent = attribute(element, name)?.strip_suffix('%')?;
            Some((percent.parse::<f64>().ok()? * 10.0).round() as i32)
        };
        let pixels = |name| attribute(element, name).unwrap().parse::<i32>().unwrap();
        let class = attribute(element, "class").unwrap_or_default();
        match (element.tag, permille("x").or(permille("x1")).or(outer)) {
            ("text", None) => _ = self.first_lane.get_or_insert(pixels("y")),
            ("text", Some(x)) => self.labels.push((x, pixels("y"), element.text.clone())),
            ("line", Some(x)) if class == "s-ink" => self.lines.push((x, pixels("y1"))),
            ("rect", Some(x)) if class.starts_with("f-danger") => {
                self.red_bars.push([x, x + permille("width").unwrap(), pixels("y")]);
            }
            (_, x) => element.children.iter().for_each(|child| self.read(child, x)),
        }
    }

    fn is_above_lanes(&self, y: i32) -> bool {
        y < self.first_lane.unwrap() - 15
    }

    /// The labels above the lanes, except those for the end of a lock.
    fn fault_labels(&self) -> Vec<(i32, &str)> {
        let faults = self.labels.iter().filter(|(_, y, text)| {
            self.is_above_lanes(*y) && !text.contains("expire") && !text.contains("ends early")
        });
        faults.map(|(x, _, text)| (*x, text.as_str())).collect()
    }
}

/// Whether a label names a node, alone or in a list such as `Redis 1, 2`.
fn names_node(run: &Run, label: &str, node: ProcId) -> bool {
    let words = Vec::from_iter(label.split(|letter: char| !letter.is_alphanumeric()));
    let name = short_name(run, node);
    let is_whole_group = run.names().member(node).is_some()
        && !label.contains(|letter: char| letter.is_ascii_digit());
    name.split(' ').take(if is_whole_group { 1 } else { 9 }).all(|word| words.contains(&word))
}

/// Whether a label names an edit's fault and its target. A partition's target is its smaller side.
fn describes(run: &Run, label: &str, edit: &Edit) -> bool {
    let is_named = |id: &str| names_node(run, label, run.names().find(id).unwrap());
    let word = match edit.fault.word {
        "kill" | "power-off" => "crash",
        word => word,
    };
    let names_target = match &edit.target {
        EditTarget::Links(ways) => {
            let pairs = ways.pairs();
            let near = BTreeSet::from_iter(
                pairs.iter().filter(|way| way.1 == pairs[0].1).map(|way| way.0),
            );
            let far = BTreeSet::from_iter(
                pairs.iter().filter(|way| way.0 == pairs[0].0).map(|way| way.1),
            );
            let is_single_link = near.len() + far.len() == 2;
            let [near, far] = [(&near, &far), (&far, &near)].map(|(side, other)| {
                side.len() <= other.len() && side.iter().all(|id| is_named(id))
            });
            if is_single_link { near && far } else { near || far }
        }
        target => is_named(target.node()),
    };
    label.contains(word) && names_target
}

/// Counts what the checks have met, so that they cannot pass on empty pictures.
type Met = BTreeMap<&'static str, u32>;

fn check_faults(run: &Run, axis: TimeAxis, seen: &Seen, met: &mut Met) -> Result<(), String> {
    let labels = seen.fault_labels();
    for &(x, label) in &labels {
        let mut edits = run.compiled.edits.iter().zip(&run.edit_events);
        let made = edits.find(|(edit, event)| {
            event.is_some_and(|event| axis.position(run.record.event(event).at) == x)
                && describes(run, label, edit)
        });
        let (edit, _) = made.ok_or(format!("“{label}” names no fault at its time"))?;
        *met.entry(edit.fault.word).or_default() += 1;
    }
    for (x, _) in seen.lines.iter().filter(|(_, top)| seen.is_above_lanes(*top)) {
        if labels.iter().all(|label| label.0 != *x) {
            return Err(format!("the line at {x} leads to another fault's label: {labels:?}"));
        }
    }
    Ok(())
}

/// The wordings for each wrong balance. A deposit is what a client adds to its last read.
fn wrong_balances(run: &Run) -> Vec<String> {
    let (mut read, mut right, mut wordings) = (BTreeMap::new(), 100, Vec::new());
    for note in run.record.events.iter().filter_map(|event| event.note()) {
        match note {
            Testimony::Serve(op, _, value) => _ = read.insert(op.section, *value),
            Testimony::Accept(op, write, ..) => {
                right += write.value - read[&op.section];
                let stored = write.value;
                wordings
                    .extend(["should be", "not"].map(|verb| format!("${stored}, {verb} ${right}")));
            }
            _ => {}
        }
    }
    wordings
}

fn check_red_values(run: &Run, seen: &Seen, met: &mut Met) -> Result<(), String> {
    let wordings = wrong_balances(run);
    for &[left, right, top] in &seen.red_bars {
        let own = seen.labels.iter().filter(|(x, y, text)| {
            let is_inside = (top..top + 26).contains(y);
            (left + 1..=right).contains(x) && (is_inside || text.contains(", not $"))
        });
        for (.., text) in own {
            if !wordings.contains(text) {
                return Err(format!("a red bar says “{text}”"));
            }
            *met.entry("red value").or_default() += 1;
        }
    }
    Ok(())
}

fn play_at_random(seed: u64, met: &mut Met) -> Result<(), String> {
    let mut draw = stream(seed, 11);
    let mut learner = Learner::guided(seed as usize % TABS.len());
    // Random presses seldom lose a deposit, so every other series begins with the guided pause.
    if seed.is_multiple_of(2) {
        follow_the_guide(&mut learner);
    }
    for width in WIDTHS.into_iter().cycle().take(PRESSES) {
        press_at_random(&mut learner, &mut draw);
        learner.watch(draw(4_000) as f64);
        let (run, now) = (learner.run(), learner.now);
        let axis = LiveRun::of(run.clone()).axis_around(now);
        let seen = Seen::of(&run, axis, (now < axis.end).then_some(now), width);
        check_faults(&run, axis, &seen, met)
            .and_then(|()| check_red_values(&run, &seen, met))
            .map_err(|fault| {
                format!(
                    "SEED={seed}: {fault}, at {now} and {width} px with {:?}",
                    learner.play.state.edits()
                )
            })?;
    }
    Ok(())
}

#[test]
fn labels_name_the_faults_that_were_made_and_the_right_balance() {
    let mut met = Met::new();
    let all = seeds(usual_or_full(12, 240));
    let faults = Vec::from_iter(all.filter_map(|seed| play_at_random(seed, &mut met).err()));
    assert!(faults.is_empty(), "{} series fail:\n{}", faults.len(), faults.join("\n\n"));
    for what in ["cut", "power-off", "clock", "red value"] {
        assert!(replaying() || met.contains_key(what), "no picture had {what}: {met:?}");
    }
}

fn run_with(tab: usize, edits: &[&str]) -> Rc<Run> {
    let state = Learner::frozen(tab).play.state;
    let edits = Vec::from_iter(edits.iter().map(|edit| edit.to_string()));
    Rc::new(Run::of(
        state.lesson().compile(&state.lesson().variants[state.variant()].name, &edits).unwrap(),
    ))
}

fn story_marks(run: &Run) -> Vec<Mark> {
    layout_story(run, &StoryLayout { width: 900, height: 600, tokens: true, told: Vec::new() })
        .marks
}

const AXIS: TimeAxis = TimeAxis::until(Micros::from_secs(20));

#[test]
fn a_partitioned_server_is_named_once() {
    let run = run_with(ZOOKEEPER, &["at 6s cut {zk-c}|{client-a client-b client-c zk-a zk-b}"]);
    let seen = Seen::of(&run, AXIS, None, 900);
    assert!(
        matches!(seen.fault_labels()[..], [(300, label)] if label == "ZooKeeper 3 cut off"),
        "{:?}",
        seen.fault_labels()
    );
}

#[test]
fn neighbouring_faults_each_keep_their_label() {
    for start in [400, 9_000, 18_000] {
        let jump = format!("at {start}ms clock client-a +10s");
        let crash = format!("at {}ms power-off lock-service", start + 900);
        for width in WIDTHS {
            let seen = Seen::of(&run_with(LEASE, &[&jump, &crash]), AXIS, None, width);
            let labels = Vec::from_iter(seen.fault_labels().into_iter().map(|label| label.1));
            assert_eq!(
                labels,
                ["A’s clock jumps", "Lock service crashes"],
                "{start} ms, {width} px"
            );
        }
    }
}

#[test]
fn a_server_that_has_just_crashed_is_not_labelled_with_its_key() {
    let run = run_with(REDLOCK, &["at 1110ms power-off redis-a"]);
    for millis in [1_110, 1_200] {
        let seen = Seen::of(&run, AXIS, Some(Micros::from_millis(millis)), 900);
        let count = |wanted| seen.labels.iter().filter(|(.., text)| text == wanted).count();
        assert_eq!([count("crashed"), count("A’s key")], [1, 4], "{:?}", seen.labels);
    }
}

#[test]
fn a_short_red_bar_says_the_right_value_beside_it() {
    let run = run_with(LEASE, &["pause client-a before write#1 for 13s"]);
    let third_write = RunFacts::of(&run).writes_from(Micros::ZERO).nth(2).unwrap().at;
    let seen = Seen::of(&run, TimeAxis::until(third_write.plus(Micros::from_secs(1))), None, 900);
    for &[left, right, _] in &seen.red_bars {
        let mut labels = seen.labels.iter().filter(|(x, ..)| (left..=right).contains(x));
        assert!(labels.any(|(.., text)| wrong_balances(&run).contains(text)), "{:?}", seen.labels);
    }
    assert!(seen.red_bars.iter().any(|[left, right, _]| right - left < 100), "{:?}", seen.red_bars);
}

#[test]
fn a_client_that_stops_for_a_lost_connection_says_so() {
    let edits = ["set lock.disconnected stop", "pause client-a before write#1 for 7s"];
    let seen = Seen::of(&run_with(ZOOKEEPER, &edits), AXIS, None, 900);
    assert!(
        seen.labels.iter().any(|(.., text)| text.starts_with("disconnected")),
        "{:?}",
        seen.labels
    );
}

#[test]
fn a_stale_write_that_passes_the_check_says_why() {
    let pause = "pause client-a before write#1 for 8s";
    for (tab, check, note, reason) in [
        (LEASE, "set resource.check token", "no higher token yet", "no token above 41 yet"),
        (REDLOCK, "set resource.check version", "same version as read", "version has not changed"),
    ] {
        let run = run_with(tab, &[pause, check]);
        let summary = Lengths::of(run.compiled.clone(), 0).unwrap().summary(&run);
        assert!(summary.text.contains(reason), "{summary:?}");
        let marks = story_marks(&run);
        let mut texts = marks.iter().filter_map(|mark| match &mark.shape {
            Shape::Words(words) => Some(&words.text),
            _ => None,
        });
        assert!(texts.any(|text| text.contains(note)), "{check}");
    }
}

#[test]
fn a_lock_that_expires_on_all_nodes_has_an_hourglass_on_each() {
    let run = run_with(REDLOCK, &["pause client-a before write#1 for 10s"]);
    let marks = story_marks(&run);
    let places = BTreeSet::from_iter(marks.iter().filter_map(|mark| match mark.shape {
        Shape::Hourglass { at } => Some((at.y, at.x)),
        _ => None,
    }));
    assert!(
        places.len() == 5 && places.first().unwrap().0 == places.last().unwrap().0,
        "{places:?}"
    );
}
