//! A setup of ready pieces: what five answers give, and what the links of 0.2.0 hold.
//!
//! The text names the system, then each client's start and steps: `redis/0s,acquire,work:3s,release/500ms,acquire`.

use std::fmt;

use lockscope_core::run::ClientSpec;
use lockscope_core::sim::Micros;

use super::pieces::{BALANCE, DEPOSIT, HEARTBEAT, LOOK, PIECES, READ, RELEASE, SENT, Step, amount};
use super::services::services;
use crate::{Lesson, Variant};

/// More lanes would not fit a phone's screen.
pub const MOST_CLIENTS: usize = 5;
/// The limit on one client's steps.
pub const MOST_STEPS: usize = 20;
/// The limit on a step's duration and on a client's start. A run lasts five minutes at most.
pub const LONGEST_STEP: Micros = Micros::from_secs(120);

/// How much later than its predecessor a new client starts.
pub(super) const APART: Micros = Micros::from_secs(1);

/// A system and its clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setup {
    /// The name of one of the lesson's [`systems`](super::systems).
    pub system: String,
    /// At least one client.
    pub clients: Vec<Client>,
}

/// One client's part.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Client {
    /// When the process starts.
    pub start: Micros,
    /// What it does.
    pub steps: Vec<Step>,
}

impl Setup {
    /// Parses the text of a setup. `None` if it is damaged, or exceeds a limit.
    pub fn parse(text: &str) -> Option<Setup> {
        let (system, clients) = text.split_once('/')?;
        let clients: Vec<_> = clients.split('/').map(Client::parse).collect::<Option<_>>()?;
        (clients.len() <= MOST_CLIENTS).then(|| Setup { system: system.into(), clients })
    }

    /// Adds a client that does what the last one does, a little later.
    pub fn add_client(&mut self) {
        let last = self.clients.last().cloned().unwrap_or_default();
        self.clients.push(Client { start: last.start.plus(APART).min(LONGEST_STEP), ..last });
    }

    /// The variant that runs this setup. `None` if the sandbox lacks the system.
    pub fn variant(&self, sandbox: &Lesson) -> Option<Variant> {
        let mut variant = services(sandbox).find(|system| system.name == self.system)?.clone();
        variant.name = self.to_string();
        let count = self.clients.len();
        variant.title = titled(&variant.title, count);
        let steps = || self.clients.iter().flat_map(|client| &client.steps);
        let uses = |cell| steps().any(|step| step.piece.cell == Some(cell));
        for (index, client) in self.clients.iter().enumerate() {
            variant
                .clients
                .insert(format!("client-{}", small_letter(index)), client.spec(index, count));
            if uses(SENT) {
                variant.cells.insert(format!("{SENT}_{}", small_letter(index)), 0);
            }
        }
        if uses(BALANCE) {
            variant.cells.insert(BALANCE.into(), 100);
        } else if uses(SENT) {
            variant.labels.insert("resource".into(), "Email service".into());
        }
        Some(variant)
    }
}

impl Client {
    /// The letter in the name of the client with this index.
    pub fn letter(index: usize) -> char {
        char::from(b'A' + index as u8)
    }

    fn closing_release(&self) -> Option<usize> {
        self.steps.last().filter(|step| *step.piece == RELEASE).map(|_| self.steps.len() - 1)
    }

    fn parse(text: &str) -> Option<Client> {
        let span = |text: &str| Micros::parse(text).filter(|span| *span <= LONGEST_STEP);
        let step = |text: &str| {
            let (word, duration) = text.split_once(':').unwrap_or((text, ""));
            let piece = PIECES.into_iter().find(|piece| piece.word == word)?;
            match piece.span {
                Some(_) => Some(Step { piece, span: Some(span(duration)?) }),
                None => duration.is_empty().then_some(Step::of(piece)),
            }
        };
        let mut parts = text.split(',');
        let start = span(parts.next()?)?;
        let steps: Vec<_> = parts.map(step).collect::<Option<_>>()?;
        (steps.len() <= MOST_STEPS).then_some(Client { start, steps })
    }

    /// The programs of the client with this index.
    fn spec(&self, index: usize, clients: usize) -> ClientSpec {
        let first = |piece| self.steps.iter().position(|step| step.piece == piece);
        let heartbeat = first(&HEARTBEAT).and_then(|place| self.steps[place].span);
        let mut lines = Vec::new();
        if first(&DEPOSIT).is_some_and(|write| first(&READ).is_none_or(|read| write < read)) {
            lines.push("let balance = 0".to_owned());
        }
        lines.push("again:".into());
        let mut deposits = 0;
        for (place, step) in self.steps.iter().enumerate() {
            if Some(place) == self.closing_release() {
                lines.push("finish:".into());
            }
            if *step.piece == RELEASE && heartbeat.is_some() {
                lines.push("let renewing = 0".into());
            }
            deposits += usize::from(*step.piece == DEPOSIT);
            let me = small_letter(index);
            let others = (0..clients).filter(|other| *other != index).map(small_letter);
            for other in if *step.piece == LOOK { others.collect() } else { vec![String::new()] } {
                lines.extend(step.piece.lines.iter().map(|line| {
                    line.replace("{span}", &step.span.unwrap_or_default().to_string())
                        .replace("{amount}", &amount(index).to_string())
                        .replace("{job}", &format!("deposit_{me}{deposits}"))
                        .replace("{me}", &me)
                        .replace("{other}", &other)
                }));
            }
        }
        lines.extend(self.closing_release().is_none().then(|| "finish:".into()));
        lines.push("quit:".into());
        let start = Some(self.start.to_string());
        let mut spec = ClientSpec { start, program: used_labels(&lines), ..ClientSpec::default() };
        if let Some(period) = heartbeat {
            spec.program.insert(0, "let renewing = 0".into());
            let sleep = format!("sleep {period}");
            let task =
                ["loop", &sleep, "if renewing == 0 goto idle", "renew", "check", "idle:", "end"];
            spec.tasks.insert("heartbeat".into(), task.map(String::from).into());
        }
        spec
    }
}

/// The title of a setup's variant.
pub(super) fn titled(system: &str, clients: usize) -> String {
    format!("{system}, {clients} client{}", if clients == 1 { "" } else { "s" })
}

pub(super) fn small_letter(index: usize) -> String {
    Client::letter(index).to_ascii_lowercase().into()
}

/// The lines without the labels that no line jumps to.
fn used_labels(lines: &[String]) -> Vec<String> {
    let is_used = |label: &str| lines.iter().any(|line| line.ends_with(&format!("goto {label}")));
    lines.iter().filter(|line| line.strip_suffix(':').is_none_or(is_used)).cloned().collect()
}

impl fmt::Display for Setup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.system)?;
        for client in &self.clients {
            write!(f, "/{}", client.start)?;
            for step in &client.steps {
                write!(f, ",{}", step.piece.word)?;
                if let Some(span) = step.span {
                    write!(f, ":{span}")?;
                }
            }
        }
        Ok(())
    }
}
