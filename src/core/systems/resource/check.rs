//! What the storage checks before a write: the values of the setting `resource.check`.

use crate::systems::Settings;

/// The kind of check.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Check {
    /// Accepts every write.
    #[default]
    None,
    /// Compares the token with the highest one seen.
    Token(Tokens),
    /// Admits only the claimed token. A claim succeeds unless its token is lower than the last.
    Claim,
    /// Admits only the token claimed last. Tokens are compared for equality, not order.
    LastClaim,
    /// Compares the cell's version with the version that the writer read. This check runs at the
    /// data.
    Version,
    /// Asks the lock service whether the token belongs to the current holder.
    Session,
    /// Leaves the check to the gateway.
    Gateway,
}

/// The variants of the token check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tokens {
    /// A token may repeat. The mark is stored with the data.
    Plain,
    /// Each token is valid once.
    Once,
    /// Compared now, applied later.
    Racy,
    /// The mark is forgotten in a restart.
    Volatile,
}

const WORDS: [(&str, Check); 10] = [
    ("none", Check::None),
    ("token", Check::TOKEN),
    ("token-once", Check::Token(Tokens::Once)),
    ("token-racy", Check::Token(Tokens::Racy)),
    ("token-volatile", Check::Token(Tokens::Volatile)),
    ("claim", Check::Claim),
    ("last-claim", Check::LastClaim),
    ("version", Check::Version),
    ("session", Check::Session),
    ("gateway", Check::Gateway),
];

impl Check {
    /// The key of the setting.
    pub const KEY: &str = "resource.check";
    /// The usual check of fencing tokens.
    pub const TOKEN: Check = Check::Token(Tokens::Plain);

    /// The check under these settings.
    pub fn of(settings: &Settings) -> Check {
        Check::named(settings.choice(Check::KEY))
    }

    /// The check for a value of the setting.
    pub fn named(word: &str) -> Check {
        WORDS.iter().find(|(own, _)| *own == word).map_or(Check::None, |(_, check)| *check)
    }

    /// The check that a setting chooses, if it is this setting.
    pub fn set_by(key: &str, value: &str) -> Option<Check> {
        (key == Check::KEY).then(|| Check::named(value))
    }

    /// The value of the setting.
    pub fn word(self) -> &'static str {
        WORDS.iter().find(|(_, own)| *own == self).map_or("none", |(word, _)| word)
    }

    /// Whether the storage itself remembers a token to compare with.
    pub fn keeps_mark(self) -> bool {
        matches!(self, Check::Token(_) | Check::Claim | Check::LastClaim)
    }

    /// Whether time passes between the check and the write.
    pub fn has_gap(self) -> bool {
        matches!(self, Check::Token(Tokens::Racy) | Check::Session | Check::Gateway)
    }
}
