//! Parses the race in the front matter.

use super::toml_reader::{Fields, FrontMatterReader, TomlValue};
use crate::race::{FaultScript, Race};

const MOST_DESIGNS: usize = 12;
const MOST_SCRIPTS: usize = 8;

impl FrontMatterReader<'_, '_> {
    pub(super) fn race(&mut self, value: &TomlValue<'_>) -> Option<Race> {
        let mut f = self.table(value, "`[race]`")?;
        let designs = self.required(&mut f, "designs", |reader, value| {
            let designs = reader.lines(value)?;
            reader.within(value, designs.len(), "designs", 2..=MOST_DESIGNS);
            Some(designs)
        });
        let cell = self.required(&mut f, "cell", Self::words);
        let expected = self.required(&mut f, "expected", Self::whole);
        let scripts = self.required(&mut f, "script", Self::fault_scripts);
        self.rest(f);
        Some(Race { designs: designs?, cell: cell?, expected: expected?, scripts: scripts? })
    }

    fn fault_scripts(&mut self, value: &TomlValue<'_>) -> Option<Vec<FaultScript>> {
        let scripts = self.table_list(
            value,
            "tables `[[race.script]]`",
            "this `[[race.script]]`",
            Self::fault_script,
        )?;
        self.within(value, scripts.len(), "scripts", 1..=MOST_SCRIPTS);
        for (index, script) in scripts.iter().enumerate() {
            let same = |s: &FaultScript| s.id.text == script.id.text || s.edits == script.edits;
            if scripts[..index].iter().any(same) {
                let message = "an earlier script has the same id or edits, expected others";
                self.source.wrong_at(script.id.place, message);
            }
        }
        Some(scripts)
    }

    fn fault_script(&mut self, f: &mut Fields<'_, '_>) -> Option<FaultScript> {
        let id = self.required(f, "id", |reader, value| {
            reader.id(value)?;
            reader.line(value)
        });
        let title = self.required(f, "title", Self::words);
        let shows = self.required(f, "shows", Self::words);
        let edits = self.optional(f, "edits", Self::codes).unwrap_or_default();
        let correct = self.required(f, "correct", Self::codes);
        Some(FaultScript { id: id?, title: title?, shows: shows?, edits, correct: correct? })
    }
}
