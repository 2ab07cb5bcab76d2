//! The sequence diagram uses a lesson's words, and folds the traffic that is not its subject.

use lockscope_core::run::Run;
use lockscope_diagram::{Shape, StoryLayout, layout_story};

use crate::cluster::story_terms::run_with_terms;
use crate::support::{cases, lessons};

const OUTBOX: &str = include_str!("../../../lessons/24-outbox.md");
const SEAT_HOLD: &str = include_str!("../../../lessons/28-seat-hold.md");
const WRITE_SKEW: &str = include_str!("../../../lessons/31-write-skew.md");

/// All words of the finished diagram.
fn words(run: &Run) -> String {
    let layout = StoryLayout { width: 896, height: 630, tokens: true, told: Vec::new() };
    let picture = layout_story(run, &layout);
    let lasting = picture.marks.iter().filter(|mark| mark.until.is_none());
    let texts = lasting.filter_map(|mark| match &mark.shape {
        Shape::Words(words) => Some(words.text.as_str()),
        _ => None,
    });
    Vec::from_iter(texts).join(" ").replace('\u{a0}', " ")
}

fn words_of(id: &str, variant: &str) -> String {
    let mut all = lessons().into_iter().chain(cases());
    let lesson = all.find(|lesson| lesson.id == id).expect("a lesson with this id");
    words(&Run::of(lesson.compile(variant, &[]).expect("a run")))
}

#[test]
fn no_variant_shows_the_id_of_an_etcd_lease() {
    let is_id = |word: &str| {
        word.len() == 6
            && word.starts_with(char::is_alphabetic)
            && word.contains('0')
            && u32::from_str_radix(word, 16).is_ok()
    };
    let mut named = 0;
    for lesson in lessons().into_iter().chain(cases()) {
        for variant in lesson.variants.iter().filter(|own| lesson.scenario_of(own).system == "etcd")
        {
            let words = words(&Run::of(lesson.compile(&variant.name, &[]).expect("a run")));
            let id = words.split(|letter: char| !letter.is_alphanumeric()).find(|word| is_id(word));
            assert_eq!(id, None, "{} {}", lesson.id, variant.name);
            named += usize::from(words.contains("with lease A"));
        }
    }
    assert!(named > 10, "{named}");
}

#[test]
fn an_email_is_one_arrow_unless_a_read_keeps_a_client_from_sending_it() {
    let twice = words(&run_with_terms(OUTBOX, "twice", &[]));
    assert!(twice.matches("send email").count() == 2 && !twice.contains("read emails"), "{twice}");
    let keyed = words(&run_with_terms(OUTBOX, "keyed", &[]));
    assert_eq!(keyed.matches("send email with key 7").count(), 2, "{keyed}");
    let skipped = words_of("efficiency-or-correctness", "in-time");
    assert!(skipped.contains("read sent_by_a"), "{skipped}");
}

#[test]
fn polls_of_a_row_fold_until_one_succeeds() {
    let paused = words(&run_with_terms(SEAT_HOLD, "paused", &[]));
    assert_eq!(paused.matches("SELECT sold FROM seats").count(), 1, "{paused}");
    assert!(paused.contains("B: 2 × SELECT") && !paused.contains("lost update"), "{paused}");
    assert_eq!(paused.matches("owner = 2, ends").count(), 2, "{paused}");
}

#[test]
fn a_leaders_renewals_fold_although_each_has_a_new_version() {
    let hung = words_of("renewal-without-a-timeout", "base");
    assert!(hung.matches("if version").count() < 8, "{hung}");
}

#[test]
fn a_write_shows_its_sum_even_below_zero() {
    let skew = words(&run_with_terms(WRITE_SKEW, "base", &[]));
    assert!(skew.contains("checking = $50 − $100"), "{skew}");
}

#[test]
fn a_reply_to_wait_counts_replicas() {
    let waited = words_of("wait-counted-another", "base");
    assert!(waited.contains("1 replica"), "{waited}");
}
