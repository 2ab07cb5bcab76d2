//! Tests of the forms of a story: deeds, live numbers, sections, editions and shuffled answers.

use lockscope_core::sim::Micros;
use lockscope_lesson as lesson;
use lockscope_lesson::PictureKind;
use lockscope_lesson::live::{self, LiveValue};

use crate::support::{race, released};

const STORY: &str = r#"+++
id = "story"
edition = 2
title = "A story"
minutes = 2
class = "correctness"
hook = "A hook."
ask = "Why?"
say = "A waits 0.5 s, e.g. for a disk. That is all."
[scenario]
system = "lease"
cells = { x = 0 }
clients.client-a.program = ["acquire", "read x", "write x = x + 1", "release"]
clients.client-b.program = ["acquire", "read x", "write x = x + 1", "release"]
[variants]
base.expect = ["x == 2"]
twin.expect = ["grants == 2"]
paused = { edits = ["pause client-a before write#1 for 12s"], expect = ["x == 1"] }
[teach]
script = [{ minute = 0, say = "Look." }]
board = "x"
discuss = [{ question = "Why?", answer = "So." }]
+++

## Calm {#calm at="end client-b" do="paused" goal="lost_updates >= 1" button="Delay A’s write"}

The TTL is [10 s](live:lease.ttl).

## Lost {#lost at="accept client-a" variant="paused"}

A was *paused* for [12 s](live:pause). [Try all](search:base).

# Remember

- one
- two
- three

# Go deeper

## Early {#early at="grant client-a" variant="paused"}

Words.
"#;

#[test]
fn a_story_has_its_deed_its_summary_and_its_deeper_parts() {
    let story = lesson::parse(STORY).expect("it parses");
    assert_eq!(lesson::check(&story).failed, []);
    let deed = story.beats[0].deed.as_ref().expect("the first beat has a deed");
    assert_eq!((&*story.beats[0].title, &*deed.button), ("Calm", "Delay A’s write"));
    assert_eq!((story.edition, story.story().len(), story.beats.len()), (2, 2, 3));
    assert_eq!(story.live_names(), ["lease.ttl", "pause"]);
    assert_eq!(story.beats[1].blocks[0].plain_text(), "A was paused for 12 s. Try all.");
    assert_eq!(story.remember.lines[0].plain_text(), "one two three");
}

#[test]
fn a_file_without_these_forms_reads_as_before() {
    assert_eq!(released("01-break-it").edition, 1);
    let titled = lesson::parse(&STORY.replace("## Lost", "## Remember")).expect("it parses");
    assert_eq!(titled.story()[1].title, "Remember");
}

#[test]
fn a_lesson_and_a_part_name_their_picture() {
    let plain = lesson::parse(STORY).expect("it parses");
    assert_eq!((plain.picture, plain.beats[1].picture), (PictureKind::History, None));
    let packed = lesson::pack(&plain);
    assert!(!packed.contains("\"picture\"") && !packed.contains("\"mark\""), "{packed}");

    let text = STORY.replace("edition = 2", "picture = \"cluster\"");
    let text = text.replace("#lost", "#lost picture=\"history\" mark=\"client-a\"");
    let packed = lesson::pack(&lesson::parse(&text).expect("it parses"));
    assert!(packed.contains(r#""picture":"cluster""#), "{packed}");
    let story = lesson::unpack(&packed).expect("it is a lesson");
    assert_eq!(story.picture, PictureKind::Cluster);
    assert_eq!(story.beats[1].picture, Some(PictureKind::History));
    assert_eq!(story.beats[1].mark.as_deref(), Some("client-a"));
}

#[test]
fn each_mistake_is_named_with_its_place() {
    let mut text = String::new();
    for (from, to) in [
        ("edition = 2", "edition = 0"),
        ("do=\"paused\"", "do=\"pased\""),
        ("do=\"paused\"", "do=\"base\""),
        ("do=\"paused\"", "do=\"twin\""),
        ("do=\"paused\"", ""),
        ("button=", "buton="),
        ("lost_updates >= 1", "grants == 2"),
        ("lost_updates >= 1", "lost_update >= 1"),
        ("lost_updates >= 1", "0 of 1 pauses do harm"),
        ("x == 2", "0 of 1 pauses do harm"),
        ("[12 s]", "[11 s]"),
        ("live:lease.ttl", "live:lease.tll"),
        ("search:base", "search:bass"),
        ("- three", ""),
        ("- three", "- [10 s](live:lease.ttl)"),
        ("# Remember", "### Summary"),
        ("# Go deeper", ""),
        ("# Go deeper", "# Go deeper\nWords."),
        ("Words.", "# Go deeper"),
        ("#early", "#early do=\"base\" button=\"Back\""),
        ("edition = 2", "picture = \"clutser\""),
        ("#lost", "#lost picture=\"both\""),
        ("#lost", "#lost mark=\"client-c\""),
    ] {
        let parsed = lesson::parse(&STORY.replace(from, to));
        let errors = parsed.map_or_else(|errors| errors, |story| lesson::check(&story).failed);
        assert_ne!(errors, [], "{to}");
        text += &format!("{from:?} -> {to:?}\n");
        text.extend(errors.iter().map(|error| format!("    {error}\n")));
    }
    expect_test::expect_file!["../../snapshots/story_mistakes.txt"].assert_eq(&text);
}

/// The exit code and the output of `lockscope check` on a folder with these files.
fn check(name: &str, files: &[&str]) -> (Option<i32>, String) {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::create_dir_all(&folder).expect("the folder can be made");
    for (index, text) in files.iter().enumerate() {
        std::fs::write(folder.join(format!("{index}-story.md")), text).expect("it can be written");
    }
    let output = std::process::Command::new(env!("CARGO_BIN_EXE_lockscope"))
        .arg("check")
        .arg(folder)
        .output()
        .expect("it starts");
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into())
}

#[test]
fn an_id_may_occur_once_in_each_edition() {
    assert_eq!(check("two-editions", &[STORY, &STORY.replace("edition = 2", "")]).0, Some(0));
    assert_eq!(check("one-edition", &[STORY, STORY]).0, Some(2));
}

#[test]
fn hints_about_length_begin_above_the_limits_and_fail_nothing() {
    let sized = |words: usize, parts: usize, sentences: usize| {
        let more = (2..parts).map(|n| format!("## More {{#more-{n} at=\"end client-b\"}}\n"));
        let text = STORY
            .replace("Words.", &"word ".repeat(words))
            .replace("# Remember", &(more.collect::<String>() + "# Remember"))
            .replace(" That is all.", &" So.".repeat(sentences - 1));
        let (code, out) = check("hints", &[&text]);
        assert_eq!(code, Some(0));
        out
    };
    assert!(!sized(45, 8, 3).contains("no failure"));
    assert!(sized(45, 8, 1).contains("1 sentence in `say`"));
    let out = sized(46, 9, 4);
    for hint in ["46 words in `#early`", "9 parts in the story", "4 sentences in `say`"] {
        assert!(out.contains(hint), "{out}");
    }
}

#[test]
fn a_live_number_replaces_its_edit_or_appends_a_setting() {
    let seconds = |n| LiveValue::Duration(Micros::from_secs(n));
    let mut case = race().edits("at 1s send resource 41; at 2s clock client-b -3s");
    for (name, value, index, edit) in [
        ("pause", seconds(20), 0, "pause client-a before write#1 for 20s"),
        ("send", LiveValue::Count(43), 1, "at 1s send resource 43"),
        ("clock", seconds(5), 2, "at 2s clock client-b -5s"),
        ("lease.ttl", seconds(30), 3, "set lease.ttl 30s"),
        ("lease.ttl", seconds(40), 3, "set lease.ttl 40s"),
    ] {
        case.edits = live::with_value(&case.run(), &case.edits, name, value).expect(name);
        let run = case.run();
        assert_eq!(case.edits[index], edit);
        assert_eq!(
            (live::value(&run, name), live::edit_index(&run, name)),
            (Some(value), Some(index))
        );
    }
    for name in ["delay", "resource.check", "send"] {
        assert_eq!(live::with_value(&case.run(), &case.edits, name, seconds(1)), None);
    }
}
