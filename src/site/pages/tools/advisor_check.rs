//! Checks the names, the paths and the runs in `advisor.toml`.

use lockscope_lesson::Lesson;

use super::advisor::Advisor;
use super::comparison::Comparison;
use super::lesson_run::{LessonRun, lesson_named};
use crate::names::{self, Entry, Names};

impl Advisor {
    /// Parses the file, and checks it against the lessons' runs.
    ///
    /// # Errors
    /// The mistakes, one to a line.
    pub fn parse(text: &str, lessons: &[Lesson]) -> Result<Advisor, String> {
        let advisor = lockscope_lesson::read_toml(text).map_err(|error| error.to_string())?;
        names::check(text, |top, names| {
            own_names(top, names);
            match &top.all("questions")[..] {
                [] => names.wrong(top, "expected at least one question"),
                questions => paths(questions, names, false),
            }
            for id in top.all("designs.lessons limits.lessons") {
                names.keep(id, lesson_named(lessons, id.text));
            }
            top.all("designs").into_iter().for_each(|one| design(one, names, lessons));
            top.get("comparison").inspect(|table| Comparison::check(*table, names, lessons));
        })?;
        Ok(advisor)
    }
}

/// The names that the file itself defines.
fn own_names(top: Entry<'_>, names: &mut Names<'_>) {
    let [questions, designs, limits] =
        ["questions.id", "designs.id", "limits.id"].map(|ids| top.all(ids));
    for ids in [&questions, &designs, &limits, &top.all("jobs.id")] {
        names.once(ids);
    }
    names.among(top.keys("jobs.hints"), "question", &questions);
    names.among(top.all("questions.answers.next"), "question", &questions);
    names.among(top.all("questions.answers.design"), "design", &designs);
    names.among(top.all("questions.answers.limit designs.near limits.near"), "limit", &limits);
    names.among(top.all("designs.row"), "row", &top.all("comparison.rows.id"));
    names.among(top.all("designs.sources limits.sources"), "source", &top.keys("sources"));
    for question in top.all("questions") {
        names.once(&question.all("answers.id"));
        names.among(question.all("assumed"), "answer", &question.all("answers.id"));
    }
    let mut texts = top.all(
        "questions.text questions.answers.todo designs.summary designs.code.says limits.advice",
    );
    texts.extend(
        top.all("designs")
            .into_iter()
            .flat_map(statement)
            .map(|line| line.get("text").unwrap_or(line)),
    );
    let mut words = top.keys("jobs.words questions.answers.words designs.code.when");
    for text in texts {
        let in_braces = text.text.split('{').skip(1).filter_map(|rest| rest.split_once('}'));
        words.extend(in_braces.map(|(word, _)| text.part(word)));
    }
    names.among(words, "word", &top.keys("words"));
}

/// The texts and claims of a design's statement.
fn statement(design: Entry<'_>) -> Vec<Entry<'_>> {
    let lines = design.keys("statement").into_iter();
    lines.flat_map(|key| design.all(&format!("statement.{}", key.text))).collect()
}

/// Every path from the first of these questions on must end, at exactly one design or limit.
fn paths(questions: &[Entry<'_>], names: &mut Names<'_>, is_decided: bool) {
    for answer in questions[0].all("answers") {
        let [next, design, limit] = ["next", "design", "limit"].map(|key| answer.get(key));
        let is_next =
            |question: &Entry<'_>| question.get("id").map(|id| id.text) == next.map(|id| id.text);
        let later = questions.iter().rposition(is_next).filter(|index| *index > 0);
        let has_design = is_decided || design.is_some();
        let why = match (limit, next, later) {
            (Some(_), ..) if has_design || next.is_some() => {
                "names a limit on a path with a design or a next question"
            }
            _ if is_decided && design.is_some() => "names a second design",
            (None, None, _) if !has_design => "ends without a design",
            (None, Some(_), None) => "leads to no later question",
            _ => {
                later.inspect(|later| paths(&questions[*later..], names, has_design));
                continue;
            }
        };
        names.wrong(answer, format!("this answer {why}"));
    }
}

fn design(design: Entry<'_>, names: &mut Names<'_>, lessons: &[Lesson]) {
    for code in design.all("code").into_iter().filter(|code| code.all("says text").is_empty()) {
        names.wrong(code, "this code needs `text` or `says`");
    }
    for manual in
        design.all("code.manual").into_iter().filter(|one| !one.text.starts_with("https://"))
    {
        names.wrong(manual, "a `manual` must start with https://");
    }
    let scenario = design.get("scenario").map(|id| names.keep(id, lesson_named(lessons, id.text)));
    for claim in statement(design) {
        match (scenario, claim.get("variant")) {
            (None, _) if claim.get("may").is_some() => {
                names.wrong(claim, "this claim links to a run, so its design needs a `scenario`");
            }
            (Some(Some(scenario)), Some(variant)) => {
                names.find(variant, "run", &scenario.variants, |variant| &variant.name);
            }
            _ => {}
        }
    }
    // The design's run must avoid the damage that the cheaper choice suffers.
    for (key, needs_damage) in [("shown.run", false), ("cheaper.run", true)] {
        let Some(name) = design.get(key) else { continue };
        let Some(LessonRun { run, .. }) = names.keep(name, LessonRun::of(lessons, name.text))
        else {
            continue;
        };
        let verdict = run.judgement.verdict;
        let is_damaged = verdict.lost_updates > 0
            || verdict.duplicate_work > Some(0)
            || verdict.final_broken > Some(0);
        if is_damaged != needs_damage {
            let why = "expected a lost update or duplicate work or a false `final` in `cheaper`, and none in `shown`";
            names.wrong(name, why);
        }
    }
}
