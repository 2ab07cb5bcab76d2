//! End-to-end tests of the command line: output, exit codes and error messages.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::support::words;
use lockscope::run::event;
use lockscope::sim::EventId;
use lockscope::ui::state::State;
use lockscope::ui::state::address::Route;

const RACE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/lessons/05-lease-expiration.md");

/// A minimal valid lesson. Tests insert one mistake at a time.
const SMALL: &str = r#"+++
id = "small"
title = "Small"
minutes = 5
class = "efficiency"
hook = "A hook."
say = "A word."
[scenario]
system = "lease"
cells = { balance = 100 }
[scenario.clients.client-a]
program = ["acquire", "read balance", "write balance = balance - 10", "release"]
[variants.base]
edits = ["pause client-a before write#1 for 1s"]
expect = ["grants == 1"]
[teach]
script = [{ minute = 0, say = "Look.", show = "beat" }]
board = "A -> B"
discuss = [{ question = "Why?", answer = "So." }]
+++

## A beat {#beat at="grant client-a"}

Words.
"#;

struct Said {
    code: Option<i32>,
    out: String,
    err: String,
}

fn lockscope(arguments: &[&str], input: &[u8]) -> Said {
    let mut child = Command::new(env!("CARGO_BIN_EXE_lockscope"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    // The program may exit before it has read all input.
    let _ = child.stdin.take().map(|mut stdin| stdin.write_all(input));
    let output = child.wait_with_output().expect("the program ends");
    let err = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(!err.contains("panicked") && !err.contains("backtrace"), "{err}");
    let out = String::from_utf8_lossy(&output.stdout).into_owned();
    Said { code: output.status.code(), out, err }
}

/// Checks a lesson from standard input. Returns the exit code and the errors without the file name.
fn check(text: impl AsRef<[u8]>) -> (Option<i32>, Vec<String>) {
    let said = lockscope(&["check", "-"], text.as_ref());
    assert!(said.out.ends_with(" failed\n"), "{}", said.out);
    let line = |l: &str| l.strip_prefix("-:").unwrap_or(l).to_string();
    (said.code, said.err.lines().map(line).collect())
}

/// Writes a test file into its own folder.
fn file(folder: &str, name: &str, text: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(folder);
    fs::create_dir_all(&folder).expect("a folder");
    let path = folder.join(name);
    fs::write(&path, text).expect("a file");
    path
}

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
        (&b""[..], "1:1: found an empty file, expected a line `+++`"),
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

#[test]
fn every_mistake_is_located_and_says_what_was_expected() {
    let cases = [
        ("minutes = 5", "minutes = 5\nminuts = 6", "5:1: found the key `minuts`"),
        ("minutes = 5", "minutes = 0", "4:11: found 0 minutes, expected 1 to 60"),
        ("minutes = 5", "minutes = = 5", "4:11: found invalid TOML"),
        ("title = \"Small\"", "", "2:1: the front matter has no `title`"),
        ("title", "id", "3:1: found this key a second time"),
        ("\"efficiency\"", "\"fun\"", "5:9: found the text \"fun\", expected one of"),
        ("\"lease\"", "\"leese\"", "9:11: no system `leese`; the systems are `"),
        ("variants.base", "variants.bass", "13:2: there is no variant `base`"),
        ("pause client-a", "pause client-z", "14:17: no node `client-z`; the nodes are `client-a`"),
        ("for 1s", "for -1s", "14:45: found `-`, expected a duration"),
        ("for 1s\"", "for 1s now\"", "14:48: found `now`, expected the end of the line"),
        ("before write#1", "before wriite#1", "14:11: the main program of `client-a` has no line"),
        (
            "\"acquire\"",
            "\"\u{e9} acquire\"",
            "12:13: found `\u{e9}`, expected an instruction; the nearest",
        ),
        ("balance - 10", "balnce - 10", "12:56: there is no `balnce` here"),
        ("grants == 1", "grants == 1 +", "15:25: the line ends here, expected a number"),
        (
            "grants == 1",
            "no grnt client-a",
            "15:15: no kind of event `grnt`; did you mean `grant`?",
        ),
        ("at=\"grant client-a\"", "at=\"grant client-q\"", "22:28: no node `client-q`"),
        (" at=\"grant client-a\"", "", "22:1: found no anchor, expected `{#id at=\"EVENT\"}`"),
        ("Words.", "A <b>word</b>.", "24:3: found raw HTML `<b>`"),
        ("Words.", "\u{e9} <script>x</script>", "24:3: found raw HTML `<script>`"),
        ("Words.", "[x](https://example.org)", "24:1: found a link to `https://example.org`"),
        ("[teach]", "[teech]", "16:2: found the key `teech`"),
        ("[teach]", "[teech]", "2:1: the front matter has no `teach`"),
        ("minute = 0", "minute = 10", "17:22: found minute 10, expected 0 to 9"),
        (
            "show = \"beat\"",
            "show = \"b\u{e9}at\"",
            "17:48: no part `b\u{e9}at` to show; the parts are",
        ),
        ("say = \"Look.\", ", "", "17:11: this line of the script has no `say`"),
        (
            "[{ minute = 0",
            "[{ minute = 2, say = \"x\" }, { minute = 0",
            "17:38: this minute comes before",
        ),
        ("\"Why?\"", "7", "19:25: found 7, expected a text in quotes"),
        ("[{ question", "[] # [{ question", "19:11: found no question"),
        ("Words.", "[x](#nowhere)", "24:1: no part `#nowhere`; the parts are `beat`"),
    ];
    for (from, to, said) in cases {
        assert!(SMALL.contains(from), "{from}");
        let (code, errors) = check(SMALL.replacen(from, to, 1));
        assert_eq!(code, Some(2), "{said}");
        assert!(errors.iter().any(|e| e.starts_with(said)), "{said}\n{errors:#?}");
        assert!(errors.iter().all(|e| !e.contains('\u{1b}')));
    }
}

#[test]
fn several_mistakes_are_all_reported_in_the_order_of_the_file() {
    let text = SMALL
        .replace("minutes = 5", "minutes = 500")
        .replace("\"acquire\",", "\"aquire\", \"fly\",")
        .replace("Words.", "<b>")
        .replace("pause client-a", "pause client-z");
    let (code, errors) = check(text);
    assert_eq!(code, Some(2));
    let places: Vec<&str> = errors.iter().map(|e| &e[..e.find(": ").unwrap_or(0)]).collect();
    assert_eq!(places, ["4:11", "12:13", "12:23", "14:17", "24:1"], "{errors:#?}");
}

/// These inputs try to exhaust the parser with deep nesting, long lists or long lines.
#[test]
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

/// The minimal input for `run` and `search`.
const SCENARIO: &str = r#"[scenario]
system = "lease"
[scenario.clients.client-a]
program = ["acquire", "work 1s", "release"]
"#;

#[test]
fn a_scenario_alone_runs_and_only_a_published_lesson_needs_more() {
    let fenced = format!("+++\n{SCENARIO}+++\n");
    let edited =
        format!("+++\n{SCENARIO}[variants.base]\nedits = [\"at 500ms kill client-a\"]\n+++\n");
    let manual = include_str!("../../docs/lesson-format.md");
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

/// Each typical beginner's mistake is reported with its position, its cause and a fix.
#[test]
fn a_mistake_is_told_its_cause_and_its_mend() {
    let program = |line: &str| ("\"read balance\"", format!("\"read balance\", \"{line}\""));
    let expect = |line: &str| ("\"grants == 1\"", format!("\"{line}\""));
    let edit = |line: &str| ("\"pause client-a before write#1 for 1s\"", format!("\"{line}\""));
    let cases: Vec<((&str, String), &str)> = vec![
        (program("work 1,5s"), "12:45: found `1,5s`, expected `1.5s`: decimals"),
        (program("work 1 s"), "12:45: found `1 s`, expected `1s`: the unit follows"),
        (program("work 10min"), "12:45: found `10min`, expected `10m`: the units are"),
        (program("work 1000"), "12:45: found `1000`, expected a duration such as `250ms`"),
        (
            program("aquire"),
            "12:40: found `aquire`, expected an instruction; did you mean `acquire`?",
        ),
        (
            program("unlock"),
            "12:40: found `unlock`, expected an instruction; did you mean `release`?",
        ),
        (
            program("work 1s – 2s"),
            "12:48: found `–`, expected the end of the line; write `-` for `–`",
        ),
        (
            ("\"read balance\", ", String::new()),
            "12:40: the program has not read `balance`; write `read balance` above",
        ),
        (expect("balance = 90"), "15:20: found `=`, expected the end of the line; `==` compares"),
        (
            expect("no grant client-a before end client-a"),
            "15:30: found `before`, expected the end of the line: `no` says that one event never happens, and an order is written `end client-a before grant client-a`",
        ),
        (
            expect("stalled == 0 and no reject client-a"),
            "15:29: found `no`, expected a figure; write `no reject client-a` as an assertion",
        ),
        (
            ("[\"grants == 1\"]", "\"grants == 1\"".into()),
            "15:10: found the text \"grants == 1\", expected a list of texts",
        ),
        (
            edit("pause client-a before write for 1s"),
            "14:39: found `for`, expected which `write` it is, by its number: `pause client-a before write#1 for 1s`",
        ),
        (edit("set lease.ttl=5s"), "14:24: found `=`, expected its value: `set lease.ttl 5s`"),
        (
            edit("at 1s stop client-a"),
            "14:17: found `stop`, expected what happens then; did you mean `pause`?",
        ),
        (("\"release\"]", "\"release\"".into()), "12:11: this bracket is not closed, expected `]`"),
        (
            ("client-a]", "Client-A]".into()),
            "11:19: found `Client-A`, expected an id of lower-case letters, digits and `-`; put the display name",
        ),
        (
            ("client-a]", "client-a]\ncopies = 500\nevery = \"20ms\"".into()),
            "12:10: found 500 copies, expected 1 to 60",
        ),
        (("## A beat", "##A beat".into()), "22:1: found a heading without a space"),
        (("## A beat", "    ## A beat".into()), "22:5: found an indented heading"),
        (("+++\n\n", "---\n\n".into()), "25:1: the file ends here, expected a line `+++`"),
    ];
    told(cases);
}

/// Inserts each mistake into the valid lesson and asserts the expected error message.
fn told(cases: Vec<((&str, String), &str)>) {
    for ((from, to), said) in cases {
        assert!(SMALL.contains(from), "{from}");
        let (code, errors) = check(SMALL.replacen(from, &to, 1));
        assert_eq!(code, Some(2), "{said}");
        assert!(errors.iter().any(|e| e.starts_with(said)), "{said}\n{errors:#?}");
        assert!(errors.iter().all(|e| e.matches('`').count() <= 24), "{errors:#?}");
    }
}

/// Authors bring syntax habits from other languages and tools.
#[test]
fn a_mistake_out_of_another_language_is_told_its_mend() {
    let program = |line: &str| ("\"read balance\"", format!("\"read balance\", \"{line}\""));
    let edit = |line: &str| ("\"pause client-a before write#1 for 1s\"", format!("\"{line}\""));
    let all = "[\"acquire\", \"read balance\", \"write balance = balance - 10\", \"release\"]";
    told(vec![
        (
            ("balance\"", "balance".into()),
            "12:23: this text is not closed, expected a closing quote",
        ),
        (
            ("release\"", "release".into()),
            "12:71: this text is not closed, expected a closing quote",
        ),
        (("A hook", "A \"hook\"".into()), "6:11: this quote ends the text, expected `'`"),
        (
            ("client-a]", "Client A]".into()),
            "11:19: found `Client A`, expected an id of lower-case letters, digits and `-` such as `client-a`; put the display name in `label`",
        ),
        (
            (all, all.trim_matches(['[', ']']).into()),
            "12:20: found more than one value, expected brackets around them: `program = [\"acquire\", …]`",
        ),
        (("100 }", "100 },".into()), "10:26: found `,` at the end of the line, expected none"),
        (("5\nclass", "5, class".into()), "4:12: found a second key, expected it on a line of"),
        (
            ("[variants.base]\n", String::new()),
            "13:1: found the key `edits` in the client `client-a`, expected it below a line `[variants.base]`",
        ),
        (
            ("[variants.base]", "lease.ttl = \"5s\"\n[variants.base]".into()),
            "13:1: found the key `lease` in the client `client-a`; settings such as `link.delay` belong in `[scenario.settings]`",
        ),
        (
            ("100 }", "100, value = 1 }".into()),
            "10:34: the name `value` is taken by a keyword of programs or assertions",
        ),
        (
            program("acquire, sleep 1s"),
            "12:47: found `,`, expected the end of the line; each line needs its own quotes",
        ),
        (program("acquire();"), "12:47: found `(`, expected no parentheses"),
        (program("acquire 5s"), "12:48: found `5s`, expected `within 5s`"),
        (program("acquire timeout=5s"), "12:48: found `timeout`, expected `within 5s`"),
        (program("read balance for 5s"), "12:53: found `for`, expected `within 5s`"),
        (program("release 5s"), "12:48: found `5s`, expected the end of the line"),
        (
            program("if not acquired goto out"),
            "12:47: there is no `acquired` here; the names are `balance`; the outcomes of a call are `ok`, `refused`",
        ),
        (program("send mail"), "12:40: found `send`, expected an instruction such as `job mail`"),
        (
            program("balance = 90"),
            "12:40: found `balance`, expected an instruction such as `read balance` or `write balance = …`",
        ),
        (
            program("write balance -= 10"),
            "12:54: found `-`, expected `=`, as in `balance = balance - 10`",
        ),
        (edit("set lease.ttl = '5s'"), "14:25: found `=`, expected its value: `set lease.ttl 5s`"),
        (edit("set lease.ttl to 5s"), "14:25: found `to`, expected its value: `set lease.ttl 5s`"),
        (
            edit("at 1s cut client-a {lock-service resource}"),
            "14:30: found `{`, expected one node; a cut between groups is `{a b}|{c d}`",
        ),
        (
            edit("at 1s cut {client-a} resource"),
            "14:32: found `resource`, expected `|` and a second group, as in `{a b}|{c d}`",
        ),
    ]);
}

/// One mistake causes no follow-on errors.
#[test]
fn a_mistake_is_said_once() {
    for (from, to) in [
        ("\"release\"]", "\"release\""),
        ("[\"grants == 1\"]", "\"grants == 1\""),
        ("## A beat", "##A beat"),
        ("\"read balance\", ", ""),
    ] {
        let (_, errors) = check(SMALL.replacen(from, to, 1));
        assert_eq!(errors.len(), 1, "{errors:#?}");
    }
    // An error in a program does not hide an error in an assertion.
    let (_, errors) = check(SMALL.replace("\"read balance\", ", "").replace("grants", "grant"));
    assert_eq!(errors.len(), 2, "{errors:#?}");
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
    let text = include_str!("../golden/redis-7.0/plain_del_steals.jsonl");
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
    assert!(errors.iter().any(|e| e.contains("executed 10,000 lines in a row")), "{errors:#?}");
    let short = SMALL.replace("at=\"grant client-a\"", "at=\"accept client-a\"");
    let (_, errors) = check(short.replace("cells = {", "until = \"120ms\"\ncells = {"));
    assert!(errors.iter().any(|e| e.contains("The run ends at 120ms")), "{errors:#?}");
    // The error for a missing event lists the events that do occur.
    let (_, errors) = check(SMALL.replace("at=\"grant client-a\"", "at=\"expire client-a\""));
    assert!(errors[0].contains("`client-a` has `acquire`, `believe`"), "{errors:#?}");
}

/// Neither a label from a scenario nor a very long argument may control or flood the terminal.
#[test]
fn control_characters_and_endless_words_reach_no_terminal() {
    let label = "label = \"A\\u001b[2J\\n9 lessons\"\nprogram";
    let text = SMALL.replacen("program", label, 1).replace("grants == 1", "no grant client-a");
    for command in ["run", "search", "check"] {
        let said = lockscope(&[command, "-"], text.as_bytes());
        assert!(!(said.out + &said.err).contains(['\u{1b}', '\u{7}']), "{command}");
    }
    let endless = "x".repeat(100_000);
    for edit in [endless.clone(), format!("at 3s {endless} y"), format!("set {endless} 1")] {
        let said = lockscope(&["run", RACE, "--edit", &edit], b"");
        assert_eq!(said.code, Some(2));
        assert!(said.err.len() < 1_500, "{}", said.err.len());
    }
}

#[test]
fn a_long_log_folds_what_only_repeats_itself_and_can_be_had_whole() {
    let beats = |span: &str| {
        SCENARIO.replace("work 1s", &format!("work {span}"))
            + "tasks.heartbeat = [\"loop\", \"sleep 3s\", \"renew\", \"end\"]\n"
    };
    let (short, long) =
        (beats("20s"), beats("50s").replace("[scenario]", "[scenario]\nuntil = \"1h\""));
    let long = long.replace("work 50s", "work 0.5h");
    let run =
        |text: &str, more: &[&str]| lockscope(&[&["run", "-"], more].concat(), text.as_bytes()).out;
    assert_eq!(run(&short, &[]), run(&short, &["--format", "log"]));
    let (folded, whole) = (run(&long, &[]), run(&long, &["--format", "log"]));
    assert!(whole.lines().count() > 1_000 && folded.lines().count() < 40, "{folded}");
    assert!(
        folded.contains("similar lines up to 1798.00 s") && folded.contains("`--format log`"),
        "{folded}"
    );
}

#[test]
fn mermaid_beyond_its_limit_says_so() {
    let herd = RACE.replace("05-lease-expiration", "13-herd");
    let run = |format| lockscope(&["run", &herd, "--variant", "fifty", "--format", format], b"");
    let diagram = run("mermaid");
    assert!(diagram.out.starts_with("sequenceDiagram") && diagram.out.len() > 50_000);
    assert_eq!(diagram.code, Some(0));
    assert!(diagram.err.contains("more than 50,000 characters"), "{}", diagram.err);
    assert!(run("markdown").out.contains(&format!("Note: {}", diagram.err)));
}

#[test]
fn run_prints_every_format_and_the_learners_edit_changes_the_verdict() {
    for format in ["log", "json", "mermaid", "svg", "markdown"] {
        let said = lockscope(&["run", RACE, "--format", format], b"");
        assert_eq!((said.code, said.err.as_str()), (Some(0), ""), "{format}");
        assert!(said.out.ends_with('\n') && said.out.len() > 20, "{format}");
    }
    let json = |more: &[&str]| -> serde_json::Value {
        let said = lockscope(&[&["run", RACE, "--format=json"], more].concat(), b"");
        serde_json::from_str(&said.out).expect("it is JSON")
    };
    let plain = json(&[]);
    assert_eq!(plain["hash"], json(&["--seed", "2"])["hash"], "nothing here is random");
    let fenced = json(&["--edit", "set resource.check token"]);
    assert_ne!(plain["hash"], fenced["hash"]);
    assert_eq!(fenced["hash"], json(&["--variant", "fixed"])["hash"]);
    assert_ne!(plain["hash"], json(&["--until", "9s"])["hash"]);
    let piped = lockscope(&["run", "-"], SMALL.as_bytes());
    assert_eq!(piped.code, Some(0), "{}", piped.err);
}

#[test]
fn bad_usage_is_answered_in_words_with_exit_2() {
    let cases: &[(&[&str], &str)] = &[
        (&[], "lockscope run FILE"),
        (&["fly"], "There is no command `fly`; the nearest commands are"),
        (&["sweep", RACE], "Say what to vary"),
        (
            &["sweep", RACE, "--vary", "lease.ttl=1s..2s", "--measure", "harn"],
            "did you mean `harm`",
        ),
        (&["run", "lease-expiraton"], "did you mean `lease-expiration`"),
        (&["serve", RACE], "takes the folder that it is in"),
        (&["serve", "--port", "web"], "expected a number"),
        (&["build", "no-such-folder"], "`lockscope new` starts one"),
        (&["new", "My Lesson.md"], "such as 02-late-payment.md"),
        (&["replay"], "takes the FILE of a transcript"),
        (&["link"], "takes one FILE"),
        (&["link", RACE, "--level", "hard"], "the levels are `help` and `challenge`"),
        (&["link", RACE, "--at", "grant client-b#9"], "--at: "),
        (&["link", RACE, "--at", "9999"], "there is no event 9999"),
        (&["link", RACE, "--base", "javascript:alert(1)//"], "expected the address of the page"),
        (&["link", RACE, "--base", "JavaScript:x"], "Found `JavaScript:x` for --base"),
        (&["link", RACE, "--base", "https://a.example/ b"], "expected the address of the page"),
        (
            &["link", RACE, "--edit", "at 3s pose client-a"],
            "--edit \"at 3s pose client-a\", character 7",
        ),
        (&["run"], "takes one FILE"),
        (&["run", RACE, RACE], "takes one FILE"),
        (&["run", "nowhere.md"], "nowhere.md: there is no such file"),
        (&["run", RACE, "--edits", "x"], "There is no option `--edits`"),
        (&["run", RACE, "--edit"], "`--edit` needs a value"),
        (&["run", RACE, "--seed", "-1"], "expected a whole number"),
        (&["run", RACE, "--seed", "1", "--seed", "2"], "appears twice"),
        (&["run", RACE, "--until", "-3s"], "expected a duration"),
        (&["run", RACE, "--until", "0s"], "--until: "),
        (&["run", RACE, "--why", "reject resource#9"], "--why \"reject resource#9\""),
        (&["run", RACE, "--format", "png"], "the formats are `log`"),
        (&["run", RACE, "--variant", "best"], "no variant `best`; the nearest variants are `base`"),
        (
            &["run", RACE, "--edit", "at 3s pause client-c for 1s"],
            "character 13: no node `client-c`",
        ),
        (
            &["run", RACE, "--edit", "set resource.chek x"],
            "no setting `resource.chek`; did you mean `resource.check`?",
        ),
        (&["run", RACE, "--edit", ""], "the line ends here, expected `at`"),
        (&["pack"], "takes one FILE"),
        (&["schema", "now"], "takes no `now`"),
    ];
    for (arguments, said) in cases {
        let heard = lockscope(arguments, b"");
        assert_eq!(heard.code, Some(2), "{arguments:?}");
        assert!(heard.err.contains(said), "{arguments:?}: {}", heard.err);
        assert_eq!(heard.out, "", "{arguments:?}");
    }
}

#[test]
fn a_search_counts_what_each_check_lets_pass_and_prints_what_replays_it() {
    let said = lockscope(&["search", RACE, "--format", "json"], b"");
    assert_eq!(said.code, Some(1), "{}", said.err);
    let found: serde_json::Value = serde_json::from_str(&said.out).expect("it is JSON");
    let check = |i: usize| &found["checks"][i];
    assert_eq!(check(0)["check"], "none");
    assert!(check(0)["harmful"].as_u64() > check(1)["harmful"].as_u64(), "{found:#}");
    assert_eq!(check(2)["harmful"], 0);
    // The printed replay command reproduces that harm.
    let replay = words(check(0)["first"]["replay"].as_str().expect("a command"));
    let arguments: Vec<&str> = replay[1..].iter().map(String::as_str).collect();
    let run = lockscope(&[&arguments[..], &["--format", "json"]].concat(), b"");
    let run: serde_json::Value = serde_json::from_str(&run.out).expect("it is JSON");
    assert!(run["verdict"]["corruption"].as_u64() > Some(0), "{}", run["verdict"]);

    let text = lockscope(&["search", RACE], b"").out;
    assert!(text.contains(check(0)["first"]["replay"].as_str().expect("a command")), "{text}");
    assert!(text.contains("a pause right before each of the 10 executed instructions"), "{text}");
}

#[test]
fn a_search_of_crashes_prints_a_command_that_replays_the_harm() {
    let scenario = br#"[scenario]
system = "lease"
cells = { balance = 100 }
clients.client-a.program = ["read balance", "job deposit", "write balance = balance + 10"]
"#;
    let search = |more: &[&str]| {
        lockscope(&[&["search", "-", "--faults", "crash"], more].concat(), scenario)
    };
    let found = search(&[]);
    assert_eq!(found.code, Some(1), "{}", found.out);
    assert!(found.out.contains("harm: 1 of 5 crashes"), "{}", found.out);
    let command = crate::support::words(found.out.lines().last().expect("a command"));
    let command: Vec<&str> = command.iter().skip(1).map(String::as_str).collect();
    assert!(lockscope(&command, scenario).out.contains("120"));

    let none = search(&["--goal", "overlap", "--format", "json"]);
    let json: serde_json::Value = serde_json::from_str(&none.out).expect("JSON");
    assert_eq!(none.code, Some(0));
    assert_eq!(json["crashes"][4]["harm"][0], "duplicate_work");
}

#[test]
fn a_search_that_finds_nothing_says_so_by_its_exit_code_and_what_is_not_built_is_refused() {
    let none = lockscope(&["search", RACE, "--edit", "set resource.check version"], b"");
    assert_eq!(none.code, Some(0), "{}", none.out);
    assert!(none.out.contains("version *"), "{}", none.out);
    for (arguments, said) in [
        (&["--faults", "cut"][..], "not implemented"),
        (&["--faults", "meteor"], "no fault `meteor`"),
        (&["--max-faults", "2"], "not implemented"),
        (&["--max-faults", "few"], "expected 1"),
        (&["--goal", "glory"], "the goals are `harm`"),
        (&["--format", "svg"], "the formats are"),
        (&["--variant", "nope"], "no variant `nope`"),
        (&["--edit", "explode"], "--edit \"explode\", character 1"),
        (&["--deeper", "1"], "no option `--deeper`"),
    ] {
        let refused = lockscope(&[&["search", RACE], arguments].concat(), b"");
        assert_eq!(refused.code, Some(2), "{arguments:?}: {}", refused.out);
        assert!(refused.err.contains(said), "{arguments:?}: {}", refused.err);
    }
}

#[test]
fn help_names_what_is_built_and_nothing_else() {
    let help = lockscope(&["--help"], b"");
    assert_eq!((help.code, help.err.as_str()), (Some(0), ""));
    for command in "serve list new build run search sweep check replay link pack schema".split(' ')
    {
        assert!(help.out.contains(&format!("lockscope {command}")), "{command}");
        assert_eq!(lockscope(&[command, "--help"], b"").code, Some(0));
        assert_eq!(lockscope(&["help", command], b"").code, Some(0));
    }
    let pages = help.out.split_once("manual:").and_then(|(_, rest)| rest.split_once('.'));
    for page in
        pages.expect("it names them").0.split([',', ' ', '\n']).filter(|word| word.len() > 2)
    {
        assert!(lockscope(&["help", page], b"").out.starts_with("# "), "{page}");
    }
}

#[test]
fn a_listed_name_stands_for_its_file() {
    let list = lockscope(&["list"], b"").out;
    let names: Vec<_> =
        list.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next()).collect();
    let all = [crate::support::lessons(), crate::support::cases()].concat();
    assert_eq!(names, all.iter().map(|lesson| &lesson.id).collect::<Vec<_>>());
    for (name, file) in [("herd", "lessons/13-herd.md"), ("evicted", "lessons/cases/evicted.md")] {
        assert_eq!(lockscope(&["run", name], b"").out, lockscope(&["run", file], b"").out);
    }
    assert!(lockscope(&["list", "break-it"], b"").out.contains("\n  fixed "));
}

#[test]
fn an_exported_run_is_read_again() {
    let export = |arguments: &[&str], input: &[u8]| {
        lockscope(&[&["run"], arguments, &["--format", "json"]].concat(), input)
    };
    // Tables, labels, and a file above the limit for lessons.
    let large =
        ["contention", "--variant", "twenty", "--seed", "4", "--edit", "at 1s crash client-01"];
    for arguments in [&["postgresql"][..], &["outbox-skips-a-row"], &large] {
        let first = export(arguments, b"").out;
        let again = export(&["-"], first.as_bytes());
        assert!(again.out == first && again.err.is_empty(), "{arguments:?}: {}", again.err);
    }
    let first = export(&[RACE, "--edit", "at 1s pause client-a for 12s"], b"").out;
    // PowerShell redirects output into UTF-16.
    let wide: Vec<u8> =
        format!("\u{feff}{first}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(export(&["-"], &wide).out, first);
    let edited = export(&["-"], first.replacen("for 12s", "for 2s", 1).as_bytes());
    assert!(
        edited.code == Some(0) && edited.err.contains("differs from the events"),
        "{}",
        edited.err
    );
    let cut = export(&["-"], &first.as_bytes()[..first.len() / 2]);
    assert!(cut.code == Some(2) && cut.err.contains("export the run again"), "{}", cut.err);
}

#[test]
fn a_sweep_has_the_same_rows_in_csv_and_json() {
    let sweep = |format| {
        let options = "--vary lease.ttl=5s,20s --runs 4 --measure harm,longest_wait --format";
        let options: Vec<_> = options.split(' ').collect();
        lockscope(&[&["sweep", "choose-a-ttl"], &options[..], &[format]].concat(), b"").out
    };
    let (csv, json) = (sweep("csv"), sweep("json"));
    let json: serde_json::Value = serde_json::from_str(&json).expect("it is JSON");
    let rows: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    assert_eq!(rows.len(), 5);
    for (index, row) in rows[1..].iter().enumerate() {
        assert_eq!(
            rows[0].iter().map(|key| json["rows"][index][key].to_string()).collect::<Vec<_>>(),
            *row
        );
    }
    assert_eq!([0, 2].map(|row| json["rows"][row]["mean"].as_u64()), [Some(1), Some(0)]);
    assert!(sweep("text").contains("100 %") && sweep("svg").contains("Longest wait"));
}

#[test]
fn pack_and_schema_print_json() {
    for arguments in [&["pack", RACE][..], &["schema"]] {
        let said = lockscope(arguments, b"");
        assert_eq!(said.code, Some(0), "{}", said.err);
        assert!(serde_json::from_str::<serde_json::Value>(&said.out).is_ok());
    }
}

/// `lockscope run FILE | head -1` closes the pipe while the program still writes.
#[test]
fn a_reader_that_has_seen_enough_is_no_error() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_lockscope"))
        .args(["run", RACE, "--format", "json"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    drop(child.stdout.take());
    let output = child.wait_with_output().expect("the program ends");
    assert_eq!(output.status.code(), Some(0));
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
}

#[cfg(unix)]
#[test]
fn an_argument_that_is_no_text_is_refused() {
    use std::os::unix::ffi::OsStrExt;
    let output = Command::new(env!("CARGO_BIN_EXE_lockscope"))
        .args(["run".as_ref(), std::ffi::OsStr::from_bytes(b"\xff.md")])
        .output()
        .expect("the program starts");
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(String::from_utf8_lossy(&output.stderr).lines().count(), 2);
}

#[test]
fn a_link_leads_to_the_run_that_was_asked_for() {
    let edits = ["--edit", "set resource.check token", "--edit", "at 2s crash client-b"];
    let asked = [
        &["link", RACE, "--at", "grant client-a#1", "--base", "https://example.org/x/"],
        &edits[..],
    ]
    .concat();
    let said = lockscope(&asked, b"");
    assert_eq!((said.code, said.err.as_str()), (Some(0), ""));
    let fragment = said
        .out
        .trim_end()
        .strip_prefix("https://example.org/x/")
        .expect("the base stands in front");
    let Route::Lesson { place, .. } = Route::parse(fragment) else { panic!("{fragment}") };
    let lesson = lockscope::lesson::read(Path::new(RACE)).expect("the race is there");
    let state = State::open(lesson, &place).expect("it runs");
    assert_eq!(state.notices.notes, Vec::<String>::new());
    let ran = lockscope(&[&["run", RACE, "--format", "json"], &edits[..]].concat(), b"").out;
    assert!(ran.contains(&format!("{:016x}", state.show.run.hash())));
    let kind = state.head.event.map(|e| event::kind(state.show.run.record.event(EventId(e))));
    assert_eq!(kind, Some("grant"));
    assert_eq!(Route::of(&state), fragment, "the page writes the same link");
}

#[test]
fn why_prints_how_an_event_came_about() {
    let said = lockscope(&["run", RACE, "--variant", "fixed", "--why", "reject resource#1"], b"");
    assert_eq!(said.code, Some(0), "{}", said.err);
    let lines: Vec<&str> = said.out.lines().collect();
    assert!(lines.first().is_some_and(|l| l.contains("asks for the lock")), "{}", said.out);
    assert!(said.out.contains("expires") && said.out.contains("rejects"), "{}", said.out);
    assert!(lines.last().is_some_and(|l| l.contains("needed token 42 or higher")), "{}", said.out);
}

#[test]
fn race_prints_a_scoreboard_and_refuses_bad_input() {
    let race = r#"[variants.redis]
system = "redis"
[race]
designs = ["base", "redis"]
cell = "balance"
expected = 90
script = [{ id = "down", title = "Down", shows = "So.", edits = ["at 0s kill redis-a"], correct = ["base"] }]
[teach]"#;
    let file = SMALL.replace("[teach]", race);
    let race = |options: &[&str]| lockscope(&[&["race", "-"], options].concat(), file.as_bytes());
    let text = race(&[]);
    for words in ["90, correct", "1 of 2 designs ends at 90", "does not apply to the design “Base”"]
    {
        assert!(text.out.contains(words), "{}{}", text.out, text.err);
    }
    let json = race(&["--edit", "kill client-a before read#1", "--format", "json"]).out;
    let json: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!(json["designs"][1]["finish"], "incomplete");
    assert_eq!(json["designs"][1]["crashes"]["complete"], true);
    for option in ["--script", "--edit", "--format", "--seed"] {
        let said = race(&[option, "nonsense"]);
        assert!(said.code == Some(2) && said.err.contains("nonsense"), "{}", said.err);
    }
    assert!(lockscope(&["race", RACE], b"").err.contains("no `[race]`"));
}
