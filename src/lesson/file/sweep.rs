//! Parses the sweeps in the front matter.

use lockscope_core::sim::Table;

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::sweep::{Sweep, SweepLine};
use crate::variant::BASE;

/// A chart has as many shapes of markers.
const MOST_LINES: usize = 5;
const MOST_FIGURES: usize = 4;

impl FrontMatterReader<'_, '_> {
    pub(super) fn sweeps(&mut self, value: &TomlValue<'_>) -> Option<Vec<Sweep>> {
        self.list(value, "tables `[[sweep]]`", Self::sweep)
    }

    fn sweep(&mut self, value: &TomlValue<'_>) -> Option<Sweep> {
        let mut f = self.table(value, "this `[[sweep]]`")?;
        let id = self.required(&mut f, "id", Self::id);
        let label = self.required(&mut f, "label", Self::words);
        let vary = self.required(&mut f, "vary", Self::line);
        let runs = self.required(&mut f, "runs", Self::whole);
        let until = self.optional(&mut f, "until", Self::span_text);
        let lines = self.required(&mut f, "line", |reader, value| {
            let lines = reader.list(value, "tables `[[sweep.line]]`", Self::sweep_line)?;
            reader.within(value, lines.len(), "lines", 1..=MOST_LINES).map(|()| lines)
        });
        let limits = self.optional(&mut f, "limits", Self::limits).unwrap_or_default();
        let draws = self.optional(&mut f, "draws", Self::codes).unwrap_or_default();
        let draw_label = match draws.is_empty() {
            true => self.optional(&mut f, "draw_label", Self::words),
            false => self.required(&mut f, "draw_label", Self::words),
        };
        let says = self.optional(&mut f, "says", Self::words);
        self.rest(f);
        let (runs, draw_label) =
            (u32::try_from(runs?).unwrap_or(0), draw_label.unwrap_or_default());
        let (id, label, vary, lines) = (id?, label?, vary?, lines?);
        Some(Sweep { id, label, vary, runs, until, lines, limits, draws, draw_label, says })
    }

    fn sweep_line(&mut self, value: &TomlValue<'_>) -> Option<SweepLine> {
        let mut f = self.table(value, "this `[[sweep.line]]`")?;
        let title = self.required(&mut f, "title", Self::words);
        let variant = self.optional(&mut f, "variant", Self::words).unwrap_or(BASE.into());
        let edits = self.optional(&mut f, "edits", Self::codes).unwrap_or_default();
        let figures = self.required(&mut f, "figures", |reader, value| {
            let figures = reader.codes(value)?;
            reader.within(value, figures.len(), "figures", 1..=MOST_FIGURES).map(|()| figures)
        });
        self.rest(f);
        Some(SweepLine { title: title?, variant, edits, figures: figures? })
    }

    fn limits(&mut self, value: &TomlValue<'_>) -> Option<Table<String, String>> {
        let entries = self.entries(value)?.into_iter();
        entries.map(|(key, _, value)| Some((key, self.words(value)?))).collect()
    }
}
