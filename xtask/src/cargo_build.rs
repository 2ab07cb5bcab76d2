//! Lets cargo compile a program, and finds the compiled file.

use std::path::PathBuf;
use std::process::Command;

use crate::profile::Profile;
use crate::workspace::{cargo, run_lines, shown};

/// Selects the build of the native tests, so that cargo reuses it.
pub const AS_TESTED: [&str; 1] = ["--profile=test"];

/// Runs one `cargo build` for these binaries, and returns the paths of the compiled files.
pub fn binaries<const N: usize>(
    names: [&str; N],
    options: &[&str],
) -> Result<[PathBuf; N], String> {
    compile(cargo(), names, options)
}

/// Compiles one binary.
pub fn binary(name: &str, options: &[&str]) -> Result<PathBuf, String> {
    binaries([name], options).map(|[path]| path)
}

/// Compiles one of xtask's own tools.
pub fn tool(name: &str) -> Result<PathBuf, String> {
    binary(name, &["--package", name])
}

/// Compiles the command line with the bundle of the last release build inside, as an installed one has it.
pub fn with_bundle(options: &[&str]) -> Result<PathBuf, String> {
    let mut command = cargo();
    command.env("LOCKSCOPE_BUNDLE", Profile::Release.bundle());
    compile(command, ["lockscope"], options).map(|[path]| path)
}

fn compile<const N: usize>(
    mut command: Command,
    names: [&str; N],
    options: &[&str],
) -> Result<[PathBuf; N], String> {
    command.args(["build", "--message-format=json-render-diagnostics"]).args(options);
    command.args(names.iter().flat_map(|name| ["--bin", name]));
    let mut compiled = Vec::new();
    if !run_lines(&mut command, |line| compiled.extend(executable_of(line)))? {
        return Err("the code does not compile; see above.".into());
    }
    let path = |name: &str| compiled.iter().find(|path| path.file_stem() == Some(name.as_ref()));
    let paths: Vec<PathBuf> = names.into_iter().filter_map(path).cloned().collect();
    paths.try_into().map_err(|_| format!("`{}` did not name each compiled file.", shown(&command)))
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
