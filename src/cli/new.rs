//! `lockscope new`: starts a folder of lessons, or one more lesson, from a template.

use std::fs;
use std::path::Path;

use lockscope_lesson::id_of_stem;
use lockscope_site::files::about;

use super::output::Report;
use super::shell::quoted;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope new [FOLDER]
lockscope new FOLDER/NN-ID.md

Starts a folder with a course file and a first lesson. [my-lessons]
With a name that ends in .md, writes one more lesson. NN orders the lessons, and ID names this one.
The command never replaces a file.
";

const COURSE: &str = include_str!("template/course.toml");
const LESSON: &str = include_str!("template/lesson.md");
/// The id in the template, and the name of a new folder's lesson.
const ID: &str = "slow-deposit";

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    let path = match arguments {
        [] => "my-lessons",
        [path] if !path.starts_with('-') => path,
        _ => return Report::usage("`lockscope new` takes one FOLDER, or one file name with .md."),
    };
    create(Path::new(path)).map_or_else(|why| Report::refused(vec![why]), Report::done)
}

fn create(path: &Path) -> Result<String, String> {
    let (folder, files) = if path.extension().is_some_and(|end| end.eq_ignore_ascii_case("md")) {
        let folder = path.parent().filter(|parent| !parent.as_os_str().is_empty());
        (folder.unwrap_or(Path::new(".")), vec![(path.to_owned(), lesson_named(path)?)])
    } else {
        let lesson = (path.join(format!("01-{ID}.md")), LESSON.into());
        (path, vec![lesson, (path.join("course.toml"), COURSE.into())])
    };
    if let Some((file, _)) = files.iter().find(|(file, _)| file.exists()) {
        let another = folder.join("02-my-lesson.md");
        return Err(format!(
            "{} exists already. For one more lesson, name its file: lockscope new {}",
            file.display(),
            quoted(&another)
        ));
    }
    fs::create_dir_all(folder).map_err(about(folder))?;
    let mut out = String::new();
    for (file, text) in files {
        fs::write(&file, text).map_err(about(&file))?;
        out += &format!("Wrote {}\n", file.display());
    }
    let folder = quoted(folder);
    Ok(out
        + &format!(
            "\nSee it, and change it in any text editor:  lockscope serve {folder}\n\
             Make a site of it:                         lockscope build {folder} --out site\n\
             Read the guide:                            lockscope help own-lessons\n"
        ))
}

/// The template with the id that this file's name asks for.
fn lesson_named(path: &Path) -> Result<String, String> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy().to_lowercase();
    let id = id_of_stem(&stem);
    if id.is_empty() || !id.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-')) {
        return Err(format!(
            "Found the name `{stem}`, expected letters from a to z, digits and `-`, such as 02-late-payment.md."
        ));
    }
    Ok(LESSON.replacen(ID, id, 1))
}
