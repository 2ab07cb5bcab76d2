//! Stubs for the Redis commands that the web build leaves out.

use super::engine::{CommandResult, Engine, KeyEvent};
use super::protocol::{Command, Reply};
use super::server::Server;
use super::string::Text;
use crate::sim::{ConnId, Cx, ProcId};
use crate::systems::Locks;

impl Engine<'_> {
    /// The web build has no further key commands.
    pub(super) fn rare(&mut self, _: &Command) -> Option<CommandResult> {
        None
    }
}

impl Server {
    /// The web build has no pub/sub or configuration commands.
    pub(super) fn rare(
        &mut self,
        _: &mut Cx<'_, Locks>,
        _: (ConnId, ProcId),
        _: &Command,
    ) -> Option<Option<Reply>> {
        None
    }

    /// The web build has no subscribers.
    pub(super) fn tell(&mut self, _: &mut Cx<'_, Locks>, _: &[(Text, KeyEvent)]) {}

    /// The web build has no memory limit.
    pub(super) fn make_room(&mut self, _: &mut Cx<'_, Locks>) {}
}
