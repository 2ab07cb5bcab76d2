//! Which number of a znode serves as its token.

use super::path::{Path, number_of};
use super::protocol::{SessionId, Zxid};
use crate::judge::Token;

/// The value that a client sends to the resource as its token.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum TokenSource {
    /// The transaction that created the znode.
    #[default]
    Czxid,
    /// The znode's sequence number.
    Sequence,
    /// The znode's data version.
    Version,
    /// The transaction that last set the znode's data.
    Mzxid,
    /// The number of changes to the parent's children.
    Cversion,
    /// The transaction that last changed the parent's children.
    Pzxid,
    /// The session.
    Session,
}

impl TokenSource {
    /// Parses the `lock.token` setting.
    pub fn of(word: &str) -> TokenSource {
        match word {
            "sequence" => TokenSource::Sequence,
            "version" => TokenSource::Version,
            "mzxid" => TokenSource::Mzxid,
            "cversion" => TokenSource::Cversion,
            "pzxid" => TokenSource::Pzxid,
            "session" => TokenSource::Session,
            _ => TokenSource::Czxid,
        }
    }

    /// The token of a new znode, or `None` if the client later reads it from the parent.
    pub fn token(self, path: &Path, made: Zxid, session: Option<SessionId>) -> Option<Token> {
        match self {
            // No client sets a lock znode's data, so mzxid equals czxid.
            TokenSource::Czxid | TokenSource::Mzxid => Some(made.token()),
            TokenSource::Sequence => number_of(path.name()).map(|number| Token(number.into())),
            TokenSource::Version => Some(Token(0)),
            TokenSource::Session => session.map(SessionId::token),
            TokenSource::Cversion | TokenSource::Pzxid => None,
        }
    }

    /// Whether the client needs its znode's stat to know the token.
    pub fn needs_stat(self) -> bool {
        matches!(self, TokenSource::Czxid | TokenSource::Version | TokenSource::Mzxid)
    }
}
