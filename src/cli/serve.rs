//! `lockscope serve`: shows the page on this machine, and reloads it when one of its files changes.

mod changes;
mod http;
mod live_site;

use std::net::TcpListener;
use std::path::Path;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;
use std::{env, io, process, thread};

use changes::Stamps;
use live_site::LiveSite;
use lockscope_site::files::{Files, read_folder};
use lockscope_site::{Findings, Preview};

use super::built_in;
use super::output::{Report, complain};
use super::site_source::{SiteSource, has_course, verdict};

/// Show the lessons in your browser: the built-in ones, or those of a folder.
#[derive(clap::Args)]
#[command(after_help = "\
Serves the page on this computer only, until Ctrl+C.
With a FOLDER of lessons, it checks them, and reloads the page whenever you save a file.
A FOLDER with a finished site is served as it is.")]
pub struct Options {
    /// Without it: the current folder if that has a course.toml, or else the built-in lessons.
    folder: Option<String>,
    /// The port. Without it, the first free one from 8080.
    #[arg(long, value_name = "N", value_parser = port)]
    port: Option<u16>,
}

fn port(text: &str) -> Result<u16, &'static str> {
    text.parse().map_err(|_| "expected a number up to 65535")
}

/// How often the command looks for changed files.
const LOOK_EVERY: Duration = Duration::from_millis(200);
/// Only a finished site has this file.
const WORKER: &str = "service-worker.js";
/// `cargo xtask serve` sets this variable, so that its server does not outlive it.
const END_WITH_INPUT: &str = "LOCKSCOPE_END_WITH_INPUT";
const NO_PAGE: &str = "The simulation is not compiled in this clone, so the lessons show only their text. \
    To play them, stop this server and run `cargo xtask serve`.";

/// Runs the command. It returns only on an error.
pub fn command(options: &Options) -> Result<Report, Report> {
    let source = SiteSource::of(options.folder.as_deref(), "serve").map_err(Report::usage)?;
    Err(Report::refused(vec![serve(&source, options.port).unwrap_or_else(|why| why)]))
}

/// Returns why the server stopped, or why it could not start.
fn serve(source: &SiteSource<'_>, port: Option<u16>) -> Result<String, String> {
    if env::var_os(END_WITH_INPUT).is_some() {
        thread::spawn(|| {
            let _ = io::copy(&mut io::stdin(), &mut io::sink());
            process::exit(0)
        });
    }
    let listener = http::listen(port)?;
    let is_finished =
        |folder: &&str| Path::new(folder).join(WORKER).exists() && !has_course(folder);
    let why = match source.folder.filter(is_finished) {
        Some(site) => serve_finished(site.as_ref(), listener)?,
        None => serve_lessons(source, listener)?,
    };
    Ok(format!("The server stopped: {why}."))
}

fn announce(listener: &TcpListener) -> Result<(), String> {
    let address = listener.local_addr().map_err(|error| format!("The server failed: {error}."))?;
    println!("Open http://{address}/ in your browser. Ctrl+C stops the server.");
    Ok(())
}

fn serve_finished(site: &Path, listener: TcpListener) -> Result<String, String> {
    let mut files = Files::new();
    read_folder(site, "", &mut files)?;
    // The site's own worker would answer for whatever is served on this port next.
    // That of the base saves nothing.
    files.extend(built_in::live_base()?.file(WORKER).map(|worker| (WORKER.into(), worker.into())));
    announce(&listener)?;
    let Err(error) = http::serve(listener, Arc::new(move |path| files.get(path).cloned()));
    Ok(error.to_string())
}

fn serve_lessons(source: &SiteSource<'_>, listener: TcpListener) -> Result<String, String> {
    let mut places = built_in::changing_places();
    places.extend(source.folder.map(Into::into));
    let site = &Arc::new(LiveSite::new(!places.is_empty()));
    let first = Stamps::of(&places);
    let (to_check, checks) = mpsc::channel();
    let _ = to_check.send(rebuild(source, site, &|_| false));
    announce(&listener)?;
    if built_in::lacks_page() && env::var_os(END_WITH_INPUT).is_none() {
        complain(NO_PAGE);
    }
    thread::scope(move |scope| {
        let served = Arc::clone(site);
        let server = scope.spawn(|| http::serve(listener, Arc::new(move |path| served.file(path))));
        scope.spawn(move || check_each(&checks, site, source.folder));
        let mut seen = first.clone();
        while !server.is_finished() {
            thread::sleep(LOOK_EVERY);
            let now = Stamps::of(&places);
            if now != seen {
                let _ = to_check.send(rebuild(source, site, &|file| now.has_changed(file, &first)));
                seen = now;
            }
        }
        Ok(server.join().map(|Err(error)| error.to_string()).unwrap_or_default())
    })
}

/// Shows the site of the present files. If they have errors, the last site stays. Testing their
/// claims can take seconds, so the page does not wait for that.
fn rebuild(
    source: &SiteSource<'_>,
    site: &LiveSite,
    is_edited: &dyn Fn(&Path) -> bool,
) -> Findings {
    let mut found = Findings::default();
    if let Some(outline) = source.read(built_in::live_base(), &mut found) {
        site.show(Preview::new(outline, built_in::newest_page()));
    }
    if source.folder.is_none() {
        // The built-in files pass as they come, and testing all of them would take minutes.
        found.lessons.retain(|(file, _)| is_edited(file.as_ref()));
        found.problems.retain(|(file, _)| is_edited(file.as_ref()));
    }
    found
}

/// Reports the problems of each change, until the sender ends. It skips a change that a newer one has replaced.
fn check_each(checks: &Receiver<Findings>, site: &LiveSite, folder: Option<&str>) {
    let mut next = None;
    while let Some(found) = next.take().or_else(|| checks.recv().ok()) {
        let (problems, warnings) = verdict(found);
        next = checks.try_iter().last();
        if next.is_some() {
            continue;
        }
        warnings.iter().chain(&problems).for_each(|line| complain(line));
        if let (Some(folder), []) = (folder, &problems[..]) {
            println!("{folder} is in order. The page reloads when you save a file.");
        }
        site.show_problems(problems);
    }
}
