//! Places what runs along the lanes: lifelines, pauses, bars and cuts.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::sim::{EventId, Micros, ProcId, Set, Table};

use super::canvas::Canvas;
use super::levels::BELOW;
use super::plot::model::{Bar, Instant, Row, Standing};
use crate::palette::Role;
use crate::picture::{Area, Point, Shape};

/// The width of a server's bar, and the height of the letter that names its holder.
const HOLDER: (i32, i32) = (14, 16);
/// A long bar repeats that letter at this distance, because its top may be out of sight.
const HOLDER_EVERY: usize = 110;
/// How far the band of a pause reaches beyond a bar.
const BAND: i32 = 8;

impl Canvas<'_> {
    /// The height of an instant. What lasts to the end of the run reaches the playhead there.
    fn y(&self, when: Instant) -> i32 {
        if when == Instant::end_of(self.plot.run.end) {
            return self.picture.y_of(when.at);
        }
        self.levels.height(when, None)
    }

    /// A node that is down has no lifeline.
    pub(super) fn lifelines(&mut self) {
        let (plot, end) = (self.plot, self.picture.height - 8);
        let lanes =
            self.picture.lanes.iter().map(|lane| (lane.node, lane.x, lane.folded.is_empty()));
        for (node, x, single) in lanes.collect::<Vec<_>>() {
            let (mut top, mut from) = (self.picture.header_height, Micros::ZERO);
            let alive = |top, bottom| match plot.crowd && plot.is_client(node) {
                true => Shape::Guide { from: Point { x, y: top }, to: Point { x, y: bottom } },
                false => Shape::Lifeline { x, top, bottom, dashed: false },
            };
            for down in plot.spans.downs.iter().filter(|down| single && down.node == node) {
                let [crash, restart] = plot.ends_of(down).map(|when| self.y(when));
                self.put(EventId(0), Role::Muted, from, alive(top, crash));
                (top, from) = (down.ended.map_or(end, |_| restart), down.to);
            }
            self.put(EventId(0), Role::Muted, from, alive(top, end));
            for pause in plot.spans.pauses.iter().filter(|pause| single && pause.node == node) {
                let [top, bottom] = plot.ends_of(pause).map(|when| self.y(when));
                let reach = self.half_bar() + BAND;
                let area = Area { left: x - reach, top, right: x + reach, bottom };
                self.stand(pause.event, Role::Muted, [pause.from, pause.to], Shape::Band { area });
            }
        }
    }

    /// The left edge of the band of each pause that overlaps this row in time.
    pub(super) fn bands_beside(&self, row: &Row) -> impl Iterator<Item = i32> {
        let pauses = self.plot.spans.pauses.iter();
        let pauses = pauses.filter(|pause| pause.from <= row.when.at && row.opens.at <= pause.to);
        pauses.map(|pause| self.x(pause.node) - self.half_bar() - BAND)
    }

    /// A node with several grants at once has their bars a little apart.
    pub(super) fn bars(&mut self) {
        let signs = self.picture.marks.iter().filter(|mark| mark.shape.icon().is_some());
        let signs = signs.filter(|mark| !matches!(mark.shape, Shape::Dot { .. }));
        let mut signs = Vec::from_iter(signs.map(|mark| mark.bounds));
        // When and where the last bar of each column ends.
        let mut columns: Table<ProcId, [(Micros, i32); 3]> = Table::new();
        for bar in &self.plot.bars {
            if self.hide_in_fold(bar) {
                continue;
            }
            let ends = columns.entry(bar.node).or_default();
            let column = ends.iter().position(|end| end.0 <= bar.from.at).unwrap_or(0);
            let [top, bottom] = self.extent(bar, ends[column]);
            ends[column] = (bar.to.at, bottom);
            let is_key = matches!(bar.standing, Standing::Keeps(_));
            let reach = if is_key { HOLDER.0 / 2 } else { self.half_bar() };
            let x = self.x(bar.node) + [0, -reach, reach][column];
            let area = Area { left: x - reach, top, right: x + reach, bottom };
            let (role, shape) = match bar.standing {
                // A release that leaves and arrives on one row leaves no gap to explain.
                Standing::Unused if bottom - top < BELOW => continue,
                Standing::Holds | Standing::Keeps(_) => (Role::Hold, Shape::Truth { area }),
                Standing::Stale => (Role::Stale, Shape::Belief { area }),
                Standing::Unused => (Role::Hold, Shape::Valid { area }),
                Standing::Unlocked => (Role::Muted, Shape::Section { area }),
            };
            self.stand(bar.event, role, [bar.from.at, bar.to.at], shape);
            if let Standing::Keeps(client) = bar.standing {
                self.holder(bar, client, area, &mut signs);
            }
        }
    }

    /// Returns whether a bar begins and ends within a fold, and so is not drawn. For the key of a
    /// failed attempt, it puts the holder's letter beside that fold while the key lasts.
    fn hide_in_fold(&mut self, bar: &Bar) -> bool {
        let Some(fold) = self.folds.iter().find(|fold| fold.rows.hide(bar)) else { return false };
        if let Standing::Keeps(client) = bar.standing {
            let left = self.x(bar.node) - HOLDER.0 / 2;
            let letter = self.letter(client, Area::sized(left, fold.area.top, HOLDER.0, HOLDER.1));
            self.stand(bar.event, Role::Hold, [bar.from.at, bar.to.at], letter);
        }
        true
    }

    /// The top and the bottom of a bar that follows this end of another.
    fn extent(&self, bar: &Bar, (ended, end_before): (Micros, i32)) -> [i32; 2] {
        let client = Some(bar.node).filter(|node| self.plot.is_client(*node));
        let before = self.levels.before(bar.from);
        let top = match bar.standing {
            // A client holds the lock from the reply that has granted it.
            Standing::Holds if before.node != bar.node && !self.plot.crowd => {
                let reply = self.plot.trigger(bar.from.event);
                reply.and_then(|id| self.replies.get(&id).copied()).unwrap_or(before.foot)
            }
            _ => self.levels.height(bar.from, client),
        };
        let top = if ended <= bar.from.at { top.max(end_before) } else { top };
        let lasts = bar.to == Instant::end_of(self.plot.run.end);
        let bottom = if lasts { self.y(bar.to) } else { self.levels.height(bar.to, client) };
        let bottom = self.height_of_release(bar).unwrap_or(bottom);
        [top.min(bottom), bottom]
    }

    /// A client may time out and release in one step. Its bar then ends at the release, not at the
    /// note on the timeout.
    fn height_of_release(&self, bar: &Bar) -> Option<i32> {
        let next = self.levels.after(bar.to)?;
        let said = self.plot.run.record.events.get(next.when.event.0 as usize)?.note()?;
        let is_its_release = matches!(said, Testimony::Ask { ask: Ask::Release, .. })
            && (next.node, next.when.at) == (bar.node, bar.to.at);
        (is_its_release && self.levels.before(bar.to).when < bar.to).then_some(next.y)
    }

    fn letter(&self, client: ProcId, area: Area) -> Shape {
        let name = self.plot.name(client);
        let letter = if name.len() == 2 { name.chars().last() } else { name.chars().next() };
        Shape::Plaque { area, text: String::from_iter(letter) }
    }

    /// Writes the holder's letter on a server's bar, where no sign covers it.
    fn holder(&mut self, bar: &Bar, client: ProcId, on: Area, signs: &mut Vec<Area>) {
        let near = Vec::from_iter(signs.iter().copied().filter(|sign| sign.meets(&on)));
        let is_free = |place: &Area| {
            !near.iter().any(|sign| sign.top - 3 < place.bottom && place.top < sign.bottom + 3)
        };
        for start in (on.top..on.bottom).step_by(HOLDER_EVERY) {
            let tops = (start..on.bottom - HOLDER.1).step_by(2).take(40);
            let mut places = tops.map(|top| Area::sized(on.left, top, HOLDER.0, HOLDER.1));
            if let Some(area) = places.find(is_free) {
                let from = self.picture.time_of(area.bottom).max(bar.from.at);
                self.put(bar.event, Role::Hold, from, self.letter(client, area));
                signs.push(area);
            }
        }
    }

    /// A dashed line beside the node that is cut off, on the side of the cut.
    pub(super) fn cuts(&mut self) {
        let (plot, mut drawn) = (self.plot, Set::new());
        for cut in &plot.spans.cuts {
            let shown = self.picture.shows(cut.event);
            let named = plot.notes.iter().find(|note| note.event == shown).map(|note| note.node);
            // A node of the smaller side loses more links.
            let weight = |node| {
                let alike = plot.spans.cuts.iter().filter(|own| own.at == cut.at);
                (
                    alike.filter(|own| own.from == node || own.to == node).count(),
                    named == Some(node),
                )
            };
            let (near, far) = if weight(cut.to) > weight(cut.from) {
                (cut.to, cut.from)
            } else {
                (cut.from, cut.to)
            };
            let x = self.x(near) + if self.x(far) < self.x(near) { -10 } else { 10 };
            let end = cut.healed.map_or(Instant::end_of(cut.until), |id| plot.instant(id));
            let (top, bottom) = (self.y(plot.instant(cut.event)), self.y(end));
            if drawn.insert((x, top, bottom)) {
                self.stand(
                    cut.event,
                    Role::Ink,
                    [cut.at, cut.until],
                    Shape::Cut { x, top, bottom },
                );
            }
        }
    }
}
