//! Compares a verdict's evidence and the log with what random programs really saw.
//!
//! The programs report that themselves: after each call and branch they sleep for a few
//! microseconds, whose number encodes the line and its result. So the oracle reads only the record.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Run, compile};
use lockscope_core::sim::{EventId, Outcome, ProcId, What};
use lockscope_core::systems::Registry;
use lockscope_narrate::{EvidenceRow, Tone, explained, explained_for_goal, moment, sentence};

use crate::support::{
    Case, Draws, cases, random_faults, replay_hint, replaying, seeds, usual_or_full,
};

const RESULTS: [&str; 8] =
    ["ok", "refused", "rejected", "timeout", "lost", "closed", "true", "false"];

const LIBRARY: [&str; 7] = [
    "acquire within 3s",
    "acquire",
    "release",
    "renew",
    "read x",
    "write x = x + 1",
    "write x = v",
];

const SYSTEMS: [(&str, &[&str]); 7] = [
    ("lease", &["acquire as v"]),
    ("etcd", &["acquire as v"]),
    ("dynamodb", &[]),
    (
        "redis",
        &[
            "SET lock 7 NX PX 4000",
            "GET lock as v",
            "DEL lock",
            "INCR lock as v",
            "GETSET lock v as v",
            "PEXPIRE lock 3000",
            "EVAL \"redis.call('setex', KEYS[1], 3, ARGV[1]) return 1\" 1 lock 7",
            "EVAL \"return redis.call('del', ARGV[1])\" 1 lock v",
        ],
    ),
    ("redlock", &["SET lock 7 NX PX 4000 on all as v", "DEL lock on all", "GET lock on 2 as v"]),
    (
        "zookeeper",
        &[
            "create lock ephemeral sequential as v",
            "getChildren lock",
            "delete lock/v",
            "exists lock/0 watch",
        ],
    ),
    (
        "postgres",
        &[
            "BEGIN",
            "COMMIT",
            "INSERT INTO guard (id) VALUES (1)",
            "SELECT id AS v FROM guard",
            "DELETE FROM guard",
        ],
    ),
];

const CONDITIONS: [&str; 8] = [
    "ok",
    "not ok",
    "x > 0",
    "v == 7 or x == 1",
    "ok and v > 0",
    "not (refused or x > 1)",
    "(timeout or v == 0) and not rejected",
    "refused or ok and x == 0",
];

struct Writer<'w> {
    lines: Vec<String>,
    calls: Vec<&'static str>,
    draws: &'w mut Draws,
}

impl Writer<'_> {
    fn add(&mut self, line: &str) -> usize {
        self.lines.push(line.into());
        self.lines.len() - 1
    }

    fn report(&mut self, line: usize, result: &str) {
        let code = RESULTS.iter().position(|own| *own == result).unwrap();
        self.add(&format!("sleep {}us", 10 * line + code));
    }

    fn call(&mut self) {
        let call = self.draws.pick(&self.calls);
        let line = self.add(call);
        for (index, outcome) in Outcome::ALL.map(Outcome::word).into_iter().enumerate() {
            self.add(&format!("{}if {outcome}", if index > 0 { "else " } else { "" }));
            self.report(line, outcome);
        }
        self.add("end");
    }

    fn statement(&mut self) {
        let condition = self.draws.pick(&CONDITIONS);
        match self.draws.up_to(6) {
            0 => _ = self.add("work 2s"),
            1 => {
                let line = self.add(&format!("if {condition}"));
                self.report(line, "true");
                self.call();
                self.add("else");
                self.report(line, "false");
                self.add("end");
            }
            2 => {
                self.add("loop");
                self.call();
                let line = self.add(&format!("if {condition} break"));
                self.report(line, "false");
                self.add("sleep 1s");
                self.add("end");
                self.report(line, "true");
            }
            _ => self.call(),
        }
    }
}

/// With `may_spawn`, a client may have a second task, whose calls store nothing.
fn random_run(seed: u64, may_spawn: bool) -> Option<Run> {
    let mut draws = Draws::new(seed);
    let (system, own) = draws.pick(&SYSTEMS);
    let mut case = Case::new(&[("x", 0)]).system(system).seed(seed).until("25s");
    if system == "postgres" {
        case.scenario.tables.insert("guard".into(), Vec::new());
    }
    for (client, start) in [("client-a", "0s"), ("client-b", "700ms")] {
        let calls = match own {
            [] | [_] => [&LIBRARY[..], own].concat(),
            _ if draws.up_to(3) == 0 => LIBRARY.to_vec(),
            _ => [own, &LIBRARY[4..]].concat(),
        };
        let lines = Vec::from(["let v = 0", "let x = 0"].map(String::from));
        let mut writer = Writer { lines, calls, draws: &mut draws };
        if may_spawn && writer.draws.up_to(2) == 0 {
            let all = writer.calls.clone();
            writer.calls.retain(|call| {
                !call.contains(" as ") && !call.contains(" AS ") && *call != "read x"
            });
            writer.add("spawn");
            (0..=writer.draws.up_to(2)).for_each(|_| writer.call());
            writer.add("end");
            writer.calls = all;
        }
        (0..=writer.draws.up_to(5)).for_each(|_| writer.statement());
        case = case.client(client, start, "");
        case.scenario.clients.get_mut(client)?.program = writer.lines;
    }
    compile(&case.scenario, &[], &Registry::standard()).ok()?;
    let case = random_faults(case, &mut draws, 8_000);
    Some(Run::of(compile(&case.scenario, &case.edits, &Registry::standard()).ok()?))
}

/// What a client reports after an event, until it crashes: the event, the line and its result.
fn reports(run: &Run, client: ProcId, from: EventId) -> Vec<(EventId, usize, &'static str)> {
    let later = (0..).map(EventId).zip(&run.record.events).skip(from.0 as usize);
    let own = later.filter(|(_, event)| event.node == client);
    let own = own.take_while(|(_, event)| !matches!(event.what, What::Crash(_)));
    let reports = own.filter_map(|(id, event)| match event.what {
        What::Sleep(span) if span.0 < 10_000 => {
            Some((id, span.0 as usize / 10, RESULTS[span.0 as usize % 10]))
        }
        _ => None,
    });
    reports.collect()
}

/// Returns whether there was anything to compare.
fn check_row(run: &Run, row: &EvidenceRow) -> Result<bool, String> {
    let Some(line) = row.line.filter(|_| !row.is_fault) else { return Ok(false) };
    let program = &run.names().programs[usize::from(line.client.0)][0];
    if program[line.index].split(' ').next() != row.code.split(' ').next() {
        return Err(format!("the line is {}", program[line.index]));
    }
    let mut later = reports(run, line.client, row.event).into_iter();
    let report =
        later.find(|(id, own, _)| *own == line.index && run.record.event(*id).at >= row.at);
    let clauses = Vec::from_iter(row.what.split("; "));
    if let Some(end) = clauses[0].strip_prefix("has not returned by ") {
        let seconds = |time: &str| time.trim_end_matches(" s").parse::<f64>().unwrap();
        let at = report.map(|(id, ..)| moment(run.record.event(id).at));
        return match at.filter(|at| seconds(at) < seconds(end)) {
            Some(at) => Err(format!("it returned at {at}")),
            None => Ok(true),
        };
    }
    let Some((id, _, result)) = report else { return Ok(false) };
    if clauses[0].split(' ').next() != Some(result) {
        return Err(format!("the program saw {result}"));
    }
    let (world, names) = (run.world_at(id), &run.names().locals[usize::from(line.client.0)]);
    for (name, value) in names.iter().zip(world.locals(line.client)) {
        // The values of a later round follow the colon.
        let mut parts = row.what.split(": ").next().unwrap().split([';', '(', ',', ')']);
        let stored = parts.find_map(|part| part.trim().strip_prefix(&format!("{name} = ")));
        if stored.is_some_and(|stored| stored != value.to_string()) {
            return Err(format!("{name} is {value}"));
        }
    }
    Ok(true)
}

#[test]
fn each_row_agrees_with_what_its_program_saw() {
    let mut compared = 0;
    for seed in seeds(usual_or_full(600, 20_000)) {
        let Some(run) = random_run(seed, true) else { continue };
        for evidence in [explained(&run).1, explained_for_goal(&run, false).1] {
            assert!(
                evidence.rows.len() <= 16 && evidence.rows.is_sorted_by_key(|row| row.at),
                "{} {}",
                evidence.text(),
                replay_hint(seed)
            );
            for row in &evidence.rows {
                let checked = check_row(&run, row);
                assert!(
                    checked.is_ok(),
                    "{checked:?}: {row:?}\n{}{}",
                    evidence.text(),
                    replay_hint(seed)
                );
                compared += u32::from(checked == Ok(true));
            }
        }
    }
    assert!(compared > 2_000 || replaying(), "{compared}");
}

#[test]
fn a_client_learns_only_what_its_program_saw() {
    const FAILURES: [&str; 6] =
        ["refused", "rejected", "does not hold", "no longer holds", "no lock", "too few"];
    const SUCCESSES: [&str; 3] = ["succeeded", "has got", "that it holds"];
    let mut compared = 0;
    for seed in seeds(usual_or_full(600, 20_000)) {
        let Some(run) = random_run(seed, false) else { continue };
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            let is_answer =
                matches!(event.note(), Some(Testimony::Answer(..) | Testimony::Doubt(..)));
            let said = if is_answer { sentence(&run, id) } else { continue };
            let Some((_, learned)) = said.split_once(" learns that ") else { continue };
            // Only a report that follows at once belongs to the same call.
            let mut between = run.record.events[id.0 as usize + 1..].iter();
            let next = between.find(|own| {
                matches!(own.note(), None | Some(Testimony::Answer(..))) || own.node != event.node
            });
            let Some(What::Sleep(span)) = next
                .filter(|own| (own.node, own.at) == (event.node, event.at))
                .map(|own| &own.what)
            else {
                continue;
            };
            let contrary = if span.0 % 10 == 0 { &FAILURES[..] } else { &SUCCESSES };
            assert!(
                span.0 >= 10_000 || !contrary.iter().any(|words| learned.contains(words)),
                "{said} {span:?} {}",
                replay_hint(seed)
            );
            compared += 1;
        }
    }
    assert!(compared > 300 || replaying(), "{compared}");
}

#[test]
fn every_case_that_goes_wrong_shows_its_lines_in_at_most_sixteen_rows() {
    for case in cases() {
        for variant in &case.variants {
            let edits = Vec::from_iter(variant.edits.iter().map(|edit| edit.text.clone()));
            let run = Run::of(compile(&case.scenario, &edits, &Registry::standard()).unwrap());
            let (headline, evidence) = explained(&run);
            let has_line = evidence.rows.iter().any(|row| row.line.is_some());
            assert!(has_line || headline.tone == Tone::Calm, "{}: {headline:?}", case.title);
            assert!(evidence.rows.len() <= 16, "{}", case.title);
        }
    }
}
