//! Common misconceptions about locks. Wrong answers to predictions refer to them.

/// The misconceptions from `M1` on, each phrased as a learner would state it.
pub const MISCONCEPTIONS: [&str; 34] = [
    "A distributed lock gives the same guarantees as a mutex.",
    "Doing the work twice does no harm.",
    "A client is safe if it checks its lease right before it writes.",
    "A long enough TTL removes the race.",
    "A client that has just renewed its lease can write safely.",
    "A random value works as well as an increasing token.",
    "Tokens protect the data even if the storage never checks them.",
    "A lock service that uses consensus stops stale writes by itself.",
    "Once a majority has granted the lock, the data is safe.",
    "A process that does not reply has crashed.",
    "Clocks on different machines always agree closely enough.",
    "A client can only ever release its own lock.",
    "A release has to notify every waiting client.",
    "A client that is notified of a release now holds the lock.",
    "A database lock also protects calls to other systems.",
    "A lock can guarantee that a job runs exactly once.",
    "Fencing rejects every stale write.",
    "A majority lock is either always safe or never safe, no matter what it protects.",
    "A process knows that it was paused when it wakes up.",
    "More workers always get more done.",
    "A process’s clock stops while the process is paused.",
    "A message that is sent in time also arrives in time.",
    "The storage knows which client holds the lock.",
    "A client is told at once when it loses its lock.",
    "A lock lasts exactly as long as its holder is connected.",
    "Unfinished work is undone or completed automatically.",
    "The load on a lock service grows no faster than the number of clients.",
    "Only the average wait matters, so a random wait cannot help.",
    "A lock always has a TTL, even if the client sets none.",
    "Reading a value reserves it for the reader.",
    "Fencing tokens must follow each other without a gap.",
    "A transaction keeps other clients out until it ends.",
    "The holder of a lock always reads what the previous holder wrote.",
    "A library renews every lock, however the program took it.",
];

/// The text of the misconception with this id.
pub fn misconception(name: &str) -> Option<&'static str> {
    let number: usize = name.strip_prefix('M')?.parse().ok()?;
    MISCONCEPTIONS.get(number.checked_sub(1)?).copied()
}

/// What an answer's `misconception` says: the text of an id, or else the author's own sentence.
pub fn mistaken_belief(written: &str) -> &str {
    misconception(written).unwrap_or(written)
}
