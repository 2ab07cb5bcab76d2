//! Reads the `[scenario]` of a file that is no lesson, so that it has the same keys and errors.

use lockscope_core::run::Scenario;
use toml::de::DeTable;

use super::punctuation::plain;
use super::source::{Located, Source};
use super::toml_errors::syntax_errors;
use super::toml_reader::FrontMatterReader;
use crate::input;

/// A TOML file's text with plain punctuation, and its scenario. The caller adds the clients.
///
/// # Errors
/// The file is no TOML, or a key of its scenario is wrong.
pub fn scenario_without_clients(bytes: &[u8]) -> Result<(String, Scenario), Vec<Located>> {
    let (text, trouble) = plain(&input::text(bytes).map_err(|error| {
        let place = Source::new(&error.before).place(error.before.len());
        vec![Located { place, message: error.message }]
    })?);
    let (mut source, mut scenario) = (Source::new(&text), None);
    let (tree, errors) = DeTable::parse_recoverable(&text);
    match (errors.is_empty(), trouble, tree.get_ref().get("scenario")) {
        (false, Some((byte, message)), _) => source.wrong(byte, message),
        (false, None, _) => syntax_errors(&mut source, 0, &errors),
        (true, _, None) => source.wrong(0, "the file has no `[scenario]`"),
        (true, _, Some(value)) => {
            let mut reader = FrontMatterReader { source: &mut source, base: 0 };
            scenario = reader.scenario_with(value, |reader, fields| {
                reader.optional(fields, "clients", |reader, clients| {
                    reader.unexpected(clients, "`[[role]]` in place of clients");
                    Some(())
                });
                Some(Default::default())
            });
        }
    }
    match scenario {
        Some(scenario) if source.errors.is_empty() => Ok((text.clone(), scenario)),
        _ => Err(source.errors),
    }
}
