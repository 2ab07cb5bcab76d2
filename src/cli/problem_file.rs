//! Loads a problem for a command.

use std::path::Path;

use lockscope_core::sim::meant;
use lockscope_lesson::{id_of_stem, input};
use lockscope_problem::{Problem, ProblemFile};

use super::built_in;
use super::lesson_file::located;

/// Loads a file. If no file has this name, it may be the id or the number of a built-in problem.
pub fn problem(name: &str) -> Result<Problem, Vec<String>> {
    if name == "-" || name.contains(['/', '\\', '.']) || Path::new(name).is_file() {
        return Ok(read(name)?.problem);
    }
    let folder = built_in::lessons();
    let files = folder.problem_files().map_err(|why| vec![why])?;
    let stems =
        files.iter().filter_map(|file| Some((Path::new(file).file_stem()?.to_str()?, file)));
    let number = format!("{name:0>2}-");
    match stems
        .clone()
        .find(|(stem, _)| id_of_stem(stem) == id_of_stem(name) || stem.starts_with(&number))
    {
        Some((_, file)) => Ok(folder.problem(file).map_err(|why| vec![why])?.problem),
        None => {
            let meant = meant(name, stems.map(|(stem, _)| id_of_stem(stem)));
            Err(vec![format!(
                "{name}: there is no such file, and `lockscope list` has no such problem{meant}"
            )])
        }
    }
}

pub fn read(file: &str) -> Result<ProblemFile, Vec<String>> {
    let bytes = input::bytes(file).map_err(|why| vec![format!("{file}: {why}")])?;
    ProblemFile::read(file, &bytes).map_err(|errors| located(file, &errors))
}
