//! Looks up the names in an author's TOML file, and reports each wrong one at its line.
//!
//! Serde has checked the file's shape by then. These checks walk the TOML tree, which has the
//! positions, so the structs that the pages use can hold plain strings.

use lockscope_core::sim::instead;
use lockscope_lesson::{Located, SourcePosition};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// A text or a table in the file.
#[derive(Clone, Copy)]
pub struct Entry<'t> {
    /// Empty for a table.
    pub text: &'t str,
    value: &'t DeValue<'t>,
    byte: usize,
}

impl<'t> Entry<'t> {
    /// The items of a list, or else the value itself.
    fn items(value: &'t Spanned<DeValue<'t>>) -> Vec<Entry<'t>> {
        let (byte, value) = (value.span().start, value.get_ref());
        match value {
            DeValue::Array(items) => items.iter().flat_map(Entry::items).collect(),
            _ => vec![Entry { text: value.as_str().unwrap_or_default(), value, byte }],
        }
    }

    /// Everything at these paths, such as `chapters.core chapters.lessons`, through all lists.
    pub fn all(self, paths: &str) -> Vec<Entry<'t>> {
        let below = |found: Vec<Entry<'t>>, key: &str| {
            found.iter().filter_map(|entry| entry.value.get(key)).flat_map(Entry::items).collect()
        };
        paths.split(' ').flat_map(|path| path.split('.').fold(vec![self], below)).collect()
    }

    /// The first entry at this path.
    pub fn get(self, path: &str) -> Option<Entry<'t>> {
        self.all(path).into_iter().next()
    }

    /// The keys of the tables at these paths. Each has its key's text, and leads on to its value.
    pub fn keys(self, paths: &str) -> Vec<Entry<'t>> {
        let tables = self.all(paths).into_iter().filter_map(|entry| entry.value.as_table());
        let keys = tables.flat_map(DeTable::iter).map(|(key, value)| Entry {
            text: key.get_ref(),
            value: value.get_ref(),
            byte: key.span().start,
        });
        keys.collect()
    }

    /// One of several names in this text, such as the lesson in `LESSON/VARIANT`.
    pub fn part(self, text: &'t str) -> Entry<'t> {
        Entry { text, ..self }
    }
}

/// What is wrong with a file's names so far.
pub struct Names<'t> {
    source: &'t str,
    errors: Vec<Located>,
    warnings: Vec<Located>,
}

impl Names<'_> {
    /// Reports a mistake that stops the build.
    pub fn wrong(&mut self, entry: Entry<'_>, message: impl Into<String>) {
        self.errors.push(Located { place: self.place(entry), message: message.into() });
    }

    /// Reports something that the site leaves out.
    pub fn warn(&mut self, entry: Entry<'_>, message: impl Into<String>) {
        self.warnings.push(Located { place: self.place(entry), message: message.into() });
    }

    /// Reports an error at this entry, and returns what else the result has.
    pub fn keep<T>(&mut self, entry: Entry<'_>, result: Result<T, String>) -> Option<T> {
        result.map_err(|why| self.wrong(entry, why)).ok()
    }

    /// Finds the item with this name. If there is none, it reports that, and suggests one. `what`
    /// is a noun such as `lesson`.
    pub fn find<'i, T>(
        &mut self,
        name: Entry<'_>,
        what: &str,
        items: &'i [T],
        id: impl Fn(&'i T) -> &'i str,
    ) -> Option<&'i T> {
        let found = items.iter().find(|item| id(item) == name.text);
        if found.is_none() {
            self.wrong(name, unknown(name.text, what, items.iter().map(id)));
        }
        found
    }

    /// Reports each of `names` that is not among the texts of `known`.
    pub fn among(&mut self, names: Vec<Entry<'_>>, what: &str, known: &[Entry<'_>]) {
        for name in names {
            self.find(name, what, known, |entry| entry.text);
        }
    }

    /// Reports each name that an earlier one repeats.
    pub fn once(&mut self, names: &[Entry<'_>]) {
        for name in names {
            let same = names.iter().filter(|other| other.text == name.text);
            if let Some(first) = same.min_by_key(|one| one.byte).filter(|one| one.byte < name.byte)
            {
                let (text, line) = (name.text, self.place(*first).line);
                let why =
                    format!("found `{text}` twice, here and in line {line}; remove or rename one");
                self.wrong(*name, why);
            }
        }
    }

    fn place(&self, entry: Entry<'_>) -> SourcePosition {
        SourcePosition::of_byte(self.source, entry.byte)
    }
}

/// The message for a name that is not among the `known` ones.
pub fn unknown<'n>(name: &str, what: &str, known: impl IntoIterator<Item = &'n str>) -> String {
    format!("there is no {what} `{name}`{}", instead(name, &format!("{what}s"), known))
}

/// Gives `look` the top of a TOML text. Returns the warnings, or else all errors. Each line of them
/// begins with `LINE:COLUMN:`.
pub fn check(source: &str, look: impl FnOnce(Entry<'_>, &mut Names<'_>)) -> Result<String, String> {
    let value = DeValue::Table(DeTable::parse_recoverable(source).0.into_inner());
    let mut names = Names { source, errors: Vec::new(), warnings: Vec::new() };
    look(Entry { text: "", value: &value, byte: 0 }, &mut names);
    let lines = |mut all: Vec<Located>| {
        all.sort();
        all.dedup();
        Vec::from_iter(all.iter().map(Located::to_string)).join("\n")
    };
    if names.errors.is_empty() { Ok(lines(names.warnings)) } else { Err(lines(names.errors)) }
}
