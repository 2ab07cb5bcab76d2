//! Moments at which card, caption, lane head, verdict and log could easily tell different stories.

use std::rc::Rc;

use lockscope_cluster::{Act, Cluster, Moment, Options};
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId};
use lockscope_diagram::layout;
use lockscope_lesson::{Assertion, Lesson};
use lockscope_narrate::{Tone, headline, holders, log, verdict_line};
use lockscope_state::current_run::shown_run::ShownRun;
use lockscope_state::own_edits;

use super::support::{attribute, caption_at, cards_at, has, lacks, moment_at, tab, with_class};
use crate::playground::learner::{SECOND_EDITION, parsed};
use crate::support::{Case, Draws, counters, lessons, lines, nth_event, seeds};

struct Screen(ShownRun);

impl Screen {
    fn of(lesson: &Lesson, variant: &str, edits: &str) -> Screen {
        let index = lesson.variant_index(variant).expect(variant);
        let edits = [own_edits(lesson, index).to_vec(), lines(edits)].concat();
        Screen(ShownRun::of(lesson, index, &edits, &[]).expect("it runs"))
    }

    fn lesson(id: &str, variant: &str, edits: &str) -> Screen {
        Screen::of(lessons().iter().find(|own| own.id == id).expect(id), variant, edits)
    }

    fn tab(variant: &str, edits: &str) -> Screen {
        Screen::of(&parsed(SECOND_EDITION), variant, edits)
    }

    fn at(&self, time: &str) -> Moment {
        Moment::at(&self.0.run, Micros::parse(time).expect(time))
    }

    fn cards(&self, time: &str) -> String {
        cards_at(&self.0.cluster(), time)
    }

    fn caption(&self, time: &str) -> String {
        caption_at(&self.0.cluster(), time)
    }

    fn line(&self) -> (Tone, String) {
        let run = &self.0.run;
        verdict_line(run, &self.0.headline, EventId(self.0.finished), true)
    }
}

#[test]
fn line_headline_and_terminal_name_a_write_that_never_arrived() {
    let screen = Screen::lesson("lease-expiration", "calm", "at 2s cut client-b storage");
    let run = &screen.0.run;
    has(&screen.line().1, "Write never applied");
    has(
        &log(run),
        "Write never applied. A partition cut Client B off from the storage. Client B ended without making its write.",
    );
    for released in ["verdict Safe", "verdict Write never applied"] {
        assert_eq!(
            Assertion::parse(released, run.names()).unwrap().test_with_searches(run),
            Ok(())
        );
    }
}

#[test]
fn a_grant_on_the_wire_is_under_way_everywhere() {
    let screen = Screen::lesson("lease-expiration", "calm", "delay lock-service>client-a#1 by 3s");
    let Moment { event, at } = screen.at("1s");
    has(&screen.cards("1s"), "Grant under way");
    has(&screen.caption("1s"), "A’s grant is under way.");
    assert_eq!(holders(&screen.0.run, EventId(event.unwrap()), at), "A’s grant is under way.");
}

#[test]
fn a_repeated_email_is_waste_everywhere() {
    let screen =
        Screen::lesson("efficiency-or-correctness", "base", "at 500ms pause client-a for 15s");
    let (cluster, moment) = (screen.0.cluster(), screen.at("29s"));
    assert_eq!(screen.line(), (Tone::Near, "Duplicate work: job ran twice".into()));
    has(&screen.caption("29s"), "done twice");
    assert_eq!(cluster.caption(moment).tone, Tone::Near);
    assert!(cluster.scene(moment).servers.iter().any(|own| own.harm.is_some() && !own.is_damaged));
}

#[test]
fn card_and_lane_head_say_that_a_client_gave_up() {
    let screen = Screen::lesson("lease-expiration", "calm", "drop client-a>storage#2");
    has(&screen.cards("80s"), "Gave up");
    let lanes = layout(&screen.0.run, lockscope_diagram::FILE_WIDTH).lanes;
    let lane = lanes.iter().find(|lane| lane.node == ProcId(0)).unwrap();
    assert_eq!(lane.status(screen.0.run.end), "gave up");
}

#[test]
fn servers_that_are_up_are_no_quorum_for_clients_that_cannot_reach_them() {
    let cut = |clients| {
        Screen::tab(
            "redlock",
            &format!(
                "at 1s power-off redis-a; at 1s power-off redis-d; at 2s cut {{redis-c}}|{{{clients}}}"
            ),
        )
    };
    has(&cut("client-a").caption("1.5s"), "can still reach a quorum");
    has(&cut("client-a").caption("3s"), "A cannot reach a quorum.");
    has(&cut("client-a client-b").caption("3s"), "No client can reach a quorum.");
}

#[test]
fn the_votes_of_a_failed_attempt_are_past() {
    has(&Screen::tab("redlock", "").cards("1s"), "No quorum . had 0 of 5 × × × × ×");
}

#[test]
fn a_version_check_that_rejects_the_holder_is_explained() {
    let restarts =
        ["a", "b", "c"].map(|n| format!("at 1s power-off redis-{n}; at 1s restart redis-{n}"));
    let screen = Screen::tab("redlock", &(restarts.join(";") + "; set resource.check version"));
    let rule = "The version check rejects an outdated read, whoever holds the lock.";
    let rejection = screen.0.cluster().outcomes()[0];
    has(&screen.0.cluster().caption(Moment::of_event(&screen.0.run, rejection)).text, rule);
    has(&headline(&screen.0.run).rest, rule);
}

#[test]
fn a_crash_of_the_leader_is_told_with_its_election_and_the_reconnection() {
    let screen = Screen::tab("zookeeper", "at 3s power-off zk-c");
    has(&screen.caption("4s"), "no working leader. They will elect a new one");
    has(&screen.caption("12.3s"), "They are electing one.");
    has(&screen.caption("12.7s"), "ZooKeeper 2 was elected leader.");
    // A killed process closes its connections, so nobody waits for a timeout.
    has(&Screen::tab("zookeeper", "at 3s kill zk-c").caption("3.6s"), "was elected leader.");
}

#[test]
fn a_token_that_repeats_has_its_reason() {
    let restart = "at 2s power-off lock-service; at 4s restart lock-service";
    let screen = Screen::tab("base", restart);
    has(
        &screen.caption("9.8s"),
        "B got the lock again, with the same token 42. Its earlier lease had not ended.",
    );
    let forgetful = Screen::lesson("why-a-mutex-does-not-stretch", "forgotten", "");
    let reason = "The lock service did not have the latest token after its restart.";
    has(&log(&forgetful.0.run), reason);
    assert!(forgetful.0.cluster().remarks().iter().any(|remark| remark.text == reason));
}

#[test]
fn zookeeper_and_a_redlock_node_grant_nothing() {
    for (id, variant, fact) in [
        ("zookeeper-recipe", "base", "Client A's znode is the lowest"),
        ("redlock", "split", "is the third node with Client"),
        ("redlock", "restart", "is the third node with Client B's key"),
    ] {
        let log = log(&Screen::lesson(id, variant, "").0.run);
        has(&log, fact);
        for wrong in ["grants Client", "granted", "out of order"] {
            assert!(!log.contains(wrong), "{id}: {wrong}");
        }
    }
}

#[test]
fn a_programs_own_token_is_not_the_locks_value() {
    let program = "loop; SET lock 777 NX EX 5; if ok break; sleep 1s; end; INCR epoch as token; read x fence token; write x = x + 1 fence token";
    let run = counters("redis", program, "1s").edits("pause client-a before write#1 for 9s").run();
    has(&log(&run), "sends a write (x = 1) with token 1");
    assert!(!log(&run).contains("lock value 1"));
    assert_eq!(headline(&run).word, "Stale write rejected.");
}

#[test]
fn a_sequence_number_as_a_fence_is_no_czxid() {
    let program = "create lock ephemeral sequential as mine; locked; read x; \
        write x = x + 1 fence mine; delete lock/mine";
    let run = counters("zookeeper", program, "2s").set("resource.reads", "token").run();
    has(&log(&run), "sends a write (x = 2) with token 1.");
    has(&log(&run), "to read “x” with czxid (1,");
    let cluster = Cluster::of(Rc::new(run));
    has(&cards_at(&cluster, "9s"), "fence: token 1 or higher");
    lacks(&cards_at(&cluster, "1.9s"), "czxid");
}

#[test]
fn a_node_in_its_restart_delay_answers_nobody_and_makes_no_quorum() {
    let restart = "set redis.restart_delay 11s; at 1s power-off redis-c; at 2s restart redis-c";
    let cluster = tab("redlock", restart);
    has(&cards_at(&cluster, "4s"), "Redis 3 silent 9.0 s left");
    has(&caption_at(&cluster, "4s"), "Redis 3 answers nobody yet.");
    lacks(&cards_at(&cluster, "13s"), "silent");
    lacks(&caption_at(&cluster, "13s"), "answers nobody");
    let two_down = format!("{restart}; at 3s power-off redis-d; at 3s power-off redis-e");
    has(&caption_at(&tab("redlock", &two_down), "4s"), "No client can reach a quorum.");
}

#[test]
fn a_holder_is_called_down_once() {
    let cluster = tab("base", "at 500ms kill client-a; at 1s pause client-b for 5s");
    assert_eq!(caption_at(&cluster, "2s").matches("A is down").count(), 1);
}

#[test]
fn waking_a_client_leaves_a_pause_alone_that_a_crash_has_ended() {
    let edits = "at 1s pause client-a for 120s; at 4s kill client-a; at 5s restart client-a; \
        at 9s pause client-a for 120s";
    let (cluster, before) = (tab("base", edits), lines(edits));
    let woken = Act::Wake(ProcId(0)).apply(cluster.run(), &before, moment_at(&cluster, "20s"));
    let (after, _) = woken.unwrap();
    assert_eq!(after[..3], before[..3]);
    assert_ne!(after[3], before[3]);
}

#[test]
fn the_purpose_of_a_write_still_holds_once_it_is_accepted() {
    let cluster = tab("base", "");
    lacks(&cluster.explain(nth_event(cluster.run(), "write", "client-a", 1)).unwrap().text, "now");
}

#[test]
fn a_card_keeps_the_sum_that_its_client_has_computed() {
    let cluster = tab("redlock", "");
    for time in ["1s", "4s"] {
        has(&cards_at(&cluster, time), " s of 10 s − 150 ms spent − 102 ms drift");
    }
}

#[test]
fn a_travelling_dot_has_its_clients_letter() {
    let cluster = tab("redlock", "");
    // Of two dots in one place only one is drawn, so this looks at several moments.
    let mut letters = Vec::new();
    for millis in (10..150).step_by(10) {
        let now = moment_at(&cluster, &format!("{millis}ms"));
        let picture = cluster.picture(now, &Options::default());
        let dots = with_class(&picture, "packet");
        letters.extend(dots.iter().map(|dot| attribute(dot, "data-letter").map(String::from)));
    }
    letters.sort();
    letters.dedup();
    assert_eq!(letters, [Some("A".into()), Some("B".into())]);
}

#[test]
fn a_typed_script_is_labelled_with_what_it_does() {
    let program = r#"SET lock 7 NX PX 5000 on all; locked;
        EVAL "return redis.call('pexpire', KEYS[1], 5000)" 1 lock on all;
        EVAL "return redis.call('del', KEYS[1])" 1 lock on all"#;
    let run = Case::new(&[("x", 0)]).system("redlock").client("client-a", "0s", program).run();
    let messages = (0..run.record.messages.len() as u32).map(MsgId);
    let mut labels = Vec::from_iter(messages.filter_map(|id| Some(run.label(id)?.code)));
    labels.retain(|label| label.starts_with("EVAL"));
    labels.dedup();
    assert_eq!(labels, ["EVAL renew", "EVAL release"]);
}

/// The sum before these words, as the 40 of `$40 is gone`.
fn sum_before(sentence: &str, words: &str) -> Option<i64> {
    sentence.split_once(words)?.0.rsplit(['$', ' ']).next()?.parse().ok()
}

#[test]
fn the_sums_that_are_called_gone_add_up_to_what_is_missing() {
    for seed in seeds(60) {
        let (mut draws, mut case) = (Draws::new(seed), Case::new(&[("x", 0)]));
        for (client, deposit) in [("a", 10), ("b", 20), ("c", 40), ("d", 80)] {
            let program = format!("read x; work 8s; write x = x + {deposit}");
            let start = format!("{}ms", draws.up_to(20_000));
            case = case.client(&format!("client-{client}"), &start, &program);
        }
        let cluster = Cluster::of(Rc::new(case.run()));
        let total = |words| -> i64 {
            cluster.remarks().iter().filter_map(|remark| sum_before(&remark.title, words)).sum()
        };
        let scene = cluster.scene(moment_at(&cluster, "40s"));
        let missing = 150 - scene.servers.last().unwrap().values[0].value;
        assert_eq!(total(" is gone") - total(" is back"), missing, "{:#?}", cluster.remarks());

        let run = cluster.run();
        let last = EventId(run.record.events.len() as u32 - 1);
        let (_, line) = verdict_line(run, &headline(run), last, true);
        // Each deposit has a bit of its own.
        match (missing / 10).count_ones() {
            0 => lacks(&line, "gone"),
            _ if let Some(sum) = sum_before(&line, " is gone") => assert_eq!(sum, missing),
            writes => has(&line, ["one", "two", "three"][writes as usize - 1]),
        }
    }
}
