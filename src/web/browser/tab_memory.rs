//! What a tab remembers across reloads: the reader's path, the workbench, the way on from a problem, a class's
//! hands and its way back, that the answers without a name are this tab's own, and who has worked here before.

use lockscope_lesson::{Lesson, NextLesson};
use lockscope_state::State;

use super::storage::{read_item, session, write_item};

fn stored(key: &str) -> String {
    read_item(session(), key).unwrap_or_default()
}

fn store(key: &str, value: &str) {
    write_item(session(), key, Some(value));
}

/// Lets the lesson lead on along the path that the reader chose. `home.js` stores that path.
pub fn follow_path(lesson: &mut Lesson) {
    let path = stored("lockscope.path");
    let mut lessons = path.lines().filter_map(|line| line.split_once(' '));
    if lessons.any(|(id, _)| id == lesson.id) {
        lesson.next =
            lessons.next().map(|(id, title)| NextLesson { id: id.into(), title: title.into() });
    }
}

fn hands_key(lesson: &Lesson) -> String {
    format!("lockscope.hands.{}.{}", lesson.id, lesson.edition)
}

/// Stores the hands. They end with the tab, so that the next class starts with empty fields.
pub fn keep_hands(state: &State) {
    let counts = state.story.answers().hands.iter().flatten().flatten();
    let fields: Vec<String> =
        counts.map(|count| count.map(|n| n.to_string()).unwrap_or_default()).collect();
    store(&hands_key(state.lesson()), &fields.join(","));
}

/// Restores what [`keep_hands`] has stored.
pub fn recall_hands(state: State) -> State {
    let text = stored(&hands_key(state.lesson()));
    state.with_hands(text.split(',').map(|field| field.parse().ok()))
}

const WORKBENCH_KEY: &str = "lockscope.workbench";

/// Notes whether the workbench is open.
pub fn keep_workbench(is_open: bool) {
    store(WORKBENCH_KEY, if is_open { "1" } else { "" });
}

/// Whether this tab last had the workbench open.
pub fn had_workbench() -> bool {
    !stored(WORKBENCH_KEY).is_empty()
}

const OWN_ANSWERS_KEY: &str = "lockscope.own-answers";

/// Notes that the homework in this browser is from the person at this tab.
pub fn claim_answers() {
    store(OWN_ANSWERS_KEY, "1");
}

/// Whether [`claim_answers`] was called in this tab.
pub fn has_claimed_answers() -> bool {
    !stored(OWN_ANSWERS_KEY).is_empty()
}

const WAY_ON_KEY: &str = "lockscope.way-on";

/// Notes where the lesson goes on that sends the reader to the problem at this route.
pub fn keep_way_on(problem: &str, label: &str, route: &str) {
    store(WAY_ON_KEY, &[problem, route, label].join("\n"));
}

/// The label and the route that [`keep_way_on`] has noted for this problem.
pub fn way_on(problem: &str) -> Option<(String, String)> {
    let kept = stored(WAY_ON_KEY);
    let (route, label) = kept.strip_prefix(problem)?.strip_prefix('\n')?.split_once('\n')?;
    Some((label.into(), route.into()))
}

const WAY_BACK_KEY: &str = "lockscope.way-back.";

/// Notes the route from which a class has come to this lesson.
pub fn keep_way_back(lesson: &str, route: &str) {
    store(&[WAY_BACK_KEY, lesson].concat(), route);
}

/// The route that [`keep_way_back`] has noted for this lesson.
pub fn way_back(lesson: &str) -> Option<String> {
    Some(stored(&[WAY_BACK_KEY, lesson].concat())).filter(|route| !route.is_empty())
}

const PREVIOUS_STUDENT_KEY: &str = "lockscope.previous-student";

/// Notes from whom the current student has taken over this tab. `None` forgets that.
pub fn keep_previous_student(id: Option<&str>) {
    write_item(session(), PREVIOUS_STUDENT_KEY, id);
}

/// The id that [`keep_previous_student`] has stored. The first student's is empty.
pub fn previous_student() -> Option<String> {
    read_item(session(), PREVIOUS_STUDENT_KEY)
}
