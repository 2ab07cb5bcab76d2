//! Exports the grammar of lesson files and edits as JSON, for tools and as a quick reference.

use lockscope_core::judge::EventSpec;
use lockscope_core::run::{LONGEST, MOST_CELLS, MOST_EDITS, MOST_NODES, MOST_STEP, event};
use lockscope_core::search::MOST_WORK;
use lockscope_core::sim::{
    LONGEST_LINE, MOST_AT_ONCE, MOST_EVENTS, MOST_INSTRUCTIONS, MOST_LINES, MOST_NESTED,
    MOST_STEPS, Outcome, RUN_BUDGET, Stored,
};
use lockscope_core::systems::{
    COMMON, Example, Preset, RESOURCE_RULES, Registry, Rule, Rules, Setting, SettingKind, Settings,
    System, TranscriptSteps,
};
use serde_json::{Value, json};

use super::cards::MOST_CARDS;
use super::debate::{MOST_PINNED, MOST_POINTS};
use super::front_matter::{MOST_MENU_FAULTS, MOST_MINUTES};
use super::grammar::{ASSERTIONS, Form, WORDS, edits, fault_words};
use super::keys::{KEYS, Key};
use super::markdown::{DEEPEST, MOST_BEATS};
use super::scenario::MOST_COPIES;
use super::toml_reader::{MOST_CHARS, MOST_ITEMS};
use super::variants::MOST_VARIANTS;
use crate::figures::FIGURES;
use crate::input::MOST_BYTES;

/// The whole grammar as JSON, indented.
pub fn schema() -> String {
    schema_of(&Registry::standard())
}

/// Like [`schema`], for the systems of this registry.
pub fn schema_of(registry: &Registry) -> String {
    let systems = registry.iter().map(system);
    let figures = |verdict: bool| -> Value {
        let of = FIGURES.iter().filter(|f| f.verdict == verdict);
        of.map(|f| json!({ "key": f.key, "about": f.about })).collect()
    };
    let kinds = event::common_kinds()
        .into_iter()
        .map(|(kind, about)| json!({ "kind": kind, "about": about }));
    let schema = json!({
        "schema": 1,
        "systems": systems.collect::<Value>(),
        "settings": settings(COMMON),
        "resource_rules": rules(&[RESOURCE_RULES]),
        "front_matter": keys(),
        "program": forms(WORDS),
        "outcomes": outcomes(),
        "edits": forms(&edits()),
        "assertions": forms(ASSERTIONS),
        "event": {
            "form": "KIND NODE[#N]",
            "about": "The N-th event of that kind that happens in that node or concerns that \
                      client. A lost or held message counts for both its sender and its receiver. \
                      N defaults to 1.",
        },
        "event_kinds": kinds.collect::<Value>(),
        "verdict": figures(true),
        "metrics": figures(false),
        "expression": {
            "operators": ["or", "and", "==", "!=", "<=", ">=", "<", ">", "+", "-", "*", "not"],
            "about": "Values are saturating 64-bit integers. A comparison yields 1 or 0. The \
                      operators are listed from lowest to highest precedence.",
        },
        "duration": "A number and us, ms, s or m: 250ms, 1.5s, 2m; never negative.",
        "beat": "## TITLE {#ID at=\"EVENT\" variant=\"NAME\"}; the default variant is base.",
        "deed": "do=\"VARIANT\" button=\"TEXT\" in a part's braces; with goal=\"ASSERTION\", any \
                 run that fulfils it will do.",
        "picture": "picture=\"history\" or picture=\"cluster\" in a part's braces shows only that \
                    picture; mark=\"NODE\" rings a node in the cluster.",
        "sections": ["# Remember", "# Go deeper"],
        "markdown": ["paragraph", "list", "numbered list", "quote", "code block", "*emphasis*",
                     "**strong**", "`code`", "[link](#BEAT)", "[link](run:VARIANT)",
                     "[link](level:LEVEL)", "[link](NN-ID.md)", "[^EVIDENCE]",
                     "[number](live:NAME)", "[link](search:VARIANT)"],
        "limits": limits(),
    });
    format!("{schema:#}")
}

fn system(system: &dyn System) -> Value {
    let defaults = Settings::defaults(system.settings(), system.presets());
    let kind = |spec: &EventSpec| json!({ "kind": spec.kind, "about": spec.about });
    let example = |example: &Example| {
        let settings: Value = example.settings.iter().copied().collect();
        json!({ "settings": settings, "program": example.program, "edits": example.edits })
    };
    let words = system.words().iter().filter_map(|word| word.doc).map(|doc| {
        let outcomes: Value = doc.outcomes.iter().map(|outcome| outcome.word()).collect();
        json!({ "form": doc.form, "outcomes": outcomes, "about": doc.about })
    });
    json!({
        "name": system.name(),
        "about": system.about(),
        "token": system.wording(&defaults).token,
        "settings": settings(system.settings()),
        "presets": presets(system.presets()),
        "program": words.collect::<Value>(),
        "event_kinds": system.events().iter().map(kind).collect::<Value>(),
        "examples": system.examples().iter().map(example).collect::<Value>(),
        "rules": rules(system.rules()),
    })
}

/// The presets as JSON: named groups of settings, each with its source.
fn presets(presets: &[Preset]) -> Value {
    let preset = |p: &Preset| {
        let settings: Value =
            p.settings.iter().map(|s| json!({ "key": s.0, "value": s.1 })).collect();
        json!({
            "setting": p.key, "value": p.word, "about": p.about, "place": p.place, "settings": settings,
        })
    };
    presets.iter().map(preset).collect()
}

fn settings(specs: &[Setting]) -> Value {
    let setting = |s: &Setting| {
        let (takes, choices) = match s.kind {
            SettingKind::Span => ("duration", None),
            SettingKind::Term => ("duration above 0", None),
            SettingKind::Lifetime => ("duration above 0, or `none`", None),
            SettingKind::Least(_) => ("duration with a lower bound", None),
            SettingKind::UpTo(_) => ("number with an upper bound", None),
            SettingKind::Number => ("number", None),
            SettingKind::Client => ("`none` or a client", None),
            SettingKind::Choice(words) => ("choice", Some(words)),
        };
        let mut setting =
            json!({ "key": s.key, "takes": takes, "default": s.default, "about": s.about });
        setting["fixed"] = json!(s.fixed);
        if let Some(words) = choices {
            setting["choices"] = json!(words);
        }
        setting
    };
    specs.iter().map(setting).collect()
}

fn rules(groups: &[Rules]) -> Value {
    let steps = |s: &TranscriptSteps| json!({ "transcript": s.transcript, "first": s.first, "last": s.last });
    let rule = |r: &Rule| {
        let steps: Value = r.steps.iter().map(steps).collect();
        json!({
            "says": r.says, "kind": r.basis.word(), "where": r.place, "steps": steps, "of": r.of,
        })
    };
    groups.iter().flat_map(|group| group.list).map(rule).collect()
}

fn forms(forms: &[Form]) -> Value {
    let form = |f: &Form| {
        let mut form = json!({ "form": f.form, "example": f.example, "about": f.about });
        if !f.outcomes.is_empty() {
            form["outcomes"] = json!(f.outcomes);
        }
        form
    };
    forms.iter().map(form).collect()
}

fn keys() -> Value {
    let key = |k: &Key| {
        json!({
            "key": k.path,
            "takes": k.takes.replace("{faults}", &fault_words().join(", ")),
            "required": k.default.is_none(),
            "default": k.default,
            "about": k.about,
        })
    };
    KEYS.iter().map(key).collect()
}

fn outcomes() -> Value {
    let about = |o: &Outcome| match o {
        Outcome::Ok => "The call succeeded.",
        Outcome::Refused => "The service or library refused the request, or found nothing.",
        Outcome::Rejected => {
            "The resource rejected the operation, or a server replied with an error."
        }
        Outcome::Timeout => "The call timed out. It may or may not have taken effect.",
        Outcome::Lost => "The client found that it has no valid lock, queue entry or session.",
        Outcome::Closed => "The connection was reset. The call may or may not have taken effect.",
    };
    Outcome::ALL.iter().map(|o| json!({ "outcome": o.word(), "about": about(o) })).collect()
}

fn limits() -> Value {
    json!({
        "file_bytes": MOST_BYTES,
        "text_characters": MOST_CHARS,
        "entries": MOST_ITEMS,
        "variants": MOST_VARIANTS,
        "cards": MOST_CARDS,
        "points": MOST_POINTS,
        "defences_beside_a_label": MOST_PINNED,
        "beats": MOST_BEATS,
        "faults": MOST_MENU_FAULTS,
        "minutes": MOST_MINUTES,
        "copies": MOST_COPIES,
        "nodes": MOST_NODES,
        "cells": MOST_CELLS,
        "edits": MOST_EDITS,
        "events": MOST_EVENTS,
        "events_at_one_moment": MOST_AT_ONCE,
        "instructions_in_a_run": RUN_BUDGET,
        "keys_on_a_server": Stored::Keys.most(false),
        "rows_in_a_table": Stored::Rows.most(false),
        "znodes": Stored::Znodes.most(false),
        "lines_in_a_row": MOST_STEPS,
        "run_s": LONGEST.0 / 1_000_000,
        "clock_step_s": MOST_STEP / 1_000_000,
        "rate": "1/1000 to 1000",
        "search_events": MOST_WORK,
        "program_lines": MOST_LINES,
        "program_line_characters": LONGEST_LINE,
        "program_nesting": MOST_NESTED,
        "program_instructions": MOST_INSTRUCTIONS,
        "nesting": DEEPEST,
    })
}

#[cfg(test)]
mod tests {
    use lockscope_core::run::{Compiled, Scenario, ScenarioError, compile};

    use super::*;
    use crate::assertion::Assertion;

    /// Compiles under the first system that accepts these lines, with the settings of its example.
    fn with(program: &[&str], edits: &[&str]) -> Result<Compiled, Vec<ScenarioError>> {
        let (registry, mut errors) = (Registry::standard(), Vec::new());
        let edits: Vec<String> = edits.iter().map(|e| e.to_string()).collect();
        let clients = json!({ "client-a": { "program": program }, "client-b": { "program": [] } });
        for (system, example) in
            registry.iter().flat_map(|s| s.examples().iter().map(move |example| (s, example)))
        {
            let scenario =
                json!({ "system": system.name(), "cells": { "balance": 100 }, "clients": clients });
            let mut scenario: Scenario = serde_json::from_value(scenario).unwrap();
            let steps = json!({ "deposit": { "parameter": "x", "result": "x + 1" } });
            scenario.steps = serde_json::from_value(steps).unwrap();
            for (key, value) in example.settings {
                scenario.settings.insert(key.to_string(), value.to_string());
            }
            match compile(&scenario, &edits, &registry) {
                Ok(compiled) => return Ok(compiled),
                Err(more) => errors.extend(more),
            }
        }
        Err(errors)
    }

    #[test]
    fn every_example_can_be_read() {
        let program = [
            "read balance",
            "let left = 0",
            "write balance = balance - 10",
            "again:",
            "loop",
            "break",
            "end",
        ];
        for word in WORDS {
            let mut lines = program.to_vec();
            match word.example {
                "again:" | "loop" | "break" | "end" => {}
                "repeat 3" | "if ok and left > 0" | "while refused" | "spawn heartbeat" => {
                    lines.extend([word.example, "end"])
                }
                "else" => lines.extend(["if ok", "else", "end"]),
                "continue" => lines.extend(["loop", "continue", "end"]),
                "until ok or refused" => lines.extend(["loop", word.example]),
                example => lines.push(example),
            }
            assert!(with(&lines, &[]).is_ok(), "{}", word.form);
        }
        for edit in edits() {
            let compiled = with(&program, &[edit.example]);
            assert!(compiled.is_ok(), "{}: {:?}", edit.form, compiled.err());
        }
        let names = with(&program, &[]).unwrap().names;
        for assertion in ASSERTIONS {
            assert!(Assertion::parse(assertion.example, &names).is_ok(), "{}", assertion.form);
        }
    }

    #[test]
    fn the_schema_is_json_that_lists_everything() {
        let schema: Value = serde_json::from_str(&schema()).unwrap();
        assert_eq!(schema["event_kinds"].as_array().unwrap().len(), event::common_kinds().len());
        assert_eq!(schema["settings"].as_array().unwrap().len(), COMMON.len());
        assert_eq!(
            schema["systems"].as_array().unwrap().len(),
            Registry::standard().iter().count()
        );
        assert_eq!(schema["limits"]["edits"], MOST_EDITS);
    }
}
