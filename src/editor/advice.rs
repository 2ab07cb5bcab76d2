//! What to say about real code that the language lacks: its name, and the nearest thing that works.

use crate::catalogue::{Group, Word};
use crate::mistake::Mistake;
use crate::tokens::{split_first, tokens};

const SCRIPT: &str = "a script is atomic too: `EVAL \"…\" 1 lock me`";
const POLL: &str = "try again in a loop, with `sleep`";
const STRINGS: &str = "keys hold one number here, as with `SET`, `GET` and `INCR`";

/// Commands of Redis, each with what to write.
const COMMANDS: [(&str, &str); 12] = [
    ("WATCH UNWATCH MULTI EXEC DISCARD", SCRIPT),
    ("EVALSHA SCRIPT FCALL FUNCTION", "send the script itself, with `EVAL`"),
    ("SUBSCRIBE PSUBSCRIBE PUBLISH BLPOP BRPOP", POLL),
    ("HSET HSETNX HGET HGETALL HDEL HEXISTS HINCRBY", STRINGS),
    (
        "LPUSH RPUSH LPOP RPOP LLEN LREM SADD SREM SISMEMBER ZADD ZREM ZRANK ZCARD ZRANGE XADD APPEND",
        STRINGS,
    ),
    ("MSET MSETNX MGET", "send one command for each key, or use `EVAL`"),
    ("GETDEL GETEX RENAME RENAMENX", SCRIPT),
    ("UNLINK DELIFEQ", "there are `DEL`, and `EVAL` with a comparison"),
    ("EXPIREAT PEXPIREAT PERSIST", "there are `EXPIRE` and `PEXPIRE`, and `SET` without a TTL"),
    ("TIME", "`now()` reads the client’s clock in milliseconds"),
    ("WAIT WAITAOF", "leave it out; only the library behind `acquire` can wait for replicas"),
    ("KEYS SCAN TYPE", "`EXISTS` tests one key"),
];

/// First words of SQL statements, each with what to write.
const STATEMENTS: [(&str, &str); 6] = [
    ("WITH", "write its statements one after the other, between `BEGIN` and `COMMIT`"),
    ("CREATE ALTER DROP", "the tables are given, and only `id` is unique"),
    ("SAVEPOINT", "`ROLLBACK` undoes the whole transaction"),
    ("MERGE REPLACE UPSERT", "write `INSERT … ON CONFLICT (id) DO UPDATE SET`"),
    ("TRUNCATE", "write `DELETE FROM`"),
    ("LOCK", "lock rows with `SELECT … FOR UPDATE`, or take an advisory lock with `acquire`"),
];

/// Calls of other languages, each with its equivalent.
const CALLS: [(&[&str], &str); 6] = [
    (&["uuid", "UUID", "urandom", "token_hex"], "for a unique value, write `let token = random()`"),
    (
        &["time.time", "time.monotonic", "currentTimeMillis", "Date.now", "datetime.now"],
        "`now()` reads the client’s clock in milliseconds",
    ),
    (
        &["Thread(", "Timer(", "setInterval", "create_task"],
        "for work in the background, put its lines between `spawn heartbeat` and `end`",
    ),
    (&[".eval(", "register_script"], "send a script as in `redis-cli`: `EVAL \"…\" 1 lock me`"),
    (
        &[".execute(", ".query(", ".executeUpdate("],
        "write the SQL alone on its line, with `:me` for a local",
    ),
    (
        &[".fetchone", ".fetchall", ".rowcount"],
        "a statement puts its first row into locals of the columns’ names, and `rowcount` has the number of rows",
    ),
];

/// A better message for a statement that does not compile.
pub(crate) fn advice(code: &str, mistake: &Mistake, words: &[Word]) -> Option<String> {
    let has = |group| words.iter().any(|word| word.group == group);
    let tokens = Vec::from_iter(tokens(code).into_iter().map(str::to_ascii_uppercase));
    let tokens = Vec::from_iter(tokens.iter().map(String::as_str));
    let named = |table: &[(&str, &str)], language: &str| {
        let first = tokens.first()?;
        let (_, instead) = table.iter().find(|row| row.0.split(' ').any(|own| own == *first))?;
        Some(format!("`{first}` is {language}, but it is not simulated; {instead}"))
    };
    let said = match tokens[..] {
        [_, "=", "SELECT" | "UPDATE" | "INSERT" | "DELETE", ..] | ["LET", _, "=", "SELECT" | "UPDATE" | "INSERT" | "DELETE", ..] => {
            Some("a statement has no value; its first row goes into locals of the columns’ names, and `rowcount` has the number of rows".into())
        }
        [_, "=", call, ..] | ["LET", _, "=", call, ..] if let Some(word) = step(call, words) => {
            Some(format!("`{}` gives no value, only an outcome that the next line tests with `if ok`; {}", word.label, word.help))
        }
        [_, "=", ..] => None,
        ["WATCH" | "AWAIT" | "LIST" | "ENTER", _, ..] if has(Group::Recipe) && let Some(word) = step(tokens[0], words) => {
            Some(format!("write `{}` alone; {}", word.label, word.help))
        }
        ["IF" | "WHILE" | "UNTIL", .., "OK", "\"" | "'"] => Some("a reply of `OK` is the outcome `ok`, so write `if ok`".into()),
        ["IF" | "WHILE" | "UNTIL", ..] if has(Group::Sql) && !code.contains(['<', '>', '.']) && is_unknown_name(code, mistake) => {
            Some(format!("{}; after a statement, `if ok` or `if rowcount > 0` tests for a row", mistake.message.split(';').next()?))
        }
        ["DELETE", _] if has(Group::Keys) => Some("Redis calls this command `DEL`".into()),
        ["SET", "LOCAL" | "TRANSACTION" | "SESSION", ..] | ["SET", _, "=" | "TO", ..] if has(Group::Sql) => {
            Some("a session’s own settings are not simulated, so leave this line out; a statement waits as long as the scenario allows".into())
        }
        [verb, _, ..] if !has(Group::Keys) && code.contains(verb) && Group::of_command(verb) == Some(Group::Keys) => {
            Some(format!("`{verb}` is a Redis command, and this program talks to another service"))
        }
        _ if has(Group::Keys) => named(&COMMANDS, "a Redis command"),
        _ if has(Group::Sql) => named(&STATEMENTS, "SQL"),
        _ => None,
    };
    let call = || CALLS.iter().find(|call| call.0.iter().any(|part| code.contains(part)));
    said.or_else(|| call().map(|call| call.1.into()))
}

/// The offered step of a lock's recipe or library with this verb.
fn step<'w>(verb: &str, words: &'w [Word]) -> Option<&'w Word> {
    words.iter().find(|word| {
        matches!(word.group, Group::Recipe | Group::Lock) && word.lines.eq_ignore_ascii_case(verb)
    })
}

/// Whether a mistake lies at a name that is tested alone, as in `if found`.
fn is_unknown_name(code: &str, mistake: &Mistake) -> bool {
    let rest = String::from_iter(code.chars().skip(mistake.at));
    let (name, after) = split_first(&rest);
    name.starts_with(char::is_alphabetic)
        && !mistake.message.ends_with('?')
        && ["", "break", "continue", "stop"].contains(&after)
}
