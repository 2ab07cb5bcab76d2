//! The Python of `tests/snippets`: a virtual environment with the pinned packages.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::files::about;
use crate::programs::{self, Tool};
use crate::workspace::{ask, program, root, run};

const REQUIREMENTS: &str = "tests/snippets/requirements.txt";

const PYTHON: Tool = Tool {
    title: "Python 3.11 or newer, with venv,",
    variable: "PYTHON",
    // Windows has the second name.
    names: &["python3", "python"],
    // Debian packages the first module separately, and the second came with 3.11.
    probe: &["-c", "import ensurepip, tomllib"],
    debian_package: "python3-venv",
    companions: &[],
    linux_only: false,
    download: None,
};

fn environment() -> PathBuf {
    root().join("target").join("python")
}

/// A command that runs a module of the environment.
pub fn module(name: &str) -> Command {
    let python = if cfg!(windows) { "Scripts/python" } else { "bin/python" };
    let mut command = program(environment().join(python));
    // `-B` keeps `__pycache__` out of the source tree.
    command.args(["-B", "-m", name]);
    command
}

/// Makes the environment, unless it is up to date.
pub fn provide() -> Result<(), String> {
    let path = root().join(REQUIREMENTS);
    let wanted = fs::read(&path).map_err(about(&path))?;
    let stamp = environment().join("installed.txt");
    // An environment stops working when its Python is removed.
    let works = || ask(module("pytest").arg("--version")).is_some();
    if fs::read(&stamp).is_ok_and(|installed| installed == wanted) && works() {
        return Ok(());
    }
    programs::provide(&[PYTHON])?;
    println!("Installing the Python packages of {REQUIREMENTS}.");
    run(program(PYTHON.find()?).args(["-m", "venv", "--clear"]).arg(environment()))?;
    // The file pins every package, and none needs to run a script of its own to be installed.
    let options = ["--quiet", "--disable-pip-version-check", "--no-deps", "--only-binary=:all:"];
    // The tests import few of the thousands of modules in the clients for Kubernetes and Stripe.
    let packages = ["--no-compile", "--requirement", REQUIREMENTS];
    run(module("pip").arg("install").args(options).args(packages)).map_err(|error| {
        format!("the Python packages could not be installed (is there a network?): {error}")
    })?;
    fs::write(&stamp, wanted).map_err(about(&stamp))
}
