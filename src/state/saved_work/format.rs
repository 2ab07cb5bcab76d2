//! The JSON format of saved work. Browser storage holds one document per lesson. An exported file
//! holds all lessons.
//!
//! Version 1 lists each run's edits inline, and version 2 refers to a shared list by number.
//! Version 3 adds the keys of later editions and of files ([`SavedKey`]). The parser accepts all
//! three. It has no size limit, so it can read every written document.
//!
//! An edit list is stored as another list plus one edit, so branches and undo steps stay small.
//! Each edition has its own key: `ID` for the first, `ID.2` for the second, and `ID.file` for a user's
//! own file. A document without such a suffix keeps version 2, which older pages read.

use std::rc::Rc;

use lockscope_core::run::{Branch, Branches, RunKey, tidy};
use lockscope_core::sim::{Micros, Table};
use serde_json::Value;

use super::document as saved;
use super::document::{Document, Edits, Id, Lessons, Small, Unchecked, WHOLE, Whole, Work, wrong};
use super::key::SavedKey;
use super::lesson_work::{SavedAnswer, SavedWork, Solved, Undo};
use crate::current_run::Snapshot;
use crate::stage::Playhead;
use crate::story::answer::CommittedAnswer;

/// The newest version.
const VERSION: u64 = 3;
/// The version of a document with first editions only. Older pages can still read it.
const VERSION_WITHOUT_EDITIONS: u64 = 2;

/// Serialises saved work by its [`SavedKey`].
pub fn write<'k>(lessons: impl Iterator<Item = (&'k str, &'k SavedWork)>) -> String {
    document(lessons).line()
}

/// The document that holds this work.
pub(crate) fn document<'k>(lessons: impl Iterator<Item = (&'k str, &'k SavedWork)>) -> Document {
    let lessons: Vec<_> = lessons.collect();
    let is_id = |key: &str| SavedKey::parse(key).is_some_and(|parsed| parsed.lesson == key);
    let version =
        if lessons.iter().all(|l| is_id(l.0)) { VERSION_WITHOUT_EDITIONS } else { VERSION };
    let lessons = lessons.into_iter().map(|(key, kept)| (key.into(), written(kept))).collect();
    Document { version, lessons: Lessons(lessons), stored: None }
}

/// A lesson's edit lists, with shared prefixes. Each list is an earlier list plus one edit. An undo
/// step therefore takes the same space in long and short runs.
#[derive(Default)]
struct Lists<'k> {
    /// The edit texts by number, followed by the reverse index.
    edits: Vec<Unchecked<String>>,
    edit: Table<&'k str, u64>,
    /// The parent list and last edit of each list, followed by the reverse index. Lists count from
    /// 1.
    lists: Vec<Unchecked<u64>>,
    list: Table<(u64, u64), u64>,
    /// The previous run's edits, each with the number of the list it ends. Most runs share a prefix
    /// with the previous run.
    last: Vec<(&'k str, u64)>,
}

impl<'k> Lists<'k> {
    fn number(&mut self, edits: &'k [String]) -> u64 {
        let same = self.last.iter().zip(edits).take_while(|(last, text)| last.0 == **text).count();
        self.last.truncate(same);
        for text in edits.iter().skip(same) {
            let next = self.edit.len() as u64;
            let edit = *self.edit.entry(text).or_insert_with(|| {
                self.edits.push(Unchecked::of(text.clone()));
                next
            });
            let (before, next) = (self.list_of_last(), self.list.len() as u64 + 1);
            let list = *self.list.entry((before, edit)).or_insert_with(|| {
                self.lists.extend([before, edit].map(Unchecked::of));
                next
            });
            self.last.push((text, list));
        }
        self.list_of_last()
    }

    fn list_of_last(&self) -> u64 {
        self.last.last().map_or(0, |last| last.1)
    }

    fn branch(&mut self, branch: &'k Branch) -> saved::Branch {
        let (made, changed) = (Whole(branch.made), Whole(branch.changed));
        if branch.gone {
            return saved::Branch {
                gone: Some(Id(branch.id)),
                made,
                changed,
                ..Default::default()
            };
        }
        saved::Branch {
            gone: None,
            name: branch.name.clone(),
            run: Some(Unchecked::of(branch.run_key.variant.clone())),
            seed: branch.run_key.seed.map(Unchecked::of),
            edits: Some(self.number(&branch.run_key.edits).into()),
            event: branch.event.map(Small),
            at_us: Some(Whole(branch.at.0)),
            told: branch.told,
            made,
            changed,
        }
    }

    fn snapshot(&mut self, Snapshot { level, run_key, head }: &'k Snapshot) -> saved::Snapshot {
        saved::Snapshot {
            level: *level,
            run: run_key.variant.clone(),
            seed: run_key.seed,
            edits: self.number(&run_key.edits).into(),
            event: head.event.map(Small),
            at_us: Whole(head.at.0),
        }
    }

    fn undo(&mut self, undo: &'k Undo) -> saved::Undo {
        saved::Undo {
            tab: Whole(undo.tab),
            now: Id(undo.now),
            past: undo.past.iter().map(|step| self.snapshot(step)).collect(),
            future: undo.future.iter().map(|step| self.snapshot(step)).collect(),
            changed: Whole(undo.changed),
        }
    }
}

fn written(kept: &SavedWork) -> Work {
    let mut lists = Lists::default();
    let gone = kept.branches.all().iter().filter(|b| b.gone);
    let branches = kept.branches.list().into_iter().chain(gone).map(|b| lists.branch(b)).collect();
    let undo = kept.undo.iter().map(|u| lists.undo(u)).collect();
    let solved =
        |s: &Solved| saved::Solved { level: s.level, yes: s.yes, changed: Whole(s.changed) };
    Work {
        edits: lists.edits,
        lists: lists.lists,
        branches,
        answers: kept.answers.iter().map(written_answer).collect(),
        solved: kept.solved.iter().map(solved).collect(),
        undo,
    }
}

fn written_answer(answer: &SavedAnswer) -> saved::Answer {
    let said = answer.said.as_ref();
    saved::Answer {
        id: answer.id.clone(),
        answer: said.map(|said| Small(said.answer as u32)),
        sure: said.map(|said| Unchecked::of(Small(said.sure))),
        why: said.map(|said| Unchecked::of(said.why.clone())),
        looked: answer.looked,
        changed: Whole(answer.changed),
    }
}

// ---- Reading --------------------------------------------------------------------------------------

/// Parses saved work by its [`SavedKey`].
///
/// # Errors
/// Names the location where the text matches no supported version, and the value expected there.
pub fn read(text: &str) -> Result<Vec<(String, SavedWork)>, String> {
    check_outline(text)?;
    let Document { version, lessons, .. } = Document::parse(text)?;
    let mut all = Vec::new();
    for (id, work) in lessons.0 {
        let mut kept = kept(&work, &format!("lessons.{id}"))?;
        if version == 1 {
            // Version 1 evicted the oldest of 60 branches by marking it deleted. Drop those marks
            // to keep such branches.
            kept.branches = Branches::default().with_file(&kept.branches);
        }
        all.push((id, kept));
    }
    Ok(all)
}

/// Checks syntax, version and keys. A newer version or a foreign file may have any shape, and an
/// error about one of its details would hide the cause.
fn check_outline(text: &str) -> Result<(), String> {
    let json: Value = serde_json::from_str(text).map_err(|error| {
        // Learners read this about a file that was cut off, and `serde_json` says "EOF".
        let (line, column) = (error.line(), error.column());
        let cut_off = format!("it ends too early at line {line} column {column}");
        format!(
            "it is not valid JSON, {}",
            if error.is_eof() { cut_off } else { error.to_string() }
        )
    })?;
    match json["lockscope"].as_u64() {
        Some(1..=VERSION) => {}
        Some(other) => {
            return Err(format!(
                "`lockscope`: it has version {other}, but this page reads {VERSION}"
            ));
        }
        None => return Err(wrong("lockscope", "a version, such as 1")),
    }
    let Some(lessons) = json["lessons"].as_object() else {
        return Err(wrong("lessons", "lessons by their ids"));
    };
    for (id, work) in lessons {
        if SavedKey::parse(id).is_none() {
            let id: String = id.chars().filter(|c| !c.is_control()).take(60).collect();
            return Err(format!("`lessons`: “{id}” is not a lesson id"));
        }
        if !work.is_object() {
            return Err(wrong(&format!("lessons.{id}"), "a lesson’s saved work"));
        }
    }
    Ok(())
}

/// Reads each entry of the list `name`, and gives it its path for error messages.
fn each<S, T>(
    list: &[S],
    path: &str,
    name: &str,
    read: impl Fn(&S, &str) -> Result<T, String>,
) -> Result<Vec<T>, String> {
    list.iter().zip(1..).map(|(entry, n)| read(entry, &format!("{path}.{name}.{n}"))).collect()
}

/// A field that only some kinds of entry need.
fn needed<'f, T>(field: Option<&'f T>, path: &str, name: &str) -> Result<&'f T, String> {
    field.ok_or_else(|| wrong(path, &format!("a field `{name}`")))
}

fn kept(work: &Work, path: &str) -> Result<SavedWork, String> {
    let mut kept = SavedWork::default();
    for branch in each(&work.branches, path, "branches", |b, path| branch(b, work, path))? {
        kept.branches.insert(branch);
    }
    kept.answers = each(&work.answers, path, "answers", answer)?;
    let solved = |s: &saved::Solved| Solved { level: s.level, yes: s.yes, changed: s.changed.0 };
    kept.solved = work.solved.iter().map(solved).collect();
    kept.undo = each(&work.undo, path, "undo", |u, path| undo(u, work, path))?;
    Ok(kept)
}

fn branch(saved: &saved::Branch, work: &Work, path: &str) -> Result<Branch, String> {
    let run_key = match saved.gone {
        Some(_) => RunKey::default(),
        None => RunKey {
            variant: needed(saved.run.as_ref(), path, "run")?.check(path, "run")?.clone(),
            seed: saved.seed.as_ref().map(|seed| seed.check(path, "seed")).transpose()?.copied(),
            edits: Rc::new(edits(needed(saved.edits.as_ref(), path, "edits")?, work, path)?),
        },
    };
    Ok(Branch {
        changed: saved.changed.0,
        gone: saved.gone.is_some(),
        id: saved.gone.map_or_else(|| run_key.id(), |id| id.0),
        made: saved.made.0,
        name: saved.name.as_deref().and_then(tidy),
        run_key,
        event: saved.event.map(|event| event.0),
        at: Micros(saved.at_us.unwrap_or_default().0),
        told: saved.told,
    })
}

/// The edits of the run at `path`.
fn edits(saved: &Edits, work: &Work, path: &str) -> Result<Vec<String>, String> {
    if let Some(texts) = saved.as_array() {
        let text = |text: &Value, path: &str| {
            text.as_str().map(String::from).ok_or_else(|| wrong(path, "a text"))
        };
        return each(texts, path, "edits", text);
    }
    let list = saved.as_u64().ok_or(WHOLE).and_then(Whole::try_from);
    let edits = list.and_then(|list| shared_edits(list, work));
    edits.map_err(|expected| wrong(&format!("{path}.edits"), expected))
}

/// Follows a list back to the empty one. An error is what was expected.
fn shared_edits(Whole(mut list): Whole, work: &Work) -> Result<Vec<String>, &'static str> {
    let mut edits = Vec::new();
    while list > 0 {
        let number = |index: u64| work.lists.get(usize::try_from(index).ok()?)?.get().copied();
        let step = number(2 * list - 2).zip(number(2 * list - 1));
        let (before, edit) = step.ok_or("the number of a list of edits")?;
        match usize::try_from(edit).ok().and_then(|edit| work.edits.get(edit)?.get()) {
            Some(text) if before < list => edits.push(text.clone()),
            _ => return Err("a valid list of edits"),
        }
        list = before;
    }
    edits.reverse();
    Ok(edits)
}

fn answer(saved: &saved::Answer, path: &str) -> Result<SavedAnswer, String> {
    let said = |Small(answer)| {
        let sure = needed(saved.sure.as_ref(), path, "sure")?.check(path, "sure")?.0;
        let why = saved.why.as_ref().map(|why| why.check(path, "why")).transpose()?;
        let why = why.cloned().unwrap_or_default();
        Ok::<_, String>(CommittedAnswer { answer: answer as usize, sure, why })
    };
    Ok(SavedAnswer {
        id: saved.id.clone(),
        said: saved.answer.map(said).transpose()?,
        looked: saved.looked,
        changed: saved.changed.0,
    })
}

fn undo(saved: &saved::Undo, work: &Work, path: &str) -> Result<Undo, String> {
    let snapshot = |step: &saved::Snapshot, path: &str| {
        let edits = Rc::new(edits(&step.edits, work, path)?);
        Ok(Snapshot {
            level: step.level,
            run_key: RunKey { variant: step.run.clone(), seed: step.seed, edits },
            head: Playhead { event: step.event.map(|event| event.0), at: Micros(step.at_us.0) },
        })
    };
    Ok(Undo {
        tab: saved.tab.0,
        now: saved.now.0,
        past: each(&saved.past, path, "past", snapshot)?,
        future: each(&saved.future, path, "future", snapshot)?,
        changed: saved.changed.0,
    })
}
