//! Znode paths and their sequence numbers.

use std::rc::Rc;

/// A path, such as `/locks/stock`. The path is not validated.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Path(Rc<str>);

impl Path {
    /// Creates a path from text.
    pub fn new(text: &str) -> Path {
        Path(text.into())
    }

    /// The parent znode of this lock's queue.
    pub fn of_lock(name: &str) -> Path {
        Path(["/locks/", name].concat().into())
    }

    /// The path as text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The parent path. `None` for the root and for a path without a slash.
    pub fn parent(&self) -> Option<Path> {
        let (parent, name) = self.0.rsplit_once('/')?;
        match (parent, name) {
            ("", "") => None,
            ("", _) => Some(Path::new("/")),
            _ => Some(Path::new(parent)),
        }
    }

    /// The part after the last slash.
    pub fn name(&self) -> &str {
        self.0.rsplit_once('/').map_or(&*self.0, |(_, name)| name)
    }

    /// The path of the child with this name.
    #[must_use]
    pub fn child(&self, name: &str) -> Path {
        let slash = if &*self.0 == "/" { "" } else { "/" };
        Path([&*self.0, slash, name].concat().into())
    }

    /// Appends a sequence number, padded to ten digits, or to a sign and nine.
    #[must_use]
    pub fn numbered(&self, number: i32) -> Path {
        Path(format!("{}{number:010}", self.0).into())
    }
}

/// Parses the sequence number after a name's last `-`, as the recipe does. `None` if there is no
/// number.
///
/// A negative number has its own `-`.
pub fn number_of(name: &str) -> Option<i32> {
    // Each client of a herd reads every name of each listing. In the page, `parse` is too slow for that.
    let (mut stem, mut number, mut place) = (name.as_bytes(), 0_i64, 1_i64);
    while let [rest @ .., digit @ b'0'..=b'9'] = stem {
        number += place * i64::from(digit - b'0');
        if number > 1 << 31 {
            return None;
        }
        (stem, place) = (rest, (place * 10).min(1 << 32));
    }
    let is_signed = matches!(stem, [.., b'-', b'-']);
    i32::try_from(if is_signed { -number } else { number }).ok().filter(|_| place > 1)
}

/// The sequence number as text, with its sign.
pub fn digits_of(name: &str) -> &str {
    let mut stem = name.as_bytes();
    while let [rest @ .., b'0'..=b'9'] = stem {
        stem = rest;
    }
    let is_signed = matches!(stem, [.., b'-', b'-']);
    &name[stem.len() - usize::from(is_signed)..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_read_as_parse_reads_it() {
        let long = "0".repeat(30);
        for stem in ["", "a", "lock-", "lock--", &format!("lock-{long}"), &format!("a-1{long}")] {
            for digits in ["", "0", "0000000012", "2147483647", "2147483648", "2147483649"] {
                let name = [stem, digits].concat();
                assert_eq!(number_of(&name), digits_of(&name).parse().ok(), "{name}");
            }
        }
    }

    #[test]
    fn a_number_has_ten_digits_and_runs_over_to_a_sign() {
        let lock = Path::new("/locks/lock-");
        let written = |n: i32| lock.numbered(n).name().to_string();
        assert_eq!(written(0), "lock-0000000000");
        assert_eq!(written(7), "lock-0000000007");
        assert_eq!(written(i32::MAX), "lock-2147483647");
        assert_eq!(written(i32::MIN), "lock--2147483648");
        assert_eq!(written(-1), "lock--000000001");
        for number in [0, 7, 12_345, i32::MAX, i32::MIN, -1] {
            assert_eq!(number_of(lock.numbered(number).name()), Some(number));
        }
        assert_eq!(number_of("lock-"), None);
    }

    #[test]
    fn a_path_has_a_parent_and_a_name() {
        let parent = |text: &str| Path::new(text).parent().map(|p| p.as_str().to_string());
        assert_eq!(parent("/locks/a").as_deref(), Some("/locks"));
        assert_eq!(parent("/locks").as_deref(), Some("/"));
        assert_eq!(parent("/"), None);
        assert_eq!(parent("nopath"), None);
        assert_eq!(parent("/trail/").as_deref(), Some("/trail"));
        assert_eq!(Path::new("/").child("a").as_str(), "/a");
        assert_eq!(Path::new("/a").child("b").name(), "b");
    }
}
