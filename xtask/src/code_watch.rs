//! Notices when a clone's code changes, so that `cargo xtask serve` compiles it again.

use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::files::{self, modified};

/// What cargo reads outside `src/`.
const BUILD_FILES: [&str; 4] = ["Cargo.toml", "Cargo.lock", "build.rs", ".cargo/config.toml"];

/// Each watched file, with the time of its last change.
type Stamps = Vec<(PathBuf, Option<SystemTime>)>;

/// The code of a clone, as it was last seen.
pub struct CodeWatch<'a> {
    root: &'a Path,
    seen: Stamps,
}

impl<'a> CodeWatch<'a> {
    /// Starts from the code as it is now.
    pub fn new(root: &'a Path) -> Self {
        CodeWatch { root, seen: stamps(root) }
    }

    /// Whether a file was saved, added or removed since the last call.
    pub fn changed(&mut self) -> bool {
        std::mem::replace(&mut self.seen, stamps(self.root)) != self.seen
    }
}

fn stamps(root: &Path) -> Stamps {
    // Every kind of file counts, because `include_str!` can name any.
    let mut sources = files::list(&root.join("src")).unwrap_or_default();
    sources.retain(|name, _| !is_backup(name));
    let all = sources.into_values().chain(BUILD_FILES.map(|name| root.join(name)));
    all.map(|path| (path.clone(), modified(&path))).collect()
}

/// Editors write such files beside the code, also before the user saves.
fn is_backup(name: &str) -> bool {
    name.ends_with(['~', '#'])
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::time::Duration;

    use super::*;

    fn new_clone(name: &str) -> PathBuf {
        let root = std::env::temp_dir().join(format!("lockscope-{name}-{}", std::process::id()));
        files::write_folder(&root, &[("src/lib.rs".into(), Vec::new())].into()).unwrap();
        root
    }

    /// Sets the time itself, because two quick saves can get the same one.
    fn save(path: &Path, second: u64) {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        let time = SystemTime::UNIX_EPOCH + Duration::from_secs(second);
        fs::File::create(path).unwrap().set_modified(time).unwrap();
    }

    #[test]
    fn each_change_of_a_compiled_file_counts_once() {
        let root = new_clone("watched");
        let mut code = CodeWatch::new(&root);
        for name in ["src/a/b.rs", "src/a/page.html", "src/a/pages.yml", "Cargo.lock", "build.rs"] {
            let path = root.join(name);
            save(&path, 20);
            assert!(code.changed(), "{name} is new");
            save(&path, 30);
            assert!(code.changed(), "{name} is saved");
            save(&path, 10);
            assert!(code.changed(), "{name} is restored from an older copy");
            fs::remove_file(&path).unwrap();
            assert!(code.changed(), "{name} is removed");
            assert!(!code.changed(), "{name} counts twice");
        }
        fs::remove_dir_all(root).unwrap();
    }

    #[test]
    fn backups_lessons_and_styles_start_no_build() {
        let root = new_clone("unwatched");
        let mut code = CodeWatch::new(&root);
        for name in ["src/a.rs~", "src/#a.rs#", "src/.a.rs.swp", "lessons/a.md", "static/a.css"] {
            save(&root.join(name), 20);
            assert!(!code.changed(), "{name}");
        }
        fs::remove_dir_all(root).unwrap();
    }
}
