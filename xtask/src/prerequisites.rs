//! Finds the tools that builds and tests need. It installs a missing tool where that is safe.

use std::fs;
use std::path::Path;
use std::sync::OnceLock;

use crate::files::about;
use crate::workspace::{ask, npm, program, root, run};
use crate::{browsers, programs, python, servers};

/// The page's compilation target.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// The oldest major version of Node.js that the build and the tests run on.
const NODE_MIN: u32 = 26;

/// Makes sure that the toolchain can compile for the browser.
pub fn wasm_target() -> Result<(), String> {
    let present = || {
        let mut rustc = program("rustc");
        let folder = ask(rustc.args(["--print", "target-libdir", "--target", WASM_TARGET]));
        folder.is_some_and(|folder| Path::new(&folder).is_dir())
    };
    if present() {
        return Ok(());
    }
    println!("Adding the target {WASM_TARGET} to the Rust toolchain.");
    let added = run(program("rustup").args(["target", "add", WASM_TARGET]));
    if added.is_ok() && present() {
        return Ok(());
    }
    Err(format!(
        "the Rust toolchain cannot compile for the browser: the target {WASM_TARGET} is missing. \
         With rustup: `rustup target add {WASM_TARGET}`; otherwise install your system's package \
         of Rust's standard library for that target."
    ))
}

/// Makes sure that rustfmt and clippy are there.
pub fn lint_tools() -> Result<(), String> {
    for (tool, component) in [("rustfmt", "rustfmt"), ("cargo-clippy", "clippy")] {
        let present = || ask(program(tool).arg("--version")).is_some();
        if present() {
            continue;
        }
        println!("Adding {component} to the Rust toolchain.");
        let added = run(program("rustup").args(["component", "add", component]));
        if added.is_err() || !present() {
            return Err(format!(
                "{tool} is missing. With rustup: `rustup component add {component}`."
            ));
        }
    }
    Ok(())
}

/// Provides the packages of a release build. An error says why there are none.
pub fn build_packages() -> Result<(), String> {
    // Several threads of a build ask at once.
    static INSTALLED: OnceLock<Result<(), String>> = OnceLock::new();
    INSTALLED.get_or_init(|| node().and_then(|()| node_packages(&root().join("xtask")))).clone()
}

/// Provides Playwright, Puppeteer, axe-core, ESLint and TypeScript.
pub fn test_packages() -> Result<(), String> {
    node().and_then(|()| node_packages(&root().join("tests/browser")))
}

/// Provides Node.js packages and the browsers. An error lists every missing tool.
pub fn browser_tests(tools: &[programs::Tool]) -> Result<(), String> {
    let packages = test_packages();
    // A full Chromium takes twice as long to open a page, which can make CI run out of time.
    browsers::CHROMIUM.iter().for_each(programs::prefer_package);
    all_provided("browser", [packages, programs::provide(tools)])
}

/// Provides Python's packages and the servers. An error lists every missing tool.
pub fn snippet_tests() -> Result<(), String> {
    all_provided("snippet", [python::provide(), programs::provide(servers::ALL)])
}

fn all_provided(tests: &str, results: [Result<(), String>; 2]) -> Result<(), String> {
    let missing: Vec<String> = results.into_iter().filter_map(Result::err).collect();
    if missing.is_empty() {
        return Ok(());
    }
    Err(format!("the {tests} tests cannot run:\n  - {}", missing.join("\n  - ")))
}

fn node() -> Result<(), String> {
    let how = format!(
        "Node.js {NODE_MIN} or newer with npm is needed: from nodejs.org, or your system's packages."
    );
    let Some(version) = ask(program("node").arg("--version")) else {
        return Err(format!("Node.js was not found. {how}"));
    };
    if !is_new_enough(&version) {
        return Err(format!("the Node.js found here is {version}. {how}"));
    }
    if ask(npm().arg("--version")).is_none() {
        return Err(format!("Node.js is here, but npm was not found. {how}"));
    }
    Ok(())
}

fn is_new_enough(version: &str) -> bool {
    let major = version.trim_start_matches('v').split('.').next();
    major.and_then(|major| major.parse().ok()).is_some_and(|major: u32| major >= NODE_MIN)
}

/// Installs the packages of a folder's lock file, unless they are up to date.
fn node_packages(folder: &Path) -> Result<(), String> {
    let lock_path = folder.join("package-lock.json");
    let lock = fs::read(&lock_path).map_err(about(&lock_path))?;
    let stamp = folder.join("node_modules/.installed-lock.json");
    if fs::read(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    let place = folder.strip_prefix(root()).unwrap_or(folder).display();
    println!("Installing the Node packages of {place}.");
    // No package of ours needs to run a script of its own to be installed.
    let mut command = npm();
    command.args(["ci", "--ignore-scripts", "--no-audit", "--no-fund"]).current_dir(folder);
    run(&mut command).map_err(|error| {
        format!(
            "the Node packages of {place} could not be installed (is there a network?): {error}"
        )
    })?;
    fs::write(&stamp, lock).map_err(about(&stamp))
}

#[cfg(test)]
mod tests {
    use super::is_new_enough;

    #[test]
    fn versions_compare_as_numbers() {
        assert!(is_new_enough("v26.0.0"));
        assert!(is_new_enough("v100.0.0"));
        assert!(!is_new_enough("v24.11.0"));
        assert!(!is_new_enough("v8.20.0"));
        assert!(!is_new_enough("nonsense"));
    }
}
