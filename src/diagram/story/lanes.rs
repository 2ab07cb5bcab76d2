//! Fits the lanes into the width: services, a gutter, clients, a gutter, storage.
//!
//! More than five clients get thin lanes. The servers of a consensus group share one lane, unless a
//! fault or the lesson's text concerns one of them and the picture is wide enough.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{MsgId, ProcId, What};
use lockscope_core::systems::Check;

use super::plot::Plot;
use crate::layout::cut_names::cut_short;
use crate::picture::{Area, GroupHeader, Lane, LaneStatus, Picture, Style};
use crate::scene::names::lane_order;
use crate::text_width::{fit, width};

/// From this width on, the servers of a consensus group can have lanes of their own.
const WIDE: i32 = 480;
/// Below this width, a command and its reply need the margins to share a line.
const ROOMY: i32 = 520;
/// Below this width, they need the clients' lanes to stand close.
const SPACIOUS: i32 = 560;
/// From this width on, text is larger.
const LARGE: i32 = 720;
/// The size of the text in a narrow picture, and in a wide one.
const TEXT: [i32; 2] = [13, 14];
/// A wider picture only has wider margins, so that labels stay near their clients.
const WIDEST: i32 = 980;
/// The distance from the outer edge of a name to the lifeline beside a gutter.
const EDGE: i32 = 16;
/// The greatest width of the box around a name.
const NAME_BOX: i32 = 124;
/// The top and the bottom of the names, and the top of the row that names a group's lanes.
const TOP: i32 = 5;
const BOTTOM: i32 = 45;
const MEMBERS: i32 = 29;

/// The nodes under one name.
struct Column {
    nodes: Vec<ProcId>,
    kind: NodeKind,
    /// Each node has a lane of its own.
    unfolded: bool,
}

/// The distance between the servers of a group, in a picture of this width.
fn server_pitch(room: i32) -> i32 {
    if room >= 600 { 24 } else { 20 }
}

/// A picture with lanes and headers, and no marks yet.
pub(super) fn frame(plot: &Plot, room: i32) -> Picture {
    let size = TEXT[usize::from(room >= LARGE)];
    let all = columns(plot, room);
    let (services, rest) = all.split_at(all.partition_point(|own| own.kind == NodeKind::Service));
    let (clients, stores) = rest.split_at(rest.partition_point(|own| own.kind == NodeKind::Client));
    let lanes = |own: &Column| {
        if own.unfolded { server_pitch(room) * own.nodes.len() as i32 + 12 } else { 0 }
    };
    let (group, outer) = (services.first().map_or(0, lanes), (all.len() - clients.len()) as i32);
    let count = (clients.len() as i32).max(1);
    let whole = room.max(8 + 26 * count + 40 * outer + (group - 40).max(0));
    let margin = if whole >= ROOMY { 10 } else { 4 } + (whole - WIDEST).max(0) / 2;
    let inner = whole - 2 * margin;
    let spare = inner - 56 * outer - (group - 56).max(0);
    let pitch = client_pitch(plot, inner, count, size).min(spare / count).max(26);
    let free = inner - pitch * count;
    let each = (free / outer.max(1)).min((free - group) / (outer - 1).max(1)).min(NAME_BOX);
    let each = each.min((inner / 4).max(84));
    // Only the name beside a gutter can reach over it.
    let narrow = each.min(inner / 8).max(each.min(60));
    let style = Style::Story { text: size };
    let mut picture =
        Picture { width: whole, room, header_height: BOTTOM + 3, style, ..Picture::default() };
    let area = |left, wide| Area { left, top: TOP, right: left + wide, bottom: BOTTOM };
    let mut left = margin;
    for (index, column) in services.iter().enumerate() {
        let wide = if index + 1 == services.len() { each.max(group) } else { narrow };
        add(plot, column, area(left, wide - 3), left + EDGE, &mut picture);
        left += wide;
    }
    let behind = narrow * (stores.len() as i32 - 1).max(0);
    let mut right = whole - margin - behind - if stores.is_empty() { 0 } else { each };
    let from = picture.lanes.last().map_or(margin, |lane| lane.x);
    let gutters = whole - margin - behind - EDGE - from - pitch * count;
    let is_independent = plot.run.names().deployment.is_independent();
    // A write with a token or a version would otherwise run across the clients' bars.
    let has_long_writes = room >= WIDE && plot.run.check_at(plot.run.end) != Check::None;
    let share = match (services.is_empty(), stores.is_empty()) {
        (true, _) => 0,
        (_, true) => 100,
        _ if has_long_writes && (is_independent || has_commands(plot.run) && room < SPACIOUS) => 58,
        // The sum behind a validity time needs a line of its own.
        _ if is_independent => 76,
        // Beside the cluster, a command and its reply need this much to share a line.
        _ if has_commands(plot.run) && (WIDE..600).contains(&room) && !has_long_writes => 75,
        // Commands are longer than reads and writes.
        _ if has_commands(plot.run) => 66,
        // A pause with its length stands on the left.
        _ => 53,
    };
    let first = (from + gutters * share / 100).min(right - pitch * count).max(left);
    for (index, column) in (0..).zip(clients) {
        let left = first + index * pitch;
        add(plot, column, area(left, pitch), left + pitch / 2, &mut picture);
    }
    for (index, column) in stores.iter().enumerate() {
        let wide = if index == 0 { each } else { narrow };
        add(plot, column, area(right + 3, wide - 3), right + wide - EDGE, &mut picture);
        right += wide;
    }
    picture
}

fn has_commands(run: &Run) -> bool {
    (0..run.record.messages.len() as u32).any(|id| run.label(MsgId(id)).is_some())
}

/// The width of a client's column: narrow, but wide enough for its name if that can be.
fn client_pitch(plot: &Plot, room: i32, count: i32, size: i32) -> i32 {
    if plot.crowd {
        return room * 3 / 5;
    }
    let names = plot.run.names().of_kind(NodeKind::Client).map(|own| plot.name(own));
    let longest = names.map(|name| width(&name, size, true, false)).max().unwrap_or(0);
    // Commands need the room more than the line under a name does.
    let share = if room < LARGE && has_commands(plot.run) { 16 } else { 23 };
    let has_sums = room >= WIDE && plot.run.names().deployment.is_independent();
    let is_tight =
        has_sums && room < LARGE || has_commands(plot.run) && (WIDE..SPACIOUS).contains(&room);
    let all = if is_tight { 72 } else { (room * share / 100).max(96) };
    (all / count).min(120).max((longest + 20).min(room * 2 / 5 / count))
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
    let cramped = order.len() as i32 * 50 > room;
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
    if let Some(servers) = columns.first_mut().filter(|_| names.group.is_some() && uses_service) {
        servers.unfolded =
            names.deployment.is_independent() || room >= WIDE && singles_out_a_server(plot);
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

/// Adds the lanes of a column under the box of its name. `x` is the place of its first lifeline.
fn add(plot: &Plot, column: &Column, area: Area, x: i32, picture: &mut Picture) {
    let (run, size) = (plot.run, picture.style.text());
    let wide = area.right - area.left;
    let label = name(run, column, wide - 2, size);
    let statuses = statuses(plot, column, wide - 2, size);
    if !column.unfolded {
        let lane = Lane::new(column.nodes[0], column.kind, x, area, label);
        return picture.lanes.push(Lane { folded: column.nodes[1..].to_vec(), statuses, ..lane });
    }
    let (count, server) = (column.nodes.len() as i32, server_pitch(picture.room));
    let span = if column.kind == NodeKind::Client { wide } else { server * count };
    let pitch = (span / count).max(1);
    let start = if column.kind == NodeKind::Client { area.left } else { x - server / 2 };
    let every = [1, 5, 10].into_iter().find(|n| n * pitch >= 24).unwrap_or(25);
    for (index, node) in (0..).zip(&column.nodes) {
        let x = start + span * (2 * index + 1) / (2 * count);
        let label = match run.names().member(*node) {
            Some(name) => name.into(),
            None if index == 0 || (index + 1) % every == 0 => {
                cut_short(run, *node, every * pitch, size, false)
            }
            None => String::new(),
        };
        let header = Area::sized(x - pitch / 2, MEMBERS, pitch, BOTTOM - MEMBERS);
        let lane = Lane::new(*node, column.kind, x, header, label);
        picture.lanes.push(Lane { grouped: true, ..lane });
    }
    picture.groups.push(GroupHeader { area: Area { bottom: MEMBERS, ..area }, label, statuses });
}

fn name(run: &Run, column: &Column, most: i32, size: i32) -> String {
    let (node, count) = (column.nodes[0], column.nodes.len());
    let label = &run.names().node(node).label;
    let mut words = label.split(' ');
    let first = words.next().unwrap_or_default();
    let alone = run.names().of_kind(column.kind).count() == 1;
    let wordings = match column.kind {
        NodeKind::Client if count == 1 => {
            let short = lockscope_narrate::short_name(run, node);
            return if short == *label {
                cut_short(run, node, most - 8, size, true)
            } else {
                short
            };
        }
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
    for status in &plot.statuses[usize::from(column.nodes[0].0)] {
        // The header leaves out a status that does not fit, but a screen reader still gets it.
        let fits = status.wordings.iter().find(|words| width(words, size, false, false) <= most);
        let (text, role) =
            (fits.or(status.wordings.first()).cloned().unwrap_or_default(), status.role);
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
