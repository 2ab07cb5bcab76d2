//! `lockscope list`: prints the names of the built-in lessons and problems.

use super::built_in;
use super::lesson_file::published;
use super::output::Report;
use super::shell::quoted;

/// List the built-in lessons, cases and problems.
#[derive(clap::Args)]
#[command(after_help = "A lesson's name can stand in place of a FILE. \
    The problems are for `lockscope attack`.")]
pub struct Options {
    /// List the variants of this lesson or file instead.
    #[arg(allow_hyphen_values = true)]
    name: Option<String>,
}

/// Runs the command.
pub fn command(options: &Options) -> Result<Report, Report> {
    let listed = options.name.as_deref().map_or_else(lessons, variants);
    listed.map(Report::done).map_err(Report::refused)
}

fn lessons() -> Result<String, Vec<String>> {
    let folder = built_in::lessons();
    let (mut lessons, mut cases) = (String::new(), String::new());
    for (id, file) in built_in::lesson_files(&folder) {
        let draft = folder.draft(&file).map_err(|why| vec![why])?;
        let lesson = draft.runnable().map_err(|_| vec![format!("{file} has errors")])?;
        let list = if lesson.report.is_some() { &mut cases } else { &mut lessons };
        *list += &row(&id, &lesson.title);
    }
    let problems = folder.problems().map_err(|why| vec![why])?;
    let problems: String = problems
        .iter()
        .zip(1..)
        .map(|(one, n)| row(&one.id, &format!("{n}. {}", one.title)))
        .collect();
    Ok(format!(
        "Lessons\n{lessons}\nReported cases\n{cases}\nRun one with `lockscope run NAME`.\n\n\
         Problems\n{problems}\nRead one with `lockscope attack NAME --show task`.\n"
    ))
}

fn variants(name: &str) -> Result<String, Vec<String>> {
    let lesson = published(name)?;
    let rows: String = lesson.variants.iter().map(|v| row(&v.name, &v.title)).collect();
    let name = quoted(name);
    Ok(format!("Variants\n{rows}\nRun one with `lockscope run {name} --variant VARIANT`.\n"))
}

fn row(name: &str, title: &str) -> String {
    super::output::clean(&format!("  {name:<34}{title}")) + "\n"
}
