//! A build never destroys a file in the site's folder, and never undoes a deletion in silence.

use std::fs;
use std::path::{Path, PathBuf};

use lockscope_site::files::Files;
use lockscope_site::out_folder::replace;
use lockscope_site::pages::NOT_FOUND;

const SHEET: &str = "lessons/one-teacher.html";

fn site(text: &str) -> Files {
    ["index.html", NOT_FOUND, "style.css", SHEET].map(|name| (name.into(), text.into())).into()
}

/// A folder with a first build.
struct Built(PathBuf);

impl Built {
    fn new(name: &str) -> Built {
        let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("built-{name}"));
        let _ = fs::remove_dir_all(&out);
        assert_eq!(replace(&out, site("old"), false), Ok(Vec::new()));
        Built(out)
    }

    fn read(&self, name: &str) -> Option<String> {
        fs::read_to_string(self.0.join(name)).ok()
    }
}

#[test]
fn an_edited_page_for_wrong_addresses_outlasts_every_later_build() {
    let out = Built::new("not-found");
    fs::write(out.0.join(NOT_FOUND), "mine").unwrap();
    for text in ["new", "newer"] {
        assert_eq!(replace(&out.0, site(text), false), Ok(Vec::new()));
        assert_eq!([NOT_FOUND, "index.html"].map(|name| out.read(name).unwrap()), ["mine", text]);
    }
}

#[test]
fn another_edited_file_stops_the_build_whether_it_would_be_replaced_or_removed() {
    let out = Built::new("edited");
    fs::write(out.0.join("style.css"), "mine").unwrap();
    let mut without = site("new");
    without.remove("style.css");
    for files in [site("new"), without] {
        let why = replace(&out.0, files, false).unwrap_err();
        assert!(why[0].contains("style.css was changed"), "{why:?}");
        assert_eq!(
            ["style.css", "index.html"].map(|name| out.read(name).unwrap()),
            ["mine", "old"]
        );
    }
    fs::remove_file(out.0.join("style.css")).unwrap();
    assert!(replace(&out.0, site("new"), false).unwrap()[0].contains("written again"));
}

#[test]
fn a_deleted_teachers_sheet_returns_only_when_the_course_asks_for_it() {
    let out = Built::new("sheet");
    fs::remove_file(out.0.join(SHEET)).unwrap();
    let why = replace(&out.0, site("new"), false).unwrap_err();
    assert!(why[0].contains("`teacher_sheets = false`") && out.read(SHEET).is_none(), "{why:?}");
    replace(&out.0, site("new"), true).unwrap();
    assert_eq!(out.read(SHEET).unwrap(), "new");
}
