//! Tests of the article's sources. `tests/browser/article.test.mjs` tests its page.

use lockscope::ui::state::State;
use lockscope::ui::state::address::Route;
use lockscope_core::run::Run;
use lockscope_lesson::Assertion;
use lockscope_site::Folder;
use lockscope_site::article::Articles;
use lockscope_site::files::{Files, read_folder};

use crate::support::{lessons, usual_or_full};

const FIGURES: &str = "article/figures.toml";

fn sources() -> Files {
    let (mut files, folder) =
        (Files::new(), concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/article"));
    read_folder(folder.as_ref(), "article/", &mut files).unwrap();
    files
}

fn article(files: Files) -> Articles {
    let folder = Folder::Bundled(files);
    Articles::read(&[&folder], &folder, &lessons()).unwrap().expect("it fits the debate's lesson")
}

#[test]
fn every_claim_holds_and_every_link_opens_the_run_of_its_frame() {
    let article = article(sources());
    for figure in &article.figures {
        let simulated = article.simulate(figure).unwrap_or_else(|why| panic!("{why}"));
        let sample =
            simulated.trials.iter().flat_map(|trials| trials.iter().step_by(usual_or_full(7, 1)));
        for trial in sample {
            let address = format!("#/lesson/{}", trial.link.replacen(".html#", "?", 1));
            let Route::Lesson { id, place } = Route::parse(&address) else { panic!("{address}") };
            let scenario = article.scenarios.iter().find(|scenario| scenario.id == id).unwrap();
            let state = State::open(scenario.clone(), &place).unwrap();
            assert_eq!(state.show.run.hash(), trial.run.hash(), "{address}");
            assert_eq!(state.head.event, place.event, "{address}");
        }
    }
}

#[test]
fn every_released_figure_keeps_its_id_and_its_designs() {
    let figures = article(sources()).figures;
    for line in include_str!("../released/figures.txt").lines() {
        let mut ids = line.split(' ');
        let id = ids.next().unwrap();
        let figure = figures.iter().find(|figure| figure.id == id).expect(line);
        assert!(ids.all(|id| figure.designs.iter().any(|design| design.id == id)), "{line}");
    }
}

#[test]
fn the_claims_about_the_random_value_that_have_no_figure_hold() {
    let scenarios = article(sources()).scenarios;
    let redlock = scenarios.iter().find(|scenario| scenario.id == "article-redlock").unwrap();
    let late_value = (
        "at 500ms pause client-a for 12s",
        "mark client-b before mark client-a before accept client-a before reject client-b",
    );
    let clock_jump = (
        "at 0s cut {client-a}|{redis-d redis-e}; at 0s cut {client-b}|{redis-a redis-b}; \
         at 1.5s clock redis-c +9s; delay client-a>resource#3 by 1.5s",
        "expire client-a before grant client-b before reject client-a before accept client-b",
    );
    for (edits, order) in [late_value, clock_jump] {
        let edits = Vec::from_iter(edits.split("; ").map(String::from));
        let run = Run::of(redlock.compile("claims", &edits).unwrap());
        for claim in [order, "balance == 130"] {
            assert_eq!(Assertion::parse(claim, run.names()).unwrap().test(&run), Ok(()), "{claim}");
        }
    }
}

#[test]
fn a_false_claim_stops_the_build() {
    let written = String::from_utf8(sources().remove(FIGURES).unwrap()).unwrap();
    for (from, to, expected) in [
        (
            "from = \"7s\"",
            "from = \"7.25s\"",
            "at the value 7s of `article-deposits/base`: the outcome is “lucky”",
        ),
        ("outcome = \"lucky\"", "outcome = \"safe\"", "the outcome is “lucky”, not “safe”"),
        ("from = \"9s\"", "from = \"6s\"", "the band must begin at the first value, and go up"),
        ("\"balance == 110\"", "\"balance == 130\"", "`balance == 130`"),
        ("moves = \"resume client-a\"", "moves = \"pause client-a\"", "does not move in step"),
        ("shows = \"13.5s\"", "shows = \"13.6s\"", "`13.6s` is no value of the control"),
    ] {
        assert!(written.contains(from), "{from}");
        let mut files = sources();
        files.insert(FIGURES.into(), written.replacen(from, to, 1).into());
        let article = article(files);
        let why = article.simulate(&article.figures[0]).err().expect(to);
        assert!(why.contains(expected), "{why}");
    }
}

#[test]
fn only_a_site_with_the_built_in_lessons_has_the_article() {
    let built_in = Folder::Bundled(sources());
    let own = Folder::Bundled(Files::from([("article/text.toml".into(), "title = 'Mine'".into())]));
    let has_article = |folders: &[&Folder], lessons: &[_]| {
        Articles::read(folders, &built_in, lessons).unwrap().is_some()
    };
    assert!(has_article(&[&own, &built_in], &lessons()));
    assert!(!has_article(&[&own], &lessons()));
    // A teacher's lesson may take the place of the debate.
    let mut others = lessons();
    others.iter_mut().for_each(|lesson| lesson.debate.truncate(3));
    assert!(!has_article(&[&own, &built_in], &others));
}
