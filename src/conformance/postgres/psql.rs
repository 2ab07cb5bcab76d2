//! Emulates `psql` to run a lesson's shell lines against the simulated database.
//!
//! `psql` opens a session in the active terminal. Later lines go to that session until `\q`.
//! `# terminal 2` switches terminals and shows the pending output there.

use lockscope_core::sim::Micros;
use lockscope_core::systems::postgres::engine::TryRule;

use super::psql_output::Format;
use super::reply::Message;
use super::server::Server;
use super::session_state::Timeouts;
use super::sql::parse;
use crate::shell::{MOST_TERMINALS, commands, head, seconds, terminal_name, terminal_named};
use crate::system::ShellOutput;
use crate::transcript::NotModelled;

/// The time between two lines. It only makes `now()` grow.
const TYPING: Micros = Micros(1);

/// Runs lines in order. Returns each line's output without the final line break.
pub fn run_shell(lines: &[&str]) -> Vec<ShellOutput> {
    let server = Server::new(Timeouts::standard(), TryRule::default());
    let mut setup =
        LocalSetup { server, terminals: Default::default(), front: 0, unread: Vec::new() };
    lines.iter().map(|line| setup.line(line.trim())).collect()
}

#[derive(Default)]
struct Terminal {
    /// The options of the running `psql`, or `None` at the shell's prompt.
    psql: Option<Format>,
    is_waiting: bool,
}

/// A local server and its terminals.
struct LocalSetup {
    server: Server,
    terminals: [Terminal; MOST_TERMINALS],
    /// The index of the active terminal.
    front: usize,
    /// The messages that no terminal has shown yet.
    unread: Vec<(String, Message)>,
}

impl LocalSetup {
    fn line(&mut self, line: &str) -> ShellOutput {
        self.pass(TYPING);
        let mut printed = Vec::new();
        if let Some(words) = line.strip_prefix('#') {
            self.front = terminal_named(words.trim())?;
            printed = self.read()?;
        } else if self.terminals[self.front].psql.is_none() {
            for argv in commands(line)? {
                match head(&argv) {
                    Some(("psql", args)) => self.terminals[self.front].psql = Some(options(args)?),
                    Some(("sleep", [span])) => self.pass(seconds(span)?),
                    _ => return Err(format!("the command `{}`", argv.join(" "))),
                }
            }
        } else if ["\\q", "quit", "exit"].contains(&line) {
            self.prompt()?.psql = None;
            self.server.close(&terminal_name(self.front));
        } else if line.starts_with('\\') {
            return Err(format!("the psql command `{line}`"));
        } else if line.ends_with(';') {
            for statement in parse(line)? {
                self.prompt()?.is_waiting = true;
                self.server.submit(&terminal_name(self.front), &statement);
                printed.extend(self.read()?);
            }
        } else {
            return Err(format!("SQL without a final semicolon: `{line}`"));
        }
        Ok(printed.join("\n"))
    }

    fn pass(&mut self, span: Micros) {
        self.server.advance_to(self.server.clock.get().plus(span));
    }

    /// The active terminal, if it accepts input.
    fn prompt(&mut self) -> Result<&mut Terminal, NotModelled> {
        let terminal = &mut self.terminals[self.front];
        if terminal.is_waiting {
            Err("input to a psql that is waiting".into())
        } else {
            Ok(terminal)
        }
    }

    /// Takes the output that has arrived in the active terminal.
    fn read(&mut self) -> Result<Vec<String>, NotModelled> {
        self.unread.extend(self.server.take_messages());
        let (name, terminal) = (terminal_name(self.front), &mut self.terminals[self.front]);
        let mut lines = Vec::new();
        for (_, message) in self.unread.extract_if(.., |unread| unread.0 == name) {
            let Message::Reply(reply) = message else {
                return Err("the output of psql for a notification".into());
            };
            terminal.is_waiting = false;
            lines.extend(terminal.psql.unwrap_or_default().lines(&reply)?);
        }
        Ok(lines)
    }
}

fn options(args: &[String]) -> Result<Format, NotModelled> {
    let mut format = Format::default();
    let mut args = args.iter().map(String::as_str).peekable();
    while let Some(arg) = args.next() {
        match arg {
            "-At" | "-tA" => format.is_bare = true,
            "-v" if args.next_if_eq(&"VERBOSITY=sqlstate").is_some() => format.shows_codes = true,
            "-h" if args.next_if_eq(&"localhost").is_some() => {}
            "-U" | "-d" if args.next_if_eq(&"postgres").is_some() => {}
            "-X" | "postgres" => {}
            _ => {
                let rest: Vec<&str> = [arg].into_iter().chain(args).collect();
                return Err(format!("psql with `{}`", rest.join(" ")));
            }
        }
    }
    Ok(format)
}
