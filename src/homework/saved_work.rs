//! Finds a student's answers in a file from *My work*.
//!
//! That file is a copy of the browser's storage. `web/browser/versioned_draft.rs` explains its keys.

use lockscope_core::sim::Table;
use lockscope_state::problem::{ProblemLink, page_id};
use lockscope_state::saved_work::versions::Versions;
use lockscope_state::saved_work::work_file::DRAFT;

use crate::assignment::{Item, LONGEST_NAME, one_line};
use crate::strings;
use crate::submission::{Answer, Submission, json_text};
use crate::task::Task;

/// One browser keeps no more. Each may cost a search, so an edited file gets no more either.
const MOST_CANDIDATES: usize = 16;

/// What the file says about its student, with all of its drafts.
pub(crate) fn submission(bytes: &[u8]) -> Result<Submission, String> {
    let text = json_text(bytes)?;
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
    // A code page garbles a name, but not the copy in the last download, which is ASCII.
    let name = note("name").filter(|name| !name.contains('\u{fffd}') || last.name.is_empty());
    Ok(Submission {
        assignment: note("opened").unwrap_or(last.assignment),
        name: one_line(&name.unwrap_or(last.name), LONGEST_NAME),
        student_id: one_line(&note("id").unwrap_or(last.student_id), LONGEST_NAME),
        profiles: note("profiles").unwrap_or_default(),
        saved_ms: times.fold(last.saved_ms, u64::max),
        answers: last.answers,
        drafts,
    })
}

impl Submission {
    /// The answer to a task, before any has been graded.
    pub fn answer_to(&self, item: &Item, task: &Task) -> Option<Answer> {
        self.best_answer(item, task, |_| false)
    }

    /// Among drafts, it is the one that a download would have had: the last pass that is not known
    /// to fail today, or else the last attempt.
    pub(crate) fn best_answer(
        &self,
        item: &Item,
        task: &Task,
        has_failed: impl Fn(&Answer) -> bool,
    ) -> Option<Answer> {
        let (name, draft) = match task {
            Task::Problem(problem) => {
                let (link, starters) = (ProblemLink::default(), problem.starters());
                let typed = |role| self.drafts.get(&link.draft_key(problem, role));
                let texts = (0..starters.len()).map(|role| typed(role).unwrap_or(&starters[role]));
                let texts = Vec::from_iter(texts.cloned());
                (page_id(&problem.id), (texts != starters).then_some(texts))
            }
            Task::Exercise(..) => {
                let name = format!("homework.{item}");
                let draft = self.drafts.get(&name).map(|text| vec![text.clone()]);
                (name, draft)
            }
        };
        let answer = |texts: &Vec<String>| match task {
            Task::Problem(_) => texts.clone(),
            Task::Exercise(..) => texts.concat().lines().map(String::from).collect(),
        };
        let versions = self.drafts.get(&format!("versions.{name}"));
        let versions = versions.and_then(|list| Versions::read(list)).unwrap_or_default();
        let passes = versions.candidates().into_iter().take(MOST_CANDIDATES);
        let mut passes = passes.map(|one| answer(&one.texts));
        let holds = passes.clone().find(|one| !has_failed(one));
        let kept = holds.or_else(|| draft.as_ref().map(answer)).or_else(|| passes.next());
        kept.or_else(|| self.answers.get(&item.to_string()).cloned())
    }
}
