//! The PostgreSQL replay detects wrong recordings and names what it does not model. The test of all
//! recordings is in `redis.rs`.

use lockscope_conformance::{Replayed, read, replay, reply_text, run_shell};
use serde_json::{Value, json};

const ADVISORY_TRY: &str = include_str!("../../golden/postgres-15/advisory_try.jsonl");

fn play(text: &str) -> Replayed {
    replay(&read(text).expect("it is a transcript"))
}

/// Plays an operation between two steps that pass.
fn play_between(client: &str, op: Value, reply: Value) -> Replayed {
    let setup = |step: u64, sql: &str| {
        let op = json!({ "name": "sql", "args": { "sql": sql } });
        json!({ "step": step, "client": "setup", "op": op, "reply": { "type": "ok" } })
    };
    let meta = ADVISORY_TRY.lines().next().expect("it has a first line");
    let before = setup(1, "create table t(id int primary key); insert into t values (1)");
    let step = json!({ "step": 2, "client": client, "op": op, "reply": reply });
    play(&format!("{meta}\n{before}\n{step}\n{}\n{}", setup(3, "select 1"), json!({ "order": [] })))
}

fn assert_named(replayed: &Replayed, name: &str, not_modelled: usize) {
    assert_eq!((replayed.failed, replayed.not_modelled), (0, not_modelled), "{name}: {replayed:?}");
    assert!(replayed.differences[0].1.contains(name), "{name}: {replayed:?}");
}

#[test]
fn every_field_of_a_reply_is_compared() {
    for (recorded, wrong) in [
        ("[[true]]", "[[false]]"),
        (r#""rows":[[true]],"#, ""),
        ("SELECT 1", "SELECT 2"),
        (r#"["pg_try_advisory_lock"]"#, r#"["other"]"#),
        (r#""rowcount":1"#, r#""rowcount":0"#),
        (r#""idle""#, r#""in_transaction""#),
        (r#""idle""#, r#""idle","connection_closed":true"#),
        ("01000", "25001"),
        (r#""notices""#, r#""note""#),
        ("42883", "22003"),
    ] {
        let replayed = play(&ADVISORY_TRY.replacen(recorded, wrong, 1));
        assert_eq!((replayed.failed, replayed.not_modelled), (1, 0), "{recorded} as {wrong}");
    }
}

#[test]
fn sql_beyond_the_model_is_named_and_no_later_step_passes() {
    let long = format!("select 1{}", " + 1".repeat(10_000));
    for (sql, name) in [
        ("begin isolation level serializable", "SERIALIZABLE"),
        ("begin read only", "READ ONLY"),
        ("commit and chain", "CHAIN"),
        ("lock table t", "LOCK TABLE"),
        ("select id from t for key share", "for key share"),
        ("select 1 from t a, t b for update", "row locks"),
        ("select distinct id from t", "DISTINCT"),
        ("select 1 union select 2", "UNION"),
        ("select count(*) over () from t", "OVER"),
        ("select random() from t where false", "`random`"),
        ("select xmin from t", "`xmin`"),
        ("select 1.5 < 10.5", "`numeric`"),
        ("select count(*) from pg_locks", "`pg_locks`"),
        ("select query from pg_stat_activity where true", "`query`"),
        ("create table u(id int references t)", "REFERENCES"),
        ("create table u(id int unique deferrable)", "DEFERRABLE"),
        ("create temporary table u(id int)", "TEMPORARY"),
        ("create unique index on t(id) where id > 0", "WHERE"),
        ("create sequence s increment 2", "INCREMENT"),
        ("set synchronous_commit = off", "`synchronous_commit`"),
        ("select 1; select 2", "2 statements"),
        (&long, "tokens"),
    ] {
        let op = json!({ "name": "sql", "args": { "sql": sql } });
        assert_named(&play_between("A", op, json!({ "type": "ok" })), name, 2);
    }
}

#[test]
fn unknown_servers_steps_and_values_are_named() {
    assert_named(&play(&ADVISORY_TRY.replace("15.20", "9.6")), "9.6", 26);
    assert_named(&play(&ADVISORY_TRY.replace("one server", "a pool")), "a pool", 26);
    assert_named(&play(&ADVISORY_TRY.replacen(r#""tag""#, r#""oid":1,"tag""#, 1)), "`oid`", 1);
    for name in ["promote", "close_connection"] {
        let op = json!({ "name": name, "args": { "client": "Z" } });
        assert_named(&play_between("env", op, json!({ "type": "done" })), name, 2);
    }
    let op = json!({ "name": "sql", "args": { "sql": "select pg_backend_pid()" } });
    assert_named(&play_between("A", op, json!({ "type": "ok", "rows": [[2]] })), "`pid`", 1);
}

#[test]
fn the_evidence_shows_warnings_rows_and_errors() {
    let steps = read(ADVISORY_TRY).expect("it is a transcript").steps;
    let shown = |number: usize| reply_text("postgres", &steps[number - 1].reply);
    assert!(shown(8).starts_with("WARNING 01000: "));
    assert!(shown(8).ends_with("\npg_advisory_unlock\nfalse\nSELECT 1"));
    assert!(shown(23).starts_with("ERROR 42883: "));
}

fn assert_prints(script: &[(&str, &str)]) {
    let lines: Vec<&str> = script.iter().map(|line| line.0).collect();
    for ((line, expected), printed) in script.iter().zip(run_shell(&lines)) {
        assert_eq!(printed.as_deref(), Ok(*expected), "{line}");
    }
}

#[test]
fn psql_prints_tables_and_command_tags() {
    assert_prints(&[
        ("psql -U postgres", ""),
        ("create table t(token int, who text);", "CREATE TABLE"),
        (
            "insert into t values (41, 'Client'), (7, null) returning *;",
            " token |  who\n-------+--------\n    41 | Client\n     7 |\n(2 rows)\nINSERT 0 2",
        ),
        ("select pg_advisory_lock(1);", " pg_advisory_lock\n------------------\n\n(1 row)"),
        ("begin; delete from t;", "BEGIN\nDELETE 2"),
    ]);
}

#[test]
fn a_waiting_psql_prints_its_reply_when_the_reader_returns_to_it() {
    assert_prints(&[
        ("psql -At", ""),
        ("select pg_try_advisory_lock(1);", "t"),
        ("# terminal 2", ""),
        ("psql -At -v VERBOSITY=sqlstate", ""),
        ("select pg_advisory_unlock(1);", "WARNING:  01000\nf"),
        ("set lock_timeout = '30s'; select pg_advisory_lock(1);", "SET"),
        ("# terminal 3", ""),
        ("sleep 31", ""),
        ("# terminal 2", "ERROR:  55P03"),
        ("select pg_advisory_lock(1), 'granted';", ""),
        ("# terminal 1", ""),
        ("\\q", ""),
        ("# terminal 2", "|granted"),
    ]);
}

#[test]
fn unmodelled_uses_of_psql_are_named() {
    for (lines, name) in [
        (&["psql --csv"][..], "--csv"),
        (&["psql", "\\dt"], "\\dt"),
        (&["psql", "select 1"], "semicolon"),
        (&["psql", "select 1 / 0;"], "VERBOSITY"),
        (&["psql", "select now();"], "timestamptz"),
        (&["psql", "select pg_sleep(9);", "\\q"], "waiting"),
    ] {
        let what = run_shell(lines).pop().expect("a line").expect_err(name);
        assert!(what.contains(name), "{what}");
    }
}
