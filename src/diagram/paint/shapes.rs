//! Converts shapes to drawing primitives. Draws bars, lines and boxes itself, and delegates arrows
//! and icons.

use super::arrows::{arrow_head, arrows, message_arrow, replication_round};
use super::icons::{eyes, icon};
use super::primitives::{
    Dash, Fill, Ink, Pen, Primitive, filled, level, pen, stroked, text, through, upright,
};
use crate::palette::Role;
use crate::picture::{
    Anchor, Area, EMPTY_QUEUE, Point, SEAT, Shape, Words, more_words, seat_width,
};
use crate::text_width::{FIGURES, SIZE};

/// The primitives that draw a shape in a role, from back to front.
pub fn paths(shape: &Shape, role: Role) -> Vec<Primitive> {
    let framed =
        |area, tenths, dash, fill| vec![filled(area, Some(pen(role, tenths, dash)), fill, 0)];
    match shape {
        Shape::Lifeline { x, top, bottom, dashed } => {
            let dash = if *dashed { Dash::Dashed } else { Dash::Solid };
            vec![upright(*x, *top, *bottom, pen(role, 15, dash))]
        }
        Shape::Tick { left, right, y } | Shape::Rung { left, right, y } => {
            vec![level(*left, *right, *y, pen(role, 10, Dash::Solid))]
        }
        Shape::Fold { across, y } => across.iter().flat_map(|a| fold(*a, *y, role)).collect(),
        Shape::Guide { from, to } => {
            let pen = Pen { ink: Ink::Hairline, tenths: 10, dash: Dash::Solid };
            vec![Primitive::Line { from: *from, to: *to, pen }]
        }
        Shape::Dot { at, radius } => vec![dots(&[at.x], at.y, *radius, role)],
        Shape::Dots { xs, y, radius } => vec![dots(xs, *y, *radius, role)],
        Shape::Backing { area } => vec![filled(area, None, Fill::Ground, 3)],
        Shape::Band { area } => band(area, role),
        Shape::Fog { area } => vec![filled(area, None, Fill::Tint(role), 6)],
        Shape::Box { area } => {
            vec![filled(area, Some(pen(role, 15, Dash::Solid)), Fill::Ground, 8)]
        }
        Shape::Belief { area } => framed(area, 15, Dash::Solid, Fill::Hatch(role)),
        Shape::Truth { area } => vec![filled(area, None, Fill::Solid(role), 0)],
        Shape::PromiseEnd { left, right, y } => {
            vec![level(*left, *right, *y, pen(role, 20, Dash::Dotted))]
        }
        Shape::Cap { left, right, y } => vec![level(*left, *right, *y, pen(role, 25, Dash::Solid))],
        Shape::Waiting { area } => framed(area, 15, Dash::Dotted, Fill::None),
        Shape::Section { area } => framed(area, 15, Dash::Solid, Fill::Ground),
        Shape::Kept { area, whose } | Shape::Silent { area, whose } => {
            vec![client_bar(area, *whose, role)]
        }
        Shape::Valid { area } => framed(area, 13, Dash::Solid, Fill::Ground),
        Shape::Ladder { x, top, bottom } => ladder(*x, *top, *bottom, role),
        Shape::Message { track, fate, soft, .. } => message_arrow(track, *fate, *soft, role),
        Shape::Plate { at, text, width } => plate(*at, text, *width, role),
        Shape::Words(words) => vec![text(words, Ink::Role(role))],
        Shape::Cut { x, top, bottom } => jagged(*x, *top, *bottom, role),
        Shape::Round { legs, acks, decides } => replication_round(legs, acks, *decides, role),
        Shape::Watch { ends, fired } => watch(ends, *fired, role),
        Shape::Fan { legs } => vec![arrows(legs, 7, role)],
        Shape::Seats { at, seats, more } => queue(*at, seats, *more, role),
        Shape::Plaque { area, text } => plaque(area, text, role),
        Shape::Stopwatch { area } => vec![bracket(area, role)],
        Shape::Hand { from, to } => vec![
            Primitive::Line { from: *from, to: *to, pen: pen(role, 15, Dash::Dashed) },
            arrow_head(*from, *to, 80, role),
        ],

        Shape::Ballot { at, .. } => icon(shape, *at, role),
        _ => shape.icon().map_or_else(Vec::new, |(at, _)| icon(shape, at, role)),
    }
}

/// A row of dots as one path, because a crowd has more than a thousand of them.
fn dots(xs: &[i32], y: i32, radius: i32, role: Role) -> Primitive {
    let arc = |across: i32| format!("a{radius} {radius} 0 1 0 {across} 0");
    let circle = arc(2 * radius) + &arc(-2 * radius);
    let data = xs.iter().map(|x| format!("M{} {y}", x - radius) + &circle).collect();
    // A rim sets a large dot off from the bar behind it.
    let pen = (radius > 4).then_some(Pen { ink: Ink::Ground, tenths: 12, dash: Dash::Solid });
    Primitive::Path { data, pen, fill: Fill::Solid(role) }
}

fn plaque(area: &Area, words: &str, role: Role) -> Vec<Primitive> {
    let at = Point { x: (area.left + area.right) / 2, y: area.top + 13 };
    // A single letter has room for a larger size.
    let size = if words.len() == 1 { SIZE + 1 } else { SIZE };
    let words = Words { strong: true, size, ..Words::new(words.into(), at, Anchor::Middle) };
    vec![filled(area, None, Fill::Solid(role), 4), text(&words, Ink::Ground)]
}

/// Draws watches: an eye icon and a curve to the watched target. The eye opens when the watch
/// fires.
fn watch(ends: &[[Point; 2]], fired: bool, role: Role) -> Vec<Primitive> {
    let dash = if fired { Dash::Solid } else { Dash::Dashed };
    let (mut curves, mut drawn) = (String::new(), Vec::new());
    for [from, to] in ends.iter().filter(|ends| ends[0] != ends[1]) {
        let side = if to.x < from.x { -8 } else { 8 };
        let (bend, dip) = ((from.x + to.x) / 2, from.y.max(to.y) + 14);
        curves.push_str(&format!("M{} {}Q{bend} {dip} {} {}", from.x + side, from.y, to.x, to.y));
    }
    if !curves.is_empty() {
        drawn.push(stroked(curves, pen(role, 12, dash)));
    }
    drawn.extend(eyes(ends, fired, role));
    drawn
}

/// Draws the entries of a queue side by side.
fn queue(at: Point, seats: &[(String, bool)], more: usize, role: Role) -> Vec<Primitive> {
    let word = |x: i32, words: &str, anchor: Anchor, strong: bool| Words {
        strong,
        ..Words::new(words.into(), Point { x, y: at.y + 13 }, anchor)
    };
    if seats.is_empty() {
        return vec![text(&word(at.x, EMPTY_QUEUE, Anchor::Start, false), Ink::Role(Role::Muted))];
    }
    let (mut drawn, mut x) = (Vec::new(), at.x);
    for (name, holds) in seats {
        let wide = seat_width(name);
        let area = Area { left: x, top: at.y + 1, right: x + wide - 1, bottom: at.y + SEAT };
        let (fill, ink) = match holds {
            true => (Fill::Solid(role), Ink::Ground),
            false => (Fill::Ground, Ink::Role(Role::Ink)),
        };
        drawn.push(filled(&area, Some(pen(role, 13, Dash::Solid)), fill, 2));
        drawn.push(text(&word(x + wide / 2, name, Anchor::Middle, true), ink));
        x += wide;
    }
    let more = more_words(more);
    if !more.is_empty() {
        drawn.push(text(&word(x + 4, &more, Anchor::Start, false), Ink::Role(Role::Muted)));
    }
    drawn
}

fn band(area: &Area, role: Role) -> Vec<Primitive> {
    let edge = pen(role, 15, Dash::Dotted);
    let at = Point { x: area.left, y: area.top };
    let high = (area.bottom - area.top) * 10;
    let bracket = [(60, 20), (20, 20), (20, high - 20), (60, high - 20)];
    vec![
        filled(area, None, Fill::Tint(role), 0),
        level(area.left, area.right, area.top, edge),
        level(area.left, area.right, area.bottom, edge),
        stroked(through(at, &bracket, false), pen(role, 20, Dash::Solid)),
    ]
}

/// A bracket that is open to the right.
fn bracket(area: &Area, role: Role) -> Primitive {
    let at = Point { x: area.left, y: area.top };
    let (wide, high) = ((area.right - area.left) * 10, (area.bottom - area.top) * 10);
    let data = through(at, &[(wide, 0), (0, 0), (0, high), (wide, high)], false);
    stroked(data, pen(role, 15, Dash::Solid))
}

/// A slim bar. Its pattern and a letter beside it identify the client.
fn client_bar(area: &Area, whose: u16, role: Role) -> Primitive {
    let outline = Some(pen(role, 13, Dash::Solid));
    match whose % 4 {
        0 => filled(area, None, Fill::Solid(role), 0),
        1 => filled(area, outline, Fill::Tint(role), 0),
        2 => filled(area, outline, Fill::Ground, 0),
        _ => filled(area, Some(pen(role, 13, Dash::Dashed)), Fill::Tint(role), 0),
    }
}

/// Draws an axis break across a lane: two waves with the background colour between them.
fn fold((left, right): (i32, i32), y: i32, role: Role) -> Vec<Primitive> {
    let wave = |y: i32| {
        let mut data = format!("M{left} {y}");
        for (from, bend) in (left..right).step_by(8).zip([y - 4, y + 4].into_iter().cycle()) {
            data.push_str(&format!("Q{} {bend} {} {y}", from + 4, from + 8));
        }
        data
    };
    let ground = Pen { ink: Ink::Ground, tenths: 50, dash: Dash::Solid };
    let line = pen(role, 12, Dash::Solid);
    vec![stroked(wave(y), ground), stroked(wave(y - 3), line), stroked(wave(y + 3), line)]
}

fn ladder(x: i32, top: i32, bottom: i32, role: Role) -> Vec<Primitive> {
    let mut data = format!("M{} {top}V{bottom}M{} {top}V{bottom}", x - 5, x + 5);
    for y in (top + 8..bottom).step_by(8) {
        data.push_str(&format!("M{} {y}H{}", x - 5, x + 5));
    }
    // Hide the lifeline while the process is paused.
    let clear = Area { left: x - 5, top, right: x + 5, bottom };
    vec![filled(&clear, None, Fill::Ground, 0), stroked(data, pen(role, 15, Dash::Solid))]
}

fn jagged(x: i32, top: i32, bottom: i32, role: Role) -> Vec<Primitive> {
    let mut data = format!("M{x} {top}");
    let (mut y, mut side) = (top + 6, 5);
    while y < bottom {
        data.push_str(&format!("L{} {y}", x + side));
        side = -side;
        y += 8;
    }
    data.push_str(&format!("L{x} {bottom}"));
    vec![stroked(data, pen(role, 20, Dash::Solid))]
}

fn plate(at: Point, figures: &str, width: i32, role: Role) -> Vec<Primitive> {
    let left = at.x - width / 2;
    let area = Area { left, top: at.y - 9, right: left + width, bottom: at.y + 9 };
    let words = Words {
        size: FIGURES,
        strong: true,
        mono: true,
        ..Words::new(figures.into(), Point { x: at.x, y: at.y + 5 }, Anchor::Middle)
    };
    let frame = filled(&area, Some(pen(role, 15, Dash::Solid)), Fill::Ground, 4);
    vec![frame, text(&words, Ink::Role(role))]
}
