//! The teacher's sheet: a plan for teaching a lesson in a few minutes with a projector and a board.

use super::debate::{self, RunLinks};
use super::prose::{Prose, address, plain, said, tag};
use super::questions::{PrintedQuestion, decided};
use super::{cards, handout, real_server, strings};
use crate::diagram::{Element, Picture};
use crate::lesson::{Answer, BASE, Beat, Lesson, Predict, anchor, misconception};
use crate::narrate;
use crate::run::Run;

/// Builds the sheet. `runs` is indexed by variant. `picture` is the diagram of the first run.
pub fn teacher(lesson: &Lesson, runs: &[Option<std::rc::Rc<Run>>], picture: &Picture) -> Element {
    let sheet = TeacherSheet { lesson, runs };
    let prose = Prose { lesson, links: true };
    let asked = PrintedQuestion::of(lesson, runs);
    let heading = |text: &str| said("h2", "", text);
    tag("main", "handout teacher", [])
        .holding([
            said("p", "kicker", strings::teacher_kicker(lesson.minutes)),
            said("h1", "", &lesson.title),
            said("p", "hook", &lesson.hook),
            sheet.ways(),
            heading(strings::SCRIPT),
            sheet.script(),
            heading(strings::BOARD),
            said("pre", "board", &lesson.teach.board).with("tabindex", 0),
            heading(strings::VOTES),
            said("p", "quiet", strings::VOTES_NOTE),
            tag("ol", "questions", asked.each().map(|(q, run)| sheet.vote(q, run))),
        ])
        .holding(cards::table(lesson).map(|table| {
            let section = tag("section", "", [heading(strings::CARDS_SORTED), table]);
            section.holding(cards::tempting(lesson))
        }))
        .holding(debate::debated(lesson, RunLinks::Site))
        .holding(debate::pinned(lesson, RunLinks::Site))
        .holding([
            heading(strings::DISCUSS),
            sheet.discussion(),
            heading(strings::TAKE_ALONG),
            said("p", "say", &lesson.say),
            heading(strings::MOMENTS),
            sheet.moments(),
        ])
        .holding(real_server::section(lesson))
        .holding(handout::sources(prose))
        .holding([handout::to_draw(picture)])
        .holding(cards::to_cut(lesson))
}

struct TeacherSheet<'l> {
    lesson: &'l Lesson,
    runs: &'l [Option<std::rc::Rc<Run>>],
}

impl TeacherSheet<'_> {
    /// Links to the lesson's presenter mode and to its hand-out.
    fn ways(&self) -> Element {
        let wall = address(self.lesson, BASE, None, true);
        let leaf = format!("{}.html", self.lesson.id);
        tag(
            "p",
            "ways",
            [
                link(&format!("../{wall}"), strings::ON_THE_WALL),
                plain(" · "),
                link(&leaf, strings::FOR_THE_CLASS),
            ],
        )
    }

    fn script(&self) -> Element {
        let row = |cue: &crate::lesson::Cue| {
            let shown = cue.show.as_ref().and_then(|show| {
                let beat = self.lesson.beats.iter().find(|b| b.id == show.text)?;
                Some(tag("p", "show", [plain(strings::SHOW), self.beat(beat)]))
            });
            let minute = said("td", "time", format!("{}:00", cue.minute));
            tag("tr", "", [minute, tag("td", "", [said("p", "", &cue.say)]).holding(shown)])
        };
        let head =
            [strings::MINUTE, strings::SAY_THIS].map(|w| said("th", "", w).with("scope", "col"));
        let head = tag("thead", "", [tag("tr", "", head)]);
        let body = tag("tbody", "", self.lesson.teach.script.iter().map(row));
        tag("table", "events script", [head, body])
    }

    fn beat(&self, beat: &Beat) -> Element {
        self.moment(&beat.title, &beat.variant, &beat.at.text)
    }

    /// A link to an event, with the URL spelled out for the printed sheet.
    fn moment(&self, title: &str, variant: &str, line: &str) -> Element {
        let place = self.lesson.variants.iter().position(|v| v.name == variant);
        let run = place.and_then(|p| self.runs.get(p)).and_then(Option::as_ref);
        let event = run.and_then(|run| Some((run, anchor(run, line).ok()?)));
        let to = address(self.lesson, variant, event.map(|e| e.1), true);
        let at = event.and_then(|(run, e)| run.record.events.get(e.0 as usize)).map(|e| e.at);
        let at = at.map_or_else(String::new, |at| format!(", {}", narrate::moment(at)));
        let named = format!("{title}{at}");
        tag("span", "", [link(&format!("../{to}"), &named), plain(" "), said("code", "paper", to)])
    }

    /// A question for a class vote, with the misconception behind each wrong answer.
    fn vote(&self, question: &Predict, run: Option<&Run>) -> Element {
        let right = run.and_then(|run| decided(question, run));
        let answers = question.answers.iter().enumerate().map(|(i, answer)| {
            let meaning = if right == Some(i) { came_true() } else { behind(answer) };
            tag("li", "", [plain(format!("{} ", answer.text)), meaning])
        });
        let title = self.lesson.variant(&question.variant).map_or("", |v| v.title.as_str());
        let ask = self.moment(&strings::heading(title), &question.variant, &question.at.text);
        tag(
            "li",
            "asked",
            [
                said("p", "question", &question.question),
                tag("p", "kicker", [plain(strings::ASK_AT), ask]),
                tag("ul", "reveals", answers),
                said("p", "", &question.why),
            ],
        )
    }

    fn discussion(&self) -> Element {
        let teach = &self.lesson.teach;
        let own = teach.discuss.iter().map(|(q, a)| (q, a));
        let recall = self.lesson.recall.iter().map(|r| (&r.question, &r.answer));
        let items = own.chain(recall).map(|(question, answer)| {
            tag("li", "asked", [said("p", "question", question), said("p", "", answer)])
        });
        tag("ol", "questions", items)
    }

    fn moments(&self) -> Element {
        let items = self.lesson.beats.iter().map(|beat| tag("li", "", [self.beat(beat)]));
        tag("ol", "moments", items)
    }
}

fn came_true() -> Element {
    said("strong", "", strings::CAME_TRUE)
}

fn behind(answer: &Answer) -> Element {
    let thought = answer.misconception.as_deref().and_then(misconception).unwrap_or("");
    said("span", "quiet", strings::behind(thought))
}

fn link(to: &str, text: &str) -> Element {
    said("a", "", text).with("href", to)
}
