//! The rewrites of a single statement.

use super::commands;
use super::statements::split_parentheses;
use crate::catalogue::{FLOW, MODIFIERS, Word, is_own, is_verb};
use crate::tokens::{is_name, pieces, split_first, tokens};

type Rule = fn(&str) -> Option<String>;

pub(super) const CAPITALS: &str = "Words have small letters. Only Redis commands have capitals.";

/// Each rule with its reason, in the order in which they apply.
pub(super) const RULES: [(&str, Rule); 12] = [
    ("Write `else if` as two words.", else_if),
    ("`loop` repeats forever, and `repeat 3` three times.", loops),
    ("`end` closes every block, and `stop` ends the program.", endings),
    ("Write `==` for equal and `!=` for unequal, and use the words `and`, `or`, `not`.", operators),
    ("Write 1 for true, and 0 for false.", truth),
    ("The name of a result follows its call: `read balance as old`.", result),
    ("Set a local with `let`, as in `let x = x + 1`.", assignment),
    ("This step has no parentheses, as in `sleep 1s` or `read balance`.", call),
    ("A duration has a unit, as in `1s` or `500ms`.", duration),
    (
        "Redis has `SET lock me NX PX 5000`, `PEXPIRE` and `DEL` here. Times are milliseconds.",
        commands::redis,
    ),
    (
        "An insert is written like an update here: `insert into requests set id = me`.",
        commands::insert,
    ),
    ("A select names its columns. It ends in `refused` if it finds no row.", commands::select),
];

/// Python sleeps in seconds and JavaScript in milliseconds. From here on, milliseconds are likelier.
const LEAST_MILLISECONDS: u64 = 100;

pub(super) fn capitals(code: &str, program: &str, words: &[Word]) -> Option<String> {
    let (first, rest) = split_first(code);
    let (small, large) = (first.to_ascii_lowercase(), first.to_ascii_uppercase());
    let is_sql = ["select", "insert", "update", "delete"].contains(&&*small);
    if rest.starts_with(['=', '+', '-', '*']) && !is_sql {
        // A keyboard changes only the start of a line. A capital elsewhere is meant.
        let is_meant =
            || program.lines().any(|line| tokens(line).iter().skip(1).any(|t| *t == first));
        return (small != first && !is_meant()).then(|| format!("{small} {rest}"));
    }
    let is_known = |word: &String| {
        is_verb(word)
            || is_own(word, words)
            || ["elif", "for", "return", "const", "var"].contains(&&**word)
    };
    let verb = [first.into(), small, large].into_iter().find(is_known);
    let verb = verb.filter(|verb| (verb != first || is_sql) && rest != ":")?;
    let rest = pieces(code).into_iter().skip(1).map(|piece| {
        MODIFIERS.into_iter().find(|word| word.eq_ignore_ascii_case(piece)).unwrap_or(piece)
    });
    Some(verb + &rest.collect::<String>())
}

fn else_if(code: &str) -> Option<String> {
    let (first, rest) = split_first(code);
    (["elif", "elsif", "elseif"].contains(&first) && rest != ":").then(|| format!("else if {rest}"))
}

fn loops(code: &str) -> Option<String> {
    let mut tokens = tokens(code);
    tokens.retain(|token| !["(", ")", "let", "var"].contains(token));
    match tokens[..] {
        ["while", "True" | "true"] | ["for", ";", ";"] | ["do"] => Some("loop".into()),
        ["for", _, "in", "range", times]
        | ["for", _, "=", "0", ";", _, "<", times, ";", _, "+", "+"] => {
            Some(format!("repeat {times}"))
        }
        _ => None,
    }
}

fn endings(code: &str) -> Option<String> {
    match tokens(code)[..] {
        ["return" | "exit"] | ["exit", "(", ")"] => Some("stop".into()),
        ["if", .., last, "return"] if last != "goto" => {
            Some([code.strip_suffix("return")?, "stop"].concat())
        }
        ["endif"] | ["end", "if" | "loop" | "while"] => Some("end".into()),
        _ => None,
    }
}

fn operators(code: &str) -> Option<String> {
    let signs = [("&&", " and "), ("||", " or "), ("!==", "!="), ("===", "=="), ("<>", "!=")];
    let plain = signs.iter().fold(code.to_owned(), |code, (old, new)| code.replace(old, new));
    let (first, rest) = split_first(code);
    let mut is_condition =
        ["if", "else", "while", "until"].contains(&first) && !rest.starts_with('=');
    let pieces = pieces(&plain).into_iter().map(|piece| {
        is_condition |= piece == "where" && first != "let";
        match piece {
            "!" => " not ",
            "=" if is_condition => "==",
            _ => piece,
        }
    });
    let new: String = pieces.collect();
    (new != code).then(|| new.split_whitespace().collect::<Vec<_>>().join(" ").replace("( ", "("))
}

fn truth(code: &str) -> Option<String> {
    let pieces = pieces(code).into_iter().map(|piece| match piece {
        "True" | "true" => "1",
        "False" | "false" => "0",
        _ => piece,
    });
    Some(pieces.collect())
}

/// The name that a statement may assign, and what follows it.
pub(super) fn target(code: &str) -> Option<(&str, &str)> {
    let (first, rest) = split_first(code);
    let is_declared = ["let", "const", "var"].contains(&first) && is_name(rest);
    Some(if is_declared { split_first(rest) } else { (first, rest) })
        .filter(|(name, _)| is_name(name))
}

/// `old = read(balance)`
pub(super) fn result(code: &str) -> Option<String> {
    let (name, rest) = target(code)?;
    let value = rest.strip_prefix('=')?.trim();
    let value = call(value).unwrap_or(value.into());
    let (verb, rest) = split_first(&value);
    let (source, options) = split_first(rest);
    let line = match verb {
        "read" if source == name => value.clone(),
        "read" | "GET" if is_name(source) && !MODIFIERS.contains(&source) => {
            format!("{verb} {source} as {name} {options}")
        }
        "acquire" if rest.is_empty() => format!("acquire as {name}"),
        "poll" if rest.is_empty() => format!("poll {name}"),
        _ => return None,
    };
    Some(line.trim().into())
}

fn assignment(code: &str) -> Option<String> {
    let (keyword, (name, rest)) = match split_first(code) {
        ("write", rest) if is_name(rest) => ("write", split_first(rest)),
        _ => ("let", target(code)?),
    };
    let after = rest.split_once('=').unwrap_or_default().1.trim();
    let value = match tokens(rest)[..] {
        ["=", "await", next, ..] if is_name(next) => split_first(after).1.into(),
        ["=", _, ..] if split_first(code).0 != keyword => after.into(),
        [sign @ "+", "+"] | [sign @ "-", "-"] => format!("{name} {sign} 1"),
        [sign @ "+", "=", _, ..] | [sign @ ("-" | "*"), "=", _] => format!("{name} {sign} {after}"),
        [sign @ ("-" | "*"), "=", _, ..] => format!("{name} {sign} ({after})"),
        _ => return None,
    };
    Some(format!("{keyword} {name} = {value}"))
}

/// `await lock.acquire()`
pub(super) fn call(code: &str) -> Option<String> {
    let (path, rest) = split_first(code.strip_prefix("await ").unwrap_or(code));
    let name = path.rsplit('.').next()?;
    let is_known = |verb: &String| is_verb(verb) || commands::OTHER_COMMANDS.contains(&&**verb);
    let verb = [name.into(), name.to_ascii_uppercase()].into_iter().find(is_known)?;
    let (arguments, after) = split_parentheses(rest)?;
    if !after.is_empty() || (FLOW.contains(&name) && !["repeat", "stop"].contains(&name)) {
        return None;
    }
    let arguments: Vec<_> = arguments.split(',').map(str::trim).collect();
    let line = match arguments[..] {
        [cell, value] if verb == "write" => format!("write {cell} = {value}"),
        [cell, value, token] if verb == "write" => {
            format!("write {cell} = {value} fence {}", token.rsplit('=').next()?.trim())
        }
        _ if verb == "SET" => {
            format!("SET {}", Vec::from_iter(arguments.into_iter().map(commands::option)).join(" "))
        }
        _ => format!("{verb} {}", arguments.join(" ")),
    };
    Some(line.trim().into())
}

fn duration(code: &str) -> Option<String> {
    let (verb, number, unit) = match tokens(code)[..] {
        [verb, number] if number.parse().is_ok_and(|n: u64| n >= LEAST_MILLISECONDS) => {
            (verb, number, "ms")
        }
        [verb, number] | [verb, number, "s" | "second" | "seconds"] => (verb, number, "s"),
        [verb, number, "ms"] => (verb, number, "ms"),
        _ => return None,
    };
    let is_number = number.chars().all(|c| c.is_ascii_digit() || c == '.');
    (is_number && ["sleep", "work"].contains(&verb)).then(|| format!("{verb} {number}{unit}"))
}
