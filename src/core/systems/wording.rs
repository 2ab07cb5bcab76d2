//! A system's own words and number formats.

/// The words that sentences and pictures use for a system. Start from [`Wording::default`].
#[derive(Clone, Copy, Debug)]
pub struct Wording {
    /// What a client holds: `lock`, `partition`.
    pub lock: &'static str,
    /// Whether sentences speak of a session as the owner of a grant.
    pub held_by_session: bool,
    /// The token's name: `token`, `czxid`, `revision`, or [`UNORDERED`].
    pub token: &'static str,
    /// The display format of tokens.
    pub token_format: NumberFormat,
    /// What expires if a grant has a duration of its own.
    pub timed_grant: &'static str,
    /// What expires otherwise: `session`, `key`.
    pub untimed_grant: &'static str,
    /// The name for a change's number in a replicated log: `zxid`, `index`.
    pub change: &'static str,
    /// The display format of that number.
    pub change_format: NumberFormat,
    /// The name for one leader's tenure: `epoch`, `term`.
    pub term: &'static str,
    /// Whether `evict` stands for a lack of memory. Otherwise an administrator deletes the lock.
    pub evicts_by_itself: bool,
}

impl Default for Wording {
    fn default() -> Wording {
        Wording {
            lock: "lock",
            held_by_session: false,
            token: "token",
            token_format: NumberFormat::Decimal,
            timed_grant: "lease",
            untimed_grant: "session",
            change: "index",
            change_format: NumberFormat::Decimal,
            term: "term",
            evicts_by_itself: false,
        }
    }
}

/// The display format of a number.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum NumberFormat {
    /// `4294967300`.
    #[default]
    Decimal,
    /// `0x200000000140001`.
    Hex,
    /// Two 32-bit halves, the leader's term and a counter within it: `1:4`.
    Pair,
}

/// The name for an unordered token, which can only be compared for equality.
pub const UNORDERED: &str = "random value";

/// The name of such a token where the program chooses it, so that it need not be random.
pub(crate) const CHOSEN: &str = "lock value";

/// Whether tokens of this name have no order. Only a system from outside Lockscope is asked by name.
pub fn is_unordered(token: &str) -> bool {
    token == UNORDERED || token == CHOSEN
}
