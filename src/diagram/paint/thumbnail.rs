//! The thumbnail of a run, shown under the scrubber.

use super::primitives::{Dash, Fill, Ink, Pen, Primitive, filled, level, pen, through};
use super::shapes::client_bar;
use crate::diagram::palette::Role;
use crate::diagram::picture::{Area, Point};
use crate::diagram::scene::Scene;
use crate::diagram::scene::model::Bar;
use crate::diagram::scene::signs::{SignKind, signs};
use crate::diagram::scene::votes::HeldBy;
use crate::judge::{Finding, IntervalKind};
use crate::run::{NodeKind, Run};
use crate::sim::Micros;

/// The height of the row of marks under the bars.
const MARKS: i32 = 12;

/// The height of one server's strip in a majority lock.
const STRIP: i32 = 2;

/// Bars and signs that stand closer than this look like one.
const CLOSE: i32 = 3;

/// Where a moment lies in a thumbnail of that width.
pub fn thumbnail_x(run: &Run, width: i32, at: Micros) -> i32 {
    let end = u128::from(run.end.0.max(1));
    (u128::from(at.0.min(run.end.0)) * width.max(0) as u128 / end) as i32
}

/// Draws each client's belief and truth from left to right, with overlaps behind them. A row below
/// shows pauses, writes and harm. Each primitive comes with the time from which it may appear
/// without revealing unseen events. Primitives that are clipped at the playhead have time zero.
pub fn thumbnail(run: &Run, width: i32, height: i32) -> Vec<(Micros, Primitive)> {
    let scene = Scene::of(run);
    let x = |at: Micros| thumbnail_x(run, width, at);
    let across = |from: Micros, to: Micros, top: i32, bottom: i32| {
        let left = x(from);
        Area { left, top, right: x(to).max(left + 2), bottom }
    };
    let clients = (run.names().of_kind(NodeKind::Client).count() as i32).max(1);
    let strips = strips(run, &scene);
    let below = if strips.is_empty() { 0 } else { STRIP * strips.len() as i32 + 1 };
    let room = (height - MARKS - below).max(2 * clients);
    let row = (room / clients).min(16);
    let thick = (row * 5 / 9).clamp(1, 8);
    let mut drawn = Vec::new();
    for finding in &run.judgement.findings {
        if let Finding::Overlap { from, to, .. } = finding {
            let area = across(*from, *to, 0, row * clients);
            drawn.push(filled(&area, None, Fill::Tint(Role::Danger), 0));
            let edge = pen(Role::Danger, 10, Dash::Dotted);
            drawn.extend([area.left, area.right].map(|x| Primitive::Line {
                from: Point { x, y: area.top },
                to: Point { x, y: area.bottom },
                pen: edge,
            }));
        }
    }
    for (bar, left, right) in joined(&scene.bars, x) {
        let top = row * i32::from(bar.client.0);
        let across = |top, bottom| Area { left, top, right, bottom };
        match bar.kind {
            IntervalKind::Belief => {
                let role = if bar.stale { Role::Stale } else { Role::Hold };
                let area = across(top, top + thick);
                drawn.push(filled(&area, None, Fill::Ground, 0));
                drawn.push(filled(&area, Some(pen(role, 10, Dash::Solid)), Fill::Hatch(role), 0));
            }
            IntervalKind::Truth => {
                let area = across(top + thick + 1, top + thick + 1 + row / 4);
                drawn.push(filled(&area, None, Fill::Solid(Role::Hold), 0));
            }
            IntervalKind::Promise => {}
        }
    }
    for section in &scene.spans.sections {
        let top = row * i32::from(section.node.0);
        let area = across(section.from, section.to, top + 1, top + thick);
        drawn.push(filled(&area, Some(pen(Role::Ink, 10, Dash::Solid)), Fill::Ground, 0));
    }
    drawn.extend(striped(&strips, row * clients + 1, x));
    let y = height - MARKS / 2;
    drawn.push(level(0, width, y, Pen { ink: Ink::Hairline, tenths: 20, dash: Dash::Solid }));
    let mut drawn: Vec<_> = drawn.into_iter().map(|part| (Micros::ZERO, part)).collect();
    drawn.extend(marks(run, &scene, width, y));
    drawn
}

/// The pauses and signs, each with the time at which it appears.
fn marks(run: &Run, scene: &Scene, width: i32, y: i32) -> Vec<(Micros, Primitive)> {
    let x = |at: Micros| thumbnail_x(run, width, at);
    let mut drawn = Vec::new();
    for pause in &scene.spans.pauses {
        let area = Area {
            left: x(pause.from),
            top: y - 1,
            right: x(pause.to).max(x(pause.from) + 2),
            bottom: y + 1,
        };
        let at = Point { x: x(pause.from).clamp(4, (width - 4).max(4)), y };
        let [left, right] = pause_sign(at);
        let parts = [filled(&area, None, Fill::Solid(Role::Muted), 0), left, right];
        drawn.extend(parts.map(|part| (pause.from, part)));
    }
    let mut last: Vec<(SignKind, Role, i32)> = Vec::new();
    for sign in signs(run) {
        let at = Point { x: x(sign.at).clamp(6, (width - 6).max(6)), y };
        let hidden = |l: &&mut (SignKind, Role, i32)| l.0 == sign.kind && l.1 == sign.role;
        match last.iter_mut().find(hidden) {
            Some(same) if at.x - same.2 < CLOSE => continue,
            Some(same) => same.2 = at.x,
            None => last.push((sign.kind, sign.role, at.x)),
        }
        drawn.extend(mark(sign.kind, sign.role, at).map(|part| (sign.at, part)));
    }
    drawn
}

/// The records of a majority lock, one strip per server.
fn strips<'s>(run: &Run, scene: &'s Scene) -> Vec<Vec<&'s HeldBy>> {
    if scene.held_by.is_empty() {
        return Vec::new();
    }
    let servers = run.names().of_kind(NodeKind::Service);
    servers.map(|node| scene.held_by.iter().filter(|kept| kept.node == node).collect()).collect()
}

/// Draws the strips, starting at `top`.
fn striped(strips: &[Vec<&HeldBy>], top: i32, x: impl Fn(Micros) -> i32) -> Vec<Primitive> {
    let mut drawn = Vec::new();
    for (place, kept) in strips.iter().enumerate() {
        let top = top + STRIP * place as i32;
        drawn.extend(kept.iter().map(|kept| {
            let (left, bottom) = (x(kept.from), top + STRIP - 1);
            let area = Area { left, top, right: x(kept.to).max(left + 2), bottom };
            client_bar(&area, kept.client.0, Role::Hold, false)
        }));
    }
    drawn
}

/// Returns bars with their left and right edges. Merges bars of one kind that are too close to
/// distinguish. This keeps the element count of a long run small.
fn joined(bars: &[Bar], x: impl Fn(Micros) -> i32) -> Vec<(&Bar, i32, i32)> {
    let mut out: Vec<(&Bar, i32, i32)> = Vec::new();
    for bar in bars {
        let (left, right) = (x(bar.from), x(bar.to).max(x(bar.from) + 2));
        let alike = |o: &&mut (&Bar, i32, i32)| {
            (o.0.client, o.0.kind, o.0.stale) == (bar.client, bar.kind, bar.stale)
        };
        match out.iter_mut().rev().find(alike) {
            Some(same) if left - same.2 < CLOSE => same.2 = same.2.max(right),
            _ => out.push((bar, left, right)),
        }
    }
    out
}

fn pause_sign(at: Point) -> [Primitive; 2] {
    let stroke = pen(Role::Muted, 15, Dash::Solid);
    [-2, 2].map(|dx| Primitive::Line {
        from: Point { x: at.x + dx, y: at.y - 4 },
        to: Point { x: at.x + dx, y: at.y + 4 },
        pen: stroke,
    })
}

/// A small icon for a sign. Icons differ in outline as well as in colour.
fn mark(kind: SignKind, role: Role, at: Point) -> Option<Primitive> {
    let thin = Some(pen(role, 15, Dash::Solid));
    let shaped = |points: &[(i32, i32)], pen: Option<Pen>, fill: Fill| {
        Some(Primitive::Path { data: through(at, points, true), pen, fill })
    };
    match kind {
        SignKind::Accepted => {
            shaped(&[(-30, -30), (30, -30), (30, 30), (-30, 30)], None, Fill::Solid(role))
        }
        SignKind::StaleAccepted | SignKind::Duplicate => {
            shaped(&[(-30, -30), (30, -30), (30, 30), (-30, 30)], thin, Fill::Ground)
        }
        SignKind::Rejected => {
            let octagon = [
                (-20, -50),
                (20, -50),
                (50, -20),
                (50, 20),
                (20, 50),
                (-20, 50),
                (-50, 20),
                (-50, -20),
            ];
            shaped(&octagon, thin, Fill::Ground)
        }
        SignKind::Corruption | SignKind::Torn => {
            let star =
                [(0, -60), (18, -18), (60, 0), (18, 18), (0, 60), (-18, 18), (-60, 0), (-18, -18)];
            shaped(&star, None, Fill::Solid(role))
        }
        SignKind::Crash => {
            let bolt = [(10, -60), (-30, 8), (-3, 8), (-14, 60), (32, -14), (3, -14)];
            shaped(&bolt, None, Fill::Solid(role))
        }
        SignKind::Expired => {
            shaped(&[(-30, -40), (30, -40), (-30, 40), (30, 40)], thin, Fill::Ground)
        }
        SignKind::Restart
        | SignKind::Notice
        | SignKind::Clock
        | SignKind::Yes
        | SignKind::No
        | SignKind::Bare => None,
    }
}
