//! The editor's colours, indentation and inserted words.

use lockscope_editor::{
    CATALOGUE, Change, Ink, Word, after_backspace, after_typing, byte_offset, highlight, insertion,
    utf16_offset,
};

/// The text after these keys. `<` is the backspace.
fn typed(keys: &str) -> String {
    let mut text = String::new();
    for key in keys.chars() {
        let change = if key == '<' {
            text.pop();
            after_backspace(&text, text.len())
        } else {
            text.push(key);
            after_typing(&text, text.len())
        };
        if let Some(change) = change {
            text = change.applied(&text);
            assert_eq!(change.caret, text.len());
        }
    }
    text
}

#[test]
fn blocks_indent_themselves() {
    for program in [
        "loop\n    list\n    if ok break\n    if lost\n        stop\n    else if timeout\n        await\n    end\nuntil ok\nrelease",
        "spawn beat\n    loop\n    end\nend\nagain:\nif ok goto again\nlet until = 1",
        "while (true) {\n    if (ok) {\n        break;\n    } else {\n        renew();\n    }\n}\n",
        "if ok:\n    renew\nelse:\n    stop",
    ] {
        assert_eq!(typed(&program.replace("    ", "")), program);
    }
}

#[test]
fn a_backspace_leaves_a_block_and_the_line_stays_there() {
    assert_eq!(typed("if ok:\nrenew\n<check\nstop"), "if ok:\n    renew\ncheck\nstop");
    assert_eq!(
        typed("loop\nif ok\nrenew\n<end\n"),
        "loop\n    if ok\n        renew\n    end\n    "
    );
}

#[test]
fn a_word_gets_a_line_of_its_own_at_the_caret_or_in_its_usual_place() {
    for (before, key, after) in [
        ("", "acquire", "acquire|"),
        ("acq|uire\nrelease", "renew", "acquire\nrenew|\nrelease"),
        ("loop\n|\nend", "if", "loop\n    if ok\n        |\n    end\nend"),
        ("if ok\n    renew|\nend", "else", "if ok\n    renew\nelse|\nend"),
        ("|release", "acquire", "acquire|\nrelease"),
        ("acquire\nrelease", "spawn", "acquire\nspawn heartbeat\n    |\nend\nrelease"),
        ("acquire\nrelease|", "sleep", "acquire\nrelease\nsleep 1s|"),
        // Without a caret, each word goes where a program usually has it.
        ("acquire\nrelease\n", "work", "acquire\nwork 1s|\nrelease\n"),
        ("acquire\nrelease", "if", "acquire\nif ok\n    |\nend\nrelease"),
        ("read x\nwrite x = 1\nrelease", "check", "read x\ncheck|\nwrite x = 1\nrelease"),
        ("acquire\nlet y = x\nrelease", "read", "acquire\nread balance|\nlet y = x\nrelease"),
        ("read x\n", "set-nx", "SET lock me NX|\nread x\n"),
        ("SET lock me NX\nread x", "random", "let mine = random()|\nSET lock me NX\nread x"),
        ("read x\n", "del", "read x\nDEL lock|"),
        ("enter\nread x\nrelease", "list", "enter\nlist|\nread x\nrelease"),
        ("loop\n    DELETE FROM t\nend", "begin", "loop\n    BEGIN|\n    DELETE FROM t\nend"),
        (
            "loop\n    SET lock me NX\nuntil ok\nwork 25s\nDEL lock",
            "spawn",
            "loop\n    SET lock me NX\nuntil ok\nspawn heartbeat\n    |\nend\nwork 25s\nDEL lock",
        ),
        // Two presses put a lock around the work.
        ("acquire|\nread x", "release", "acquire\nread x\nrelease|"),
        ("BEGIN|\nDELETE FROM t", "commit", "BEGIN\nDELETE FROM t\nCOMMIT|"),
    ] {
        let text = before.replace('|', "");
        let change = insertion(&text, before.find('|'), &Word::of(key).unwrap());
        let mut new = change.applied(&text);
        new.insert(change.caret, '|');
        assert_eq!(new, after);
    }
}

#[test]
fn a_name_has_the_colour_of_its_use() {
    let own = [Word::own("deposit(x)", "let new = deposit(balance)", "Adds the amount.")];
    let inks = |line| {
        let spans =
            highlight(line, &own).concat().into_iter().filter(|span| span.ink != Ink::Plain);
        Vec::from_iter(spans.map(|span| format!("{:?} {}", span.ink, span.text))).join(", ")
    };
    assert_eq!(inks("let until = deposit(list) # if"), "Keyword let, Call deposit, Comment # if");
    assert_eq!(inks("  SET lock me PX 80"), "Call SET, Keyword PX, Value 80");
    assert_eq!(inks("if ok break"), "Keyword if, Value ok, Keyword break");
}

#[test]
fn offsets_count_as_in_a_browser() {
    let text = "# é🔒\nx";
    assert_eq!((utf16_offset(text, 8), byte_offset(text, 5), byte_offset(text, 99)), (5, 8, 10));
    assert_eq!(
        Change::between(text, "# è🔒\nx"),
        Change { range: 2..4, text: "è".into(), caret: 4 }
    );
}

#[test]
fn each_word_has_its_own_key_in_the_manual_and_one_line_of_help() {
    let manual = include_str!("../../../docs/editor.md");
    for word in CATALOGUE {
        assert_eq!(Word::of(&word.key).as_ref(), Some(word));
        assert!(manual.contains(&format!("`{}`", word.key)), "{}", word.key);
        assert!(word.help.chars().count() <= 80, "{}", word.help);
    }
}
