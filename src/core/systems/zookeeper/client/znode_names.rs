//! The names of lock znodes, and the queue order that a client derives from them.

use std::rc::Rc;

use super::options::Sorting;
use crate::judge::Mode;
use crate::sim::sort_by_key;
use crate::systems::zookeeper::path::{digits_of, number_of};

/// The name part before the sequence number, for this lock mode.
pub(super) const fn stem(mode: Mode) -> &'static str {
    match mode {
        Mode::Exclusive => "lock-",
        Mode::Shared => "read-",
    }
}

/// Whether this znode name requests a shared lock.
fn shares(name: &str) -> bool {
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    // A number below 0 has a sign.
    stem.strip_suffix('-').unwrap_or(stem).trim_end_matches('-').ends_with("read")
}

/// The znodes that block `mine`, in queue order. `None` if `mine` is not in the list.
///
/// A reader waits only for writers, and a writer waits for all (the recipe for shared locks).
pub(super) fn before<'n>(
    names: &'n [Rc<str>],
    mine: &str,
    sorting: Sorting,
) -> Option<Vec<&'n str>> {
    let numbered = names.iter().filter_map(|name| Some((number_of(name)?, &**name)));
    let mut line: Vec<(i32, &str)> = numbered.collect();
    match sorting {
        Sorting::Number => sort_by_key(&mut line, |entry| *entry),
        Sorting::Name => sort_by_key(&mut line, |entry| entry.1),
        Sorting::Digits => {
            // A znode with equal digits is not a predecessor.
            line.retain(|entry| entry.1 == mine || digits_of(entry.1) < digits_of(mine));
            sort_by_key(&mut line, |entry| (entry.1 == mine, digits_of(entry.1)));
        }
    }
    let place = line.iter().position(|entry| entry.1 == mine)?;
    let earlier = line.into_iter().take(place).map(|entry| entry.1);
    Some(earlier.filter(|name| !(shares(mine) && shares(name))).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn waits_for(names: &[&str], mine: &str, sorting: Sorting) -> Option<Vec<String>> {
        let names: Vec<Rc<str>> = names.iter().map(|name| (*name).into()).collect();
        let found = before(&names, mine, sorting)?;
        Some(found.into_iter().map(str::to_string).collect())
    }

    #[test]
    fn the_number_decides_and_not_what_stands_before_it() {
        let names = ["f0-lock-0000000007", "0f-lock-0000000008"];
        assert_eq!(waits_for(&names, names[0], Sorting::Number), Some(vec![]));
        assert_eq!(waits_for(&names, names[1], Sorting::Number), Some(vec![names[0].into()]));
        // Sorted by whole name, both come first: one sees only itself, and the other sorts before
        // it.
        assert_eq!(waits_for(&names[..1], names[0], Sorting::Name), Some(vec![]));
        assert_eq!(waits_for(&names, names[1], Sorting::Name), Some(vec![]));
        assert_eq!(waits_for(&names, "00-lock-0000000001", Sorting::Number), None);
    }

    #[test]
    fn a_number_that_ran_over_comes_first() {
        let names = ["a-lock-2147483647", "b-lock--2147483648", "c-lock--2147483647"];
        assert_eq!(waits_for(&names, names[1], Sorting::Number), Some(vec![]));
        assert_eq!(waits_for(&names, names[2], Sorting::Number), Some(vec![names[1].into()]));
        // As text, negative numbers sort in reverse, so no client waits.
        assert_eq!(waits_for(&names, names[2], Sorting::Digits), Some(vec![]));
        let names = ["a-lock-0000000009", "b-lock-0000000010"];
        assert_eq!(waits_for(&names, names[1], Sorting::Digits), Some(vec![names[0].into()]));
    }

    #[test]
    fn readers_wait_for_writers_alone_and_writers_for_everybody() {
        let names = ["a-read-0000000001", "b-lock-0000000002", "c-read-0000000003"];
        assert_eq!(waits_for(&names, names[2], Sorting::Number), Some(vec![names[1].into()]));
        assert_eq!(waits_for(&names, names[1], Sorting::Number), Some(vec![names[0].into()]));
        assert!(shares("a-read--2147483648") && !shares("bread-lock-0000000001"));
        assert!(shares("read-0000000001"));
    }
}
