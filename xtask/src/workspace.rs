//! Paths in the repository, and helpers that run other programs.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;
use std::time::Duration;

/// The root of the repository, wherever the command was called from.
pub fn root() -> &'static Path {
    static ROOT: OnceLock<PathBuf> = OnceLock::new();
    ROOT.get_or_init(|| {
        // Prefer the run-time path. Another checkout with the same target directory may have compiled this binary.
        let running = std::env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
        let xtask = running.unwrap_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")));
        xtask.parent().map(Path::to_owned).unwrap_or(xtask)
    })
}

/// The folder of the page to publish.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// The unoptimised page. `dist/` is what gets published, so a dev build never lands there.
pub fn dev_page() -> PathBuf {
    root().join("target").join("dev-page")
}

/// The folder of the page that the browser tests open.
pub fn tested() -> PathBuf {
    root().join("target").join("tested-page")
}

/// The path of this executable.
pub fn xtask_path() -> Result<PathBuf, String> {
    std::env::current_exe().map_err(|error| format!("xtask cannot find its own file: {error}."))
}

/// The cargo that runs us, so that every stage uses one toolchain.
pub fn cargo() -> Command {
    program(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// The npm of this machine.
pub fn npm() -> Command {
    program(if cfg!(windows) { "npm.cmd" } else { "npm" })
}

/// A command that runs in the repository's root, without standard input.
pub fn program(name: impl AsRef<std::ffi::OsStr>) -> Command {
    let mut command = Command::new(name);
    command.current_dir(root()).stdin(Stdio::null());
    command
}

/// Runs a command to its end with its output shown; an exit code other than 0 is an error.
pub fn run(command: &mut Command) -> Result<(), String> {
    let status = command.status().map_err(|error| cannot_start(command, &error))?;
    if status.success() { Ok(()) } else { Err(format!("`{}` failed ({status}).", shown(command))) }
}

/// Returns a command's standard output, or `None` if it fails.
pub fn ask(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Passes each line of a command's standard output to `line`. Returns whether the command succeeded.
pub fn run_lines(command: &mut Command, mut line: impl FnMut(&str)) -> Result<bool, String> {
    let mut child =
        command.stdout(Stdio::piped()).spawn().map_err(|error| cannot_start(command, &error))?;
    if let Some(output) = child.stdout.take() {
        for bytes in BufReader::new(output).split(b'\n') {
            let bytes = bytes.map_err(|error| format!("`{}`: {error}.", shown(command)))?;
            line(String::from_utf8_lossy(&bytes).trim_end_matches('\r'));
        }
    }
    let status = child.wait().map_err(|error| format!("`{}`: {error}.", shown(command)))?;
    Ok(status.success())
}

/// Runs two jobs at the same time, and returns both results.
pub fn concurrently<A, B: Send>(
    first: impl FnOnce() -> A,
    second: impl FnOnce() -> B + Send,
) -> (A, B) {
    std::thread::scope(|scope| {
        let second = scope.spawn(second);
        (first(), second.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    })
}

/// Runs one `cargo build` for these binaries, and returns the paths of the compiled files.
pub fn compile_binaries<const N: usize>(
    names: [&str; N],
    options: &[&str],
) -> Result<[PathBuf; N], String> {
    compile_in(cargo(), names, options)
}

/// Compiles the command line with the bundle of the last build inside, as an installed one has it.
pub fn compile_with_bundle(options: &[&str]) -> Result<PathBuf, String> {
    let mut command = cargo();
    command.env("LOCKSCOPE_BUNDLE", root().join(lockscope::site::bundle::IN_A_CLONE));
    compile_in(command, ["lockscope"], options).map(|[path]| path)
}

fn compile_in<const N: usize>(
    mut command: Command,
    names: [&str; N],
    options: &[&str],
) -> Result<[PathBuf; N], String> {
    command.args(["build", "--message-format=json-render-diagnostics"]).args(options);
    command.args(names.iter().flat_map(|name| ["--bin", name]));
    let mut messages = Vec::new();
    if !run_lines(&mut command, |line| messages.push(line.to_owned()))? {
        return Err("the program does not compile; see above.".into());
    }
    let path = |name| messages.iter().find_map(|line| executable_of(line, name));
    let paths: Vec<PathBuf> = names.into_iter().filter_map(path).collect();
    paths.try_into().map_err(|_| format!("`{}` did not name each compiled file.", shown(&command)))
}

/// The path of the executable `name`, if this line of cargo's messages announces it.
fn executable_of(line: &str, name: &str) -> Option<PathBuf> {
    let message: serde_json::Value = serde_json::from_str(line).ok()?;
    let path = message["executable"].as_str()?;
    (message["target"]["name"] == name).then(|| path.into())
}

fn cannot_start(command: &Command, error: &std::io::Error) -> String {
    format!("`{}` could not be started: {error}.", shown(command))
}

/// The command as one would type it; paths inside the repository are shown from its root.
pub fn shown(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    let root = format!("{}{}", root().display(), std::path::MAIN_SEPARATOR);
    let words = words.map(|word| word.to_string_lossy().replace(&root, ""));
    let mut words: Vec<String> = words.collect();
    if let Some(name) = Path::new(&words[0]).file_name() {
        words[0] = name.to_string_lossy().into_owned();
    }
    words.join(" ")
}

/// Formats a duration.
pub fn seconds(span: Duration) -> String {
    let whole = span.as_secs();
    if whole >= 60 {
        format!("{} min {:02} s", whole / 60, whole % 60)
    } else {
        format!("{:.1} s", span.as_secs_f64())
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_the_announcement_of_our_module_names_a_path() {
        let executable_of = |line| super::executable_of(line, "lockscope");
        let ours = r#"{"reason":"compiler-artifact","target":{"name":"lockscope"},"executable":"/t/lockscope.wasm"}"#;
        let library = r#"{"reason":"compiler-artifact","target":{"name":"lockscope"},"filenames":["/t/liblockscope.rlib"],"executable":null}"#;
        assert_eq!(executable_of(ours).unwrap().to_str(), Some("/t/lockscope.wasm"));
        assert_eq!(executable_of(library), None);
        assert_eq!(executable_of(r#"{"reason":"build-finished","success":true}"#), None);
        assert_eq!(executable_of("not JSON"), None);
    }
}
