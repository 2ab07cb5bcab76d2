//! The film strip: a captioned diagram crop for each key moment of a run.

use lockscope_core::run::event::{self, Weight};
use lockscope_core::run::{Link, Run};
use lockscope_core::sim::{EventId, Micros, What, sort, sort_by_key};
use lockscope_diagram::{Element, Picture, Still, still};
use lockscope_lesson::{Beat, Block, Lesson};
use lockscope_narrate as narrate;

use super::markup::headed_table;
use super::prose::{Prose, address, plain, run_link, tag, text_tag};
use super::sweep::charts;

const NOTHING_DONE: &str = "none.";
/// The heading of a run's log.
pub const LOG: &str = "What happened";
const MOVE_THE_PIN: &str = "Move the pin in the simulation";
const TIME: &str = "Time";

/// The layout width of a strip's pictures. It leaves room for captions beside them on paper.
pub const WIDTH: i32 = 600;
/// The minimum and maximum diagram height that a frame shows above its event.
const LEAST: i32 = 190;
const MOST: i32 = 640;
/// The maximum number of frames without a beat. Readers would skip any more.
const MOST_UNTOLD: usize = 8;
/// The maximum number of rows in a log, which fill about three pages.
const MOST_ROWS: usize = 120;

/// A key moment and its caption.
#[derive(Clone, Debug)]
pub struct Frame<'l> {
    /// The event: the frame shows the run up to it.
    pub event: EventId,
    /// The beat that supplies the caption. Without a beat, the event's sentence is the caption.
    pub beat: Option<&'l Beat>,
}

impl Frame<'_> {
    fn title(&self, run: &Run) -> String {
        self.beat.map_or_else(|| narrate::sentence(run, self.event), |b| b.title.clone())
    }

    fn blocks(&self) -> &[Block] {
        self.beat.map_or(&[], |b| &b.blocks)
    }
}

/// The frames of a run, and the number of decisions that did not fit. Frames show the beats, then
/// the decisions from `leaves` on, where the run diverges from the story.
pub fn story<'l>(
    lesson: &'l Lesson,
    run: &Run,
    told: &[(usize, EventId)],
    leaves: Option<EventId>,
) -> (Vec<Frame<'l>>, usize) {
    let mut frames: Vec<Frame<'l>> = told
        .iter()
        .map(|(beat, event)| Frame { event: *event, beat: lesson.beats.get(*beat) })
        .collect();
    let own = if frames.is_empty() { Some(EventId(0)) } else { leaves };
    let untold = own.map(|from| decisions(run, from)).unwrap_or_default();
    let left = untold.len().saturating_sub(MOST_UNTOLD);
    frames.extend(untold.iter().take(MOST_UNTOLD).map(|e| Frame { event: *e, beat: None }));
    (frames, left)
}

/// The decisive events starting at `from`: grants, losses, accepted and rejected operations, stops
/// and harm.
fn decisions(run: &Run, from: EventId) -> Vec<EventId> {
    let events = run.record.events.iter().enumerate();
    let decides = events.filter(|(_, e)| {
        let stops = !matches!(e.what, What::Resume);
        event::weight(e) == Weight::Decision && stops
    });
    let mut list: Vec<EventId> = decides.map(|(i, _)| EventId(i as u32)).collect();
    list.extend(run.judgement.findings.iter().filter(|f| f.is_failure()).map(|f| f.event()));
    list.retain(|event| *event >= from);
    sort(&mut list);
    list.dedup();
    list
}

/// The strip: a list of figures, each with its caption.
pub fn strip(prose: Prose<'_>, run: &Run, picture: &Picture, frames: &[Frame<'_>]) -> Element {
    let mut before = Micros::ZERO;
    let items = frames.iter().enumerate().map(|(index, frame)| {
        let at = run.record.events.get(frame.event.0 as usize).map_or(run.end, |e| e.at);
        let shown = begun(run, frame.event).filter(|_| at == Micros::ZERO).unwrap_or(at);
        let sweep = frame.beat.and_then(|beat| prose.lesson.sweep_of(beat));
        let charts = sweep.and_then(|sweep| charts(prose.lesson, sweep, WIDTH));
        let (crop, omission) = window(picture, before, shown, frame.event);
        let image = match charts {
            Some(charts) => tag("div", "frame-picture", [charts]),
            None => tag("div", "frame-picture", [still(run, picture, &crop)]).holding(omission),
        };
        before = at;
        let mut moment = narrate::moment(at);
        if shown > at {
            moment += &format!(" to {}", narrate::moment(shown));
        }
        if frames.len() > 1 {
            moment = format!("{} · {moment}", index + 1);
        }
        let caption = [text_tag("p", "kicker", moment), text_tag("h3", "", frame.title(run))];
        let caption = tag("figcaption", "prose", caption)
            .holding(prose.blocks(frame.blocks()))
            .holding(frame.beat.and_then(|beat| prose.linked(beat)))
            .holding(frame.beat.and_then(|beat| deed(prose.lesson, beat)));
        let image = image.holding(way(prose, frame, at));
        let figure = tag("figure", "frame", [caption, image]);
        let item = tag("li", "", [figure]);
        match frame.beat.filter(|_| prose.links) {
            Some(beat) => item.with("id", &beat.id),
            None => item,
        }
    });
    tag("ol", "film", items)
}

/// A deed for a reader, who has no button to press.
fn deed(lesson: &Lesson, beat: &Beat) -> Option<Element> {
    let deed = beat.deed.as_ref()?;
    let words = match deed.goal {
        Some(_) => "Try this task before you read on.".into(),
        None => format!("{}: see the run “{}”.", deed.button, lesson.variant(&deed.variant)?.title),
    };
    Some(tag("p", "", [text_tag("strong", "", words)]))
}

/// The time of the next delivery to an event's node. A frame at time zero would be empty before
/// then.
fn begun(run: &Run, event: EventId) -> Option<Micros> {
    let node = run.record.events.get(event.0 as usize)?.node;
    let mut later = run.record.events.iter().skip(event.0 as usize);
    later.find(|e| e.node == node && matches!(e.what, What::Deliver(_))).map(|e| e.at)
}

/// The link that opens a frame in the simulation. On a narrow screen, the link also lets the
/// keyboard scroll the picture's box.
fn way(prose: Prose<'_>, frame: &Frame<'_>, at: Micros) -> Option<Element> {
    let beat = frame.beat.filter(|_| prose.links)?;
    let to = Link {
        event: Some(frame.event.0),
        part: Some(beat.id.clone()),
        ..run_link(prose.lesson, &beat.variant)
    };
    let words = match beat.sweep {
        Some(_) => MOVE_THE_PIN.into(),
        None => format!("See {} in the simulation", narrate::moment(at)),
    };
    let link = text_tag("a", "", words).with("href", address(prose.lesson, to));
    Some(tag("p", "quiet screen needs-program", [link]))
}

/// Crops the diagram to the time since the previous frame, plus a little context.
/// If that time does not fit, a note says where the crop begins.
fn window(picture: &Picture, from: Micros, to: Micros, event: EventId) -> (Still, Option<Element>) {
    let y = picture.y_of(to);
    let crop = Still::between(picture, from, to);
    let top = crop.top.unwrap_or(0).clamp(y - MOST, y - LEAST).max(picture.header_height);
    let begins = picture.time_of(top);
    let note = || format!("This picture leaves out the time before {}.", narrate::moment(begins));
    let omission = (begins > from).then(|| text_tag("p", "quiet", note()));
    (Still { top: Some(top), highlight: vec![event], ..crop }, omission)
}

/// The event log as a table. A long log keeps only its findings and first decisions, and says so.
pub fn log(run: &Run) -> Element {
    let harmful = |id: EventId| run.judgement.findings.iter().any(|f| f.event() == id);
    let event = |id: EventId| &run.record.events[id.0 as usize];
    let ids = (0..run.record.events.len() as u32).map(EventId);
    let mut told: Vec<EventId> =
        ids.filter(|id| event::weight(event(*id)) > Weight::Detail || harmful(*id)).collect();
    let all = told.len();
    if all > MOST_ROWS {
        told.retain(|id| event::weight(event(*id)) == Weight::Decision || harmful(*id));
        // The harm often comes last, and must not be cut off.
        sort_by_key(&mut told, |id| (!harmful(*id), *id));
        told.truncate(MOST_ROWS);
        sort(&mut told);
    }
    let rows = told.iter().map(|id| {
        let time = text_tag("td", "time", narrate::moment(event(*id).at));
        tag("tr", "", [time, text_tag("td", "", narrate::sentence(run, *id))])
    });
    let (mut table, shown) = (headed_table("events", &[TIME, LOG], rows), told.len());
    if shown < all {
        let note =
            format!("This list has {shown} of {all} entries. The workbench’s log has them all.");
        table.children.insert(0, text_tag("caption", "quiet", note));
    }
    table
}

/// The verdict in one sentence.
pub fn verdict(run: &Run) -> Element {
    let headline = narrate::headline(run);
    let word = text_tag("strong", "", headline.word);
    tag("p", "ends", [word, plain(format!(" {}", headline.rest))])
}

/// The list of a run's edits.
pub fn edits(run: &Run) -> Element {
    let edits = &run.compiled.edits;
    if edits.is_empty() {
        return text_tag("p", "", NOTHING_DONE);
    }
    tag("ul", "done", edits.iter().map(|e| tag("li", "", [text_tag("code", "", e.to_string())])))
}
