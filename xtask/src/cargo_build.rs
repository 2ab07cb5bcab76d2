//! Lets cargo compile a program, and finds the compiled file.

use std::path::PathBuf;
use std::process::Command;

use crate::profile::Profile;
use crate::workspace::{cargo, run_lines};

/// Cargo gives a library the features that the selected packages ask for. With this one selection,
/// the server, the page and the tests share their libraries and macros. `--bin` says what to compile.
pub const SHARED_FEATURES: [&str; 2] = ["--workspace", "--exclude=xtask-release"];

/// What a `cargo build` has compiled.
pub struct Build {
    /// Cargo's JSON messages, one to a line.
    messages: String,
}

impl Build {
    /// Runs a `cargo build`.
    pub fn of(command: &mut Command) -> Result<Build, String> {
        Build::watched(command, drop)
    }

    /// Also passes each program to `compiled` as soon as it is there.
    pub fn watched(
        command: &mut Command,
        mut compiled: impl FnMut(PathBuf),
    ) -> Result<Build, String> {
        let mut messages = String::new();
        let has_passed =
            run_lines(command.arg("--message-format=json-render-diagnostics"), |line| {
                messages.extend([line, "\n"]);
                if let Some(path) = executable_of(line) {
                    compiled(path);
                }
            })?;
        has_passed
            .then_some(Build { messages })
            .ok_or("the code does not compile; see above.".into())
    }

    /// The path of a compiled program.
    pub fn program(&self, name: &str) -> Result<PathBuf, String> {
        let mut all = self.messages.lines().filter_map(executable_of);
        all.find(|path| path.file_stem() == Some(name.as_ref()))
            .ok_or(format!("cargo did not compile {name}."))
    }
}

/// Compiles one program without optimisation.
pub fn binary(name: &str) -> Result<PathBuf, String> {
    Build::of(cargo().args(["build", "--bin", name]).args(SHARED_FEATURES))?.program(name)
}

/// Compiles the tool that splits, packs and zips a release.
pub fn release_tool() -> Result<PathBuf, String> {
    Build::of(cargo().args(["build", "--package=xtask-release"]))?.program("xtask-release")
}

/// Lets a `cargo build` compile the command line with the bundle of the last release build inside,
/// as an installed one has it.
pub fn with_bundle(build: &mut Command) -> Result<PathBuf, String> {
    build.arg("--bin=lockscope").env("LOCKSCOPE_BUNDLE", Profile::Release.bundle());
    Build::of(build)?.program("lockscope")
}

/// The executable that this line of cargo's messages announces. A guessed path would be wrong under
/// another target directory.
fn executable_of(line: &str) -> Option<PathBuf> {
    let (_, rest) = line.split_once(r#""executable":""#)?;
    let (path, _) = rest.split_once('"')?;
    Some(path.replace(r"\\", r"\").into())
}

#[cfg(test)]
mod tests {
    use super::executable_of;

    #[test]
    fn only_the_announcement_of_an_executable_names_a_path() {
        let program =
            r#"{"reason":"compiler-artifact","executable":"C:\\t ü\\a.exe","fresh":true}"#;
        let library =
            r#"{"reason":"compiler-artifact","filenames":["/t/a.rlib"],"executable":null}"#;
        assert_eq!(executable_of(program).unwrap().to_str(), Some(r"C:\t ü\a.exe"));
        assert_eq!(executable_of(library), None);
    }
}
