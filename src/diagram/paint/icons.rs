//! The diagram's icons. Each is a set of paths around a point, in tenths of a pixel.

use lockscope_core::judge::Ballot;
use lockscope_core::sim::Halt;

use super::primitives::{Dash, Fill, Ink, Pen, Primitive, filled, pen, stroked, tenths, through};
use crate::palette::Role;
use crate::picture::{Area, Point, Shape, TICK};

/// The primitives that draw an icon.
pub(super) fn icon(shape: &Shape, at: Point, role: Role) -> Vec<Primitive> {
    let thin = pen(role, 15, Dash::Solid);
    match shape {
        Shape::PauseSign { how, .. } => stopped(*how, at, role),
        Shape::ClockFace { .. } => {
            let hands: &[&[(i32, i32)]] = &[&[(0, -55), (0, 0), (38, 22)]];
            vec![disc(at, 85, thin), stroke(at, hands, pen(role, 17, Dash::Solid))]
        }
        Shape::Hourglass { .. } => {
            let glass: &[(i32, i32)] = &[(-35, -45), (35, -45), (-35, 45), (35, 45)];
            vec![
                disc(at, 85, thin),
                shaped(at, glass, Some(pen(role, 13, Dash::Solid)), Fill::None),
                shaped(at, &[(-24, 40), (24, 40), (0, 12)], None, Fill::Solid(role)),
            ]
        }
        Shape::Held { .. } => {
            let bars: &[&[(i32, i32)]] = &[&[(-60, 0), (60, 0)]];
            vec![disc(at, 45, thin), stroke(at, bars, pen(role, 20, Dash::Solid))]
        }
        Shape::Accepted { .. } => {
            vec![square(at, 8, None, Fill::Solid(role)), tick(at, Ink::Ground)]
        }
        Shape::StaleAccepted { .. } => {
            let frame = Some(pen(role, 20, Dash::Solid));
            vec![square(at, 8, frame, Fill::Ground), tick(at, Ink::Role(role))]
        }
        Shape::Duplicate { .. } => {
            let frame = Some(pen(role, 20, Dash::Solid));
            let (back, front) =
                (Point { x: at.x + 3, y: at.y - 3 }, Point { x: at.x - 3, y: at.y + 3 });
            let squares =
                [square(back, 7, frame, Fill::Ground), square(front, 7, frame, Fill::Ground)];
            [squares.to_vec(), vec![tick(front, Ink::Role(role))]].concat()
        }
        Shape::Rejected { .. } => rejected(at, role),
        Shape::Corruption { .. } => corruption(at, role),
        Shape::Torn { .. } => torn(at, role),
        Shape::Crash { .. } => {
            let bolt = [(20, -110), (-55, 15), (-5, 15), (-25, 110), (60, -25), (5, -25)];
            vec![shaped(at, &bolt, Some(pen(role, 10, Dash::Solid)), Fill::Solid(role))]
        }
        Shape::Restart { .. } => restart(at, role),
        Shape::Heal { .. } => vec![disc(at, 50, thin), stroke(at, &[&[(-25, 0), (25, 0)]], thin)],

        Shape::Ballot { ballot, .. } => boxes(*ballot, at, role),
        Shape::Yes { .. } => answer(at, Some(true), Role::Hold),
        Shape::No { .. } => answer(at, Some(false), role),
        Shape::Notice { .. } => {
            let diamond = [(0, -60), (60, 0), (0, 60), (-60, 0)];
            vec![shaped(at, &diamond, Some(thin), Fill::Ground)]
        }
        _ => Vec::new(),
    }
}

pub(super) fn disc(at: Point, radius: i32, pen: Pen) -> Primitive {
    Primitive::Circle { at, tenths: radius, pen: Some(pen), fill: Fill::Ground }
}

fn shaped(at: Point, points: &[(i32, i32)], pen: Option<Pen>, fill: Fill) -> Primitive {
    Primitive::Path { data: through(at, points, true), pen, fill }
}

fn stroke(at: Point, lines: &[&[(i32, i32)]], pen: Pen) -> Primitive {
    stroked(lines.iter().map(|line| through(at, line, false)).collect(), pen)
}

fn square(at: Point, half: i32, pen: Option<Pen>, fill: Fill) -> Primitive {
    filled(&Area::around(at, half), pen, fill, 1)
}

fn tick(at: Point, ink: Ink) -> Primitive {
    let pen = Pen { ink, tenths: 20, dash: Dash::Solid };
    stroke(at, &[&[(-40, 0), (-12, 30), (42, -34)]], pen)
}

/// A shield, because a rejection protects the data. A cross would read as a failure.
fn rejected(at: Point, role: Role) -> Vec<Primitive> {
    let right = [(0, -125), (50, -100), (105, -90), (105, 10), (88, 58), (52, 98), (0, 128)];
    let left = right.iter().rev().map(|&(x, y)| (-x, y));
    let shield = Vec::from_iter(right.iter().copied().chain(left));
    let bar = Pen { ink: Ink::Ground, tenths: 28, dash: Dash::Solid };
    vec![shaped(at, &shield, None, Fill::Solid(role)), stroke(at, &[&[(-52, -5), (52, -5)]], bar)]
}

/// A starburst of nine rays with an exclamation mark.
fn corruption(at: Point, role: Role) -> Vec<Primitive> {
    let burst = [
        (0, -165),
        (35, -98),
        (106, -126),
        (90, -52),
        (162, -29),
        (104, 18),
        (143, 83),
        (67, 80),
        (56, 155),
        (0, 104),
        (-56, 155),
        (-67, 80),
        (-143, 83),
        (-104, 18),
        (-162, -29),
        (-90, -52),
        (-106, -126),
        (-35, -98),
    ];
    let ground = Pen { ink: Ink::Ground, tenths: 30, dash: Dash::Solid };
    vec![
        shaped(at, &burst, None, Fill::Solid(role)),
        stroke(at, &[&[(0, -62), (0, 15)]], ground),
        stroke(at, &[&[(0, 38), (0, 64)]], ground),
    ]
}

/// A torn square with one solid half.
fn torn(at: Point, role: Role) -> Vec<Primitive> {
    let whole = [(-85, -85), (15, -85), (-20, -45), (20, -5), (-20, 40), (15, 85), (-85, 85)];
    let missing = [(45, -85), (85, -85), (85, 85), (45, 85), (10, 40), (50, -5), (10, -45)];
    vec![
        shaped(at, &whole, Some(pen(role, 15, Dash::Solid)), Fill::Solid(role)),
        shaped(at, &missing, Some(pen(role, 15, Dash::Dotted)), Fill::Ground),
    ]
}

/// Two strokes for a pause, a moon for a suspended host, a snowflake for a frozen machine.
fn stopped(how: Halt, at: Point, role: Role) -> Vec<Primitive> {
    let around = disc(at, 80, pen(role, 15, Dash::Solid));
    let lines = |lines: &[&[(i32, i32)]], width| stroke(at, lines, pen(role, width, Dash::Solid));
    match how {
        Halt::Pause => vec![around, lines(&[&[(-22, -35), (-22, 35)], &[(22, -35), (22, 35)]], 20)],
        Halt::Suspend => {
            let moon = [
                (8, -48),
                (-18, -42),
                (-40, -20),
                (-44, 10),
                (-28, 36),
                (0, 48),
                (28, 40),
                (44, 16),
                (18, 22),
                (-6, 8),
                (-10, -18),
            ];
            vec![around, shaped(at, &moon, None, Fill::Solid(role))]
        }
        Halt::Freeze => {
            let star: &[&[(i32, i32)]] =
                &[&[(0, -48), (0, 48)], &[(-42, -24), (42, 24)], &[(-42, 24), (42, -24)]];
            vec![around, lines(star, 15)]
        }
    }
}

/// The eye icons of watches, open or shut.
pub(super) fn eyes(ends: &[[Point; 2]], open: bool, role: Role) -> Vec<Primitive> {
    let line = pen(role, 14, Dash::Solid);
    let (mut lids, mut lashes, mut pupils) = (String::new(), String::new(), String::new());
    for [at, _] in ends {
        let (x, y) = (at.x * 10, at.y * 10);
        let p = |dx: i32, dy: i32| format!("{} {}", tenths(x + dx), tenths(y + dy));
        let lash =
            |from: (i32, i32), to: (i32, i32)| format!("M{}L{}", p(from.0, from.1), p(to.0, to.1));
        if open {
            let (left, right) = (p(-80, 0), p(80, 0));
            lids += &format!("M{left}Q{} {right}Q{} {left}Z", p(0, -90), p(0, 90));
            pupils += &format!("M{}a2.2 2.2 0 1 0 4.4 0a2.2 2.2 0 1 0 -4.4 0Z", p(-22, 0));
        } else {
            lids += &format!("M{}Q{} {}", p(-70, -15), p(0, 65), p(70, -15));
            lashes += &lash((-42, 14), (-58, 38));
            lashes += &lash((0, 26), (0, 52));
            lashes += &lash((42, 14), (58, 38));
        }
    }
    if open {
        return vec![
            Primitive::Path { data: lids, pen: Some(line), fill: Fill::Ground },
            Primitive::Path { data: pupils, pen: None, fill: Fill::Solid(role) },
        ];
    }
    // Clear the background so that other lines do not look like part of the icon.
    let ground = Pen { ink: Ink::Ground, tenths: 45, dash: Dash::Solid };
    vec![stroked(lids.clone(), ground), stroked(lids + &lashes, line)]
}

/// Three quarters of a circle that end in an arrow.
fn restart(at: Point, role: Role) -> Vec<Primitive> {
    let (x, y) = (at.x * 10, at.y * 10);
    let arc =
        format!("M{} {}A5 5 0 1 1 {} {}", tenths(x + 50), tenths(y), tenths(x), tenths(y - 50));
    vec![
        disc(at, 90, pen(role, 15, Dash::Solid)),
        stroked(arc, pen(role, 20, Dash::Solid)),
        shaped(at, &[(-5, -85), (40, -50), (-5, -15)], None, Fill::Solid(role)),
    ]
}

/// A row of boxes, one per reply, starting at the top left corner.
fn boxes(ballot: Ballot, at: Point, role: Role) -> Vec<Primitive> {
    let place = |index: i32| Point { x: at.x + TICK * index + TICK / 2, y: at.y + TICK / 2 };
    let boxes = ballot.answers().enumerate();
    boxes.flat_map(|(index, said)| answer(place(index as i32), said, role)).collect()
}

/// A small box: a tick for yes, a stroke for no, nothing for no answer.
fn answer(at: Point, said: Option<bool>, role: Role) -> Vec<Primitive> {
    let dash = if said.is_none() { Dash::Dotted } else { Dash::Solid };
    let frame = square(at, TICK / 2 - 1, Some(pen(role, 13, dash)), Fill::Ground);
    let bold = pen(role, 17, Dash::Solid);
    let inside = match said {
        Some(true) => Some(stroke(at, &[&[(-27, 2), (-8, 22), (27, -22)]], bold)),
        Some(false) => Some(stroke(at, &[&[(-24, 0), (24, 0)]], bold)),
        None => None,
    };
    std::iter::once(frame).chain(inside).collect()
}
