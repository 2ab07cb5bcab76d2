//! What a learner has typed into the sandbox: as data, as text for links, and as a lesson's variant.
//!
//! The text has the system, the data, and each client's start with its own program, if it has one:
//! `redis~cell balance = 100~0s:acquire~1s~`. The last `~` shows that nothing was cut off.

use std::fmt;

use lockscope_core::run::ClientSpec;
use lockscope_core::sim::Micros;
use lockscope_editor::{MOST_CHARACTERS, Mistake};

use super::data::Data;
use super::pieces::{BALANCE, SENT, amount};
use super::services::services;
use super::setup::{APART, LONGEST_STEP, MOST_CLIENTS, small_letter, titled};
use crate::{Lesson, Variant};

/// The bytes of the longest text within the limits. A character takes four bytes at most.
pub const LONGEST_SETUP: usize = (MOST_CLIENTS + 2) * MOST_CHARACTERS * 4;

/// A system, its data and its clients. The texts may have mistakes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProgramSetup {
    /// The name of one of the lesson's [`services`].
    pub system: String,
    /// The cells, tables and rows.
    pub data: String,
    /// At least one client. The first has a program.
    pub clients: Vec<ProgramClient>,
}

/// One client's part.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProgramClient {
    /// When the process starts.
    pub start: Micros,
    /// Without a program of its own, a client runs that of the first.
    pub program: Option<String>,
}

impl ProgramSetup {
    /// The first system, with two clients that do nothing.
    pub fn empty(sandbox: &Lesson) -> ProgramSetup {
        let system = services(sandbox).next().map(|first| first.name.clone()).unwrap_or_default();
        let clients = vec![ProgramClient { start: Micros::ZERO, program: Some(String::new()) }];
        let mut setup = ProgramSetup { data: first_data(sandbox, &system), system, clients };
        setup.add_client();
        setup
    }

    /// Parses the text. `None` if it is damaged. A draft may be of any size.
    pub fn parse(text: &str) -> Option<ProgramSetup> {
        let client = |text: &str| {
            let (start, program) = text.split_once(':').unzip();
            let start = Micros::parse(start.unwrap_or(text)).filter(|at| *at <= LONGEST_STEP)?;
            Some(ProgramClient { start, program: program.map(unescaped) })
        };
        let mut parts = text.strip_suffix('~')?.split('~');
        let (system, data) = (parts.next()?.into(), unescaped(parts.next()?));
        let clients: Vec<_> =
            parts.by_ref().take(MOST_CLIENTS).map(client).collect::<Option<_>>()?;
        (clients.first()?.program.is_some() && parts.next().is_none()).then_some(ProgramSetup {
            system,
            data,
            clients,
        })
    }

    /// Adds a client that runs the common program, a little after the last one.
    pub fn add_client(&mut self) {
        let start = self.clients.last().map_or(Micros::ZERO, |last| last.start.plus(APART));
        self.clients.push(ProgramClient { start: start.min(LONGEST_STEP), program: None });
    }

    /// The index of the client whose program this client runs.
    pub fn author(&self, client: usize) -> usize {
        if self.clients[client].program.is_some() { client } else { 0 }
    }

    /// The program that this client runs.
    pub fn program(&self, client: usize) -> &str {
        self.clients[self.author(client)].program.as_deref().unwrap_or_default()
    }

    /// The programs and the data.
    pub fn texts(&self) -> impl Iterator<Item = &String> {
        self.clients.iter().flat_map(|client| &client.program).chain([&self.data])
    }

    /// The variant that runs this setup. `None` if the sandbox lacks the system, or a text is too long.
    pub fn variant(&self, sandbox: &Lesson) -> Option<Variant> {
        if self.texts().any(|text| Mistake::of_size(text).is_some()) {
            return None;
        }
        let service = services(sandbox).find(|service| service.name == self.system)?;
        let Data { cells, tables, rows } = Data::parse(&self.data).0;
        let (name, title) = (self.to_string(), titled(&service.title, self.clients.len()));
        let mut variant =
            Variant { name, title, cells, tables, rows, typed: true, ..service.clone() };
        for (index, client) in self.clients.iter().enumerate() {
            let spec = ClientSpec {
                start: Some(client.start.to_string()),
                program: self.program(index).lines().map(String::from).collect(),
                inputs: [("me".into(), index as i64 + 1), ("amount".into(), amount(index))].into(),
                ..ClientSpec::default()
            };
            variant.clients.insert(format!("client-{}", small_letter(index)), spec);
        }
        if !variant.cells.contains_key(BALANCE)
            && variant.cells.keys().any(|cell| cell.starts_with(SENT))
        {
            variant.labels.insert("resource".into(), "Email service".into());
        }
        Some(variant)
    }
}

/// The data with which a system starts.
pub(super) fn first_data(sandbox: &Lesson, system: &str) -> String {
    let service = services(sandbox).find(|service| service.name == system);
    service.map(|service| Data::text_of(&sandbox.scenario_of(service))).unwrap_or_default()
}

fn escaped(text: &str) -> String {
    text.replace('%', "%25").replace('~', "%7E")
}

fn unescaped(text: &str) -> String {
    text.replace("%7E", "~").replace("%25", "%")
}

impl fmt::Display for ProgramSetup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}~{}~", self.system, escaped(&self.data))?;
        self.clients.iter().try_for_each(|ProgramClient { start, program }| match program {
            Some(program) => write!(f, "{start}:{}~", escaped(program)),
            None => write!(f, "{start}~"),
        })
    }
}
