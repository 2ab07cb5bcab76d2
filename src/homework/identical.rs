//! Finds the students who have the same answer.

use lockscope_core::sim::Table;

use crate::rows::Row;
use crate::task::{Task, essence};

/// Gives the cells of each group its number.
pub(crate) fn mark_groups(tasks: &[Task], rows: &mut [Row]) {
    let mut groups = 0;
    for (column, task) in tasks.iter().enumerate() {
        let is_program = matches!(task, Task::Problem(_));
        let mut alike: Table<Vec<String>, Vec<usize>> = Table::default();
        for (index, row) in rows.iter().enumerate().filter(|(_, row)| row.counts) {
            if let Some(answer) = row.cells[column].answer.as_ref().filter(|one| is_own(task, one))
            {
                alike.entry(essence(answer, is_program)).or_default().push(index);
            }
        }
        for members in alike.values().filter(|members| members.len() > 1) {
            groups += 1;
            members.iter().for_each(|row| rows[*row].cells[column].group = Some(groups));
        }
    }
}

/// Switches and suggested faults give a whole class the same edits. Only a time such as `at 742ms`
/// is a student's own, unless the lesson has it too.
fn is_own(task: &Task, answer: &[String]) -> bool {
    let Task::Exercise(lesson, _) = task else { return true };
    let solutions = lesson.tasks.iter().flat_map(|task| &task.solution);
    let given = lesson.variants.iter().flat_map(|variant| &variant.edits).chain(solutions);
    answer.iter().any(|edit| edit.starts_with("at ") && given.clone().all(|one| one.text != *edit))
}
