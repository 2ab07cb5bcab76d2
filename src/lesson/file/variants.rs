//! Parses the front matter's variants.

use super::toml_reader::{FrontMatterReader, TomlValue, is_id, short};
use crate::variant::{BASE, Variant};

pub const MOST_VARIANTS: usize = 40;

impl FrontMatterReader<'_, '_> {
    pub(super) fn variants(&mut self, value: &TomlValue<'_>) -> Option<Vec<Variant>> {
        let entries = self.entries(value)?;
        let mut variants = Vec::new();
        if !entries.iter().any(|e| e.0 == BASE) {
            let message = format!("there is no variant `{BASE}`, expected `[variants.{BASE}]`");
            self.source.lack(self.base + value.span().start, message);
            variants.push(default_base());
        }
        if entries.len() > MOST_VARIANTS {
            let message = format!("found {} variants", entries.len());
            self.wrong(value.span().start, format!("{message}, expected at most {MOST_VARIANTS}"));
            return None;
        }
        for (name, at, value) in entries {
            if !is_id(&name) {
                let found = short(&name);
                let message = format!("found the variant `{found}`");
                self.wrong(at, format!("{message}, expected lower-case letters, digits and `-`"));
            }
            variants.extend(self.variant(name, value));
        }
        // The default variant comes first, regardless of file order.
        variants.sort_by_key(|v| v.name != BASE);
        Some(variants)
    }

    fn variant(&mut self, name: String, value: &TomlValue<'_>) -> Option<Variant> {
        let mut f = self.table(value, format!("the variant `{name}`"))?;
        let title = self.optional(&mut f, "title", Self::words);
        let system = self.optional(&mut f, "system", Self::words);
        let locks = self.optional(&mut f, "locks", Self::names).unwrap_or_default();
        let resources = self.optional(&mut f, "resources", Self::resources).unwrap_or_default();
        let tables = self.optional(&mut f, "tables", Self::tables).unwrap_or_default();
        let clients = self.optional(&mut f, "clients", Self::clients).unwrap_or_default();
        let settings = self.optional(&mut f, "settings", Self::settings).unwrap_or_default();
        let cells = self.optional(&mut f, "cells", Self::cells).unwrap_or_default();
        let currency = self.optional(&mut f, "currency", Self::words);
        let labels = self.optional(&mut f, "labels", Self::labels).unwrap_or_default();
        let rows = self.optional(&mut f, "rows", Self::rows).unwrap_or_default();
        let final_condition = self.optional(&mut f, "final", Self::words);
        let invariant = self.optional(&mut f, "invariant", Self::words);
        let gateway = self.optional(&mut f, "gateway", Self::truth).unwrap_or_default();
        let edits = self.optional(&mut f, "edits", Self::lines).unwrap_or_default();
        let expect = self.required_to_publish(&mut f, "expect", Self::lines).unwrap_or_default();
        let shows = self.optional(&mut f, "shows", Self::words);
        let at = self.optional(&mut f, "at", Self::line);
        self.rest(f);
        let title = title.unwrap_or_else(|| default_title(&name));
        Some(Variant {
            steps: Default::default(),
            typed: false,
            name,
            title,
            system,
            locks,
            resources,
            tables,
            rows,
            settings,
            clients,
            cells,
            currency,
            labels,
            invariant,
            final_condition,
            gateway,
            edits,
            expect,
            shows,
            at,
        })
    }
}

/// The base variant of a file that declares none.
pub fn default_base() -> Variant {
    Variant::plain(BASE, default_title(BASE))
}

/// `Own check` for `own-check`.
fn default_title(name: &str) -> String {
    let spaced = name.replace('-', " ");
    let mut chars = spaced.chars();
    chars.next().map(|c| c.to_uppercase().chain(chars).collect()).unwrap_or_default()
}
