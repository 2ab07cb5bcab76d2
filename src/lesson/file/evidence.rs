//! Parses the evidence entries in the front matter.

use lockscope_core::systems::Basis;

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::evidence::Evidence;

impl FrontMatterReader<'_, '_> {
    pub(super) fn evidence(&mut self, value: &TomlValue<'_>) -> Option<Vec<Evidence>> {
        self.list(value, "tables `[[evidence]]`", |reader, value| {
            let mut f = reader.table(value, "this evidence")?;
            let id = reader.required(&mut f, "id", Self::id);
            let kind =
                reader.required(&mut f, "kind", |r, v| r.choice(v, &Basis::ALL, Basis::word));
            let says = reader.required(&mut f, "says", Self::words);
            let place = reader.required(&mut f, "where", Self::words);
            reader.rest(f);
            Some(Evidence { id: id?, kind: kind?, says: says?, place: place? })
        })
    }
}
