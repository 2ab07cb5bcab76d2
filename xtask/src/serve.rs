//! `cargo xtask serve`: builds the page and serves it on this machine.

use std::time::Instant;

use lockscope::site::files::{Files, read_folder};
use lockscope::site::http;

use crate::build;
use crate::failure::Failure;
use crate::profile::Profile;
use crate::workspace::{dev_page, dist, seconds};

const DEFAULT_PORT: u16 = 8080;

/// Runs the subcommand; returns only on an error.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    let start = Instant::now();
    let options = Options::parse(arguments)?;
    // Bind first, so that a busy port fails before the long build.
    let listener = http::listen(Some(options.port))?;
    let folder = if options.profile == Profile::Dev { dev_page() } else { dist() };
    build::build(options.profile, &[("lessons", &folder)])?;
    let address = listener.local_addr().map_err(|error| format!("the server: {error}."))?;
    println!("Ready after {}. Open http://{address}/", seconds(start.elapsed()));
    if options.profile == Profile::Dev {
        println!("This build is not optimised. For fast searches and long runs, add --release.");
    }
    println!("Ctrl-C stops it. To see changed code, stop it and run it again.");
    let mut files = Files::new();
    read_folder(&folder, "", &mut files)?;
    let error = http::serve(&listener, &|path| files.get(path).cloned());
    Err(Failure::Work(format!("the server stopped: {error}.")))
}

#[derive(Debug, PartialEq)]
struct Options {
    port: u16,
    profile: Profile,
}

impl Options {
    fn parse(arguments: &[String]) -> Result<Options, Failure> {
        let mut options = Options { port: DEFAULT_PORT, profile: Profile::Dev };
        let mut arguments = arguments.iter();
        while let Some(argument) = arguments.next() {
            match argument.as_str() {
                "--release" => options.profile = Profile::Release,
                "--dev" => options.profile = Profile::Dev,
                "--port" => options.port = port(arguments.next().map(String::as_str))?,
                other => match other.strip_prefix("--port=") {
                    Some(number) => options.port = port(Some(number))?,
                    None => {
                        let message = format!("serve does not know the argument \"{other}\".");
                        return Err(Failure::Usage(message));
                    }
                },
            }
        }
        Ok(options)
    }
}

fn port(text: Option<&str>) -> Result<u16, Failure> {
    let text = text.unwrap_or("");
    text.parse().map_err(|_| {
        Failure::Usage(format!("--port takes a number from 0 to 65535, but got \"{text}\"."))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(arguments: &[&str]) -> Result<Options, Failure> {
        let arguments: Vec<String> = arguments.iter().map(|word| (*word).to_owned()).collect();
        Options::parse(&arguments)
    }

    #[test]
    fn both_spellings_of_the_port_are_understood() {
        let expected = Options { port: 9000, profile: Profile::Dev };
        assert_eq!(parsed(&["--dev", "--port", "9000"]).unwrap(), expected);
        assert_eq!(parsed(&["--port=9000", "--dev"]).unwrap(), expected);
        assert_eq!(parsed(&[]).unwrap(), Options { port: 8080, profile: Profile::Dev });
        assert_eq!(parsed(&["--release"]).unwrap().profile, Profile::Release);
    }

    #[test]
    fn nonsense_is_a_usage_error() {
        for arguments in [&["--port"][..], &["--port", "web"], &["--port=70000"], &["now"]] {
            assert!(matches!(parsed(arguments), Err(Failure::Usage(_))), "{arguments:?}");
        }
    }
}
