//! The race: its scoreboard against single runs, its file format and its links.

use lockscope_core::run::Run;
use lockscope_documents::scoreboard;
use lockscope_lesson as lesson;
use lockscope_lesson::{Assertion, Finish, Lesson, RaceSearch, Standings};
use lockscope_site::pages::html;
use lockscope_state::links::address::Route;
use lockscope_state::race::lanes::RaceLane;
use lockscope_state::race::open_race::OpenRace;
use lockscope_state::story::main_button::MainEffect;
use lockscope_state::{Destination, State};

use crate::support::{count, lines};

const FILE: &str = include_str!("../../../lessons/21-race-the-designs.md");

fn lesson() -> Lesson {
    lesson::parse(FILE).expect("it is valid")
}

fn place(address: &str) -> Destination {
    let Route::Lesson { place, .. } = Route::parse(address) else { panic!("{address}") };
    place
}

fn opened() -> OpenRace {
    OpenRace::of(&lesson(), &Destination::default()).expect("a plain link opens the race")
}

fn standings(faults: &str) -> Standings {
    let OpenRace { lesson, race, .. } = opened();
    Standings::of(&lesson, &race, &lines(faults))
}

fn assert_holds(run: &Run, claim: &str) {
    assert_eq!(
        Assertion::parse(claim, run.names()).expect(claim).test_with_searches(run),
        Ok(()),
        "{claim}"
    );
}

/// The longest wait for a row that has ended, from the log alone.
fn longest_row_wait(run: &Run) -> u64 {
    let at = |kind, client, n| {
        lesson::anchor(run, &format!("{kind} {client}#{n}")).ok().map(|id| run.record.event(id).at)
    };
    let waits = |client| {
        (1..)
            .map_while(move |n| Some(at("proceed", client, n)?.since(at("row-wait", client, n)?).0))
    };
    ["client-a", "client-b"].into_iter().flat_map(waits).max().unwrap_or(0)
}

#[test]
fn the_scoreboard_equals_single_runs() {
    let OpenRace { lesson, race, .. } = opened();
    for script in &race.scripts {
        let entries = Standings::of(&lesson, &race, &script.edits).entries;
        assert_eq!(entries.len(), race.designs.len());
        for (entry, design) in entries.iter().zip(&race.designs) {
            let single = Run::of(lesson.compile(&design.text, &script.edits).unwrap());
            assert_eq!((entry.run.hash(), &entry.skipped), (single.hash(), &Vec::new()));
            assert_holds(&single, &format!("balance == {}", entry.value));
            for column in scoreboard::COLUMNS {
                match (column.key, (column.value)(&entry.run)) {
                    ("rejected", value) => assert_eq!(value, Some(count(&single, "reject") as u64)),
                    ("waiting_us", value) if count(&single, "row-wait") == 0 => {
                        assert_eq!(value, single.judgement.metrics.wait_us_max)
                    }
                    ("waiting_us", value) => assert_eq!(
                        value.unwrap_or(0),
                        longest_row_wait(&single),
                        "{} {}",
                        script.id.text,
                        entry.name
                    ),
                    (key, Some(value)) => assert_holds(&single, &format!("{key} == {value}")),
                    (key, None) => assert_holds(&single, &format!("{key} == null")),
                }
            }
        }
    }
}

#[test]
fn a_wait_for_a_row_counts_as_waiting() {
    let column = scoreboard::COLUMNS.iter().find(|c| c.key == "waiting_us").expect("it is there");
    for (fault, text) in [
        ("pause client-a before write#1 for 12s", "12.8 s"),
        ("power-off client-a before write#1", "in vain"),
    ] {
        let keyed = standings(fault).entries.into_iter().find(|entry| entry.name == "keyed");
        assert_eq!(column.text(&keyed.expect("it is there").run), text);
    }
}

#[test]
fn the_counts_equal_single_searches() {
    let OpenRace { lesson, mut race, .. } = opened();
    race.designs.retain(|design| ["base", "fenced"].contains(&design.text.as_str()));
    let counts = RaceSearch::finished(&lesson, &race);
    assert!(counts[0].pauses.harmful > 0 && counts[1].pauses.harmful == 0);
    for (design, counts) in race.designs.iter().zip(counts) {
        let run = Run::of(lesson.compile(&design.text, &[]).unwrap());
        assert_holds(&run, &format!("{} pauses do harm", scoreboard::share(counts.pauses)));
        assert_holds(&run, &format!("{} crashes do harm", scoreboard::share(counts.crashes)));
    }
}

#[test]
fn a_design_that_does_nothing_does_not_win() {
    for entry in standings("kill client-a before read#1; kill client-b before read#1").entries {
        assert_eq!((entry.value, entry.finish), (100, Finish::Incomplete), "{}", entry.name);
    }
}

#[test]
fn an_incomplete_lane_says_what_is_amiss() {
    let result = |text: &str| {
        let lesson = lesson::parse(text).unwrap();
        let race = lesson.race.as_ref().unwrap();
        let lane = RaceLane::of(race, &Standings::of(&lesson, race, &[]).entries[1]);
        lane.words(lockscope_core::run::LONGEST).to_owned()
    };
    let too_much = result(&FILE.replace("expected = 130", "expected = 120"));
    assert_eq!(too_much, "No harm, but the balance should be $120.");
    assert_eq!(
        result(&FILE.replace("balance + ", "balance / 0 + ")),
        "The judge cannot rule out harm."
    );
}

#[test]
fn a_wait_that_never_ends_does_not_look_short() {
    let table =
        opened().sheet().scoreboard("", &standings("power-off client-a before write#1"), &[]);
    let table = html(&table);
    assert!(table.split("<tr>").any(|row| row.contains("advisory") && row.contains(">in vain<")));
}

#[test]
fn no_picture_expects_a_deposit_twice() {
    let faults = "kill client-a before work#2; at 5s restart client-a";
    for faults in [faults, "pause client-a before write#1 for 12s"] {
        let pictures = html(&opened().sheet().pictures(&standings(faults)));
        assert!(!pictures.contains("≠140") && !pictures.contains("not 140"), "{faults}");
    }
}

#[test]
fn faults_that_do_not_apply_are_named() {
    let (release, retry) =
        ("kill client-b before release#1", "pause client-b before write#2 for 1s");
    let Standings { entries, invalid } = standings(&format!("{release}; nonsense; {retry}"));
    let skipped = |name: &str| -> Vec<&str> {
        let entry = entries.iter().find(|entry| entry.name == name).unwrap();
        entry.skipped.iter().map(|fault| fault.edit.as_str()).collect()
    };
    assert_eq!(skipped("base"), [release, retry]);
    assert_eq!(skipped("lease"), [retry]);
    assert_eq!(skipped("versioned"), [release]);
    assert_eq!(invalid.iter().map(|fault| &fault.edit).collect::<Vec<_>>(), ["nonsense"]);
    assert!(standings(&[retry; 21].join(";")).invalid[0].why.contains("first 20"));
}

#[test]
fn each_design_opens_as_its_run_and_leads_back() {
    let open = opened();
    for script in &open.race.scripts {
        let address = open.sheet().address(&script.edits);
        assert_eq!(OpenRace::of(&open.lesson, &place(&address)).unwrap().faults(), script.edits);
    }
    let standings = Standings::of(&open.lesson, &open.race, &open.faults());
    let table = html(&open.sheet().scoreboard("", &standings, &[]));
    let links: Vec<&str> = table.split('"').filter(|text| text.starts_with("#/")).collect();
    assert_eq!(links.len(), standings.entries.len());
    for (link, entry) in links.into_iter().zip(&standings.entries) {
        assert!(OpenRace::of(&open.lesson, &place(link)).is_none());
        let state = State::open(open.lesson.clone(), &place(link)).unwrap();
        assert_eq!((state.show().hash(), state.page.link_notes()), (entry.run.hash(), &[][..]));
        assert_eq!(
            state.main_button().effect,
            MainEffect::Visit(open.sheet().address(&open.faults()))
        );
    }
    let story = State::open(lesson(), &Destination::default()).unwrap();
    assert!(OpenRace::of(&open.lesson, &place(&Route::of(&story))).is_none());
}

#[test]
fn mistakes_in_a_race_are_reported() {
    for (right, wrong, message) in [
        ("designs = [\"base\"", "designs = [\"bass\"", "no variant `bass`"),
        ("cell = \"balance\"", "cell = \"total\"", "no cell `total`"),
        ("id = \"power\"", "id = \"pause\"", "the same id"),
        ("correct = [\"keyed\"]", "correct = [\"lease\"]", "the correct designs are"),
        ("power-off client-a", "power-off client-z", "no design accepts"),
    ] {
        let parsed = lesson::parse(&FILE.replace(right, wrong));
        let errors = parsed.map_or_else(|errors| errors, |lesson| lesson::check(&lesson).failed);
        assert!(errors.iter().any(|error| error.message.contains(message)), "{errors:?}");
    }
}
