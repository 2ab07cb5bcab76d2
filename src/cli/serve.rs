//! `lockscope serve`: shows the page on this machine, and reloads it when a lesson is saved.

use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};
use std::{fs, thread};

use lockscope_site::files::{Files, content_hash, read_folder};
use lockscope_site::{Folder, http};
use serde_json::json;

use super::args::Args;
use super::built_in;
use super::output::{Report, complain};
use super::site_source::SiteSource;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope serve [FOLDER] [--port N]

Serves the page on this computer only, until Ctrl+C. Without a FOLDER, it has the built-in lessons.
With a FOLDER of lessons, it checks them, and reloads the page whenever you save a file.
A FOLDER with a finished site is served as it is.

  --port N    The port. [the first free one from 8080]
";

/// How often the command looks for changed files.
const LOOK_EVERY: Duration = Duration::from_millis(300);
/// The script that reloads a page, and the address at which it asks for news.
const RELOAD: (&str, &str) = ("reload.js", "reload.json");
/// Only a finished site has this file.
const WORKER: &str = "service-worker.js";
const RELOAD_SCRIPT: &str = include_str!("reload.js");
const NO_SITE_YET: &str = "<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\">\
    <title>Lockscope</title></head><body></body></html>";

/// Runs the command. It returns only on an error.
pub fn command(arguments: &[&str]) -> Report {
    let parsed = Args::parse(arguments, &["--port"]).and_then(|args| {
        let wrong = |text| format!("Found `{text}` for --port, expected a number up to 65535.");
        let port = args.one("--port")?.map(|text| text.parse().map_err(|_| wrong(text)));
        Ok((SiteSource::of(&args, "serve")?, port.transpose()?))
    });
    match parsed {
        Ok((source, port)) => Report::refused(vec![serve(&source, port).unwrap_or_else(|why| why)]),
        Err(message) => Report::usage(message),
    }
}

/// Returns why the server stopped, or why it could not start.
fn serve(source: &SiteSource<'_>, port: Option<u16>) -> Result<String, String> {
    let listener = http::listen(port)?;
    let address = listener.local_addr().map_err(|error| format!("The server failed: {error}."))?;
    let is_site = |folder: &&str| Path::new(folder).join(WORKER).exists();
    let mut preview = Preview::default();
    let watched = source.folder.filter(|folder| !is_site(folder));
    let mut seen = watched.map(changes);
    match source.folder.filter(is_site) {
        Some(site) => {
            read_folder(Path::new(site), "", &mut preview.files)?;
            // The site's own worker would answer for whatever is served on this port next.
            // That of the base saves nothing.
            preview.files.extend(built_in::base()?.0.remove_entry(WORKER));
        }
        None => preview.rebuild(source)?,
    }
    println!("Open http://{address}/ in your browser. Ctrl+C stops the server.");
    let preview = &Mutex::new(preview);
    let lookup = |path: &str| locked(preview).file(path, watched.is_some());
    thread::scope(|scope| {
        let server = scope.spawn(|| http::serve(&listener, &lookup));
        while watched.is_some() && !server.is_finished() {
            thread::sleep(LOOK_EVERY);
            let now = watched.map(changes);
            if std::mem::replace(&mut seen, now) != seen
                && let Err(message) = locked(preview).rebuild(source)
            {
                complain(&message);
            }
        }
        let why = server.join().map(|error| error.to_string()).unwrap_or_default();
        Ok(format!("The server stopped: {why}."))
    })
}

fn locked(preview: &Mutex<Preview>) -> MutexGuard<'_, Preview> {
    preview.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Each file of a folder with its length and the time of its last change.
fn changes(folder: &str) -> Vec<(String, Option<(u64, SystemTime)>)> {
    let listing = Folder::Disk(folder.into()).list().unwrap_or_default();
    let course = ["course.toml", "course.toml.txt"].map(String::from);
    let stamp = |name: &str| {
        let facts = fs::metadata(Path::new(folder).join(name)).ok()?;
        Some((facts.len(), facts.modified().ok()?))
    };
    let tools = listing.others.into_iter().filter(|name| name.contains(".toml"));
    let names = listing.lessons.into_iter().chain(tools).chain(course);
    names.map(|name| (name.clone(), stamp(&name))).collect()
}

/// The last site that could be built, and the problems of the newest files.
#[derive(Default)]
struct Preview {
    files: Files,
    /// Changes with the files.
    version: String,
    problems: Vec<String>,
}

impl Preview {
    fn rebuild(&mut self, source: &SiteSource<'_>) -> Result<(), String> {
        // A saved copy in the browser would hide the next change, or another folder on this port.
        let built = source.build(false)?;
        self.problems = built.problems;
        self.problems.iter().for_each(|problem| complain(problem));
        let Some(site) = built.site else { return Ok(()) };
        site.warnings.iter().for_each(|warning| complain(warning));
        if let (Some(folder), []) = (source.folder, &self.problems[..]) {
            println!("{folder} is in order. The page reloads when you save a file.");
        }
        // The start page carries the hash of the whole site.
        self.version = content_hash(site.files.get("index.html").map(Vec::as_slice));
        self.files = site.files;
        Ok(())
    }

    fn file(&self, path: &str, reloads: bool) -> Option<Vec<u8>> {
        let found = self.files.get(path);
        match path {
            _ if !reloads => found.cloned(),
            _ if path == RELOAD.0 => Some(RELOAD_SCRIPT.into()),
            _ if path == RELOAD.1 => Some(
                json!({ "version": self.version, "problems": self.problems }).to_string().into(),
            ),
            _ if path.ends_with(".html") => {
                let empty = self.files.is_empty().then(|| NO_SITE_YET.into());
                let page = found.map(|page| String::from_utf8_lossy(page)).or(empty)?;
                let tag = format!(
                    "<script type=\"module\" src=\"/{}?version={}\"></script></head>",
                    RELOAD.0, self.version
                );
                Some(page.replacen("</head>", &tag, 1).into())
            }
            _ => found.cloned(),
        }
    }
}
