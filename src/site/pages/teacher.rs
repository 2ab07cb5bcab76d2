//! The teacher's sheet: a plan for teaching a lesson in a few minutes with a projector and a board.

use lockscope_core::run::{Link, Run};
use lockscope_diagram::Element;
use lockscope_documents::cards::{self, CARDS_SORTED, belief_note};
use lockscope_documents::debate::{self, RunLinks};
use lockscope_documents::markup::{headed_table, section};
use lockscope_documents::prose::{Prose, address, plain, run_link, tag, text_tag};
use lockscope_documents::questions::{PrintedQuestion, decided, shuffled};
use lockscope_documents::scenes::{self, Scenes};
use lockscope_documents::{handout, real_server};
use lockscope_lesson::{Answer, BASE, Beat, Cue, Lesson, Predict, anchor, mistaken_belief};
use lockscope_narrate as narrate;

use super::elements::link;
use super::static_page::{Shell, page};
use super::worksheet::{self, HAND_OUT, worksheet_file};

pub(super) const TEACHER: &str = "Teacher’s sheet";
const ON_THE_WALL: &str = "Present the lesson";
const SCRIPT: &str = "What to say";
const MINUTE: &str = "Minute";
const SAY_THIS: &str = "What to say and show";
const SHOW: &str = "Present: ";
const BOARD: &str = "On the board";
const VOTES: &str = "Let them vote";
const SCRIPT_NOTE: &str = "Press “Present” in the lesson’s header. Press the main button or the right arrow key to advance by one part.";
const VOTES_NOTE: &str = "Count hands and type the counts into the first column. Give the students 30 seconds to talk in pairs. Then count hands again and fill in the second column. Do not reveal the answer. \
    Press “Show the answer” to show the outcome and both votes. This sheet explains why each \
    wrong answer is tempting.";
const ASK_AT: &str = "The page asks here: ";
const PRESS: &str = "The main button then says: ";
const CAME_TRUE: &str = "(this is what the run does)";
const DISCUSS: &str = "Talk about it";
const MOMENTS: &str = "All moments of the story";

/// The teacher's sheet of a lesson.
pub fn teacher_page(lesson: &Lesson, shell: &Shell<'_>) -> String {
    let runs = &Scenes::of(lesson).runs;
    let sheet = TeacherSheet { lesson, runs };
    let prose = Prose { lesson, links: true };
    let asked = PrintedQuestion::of(lesson, runs);
    let heading = |text: &str| text_tag("h2", "", text);
    // An author may leave out each of these parts.
    let part = |size: usize, title, body: Vec<Element>| {
        [heading(title)].into_iter().chain(body).filter(move |_| size > 0)
    };
    let teach = &lesson.teach;
    let board = text_tag("pre", "board", &teach.board).with("tabindex", 0);
    let votes = asked.each().zip(1..).map(|((q, run), n)| sheet.vote(n, q, run));
    let votes = vec![text_tag("p", "quiet", VOTES_NOTE), tag("ol", "questions", votes)];
    let (answers, answered) = worksheet::answers(lesson, runs);
    let discussion = sheet.discussion(&answered);
    let kicker = format!("{TEACHER} · the whole lesson takes {} min", lesson.minutes);
    let sorted = cards::table(lesson).map(|table| section("", CARDS_SORTED, [table]));
    let main = tag("main", "handout teacher", [])
        .holding([
            text_tag("p", "kicker", kicker),
            text_tag("h1", "", &lesson.title),
            text_tag("p", "hook", &lesson.hook),
            sheet.ways(),
        ])
        .holding(part(
            teach.script.len(),
            SCRIPT,
            vec![text_tag("p", "quiet", SCRIPT_NOTE), sheet.script()],
        ))
        .holding(part(teach.board.len(), BOARD, vec![board]))
        .holding(part(lesson.predictions.len(), VOTES, votes))
        .holding(sorted.map(|sorted| sorted.holding(cards::tempting(lesson))))
        .holding(debate::debated(lesson, RunLinks::Site))
        .holding(debate::pinned(lesson, RunLinks::Site))
        .holding(part(discussion.children.len(), DISCUSS, vec![discussion]))
        .holding(handout::remember(prose))
        .holding([heading(MOMENTS), sheet.moments()])
        .holding(real_server::section(lesson))
        .holding(handout::sources(prose))
        .holding([answers])
        .holding(cards::to_cut(lesson));
    page(shell, &format!("{TEACHER}: {}", lesson.title), &lesson.hook, main)
}

struct TeacherSheet<'l> {
    lesson: &'l Lesson,
    runs: &'l [Option<std::rc::Rc<Run>>],
}

impl TeacherSheet<'_> {
    /// Links to the lesson’s class view and to its hand-out.
    fn ways(&self) -> Element {
        let wall = address(self.lesson, Link { present: true, ..run_link(self.lesson, BASE) });
        let leaf = format!("../{}", worksheet_file(self.lesson));
        tag("p", "ways", [link(ON_THE_WALL, wall), plain(" · "), link(HAND_OUT, leaf)])
    }

    fn script(&self) -> Element {
        let cue = |cue: &Cue| {
            let beat = cue
                .show
                .as_ref()
                .and_then(|show| self.lesson.beats.iter().find(|b| b.id == show.text));
            let shown = beat.map(|beat| tag("p", "show", [plain(SHOW), self.beat(beat)]));
            let deed = beat.and_then(|beat| beat.deed.as_ref());
            let press = deed.map(|deed| text_tag("p", "show", format!("{PRESS}“{}”", deed.button)));
            [Some(text_tag("p", "", &cue.say)), shown, press].into_iter().flatten()
        };
        let row = |cues: &[Cue]| {
            let minute = text_tag("td", "time", format!("{}:00", cues[0].minute));
            tag("tr", "", [minute, tag("td", "", cues.iter().flat_map(cue))])
        };
        let rows = self.lesson.teach.script.chunk_by(|a, b| a.minute == b.minute).map(row);
        headed_table("events script", &[MINUTE, SAY_THIS], rows)
    }

    fn beat(&self, beat: &Beat) -> Element {
        self.moment(&beat.title, &beat.variant, &beat.at.text, beat.id.clone())
    }

    /// A link to an event and its part of the story, with the URL spelled out for the printed sheet.
    fn moment(&self, title: &str, variant: &str, line: &str, part: String) -> Element {
        let place = self.lesson.variant_index(variant);
        let run = place.and_then(|p| self.runs.get(p)).and_then(Option::as_ref);
        let event = run.and_then(|run| Some((run, anchor(run, line).ok()?)));
        let to = address(
            self.lesson,
            Link {
                event: event.map(|(_, id)| id.0),
                part: Some(part),
                present: true,
                ..run_link(self.lesson, variant)
            },
        );
        let at = event.and_then(|(run, e)| run.record.events.get(e.0 as usize)).map(|e| e.at);
        let at = at.map_or_else(String::new, |at| format!(", {}", narrate::moment(at)));
        let spelled = text_tag("code", "paper", to.trim_start_matches("../"));
        tag("span", "", [link(format!("{title}{at}"), to), plain(" "), spelled])
    }

    /// A question for a class vote, with the misconception behind each wrong answer.
    fn vote(&self, number: usize, question: &Predict, run: Option<&Run>) -> Element {
        let right = run.and_then(|run| decided(question, run));
        let answers = shuffled(self.lesson, question).map(|(i, answer)| {
            let meaning =
                if right == Some(i) { text_tag("strong", "", CAME_TRUE) } else { behind(answer) };
            tag("li", "", [plain(format!("{}. ", answer.text.trim_end_matches('.'))), meaning])
        });
        let title = self.lesson.variant(&question.variant).map_or("", |v| v.title.as_str());
        let ask = self.moment(
            &scenes::heading(title),
            &question.variant,
            &question.at.text,
            format!("question.{number}"),
        );
        tag(
            "li",
            "asked",
            [
                text_tag("p", "question", &question.question),
                tag("p", "kicker", [plain(ASK_AT), ask]),
                tag("ul", "reveals", answers),
                text_tag("p", "", &question.why),
            ],
        )
    }

    /// The open questions that the hand-out does not ask.
    fn discussion(&self, answered: &[String]) -> Element {
        let teach = &self.lesson.teach;
        let own = teach.discuss.iter().map(|(q, a)| (q, a));
        let recall = self.lesson.recall.iter().map(|r| (&r.question, &r.answer));
        let left = own.chain(recall).filter(|(question, _)| !answered.contains(question));
        let items = left.map(|(question, answer)| {
            tag("li", "asked", [text_tag("p", "question", question), text_tag("p", "", answer)])
        });
        tag("ol", "questions", items)
    }

    fn moments(&self) -> Element {
        let items = self.lesson.beats.iter().map(|beat| tag("li", "", [self.beat(beat)]));
        tag("ol", "moments", items)
    }
}

fn behind(answer: &Answer) -> Element {
    let thought = answer.misconception.as_deref().map(mistaken_belief).map(belief_note);
    let reply = answer.why.as_ref().map(|why| format!(" Your reply: {why}")).unwrap_or_default();
    text_tag("span", "quiet", thought.unwrap_or_default() + &reply)
}
