//! Builds the simulated Redis servers from a transcript's server description.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::redis::{
    ConfigParameter, Persistence, Server, Start, Version, default_save,
};

use super::config_parser::{save_points, setting};
use crate::testbed::{Named, Testbed};
use crate::transcript::{NotModelled, Transcript};

/// Builds the testbed. The servers at the indexes in `replicas` replicate the first server.
pub fn testbed(
    version: Version,
    persistence: &Persistence,
    servers: Vec<String>,
    replicas: &[usize],
    clients: Vec<String>,
) -> Testbed {
    let server = |(index, name): (usize, String)| -> Named {
        let master = replicas.contains(&index).then_some(ProcId(0));
        let persistence = persistence.clone();
        let start = Start { version, persistence, master, stays_out: Micros::ZERO };
        (name, Box::new(Server::new(start)))
    };
    Testbed::new(servers.into_iter().enumerate().map(server).collect(), clients, Vec::new())
}

/// The server that listens on a port. Ports count up from the first server's.
pub fn on_port(testbed: &Testbed, port: &str) -> Option<ProcId> {
    let number: usize = port.parse().ok()?;
    let place = (number % 100).checked_sub(1)?;
    (place < testbed.servers()).then_some(ProcId(place as u16))
}

/// Releases that were compared with real servers or have known differences. The servers' own
/// numbering applies: 7.0 is 700.
const MODELLED: [(bool, u16); 7] =
    [(false, 700), (false, 704), (false, 804), (true, 801), (true, 900), (true, 901), (true, 902)];

/// Parses `redis 7.0.15` or `valkey 9.1.2`. Rejects unmodelled releases, which may reply
/// differently.
pub fn version(text: &str) -> Result<Version, NotModelled> {
    let unknown = || format!("the version `{text}`");
    let (name, number) = text.split_once(' ').ok_or_else(unknown)?;
    let mut parts = number.split('.').map(|part| part.parse::<u16>().ok());
    let (major, minor) = match (parts.next(), parts.next()) {
        (Some(Some(major)), Some(Some(minor))) if major < 100 && minor < 100 => (major, minor),
        _ => return Err(unknown()),
    };
    let valkey = match name.to_ascii_lowercase().as_str() {
        "redis" => false,
        "valkey" => true,
        _ => return Err(unknown()),
    };
    let number = major * 100 + minor;
    if !MODELLED.contains(&(valkey, number)) {
        return Err(unknown());
    }
    Ok(Version { valkey, number })
}

/// Parses persistence from the server description: command-line options, or `no persistence`.
pub fn persistence(server: &str) -> Result<Persistence, NotModelled> {
    let mut how = Persistence::none();
    let mut rest = server;
    while let Some((_, after)) = rest.split_once("--") {
        let (name, after) = after.split_once(' ').unwrap_or((after, ""));
        let (value, after) = match after.strip_prefix('\'') {
            Some(quoted) => quoted.split_once('\'').unwrap_or((quoted, "")),
            None => after.split_once([' ', ',', ';']).unwrap_or((after, "")),
        };
        rest = after;
        if name == "save" {
            how.save = save_points(value).ok_or_else(|| format!("the option --save {value}"))?;
            continue;
        }
        match setting(name, value) {
            Some(Ok(Some(ConfigParameter::AppendOnly(on)))) => how.append_only = on,
            Some(Ok(Some(ConfigParameter::AppendFsync(fsync)))) => how.fsync = fsync,
            Some(Ok(None)) => {}
            _ => return Err(format!("the option --{name} {value}")),
        }
    }
    if server.contains("redis.conf default") && !server.contains("--save") {
        how.save = default_save();
    }
    Ok(how)
}

/// The maximum number of masters in a description.
const MOST_MASTERS: usize = 16;

/// The server names in port order, and the indexes of the first server's replicas. Accepts `single
/// node`, `5 independent masters n1..n5` or `master m + replica r`. Only this description defines
/// servers, so a step cannot reach any other.
pub fn nodes(transcript: &Transcript) -> Result<(Vec<String>, Vec<usize>), NotModelled> {
    let clean = |word: &str| word.trim_matches(|c: char| !c.is_ascii_alphanumeric()).to_string();
    let words: Vec<String> = transcript.server.split_whitespace().map(clean).collect();
    let first: Vec<&str> = words.iter().take(3).map(String::as_str).collect();
    let unknown = || format!("the servers `{}`", transcript.server);
    match first[..] {
        ["single", "node", ..] => Ok((vec!["s1".into()], Vec::new())),
        [count, "masters", ..] | [count, "independent", "masters"] => match count.parse() {
            Ok(count @ 1..=MOST_MASTERS) => {
                Ok(((1..=count).map(|number| format!("n{number}")).collect(), Vec::new()))
            }
            _ => Err(unknown()),
        },
        ["master", ..] => {
            let nodes = followed(transcript, &words);
            // The first server is the master. If it had no name, a replica would take its index.
            if nodes.0.is_empty() || nodes.1.contains(&0) { Err(unknown()) } else { Ok(nodes) }
        }
        _ => Err(unknown()),
    }
}

/// Parses `master m + replica r`, where each name follows its role. Further words count as replicas
/// if steps use them as server names.
fn followed(transcript: &Transcript, words: &[String]) -> (Vec<String>, Vec<usize>) {
    let mut names: Vec<String> = Vec::new();
    let mut replicas = Vec::new();
    let is_name = |word: &str| {
        transcript.steps.iter().any(|step| {
            let named = |value: &serde_json::Value| match value {
                serde_json::Value::String(text) => text == word,
                serde_json::Value::Array(list) => list.iter().any(|v| v == word),
                _ => false,
            };
            step.node.as_deref() == Some(word)
                || (step.client == "env" && step.args.values().any(named))
        })
    };
    let mut role = "";
    let mut before = "";
    for word in words {
        let close = matches!(before, "master" | "replica");
        before = word;
        match word.as_str() {
            "master" | "replica" | "replicas" => role = word,
            name if !name.is_empty()
                && !role.is_empty()
                && (close || is_name(name))
                && !names.iter().any(|n| n == name) =>
            {
                if role.starts_with("replica") {
                    replicas.push(names.len());
                }
                names.push(name.into());
            }
            _ => {}
        }
    }
    (names, replicas)
}
