//! The rewrites of Redis commands and SQL statements that the language writes otherwise.

use super::statements::split_parentheses;
use crate::tokens::{split_first, tokens};

/// Commands that [`redis`] replaces.
pub(super) const OTHER_COMMANDS: [&str; 2] = ["SETNX", "EXPIRE"];

/// A client library's option of `SET`, such as `nx=True` or `{ PX: 5000 }`.
pub(super) fn option(argument: &str) -> String {
    match tokens(argument.trim_matches(['{', '}']))[..] {
        [name, "=" | ":", "True" | "true" | "1"] if name.eq_ignore_ascii_case("nx") => "NX".into(),
        [name, "=" | ":", value] => format!("{} {value}", name.to_ascii_uppercase()),
        _ => argument.into(),
    }
}

pub(super) fn redis(code: &str) -> Option<String> {
    let millis = |seconds: &str| seconds.parse::<u64>().ok()?.checked_mul(1000);
    let words = Vec::from_iter(code.split_whitespace());
    Some(match (&*words.first()?.to_ascii_uppercase(), &words[1..]) {
        ("SETNX", [key, value]) => format!("SET {key} {value} NX"),
        ("SET", ["NX", key, value]) => format!("SET {key} {value} NX"),
        ("EXPIRE", [key, seconds]) => format!("PEXPIRE {key} {}", millis(seconds)?),
        ("DELETE", [key]) if *key != "from" => format!("DEL {key}"),
        ("SET", [_, _, options @ ..]) => {
            let old = options.windows(2).find(|pair| pair[0].eq_ignore_ascii_case("ex"))?;
            words.join(" ").replace(&old.join(" "), &format!("PX {}", millis(old[1])?))
        }
        _ => return None,
    })
}

/// `insert into requests (id) values (me)`. Every table's first column is `id`.
pub(super) fn insert(code: &str) -> Option<String> {
    let (table, rest) = split_first(code.strip_prefix("insert into ")?);
    let (columns, rest) = split_parentheses(rest).unwrap_or(("id", rest));
    let (word, rest) = split_first(rest);
    let (values, rest) = split_parentheses(rest).filter(|_| word.eq_ignore_ascii_case("values"))?;
    let [columns, values] = [columns, values].map(|list| Vec::from_iter(list.split(',')));
    let pairs = columns.iter().zip(&values).map(|(a, b)| format!("{} = {}", a.trim(), b.trim()));
    let (pairs, rest) =
        (Vec::from_iter(pairs).join(", "), rest.replace("conflict (id)", "conflict"));
    let line = format!("insert into {table} set {pairs} {rest}");
    (columns.len() == values.len()).then(|| line.trim().into())
}

/// `select * from requests`
pub(super) fn select(code: &str) -> Option<String> {
    let (columns, rest) = split_first(code.strip_prefix("select ")?);
    (["*", "1"].contains(&columns) && rest.starts_with("from "))
        .then(|| format!("select id {rest}"))
}
