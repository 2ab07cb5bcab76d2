//! Finds the programs that tests start. As root on Debian, it installs the missing ones.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use crate::workspace::{ask, program, run};

/// A program that tests start.
pub struct Tool {
    pub title: &'static str,
    /// The variable that overrides the search. It also hands the path to the tests.
    pub variable: &'static str,
    /// Names in the `PATH` or absolute paths, the best first.
    pub names: &'static [&'static str],
    /// Arguments that make the program end at once, with success.
    pub probe: &'static [&'static str],
    pub debian_package: &'static str,
    /// Further packages that are installed with it.
    pub companions: &'static [&'static str],
    /// Elsewhere, its tests skip themselves.
    pub linux_only: bool,
}

/// Makes sure that these programs are there. An error has one list item for each missing program.
pub fn provide(tools: &[Tool]) -> Result<(), String> {
    let missing: Vec<&Tool> = needed(tools).filter(|tool| tool.find().is_err()).collect();
    // A package does not mend a variable that names the wrong file.
    let installable = missing.iter().filter(|tool| tool.chosen().is_none());
    let packages =
        installable.flat_map(|tool| tool.companions.iter().chain([&tool.debian_package]));
    let packages = Vec::from_iter(BTreeSet::from_iter(packages.copied()));
    if !packages.is_empty() && can_install() {
        install(&packages)?;
    }
    let problems: Vec<String> = missing.iter().filter_map(|tool| tool.find().err()).collect();
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n  - ")) }
}

/// The variables that tell the tests where the programs are.
pub fn variables(tools: &[Tool]) -> Vec<(&'static str, PathBuf)> {
    needed(tools).filter_map(|tool| Some((tool.variable, tool.find().ok()?))).collect()
}

fn needed(tools: &[Tool]) -> impl Iterator<Item = &Tool> {
    tools.iter().filter(|tool| cfg!(target_os = "linux") || !tool.linux_only)
}

impl Tool {
    fn chosen(&self) -> Option<PathBuf> {
        std::env::var_os(self.variable).map(PathBuf::from)
    }

    /// The program's path. An error says how to get it.
    pub fn find(&self) -> Result<PathBuf, String> {
        let Self { title, variable, debian_package, .. } = self;
        match self.chosen() {
            Some(chosen) if self.starts(&chosen) => Ok(chosen),
            Some(chosen) => Err(format!(
                "the variable {variable} names {}, which does not start.",
                chosen.display()
            )),
            None => self.search().ok_or_else(|| {
                format!(
                    "{title} was not found. Install it; on Debian: `apt-get install {debian_package}`. \
                     If it is in an unusual place, set the variable {variable} to its path."
                )
            }),
        }
    }

    fn search(&self) -> Option<PathBuf> {
        let folders = std::env::var_os("PATH").unwrap_or_default();
        let folders: Vec<PathBuf> = std::env::split_paths(&folders).collect();
        // Joining an absolute path replaces the folder, so such a name is looked at as it is.
        let mut places =
            self.names.iter().flat_map(|name| folders.iter().map(move |folder| folder.join(name)));
        places.find(|place| place.is_file() && self.starts(place))
    }

    /// Some systems ship a stub under a browser's name that only tells where to get it.
    fn starts(&self, path: &Path) -> bool {
        let status =
            program(path).args(self.probe).stdout(Stdio::null()).stderr(Stdio::null()).status();
        status.is_ok_and(|status| status.success())
    }
}

fn can_install() -> bool {
    let is_root = ask(program("id").arg("-u")).is_some_and(|id| id == "0");
    is_root && ask(program("apt-get").arg("--version")).is_some()
}

fn install(packages: &[&str]) -> Result<(), String> {
    println!("Installing {} with apt-get.", packages.join(", "));
    let apt = || {
        let mut command = program("apt-get");
        command.env("DEBIAN_FRONTEND", "noninteractive");
        command
    };
    run(apt().args(["update", "--quiet"]))?;
    let options = ["install", "--quiet", "--yes", "--no-install-recommends"];
    run(apt().args(options).args(packages))
}
