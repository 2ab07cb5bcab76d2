//! Reads input files and decodes them to text.
//!
//! Editors and shells save text in various encodings. A byte-order mark selects the encoding. Input
//! without a mark must be UTF-8: the decoder never guesses. An error gives the position of invalid
//! bytes and says how to fix the file.

use std::fs::File;
use std::io::{self, Read};

/// The largest file that is read; lessons and transcripts are a few kilobytes.
pub const MOST_BYTES: u64 = 1024 * 1024;

/// The largest exported run that is read. A run with the most events has about 85 MB.
const MOST_JSON_BYTES: u64 = 256 * MOST_BYTES;

/// Whether a file begins with a brace, which no lesson or scenario does.
pub fn begins_as_json(bytes: &[u8]) -> bool {
    // This skips byte-order marks, white space and the zero bytes of UTF-16.
    bytes.iter().find(|byte| byte.is_ascii_graphic()) == Some(&b'{')
}

/// Whether a file is an exported run, by its first key. A tool may have sorted the keys.
pub fn is_exported_run(bytes: &[u8]) -> bool {
    let signs = || bytes.iter().copied().filter(u8::is_ascii_graphic);
    ["{\"schema\"", "{\"edits\""].iter().any(|start| signs().take(start.len()).eq(start.bytes()))
}

/// A decoding error.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Undecoded {
    /// The valid text before the error.
    pub before: String,
    /// The problem, and advice on how to save the file.
    pub message: String,
}

/// Reads a file, or standard input for `-`. Stops one byte past the limit for its kind.
///
/// # Errors
/// Returns a plain message if the input cannot be read.
pub fn bytes(file: &str) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let mut read_from = |source: &mut dyn Read| {
        source.take(MOST_BYTES + 1).read_to_end(&mut bytes)?;
        source.take(limit(&bytes) - MOST_BYTES).read_to_end(&mut bytes)
    };
    let read = if file == "-" {
        read_from(&mut io::stdin().lock())
    } else {
        File::open(file).and_then(|mut open| read_from(&mut open))
    };
    match read {
        Ok(_) => Ok(bytes),
        Err(error) => Err(match error.kind() {
            io::ErrorKind::NotFound => "there is no such file".into(),
            io::ErrorKind::PermissionDenied => "you have no permission to read this file".into(),
            io::ErrorKind::IsADirectory => "this is a folder, expected a file".into(),
            _ => format!("the system says: {error}"),
        }),
    }
}

/// Decodes bytes to text, strips the byte-order mark and normalises line endings to LF.
///
/// # Errors
/// Fails if the input is too large or is not valid text.
pub fn text(bytes: &[u8]) -> Result<String, Undecoded> {
    if bytes.len() as u64 > limit(bytes) {
        let message = match is_exported_run(bytes) {
            true => "found a run of more than 256 MiB, expected one that Lockscope exported",
            false => "found a file of more than 1 MiB, expected a few kilobytes",
        };
        return Err(Undecoded { before: String::new(), message: message.into() });
    }
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf_16(rest, u16::from_le_bytes, "UTF-16LE"),
        [0xfe, 0xff, rest @ ..] => utf_16(rest, u16::from_be_bytes, "UTF-16BE"),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => utf_8(rest),
    }?;
    if let Some(zero) = text.find('\0') {
        // UTF-16 without a byte-order mark looks like letters with zero bytes between them.
        let message = "found a zero byte, expected text in UTF-8";
        return Err(refused(&text[..zero], message));
    }
    Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
}

/// A text without its byte-order marks. It is for saved work, which may have any size and keeps its
/// line endings, so that [`text`] does not fit.
pub fn without_marks(text: &str) -> &str {
    text.trim_start_matches('\u{feff}')
}

/// Recovers the ASCII of what [`text`] refuses: a code page, UTF-32, or UTF-16 without its mark.
pub fn ascii_of(bytes: &[u8]) -> String {
    let bytes = bytes.iter().copied().filter(|byte| *byte != 0).skip_while(|byte| *byte >= 0xfe);
    String::from_utf8_lossy(&Vec::from_iter(bytes)).into()
}

fn limit(bytes: &[u8]) -> u64 {
    if is_exported_run(bytes) { MOST_JSON_BYTES } else { MOST_BYTES }
}

fn utf_8(bytes: &[u8]) -> Result<String, Undecoded> {
    let Some(chunk) = bytes.utf8_chunks().next() else { return Ok(String::new()) };
    let Some(byte) = chunk.invalid().first() else { return Ok(chunk.valid().into()) };
    Err(refused(chunk.valid(), &format!("found the byte {byte:#04x}, expected text in UTF-8")))
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16, name: &str) -> Result<String, Undecoded> {
    let (pairs, odd) = bytes.as_chunks();
    match char::decode_utf16(pairs.iter().copied().map(unit)).collect() {
        Ok(text) if odd.is_empty() => Ok(text),
        _ => Err(refused(
            "",
            &format!("found a file that is marked as {name} but has another encoding"),
        )),
    }
}

fn refused(before: &str, problem: &str) -> Undecoded {
    Undecoded { before: before.into(), message: format!("{problem}; {MEND}") }
}

/// The advice for encoding errors, in the terms that editors use.
const MEND: &str = "save the file again with the encoding UTF-8 (in Notepad: Save as, Encoding)";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_the_same_in_every_form_that_says_what_it_is() {
        let words = "a\n“é” 漢\n";
        let wide = |order: fn(u16) -> [u8; 2]| -> Vec<u8> {
            format!("\u{feff}{words}").encode_utf16().flat_map(order).collect()
        };
        for form in [
            words.into(),
            format!("\u{feff}{words}").into_bytes(),
            words.replace('\n', "\r\n").into_bytes(),
            words.replace('\n', "\r").into_bytes(),
            wide(u16::to_le_bytes),
            wide(u16::to_be_bytes),
        ] {
            assert_eq!(text(&form).as_deref(), Ok(words), "{form:?}");
        }
    }

    #[test]
    fn what_is_no_text_is_said_with_its_place_and_with_what_to_do() {
        let unmarked: Vec<u8> = "ab".encode_utf16().flat_map(u16::to_le_bytes).collect();
        for (form, before, found) in [
            (&b"ab\xfc"[..], "ab", "found the byte 0xfc"),
            (&unmarked, "a", "found a zero byte"),
            (b"\xff\xfea\0b", "", "found a file that is marked as UTF-16LE"),
        ] {
            let error = text(form).expect_err(found);
            assert_eq!(error.before, before);
            assert!(error.message.starts_with(found), "{}", error.message);
            assert!(error.message.contains("save the file again"), "{}", error.message);
        }
    }
}
