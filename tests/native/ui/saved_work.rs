//! Tests of saved work. It must survive reloads, other tabs, full storage, a change of browser, and
//! older page versions.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use lockscope_core::run::{MOST_EDITS, MOST_UNNAMED, RunKey};
use lockscope_core::sim::Micros;
use lockscope_lesson::{Class, Level};
use lockscope_state::action::{
    AnswerAction, EditAction, PlaybackAction, StoryAction, TaskAction, WorkAction,
};
use lockscope_state::current_run::Snapshot;
use lockscope_state::saved_work::format as saved_format;
use lockscope_state::saved_work::lesson_work::{SavedWork, Undo};
use lockscope_state::saved_work::store::{
    Imported, KEY, OLD_KEY, SavedStore, StorageStatus, TextStorage, import_summary,
};
use lockscope_state::stage::Playhead;
use lockscope_state::story::answer::{CommittedAnswer, ResourceOutcome};
use lockscope_state::story::script::Content;
use lockscope_state::{Action, Destination, MOST_UNDO, State};

use super::support::{after, guessed, race, race_lesson};
use crate::support::storage::Browser;
use crate::support::{Draws, released, seeds};

/// The saved work that a freshly opened page finds for a lesson.
fn found(browser: &Browser, lesson: &str) -> SavedWork {
    let mut store = SavedStore::default();
    let kept = store.recall(browser, lesson);
    assert!(!matches!(store.keeping, StorageStatus::Foreign(_)), "{:?}", store.keeping);
    kept
}

/// Reopens the lesson, as a page reload does.
fn reload(state: &State, browser: &Browser, tab: u64) -> State {
    let place = Destination {
        variant: Some(state.run_key().variant),
        edits: Some(state.edits().to_vec()),
        event: state.head().event,
        level: state.story.level(),
        ..Destination::default()
    };
    let kept = found(browser, &state.lesson().id);
    State::open(race_lesson(), &place).expect("it runs").recall(kept, &[tab])
}

/// Saves the page's work. Returns it merged with the work already stored.
fn keep(state: &State, browser: &Browser, tab: u64) -> SavedWork {
    SavedStore::default().keep(browser, &state.lesson().id, &state.to_keep(tab))
}

#[test]
fn everything_survives_a_reload() {
    let said = CommittedAnswer { answer: 1, sure: 90, why: "“because”\n".into() };
    let acts = (0..MOST_UNDO + 8)
        .map(|n| Action::Edit(EditAction::Add(format!("at {}ms send resource 1", 100 + n))));
    // Earlier releases asked for more than the answer. What they saved must stay.
    let mut old = (**guessed(race(), 1).work.kept()).clone();
    (old.answers[0].said, old.answers[0].looked) =
        (Some(said.clone()), Some(ResourceOutcome::Rejected));
    let mut state = race().recall(old, &[]);
    state =
        after(state, acts.chain([Action::Edit(EditAction::Undo), Action::Edit(EditAction::Undo)]));
    let level = [
        Action::Task(TaskAction::Level(Some(Level::Help))),
        Action::Task(TaskAction::Solve),
        Action::Playback(PlaybackAction::End),
    ];
    let solved = after(state.clone(), level);
    for state in [state, solved] {
        let browser = Browser::default();
        keep(&state, &browser, 7);
        let again = reload(&state, &browser, 7);
        assert_eq!(again.work.kept().branches.list(), state.work.kept().branches.list());
        assert_eq!(again.story.answers().guesses[0], Some(said.clone()));
        assert_eq!(again.work.kept().answers[0].looked, Some(ResourceOutcome::Rejected));
        assert_eq!(again.story.tasks().solved, state.story.tasks().solved);
        assert_eq!(
            (again.current.undo().past().len(), again.current.undo().future().len()),
            (state.current.undo().past().len(), state.current.undo().future().len())
        );
        let (mut one, mut two) = (state, again);
        while !one.current.undo().past().is_empty() {
            (one, two) = (
                one.after(Action::Edit(EditAction::Undo)),
                two.after(Action::Edit(EditAction::Undo)),
            );
            assert_eq!(
                (one.edits(), one.head(), one.story.level()),
                (two.edits(), two.head(), two.story.level())
            );
        }
        assert!(
            two.current.undo().past().is_empty()
                && one.current.undo().future().len() == two.current.undo().future().len()
        );
        assert_eq!(
            one.after(Action::Edit(EditAction::Redo)).edits(),
            two.after(Action::Edit(EditAction::Redo)).edits()
        );
    }
}

#[test]
fn what_was_answered_can_be_forgotten_and_stays_forgotten() {
    let state = guessed(race(), 1);
    let browser = Browser::default();
    keep(&state, &browser, 1);
    let forgot = state.after(Action::Work(WorkAction::Forget));
    keep(&forgot, &browser, 1);
    assert_eq!(reload(&forgot, &browser, 1).story.answers().guesses[0], None);
}

#[test]
fn cards_stay_sorted_and_their_runs_are_no_branches() {
    let lesson = released("03-efficiency-or-correctness");
    let first = State::open(lesson.clone(), &Destination::default()).expect("it runs");
    let acts = [
        Action::Story(StoryAction::Open(Content::Card(0))),
        Action::Answer(AnswerAction::Sort(Class::Correctness)),
        Action::Story(StoryAction::Open(Content::Card(3))),
        Action::Answer(AnswerAction::Sort(Class::Efficiency)),
    ];
    let sorted = after(first, acts);
    assert!(sorted.work.kept().branches.list().is_empty());
    let browser = Browser::default();
    keep(&sorted, &browser, 1);
    let kept = found(&browser, &lesson.id);
    let again = State::open(lesson, &Destination::default()).expect("it runs").recall(kept, &[1]);
    assert_eq!(again.story.answers().trays, sorted.story.answers().trays);
    assert!(again.story.answers().trays[0].is_some() && again.story.answers().trays[3].is_some());
}

#[test]
fn a_step_back_is_kept_although_what_it_takes_back_was_kept_before() {
    let made = after(
        race(),
        [
            Action::Edit(EditAction::Add("at 5s crash client-b".into())),
            Action::Edit(EditAction::Defend(0)),
        ],
    );
    let browser = Browser::default();
    keep(&made, &browser, 1);
    let mut state = made;
    // Save after each action, as the page does when the learner pauses between actions.
    let steps = [
        (Action::Edit(EditAction::Undo), [1, 1]),
        (Action::Edit(EditAction::Redo), [2, 0]),
        (Action::Edit(EditAction::Undo), [1, 1]),
        (Action::Edit(EditAction::Undo), [0, 2]),
    ];
    for (step, lists) in steps {
        let keeps = state.work.keeps();
        state = state.after(step);
        assert!(state.work.keeps() > keeps);
        keep(&state, &browser, 1);
        let again = reload(&state, &browser, 1);
        assert_eq!([again.current.undo().past().len(), again.current.undo().future().len()], lists);
    }
}

#[test]
fn two_tabs_on_one_storage_lose_nothing() {
    let one = guessed(race(), 0).after(Action::Edit(EditAction::Defend(0)));
    let two = after(
        race(),
        [
            Action::Edit(EditAction::Add("at 5s crash client-b".into())),
            Action::Task(TaskAction::Level(Some(Level::Help))),
            Action::Edit(EditAction::Add("pause client-a before write#1 for 12s".into())),
            Action::Playback(PlaybackAction::End),
        ],
    );
    // Both tabs read before either wrote. The second writer merges the stored work into its own.
    let browser = Browser::default();
    keep(&one, &browser, 1);
    let merged = keep(&two, &browser, 2);
    let two = two.after(Action::Work(WorkAction::TakeOver(Rc::new(merged))));
    let hear = |state: &State, browser: &Browser| {
        state.after(Action::Work(WorkAction::TakeOver(Rc::new(found(browser, &state.lesson().id)))))
    };
    let (keeps, one) = (one.work.keeps(), hear(&one, &browser));
    assert_eq!(
        one.work.keeps(),
        keeps,
        "what was heard need not be written again, or two tabs would never rest"
    );
    assert_eq!(one.work.kept().branches, two.work.kept().branches);
    assert!(one.work.kept().branches.list().len() >= 4);
    assert_eq!(
        (&one.story.answers().guesses, &one.story.tasks().solved),
        (&two.story.answers().guesses, &two.story.tasks().solved)
    );
    assert!(one.story.answers().guesses[0].is_some() && one.story.tasks().solved.contains(&true));
    // Each tab has its own undo list.
    let (again_one, again_two) = (reload(&one, &browser, 1), reload(&two, &browser, 2));
    assert_eq!(
        (again_one.current.undo().past().len(), again_two.current.undo().past().len()),
        (one.current.undo().past().len(), two.current.undo().past().len())
    );
    // A tab whose work was overwritten saves again.
    let over = Browser::default();
    keep(&race().after(Action::Edit(EditAction::Defend(1))), &over, 3);
    assert_eq!(hear(&one, &over).work.keeps(), keeps + 1);
}

/// A page and a fresh browser storage that hold the work of these states.
fn page(works: &[&State]) -> (SavedStore, Browser) {
    let (mut store, browser) = (SavedStore::default(), Browser::default());
    for state in works {
        store.keep(&browser, &state.lesson().id, &state.to_keep(1));
    }
    (store, browser)
}

fn came(state: &State, new: usize) -> Imported {
    Imported { lesson: state.lesson().id.clone(), new, gone: 0 }
}

#[test]
fn branches_go_into_a_file_and_come_back_elsewhere() {
    let state = after(
        race(),
        [
            Action::Edit(EditAction::Defend(0)),
            Action::Edit(EditAction::Add("at 5s crash client-b".into())),
        ],
    );
    let state = state.after(Action::Work(WorkAction::Rename(state.work.branch(), "mine".into())));
    let (mut store, browser) = page(&[&state]);
    let file = store.file(&browser);
    assert!(file.contains("\"name\": \"mine\"") && file.contains("at 5s crash client-b"), "{file}");
    let other = race().after(Action::Edit(EditAction::Add("at 9s crash client-a".into())));
    let (mut store, browser) = page(&[&other]);
    let load = |store: &mut SavedStore, file: &str| store.load(&browser, file.as_bytes());
    let loaded = load(&mut store, &file);
    assert_eq!(loaded, Ok(vec![came(&state, 2)]), "the run that both began with is one");
    let all = reload(&other, &browser, 1);
    assert_eq!(all.work.kept().branches.list().len(), 4);
    assert_eq!(load(&mut store, &format!("\u{feff}{file}")), Ok(vec![]), "nothing is new");
    assert_eq!(found(&browser, &state.lesson().id), **all.work.kept());
    assert_eq!(
        all.current.undo().past().len(),
        other.current.undo().past().len(),
        "a file says nothing of what a tab can undo"
    );
}

#[test]
fn a_file_brings_back_what_was_deleted_since_and_deletes_nothing() {
    let state = after(
        race(),
        [
            Action::Edit(EditAction::Defend(0)),
            Action::Edit(EditAction::Add("at 5s crash client-b".into())),
        ],
    );
    let gone = state.work.kept().branches.list()[1].id;
    let state = state.after(Action::Work(WorkAction::Rename(gone, "mine".into())));
    let (mut store, browser) = page(&[&state]);
    let file = store.file(&browser);
    let deleted = state.after(Action::Work(WorkAction::Delete(gone)));
    assert!(deleted.work.kept().branches.get(gone).is_none());
    store.keep(&browser, &state.lesson().id, &deleted.to_keep(1));
    let later = store.file(&browser);
    assert_eq!(store.load(&browser, file.as_bytes()), Ok(vec![came(&state, 1)]));
    // The import restores the deleted branch, even in a tab that knows of the deletion.
    let all = store.recall(&browser, &state.lesson().id);
    let taken = deleted.after(Action::Work(WorkAction::TakeOver(Rc::new(all.clone()))));
    assert_eq!(
        taken.work.kept().branches.get(gone).and_then(|b| b.name.clone()).as_deref(),
        Some("mine")
    );
    keep(&taken, &browser, 1);
    assert_eq!(reload(&taken, &browser, 1).work.kept().branches.list().len(), 3);
    // Importing a file exported after the deletion deletes nothing.
    assert_eq!(store.load(&browser, later.as_bytes()), Ok(vec![]));
    assert_eq!(store.recall(&browser, &state.lesson().id).branches, all.branches);
}

#[test]
fn a_bad_text_is_refused_with_the_place_and_changes_nothing() {
    let state = after(race(), [Action::Edit(EditAction::Defend(0))]);
    let (mut store, browser) = page(&[&state]);
    let name = format!("{KEY}{}", state.lesson().id);
    let text = browser.get(&name).expect("it was written");
    for (from, to, why) in [
        ("{", "", "it is not valid JSON, trailing characters at line 1 column 12"),
        ("\"lockscope\":2", "\"lockscope\":4", "it has version 4, but this page reads 3"),
        ("\"lockscope\":2", "\"other\":1", "`lockscope`: expected a version"),
        ("\"lessons\":{", "\"lesson\":{", "`lessons`: expected lessons by their ids"),
        ("\"lease-expiration\":{", "\"<b>\":{", "“<b>” is not a lesson id"),
        ("\"run\":\"base\"", "\"run\":7", "branches.1.run`: expected a text"),
        ("\"run\":\"base\"", "\"ran\":7", "branches.1`: expected a field `run`"),
        ("\"edits\":1,", "\"edits\":[null],", ".edits.1`: expected a text"),
        ("\"edits\":1,", "\"edits\":9,", ".edits`: expected the number of a list"),
        (
            "\"edits\":1,",
            "\"edits\":9000000000000000000,",
            ".edits`: expected the number of a list",
        ),
        ("\"lists\":[0,", "\"lists\":[1,", "edits`: expected a valid list of edits"),
        ("\"made\":1,", "\"made\":18446744073709551615,", ".made`: expected a whole number"),
        ("\"undo\":[", "\"undo\":{},\"x\":[", "undo`: expected a list"),
    ] {
        let spoilt = text.replacen(from, to, 1);
        assert_ne!(spoilt, text, "{from}");
        let refused = store.load(&browser, spoilt.as_bytes()).expect_err(why);
        assert!(refused.contains(why), "{refused}");
        // The page leaves unreadable stored text alone until the learner discards it. Work
        // continues without that text.
        let foreign = Browser::with(&name, &spoilt);
        let mut page = SavedStore::default();
        assert_eq!(page.recall(&foreign, &state.lesson().id), SavedWork::default());
        assert!(
            matches!(&page.keeping, StorageStatus::Foreign(told) if told.contains(why)),
            "{:?}",
            page.keeping
        );
        page.keep(&foreign, &state.lesson().id, &state.to_keep(1));
        assert_eq!(foreign.get(&name).as_ref(), Some(&spoilt));
        assert_eq!(page.recall(&foreign, &state.lesson().id).branches, state.work.kept().branches);
        page.discard(&foreign);
        assert_eq!(
            (&page.keeping, found(&foreign, &state.lesson().id).branches),
            (&StorageStatus::All, state.work.kept().branches.clone())
        );
    }
    for cut in (0..text.len()).step_by(7) {
        assert!(store.load(&browser, text.get(..cut).unwrap_or_default().as_bytes()).is_err());
    }
    // Notepad's "ANSI" encoding has one byte per character.
    let ansi: Vec<u8> = text.replace("base", "bäse").chars().map(|c| c as u8).collect();
    assert!(store.load(&browser, &ansi).expect_err("no text").contains("UTF-8"));
    assert_eq!(browser.get(&name), Some(text));
}

fn read_work(work: &str) -> Result<Vec<(String, SavedWork)>, String> {
    saved_format::read(&format!(r#"{{"lockscope":2,"lessons":{{"herd":{{{work}}}}}}}"#))
}

/// The words stand in for those of serde, which a new version of it may change.
#[test]
fn each_kind_of_wrong_value_is_named_in_plain_words() {
    for (work, why) in [
        (r#""solved":[{"level":"x"}]"#, "solved.1.level`: expected help or challenge"),
        (r#""solved":[{"level":1}]"#, "solved.1.level`: expected a text"),
        (r#""solved":[{"yes":1}]"#, "solved.1.yes`: expected true or false"),
        (r#""solved":[{"changed":-1}]"#, "solved.1.changed`: expected a whole number"),
        (r#""solved":[{"yes":true}]"#, "solved.1`: expected a field `level`"),
        (r#""solved":[{"yes":true,"yes":true}]"#, "solved.1`: expected only one field `yes`"),
        (r#""solved":[7]"#, "solved.1`: expected the result of a task"),
        (
            r#""answers":[{"looked":"x"}]"#,
            "answers.1.looked`: expected accepted, rejected or nothing",
        ),
        (
            r#""answers":[{"answer":4294967296}]"#,
            "answers.1.answer`: expected a number of at most 32 bits",
        ),
        (r#""undo":[{"now":"x"}]"#, "undo.1.now`: expected an id of hexadecimal digits"),
    ] {
        assert_eq!(read_work(work), Err(format!("`lessons.herd.{why}")));
    }
}

#[test]
fn damage_to_what_nothing_uses_is_no_error() {
    let work = r#""edits":["at 1s crash client-a",7],"lists":[0,0,null,"x"],"new":{},"branches":[
        {"run":"base","edits":1,"made":1,"changed":1},
        {"gone":"ff","run":7,"seed":"x","edits":{},"made":2,"changed":2}],
        "answers":[{"id":"a","sure":"x","why":7,"changed":3}]"#;
    let kept = &read_work(work).expect("it can be read")[0].1;
    assert_eq!(*kept.branches.list()[0].run_key.edits, ["at 1s crash client-a"]);
    assert_eq!((kept.branches.all().len(), kept.answers.len()), (2, 1));
    assert!(read_work(r#""edits":7,"lists":{}"#).is_ok());
}

/// Saved work in format version 1: each run with its full edit list, and optionally one removed
/// branch.
fn old_text(lesson: &str, runs: &[Vec<String>], gone: Option<u64>) -> String {
    let branch = |(n, edits): (usize, &Vec<String>)| serde_json::json!({ "run": "base", "edits": edits, "at_us": 5, "made": n + 1, "changed": n + 1 });
    let mut branches: Vec<_> = runs.iter().enumerate().map(branch).collect();
    branches.extend(
        gone.map(|id| serde_json::json!({ "gone": format!("{id:016x}"), "made": 1, "changed": 1 })),
    );
    let past =
        runs.iter().map(|edits| serde_json::json!({ "run": "base", "edits": edits, "at_us": 5 }));
    let undo = serde_json::json!({ "tab": 7, "now": "0", "past": past.collect::<Vec<_>>(), "future": [], "changed": 9 });
    serde_json::json!({ "lockscope": 1, "lessons": { lesson: { "branches": branches, "undo": [undo] } } }).to_string()
}

#[test]
fn what_an_older_page_keeps_is_taken_over_whatever_its_size_and_an_open_one_takes_nothing_away() {
    let edit = |n: usize| {
        format!("at {n}ms cut {{{}}}|{{lock-service}}", "a-client-with-a-long-name ".repeat(90))
    };
    let runs: Vec<Vec<String>> = (1..45).map(|n| (0..n).map(edit).collect()).collect();
    let text = old_text("herd", &runs, None);
    assert!(text.len() > 4_300_000, "{}", text.len());
    let browser = Browser::with(OLD_KEY, &text);
    browser.room.set(text.len() + 500_000);
    let kept = found(&browser, "herd");
    assert_eq!(browser.names(), [format!("{KEY}herd")], "it is where this page keeps it");
    assert!(browser.letters() < 200_000, "{}", browser.letters());
    let edits = |kept: &SavedWork| {
        kept.branches.list().iter().map(|b| b.run_key.edits.to_vec()).collect::<Vec<_>>()
    };
    assert_eq!((edits(&kept), kept.undo[0].past.len()), (runs.clone(), runs.len()));
    assert_eq!(found(&browser, "herd"), kept);
    // A tab with the older page drops its oldest run and adds another. A run deleted in the current
    // page stays deleted.
    let mut store = SavedStore::default();
    let mut here = store.recall(&browser, "herd");
    let (first, second) = (here.branches.list()[0].id, here.branches.list()[1].id);
    here.branches.delete(second);
    store.keep(&browser, "herd", &here);
    let newer = vec!["at 9s crash client-a".to_string()];
    browser.set(OLD_KEY, &old_text("herd", &[runs[1].clone(), newer.clone()], Some(first)));
    let all = store.recall(&browser, "herd");
    assert_eq!(all.branches.list().len(), runs.len());
    assert!(all.branches.get(first).is_some() && all.branches.get(second).is_none());
    assert!(edits(&all).contains(&newer) && browser.get(OLD_KEY).is_none());
}

/// A browser tab and its open lesson.
struct Tab {
    number: u64,
    store: SavedStore,
    lesson: &'static str,
    kept: SavedWork,
    edits: Vec<String>,
    past: Vec<Snapshot>,
    /// Every branch that this tab has ever listed, by lesson.
    seen: BTreeMap<&'static str, BTreeSet<u64>>,
}

const LESSONS: [&str; 3] = ["herd", "clocks", "renewal"];

impl Tab {
    fn open(number: u64, browser: &Browser, lesson: &'static str) -> Tab {
        let store = SavedStore::default();
        let (kept, edits, past, seen) = Default::default();
        let mut tab = Tab { number, store, lesson, kept, edits, past, seen };
        tab.turn(browser, lesson);
        tab
    }

    /// Opens a lesson.
    fn turn(&mut self, browser: &Browser, lesson: &'static str) {
        self.lesson = lesson;
        self.kept = self.store.recall(browser, lesson);
        self.past.clear();
        self.note();
    }

    fn note(&mut self) {
        let ids = self.kept.branches.list().into_iter().map(|b| b.id);
        self.seen.entry(self.lesson).or_default().extend(ids);
    }

    fn run_key(&self) -> RunKey {
        RunKey { variant: "base".into(), seed: None, edits: Rc::new(self.edits.clone()) }
    }

    /// Changes the edits, as a learner does.
    fn edit(&mut self, draws: &mut Draws) {
        self.past.drain(..self.past.len().saturating_sub(MOST_UNDO));
        self.past.push(Snapshot {
            level: None,
            run_key: self.run_key(),
            head: Playhead::default(),
        });
        let place = draws.up_to(self.edits.len() as u64) as usize;
        if self.edits.len() == MOST_EDITS {
            self.edits.clear();
        } else if draws.up_to(3) == 0 && place < self.edits.len() {
            self.edits.remove(place);
        } else {
            self.edits.push(format!(
                "at {}ms pause client-{} for 3s",
                draws.up_to(9_999),
                draws.up_to(50)
            ));
        }
        self.kept.branches.visit(&self.run_key(), None, Micros(5));
    }

    /// Saves this tab's work and merges in the work of other tabs.
    fn write(&mut self, browser: &Browser) {
        let (past, now, changed) = (self.past.clone(), self.run_key().id(), self.kept.tick());
        self.kept.keep_undo(Undo { tab: self.number, now, past, future: Vec::new(), changed });
        self.kept = self.store.keep(browser, self.lesson, &self.kept);
        self.note();
    }

    /// The branches that this tab once listed and that are wrongly missing from `kept`.
    fn lost(&self, kept: &SavedWork, lesson: &str, past: &Past) -> Vec<u64> {
        let missing = |id: &&u64| kept.branches.get(**id).is_none();
        let seen = self.seen.get(lesson).into_iter().flatten().filter(missing);
        // The oldest unnamed branches may be dropped only after their limit was exceeded.
        let many = past.made.get(lesson).is_some_and(|made| made.len() > MOST_UNNAMED);
        let may_go = |id| past.deleted.contains(id) || many && !past.named.contains(id);
        seen.filter(|id| !may_go(*id)).copied().collect()
    }
}

/// The branches created, named and deleted across all tabs.
#[derive(Default)]
struct Past {
    made: BTreeMap<&'static str, BTreeSet<u64>>,
    named: BTreeSet<u64>,
    deleted: BTreeSet<u64>,
}

#[test]
fn whatever_tabs_do_and_however_full_the_browser_is_nothing_is_lost_but_what_the_page_says() {
    for seed in seeds(6) {
        let mut draws = Draws::new(seed);
        let browser = Browser::default();
        let mut tabs: Vec<Tab> = (1..=2).map(|n| Tab::open(n, &browser, LESSONS[0])).collect();
        let mut past = Past::default();
        for _ in 0..60 {
            let tab = &mut tabs[draws.up_to(1) as usize];
            let ids: Vec<u64> = tab.kept.branches.list().iter().map(|b| b.id).collect();
            let one = ids.get(draws.up_to(ids.len() as u64) as usize).copied();
            match (draws.up_to(11), one) {
                (0, _) => tab.turn(&browser, LESSONS[draws.up_to(2) as usize]),
                (1, Some(id)) => {
                    tab.kept.branches.rename(id, "mine");
                    past.named.insert(id);
                    tab.write(&browser);
                }
                (2, Some(id)) => {
                    tab.kept.branches.delete(id);
                    past.deleted.insert(id);
                    tab.write(&browser);
                }
                // Other data fills the storage, or frees space.
                (3, _) => browser.room.set(browser.letters() + draws.up_to(2_000) as usize),
                (4 | 5, _) => browser.room.set(5_000_000),
                (6, _) => {
                    // Close the page. Unsaved work may be lost only if the page has warned about
                    // it.
                    let whole = tab.store.keeping == StorageStatus::All;
                    found(&browser, tab.lesson);
                    let new = Tab::open(tab.number + 2, &browser, tab.lesson);
                    let old = std::mem::replace(tab, new);
                    for lesson in LESSONS.iter().filter(|_| whole) {
                        let kept = tab.store.recall(&browser, lesson);
                        assert!(old.lost(&kept, lesson, &past).is_empty(), "{lesson}");
                    }
                }
                // For every second seed, create enough branches to evict the oldest.
                (7, _) if seed % 2 == 1 => {
                    (0..draws.up_to(100)).for_each(|_| tab.edit(&mut draws));
                    tab.write(&browser);
                }
                _ => {
                    tab.edit(&mut draws);
                    tab.write(&browser);
                }
            }
            for (lesson, seen) in &tab.seen {
                past.made.entry(lesson).or_default().extend(seen);
            }
            // An open page never loses a branch that it has listed.
            let (lesson, kept) = (tab.lesson, tab.store.recall(&browser, tab.lesson));
            assert!(tab.lost(&kept, lesson, &past).is_empty(), "{lesson}");
        }
        for tab in &mut tabs {
            let (file, elsewhere) = (tab.store.file(&browser), Browser::default());
            assert!(SavedStore::default().load(&elsewhere, file.as_bytes()).is_ok());
            for lesson in LESSONS {
                assert!(tab.lost(&found(&elsewhere, lesson), lesson, &past).is_empty(), "{lesson}");
            }
        }
    }
}

#[test]
fn an_hour_of_edits_takes_little_room_and_reads_back() {
    let (browser, mut draws) = (Browser::default(), Draws::new(1));
    let mut tab = Tab::open(1, &browser, LESSONS[0]);
    (0..290).for_each(|_| tab.edit(&mut draws));
    tab.write(&browser);
    assert!(tab.edits.len() > 100);
    assert!(browser.letters() < 80_000, "{}", browser.letters());
    assert_eq!(found(&browser, tab.lesson), tab.kept);
    let text = browser.get(&format!("{KEY}{}", tab.lesson)).expect("it was written");
    assert_eq!(saved_format::read(&text).expect("it was written here")[0].1, tab.kept);
}

#[test]
fn a_file_that_takes_the_place_of_old_branches_says_how_many() {
    let fill = |from: usize| {
        let mut kept = SavedWork::default();
        for n in from..from + MOST_UNNAMED - 10 {
            let edits = Rc::new(vec![format!("at {n}s crash client-a")]);
            kept.branches.visit(
                &RunKey { variant: "base".into(), seed: None, edits },
                None,
                Micros::ZERO,
            );
        }
        kept
    };
    let (mut store, browser) = (SavedStore::default(), Browser::default());
    store.keep(&browser, "herd", &fill(0));
    let file = saved_format::write([("herd", &fill(1_000))].into_iter());
    let came = store.load(&browser, file.as_bytes()).expect("it can be read");
    assert_eq!(found(&browser, "herd").branches.unnamed(), MOST_UNNAMED);
    assert_eq!(came[0].gone, 2 * (MOST_UNNAMED - 10) - MOST_UNNAMED, "{came:?}");
    let words = import_summary(&came, "herd", true);
    assert!(words.contains("dropped 280 older runs. Name a run to keep it."), "{words}");
}

#[test]
fn a_tab_writes_again_when_another_tab_has_overwritten_its_work() {
    let work = |edit: &str| race().after(Action::Edit(EditAction::Add(edit.into()))).to_keep(1);
    let (own, other) = (work("at 1s crash client-a"), work("at 2s crash client-b"));
    let (mut store, browser, unaware) =
        (SavedStore::default(), Browser::default(), Browser::default());
    store.keep(&browser, "herd", &own);
    SavedStore::default().keep(&unaware, "herd", &other);
    browser.texts.swap(&unaware.texts);
    store.recall(&browser, "herd");
    let stored = found(&browser, "herd");
    assert!(!own.has_more_than(&stored) && !other.has_more_than(&stored));
}
