//! Tests of the course as a whole: the shape of its lessons, what it covers, and how long it takes.

use std::collections::BTreeSet;

use lockscope_lesson::{Block, Lesson};
use lockscope_state::action::StoryAction;
use lockscope_state::stage::progress::Progress;
use lockscope_state::story::script::{Content, Slide, plain_text};
use lockscope_state::{Action, Destination, State};

use crate::support::{RELEASED, cases, earlier, lessons, lessons_in};

const WORDS_A_MINUTE: f64 = 180.0;
const FRAME_MS: f64 = 100.0;

fn words(text: &str) -> usize {
    text.split_whitespace().count()
}

#[test]
fn every_lesson_is_a_short_story_with_an_action_and_an_answer_to_say() {
    // A debate has points in the place of a story. The story of a race only introduces its designs.
    for lesson in
        lessons().iter().filter(|lesson| lesson.debate.is_empty() && lesson.race.is_none())
    {
        let (id, story) = (&lesson.id, lesson.story());
        assert!((5..=8).contains(&story.len()), "{id}");
        assert!(story.iter().any(|part| part.deed.is_some()), "{id}");
        assert!(story.len() < lesson.beats.len(), "{id} needs `# Go deeper`");
        assert!((1..=3).contains(&lesson.predictions.len()), "{id}");
        assert!(lesson.ask.is_some() && !lesson.remember.lines.is_empty(), "{id}");
        assert_eq!(lesson.recall.len(), 2, "{id}");
        assert!(!lesson.faults.is_empty() && !lesson.evidence.is_empty(), "{id}");
        for answer in lesson.predictions.iter().flat_map(|question| &question.answers) {
            assert!(
                answer.misconception.is_none() || answer.why.is_some(),
                "{id}: {}",
                answer.text
            );
        }
    }
}

#[test]
fn every_lesson_has_a_teachers_notes_and_a_misconception_for_each_wrong_answer() {
    for Lesson { id, teach, predictions, .. } in lessons() {
        assert!(!teach.script.is_empty() && !teach.discuss.is_empty(), "{id}");
        assert_ne!(teach.board, "", "{id}");
        for question in predictions {
            let unexplained = question.answers.iter().filter(|a| a.misconception.is_none());
            assert!(unexplained.count() <= 1, "{id}: {}", question.id);
        }
    }
}

#[test]
fn the_learner_acts_within_three_parts() {
    let mut faults = Vec::new();
    for lesson in lessons().into_iter().filter(|lesson| lesson.race.is_none()) {
        let opened = State::open(lesson, &Destination::default()).expect("it runs");
        let (id, slides) = (&opened.lesson().id, &opened.story.script().slides);
        let is_part = |slide: &&Slide| matches!(slide.content, Content::Part(_));
        let watched = slides.iter().take_while(|slide| {
            slide.content.deed(opened.lesson()).is_none() && slide.content.question().is_none()
        });
        let only_watched = watched.filter(is_part).count();
        faults.extend((only_watched > 2).then(|| format!("{id}: {only_watched} parts to watch")));
    }
    assert_eq!(faults, [""; 0]);
}

#[test]
fn nothing_opens_on_an_empty_stage() {
    for lesson in [lessons(), cases()].concat() {
        let state = State::open(lesson, &Destination::default()).expect("it runs");
        assert!(state.cluster().is_some() || state.head().event.is_some(), "{}", state.lesson().id);
    }
}

#[test]
fn a_case_opens_on_its_symptom_then_plays_from_the_start_and_asks_once() {
    for case in cases() {
        let opened = State::open(case, &Destination::default()).expect("it runs");
        let (id, script) = (&opened.lesson().id, opened.story.script());
        assert!(opened.head().event > script.slides[1].event, "{id}");
        assert_eq!(opened.lesson().predictions.len(), 1, "{id}");
        let playing = opened.after(Action::Story(StoryAction::Next));
        assert!(playing.is_travelling() && playing.head().at.0 == 0, "{id}");
        let arrived = playing.after(Action::Story(StoryAction::Next));
        assert_eq!(arrived.slide().content, Content::Part(0), "{id}");
        assert_eq!(arrived.after(Action::Story(StoryAction::Back)).head(), opened.head(), "{id}");
    }
}

#[test]
fn every_lesson_links_to_a_source() {
    for lesson in lessons() {
        assert!(lesson.evidence.iter().any(|entry| entry.address().is_some()), "{}", lesson.id);
    }
}

#[test]
fn every_part_has_10_to_45_words() {
    for lesson in [lessons(), cases()].concat() {
        for part in &lesson.beats {
            let prose = part.blocks.iter().filter(|block| !matches!(block, Block::Code(_)));
            let count: usize = prose.map(|block| words(&block.plain_text())).sum();
            assert!((10..=45).contains(&count), "{} #{}: {count} words", lesson.id, part.id);
        }
    }
}

#[test]
fn the_place_of_an_answer_does_not_tell_whether_it_is_right() {
    let mut right = [0; 3];
    for lesson in lessons() {
        for (index, question) in lesson.predictions.iter().enumerate() {
            let order = lesson.answer_order(index);
            assert_eq!(BTreeSet::from_iter(order.clone()), [0, 1, 2].into(), "{}", lesson.id);
            let place = order.iter().position(|a| question.answers[*a].misconception.is_none());
            right[place.expect("one answer is right")] += 1;
        }
    }
    let all: usize = right.iter().sum();
    println!("right answers by place: {right:?}");
    assert!(right.iter().all(|count| (20 * all..=45 * all).contains(&(100 * count))));
}

fn covered(lessons: Vec<Lesson>) -> BTreeSet<String> {
    lessons.into_iter().flat_map(|lesson| lesson.covers).collect()
}

#[test]
fn what_the_released_course_covered_stays_covered() {
    for (folder, today) in [("lessons", lessons()), ("lessons/cases", cases())] {
        let lost = &covered(lessons_in(&format!("{RELEASED}/{folder}"))) - &covered(today);
        assert!(lost.is_empty(), "{folder}: {lost:?}");
    }
}

/// A link names a part by its id. So a part may leave the story for `# Go deeper`, but not its lesson.
#[test]
fn every_part_of_a_released_lesson_still_has_its_address() {
    let today = [lessons(), cases()].concat();
    for line in include_str!("../../released/parts.tsv").lines() {
        let [id, edition, parts] = Vec::from_iter(line.split('\t'))[..] else { panic!("{line}") };
        let lesson = today.iter().find(|lesson| lesson.id == id).expect(id);
        // An earlier edition keeps its own file.
        for part in parts.split(' ').filter(|_| lesson.edition.to_string() == edition) {
            assert!(lesson.beats.iter().any(|beat| beat.id == part), "{id} #{part}");
        }
    }
}

/// The link to a part names no edition, and so opens the newest.
#[test]
fn the_newest_edition_keeps_the_parts_of_all_since_the_second() {
    let today = lessons();
    for second in earlier().into_iter().filter(|lesson| lesson.edition >= 2) {
        let lesson = today.iter().find(|lesson| lesson.id == second.id).expect("it stays");
        for part in &second.beats {
            assert!(
                lesson.beats.iter().any(|beat| beat.id == part.id),
                "{} #{}",
                lesson.id,
                part.id
            );
        }
    }
}

#[test]
fn every_covered_key_is_a_topic_of_the_curriculum() {
    let curriculum = include_str!("../../../docs/curriculum.md");
    for key in covered([lessons(), cases()].concat()) {
        let topic = key.split('.').next().unwrap_or_default();
        assert!(curriculum.contains(&format!("| {topic} |")), "{key}");
    }
}

/// The words that a slide shows beside those that it announces.
fn further_words(lesson: &Lesson, content: Content) -> usize {
    match content {
        Content::Card(card) => words(&lesson.cards[card].why),
        Content::End => words(&lesson.say) + words(&plain_text(&lesson.remember.lines)),
        _ => 0,
    }
}

/// Plays a story frame by frame. Returns its words and its seconds of animation.
fn measure(lesson: &Lesson) -> (usize, f64) {
    let mut state = State::open(lesson.clone(), &Destination::default()).expect("it runs");
    let has_intro_slide = state.story.script().position(Content::Intro).is_some();
    let mut count = if has_intro_slide { 0 } else { words(&plain_text(&lesson.intro)) };
    let mut played_ms = 0.0;
    loop {
        count += words(&state.slide_text()) + further_words(lesson, state.slide().content);
        if state.slide().content == Content::End {
            return (count, played_ms / 1000.0);
        }
        state = state.after(Action::Story(StoryAction::Next));
        let mut progress = Progress::new(&state);
        while state.is_travelling() {
            played_ms += FRAME_MS;
            if let Some(action) = progress.advance(&state, FRAME_MS, false) {
                state = state.after(Action::Playback(action));
            }
        }
    }
}

#[test]
fn stated_minutes_are_reading_and_playing_time_rounded_up() {
    let mut wrong = Vec::new();
    for lesson in [lessons(), cases()].concat() {
        let (count, seconds) = measure(&lesson);
        let minutes = (count as f64 / WORDS_A_MINUTE + seconds / 60.0).ceil() as u32;
        println!("{}: {count} words and {seconds} s take {minutes} min", lesson.id);
        wrong.extend((lesson.minutes != minutes).then_some((lesson.id, minutes)));
    }
    assert_eq!(wrong, [], "these lessons need other `minutes`");
}
