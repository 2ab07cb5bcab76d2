//! Places the lanes: the x position and header of each node.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::ProcId;

use super::cut_names::{crowd_name, cut_short};
use super::measures::{BarOffsets, HEADER, name_font};
use super::status_lines::{LaneStatuses, crowd_statuses, shorten};
use crate::picture::{Area, GroupHeader, Lane, LaneStatus};
use crate::scene::Scene;
use crate::scene::names::lane_order;
use crate::text_width::{SIZE, width as width_of};

/// The minimum and maximum distance between two lanes of a crowd.
const NARROW: [i32; 2] = [19, 44];
/// The distances between grouped lanes, and the leftward extent of such a lane's marks.
const CLOSE: i32 = 40;
const CLOSER: i32 = 32;
const CLOSEST: i32 = 26;
const SLIM: i32 = 16;
/// The right margin for the labels of the last lane.
const RIGHT: i32 = 112;
/// The minimum distance between two lanes when there is enough room.
const NEAREST: i32 = 104;
/// The right margin and lane distance on narrow pages.
const TIGHT_RIGHT: i32 = 48;
const SNUG_RIGHT: i32 = 72;
const TIGHTEST: i32 = 70;
/// With this many clients beside a server group, the reduced distances and margin below may apply.
const SEVERAL: i32 = 5;
const ELBOW: i32 = 52;
const ELBOW_GROUP: i32 = 66;
const ELBOW_RIGHT: i32 = 52;
/// A header of this width fits a full name. Extra width first goes to the gaps between headers.
const FULL_HEADER: i32 = 100;

/// How far the marks of a lane reach to the left of its lifeline.
pub(super) fn reach(run: &Run, lane: &Lane, scene: &Scene) -> i32 {
    let offsets = BarOffsets::of(scene);
    if lane.kind != NodeKind::Client {
        let several = (run.names().locks.len() as i32 - 1).clamp(0, 2);
        return if lane.grouped { SLIM + 9 * several } else { 8 };
    }
    let columns = scene.bars.iter().filter(|b| b.client == lane.node).map(|b| b.column).max();
    offsets.reach + 3 + offsets.aside + offsets.pitch * columns.unwrap_or(0)
}

/// A group's name, its lane count, and the minimum lane distance at which the name fits.
fn group(run: &Run, tight: bool) -> (String, i32, i32) {
    let names = run.names();
    let nodes = (0..names.nodes.len()).map(|index| ProcId(index as u16));
    let count = nodes.filter(|node| names.member(*node).is_some()).count() as i32;
    let mut label = names.group.map_or_else(String::new, |group| group.name.to_string());
    if tight && width_of(&label, SIZE, true, false) + 10 > CLOSEST * count {
        label = label.split(' ').next().unwrap_or_default().to_string();
    }
    let room = width_of(&label, SIZE, true, false) + 10;
    (label, count, room / count.max(1) + 1)
}

/// How lanes are spread over a width.
struct Spread {
    /// The x coordinate of the first lane, if it had a client's bars.
    first: i32,
    /// Lane distances: by default, between clients, within a group and within a crowd.
    spacing: i32,
    clients: i32,
    close: i32,
    narrow: i32,
    /// Half the width of a header.
    half: i32,
    /// There is a crowd.
    crowd: bool,
    width: i32,
}

/// Spreads the lanes between the axis and `width`. If they do not fit, they move closer where
/// allowed. After that the picture grows wider.
fn spread(run: &Run, scene: &Scene, axis: i32, width: i32, tight: bool) -> Spread {
    let names = run.names();
    let offsets = BarOffsets::of(scene);
    let mut columns = vec![0; names.nodes.len()];
    for bar in &scene.bars {
        if let Some(most) = columns.get_mut(usize::from(bar.client.0)) {
            *most = bar.column.max(*most);
        }
    }
    let most = columns.iter().copied().max().unwrap_or(0);
    let own = offsets.pitch * columns.first().copied().unwrap_or(0);
    let bars = offsets.reach + offsets.aside + own;
    let first = axis + if tight { 12 } else { 16 } + bars;
    let (_, members, least) = group(run, tight);
    let inner = (members - 1).max(0);
    let clients = names.of_kind(NodeKind::Client).count() as i32;
    let crowd = if scene.crowd { clients - 1 } else { 0 };
    let [narrowest, narrow] = NARROW.map(|narrow| narrow + offsets.pitch * most);
    let gaps = (names.nodes.len() as i32 - 1 - inner - crowd).max(1);
    let first_to_last = |gap, close| gaps * (gap + offsets.pitch * most) + inner * close;
    let roomy = first + RIGHT + first_to_last(NEAREST, CLOSE.max(least)) + crowd * narrow;
    // Compress grouped lanes first, so that all other lanes stay visible.
    let snug = tight || members > 0;
    let short = if snug { (roomy - width).max(0) } else { 0 };
    let right = (RIGHT - short / 2).max(if tight { TIGHT_RIGHT } else { SNUG_RIGHT });
    // With a crowd, the servers need room on their right for labels about the clients.
    let nearest = if snug && crowd == 0 { TIGHTEST } else { NEAREST };
    let close = match (tight, short) {
        (true, _) => CLOSEST,
        (false, 0) => CLOSE,
        (false, _) => CLOSER,
    };
    let close = close.max(least);
    let others = first + right + first_to_last(nearest, close);
    let several = if tight { 2 } else { SEVERAL };
    if others > width && names.deployment.is_consensus() && crowd == 0 && clients >= several {
        let (first, right) = (first - 8, right.min(ELBOW_RIGHT));
        let (more, pairs) = (offsets.pitch * most, clients - 1);
        let spacing = ELBOW_GROUP + more;
        let others = first + right + (gaps - pairs) * spacing + inner * close;
        let clients = ((width - others) / pairs).clamp(ELBOW + more, TIGHTEST + more);
        let width = width.max(others + pairs * clients);
        let half = (spacing - 3) / 2;
        return Spread { first, spacing, clients, close, narrow, half, crowd: false, width };
    }
    let width = width.max(others + crowd * narrowest);
    let narrow = ((width - others) / crowd.max(1)).clamp(narrowest, narrow);
    let spacing = (width - first - right - inner * close - crowd * narrow) / gaps;
    let between = (spacing - FULL_HEADER).clamp(3, 20);
    let half = (spacing - between).min(128) / 2;
    Spread { first, spacing, clients: spacing, close, narrow, half, crowd: crowd > 0, width }
}

/// Lays out the lanes between the axis and `width`. Grouped lanes sit close together under one
/// header.
pub(super) fn lanes(
    run: &Run,
    scene: &Scene,
    axis: i32,
    width: i32,
    tight: bool,
) -> (Vec<Lane>, Vec<GroupHeader>, i32) {
    let names = run.names();
    let spread = spread(run, scene, axis, width, tight);
    let Spread { first, spacing, clients, close, narrow, half, crowd, width } = spread;
    // The lock service has no bars. The room for them goes to the first client, as far as the
    // service's header can spare it.
    let bars = (first - axis - if names.group.is_some() { SLIM + 8 } else { half - 16 }).max(0);
    let statuses = LaneStatuses::of(run);
    let mut lanes: Vec<Lane> = Vec::new();
    for proc in lane_order(run) {
        let node = names.node(proc);
        let member = names.member(proc);
        let crowded = crowd && node.kind == NodeKind::Client;
        let grouped = member.is_some() || crowded;
        let pitch = if crowded { narrow } else { close };
        let x = lanes.last().map_or(first - bars, |last| {
            last.x
                + match (last.grouped && grouped, last.kind == node.kind, node.kind) {
                    (true, true, _) => pitch,
                    (_, true, NodeKind::Client) => clients,
                    (_, false, NodeKind::Client) => spacing + bars,
                    _ => spacing,
                }
        });
        let half = match node.kind {
            _ if grouped => pitch / 2,
            NodeKind::Client if clients < spacing => (clients - 3) / 2,
            _ => half,
        };
        let header = Area { left: x - half, top: 8, right: x + half, bottom: HEADER - 8 };
        let most = 2 * half - if spacing < NEAREST { 2 } else { 8 };
        let mut statuses = statuses.get(&proc).cloned().unwrap_or_default();
        if !grouped {
            statuses.iter_mut().for_each(|status| shorten(status, most));
        }
        let (size, strong) = name_font(&header);
        let label = match member {
            Some(name) => name.to_string(),
            None if crowded => crowd_name(run, proc, narrow),
            // If the full name does not fit, keep its distinguishing part.
            None if width_of(&node.label, size, strong, false) > most => {
                cut_short(run, proc, most, size, strong)
            }
            None => node.label.clone(),
        };
        let own = scene.role_changes.iter().filter(|change| change.node == proc);
        let roles = own.map(|change| (change.at, change.role)).collect();
        lanes.push(Lane {
            grouped,
            statuses,
            roles,
            ..Lane::new(proc, node.kind, x, header, label)
        });
    }
    let of = |kind: NodeKind, label: String, statuses| group_header(&lanes, kind, label, statuses);
    let crowd_label = format!("{} clients", names.of_kind(NodeKind::Client).count());
    let groups = [
        of(NodeKind::Client, crowd_label, crowd_statuses(scene)),
        of(NodeKind::Service, group(run, tight).0, Vec::new()),
    ];
    let groups = groups.into_iter().flatten().collect();
    (lanes, groups, width)
}

/// The box around the names of a group.
fn group_header(
    lanes: &[Lane],
    kind: NodeKind,
    label: String,
    statuses: Vec<LaneStatus>,
) -> Option<GroupHeader> {
    let own = lanes.iter().filter(|lane| lane.grouped && lane.kind == kind);
    let mut grouped = own.map(|lane| lane.header);
    let first = grouped.next()?;
    let right = grouped.next_back().unwrap_or(first).right;
    Some(GroupHeader { area: Area { right, ..first }, label, statuses })
}
