//! The commands that run, search and export a lesson, and their usage errors.

use std::path::Path;
use std::process::{Command, Stdio};

use lockscope_core::run::event;
use lockscope_core::sim::EventId;
use lockscope_state::State;
use lockscope_state::links::address::Route;

use super::{RACE, SCENARIO, SMALL, lockscope};
use crate::support::words;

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
    for seed in [&endless, "1\u{1b}[2J\nforged"] {
        let said = lockscope(&["run", RACE, "--seed", seed], b"").err;
        assert!(said.len() < 1_500 && !said.contains('\u{1b}') && !said.contains("\nforged"));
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
    for format in ["log", "json", "mermaid", "svg", "story-svg", "timing-svg", "markdown"] {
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
        (&[], "Usage: lockscope <COMMAND>"),
        (&["serch"], "'search'"),
        (&["help", "fly"], "There is no command or page `fly`; the nearest commands are"),
        (&["completions", "dos"], "possible values: bash"),
        (&["run", RACE, "–seed", "2"], "expected `--seed` with two plain hyphens"),
        (&["attack", "1", "-", "—format=json"], "expected `--format=json` with two plain"),
        (&["attack", "1", "-", "--show", "task"], "cannot be used with"),
        (&["attack", "1", "--show", "task", "--format", "json"], "Leave out `--format`"),
        (&["build", "my", "lessons"], "Put quotes around"),
        (&["grade", "https://a.example/#homework=x"], "Put quotes around a link"),
        (&["sweep", "choose-a-ttl", "--variant", "base"], "--vary <RANGE>"),
        (&["race", RACE, "--variant", "base"], "unexpected argument '--variant'"),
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
        (&["replay"], "not provided:\n  <FILE>..."),
        (&["link"], "not provided:\n  <FILE>"),
        (&["link", RACE, "--level", "hard"], "possible values: help, challenge"),
        (&["link", RACE, "--at", "grant client-b#9"], "--at: "),
        (&["link", RACE, "--at", "9999"], "there is no event 9999"),
        (&["link", RACE, "--base", "javascript:alert(1)//"], "expected the address of the page"),
        (&["link", RACE, "--base", "JavaScript:x"], "'JavaScript:x' for '--base <URL>'"),
        (&["link", RACE, "--base", "https://a.example/ b"], "expected the address of the page"),
        (
            &["link", RACE, "--edit", "at 3s pose client-a"],
            "--edit \"at 3s pose client-a\", character 7",
        ),
        (&["run"], "not provided:\n  <FILE>"),
        (&["run", RACE, RACE], "unexpected argument"),
        (&["run", "nowhere.md"], "nowhere.md: there is no such file"),
        (&["run", RACE, "--edits", "x"], "a similar argument exists: '--edit'"),
        (&["run", RACE, "--edit"], "a value is required for '--edit <EDIT>'"),
        (&["run", RACE, "--seed", "-1"], "expected a whole number"),
        (&["run", RACE, "--seed", "1", "--seed", "2"], "cannot be used multiple times"),
        (&["run", RACE, "--until", "-3s"], "expected a duration"),
        (&["run", RACE, "--until", "0s"], "--until: "),
        (&["run", RACE, "--why", "reject resource#9"], "--why \"reject resource#9\""),
        (&["run", RACE, "--format", "png"], "possible values: log, json"),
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
        (&["pack"], "not provided:\n  <FILE>"),
        (&["schema", "now"], "unexpected argument 'now'"),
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
fn each_attack_replays_from_its_printed_command() {
    let found = lockscope(&["search", RACE, "--faults", "all", "--format", "json"], b"");
    assert_eq!(found.code, Some(1), "{}", found.err);
    let json: serde_json::Value = serde_json::from_str(&found.out).expect("JSON");
    for attack in json["attacks"].as_array().expect("a list") {
        let command = crate::support::words(attack["replay"].as_str().expect("a command"));
        let command: Vec<&str> = command.iter().skip(1).map(String::as_str).collect();
        let verdict =
            attack["says"].as_str().and_then(|says| says.rsplit(". ").next()?.split(':').next());
        assert!(lockscope(&command, b"").out.contains(verdict.expect("a verdict")), "{attack}");
    }
}

#[test]
fn a_search_for_harm_mentions_an_outage_and_keeps_its_exit_code() {
    let stuck = br#"[scenario]
system = "lease"
settings = { "lease.ttl" = "none" }
cells = { x = 0 }
clients.client-a.program = ["acquire", "sleep 1h"]
clients.client-b.program = ["sleep 1s", "acquire", "release"]
"#;
    for faults in ["pause", "crash", "kill"] {
        let harm = lockscope(&["search", "-", "--faults", faults], stuck);
        assert!(harm.code == Some(0) && harm.out.contains("came across an outage"), "{}", harm.out);
        let any = lockscope(&["search", "-", "--faults", faults, "--goal", "any"], stuck);
        assert!(any.code == Some(1) && any.out.contains("No progress."), "{}", any.out);
    }
}

#[test]
fn a_search_that_finds_nothing_says_so_by_its_exit_code_and_bad_options_are_refused() {
    let none = lockscope(&["search", RACE, "--edit", "set resource.check version"], b"");
    assert_eq!(none.code, Some(0), "{}", none.out);
    assert!(none.out.contains("version *"), "{}", none.out);
    for (arguments, said) in [
        (&["--faults", "cut:clinets"][..], "did you mean `clients`"),
        (&["--faults", "restart:client-a"], "`restart` cannot hit `client-a`"),
        (&["--faults", ""], "expected a list"),
        (&["--goal", "final"], "needs a `final` condition"),
        (&["--goal", "balnce > 1"], "did you mean `balance`"),
        (&["--longest", "soon"], "expected a duration"),
        (&["--faults", "meteor"], "no fault `meteor`"),
        (&["--max-faults", "4"], "expected 1 to 3"),
        (&["--max-faults", "few"], "expected 1"),
        (&["--goal", "glory"], "the goals are `any`, `harm`"),
        (&["--format", "svg"], "possible values: text, json"),
        (&["--variant", "nope"], "no variant `nope`"),
        (&["--edit", "explode"], "--edit \"explode\", character 1"),
        (&["--deeper", "1"], "unexpected argument '--deeper'"),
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
        assert!(help.out.contains(&format!("\n  {command} ")), "{command}");
        let own = lockscope(&[command, "--help"], b"");
        assert!(own.code == Some(0) && own.out.starts_with(&format!("lockscope {command}")));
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
fn each_spelling_of_a_call_prints_the_same() {
    for spellings in [
        &["help", "--help", "-h", "help help", "help --help"][..],
        &["help run", "run -h", "--help run", "help run more", "run --no --help", "run --edit -h"],
        &["help settings", "settings --help", "-h settings"],
        &["--version", "-V", "--version --help"],
        &["run herd --seed 2", "run --seed=2 herd", "run --own-edits keep herd --seed +2"],
        &["attack 1 --show task", "attack --show=task --format text 1"],
        &["link herd", "link herd --base=", "link --base '' herd"],
    ] {
        let said = Vec::from_iter(spellings.iter().map(|call| {
            let said = lockscope(&Vec::from_iter(words(call).iter().map(String::as_str)), b"");
            assert_eq!(said.code, Some(0), "{call}: {}", said.err);
            said.out
        }));
        assert!(said.iter().all(|out| *out == said[0]), "{spellings:?}");
    }
    for base in ["-site/", "--seed", "--"] {
        assert!(lockscope(&["link", "--base", base, RACE], b"").out.starts_with(base), "{base}");
    }
}

#[test]
fn each_shell_gets_a_script_that_knows_the_flags() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let said = lockscope(&["completions", shell], b"");
        assert_eq!((said.code, said.err.as_str()), (Some(0), ""), "{shell}");
        assert!(said.out.contains("lockscope") && said.out.contains("max-faults"), "{shell}");
    }
}

#[test]
fn help_prints_each_page_of_the_lesson_format() {
    let help = lockscope(&["help"], b"").out;
    let (_, listed) = help.split_once("manual:").expect("it names the pages");
    for (name, title) in [
        ("format", "The lesson format"),
        ("settings", "Settings and systems"),
        ("programs", "Programs"),
        ("edits", "Variants and edits"),
        ("redis", "Redis"),
        ("assertions", "Assertions"),
        ("teaching-material", "Teaching material"),
        ("examples", "Example lessons"),
    ] {
        assert!(listed.contains(&format!(" {name},")), "{name}");
        // A command with the same name would hide the page.
        let page = lockscope(&["help", name], b"");
        assert_eq!((page.code, page.err.as_str()), (Some(0), ""), "{name}");
        assert!(page.out.starts_with(&format!("# {title}")), "{name}");
    }
    assert!(lockscope(&["help", "manual"], b"").out.contains("## Reference"));
}

#[test]
fn no_arguments_are_bad_usage_and_print_the_help_line_by_line() {
    let bare = lockscope(&[], b"");
    assert_eq!((bare.code, bare.out.as_str()), (Some(2), ""));
    assert_eq!(bare.err, lockscope(&["help"], b"").out);
}

#[test]
fn a_listed_name_stands_for_its_file() {
    let list = lockscope(&["list"], b"").out;
    let (list, _) = list.split_once("\nProblems\n").unwrap();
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
    let typo = export(&["-"], first.replacen("\"settings\"", "\"setings\"", 1).as_bytes());
    assert!(typo.code == Some(2) && typo.err.contains("`scenario.setings`"), "{}", typo.err);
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
    let lesson = lockscope_lesson::read(Path::new(RACE)).expect("the race is there");
    let state = State::open(lesson, &place).expect("it runs");
    assert_eq!(state.page.link_notes(), Vec::<String>::new());
    let ran = lockscope(&[&["run", RACE, "--format", "json"], &edits[..]].concat(), b"").out;
    assert!(ran.contains(&format!("{:016x}", state.show().run.hash())));
    let kind = state.head().event.map(|e| event::kind(state.show().run.record.event(EventId(e))));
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
