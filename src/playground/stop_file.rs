//! Reads a scenario's stops. It does each press, finds the place of each stop and beat, and tests
//! their claims, so that the page needs to do none of that.

use std::ops::Range;
use std::rc::Rc;

use lockscope_cluster::{Act, Moment, RowFault, Side, fix, hand, message_named};
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, Micros, MsgId, ProcId};
use lockscope_lesson::{Assertion, Lesson, SourceText, Variant, anchor};
use lockscope_state::current_run::shown_run::simulated;
use serde::Deserialize;
use toml::Spanned;

use crate::beat_subjects::{is_call, nodes_of_beat};
use crate::scenario::{ADD, SWITCH, ScenarioBeat, Stop};

/// The end of a press such as `pause client-a before write`.
const BEFORE_WRITE: &str = " before write";
const MOST_WORDS: usize = 10;
const LONGEST_BEAT: Micros = Micros::from_secs(30);

/// What is wrong, and its bytes in the file.
pub struct Mistake {
    pub place: Range<usize>,
    pub why: String,
}

impl Mistake {
    pub fn at<T>(value: &Spanned<T>, why: impl Into<String>) -> Mistake {
        Mistake { place: value.span(), why: why.into() }
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct WrittenStop {
    at: Option<Spanned<String>>,
    title: String,
    text: String,
    ask: String,
    press: Option<Spanned<String>>,
    button: String,
    expect: Vec<Spanned<String>>,
    beats: Vec<Spanned<WrittenBeat>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenBeat {
    at: String,
    says: String,
    lasts: Option<String>,
    #[serde(default)]
    folded: bool,
}

impl WrittenStop {
    pub fn letters(&self) -> usize {
        [&self.title, &self.text, &self.ask].map(|words| words.chars().count()).iter().sum()
    }
}

impl WrittenBeat {
    /// Checks a written beat, and finds its event. That must lie in `free`: after the beat before
    /// it, and before its stop.
    fn placed(&self, run: &Run, free: Range<u32>) -> Result<ScenarioBeat, String> {
        let id = event_at(run, &self.at)?;
        let (happened, words) = (run.record.event(id), self.says.split_whitespace().count());
        if !free.contains(&id.0) {
            return Err(format!(
                "`{}` is at {}; expected an event after the beat or stop before it, and before its stop",
                self.at, happened.at
            ));
        }
        if !(1..=MOST_WORDS).contains(&words) {
            return Err(format!(
                "a beat has {words} words; expected 1 to {MOST_WORDS}. Longer explanations belong in a stop's `text`"
            ));
        }
        let lasts = self
            .lasts
            .as_deref()
            .map_or(Some(Micros::ZERO), Micros::parse)
            .filter(|lasts| *lasts <= LONGEST_BEAT);
        let lasts = lasts.ok_or_else(|| {
            format!("`lasts` is wrong; expected a time such as \"3s\", up to {LONGEST_BEAT}")
        })?;
        let millis = Some((lasts.0 / 1000) as u32);
        Ok(ScenarioBeat { event: id.0, title: self.says.clone(), millis, ..Default::default() })
    }
}

/// The event with a name, or the last one up to a time.
pub fn event_at(run: &Run, place: &str) -> Result<EventId, String> {
    let last = Micros::parse(place).and_then(|at| Moment::at(run, at).event);
    last.map_or_else(|| anchor(run, place), |event| Ok(EventId(event)))
}

fn simulate(lesson: &Lesson, edits: &[String]) -> Result<Rc<Run>, String> {
    simulated(lesson, 0, edits).map(Rc::new).map_err(|(index, why)| match edits.get(index) {
        Some(edit) => format!("the edit `{edit}` is wrong. {why}"),
        None => why,
    })
}

/// A scenario on its way from stop to stop.
pub struct Playing {
    lesson: Lesson,
    edits: Vec<String>,
    pub run: Rc<Run>,
    moment: Moment,
    /// The time of the last stop, from which the next one can have beats.
    since: Micros,
}

impl Playing {
    pub fn new(lesson: Lesson, edits: Vec<String>) -> Result<Playing, String> {
        Ok(Playing {
            run: simulate(&lesson, &edits)?,
            lesson,
            edits,
            moment: Moment::default(),
            since: Micros::ZERO,
        })
    }

    /// The scenario's variant, with the actions of the stops passed so far as its edits.
    pub fn into_variant(mut self) -> Variant {
        let edits = self.edits.into_iter().map(|text| SourceText { text, ..SourceText::default() });
        let mut variant = self.lesson.variants.swap_remove(0);
        variant.edits = edits.collect();
        variant
    }

    /// Goes to a stop, tests its assertions, places its beats, and does its press.
    pub fn pass(&mut self, stop: &Spanned<WrittenStop>) -> Result<Stop, Mistake> {
        let (written, since) = (stop.get_ref(), self.since.min(self.moment.at));
        let place = written.at.as_ref().map_or(stop.span(), Spanned::span);
        let id = self.reach(written).map_err(|why| Mistake { place, why })?;
        let (run, event) = (&self.run, self.moment.event.unwrap_or(id.0));
        let mut subjects = vec![id.0];
        for claim in &written.expect {
            let failure =
                |why: String| Mistake::at(claim, format!("`{}` fails: {why}", claim.get_ref()));
            let assertion = Assertion::parse(claim.get_ref(), run.names())
                .map_err(|why| failure(why.to_string()))?;
            assertion.test(run).map_err(failure)?;
            let named = assertion.events(run).into_iter().filter(|event| is_call(run, *event));
            subjects.extend(named.map(|event| event.0));
        }
        let mut beats = Vec::<ScenarioBeat>::new();
        let mut first = run.record.events.partition_point(|event| event.at < since) as u32;
        for beat in &written.beats {
            let placed =
                beat.get_ref().placed(run, first..event).map_err(|why| Mistake::at(beat, why))?;
            first = placed.event + 1;
            beats.push(placed);
        }
        let ends = Vec::from_iter(beats.iter().skip(1).map(|beat| beat.event).chain([event]));
        for ((beat, end), source) in beats.iter_mut().zip(ends).zip(&written.beats) {
            beat.nodes = nodes_of_beat(run, beat.event..end, &beat.title);
            subjects.extend((!source.get_ref().folded).then_some(beat.event));
        }
        let [title, text, ask] = [&written.title, &written.text, &written.ask].map(String::clone);
        let settings = &run.compiled.settings;
        let ttl = settings.ttl_key().map_or(0, |key| settings.duration(key).0);
        let mut stop = Stop {
            run: run.hash(),
            ttl,
            event,
            subjects,
            title,
            text,
            ask,
            press: String::new(),
            button: written.button.clone(),
            before_write: None,
            beats,
        };
        self.since = self.moment.at;
        if let Some(press) = &written.press {
            self.press(&mut stop, press.get_ref(), id).map_err(|why| Mistake::at(press, why))?;
        }
        Ok(stop)
    }

    /// Goes to a stop. Returns the event that it names.
    fn reach(&mut self, stop: &WrittenStop) -> Result<EventId, String> {
        let run = &self.run;
        let id = match &stop.at {
            Some(place) => event_at(run, place.get_ref())?,
            None => {
                // After some presses, such as `hold`, nothing happens at that moment.
                let is_now = |id: &EventId| run.record.event(*id).at == self.moment.at;
                self.moment
                    .event
                    .map(EventId)
                    .filter(is_now)
                    .ok_or("expected `at`, with an event")?
            }
        };
        let at = run.record.event(id).at;
        if at < self.moment.at {
            return Err(format!("its event is at {at}; expected one after the stop before it"));
        }
        // The player stops at a harm or a rejection itself, before the reply leaves.
        let is_outcome = run.record.event(id).note().is_some_and(|note| note.operation().is_some())
            && run.judgement.findings.iter().any(|finding| finding.event() == id);
        // A count is best seen before its client acts on it.
        let is_exact =
            is_outcome || matches!(run.record.event(id).note(), Some(Testimony::Count(..)));
        self.moment = if is_exact { Moment::of_event(run, id.0) } else { Moment::at(run, at) };
        Ok(id)
    }

    /// Does a stop's press, and stores it in the stop in the form that the page reads.
    fn press(&mut self, stop: &mut Stop, words: &str, event: EventId) -> Result<(), String> {
        if words == SWITCH {
            self.edits.push(fix::edit(&self.run));
            (self.run, self.moment) = (simulate(&self.lesson, &self.edits)?, Moment::default());
            stop.press = SWITCH.into();
            return Ok(());
        }
        if let Some(edit) = words.strip_prefix(ADD) {
            self.edits.push(edit.into());
            let before = std::mem::replace(&mut self.run, simulate(&self.lesson, &self.edits)?);
            let past = ..self.moment.count();
            let is_same =
                |(old, new): (&Event<_>, &Event<_>)| (old.at, old.node) == (new.at, new.node);
            if !before.record.events[past].iter().zip(&self.run.record.events).all(is_same) {
                return Err(format!("the edit `{edit}` changes the run before this stop"));
            }
            stop.press = words.into();
            return Ok(());
        }
        let pause = words.strip_suffix(BEFORE_WRITE).filter(|_| words.starts_with("pause "));
        let mut act = self.act(pause.unwrap_or(words), event)?;
        stop.press = act.text();
        if let (Some(_), Act::Pause(client)) = (pause, act) {
            let (sent, write) =
                self.next_write(client).ok_or("this client writes nothing after this stop")?;
            stop.before_write = Some(write.0);
            act = Act::AtRow { fault: RowFault::PauseBeforeCall(write), plays: true };
            self.moment = Moment::at(&self.run, sent);
        }
        let pressed = act.apply(&self.run, &self.edits, self.moment);
        let (edits, at) = pressed.ok_or_else(|| format!("the press `{words}` changes nothing"))?;
        (self.run, self.edits) = (simulate(&self.lesson, &edits)?, edits);
        self.moment = Moment::at(&self.run, at);
        Ok(())
    }

    /// The time and the message of a client's first write after the current stop.
    fn next_write(&self, client: ProcId) -> Option<(Micros, MsgId)> {
        let mut later = self.run.record.events[self.moment.count()..].iter();
        let write = later.find(|event| {
            event.node == client && matches!(event.note(), Some(Testimony::Write(..)))
        })?;
        Some((write.at, write.message()?))
    }

    /// Reads a press such as `pause client-a`. `hold` takes the message that `event` sends.
    fn act(&self, words: &str, event: EventId) -> Result<Act, String> {
        let (run, (verb, id)) = (&self.run, words.split_once(' ').unwrap_or((words, "")));
        let message = |event| run.record.event(event).message();
        let on_node: fn(ProcId) -> Act = match verb {
            "hold" => return Ok(Act::Hold(message(event).ok_or("its event sends no message")?)),
            "lose" => {
                let lost = message_named(run, id.trim());
                let expected = "expected a message, as in `lose storage>client-a#1`";
                return Ok(Act::Lose(lost.ok_or(expected)?));
            }
            "deliver" => {
                return Ok(Act::Deliver(hand::held_message(run).ok_or("no message is held back")?));
            }
            "heal" if id.is_empty() => return Ok(Act::HealAll),
            "partition" => {
                let mut side = Side::default();
                for id in id.split([' ', ',']).filter(|id| !id.is_empty()) {
                    side = side.toggled(node(run, id)?);
                }
                side.split(run)
                    .ok_or("expected the nodes of one side, as in `partition client-a`")?;
                return Ok(Act::Partition(side));
            }
            "pause" => Act::Pause,
            "wake" => Act::Wake,
            "crash" => Act::Crash,
            "restart" => Act::Restart,
            "clock" => Act::JumpClock,
            _ => {
                return Err(format!(
                    "found the press `{words}`, expected `switch`, `hold`, `deliver`, `heal`, an edit after `add`, a message after `lose`, or a node \
                     after `pause`, `wake`, `crash`, `restart`, `clock` or `partition`"
                ));
            }
        };
        node(run, id.trim()).map(on_node)
    }
}

fn node(run: &Run, id: &str) -> Result<ProcId, String> {
    run.names().find(id).ok_or_else(|| {
        let known = Vec::from_iter(run.names().nodes.iter().map(|node| node.id.as_str()));
        format!("found the node `{id}`, expected one of: {}", known.join(", "))
    })
}
