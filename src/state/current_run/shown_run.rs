//! The shown run and its derived display data: stops, beats, questions and the diagram.

use std::borrow::Cow;
use std::cell::{OnceCell, RefCell};
use std::cmp::Reverse;
use std::rc::Rc;

use lockscope_cluster::Cluster;
use lockscope_core::judge::{Finding, IntervalKind, Judgement};
use lockscope_core::run::event::{self, Weight};
use lockscope_core::run::{self, Edit, Names, NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId, What, World, sort, sort_by_key};
use lockscope_core::systems::{Locks, Registry};
use lockscope_diagram as diagram;
use lockscope_diagram::{Picture, StoryLayout, StoryRows, StoryView};
use lockscope_lesson::{Lesson, Predict, anchor};
use lockscope_narrate as narrate;
use lockscope_player as player;
use lockscope_player::Wait;

use super::live_verdict::LiveVerdict;
use super::moment_cache::Moments;
use crate::stage::{Playhead, StepSize};
use crate::strings;

/// The kind of a run's picture, with all that its layout depends on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PictureLayout {
    /// The story's picture.
    Story(StoryLayout),
    /// The dense diagram with every message.
    Full {
        /// The width in pixels.
        width: i32,
    },
}

/// A run with its derived display data.
#[derive(Clone, Debug)]
pub struct ShownRun {
    /// The run.
    pub run: Rc<Run>,
    /// The run's diagram. It is empty until the reducer has laid it out.
    pub picture: Rc<Picture>,
    /// What the diagram was laid out for. `None` before that, and during a drag.
    pub layout: Option<PictureLayout>,
    /// Events that a step stops at.
    pub stops: Vec<u32>,
    /// The events that count as decisions.
    pub decisions: Vec<u32>,
    /// Each beat's event in this run, or the reason why it has none.
    pub beats: Vec<Result<u32, String>>,
    /// The beats whose text applies to this run, in event order.
    pub story: Vec<usize>,
    /// The event where this run diverges from the longest-matching story run, and that run's
    /// variant.
    pub leaves: Option<(u32, usize)>,
    /// The question and answer events of each prediction, if this run has them.
    pub questions: Vec<Option<(u32, u32)>>,
    /// The index of the lesson variant closest to this run.
    pub variant: usize,
    /// The result of the whole run. [`ShownRun::verdict`] adds its explanation.
    pub headline: Rc<narrate::Headline>,
    /// The event that decides the verdict: the first harm, or else the nearest miss.
    pub decided: u32,
    /// The event from which the verdict is final. Servers may go on long after it.
    pub finished: u32,
    /// The end of the time line: just after the last event that matters.
    pub timeline_end: Micros,
    /// The rows of the story's diagram. The dense diagram has none.
    pub(crate) story_rows: Rc<StoryRows>,
    /// What the story's diagram was laid out for, besides `layout`.
    pub(crate) view: StoryView,

    hash: OnceCell<u64>,
    cluster: Rc<OnceCell<Rc<Cluster>>>,
    waits: OnceCell<Vec<(u32, Wait)>>,
    rows: OnceCell<Vec<(EventId, EventId)>>,
    moments: Moments,
    explained: OnceCell<Rc<narrate::Explained>>,
    live_verdict: RefCell<LiveVerdict>,
}

impl ShownRun {
    /// Runs a lesson variant with these edits and derives the display data.
    ///
    /// # Errors
    /// Describes the problem in the lesson or an edit. An edit's error includes its index.
    pub fn of(
        lesson: &Lesson,
        variant: usize,
        edits: &[String],
        written: &[Option<Rc<Run>>],
    ) -> Result<ShownRun, (usize, String)> {
        let run = Rc::new(simulated(lesson, variant, edits)?);
        lesson.story_terms.attach_to(&run);
        let events = || run.record.events.iter().enumerate().map(|(i, e)| (i as u32, e));
        let heavier = |least: Weight| {
            events().filter(|(_, e)| event::weight(e) >= least).map(|(i, _)| i).collect::<Vec<_>>()
        };
        let (stops, mut decisions) = (heavier(Weight::Step), heavier(Weight::Decision));
        decisions.extend(run.judgement.findings.iter().map(|f| f.event().0));
        sort(&mut decisions);
        decisions.dedup();
        let find = |line: &str| anchor(&run, line).map(|id| id.0);
        let beats: Vec<_> = lesson.beats.iter().map(|b| find(&b.at.text)).collect();
        let event_of = |beat: &usize| beats[*beat].as_ref().ok().copied();
        let shared_events = |beat: &usize| {
            let variant = lesson.variant_index(&lesson.beats[*beat].variant)?;
            Some(same_until(written.get(variant)?.as_ref()?, &run))
        };
        let told = |beat: &usize| event_of(beat).is_some_and(|e| Some(e) < shared_events(beat));
        let mut story: Vec<usize> = (0..beats.len()).filter(told).collect();
        sort_by_key(&mut story, event_of);
        let asked = |question: &Predict| {
            let (at, shown) = (find(&question.at.text).ok(), find(&question.shown.text).ok());
            if lesson.changed_run(question).is_some() {
                // Such a question is asked in one run and answered in another, and each has only its own event.
                return at.or(shown).zip(shown.or(at));
            }
            at.zip(shown)
        };
        let questions = lesson.predictions.iter().map(asked).collect();
        let headline = Rc::new(narrate::result(&run));
        let finished = finished(&run);
        let decided = decided(&run, headline.tone, finished);
        let last_told = story.last().and_then(event_of);
        let timeline_end = timeline_end(&run, last_told.unwrap_or(0).max(finished));
        Ok(ShownRun {
            picture: Rc::default(),
            layout: None,
            stops,
            decisions,
            beats,
            story,
            leaves: leaves(&run, written),
            questions,
            variant: nearest(lesson, variant, edits),
            headline,
            decided,
            finished,
            timeline_end,
            run,
            story_rows: Rc::default(),
            view: StoryView::default(),

            hash: OnceCell::new(),
            cluster: Rc::default(),
            waits: OnceCell::new(),
            rows: OnceCell::new(),
            moments: Moments::default(),
            explained: OnceCell::new(),
            live_verdict: RefCell::default(),
        })
    }

    /// The run's hash, computed on first use.
    pub fn hash(&self) -> u64 {
        *self.hash.get_or_init(|| self.run.hash())
    }

    /// The run, prepared for the cluster on first use.
    pub fn cluster(&self) -> Rc<Cluster> {
        self.cluster.get_or_init(|| Rc::new(Cluster::of(self.run.clone()))).clone()
    }

    /// The events at which time waits for the learner's last fault to end, in order.
    pub(crate) fn waits(&self) -> &[(u32, Wait)] {
        self.waits.get_or_init(|| player::waits(&self.run))
    }

    /// For each row of the story's diagram, the event that it is about and the one that completes it.
    pub(crate) fn rows(&self) -> &[(EventId, EventId)] {
        self.rows.get_or_init(|| diagram::story_steps(&self.run))
    }

    /// The index of the last event.
    pub fn last(&self) -> Option<u32> {
        (self.run.record.events.len() as u32).checked_sub(1)
    }

    /// An event's time.
    pub fn time(&self, event: u32) -> Micros {
        self.run.record.events.get(event as usize).map_or(self.run.end, |e| e.at)
    }

    /// The playhead at an event.
    pub fn head(&self, event: Option<u32>) -> Playhead {
        let event = event.and_then(|e| Some(e.min(self.last()?)));
        Playhead { event, at: event.map_or(Micros::ZERO, |e| self.time(e)) }
    }

    /// The playhead at a time.
    pub fn head_at(&self, at: Micros) -> Playhead {
        let at = at.min(self.run.end);
        let count = self.run.record.events.partition_point(|e| e.at <= at) as u32;
        // The start position precedes all events, even those at 0 s.
        let event = if at == Micros::ZERO { None } else { count.checked_sub(1) };
        Playhead { event, at }
    }

    fn beat_events(&self) -> Vec<u32> {
        let event = |i: &usize| self.beats.get(*i).and_then(|b| b.as_ref().ok().copied());
        let mut events: Vec<u32> = self.story.iter().filter_map(event).collect();
        events.dedup();
        events
    }

    /// The step number: the count of stops at or before the playhead.
    pub fn step(&self, head: Playhead) -> usize {
        head.event.map_or(0, |e| self.stops.partition_point(|s| *s <= e))
    }

    /// The world at the playhead.
    pub fn world(&self, head: Playhead) -> Rc<World<Locks>> {
        self.moments.world(&self.run, head)
    }

    /// A node's knowledge at the playhead.
    pub fn knows(&self, head: Playhead, node: ProcId) -> Rc<narrate::NodeReport> {
        self.moments.knows(&self.run, head, node)
    }

    /// A one-sentence summary of the situation at the playhead.
    pub fn summary(&self, head: Playhead) -> Rc<str> {
        self.moments.summary(&self.run, head)
    }

    /// [`Self::result`] with its explanation and evidence. That simulates the run again for each
    /// fault, so call it only to show them.
    pub fn explained(&self, head: Playhead) -> Option<Rc<narrate::Explained>> {
        let event = head.event.filter(|e| *e >= self.decided)?;
        if event >= self.finished {
            return Some(
                self.explained.get_or_init(|| Rc::new(narrate::explained(&self.run))).clone(),
            );
        }
        Some(self.live_verdict.borrow_mut().explained(&self.run, EventId(event), head.at))
    }

    /// The verdict up to the playhead, or `None` before the deciding event. At the end, returns the
    /// verdict on the whole run.
    pub fn result(&self, head: Playhead) -> Option<Rc<narrate::Headline>> {
        let event = head.event.filter(|e| *e >= self.decided)?;
        if event >= self.finished {
            return Some(self.headline.clone());
        }
        Some(self.live_verdict.borrow_mut().result(&self.run, EventId(event), head.at))
    }

    /// What the judge has found up to a time.
    pub(crate) fn judgement_at(&self, at: Micros) -> Option<Judgement> {
        let last = EventId(self.head_at(at).event?);
        Some(self.live_verdict.borrow_mut().judge(&self.run, last, at))
    }

    /// The message that an event sends, delivers or consumes, if it arrives.
    pub fn message_of(&self, event: u32) -> Option<lockscope_core::sim::MsgId> {
        let (record, event) = (&self.run.record, EventId(event));
        let ids = (0..record.messages.len() as u32).map(lockscope_core::sim::MsgId);
        let mut arrived = ids.filter_map(|id| Some((id, record.message(id).delivered?)));
        let sent = arrived
            .clone()
            .find(|(id, _)| [record.sending(*id), record.message(*id).sent].contains(&event));
        sent.or_else(|| arrived.find(|(_, delivered)| *delivered == event)).map(|(id, _)| id)
    }

    fn list(&self, size: StepSize) -> Cow<'_, [u32]> {
        match size {
            StepSize::Beat => self.beat_events().into(),
            StepSize::Event => self.stops.as_slice().into(),
            StepSize::Decision => self.decisions.as_slice().into(),
        }
    }

    /// The playhead after one step.
    pub fn stepped(&self, head: Playhead, size: StepSize, forward: bool) -> Playhead {
        let list = self.list(size);
        if forward {
            let next = match head.event {
                None => list.first(),
                Some(e) => list.get(list.partition_point(|s| *s <= e)),
            };
            return next.map_or_else(|| self.end(), |e| self.head(Some(*e)));
        }
        // Also from between two stops, a step back lowers the step number.
        let current = self.step(head).checked_sub(1).and_then(|i| self.stops.get(i));
        self.head(list.iter().rfind(|event| Some(*event) < current).copied())
    }

    /// The end of the run.
    pub fn end(&self) -> Playhead {
        Playhead { event: self.last(), at: self.run.end }
    }
}

fn first(errors: &[run::ScenarioError], edits: &[String]) -> (usize, String) {
    let Some(error) = errors.first() else { return (0, String::new()) };
    let index = match error.place.path.as_slice() {
        [key, index, ..] if key == "edits" => index.parse().unwrap_or(usize::MAX),
        _ => usize::MAX,
    };
    let known = index < edits.len();
    let words = if known {
        strings::at_character(error.place.at + 1, &error.message)
    } else {
        error.to_string()
    };
    (index, words)
}

/// Runs a variant with these edits.
pub fn simulated(
    lesson: &Lesson,
    variant: usize,
    edits: &[String],
) -> Result<Run, (usize, String)> {
    let none = || (usize::MAX, strings::NO_VARIANT.to_string());
    let scenario = lesson.scenario_of(lesson.variants.get(variant).ok_or_else(none)?);
    let compiled = run::compile(&scenario, edits, &Registry::standard());
    compiled.map(Run::of).map_err(|errors| first(&errors, edits))
}

/// The variant with the same clients whose edits form the largest subset of `edits`.
fn nearest(lesson: &Lesson, variant: usize, edits: &[String]) -> usize {
    let from = lesson.variants.get(variant);
    let subsets = lesson.variants.iter().enumerate().filter(|(_, other)| {
        from.is_some_and(|f| f.same_scene(other))
            && other.edits.iter().all(|e| edits.contains(&e.text))
    });
    subsets.min_by_key(|(_, other)| Reverse(other.edits.len())).map_or(variant, |(index, _)| index)
}

/// The number of leading events that two runs share. Story text applies to both up to there.
pub(crate) fn same_until(one: &Run, other: &Run) -> u32 {
    // Compare event contents too: a grant with another token needs different text.
    let pairs = one.record.events.iter().zip(&other.record.events);
    pairs.take_while(|(a, b)| a == b).count() as u32
}

/// The event where a run has diverged from all story runs, and the variant that matched longest.
fn leaves(run: &Run, written: &[Option<Rc<Run>>]) -> Option<(u32, usize)> {
    let known = written.iter().enumerate().filter_map(|(i, w)| Some((i, w.as_ref()?)));
    let shared = known.map(|(variant, other)| (same_until(run, other), variant));
    let longest = shared.min_by_key(|(event, _)| Reverse(*event));
    longest.filter(|(event, _)| (*event as usize) < run.record.events.len())
}

/// The event by which all clients have ended and the judge has found everything. The last event, if
/// a client never ends.
fn finished(run: &Run) -> u32 {
    let events = &run.record.events;
    let last = events.iter().rposition(|event| {
        let ends = matches!(event.what, What::End(_) | What::Crash(_));
        !run.cut_off.is_empty()
            || ends && run.names().node(event.node).kind == NodeKind::Client
            || event.note().is_some_and(|note| note.operation().is_some())
    });
    let last = last.unwrap_or(events.len().saturating_sub(1)) as u32;
    let found = run.judgement.findings.iter().map(Finding::event);
    found.chain(orphan_ends(run)).map(|event| event.0).fold(last, u32::max)
}

/// The events that free a lock which was held for nobody. The verdict counts the time up to them.
fn orphan_ends(run: &Run) -> impl Iterator<Item = EventId> {
    run.judgement.orphaned.iter().filter_map(|orphan| {
        let own = (IntervalKind::Truth, orphan.lock, orphan.client);
        let mut intervals = run.judgement.intervals.iter();
        intervals.find(|i| (i.kind, i.lock, i.client) == own && orphan.from < i.to)?.ended
    })
}

/// A time shortly after this event and after the start of every fault.
fn timeline_end(run: &Run, event: u32) -> Micros {
    let last = run.edit_events.iter().flatten().map(|id| id.0).fold(event, u32::max);
    let at = run.record.events.get(last as usize).map_or(run.end, |event| event.at);
    Micros(at.0 + at.0 / 40).max(Micros::from_millis(1))
}

/// The event that decides the verdict on a run. It is never later than `last`.
fn decided(run: &Run, tone: narrate::Tone, last: u32) -> u32 {
    let harm = |f: &&Finding| f.is_failure();
    let decides = |f: &&Finding| match f {
        Finding::StaleAccepted { .. }
        | Finding::StaleRejected { .. }
        | Finding::LegitRejected { .. } => true,
        _ => harm(f),
    };
    let findings = &run.judgement.findings;
    let first = match tone {
        narrate::Tone::Calm => return last,
        // Where there is harm, an earlier near miss decides nothing.
        narrate::Tone::Harm => findings.iter().find(harm),
        _ => findings.iter().find(decides),
    };
    let over = |finding: &Finding| match finding {
        Finding::Overlap { to, .. } => run.record.events.partition_point(|e| e.at < *to) as u32,
        other => other.event().0,
    };
    let known = first.map(|f| f.event().0).or_else(|| findings.iter().map(over).max());
    known.map_or(last, |event| event.min(last))
}

impl ShownRun {
    /// Maps a playhead in this run to another run. Keeps the event if both runs share it, otherwise
    /// the time. If the learner has seen this run's end or verdict, shows the same point of the
    /// other run.
    pub fn seen_in(&self, other: &ShownRun, head: Playhead) -> Playhead {
        let Some(event) = head.event else { return head };
        if head.event == self.last() {
            return other.end();
        }
        let same = |show: &ShownRun| {
            let event = show.run.record.events.get(event as usize)?;
            Some((event.at, event.node, event::kind(event)))
        };
        let next = other.run.record.events.get(event as usize + 1).map_or(other.run.end, |e| e.at);
        let stays = same(self) == same(other) && head.at <= next;
        let there = if stays { head } else { other.head_at(head.at) };
        if event >= self.decided && there.event < Some(other.decided) {
            return other.head(Some(other.decided));
        }
        there
    }
}

/// The edits that a variant begins with.
pub fn own_edits(lesson: &Lesson, variant: usize) -> Vec<String> {
    let found = lesson.variants.get(variant);
    found.map(|v| v.edits.iter().map(|e| e.text.clone()).collect()).unwrap_or_default()
}

/// Parses an edit about the nodes with these names.
pub(crate) fn parsed_edit(names: &Names, text: &str) -> Option<Edit> {
    let nodes = Vec::from_iter(names.nodes.iter().map(|node| node.id.as_str()));
    run::parse_edit(text, &nodes).ok()
}
