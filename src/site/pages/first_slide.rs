//! The slide that a lesson opens with, for the static page that stands until the program runs.

use lockscope_diagram::{Element, still_svg, uncovered};
use lockscope_lesson::Lesson;
use lockscope_state::action::{PlaybackAction, StageAction};
use lockscope_state::race::open_race::OpenRace;
use lockscope_state::stage::View;
use lockscope_state::story::script::Content;
use lockscope_state::{Action, Destination, State};

use super::opening::Opening;
use super::still_frame::still_pictures;

/// The stage for a link's preview. A preview is between these heights, and cuts a taller picture off.
const PREVIEW: (i32, i32) = (800, 400);
const PREVIEW_HEIGHTS: (i32, i32) = (440, 760);
const PREVIEW_MARGIN: i32 = 20;

/// `None` if the lesson opens with a race, or cannot run.
pub fn first_slide(lesson: &Lesson) -> Option<Opening<'_>> {
    let place = Destination::default();
    let state = State::open(lesson.clone(), &place).ok();
    let state = state.filter(|_| !OpenRace::is_meant(lesson, &place))?;
    let has_intro =
        state.story.script().position(Content::Intro).is_none() && lesson.report.is_none();
    let (hook, part) = match state.slide().content {
        Content::Part(beat) => (None, &lesson.beats[beat].blocks[..]),
        _ => (Some(lesson.hook.as_str()), &[][..]),
    };
    // The buttons wait for the program.
    let stage = still_pictures(&state, &state.guided_cluster_options()).with("inert", "");
    Some(Opening {
        hook,
        button: state.main_button().label,
        blocks: [if has_intro { &lesson.intro } else { &[] }, part],
        pictures: stage,
    })
}

/// The SVG file for a link's preview, in the usual shape of 1200 by 630. It shows the first slide's
/// picture, or the whole run if that picture is empty or is the cluster.
pub fn preview_svg(lesson: &Lesson) -> Option<String> {
    let mut state = State::open(lesson.clone(), &Destination::default()).ok()?;
    if state.head().event.is_none() || state.cluster().is_some() {
        state = state.after(Action::Playback(PlaybackAction::End));
        // A crowd has no diagram while the cluster is in front.
        state = state.after(Action::Stage(StageAction::Front(View::Diagram)));
    }
    let picture = picture(&state, PREVIEW);
    let (_, drawn) = picture.attributes.iter().find(|(name, _)| *name == "height")?;
    let height = drawn.parse::<i32>().ok()? + 2 * PREVIEW_MARGIN;
    let height = height.clamp(PREVIEW_HEIGHTS.0, PREVIEW_HEIGHTS.1);
    let width = height * 1200 / 630;
    let view = format!("{} -{PREVIEW_MARGIN} {width} {height}", (PREVIEW.0 - width) / 2);
    let frame = Element::new("svg").with("viewBox", view).with("width", 1200).with("height", 630);
    Some(still_svg(&frame.holding([picture])))
}

fn picture(state: &State, (width, height): (i32, i32)) -> Element {
    let sized = state.after(Action::Stage(StageAction::Resize { width, height }));
    let at = sized.head().event.map(|_| sized.head().at);
    uncovered(&sized.show().run, &sized.show().picture, at, &sized.pending_events())
}
