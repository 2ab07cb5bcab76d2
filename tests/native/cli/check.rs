//! `lockscope check`: which files it reads, in which forms, and how it sums up.

use std::fs;

use super::{SCENARIO, SMALL, check, file, lockscope};

#[test]
fn the_small_lesson_is_fine_before_it_is_spoilt() {
    assert_eq!(check(SMALL), (Some(0), vec![]));
    // CRLF line endings and a byte-order mark are accepted.
    assert_eq!(check(SMALL.replace('\n', "\r\n")), (Some(0), vec![]));
    assert_eq!(check(format!("\u{feff}{SMALL}")), (Some(0), vec![]));
}

#[test]
fn what_is_no_lesson_at_all_is_said_at_its_first_place() {
    for (text, said) in [
        (&b""[..], "1:1: found an empty file, expected a lesson or a scenario"),
        (b"# Hello\n", "1:1: found `# Hello`, expected a line `+++`"),
        (b"+++\nid = \"x\"\n", "3:1: the file ends here, expected a line `+++`"),
        ("+++\nx = \"\u{e9}\u{e9}".as_bytes(), "2:8: the file ends here"),
        (b"+++\nW \xff", "2:3: found the byte 0xff, expected text in UTF-8; save the file again"),
        (&[b'x'; 10 * 1024 * 1024], "1:1: found a file of more than 1 MiB"),
    ] {
        let (code, errors) = check(text);
        assert_eq!(code, Some(2), "{said}");
        assert_eq!(errors.len(), 1, "{errors:?}");
        assert!(errors[0].starts_with(said), "{errors:?}");
    }
}

/// These inputs try to exhaust the parser with deep nesting, long lists or long lines.
#[test]
#[ignore = "long"]
fn hostile_input_is_refused_quickly_and_without_a_panic() {
    let hostile = [
        SMALL.replace("= 5", &format!("= {}", "[".repeat(100_000))),
        SMALL.replace("minutes = 5", &"x = = 5\n".repeat(100_000)),
        SMALL.replace("grants == 1", &format!("1{}", "+1".repeat(300_000))),
        SMALL.replace("\"acquire\",", &"\"fly\",".repeat(100_000)),
        SMALL.replace("cells = {", &format!("cells = {{ {}", "a = 1,".repeat(100_000))),
        SMALL.replace("title", &format!("title = “{}", "“,“a".repeat(100_000))),
        format!("{SMALL}\n{}x", "> ".repeat(5_000)),
        format!("{SMALL}\n{}", "<b>".repeat(200_000)),
    ];
    for text in hostile {
        let (code, errors) = check(&text);
        assert_eq!(code, Some(2), "{}", &text[..80]);
        assert!((1..=101).contains(&errors.len()), "{}", errors.len());
    }
    assert_eq!(check(format!("{SMALL}\n{}a", "*".repeat(100_000))).0, Some(0));
}

#[test]
fn an_assertion_that_fails_says_what_the_run_gave_and_exits_with_1() {
    let (code, errors) = check(SMALL.replace("grants == 1", "grants == 2"));
    assert_eq!(code, Some(1));
    assert_eq!(errors, ["15:12: in the run of `base`: grants == 1; expected `grants == 2`"]);
    let (_, errors) = check(SMALL.replace("grants == 1", "accept client-a value 80"));
    assert!(errors[0].contains("`accept client-a#1` value 90"), "{errors:?}");
    let (_, errors) = check(SMALL.replace("grants == 1", "duplicate_work == 0"));
    assert!(errors[0].contains("does not arise"), "{errors:?}");
    let (code, errors) = check(SMALL.replace("at=\"grant client-a\"", "at=\"reject client-a\""));
    assert_eq!(code, Some(1));
    assert!(errors[0].starts_with("22:22: there is no `reject client-a`"), "{errors:?}");
}

#[test]
fn check_reads_folders_and_sums_up_in_its_last_line() {
    file("sums", "01-small.md", SMALL);
    file("sums", "README.md", "not a lesson");
    let bad = SMALL.replace("grants == 1", "grants == 2").replace("\"small\"", "\"bad\"");
    let folder = file("sums/more", "02-bad.md", &bad);
    let folder = folder.parent().and_then(|p| p.parent()).expect("a folder");
    let said = lockscope(&["check", &folder.display().to_string()], b"");
    assert_eq!(said.code, Some(1), "{}", said.err);
    assert_eq!(said.out.lines().last(), Some("2 lessons, 3 assertions passed, 1 failed"));
    assert!(said.err.contains("02-bad.md:15:12: "), "{}", said.err);
    let said = lockscope(&["check", "no-such-folder"], b"");
    assert_eq!(said.code, Some(2));
    assert_eq!(
        said.err,
        "no-such-folder: there is no such file, and `lockscope list` has no such lesson\n"
    );
    let said = lockscope(&["check"], b"");
    assert_eq!(said.code, Some(2));
}

#[test]
fn a_file_bears_the_id_of_its_lesson() {
    let path = file("ids", "03-other.md", SMALL).display().to_string();
    let said = lockscope(&["check", &path], b"");
    assert_eq!(said.code, Some(2));
    assert!(said.err.contains(":1:1: found the id `small`"), "{}", said.err);
    // `run` does not compare the id with the file name.
    assert_eq!(lockscope(&["run", &path], b"").code, Some(0));
}

#[test]
fn a_wrong_id_gets_one_error_with_the_whole_rule() {
    for (from, to, advice) in [
        ("id = \"small\"", "id = \"2pc\"", "starts with a letter"),
        ("id = \"small\"", "id = 3", "expected a text in quotes"),
        ("[teach]", "[variants.2pc]\nexpect = [\"grants == 1\"]\n[teach]", "starts with a letter"),
        ("Words.", "Words.\n\n## More {#2pc at=\"end client-a\"}\n\nMore.", "starts with a letter"),
    ] {
        let path = file("wrong-id", "01-small.md", &SMALL.replacen(from, to, 1));
        let err = lockscope(&["check", path.to_str().unwrap()], b"").err;
        assert!(err.lines().count() == 1 && err.contains(advice), "{to}: {err}");
    }
}

#[test]
fn the_sandbox_and_a_design_are_checked_only_with_their_folder() {
    for name in ["sandbox.toml", "designs/design-claim.toml"] {
        let said = lockscope(&["check", &format!("lessons/{name}")], b"");
        let is_told = said.err.lines().count() == 1 && said.err.contains("check that folder");
        assert!(is_told && said.code == Some(2), "{}", said.err);
    }
}

#[test]
fn copies_of_a_lesson_and_what_editors_add_to_its_name_change_nothing() {
    let names = ["01-small - Copy.md", "01-small (1).md", "01-small.md.txt", "01-SMALL.MD"];
    for name in names.into_iter().chain(["Copy of 01-small.md", "small copy 2.md"]) {
        let path = file("copies", name, SMALL).display().to_string();
        let said = lockscope(&["check", &path], b"");
        assert_eq!((said.code, said.err.as_str()), (Some(0), ""), "{name}");
        fs::remove_file(&path).expect("it is there");
    }
    for name in ["02-small.MD", "notes.docx", "plan.png", ".hidden"] {
        file("copies", name, SMALL);
    }
    let folder = file("copies", "03-small.md.txt", &SMALL.replace("\"small\"", "\"other\""));
    let folder = folder.parent().expect("a folder").display().to_string();
    let said = lockscope(&["check", &folder], b"");
    // The second lesson is parsed, and its id does not match its file name.
    assert!(said.err.contains("03-small.md.txt:1:1: found the id `other`"), "{}", said.err);
    assert!(said.out.contains("notes.docx and 1 more: skipped"), "{}", said.out);
    assert!(said.out.ends_with("\n2 lessons, 2 assertions passed, 1 failed\n"), "{}", said.out);
}

#[test]
fn a_scenario_alone_runs_and_only_a_published_lesson_needs_more() {
    let fenced = format!("+++\n{SCENARIO}+++\n");
    let edited =
        format!("+++\n{SCENARIO}[variants.base]\nedits = [\"at 500ms kill client-a\"]\n+++\n");
    let manual = include_str!("../../../docs/lesson-format.md").replace("\r\n", "\n");
    let example = manual.split("```toml\n").nth(1).and_then(|rest| rest.split("```").next());
    for text in [SCENARIO, &fenced, &edited, example.expect("the manual has an example")] {
        let ran = lockscope(&["run", "-"], text.as_bytes());
        assert_eq!((ran.code, ran.err.as_str()), (Some(0), ""), "{text}");
        let searched = lockscope(&["search", "-"], text.as_bytes());
        assert_ne!(searched.code, Some(2), "{}", searched.err);
        let (code, errors) = check(text);
        assert_eq!(code, Some(2));
        assert!(errors.iter().any(|e| e.ends_with("the front matter has no `hook`")), "{errors:?}");
        assert!(errors.last().is_some_and(|e| e.contains("`lockscope run`")), "{errors:?}");
        let linked = lockscope(&["link", "-"], text.as_bytes());
        assert_eq!((linked.code, linked.out.as_str()), (Some(2), ""));
        assert!(linked.err.contains("has no `id`"), "{}", linked.err);
        assert!(linked.err.contains("the page needs a complete lesson"), "{}", linked.err);
    }
    assert!(
        lockscope(&["run", "-"], edited.as_bytes()).out.contains("Client A crashes"),
        "its edit counts"
    );
}

#[test]
fn a_lesson_is_the_same_in_every_form_in_which_it_is_saved() {
    let curly = SMALL
        .replace("\"Small\"", "“Small”")
        .replace("\"acquire\"", "“acquire”")
        .replace("minutes = ", "minutes\u{a0}=\u{a0}")
        .replace(
            "## A beat {#beat at=\"grant client-a\"}",
            "##\u{a0}A beat {#beat\u{a0}at=“grant client-a”}",
        );
    let wide: Vec<u8> =
        format!("\u{feff}{SMALL}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let packed = lockscope(&["pack", "-"], SMALL.as_bytes()).out;
    for form in [curly.into_bytes(), wide, SMALL.replace('\n', "\r").into_bytes()] {
        let said = lockscope(&["pack", "-"], &form);
        assert_eq!((said.err.as_str(), &said.out), ("", &packed));
    }
    // Tables and URLs render as plain text, so `check` warns about them.
    let said =
        lockscope(&["check", "-"], SMALL.replace("Words.", "|a|\n|--|\nhttps://x.org").as_bytes());
    assert_eq!(said.code, Some(0));
    assert!(said.out.contains("-:25:1: tables are not supported"), "{}", said.out);
    assert!(said.out.contains("-:26:1: an address does not become a link"), "{}", said.out);
}

#[test]
fn a_transcript_is_the_same_in_every_form_in_which_it_is_saved() {
    let text = include_str!("../../golden/redis-7.0/plain_del_steals.jsonl").replace("\r\n", "\n");
    let whole = lockscope(&["replay", "-"], text.as_bytes());
    assert_eq!(whole.code, Some(0), "{}", whole.err);
    let marked = format!("\u{feff}{text}");
    let wide: Vec<u8> = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
    for form in [marked.into_bytes(), wide, text.replace('\n', "\r\n").into_bytes()] {
        let said = lockscope(&["replay", "-"], &form);
        assert_eq!((said.err.as_str(), said.out.as_str()), ("", whole.out.as_str()));
    }
    let said = lockscope(&["replay", "-"], b"{}\n\xfc");
    assert!(
        said.err.starts_with("-:2: found the byte 0xfc, expected text in UTF-8"),
        "{}",
        said.err
    );
}

#[test]
fn check_says_why_a_run_ended_before_its_events() {
    let never = SMALL.replace("\"acquire\",", "\"loop\", \"let x = 1\", \"end\", \"acquire\",");
    let (_, errors) = check(&never);
    assert!(errors.iter().any(|e| e.contains("executed too many lines in a row")), "{errors:#?}");
    let short = SMALL.replace("at=\"grant client-a\"", "at=\"accept client-a\"");
    let (_, errors) = check(short.replace("cells = {", "until = \"120ms\"\ncells = {"));
    assert!(errors.iter().any(|e| e.contains("The run ends at 120ms")), "{errors:#?}");
    // A program that loops never finishes, so more time would not help.
    let endless = SMALL.replace("\"release\"", "\"release\", \"loop\", \"sleep 10s\", \"end\"");
    let (_, errors) = check(endless.replace("grants == 1", "grants == 2"));
    assert!(errors.len() == 1 && !errors[0].contains("until"), "{errors:#?}");
    // The error for a missing event lists the events that do occur.
    let (_, errors) = check(SMALL.replace("at=\"grant client-a\"", "at=\"expire client-a\""));
    assert!(errors[0].contains("`client-a` has `acquire`, `believe`"), "{errors:#?}");
}

#[test]
fn a_playground_can_be_checked_alone() {
    let playground = include_str!("../../../lessons/playground.toml");
    for (text, code, words) in [
        (playground.to_owned(), 0, "every scenario passed"),
        (playground.replace("10s", "1h"), 2, "in the variant `base`, nobody"),
        (
            playground.replacen("[variants.base]", "[variants.base]\nexpect = ['grants == 99']", 1),
            2,
            "expected `grants == 99`",
        ),
    ] {
        let path = file("only-playground", "playground.toml", &text);
        let said = lockscope(&["check", path.to_str().unwrap()], b"");
        let printed = format!("{}{}", said.out, said.err);
        assert!(said.code == Some(code) && printed.contains(words), "{printed}");
    }
}

#[test]
fn a_playground_that_cannot_lose_money_fails_the_check_of_its_folder() {
    let playground = include_str!("../../../lessons/playground.toml");
    let lesson = file("with-playground", "01-small.md", SMALL);
    let check_with = |text: &str| {
        file("with-playground", "playground.toml", text);
        lockscope(&["check", lesson.parent().unwrap().to_str().unwrap()], b"")
    };
    let said = check_with(playground);
    assert!(said.code == Some(0) && !said.out.contains("skipped"), "{}{}", said.out, said.err);
    let said = check_with(&playground.replace("10s", "1h"));
    assert_eq!(said.code, Some(2));
    assert!(said.err.contains("playground.toml: in the variant `base`, nobody"), "{}", said.err);
}

#[test]
fn scenarios_that_fail_on_the_newest_edition_get_the_newest_one_that_they_pass() {
    let lesson = file("older-scenarios", "01-small.md", SMALL);
    let check_with = |timeout: &str| {
        let scenario = format!(
            "[[scenarios]]\ntab = 'zookeeper'\nname = 'own'\ntitle = 'Own'\n[[scenarios.stops]]\n\
             at = 'believe client-a'\nexpect = ['setting session.timeout {timeout}']"
        );
        file("older-scenarios", "playground.toml", &scenario);
        let said = lockscope(&["check", lesson.parent().unwrap().to_str().unwrap()], b"");
        (said.code, format!("{}{}", said.out, said.err))
    };
    let (code, printed) = check_with("10s");
    assert!(code == Some(0) && !printed.contains("edition"), "{printed}");
    let (code, printed) = check_with("4s");
    assert!(code == Some(0) && printed.contains("The scenarios pass on edition 5"), "{printed}");
    let (code, printed) = check_with("7s");
    assert!(code == Some(2) && !printed.contains("edition"), "{printed}");
}

#[test]
fn a_scenario_gets_no_earlier_edition_that_has_its_name_too() {
    let scenario = "[[scenarios]]\ntab = 'zookeeper'\nname = 'holder-cut-off'\ntitle = 'Own'\n\
        [[scenarios.stops]]\nat = 'believe client-a'";
    let path = file("taken-name", "playground.toml", scenario);
    let said = lockscope(&["check", path.to_str().unwrap()], b"");
    assert!(
        said.code == Some(0) && said.out.contains("pass on edition"),
        "{}{}",
        said.out,
        said.err
    );
}

#[test]
fn a_mistyped_key_of_the_course_fails_the_check_of_its_folder() {
    let lesson = file("with-bad-course", "01-small.md", SMALL);
    file("with-bad-course", "course.toml", "built_in_lesson = true\n");
    let said = lockscope(&["check", lesson.parent().unwrap().to_str().unwrap()], b"");
    assert_eq!(said.code, Some(2));
    assert!(
        said.err.contains("course.toml") && said.err.contains("built_in_lesson"),
        "{}",
        said.err
    );
}
