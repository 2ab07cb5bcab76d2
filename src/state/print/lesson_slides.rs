//! A whole lesson as printable slides: one page for each part, question and answer, and one for the
//! summary. The text goes beside the picture, because it is too long for a caption.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_documents::claims_table::claims_table;
use lockscope_documents::prose::Prose;
use lockscope_narrate::isolated;

use super::printed_slides::{deck, of_run, picture_at};
use crate::State;
use crate::story::script::Content;

/// With no caption above it, the diagram's box is as high as the page.
const DIAGRAM_HEIGHT: i32 = 400;

/// The slides for the whole lesson. In a quiz, or if the story is not on screen, the slides for the
/// shown run instead.
pub fn of_lesson(state: &State) -> Element {
    if !state.has_story() || state.lesson().is_quiz() || !state.shows_story() {
        return of_run(state);
    }
    let mut turned = state.clone();
    turned.workbench.close();
    turned.forget_guesses();
    let pages = (0..=state.story.script().end).map(|index| {
        turned.open_slide(index);
        let mut page = tag("section", "printed-slide of-lesson", [words(&turned)]);
        page.children
            .extend(picture(&turned).map(|picture| tag("div", "slide-pictures", [picture])));
        page
    });
    deck(&state.lesson().title, pages.collect())
}

/// The current slide's picture, or a debate's table of claims. The summary has neither.
fn picture(state: &State) -> Option<Element> {
    if state.shows_claims() {
        return Some(claims_table(state.lesson(), &|_| Element::new("span")));
    }
    (state.slide().content != Content::End).then(|| match state.asks_for_timing() {
        true => lockscope_diagram::timing::whole_run(&state.show().run).with("class", "still"),
        false => picture_at(state, state.head(), state.lessons_view().front(), DIAGRAM_HEIGHT),
    })
}

/// The current slide's heading and text.
fn words(state: &State) -> Element {
    let (lesson, content) = (&**state.lesson(), state.slide().content);
    let prose = Prose { lesson, links: false };
    let paragraph = |text: &str| text_tag("p", "", isolated(text));
    let mut title = state.slide_title(content);
    let mut body = Vec::new();
    match content {
        Content::Opening => body.push(paragraph(&lesson.hook)),
        Content::Intro => {}
        Content::Part(beat) => body.extend(prose.blocks(&lesson.beats[beat].blocks)),
        Content::Question(index) => {
            let question = &lesson.predictions[index];
            let order = lesson.answer_order(index).into_iter();
            let answers =
                order.map(|answer| text_tag("li", "", isolated(&question.answers[answer].text)));
            body.extend([paragraph(&question.question), tag("ol", "", answers)]);
        }
        Content::Feedback(index) => body.push(paragraph(&state.feedback_text(index))),
        Content::Card(card) => body.push(paragraph(&lesson.cards[card].text)),
        Content::Point(point) => body.push(paragraph(&lesson.debate[point].claim)),
        Content::End => {
            let lines = &lesson.remember.lines;
            title = lesson.ask.clone().unwrap_or(title);
            body =
                if lines.is_empty() { vec![paragraph(&lesson.say)] } else { prose.blocks(lines) };
        }
    }
    // The introduction is on the first page unless it has one of its own.
    if state.story.slide() == state.story.script().position(Content::Intro).unwrap_or(0) {
        let place = usize::from(content == Content::Opening);
        body.splice(place..place, prose.blocks(&lesson.intro));
    }
    tag("div", "slide-words", [text_tag("h2", "", isolated(&title))]).holding(body)
}
