//! Parses the evidence entries in the front matter.

use lockscope_core::systems::Basis;

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::evidence::Evidence;

impl FrontMatterReader<'_, '_> {
    pub(super) fn evidence(&mut self, value: &TomlValue<'_>) -> Option<Vec<Evidence>> {
        self.table_list(value, "tables `[[evidence]]`", "this evidence", |reader, f| {
            let id = reader.required(f, "id", Self::id);
            let kind = reader.required(f, "kind", |r, v| r.choice(v, &Basis::ALL, Basis::word));
            let says = reader.required(f, "says", Self::words);
            let place = reader.required(f, "where", Self::words);
            Some(Evidence { id: id?, kind: kind?, says: says?, place: place? })
        })
    }
}
