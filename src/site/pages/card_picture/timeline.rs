//! A run on a card, with time from left to right.
//!
//! Each client has a row with its locks and pauses. The last row has the storage's writes.

use lockscope_core::judge::{Finding, IntervalKind, Testimony, TruthEnd};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Event, Micros, ProcId, What};
use lockscope_diagram::{Element, Role};

use super::canvas::{WIDTH, centred, client, hue, path, words};

const MOST_CLIENTS: usize = 3;
/// A crowded run shows only its beginning.
const MOST_LOCKS: usize = 16;
const LEFT: i64 = 34;
const STORAGE_ROW: i64 = 98;
/// A bar of this width has room for a word.
const ROOM_FOR_A_WORD: i64 = 90;

pub fn marks(run: &Run) -> Vec<Element> {
    let timeline = Timeline::of(run);
    [timeline.rows(), timeline.work(), timeline.locks(), timeline.pauses(), timeline.writes()]
        .concat()
}

struct Timeline<'r> {
    run: &'r Run,
    /// The clients that have a row.
    clients: Vec<ProcId>,
    end: Micros,
}

impl Timeline<'_> {
    fn of(run: &Run) -> Timeline<'_> {
        let clients = run.names().of_kind(NodeKind::Client).take(MOST_CLIENTS).collect();
        let locks = run.judgement.intervals.iter().filter(|span| span.kind == IntervalKind::Truth);
        let crowded = locks.map(|lock| lock.from).nth(MOST_LOCKS);
        // Heartbeats may go on long after the last thing that the picture shows.
        let is_drawn = |note: &Testimony| matches!(note, Testimony::Told(..) | Testimony::Free(..));
        let last = run.record.events.iter().rfind(|event| event.note().is_some_and(is_drawn));
        let last = last.or_else(|| run.record.events.iter().rfind(|event| event.note().is_some()));
        let end = crowded.or(last.map(|event| event.at)).unwrap_or(run.end);
        Timeline { run, clients, end: end.max(Micros(1)) }
    }

    fn x(&self, at: Micros) -> i64 {
        let share = at.min(self.end).0 as f64 / self.end.0 as f64;
        LEFT + (share * (WIDTH - LEFT - 10) as f64) as i64
    }

    fn y(&self, client: ProcId) -> Option<i64> {
        let row = self.clients.iter().position(|other| *other == client)?;
        Some(32 + row as i64 * (STORAGE_ROW - 24) / self.clients.len() as i64)
    }

    /// A bar's left end, right end and height, if the picture has it.
    fn span(&self, client: ProcId, [from, to]: [Micros; 2]) -> Option<[i64; 3]> {
        Some([self.x(from), self.x(to), self.y(client).filter(|_| from < self.end)?])
    }

    /// Only a picture of two clients has room for words above its bars.
    fn has_room(&self, [left, right, _]: [i64; 3]) -> bool {
        self.clients.len() <= 2 && right - left >= ROOM_FOR_A_WORD
    }

    fn events(&self) -> impl Iterator<Item = &Event<Testimony>> {
        self.run.record.events.iter().take_while(|event| event.at <= self.end)
    }

    fn rows(&self) -> Vec<Element> {
        let mut marks = vec![words("muted", [0, STORAGE_ROW + 12], "Storage")];
        marks.push(bar("hairline", 2, [0, WIDTH, STORAGE_ROW]));
        for (own, y) in self.clients.iter().filter_map(|own| Some((*own, self.y(*own)?))) {
            marks.push(bar("hairline", 2, [LEFT, WIDTH, y]));
            marks.extend(client(self.run, own, [11, y]));
        }
        marks
    }

    /// Where no lock is taken, the work is all that a client's row has.
    fn work(&self) -> Vec<Element> {
        let bars = self.events().filter_map(|event| {
            let What::Work(length) = event.what else { return None };
            Some(bar("muted", 4, self.span(event.node, [event.at, event.at.plus(length)])?))
        });
        bars.take(MOST_LOCKS).collect()
    }

    fn locks(&self) -> Vec<Element> {
        let mut marks = Vec::new();
        let all = self.run.judgement.intervals.iter();
        for lock in all.filter(|interval| interval.kind == IntervalKind::Truth) {
            let Some(span @ [left, right, y]) = self.span(lock.client, [lock.from, lock.to]) else {
                continue;
            };
            marks.push(bar(&hue(lock.client), 14, span));
            let has_expired = self.events().any(|event| {
                matches!(event.note(), Some(Testimony::Free(grant, TruthEnd::Expired(_))) if *grant == lock.grant)
            });
            if has_expired && self.has_room(span) {
                marks.push(words(
                    &hue(lock.client),
                    [left - 4, y - 20],
                    self.run.names().wording.timed_grant,
                ));
                marks.push(path("ink", 2, &format!("M{} {}v22", right + 7, y - 11)));
                marks.push(centred("ink", [right.min(WIDTH - 36) + 7, y - 22], "expires"));
            }
        }
        marks
    }

    /// A dotted line under the client's bar.
    fn pauses(&self) -> Vec<Element> {
        let mut marks = Vec::new();
        for pause in self.events().filter(|event| matches!(event.what, What::Halt(..))) {
            let mut own = self.events().filter(|e| e.node == pause.node && e.at >= pause.at);
            let end = own.find(|event| matches!(event.what, What::Resume));
            let times = [pause.at, end.map_or(self.end, |event| event.at)];
            let Some(span @ [left, right, y]) = self.span(pause.node, times) else { continue };
            marks.push(bar("muted", 3, [left, right, y + 13]).with("stroke-dasharray", "0 7"));
            if self.has_room(span) {
                marks.push(words("muted", [left + 24, y + 25], "paused"));
            }
        }
        marks
    }

    /// A line from the writer to the storage. Its dot is larger if the write did harm or was rejected.
    fn writes(&self) -> Vec<Element> {
        let findings = &self.run.judgement.findings;
        let writes = self.events().filter_map(|event| {
            let (Testimony::Accept(op, ..) | Testimony::Reject(op, Some(_), _)) = event.note()?
            else {
                return None;
            };
            let is_own = |finding: &&Finding| self.run.record.event(finding.event()) == event;
            let role = findings.iter().filter(is_own).find_map(|finding| match finding {
                Finding::StaleRejected { .. } => Some(Role::Fenced),
                _ => finding.is_harm().then_some(Role::Danger),
            });
            let (class, size) = role.map_or((Role::Muted.word(), 8), |role| (role.word(), 14));
            let (x, y) = (self.x(event.at), self.y(op.section.client)?);
            let line = path(class, 2, &format!("M{x} {y}V{STORAGE_ROW}"));
            Some([line, bar(class, size, [x, x, STORAGE_ROW])])
        });
        writes.take(2 * MOST_LOCKS).flatten().collect()
    }
}

/// Its round ends make a dot of a bar without length.
fn bar(class: &str, width: i64, [left, right, y]: [i64; 3]) -> Element {
    path(class, width, &format!("M{left} {y}H{right}"))
}
