//! The wires from a primary to its replicas. They arch over the servers, so no client's wire crosses them.

use lockscope_diagram::{Element, tag};

use super::bands::middle;
use super::html::{SCISSORS, aloud, icon, nothing, percent, when, words};
use super::painter::Painter;
use crate::scene::{Replication, Server};

impl Painter<'_> {
    /// The strip above the servers that holds these wires. The room stays after a failover, so that
    /// the servers do not move.
    pub fn replication(&self) -> Element {
        let has_replicas = self.tiers.clients > 0
            && self.tiers.rows[0].len() > 1
            && self.run.names().group.is_none();
        if !has_replicas {
            return nothing();
        }
        tag(
            "div",
            "replication",
            self.scene.servers.iter().filter_map(|server| self.wire_to_replica(server)),
        )
    }

    /// The wire from a replica's primary, labelled with its state. `None` for any other server.
    fn wire_to_replica(&self, replica: &Server) -> Option<Element> {
        let (row, primary, state) =
            (&self.tiers.rows[0], replica.insides.primary?, replica.replication?);
        let place = |node| Some(middle(row.iter().position(|other| *other == node)?, row.len()));
        let (from, to) = (place(primary)?, place(replica.node)?);
        let (symbol, label) = match state {
            Replication::Connected => (nothing(), "replication"),
            Replication::Cut => {
                (icon(SCISSORS), if row.len() > 2 { "cut" } else { "replication is cut" })
            }
            Replication::Stopped => (nothing(), "no replication"),
        };
        let ends = aloud(&format!(" from {} to {}. ", self.name(primary), replica.name));
        let class = [
            "replica-wire ",
            when(to < from, "leads-left "),
            when(state != Replication::Connected, "is-broken"),
        ];
        let [left, width] = [from.min(to), (from - to).abs()].map(|share| percent(share as u64));
        let wire = tag("p", &class.concat(), [tag("span", "", [symbol, words("", label), ends])]);
        Some(wire.with("style", format!("left:{left};width:{width}")))
    }
}
