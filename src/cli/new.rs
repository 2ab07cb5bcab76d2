//! `lockscope new`: starts a folder of lessons, or one more lesson, from a template.

use std::fs;
use std::path::Path;

use lockscope_lesson::{FileKind, id_of_stem, is_id};
use lockscope_site::files::about;

use super::output::Report;
use super::shell::quoted;

/// Start a folder of your own lessons, or one more lesson.
#[derive(clap::Args)]
#[command(after_help = "\
A new folder gets a course file, a first lesson and a workflow for GitHub Pages.
In a lesson's name, NN orders the lessons, and ID names this one.
The command never replaces a file.")]
pub struct Options {
    /// A FOLDER, FOLDER/NN-ID.md for one more lesson, or one of FOLDER/playground.toml, quiz.toml,
    /// terms.toml and course.toml.
    #[arg(default_value = "my-lessons")]
    path: String,
}

const COURSE: &str = include_str!("template/course.toml");
const LESSON: &str = include_str!("template/lesson.md");
const SCENARIO: &str = include_str!("template/playground.toml");
const QUIZ: &str = include_str!("template/quiz.toml");
const TERMS: &str = include_str!("template/terms.toml");
const WORKFLOW: &str = include_str!("template/pages.yml");
/// Where this release's files can be downloaded. Only the release workflow knows that.
const DOWNLOADS: Option<&str> = option_env!("LOCKSCOPE_DOWNLOADS");
/// The id in the template, and the name of a new folder's lesson.
const ID: &str = "slow-deposit";

/// Runs the command.
pub fn command(options: &Options) -> Result<Report, Report> {
    create(Path::new(&options.path)).map(Report::done).map_err(|why| Report::refused(vec![why]))
}

fn create(path: &Path) -> Result<String, String> {
    let parent =
        path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let (folder, files) = if path.extension().is_some_and(|end| end.eq_ignore_ascii_case("md")) {
        (parent, vec![(path.to_owned(), lesson_named(path)?)])
    } else if path.extension().is_some_and(|end| end.eq_ignore_ascii_case("toml")) {
        (parent, vec![(path.to_owned(), template_named(path)?.into())])
    } else {
        let lesson = (path.join(format!("01-{ID}.md")), LESSON.into());
        let mut files = vec![lesson, (path.join("course.toml"), COURSE.into())];
        // A repository may have these already. Git must not change line ends, because browsers check each file's hash.
        let for_github = [
            (".github/workflows/pages.yml", workflow(DOWNLOADS)),
            (".gitattributes", "site/** -text\n".into()),
        ];
        let for_github = for_github.map(|(name, text)| (path.join(name), text));
        files.extend(for_github.into_iter().filter(|(file, _)| !file.exists()));
        (path, files)
    };
    if let Some((file, _)) = files.iter().find(|(file, _)| file.exists()) {
        let another = folder.join("02-my-lesson.md");
        return Err(format!(
            "{} exists already. For one more lesson, name its file: lockscope new {}",
            file.display(),
            quoted(&another)
        ));
    }
    let mut out = String::new();
    for (file, text) in files {
        let parent = file.parent().unwrap_or(folder);
        fs::create_dir_all(parent).map_err(about(parent))?;
        fs::write(&file, text).map_err(about(&file))?;
        out += &format!("Wrote {}\n", file.display());
    }
    let folder = quoted(folder);
    Ok(out
        + &format!(
            "\nSee it, and change it in any text editor:  lockscope serve {folder}\n\
             Make a site of it:                         lockscope build {folder} --out site\n\
             Put it on GitHub Pages:                    lockscope help hosting\n\
             Read the guide:                            lockscope help own-lessons\n"
        ))
}

/// The workflow builds with this version of the program, if GitHub can download it.
fn workflow(downloads: Option<&str>) -> String {
    let version = env!("CARGO_PKG_VERSION");
    let zip = downloads.map(|folder| format!("{folder}/lockscope-{version}-linux-x86_64.zip"));
    WORKFLOW.replacen("PROGRAM: \"\"", &format!("PROGRAM: \"{}\"", zip.unwrap_or_default()), 1)
}

/// The template for a site's TOML file, such as `quiz.toml`, chosen by the file's name.
fn template_named(path: &Path) -> Result<&'static str, String> {
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    match FileKind::named(&name).filter(|kind| kind.file_name() == Some(&name)) {
        Some(FileKind::Playground) => Ok(SCENARIO),
        Some(FileKind::Quiz) => Ok(QUIZ),
        Some(FileKind::Terms) => Ok(TERMS),
        Some(FileKind::Course) => Ok(COURSE),
        _ => Err(format!(
            "There is no template for {name}. There are those for playground.toml, quiz.toml, \
             terms.toml and course.toml, and for a lesson such as 02-late-payment.md."
        )),
    }
}

/// The template with the id that this file's name asks for.
fn lesson_named(path: &Path) -> Result<String, String> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy().to_lowercase();
    let id = id_of_stem(&stem);
    if !is_id(id) {
        return Err(format!(
            "Found the name `{stem}`, expected one such as 02-late-payment.md. After the number come \
             a letter from a to z, and then only such letters, digits and `-`."
        ));
    }
    Ok(LESSON.replacen(ID, id, 1))
}

#[cfg(test)]
mod tests {
    use super::workflow;

    #[test]
    fn a_released_program_names_its_own_zip_in_the_workflow() {
        let zip = concat!("lockscope-", env!("CARGO_PKG_VERSION"), "-linux-x86_64.zip");
        let line = format!("PROGRAM: \"https://example.org/v/{zip}\"");
        assert!(workflow(Some("https://example.org/v")).contains(&line));
    }
}
