//! The editor's rewrites of other languages, and its notes.

use lockscope_editor::{
    CATALOGUE, Change, Dialect, Group, Mistake, Note, after_backspace, after_typing, highlight,
    insertion, notes, rewritten,
};

use crate::support::{Draws, cases, lessons, seeds};

const FORMS: &[(&str, &str)] = &[
    ("const x = true;", "let x = true"),
    ("x = 1; x++; x -= a + b", "x = 1\nx++\nx -= a + b"),
    ("time.sleep(min(a, 2))\nsleep(random(1s, 2s))", "sleep min(a, 2) s\nsleep(random(1s, 2s))"),
    ("do { renew } while (true)", "loop\n    renew\nend"),
    ("write balance += 10", "write balance = balance + 10"),
    ("const sum = await deposit(x)", "let sum = deposit(x)"),
    ("if (!ok && x !== 1 || x = 2) break;", "if not ok and x != 1 or x == 2 break"),
    ("if (a) or (b) stop;", "if (a) or (b) stop"),
    ("// it’s {late};\nrenew //now", "# it’s {late};\nrenew # now"),
    ("time.sleep(1)\nawait sleep(500)\nwork 0.5", "sleep 1s\nsleep 500ms\nwork 0.5s"),
    ("old = read(“balance”)", "read balance as old"),
    ("balance = read balance fence t", "read balance fence t"),
    ("token = lock.acquire()", "acquire as token"),
    ("write('balance', old – 1)", "write balance = old - 1"),
    ("Acquire\nSet lock me nx\nTries = 0", "acquire\nSet lock me nx\ntries = 0"),
    (
        "if ok:\n  UPDATE jobs -- it’s late\n    SET n = 1 WHERE id = 2;\n  EVAL \"if a ~= '1' then\n  end\" 0",
        "if ok\n    UPDATE jobs -- it’s late\n      SET n = 1 WHERE id = 2;\n    EVAL \"if a ~= '1' then\n    end\" 0\nend",
    ),
    ("time.sleep(100)\nThread.sleep(50)", "sleep 100s\nsleep 50ms"),
    (
        "while not r.set('lock', me, nx=True, ex=5):\n  sleep(1)\nr.delete('lock')",
        "loop\n    SET lock me NX EX 5\n    if ok break\n    sleep 1s\nend\nDEL lock",
    ),
    (
        "do {\n} while (!(await r.set(lock, me, { NX: true })));",
        "loop\n    SET lock me NX\nuntil ok",
    ),
    ("let x ＝ max（1， 2）", "let x = max(1, 2)"),
    ("if SET lock me NX break", "SET lock me NX\nif ok break"),
    ("got = r.setnx(lock, me)", "SETNX lock me as got"),
    (
        "if r.get(lock) == me: r.expire(lock, 3)",
        "GET lock as owner\nif ok and owner == me\n    EXPIRE lock 3\nend",
    ),
    ("for i in range(3): renew", "repeat 3\n    renew\nend"),
    ("for (let i = 0; i < 3; i++) { renew() }", "repeat 3\n    renew\nend"),
    ("do {\nrenew();\n} while (!ok);", "loop\n    renew\nuntil ok"),
    ("if (lost) return;\nrenew", "if lost\n    stop\nend\nrenew"),
    ("if ok\n  renew\n\n# last\nrelease\n", "if ok\n    renew\nend\n\n# last\nrelease\n"),
    ("if ok:\n  renew\ncheck\nend", "if ok\n    renew\n    check\nend"),
    ("loop\n  if ok\n    renew\nuntil ok", "loop\n    if ok\n        renew\n    end\nuntil ok"),
    ("if (ok)\n{\nrenew\n}\nelse\n{\nstop\n}", "if ok\n    renew\nelse\n    stop\nend"),
    (
        "while True:\n\tif ok:\n\t\tif x: break\n\telif lost:\n\t\tpass\n\telse:\n\t\trenew\nrelease",
        "while True\n    if ok\n        if x\n            break\n        end\n    else if lost\n    else\n        renew\n    end\nend\nrelease",
    ),
];

/// The notes on a text whose lines from `wrong` on do not compile, and whose rewrite may.
fn notes_on(text: &str, wrong: usize, group: Group, compiles: bool) -> Vec<Note> {
    let mistake = |line| Mistake { line, at: 0, message: "wrong".into() };
    let mistakes = Vec::from_iter((wrong..text.lines().count()).map(mistake));
    notes(
        text,
        &mistakes,
        Some(Dialect { words: &Vec::from_iter(group.words()), compiles: &|_| compiles }),
    )
}

fn remarks_on(text: &str) -> Vec<Note> {
    notes_on(text, usize::MAX, Group::Sql, true)
}

#[test]
fn a_rewrite_is_offered_only_if_its_result_compiles() {
    let offers = |text, compiles| {
        notes_on(text, 0, Group::Keys, compiles).iter().any(|note| note.mend.is_some())
    };
    assert!(offers("var x = 1", true) && !offers("var x = 1", false));
    assert!(!offers("try:\n  x = 1\nfinally:\n  renew", true));
}

#[test]
fn real_code_beyond_the_language_is_told_the_nearest_thing_that_works() {
    for (group, line, said) in [
        (Group::Keys, "multi", "`MULTI` is a Redis command, but it is not simulated. A script"),
        (Group::Keys, "token = str(uuid.uuid4())", "`let token = random()`"),
        (Group::Keys, "r.eval(RELEASE, 1, 'lock', me)", "`EVAL"),
        (Group::Keys, "threading.Thread(target=beat).start()", "`spawn heartbeat`"),
        (Group::Sql, "rows = SELECT id FROM jobs", "`rowcount`"),
        (Group::Recipe, "children = list", "`list` gives no value"),
        (Group::Recipe, "watch predecessor", "Write `watch` alone"),
        (Group::Keys, "return redis.call('del', KEYS[1])", "Write `EVAL"),
        (Group::Keys, "if result == \"OK\"", "`if ok`"),
        (Group::Sql, "SET lock_timeout = '2s'", "Without this line, a statement waits"),
        (Group::Sql, "WITH next AS (SELECT 1)", "`WITH` is SQL"),
    ] {
        let found = notes_on(line, 0, group, false);
        assert!(found[0].message.contains(said), "{found:?}");
    }
}

#[test]
fn a_pasted_file_gets_one_note_with_the_lock_in_both_languages() {
    for (text, name) in [
        ("# a lock\nimport redis\ndef take(r):\n  pass", "Python"),
        ("\npublic class Lock {\n}", "Java"),
    ] {
        let [Note { line: 1, comparison: Some([theirs, ours]), mend: None, .. }] =
            notes_on(text, 0, Group::Keys, true)[..]
        else {
            panic!("{text}")
        };
        assert!(theirs.0 == name && ours.1.contains("SET lock token NX PX"));
    }
}

#[test]
fn a_column_that_is_compared_with_itself_gets_a_note() {
    assert!(remarks_on("DELETE FROM jobs\nWHERE n = 1 AND id = id")[0].message.contains("`:id`"));
    assert_eq!(remarks_on("UPDATE jobs SET n = n WHERE id = :id OR n = n + 1"), []);
}

#[test]
fn one_rewrite_gives_the_languages_own_form() {
    for (typed, meant) in FORMS {
        assert_eq!(rewritten(typed, &[]), *meant);
        assert_eq!(rewritten(meant, &[]), *meant);
    }
}

#[test]
fn no_program_of_a_lesson_gets_a_rewrite() {
    for lesson in lessons().into_iter().chain(cases()) {
        for variant in &lesson.variants {
            for client in lesson.scenario_of(variant).clients.values() {
                let program = client.program.join("\n");
                assert_eq!(rewritten(&program, &[]), program, "{}", lesson.id);
            }
        }
    }
}

#[test]
#[ignore = "long"]
fn any_text_keeps_its_characters_and_causes_no_panic() {
    let mut parts: Vec<_> =
        FORMS.iter().flat_map(|form| form.0.split_inclusive([' ', '(', '\n'])).collect();
    parts.extend(["\n", "\n  ", "é", "🔒", "\u{a0}", "\r", ":", "}", ")", "end", "="].repeat(8));
    for seed in seeds(2000) {
        let mut draws = Draws::new(seed);
        let mut some = || String::from_iter((0..draws.up_to(9)).map(|_| draws.pick(&parts)));
        let before = some();
        let (caret, text) = (before.len(), before + &some());
        assert_eq!(
            Vec::from_iter(
                highlight(&text, &[])
                    .iter()
                    .map(|line| String::from_iter(line.iter().map(|span| span.text)))
            )
            .join("\n"),
            text
        );
        notes_on(&text, 0, Group::Sql, false);
        let new = rewritten(&text, &[]);
        assert_eq!(Change::between(&text, &new).applied(&text), new);
        let letters = |text: &str| String::from_iter(text.split_whitespace());
        for change in after_typing(&text, caret).into_iter().chain(after_backspace(&text, caret)) {
            assert_eq!(letters(&change.applied(&text)), letters(&text));
        }
        assert_eq!(text[insertion(&text, Some(caret), &CATALOGUE[0]).range].trim(), "");
    }
}
