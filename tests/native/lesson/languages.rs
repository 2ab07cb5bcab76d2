//! Lessons in Chinese and German: their own headings and units, and how their text is counted.

use lockscope_lesson as lesson;
use lockscope_lesson::{Block, Lesson};

const TEMPLATE: &str = include_str!("../../../src/cli/template/lesson.md");

/// The template's front matter with another body. `ttl` is the text of a live number.
fn file(intro: &str, ttl: &str, [remember, deeper]: [&str; 2]) -> String {
    let front_matter = &TEMPLATE[..TEMPLATE.rfind("+++").unwrap()];
    format!(
        "{front_matter}+++\n\n{intro}\n\n\
        ## 一 {{#working at=\"work client-a\"}}\n\n甲读到100。\n\n\
        ## 二 {{#expired at=\"believe client-b\"}}\n\n[{ttl}](live:lease.ttl)\n\n\
        ## 三 {{#lost at=\"accept client-a\" do=\"fixed\" button=\"比较令牌\"}}\n\n乙的存款不见了。\n\n\
        ## 四 {{#rejected at=\"reject client-a\" variant=\"fixed\"}}\n\n存储拒绝它。\n\n\
        # {remember}\n\n- 一\n- 二\n- 三\n\n\
        # {deeper}\n\n## 五 {{#more at=\"work client-a\"}}\n\n更多。\n"
    )
}

const ENGLISH: [&str; 2] = ["Remember", "Go deeper"];

fn parsed(text: &str) -> Lesson {
    lesson::parse(text).unwrap_or_else(|errors| panic!("{errors:?}"))
}

fn hints(text: &str) -> String {
    let draft = lesson::draft_of_bytes("lesson.md", text.as_bytes());
    draft.notes.iter().chain(&draft.advice).map(|note| format!("{note}\n")).collect()
}

#[test]
fn a_live_number_may_have_an_own_unit_but_no_other_value() {
    let cases = [
        ("10秒", true),
        ("10 Sekunden", true),
        ("10,0 Sek", true),
        ("12秒", false),
        ("10 ms", false),
    ];
    for (ttl, is_right) in cases {
        let checked = lesson::check(&parsed(&file("甲", ttl, ENGLISH)));
        assert_eq!(checked.failed.is_empty(), is_right, "{ttl}: {:?}", checked.failed);
    }
}

#[test]
fn own_headings_begin_the_same_sections_and_are_printed() {
    for headings in [["Merke", "Vertiefung"], ["要点", "Go deeper"], ["Remember", "深入"]] {
        let lesson = parsed(&file("甲", "10 s", headings));
        assert_eq!((lesson.story().len(), lesson.beats.len()), (4, 5), "{headings:?}");
        let shell = lockscope_site::pages::Shell { style: "", icon: "", home: "" };
        let page = lockscope_site::pages::lesson_page(&lesson, None, &shell);
        for heading in headings {
            assert!(page.contains(&format!("<h2>{heading}</h2>")), "{heading}");
            assert!(!page.contains(&format!("<strong>{heading}")), "{heading}");
        }
    }
}

#[test]
fn a_bold_paragraph_that_becomes_a_heading_is_named() {
    for headings in [ENGLISH, ["Merke", "Vertiefung"]] {
        assert!(!hints(&file("甲", "10 s", headings)).contains("bold paragraph"));
    }
    let text = file("甲", "10 s", ENGLISH);
    for (line, with_bold, usual) in [
        ("- 一\n", "**Never trust a lease.**\n\n- 一\n", "Remember"),
        ("- 三\n", "- 三\n\n**Never trust a lease.**\n", "Go deeper"),
    ] {
        let said = format!("“Never trust a lease.” replaces the heading “{usual}”");
        assert!(hints(&text.replace(line, with_bold)).contains(&said), "{usual}");
    }
}

#[test]
fn a_line_break_is_a_space_except_within_chinese() {
    let lesson = parsed(&file("甲存入，\n乙也存入。\nJördis\nzahlt ein.", "10 s", ENGLISH));
    let intro: String = lesson.intro.iter().map(Block::plain_text).collect();
    assert_eq!(intro, "甲存入，乙也存入。 Jördis zahlt ein.");
    for (typed, shown) in [
        ("这是一把\n**租约**锁", "这是一把租约锁"),
        ("他说“等待”\n然后写入……\n过期了", "他说“等待”然后写入……过期了"),
        ("It says “wait”\n**and** stops…\nthere.", "It says “wait” and stops… there."),
    ] {
        let lesson = parsed(&file(typed, "10 s", ENGLISH));
        assert_eq!(lesson.intro.iter().map(Block::plain_text).collect::<String>(), shown);
    }
}

#[test]
fn hints_count_chinese_words_and_find_stars_that_make_nothing_bold() {
    let text = file("**注意**：这是锁。", "10 s", ENGLISH);
    let say = text.lines().find(|line| line.starts_with("say = ")).unwrap();
    let text = text.replace(say, "say = \"租约会过期。存储必须检查令牌。\"");
    assert_eq!(hints(&text), "");
    assert!(
        hints(&text.replace("更多。", &"租约过期。".repeat(23))).contains("46 words in `#more`")
    );
    assert!(hints(&text.replace("**：", "：**")).contains("nothing bold"));
}
