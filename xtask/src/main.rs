//! The project's own tool: builds, serves and tests Lockscope with nothing but cargo.
//!
//! Each subcommand has a file: [`build`], [`serve`], [`package`], [`mod@test`]. [`wasm`] compiles the
//! program. [`chunks`] splits it, and [`shrink`] makes it smaller. [`style_sheet`] and [`evidence`]
//! complete the base of a site, to which `lockscope::site` adds the lessons. [`previews`] draws their
//! pictures, and [`sizes`] measures the result. [`prerequisites`] and [`browsers`] install missing tools.

mod browsers;
mod build;
mod chunks;
mod evidence;
mod failure;
mod function_order;
mod import_names;
mod package;
mod prerequisites;
mod previews;
mod profile;
mod rewrite;
mod serve;
mod shrink;
mod sizes;
mod small_copies;
mod style_sheet;
mod test;
mod unused_types;
mod wasm;
mod workspace;

use std::process::ExitCode;

use failure::Failure;

const HELP: &str = "\
cargo xtask COMMAND

  build [--dev]           Write the page to dist/, ready for any static host at any sub-path.
                          --dev writes an unoptimised page to target/dev-page/ instead.
  serve [--port N] [--dev|--release]
                          Build the page and serve it at http://127.0.0.1:8080.
                          --dev (the default) compiles quickly, without optimisation;
                          --release is the fast, small page that visitors get.
  package [--site]        Write the files of a release to target/packages/: the site as a zip and
                          as an npm package, and, without --site, the program for this machine.
  test [--only STAGE]     Run every check, first installing what the browser tests need.
                          Stages, in this order: STAGES.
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
        "bundle" => build::bundle_command(rest),
        "package" => package::command(rest),
        "serve" => serve::command(rest),
        "test" => test::command(rest),
        "help" | "--help" | "-h" => {
            print!("{}", help());
            Ok(())
        }
        other => Err(Failure::Usage(format!("there is no command \"{other}\"."))),
    }
}

fn help() -> String {
    HELP.replace("STAGES", &test::stage_names())
}
