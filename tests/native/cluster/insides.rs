//! Sessions, rows, timers and named steps show what the run does, before and after their moment.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockscope_cluster::scene::Scene;
use lockscope_cluster::{Cluster, Moment, Options};
use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_lesson::{Lesson, anchor};

use super::support::{has, lacks, text, with_class};
use crate::run::random_scripts::script;
use crate::support::{cases, lessons, seeds};

fn cluster_of(lesson: &Lesson, variant: &str) -> Cluster {
    Cluster::of(Rc::new(Run::of(lesson.compile(variant, &[]).expect("a run"))))
}

/// The first moments of a run, each after all events of its time.
fn moments(run: &Run) -> Vec<Moment> {
    let mut times = Vec::from_iter(run.record.events.iter().map(|event| event.at));
    times.dedup();
    times.into_iter().take(60).map(|at| Moment::at(run, at)).collect()
}

/// The runs of the lessons and cases on these systems, and some random ones.
fn runs_on(systems: &[&str]) -> Vec<Cluster> {
    let mut runs = Vec::from_iter(seeds(60).map(|seed| script(seed).run()));
    for lesson in lessons().into_iter().chain(cases()) {
        for variant in
            lesson.variants.iter().filter(|_| systems.contains(&&*lesson.scenario.system))
        {
            runs.push(Run::of(lesson.compile(&variant.name, &[]).expect("a run")));
        }
    }
    runs.retain(|run| systems.contains(&&*run.compiled.scenario.system));
    runs.into_iter().map(|run| Cluster::of(Rc::new(run))).collect()
}

#[test]
fn each_lock_that_the_judge_counts_as_held_hangs_on_a_session() {
    let mut seen = 0;
    for cluster in runs_on(&["postgres", "etcd"]) {
        for moment in moments(cluster.run()) {
            for server in &cluster.scene(moment).servers {
                let tied = server.insides.sessions.iter().flat_map(|session| &session.locks);
                let tied = Vec::from_iter(tied.map(|lock| (lock.lock, Some(lock.client))));
                for key in server.keys.iter().filter(|key| key.holds) {
                    assert!(tied.contains(&(key.lock.0, key.holder)), "{moment:?}: {server:#?}");
                    seen += 1;
                }
            }
        }
    }
    assert!(seen > 100, "{seen}");
}

/// The committed versions of each row that the pictures have shown so far, by table and id.
type Versions = BTreeMap<(usize, i64), Vec<Vec<i64>>>;

/// Returns how many former values it has checked.
fn check_former_values(scene: &Scene, versions: &mut Versions) -> usize {
    let (server, mut checked) = (&scene.servers[0], 0);
    for (index, table) in server.tables.iter().enumerate() {
        for row in &table.rows {
            let known = versions.entry((index, row.values[0])).or_default();
            let mut notes = server.insides.rows.iter();
            let note = notes.find(|note| note.table == Some(index) && note.id == row.values[0]);
            let before = note.and_then(|note| note.before.as_ref());
            // A waiter can change a row in the instant of its commit, so no picture shows that version.
            let committed = if row.uncommitted.is_some() { before } else { Some(&row.values) };
            known.extend(committed.cloned());
            known.dedup();
            if row.uncommitted.is_none()
                && before.is_some_and(|before| *before != row.values)
                && known.len() > 1
            {
                assert_eq!(before, known.iter().nth_back(1), "{}", table.name);
                checked += 1;
            }
        }
    }
    checked
}

#[test]
#[ignore = "long"]
fn the_former_value_of_a_row_is_the_one_that_it_had_before() {
    let mut checked = 0;
    for cluster in runs_on(&["postgres"]) {
        let (run, mut versions) = (cluster.run(), Versions::new());
        for event in 0..run.record.events.len().min(200) {
            checked += check_former_values(
                &cluster.scene(Moment::of_event(run, event as u32)),
                &mut versions,
            );
        }
    }
    assert!(checked > 100, "{checked}");
}

#[test]
fn a_renewal_leaves_when_the_timer_on_its_card_runs_out() {
    let mut checked = 0;
    for cluster in runs_on(&["redis", "kubernetes", "dynamodb"]) {
        let run = cluster.run();
        for event in run.record.events.iter().take(400).filter(|_| run.compiled.edits.is_empty()) {
            let Some(Testimony::Ask { ask: Ask::Renew, first: true, .. }) = event.note() else {
                continue;
            };
            let scene = cluster.scene(Moment::at(run, event.at.since(Micros(1))));
            if let [shown] = &scene.clients[usize::from(event.node.0)].timers[..]
                && shown.running.ends_with("renews in")
            {
                assert_eq!(shown.timer.until, Some(event.at));
                checked += 1;
            }
        }
    }
    assert!(checked > 3, "{checked}");
}

fn at_part(lesson: &Lesson, part: &str) -> (Cluster, Moment) {
    let part = lesson.beats.iter().find(|beat| beat.id == part).expect(part);
    let cluster = cluster_of(lesson, &part.variant);
    let event = anchor(cluster.run(), &part.at.text).expect("its event");
    let moment = Moment::of_event(cluster.run(), event.0);
    (cluster, moment)
}

/// The words of the cluster and of the current steps at a part of a lesson.
fn words_at(lesson: &Lesson, part: &str) -> String {
    let ((cluster, moment), options) = (
        at_part(lesson, part),
        Options { clocks: lesson.id == "clocks-lie", ..Options::default() },
    );
    let steps = cluster.steps(moment, &options).expect("steps");
    let current = String::from_iter(with_class(&steps, "is-in-use").into_iter().map(text));
    format!("{} {current}", text(&cluster.picture(moment, &options)))
}

#[test]
fn a_part_shows_what_its_words_name() {
    let all = Vec::from_iter(lessons().into_iter().chain(cases()));
    for (id, part, wanted) in [
        (
            "etcd",
            "refused",
            &["A’s key \"lock\" created at revision 2", "B watches", "B’s lease"][..],
        ),
        ("postgresql", "in-turn", &["A’s advisory lock", "ends with the transaction", "B waits"]),
        ("postgresql", "row", &["row locked by A B waits"]),
        (
            "lock-left-in-the-pool",
            "stuck",
            &["taken by A held by the session", "session 1 idle in the pool"],
        ),
        ("flash-sale", "no-row", &["0 was 1 committed by A", "Matched no row"]),
        ("clocks-lie", "boot", &["boot-time 13.2"]),
        ("clock-a-year-ahead", "set", &["clock +8760"]),
        ("sorted-by-whole-name", "sorted", &["7205…lock-0", "1441…lock-1"]),
        ("fail-over-forgets", "under-way", &["replication is cut from Redis A to Redis B"]),
        ("leaders-and-cron", "one-job", &["Lease holder A", "Is the leader"]),
    ] {
        let words = words_at(all.iter().find(|lesson| lesson.id == id).expect(id), part);
        wanted.iter().for_each(|phrase| has(&words, phrase));
    }
}

#[test]
fn a_step_lasts_until_the_next_marker_and_a_repeated_name_is_the_same_step() {
    let mut lesson =
        lessons().into_iter().find(|lesson| lesson.id == "break-it").expect("a lesson");
    let program = [
        "work 1s # STEP : Pay <b>#1",
        "work 1s # steps: none",
        "work 1s # step: `Ship`",
        "work 1s # step: Pay <b>#1",
    ];
    lesson.scenario.clients.values_mut().next().expect("A").program =
        program.map(String::from).into();
    let cluster = cluster_of(&lesson, "base");
    for (millis, current) in
        [(500, "1 Pay <b>#1"), (1500, "1 Pay <b>#1"), (2500, "2 Ship"), (3500, "1 Pay <b>#1")]
    {
        let moment = Moment::at(cluster.run(), Micros::from_millis(millis));
        let steps = text(&cluster.steps(moment, &Options::default()).expect("steps"));
        has(&steps, &format!("{current} . In this step: A"));
        has(&steps, "Program of B");
        lacks(&steps, "3 Pay");
    }
}

#[test]
fn the_line_under_the_pictures_speaks_of_the_lessons_subject() {
    let all = lessons();
    for (id, part, wanted) in [
        ("contention", "backoff", "190 refused requests to make 20 grants"),
        ("herd", "crowd", "49 notifications"),
        ("partitioned-queue", "together", "A has “P1”"),
        ("etcd", "refused", "A has the lock. B watches the key"),
    ] {
        let (cluster, moment) = at_part(all.iter().find(|lesson| lesson.id == id).expect(id), part);
        let words = cluster.status(moment);
        has(&words, wanted);
    }
}

#[test]
fn a_crowds_line_names_a_stale_holder_before_the_cost() {
    let herd = lessons().into_iter().find(|lesson| lesson.id == "herd").expect("the lesson");
    let pause = ["pause client-02 before write#1 for 20s".to_owned()];
    let run = Rc::new(Run::of(herd.compile("fifty", &pause).expect("a run")));
    let takeover = anchor(&run, "believe client-03").expect("a next holder");
    let moment = Moment::of_event(&run, takeover.0);
    let words = Cluster::of(run).status(moment);
    has(&words, "Client 2");
    lacks(&words, "notifications");
}
