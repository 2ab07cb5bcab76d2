//! Parses the front matter's exercises for real servers (`[[machine]]`).

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::position::SourceText;
use crate::real_server::{RealServer, Typed};

/// The maximum number of commands in an exercise. A lesson is not a server manual.
pub const MOST_LINES: usize = 12;
/// How many characters a line may have.
pub const MOST_TYPED: usize = 240;

impl FrontMatterReader<'_, '_> {
    pub(super) fn machines(&mut self, value: &TomlValue<'_>) -> Option<Vec<RealServer>> {
        self.list(value, "tables `[[machine]]`", |reader, value| {
            let mut f = reader.table(value, "this `[[machine]]`")?;
            let title = reader.required(&mut f, "title", Self::words);
            let needs = reader.required(&mut f, "needs", Self::words);
            let lines = reader.required(&mut f, "lines", Self::typed_lines);
            reader.rest(f);
            Some(RealServer { title: title?, needs: needs?, lines: lines? })
        })
    }

    fn typed_lines(&mut self, value: &TomlValue<'_>) -> Option<Vec<Typed>> {
        let lines = self.list(value, "a list of tables", |reader, value| {
            let mut f = reader.table(value, "this line")?;
            let text = reader.required(&mut f, "type", Self::typed);
            let prints = reader.optional(&mut f, "prints", Self::line);
            let note = reader.optional(&mut f, "note", Self::words);
            reader.rest(f);
            Some(Typed { text: text?, prints, note })
        })?;
        self.within(value, lines.len(), "lines", 1..=MOST_LINES);
        Some(lines)
    }

    /// Reads one command line for the learner to type.
    fn typed(&mut self, value: &TomlValue<'_>) -> Option<SourceText> {
        let line = self.line(value)?;
        if line.text.contains(char::is_control) {
            self.unexpected(value, "one line to type");
        } else {
            self.within(value, line.text.chars().count(), "characters", 0..=MOST_TYPED);
        }
        Some(line)
    }
}
