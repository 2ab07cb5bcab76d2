//! Loads the problems and exercises of an assignment.

use lockscope_homework::{Assignment, Item, Task};
use lockscope_site::{Folder, read_lessons};

use crate::built_in;

/// As on a site, an id in the teacher's own folder hides the built-in one.
pub fn load(assignment: &Assignment, own: Option<&str>) -> Result<Vec<Task>, String> {
    let has_exercises = assignment.items.iter().any(|item| matches!(item, Item::Exercise(..)));
    let (mut problems, mut shelves) = (Vec::new(), Vec::new());
    if let Some(own) = own.filter(|own| !std::path::Path::new(own).is_dir()) {
        return Err(format!("There is no folder {own}."));
    }
    for folder in own.map(|own| Folder::Disk(own.into())).into_iter().chain([built_in::lessons()]) {
        problems.extend(folder.problems()?);
        if has_exercises {
            shelves.push(read_lessons(&folder)?);
        }
    }
    let task = |item: &Item| match item {
        Item::Problem(id) => {
            Some(Task::Problem(problems.iter().find(|one| one.id == *id)?.clone().into()))
        }
        Item::Exercise(id, edition, level) => {
            let lessons = shelves.iter().find(|lessons| lessons.iter().any(|one| one.id == *id))?;
            let mut editions = lessons.iter().filter(|one| one.id == *id);
            editions.find_map(|one| Task::exercise(one.clone(), *edition, *level))
        }
    };
    let missing =
        |item| format!("There is no task `{item}`. Name your site’s folder with `--lessons DIR`.");
    assignment.items.iter().map(|item| task(item).ok_or_else(|| missing(item))).collect()
}
