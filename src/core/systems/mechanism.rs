//! What makes a client the holder in each system, and what its token is worth.

/// What makes a client the holder.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mechanism {
    /// The service decides, and tells the client.
    Grant,
    /// The client writes its name into a record. The other clients decide when that has expired.
    Record,
    /// The client's entry is the lowest of a queue. The word names an entry: `znode`.
    Queue(&'static str),
    /// Most of several independent servers have the client's key.
    Quorum,
}

/// How the tokens of two holders compare.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TokenOrder {
    /// A later holder is meant to get a higher token.
    Rising,
    /// Tokens only tell holders apart, as random values do.
    Unordered,
}
