//! A copy of a small folder that has each kind of file that an author writes.

use std::fs;
use std::path::{Path, PathBuf};

use lockscope_site::files::{Files, read_folder, write_folder};
use lockscope_site::{Base, Folder, Outline};

use super::lockscope;

const SAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/native/cli/files/author");

pub struct Author {
    pub folder: PathBuf,
}

impl Author {
    /// The lessons `one`, `two`, `three` and `extra` differ only in their ids.
    pub fn new(name: &str) -> Author {
        let author = Author { folder: Path::new(env!("CARGO_TARGET_TMPDIR")).join(name) };
        let mut files = Files::new();
        read_folder(SAMPLE.as_ref(), "", &mut files).unwrap();
        write_folder(&author.folder, &files).unwrap();
        for id in ["two", "three", "extra"] {
            author.add_lesson(id);
        }
        author
    }

    pub fn add_lesson(&self, id: &str) {
        let text = self.read("01-one.md").replace("id = \"one\"", &format!("id = \"{id}\""));
        self.write(&format!("02-{id}.md"), &text);
    }

    pub fn path(&self, file: &str) -> PathBuf {
        self.folder.join(file)
    }

    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.path(file)).unwrap().replace("\r\n", "\n")
    }

    pub fn write(&self, file: &str, text: &str) {
        fs::write(self.path(file), text).unwrap();
    }

    /// Replaces the first `from` in a file.
    pub fn edit(&self, file: &str, from: &str, to: &str) {
        let text = self.read(file);
        assert!(text.contains(from), "{file} lacks {from}");
        self.write(file, &text.replacen(from, to, 1));
    }

    /// The folder's site without the compiled page, and the warnings.
    pub fn site(&self) -> (Files, Vec<String>) {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let (own, built_in) =
            (Folder::Disk(self.folder.clone()), Folder::Disk(root.join("lessons")));
        let (outline, warnings) =
            Outline::new(Base::of_clone(root).unwrap(), &own, &built_in).unwrap();
        (outline.write().unwrap().files, warnings)
    }

    /// The exit code of `lockscope check`, and all that it prints.
    pub fn check(&self) -> (Option<i32>, String) {
        said(&["check", self.folder.to_str().unwrap()])
    }

    /// The same for `lockscope build`, which reads the folder even if the page is not built.
    pub fn build(&self) -> (Option<i32>, String) {
        let out = self.folder.with_extension("site");
        let _ = fs::remove_dir_all(&out);
        said(&["build", self.folder.to_str().unwrap(), "--out", out.to_str().unwrap()])
    }
}

fn said(arguments: &[&str]) -> (Option<i32>, String) {
    let said = lockscope(arguments, b"");
    (said.code, said.err + &said.out)
}
