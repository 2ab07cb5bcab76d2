//! Finds the submissions in a file or a zip archive. Content decides, and never the file's ending.
//!
//! Nothing is written to disk, so a path in an archive is only a label.

use std::io::{self, Cursor, Read};

use lockscope_lesson::FileKind;
use lockscope_lesson::input::MOST_BYTES;
use zip::ZipArchive;

use crate::submission::{HandedIn, Submission};
use crate::{saved_work, strings};

/// The size of an archive, and of all that is unpacked from it.
pub const MOST_ARCHIVE_BYTES: u64 = 128 * MOST_BYTES;
/// The limits for a class's archive, and then for those inside it. The inner ones are small, so
/// that one student's archive cannot use up what the class may have.
const LIMITS: [Allowance; 3] = [
    Allowance { bytes: MOST_ARCHIVE_BYTES, files: 10_000 },
    Allowance { bytes: 16 * MOST_BYTES, files: 1_000 },
    Allowance { bytes: 4 * MOST_BYTES, files: 100 },
];

#[derive(Clone, Copy)]
struct Allowance {
    bytes: u64,
    files: usize,
}

/// Whether an operating system or a tool has left this file in a folder.
pub fn is_clutter(path: &str) -> bool {
    let names = ["__MACOSX", ".DS_Store", ".git", "Thumbs.db", "desktop.ini"];
    path.split(['/', '\\']).any(|name| names.contains(&name) || name.starts_with("._"))
}

/// One entry for each file, and at least one.
pub fn unpack(name: &str, mut source: impl Read) -> Vec<HandedIn> {
    let mut unpacker = Unpacker::default();
    unpacker.add(name, &mut source, 0);
    unpacker.found
}

/// The reader's reply to the page.
pub fn unpack_for_page(name: &str, bytes: &[u8]) -> String {
    // This cannot fail: the entries hold only text and numbers under string keys.
    serde_json::to_string(&unpack(name, bytes)).unwrap_or_default()
}

#[derive(Default)]
struct Unpacker {
    found: Vec<HandedIn>,
    read_bytes: u64,
}

impl Unpacker {
    fn add(&mut self, name: &str, source: &mut dyn Read, depth: usize) {
        let (limit, mut bytes) = (LIMITS.get(depth), Vec::new());
        let read = read_within(source, limit.map_or(MOST_BYTES, |limit| limit.bytes), &mut bytes);
        self.read_bytes += bytes.len() as u64;
        let content = match read {
            Err(_) if depth == 0 => Err(strings::UNREADABLE.into()),
            Err(_) => Err(strings::DAMAGED_ARCHIVE.into()),
            Ok(()) if !is_archive(&bytes) => submission(name, &bytes),
            Ok(()) => match self.add_archive(name, &bytes, depth) {
                Ok(()) => return,
                Err(why) => Err(why.into()),
            },
        };
        self.found.push(HandedIn::new(name, content));
    }

    fn add_archive(&mut self, name: &str, bytes: &[u8], depth: usize) -> Result<(), &'static str> {
        let limit = LIMITS.get(depth).ok_or(strings::TOO_DEEP)?;
        if bytes.len() as u64 > limit.bytes {
            return Err(strings::ARCHIVE_TOO_LARGE);
        }
        let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(|_| strings::DAMAGED_ARCHIVE)?;
        // The documents of office programs are zip archives too.
        if ["[Content_Types].xml", "mimetype"].iter().any(|name| zip.index_for_name(name).is_some())
        {
            return Err(strings::NO_HOMEWORK);
        }
        let (files_before, bytes_before) = (self.found.len(), self.read_bytes);
        for index in 0..zip.len() {
            let inner =
                zip.name_for_index(index).and_then(Result::ok).unwrap_or_default().into_owned();
            if inner.ends_with(['/', '\\']) || is_clutter(&inner) {
                continue;
            }
            if self.found.len() - files_before >= limit.files
                || self.read_bytes - bytes_before > limit.bytes
            {
                return Err(strings::ARCHIVE_TOO_LARGE);
            }
            let path = format!("{name}/{inner}");
            match zip.by_index(index) {
                Ok(mut file) => self.add(&path, &mut file, depth + 1),
                Err(_) => self.found.push(HandedIn::new(&path, Err(strings::LOCKED.into()))),
            }
        }
        if self.found.len() == files_before { Err(strings::EMPTY_ARCHIVE) } else { Ok(()) }
    }
}

/// Reads a homework file, or a file from *My work*.
fn submission(name: &str, bytes: &[u8]) -> Result<Submission, String> {
    match FileKind::of(name, bytes) {
        FileKind::SavedWork => saved_work::submission(bytes),
        FileKind::Homework | FileKind::Empty | FileKind::Unknown => Submission::read(bytes),
        other => Err(strings::other_kind(other)),
    }
}

fn is_archive(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")
}

/// Stops one byte past the limit for the file's kind. An archive may lie about a file's size.
fn read_within(source: &mut dyn Read, archive_bytes: u64, bytes: &mut Vec<u8>) -> io::Result<()> {
    source.take(MOST_BYTES + 1).read_to_end(bytes)?;
    if is_archive(bytes) {
        source.take(archive_bytes - MOST_BYTES).read_to_end(bytes)?;
    }
    Ok(())
}
