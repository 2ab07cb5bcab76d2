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
fn what_a_real_server_takes_otherwise_gets_a_note_at_its_line() {
    for (text, line, said) in [
        ("select n from t where n > 0 for update", 0, "only the row with the lowest `id`"),
        ("select n from t where n == 1\nif rowcount > 1 stop", 0, "`ORDER BY id LIMIT 1`"),
        ("delete from t where not (n) + 1 == 4", 0, "negates only the next value"),
        ("UPDATE t\nSET ends = now() + :ttl", 1, "no `+` for a time and a number"),
        ("UPDATE t SET n = 7 AND ends = 9", 0, "Put commas between"),
        ("DELETE FROM t\nWHERE id = 1\nOR 7", 2, "`OR` takes a boolean"),
        ("DELETE FROM t WHERE 1 < n < 3", 0, "does not chain"),
        ("UPDATE t SET n = n + 1\nDELETE FROM t WHERE n", 1, "`WHERE` takes a boolean"),
        ("UPDATE t SET ends = now()\nUPDATE t SET ends = 0", 1, "uses `ends` as a time"),
        ("SELECT n AS t.m FROM t", 0, "no dot"),
        ("SELECT * FROM t\nINSERT INTO t (n) VALUES (n)", 1, "Write `:n`"),
        ("DELETE FROM t WHERE (n = 1) = NOT n < 3", 0, "After an operator"),
        ("UPDATE t SET t.n = 1", 0, "Write `n`"),
        ("DELETE FROM t WHERE id == 1", 0, "no `==`"),
        ("insert into t set n = 1", 0, "needs `VALUES`"),
        ("update t set ends = now + 5000", 0, "`statement_timestamp()`"),
        ("UPDATE t SET n = n --1", 0, "begins a comment"),
        ("DELETE FROM t WHERE ends < now() - interval '30 s'", 0, "clock starts at 0"),
        ("DELETE FROM t WHERE ends + interval '30 s' < now()", 0, "clock starts at 0"),
        ("DELETE FROM t WHERE now() - ends > interval '30 s'", 0, "clock starts at 0"),
        ("DELETE FROM\u{a0}t", 0, "no-break space"),
        ("let ttl = 30\nSET lock 7 NX EXAT ttl", 1, "write `EX`"),
        ("let ttl = 10s\nSET lock 7 NX EX ttl", 1, "Write `PX`"),
        ("let ttl = 500ms\nsetex lock ttl 7", 1, "Write `PSETEX`"),
        ("let ttl = 10s\nEXPIRE lock ttl", 1, "Write `PEXPIRE`"),
        ("SET lock now() PXAT 30", 0, "write `PX`"),
        ("SET lock 7 EXAT now() + 30", 0, "takes seconds"),
        ("EVAL \"return redis.call('set', KEYS[1], 1, 'pxat', ARGV[1])\" 1 lock 30", 0, "`PXAT`"),
        ("EVAL \"return #ARGV\" 1 lock me -1", 0, "`me (-1)`"),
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
fn the_mend_for_a_negative_argument_works() {
    case("redis", "let me = 7\nEVAL \"return ARGV[1]\" 1 lock me (-1) as n\nwrite x = n")
        .expect("x == 7");
}

#[test]
fn the_editor_and_the_compiler_agree_on_what_is_short() {
    for select in [
        "select n from t",
        "select n from t;",
        "select n From t",
        "select * from t",
        "select 1 from t",
        "select n from t where n > 0 for update",
        "select n from t where n = n + 0",
        "select n from t where n <> 0",
        "select n from t where n > :zero",
        "select n from t where now() > n",
        "select n from t order by n",
        "select n from t limit 2",
        "select n\nfrom t",
    ] {
        let text = format!("let zero = 0\n{select}\nwrite x = rowcount");
        let is_short = remarks(&text).iter().any(|note| note.message.contains("small letters"));
        case("postgres", &text).expect(if is_short { "x == 1" } else { "x == 2" });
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
