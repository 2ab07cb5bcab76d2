//! The notes on programs that compile, and the mistakes that only follow from another.

use lockscope_core::run::{ClientSpec, compile};
use lockscope_core::systems::Registry;
use lockscope_editor::{Dialect, Group, Mistake, Note, notes, remarks};

use crate::support::Case;

fn case(system: &str, text: &str) -> Case {
    let mut case = Case::new(&[("x", 0)]).system(system);
    if system == "postgres" {
        case = case.table("t", "n").row("t", &[("n", 5)]).row("t", &[("n", 3)]);
    }
    let client =
        ClientSpec { program: text.lines().map(String::from).collect(), ..ClientSpec::default() };
    case.scenario.clients.insert("client-a".into(), client);
    case
}

/// What the editor shows, with the compiler's real mistakes.
fn shown(system: &str, text: &str) -> Vec<Note> {
    let errors =
        |text: &str| compile(&case(system, text).scenario, &[], &Registry::standard()).err();
    let all = errors(text).unwrap_or_default();
    let mistakes = Vec::from_iter(all.iter().filter_map(|error| Some(Mistake::of(error)?.1)));
    let words = Vec::from_iter(if system == "redis" { Group::Keys } else { Group::Sql }.words());
    notes(
        text,
        &mistakes,
        Some(Dialect { words: &words, compiles: &|text| errors(text).is_none() }),
    )
}

#[test]
fn what_a_real_server_rejects_or_hardly_anyone_means_gets_a_note_at_its_line() {
    for (text, line, said) in [
        ("UPDATE t\nSET ends = now() + :ttl", 1, "no `+` for a time and a number"),
        ("UPDATE t SET n = n + 1\nDELETE FROM t WHERE n", 1, "`WHERE` takes a boolean"),
        ("UPDATE t SET ends = now()\nUPDATE t SET ends = 0", 1, "uses `ends` as a time"),
        ("SELECT n AS t.m FROM t", 0, "no dot"),
        ("SELECT * FROM t\nINSERT INTO t (n) VALUES (n)", 1, "Write `:n`"),
        ("UPDATE t SET t.n = 1", 0, "Write `n`"),
        ("DELETE FROM t WHERE id == 1", 0, "no `==`"),
        ("insert into t set n = 1", 0, "needs `VALUES`"),
        ("update t set ends = now + 5000", 0, "`statement_timestamp()`"),
        ("DELETE FROM\u{a0}t", 0, "no-break space"),
    ] {
        let found = remarks(text);
        assert!(
            matches!(&found[..], [note] if note.line == line && note.message.contains(said)),
            "{text}\n{found:?}"
        );
    }
}

#[test]
fn what_a_real_server_takes_alike_gets_no_note() {
    for text in [
        "select n from t where id = 1 for update",
        "select n from t for update;",
        "select n from t where n > 0",
        "delete from t where not (n > 4)",
        "UPDATE t SET sold = TRUE WHERE NOT sold AND ends < now()",
        "UPDATE t SET ends = now() + :ttl * interval '1 ms' WHERE ends < now() + '5s'::interval",
        "SELECT ends AS old FROM t\nlet seen = old\nUPDATE t SET ends = now() WHERE ends = :seen",
        "UPDATE t SET ends = now() + ttl, n = n-1",
        "let ttl = 10s\nSET lock 7 PX ttl\nSET lock ttl EX ttl / 1000\nlet s = 10\nEXPIRE lock s",
        "let ttl = 10s\nlet ttl = ttl / 1000\nSET lock 7 EX ttl",
        "let ends = now() + 5000\nSET lock 7 PXAT ends",
        "EVAL \"return 1 -1\" 1 lock -1 me - 1 (-1)",
    ] {
        assert_eq!(remarks(text), [], "{text}");
    }
}

#[test]
fn one_mistake_gets_one_note() {
    for (system, text, line, said) in [
        ("postgres", "UPDATE t\nSET m = n - 1\nWHERE id == 1;", 1, "No column `m`"),
        ("postgres", "UPDAT t\nSET n = 1\nWHERE id = 1\nif rowcount == 0 stop", 0, "`UPDAT`"),
        ("postgres", "SELECT n FROM t\nWHER id = 1\nAND n > 0\nwrite x = n", 1, "`WHER`"),
        ("postgres", "SELECT n AS m FROM u\nwrite x = m", 0, "No table `u`"),
        ("postgres", "WITH x AS (\nSELECT n FROM t\n)\nDELETE FROM t USING x", 0, "`WITH` is SQL"),
        ("postgres", "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE", 0, "`SELECT … FOR UPDATE`"),
        ("redis", "SELECT n\nFROM t\nWHERE id = 1\nwrite x = n", 0, "`SELECT` is SQL"),
        ("redis", "UPDATE t\nSET n = 1\nWHERE id = 1", 0, "`UPDATE` is SQL"),
        ("redis", "for i in 1..3\nGET lock\nif ok break\nend", 0, "`repeat 3`"),
        ("redis", "lop\nGET lock\nuntil ok", 0, "`loop`"),
        ("redis", "loop\nGET lock\nedn", 2, "`edn`"),
    ] {
        let found = shown(system, text);
        assert!(
            matches!(&found[..], [note] if note.line == line && note.message.contains(said)),
            "{text}\n{found:?}"
        );
    }
    assert_eq!(shown("redis", "GTE lock\nSET lock y NX\nwrite x = z").len(), 3);
}
