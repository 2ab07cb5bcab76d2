//! The sandbox: its pieces run on every system, and its runs can be shared, saved and exported.

use std::rc::Rc;
use std::sync::OnceLock;

use lockscope::lesson::{self, Lesson};
use lockscope::run::Run;
use lockscope::sandbox::{Client, Incident, Job, PIECES, Setup, Step, Trouble, systems};
use lockscope::sim::Micros;
use lockscope::ui::state::action::{EditAction, WorkAction};
use lockscope::ui::state::address::Route;
use lockscope::ui::state::{Action, State};

use super::support::opened;
use crate::support::{Draws, seeds};

const TWO_DEPOSITS: &str =
    "redis/0s,acquire,read,work:1s,deposit,release/1s,acquire,read,work:1s,deposit,release";
const PAUSE: &str = "pause client-a before write#1 for 15s";

fn sandbox() -> Lesson {
    static SANDBOX: OnceLock<Lesson> = OnceLock::new();
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/sandbox.toml");
    SANDBOX.get_or_init(|| lesson::draft(path).unwrap().runnable().unwrap()).clone()
}

fn built(state: &State, setup: &str, edits: &[&str]) -> State {
    let edits = edits.iter().map(|edit| (*edit).to_owned()).collect();
    let next = state.after(Action::Edit(EditAction::Build(setup.into(), Rc::new(edits))));
    assert_eq!((&next.editing.wrong, next.setup().to_string().as_str()), (&None, setup));
    next
}

fn incident(system: &str, job: Job, trouble: Trouble) -> Incident {
    let (ttl, work) = (Micros::from_secs(10), Micros::from_secs(3));
    Incident { system: system.into(), job, ttl, renews: false, work, trouble }
}

fn shown(incident: &Incident) -> State {
    let (setup, edits) = incident.build(&sandbox()).unwrap();
    let edits: Vec<_> = edits.iter().map(String::as_str).collect();
    let state = built(&opened(sandbox()), &setup.to_string(), &edits);
    assert_eq!(state.edits, edits, "{incident:?}");
    state
}

fn following(link: &str) -> State {
    let Route::Lesson { place, .. } = Route::parse(link) else { panic!("{link}") };
    State::open(sandbox(), &place).unwrap()
}

#[test]
fn any_steps_run_on_any_system_and_read_back_from_their_text() {
    let (lesson, stage) = (sandbox(), opened(sandbox()));
    let names: Vec<_> = systems(&lesson).map(|system| system.name.as_str()).collect();
    for seed in seeds(120) {
        let mut draws = Draws::new(seed);
        let mut setup = Setup { system: draws.pick(&names).into(), clients: Vec::new() };
        for _ in 0..=draws.up_to(2) {
            let steps = (0..draws.up_to(6)).map(|_| Step::of(draws.pick(&PIECES))).collect();
            setup.clients.push(Client { start: Micros::from_millis(draws.up_to(2000)), steps });
        }
        assert_eq!(Setup::parse(&setup.to_string()).as_ref(), Some(&setup));
        let variant = setup.variant(&lesson).unwrap();
        let compiled = lockscope::run::compile(
            &lesson.scenario_of(&variant),
            &[],
            &lockscope::systems::Registry::standard(),
        );
        assert!(compiled.is_ok(), "{setup}: {:?}", compiled.err());
        if seed % 4 == 0 {
            built(&stage, &setup.to_string(), &[]);
        }
    }
}

#[test]
fn on_every_system_both_jobs_are_safe_until_something_fails() {
    for system in systems(&sandbox()) {
        for job in Job::ALL {
            let calm = shown(&incident(&system.name, job, Trouble::None));
            assert!(!calm.show.run.judgement.verdict.harmed(), "{} {job:?}", system.name);
            let paused = shown(&incident(&system.name, job, Trouble::Pause));
            let verdict = &paused.show.run.judgement.verdict;
            let expected = match (system.name.as_str(), job) {
                // An advisory lock has no TTL, so B waits.
                ("postgres", _) => (0, Some(0)),
                (_, Job::Deposit) => (1, Some(0)),
                (_, Job::Email) => (0, Some(1)),
            };
            assert_eq!(
                (verdict.lost_updates, verdict.duplicate_work),
                expected,
                "{} {job:?}",
                system.name
            );
        }
    }
}

#[test]
fn every_trouble_of_an_incident_takes_effect_on_every_system() {
    for system in systems(&sandbox()) {
        for trouble in Trouble::ALL {
            let state =
                shown(&Incident { renews: true, ..incident(&system.name, Job::Deposit, trouble) });
            assert_eq!(state.show.run.unused_edits, [0; 0], "{} {trouble:?}", system.name);
        }
    }
}

#[test]
fn a_heartbeat_saves_slow_work() {
    let slow =
        Incident { work: Micros::from_secs(25), ..incident("redis", Job::Deposit, Trouble::None) };
    assert_eq!(shown(&slow).show.run.judgement.verdict.lost_updates, 1);
    assert!(!shown(&Incident { renews: true, ..slow }).show.run.judgement.verdict.harmed());
}

#[test]
fn a_new_system_keeps_the_faults_that_fit_and_undo_brings_the_rest_back() {
    let redis = built(&opened(sandbox()), TWO_DEPOSITS, &["set lock.release del", PAUSE]);
    let zookeeper = built(
        &redis,
        &TWO_DEPOSITS.replace("redis", "zookeeper"),
        &["set lock.release del", PAUSE],
    );
    assert_eq!(zookeeper.edits, [PAUSE]);
    assert!(
        zookeeper
            .tools
            .report
            .as_ref()
            .unwrap()
            .1
            .starts_with("One fault or setting no longer fits")
    );
    assert!(zookeeper.defences().iter().all(|(_, switch)| !switch.title.contains("DEL")));
    let back = zookeeper.after(Action::Edit(EditAction::Undo));
    assert_eq!((back.setup(), &back.edits), (redis.setup(), &redis.edits));
}

#[test]
fn a_link_opens_the_same_run_and_a_damaged_one_says_so() {
    let state = built(&opened(sandbox()), TWO_DEPOSITS, &[PAUSE]);
    let again = following(&Route::of(&state));
    assert_eq!(
        (again.show.hash(), again.head, &again.notices.notes),
        (state.show.hash(), state.head, &Vec::new())
    );
    for setup in
        ["redis/0s,fly", "mongo/0s", "redis/0s,work", "redis/0s,work:3m", "redis/0s/0s/0s/0s/0s/0s"]
    {
        let damaged = following(&format!("#/lesson/sandbox?run={setup}"));
        assert_eq!((damaged.variant, damaged.notices.notes.len()), (0, 1), "{setup}");
    }
}

#[test]
fn a_saved_run_opens_on_a_later_visit() {
    let state = built(&opened(sandbox()), TWO_DEPOSITS, &[]);
    let state = state.after(Action::Work(WorkAction::Rename(state.work.branch, "Tuesday".into())));
    let later = opened(sandbox()).recall(state.to_keep(1), &[2]);
    let [saved] = later.named_runs()[..] else { panic!("one run has a name") };
    assert_eq!(
        later.after(Action::Work(WorkAction::Branch(saved.id))).show.hash(),
        state.show.hash()
    );
}

#[test]
fn the_lesson_file_passes_its_check_and_gives_the_same_run() {
    for (system, trouble) in systems(&sandbox()).zip(Trouble::ALL.into_iter().cycle()) {
        for job in Job::ALL {
            let state = shown(&Incident { renews: true, ..incident(&system.name, job, trouble) });
            let name = "A \"quoted\" \\ name\u{7f}".into();
            let text = state
                .after(Action::Work(WorkAction::Rename(state.work.branch, name)))
                .lesson_file();
            let lesson = lesson::parse(&text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
            assert_eq!(lesson::check(&lesson).failed, [], "{text}");
            assert_eq!(
                Run::of(lesson.compile("base", &[]).unwrap()).hash(),
                state.show.hash(),
                "{text}"
            );
        }
    }
}
