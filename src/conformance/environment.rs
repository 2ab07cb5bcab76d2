//! Environment steps that all systems share, such as crashes, pauses and partitions.
//!
//! A step is fully parsed before it runs, so a partly unmodelled step changes nothing.

use serde_json::Value;

use super::compare::StepOutcome;
use super::fields::StepFields;
use super::protocol::{NotModelled, Protocol};
use super::runner::Runner;
use super::testbed::span;
use crate::sim::{CrashKind, Fault, Micros, ProcId};

/// A change or a check of the environment.
#[derive(Clone, Debug)]
pub enum WorldChange {
    /// A comment with no effect.
    Note,
    /// Time passes.
    Pass(Micros),
    /// Time passes, and the client must receive nothing.
    Silence(ProcId, Micros),
    /// A server dies.
    Crash(ProcId, CrashKind),
    /// A server that was dead starts.
    Restart(ProcId),
    /// A server ends by itself.
    Exited(ProcId),
    /// A process stops.
    Stop(ProcId),
    /// A stopped process resumes.
    GoOn(ProcId),
    /// A server's wall clock jumps by this many milliseconds.
    ClockStep(ProcId, i64),
    /// Network links are cut.
    Cut(Vec<(ProcId, ProcId)>),
    /// Network links heal.
    Heal(Vec<(ProcId, ProcId)>),
    /// A client closes its connections to these servers.
    HangUp(ProcId, Vec<ProcId>),
}

/// Parses an environment step.
///
/// # Errors
/// Names the part that is not modelled.
pub fn read<P: Protocol>(
    drive: &Runner<'_, P>,
    args: &StepFields<'_>,
) -> Result<WorldChange, NotModelled> {
    let reader = StepReader { drive, args };
    let deed = match args.of() {
        "note" => args.word("text").map(|_| WorldChange::Note)?,
        "advance" => WorldChange::Pass(span(args.number("ms")?)?),
        "no_event_within" => WorldChange::Silence(reader.client()?, span(args.number("ms")?)?),
        "kill" => WorldChange::Crash(reader.running()?, reader.signal()?),
        "power_off" => WorldChange::Crash(reader.running()?, CrashKind::Power),
        "restart" => WorldChange::Restart(reader.dead()?),
        "exited" => WorldChange::Exited(reader.server()?),
        "suspend" => WorldChange::Stop(reader.stopped(false, "SIGSTOP")?),
        "resume" => WorldChange::GoOn(reader.stopped(true, "SIGCONT")?),
        "clock_step" => {
            let ms = args.number("ms")?;
            span(ms.saturating_abs())?;
            WorldChange::ClockStep(reader.server()?, ms)
        }
        "partition" => WorldChange::Cut(reader.turned(true)?),
        "heal" => WorldChange::Heal(reader.turned(false)?),
        "drop_connection" => reader.hang_up()?,
        other => return Err(format!("the change of the world `{other}`")),
    };
    args.done()?;
    Ok(deed)
}

/// The parser for one environment step.
struct StepReader<'r, 't, 'a, P: Protocol> {
    drive: &'r Runner<'t, P>,
    args: &'r StepFields<'a>,
}

impl<P: Protocol> StepReader<'_, '_, '_, P> {
    /// The server that the step names.
    fn server(&self) -> Result<ProcId, NotModelled> {
        self.drive.node(P::server_named(self.args)?)
    }

    fn running(&self) -> Result<ProcId, NotModelled> {
        self.is_down(false, "is not running")
    }

    fn dead(&self) -> Result<ProcId, NotModelled> {
        self.is_down(true, "is running")
    }

    fn is_down(&self, wanted: bool, otherwise: &str) -> Result<ProcId, NotModelled> {
        let (server, stage) = (self.server()?, &self.drive.stage);
        if stage.is_down(server) == wanted {
            return Ok(server);
        }
        Err(format!("a {} of {}, which {otherwise}", self.args.of(), stage.name(server)))
    }

    /// The client that the step names.
    fn client(&self) -> Result<ProcId, NotModelled> {
        let name = self.args.word("client")?;
        self.drive.stage.client(name).ok_or_else(|| self.args.wrong("client"))
    }

    fn signal(&self) -> Result<CrashKind, NotModelled> {
        match self.args.word("signal")? {
            "SIGKILL" => Ok(CrashKind::Kill),
            "SIGTERM" | "SIGINT" => Ok(CrashKind::Clean),
            other => Err(format!("the signal {other}")),
        }
    }

    /// The process to stop or resume: a server, or a client with its own process.
    fn stopped(&self, now: bool, signal: &str) -> Result<ProcId, NotModelled> {
        if self.args.text("signal")?.is_some_and(|sent| sent != signal) {
            return Err(self.args.wrong("signal"));
        }
        let (drive, what) = (self.drive, self.args.of());
        let who = match self.args.text("client")? {
            None => self.running()?,
            Some(_) => self.client()?,
        };
        let name = drive.stage.name(who);
        // A raw connection belongs to the recorder itself. Stopping it would stop the recording.
        if !drive.is_server(who) && !drive.protocol.has_a_mind(who) {
            return Err(format!("a {what} of {name}, which is a connection and no process"));
        }
        match (drive.stage.is_stopped(who), now) {
            (true, false) => Err(format!("a {what} of {name}, which is stopped")),
            (false, true) => Err(format!("a {what} of {name}, which is not stopped")),
            _ => Ok(who),
        }
    }

    /// The links to cut or heal. The step is invalid if all are already in that state.
    fn turned(&self, cut: bool) -> Result<Vec<(ProcId, ProcId)>, NotModelled> {
        let ways = self.ways()?;
        let wrong = ways.iter().all(|way| self.drive.stage.is_cut(*way) == cut);
        let how = if cut { "which is cut" } else { "which is not cut" };
        if wrong { Err(format!("a {} of a way {how}", self.args.of())) } else { Ok(ways) }
    }

    /// Both directions between all pairs that are named, or between one server and all others.
    fn ways(&self) -> Result<Vec<(ProcId, ProcId)>, NotModelled> {
        let (drive, stage) = (self.drive, &self.drive.stage);
        let Some(names) = self.args.texts("between")? else {
            let named = P::server_named(self.args)?;
            let node = drive.node(Some(named.ok_or_else(|| self.args.wrong("between"))?))?;
            let others = stage.everybody().filter(|other| *other != node);
            return Ok(others.flat_map(|other| [(node, other), (other, node)]).collect());
        };
        let find = |name: &str| {
            let found = P::server(drive, Some(name)).or_else(|| stage.client(name));
            found.ok_or_else(|| format!("a node `{name}`"))
        };
        let named = names.into_iter().map(find).collect::<Result<Vec<_>, _>>()?;
        let ways = pairs(&named);
        if ways.is_empty() { Err(self.args.wrong("between")) } else { Ok(ways) }
    }

    fn hang_up(&self) -> Result<WorldChange, NotModelled> {
        let (drive, client) = (self.drive, self.client()?);
        if drive.protocol.has_a_mind(client) {
            return Err(self.args.wrong("client"));
        }
        let servers: Vec<ProcId> = match P::server_named(self.args)? {
            Some(name) => vec![drive.node(Some(name))?],
            None => (0..drive.stage.servers() as u16).map(ProcId).collect(),
        };
        if !servers.iter().any(|server| drive.protocol.is_connected(client, *server)) {
            let name = drive.stage.name(client);
            return Err(format!("a drop_connection of {name}, which has none"));
        }
        Ok(WorldChange::HangUp(client, servers))
    }
}

fn pairs(named: &[ProcId]) -> Vec<(ProcId, ProcId)> {
    let all = named.iter().flat_map(|a| named.iter().map(move |b| (*a, *b)));
    all.filter(|(a, b)| a != b).collect()
}

/// Runs an environment step.
pub fn does<P: Protocol>(drive: &mut Runner<'_, P>, deed: &WorldChange) -> StepOutcome<P::Said> {
    match deed {
        WorldChange::Note => {}
        WorldChange::Pass(span) => drive.stage.pass(*span),
        WorldChange::Silence(client, span) => {
            return if drive.is_silent(*client, *span) {
                StepOutcome::Done
            } else {
                StepOutcome::Failed("something came meanwhile".into())
            };
        }
        WorldChange::Crash(node, how) => {
            drive.stage.strike(&Fault::Crash(*node, *how));
        }
        WorldChange::Restart(node) => {
            drive.stage.strike(&Fault::Restart(*node));
        }
        WorldChange::Exited(node) => {
            if !drive.wait_until(|drive| drive.stage.is_down(*node)) {
                return StepOutcome::Failed("the server still runs".into());
            }
        }
        WorldChange::Stop(who) => drive.stage.stop(*who),
        WorldChange::GoOn(who) => drive.stage.let_go(*who),
        WorldChange::ClockStep(node, ms) => {
            drive.stage.strike(&Fault::ClockStep(*node, ms * 1_000));
        }
        WorldChange::Cut(ways) => {
            drive.stage.strike(&Fault::Cut(ways.clone(), None));
        }
        WorldChange::Heal(ways) => {
            drive.stage.strike(&Fault::Heal(ways.clone()));
        }
        WorldChange::HangUp(client, servers) => {
            for server in servers {
                drive.hang_up(*client, *server);
            }
        }
    }
    StepOutcome::Done
}

/// Checks a recorded object for unknown fields. `place` describes the object in the error.
///
/// # Errors
/// Names the first unknown field.
pub fn all_known(fields: &Value, known: &[&str], place: &str) -> Result<(), NotModelled> {
    let mut names = fields.as_object().into_iter().flatten();
    let strange = names.find(|(name, _)| !known.contains(&name.as_str()) && *name != "note");
    strange.map_or(Ok(()), |(name, value)| Err(format!("{place} with `{name}` {value}")))
}
