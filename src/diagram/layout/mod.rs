//! Places a scene: gives each mark its position, and each label a free slot.

mod bars;
mod composer;
mod consensus;
pub(super) mod cut_names;
mod cuts;
mod folds;
mod group_slots;
mod labels;
mod lanes;
mod lifelines;
pub(super) mod measures;
mod messages;
mod overlaps;
mod pauses;
mod queue;
mod retries;
pub(super) mod signs;
mod status_lines;
pub(super) mod time_axis;
mod votes;

use composer::Composer;
use labels::place_labels;
use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, sort_by_key};
use measures::HEADER;
use time_axis::{Frozen, knots, ticks};

use super::picture::{Knot, Picture};
use super::scene::Scene;
use super::scene::signs::{Sign, signs};

/// The maximum number of layout passes. Each retry adds room for labels that did not fit.
const ROUNDS: usize = 4;
/// The height added for a label that did not fit.
const ROOM: i32 = 14;

/// Lays a run out.
pub fn layout(run: &Run, width: i32) -> Picture {
    laid_out(run, width, Purpose::Alone)
}

/// Lays out a run during a drag. `map` fixes all heights up to and including the dragged edge. Only
/// later events move.
pub fn layout_frozen(run: &Run, width: i32, map: &Frozen, edge: Micros) -> Picture {
    laid_out(run, width, Purpose::Drag(map, edge))
}

/// Lays two runs out so that the same moment lies at the same height in both.
pub fn layout_both(runs: [&Run; 2], width: i32) -> [Picture; 2] {
    let [one, other] = runs.map(|run| laid_out(run, width, Purpose::Alone));
    let map = Frozen::both(&one, &other);
    runs.map(|run| laid_out(run, width, Purpose::Comparison(&map)))
}

#[derive(Clone, Copy)]
enum Purpose<'m> {
    Alone,
    /// The map fixes the heights up to this edge.
    Drag(&'m Frozen, Micros),
    /// The map fixes all heights, so a label cannot ask for more room.
    Comparison(&'m Frozen),
}

fn laid_out(run: &Run, width: i32, purpose: Purpose) -> Picture {
    let (frozen, is_compared) = match purpose {
        Purpose::Alone => (None, false),
        Purpose::Drag(map, edge) => (Some((map, edge)), false),
        Purpose::Comparison(map) => (Some((map, Micros(u64::MAX))), true),
    };
    let scene = Scene::of(run);
    let signs = signs(run);
    let mut extra = vec![0; scene.moments.len()];
    let knots = |extra: &[i32]| knots(&scene, HEADER + 22, extra, frozen);
    for _ in 1..ROUNDS {
        let knots = knots(&extra);
        let (picture, missing) = compose(run, &scene, &signs, width, knots, is_compared);
        if missing.is_empty() {
            return picture;
        }
        for y in missing {
            let next = picture.knots.partition_point(|k| k.y <= y);
            if let Some(room) = next.checked_sub(1).and_then(|i| extra.get_mut(i)) {
                *room += ROOM;
            }
        }
    }
    compose(run, &scene, &signs, width, knots(&extra), is_compared).0
}

/// One layout pass. Also returns the y coordinates of the required labels that did not fit.
///
/// The order matters: some marks take only the space that earlier marks leave free.
fn compose(
    run: &Run,
    scene: &Scene,
    signs: &[Sign],
    width: i32,
    knots: Vec<Knot>,
    drops_crossed: bool,
) -> (Picture, Vec<i32>) {
    let mut composer = Composer::new(run, scene, width, knots);
    composer.lifelines();
    composer.overlaps();
    composer.bars();
    composer.broken_promises();
    composer.held_by();
    composer.vote_counts();
    composer.retry_delays();
    composer.lapses();
    composer.sections();
    composer.pauses();
    scene.folds.iter().for_each(|fold| composer.fold(fold));
    let arrow_ends = composer.signs(signs);
    composer.holder_names();
    scene.spans.cuts.iter().for_each(|cut| composer.cut(cut));
    composer.watches();
    composer.rounds();
    composer.queue_states();
    scene.flights.iter().for_each(|flight| composer.flight(flight, &arrow_ends));
    scene.bundles.iter().for_each(|bundle| composer.bundle(bundle));
    let Composer { mut picture, mut space, mut marks, labels, bands, left, .. } = composer;
    let time_of = |y| picture.time_of(y);
    let missing = place_labels(labels, &mut space, &bands, &mut marks, &time_of, drops_crossed);
    ticks(run, scene, &picture, left, &mut marks);
    sort_by_key(&mut marks, |m| (m.shape.behaviour().layer, m.bounds.top, m.event));
    picture.marks = marks;
    (picture, missing)
}
