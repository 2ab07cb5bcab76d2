//! The hash with which searches tell runs apart. It never leaves the program.

/// A multiplicative hash over 64-bit words.
#[derive(Clone, Copy, Debug)]
pub struct Mix(u64);

impl Default for Mix {
    #[inline]
    fn default() -> Mix {
        Mix(0xCBF2_9CE4_8422_2325)
    }
}

impl Mix {
    /// The hash so far.
    #[inline]
    pub fn sum(self) -> u64 {
        self.0
    }

    /// Mixes a word in.
    #[inline]
    pub fn add(&mut self, word: u64) {
        *self = self.with(word);
    }

    /// The word may be another hash. Without the first rotation, `a.with(b)` would equal `b.with(a)`,
    /// and `a.with(a)` would be 0.
    #[inline]
    #[must_use]
    pub fn with(self, word: u64) -> Mix {
        Mix((self.0.rotate_left(5) ^ word).wrapping_mul(0x9E37_79B9_7F4A_7C15).rotate_left(29))
    }

    /// The hash with a text mixed in.
    #[must_use]
    pub fn with_text(self, text: &str) -> Mix {
        let word = |bytes: &[u8]| bytes.iter().fold(0, |sum, byte| sum << 8 | u64::from(*byte));
        text.as_bytes().chunks(8).map(word).fold(self, Mix::with)
    }
}
