//! Emulates `etcdctl` 3.4 to run a lesson's shell lines against one simulated server.
//!
//! A lease's id differs in every run, so a line may keep it in a variable:
//! `A=$(etcdctl lease grant 10 | cut -d ' ' -f 2)`. A transaction comes from `printf`, and `grep`
//! may filter the output.

use lockscope_core::sim::{ProcId, Table};
use lockscope_core::systems::etcd::{
    Compare, Field, KeyValue, Keys, Op, Packet, Put, Range, Request, Response, Txn,
};

use super::cluster::{packets, send, servers};
use crate::shell::{Argv, head, seconds, words};
use crate::system::ShellOutput;
use crate::testbed::Testbed;
use crate::transcript::NotModelled;

pub fn run_shell(lines: &[&str]) -> Vec<ShellOutput> {
    match servers("etcd 3.4.23", "single member, default flags") {
        Ok(servers) => {
            let testbed = Testbed::new(servers, Vec::new(), Vec::new());
            let mut shell = Shell { testbed, variables: Table::new() };
            lines.iter().map(|line| shell.line(line)).collect()
        }
        Err(what) => vec![Err(what); lines.len()],
    }
}

struct Shell {
    testbed: Testbed,
    variables: Table<String, String>,
}

impl Shell {
    fn line(&mut self, line: &str) -> ShellOutput {
        if let Some((name, inner)) = line.strip_suffix(')').and_then(|l| l.split_once("=$(")) {
            let value = self.line(inner)?;
            self.variables.insert(name.into(), value);
            return Ok(String::new());
        }
        line.split(" | ").try_fold(String::new(), |input, command| {
            let mut variables = self.variables.iter();
            let used = variables.find(|(name, _)| command.contains(&format!("${name}")));
            let argv = words(command, used.map(|(name, value)| (name.as_str(), value.as_str())))?;
            self.command(&argv, &input)
        })
    }

    fn command(&mut self, argv: &Argv, input: &str) -> ShellOutput {
        let unknown = || format!("the command `{}`", argv.join(" "));
        let (program, rest) = head(argv).ok_or_else(unknown)?;
        let rest: Vec<&str> = rest.iter().map(String::as_str).collect();
        match (program, &rest[..]) {
            ("sleep", [time]) => {
                self.testbed.pass(seconds(time)?);
                Ok(String::new())
            }
            ("printf", [form, value]) => Ok(form.replace("\\n", "\n").replacen("%s", value, 1)),
            ("grep", [word]) => {
                Ok(input.lines().filter(|l| l.contains(word)).collect::<Vec<_>>().join("\n"))
            }
            ("cut", ["-d", " ", "-f", "2"]) => {
                Ok(input.split(' ').nth(1).unwrap_or_default().into())
            }
            ("etcdctl", ["lease", "grant", ttl]) => printed(
                &self.ask(Request::Grant { id: 0, ttl: ttl.parse().map_err(|_| unknown())? }),
            ),
            ("etcdctl", ["txn"]) => printed(&self.ask(Request::Txn(transaction(input)?))),
            ("etcdctl", [get @ .., "-w", "fields"]) => match self.ask(Request::Op(operation(get)?))
            {
                Response::Range { kvs, .. } => Ok(kvs.iter().map(fields).collect()),
                _ => Err(unknown()),
            },
            ("etcdctl", words) => printed(&self.ask(Request::Op(operation(words)?))),
            _ => Err(unknown()),
        }
    }

    fn ask(&mut self, request: Request) -> Response {
        let client = self.testbed.observer();
        send(&mut self.testbed, client, ProcId(0), request);
        self.testbed.settle();
        match packets(&mut self.testbed).pop() {
            Some(Packet::Reply(reply)) => reply.response,
            _ => Response::Done,
        }
    }
}

fn operation(words: &[&str]) -> Result<Op, NotModelled> {
    let unknown = || format!("`etcdctl {}`", words.join(" "));
    Ok(match *words {
        ["get", key] => Op::Range(Range::of(Keys::One(key.into()))),
        ["del", key] => Op::Delete(Keys::One(key.into())),
        ["put", key, value, ref flags @ ..] => {
            let lease = match flags {
                [] => Some(0),
                [flag] => {
                    flag.strip_prefix("--lease=").and_then(|id| i64::from_str_radix(id, 16).ok())
                }
                _ => None,
            };
            let lease = lease.ok_or_else(unknown)?;
            Op::Put(Put { key: key.into(), value: value.into(), lease, ..Put::default() })
        }
        _ => return Err(unknown()),
    })
}

/// Reads one comparison of a create revision, one operation for success and one for failure.
fn transaction(input: &str) -> Result<Txn, NotModelled> {
    let unknown = || format!("the transaction `{}`", input.escape_debug());
    let [condition, success, failure, ""] = input.split("\n\n").collect::<Vec<_>>()[..] else {
        return Err(unknown());
    };
    let compare = || {
        let (key, number) = condition.strip_prefix("create(\"")?.split_once("\") = \"")?;
        Some(Compare::equal(&key.into(), Field::Create, number.strip_suffix('"')?.parse().ok()?))
    };
    let branch = |line: &str| operation(&line.split(' ').collect::<Vec<_>>()).map(|op| vec![op]);
    let compare = vec![compare().ok_or_else(unknown)?];
    Ok(Txn { compare, success: branch(success)?, failure: branch(failure)? })
}

fn printed(response: &Response) -> ShellOutput {
    Ok(match response {
        Response::Put(_) => "OK".into(),
        Response::Delete(kvs) => kvs.len().to_string(),
        Response::Range { kvs, .. } => {
            kvs.iter().flat_map(|kv| [&*kv.key, &*kv.value]).collect::<Vec<_>>().join("\n")
        }
        Response::Lease { id, ttl } => format!("lease {id:016x} granted with TTL({ttl}s)"),
        Response::Txn { succeeded, responses } => {
            let parts: Result<Vec<_>, _> = responses.iter().map(printed).collect();
            format!("{}\n\n{}", if *succeeded { "SUCCESS" } else { "FAILURE" }, parts?.join("\n\n"))
        }
        other => return Err(format!("the text of the reply {other:?}")),
    })
}

/// The lines of `-w fields` that are the same in every run.
fn fields(kv: &KeyValue) -> String {
    let KeyValue { key, create_revision, mod_revision, version, value, .. } = kv;
    format!(
        "\"Key\" : {key:?}\n\"CreateRevision\" : {create_revision}\n\"ModRevision\" : \
         {mod_revision}\n\"Version\" : {version}\n\"Value\" : {value:?}"
    )
}
