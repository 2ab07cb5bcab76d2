//! Reads a problem file, and gives each error its line.

use lockscope_lesson::{
    FileKind, Located, SourcePosition, input, plain_toml, read_toml, scenario_without_clients,
};

use super::assemble::problem;
use super::example::Example;
use super::form::Form;
use super::place::{Flaw, in_program, offset, stray_in_solution};
use super::trial::{beyond, trial};
use crate::attempt::RoleMistake;
use crate::model::Problem;

/// A problem with its solutions.
#[derive(Clone, Debug)]
pub struct ProblemFile {
    /// What the learner gets.
    pub problem: Problem,
    /// The starter, the right solutions and the wrong ones. None has a mistake.
    pub examples: Vec<Example>,
}

impl ProblemFile {
    /// Parses a file and compiles its programs, but attacks none. The file's name gives id and number.
    ///
    /// # Errors
    /// The errors with their lines.
    pub fn read(name: &str, bytes: &[u8]) -> Result<ProblemFile, Vec<Located>> {
        if let Some(message) = FileKind::of(name, bytes).refusal(&[FileKind::Problem], "a problem")
        {
            return Err(vec![Located { place: SourcePosition { line: 1, column: 1 }, message }]);
        }
        let (text, scenario) = scenario_without_clients(bytes).map_err(|mut errors| {
            // The real cause may be a key outside `[scenario]` or a misspelt header, so also report
            // an unknown key.
            let text = plain_toml(&input::text(bytes).unwrap_or_default());
            let stray = read_toml::<Form>(&text).err();
            errors.extend(stray.filter(|error| error.message.starts_with("found the key")));
            errors.sort();
            errors.dedup_by_key(|error| error.place);
            errors
        })?;
        let form: Form = read_toml(&text).map_err(|error| {
            let is_stray = error.message.starts_with("found the key");
            vec![stray_in_solution(&text).filter(|_| !is_stray).unwrap_or(error)]
        })?;
        let located = |flaw: Flaw| vec![flaw.located(&text)];
        let problem = problem(name, &form, &scenario).map_err(located)?;
        trial(&problem, &form.data).map_err(located)?;
        let (mut all, mut errors) = (Vec::new(), Vec::new());
        for (example, paths) in examples(&text, &form, &problem).map_err(located)? {
            for RoleMistake { role, mistake } in problem.mistakes(&example.programs) {
                let place = in_program(&text, &paths[role], mistake.line, mistake.at);
                errors.push(Located { place, message: mistake.message });
            }
            all.push(example);
        }
        if errors.is_empty() {
            beyond(&problem, &all).map_err(located)?;
            Ok(ProblemFile { problem, examples: all })
        } else {
            Err(errors)
        }
    }
}

/// Each example, with the path of each of its programs.
fn examples(
    text: &str,
    form: &Form,
    problem: &Problem,
) -> Result<Vec<(Example, Vec<String>)>, Flaw> {
    let place = |path: &str| SourcePosition::of_byte(text, offset(text, path));
    let roles = || problem.roles.iter().map(|role| role.name.as_str());
    let paths = Vec::from_iter((0..roles().len()).map(|role| format!("role.{role}.starter")));
    let starter = Example {
        title: "The starter".into(),
        programs: problem.starters(),
        is_right: false,
        words: None,
        place: place(&paths[0]),
    };
    let mut all = vec![(starter, paths)];
    for (key, list, is_right) in [("right", &form.right, true), ("wrong", &form.wrong, false)] {
        for (index, one) in list.iter().enumerate() {
            let path = |name: &str| format!("{key}.{index}.{name}");
            if let Some(name) = one.programs.keys().find(|name| roles().all(|role| role != *name)) {
                return Err(Flaw::unknown(path(name), "role", name, roles()));
            }
            let program = |role: &str| {
                one.programs.get(role).cloned().ok_or(Flaw::new(
                    path(""),
                    format!("expected the key `{role}` with that role’s program"),
                ))
            };
            let programs = roles().map(program).collect::<Result<_, _>>()?;
            let (title, words) = (one.title.clone(), one.report.clone());
            all.push((
                Example { title, programs, is_right, words, place: place(&path("title")) },
                roles().map(path).collect(),
            ));
        }
    }
    Ok(all)
}
