//! Draws the picture that a chat or a course page shows for a link to a lesson.

use lockscope::lesson::Lesson;
use lockscope::site::files::{Files, read_folder, write_folder};
use lockscope::ui::state::first_slide::preview_svg;

use crate::prerequisites;
use crate::workspace::{program, root, run};

/// Adds the pictures, if Node.js is there to draw them. Link previews take no SVG.
pub fn add(lessons: &[Lesson], files: &mut Files) -> Result<(), String> {
    if let Err(reason) = prerequisites::build_packages() {
        println!("Link previews get no pictures: {reason}");
        return Ok(());
    }
    let drawing =
        |lesson: &Lesson| Some((format!("{}.svg", lesson.id), preview_svg(lesson)?.into()));
    let folder = root().join("target/previews");
    write_folder(&folder, &lessons.iter().filter_map(drawing).collect())?;
    run(program("node").arg("xtask/previews.mjs").arg(&folder))?;
    read_folder(&folder, "previews/", files)
}
