//! Reads the JSON of an exported run as a lesson without words. The run is simulated again.

use lockscope_core::run::{Run, Scenario};
use serde::Deserialize;

use crate::input;
use crate::model::Lesson;
use crate::position::{SourcePosition, SourceText};
use crate::variant::BASE;

const MEND: &str = "export the run again with `lockscope run --format json`, or under Share";

/// The keys that decide the run. The parser skips the events without keeping them.
#[derive(Deserialize)]
struct Export {
    schema: u64,
    scenario: Scenario,
    seed: u64,
    edits: Vec<String>,
    hash: Option<String>,
}

/// Refuses an unknown key in the scenario, because the run would silently lack what it says.
fn parse(text: &str) -> Result<Export, String> {
    let (mut json, mut ignored) = (serde_json::Deserializer::from_str(text), Vec::new());
    let export = serde_ignored::deserialize(&mut json, |path| ignored.push(path.to_string()));
    if let Some(path) = ignored.iter().find(|path| path.starts_with("scenario.")) {
        return Err(format!("unknown field `{path}`"));
    }
    export.and_then(|export| json.end().map(|()| export)).map_err(|error| error.to_string())
}

/// The lesson, and a warning if its run is not the exported one.
pub fn read(bytes: &[u8]) -> Result<(Lesson, Option<String>), String> {
    let text = input::text(bytes).map_err(|error| error.message)?;
    let export: Export = parse(&text)
        .map_err(|error| format!("found JSON that is no whole exported run ({error}); {MEND}"))?;
    if export.schema != 1 {
        let found = export.schema;
        return Err(format!("found a run of schema {found}, expected 1; update Lockscope"));
    }
    let mut lesson = Lesson::of_scenario(Scenario { seed: export.seed, ..export.scenario });
    let place = SourcePosition { line: 1, column: 1 };
    lesson.variants[0].title = "The exported run".into();
    lesson.variants[0].edits =
        export.edits.into_iter().map(|text| SourceText { text, place }).collect();
    let compiled = lesson.compile(BASE, &[]).map_err(|errors| {
        let errors: Vec<_> = errors.iter().map(ToString::to_string).collect();
        format!("found an exported run that cannot be simulated: {}", errors.join("; "))
    })?;
    let differs =
        export.hash.is_some_and(|hash| hash != format!("{:016x}", Run::of(compiled).hash()));
    let difference = "this run differs from the events in the file, because the file was edited or \
        the simulation has changed since the export";
    Ok((lesson, differs.then(|| difference.into())))
}
