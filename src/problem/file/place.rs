//! Finds the line of a key in a problem file.

use lockscope_core::sim::instead;
use lockscope_lesson::{Located, SourcePosition};
use toml::de::{DeTable, DeValue};

/// An error at a key, such as `goal.0.holds`.
pub(super) struct Flaw {
    pub path: String,
    pub message: String,
}

impl Flaw {
    pub fn new(path: impl Into<String>, message: impl Into<String>) -> Flaw {
        Flaw { path: path.into(), message: message.into() }
    }

    pub fn unknown<'n>(
        path: String,
        what: &str,
        name: &str,
        known: impl IntoIterator<Item = &'n str>,
    ) -> Flaw {
        Flaw::new(
            path,
            format!("there is no {what} `{name}`{}", instead(name, &format!("{what}s"), known)),
        )
    }

    pub fn located(self, text: &str) -> Located {
        Located {
            place: SourcePosition::of_byte(text, offset(text, &self.path)),
            message: self.message,
        }
    }
}

/// Reports the first key in a `[[right]]` or `[[wrong]]` table that is neither a role nor a known
/// field. Serde accepts any key there as a program, so for a misplaced key it would only report
/// that another table lacks it.
pub(super) fn stray_in_solution(text: &str) -> Option<Located> {
    let root = DeTable::parse(text).ok()?.into_inner();
    let tables = |key: &str| {
        let items = root.get(key).and_then(|list| list.get_ref().as_array());
        items
            .into_iter()
            .flat_map(|items| items.iter())
            .filter_map(|item| item.get_ref().as_table())
    };
    let roles = tables("role").map(|role| role.get("name")?.get_ref().as_str());
    let mut known = roles.collect::<Option<Vec<_>>>().filter(|roles| !roles.is_empty())?;
    known.extend(["title", "report", "par"]);
    let mut keys = tables("right").chain(tables("wrong")).flat_map(DeTable::keys);
    let key = keys.find(|key| !known.contains(&key.get_ref().as_ref()))?;
    let (name, place) = (key.get_ref(), SourcePosition::of_byte(text, key.span().start));
    Some(Located {
        place,
        message: format!("found the key `{name}`{}", instead(name, "keys here", known)),
    })
}

/// Where the value at this path begins, or else the nearest value around it.
pub(super) fn offset(text: &str, path: &str) -> usize {
    let root = DeValue::Table(DeTable::parse_recoverable(text).0.into_inner());
    let (mut value, mut offset, mut rest) = (&root, 0, path);
    loop {
        let (key, after) = rest.split_once('.').unwrap_or((rest, ""));
        // The key of a setting has a dot.
        let inner = key
            .parse::<usize>()
            .map_or_else(|_| value.get(key).or(value.get(rest)), |index| value.get(index));
        let Some(inner) = inner else { return offset };
        (value, offset, rest) = (inner.get_ref(), inner.span().start, after);
    }
}

/// A position inside the program at this path.
pub(super) fn in_program(text: &str, path: &str, line: usize, at: usize) -> SourcePosition {
    let offset = offset(text, path);
    let start = SourcePosition::of_byte(text, offset);
    match ["'''\n", "\"\"\"\n"].iter().any(|quotes| text[offset..].starts_with(quotes)) {
        true => SourcePosition { line: start.line + 1 + line, column: at + 1 },
        false => start,
    }
}
