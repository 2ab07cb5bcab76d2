//! A run as slides for print: a page for each beat or stop, with the caption and one picture.
//! Both pictures together would be too small for the back row.
//!
//! `static/style/slides.css` has their look.

use lockscope_cluster::{Caption, Options};
use lockscope_core::sim::{Micros, sort_by_key};
use lockscope_diagram::{Element, is_crowd, leave_only_names, tag, text_tag, uncovered};
use lockscope_documents::patterns;
use lockscope_lesson::Block;
use lockscope_narrate::{self as narrate, Tone, isolated};

use crate::State;
use crate::stage::caption_markup::caption_markup;
use crate::stage::{Playhead, View};

/// A longer run prints the pages that lead up to the playhead, and a few after it.
const MOST_PAGES: usize = 30;
const PAGES_AHEAD: usize = 5;
/// A beat longer than this is treated as a wait. Its page shows the moment three quarters of the
/// way through, because the expiry at its end belongs to the next caption.
const WAIT: Micros = Micros::from_secs(2);
/// The diagram's box on a page, before the style sheet enlarges it.
const DIAGRAM_WIDTH: i32 = 580;
const DIAGRAM_HEIGHT: i32 = 320;

/// A moment that gets a page.
#[derive(Clone, Debug)]
pub struct PrintedMoment {
    /// Its place in the run.
    pub head: Playhead,
    /// The words under the pictures.
    pub caption: Caption,
}

/// The slides of the run on screen: its remarks, and the parts of a lesson that tell it.
pub fn of_run(state: &State) -> Element {
    let show = state.show();
    let mut moments = Vec::new();
    for index in &show.story {
        let part = &state.lesson().beats[*index];
        let text = part.blocks.first().map(Block::plain_text).unwrap_or_default();
        let caption = Caption { tone: Tone::Calm, title: part.title.clone(), text };
        moments.push(PrintedMoment { head: show.head(show.beats[*index].clone().ok()), caption });
    }
    let parts = moments.len();
    for remark in show.cluster().remarks() {
        let head = show.head(Some(remark.event));
        if moments[..parts].iter().all(|part| part.head.at != head.at) {
            let caption = Caption {
                tone: remark.tone,
                title: remark.title.clone(),
                text: remark.text.clone(),
            };
            moments.push(PrintedMoment { head, caption });
        }
    }
    if moments.is_empty() || state.harmless_caption().is_some() {
        moments.push(PrintedMoment { head: state.head(), caption: state.caption() });
    }
    sort_by_key(&mut moments, |moment| moment.head.event);
    let seen = moments.partition_point(|moment| moment.head.event <= state.head().event);
    let end = (seen + PAGES_AHEAD).max(MOST_PAGES).min(moments.len());
    let printed = &moments[end.saturating_sub(MOST_PAGES)..end];
    let mut title = state.lesson().title.clone();
    if printed.len() < moments.len() {
        let (earlier, later) = (end - printed.len(), moments.len() - end);
        title += &format!(" · Left out: {earlier} earlier and {later} later pages of this run");
    }
    let mut pages = Vec::from_iter(printed.iter().map(|moment| page(state, moment)));
    pages.extend(printed.last().and_then(|last| closing_page(state, last)));
    deck(&title, pages)
}

/// The beats from the playhead up to an event. A timed one is shown when its messages have arrived.
pub fn beats_until(state: &State, end: u32) -> Vec<PrintedMoment> {
    let (show, mut moments) = (state.show(), Vec::new());
    let mut event = state.head().event.unwrap_or(0);
    while event < end {
        let beat = state.beat_at(event);
        let last = show.time(beat.events.end.min(end)).since(Micros(1));
        let length = last.since(show.time(event));
        let last = if length > WAIT { last.since(Micros(length.0 / 4)) } else { last };
        let has_moved = beat.millis.is_some() && last > show.time(event);
        let head = if has_moved { show.head_at(last) } else { show.head(Some(event)) };
        moments.push(PrintedMoment { head, caption: beat.caption });
        event = beat.events.end;
    }
    moments
}

/// Numbers the pages.
pub fn deck(title: &str, pages: Vec<Element>) -> Element {
    let (count, mut deck) = (pages.len(), tag("div", "", [patterns()]));
    for (number, page) in (1..).zip(pages) {
        let footer = text_tag("footer", "", format!("{} · {number} of {count}", isolated(title)));
        deck.children.push(page.holding([footer]));
    }
    deck
}

/// The page for one moment of the shown run, with the picture that is selected on the stage.
pub fn page(state: &State, moment: &PrintedMoment) -> Element {
    page_with(state, moment, state.stage.front())
}

/// A final page that summarizes the run as a sequence diagram. `None` if the other pages already
/// show the diagram, or if the run has many clients.
pub fn closing_page(state: &State, moment: &PrintedMoment) -> Option<Element> {
    let has_one = state.stage.front() == View::Cluster && !is_crowd(&state.show().run);
    has_one.then(|| page_with(state, moment, View::Diagram))
}

fn page_with(
    state: &State,
    PrintedMoment { head, caption }: &PrintedMoment,
    view: View,
) -> Element {
    let steps = state.show().cluster().steps(head.moment(), &still_options(state));
    let pictures = steps.into_iter().chain([picture_at(state, *head, view, DIAGRAM_HEIGHT)]);
    let time = narrate::moment(Micros(head.at.0.next_multiple_of(10_000)));
    tag(
        "section",
        "printed-slide",
        [
            tag("div", "caption-words", [caption_markup(state, caption, "")]),
            tag("div", "slide-pictures", pictures),
            text_tag("time", "", time),
        ],
    )
}

/// One picture of the run on screen, at the size of a page. `height` is that of a diagram's box.
pub(super) fn picture_at(state: &State, head: Playhead, view: View, height: i32) -> Element {
    let state = &stopped_at(state, head, view, height);
    let cluster = || state.show().cluster().picture(head.moment(), &still_options(state));
    if view == View::Diagram {
        newest_rows(state, height)
    } else {
        tag("div", "cluster-box", [cluster()])
    }
}

/// The cluster's options for print: no controls, animation or invitations to click.
fn still_options(state: &State) -> Options {
    Options {
        is_only_shown: true,
        reduced_motion: true,
        targets: Vec::new(),
        marked: None,
        invited: None,
        ..state.cluster_options()
    }
}

/// The sequence diagram's lane headers, followed by as many of the latest rows as fit in `height`.
fn newest_rows(state: &State, height: i32) -> Element {
    let (head, mut picture) = (state.head(), (*state.show().picture).clone());
    leave_only_names(&mut picture);
    let whole = uncovered(
        &state.show().run,
        &picture,
        head.event.map(|_| head.at),
        &state.pending_events(),
    );
    let least = state.news().map_or(0, |news| state.least_offset(news, height));
    let offset = if least > 0 { state.resting_offset(least) } else { 0 };
    let window = |top: i32, height: i32| {
        let svg =
            Element::new("svg").with("viewBox", format!("0 {top} {} {height}", picture.width));
        svg.holding([whole.clone()])
    };
    let (heads, covered) = (picture.header_height, state.covered_by_header(offset));
    let [earlier, _] = state.hints_at_hidden_rows(offset);
    let hint = earlier.map(|words| text_tag("p", "earlier-rows", words));
    let rows = window(offset + covered, height - covered).with("aria-hidden", "true");
    tag("div", "diagram-pane", [window(0, heads)]).holding(hint).holding([rows])
}

/// The state at a playhead, laid out for the size of a printed page.
fn stopped_at(state: &State, head: Playhead, view: View, height: i32) -> State {
    let mut state = state.on_paper(DIAGRAM_WIDTH, height, view);
    state.jump(head);
    if view == View::Diagram {
        state.mark_stop();
        state.lay_out();
    }
    state
}
