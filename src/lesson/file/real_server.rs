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
        self.table_list(value, "tables `[[machine]]`", "this `[[machine]]`", |reader, f| {
            let title = reader.required(f, "title", Self::words);
            let needs = reader.required(f, "needs", Self::words);
            let lines = reader.required(f, "lines", Self::typed_lines);
            Some(RealServer { title: title?, needs: needs?, lines: lines? })
        })
    }

    fn typed_lines(&mut self, value: &TomlValue<'_>) -> Option<Vec<Typed>> {
        let lines = self.table_list(value, "a list of tables", "this line", |reader, f| {
            let text = reader.required(f, "type", Self::typed);
            let prints = reader.optional(f, "prints", Self::line);
            let note = reader.optional(f, "note", Self::words);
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
