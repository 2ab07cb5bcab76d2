//! The editor's rewrites of other languages, and its notes.

use lockscope_editor::{
    CATALOGUE, Change, Mend, after_backspace, after_typing, highlight, insertion, notes, rewritten,
};

use crate::support::{Draws, cases, lessons, seeds};

const FORMS: &[(&str, &str)] = &[
    ("x = 1", "let x = 1"),
    ("const x = true;", "let x = 1"),
    ("x += 1; x++; x -= a + b", "let x = x + 1\nlet x = x + 1\nlet x = x - (a + b)"),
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
    ("Acquire\nSet lock me nx\nTries = 0", "acquire\nSET lock me NX\nlet tries = 0"),
    ("UPDATE jobs SET n = 1 WHERE id = 2;", "update jobs set n = 1 where id == 2"),
    (
        "while not r.set('lock', me, nx=True, ex=5):\n  sleep(1)\nr.delete('lock')",
        "loop\n    SET lock me NX PX 5000\n    if ok break\n    sleep 1s\nend\nDEL lock",
    ),
    (
        "do {\n} while (!(await r.set(lock, me, { NX: true })));",
        "loop\n    SET lock me NX\nuntil ok",
    ),
    ("let x ＝ max（1， 2）", "let x = max(1, 2)"),
    ("if SET NX lock me break", "SET lock me NX\nif ok break"),
    ("got = r.setnx(lock, me)", "SET lock me NX\nlet got = 0\nif ok\n    let got = 1\nend"),
    (
        "if r.get(lock) == me: r.expire(lock, 3)",
        "GET lock as owner\nif ok and owner == me\n    PEXPIRE lock 3000\nend",
    ),
    ("SELECT * FROM jobs WHERE id = me", "select id from jobs where id == me"),
    ("INSERT INTO jobs (id, n) VALUES (me, 1)", "insert into jobs set id = me, n = 1"),
    (
        "insert into jobs values (me) ON CONFLICT (id) DO NOTHING",
        "insert into jobs set id = me on conflict do nothing",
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
        "loop\n    if ok\n        if x\n            break\n        end\n    else if lost\n    else\n        renew\n    end\nend\nrelease",
    ),
];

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
fn else_with_a_colon_gets_a_note_although_it_compiles_unless_a_goto_names_it() {
    let [note] = &notes("if ok\nrenew\nelse:\nstop\nend", &[], Some(&[]))[..] else { panic!() };
    assert_eq!((note.line, &note.mend), (2, &Some(Mend::Rewrite)));
    assert_eq!(notes("if ok goto else\nrenew\nelse:", &[], Some(&[])), []);
    assert_eq!(notes("let true = 1", &[], Some(&[])), []);
}

#[test]
fn exceptions_get_a_note_although_they_compile() {
    let found = notes("try:\nrenew\nfinally:\nrelease", &[], Some(&[]));
    assert_eq!(Vec::from_iter(found.iter().map(|note| note.line)), [0, 2]);
    assert_eq!(notes("try:\nrenew\nif not ok goto try", &[], Some(&[])), []);
}

#[test]
fn any_text_keeps_its_characters_and_causes_no_panic() {
    let mut parts: Vec<_> =
        FORMS.iter().flat_map(|form| form.0.split_inclusive([' ', '(', '\n'])).collect();
    parts.extend(["\n", "\n  ", "é", "🔒", "\u{a0}", "\r", ":", "}", ")", "end", "="].repeat(8));
    for seed in seeds(2000) {
        let mut draws = Draws::new(seed);
        let mut some = || String::from_iter((0..draws.up_to(9)).map(|_| draws.pick(&parts)));
        let before = some();
        let (caret, text) = (before.len(), before + &some());
        assert_eq!(String::from_iter(highlight(&text, &[]).iter().map(|span| span.text)), text);
        let new = rewritten(&text, &[]);
        assert_eq!(Change::between(&text, &new).applied(&text), new);
        let letters = |text: &str| String::from_iter(text.split_whitespace());
        for change in after_typing(&text, caret).into_iter().chain(after_backspace(&text, caret)) {
            assert_eq!(letters(&change.applied(&text)), letters(&text));
        }
        assert_eq!(text[insertion(&text, Some(caret), &CATALOGUE[0]).range].trim(), "");
    }
}
