//! The stages of `cargo xtask test`, in the order in which they start.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use super::count::{Finding, cargo_count, counted, lesson_count, node_count, one, pytest_count};
use super::native_build;
use crate::profile::Profile;
use crate::workspace::{cargo, dev_page, linting_cargo, program, root, run};
use crate::{
    browsers, build, bundle, cargo_build, notices, prerequisites, programs, python, serve, servers,
    wasm,
};

const SNIPPETS: &str = "tests/snippets";
/// The article's listings have no settings for ruff, so they keep to its default of 88 columns.
const LISTINGS: &str = "lessons/article";

pub struct Stage {
    pub name: &'static str,
    pub about: &'static str,
    /// The stages that must pass first, if they run at all.
    pub after: &'static [&'static str],
    pub check: fn() -> Finding,
    /// The stage's prerequisites, checked before any stage runs.
    pub needs: fn() -> Result<(), String>,
}

/// Two cargo builds of one profile cannot run at once, so a stage that compiles has one that
/// does not as its neighbour.
pub const EVERYDAY: &[Stage] = &[
    Stage {
        name: "format",
        about: "the Rust code is formatted",
        after: &[],
        check: || one(run(cargo().args(["fmt", "--all", "--check"]))),
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "eslint",
        about: "no lint complains in JavaScript",
        after: &[],
        check: || one(eslint()),
        needs: prerequisites::test_packages,
    },
    Stage {
        name: "stylelint",
        about: "no lint complains in the style sheets",
        after: &[],
        check: || one(stylelint()),
        needs: prerequisites::test_packages,
    },
    Stage {
        name: "types",
        about: "the page's scripts agree with their JSDoc",
        after: &[],
        check: || one(types()),
        needs: prerequisites::test_packages,
    },
    Stage {
        name: "clippy",
        about: "all native code compiles, and no lint complains",
        after: &["format"],
        check: || one(native_build::get().map(drop)),
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "native",
        about: "the tests of `cargo test`, with the library's examples",
        after: &["clippy"],
        check: || native_tests(&[]),
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "lessons",
        about: "every lesson does what it says",
        after: &["clippy"],
        check: lessons,
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "dev-page",
        about: "the page of `serve` builds, and no lint complains",
        after: &["clippy"],
        check: || one(dev_site()),
        needs: wasm_lint_tools,
    },
    Stage {
        name: "journeys",
        about: "a learner's main journeys on the page of `serve`, in Chromium",
        after: &["dev-page"],
        check: journeys,
        needs: || prerequisites::browser_tests(browsers::CHROMIUM),
    },
];

pub const REST: &[Stage] = &[
    Stage {
        name: "notices",
        about: "each crate that Lockscope ships has its notice",
        after: &[],
        check: || one(notices::check()),
        needs: || Ok(()),
    },
    Stage {
        name: "ruff",
        about: "the Python code is formatted, and no lint complains",
        after: &[],
        check: || one(ruff()),
        needs: python::provide,
    },
    Stage {
        name: "snippets",
        about: "real servers run the advisor's code, and agree with the simulated ones",
        after: &["ruff"],
        check: snippets,
        needs: prerequisites::snippet_tests,
    },
    Stage {
        name: "release-tool",
        about: "the lints and tests of xtask/release",
        after: &["native", "journeys"],
        check: || counted(linting_cargo().args(["test", "--package=xtask-release"]), cargo_count),
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "build",
        about: "the release page builds",
        after: &["native", "journeys"],
        check: || one(release_sites()),
        needs: prerequisites::wasm_target,
    },
    Stage {
        name: "first-server",
        about: "the smaller server of a first `serve` compiles, and no lint complains",
        after: &["release-tool"],
        check: || one(run(native_build::command("build").args(serve::FIRST_SERVER))),
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "clippy-wasm",
        about: "no lint complains in a release's chunks",
        after: &["first-server"],
        check: || one(clippy_wasm()),
        needs: wasm_lint_tools,
    },
    Stage {
        name: "long",
        about: "the long random runs and searches",
        after: &["release-tool"],
        check: long_tests,
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "problems",
        about: "the whole folder of lessons passes, with an attack on each problem's programs",
        after: &["release-tool"],
        check: || check_lessons(["lessons".into()]),
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "browser",
        about: "all other browser tests on the release page, also in Firefox and WebKit",
        after: &["build", "long", "problems"],
        check: browser,
        needs: || prerequisites::browser_tests(browsers::ALL),
    },
];

fn wasm_lint_tools() -> Result<(), String> {
    prerequisites::lint_tools().and_then(|()| prerequisites::wasm_target())
}

fn node_tool(path: &str) -> Command {
    let mut command = program("node");
    command.arg(format!("tests/browser/node_modules/{path}"));
    command
}

fn eslint() -> Result<(), String> {
    let mut command = node_tool("eslint/bin/eslint.js");
    command.args(["--config", "tests/browser/eslint.config.mjs", "--max-warnings=0"]);
    run(command.args(["tests/browser", "static", "src", "xtask/*.mjs"]))
}

fn stylelint() -> Result<(), String> {
    let mut command = node_tool("stylelint/bin/stylelint.mjs");
    run(command.args(["--config", "tests/browser/stylelint.config.mjs", "static/**/*.css"]))
}

fn types() -> Result<(), String> {
    run(node_tool("typescript/bin/tsc").args(["--project", "tests/browser/tsconfig.json"]))
}

fn ruff() -> Result<(), String> {
    run(python::module("ruff").args(["format", "--check", "--no-cache", SNIPPETS, LISTINGS]))?;
    run(python::module("ruff").args(["check", "--no-cache", SNIPPETS, LISTINGS]))
}

fn snippets() -> Finding {
    let mut pytest = python::module("pytest");
    match native_build::get().and_then(|build| build.program("lockscope")) {
        Ok(binary) => counted(
            pytest.arg(SNIPPETS).env("LOCKSCOPE", binary).envs(programs::variables(servers::ALL)),
            pytest_count,
        ),
        Err(error) => one(Err(error)),
    }
}

/// Also shows that the library compiles for WebAssembly. The command line has a server, and does not.
fn clippy_wasm() -> Result<(), String> {
    let more = [wasm::CHUNKS, "--lib", "--exclude=lockscope-cli", "--", "-D", "warnings"];
    run(cargo().arg("clippy").args(wasm::dev_selection()).args(more))
}

fn native_tests(options: &[&str]) -> Finding {
    counted(native_build::command("test").args(options), cargo_count)
}

/// `larger_bounds` takes forty minutes, and runs only by hand.
fn long_tests() -> Finding {
    native_tests(&["--tests", "--", "--ignored", "--skip=larger_bounds"])
}

fn dev_site() -> Result<(), String> {
    bundle::write_to(Profile::Dev, wasm::compile_and_lint()?, &Profile::Dev.bundle())?;
    build::write_site(Profile::Dev, &page_writer()?).map(drop)
}

fn release_sites() -> Result<(), String> {
    bundle::write(Profile::Release)?;
    build::write_site(Profile::Release, &page_writer()?)?;
    build::write_tested_site(Profile::Release, &page_writer()?)
}

fn page_writer() -> Result<PathBuf, String> {
    native_build::get()?.program("lockscope-pages")
}

/// All but the problems. A check of the whole folder would attack each of their programs.
fn lessons() -> Finding {
    let entries = fs::read_dir(root().join("lessons")).into_iter().flatten().flatten();
    let names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
    let is_lesson = |name: &String| name.ends_with(".md") && name != "README.md";
    let others = ["cases", "playground.toml", "quiz.toml"].map(String::from);
    check_lessons(names.filter(is_lesson).chain(others).map(|name| format!("lessons/{name}")))
}

fn check_lessons(paths: impl IntoIterator<Item = String>) -> Finding {
    match native_build::get().and_then(|build| build.program("lockscope")) {
        Ok(binary) => counted(program(binary).arg("check").args(paths), lesson_count),
        Err(problem) => one(Err(problem)),
    }
}

fn journeys() -> Finding {
    let binary = native_build::get().and_then(|build| build.program("lockscope"));
    let mut node = program("node");
    node.env("LOCKSCOPE_DIST", dev_page()).envs(programs::variables(browsers::CHROMIUM));
    browser_tests(&mut node, "--journeys", binary)
}

fn browser() -> Finding {
    let binary = cargo_build::with_bundle(&mut native_build::command("build"));
    browser_tests(program("node").envs(programs::variables(browsers::ALL)), "--rest", binary)
}

fn browser_tests(node: &mut Command, which: &str, binary: Result<PathBuf, String>) -> Finding {
    node.args(["tests/browser/all.mjs", which]);
    match binary {
        Ok(binary) => counted(node.env("LOCKSCOPE_BIN", binary), node_count),
        Err(problem) => one(Err(problem)),
    }
}
