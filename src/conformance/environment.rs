//! Environment steps that all systems share, such as crashes, pauses and partitions.
//!
//! A step is fully parsed before it runs, so a partly unmodelled step changes nothing.

use lockscope_core::sim::{CrashKind, Fault, Micros, ProcId};

use super::compare::StepOutcome;
use super::fields::StepFields;
use super::protocol::Protocol;
use super::runner::Runner;
use super::testbed::span;
use super::transcript::NotModelled;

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
    runner: &Runner<'_, P>,
    args: &StepFields<'_>,
) -> Result<WorldChange, NotModelled> {
    let reader = StepReader { runner, args };
    let change = match args.of() {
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
        other => return Err(format!("the environment step `{other}`")),
    };
    args.done()?;
    Ok(change)
}

/// The parser for one environment step.
struct StepReader<'r, 't, 'a, P: Protocol> {
    runner: &'r Runner<'t, P>,
    args: &'r StepFields<'a>,
}

impl<P: Protocol> StepReader<'_, '_, '_, P> {
    /// The server that the step names.
    fn server(&self) -> Result<ProcId, NotModelled> {
        self.runner.node(P::server_named(self.args)?)
    }

    fn running(&self) -> Result<ProcId, NotModelled> {
        self.is_down(false, "is not running")
    }

    fn dead(&self) -> Result<ProcId, NotModelled> {
        self.is_down(true, "is running")
    }

    fn is_down(&self, wanted: bool, otherwise: &str) -> Result<ProcId, NotModelled> {
        let (server, testbed) = (self.server()?, &self.runner.testbed);
        if testbed.is_down(server) == wanted {
            return Ok(server);
        }
        Err(format!("a {} of {}, which {otherwise}", self.args.of(), testbed.name(server)))
    }

    /// The client that the step names.
    fn client(&self) -> Result<ProcId, NotModelled> {
        let name = self.args.word("client")?;
        self.runner.testbed.client(name).ok_or_else(|| self.args.wrong("client"))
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
        let (runner, what) = (self.runner, self.args.of());
        let who = match self.args.text("client")? {
            None => self.running()?,
            Some(_) => self.client()?,
        };
        let name = runner.testbed.name(who);
        // A raw connection belongs to the recorder itself. Stopping it would stop the recording.
        if !runner.is_server(who) && !runner.protocol.runs_library(who) {
            return Err(format!("a {what} of {name}, which is a connection and not a process"));
        }
        match (runner.testbed.is_stopped(who), now) {
            (true, false) => Err(format!("a {what} of {name}, which is stopped")),
            (false, true) => Err(format!("a {what} of {name}, which is not stopped")),
            _ => Ok(who),
        }
    }

    /// The links to cut or heal. The step is invalid if all are already in that state.
    fn turned(&self, cut: bool) -> Result<Vec<(ProcId, ProcId)>, NotModelled> {
        let ways = self.ways()?;
        let wrong = ways.iter().all(|way| self.runner.testbed.is_cut(*way) == cut);
        let how = if cut { "which is cut" } else { "which is not cut" };
        if wrong { Err(format!("a {} of a link {how}", self.args.of())) } else { Ok(ways) }
    }

    /// Both directions between all pairs that are named, or between one server and all others.
    fn ways(&self) -> Result<Vec<(ProcId, ProcId)>, NotModelled> {
        let (runner, testbed) = (self.runner, &self.runner.testbed);
        let Some(names) = self.args.texts("between")? else {
            let named = P::server_named(self.args)?;
            let node = runner.node(Some(named.ok_or_else(|| self.args.wrong("between"))?))?;
            let others = testbed.everybody().filter(|other| *other != node);
            return Ok(others.flat_map(|other| [(node, other), (other, node)]).collect());
        };
        let find = |name: &str| {
            let found =
                runner.protocol.server(testbed, Some(name)).or_else(|| testbed.client(name));
            found.ok_or_else(|| format!("a node `{name}`"))
        };
        let named = names.into_iter().map(find).collect::<Result<Vec<_>, _>>()?;
        let pairs = named.iter().flat_map(|a| named.iter().map(move |b| (*a, *b)));
        let ways = Vec::from_iter(pairs.filter(|(a, b)| a != b));
        if ways.is_empty() { Err(self.args.wrong("between")) } else { Ok(ways) }
    }

    fn hang_up(&self) -> Result<WorldChange, NotModelled> {
        let (runner, client) = (self.runner, self.client()?);
        if runner.protocol.runs_library(client) {
            return Err(self.args.wrong("client"));
        }
        let servers: Vec<ProcId> = match P::server_named(self.args)? {
            Some(name) => vec![runner.node(Some(name))?],
            None => (0..runner.testbed.servers() as u16).map(ProcId).collect(),
        };
        if !servers.iter().any(|server| runner.protocol.is_connected(client, *server)) {
            let name = runner.testbed.name(client);
            return Err(format!("a drop_connection of {name}, which has none"));
        }
        Ok(WorldChange::HangUp(client, servers))
    }
}

/// Runs an environment step.
pub fn apply<P: Protocol>(
    runner: &mut Runner<'_, P>,
    change: &WorldChange,
) -> StepOutcome<P::Answer> {
    match change {
        WorldChange::Note => {}
        WorldChange::Pass(span) => runner.testbed.pass(*span),
        WorldChange::Silence(client, span) => {
            return if runner.is_silent(*client, *span) {
                StepOutcome::Done
            } else {
                StepOutcome::Failed("a message arrived meanwhile".into())
            };
        }
        WorldChange::Crash(node, how) => runner.testbed.strike(&Fault::Crash(*node, *how)),
        WorldChange::Restart(node) => runner.testbed.strike(&Fault::Restart(*node)),
        WorldChange::Exited(node) => {
            if !runner.wait_until(|runner| runner.testbed.is_down(*node)) {
                return StepOutcome::Failed("the server is still running".into());
            }
        }
        WorldChange::Stop(who) => runner.testbed.stop(*who),
        WorldChange::GoOn(who) => runner.testbed.let_go(*who),
        WorldChange::ClockStep(node, ms) => {
            runner.testbed.strike(&Fault::ClockStep(*node, ms * 1_000));
        }
        WorldChange::Cut(ways) => runner.testbed.strike(&Fault::Cut(ways.clone(), None)),
        WorldChange::Heal(ways) => runner.testbed.strike(&Fault::Heal(ways.clone())),
        WorldChange::HangUp(client, servers) => {
            for server in servers {
                runner.hang_up(*client, *server);
            }
        }
    }
    StepOutcome::Done
}
