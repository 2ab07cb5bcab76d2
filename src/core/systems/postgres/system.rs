//! PostgreSQL's `System` implementation.

use super::connections::Connections;
use super::events::{COMMIT, DELETE, EVENTS, INSERT, LOCK_ROW, NO_ROW, UPDATE};
use super::labels::label;
use super::rules::RULES;
use super::settings::{SETTINGS, keeps_cells};
use super::sql_advisory::UNKNOWN_KEY;
use super::state::{Role, Server};
use super::words::{Instruction, WORDS};
use crate::judge::{EventSpec, Hearing, Testimony};
use crate::sim::insides::RowNote;
use crate::sim::{Cut, Event, ProcId, statements};
use crate::systems::label::Labeller;
use crate::systems::{
    AdminCommand, Example, LockClient, OwnOp, OwnWord, Rules, ServerSpec, Setting, Settings,
    System, Wording,
};

/// PostgreSQL as a system.
#[derive(Clone, Copy, Debug)]
pub struct Postgres;

fn has_standby(settings: &Settings) -> bool {
    settings.choice("postgres.standby") == "yes"
}

impl System for Postgres {
    fn name(&self) -> &'static str {
        "postgres"
    }

    fn about(&self) -> &'static str {
        "A PostgreSQL server with advisory locks, rows and transactions, as node `postgres`."
    }

    fn wording(&self, _: &Settings) -> Wording {
        Wording { held_by_session: true, ..Wording::default() }
    }

    fn session_noun(&self) -> Option<&'static str> {
        Some("session")
    }

    fn add_row_history(
        &self,
        settings: &Settings,
        past: &[Event<Testimony>],
        rows: &mut [RowNote],
    ) {
        super::insides::add_row_history(settings, past, rows);
    }

    fn evident_events(&self) -> &'static [EventSpec] {
        &[COMMIT, INSERT, UPDATE, DELETE, NO_ROW, LOCK_ROW]
    }

    fn labeller(&self) -> Labeller {
        label
    }

    fn settings(&self) -> &'static [Setting] {
        SETTINGS
    }

    fn rules(&self) -> &'static [Rules] {
        &[RULES]
    }

    fn events(&self) -> &'static [EventSpec] {
        EVENTS
    }

    fn hearing(&self) -> Option<Hearing> {
        Some(Hearing::ROWS)
    }

    fn words(&self) -> &'static [OwnWord] {
        WORDS
    }

    fn cut(&self) -> Cut {
        statements
    }

    fn examples(&self) -> &'static [Example] {
        &[
            Example {
                settings: &[],
                program: &["begin", "acquire", "read x", "write x = x + 1", "work 3s", "commit"],
                edits: &["at 1s kill client-a"],
            },
            Example {
                settings: &[("postgres.cells", "outside"), ("postgres.standby", "yes")],
                edits: &["at 1s fail-over postgres to standby"],
                ..Example::COUNTER
            },
        ]
    }

    fn keeps_cells(&self, settings: &Settings) -> bool {
        keeps_cells(settings)
    }

    fn cannot(&self, settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        match order {
            AdminCommand::Lead { .. } if !has_standby(settings) => {
                Some("there is no standby; add one with `postgres.standby`")
            }
            AdminCommand::Evict(_) => Some(
                "a lock belongs to a session; end that session with `terminate postgres CLIENT`",
            ),
            AdminCommand::Lead { .. } | AdminCommand::Terminate(_) => None,
        }
    }

    fn cannot_run(&self, settings: &Settings, op: &OwnOp) -> Option<&'static str> {
        let Instruction::Advisory(call) = op.get()? else { return None };
        call.has_unknown_key(settings).then_some(UNKNOWN_KEY)
    }

    fn servers(&self, settings: &Settings, _locks: usize, first: ProcId) -> Vec<ServerSpec> {
        let server = |role, peer| Box::new(Server::new(settings, role, peer));
        let standby = has_standby(settings).then_some(ProcId(first.0 + 1));
        let mut servers =
            vec![ServerSpec::new("postgres", "PostgreSQL", server(Role::Primary, standby))];
        if standby.is_some() {
            servers.push(ServerSpec::new("standby", "Standby", server(Role::Standby, Some(first))));
        }
        servers
    }

    fn witnesses(&self, servers: &[ProcId]) -> Vec<ProcId> {
        servers.to_vec()
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(Connections::new(settings, servers))
    }
}
