//! Prints a problem's task, and the report on an attempt.

use lockscope_adversary::Search;
use lockscope_editor::{Dialect, Group, notes};
use lockscope_problem::{Problem, Report, RoleMark, Verdict};

use crate::output::clean;

fn printed(lines: &[String]) -> String {
    lines.iter().map(|line| clean(line) + "\n").collect()
}

fn section(title: &str, lines: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let lines = Vec::from_iter(lines.into_iter().map(|line| format!("  {}", line.as_ref())));
    if lines.is_empty() { String::new() } else { format!("\n{title}\n{}", printed(&lines)) }
}

pub(super) fn task(problem: &Problem) -> String {
    let words = problem.words().into_iter().filter(|word| word.group != Group::Flow);
    let words = words.flat_map(|word| {
        // The editor puts the caret into a word's blank line.
        let filled = |line: &str| if line.trim().is_empty() { "  …" } else { line }.to_owned();
        Vec::from_iter(word.lines.lines().map(filled).chain([format!("    {}", word.help)]))
    });
    let mut out = printed(&[problem.title.clone(), String::new(), problem.story.clone()]);
    out += &section("Goal", &problem.goal);
    out += &section("World", &problem.world);
    out += &section("Faults", &problem.faults);
    out += &section(
        "Data sets",
        problem.data_sets.iter().zip(1..).map(|(set, n)| format!("{n}. {}", set.about)),
    );
    out += &section("Words, besides the blocks of `lockscope help programs`", words);
    for role in &problem.roles {
        out += &section(&format!("Starter of the {}", role.name), role.starter.lines());
    }
    out
}

pub(super) fn hints(problem: &Problem) -> String {
    if problem.hints.is_empty() {
        "This problem has no hints.\n".into()
    } else {
        printed(&problem.hints)
    }
}

pub(super) fn events(search: &Search) -> String {
    let run = search.attacks.first().and_then(|attack| search.run_of(attack));
    run.map(|run| format!("{}\n", lockscope_narrate::log_without_verdict(&run))).unwrap_or_default()
}

pub(super) fn report(problem: &Problem, programs: &[String], report: &Report) -> String {
    let mut lines = vec![report.headline.clone(), String::new()];
    let more = match &report.verdict {
        Verdict::Failed(failure) => {
            lines.extend([failure.run.data.clone(), failure.run.attack.clone()]);
            lines.extend(failure.clues.iter().chain([&failure.result]).cloned());
            section("Missed goal", [&problem.goal[failure.goal]])
                + &section("Executed lines", failure.evidence.text().lines().map(|row| &row[2..]))
                + &listings(problem, programs, &failure.run.marks)
        }
        Verdict::Passed(pass) => {
            lines[0].insert_str(0, "Solved. ");
            lines.extend([&pass.against_par].into_iter().chain(&pass.remark).cloned());
            lines.extend(pass.beyond.iter().map(|run| run.attack.clone()));
            lines.extend(problem.lesson.iter().map(|id| format!("The lesson `{id}` says more.")));
            section("Some of the runs", pass.samples.iter().map(|run| &run.attack))
        }
        Verdict::Partial(why) => {
            lines.push(why.clone());
            String::new()
        }
    };
    printed(&lines) + &more + &section("Bounds", &report.bounds)
}

/// The programs with their marks, and with the editor's notes on lines such as `else:`.
fn listings(problem: &Problem, programs: &[String], marks: &[RoleMark]) -> String {
    let listing = |(role, program): (usize, &String)| {
        let notes =
            notes(program, &[], Some(Dialect { words: &problem.words(), compiles: &|_| false }));
        let lines = program.lines().enumerate().map(|(line, code)| {
            let marks = marks.iter().filter(|one| (one.role, one.mark.line) == (role, line));
            let notes = notes.iter().filter(|note| note.line == line).map(|note| &note.message);
            let labels = marks.map(|one| &one.mark.label).chain(notes);
            labels.fold(format!("{:>3}  {code}", line + 1), |text, label| text + "   <- " + label)
        });
        section(&format!("The {}", problem.roles[role].name), lines)
    };
    programs.iter().enumerate().map(listing).collect()
}
