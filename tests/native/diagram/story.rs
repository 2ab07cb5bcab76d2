//! Tests of the story's picture: it fits its width, its words are readable, and it has the news.

use lockscope_core::run::{EditForm, Run};
use lockscope_core::sim::{EventId, Micros, ProcId, What};
use lockscope_diagram::{
    Area, FILE_WIDTH, Mark, Picture, Primitive, Role, Shape, StoryLayout, layout, layout_story,
    question_mark,
};
use lockscope_lesson::anchor;

use lockscope_diagram::{StoryView, layout_story_view};

use super::rows::assert_true;
use crate::playground::learner::{SECOND_EDITION, parsed};
use crate::support::{
    Case, cases, lessons, nth_event, postgres, random_case, released, replay_hint, seeds,
};

pub const SIZES: [(i32, i32); 3] = [(896, 630), (390, 420), (320, 300)];
/// The picture in a window of 1280 by 720 pixels.
const BESIDE_THE_CLUSTER: (i32, i32) = (600, 380);
const PAUSE: &str = "pause client-a before write#1 for 12s";

pub fn story(run: &Run, (width, height): (i32, i32), told: &[EventId]) -> Picture {
    layout_story(run, &StoryLayout { width, height, tokens: true, told: told.to_vec() })
}

fn deposits() -> Case {
    let program =
        |n| format!("acquire; read balance; work 1s; write balance = balance + {n}; release");
    Case::new(&[("balance", 100)])
        .set("lease.ttl", "10s")
        .set("lock.first_token", "41")
        .client("client-a", "0s", &program(10))
        .client("client-b", "500ms", &program(20))
}

fn text(mark: &Mark) -> Option<&str> {
    if let Shape::Words(words) = &mark.shape { Some(&words.text) } else { None }
}

fn words_at(picture: &Picture, event: EventId) -> String {
    let own = picture.marks.iter().filter(|mark| mark.event == picture.shows(event));
    own.filter_map(text).collect::<Vec<_>>().join(" ").replace('\u{a0}', " ")
}

/// Checks that the finished picture has these words, from the top down.
pub fn assert_in_order(picture: &Picture, wanted: &[&str]) {
    let lasting = picture.marks.iter().filter(|mark| mark.until.is_none());
    let all = Vec::from_iter(lasting.filter_map(text)).join(" ").replace('\u{a0}', " ");
    wanted.iter().fold(all.as_str(), |rest, words| {
        rest.split_once(words).unwrap_or_else(|| panic!("no “{words}” in: {rest}")).1
    });
}

fn is_inside(picture: &Picture, area: Area) -> bool {
    let whole =
        Area { left: 0, top: picture.header_height, right: picture.width, bottom: picture.height };
    whole.union(&area) == whole
}

fn assert_readable(run: &Run, picture: &Picture, name: &str) {
    assert_true(run, picture, name);
    assert!(picture.knots.windows(2).all(|k| k[0].at < k[1].at && k[0].y < k[1].y), "{name}");
    // A hatched bar begins no higher than the note on the expiry.
    for bar in picture.marks.iter().filter(|mark| matches!(mark.shape, Shape::Belief { .. })) {
        for sign in picture.marks.iter().filter(|mark| mark.event == bar.event) {
            let is_expiry = matches!(sign.shape, Shape::Hourglass { .. }) && sign.from == bar.from;
            assert!(!is_expiry || sign.bounds.top <= bar.bounds.top, "{name}: {bar:?}");
        }
    }
    let is_label = |mark: &&Mark| matches!(mark.shape, Shape::Words(_) | Shape::Plate { .. });
    let labels: Vec<&Mark> = picture.marks.iter().filter(is_label).collect();
    for label in &labels {
        assert!(is_inside(picture, label.bounds), "{name}: {label:?}");
    }
    for slot in &picture.durations {
        let area = slot.area;
        assert!(area.right - area.left >= 52 && area.bottom - area.top >= 24, "{name}");
        assert_eq!(labels.iter().filter(|label| label.bounds.meets(&area)).count(), 1, "{name}");
    }
}

fn assert_has_the_news(run: &Run, picture: &Picture, told: &[EventId], name: &str) {
    let harms = run.judgement.findings.iter().filter(|f| f.is_failure()).map(|f| f.event());
    for harm in harms.clone() {
        assert!(words_at(picture, harm).contains(char::is_alphabetic), "{name}: {harm:?}");
    }
    for star in picture.marks.iter().filter(|mark| matches!(mark.shape, Shape::Corruption { .. })) {
        assert!(harms.clone().any(|harm| harm == star.event), "{name}: {star:?}");
    }
    for id in harms.chain(told.iter().copied()) {
        let marked = picture.marks.iter().any(|mark| mark.event == picture.shows(id));
        let event = run.record.event(id);
        assert!(marked || event.what == What::End(0), "{name}: {event:?}");
        assert!(is_inside(picture, picture.news(run, id)), "{name}: {event:?}");
    }
    for (index, (edit, id)) in run.compiled.edits.iter().zip(&run.edit_events).enumerate() {
        let Some(id) = id.filter(|_| edit.fault.is_fault) else { continue };
        assert!(picture.marks.iter().any(|m| m.event == picture.shows(id)), "{name}: {edit}");
        let (node, later) = (run.record.event(id).node, &run.record.events[id.0 as usize..]);
        let crashes = later.iter().any(|e| e.node == node && matches!(e.what, What::Crash(_)));
        if !crashes
            && matches!(edit.fault.form, EditForm::Stop(_) | EditForm::MessageBy(_))
            && !lockscope_narrate::is_latency(run, edit)
        {
            assert!(picture.durations.iter().any(|slot| slot.edit == index), "{name}: {edit}");
        }
    }
}

#[test]
#[ignore = "long"]
fn every_variant_is_readable_and_has_its_news_at_every_width() {
    for lesson in lessons().into_iter().chain(cases()) {
        for variant in &lesson.variants {
            let run = Run::of(lesson.compile(&variant.name, &[]).expect("the variant compiles"));
            let beats = lesson.beats.iter().filter(|beat| beat.variant == variant.name);
            let questions = lesson.predictions.iter().filter(|q| q.variant == variant.name);
            let anchors =
                beats.map(|beat| &beat.at).chain(questions.flat_map(|q| [&q.at, &q.shown]));
            let told: Vec<EventId> = anchors.filter_map(|at| anchor(&run, &at.text).ok()).collect();
            for size in SIZES {
                let name = format!("{} {} at {size:?}", lesson.id, variant.name);
                let picture = story(&run, size, &told);
                assert_eq!(picture.width, size.0, "{name}");
                assert_readable(&run, &picture, &name);
                assert_has_the_news(&run, &picture, &told, &name);
            }
        }
    }
}

#[test]
fn random_faults_keep_the_picture_readable() {
    for seed in seeds(30) {
        let run = random_case(seed).run();
        let told = [EventId((seed * 7 % run.record.events.len() as u64) as u32)];
        let picture = story(&run, SIZES[seed as usize % SIZES.len()], &told);
        assert_readable(&run, &picture, &replay_hint(seed));
        assert_has_the_news(&run, &picture, &told, &replay_hint(seed));
    }
}

#[test]
fn the_numbers_show_the_loss() {
    let run = deposits().edits(PAUSE).run();
    let picture = story(&run, SIZES[0], &[]);
    let harm = nth_event(&run, "accept", "resource", 2);
    assert_eq!(
        words_at(&picture, nth_event(&run, "write", "client-a", 1)),
        "write 100 + 10, token 41"
    );
    assert_eq!(words_at(&picture, harm), "B’s 20 is gone");
    let statuses = |at| picture.lanes.iter().map(|lane| lane.status(at)).collect::<Vec<_>>();
    let both = Micros::from_millis(11_000);
    assert_eq!(statuses(both), ["B has it", "“I have it”", "“I have it”", "100"]);
    let role = |node| Some(picture.lane(ProcId(node))?.status_line(both)?.role);
    assert_eq!([role(0), role(1)], [Some(Role::Stale), Some(Role::Hold)]);
    assert_eq!(statuses(run.record.event(harm).at)[3], "110, not 130");
}

#[test]
fn the_accident_fits_and_the_rejection_takes_the_place_of_the_star() {
    let harmed = deposits().edits(PAUSE).run();
    let fenced = deposits().set("resource.check", "token").edits(PAUSE).run();
    for size in [SIZES[0], SIZES[1], BESIDE_THE_CLUSTER] {
        let [before, after] = [&harmed, &fenced].map(|run| story(run, size, &[]));
        // On a phone the labels wrap, so the rows before the pause may have scrolled away.
        let pause = before.durations[0].area.top - before.header_height;
        let spare = if size == SIZES[1] { pause } else { 0 };
        let star = before.news(&harmed, nth_event(&harmed, "accept", "resource", 2));
        assert!(star.bottom + 16 <= size.1 + spare, "{star:?} at {size:?}");
        let replaced = |mark: &Mark| match mark.shape {
            Shape::Corruption { at } => {
                after.marks.iter().any(|m| m.shape == Shape::Rejected { at })
            }
            _ => false,
        };
        assert!(before.marks.iter().any(replaced), "{size:?}");
    }
}

#[test]
fn a_client_wakes_up_no_lower_than_it_writes() {
    let run = deposits().edits(PAUSE).run();
    let told = ["resume", "write"].map(|kind| nth_event(&run, kind, "client-a", 1));
    for size in SIZES {
        let picture = story(&run, size, &told);
        let [wakes, writes] = told.map(|id| {
            let words = picture.marks.iter().find(|m| m.event == id && text(m).is_some());
            words.expect("its words").bounds.top
        });
        assert!(wakes <= writes + 2, "{size:?}");
    }
}

#[test]
fn an_arrow_names_its_token_only_where_the_story_has_tokens() {
    let run = deposits().edits(PAUSE).run();
    for (tokens, (width, height)) in [true, false].into_iter().flat_map(|t| SIZES.map(|s| (t, s))) {
        let picture = layout_story(&run, &StoryLayout { width, height, tokens, told: Vec::new() });
        let named = picture.marks.iter().filter_map(text).filter(|words| words.contains("token"));
        assert_eq!(named.count(), if tokens { 4 } else { 0 }, "two grants and two writes");
    }
}

#[test]
fn the_question_mark_is_the_same_for_either_outcome() {
    let [accepted, rejected] =
        [("none", "accept", 2), ("token", "reject", 1)].map(|(check, kind, n)| {
            let run = deposits().set("resource.check", check).edits(PAUSE).run();
            let told =
                [nth_event(&run, "resume", "client-a", 1), nth_event(&run, kind, "resource", n)];
            question_mark(&run, &story(&run, SIZES[0], &told), told[0], told[1])
        });
    assert!(matches!(accepted[0], Primitive::Line { .. }));
    assert_eq!(accepted, rejected);
}

#[test]
fn the_question_mark_never_stands_under_a_client_that_has_finished() {
    let run = deposits().edits(PAUSE).run();
    let told = [nth_event(&run, "end", "client-b", 1), nth_event(&run, "resume", "client-a", 1)];
    let picture = story(&run, SIZES[0], &told);
    let lane = picture.lane(run.record.events[told[1].0 as usize].node).expect("A has a lane");
    let mark = question_mark(&run, &picture, told[0], told[1]);
    assert!(matches!(mark[0], Primitive::Circle { at, .. } if at.x == lane.x));
}

#[test]
fn a_crowd_has_one_dot_for_each_wake_up() {
    let run = Run::of(released("13-herd").compile("fifty", &[]).expect("the variant compiles"));
    let picture = story(&run, SIZES[1], &[]);
    let dots = |mark: &Mark| if let Shape::Dots { xs, .. } = &mark.shape { xs.len() } else { 0 };
    assert_eq!(picture.marks.iter().map(dots).sum::<usize>(), 1225);
    assert_eq!(picture.groups[0].status(run.end).map(|s| &*s.text), Some("1,225 notifications"));
}

#[test]
fn neither_picture_says_no_harm_beside_a_double_charge() {
    let lesson = released("03-efficiency-or-correctness");
    let run = Run::of(lesson.compile("payment", &[]).expect("the variant compiles"));
    for picture in [story(&run, SIZES[0], &[]), layout(&run, FILE_WIDTH)] {
        assert!(picture.marks.iter().filter_map(text).all(|words| !words.contains("no harm")));
    }
}

#[test]
fn a_transaction_shows_its_write_as_uncommitted_and_then_its_end() {
    let program = "begin; acquire; read balance; work 1s; write balance = balance + $; commit";
    for (edit, end) in [(PAUSE, "commit"), ("kill client-a before commit#1", "rollback")] {
        let run = postgres::deposits(program).edits(edit).run();
        for size in SIZES {
            let picture = story(&run, size, &[]);
            assert_readable(&run, &picture, edit);
            assert_eq!(words_at(&picture, nth_event(&run, "begin", "client-a", 1)), "");
            let words = words_at(&picture, nth_event(&run, "uncommitted", "postgres", 1));
            assert!(words.contains("uncommitted"), "{size:?}: {words}");
            assert_in_order(&picture, &["uncommitted", end]);
        }
    }
}

#[test]
fn a_transaction_is_named_and_its_last_reply_is_drawn() {
    let run = postgres::deposits("begin; work 1s; commit").run();
    let picture = story(&run, SIZES[0], &[]);
    assert_in_order(&picture, &["begin → OK", "commit"]);
    let reply = run.record.messages.iter().rfind(|m| m.to == ProcId(0)).expect("a reply");
    assert!(picture.marks.iter().any(|mark| mark.event == reply.sent));

    let run = postgres::deposits("begin; acquire; work 1s; commit").run();
    let free = nth_event(&run, "free", "postgres", 1);
    assert_eq!(words_at(&story(&run, SIZES[0], &[free]), free), "A’s transaction ends");
}

#[test]
fn a_polling_crowd_has_one_dot_for_each_refusal() {
    let lesson = lessons().into_iter().find(|l| l.id == "contention").expect("it is there");
    let run = Run::of(lesson.compile("base", &[]).expect("it compiles"));
    let picture = story(&run, SIZES[0], &[]);
    let dots = picture.marks.iter().map(|mark| match &mark.shape {
        Shape::Dots { xs, .. } => xs.len() as u64,
        _ => 0,
    });
    assert!(run.judgement.metrics.failed_attempts > 100);
    assert_eq!(dots.sum::<u64>(), run.judgement.metrics.failed_attempts);
}

#[test]
fn a_client_without_a_program_is_idle() {
    let run = deposits().client("client-c", "0s", "").run();
    let picture = story(&run, SIZES[0], &[]);
    let lane = picture.lane(run.names().find("client-c").unwrap()).unwrap();
    assert_eq!(lane.statuses.last().unwrap().text, "idle");
}

#[test]
fn a_request_leaves_above_what_its_client_learns_in_the_same_instant() {
    let mut pairs = 0;
    for lesson in lessons() {
        for variant in &lesson.variants {
            let run = Run::of(lesson.compile(&variant.name, &[]).expect("the variant compiles"));
            let picture = story(&run, SIZES[0], &[]);
            let event = |mark: &Mark| run.record.event(mark.event);
            for note in picture
                .marks
                .iter()
                .filter(|m| text(m).is_some_and(|own| own.ends_with("deadline passed")))
            {
                let is_earlier_request = |mark: &&Mark| {
                    matches!(mark.shape, Shape::Message { sent, .. } if sent == note.from)
                        && mark.event < note.event
                        && (event(mark).node, event(mark).at) == (event(note).node, event(note).at)
                };
                for arrow in picture.marks.iter().filter(is_earlier_request) {
                    assert!(
                        arrow.bounds.top <= note.bounds.top + 4,
                        "{} {}",
                        lesson.id,
                        variant.name
                    );
                    pairs += 1;
                }
            }
        }
    }
    assert!(pairs > 0);
}

fn tab(variant: &str, edits: &[&str]) -> Run {
    let edits = Vec::from_iter(edits.iter().map(|edit| edit.to_string()));
    Run::of(parsed(SECOND_EDITION).compile(variant, &edits).expect("the tab compiles"))
}

#[test]
fn the_recipe_can_be_read_from_the_rows() {
    let rows = [
        "C: create ephemeral sequential → lock-2",
        "C: getChildren → lock-0, lock-1, lock-2",
        "C: exists lock-1 with a watch → it exists",
        "B’s session expires at",
        "to C: NodeDeleted lock-1",
        "C: getChildren → lock-0, lock-2",
        "C: exists lock-0 with a watch → it exists",
        "A: delete lock-0",
        "C: getChildren → lock-2",
        "C’s znode is lowest: it has the lock",
    ];
    assert_in_order(&story(&tab("zookeeper", &["at 3s kill client-b"]), SIZES[0], &[]), &rows);
}

#[test]
fn a_request_that_another_overtakes_at_another_server_of_the_group_arrives_below_it() {
    let lesson = lockscope_lesson::parse(include_str!("../../../lessons/12-zookeeper-recipe.md"));
    let run = Run::of(lesson.unwrap().compile("gone", &[]).unwrap());
    let rows = [
        "B: exists lock-0",
        "A: delete lock-0",
        "B’s exists lock-0 with a watch arrives",
        "NoNode",
    ];
    assert_in_order(&story(&run, SIZES[0], &[]), &rows);
}

#[test]
fn redlock_can_be_read_from_the_rows() {
    let run =
        tab("redlock", &["delay client-a>redis-d#1 by 80ms", "delay client-a>redis-e#1 by 80ms"]);
    let rows = [
        "A: SET lock 5736 NX PX 10000 (sent)",
        "arrives → OK at Redis 1, 2, 3",
        "B: SET lock 6185 NX PX 10000 → OK at Redis 4, 5; nil at 1, 2, 3",
        "A’s SET lock 5736 NX PX 10000 arrives → nil at Redis 4, 5",
        "B has no quorum: 2 of 5",
        "A has a quorum, valid for 9.718 s = 10 s − 180 ms spent − 102 ms drift",
        "B: EVAL delete if it is 6185",
    ];
    assert_in_order(&story(&run, SIZES[0], &[]), &rows);
}

#[test]
fn a_fold_counts_the_calls_so_far_and_opens() {
    let run = tab("redlock", &["at 1s pause client-a for 14s"]);
    let layout = StoryLayout { width: 896, height: 630, tokens: true, told: Vec::new() };
    let view = StoryView { horizon: run.end, shows_all_calls: true, ..StoryView::default() };
    let (picture, rows) = layout_story_view(&run, &layout, &view);
    let fold = rows.folds.first().expect("B tries again");
    let count = |at| {
        let is_label = |m: &&Mark| m.bounds.meets(&fold.area) && m.has_appeared(at, &(0..0));
        Vec::from_iter(picture.marks.iter().filter(is_label).filter_map(text)).join(" ")
    };
    let first = count(run.record.event(fold.event()).at);
    assert!(first.contains("B: 1 attempt → refused"), "{first}");
    assert!(count(run.end).contains("B: 5 attempts → refused"), "{}", count(run.end));
    let view = StoryView { opened: vec![fold.rows], ..view };
    let (opened, all) = layout_story_view(&run, &layout, &view);
    assert_readable(&run, &opened, "opened");
    assert_eq!(all.folds.len(), rows.folds.len() - 1);
    assert_eq!(all.texts.len(), rows.texts.len() - 1 + 15, "ten calls and five counts");
}

#[test]
fn a_later_fault_leaves_the_earlier_rows_alone() {
    let pause = "at 1s pause client-a for 12s";
    for (variant, server) in
        [("base", "lock-service"), ("zookeeper", "client-b"), ("redlock", "redis-b")]
    {
        let faults = [pause, &format!("at 3s kill {server}"), &format!("at 4s restart {server}")];
        let [before, after] = [&faults[..1], &faults].map(|edits| {
            let marks = story(&tab(variant, edits), BESIDE_THE_CLUSTER, &[]).marks.into_iter();
            let past = marks.filter(|m| {
                m.from < Micros::from_secs(3) && !matches!(m.shape, Shape::Plaque { .. })
            });
            Vec::from_iter(past.map(|m| (m.bounds.left, m.bounds.top, text(&m).map(String::from))))
        });
        assert_eq!(before, after, "{variant}");
    }
}

#[test]
fn a_pause_gets_its_length_at_the_waking() {
    let run = deposits().edits(PAUSE).run();
    let picture = story(&run, SIZES[0], &[]);
    let length = picture.marks.iter().find(|mark| text(mark) == Some("12 s")).expect("its length");
    assert_eq!(length.from, run.record.event(nth_event(&run, "resume", "client-a", 1)).at);
}

#[test]
fn a_client_whose_write_is_lost_has_given_up() {
    let run = deposits().edits("drop client-a>resource#2").run();
    assert_eq!(story(&run, SIZES[0], &[]).lanes[1].status(run.end), "gave up");
}

#[test]
fn a_version_check_rejects_an_outdated_read_whoever_holds_the_lock() {
    let restarts = ["a", "b", "c"]
        .map(|id| ["power-off", "restart"].map(|verb| format!("at 1s {verb} redis-{id}")));
    let mut edits = Vec::from_iter(restarts.iter().flatten().map(String::as_str));
    edits.push("set resource.check version");
    let rows = [
        "B has a quorum",
        "write $100 + $10",
        "write $100 + $20",
        "rejected: its read is outdated",
    ];
    assert_in_order(&story(&tab("redlock", &edits), SIZES[0], &[]), &rows);
}

#[test]
fn a_token_that_repeats_has_its_reason_and_the_first_holder_keeps_its_bar() {
    let run = tab("base", &["at 500ms power-off lock-service", "at 700ms restart lock-service"]);
    let picture = story(&run, SIZES[0], &[]);
    assert_in_order(
        &picture,
        &["granted, token 41", "restarts", "had not ended, so its token is the same"],
    );
    let is_first =
        |m: &&Mark| matches!(m.shape, Shape::Truth { .. }) && m.from < Micros::from_millis(500);
    assert_eq!(picture.marks.iter().filter(is_first).count(), 2, "at the service, and at A");
}

#[test]
fn a_pause_that_a_crash_ends_does_not_get_its_planned_length() {
    let run = tab("base", &["at 1s pause client-a for 12s", "at 4s kill client-a"]);
    assert!(story(&run, SIZES[0], &[]).marks.iter().all(|mark| text(mark) != Some("12 s")));
}

#[test]
fn a_client_that_writes_after_its_release_has_an_empty_bar() {
    let program = "SET lock 7 NX PX 5000 on all; locked; read x; DEL lock on all; work 2s; \
                   write x = x + 1; unlocked";
    let run = Case::new(&[("x", 0)]).system("redlock").client("client-a", "0s", program).run();
    let picture = story(&run, SIZES[0], &[]);
    let bar = picture.marks.iter().find(|mark| matches!(mark.shape, Shape::Section { .. }));
    let write = run.record.event(nth_event(&run, "write", "client-a", 1));
    assert_eq!(bar.and_then(|bar| bar.until), Some(write.at));
}

#[test]
fn a_new_session_begins_below_the_loss_of_the_old_one() {
    let run = tab("zookeeper", &["at 1s pause client-a for 7s"]);
    let rows = ["→ expired", "session lost", "for a new session → OK"];
    assert_in_order(&story(&run, SIZES[0], &[]), &rows);
}

#[test]
fn a_holder_that_gets_no_reply_keeps_its_bar_down_to_its_release() {
    let run = deposits().edits("drop client-a>resource#2").run();
    let picture = story(&run, SIZES[0], &[]);
    let release = nth_event(&run, "release", "client-a", 1);
    let mut marks = picture.marks.iter();
    let sent = Some(run.record.event(release).at);
    let bar = marks.find(|mark| matches!(mark.shape, Shape::Truth { .. }) && mark.until == sent);
    let label = marks.find(|mark| mark.event == release && text(mark).is_some());
    assert!(bar.unwrap().bounds.bottom >= label.unwrap().bounds.bottom);
}

#[test]
fn a_struck_reply_names_its_client() {
    for (edit, note) in [
        ("drop resource>client-a#1", "reply to A lost"),
        ("delay resource>client-b#1 by 2s", "reply to B delayed"),
    ] {
        assert_in_order(&story(&deposits().edits(edit).run(), SIZES[0], &[]), &[note]);
    }
}

/// The lesson says so, and its assertions cannot name a watch's revision.
#[test]
fn a_watch_in_etcd_starts_at_the_revision_after_the_holders_key() {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == "etcd").unwrap();
    let scenario = lesson.scenario_of(&lesson.variants[0]);
    let case = Case { scenario, ..deposits() };
    case.expect("grant client-a token 2");
    assert_in_order(&story(&case.run(), SIZES[0], &[]), &["watch", "from revision 3"]);
}
