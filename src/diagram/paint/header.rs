//! Draws the header: the lanes' names and status lines.

use lockscope_core::judge::ServerRole;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::Micros;

use super::primitives::{
    Dash, Element, Fill, Ink, Pen, Primitive, filled, in_hue, level, pen, text, upright,
};
use crate::hue::lane_hue;
use crate::layout::measures::{HEADER, name_font};
use crate::palette::Role;
use crate::picture::{Anchor, Area, GroupHeader, Lane, LaneStatus, Picture, Point, Style, Words};
use crate::text_width::{SIZE, width as width_of};

/// The inset of a crowd's name from the edge of its first lane, which may have a frame.
const INSET: i32 = 24;
/// The height of a client's badge.
const BADGE: i32 = 24;

/// Draws the header: name boxes, status lines and the dotted line from a gateway to its resource.
/// Before the first event `at` is `None`, and the full picture shows no status.
pub fn header(picture: &Picture, at: Option<Micros>) -> Vec<Primitive> {
    parts(picture, at).into_iter().flat_map(|(_, part)| part).collect()
}

/// The header as elements, in which each client has its hue.
pub fn heads(picture: &Picture, at: Option<Micros>) -> Vec<Element> {
    parts(picture, at).iter().flat_map(|(hue, part)| in_hue(hue, part)).collect()
}

/// The header's parts, each with the class of its hue.
fn parts(picture: &Picture, at: Option<Micros>) -> Vec<(&'static str, Vec<Primitive>)> {
    if picture.style != Style::Full {
        return story_heads(picture, at.unwrap_or_default());
    }
    let gateways = picture.lanes.windows(2).filter(|pair| pair[0].kind == NodeKind::Gateway);
    let links = gateways.map(|pair| {
        let dotted = pen(Role::Ink, 15, Dash::Dotted);
        level(pair[0].header.right, pair[1].header.left, HEADER / 2, dotted)
    });
    let groups = picture.groups.iter().flat_map(|group| group_header(picture, group, at));
    let lanes = picture.lanes.iter().filter(|lane| !lane.grouped);
    let lanes = lanes.map(|lane| (lane_hue(picture, lane), lane_header(lane, at)));
    [("", links.chain(groups).collect())].into_iter().chain(lanes).collect()
}

/// A lane's box in the diagram of all messages, with its name and its status.
fn lane_header(lane: &Lane, at: Option<Micros>) -> Vec<Primitive> {
    let (rim, role) = match lane.kind {
        NodeKind::Client => (pen(Role::Hold, 15, Dash::Solid), Role::Hold),
        _ => (Pen { ink: Ink::Hairline, tenths: 10, dash: Dash::Solid }, Role::Ink),
    };
    let middle = (lane.header.left + lane.header.right) / 2;
    let line = |y: i32, words: &str, size: i32, strong: bool| Words {
        size,
        strong,
        ..Words::new(words.into(), Point { x: middle, y }, Anchor::Middle)
    };
    let (size, strong) = name_font(&lane.header);
    let name = line(lane.header.top + 18, &lane.label, size, strong);
    let status = at.map(|at| line(lane.header.top + 35, lane.status(at), SIZE, false));
    let mut drawn =
        vec![filled(&lane.header, Some(rim), Fill::Ground, 6), text(&name, Ink::Role(role))];
    drawn.extend(status.map(|status| text(&status, Ink::Role(Role::Muted))));
    drawn
}

/// Takes the status lines out of the story's header. A client's badge still shows a stale belief.
pub fn leave_only_names(picture: &mut Picture) {
    let size = picture.style.text();
    picture.groups.iter_mut().for_each(|group| group.statuses.clear());
    for lane in picture.lanes.iter_mut().filter(|lane| !lane.grouped) {
        lane.statuses.iter_mut().for_each(|status| status.text.clear());
        let Area { left, top, right, .. } = lane.header;
        let wide = (width_of(&lane.label, size, true, false) + 20).min(right - left);
        let left = (lane.x - wide / 2).clamp(left, right - wide);
        lane.header = match lane.kind {
            NodeKind::Client => Area { bottom: top + BADGE, ..lane.header },
            _ => Area::sized(left, top, wide, BADGE),
        };
    }
}

/// The story's header: one box for each name, and the short names of a group's lanes under its box.
/// Each part comes with the class of its hue.
fn story_heads(picture: &Picture, at: Micros) -> Vec<(&'static str, Vec<Primitive>)> {
    let size = picture.style.text();
    let groups = picture.groups.iter().map(|group| {
        let area = &group.area;
        let both = group.status(at).map(|status| format!("{}: {}", group.label, status.text));
        let fits = |words: &String| width_of(words, size, true, false) < area.right - area.left - 4;
        let name = both.filter(fits).unwrap_or_else(|| group.label.clone());
        ("", name_box((NodeKind::Service, size), area, &name, None))
    });
    let lanes = picture.lanes.iter().filter(|lane| !lane.label.is_empty()).map(|lane| {
        if !lane.grouped {
            let mut head =
                name_box((lane.kind, size), &lane.header, &lane.label, lane.status_line(at));
            // Without a status line, the lifeline reaches up to the name.
            if lane.header.bottom - lane.header.top == BADGE {
                let line = Pen { ink: Ink::Hairline, tenths: 20, dash: Dash::Solid };
                head.push(upright(lane.x, lane.header.bottom, picture.header_height, line));
            }
            return (lane_hue(picture, lane), head);
        }
        let at = Point { x: lane.x, y: lane.header.bottom - 2 };
        let words = Words { size, ..Words::new(lane.label.clone(), at, Anchor::Middle) };
        ("", vec![text(&words, Ink::Role(Role::Ink))])
    });
    groups.chain(lanes).collect()
}

/// A name and its status. A client has a badge, which is hollow while its belief is stale.
fn name_box(
    (kind, size): (NodeKind, i32),
    area: &Area,
    name: &str,
    status: Option<&LaneStatus>,
) -> Vec<Primitive> {
    let (x, wide) = ((area.left + area.right) / 2, area.right - area.left);
    let line = |words: &str, y: i32, ink: Ink, strong: bool| {
        let strong = strong && width_of(words, size, true, false) < wide - 2;
        let words = Words::new(words.into(), Point { x, y }, Anchor::Middle);
        text(&Words { size, strong, ..words }, ink)
    };
    let reach = (width_of(name, size, true, false) / 2 + 7).min(wide / 2 - 1).max(BADGE / 2);
    let badge = Area::sized(x - reach, area.top, 2 * reach, BADGE);
    let (shape, ink) = match kind {
        NodeKind::Client if status.is_some_and(|status| status.role == Role::Stale) => {
            let rim = pen(Role::Hold, 18, Dash::Dashed);
            (filled(&badge, Some(rim), Fill::Ground, BADGE / 2), Ink::Role(Role::Hold))
        }
        NodeKind::Client => (filled(&badge, None, Fill::Solid(Role::Hold), BADGE / 2), Ink::Ground),
        NodeKind::Service => (filled(area, None, Fill::Solid(Role::Ink), 6), Ink::Ground),
        NodeKind::Gateway | NodeKind::Resource => {
            let rim = pen(Role::Muted, 10, Dash::Solid);
            (filled(area, Some(rim), Fill::Ground, 6), Ink::Role(Role::Ink))
        }
    };
    let mut drawn = vec![shape, line(name, area.top + 17, ink, true)];
    if let Some(status) =
        status.filter(|own| (1..=wide - 2).contains(&width_of(&own.text, size, false, false)))
    {
        let ink = if kind == NodeKind::Service { ink } else { Ink::Role(status.role) };
        let y = area.bottom - if kind == NodeKind::Client { 2 } else { 7 };
        drawn.push(line(&status.text, y, ink, status.role == Role::Danger));
    }
    drawn
}

/// Draws a group header: the group's name above the short name of each lane.
fn group_header(picture: &Picture, group: &GroupHeader, at: Option<Micros>) -> Vec<Primitive> {
    let hairline = Pen { ink: Ink::Hairline, tenths: 10, dash: Dash::Solid };
    let line = |x: i32, y: i32, words: &str, strong: bool| Words {
        strong,
        ..Words::new(words.into(), Point { x, y }, Anchor::Middle)
    };
    let area = &group.area;
    let mut name = line((area.left + area.right) / 2, area.top + 18, &group.label, true);
    let mut drawn = vec![filled(area, Some(hairline), Fill::Ground, 6)];
    if !group.statuses.is_empty() {
        // A crowd is wider than the window: its middle may be out of sight.
        (name.anchor, name.at.x) = (Anchor::Start, area.left + INSET);
        let said = at.and_then(|at| group.status(at)).map_or("", |said| &said.text);
        let x = name.at.x + width_of(&name.text, SIZE, true, false) + 10;
        let said = Words { anchor: Anchor::Start, ..line(x, name.at.y, said, false) };
        drawn.push(text(&said, Ink::Role(Role::Muted)));
    }
    drawn.push(text(&name, Ink::Role(Role::Ink)));
    let inside = |x: i32| area.left <= x && x <= area.right;
    for lane in picture.lanes.iter().filter(|lane| lane.grouped && inside(lane.x)) {
        let role = lane.role(at.unwrap_or_default());
        let leads = matches!(role, Some(ServerRole::Leads(_)));
        let letter = line(lane.x, area.top + 35, &lane.label, leads);
        let plate =
            Area { left: lane.x - 9, top: area.top + 23, right: lane.x + 9, bottom: area.top + 40 };
        if leads {
            drawn.push(filled(&plate, None, Fill::Solid(Role::Ink), 4));
        } else if role == Some(ServerRole::Seeks) {
            drawn.push(filled(&plate, Some(pen(Role::Muted, 13, Dash::Dotted)), Fill::None, 4));
        }
        drawn.push(text(&letter, if leads { Ink::Ground } else { Ink::Role(Role::Ink) }));
    }
    drawn
}
