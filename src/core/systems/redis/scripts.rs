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
    AddHold,
    /// Give a re-entrant lock another time to live.
    ExtendHold,
    /// Lower the hold count. At 0, delete the lock and publish on the second key.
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

    #[test]
    fn each_script_is_found_by_its_text_and_by_the_sha_of_its_text() {
        for script in Script::ALL {
            assert_eq!(script.sha(), sha1_smol::Sha1::from(script.text()).digest().to_string());
            assert_eq!(Script::of_text(script.text()), Some(script));
            assert_eq!(Script::of_sha(&script.sha().to_uppercase()), Some(script));
        }
        assert_eq!(Script::of_text("return 1"), None);
    }
}
