//! Tests of inputs, given steps and `random()`.

use lockscope_core::sim::{Discard, Micros, ProcId, Set};

use super::blocks::{alone, is_refused};
use crate::support::{Case, when};

const FILE: &str = r#"
[scenario]
system = "lease"
cells = { x = 100, paid = 0 }
hidden = ["amount", "paid"]
steps.deposit = { parameter = "old", program = ["work 3s"], result = "2 * old + amount" }
steps.pay.program = ["work 1s", "read paid", "if paid stop", "write paid = me"]
clients.client-a = { inputs = { me = 7, amount = 10 }, program = [] }
"#;

pub fn teller(program: &str) -> Case {
    let mut scenario = lockscope_lesson::draft_of_bytes("teller.toml", FILE.as_bytes())
        .runnable()
        .unwrap()
        .scenario;
    scenario.clients.get_mut("client-a").unwrap().program = crate::support::lines(program);
    Case { scenario, edits: Vec::new() }
}

const DEPOSIT: &str = "read x; let new = deposit(x); write x = new";

#[test]
fn a_step_has_its_own_locals_and_inputs_survive_a_restart() {
    teller(DEPOSIT).edits("at 1s kill client-a; at 2s restart client-a").expect("x == 210");
    teller("let old = 1; let amount = 2; let n = deposit(me); pay(); pay(); write x = n + old + amount").expect("x == 27; paid == 7");
}

#[test]
fn a_step_is_a_place_for_edits_and_shows_only_its_call() {
    let run = teller(DEPOSIT).edits("pause client-a before deposit#1 for 1s").run();
    assert_eq!(when(&run, "work", "client-a", 1), Micros::from_millis(1_100));
    let mut world = run.compiled.world();
    for ms in [500, 2_000] {
        world.run_until(Micros::from_millis(ms), &mut Discard);
        assert_eq!(world.source_line(ProcId(0), 0), Some((0, 1)));
        let (state, next) = world.task(ProcId(0), 0).unwrap();
        assert_eq!(lockscope_narrate::line_of(state, next), Some(1));
    }
    assert_eq!(run.names().locals[0], ["", "me", "x", "", "new"]);

    let run = teller("read x; pay()").run();
    let mut world = run.compiled.world();
    world.log_executions();
    world.run(&mut Discard);
    let places = Vec::from_iter(world.executions().iter().map(|e| format!("{}#{}", e.1, e.2)));
    assert_eq!(places, ["read#1", "pay#1", "read#2", "write#1"]);
    let lines = world.executions().iter().filter_map(|e| run.compiled.line_of(e.0, e.1, e.2));
    assert_eq!(Vec::from_iter(lines), [0, 1, 1, 1]);
    for place in places {
        teller("read x; pay()").edits(&format!("kill client-a before {place}")).expect("paid == 0");
    }
}

#[test]
fn a_program_cannot_change_an_input_or_name_what_is_hidden() {
    for (program, words) in [
        ("let me = 1", "`me` is an input"),
        ("read x as me", "`me` is an input"),
        ("let me = deposit(1)", "`me` is an input"),
        ("write x = amount", "only the given steps can use `amount`"),
        ("write x = 1 where paid == 0", "only the given steps can use `paid`"),
        ("write paid = 1", "no cell `paid`; the cells are `x`"),
        ("write x = deposit(1)", "`let new = deposit(old)`"),
        ("deposit(1)", "`let new = deposit(old)`"),
        ("pay", "`pay()`"),
        ("pay(1)", "`pay()`"),
        ("let n = deposti(1)", "did you mean `deposit`?"),
    ] {
        is_refused(&teller(program), "client-a.program.0", words);
    }
    is_refused(&teller("let n = deposit(1); write x = old"), "program.1", "there is no `old`");
}

#[test]
fn a_mistake_in_a_step_is_reported_there_once() {
    let mut case = teller("pay(); pay()");
    case.scenario.steps.get_mut("pay").unwrap().program[0] = "pay()".into();
    is_refused(&case, "steps.pay.program.0", "a step cannot call");
    let mut case = teller(DEPOSIT);
    case.scenario.steps.get_mut("deposit").unwrap().result = Some("x".into());
    is_refused(&case, "steps.deposit.result", "there is no `x`");
}

#[test]
fn random_values_differ_between_draws_clients_and_lives() {
    let program = "loop; let id = random(); sleep 1ms; end";
    let case = alone(program).client("client-b", "0s", program).until("3s");
    let mut world =
        case.edits("at 500us kill client-a; at 1ms restart client-a").run().compiled.world();
    let mut seen = Set::new();
    for ms in 0..2_000 {
        world.run_until(Micros::from_millis(ms), &mut Discard);
        assert!([0, 1].iter().all(|client| seen.insert(world.locals(ProcId(*client))[0])), "{ms}");
    }
}
