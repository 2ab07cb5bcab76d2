//! A system's own words and number formats.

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
