//! The Lua scripts for Redis locks: their texts, hashes and names.
//!
//! Three scripts are recognised by their exact text. The others stand for the scripts of libraries,
//! and have no text. A program's own `EVAL` is none of these: its script is evaluated.

/// A script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Script {
    /// Compare and delete: the release.
    Release,
    /// Compare and set another time to live: the extension.
    Extend,
    /// Set if absent, then increment a counter: an acquire with a fencing token.
    Acquire,
    /// Compare and extend, or set if absent: an extension that re-creates a lost lock.
    Refresh,
    /// Like `Acquire`, but the key never expires.
    AcquireForever,
    /// Raise the hold count of a re-entrant lock. A second key counts tokens.
    #[doc(hidden)]
    AddHold,
    /// Give a re-entrant lock another time to live.
    #[doc(hidden)]
    ExtendHold,
    /// Lower the hold count. At 0, delete the lock and publish on the second key.
    #[doc(hidden)]
    DropHold,
}

impl Script {
    pub(super) const COUNT: usize = Script::DropHold as usize + 1;

    /// The scripts that are recognised by their text.
    pub const ALL: [Script; 3] = [Script::Release, Script::Extend, Script::Acquire];

    /// The Lua source.
    pub const fn text(self) -> &'static str {
        match self {
            Script::Release => {
                r#"if redis.call("get",KEYS[1]) == ARGV[1] then return redis.call("del",KEYS[1]) else return 0 end"#
            }
            Script::Extend => {
                r#"if redis.call("get",KEYS[1]) == ARGV[1] then return redis.call("pexpire",KEYS[1],ARGV[2]) else return 0 end"#
            }
            Script::Acquire => {
                r#"if redis.call("set",KEYS[1],ARGV[1],"NX","PX",ARGV[2]) then return redis.call("incr",KEYS[2]) else return nil end"#
            }
            // Each library writes it in its own way.
            _ => "",
        }
    }

    /// The SHA-1 of the source, which `EVALSHA` uses.
    pub const fn sha(self) -> &'static str {
        match self {
            Script::Release => "b70c2384248f88e6b75b9f89241a180f856ad852",
            Script::Extend => "36e94d1c6e02fcefaa7ee5d79eee614dbac55f10",
            Script::Acquire => "707d6587b4946f852e177a8c8127bc2b93aa653f",
            _ => "",
        }
    }

    /// The message name.
    pub const fn name(self) -> &'static str {
        match self {
            Script::Release => "compare and delete",
            Script::Extend => "compare and extend",
            Script::Acquire | Script::AcquireForever => "set and count",
            Script::Refresh => "extend or set",
            Script::AddHold => "add hold",
            Script::ExtendHold => "extend hold",
            Script::DropHold => "drop hold",
        }
    }

    /// The script with this text.
    pub fn of_text(text: &str) -> Option<Script> {
        Script::ALL.into_iter().find(|script| script.text() == text)
    }

    /// The script with this SHA-1, ignoring case.
    pub fn of_sha(sha: &str) -> Option<Script> {
        Script::ALL.into_iter().find(|script| script.sha().eq_ignore_ascii_case(sha))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// SHA-1 according to FIPS 180-4. Used only here, to verify the constants.
    fn sha1(text: &str) -> String {
        let mut state = [0x6745_2301_u32, 0xEFCD_AB89, 0x98BA_DCFE, 0x1032_5476, 0xC3D2_E1F0];
        let mut bytes = text.as_bytes().to_vec();
        bytes.push(0x80);
        while bytes.len() % 64 != 56 {
            bytes.push(0);
        }
        bytes.extend((text.len() as u64 * 8).to_be_bytes());
        for block in bytes.chunks(64) {
            let mut words: Vec<u32> = block
                .chunks(4)
                .map(|four| four.iter().fold(0, |word, byte| word << 8 | u32::from(*byte)))
                .collect();
            for place in 16..80 {
                let mixed =
                    words[place - 3] ^ words[place - 8] ^ words[place - 14] ^ words[place - 16];
                words.push(mixed.rotate_left(1));
            }
            let [mut a, mut b, mut c, mut d, mut e] = state;
            for (place, word) in words.iter().enumerate() {
                let (mix, key) = match place / 20 {
                    0 => ((b & c) | (!b & d), 0x5A82_7999),
                    1 => (b ^ c ^ d, 0x6ED9_EBA1),
                    2 => ((b & c) | (b & d) | (c & d), 0x8F1B_BCDC),
                    _ => (b ^ c ^ d, 0xCA62_C1D6_u32),
                };
                let sum = a.rotate_left(5).wrapping_add(mix).wrapping_add(e);
                let next = sum.wrapping_add(key).wrapping_add(*word);
                (e, d, c, b, a) = (d, c, b.rotate_left(30), a, next);
            }
            for (old, new) in state.iter_mut().zip([a, b, c, d, e]) {
                *old = old.wrapping_add(new);
            }
        }
        state.iter().map(|word| format!("{word:08x}")).collect()
    }

    #[test]
    fn each_script_is_found_by_its_text_and_by_the_sha_of_its_text() {
        assert_eq!(sha1("abc"), "a9993e364706816aba3e25717850c26c9cd0d89d");
        for script in Script::ALL {
            assert_eq!(script.sha(), sha1(script.text()));
            assert_eq!(Script::of_text(script.text()), Some(script));
            assert_eq!(Script::of_sha(&script.sha().to_uppercase()), Some(script));
        }
        assert_eq!(Script::of_text("return 1"), None);
    }
}
