//! Parses the defences in the front matter.

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::model::Defence;

impl FrontMatterReader<'_, '_> {
    pub(super) fn defences(&mut self, value: &TomlValue<'_>) -> Option<Vec<Defence>> {
        self.table_list(value, "tables `[[defence]]`", "this `[[defence]]`", |reader, f| {
            let title = reader.required(f, "title", Self::words);
            let edit = reader.required(f, "edit", Self::line);
            Some(Defence { title: title?, edit: edit? })
        })
    }
}
