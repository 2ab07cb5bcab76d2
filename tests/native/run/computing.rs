//! Tests of assignments, functions, computed waits and the other forms of ordinary code.

use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, What};

use super::blocks::{alone, is_refused};

fn sleeps(run: &Run) -> Vec<Micros> {
    let span = |what: &What<_>| if let What::Sleep(span) = what { Some(*span) } else { None };
    run.record.events.iter().filter_map(|event| span(&event.what)).collect()
}

#[test]
fn expressions_compute_as_in_other_languages() {
    for (value, result) in [
        ("5 / 2 + 1", 3),
        ("1 + 2 * 9 / 4 * 2", 9),
        ("-7 / 2", -4),
        ("-7 % 2", 1),
        ("0 and 7 / 0", 0),
        ("17 % 5", 2),
        ("100 * 2 ** 3", 800),
        ("pow(2, 9999999999) > 0", 1),
        ("min(4, 9, 3) + max(1, 2 * 5)", 13),
        ("true + True + false", 2),
        ("random(4, 4)", 4),
    ] {
        let expected = format!("x + 4 == {}", result + 4);
        alone(&format!("write x = {value}")).expect(&expected);
        alone(&format!("n = {value}; if ok and n == ({value}); write x = n; end"))
            .expect(&expected);
    }
    alone("write x = 9; n = 2; write x = 1 where x / n == 4").expect("x == 1");
}

#[test]
fn an_assignment_needs_no_let() {
    alone("n = 5; n += 3; n *= 1 + 2; n -= 2; n /= 2; n %= 7; n++; n++; n--; write x = n")
        .expect("x == 5");
    alone("end = 2; stop = end; read x; x += stop; write x = x").expect("x == 2");
    alone("a = uuid(); b = random(); write x = a != b and a > 0").expect("x == 1");
    alone("let true = 7; let min = 2; write x = true + min(min, 3)").expect("x == 9");
}

#[test]
fn a_sleep_takes_a_computed_length() {
    for (program, millis) in [
        ("delay = 250; sleep delay ms", 250),
        ("delay = 2; sleep delay s", 2_000),
        ("delay = 100ms; delay *= 2; sleep delay", 200),
        ("delay_ms = 30; sleep(delay_ms)", 30),
        ("n = 3; sleep 1.5s * n", 4_500),
        ("n = 3000; sleep min(n, 2000) + random(5, 5) ms", 2_005),
        ("due = now() + 700; work 200ms; sleep due - now()", 500),
        ("n = -1; sleep n s", 0),
        ("sleep 500 ms", 500),
        ("n = 2 ** 70; sleep n s", 365 * 24 * 3_600_000),
    ] {
        assert_eq!(sleeps(&alone(program).run()), [Micros::from_millis(millis)], "{program}");
    }
}

#[test]
fn random_lengths_cover_their_range_and_depend_only_on_the_seed() {
    let program = "repeat 200; sleep random(1ms, 3ms) + random(0, 1) - random(1); end";
    let drawn = sleeps(&alone(program).run());
    let distinct = std::collections::BTreeSet::from_iter(drawn.iter().copied());
    assert_eq!(Vec::from_iter(distinct), [0, 1, 2, 3, 4].map(Micros::from_millis));
    assert_eq!(sleeps(&alone(program).run()), drawn);
    let mut reseeded = alone(program);
    reseeded.scenario.seed += 1;
    assert_ne!(sleeps(&reseeded.run()), drawn);
    let one = "sleep random(1s, 9s)";
    let both = sleeps(&alone(one).client("client-b", "0s", one).run());
    assert_ne!(both[0], both[1]);
}

#[test]
fn while_true_is_a_loop() {
    let hash =
        |head| alone(&format!("n = 0; {head}; sleep 1s; n++; if n == 3 break; end")).run().hash();
    assert_eq!([hash("while true"), hash("while (True)")], [hash("loop"); 2]);
}

#[test]
fn a_task_needs_no_name() {
    let program = "n = 0; spawn; n += 1; end; spawn background-2; n *= 5; end; spawn; n += 2; end; \
                   spawn; sleep 1s; n = 0; end; stop background-4; sleep 2s; write x = n";
    alone(program).expect("x == 7");
}

#[test]
fn what_could_mean_two_things_is_refused() {
    for (program, line, words) in [
        ("n = 1; sleep n", "1", "`sleep n ms` or `sleep n s`"),
        ("n = 1s; sleep n s", "1", "counts milliseconds"),
        ("sleep 5", "0", "a duration such as"),
        ("sleep 1,5s", "0", "`1.5s`"),
        ("n = 250us", "0", "whole milliseconds"),
        ("n = random() * 100", "0", "`random(0, 100)`"),
        ("n += 1", "0", "set it first"),
        ("n = min(1)", "0", "expected `,`"),
        ("read x; x += 1", "1", "`write x = …` changes it"),
        ("n = m; write x = n", "0", "there is no `m`"),
        ("ok = 1", "0", "names an outcome"),
    ] {
        is_refused(&alone(program), line, words);
    }
}
