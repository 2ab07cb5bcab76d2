//! Tests of blocks, conditions and `spawn`, and of the limits of a program.

use lockscope_core::run::{compile, event};
use lockscope_core::sim::{Discard, LONGEST_LINE, MOST_LINES, MOST_NESTED, Micros, ProcId};
use lockscope_core::systems::Registry;

use crate::support::{Case, Draws, counters, seeds, when};

pub fn alone(program: &str) -> Case {
    Case::new(&[("x", 0)]).client("client-a", "0s", program)
}

/// Asserts that a case has one error, whose path ends in `place`.
#[track_caller]
pub fn is_refused(case: &Case, place: &str, words: &str) {
    let errors = compile(&case.scenario, &case.edits, &Registry::standard()).err();
    let errors = errors.unwrap_or_default();
    assert!(
        matches!(&errors[..], [e] if e.place.path.join(".").ends_with(place) && e.message.contains(words)),
        "expected `{words}` at {place}: {errors:#?}"
    );
}

/// One random program, with blocks and with jumps.
struct Twins {
    draws: Draws,
    blocks: String,
    jumps: String,
    labels: u32,
}

impl Twins {
    fn add(&mut self, blocks: &str, jumps: &str) {
        self.blocks += &format!("{blocks};");
        self.jumps += &format!("{jumps};");
    }

    fn label(&mut self) -> String {
        self.labels += 1;
        format!("l{}", self.labels)
    }

    /// A condition, and lines that compute the same truth into the returned local.
    fn condition(&mut self, depth: u32) -> (String, String, String) {
        let t = self.label();
        if depth == 0 || self.draws.up_to(1) == 0 {
            let test =
                self.draws.pick(&["ok", "not ok", "refused", "rejected", "lost", "n < 3", "x > n"]);
            return (test.into(), format!("let {t} = 1; if {test} goto {t}; let {t} = 0; {t}:"), t);
        }
        let (a, b) = (self.condition(depth - 1), self.condition(depth - 1));
        let (not, op) = (self.draws.pick(&["", "not "]), self.draws.pick(&["and", "or"]));
        let lines = format!("{}; {}; let {t} = {not}({} {op} {})", a.1, b.1, a.2, b.2);
        (format!("{not}({} {op} {})", a.0, b.0), lines, t)
    }

    fn unless(&mut self, word: &str, label: &str) {
        let (condition, lines, truth) = self.condition(2);
        self.add(&format!("{word} {condition}"), &format!("{lines}; if not {truth} goto {label}"));
    }

    /// `around` has the labels for `continue` and `break`.
    fn body(&mut self, depth: u32, around: Option<(&str, &str)>) {
        for _ in 0..=self.draws.up_to(1) {
            let line = self.draws.pick(&[
                "acquire within 1s",
                "release",
                "check",
                "read x",
                "write x = n where x < n",
                "let n = n + 1",
            ]);
            // Each place sleeps for another time, so the hash shows the path.
            let line = format!("{line}; sleep {}ms", 100 + self.draws.up_to(300));
            self.add(&line, &line);
            match self.draws.up_to(3) {
                0 => self.leave(around),
                _ if depth > 0 => self.block(depth - 1, around),
                _ => {}
            }
        }
    }

    fn leave(&mut self, around: Option<(&str, &str)>) {
        let mut ways = vec![("stop", "finish")];
        ways.extend(around.into_iter().flat_map(|(top, out)| [("continue", top), ("break", out)]));
        let ((word, to), (condition, lines, truth)) = (self.draws.pick(&ways), self.condition(1));
        let (open, close) = self.draws.pick(&[("", ""), (";", "; end")]);
        self.add(
            &format!("if {condition}{open} {word}{close}"),
            &format!("{lines}; if {truth} goto {to}"),
        );
    }

    fn block(&mut self, depth: u32, around: Option<(&str, &str)>) {
        let (top, out) = (self.label(), self.label());
        let word = self.draws.pick(&["if", "if", "while", "loop", "repeat 3"]);
        self.add("", &format!("let {top} = 0; {top}:"));
        match word {
            "if" => {
                for word in ["if", "else if"].into_iter().take(1 + self.draws.up_to(1) as usize) {
                    let next = self.label();
                    self.unless(word, &next);
                    self.body(depth, around);
                    self.add("", &format!("goto {out}; {next}:"));
                }
                if self.draws.up_to(1) == 0 {
                    self.add("else", "");
                    self.body(depth, around);
                }
                return self.add("end", &format!("{out}:"));
            }
            "while" => self.unless(word, &out),
            "loop" => self.add(word, ""),
            _ => self.add(word, &format!("if {top} == 3 goto {out}; let {top} = {top} + 1")),
        }
        self.body(depth, Some((&top, &out)));
        if word == "while" || self.draws.up_to(2) == 0 {
            self.add("end", &format!("goto {top}"));
        } else {
            self.unless("until", &top);
        }
        self.add("", &format!("{out}:"));
    }
}

#[test]
fn random_structured_programs_equal_their_goto_form() {
    for seed in seeds(300) {
        let (blocks, jumps) = (String::new(), String::new());
        let mut twins = Twins { draws: Draws::new(seed), blocks, jumps, labels: 0 };
        twins.add("let n = 0; read x", "let n = 0; read x");
        twins.body(2, None);
        twins.add("", "finish:");
        if twins.jumps.matches(';').count() <= MOST_LINES {
            let hash = |program| counters("lease", program, "300ms").until("10s").run().hash();
            assert_eq!(hash(&twins.blocks), hash(&twins.jumps), "{}", twins.blocks);
        }
    }
}

#[test]
fn the_new_words_are_still_names() {
    for name in "until while else continue spawn random fence as stop break".split(' ') {
        let program = format!(
            "let {name} = 1; if {name} goto {name}; stop; {name}:; if {name}; write x = {name}; end"
        );
        alone(&program).expect("x == 1");
    }
}

#[test]
fn one_mistake_gives_one_error_at_its_line() {
    for (program, line, words) in [
        ("read x; while x < 3; read x", "1", "this `while` has no `end`"),
        ("loop; read x; if ok; work 1s; until ok", "2", "this `if` has no `end`"),
        ("read x; until ok", "1", "write `loop` above"),
        ("if ok; else; else; end", "2", "already has its `else`"),
        ("else; end", "0", "without an open `if`"),
        ("if failed; end", "0", "the outcomes of a call are"),
        ("if ok == 1 stop", "0", "an outcome is no number"),
        ("read x; if x = 1; end", "1", "`==` compares"),
        ("loop; spawn a; break; end; end", "2", "only inside a loop"),
        ("out:; spawn a; goto out; end", "2", "no label `out`"),
        ("spawn a; work 1s; worc 1s; end", "2", "did you mean `work`?"),
        ("spawn main; end", "0", "already a task `main`"),
        ("spawn 1; end", "0", "`spawn heartbeat`"),
        ("spawn a; spawn b; end; end", "1", "move this block out"),
    ] {
        is_refused(&alone(program), line, words);
    }
    let mut indented = alone("");
    indented.scenario.clients.get_mut("client-a").unwrap().program =
        ["loop", "  if ok # why", "    break", "end"].map(String::from).into();
    is_refused(&indented, "1", "this `if` has no `end`");
}

#[test]
fn a_program_past_a_limit_is_refused_with_one_error() {
    let nested = |depth| alone(&("if ok;".repeat(depth) + "write x = 1;" + &"end;".repeat(depth)));
    nested(MOST_NESTED).expect("x == 1");
    is_refused(&nested(MOST_NESTED + 1), ".32", "at most 32 deep");
    is_refused(&alone(&"nonsense;".repeat(100_000)), ".400", "at most 400 lines");
    let sum = |terms| alone(&format!("write x = 1{}", "+0".repeat(terms)));
    sum(LONGEST_LINE / 2 - 6).expect("x == 1");
    is_refused(&sum(1_000_000), ".0", "at most 2000 characters");
    is_refused(&alone(&format!("if ok{} stop;", " or ok".repeat(300)).repeat(400)), ".2", "800");
}

#[test]
fn a_spawned_task_runs_from_its_line_until_it_is_stopped() {
    let run = alone("acquire; spawn beat; loop; sleep 3s; renew; end; end; work 7s; stop beat; work 9s; write x = 1").run();
    assert_eq!(when(&run, "renew", "client-a", 1), Micros::from_millis(3_100));
    assert_eq!(run.record.events.iter().filter(|e| event::kind(e) == "renew").count(), 2);
    assert!(lockscope_narrate::log(&run).contains("Client A starts its task “beat”."));
    let mut world = run.compiled.world();
    assert_eq!(world.source_line(ProcId(0), 1), None);
    world.run_until(Micros::from_secs(1), &mut Discard);
    assert_eq!([0, 1].map(|task| world.source_line(ProcId(0), task)), [Some((0, 7)), Some((0, 3))]);
    assert_eq!(run.compiled.line_of(ProcId(0), "work", 2), Some(9));
    assert_eq!(run.compiled.line_of(ProcId(0), "write", 2), None);
}

#[test]
fn a_task_that_starts_anew_ignores_its_earlier_timers_and_replies() {
    for first in ["read x", "sleep 100ms", "work 100ms"] {
        let run = alone(&format!(
            "repeat 2; spawn a; {first}; write x = 1; end; sleep 60ms; end; sleep 1s"
        ))
        .run();
        assert_eq!(when(&run, "write", "client-a", 1), Micros::from_millis(160), "{first}");
    }
}
