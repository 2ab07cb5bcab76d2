//! Lanes and their headers: names, status lines and consensus roles over time.

use lockscope_core::judge::ServerRole;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId};

use super::geometry::Area;
use crate::palette::Role;

/// The status line under a lane's name, from a given time on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaneStatus {
    /// The time at which the status begins.
    pub from: Micros,
    /// The event that set the status.
    pub event: EventId,
    /// `holds 42`, `42 → B`, `highest seen 42`.
    pub text: String,
    /// The meaning, which selects the colour.
    pub role: Role,
}

/// The shared header of a group of lanes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupHeader {
    /// The box around the names of its lanes.
    pub area: Area,
    /// The group's name.
    pub label: String,
    /// The status texts beside the name, in time order.
    pub statuses: Vec<LaneStatus>,
}

impl GroupHeader {
    /// The status at that time, with its start.
    pub fn status(&self, at: Micros) -> Option<&LaneStatus> {
        status_at(&self.statuses, at)
    }
}

/// A lane: a node's header box and its lifeline.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lane {
    /// The node that the lane shows.
    pub node: ProcId,
    /// The other servers of its group, if the lane stands for all of them.
    pub folded: Vec<ProcId>,
    /// The kind of node.
    pub kind: NodeKind,
    /// The x coordinate of the lifeline.
    pub x: i32,
    /// The header box.
    pub header: Area,
    /// The node's name. In a group, only the distinguishing part.
    pub label: String,
    /// Whether the lane is under a group header.
    pub grouped: bool,
    /// The status lines, in time order.
    pub statuses: Vec<LaneStatus>,
    /// The server's consensus roles, each with its start time.
    pub roles: Vec<(Micros, ServerRole)>,
}

impl Lane {
    /// The lane of a single node, without statuses or roles.
    pub(crate) fn new(node: ProcId, kind: NodeKind, x: i32, header: Area, label: String) -> Lane {
        let (folded, statuses, roles) = Default::default();
        Lane { node, folded, kind, x, header, label, grouped: false, statuses, roles }
    }

    /// The status line at that time.
    pub fn status(&self, at: Micros) -> &str {
        status_at(&self.statuses, at).map_or("", |s| s.text.as_str())
    }

    /// The status at that time, with its start and its meaning.
    pub fn status_line(&self, at: Micros) -> Option<&LaneStatus> {
        status_at(&self.statuses, at)
    }

    /// The time of the last status or role change up to `at`, or zero if there was none.
    pub(super) fn last_header_change(&self, at: Micros) -> Micros {
        let status = status_at(&self.statuses, at).map(|s| s.from);
        status.max(self.role_since(at).map(|role| role.0)).unwrap_or_default()
    }

    /// The server's consensus role at that time.
    pub fn role(&self, at: Micros) -> Option<ServerRole> {
        self.role_since(at).map(|role| role.1)
    }

    fn role_since(&self, at: Micros) -> Option<&(Micros, ServerRole)> {
        self.roles.get(self.roles.partition_point(|role| role.0 <= at).checked_sub(1)?)
    }
}

/// The last status that begins at or before `at`.
fn status_at(statuses: &[LaneStatus], at: Micros) -> Option<&LaneStatus> {
    statuses.get(statuses.partition_point(|s| s.from <= at).checked_sub(1)?)
}
