//! The JSON format of saved work. Browser storage holds one document per lesson. An exported file
//! holds all lessons.
//!
//! Version 1 lists each run's edits inline, and version 2 refers to a shared list by number.
//! Version 3 adds the keys of later editions and of files ([`SavedKey`]). The parser accepts all
//! three. It has no size limit, so it can read every written document.

use std::rc::Rc;

use lockscope_core::run::{Branch, Branches, RunKey, tidy};
use lockscope_core::sim::{Micros, Table};
use lockscope_lesson::Level;
use lockscope_narrate::Json;

use super::answer::{CommittedAnswer, ResourceOutcome};
use super::playhead::Playhead;
use super::saved_key::SavedKey;
use super::saved_work::{SavedAnswer, SavedWork, Snapshot, Solved, Undo};

/// The newest version.
const VERSION: u64 = 3;
/// The version of a document with first editions only. Older pages can still read it.
const VERSION_WITHOUT_EDITIONS: u64 = 2;

/// Serialises saved work by its [`SavedKey`].
pub fn write<'k>(lessons: impl Iterator<Item = (&'k str, &'k SavedWork)>) -> Json {
    let lessons: Vec<_> = lessons.collect();
    let is_id = |key: &str| SavedKey::parse(key).is_some_and(|parsed| parsed.lesson == key);
    let version =
        if lessons.iter().all(|l| is_id(l.0)) { VERSION_WITHOUT_EDITIONS } else { VERSION };
    let lessons = lessons.into_iter().map(|(key, kept)| (key.into(), written(kept))).collect();
    Json::object([("lockscope", Some(version.into())), ("lessons", Some(Json::Object(lessons)))])
}

/// A lesson's edit lists, with shared prefixes. Each list is an earlier list plus one edit. An undo
/// step therefore takes the same space in long and short runs.
#[derive(Default)]
struct Lists<'k> {
    /// The edit texts by number, followed by the reverse index.
    edits: Vec<Json>,
    edit: Table<&'k str, u64>,
    /// The parent list and last edit of each list, followed by the reverse index. Lists count from
    /// 1.
    lists: Vec<Json>,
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
                self.edits.push(text.as_str().into());
                next
            });
            let (before, next) = (self.list_of_last(), self.list.len() as u64 + 1);
            let list = *self.list.entry((before, edit)).or_insert_with(|| {
                self.lists.extend([before.into(), edit.into()]);
                next
            });
            self.last.push((text, list));
        }
        self.list_of_last()
    }

    fn list_of_last(&self) -> u64 {
        self.last.last().map_or(0, |last| last.1)
    }

    /// The JSON fields for a course and a playhead.
    fn run_key(
        &mut self,
        run_key: &'k RunKey,
        head: Playhead,
    ) -> [(&'static str, Option<Json>); 5] {
        [
            ("run", Some(run_key.variant.clone().into())),
            ("seed", run_key.seed.map(Json::from)),
            ("edits", Some(self.number(&run_key.edits).into())),
            ("event", head.event.map(|e| u64::from(e).into())),
            ("at_us", Some(head.at.0.into())),
        ]
    }

    fn branch(&mut self, branch: &'k Branch) -> Json {
        let stamps = [("made", Some(branch.made.into())), ("changed", Some(branch.changed.into()))];
        if branch.gone {
            let id = [("gone", Some(Json::from(format!("{:016x}", branch.id))))];
            return Json::object(id.into_iter().chain(stamps));
        }
        let name = [("name", branch.name.clone().map(Json::from))];
        let own = self.run_key(&branch.run_key, Playhead { event: branch.event, at: branch.at });
        let told = [("told", branch.told.then_some(Json::Bool(true)))];
        Json::object(name.into_iter().chain(own).chain(told).chain(stamps))
    }

    fn undo(&mut self, undo: &'k Undo) -> Json {
        let mut list = |list: &'k [Snapshot]| {
            let snapshot = |s: &'k Snapshot| {
                let level = [("level", s.level.map(|l| Json::from(l.word())))];
                Json::object(level.into_iter().chain(self.run_key(&s.run_key, s.head)))
            };
            list.iter().map(snapshot).collect()
        };
        Json::object([
            ("tab", Some(undo.tab.into())),
            ("now", Some(format!("{:016x}", undo.now).into())),
            ("past", Some(list(&undo.past))),
            ("future", Some(list(&undo.future))),
            ("changed", Some(undo.changed.into())),
        ])
    }
}

fn written(kept: &SavedWork) -> Json {
    let list = |values: Vec<Json>| (!values.is_empty()).then_some(Json::List(values));
    let mut lists = Lists::default();
    let gone = kept.branches.all().iter().filter(|b| b.gone);
    let branches = kept.branches.list().into_iter().chain(gone).map(|b| lists.branch(b)).collect();
    let undo = kept.undo.iter().map(|u| lists.undo(u)).collect();
    Json::object([
        ("edits", list(lists.edits)),
        ("lists", list(lists.lists)),
        ("branches", list(branches)),
        ("answers", list(kept.answers.iter().map(answer).collect())),
        ("solved", list(kept.solved.iter().map(solved).collect())),
        ("undo", list(undo)),
    ])
}

const SEEN: [(ResourceOutcome, &str); 3] = [
    (ResourceOutcome::Accepted, "accepted"),
    (ResourceOutcome::Rejected, "rejected"),
    (ResourceOutcome::Nothing, "nothing"),
];

fn answer(answer: &SavedAnswer) -> Json {
    let said = answer.said.as_ref();
    let word = answer.looked.and_then(|l| SEEN.iter().find(|s| s.0 == l)).map(|s| s.1);
    Json::object([
        ("id", Some(answer.id.clone().into())),
        ("answer", said.map(|s| (s.answer as u64).into())),
        ("sure", said.map(|s| u64::from(s.sure).into())),
        ("why", said.map(|s| s.why.clone().into())),
        ("looked", word.map(Json::from)),
        ("changed", Some(answer.changed.into())),
    ])
}

fn solved(solved: &Solved) -> Json {
    Json::object([
        ("level", Some(solved.level.word().into())),
        ("yes", Some(solved.yes.into())),
        ("changed", Some(solved.changed.into())),
    ])
}

// ---- Reading --------------------------------------------------------------------------------------

/// Parses saved work by its [`SavedKey`].
///
/// # Errors
/// Names the location where the text matches no supported version, and the value expected there.
pub fn read(text: &str) -> Result<Vec<(String, SavedWork)>, String> {
    let json = Json::parse(text).map_err(|why| format!("it is not valid JSON, {why}"))?;
    let version = match json.get("lockscope") {
        Some(Json::Number(version @ 1..=VERSION)) => *version,
        Some(Json::Number(other)) => {
            return Err(format!(
                "`lockscope`: it has version {other}, but this page reads {VERSION}"
            ));
        }
        _ => return Err("`lockscope`: expected a version, such as 1".into()),
    };
    let Some(Json::Object(lessons)) = json.get("lessons") else {
        return Err("`lessons`: expected lessons by their ids".into());
    };
    let mut all = Vec::new();
    for (id, json) in lessons {
        if SavedKey::parse(id).is_none() {
            let id: String = id.chars().filter(|c| !c.is_control()).take(60).collect();
            return Err(format!("`lessons`: “{id}” is not a lesson id"));
        }
        let mut kept = At::new(json, format!("lessons.{id}")).kept()?;
        if version == 1 {
            // Version 1 evicted the oldest of 60 branches by marking it deleted. Drop those marks
            // to keep such branches.
            kept.branches = Branches::default().with_file(&kept.branches);
        }
        all.push((id.clone(), kept));
    }
    Ok(all)
}

/// A JSON value with its path, for error messages.
struct At<'j> {
    json: &'j Json,
    path: String,
}

impl<'j> At<'j> {
    fn new(json: &'j Json, path: String) -> At<'j> {
        At { json, path }
    }

    fn wrong<T>(&self, expected: &str) -> Result<T, String> {
        Err(format!("`{}`: expected {expected}", self.path))
    }

    fn field(&self, name: &str) -> Option<At<'j>> {
        let json = self.json.get(name)?;
        Some(At::new(json, format!("{}.{name}", self.path)))
    }

    fn must(&self, name: &str) -> Result<At<'j>, String> {
        let missing = || format!("`{}`: expected a field `{name}`", self.path);
        self.field(name).ok_or_else(missing)
    }

    fn number(&self) -> Result<u64, String> {
        match self.json {
            // A logical clock at its maximum could never advance.
            Json::Number(n) if *n < u64::MAX / 2 => Ok(*n),
            _ => self.wrong("a whole number"),
        }
    }

    fn small(&self) -> Result<u32, String> {
        u32::try_from(self.number()?).or_else(|_| self.wrong("a number of at most 32 bits"))
    }

    fn text(&self) -> Result<String, String> {
        match self.json {
            Json::Text(text) => Ok(text.clone()),
            _ => self.wrong("a text"),
        }
    }

    fn yes(&self) -> Result<bool, String> {
        match self.json {
            Json::Bool(yes) => Ok(*yes),
            _ => self.wrong("true or false"),
        }
    }

    fn id(&self) -> Result<u64, String> {
        let text = self.text()?;
        u64::from_str_radix(&text, 16).or_else(|_| self.wrong("an id of hexadecimal digits"))
    }

    fn list(&self) -> Result<Vec<At<'j>>, String> {
        let Json::List(values) = self.json else { return self.wrong("a list") };
        let at = |(i, json)| At::new(json, format!("{}.{}", self.path, i + 1));
        Ok(values.iter().enumerate().map(at).collect())
    }

    /// The items of a list field. A missing field counts as empty.
    fn all(&self, name: &str) -> Result<Vec<At<'j>>, String> {
        self.field(name).map_or_else(|| Ok(Vec::new()), |at| at.list())
    }

    fn kept(&self) -> Result<SavedWork, String> {
        if !matches!(self.json, Json::Object(_)) {
            return self.wrong("a lesson’s saved work");
        }
        let mut kept = SavedWork::default();
        for branch in self.all("branches")? {
            kept.branches.insert(branch.branch(self.json)?);
        }
        for answer in self.all("answers")? {
            kept.answers.push(answer.answer()?);
        }
        for solved in self.all("solved")? {
            kept.solved.push(solved.solved()?);
        }
        for undo in self.all("undo")? {
            kept.undo.push(undo.undo(self.json)?);
        }
        Ok(kept)
    }

    fn run_key(&self, lesson: &Json) -> Result<RunKey, String> {
        Ok(RunKey {
            variant: self.must("run")?.text()?,
            seed: self.field("seed").map(|a| a.seed()).transpose()?,
            edits: Rc::new(self.must("edits")?.edits(lesson)?),
        })
    }

    /// Parses a run's edits, given inline or as a list number.
    fn edits(&self, lesson: &Json) -> Result<Vec<String>, String> {
        if let Json::List(_) = self.json {
            return self.list()?.iter().map(At::text).collect();
        }
        let values = |name| match lesson.get(name) {
            Some(Json::List(values)) => values.as_slice(),
            _ => &[],
        };
        let (texts, lists) = (values("edits"), values("lists"));
        let mut edits = Vec::new();
        let mut list = self.number()?;
        while list > 0 {
            let step = usize::try_from(2 * list).ok().and_then(|end| lists.get(end - 2..end));
            let Some([Json::Number(before), Json::Number(edit)]) = step else {
                return self.wrong("the number of a list of edits");
            };
            let text = usize::try_from(*edit).ok().and_then(|edit| texts.get(edit));
            match text {
                Some(Json::Text(text)) if *before < list => edits.push(text.clone()),
                _ => return self.wrong("a valid list of edits"),
            }
            list = *before;
        }
        edits.reverse();
        Ok(edits)
    }

    fn head(&self) -> Result<Playhead, String> {
        Ok(Playhead {
            event: self.field("event").map(|a| a.small()).transpose()?,
            at: Micros(self.field("at_us").map(|a| a.number()).transpose()?.unwrap_or(0)),
        })
    }

    fn seed(&self) -> Result<u64, String> {
        match self.json {
            Json::Number(seed) => Ok(*seed),
            _ => self.wrong("a whole number"),
        }
    }

    fn branch(&self, lesson: &Json) -> Result<Branch, String> {
        let (made, changed) = (self.must("made")?.number()?, self.must("changed")?.number()?);
        let gone = self.field("gone").map(|a| a.id()).transpose()?;
        let run_key = if gone.is_some() { RunKey::default() } else { self.run_key(lesson)? };
        let Playhead { event, at } = self.head()?;
        Ok(Branch {
            changed,
            gone: gone.is_some(),
            id: gone.unwrap_or_else(|| run_key.id()),
            made,
            name: self.field("name").map(|a| a.text()).transpose()?.and_then(|n| tidy(&n)),
            run_key,
            event,
            at,
            told: self.field("told").map(|a| a.yes()).transpose()?.unwrap_or(false),
        })
    }

    fn answer(&self) -> Result<SavedAnswer, String> {
        let said = match self.field("answer") {
            None => None,
            Some(answer) => Some(CommittedAnswer {
                answer: answer.small()? as usize,
                sure: self.must("sure")?.small()?,
                why: self.field("why").map(|a| a.text()).transpose()?.unwrap_or_default(),
            }),
        };
        let looked = |at: &At<'_>| {
            let word = at.text()?;
            let known = SEEN.iter().find(|s| s.1 == word);
            known.map_or_else(|| at.wrong("accepted, rejected or nothing"), |s| Ok(s.0))
        };
        Ok(SavedAnswer {
            id: self.must("id")?.text()?,
            said,
            looked: self.field("looked").map(|a| looked(&a)).transpose()?,
            changed: self.must("changed")?.number()?,
        })
    }

    fn level(&self) -> Result<Level, String> {
        let word = self.text()?;
        let known = Level::ALL.into_iter().find(|l| l.word() == word);
        known.map_or_else(|| self.wrong("help or challenge"), Ok)
    }

    fn solved(&self) -> Result<Solved, String> {
        Ok(Solved {
            level: self.must("level")?.level()?,
            yes: self.must("yes")?.yes()?,
            changed: self.must("changed")?.number()?,
        })
    }

    fn undo(&self, lesson: &Json) -> Result<Undo, String> {
        let list = |name: &str| {
            let mut list = Vec::new();
            for back in self.must(name)?.list()? {
                list.push(Snapshot {
                    level: back.field("level").map(|a| a.level()).transpose()?,
                    run_key: back.run_key(lesson)?,
                    head: back.head()?,
                });
            }
            Ok::<_, String>(list)
        };
        Ok(Undo {
            tab: self.must("tab")?.number()?,
            now: self.must("now")?.id()?,
            past: list("past")?,
            future: list("future")?,
            changed: self.must("changed")?.number()?,
        })
    }
}
