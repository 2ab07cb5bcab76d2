//! The graph of imports between files. A re-exported name counts for the file that defines it.

use std::collections::{BTreeMap, BTreeSet};

use super::source::{RustPath, Source};

/// The files that each file uses.
pub type Graph<'a> = BTreeMap<&'a str, BTreeSet<&'a str>>;

/// The graph of the files of the crate in `folder`.
pub fn graph<'a>(folder: &str, sources: &'a [Source]) -> Graph<'a> {
    let module_of = |source: &Source| module_of(folder, source);
    let modules = Modules(sources.iter().map(|source| (module_of(source), source)).collect());
    let mut graph = Graph::new();
    for source in sources {
        let from = module_of(source);
        let paths = source.imports.iter().chain(&source.paths).filter(|path| path.len() > 1);
        let targets = paths.filter_map(|path| modules.resolve(from.clone(), path));
        let files = targets.map(|module| modules.0[&module].file.as_str());
        graph.insert(&source.file, files.filter(|file| *file != source.file).collect());
    }
    graph
}

/// The files of one circle of imports, in order.
pub fn circle(mut graph: Graph<'_>) -> Option<Vec<&str>> {
    // A depth-first walk that removes each file from which no circle can be reached.
    let mut path = Vec::new();
    loop {
        let Some(file) = path.last().copied() else {
            path.push(*graph.keys().next()?);
            continue;
        };
        let Some(next) = graph.get_mut(file).and_then(BTreeSet::pop_first) else {
            graph.remove(file);
            path.pop();
            continue;
        };
        if let Some(start) = path.iter().position(|seen| *seen == next) {
            return Some(path.split_off(start));
        }
        path.push(next);
    }
}

fn module_of(folder: &str, source: &Source) -> RustPath {
    let path = source.file.strip_prefix(folder).expect("the file is in the folder");
    let names = path.trim_end_matches(".rs").split('/').skip(1);
    names.filter(|name| !["mod", "lib", "main"].contains(name)).map(String::from).collect()
}

struct Modules<'a>(BTreeMap<RustPath, &'a Source>);

impl Modules<'_> {
    /// The module that defines the item at `path`, as written in `module`. `None` for other crates.
    fn resolve(&self, mut module: RustPath, path: &[String]) -> Option<RustPath> {
        for (index, name) in path.iter().enumerate() {
            let source = self.0.get(&module)?;
            let child = [&module[..], &path[index..=index]].concat();
            let mut uses = source.exports.iter().chain(&source.imports);
            if name == "crate" {
                module.clear();
            } else if name == "super" {
                module.pop();
            } else if self.0.contains_key(&child) {
                module = child;
            } else if let Some(used) = uses.find(|u| u.last() == Some(name) && u[0] != *name) {
                return self.resolve(module, &[used, &path[index + 1..]].concat());
            } else if name != "self" {
                return (index > 0).then_some(module);
            }
        }
        self.0.contains_key(&module).then_some(module)
    }
}

#[test]
fn a_circle_is_found_through_re_exports_and_macros_but_not_through_comments() {
    let circle_with = |text: &str| {
        let sources = [
            Source::parse("src/lib.rs", "mod a; mod b;"),
            Source::parse("src/a/mod.rs", "mod x; pub use x::{X, Y};"),
            Source::parse("src/a/x.rs", text),
            Source::parse("src/b.rs", "use crate::a; pub fn f(_: a::Y) {}"),
        ];
        circle(graph("src", &sources)).unwrap_or_default().join(" ")
    };
    assert_eq!(circle_with("use super::super::{b::f};"), "src/a/x.rs src/b.rs");
    assert_eq!(circle_with("fn g() { html! { crate::b::f() } }"), "src/a/x.rs src/b.rs");
    assert_eq!(circle_with("/// See [`crate::b::f`].\npub struct X;"), "");
}
