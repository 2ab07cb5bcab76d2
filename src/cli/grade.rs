//! `lockscope grade`: runs the answers in a class's files again, and prints the grades.

mod files;
mod tasks;
mod text;

use std::ops::ControlFlow;
use std::path::Path;

use lockscope_adversary::search_on_all_cores;
use lockscope_homework::{Assignment, Gradebook, PAGE, export, strings};
use lockscope_lesson::input;

use super::args::Args;
use super::output::Report;
use super::progress::Progress;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope grade ASSIGNMENT FOLDER [--format FORMAT] [--lessons DIR]

Runs the answers in your students' files again, and prints the grades.
ASSIGNMENT is the link from the teachers' page, in quotes, or a text file with that link.
FOLDER has the files, also in subfolders and zip archives. It may be one file or archive.

  --format FORMAT   text; csv; or gradescope, the results.json of one student. [text]
  --lessons DIR     Your own lessons and problems, if the assignment has some.

Exit code: 0 each file has its grade or its cause; 1 a search failed, or gradescope got the files
of several students; 2 a wrong assignment, or bad usage.
`lockscope help homework` says more.
";

const ONE_STUDENT: &str =
    "A results.json is about one student. Name one file, or use `--format csv`.";

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    grade(arguments).unwrap_or_else(|refusal| refusal)
}

fn grade(arguments: &[&str]) -> Result<Report, Report> {
    let args = Args::parse(arguments, &["--format", "--lessons"]).map_err(Report::usage)?;
    let format = args.one("--format").map_err(Report::usage)?.unwrap_or("text");
    if !["text", "csv", "gradescope"].contains(&format) {
        return Err(Report::usage(format!(
            "There is no format `{format}`; use text, csv or gradescope."
        )));
    }
    let [link, folder] = args.plain[..] else {
        return Err(Report::usage(
            "`lockscope grade` takes an ASSIGNMENT and a FOLDER. Put quotes around a link.",
        ));
    };
    let refused = |why: String| Report::refused(why.lines().map(String::from).collect());
    let (assignment, site) = assignment(link).map_err(refused)?;
    let own = args.one("--lessons").map_err(Report::usage)?;
    let tasks = tasks::load(&assignment, own).map_err(refused)?;
    let mut book = Gradebook::new(assignment, tasks);
    book.is_one_upload = format == "gradescope";
    book.set_files(&files::collect(Path::new(folder)).map_err(refused)?);
    let mut errors = Vec::new();
    if format == "gradescope" && book.rows.iter().filter(|row| row.counts).count() > 1 {
        errors.push(ONE_STUDENT.into());
    } else {
        run_answers(&mut book, &mut errors);
    }
    let out = match format {
        "csv" => export::csv(&book),
        "gradescope" => export::gradescope(&book, &book.rows, &site),
        _ => text::report(&book, &site),
    };
    Ok(Report { out, code: u8::from(!errors.is_empty()), errors })
}

/// The assignment, and the address of its site.
fn assignment(argument: &str) -> Result<(Assignment, String), String> {
    let link = if argument.contains("homework=") || argument.contains("://") {
        argument.into()
    } else {
        let text =
            input::bytes(argument).and_then(|bytes| input::text(&bytes).map_err(|e| e.message));
        text.map_err(|why| format!("{argument}: {why}"))?
    };
    let page = link.trim().split(['#', '?']).next().unwrap_or_default();
    let site = page.rsplit_once(&format!("lessons/{PAGE}")).map_or("", |(site, _)| site);
    Ok((Assignment::read(&link)?, site.into()))
}

/// Ctrl+C ends the program here, because a stopped search must not become a grade.
fn run_answers(book: &mut Gradebook, errors: &mut Vec<String>) {
    let mut progress = Progress::new();
    while !book.is_done() {
        progress.say(|| strings::graded(book.progress()));
        if let Some(job) = book.step() {
            let search = search_on_all_cores(&job.brief, |_| ControlFlow::Continue(()));
            book.finish(job, search.as_ref().ok());
            errors.extend(search.err());
        }
    }
}
