//! The picture while it is drawn. `rows`, `arrows`, `labels` and `spans` add their own methods.

use std::cell::RefCell;

use lockscope_core::sim::{EventId, Micros, ProcId, Table};

use super::plot::Plot;
use super::skyline::Skyline;
use crate::palette::Role;
use crate::picture::{Mark, Picture, Shape};

/// Half the width of a client's bar.
const HALF_BAR: i32 = 5;

/// Lines of words, and the width of the widest.
pub(super) type Lines = (Vec<String>, i32);

/// A story's picture while it is drawn.
pub(super) struct Canvas<'p> {
    pub plot: &'p Plot<'p>,
    pub picture: Picture,
    pub skyline: Skyline,
    /// The height of the visible part, under the header.
    pub visible: i32,
    pub shows_tokens: bool,
    /// The first row of each moment. The moment's knot has its last row.
    pub first_rows: Table<Micros, i32>,
    /// The heights at which idle time is left out, each with the time before it.
    pub breaks: Vec<(i32, Micros)>,
    /// How words break at a width, strong or not. Clients that loop repeat a few labels very often.
    pub broken: RefCell<Table<(i32, bool, String), Lines>>,
}

impl<'p> Canvas<'p> {
    /// `frame` has the lanes. `height` is that of the box which shows the picture.
    pub fn new(plot: &'p Plot, frame: Picture, height: i32, shows_tokens: bool) -> Canvas<'p> {
        Canvas {
            plot,
            skyline: Skyline::new(frame.width, frame.header_height + 1),
            visible: height - frame.header_height,
            picture: Picture { shared: plot.shared.clone(), ..frame },
            shows_tokens,
            first_rows: Table::new(),
            breaks: Vec::new(),
            broken: RefCell::default(),
        }
    }

    pub fn x(&self, node: ProcId) -> i32 {
        self.picture.lane(node).map_or(self.picture.width / 2, |lane| lane.x)
    }

    /// The height at which something begins or ends at this time.
    pub fn y(&self, at: Micros) -> i32 {
        self.first_rows.get(&at).copied().unwrap_or_else(|| self.picture.y_of(at))
    }

    /// The lane of a node. For a server of an unfolded group, the group's last lane.
    pub fn group_edge(&self, node: ProcId) -> i32 {
        let serves = |node| self.plot.run.names().member(node).is_some();
        let last = self.picture.lanes.iter().rfind(|lane| serves(node) && serves(lane.node));
        last.map_or(self.x(node), |lane| lane.x)
    }

    /// Half the width of a client's bar, which stands on its lifeline.
    pub fn half_bar(&self) -> i32 {
        let crowded = self.picture.lanes.iter().find(|l| l.grouped && self.plot.is_client(l.node));
        crowded.map_or(HALF_BAR, |lane| {
            ((lane.header.right - lane.header.left) / 3).clamp(1, HALF_BAR)
        })
    }

    /// Where the link between two nodes is cut: beside the client, or else beside the left one.
    pub fn cut_x(&self, a: ProcId, b: ProcId) -> i32 {
        let client = [(a, b), (b, a)].into_iter().find(|pair| self.plot.is_client(pair.0));
        match client.map(|(client, peer)| (self.x(client), self.x(peer))) {
            Some((x, peer)) if peer < x => x - 26,
            Some((x, _)) => x + 15,
            None => self.x(a).min(self.x(b)) + 15,
        }
    }

    /// Adds a mark that appears at one moment.
    pub fn put(&mut self, event: EventId, role: Role, from: Micros, shape: Shape) {
        self.picture.marks.push(Mark::new(event, role, from, None, shape));
    }

    /// Adds a mark that lasts for a while.
    pub fn stand(&mut self, event: EventId, role: Role, [from, to]: [Micros; 2], shape: Shape) {
        self.picture.marks.push(Mark::new(event, role, from, Some(to), shape));
    }
}
