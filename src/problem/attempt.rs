//! Turns a learner's programs into scenarios, and into the adversary's brief.

use lockscope_adversary::{Brief, Target};
use lockscope_core::run::{Scenario, compile};
use lockscope_core::sim::{Language, Statement, sort_by_key, statements};
use lockscope_core::systems::Registry;
use lockscope_editor::Mistake;

use crate::model::{DataSet, Problem};
use crate::words::refuse_others;

/// A mistake in the program of one role.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RoleMistake {
    /// The role.
    pub role: usize,
    /// The line and the message.
    pub mistake: Mistake,
}

/// The lines that count against par: all but empty lines and comments. A statement of several
/// lines counts once.
pub fn count_lines(programs: &[String]) -> usize {
    let count = |program: &String| {
        let lines = Vec::from_iter(program.lines());
        statements(&lines).into_iter().filter(has_code).count()
    };
    programs.iter().map(count).sum()
}

fn has_code(statement: &Statement<'_>) -> bool {
    statement.code.trim_start().starts_with(|c| c != '#')
}

/// A program without its comments. One that is too long to parse keeps them.
pub fn without_comments(program: &str) -> String {
    if Mistake::of_size(program).is_some() {
        return program.into();
    }
    let bare = |Statement { code, language, .. }| match code.rsplit_once('\n') {
        // A statement keeps the comments of its script. Code can follow one on the last line, which
        // has the keys, and after `--[[ ]]`.
        Some((script, last)) if language == Language::Lua => {
            let lines = script.lines().map(|line| match line.split_once("--") {
                Some((code, comment)) if !comment.starts_with('[') => code,
                _ => line,
            });
            Vec::from_iter(lines.chain([last])).join("\n")
        }
        _ => code.to_string(),
    };
    let lines = Vec::from_iter(program.lines());
    Vec::from_iter(statements(&lines).into_iter().filter(has_code).map(bare)).join("\n")
}

impl Problem {
    /// The scenario of one data set. It compiles if the programs have no [mistakes](Self::mistakes).
    ///
    /// # Panics
    /// There is no such data set.
    pub fn scenario(&self, programs: &[String], data_set: usize) -> Scenario {
        let mut scenario = self.data_sets[data_set].scenario.clone();
        for (role, program) in self.roles.iter().zip(programs) {
            for id in &role.clients {
                if let Some(client) = scenario.clients.get_mut(id) {
                    // An empty text is one empty line.
                    client.program =
                        program.trim_end().split('\n').map(|line| line.trim_end().into()).collect();
                }
            }
        }
        scenario
    }

    /// What keeps the programs from running, by role and line. This simulates nothing.
    pub fn mistakes(&self, programs: &[String]) -> Vec<RoleMistake> {
        let too_long = |(role, text): (usize, &String)| {
            Some(RoleMistake { role, mistake: Mistake::of_size(text)? })
        };
        let mut all = Vec::from_iter(programs.iter().enumerate().filter_map(too_long));
        if !all.is_empty() {
            return all;
        }
        let errors = (0..self.data_sets.len()).find_map(|data_set| {
            compile(&self.scenario(programs, data_set), &[], &Registry::standard()).err()
        });
        for (role, program) in programs.iter().enumerate() {
            let own = errors.iter().flatten().filter_map(|error| match Mistake::of(error) {
                Some((client, mistake)) => (self.role_of(client) == Some(role)).then_some(mistake),
                None => Some(Mistake { line: 0, at: 0, message: error.message.clone() }),
            });
            let mut own = Vec::from_iter(own);
            refuse_others(program, &self.offers, &mut own);
            sort_by_key(&mut own, |mistake| mistake.line);
            own.dedup_by_key(|mistake| mistake.line);
            all.extend(own.into_iter().map(|mistake| RoleMistake { role, mistake }));
        }
        all
    }

    /// Whether a role's program would have no mistake with this text.
    pub fn compiles(&self, role: usize, text: &str) -> bool {
        let mut programs = self.starters();
        text.clone_into(&mut programs[role]);
        self.mistakes(&programs).is_empty()
    }

    /// The adversary's task: a target for each data set, and for each other choice of dead servers.
    ///
    /// # Errors
    /// The programs have [mistakes](Self::mistakes).
    pub fn brief(&self, programs: &[String]) -> Result<Brief, Vec<RoleMistake>> {
        let mistakes = self.mistakes(programs);
        if !mistakes.is_empty() {
            return Err(mistakes);
        }
        let mut targets = Vec::new();
        for setup in self.setups() {
            let data_set = &self.data_sets[setup.data_set];
            let outage = setup.down.iter().map(|server| format!("at 0s kill {server}"));
            let edits = outage.chain(data_set.edits.iter().cloned()).collect();
            let target =
                Target::new(self.scenario(programs, setup.data_set), edits, self.goals(data_set));
            targets.push(Target { is_mirror: targets.len() >= self.data_sets.len(), ..target });
        }
        Ok(Brief { targets, ..self.limits.clone() })
    }

    /// One goal for each requirement, and then missing progress. The data of an unfinished run says
    /// nothing, because the work may still come.
    fn goals(&self, data_set: &DataSet) -> Vec<String> {
        let mut signs = Vec::new();
        for role in &self.roles {
            signs.extend(role.clients.iter().map(|id| match role.endless {
                true => format!("events(limit {id})"),
                false => format!("events(limit {id}) or unfinished({id})"),
            }));
        }
        let stuck = signs.join(" or ");
        let broken =
            data_set.requirements.iter().map(|one| format!("{} and not ({stuck})", one.broken()));
        broken.chain([stuck.clone()]).collect()
    }
}
