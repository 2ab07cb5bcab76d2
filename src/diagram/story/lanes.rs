//! Fits the lanes into the width: lock service, clients, resources.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{ProcId, What};

use super::plot::Plot;
use crate::layout::short_names::cut_short;
use crate::picture::{Area, GroupHeader, Lane, LaneStatus, Picture, Style};
use crate::scene::names::lane_order;
use crate::text_width::{fit, width};

/// From this width on, servers can have lanes of their own.
const WIDE: i32 = 520;
/// From this width on, text is larger.
const LARGE: i32 = 720;
/// The size of the text in a narrow picture, and in a wide one.
const TEXT: [i32; 2] = [13, 14];
/// The least and the greatest width of a column.
const COLUMN: [i32; 2] = [44, 250];
/// The distance between the servers of a group.
const SERVER: i32 = 24;
/// The greatest width of the box around a name.
const NAME_BOX: i32 = 156;
/// The height of the row that names the lanes of a group.
const MEMBERS: i32 = 18;

/// The nodes under one name.
struct Column {
    nodes: Vec<ProcId>,
    kind: NodeKind,
    /// Each node has a lane of its own.
    unfolded: bool,
}

/// A picture with lanes and headers, and no marks yet.
pub(super) fn frame(plot: &Plot, room: i32) -> Picture {
    let size = TEXT[usize::from(room >= LARGE)];
    let columns = columns(plot, room);
    let (left, widths) = widths(&columns, room);
    let bottom = 4 * size - 8;
    let members = if columns.iter().any(|column| column.unfolded) { MEMBERS } else { 0 };
    let mut picture = Picture {
        width: room.max(left + widths.iter().sum::<i32>()),
        room,
        header_height: bottom + members + 4,
        style: Style::Story { text: size },
        ..Picture::default()
    };
    let mut left = left;
    for (column, wide) in columns.iter().zip(widths) {
        let inset = match (column.unfolded, column.kind) {
            (true, NodeKind::Client) => 2,
            (true, _) => (wide - NAME_BOX.max(SERVER * column.nodes.len() as i32 + 12)) / 2,
            (false, _) => (wide - NAME_BOX) / 2,
        };
        let inset = inset.max(if wide > 64 { 2 } else { 1 });
        add(
            plot,
            column,
            Area { left: left + inset, top: 6, right: left + wide - inset, bottom },
            &mut picture,
        );
        left += wide;
    }
    picture
}

fn columns(plot: &Plot, room: i32) -> Vec<Column> {
    let (run, names) = (plot.run, plot.run.names());
    let mut order = lane_order(run);
    let acts =
        |node| run.record.events.iter().any(|e| e.node == node && !matches!(e.what, What::Start));
    let uses_service = names.of_kind(NodeKind::Service).any(|node| {
        let in_story = plot.notes.iter().any(|note| note.node == node)
            || plot.spans.cuts.iter().any(|cut| cut.from == node || cut.to == node);
        in_story || acts(node) || run.record.messages.iter().any(|message| message.to == node)
    });
    order.retain(|node| match names.node(*node).kind {
        NodeKind::Resource => !names.cells.is_empty() || acts(*node),
        NodeKind::Service => uses_service,
        NodeKind::Client | NodeKind::Gateway => true,
    });
    let cramped = order.len() as i32 * (COLUMN[0] + 18) > room;
    let mut columns: Vec<Column> = Vec::new();
    for node in order {
        let kind = names.node(node).kind;
        let joins = match kind {
            NodeKind::Service => names.group.is_some() || cramped,
            NodeKind::Client => plot.crowd,
            NodeKind::Gateway | NodeKind::Resource => false,
        };
        match columns.last_mut().filter(|last| joins && last.kind == kind) {
            Some(last) => last.nodes.push(node),
            None => columns.push(Column {
                nodes: vec![node],
                kind,
                unfolded: joins && kind == NodeKind::Client,
            }),
        }
    }
    let others = (COLUMN[0] + 18) * columns.len() as i32;
    if let Some(servers) = columns.first_mut().filter(|_| names.group.is_some() && uses_service) {
        let fits = room >= WIDE.max(others + SERVER * servers.nodes.len() as i32);
        servers.unfolded =
            fits && (names.deployment.is_independent() || singles_out_a_server(plot));
    }
    columns
}

/// Whether a fault or the words concern one server of a consensus group.
fn singles_out_a_server(plot: &Plot) -> bool {
    let run = plot.run;
    let serves = |node| run.names().member(node).is_some();
    let mut stops = plot.spans.downs.iter().chain(&plot.spans.pauses);
    let mut told = plot.told.iter().map(|id| run.record.event(*id).note());
    stops.any(|stop| serves(stop.node))
        || plot.spans.cuts.iter().any(|cut| serves(cut.from) && serves(cut.to))
        || told.any(|note| matches!(note, Some(Testimony::Stand(_) | Testimony::Decide(..))))
}

/// The left margin, and the width of each column.
fn widths(columns: &[Column], room: i32) -> (i32, Vec<i32>) {
    let count = (columns.len() as i32).max(1);
    let extra = |column: &Column| match (column.unfolded, column.kind) {
        (true, NodeKind::Service) => SERVER * (column.nodes.len() as i32 - 2).max(2),
        _ => 0,
    };
    let free = room - columns.iter().map(extra).sum::<i32>();
    let is_crowd = |column: &Column| column.unfolded && column.kind == NodeKind::Client;
    if columns.iter().any(is_crowd) {
        let each = (free / 6).max(80).min(free / (count + 1)).max(COLUMN[0]);
        let rest = (free - each * (count - 1)).max(2 * COLUMN[0]);
        return (
            0,
            columns.iter().map(|c| if is_crowd(c) { rest } else { each + extra(c) }).collect(),
        );
    }
    // Results stand right of the last lane, if the other lanes can spare the room.
    let results = if room >= LARGE {
        164
    } else if room >= WIDE {
        116
    } else {
        90
    };
    let each = (2 * (free - results) / (2 * count - 1)).max(72).min(free / count);
    let each = each.clamp(COLUMN[0], COLUMN[1]);
    let left = (free - each * count - (results - each / 2).max(0)).max(0) / 2;
    (left, columns.iter().map(|column| each + extra(column)).collect())
}

/// Adds the lanes of a column under the box of its name.
fn add(plot: &Plot, column: &Column, area: Area, picture: &mut Picture) {
    let (run, size) = (plot.run, picture.style.text());
    let wide = area.right - area.left;
    let label = name(run, column, wide - 2, size);
    let statuses = statuses(plot, column, wide - 2, size);
    let lane = |node, x, header, label| Lane {
        node,
        folded: Vec::new(),
        kind: column.kind,
        x,
        header,
        label,
        grouped: column.unfolded,
        statuses: Vec::new(),
        roles: Vec::new(),
    };
    if !column.unfolded {
        let lane = lane(column.nodes[0], area.left + wide / 2, area, label);
        return picture.lanes.push(Lane { folded: column.nodes[1..].to_vec(), statuses, ..lane });
    }
    let count = column.nodes.len() as i32;
    let span = if column.kind == NodeKind::Client { wide } else { SERVER * count };
    let pitch = (span / count).max(1);
    let every = [1, 5, 10].into_iter().find(|n| n * pitch >= 24).unwrap_or(25);
    for (index, node) in (0..).zip(&column.nodes) {
        let x = area.left + (wide - span) / 2 + span * (2 * index + 1) / (2 * count);
        let label = match run.names().member(*node) {
            Some(name) => name.into(),
            None if index == 0 || (index + 1) % every == 0 => {
                cut_short(run, *node, every * pitch, size, false)
            }
            None => String::new(),
        };
        picture.lanes.push(lane(
            *node,
            x,
            Area::sized(x - pitch / 2, area.bottom, pitch, MEMBERS),
            label,
        ));
    }
    picture.groups.push(GroupHeader { area, label, statuses });
}

fn name(run: &Run, column: &Column, most: i32, size: i32) -> String {
    let (node, count) = (column.nodes[0], column.nodes.len());
    let label = &run.names().node(node).label;
    let mut words = label.split(' ');
    let first = words.next().unwrap_or_default();
    let alone = run.names().of_kind(column.kind).count() == 1;
    let wordings = match column.kind {
        NodeKind::Client if count == 1 => return cut_short(run, node, most, size, true),
        NodeKind::Client => vec![format!("{count} clients")],
        NodeKind::Service if count > 1 => {
            vec![format!("{first} ×{count}"), first.into(), "Lock".into()]
        }
        NodeKind::Resource if alone => vec![label.clone(), first.into(), "Data".into()],
        _ if alone => vec![label.clone(), first.into()],
        _ => vec![label.clone(), words.next_back().unwrap_or(first).into()],
    };
    // The header sets a name in lighter letters if bold ones do not fit.
    let bold = wordings.iter().take(2).find(|words| width(words, size, true, false) <= most);
    bold.cloned().unwrap_or_else(|| fitting(&wordings, most, size))
}

fn statuses(plot: &Plot, column: &Column, most: i32, size: i32) -> Vec<LaneStatus> {
    let mut statuses: Vec<LaneStatus> = Vec::new();
    for status in plot.statuses(&column.nodes) {
        let (text, role) = (fitting(&status.wordings, most, size), status.role);
        if statuses.last().is_none_or(|last| (&last.text, last.role) != (&text, role)) {
            statuses.push(LaneStatus { from: status.from, event: status.event, text, role });
        }
    }
    statuses
}

/// The first wording that fits, or else the start of the last one.
fn fitting(wordings: &[String], most: i32, size: i32) -> String {
    let found = wordings.iter().find(|words| width(words, size, false, false) + 2 <= most);
    found.or(wordings.last()).map(|words| fit(words, most, size, false)).unwrap_or_default()
}
