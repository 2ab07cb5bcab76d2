//! Tests of the article's sources. `tests/browser/article.test.mjs` tests its page.

use lockscope_core::run::Run;
use lockscope_lesson::{Assertion, Lesson};
use lockscope_site::Folder;
use lockscope_site::article::Articles;
use lockscope_site::files::{Files, read_folder};
use lockscope_state::State;
use lockscope_state::links::address::Route;

use crate::support::{Draws, lessons, usual_or_full};

const FIGURES: &str = "article/figures.toml";

/// A variant in which A works for longer than the TTL, and renews its lock meanwhile.
const WATCHDOG: &str = r#"
[variants.watchdog.clients.client-a]
program = ["acquire", "read balance", "work 14s", "write balance = balance + 10", "release"]
tasks.renewal = ["loop", "sleep 3s", "renew", "end"]
"#;

fn sources() -> Files {
    let (mut files, folder) =
        (Files::new(), concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/article"));
    read_folder(folder.as_ref(), "article/", &mut files).unwrap();
    files
}

fn article(files: Files) -> Articles {
    let folder = Folder::Bundled(files);
    Articles::read(&[&folder], &folder, &lessons(), &mut Vec::new())
        .unwrap()
        .expect("its lessons exist")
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
            assert_eq!(state.show().run.hash(), trial.run.hash(), "{address}");
            assert_eq!(state.head().event, place.event, "{address}");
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
        let edits = Vec::from_iter(edits.split("; "));
        assert_run(&scenarios, "article-redlock/claims", &edits, &[order, "balance == 130"]);
    }
}

/// Runs `SCENARIO/VARIANT` with the edits, and checks the claims.
fn assert_run(scenarios: &[Lesson], name: &str, edits: &[&str], claims: &[&str]) {
    let (id, variant) = name.split_once('/').unwrap();
    let scenario = scenarios.iter().find(|scenario| scenario.id == id).unwrap();
    let edits = Vec::from_iter(edits.iter().map(ToString::to_string));
    let run = Run::of(scenario.compile(variant, &edits).unwrap());
    for claim in claims {
        let result = Assertion::parse(claim, run.names()).unwrap().test(&run);
        assert_eq!(result, Ok(()), "{name} with {edits:?}: {claim}");
    }
}

#[test]
fn the_fixes_that_the_text_dismisses_fail_as_it_says() {
    let mut files = sources();
    files.get_mut("article/runs/redis.toml").unwrap().extend(WATCHDOG.bytes());
    let scenarios = article(files).scenarios;
    let on_redis = |edits: &[&str], claims: &[&str]| {
        assert_run(&scenarios, "article-redis/base", edits, claims)
    };
    let pause = |length| format!("pause client-a before write#1 for {length}");
    let longer = "set lock.ttl 20s";
    on_redis(&[longer, &pause("13.5s")], &["balance == 130"]);
    on_redis(&[longer, &pause("23.5s")], &["balance == 110"]);
    on_redis(&[longer, "at 1s crash client-a"], &["recovery_us > 19000000"]);
    let renewing =
        |edits: &[&str], claim| assert_run(&scenarios, "article-redis/watchdog", edits, &[claim]);
    renewing(&[], "accept client-a before grant client-b");
    renewing(&[], "no expire client-a");
    renewing(&[&pause("17s")], "balance == 110");
    on_redis(&["at 200ms evict redis-a lock"], &["double_grant == 1"]);
}

#[test]
fn better_locks_survive_a_crash_just_after_the_grant() {
    let scenarios = article(sources()).scenarios;
    let claims = ["double_grant == 0 and balance == 130"];
    assert_run(&scenarios, "article-redlock/base", &["at 200ms crash redis-a"], &claims);
    assert_run(&scenarios, "article-deposits/zookeeper", &["at 200ms crash zk-c"], &claims);
}

#[test]
fn with_tokens_on_reads_no_pause_loses_money_whenever_it_begins() {
    let (scenarios, mut draws) = (article(sources()).scenarios, Draws::new(1));
    for _ in 0..usual_or_full(40, 1_000) {
        let pause =
            format!("at {}ms pause client-a for {}ms", draws.up_to(3_100), 1 + draws.up_to(28_000));
        let edits = ["set resource.check token", "set resource.reads token", &pause];
        assert_run(&scenarios, "article-deposits/base", &edits, &["lost_updates == 0"]);
    }
}

#[test]
fn a_session_that_the_walk_through_calls_safe_outlasts_the_pause_whenever_it_begins() {
    let scenarios = article(sources()).scenarios;
    for ttl in ["set lease.ttl 9s", "set lease.ttl 10s"] {
        for millis in (200..3_100).step_by(usual_or_full(400, 50)) {
            let pause = format!("at {millis}ms pause client-a for 6s");
            assert_run(&scenarios, "article-service/base", &[ttl, &pause], &["no expire client-a"]);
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
            "at the value 7s of `article-redis/base`: the outcome is “lucky”",
        ),
        ("outcome = \"lucky\"", "outcome = \"safe\"", "the outcome is “lucky”, not “safe”"),
        ("from = \"9.25s\"", "from = \"6s\"", "the band must begin at the first value, and go up"),
        ("\"balance == 110\"", "\"balance == 130\"", "`balance == 130`"),
        ("moves = \"resume client-a\"", "moves = \"pause client-a\"", "does not move in step"),
        ("shows = \"14s\"", "shows = \"13.6s\"", "`13.6s` is no value of the control"),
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
        Articles::read(folders, &built_in, lessons, &mut Vec::new()).unwrap().is_some()
    };
    assert!(has_article(&[&own, &built_in], &lessons()));
    assert!(!has_article(&[&own], &lessons()));
    // Its link to that lesson would lead nowhere.
    let mut others = lessons();
    others.retain(|lesson| lesson.id != "redlock-debate");
    assert!(!has_article(&[&own, &built_in], &others));
}
