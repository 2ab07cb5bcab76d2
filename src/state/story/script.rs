//! Puts a lesson's parts, questions and exercises into one row of slides.

use std::cell::OnceCell;
use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_lesson::language::word_count;
use lockscope_lesson::{Beat, Block, Deed, Lesson, anchor};
use lockscope_narrate::{self as narrate, Tone};

/// A longer introduction gets a slide of its own, so that a lesson opens with few words.
const OPENING_WORDS: usize = 50;

/// The variant that shows a lesson's fix.
const FIXED: &str = "fixed";

/// What a slide shows. The numbers are indices into the lesson's lists.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Content {
    /// The lesson's title and hook.
    Opening,
    /// An introduction that is too long for the opening.
    Intro,
    /// A part of the story, or one of *Go deeper*.
    Part(usize),
    /// A question, before its deciding event.
    Question(usize),
    /// The same question, with the run's answer.
    Feedback(usize),
    /// A card to sort.
    Card(usize),
    /// A point of the debate.
    Point(usize),
    /// The interview question and the summary.
    End,
}

/// One screen of words, with the moment that it describes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Slide {
    /// The words.
    pub content: Content,
    /// The variant that the words describe.
    pub variant: usize,
    /// The event in that variant's run, if the words describe one.
    pub event: Option<u32>,
    /// Playing stops here.
    pub stops: bool,
}

/// All slides of a lesson.
#[derive(Debug)]
pub struct Script {
    /// The story up to its end, then the points of a debate and the parts of *Go deeper*.
    pub slides: Vec<Slide>,
    /// The index of [`Content::End`].
    pub end: usize,
    /// The first slide that speaks of tokens.
    pub tokens_from: usize,
    /// For each variant, the fix that prevents its harm. Finding it takes runs, so that waits until it is needed.
    pub working_defences: Vec<OnceCell<Option<usize>>>,
}

impl Script {
    /// `written` has the run of each variant that has parts or questions.
    pub fn of(lesson: &Lesson, written: &[Option<Rc<Run>>]) -> Script {
        let writer = Writer { lesson, written };
        let mut slides = writer.parts(false);
        for question in 0..lesson.predictions.len() {
            writer.insert_question(&mut slides, question);
        }
        writer.mark_stops(&mut slides);
        let last = slides.last().map_or(0, |slide| slide.variant);
        let last_part = slides.iter().rfind(|slide| slide.content.question().is_none());
        let summary = writer.summary_variant(last_part.map_or(last, |slide| slide.variant));
        slides.splice(0..0, writer.opening(&slides));
        slides.extend(writer.cards());
        let end = slides.len();
        slides.push(Slide::stop(Content::End, summary.unwrap_or(last)));
        slides.extend(writer.points());
        slides.extend(writer.parts(true));
        let tokens_from =
            slides.iter().position(|s| writer.speaks_of_tokens(s)).unwrap_or(slides.len());
        let working_defences = vec![OnceCell::new(); lesson.variants.len()];
        Script { slides, end, tokens_from, working_defences }
    }

    /// The index of the slide with this content.
    pub fn position(&self, content: Content) -> Option<usize> {
        self.slides.iter().position(|slide| slide.content == content)
    }
}

impl Content {
    /// The slide's name in a link. The id of a part has no dot, so the names cannot collide.
    pub fn id(self, lesson: &Lesson) -> String {
        match self {
            Content::Opening => "story.opening".into(),
            Content::Intro => "story.intro".into(),
            Content::Part(beat) => lesson.beats[beat].id.clone(),
            Content::Question(index) => format!("question.{}", index + 1),
            Content::Feedback(index) => format!("answer.{}", index + 1),
            Content::Card(index) => format!("card.{}", index + 1),
            Content::Point(index) => format!("point.{}", index + 1),
            Content::End => "story.end".into(),
        }
    }

    /// The question that the slide asks or answers.
    pub fn question(self) -> Option<usize> {
        let (Content::Question(index) | Content::Feedback(index)) = self else { return None };
        Some(index)
    }

    /// The part that the slide shows.
    pub fn part(self, lesson: &Lesson) -> Option<&Beat> {
        if let Content::Part(beat) = self { Some(&lesson.beats[beat]) } else { None }
    }

    /// What the slide asks the learner to do.
    pub fn deed(self, lesson: &Lesson) -> Option<&Deed> {
        self.part(lesson)?.deed.as_ref()
    }
}

impl Slide {
    fn stop(content: Content, variant: usize) -> Slide {
        Slide { content, variant, event: None, stops: true }
    }
}

/// The index of a variant. `check` has made sure that the names in a lesson exist.
pub fn variant_index(lesson: &Lesson, name: &str) -> usize {
    lesson.variant_index(name).unwrap_or(0)
}

/// The blocks as one line of text.
pub fn plain_text(blocks: &[Block]) -> String {
    blocks.iter().map(Block::plain_text).collect::<Vec<_>>().join(" ")
}

struct Writer<'a> {
    lesson: &'a Lesson,
    written: &'a [Option<Rc<Run>>],
}

impl Writer<'_> {
    fn run(&self, variant: usize) -> Option<&Run> {
        self.written.get(variant)?.as_deref()
    }

    fn slide(&self, content: Content, variant: &str, at: &str, stops: bool) -> Slide {
        let variant = variant_index(self.lesson, variant);
        let event = self.run(variant).and_then(|run| anchor(run, at).ok()).map(|event| event.0);
        Slide { content, variant, event, stops }
    }

    fn parts(&self, deeper: bool) -> Vec<Slide> {
        let beats = self.lesson.beats.iter().enumerate().filter(|(_, b)| b.deeper == deeper);
        beats
            .map(|(i, b)| {
                self.slide(Content::Part(i), &b.variant, &b.at.text, deeper || b.deed.is_some())
            })
            .collect()
    }

    /// The slides before the first part. A case opens on its symptom, and a first part with a deed needs none.
    fn opening(&self, parts: &[Slide]) -> Vec<Slide> {
        let lesson = self.lesson;
        if lesson.report.is_some() {
            return vec![Slide { event: self.symptom(parts), ..Slide::stop(Content::Opening, 0) }];
        }
        if parts.first().is_some_and(|slide| slide.content.deed(lesson).is_some()) {
            return Vec::new();
        }
        let text = format!("{} {}", lesson.hook, plain_text(&lesson.intro));
        let long = word_count(&text) > OPENING_WORDS;
        let intro = Slide { stops: false, ..Slide::stop(Content::Intro, 0) };
        [Slide::stop(Content::Opening, 0)].into_iter().chain(long.then_some(intro)).collect()
    }

    /// A story may end on an exception, but its summary shows what the learner has achieved.
    fn summary_variant(&self, last: usize) -> Option<usize> {
        let deed = self.lesson.beats.iter().rev().find_map(|beat| beat.deed.as_ref())?;
        let ends_well = |run| matches!(narrate::result(run).tone, Tone::Calm | Tone::Fenced);
        if self.run(last).is_some_and(ends_well) {
            return Some(last);
        }
        let is_told = self.lesson.story().iter().any(|part| part.variant == FIXED);
        let fixed = self.lesson.variant_index(FIXED).filter(|_| is_told);
        Some(fixed.unwrap_or_else(|| variant_index(self.lesson, &deed.variant)))
    }

    /// The event at which a case's run shows what was reported.
    fn symptom(&self, parts: &[Slide]) -> Option<u32> {
        let named =
            self.lesson.variants[0].at.as_ref().and_then(|at| anchor(self.run(0)?, &at.text).ok());
        let last_told = || parts.iter().rfind(|slide| slide.variant == 0)?.event;
        named.map(|event| event.0).or_else(last_told)
    }

    fn cards(&self) -> impl Iterator<Item = Slide> {
        self.lesson.cards.iter().enumerate().map(|(index, card)| {
            Slide::stop(Content::Card(index), variant_index(self.lesson, &card.variant.text))
        })
    }

    fn points(&self) -> impl Iterator<Item = Slide> {
        self.lesson.debate.iter().enumerate().filter_map(|(index, point)| {
            let variant = variant_index(self.lesson, &point.runs.first()?.variant.text);
            Some(Slide::stop(Content::Point(index), variant))
        })
    }

    /// Asks a question before the first slide that could give its answer away.
    fn insert_question(&self, slides: &mut Vec<Slide>, index: usize) {
        let predict = &self.lesson.predictions[index];
        let question =
            self.slide(Content::Question(index), &predict.variant, &predict.at.text, true);
        let answered_in = self.lesson.changed_run(predict).unwrap_or(&predict.variant);
        let feedback = self.slide(Content::Feedback(index), answered_in, &predict.shown.text, true);
        let same_run = |slide: &Slide| slide.variant == question.variant;
        let linking = self.lesson.links_to(&predict.variant).map(Content::Part);
        let leads_there = |slide: &Slide| {
            slide.content.deed(self.lesson).is_some_and(|deed| deed.variant == predict.variant)
        };
        // Whether a slide could reveal the answer, so that the question must come before it.
        let could_tell = |slide: &Slide| {
            slide.event > question.event || predict.asks_why() && slide.event == question.event
        };
        let asked = slides
            .iter()
            .position(|slide| same_run(slide) && could_tell(slide))
            .or_else(|| slides.iter().rposition(same_run).map(|last| last + 1))
            .or_else(|| slides.iter().position(|slide| Some(slide.content) == linking))
            .or_else(|| slides.iter().position(leads_there).map(|deed| deed + 1))
            .unwrap_or(slides.len());
        let on_the_way = |slide: &&Slide| {
            same_run(slide)
                && slide.event < feedback.event
                && slide.content.deed(self.lesson).is_none()
        };
        let between = slides[asked..].iter().take_while(on_the_way).count();
        slides.insert(asked + between, feedback);
        slides.insert(asked, question);
    }

    /// Adds the stops for the first harm of each run, and for the outcome of each deed.
    fn mark_stops(&self, slides: &mut [Slide]) {
        for variant in 0..self.written.len() {
            let harm = self.run(variant).and_then(first_harm);
            let shows_it =
                |s: &&mut Slide| s.variant == variant && harm.is_some() && s.event >= harm;
            if let Some(slide) = slides.iter_mut().find(shows_it) {
                slide.stops = true;
            }
        }
        for index in 1..slides.len() {
            let variant = slides[index].variant;
            let mut same_run = slides[index..].iter().take_while(|slide| slide.variant == variant);
            // A question or harm later in the run is the outcome. Otherwise the next slide is.
            let later = same_run.any(|s| s.stops && s.content.deed(self.lesson).is_none());
            slides[index].stops |= !later && slides[index - 1].content.deed(self.lesson).is_some();
        }
        for slide in slides {
            slide.stops |= slide.content.part(self.lesson).is_some_and(|part| part.sweep.is_some());
        }
    }

    fn speaks_of_tokens(&self, slide: &Slide) -> bool {
        let text = match (slide.content, slide.content.question()) {
            (Content::Part(beat), _) => plain_text(&self.lesson.beats[beat].blocks),
            (_, Some(index)) => self.lesson.predictions[index].question.clone(),
            (_, None) => return false,
        };
        let first_token = self.run(slide.variant).and_then(|run| {
            let token = run.record.events.iter().find_map(|e| run.token(e))?;
            Some(narrate::figure(run.names(), token))
        });
        text.split(|c: char| !c.is_alphanumeric())
            .any(|word| word.starts_with("token") || Some(word) == first_token.as_deref())
    }
}

/// The event of a run's first harm.
pub fn first_harm(run: &Run) -> Option<u32> {
    run.judgement
        .findings
        .iter()
        .find(|finding| finding.is_failure())
        .map(|finding| finding.event().0)
}
