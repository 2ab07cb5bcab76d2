//! The calmer look that some shapes have in the story's picture.

use super::arrows::message_arrow;
use super::primitives::{Dash, Fill, Ink, Pen, Primitive, filled, pen, stroked, through, upright};
use super::shapes::paths;
use crate::palette::Role;
use crate::picture::{Fate, Point, Shape, Style};

/// The primitives that draw a shape in a picture of this style.
pub fn styled(style: Style, shape: &Shape, role: Role) -> Vec<Primitive> {
    let solid = |ink, tenths| Pen { ink, tenths, dash: Dash::Solid };
    match *shape {
        // Hatching is kept for a stale holder.
        Shape::Belief { area } if role != Role::Stale => {
            vec![filled(&area, Some(pen(role, 15, Dash::Solid)), Fill::Tint(role), 0)]
        }
        // A request has its client's colour in both diagrams.
        Shape::Message { .. } if style == Style::Full && role == Role::Ink => {
            paths(shape, Role::Hold)
        }
        _ if style == Style::Full => paths(shape, role),
        Shape::Lifeline { x, top, bottom, .. } => {
            vec![upright(x, top, bottom, solid(Ink::Hairline, 20))]
        }
        // One tint would be too faint behind a bar.
        Shape::Band { area } => vec![filled(&area, None, Fill::Tint(role), 5); 2],
        Shape::Box { area } => vec![filled(&area, None, Fill::Tint(role), 5)],
        Shape::Truth { area } => vec![filled(&area, None, Fill::Solid(role), 2)],
        Shape::Cut { x, top, bottom } => vec![upright(x, top, bottom, pen(role, 13, Dash::Dashed))],
        Shape::Fold { ref across, y } => match across[..] {
            [left, right] => fold(left, right, y, role),
            _ => paths(shape, role),
        },
        Shape::Message { ref track, fate, soft, .. } => {
            let mut drawn = message_arrow(track, fate, false, role);
            // Dashes mean a reply here. They must not tell of a loss that is still to come.
            if let Some(Primitive::Path { pen: Some(line), .. }) = drawn.first_mut() {
                *line = if soft { pen(role, 12, Dash::Dashed) } else { pen(role, 15, Dash::Solid) };
            }
            drawn
        }
        Shape::Yes { at } => {
            let tick = through(at, &[(-36, 2), (-10, 28), (36, -26)], false);
            vec![
                disc(at, solid(Ink::Ground, 13), Fill::Solid(role)),
                stroked(tick, solid(Ink::Ground, 18)),
            ]
        }
        Shape::No { at } => {
            let cross = [-28, 28].map(|y| through(at, &[(-28, y), (28, -y)], false)).concat();
            let grey = |tenths| pen(Role::Muted, tenths, Dash::Solid);
            vec![disc(at, grey(10), Fill::Ground), stroked(cross, grey(16))]
        }
        Shape::Held { at } => vec![disc(at, pen(role, 13, Dash::Dotted), Fill::Ground)],
        _ => paths(shape, role),
    }
}

/// Draws a folded row's two-headed arrow. `left` and `right` are the x ranges of its halves.
fn fold(left: (i32, i32), right: (i32, i32), y: i32, role: Role) -> Vec<Primitive> {
    let half =
        |from, to| message_arrow(&[from, to].map(|x| Point { x, y }), Fate::Arrives, false, role);
    [half(left.1, left.0), half(right.0, right.1)].concat()
}

fn disc(at: Point, rim: Pen, fill: Fill) -> Primitive {
    Primitive::Circle { at, tenths: 85, pen: Some(rim), fill }
}
