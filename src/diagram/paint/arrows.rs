//! Draws messages: single arrows, bundles and replication rounds.

use super::icons::disc;
use super::primitives::{Dash, Fill, Primitive, pen, push_tenths, stroked, through, trace};
use crate::palette::Role;
use crate::picture::{Fate, Point};

/// Draws one message. Its end shows its fate.
pub(super) fn message_arrow(track: &[Point], fate: Fate, soft: bool, role: Role) -> Vec<Primitive> {
    let dash = if fate == Fate::Lost { Dash::Dashed } else { Dash::Solid };
    let width = if soft { 10 } else { 15 };
    let origin = Point::default();
    let points: Vec<(i32, i32)> = track.iter().map(|p| (p.x * 10, p.y * 10)).collect();
    let line = stroked(through(origin, &points, false), pen(role, width, dash));
    let Some(&[from, to]) = track.last_chunk() else {
        return vec![line];
    };
    match fate {
        Fate::Arrives => vec![line, arrow_head(from, to, if soft { 60 } else { 80 }, role)],
        Fate::Lost => vec![line, cross(to, (to.x - from.x).signum(), role)],
        Fate::Open => vec![line, disc(to, 35, pen(role, 15, Dash::Solid))],
    }
}

/// Draws thin arrows as one filled path. Straight lines have no area, so only the heads show the
/// fill.
pub(super) fn arrows(legs: &[[Point; 2]], tenths: i32, role: Role) -> Primitive {
    let mut data = String::new();
    for [from, to] in legs {
        let points = [*from, *to].map(|p| (p.x * 10, p.y * 10));
        trace(&mut data, Point::default(), &points);
        // Start the head at the line's end. Relative coordinates keep a path of many arrows short.
        let [(bx, by), (cx, cy)] = head(*from, *to, 50);
        data.push_str("m0 0");
        for (sign, n) in [('l', bx), (' ', by), (' ', cx - bx), (' ', cy - by)] {
            data.push(sign);
            push_tenths(&mut data, n);
        }
        data.push('z');
    }
    let pen = Some(pen(role, tenths, Dash::Solid));
    Primitive::Path { data, pen, fill: Fill::Solid(role) }
}

/// Draws a replication round: thin arrows, and dots for the acknowledgements.
pub(super) fn replication_round(
    legs: &[[Point; 2]],
    acks: &[Point],
    decides: Option<Point>,
    role: Role,
) -> Vec<Primitive> {
    let mut drawn = vec![arrows(legs, 8, role)];
    drawn.extend(acks.iter().map(|at| disc(*at, 25, pen(role, 13, Dash::Solid))));
    drawn.extend(decides.map(|at| Primitive::Circle {
        at,
        tenths: 45,
        pen: None,
        fill: Fill::Solid(Role::Ink),
    }));
    drawn
}

/// A filled triangle whose tip is the end of a line; `long` in tenths of a pixel.
pub(super) fn arrow_head(from: Point, to: Point, long: i64, role: Role) -> Primitive {
    let [b, c] = head(from, to, long);
    let data = through(to, &[(0, 0), b, c], true);
    Primitive::Path { data, pen: None, fill: Fill::Solid(role) }
}

/// The two rear corners of an arrow head, relative to its tip, in tenths of a pixel.
fn head(from: Point, to: Point, long: i64) -> [(i32, i32); 2] {
    let (dx, dy) = (i64::from(to.x - from.x), i64::from(to.y - from.y));
    // Compute the length in hundredths so that the tenths are accurate.
    let length = ((dx * dx + dy * dy) * 10_000).isqrt().max(1);
    let along = |n: i64| n * 100 * long / length;
    let across = |n: i64| n * 100 * long * 2 / 5 / length;
    let (bx, by) = (-along(dx), -along(dy));
    let corner = |side: i64| ((bx - side * across(dy)) as i32, (by + side * across(dx)) as i32);
    [corner(1), corner(-1)]
}

/// The icon of a lost message: a cross with a short bar behind it.
fn cross(at: Point, side: i32, role: Role) -> Primitive {
    let bar = side * 80;
    let strokes = [[(-45, -45), (45, 45)], [(-45, 45), (45, -45)], [(bar, -60), (bar, 60)]];
    let data: String = strokes.iter().map(|s| through(at, s, false)).collect();
    stroked(data, pen(role, 20, Dash::Solid))
}
