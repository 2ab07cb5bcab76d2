//! An assignment's link and a student's file outlast their way, or name what is wrong.

use expect_test::expect;
use lockscope_homework::{
    Assignment, HandedIn, Item, Submission, named_assignments, strings, unpack,
};

use super::support::{RIGHT, assignment, other_assignment, saved_work, submission, zipped};

fn content(bytes: &[u8]) -> Result<Submission, String> {
    let [file] = unpack("any.pdf", bytes).try_into().expect("one row");
    file.content
}

#[test]
fn the_formats_of_version_1_stay_as_they_are() {
    expect![[r#"
        {"lockscope_homework":1,"assignment":"homework=1.6af43514&title=Week+3:+%C3%A9+%26+%231&items=take-turns,lease-expiration.1.challenge","name":"Zo\u00eb","student_id":"","saved_ms":0,"answers":{"take-turns":["sleep 1s"]}}
    "#]].assert_eq(&submission("Zoë", &["sleep 1s"]).write());
}

#[test]
fn a_link_with_more_than_a_thousand_tasks_is_refused() {
    let read = |count| {
        let items = (0..count).map(|number| Item::Problem(format!("task-{number}")));
        Assignment::read(&Assignment::new("Long", items.collect()).query())
    };
    assert_eq!(read(1000).map(|assignment| assignment.items.len()), Ok(1000));
    assert!(read(1001).unwrap_err().contains("more than 1,000 tasks"));
}

#[test]
fn a_link_outlasts_a_mail_but_no_cut() {
    let link = format!("https://a.example/lessons/homework.html#{}", assignment().query());
    for form in [format!("<{link}>.\n"), link.replace('&', "&amp;"), link.replace(',', "%2C")] {
        assert_eq!(Assignment::read(&form), Ok(assignment()));
    }
    assert!((0..link.len()).all(|end| Assignment::read(&link[..end]).is_err()));
    assert!(Assignment::read(&link.replace("=1.", "=2.")).unwrap_err().contains("newer"));
}

#[test]
fn a_file_is_the_same_in_each_encoding() {
    let own = submission("Zoë 李 𠮷", &[RIGHT]);
    let plain = own.write().replace('\n', "\r\n");
    assert!(plain.is_ascii());
    for text in [format!("\u{feff}{plain}"), plain] {
        let forms: [Vec<u8>; 4] = [
            text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            text.chars().flat_map(|c| u32::from(c).to_le_bytes()).collect(),
            text.into(),
        ];
        forms.iter().for_each(|form| assert_eq!(content(form).as_ref(), Ok(&own)));
    }
}

#[test]
fn saved_work_outlasts_another_encoding_too() {
    let name = |bytes: Vec<u8>| content(&bytes).unwrap().name;
    let text = saved_work(&[("homework.name", "Zoë “李”")]);
    for order in [u16::to_le_bytes, u16::to_be_bytes] {
        assert_eq!(name(text.encode_utf16().flat_map(order).collect()), "Zoë “李”");
    }
    let download = submission("Zoë", &[]).write();
    let text = saved_work(&[("homework.name", "Zoë"), ("homework.downloaded.1", &download)]);
    assert_eq!(name(text.chars().map(|c| u8::try_from(c).unwrap()).collect()), "Zoë");
}

#[test]
fn each_odd_file_names_its_cause_and_stops_no_other() {
    let good = submission("Ada", &[RIGHT]).write();
    let inner = zipped(&[("a.txt", good.as_bytes()), ("__MACOSX/._a.txt", b"x")]);
    let deep = (0..3).fold(inner.clone(), |inner, _| zipped(&[("z", &inner)]));
    for (bytes, cause) in [
        (Vec::new(), strings::EMPTY),
        (vec![b' '; 1_100_000], strings::TOO_LARGE),
        (saved_work(&[("long", &"x".repeat(1_100_000))]).into(), strings::TOO_LARGE),
        (b"%PDF\xe2\0".into(), strings::NO_HOMEWORK),
        (good[..60].into(), strings::DAMAGED),
        (good.replacen(":1,", ":2,", 1).into(), strings::NEWER_FILE),
        (zipped(&[]), strings::EMPTY_ARCHIVE),
        (zipped(&[("[Content_Types].xml", b"x"), ("word/a.xml", b"x")]), strings::NO_HOMEWORK),
        (inner[..90].into(), strings::DAMAGED_ARCHIVE),
        (deep, strings::TOO_DEEP),
    ] {
        assert_eq!(content(&bytes), Err(cause.into()));
        let class = zipped(&[("odd", &bytes), ("Ada_1/", b""), ("Ada_1/own.zip", &inner)]);
        let [odd, ada] = unpack("class.zip", &class[..]).try_into().expect("two rows");
        assert_eq!(odd.content, Err(cause.into()));
        assert_eq!(ada, HandedIn::new("class.zip/Ada_1/own.zip/a.txt", content(good.as_bytes())));
    }
}

#[test]
fn a_students_huge_archive_leaves_room_for_the_class() {
    let names = Vec::from_iter((0..110).map(|n| n.to_string()));
    let many = zipped(&Vec::from_iter(names.iter().map(|name| (name.as_str(), &b""[..]))));
    let good = submission("Ada", &[]).write();
    let class = zipped(&[("bo", &zipped(&[("many", &many)])), ("ada", good.as_bytes())]);
    let found = unpack("class", &class[..]);
    assert_eq!(found[100].content, Err(strings::ARCHIVE_TOO_LARGE.into()));
    assert!(found[101].content.is_ok());
}

#[test]
fn a_name_in_utf_8_needs_no_flag() {
    let mut archive = zipped(&[("Übung-王伟.json", submission("王伟", &[]).write().as_bytes())]);
    // The flags are 6 bytes into the file's header, and 8 into its entry in the directory.
    for (signature, offset) in [(b"PK\x03\x04", 6), (b"PK\x01\x02", 8)] {
        let start = archive.windows(4).position(|four| four == signature).unwrap();
        archive[start + offset + 1] &= !0x08;
    }
    assert_eq!(unpack("a", &archive[..])[0].file, "a/Übung-王伟.json");
}

#[test]
fn a_link_can_require_a_number_and_keeps_its_checksum() {
    let required = Assignment { needs_number: true, ..assignment() };
    assert_eq!(required.query().replace("&number=required", ""), assignment().query());
    assert_eq!(Assignment::read(&required.query()), Ok(required));
}

#[test]
fn any_damage_of_an_archive_still_gives_a_row() {
    let whole = zipped(&[("a", submission("Ada", &[]).write().as_bytes())]);
    for at in 0..whole.len() {
        let mut bytes = whole.clone();
        bytes[at] ^= 0xff;
        assert!(!unpack("z", &bytes[..]).is_empty());
    }
}

#[test]
fn most_students_decide_the_assignment() {
    let other = other_assignment();
    let stray = Submission { assignment: other.query(), ..submission("Cy", &[]) };
    let all = [stray.clone(), stray.clone(), stray, submission("Ada", &[]), submission("Bo", &[])];
    assert_eq!(
        named_assignments(&all.map(|one| HandedIn::new("f", Ok(one)))),
        [assignment(), other]
    );
}
