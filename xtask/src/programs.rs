//! Finds the programs that tests start. As root on Debian, it installs the missing ones.
//! Other users get a download, where there is one.

use std::collections::BTreeSet;
use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use crate::workspace::{ask, program, run};

/// The variables that name the folders in which Windows installs programs. Few of those get into the `PATH`.
const WINDOWS_FOLDERS: [&str; 3] = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"];

/// A program that tests start.
pub struct Tool {
    pub title: &'static str,
    /// The variable that overrides the search. It also hands the path to the tests.
    pub variable: &'static str,
    /// Absolute paths, or names in the `PATH` or below [`WINDOWS_FOLDERS`], without `.exe`. The best comes first.
    pub names: &'static [&'static str],
    /// Arguments that make the program end at once, with success. Without any, it is not started.
    pub probe: &'static [&'static str],
    pub debian_package: &'static str,
    /// Further packages that are installed with it.
    pub companions: &'static [&'static str],
    /// Elsewhere, its tests skip themselves.
    pub linux_only: bool,
    pub download: Option<Download>,
}

/// A copy of a program that any user can get.
pub struct Download {
    /// Where the copy is, once it has been fetched.
    pub path: fn() -> Option<PathBuf>,
    pub fetch: fn() -> Result<(), String>,
    /// What to do if the copy does not start.
    pub advice: &'static str,
}

/// Makes sure that these programs are there. An error has one list item for each missing program.
pub fn provide(tools: &[Tool]) -> Result<(), String> {
    let missing: Vec<&Tool> = needed(tools).filter(|tool| tool.find().is_err()).collect();
    // A package does not mend a variable that names the wrong file.
    let installable = missing.iter().filter(|tool| tool.chosen().is_none());
    let packages =
        installable.flat_map(|tool| tool.companions.iter().chain([&tool.debian_package]));
    let packages = Vec::from_iter(BTreeSet::from_iter(packages.copied()));
    if !packages.is_empty()
        && can_install()
        && let Err(problem) = install(&packages)
    {
        // Ubuntu has apt-get, but not each of Debian's packages. A download may still help.
        println!("{problem}");
    }
    let problems = Vec::from_iter(missing.iter().filter_map(|tool| tool.find_or_fetch().err()));
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n  - ")) }
}

/// Installs a tool's package where that is possible, also if a lesser program of its names is there.
pub fn prefer_package(tool: &Tool) {
    let has_lesser = tool.chosen().is_none()
        && tool.search().is_some_and(|found| !found.ends_with(tool.names[0]));
    if has_lesser
        && can_install()
        && let Err(problem) = install(&[tool.debian_package])
    {
        println!("{problem}");
    }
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

    /// Like [`Tool::find`], but it first fetches a missing program.
    fn find_or_fetch(&self) -> Result<PathBuf, String> {
        match (self.find(), &self.download) {
            (Err(not_found), Some(download)) if self.chosen().is_none() => {
                println!("{} was not found, so a copy is fetched.", self.title);
                (download.fetch)().map_err(|error| {
                    format!("{not_found} Its download failed (is there a network?): {error}")
                })?;
                self.search().ok_or_else(|| {
                    format!("{} was fetched, but does not start. {}", self.title, download.advice)
                })
            }
            (found, _) => found,
        }
    }

    fn search(&self) -> Option<PathBuf> {
        let path = std::env::var_os("PATH").unwrap_or_default();
        let windows = WINDOWS_FOLDERS.into_iter().filter_map(std::env::var_os).map(PathBuf::from);
        let folders = Vec::from_iter(std::env::split_paths(&path).chain(windows));
        // Joining an absolute path replaces the folder, so such a name is looked at as it is.
        let installed = self.names.iter().flat_map(|name| {
            folders.iter().map(move |folder| folder.join(format!("{name}{EXE_SUFFIX}")))
        });
        let fetched = self.download.iter().filter_map(|download| (download.path)());
        installed.chain(fetched).find(|place| place.is_file() && self.starts(place))
    }

    /// Some systems ship a stub under a browser's name that only tells where to get it.
    fn starts(&self, path: &Path) -> bool {
        if self.probe.is_empty() {
            return path.is_file();
        }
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

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    use super::*;

    /// The running test program stands in for a download.
    const FETCHED: Download = Download {
        path: || env::current_exe().ok(),
        fetch: || Err("no route".into()),
        advice: "Install its libraries.",
    };
    const NOT_INSTALLED: Tool = Tool {
        title: "Browser",
        variable: "LOCKSCOPE_UNSET",
        names: &[],
        probe: &["--list"],
        debian_package: "browser",
        companions: &[],
        linux_only: false,
        download: Some(FETCHED),
    };

    #[test]
    fn a_missing_program_is_fetched_once() {
        fn copy() -> PathBuf {
            env::temp_dir().join(format!("lockscope-download-{}", process::id()))
        }
        let download = Download {
            path: || Some(copy()),
            // A second call would fail.
            fetch: || fs::File::create_new(copy()).map(drop).map_err(|error| error.to_string()),
            ..FETCHED
        };
        let tool = Tool { probe: &[], download: Some(download), ..NOT_INSTALLED };
        assert!(tool.find().is_err());
        assert_eq!(tool.find_or_fetch(), Ok(copy()));
        assert_eq!(tool.find_or_fetch(), Ok(copy()));
        fs::remove_file(copy()).unwrap();
    }

    #[test]
    fn a_failed_download_names_its_cause_and_the_other_ways() {
        let tool = Tool { download: Some(Download { path: || None, ..FETCHED }), ..NOT_INSTALLED };
        let problem = tool.find_or_fetch().unwrap_err();
        for part in ["no route", "apt-get install browser", "LOCKSCOPE_UNSET"] {
            assert!(problem.contains(part), "{problem}");
        }
    }

    #[test]
    fn a_download_counts_only_if_it_starts() {
        assert_eq!(NOT_INSTALLED.find_or_fetch(), Ok(env::current_exe().unwrap()));
        let download = Some(Download { fetch: || Ok(()), ..FETCHED });
        let broken = Tool { probe: &["--no-such-flag"], download, ..NOT_INSTALLED };
        assert!(broken.find_or_fetch().unwrap_err().ends_with(FETCHED.advice));
    }

    #[test]
    fn no_download_hides_a_variable_that_names_the_wrong_file() {
        // Cargo sets this one to a folder.
        let tool = Tool { variable: "CARGO_MANIFEST_DIR", ..NOT_INSTALLED };
        assert!(tool.find_or_fetch().unwrap_err().ends_with("which does not start."));
    }
}
