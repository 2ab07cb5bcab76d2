//! The queue order that a client derives from the names of lock znodes.

use std::rc::Rc;

use super::options::Sorting;
use crate::judge::Mode;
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

/// The first and the last znode that block a client, in queue order. `None` if none does.
type Blockers<'n> = Option<(&'n str, &'n str)>;

/// What orders a znode in the queue. A znode with an equal rank is not a predecessor.
fn rank(name: &str, sorting: Sorting) -> Option<(i32, &str)> {
    let number = number_of(name)?;
    Some(match sorting {
        Sorting::Number => (number, name),
        Sorting::Name => (0, name),
        Sorting::Digits => (0, digits_of(name)),
    })
}

/// The znodes that block `mine`. `None` if `mine` is not in the list.
///
/// A reader waits only for writers, and a writer waits for all (the recipe for shared locks).
pub(super) fn before<'n>(
    names: &'n [Rc<str>],
    mine: &str,
    sorting: Sorting,
) -> Option<Blockers<'n>> {
    let own = rank(names.iter().find(|name| ***name == *mine)?, sorting)?;
    let (reads, mut ends) = (shares(mine), None);
    for name in names.iter().filter(|name| !(reads && shares(name))) {
        let Some(rank) = rank(name, sorting).filter(|rank| *rank < own) else { continue };
        let entry = (rank, &**name);
        let (first, last) = ends.get_or_insert((entry, entry));
        if rank < first.0 {
            *first = entry;
        } else if rank >= last.0 {
            *last = entry;
        }
    }
    Some(ends.map(|(first, last)| (first.1, last.1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn waits_for(names: &[&str], mine: &str, sorting: Sorting) -> Option<Vec<String>> {
        let names: Vec<Rc<str>> = names.iter().map(|name| (*name).into()).collect();
        let found = before(&names, mine, sorting)?;
        let mut ends = found.map_or(Vec::new(), |(first, last)| vec![first.into(), last.into()]);
        ends.dedup();
        Some(ends)
    }

    #[test]
    fn the_head_and_the_predecessor_stand_anywhere_in_the_list() {
        let names = ["a-lock-2", "b-lock-5", "c-lock-3", "d-lock-4", "e-lock-1"];
        let ends = vec![names[4].into(), names[2].into()];
        assert_eq!(waits_for(&names, names[3], Sorting::Number), Some(ends));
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
