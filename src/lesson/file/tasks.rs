//! Parses the tasks in the front matter.

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::exercise::{LessonTask, Level, TaskStep};
use crate::variant::BASE;

impl FrontMatterReader<'_, '_> {
    pub(super) fn tasks_to_do(&mut self, value: &TomlValue<'_>) -> Option<Vec<LessonTask>> {
        let tasks = self.list(value, "tables `[[task]]`", Self::task)?;
        for (index, task) in tasks.iter().enumerate() {
            if tasks[..index].iter().any(|earlier| earlier.level == task.level) {
                let word = task.level.word();
                let message = format!("found a second task of the level `{word}`");
                self.wrong(value.span().start, format!("{message}, expected at most one of each"));
            }
        }
        Some(tasks)
    }

    fn task(&mut self, value: &TomlValue<'_>) -> Option<LessonTask> {
        let mut f = self.table(value, "this task")?;
        let level = self.required(&mut f, "level", |r, v| r.choice(v, &Level::ALL, Level::word));
        let goal = self.required(&mut f, "goal", Self::words);
        let variant = self.optional(&mut f, "variant", Self::id);
        let steps = self.optional(&mut f, "steps", Self::steps).unwrap_or_default();
        let done = self.required(&mut f, "done", Self::lines);
        let hint = self.optional(&mut f, "hint", Self::words);
        let solution = self.required(&mut f, "solution", Self::lines);
        self.rest(f);
        let level = level?;
        match level {
            Level::Help if steps.len() < 2 => {
                let message = format!("found {} steps, expected at least two", steps.len());
                self.wrong(value.span().start, format!("{message} in a task of the level `help`"));
            }
            Level::Challenge if !steps.is_empty() => {
                let message = "found steps in a challenge, expected its goal only";
                self.wrong(value.span().start, message);
            }
            _ => {}
        }
        if done.as_ref().is_some_and(Vec::is_empty) {
            let message = "found nothing in `done`, expected at least one assertion";
            self.wrong(value.span().start, message);
        }
        Some(LessonTask {
            level,
            goal: goal?,
            variant: variant.unwrap_or_else(|| BASE.into()),
            steps,
            done: done?,
            hint,
            solution: solution?,
            hides_solution: false,
        })
    }

    fn steps(&mut self, value: &TomlValue<'_>) -> Option<Vec<TaskStep>> {
        self.table_list(value, "a list of steps", "this step", |reader, f| {
            let text = reader.required(f, "text", Self::words);
            let done = reader.required(f, "done", Self::line);
            let hint = reader.optional(f, "hint", Self::words);
            Some(TaskStep { text: text?, done: done?, hint })
        })
    }
}
