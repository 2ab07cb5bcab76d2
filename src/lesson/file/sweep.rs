//! Parses the sweeps in the front matter.

use lockscope_core::sim::Table;

use super::toml_reader::{Fields, FrontMatterReader, TomlValue};
use crate::sweep::{Sweep, SweepLine};
use crate::variant::BASE;

/// A chart has as many shapes of markers.
const MOST_LINES: usize = 5;
const MOST_FIGURES: usize = 4;

impl FrontMatterReader<'_, '_> {
    pub(super) fn sweeps(&mut self, value: &TomlValue<'_>) -> Option<Vec<Sweep>> {
        self.table_list(value, "tables `[[sweep]]`", "this `[[sweep]]`", Self::sweep)
    }

    fn sweep(&mut self, f: &mut Fields<'_, '_>) -> Option<Sweep> {
        let id = self.required(f, "id", Self::id);
        let label = self.required(f, "label", Self::words);
        let vary = self.required(f, "vary", Self::line);
        let runs = self.required(f, "runs", Self::whole);
        let until = self.optional(f, "until", Self::span_text);
        let lines = self.required(f, "line", |reader, value| {
            let lines = reader.table_list(
                value,
                "tables `[[sweep.line]]`",
                "this `[[sweep.line]]`",
                Self::sweep_line,
            )?;
            reader.within(value, lines.len(), "lines", 1..=MOST_LINES).map(|()| lines)
        });
        let limits = self.optional(f, "limits", Self::limits).unwrap_or_default();
        let draws = self.optional(f, "draws", Self::codes).unwrap_or_default();
        let draw_label = match draws.is_empty() {
            true => self.optional(f, "draw_label", Self::words),
            false => self.required(f, "draw_label", Self::words),
        };
        let says = self.optional(f, "says", Self::words);
        let (runs, draw_label) =
            (u32::try_from(runs?).unwrap_or(0), draw_label.unwrap_or_default());
        let (id, label, vary, lines) = (id?, label?, vary?, lines?);
        Some(Sweep { id, label, vary, runs, until, lines, limits, draws, draw_label, says })
    }

    fn sweep_line(&mut self, f: &mut Fields<'_, '_>) -> Option<SweepLine> {
        let title = self.required(f, "title", Self::words);
        let variant = self.optional(f, "variant", Self::words).unwrap_or(BASE.into());
        let edits = self.optional(f, "edits", Self::codes).unwrap_or_default();
        let figures = self.required(f, "figures", |reader, value| {
            let figures = reader.codes(value)?;
            reader.within(value, figures.len(), "figures", 1..=MOST_FIGURES).map(|()| figures)
        });
        Some(SweepLine { title: title?, variant, edits, figures: figures? })
    }

    fn limits(&mut self, value: &TomlValue<'_>) -> Option<Table<String, String>> {
        let entries = self.entries(value)?.into_iter();
        entries.map(|(key, _, value)| Some((key, self.words(value)?))).collect()
    }
}
