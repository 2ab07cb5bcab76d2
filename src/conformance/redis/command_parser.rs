//! Parses Redis commands for the simulated server.
//!
//! A command is valid, refused by the server, or not modelled. A refusal is an ordinary reply. The
//! parser names unmodelled features and never guesses.

use lockscope_core::sim::ProcId;
use lockscope_core::systems::redis::{
    Command, Refusal, Script, ScriptCall, Text, Version, key_command,
};

use super::command_table::{Known, known};
use super::config_parser::setting;

/// A command, or the name of an unmodelled feature.
pub type Parsed = Result<Command, String>;

/// Reads a command as a server of that version does. `node` says which server listens on a port.
pub fn parse(argv: &[String], version: Version, node: &dyn Fn(&str) -> Option<ProcId>) -> Parsed {
    let Some((first, rest)) = argv.split_first() else { return Err("an empty command".into()) };
    let name = first.to_ascii_uppercase();
    let args: Vec<&str> = rest.iter().map(String::as_str).collect();
    match known(&name, version) {
        Known::No => return Ok(Command::Rejected(Refusal::Unknown)),
        Known::NotHere => return Err(name),
        Known::Yes(least, most) => {
            if args.len() < least || most.is_some_and(|most| args.len() > most) {
                return Ok(Command::Rejected(Refusal::Arguments));
            }
        }
    }
    let reader = CommandParser { name: &name, args: &args };
    key_command(&name, &texts(&args), version)
        .or_else(|| reader.scripts())
        .or_else(|| reader.server(node))
        .unwrap_or(Err(name))
}

struct CommandParser<'a> {
    name: &'a str,
    args: &'a [&'a str],
}

fn texts(args: &[&str]) -> Vec<Text> {
    args.iter().map(|arg| Text::new(arg)).collect()
}

fn number(text: &str) -> Result<i64, Refusal> {
    Text::new(text).number().ok_or(Refusal::NotInteger)
}

/// A command that the server accepts, and that fails when it runs.
fn fails(refusal: Refusal) -> Parsed {
    Ok(Command::Malformed { refusal, writes: false })
}

impl CommandParser<'_> {
    fn text(&self, place: usize) -> Text {
        Text::new(self.args.get(place).copied().unwrap_or_default())
    }

    fn word(&self, place: usize) -> String {
        self.args.get(place).copied().unwrap_or_default().to_ascii_uppercase()
    }

    /// Scripts and transactions.
    fn scripts(&self) -> Option<Parsed> {
        Some(match self.name {
            "EVAL" | "EVALSHA" => self.eval(),
            "SCRIPT" => match self.word(0).as_str() {
                "LOAD" => match self.args {
                    [_, text] => Script::of_text(text)
                        .map(Command::ScriptLoad)
                        .ok_or_else(|| "SCRIPT LOAD of an unknown script".into()),
                    _ => Ok(Command::Rejected(Refusal::Arguments)),
                },
                "EXISTS" if self.args.len() > 1 => {
                    let shas = self.args.get(1..).unwrap_or_default();
                    Ok(Command::ScriptExists(shas.iter().map(|sha| Script::of_sha(sha)).collect()))
                }
                "EXISTS" => Ok(Command::Rejected(Refusal::Arguments)),
                "FLUSH" => match self.word(1).as_str() {
                    "" | "SYNC" | "ASYNC" if self.args.len() < 3 => Ok(Command::ScriptFlush),
                    _ => fails(Refusal::Syntax),
                },
                "KILL" | "DEBUG" | "HELP" | "SHOW" => Err(format!("SCRIPT {}", self.word(0))),
                _ => Ok(Command::Rejected(Refusal::Subcommand)),
            },
            "MULTI" => Ok(Command::Multi),
            "EXEC" => Ok(Command::Exec),
            "DISCARD" => Ok(Command::Discard),
            "WATCH" => Ok(Command::Watch(texts(self.args))),
            "UNWATCH" => Ok(Command::Unwatch),
            _ => return None,
        })
    }

    fn eval(&self) -> Parsed {
        let [script, count, rest @ ..] = self.args else { return fails(Refusal::Arguments) };
        let keys = match number(count).map(usize::try_from) {
            Err(refusal) => return fails(refusal),
            Ok(Ok(keys)) if keys <= rest.len() => keys,
            Ok(_) => return fails(Refusal::Arguments),
        };
        let (keys, args) = rest.split_at(keys);
        let call = ScriptCall { keys: texts(keys), args: texts(args) };
        if self.name == "EVALSHA" {
            return Ok(Command::EvalSha(Script::of_sha(script), call));
        }
        match Script::of_text(script) {
            Some(script) => Ok(Command::Eval(script, call)),
            None => Err("EVAL of an unknown script".into()),
        }
    }

    /// Commands about the server.
    fn server(&self, node: &dyn Fn(&str) -> Option<ProcId>) -> Option<Parsed> {
        Some(match self.name {
            "WAIT" | "WAITAOF" => self.wait().or_else(fails),
            "ROLE" => Ok(Command::Role),
            "REPLICAOF" | "SLAVEOF" => match (self.word(0).as_str(), self.word(1).as_str()) {
                ("NO", "ONE") => Ok(Command::ReplicaOf(None)),
                (_, port) => node(port)
                    .map(|master| Command::ReplicaOf(Some(master)))
                    .ok_or_else(|| format!("{} of port {port}", self.name)),
            },
            "FAILOVER" => match (self.word(0).as_str(), self.args.len()) {
                ("", 0) => Ok(Command::FailOver(None)),
                ("TO", 3) => node(&self.word(2))
                    .map(|to| Command::FailOver(Some(to)))
                    .ok_or_else(|| format!("FAILOVER to port {}", self.word(2))),
                (option, _) => Err(format!("FAILOVER {option}")),
            },
            "CLIENT" => self.client(),
            // Character classes and escapes in patterns are not modelled.
            "PSUBSCRIBE" if self.args.iter().any(|arg| arg.contains(['[', '\\'])) => {
                Err("PSUBSCRIBE with classes or escapes".into())
            }
            "SUBSCRIBE" | "PSUBSCRIBE" => {
                Ok(Command::Subscribe(texts(self.args), self.name == "PSUBSCRIBE"))
            }
            "UNSUBSCRIBE" | "PUNSUBSCRIBE" => {
                Ok(Command::Unsubscribe(texts(self.args), self.name == "PUNSUBSCRIBE"))
            }
            "PUBLISH" => Ok(Command::Publish(self.text(0), self.text(1))),
            "CONFIG" => self.config(),
            "SAVE" => Ok(Command::Save),
            "SHUTDOWN" => self.shutdown(),
            "DEBUG" => match (self.word(0).as_str(), self.word(1).as_str()) {
                ("SET-ACTIVE-EXPIRE", "0") => Ok(Command::ActiveExpire(false)),
                ("SET-ACTIVE-EXPIRE", "1") => Ok(Command::ActiveExpire(true)),
                (what, _) => Err(format!("DEBUG {what}")),
            },
            _ => return None,
        })
    }

    fn wait(&self) -> Result<Command, Refusal> {
        let numbers: Result<Vec<i64>, Refusal> = self.args.iter().map(|arg| number(arg)).collect();
        match numbers?[..] {
            [.., timeout] if timeout < 0 => Err(Refusal::Timeout),
            [replicas, timeout] => Ok(Command::Wait { replicas, timeout }),
            [local, replicas, timeout] if (0..=1).contains(&local) && replicas >= 0 => {
                Ok(Command::WaitAof { local, replicas, timeout })
            }
            _ => Err(Refusal::NotInteger),
        }
    }

    fn client(&self) -> Parsed {
        const OTHERS: [&str; 15] = [
            "CACHING",
            "GETNAME",
            "GETREDIR",
            "HELP",
            "ID",
            "INFO",
            "KILL",
            "LIST",
            "NO-EVICT",
            "NO-TOUCH",
            "REPLY",
            "SETNAME",
            "TRACKING",
            "TRACKINGINFO",
            "UNBLOCK",
        ];
        match (self.word(0).as_str(), self.args.len()) {
            ("PAUSE", 2 | 3) => {
                let writes_only = match self.word(2).as_str() {
                    "" | "ALL" => false,
                    "WRITE" => true,
                    _ => return fails(Refusal::Syntax),
                };
                match number(self.args.get(1).copied().unwrap_or_default()) {
                    Ok(ms) if ms < 0 => fails(Refusal::Timeout),
                    Ok(ms) => Ok(Command::Pause { ms, writes_only }),
                    Err(refusal) => fails(refusal),
                }
            }
            ("UNPAUSE", 1) => Ok(Command::Unpause),
            ("PAUSE" | "UNPAUSE", _) => Ok(Command::Rejected(Refusal::Arguments)),
            (other, _) if OTHERS.contains(&other) => Err(format!("CLIENT {other}")),
            _ => Ok(Command::Rejected(Refusal::Subcommand)),
        }
    }

    fn config(&self) -> Parsed {
        match self.word(0).as_str() {
            "SET" => {}
            other @ ("GET" | "RESETSTAT" | "REWRITE" | "HELP") => {
                return Err(format!("CONFIG {other}"));
            }
            _ => return Ok(Command::Rejected(Refusal::Subcommand)),
        }
        let pairs = self.args.get(1..).unwrap_or_default();
        if pairs.is_empty() || pairs.len() % 2 == 1 {
            return Ok(Command::Rejected(Refusal::Arguments));
        }
        let mut settings = Vec::new();
        for [name, value] in pairs.as_chunks::<2>().0 {
            match setting(&name.to_ascii_lowercase(), value) {
                None => return Err(format!("CONFIG SET {name} {value}")),
                Some(Ok(setting)) => settings.extend(setting),
                Some(Err(())) => return fails(Refusal::Setting),
            }
        }
        Ok(Command::Configure(settings))
    }

    fn shutdown(&self) -> Parsed {
        let mut save = None;
        for place in 0..self.args.len() {
            match (self.word(place).as_str(), save) {
                ("NOSAVE", None) => save = Some(false),
                ("SAVE", None) => save = Some(true),
                ("NOW" | "FORCE", _) => {}
                ("ABORT", _) => return Err("SHUTDOWN ABORT".into()),
                // Reject at once, because this command is not allowed in a transaction.
                _ => return Ok(Command::Rejected(Refusal::Syntax)),
            }
        }
        Ok(Command::Shutdown(save))
    }
}
