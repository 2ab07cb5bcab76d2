//! Ties the page's scripts together, so that no cache can mix those of two releases.

use super::files::{Files, content_hash};

/// The modules of `static/` that other scripts import.
pub const MODULES: [&str; 12] = [
    "site.js",
    "class-plan.js",
    "loader.js",
    "panic.js",
    "frame.js",
    "offline.js",
    "storage.js",
    "progress.js",
    "stage.js",
    "terms.js",
    "theme.js",
    "pending.js",
];

/// The modules that a script imports only when it needs them.
pub const ON_DEMAND: [&str; 12] = [
    "advisor-rules.js",
    "interview-reviews.js",
    "interview-round.js",
    "interview-rules.js",
    "lecture.js",
    "offline-status.js",
    "picture.js",
    "plan.js",
    "quiz.js",
    "report.js",
    "revision.js",
    "revision-rules.js",
];

/// The addresses of the [`MODULES`].
pub type Imports = [String; MODULES.len()];

/// The address of a module, also of one that loads on demand. All share one version.
pub fn address_of(name: &str, imports: &Imports) -> String {
    imports[0].replacen(MODULES[0], name, 1)
}

/// Tells `site.js` which lessons the site has.
pub fn list_lessons(stems: &str, files: &mut Files) {
    if let Some(script) = files.get_mut("site.js") {
        *script = String::from_utf8_lossy(script).replace("{{lessons}}", stems).into();
    }
}

/// Adds a version to each import. The modules import each other, so all share one version.
pub fn version_imports(files: &mut Files) -> Imports {
    let all = || MODULES.iter().chain(&ON_DEMAND);
    let version = content_hash(all().filter_map(|name| files.get(*name)).map(Vec::as_slice));
    let imports = MODULES.map(|name| format!("{name}?v={version}"));
    for (_, bytes) in files.iter_mut().filter(|(name, _)| name.rsplit('.').next() == Some("js")) {
        let mut script = String::from_utf8_lossy(bytes).into_owned();
        for name in MODULES.iter().chain(&ON_DEMAND) {
            script = script.replace(&format!("\"./{name}\""), &format!("\"./{name}?v={version}\""));
        }
        *bytes = script.into();
    }
    imports
}

#[cfg(test)]
mod tests {
    use super::{Files, list_lessons, version_imports};

    #[test]
    fn the_real_script_has_a_place_for_the_lessons() {
        let mut files =
            Files::from([("site.js".into(), include_str!("../../static/site.js").into())]);
        list_lessons("herd saga", &mut files);
        assert!(String::from_utf8_lossy(&files["site.js"]).contains(r#"listed("herd saga")"#));
    }

    #[test]
    fn a_changed_module_changes_the_scripts_that_import_it() {
        let boot = |site: &str| {
            let scripts = [("boot.js", "import \"./site.js\";"), ("site.js", site)];
            let mut files = Files::from(scripts.map(|(name, text)| (name.into(), text.into())));
            let [address, ..] = version_imports(&mut files);
            assert_eq!(files["boot.js"], format!("import \"./{address}\";").as_bytes());
            address
        };
        assert_ne!(boot("one"), boot("another"));
    }
}
