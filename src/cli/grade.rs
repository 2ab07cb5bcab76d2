//! `lockscope grade`: runs the answers in a class's files again, and prints the grades.

mod files;
mod tasks;
mod text;

use std::ops::ControlFlow;
use std::path::Path;

use lockscope_adversary::search_on_all_cores;
use lockscope_homework::{Assignment, Gradebook, PAGE, export, strings};
use lockscope_lesson::{FileKind, input};

use super::output::Report;
use super::progress::Progress;

/// Run the answers in your students' files again, and print the grades.
#[derive(clap::Args)]
#[command(after_help = "\
Exit code: 0 each file has its grade or its cause; 1 a search failed, or gradescope got the files
of several students; 2 a wrong assignment, or bad usage.
`lockscope help grading` says more.")]
pub struct Options {
    /// The link from the teachers' page, in quotes, or a text file with that link.
    assignment: String,
    /// Has the files, also in subfolders and zip archives. It may be one file or archive.
    folder: String,
    /// gradescope is the results.json of one student.
    #[arg(long, default_value = "text")]
    format: Format,
    /// Your own lessons and problems, if the assignment has some.
    #[arg(long, value_name = "DIR")]
    lessons: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    Text,
    Csv,
    Gradescope,
}

const ONE_STUDENT: &str =
    "A results.json is about one student. Name one file, or use `--format csv`.";

/// Runs the command.
pub fn command(options: &Options) -> Result<Report, Report> {
    let refused = |why: String| Report::refused(why.lines().map(String::from).collect());
    let (assignment, site) = assignment(&options.assignment).map_err(refused)?;
    let tasks = tasks::load(&assignment, options.lessons.as_deref()).map_err(refused)?;
    let mut book = Gradebook::new(assignment, tasks);
    book.is_one_upload = options.format == Format::Gradescope;
    book.set_files(&files::collect(Path::new(&options.folder)).map_err(refused)?);
    let mut errors = Vec::new();
    if book.is_one_upload && book.rows.iter().filter(|row| row.counts).count() > 1 {
        errors.push(ONE_STUDENT.into());
    } else {
        run_answers(&mut book, &mut errors);
    }
    let out = match options.format {
        Format::Csv => export::csv(&book),
        Format::Gradescope => export::gradescope(&book, &book.rows, &site),
        Format::Text => text::report(&book, &site),
    };
    Ok(Report { out, code: u8::from(!errors.is_empty()), errors })
}

/// The assignment, and the address of its site.
fn assignment(argument: &str) -> Result<(Assignment, String), String> {
    let link = if argument.contains("homework=") || argument.contains("://") {
        argument.into()
    } else {
        let text = input::bytes(argument).and_then(|bytes| {
            let text = input::text(&bytes).map_err(|e| e.message);
            // Accept any kind of file that contains the link, such as a student's submission.
            let has_link = text.as_ref().is_ok_and(|text| Assignment::read(text).is_ok());
            let refusal = FileKind::of(argument, &bytes).refusal(&[], "the assignment's link");
            refusal.filter(|_| !has_link).map_or(text, Err)
        });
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
