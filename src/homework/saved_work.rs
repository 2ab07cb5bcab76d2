//! Finds a student's answers in a file from *My work*.
//!
//! That file is a copy of the browser's storage. `web/browser/versioned_draft.rs` explains its keys.

use lockscope_core::sim::Table;
use lockscope_lesson::input;
use lockscope_state::problem::{ProblemLink, page_id};
use lockscope_state::saved_work::versions::Versions;
use lockscope_state::saved_work::work_file::DRAFT;

use crate::assignment::{Item, LONGEST_NAME, one_line};
use crate::strings;
use crate::submission::{Answer, Submission};
use crate::task::Task;

/// What the file says about its student, with all of its drafts.
pub(crate) fn submission(bytes: &[u8]) -> Result<Submission, String> {
    let text = input::text(bytes).map_err(|_| strings::DAMAGED)?;
    let json: serde_json::Value = serde_json::from_str(&text).map_err(|_| strings::DAMAGED)?;
    let stored = json["stored"].as_object().into_iter().flatten();
    let drafts: Table<String, String> = stored
        .filter_map(|(key, text)| Some((key.strip_prefix(DRAFT)?.into(), text.as_str()?.into())))
        .collect();
    if drafts.is_empty() {
        return Err(strings::WORK_WITHOUT_ANSWERS.into());
    }
    let below = |prefix: &'static str| {
        drafts.iter().filter(move |(key, _)| key.starts_with(prefix)).map(|(_, text)| text)
    };
    let downloads =
        below("homework.downloaded.").flat_map(|text| Submission::read(text.as_bytes()));
    let last = downloads.max_by_key(|one| one.saved_ms).unwrap_or_default();
    let versions = below("versions.").filter_map(|list| Versions::read(list));
    let times = versions.filter_map(|all| all.all().iter().map(|one| one.saved_ms).max());
    let times = times.chain(below("changed.").filter_map(|time| time.parse().ok()));
    let note = |name: &str| drafts.get(&format!("homework.{name}")).cloned();
    Ok(Submission {
        assignment: note("opened").unwrap_or(last.assignment),
        name: one_line(&note("name").unwrap_or(last.name), LONGEST_NAME),
        student_id: one_line(&note("id").unwrap_or(last.student_id), LONGEST_NAME),
        profiles: note("profiles").unwrap_or_default(),
        saved_ms: times.fold(last.saved_ms, u64::max),
        answers: last.answers,
        drafts,
    })
}

impl Submission {
    /// The answer to a task. Among drafts, it is the one that a download would have had: the last
    /// pass, or else the last attempt.
    pub fn answer_to(&self, item: &Item, task: &Task) -> Option<Answer> {
        let best = |name: &str| {
            let versions = Versions::read(self.drafts.get(&format!("versions.{name}"))?)?;
            Some(versions.candidates().first()?.texts.clone())
        };
        let kept = match task {
            Task::Problem(problem) => best(&page_id(&problem.id)).or_else(|| {
                let (link, starters) = (ProblemLink::default(), problem.starters());
                let typed = |role| self.drafts.get(&link.draft_key(problem, role));
                let texts = (0..starters.len()).map(|role| typed(role).unwrap_or(&starters[role]));
                Some(Vec::from_iter(texts.cloned())).filter(|texts| *texts != starters)
            }),
            Task::Exercise(..) => {
                let name = format!("homework.{item}");
                let text = best(&name).map(|texts| texts.concat());
                let text = text.or_else(|| self.drafts.get(&name).cloned());
                text.map(|text| text.lines().map(String::from).collect())
            }
        };
        kept.or_else(|| self.answers.get(&item.to_string()).cloned())
    }
}
