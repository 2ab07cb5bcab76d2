//! Checks what a scenario gives to its programs: inputs, steps, and the names that only steps use.

use std::sync::{Mutex, PoisonError};

use super::builder::Builder;
use crate::sim::{GivenStep, LONGEST_LINE, Scanner, local_name};
use crate::systems::is_keyword;

/// How many steps a scenario may give, and how many inputs a client may have.
const MOST_GIVEN: usize = 32;
const LONGEST_NAME: usize = 40;

impl<'s> Builder<'s> {
    pub(super) fn given_steps(&mut self) -> Vec<GivenStep<'s>> {
        let mut steps = Vec::new();
        for (index, (name, step)) in self.scenario.steps.iter().enumerate() {
            let (parameter, result) = (step.parameter.as_deref(), step.result.as_deref());
            if let Some(parameter) = parameter {
                self.check_given(&["steps", name, "parameter"], parameter, 0);
            }
            if name == "random" || is_keyword(name) {
                let message = format!("`{name}` is an instruction; a step needs another name");
                self.wrong(&["steps", name], 0, message);
            } else if result.is_some_and(|result| result.len() > LONGEST_LINE) {
                let message = format!("a result has at most {LONGEST_LINE} characters");
                self.wrong(&["steps", name, "result"], 0, message);
            } else if self.check_given(&["steps", name], name, index) {
                steps.push(GivenStep { name: verb(name), parameter, lines: &step.program, result });
            }
        }
        steps
    }

    pub(super) fn check_inputs(&mut self) {
        let scenario = self.scenario;
        for (id, client) in &scenario.clients {
            for (index, name) in client.inputs.keys().enumerate() {
                self.check_given(&["clients", id, "inputs", name], name, index);
            }
        }
        for (index, name) in scenario.hidden.iter().enumerate() {
            let is_input = scenario.clients.iter().any(|(_, own)| own.inputs.contains_key(name));
            if !is_input && !scenario.has_cell(name) {
                let message = format!("found `{name}`, expected the name of an input or a cell");
                self.wrong(&["hidden", &index.to_string()], 0, message);
            }
        }
    }

    fn check_given(&mut self, path: &[&str], name: &str, index: usize) -> bool {
        let message = if index >= MOST_GIVEN {
            format!("found too many entries, expected at most {MOST_GIVEN}")
        } else if name.len() > LONGEST_NAME || local_name(&mut Scanner::new(name)) != Ok(name) {
            format!("expected one word of at most {LONGEST_NAME} letters that names no outcome")
        } else {
            return true;
        };
        self.wrong(path, 0, message);
        false
    }
}

/// A step's name as a verb. An [`Execution`](crate::sim::Execution) holds a static text, so each
/// distinct name is allocated once and kept.
fn verb(name: &str) -> &'static str {
    static VERBS: Mutex<Vec<&'static str>> = Mutex::new(Vec::new());
    let mut verbs = VERBS.lock().unwrap_or_else(PoisonError::into_inner);
    verbs.iter().copied().find(|verb| *verb == name).unwrap_or_else(|| {
        let verb: &'static str = String::from(name).leak();
        verbs.push(verb);
        verb
    })
}
