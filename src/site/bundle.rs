//! The bundle: one file with all that an installed program carries. `xtask/src/bundle.rs` writes it.
//!
//! Each entry is a line `LENGTH NAME`, followed by that many bytes.

use super::files::Files;

/// The folder of the scripts, the styles and the start page's template.
pub const BASE: &str = "base/";
/// The folder of the built-in lessons.
pub const LESSONS: &str = "lessons/";
/// The folder of the manual.
pub const DOCS: &str = "docs/";
/// Where `cargo xtask build` leaves the bundle in a clone.
pub const IN_A_CLONE: &str = "target/lockscope.bundle";

/// The files of one folder of a bundle, by their paths below it.
pub fn folder(mut bundle: &[u8], folder: &str) -> Files {
    let entries = std::iter::from_fn(|| {
        let (line, rest) = bundle.split_at(bundle.iter().position(|byte| *byte == b'\n')? + 1);
        let (length, name) = str::from_utf8(line).ok()?.trim_end().split_once(' ')?;
        let bytes;
        (bytes, bundle) = rest.split_at_checked(length.parse().ok()?)?;
        Some((name, bytes))
    });
    entries
        .filter_map(|(name, bytes)| Some((name.strip_prefix(folder)?.into(), bytes.into())))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::{Files, folder};

    #[test]
    fn a_folder_comes_back_whole_and_alone() {
        let bundle = b"7 a/x y\n3 a/z\n\xff0 a/z\n5 b/x\nother";
        let expected = [("x y".into(), b"3 a/z\n\xff".into()), ("z".into(), Vec::new())];
        assert_eq!(folder(bundle, "a/"), Files::from(expected));
        assert!(folder(&[], "a/").is_empty());
    }
}
