//! The project's own tool: builds, serves and tests Lockscope with nothing but cargo.
//!
//! Each subcommand has a file: [`build`], [`serve`], [`mod@test`]. [`wasm`] compiles the program.
//! [`chunks`] splits it, and [`shrink`] makes it smaller. [`index_page`], [`lessons`], [`evidence`],
//! [`previews`] and [`scripts`] add the other [`files`] of `dist/`. [`boot_tags`] connects the pages
//! to the program, and [`offline`] lists them for the service worker. [`sizes`] measures them, and
//! [`http`] serves them. [`prerequisites`] and [`browsers`] install missing tools.

mod boot_tags;
mod browsers;
mod build;
mod chunks;
mod evidence;
mod failure;
mod files;
mod function_order;
mod http;
mod import_names;
mod index_page;
mod lessons;
mod offline;
mod prerequisites;
mod previews;
mod rewrite;
mod scripts;
mod serve;
mod shrink;
mod sizes;
mod small_copies;
mod style_sheet;
mod test;
mod tools;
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
