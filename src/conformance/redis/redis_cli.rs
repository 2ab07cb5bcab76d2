//! Emulates `redis-cli` to run a lesson's shell lines against simulated servers.
//!
//! A command is `redis-server`, `redis-cli` or `sleep`. The output matches `redis-cli` in a
//! terminal.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::redis::{Persistence, Reply, Version};

use super::command_parser::parse;
use super::protocol::{RedisProtocol, send};
use super::servers::{persistence, testbed, version};
use crate::protocol::{Decoded, Protocol};
use crate::shell::{Argv, commands, head, seconds};
use crate::testbed::{Received, Testbed};
use crate::transcript::NotModelled;

/// The server version that lessons are checked against.
const RELEASE: &str = "redis 7.0.15";
/// The default server port.
const PORT: u16 = 6379;
/// The timeout for a `redis-cli` command.
const PATIENCE: Micros = Micros::from_secs(60);
/// The maximum number of servers in a lesson.
const MOST_SERVERS: usize = 16;

/// Runs lines in order and returns each line's output without the final line break.
///
/// The servers are those that the lines start, in that order. If the lines start none, one server
/// runs on port 6379.
pub fn run_shell(lines: &[&str]) -> Vec<Result<String, NotModelled>> {
    let commands: Vec<_> = lines.iter().map(|line| commands(line)).collect();
    match Terminal::new(&commands) {
        Ok(mut terminal) => commands.into_iter().map(|line| terminal.line(&line?)).collect(),
        Err(what) => commands.iter().map(|_| Err(what.clone())).collect(),
    }
}

/// The servers and the client that run the lines.
struct Terminal {
    version: Version,
    testbed: Testbed,
    ports: Vec<u16>,
    /// Whether each server has been started.
    up: Vec<bool>,
    typist: ProcId,
}

impl Terminal {
    fn new(lines: &[Result<Vec<Argv>, NotModelled>]) -> Result<Terminal, NotModelled> {
        let mut ports = Vec::new();
        let mut files = None;
        for argv in lines.iter().flatten().flatten() {
            let Some(("redis-server", options)) = head(argv) else { continue };
            let (port, how) = started(options)?;
            if files.get_or_insert_with(|| how.clone()) != &how {
                return Err("servers with different persistence settings".into());
            }
            if !ports.contains(&port) {
                ports.push(port);
            }
        }
        let own = !ports.is_empty();
        if !own {
            ports.push(PORT);
        }
        if ports.len() > MOST_SERVERS {
            return Err(format!("more than {MOST_SERVERS} servers"));
        }
        let servers = ports.iter().map(u16::to_string).collect();
        let files = files.unwrap_or_else(Persistence::none);
        let version = version(RELEASE)?;
        let testbed = testbed(version, &files, servers, &[], vec!["typist".into()]);
        let typist = ProcId(ports.len() as u16);
        Ok(Terminal { version, testbed, up: vec![!own; ports.len()], ports, typist })
    }

    fn line(&mut self, commands: &[Argv]) -> Result<String, NotModelled> {
        let mut printed = Vec::new();
        for argv in commands {
            match head(argv) {
                Some(("redis-server", options)) => self.start(started(options)?.0),
                Some(("redis-cli", words)) => printed.extend(self.ask(words)?),
                Some(("sleep", [span])) => self.testbed.pass(seconds(span)?),
                _ => return Err(format!("the command `{}`", argv.join(" "))),
            }
        }
        Ok(printed.join("\n"))
    }

    /// The server that listens on a port once it has been started.
    fn server_on(&self, port: u16) -> Option<ProcId> {
        self.ports.iter().position(|p| *p == port).map(|place| ProcId(place as u16))
    }

    fn start(&mut self, port: u16) {
        let Some(server) = self.server_on(port) else { return };
        if self.testbed.is_down(server) {
            self.testbed.strike(&lockscope_core::sim::Fault::Restart(server));
        }
        self.up[usize::from(server.0)] = true;
        self.testbed.settle();
    }

    /// Runs `redis-cli` and returns its output, if any.
    fn ask(&mut self, words: &[String]) -> Result<Option<String>, NotModelled> {
        let (port, words) = match words {
            [flag, port, rest @ ..] if flag == "-p" => (number(port)?, rest),
            _ => (PORT, words),
        };
        let runs =
            |server: &ProcId| self.up[usize::from(server.0)] && !self.testbed.is_down(*server);
        let Some(server) = self.server_on(port).filter(runs) else {
            let at = format!("127.0.0.1:{port}");
            return Ok(Some(format!("Could not connect to Redis at {at}: Connection refused")));
        };
        let command = parse(words, self.version, &|port| self.server_on(port.parse().ok()?))?;
        let request = send(&mut self.testbed, self.typist, server, command);
        let until = self.testbed.now().plus(PATIENCE);
        loop {
            let more = self.testbed.step_until(until);
            while let Some((_, received)) = self.testbed.receive() {
                // A server that shuts down sends no reply.
                let Received::Message(_, body) = received else { return Ok(None) };
                if let Some(Decoded::Answer(answered, reply)) = RedisProtocol::decode(&body)
                    && answered == request
                {
                    self.testbed.hang_up(self.typist, server, Some(RedisProtocol::close_message()));
                    self.testbed.settle();
                    return printed(&reply, "").map(Some);
                }
            }
            if !more {
                return Err(format!("`{}`, which gets no reply", words.join(" ")));
            }
        }
    }
}

/// Parses a server's port and persistence options.
fn started(options: &[String]) -> Result<(u16, Persistence), NotModelled> {
    let mut port = PORT;
    let mut kept = String::new();
    for pair in options.chunks(2) {
        match pair {
            [name, value] if name == "--port" => port = number(value)?,
            [name, value] if name == "--daemonize" && value == "yes" => {}
            [name, value] if name.starts_with("--") => kept += &format!("{name} '{value}' "),
            _ => return Err(format!("`redis-server {}`", options.join(" "))),
        }
    }
    Ok((port, persistence(&kept)?))
}

fn number(text: &str) -> Result<u16, NotModelled> {
    text.parse().map_err(|_| format!("the port `{text}`"))
}

/// Formats a reply as `redis-cli` does in a terminal. `margin` indents the continuation lines.
///
/// The details in a server's error text are not modelled.
fn printed(reply: &Reply, margin: &str) -> Result<String, NotModelled> {
    Ok(match reply {
        Reply::Word(word) => (*word).to_string(),
        Reply::Number(number) => format!("(integer) {number}"),
        Reply::Bulk(text) => {
            format!("\"{}\"", String::from_iter(text.to_string().bytes().map(escaped)))
        }
        Reply::Nil | Reply::NilArray => "(nil)".into(),
        Reply::Array(replies) if replies.is_empty() => "(empty array)".into(),
        Reply::Array(replies) => {
            let wide = replies.len().to_string().len();
            let inner = format!("{margin}{}", " ".repeat(wide + 2));
            let each = replies.iter().enumerate().map(|(index, reply)| {
                Ok(format!("{:>wide$}) {}", index + 1, printed(reply, &inner)?))
            });
            each.collect::<Result<Vec<_>, NotModelled>>()?.join(&format!("\n{margin}"))
        }
        Reply::Error(refusal) => return Err(format!("the text of the error {}", refusal.kind())),
    })
}

/// A byte of a quoted string. Source: `sdscatrepr` in Redis's `sds.c`.
fn escaped(byte: u8) -> String {
    match byte {
        b'\'' => "'".into(),
        0x07 => r"\a".into(),
        0x08 => r"\b".into(),
        _ => byte.escape_ascii().to_string(),
    }
}
