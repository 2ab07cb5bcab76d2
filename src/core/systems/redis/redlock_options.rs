//! The options of a Redlock client, read from the settings.

use super::redlock::drift;
use crate::sim::Micros;
use crate::systems::Settings;

/// The moment when a client counts the masters' replies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Deciding {
    /// After every master has answered or timed out.
    All,
    /// As soon as a majority has given the same answer.
    Same,
    /// As soon as a majority has said yes.
    Yes,
}

/// The moment from which a client counts the TTL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Counting {
    /// The start of the successful attempt.
    Try,
    /// The start of the first attempt.
    Acquire,
    /// The last reply. The client then resets the TTL of all its keys.
    Last,
}

/// The way a client extends a lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Extending {
    /// Extends only the client's own key.
    Compare,
    /// Also re-creates the key if it is gone.
    Set,
    /// Like `Set`, but counts as another attempt. A failure deletes all of the client's keys.
    Acquire,
}

/// All options of a Redlock client.
#[derive(Clone, Copy, Debug)]
pub(super) struct RedlockOptions {
    pub ttl: Micros,
    pub retry: Micros,
    pub jitter: Micros,
    /// The timeout for one master.
    pub patience: Micros,
    /// The timeout for one master when extending or releasing. Zero means the same as `patience`.
    pub holder_patience: Micros,
    pub drift: Micros,
    pub most_extensions: u64,
    pub most_tries: u64,
    /// Whether the client asks the masters sequentially.
    pub in_turn: bool,
    pub deciding: Deciding,
    pub counting: Counting,
    pub extending: Extending,
    /// Whether the client checks the remaining validity.
    pub checks: bool,
    /// Whether the client accepts a validity of exactly zero.
    pub nothing_is_enough: bool,
    pub keeps_value: bool,
    /// Whether the client deletes its keys after every failed attempt, not only after the last.
    pub cleans: bool,
    /// Whether one silent master is an error, regardless of the other replies.
    pub raises: bool,
    /// Whether release and extend need the handle that the library's `lock` returns.
    pub wants_lock: bool,
}

impl RedlockOptions {
    pub fn of(settings: &Settings) -> RedlockOptions {
        let (word, span) = (|key| settings.choice(key), |key| settings.duration(key));
        let ttl = span("lock.ttl");
        RedlockOptions {
            ttl,
            retry: span("acquire.retry"),
            jitter: span("acquire.jitter"),
            patience: span("redlock.patience"),
            holder_patience: span("redlock.holder_patience"),
            drift: match word("redlock.drift") {
                "nearest" => drift(ttl.plus(Micros::from_millis(50))),
                "exact" => Micros(ttl.0 / 100 + 2_000),
                "hundredth" => Micros(ttl.0 / 100),
                "none" => Micros::ZERO,
                _ => drift(ttl),
            },
            most_extensions: settings.count("redlock.extensions"),
            most_tries: settings.count("redlock.tries"),
            in_turn: word("redlock.order") == "sequential",
            deciding: match word("redlock.decide") {
                "quorum" => Deciding::Same,
                "yes" => Deciding::Yes,
                _ => Deciding::All,
            },
            counting: match word("redlock.count_from") {
                "acquire" => Counting::Acquire,
                "last-answer" => Counting::Last,
                _ => Counting::Try,
            },
            extending: match word("redlock.extend") {
                "set" => Extending::Set,
                "acquire" => Extending::Acquire,
                _ => Extending::Compare,
            },
            checks: word("redlock.elapsed") != "unchecked",
            nothing_is_enough: word("redlock.elapsed") == "not-negative",
            keeps_value: word("redlock.value") == "per-acquire",
            cleans: word("redlock.failed") != "leave",
            raises: word("redlock.error") == "raise",
            wants_lock: matches!(
                word("redlock.profile"),
                "redlock-rb" | "redlock-rb-2023" | "redlock-py" | "node-redlock"
            ),
        }
    }
}
