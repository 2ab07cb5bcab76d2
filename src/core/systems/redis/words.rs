//! Parses the Redis commands that a program writes by name, and `EVAL` with its script.

use std::rc::Rc;

use super::instruction::{Action, Argument, Instruction};
use super::key_names::{lock_named, stored_key};
use super::lua::{self, KeyArgument};
use super::protocol::{Command, Refusal};
use super::signatures::{Effect, Signature, Slot};
use super::string::Text;
use super::version::Version;
use crate::judge::{Ask, LockId};
use crate::sim::Outcome::{self, Closed, Refused, Rejected, Timeout};
use crate::sim::{
    Expr, Function, LineError, LocalNames, Micros, Origin, Scanner, is_quote, list, local_name,
    meant, script_in,
};
use crate::systems::{OwnOp, OwnWord, Vocabulary, WordDoc, WorkRole};

type Parsed<T> = Result<T, LineError>;

const fn doc(form: &'static str, about: &'static str) -> Option<WordDoc> {
    Some(WordDoc { form, outcomes: &[Outcome::Ok, Refused, Rejected, Timeout, Closed], about })
}

const fn never_refused(form: &'static str, about: &'static str) -> Option<WordDoc> {
    Some(WordDoc { form, outcomes: &[Outcome::Ok, Rejected, Timeout, Closed], about })
}

macro_rules! word {
    ($name:literal, $doc:expr) => {
        OwnWord {
            keywords: &[$name],
            parse: |s, names, known| command($name, s, names, known),
            doc: $doc,
        }
    };
}

pub(super) const WORDS: &[OwnWord] = &[
    word!(
        "SET",
        doc(
            "SET KEY VALUE [NX|XX|IFEQ VALUE] [GET] [EX SECONDS|PX MILLISECONDS|EXAT TIME|PXAT TIME|KEEPTTL]",
            "Sets the key: with `NX` only if it is absent, with `XX` only if it exists, with \
             `IFEQ` only if it has that value. Without a TTL or `KEEPTTL`, the key never expires. \
             `IFEQ` needs Redis 8.4 or Valkey. The options can have any order."
        )
    ),
    word!("SETNX", doc("SETNX KEY VALUE", "Sets the key without a TTL, only if it is absent.")),
    word!(
        "SETEX",
        never_refused(
            "SETEX KEY SECONDS VALUE",
            "Sets the key with a TTL, whoever has set it. `PSETEX` takes milliseconds."
        )
    ),
    word!("PSETEX", None),
    word!(
        "GETSET",
        doc("GETSET KEY VALUE", "Sets the key without a TTL, and replies with its old value.")
    ),
    word!(
        "GET",
        doc(
            "GET KEY [as LOCAL]",
            "Reads the key into the local after `as`, or else one of its own name, if a local can have it. Refused: it is absent, and the local is 0."
        )
    ),
    word!("DEL", doc("DEL KEY", "Deletes the key, whoever has set it.")),
    word!("UNLINK", doc("UNLINK KEY", "Does the same as `DEL`.")),
    word!(
        "DELEX",
        doc("DELEX KEY IFEQ VALUE", "Deletes the key only if it has that value. Needs Redis 8.4.")
    ),
    word!(
        "EXPIRE",
        doc("EXPIRE KEY SECONDS [NX|XX|GT|LT]", "Gives the key a new TTL, whoever has set it.")
    ),
    word!(
        "PEXPIRE",
        doc("PEXPIRE KEY MILLISECONDS [NX|XX|GT|LT]", "Does the same in milliseconds.")
    ),
    word!(
        "TTL",
        never_refused(
            "TTL KEY",
            "Replies with the seconds that are left: -1 without a TTL, and -2 without a key. `PTTL` counts milliseconds."
        )
    ),
    word!("PTTL", None),
    word!("EXISTS", doc("EXISTS KEY", "Replies 1 if the key exists, and otherwise 0.")),
    word!(
        "INCR",
        never_refused(
            "INCR KEY",
            "Adds 1, and replies with the sum. There are also `DECR`, `INCRBY` and `DECRBY`."
        )
    ),
    word!("DECR", None),
    word!("INCRBY", None),
    word!("DECRBY", None),
    OwnWord {
        keywords: &["EVAL"],
        parse: eval,
        doc: doc(
            "EVAL \"SCRIPT\" NUMBER [KEY…] [VALUE…]",
            "Runs a Lua script atomically, with that many keys. It can have several lines.",
        ),
    },
];

/// The reason why a server of this version cannot run a command.
pub(super) fn missing(version: Version, op: &OwnOp) -> Option<&'static str> {
    let instruction = op.get::<Rc<Instruction>>()?;
    let is_known = if instruction.verb() == "DELEX" {
        version.since(804, 902)
    } else {
        !instruction.has("IFEQ") || version.compares()
    };
    (!is_known)
        .then_some("this server’s version does not have that `IFEQ`; use a Lua script, or Redis 8.4, which is `redis-8.4` in a scenario’s `redis.version`")
}

fn op(mut instruction: Instruction, s: &mut Scanner<'_>, names: &mut LocalNames) -> Parsed<OwnOp> {
    if s.accept_keyword("as") {
        let place = names.local(local_name(s)?);
        if instruction.verb() == "TTL" {
            names.set_origin(place, Origin::Seconds);
        }
        instruction.into = Some(place);
    } else if instruction.verb() == "GET" {
        // Like `read`, it sets a local of the same name.
        let key = instruction.keys[0].to_string();
        instruction.into =
            (local_name(&mut Scanner::new(&key)) == Ok(&key)).then(|| names.local(&key));
        instruction.into.into_iter().for_each(|place| names.set_origin(place, Origin::Key));
    }
    let ask =
        instruction.ask(false, instruction.slot(Slot::Expected) == instruction.slot(Slot::Value));
    Ok(OwnOp {
        sets: Vec::from_iter(instruction.into),
        acquires: ask == Some(Ask::Acquire),
        ends_section: matches!(ask, Some(Ask::Acquire | Ask::Release)),
        role: WorkRole { ask, key: instruction.key_use(), ..WorkRole::default() },
        ..OwnOp::new(Rc::new(instruction))
    })
}

fn ends(s: &Scanner<'_>) -> bool {
    s.peek().is_none() || s.peek_text().eq_ignore_ascii_case("as")
}

fn command(
    name: &str,
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &Vocabulary,
) -> Parsed<OwnOp> {
    let signature = Signature::of(name).ok_or_else(|| s.expected("a command"))?;
    let mut at_key = s.clone();
    let key = key(
        s,
        known,
        !matches!(signature.effect, Effect::Sets | Effect::Expires | Effect::Deletes),
    )?;
    let mut arguments = Vec::new();
    for slot in signature.slots {
        arguments.push(argument(*slot, s, names)?);
    }
    let first_option = s.clone();
    while !ends(s) && !signature.options.is_empty() {
        let Some((option, slot)) =
            signature.options.iter().find(|option| s.accept_keyword(option.0))
        else {
            return Err(s.expected(&format!(
                "an option; there are {}",
                list(signature.options.iter().map(|option| option.0))
            )));
        };
        arguments.push(Argument::Option(option));
        let start = s.clone();
        arguments.extend(slot.map(|slot| argument(slot, s, names)).transpose()?);
        if let (Some(relative), Some(Argument::Number(_, time))) =
            (option.strip_suffix("AT"), arguments.last_mut())
        {
            check_time(relative, names.origin(time), &start)?;
            // The simulated clock starts at 0, but on a real one a time shortly before now is not negative.
            if names.origin(time) == Origin::Clock {
                *time = Expr::Call(Function::Max, Box::new(time.clone()), Box::new(Expr::Const(1)));
            }
        }
    }
    let (lock, action) = (
        lock_named(&key, &known.locks),
        Action::Command(signature, stored_key(&key, &known.locks)),
    );
    let instruction =
        Instruction { action, keys: vec![Text::new(&key)], arguments, lock, into: None };
    if name == "DELEX" && !instruction.has("IFEQ") {
        return Err(s.expected("a comparison, as in `DELEX lock IFEQ me`"));
    } else if instruction.takes_free_key() && lock.is_none() {
        let locks = list(known.locks.iter().map(String::as_str));
        return Err(at_key
            .take("")
            .map(|token| s.wrong(token, format!("no lock `{key}`; only a key of the scenario can be taken, so write {locks} in its place")))?);
    }
    let sample = [instruction.keys.clone(), instruction.values(&[])].concat();
    if let Command::Malformed { refusal: Refusal::Syntax | Refusal::Options, .. } =
        signature.command(&sample, Version::REDIS_8_4)
    {
        return Err(first_option.expected(
            "at most one condition such as `NX`, and at most one TTL such as `PX 5000`",
        ));
    }
    op(instruction, s, names)
}

const NOT_SECONDS: &str =
    "seconds, but a length counts milliseconds; write `PX`, `PSETEX` or `PEXPIRE`";

/// Refuses a time for `EXAT` or `PXAT` that would work only because the simulated clock starts at 0.
/// `relative` is the option without its `AT`.
fn check_time(relative: &str, origin: Origin, start: &Scanner<'_>) -> Parsed<()> {
    Err(match (origin, relative) {
        (Origin::Fixed | Origin::Duration, _) => start.expected(&format!(
            "a time that is computed from `now()`, because `{relative}AT` counts from 1970; for a TTL, write `{relative}`"
        )),
        (Origin::Clock, "EX") => start.expected("seconds, but `now()` counts milliseconds; write `PXAT`, and add milliseconds"),
        _ => return Ok(()),
    })
}

/// The byte at which the next argument ends, if a negative one follows it, as in `me -1`.
fn before_negative(s: &Scanner<'_>) -> Option<usize> {
    let (rest, mut depth) = (s.rest(), 0);
    let end = rest.char_indices().find(|&(at, sign)| {
        depth += i32::from(sign == '(') - i32::from(sign == ')');
        let follows_value = rest[..at].ends_with(char::is_whitespace)
            && rest[..at].trim_end().ends_with(|c: char| c.is_alphanumeric() || "_)".contains(c));
        sign == '-'
            && depth == 0
            && follows_value
            && !rest[at + 1..].starts_with(char::is_whitespace)
    });
    Some(s.line().len() - rest.len() + end?.0)
}

/// A lock, or another key such as `lock:count`. Any name may be a counter, unless it looks like a typo.
fn key(s: &mut Scanner<'_>, known: &Vocabulary, may_be_new: bool) -> Parsed<String> {
    let is_quoted = s.peek_text().starts_with(is_quote) && s.accept(s.peek_text());
    let first = s.peek_text();
    let is_name = first.starts_with(char::is_alphabetic) && !ends(s) && !known.is_only_cell(first);
    let is_typo = !meant(first, known.locks.iter().map(String::as_str)).is_empty();
    if is_name && (s.peek_second() == ":" || may_be_new && !is_typo) {
        s.accept(first);
    } else {
        known.lock(s)?;
    }
    let mut name = first.to_owned();
    while s.accept(":") {
        name.extend([":", s.take("the rest of the key’s name")?.text]);
    }
    if is_quoted && !(s.peek_text().starts_with(is_quote) && s.accept(s.peek_text())) {
        return Err(s.expected("the key’s closing quote"));
    }
    Ok(name)
}

fn argument(slot: Slot, s: &mut Scanner<'_>, names: &mut LocalNames) -> Parsed<Argument> {
    let Some(end) = before_negative(s) else { return whole_argument(slot, s, names) };
    let mut alone = Scanner::new(&s.line()[..end]);
    alone.skip_to(s.line().len() - s.rest().len());
    let argument = whole_argument(slot, &mut alone, names)?;
    s.skip_to(end - alone.rest().len());
    Ok(argument)
}

fn whole_argument(slot: Slot, s: &mut Scanner<'_>, names: &mut LocalNames) -> Parsed<Argument> {
    let text = s.peek_text();
    let (wanted, unit) = match slot {
        Slot::Seconds => ("seconds, such as `10`", 1_000_000),
        Slot::Milliseconds => ("milliseconds, such as `5000`", 1_000),
        Slot::Value | Slot::Expected => ("a value for the key: a number or a local", 0),
        Slot::Number => ("a number or a local", 0),
    };
    if let Some(span) =
        Micros::parse(text).filter(|_| unit > 0 && text.ends_with(char::is_alphabetic))
    {
        let name = wanted.split(',').next().unwrap_or_default();
        return Err(s.expected(&format!("{name} without a unit: `{}`", span.0.div_ceil(unit))));
    }
    let is_missing = text.is_empty()
        || text.starts_with(is_quote)
        || ["NX", "XX", "EX", "PX", "IFEQ"].iter().any(|word| word.eq_ignore_ascii_case(text));
    let (start, missing) = (s.clone(), s.expected(wanted));
    let expr = names.operand(s).map_err(|error| if is_missing { missing } else { error })?;
    if slot == Slot::Seconds && names.origin(&expr) == Origin::Duration {
        return Err(start.expected(NOT_SECONDS));
    }
    Ok(Argument::Number(slot, expr))
}

fn eval(s: &mut Scanner<'_>, names: &mut LocalNames, known: &mut Vocabulary) -> Parsed<OwnOp> {
    let code = s.line();
    let Some((text, after)) = script_in(code).filter(|_| s.peek_text().starts_with(is_quote))
    else {
        return Err(s.expected("a script in quotes and its number of keys, as in `EVAL \"return redis.call('del', KEYS[1])\" 1 lock`"));
    };
    let before = code[..text.start].chars().count();
    let (at_script, source) = (s.clone(), code[text.clone()].to_ascii_uppercase());
    let script =
        lua::parse(&code[text]).map_err(|error| LineError { at: before + error.at, ..error })?;
    s.skip_to(after);
    let mut keys = Vec::new();
    for _ in 0..s.number("the number of keys")? {
        let (name, is_first) = (s.peek_text(), keys.is_empty());
        let local = names.locals.iter().position(|local| local == name).map(Expr::Var);
        if local.is_some_and(|local| names.origin(&local) != Origin::Key)
            && s.peek_second() != ":"
            && lock_named(name, &known.locks).is_none()
        {
            return Err(s.expected(
                "a key, and not a local; lower the number of keys, and read the local from `ARGV`",
            ));
        }
        keys.push(key(s, known, !is_first)?);
    }
    let mut arguments = Vec::new();
    while !ends(s) {
        arguments.push(match s.peek_text().starts_with(is_quote) && s.accept(s.peek_text()) {
            true => quoted_word(s)?,
            false => argument(Slot::Number, s, names)?,
        });
    }
    let origins = arguments.iter().filter_map(|argument| match argument {
        Argument::Number(_, value) => Some(names.origin(value)),
        _ => None,
    });
    let names_any = |words: &[&str]| {
        source.split(|c: char| !c.is_ascii_alphabetic()).any(|word| words.contains(&word))
    };
    let takes_seconds = names_any(&["EX", "SETEX", "EXPIRE"])
        && !names_any(&["PX", "PSETEX", "PEXPIRE"])
        && !source.contains('/');
    if takes_seconds && origins.clone().any(|origin| origin == Origin::Duration) {
        return Err(at_script.expected(NOT_SECONDS));
    }
    let is_fixed = origins.max() <= Some(Origin::Duration);
    for relative in
        ["EX", "PX"].into_iter().filter(|own| is_fixed && source.contains(&format!("{own}AT")))
    {
        check_time(relative, Origin::Fixed, &at_script)?;
    }
    let lock_of = |key: &KeyArgument| -> Option<LockId> {
        let name = match key {
            KeyArgument::Named(name) => &**name,
            KeyArgument::Given(number) => keys.get(usize::try_from(number - 1).ok()?)?,
            KeyArgument::Computed => keys.first()?,
        };
        lock_named(name, &known.locks)
    };
    let lock = script.calls.iter().find_map(|call| lock_of(&call.1));
    let on_lock = script.calls.iter().filter(|call| lock_of(&call.1) == lock);
    let effects = on_lock.map(|call| call.0.effect).collect();
    let (action, keys) = (
        Action::Script(script, effects, known.locks.clone()),
        keys.iter().map(|key| Text::new(key)).collect(),
    );
    op(Instruction { action, keys, arguments, lock, into: None }, s, names)
}

/// The rest of an argument such as `"NX"`.
fn quoted_word(s: &mut Scanner<'_>) -> Parsed<Argument> {
    let word = s.take("a word")?.text;
    if !(s.peek_text().starts_with(is_quote) && s.accept(s.peek_text())) {
        return Err(s.expected("a closing quote after one word"));
    }
    Ok(Argument::Word(Text::new(word)))
}
