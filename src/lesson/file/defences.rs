//! Parses the defences in the front matter.

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::model::Defence;

impl FrontMatterReader<'_, '_> {
    pub(super) fn defences(&mut self, value: &TomlValue<'_>) -> Option<Vec<Defence>> {
        self.list(value, "tables `[[defence]]`", |reader, value| {
            let mut f = reader.table(value, "this `[[defence]]`")?;
            let title = reader.required(&mut f, "title", Self::words);
            let edit = reader.required(&mut f, "edit", Self::line);
            reader.rest(f);
            Some(Defence { title: title?, edit: edit? })
        })
    }
}
