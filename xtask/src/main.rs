//! The project's own tool: builds, serves and tests Lockscope with nothing but cargo.
//!
//! Each subcommand has a file: [`serve`], [`build`], [`package`], [`mod@test`]. [`wasm`] compiles the
//! page, and [`bundle`] joins it with the files that a site is made of. The product itself then
//! writes or serves the site. [`prerequisites`] and [`programs`] install missing tools.
//! [`trunk`] is the hook behind `trunk serve` and `trunk build`.

mod browsers;
mod build;
mod bundle;
mod cargo_build;
mod code_watch;
mod failure;
mod files;
mod notices;
mod package;
mod prerequisites;
mod profile;
mod programs;
mod python;
mod serve;
mod servers;
mod shrink;
mod test;
mod trunk;
mod wasm;
mod workspace;

use std::process::ExitCode;

use failure::Failure;

const HELP: &str = "\
cargo xtask COMMAND

  build [--dev]           Write the page to dist/, ready for any static host at any sub-path.
                          --dev writes an unoptimised page to target/dev-page/ instead.
  serve [--port N] [--dev|--release]
                          Serve the clone at http://127.0.0.1:8080, and reload after each change.
                          --dev (the default) compiles quickly, without optimisation;
                          --release is the fast, small page that visitors get.
  package [--site]        Write the files of a release to target/packages/: the site as a zip and
                          as an npm package, and, without --site, the program for this machine
                          and the crates.
  test [--all|--rest|--full|--only STAGE,...]
                          Run the everyday stages. They need Rust and Node.js, and fetch
                          a Chromium if there is none.
                          --all adds the rest, which also needs Firefox and WebKitGTK;
                          --rest runs only that.
                          --full is --all with ALL_CASES=1: the random tests use all their seeds,
                          and the browser tests check more pages. Run it before a release.
  notices                 Write the notices of the dependencies again. It needs cargo-about.
  help                    Show this text.
";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match dispatch(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(Failure::Work(message)) => {
            eprintln!("error: {message}");
            ExitCode::from(1)
        }
        Err(Failure::Told) => ExitCode::from(1),
        Err(Failure::Usage(message)) => {
            eprintln!("error: {message}\n\n{}", help());
            ExitCode::from(2)
        }
    }
}

fn dispatch(arguments: &[String]) -> Result<(), Failure> {
    let Some((command, rest)) = arguments.split_first() else {
        return Err(Failure::Usage("no command was given.".into()));
    };
    match command.as_str() {
        "build" => build::command(rest),
        "bundle" => bundle::command(rest),
        "notices" => notices::command(rest),
        "package" => package::command(rest),
        "serve" => serve::command(rest),
        "test" => test::command(rest),
        "trunk" => trunk::command(rest),
        "help" | "--help" | "-h" => {
            print!("{}", help());
            Ok(())
        }
        other => Err(Failure::Usage(format!("there is no command \"{other}\"."))),
    }
}

fn help() -> String {
    format!("{HELP}\n{}", test::stage_list())
}
