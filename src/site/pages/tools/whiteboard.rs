//! A sequence diagram that is small enough to copy by hand. Its author picks a few events of a run and
//! words them. Their order, the ends of each arrow and the tokens come from the run.

use std::rc::Rc;

use lockscope_cluster::{Cluster, Moment, Options};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, ProcId, What};
use lockscope_diagram::{Element, hue_class, tag, text_tag};
use lockscope_lesson::{Lesson, anchor};
use serde::Deserialize;

use super::lesson_run::LessonRun;
use crate::names::{Entry, Names};
use crate::pages::elements::link;

/// Three diagrams of this width fit across a sheet of A4, with letters of 9 pt.
const WIDTH: usize = 224;
const MARGIN: usize = 24;
const HEAD: usize = 18;
const ROW: usize = 26;

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Whiteboard {
    /// The name by which a question shows it.
    pub id: Option<String>,
    title: String,
    /// `LESSON/VARIANT`.
    run: String,
    lanes: Vec<Lane>,
    rows: Vec<Row>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Lane {
    title: String,
    nodes: Vec<String>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Row {
    at: Vec<String>,
    draws: Drawn,
    words: String,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Drawn {
    /// The next message that the event's node sends, to all who get it.
    Sent,
    /// The last message that has reached the event's node.
    Received,
    /// A dot on the lifeline of the event's node.
    Note,
}

/// An arrow between two lifelines, or a dot if they are the same.
struct Stroke {
    from: usize,
    to: usize,
}

struct PlacedRow {
    event: EventId,
    strokes: Vec<Stroke>,
    words: String,
    /// The class of the client that the row is about.
    hue: &'static str,
}

impl Whiteboard {
    /// Checks the diagram, which `written` is in the file, against its run.
    pub(super) fn check(&self, written: Entry<'_>, names: &mut Names<'_>, lessons: &[Lesson]) {
        let run = LessonRun::of(lessons, &self.run);
        let Some(LessonRun { run, .. }) = names.keep(written.get("run").unwrap_or(written), run)
        else {
            return;
        };
        for node in written.all("lanes.nodes") {
            names.find(node, "node", &run.names().nodes, |node| &node.id);
        }
        for (row, entry) in self.rows.iter().zip(written.all("rows")) {
            names.keep(entry.get("at").unwrap_or(entry), self.place(row, &run));
        }
    }

    /// The title, the diagram and the algorithm's steps.
    pub fn figure(&self, lessons: &[Lesson]) -> Result<Element, String> {
        let LessonRun { run, href } = LessonRun::of(lessons, &self.run)?;
        let title = tag("h2", "", [link(&self.title, href)]);
        let diagram = self.diagram(&run)?;
        let steps = Cluster::of(Rc::new(run))
            .steps(Moment::default(), &Options { tokens: true, ..Options::default() });
        Ok(tag("div", "whiteboard", [title, diagram]).holding(steps))
    }

    /// The diagram as an answer's picture.
    pub fn picture(&self, lessons: &[Lesson]) -> Result<Element, String> {
        let diagram = self.diagram(&LessonRun::of(lessons, &self.run)?.run)?;
        Ok(tag("figure", "whiteboard", [text_tag("figcaption", "", &self.title), diagram]))
    }

    fn diagram(&self, run: &Run) -> Result<Element, String> {
        let placed = self.rows.iter().map(|row| self.place(row, run));
        let mut rows: Vec<PlacedRow> = placed.collect::<Result<_, _>>()?;
        rows.sort_by_key(|row| row.event);
        let height = HEAD + ROW * rows.len() + 6;
        let lanes = self.lanes.iter().enumerate().flat_map(|(index, lane)| {
            let x = self.x_of_lane(index);
            let node = run.names().nodes.iter().position(|node| lane.nodes.contains(&node.id));
            let hue = node.map_or("", |node| hue_class(run, ProcId(node as u16)));
            let head = text_tag("text", &format!("board-head {hue}"), &lane.title);
            [
                tag("path", "board-lifeline", []).with("d", format!("M{x} {HEAD}V{height}")),
                head.with("x", x).with("y", HEAD - 5),
            ]
        });
        let marks = (1..)
            .zip(&rows)
            .map(|(number, row)| tag("g", row.hue, row.draw(HEAD + ROW * number - 3)));
        let told = Vec::from_iter(rows.iter().map(|row| row.words.as_str())).join("; ");
        let diagram =
            tag("svg", "", lanes.chain(marks)).with("viewBox", format!("0 0 {WIDTH} {height}"));
        Ok(diagram.with("role", "img").with("aria-label", told))
    }

    fn x_of_lane(&self, index: usize) -> usize {
        MARGIN + index * (WIDTH - 2 * MARGIN) / (self.lanes.len() - 1).max(1)
    }

    fn x_of(&self, node: ProcId, run: &Run) -> Result<usize, String> {
        let id = &run.names().node(node).id;
        let lane = self.lanes.iter().position(|lane| lane.nodes.contains(id));
        Ok(self.x_of_lane(lane.ok_or_else(|| format!("no lane has the node `{id}`"))?))
    }

    /// Finds a row's events in the run, and from them its arrows and its token.
    fn place(&self, row: &Row, run: &Run) -> Result<PlacedRow, String> {
        let events: Vec<EventId> =
            row.at.iter().map(|name| anchor(run, name)).collect::<Result<_, _>>()?;
        let (mut strokes, mut hue) = (Vec::new(), "");
        for [from, to] in events.iter().flat_map(|event| ends(run, *event, row.draws)) {
            strokes.push(Stroke { from: self.x_of(from, run)?, to: self.x_of(to, run)? });
            // The clients are the first nodes.
            hue = hue_class(run, from.min(to));
        }
        let event =
            *events.first().filter(|_| !strokes.is_empty()).ok_or("the run has no such message")?;
        let token = run
            .token(run.record.event(event))
            .map(|token| lockscope_narrate::figure(run.names(), token));
        if token.is_none() && row.words.contains("{token}") {
            return Err("its event has no token".into());
        }
        Ok(PlacedRow {
            event,
            strokes,
            hue,
            words: row.words.replace("{token}", &token.unwrap_or_default()),
        })
    }
}

/// The sender and the receiver of each stroke.
fn ends(run: &Run, id: EventId, drawn: Drawn) -> Vec<[ProcId; 2]> {
    let (record, event) = (&run.record, run.record.event(id));
    match drawn {
        Drawn::Note => vec![[event.node; 2]],
        Drawn::Sent => {
            let sent = record.messages.iter().filter(|message| {
                message.from == event.node
                    && message.sent >= id
                    && record.event(message.sent).at == event.at
            });
            let name = sent.clone().next().map(|first| first.body.name);
            sent.filter(|message| Some(message.body.name) == name)
                .map(|message| [message.from, message.to])
                .collect()
        }
        Drawn::Received => {
            let mut past = record.events[..=id.0 as usize].iter().rev();
            let arrival = past.find(|earlier| {
                earlier.node == event.node && matches!(earlier.what, What::Deliver(_))
            });
            let sender = arrival.and_then(|arrival| Some(record.message(arrival.message()?).from));
            Vec::from_iter(sender.map(|sender| [sender, event.node]))
        }
    }
}

impl PlacedRow {
    /// The row's arrows or dots at the height `y`, and its words.
    fn draw(&self, y: usize) -> Vec<Element> {
        let is_note = self.strokes.iter().all(|stroke| stroke.from == stroke.to);
        let line = if is_note { y - 8 } else { y };
        let mut marks = Vec::new();
        for Stroke { from, to } in &self.strokes {
            marks.push(
                Element::new("circle")
                    .with("cx", from)
                    .with("cy", line)
                    .with("r", if is_note { 4 } else { 2 }),
            );
            let back = if from < to { -6 } else { 6 };
            let arrow = format!("M{from} {line}H{to}l{back} -3M{to} {line}l{back} 3");
            marks.extend((from != to).then(|| Element::new("path").with("d", arrow)));
        }
        // The words begin at the outer end of their strokes, and so run towards the middle.
        let ends = || self.strokes.iter().flat_map(|stroke| [stroke.from, stroke.to]);
        let (left, right) = (ends().min().unwrap_or(0), ends().max().unwrap_or(0));
        let (x, side) = if left + right > WIDTH { (right - 7, "end") } else { (left + 7, "start") };
        // The words come first, so that their outline hides the lifelines but not the arrows.
        marks.insert(
            0,
            text_tag("text", "", &self.words)
                .with("x", x)
                .with("y", y - if is_note { 4 } else { 6 })
                .with("text-anchor", side),
        );
        marks
    }
}
