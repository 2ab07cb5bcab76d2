//! The invariants of docs/internals.md that show in the source text.

mod imports;
mod source;

use std::fs;
use std::path::Path;

use lockscope_core::systems::{Registry, Settings};
use source::{files, sources};

/// The parts of a package from the bottom up. A part may use only the parts before it.
const LAYERS: [(&str, &str); 4] = [
    ("src/core", "sim judge systems run search lib"),
    (
        "src/diagram",
        "palette text_width picture hue hit_test label_placer scene layout story paint timing chart perspective lib",
    ),
    (
        "src/cluster",
        "program tiers partition traffic waiting_cost row_fault hand deed_target tempo fix scene markup shapes remarks status caption conclusion cluster lib",
    ),
    ("src/web", "browser view lib"),
];

/// The folder of each package in `src/`, with its manifest.
fn packages() -> Vec<(String, String)> {
    let package =
        |(file, text): (String, _)| Some((file.strip_suffix("/Cargo.toml")?.into(), text));
    files("src").into_iter().filter_map(package).collect()
}

#[test]
fn no_files_import_each_other_in_a_circle() {
    let folders = packages().into_iter().map(|(folder, _)| folder);
    for folder in folders.chain(["xtask/src", "xtask/release/src"].map(String::from)) {
        let mut sources = sources(&folder);
        // A program and its library are two crates.
        if sources.iter().any(|source| source.file.ends_with("/lib.rs")) {
            sources.retain(|source| !source.file.ends_with("/main.rs"));
        }
        let circle = imports::circle(imports::graph(&folder, &sources));
        assert_eq!(circle, None, "move the shared definitions to a file of their own");
    }
}

#[test]
fn the_folders_of_a_package_depend_one_way() {
    let mut upwards = Vec::new();
    for (folder, parts) in LAYERS {
        let layer = |file: &str| {
            let part = file[folder.len()..].split(['/', '.']).nth(1).unwrap_or_default();
            let layer = parts.split(' ').position(|known| known == part);
            layer.unwrap_or_else(|| panic!("give {folder}/{part} a place in LAYERS"))
        };
        let mut sources = sources(folder);
        sources.retain(|source| !source.file.ends_with("/main.rs"));
        for (file, uses) in imports::graph(folder, &sources) {
            let above = uses.iter().filter(|used| layer(used) > layer(file));
            upwards.extend(above.map(|used| format!("{file} uses {used}")));
        }
    }
    assert!(upwards.is_empty(), "{upwards:#?}");
}

/// The test command runs the unit tests of the default members.
#[test]
fn each_package_is_native_by_default_or_for_the_browser() {
    let workspace = include_str!("../../../Cargo.toml");
    let (_, defaults) = workspace.split_once("default-members").unwrap();
    let (defaults, _) = defaults.split_once(']').unwrap();
    for (folder, manifest) in packages() {
        let is_default = defaults.contains(&format!("\"{folder}\""));
        assert_ne!(is_default, manifest.contains("wasm-bindgen"), "{folder}");
    }
}

#[test]
fn no_package_asks_for_which_target_it_is_compiled() {
    for (file, text) in files("src") {
        assert!(file == "src/lib.rs" || !text.contains("target_arch"), "{file}");
    }
}

#[test]
fn the_core_has_no_float_no_wall_clock_and_no_hash_order() {
    let banned =
        ["f32", "f64", "HashMap", "HashSet", "SystemTime", "Instant", "thread_rng", "RandomState"];
    for source in sources("src/core") {
        assert_eq!(source.mentions(&banned), None, "{}", source.file);
    }
}

#[test]
fn only_its_own_folders_name_a_system() {
    // Links abbreviate some settings, and that list can only grow.
    let own = ["src/core/systems/", "src/conformance/", "src/core/run/edit_codec.rs"];
    let mut found = Vec::new();
    for source in sources_outside(&own) {
        for name in Registry::standard().iter().map(|system| system.name()) {
            let strings = source.strings.iter().filter(|text| text.split('.').next() == Some(name));
            let paths = source.imports.iter().chain(&source.paths);
            let modules =
                paths.filter(|path| path.windows(2).any(|pair| pair == ["systems", name]));
            if strings.count() + modules.count() > 0 {
                found.push(format!("{} names {name}", source.file));
            }
        }
    }
    assert!(found.is_empty(), "ask the trait `System` instead: {found:#?}");
}

/// Reading a setting that does not exist panics. This finds the mistake in code that no test runs, too.
#[test]
fn every_setting_that_the_code_reads_exists() {
    let registry = Registry::standard();
    let all =
        Vec::from_iter(registry.iter().map(|system| Settings::defaults(system.settings(), &[])));
    let mut count = 0;
    for (file, text) in files("src") {
        for getter in
            ["duration", "count", "count_for", "choice", "client_id", "clock_kind", "setting_at"]
        {
            for rest in text.split(&format!("{getter}(\"")).skip(1) {
                let Some(key) =
                    rest.split('"').next().filter(|key| key.contains('.') && !key.contains(' '))
                else {
                    continue;
                };
                assert!(all.iter().any(|own| !own.text(key).is_empty()), "{file}: {key}");
                count += 1;
            }
        }
    }
    assert!(count > 100, "{count}");
}

#[test]
fn no_event_makes_a_string() {
    // These files parse or print text before and after a run.
    let text = ["expr.rs", "program.rs", "scanner.rs", "suggestions.rs", "time.rs", "/parser/"];
    for source in sources("src/core/sim") {
        if !text.iter().any(|name| source.file.contains(name)) {
            assert_eq!(source.mentions(&["format", "to_string"]), None, "{}", source.file);
            assert!(
                !source.paths.iter().any(|path| path == &["String", "from"]),
                "{}",
                source.file
            );
        }
    }
}

/// Cargo silently skips a file that no `mod` line names.
#[test]
fn every_test_file_is_compiled() {
    let sources: Vec<_> =
        ["tests/native", "tests/consensus"].into_iter().flat_map(sources).collect();
    let pairs = sources.iter().flat_map(|source| source.paths.windows(2));
    let mut declared: Vec<&str> =
        pairs.filter(|p| p[0] == ["mod"]).map(|p| p[1][0].as_str()).collect();
    declared.extend(["main"; 2]);
    for source in &sources {
        let name = source.file.trim_end_matches(".rs").trim_end_matches("/mod").rsplit('/').next();
        let index = declared.iter().position(|module| Some(*module) == name);
        declared.swap_remove(index.unwrap_or_else(|| panic!("declare {} in main.rs", source.file)));
    }
}

/// `test = false` spares an empty test program, but it would also skip a first unit test silently.
#[test]
fn every_unit_test_is_compiled() {
    for (folder, manifest) in packages() {
        let has_tests = files(&folder).iter().any(|(_, text)| text.contains("#[test]"));
        let library = manifest.split("\n[").find(|table| table.starts_with("lib]"));
        let runs_them = library.is_some_and(|table| !table.contains("\ntest = false"));
        assert_eq!(has_tests, runs_them, "set or remove `test = false` in {folder}/Cargo.toml");
    }
}

fn sources_outside(places: &[&str]) -> Vec<source::Source> {
    let mut sources = sources("src");
    sources.retain(|source| !places.iter().any(|place| source.file.starts_with(place)));
    sources
}

/// Any other way would mix the work of two sites on one origin, or of two students.
#[test]
fn only_the_sites_storage_reaches_the_browsers() {
    let all = files("static").into_iter().chain(files("src/web"));
    for (file, text) in all.filter(|(file, _)| file != "static/storage.js") {
        for way in ["localStorage", "sessionStorage", ".local_storage(", ".session_storage("] {
            assert!(!text.contains(way), "{file}: use `siteStorage` or `browser::storage`");
        }
    }
}

#[test]
fn token_order_and_the_storages_check_are_asked_by_type() {
    for source in sources_outside(&["src/core/systems/", "src/core/search/exhaustive.rs"]) {
        assert_eq!(source.mentions(&["is_unordered", "UNORDERED"]), None, "{}", source.file);
        let has_key = source.strings.iter().any(|text| text == "resource.check");
        assert!(!has_key, "{}: ask `Run::check_at`", source.file);
    }
}

/// Surfaces that work out holders on their own end up disagreeing.
#[test]
fn the_surfaces_ask_the_account_who_holds_a_lock() {
    let surfaces = [
        "src/cluster/",
        "src/player/",
        "src/playground/",
        "src/problem/report/",
        "src/web/",
        "src/cli/",
        "src/diagram/layout/status_lines.rs",
        "src/diagram/story/",
        "src/narrate/holders.rs",
        "src/narrate/short_verdict.rs",
        "src/narrate/stalls.rs",
        "src/narrate/summary.rs",
    ];
    let intervals = ["IntervalKind", "intervals", "intervals_around", "open_at", "truths"];
    // A state machine of its own would have to remember grants.
    let memories = ["Set<Grant", "Table<Grant", "Vec<Grant", "Option<Grant", ", Grant>"];
    let (sources, files) = (sources("src"), files("src"));
    for surface in surfaces {
        let own = Vec::from_iter(sources.iter().filter(|own| own.file.starts_with(surface)));
        assert!(!own.is_empty(), "{surface} has moved");
        for source in own {
            let (file, text) = files.iter().find(|own| own.0 == source.file).unwrap();
            let memory = memories.into_iter().find(|memory| text.contains(memory));
            assert_eq!(source.mentions(&intervals).or(memory), None, "{file}: ask `Account`");
            // A table of holders may have no type in the text, but it has to hear when grants end.
            let follows_grants =
                ["Testimony::Free", "Testimony::Extend"].iter().any(|name| text.contains(name));
            assert!(!(file.starts_with("src/problem/") && follows_grants), "{file}: ask `Loss`");
        }
    }
}

/// A guide that sends a newcomer to a file that has moved is worse than none.
#[test]
fn the_files_that_the_guides_name_exist() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut missing = Vec::new();
    for guide in ["ARCHITECTURE.md", "CONTRIBUTING.md", "docs/internals.md"] {
        let text = fs::read_to_string(root.join(guide)).expect(guide);
        let spans = text.lines().flat_map(|line| line.split('`').skip(1).step_by(2));
        // Capitals mark a placeholder, as in `lessons/NN-ID.md`.
        let is_path = |span: &&str| {
            span.contains('/')
                && [".rs", ".toml", ".css", ".js", ".mjs"].iter().any(|end| span.ends_with(end))
                && !span.contains(|letter: char| letter == ' ' || letter.is_uppercase())
        };
        for path in spans.filter(is_path) {
            if !root.join(path).exists() && !root.join("src").join(path).exists() {
                missing.push(format!("{guide}: {path}"));
            }
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}
