//! Backward compatibility tests. Links, lessons, saved work and commands from a released version
//! must still work the same. `tests/released/README.md` describes each fixture and when it may
//! change.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::sync::LazyLock;
use std::{env, fs, thread};

use lockscope_core::run::link::{RULES, run_mark};
use lockscope_core::run::{Run, compile, lengthen, parse_edit, shorten};
use lockscope_core::search::Mix;
use lockscope_core::systems::{Registry, Settings};
use lockscope_lesson as lesson;
use lockscope_lesson::Lesson;
use lockscope_problem::ProblemFile;
use lockscope_state::links::address::Route;
use lockscope_state::page::settings::PageSettings;
use lockscope_state::problem::ProblemLink;
use lockscope_state::saved_work::format as saved_format;
use lockscope_state::saved_work::lesson_work::SavedWork;
use lockscope_state::saved_work::store::{OLD_KEY, SavedStore};
use lockscope_state::{State, strings};
use serde_json::Value;

use crate::support::storage::Browser;
use crate::support::{RELEASED, designs, lessons, lessons_in, words};

/// The rules version of the released links and saved work.
const RULES_THEN: u32 = 2;

fn text(name: &str) -> String {
    let path = Path::new(RELEASED).join(name);
    fs::read_to_string(&path)
        .unwrap_or_else(|e| panic!("{}: {e}", path.display()))
        .replace("\r\n", "\n")
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("it is JSON")
}

/// Maps `work` over the items on two threads.
fn both<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let (first, second) = items.split_at(items.len() / 2);
    let all = |items: &[T]| -> Vec<R> { items.iter().map(&work).collect() };
    thread::scope(|scope| {
        let other = scope.spawn(|| all(second));
        let mut done = all(first);
        done.extend(other.join().expect("the other half is done"));
        done
    })
}

static LESSONS: LazyLock<Vec<Lesson>> = LazyLock::new(|| {
    let folders = ["lessons", "lessons/cases"].map(|f| lessons_in(&format!("{RELEASED}/{f}")));
    folders.concat()
});

fn lesson(id: &str) -> Lesson {
    let found = LESSONS.iter().find(|lesson| lesson.id == id);
    found.unwrap_or_else(|| panic!("there is no lesson {id}")).clone()
}

/// The current table of runs: the rules version and the hash of every variant.
fn runs() -> String {
    let rows = |lesson: &Lesson| -> String {
        let row = |variant: &lesson::Variant| {
            let run = Run::of(lesson.compile(&variant.name, &[]).expect("it compiles"));
            format!("{}\t{}\t{:016x}\n", lesson.id, variant.name, run.hash())
        };
        lesson.variants.iter().map(row).collect()
    };
    format!("rules\t{RULES}\n{}", both(&LESSONS, rows).concat())
}

/// A link shows the run that was shared, or says that the rules have changed since.
#[test]
fn a_run_changes_only_with_the_rules() {
    let file = Path::new(RELEASED).join("runs.tsv");
    let (was, now) = (fs::read_to_string(&file).unwrap_or_default().replace("\r\n", "\n"), runs());
    let raised = was.lines().next() != now.lines().next();
    if raised && env::var_os("UPDATE_EXPECT").is_some() {
        return fs::write(&file, now).expect("the table can be written");
    }
    let known: BTreeSet<&str> = was.lines().collect();
    let changed: Vec<&str> = now.lines().filter(|row| !known.contains(row)).collect();
    let first = if raised { "" } else { "raise RULES in src/core/run/link.rs, and then " };
    assert!(
        was == now,
        "{}\nThese runs are not as they were. A run may change only where it was wrong, and links to it have to \
         say so: {first}write the table anew with\nUPDATE_EXPECT=1 cargo test released::a_run_changes",
        changed.join("\n")
    );
}

#[test]
fn an_edit_is_read_printed_and_shortened_as_ever() {
    let table = text("edits.tsv");
    let (nodes, rows) = table.split_once('\n').expect("the nodes stand in the first line");
    let nodes: Vec<&str> = nodes.split(' ').collect();
    let ids: Vec<String> = nodes.iter().map(|n| n.to_string()).collect();
    let (mut edits, mut faults) = (Vec::new(), Vec::new());
    for row in rows.lines() {
        let [edit, printed, short] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}: expected an edit, its printed form and its short one")
        };
        let read = parse_edit(edit, &nodes).unwrap_or_else(|e| panic!("{edit}: {e:?}"));
        faults.push(read.fault);
        assert_eq!(read.to_string(), printed, "{edit}");
        assert_eq!(parse_edit(printed, &nodes), Ok(read), "{edit}");
        assert_eq!(lengthen(short, &ids), [Ok(edit.to_string())]);
        // A new codec piece may shorten the encoding. Links with the longer form still work.
        let today = shorten(&[edit.to_string()], &ids);
        assert!(today.len() <= short.len(), "{edit}: {today}");
        edits.push(edit);
    }
    // A new fault enters the file with its release. From then on, the file has all its forms.
    for (_, example, _) in faults.iter().flat_map(|fault| fault.docs) {
        assert!(edits.contains(example), "there is no `{example}` in edits.tsv");
    }
}

/// A link restores the lesson, variant, task, seed, playhead and every edit.
#[test]
fn every_released_link_opens_whole() {
    for link in text("links.txt").split("\n\n") {
        let (address, rest) = link.split_once('\n').expect("what it says");
        let (says, hash) = rest.trim_end().rsplit_once("\nrun ").expect("its run");
        let Route::Lesson { id, place, .. } = Route::parse(address) else { panic!("{address}") };
        let state = State::open(lesson(&id), &place).expect("it runs");
        let run = &state.show().run;
        let head = [
            id,
            state.lesson().variants[state.variant()].name.clone(),
            state.story.level().map_or("story", |level| level.word()).into(),
            format!("seed {}", run.compiled.plan.seed),
            format!("event {}", state.head().event.map_or("-".into(), |event| event.to_string())),
        ];
        let opened = format!("{}\n{}", head.join(", "), state.edits().join("\n"));
        assert_eq!(opened, says, "{address}");
        let was = u64::from_str_radix(hash, 16).expect("a hash");
        let same = run_mark(was) == run_mark(run.hash());
        let other = (RULES != RULES_THEN).then(|| strings::other_rules(RULES_THEN, RULES, same));
        assert_eq!(state.page.link_notes(), Vec::from_iter(other), "{address}");
    }
}

/// The values of `was` that are missing or different in `now`. Ignores `made` and `changed`, which
/// are local to a browser.
fn lost(was: &Value, now: &Value, path: &str) -> Vec<String> {
    let part = |key: &str, value: &Value, now: Option<&Value>| match now {
        _ if ["made", "changed"].contains(&key) => Vec::new(),
        Some(now) => lost(value, now, &format!("{path}.{key}")),
        None => vec![format!("{path}.{key}: {value}")],
    };
    match (was, now) {
        (Value::Object(fields), _) => {
            fields.iter().flat_map(|(key, value)| part(key, value, now.get(key))).collect()
        }
        (Value::Array(items), _) => {
            let items = items.iter().enumerate();
            items.flat_map(|(i, item)| part(&i.to_string(), item, now.get(i))).collect()
        }
        _ if was == now => Vec::new(),
        _ => vec![format!("{path}: {was}, now {now}")],
    }
}

/// Converts a lesson's saved work to the released format, where each run lists its edits in full.
fn in_full(lesson: &Value) -> Value {
    fn write(value: &Value, lesson: &Value) -> Value {
        let list = |mut list: u64| {
            let mut edits = Vec::new();
            while let Some(before) = (2 * list as usize).checked_sub(2) {
                let edit = lesson["lists"][before + 1].as_u64().expect("the number of an edit");
                edits.insert(0, lesson["edits"][edit as usize].clone());
                list = lesson["lists"][before].as_u64().expect("the number of a list");
            }
            Value::Array(edits)
        };
        match value {
            Value::Object(fields) => {
                let of = |(key, value): (&String, &Value)| match value.as_u64() {
                    Some(number) if key == "edits" => (key.clone(), list(number)),
                    _ => (key.clone(), write(value, lesson)),
                };
                Value::Object(fields.iter().map(of).collect())
            }
            Value::Array(items) => items.iter().map(|item| write(item, lesson)).collect(),
            _ => value.clone(),
        }
    }
    let mut full = write(lesson, lesson);
    if let Some(Value::Array(branches)) = full.get_mut("branches") {
        branches.sort_by_key(|branch| branch["made"].as_u64());
    }
    full
}

fn assert_written_again(work: &str, id: &str, kept: &SavedWork) {
    let again = saved_format::write([(id, kept)].into_iter());
    let was = in_full(&json(work)["lessons"][id]);
    let now = in_full(&json(&again)["lessons"][id]);
    assert_eq!(lost(&was, &now, id), Vec::<String>::new());
}

fn assert_file_loads(name: &str, runs: usize) {
    let file = text(name);
    let (mut memory, browser) = (SavedStore::default(), Browser::default());
    let came = memory.load(&browser, file.as_bytes()).expect("it can be read");
    assert_eq!(came.iter().map(|came| came.new).sum::<usize>(), runs);
    let all = json(&memory.file(&browser));
    for (id, was) in json(&file)["lessons"].as_object_mut().expect("lessons by their ids") {
        // Undo history belongs to its tab and is not imported.
        was.as_object_mut().expect("its fields").remove("undo");
        assert_eq!(lost(&in_full(was), &in_full(&all["lessons"][id]), id), Vec::<String>::new());
    }
}

#[test]
fn saved_work_of_versions_2_and_3_is_there_again() {
    let storage = json(&text("kept/0.2.0/localStorage.json"));
    for id in
        ["slow-deposit.file", "break-it.2", "fencing-tokens.2", "lease-expiration.2", "sandbox"]
    {
        let work = storage[format!("lockscope.kept.{id}")].as_str().expect("it is a text");
        assert_written_again(work, id, &saved_format::read(work).expect("it can be read")[0].1);
    }
    assert_file_loads("kept/0.2.0/lockscope-branches.json", 14);
}

#[test]
fn work_that_a_browser_or_a_file_has_kept_is_there_again() {
    let storage = json(&text("kept/localStorage.json"));
    let work = storage[OLD_KEY].as_str().expect("it is a text");
    for (id, kept) in saved_format::read(work).expect("it can be read") {
        assert_written_again(work, &id, &kept);
        // Every saved branch must still compile.
        for branch in kept.branches.list() {
            let (lesson, run_key) = (lesson(&id), &branch.run_key);
            let scenario =
                lesson.scenario_of(lesson.variant(&run_key.variant).expect("it is there"));
            compile(&scenario, &run_key.edits, &Registry::standard()).expect("it runs");
        }
    }
    assert_file_loads("kept/lockscope-branches.json", 7);
    let settings = storage["lockscope.settings"].as_str().expect("it is a line");
    // The story no longer stops at every part, so `stops=off` has nothing left to switch off.
    let kept = settings.strip_suffix(" stops=off").expect("the sample has it");
    assert!(PageSettings::parse(settings).line().starts_with(kept));
}

/// Users may host their own packed lessons next to the page.
#[test]
fn a_packed_lesson_opens_as_its_file_does() {
    let packed = lesson::unpack(&text("packed.json")).expect("it can be read");
    let file = lesson(&packed.id);
    assert_eq!((&packed.title, packed.beats.len()), (&file.title, file.beats.len()));
    let hash = |l: &Lesson| Run::of(l.compile("fixed", &[]).expect("it compiles")).hash();
    assert_eq!(hash(&packed), hash(&file));
}

#[test]
fn a_link_to_a_problem_keeps_its_program() {
    let route = text("problems/link.txt").trim().replace(".html#", "?");
    let name = "problems/01-take-turns.toml";
    let file = ProblemFile::read(name, text(name).as_bytes()).expect("it can be read");
    let link = ProblemLink::read(&route, &file.problem);
    assert_eq!((link.programs.concat() + "\n", link.note), (text("problems/solution.txt"), None));
}

#[test]
fn a_students_file_keeps_its_grade() {
    let mut grade = Command::new(env!("CARGO_BIN_EXE_lockscope"));
    grade.args(words("grade homework/link.txt homework/answers.json --format gradescope"));
    let output = grade.current_dir(RELEASED).output().expect("it starts");
    assert_eq!(json(&String::from_utf8_lossy(&output.stdout))["tests"][0]["score"], 1);
}

/// Collects the path of every JSON key. For the schema, `names` adds the names and choices allowed
/// in files and edits.
fn keys(json: &Value, path: &str, found: &mut BTreeSet<String>) {
    match json {
        Value::Object(fields) => {
            for (key, value) in fields {
                found.insert(format!("{path}.{key}"));
                keys(value, &format!("{path}.{key}"), found);
            }
        }
        Value::Array(items) => items.iter().for_each(|item| keys(item, path, found)),
        _ => {}
    }
}

fn names(json: &Value, path: &str, found: &mut BTreeSet<String>) {
    match json {
        Value::Object(fields) => {
            // Skip rule evidence and preset values, which later versions may correct.
            let fields = fields
                .iter()
                .filter(|f| !["resource_rules", "rules", "presets"].contains(&f.0.as_str()));
            fields.for_each(|(key, value)| names(value, &format!("{path} {key}"), found));
        }
        Value::Array(items) => {
            for item in items {
                let name = ["key", "name", "kind"].iter().find_map(|n| item[n].as_str());
                let word = item.as_str().filter(|_| path.ends_with(" choices"));
                let path = format!("{path} {}", name.or(word).unwrap_or_default());
                if name.or(word).is_some() {
                    found.insert(path.clone());
                }
                names(item, &path, found);
            }
        }
        _ => {}
    }
}

/// Users' scripts rely on commands, flags, exit codes and JSON output.
#[test]
#[ignore = "long"]
fn every_call_ends_as_it_did_and_its_json_has_all_that_it_had() {
    let calls = text("calls.tsv");
    let calls: Vec<(&str, Vec<String>)> = calls
        .lines()
        .map(|line| line.split_once('\t').expect("an exit code and a call"))
        .map(|(code, call)| (code, words(call)))
        .collect();
    let ended: Vec<Output> = both(&calls, |(_, call)| {
        let mut program = Command::new(env!("CARGO_BIN_EXE_lockscope"));
        program.args(&call[1..]).current_dir(RELEASED).stdin(Stdio::null());
        program.output().expect("it starts")
    });
    let mut found = BTreeSet::new();
    for ((code, call), output) in calls.iter().zip(&ended) {
        let now = output.status.code().map(|code| code.to_string());
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!(now.as_deref(), Some(*code), "{}: {said}", call.join(" "));
        if let Ok(json) = serde_json::from_slice(&output.stdout) {
            keys(&json, &call[1], &mut found);
            if call[1] == "schema" {
                names(&json, "schema", &mut found);
            }
        }
    }
    let was = text("json.txt");
    let gone: Vec<&str> = was.lines().filter(|key| !found.contains(*key)).collect();
    assert_eq!(gone, Vec::<&str>::new(), "users read these");
}

#[test]
#[should_panic = "no setting `link.dely`"]
fn the_settings_of_a_system_refuse_a_mistyped_key() {
    Settings::defaults(&[], &[]).duration("link.dely");
}

/// Links of 0.3.0 and 0.4.0 name the same edition, so only one of the two runs can stay.
#[test]
fn what_differs_between_two_releases_stays_as_in_the_later_one() {
    let current = [designs(), lessons()].concat();
    let run = |id: &str, variant: &str, edits: &[String]| {
        let lesson = current.iter().find(|lesson| lesson.id == id).expect("it is a lesson");
        Run::of(lesson.compile(variant, edits).expect("it compiles"))
    };
    let design = "design-lease";
    assert_eq!(run(design, "base", &[]).hash(), 0x0876_6872_d2b6_4931);
    let paused = run(design, "base", &["pause client-a before write#1 for 12s".into()]);
    assert!(paused.unused_edits.is_empty() && !paused.judgement.verdict.harmed());
    assert_eq!(run("redisson", "redis-py", &[]).hash(), 0xcd44_4541_4aff_5abc);
    assert_eq!(Mix::default().with(1).sum(), 0xbf2_ac63_1d94_b854);
}
