//! The sandbox: its programs and pieces run on every system, and its runs can be shared, saved and exported.

use std::rc::Rc;
use std::sync::OnceLock;

use lockscope_core::run::Run;
use lockscope_core::sim::{Limit, Micros};
use lockscope_editor::{CATALOGUE, Dialect, MarkKind, Word, insertion, notes};
use lockscope_lesson as lesson;
use lockscope_lesson::Lesson;
use lockscope_lesson::sandbox::{
    Client, Incident, Job, PIECES, ProgramSetup, Setup, Step, Trouble, program_words, services,
    systems,
};
use lockscope_state::action::{EditAction, WorkAction};
use lockscope_state::links::address::Route;
use lockscope_state::{Action, State};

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
    assert_eq!((&next.current.editing().wrong, next.run_key().variant.as_str()), (&None, setup));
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
    assert_eq!(state.edits(), edits, "{incident:?}");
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
        let compiled = lockscope_core::run::compile(
            &lesson.scenario_of(&variant),
            &[],
            &lockscope_core::systems::Registry::standard(),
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
            assert!(!calm.show().run.judgement.verdict.harmed(), "{} {job:?}", system.name);
            let paused = shown(&incident(&system.name, job, Trouble::Pause));
            let verdict = &paused.show().run.judgement.verdict;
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
            assert_eq!(state.show().run.unused_edits, [0; 0], "{} {trouble:?}", system.name);
        }
    }
}

#[test]
fn a_heartbeat_saves_slow_work() {
    let slow =
        Incident { work: Micros::from_secs(25), ..incident("redis", Job::Deposit, Trouble::None) };
    assert_eq!(shown(&slow).show().run.judgement.verdict.lost_updates, 1);
    assert!(!shown(&Incident { renews: true, ..slow }).show().run.judgement.verdict.harmed());
}

#[test]
fn a_new_system_keeps_the_faults_that_fit_and_undo_brings_the_rest_back() {
    let redis = built(&opened(sandbox()), TWO_DEPOSITS, &["set lock.release del", PAUSE]);
    let zookeeper = built(
        &redis,
        &TWO_DEPOSITS.replace("redis", "zookeeper"),
        &["set lock.release del", PAUSE],
    );
    assert_eq!(zookeeper.edits(), [PAUSE]);
    assert!(
        zookeeper
            .workbench
            .report()
            .as_ref()
            .unwrap()
            .1
            .starts_with("One fault or setting no longer fits")
    );
    assert!(zookeeper.defences().iter().all(|(_, switch)| !switch.title.contains("DEL")));
    let back = zookeeper.after(Action::Edit(EditAction::Undo));
    assert_eq!(back.run_key(), redis.run_key());
}

#[test]
fn a_link_opens_the_same_run_and_a_damaged_one_says_so() {
    let state = built(&opened(sandbox()), TWO_DEPOSITS, &[PAUSE]);
    let again = following(&Route::of(&state));
    assert_eq!(
        (again.show().hash(), again.head(), again.page.link_notes()),
        (state.show().hash(), state.head(), &[][..])
    );
    for setup in
        ["redis/0s,fly", "mongo/0s", "redis/0s,work", "redis/0s,work:3m", "redis/0s/0s/0s/0s/0s/0s"]
    {
        let damaged = following(&format!("#/lesson/sandbox?run={setup}"));
        assert_eq!((damaged.variant(), damaged.page.link_notes().len()), (0, 1), "{setup}");
    }
}

#[test]
fn a_saved_run_opens_on_a_later_visit() {
    let state = built(&opened(sandbox()), TWO_DEPOSITS, &[]);
    let state =
        state.after(Action::Work(WorkAction::Rename(state.work.branch(), "Tuesday".into())));
    let later = opened(sandbox()).recall(state.to_keep(1), &[2]);
    let [saved] = later.named_runs()[..] else { panic!("one run has a name") };
    assert_eq!(
        later.after(Action::Work(WorkAction::Branch(saved.id))).show().hash(),
        state.show().hash()
    );
}

#[test]
fn the_lesson_file_passes_its_check_and_gives_the_same_run() {
    for (system, trouble) in systems(&sandbox()).zip(Trouble::ALL.into_iter().cycle()) {
        for job in Job::ALL {
            let state = shown(&Incident { renews: true, ..incident(&system.name, job, trouble) });
            let name = "A \"quoted\" \\ name\u{7f}".into();
            let text = state
                .after(Action::Work(WorkAction::Rename(state.work.branch(), name)))
                .lesson_file();
            let lesson = lesson::parse(&text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
            assert_eq!(lesson::check(&lesson).failed, [], "{text}");
            assert_eq!(
                Run::of(lesson.compile("base", &[]).unwrap()).hash(),
                state.show().hash(),
                "{text}"
            );
        }
    }
}

fn with_program(system: &str, program: &str) -> ProgramSetup {
    let mut setup = ProgramSetup::empty(&sandbox()).on_system(system, &sandbox());
    setup.clients[0].program = Some(program.into());
    setup
}

fn ran(setup: &ProgramSetup, edits: &[&str]) -> State {
    assert_eq!(setup.refusal(&sandbox()), None, "{setup}");
    built(&opened(sandbox()), &setup.to_string(), edits)
}

#[test]
fn a_released_link_opens_the_same_run_with_one_program_for_both_clients() {
    let steps = TWO_DEPOSITS.replace("redis", "redis-replica");
    let state = following(&format!(
        "#/lesson/sandbox?v=1.3.sqYs.Pbsm&run={steps}&event=122&e=KwLMJBDM.ACTz&workbench=1"
    ));
    assert_eq!(state.show().hash(), 0x4dd6_c76b_389a_c6cf);
    assert_eq!(state.program_setup().clients[1].program, None);
}

#[test]
fn the_text_of_an_incident_ends_as_its_pieces_do_and_marks_the_same_lines() {
    for system in systems(&sandbox()) {
        for (job, renews) in [(Job::Deposit, false), (Job::Deposit, true), (Job::Email, false)] {
            let old = shown(&Incident { renews, ..incident(&system.name, job, Trouble::Pause) });
            let setup = old.program_setup();
            let new = ran(&setup, &Vec::from_iter(old.edits().iter().map(String::as_str)));
            assert_eq!(new.show().headline.word, old.show().headline.word, "{setup}");
            // `spawn` is an event of its own.
            assert!(renews || new.show().hash() == old.show().hash(), "{setup}");
            for mark in [&old.line_marks()[0][0], &new.line_marks()[0][0]] {
                assert_eq!((mark.kind, mark.label.as_str()), (MarkKind::Fault, "pause A for 15s"));
                assert!(setup.program(0).lines().nth(mark.line).unwrap().starts_with("write"));
            }
        }
    }
}

#[test]
fn each_example_is_safe_and_its_link_and_its_lesson_file_give_the_same_run() {
    for service in services(&sandbox()) {
        let empty = with_program(&service.name, "");
        let examples = empty.examples(&sandbox());
        assert!(!examples.is_empty(), "{}", service.name);
        for example in examples {
            let setup = empty.with_example(example, &sandbox());
            let state = ran(&setup, &[]);
            assert!(
                state.show().headline.word.starts_with("Safe"),
                "{setup}: {}",
                state.show().headline.word
            );
            assert_eq!(following(&Route::of(&state)).show().hash(), state.show().hash());
            let lesson = lesson::parse(&state.lesson_file()).unwrap();
            assert_eq!(lesson::check(&lesson).failed, [], "{setup}");
            assert_eq!(Run::of(lesson.compile("base", &[]).unwrap()).hash(), state.show().hash());
        }
    }
}

#[test]
fn a_pause_loses_a_deposit_and_doubles_an_email() {
    let empty = with_program("redis", "");
    let verdicts = empty.examples(&sandbox()).into_iter().map(|example| {
        let state = ran(&empty.with_example(example, &sandbox()), &[PAUSE]);
        let verdict = &state.show().run.judgement.verdict;
        (verdict.lost_updates, verdict.duplicate_work)
    });
    assert_eq!(Vec::from_iter(verdicts), [(1, Some(0)), (0, Some(1))]);
}

#[test]
#[ignore = "long"]
fn every_word_is_offered_somewhere_and_compiles_wherever_it_is() {
    const NAMES: &str = "let token = 1\nlet mine = 1\nlet first = 0\nread balance";
    let (lesson, mut unused) = (sandbox(), CATALOGUE.to_vec());
    for service in services(&lesson) {
        for word in program_words(&lesson, &service.name) {
            let program = format!("{NAMES}\nloop\nif ok\n{}\nend\nend", word.lines);
            let mistakes = with_program(&service.name, &program).mistakes(&lesson);
            assert_eq!(mistakes.programs[0], [], "{} on {}", word.key, service.name);
            unused.retain(|other| other.key != word.key);
        }
    }
    assert_eq!(Vec::from_iter(unused.iter().map(|word| &*word.key)), [""; 0]);
}

#[test]
fn one_press_lets_all_clients_renew() {
    let slow = "acquire\nread balance\nwork 25s\nwrite balance = balance + amount\nrelease";
    let mended = insertion(slow, None, &Word::of("heartbeat").unwrap()).applied(slow);
    let harms =
        |program| ran(&with_program("redis", program), &[]).show().run.judgement.verdict.harmed();
    assert!(harms(slow) && !harms(&mended));
}

#[test]
fn the_offered_mends_lead_to_a_program_that_runs() {
    let mut text = "aquire\nif ok:\n  write balance += 1\nrelease".to_owned();
    for label in ["Rewrite it for me", "Write `acquire`", "Add `read balance`"] {
        let mistakes = with_program("redis", &text).mistakes(&sandbox());
        let mend =
            notes(&text, &mistakes.programs[0], Some(Dialect { words: &[], compiles: &|_| true }))
                .remove(0)
                .mend
                .unwrap();
        assert_eq!(mend.label(), label);
        text = mend.change(&text, &[]).applied(&text);
    }
    assert_eq!(with_program("redis", &text).refusal(&sandbox()), None);
}

#[test]
fn a_mistake_stands_at_its_line_in_its_own_text() {
    let mut setup = with_program("postgres-tables", "select sold from seats");
    setup.clients[1].program = Some("\n\nfly".into());
    setup.data =
        "cell x = -1\ntable seats sold\nrow seats sold = 1\nrow seats paid = 1\nrow trains".into();
    let mistakes = setup.mistakes(&sandbox());
    let texts = mistakes.programs.iter().chain([&mistakes.data]);
    let lines = texts.map(|text| Vec::from_iter(text.iter().map(|mistake| mistake.line)));
    assert_eq!(Vec::from_iter(lines), [vec![], vec![2], vec![4, 3]]);
}

#[test]
fn a_link_carries_any_text_within_the_limits() {
    let setup = with_program("redis", "# ~ %7E & <b>é</b>/0s: +\n\n  work 1s\n# the end.");
    assert_eq!(following(&Route::of(&ran(&setup, &[]))).program_setup(), setup);
    for (program, why) in [
        ("#".repeat(4001), "too long"),
        ("\n".repeat(121), "too long"),
        ("(".repeat(1_000_000), "too long"),
        ("work 1s\nfly".into(), "line 2"),
        ("loop\nread balance\nend".into(), "events"),
    ] {
        let text = lockscope_core::run::link::encode(&with_program("redis", &program).to_string());
        let state = following(&format!("#/lesson/sandbox?run={text}"));
        assert_eq!(state.variant(), 0);
        assert!(state.page.link_notes()[0].contains(why), "{:?}", state.page.link_notes());
    }
}

#[test]
fn another_system_replaces_an_example_but_nothing_typed() {
    let (lesson, typed) = (sandbox(), with_program("redis", "acquire"));
    let example = typed.with_example(typed.examples(&lesson)[0], &lesson);
    assert!(example.on_system("kafka", &lesson).program(1).starts_with("produce"));
    assert_eq!(typed.on_system("kafka", &lesson).program(1), "acquire");
    let stage = opened(sandbox());
    assert!(!stage.loses_typed(&typed, &typed.on_system("postgres-tables", &lesson)));
    assert!(stage.loses_typed(&typed, &example));
    assert!(!ran(&typed, &[]).loses_typed(&typed, &example));
}

#[test]
fn a_program_from_a_link_has_the_small_budget() {
    let state = built(&opened(sandbox()), "redis~balance = 1~0s:loop\nsleep 1ms\nend~", &[]);
    assert_eq!(state.show().run.limit().map(|limit| limit.0), Some(Limit::Budget));
}

#[test]
fn redlocks_nodes_take_the_unlock_of_its_problem() {
    let sandbox = sandbox();
    let mut scenario = sandbox.scenario_of(sandbox.variant("redlock").unwrap());
    scenario.clients.get_mut("client-a").unwrap().program = vec!["DELEX lock IFEQ 7 on all".into()];
    assert!(
        lockscope_core::run::compile(
            &scenario,
            &[],
            &lockscope_core::systems::Registry::standard()
        )
        .is_ok()
    );
}
