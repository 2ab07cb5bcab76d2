//! The small picture on a lesson's card: one of its runs, with time from left to right.
//!
//! Each client has a row with its locks and pauses. The last row has the storage's writes.

use lockscope_core::judge::{Finding, IntervalKind, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Micros, ProcId, What};
use lockscope_diagram::Element;
use lockscope_diagram::palette::{DARK, LIGHT, Palette, Role};
use lockscope_lesson::{BASE, Lesson};

use super::html::html;

/// The picture's height in pixels. Its width is that of the card.
pub const HEIGHT: usize = 48;
const MOST_CLIENTS: usize = 5;
/// A crowded run shows only its beginning.
const MOST_LOCKS: usize = 16;

/// The picture's path in the site.
pub fn card_picture_file(lesson: &Lesson) -> String {
    format!("cards/{}.svg", lesson.id)
}

/// The story's last run in which the storage gets two writes, or else the lesson's first run.
fn telling_run(lesson: &Lesson) -> Option<Run> {
    let run_of = |variant| lesson.compile(variant, &[]).ok().map(Run::of);
    let is_telling = |run: &Run| {
        let notes = run.record.events.iter().filter_map(|event| event.note());
        notes.filter(|note| matches!(note, Testimony::Write(..))).count() > 1
    };
    let mut variants = Vec::from_iter(lesson.story().iter().map(|beat| beat.variant.as_str()));
    variants.dedup();
    variants.into_iter().rev().filter_map(run_of).find(is_telling).or_else(|| run_of(BASE))
}

/// The SVG file.
pub fn card_picture(lesson: &Lesson) -> String {
    let run = telling_run(lesson);
    let dark = format!("@media(prefers-color-scheme:dark){{{}}}", colours(&DARK));
    let style = Element { text: colours(&LIGHT) + &dark, ..Element::new("style") };
    let svg = Element::new("svg").with("xmlns", "http://www.w3.org/2000/svg");
    let marks = run.iter().flat_map(|run| Strip::of(run).marks());
    html(&svg.with("stroke-linecap", "round").holding([style]).holding(marks))
}

fn colours(palette: &Palette) -> String {
    let roles = Role::ALL.map(|role| (role.word(), palette.of(role)));
    let all = roles.into_iter().chain([("hairline", palette.hairline)]);
    all.map(|(name, rgb)| format!(".{name}{{stroke:#{rgb:06x}}}")).collect()
}

struct Strip<'r> {
    run: &'r Run,
    /// The number of clients that have a row.
    clients: usize,
    end: Micros,
}

impl Strip<'_> {
    fn of(run: &Run) -> Strip<'_> {
        let clients = run.names().nodes.iter().filter(|node| node.kind == NodeKind::Client).count();
        let locks = run.judgement.intervals.iter().filter(|span| span.kind == IntervalKind::Truth);
        let crowded = locks.map(|lock| lock.from).nth(MOST_LOCKS);
        // Heartbeats may go on long after the last thing that the picture shows.
        let is_drawn = |note: &Testimony| matches!(note, Testimony::Told(..) | Testimony::Free(..));
        let last = run.record.events.iter().rfind(|event| event.note().is_some_and(is_drawn));
        let last = last.or_else(|| run.record.events.iter().rfind(|event| event.note().is_some()));
        let end = crowded.or(last.map(|event| event.at)).unwrap_or(run.end);
        Strip { run, clients: clients.clamp(1, MOST_CLIENTS), end: end.max(Micros(1)) }
    }

    /// A line in a row. Its round ends make a dot of a line without length.
    fn line(&self, row: usize, [from, to]: [Micros; 2], class: &str, width: usize) -> Element {
        let x = |at: Micros| {
            let thousandths = 20 + at.min(self.end).0 * 960 / self.end.0;
            format!("{}.{}%", thousandths / 10, thousandths % 10)
        };
        let y = 7 + row * (HEIGHT - 14) / self.clients;
        let line = Element::new("line").with("class", class).with("stroke-width", width);
        line.with("x1", x(from)).with("x2", x(to)).with("y1", y).with("y2", y)
    }

    fn bar(&self, client: ProcId, span: [Micros; 2], role: Role, width: usize) -> Option<Element> {
        let row = usize::from(client.0);
        let is_shown = row < self.clients && span[0] < self.end;
        is_shown.then(|| self.line(row, span, role.word(), width))
    }

    fn marks(&self) -> Vec<Element> {
        let whole = [Micros::ZERO, self.end];
        let mut marks: Vec<_> =
            (0..=self.clients).map(|row| self.line(row, whole, "hairline", 2)).collect();
        let width = if self.clients > 3 { 5 } else { 8 };
        // Where no lock is taken, the work is all that a client's row has.
        marks.extend(
            self.run
                .record
                .events
                .iter()
                .filter_map(|event| {
                    let What::Work(span) = event.what else { return None };
                    self.bar(event.node, [event.at, event.at.plus(span)], Role::Muted, width / 2)
                })
                .take(MOST_LOCKS),
        );
        let spans = |kind| self.run.judgement.intervals.iter().filter(move |i| i.kind == kind);
        // The lock covers the belief, so amber is left where a client only thinks that it holds it.
        for (kind, role) in [(IntervalKind::Belief, Role::Stale), (IntervalKind::Truth, Role::Hold)]
        {
            let bars = spans(kind).map(|span| (span.client, [span.from, span.to]));
            marks.extend(bars.filter_map(|(client, span)| self.bar(client, span, role, width)));
        }
        marks.extend(self.pauses());
        marks.extend(self.writes());
        if marks.len() == self.clients + 1 {
            marks.extend(self.statements());
        }
        marks
    }

    /// A run of SQL statements alone has no other marks. So each client's step is a dot, as is each commit.
    fn statements(&self) -> impl Iterator<Item = Element> {
        let dots = self.run.record.events.iter().filter_map(|event| {
            let span = [event.at, event.at];
            match event.note()?.kind() {
                "commit" => Some(self.line(self.clients, span, Role::Muted.word(), 7)),
                _ => self.bar(event.node, span, Role::Muted, 7),
            }
        });
        dots.take(4 * MOST_LOCKS)
    }

    /// A dotted line within the client's bar.
    fn pauses(&self) -> impl Iterator<Item = Element> {
        let events = &self.run.record.events;
        events.iter().enumerate().filter_map(move |(index, pause)| {
            let What::Halt(..) = pause.what else { return None };
            let mut own = events[index..].iter().filter(|event| event.node == pause.node);
            let end = own.find(|event| matches!(event.what, What::Resume));
            let span = [pause.at, end.map_or(self.end, |event| event.at)];
            let (row, is_shown) = (usize::from(pause.node.0), pause.at < self.end);
            let dots = self.line(row, span, "hairline", 3).with("stroke-dasharray", "0 7");
            (is_shown && row < self.clients).then_some(dots)
        })
    }

    fn writes(&self) -> impl Iterator<Item = Element> {
        let events = self.run.record.events.iter();
        let accepted = events.filter(|event| matches!(event.note(), Some(Testimony::Accept(..))));
        let found = self.run.judgement.findings.iter().filter_map(|finding| {
            let role = match finding {
                Finding::StaleRejected { .. } => Role::Fenced,
                harm if harm.is_harm() => Role::Danger,
                _ => return None,
            };
            Some((self.run.record.event(finding.event()).at, role, 12))
        });
        let dots = accepted.map(|event| (event.at, Role::Muted, 7)).take(2 * MOST_LOCKS);
        let dots = dots.chain(found.take(MOST_LOCKS)).filter(|(at, ..)| *at <= self.end);
        dots.map(|(at, role, width)| self.line(self.clients, [at, at], role.word(), width))
    }
}
