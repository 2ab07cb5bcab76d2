//! Questions of the story: the learner's guess, a class's hands, and the run's answer.

use lockscope_lesson::Lesson;

use super::answer::CommittedAnswer;
use super::script::Content;
use super::{Answers, Pace};
use crate::action::AnswerAction;
use crate::{State, strings};

impl Answers {
    /// Nothing is answered yet.
    pub fn none(lesson: &Lesson) -> Answers {
        Answers {
            guesses: vec![None; lesson.predictions.len()],
            hands: lesson.predictions.iter().map(|p| vec![[None; 2]; p.answers.len()]).collect(),
            trays: vec![None; lesson.cards.len()],
        }
    }
}

impl State {
    pub(crate) fn reduce_answer(&mut self, action: AnswerAction) {
        match (action, self.asked()) {
            (AnswerAction::Sort(tray), _) => self.sort_card(tray),
            (AnswerAction::Guess(answer), Some(question)) => self.guess(question, answer),
            (AnswerAction::Hands { answer, round, count }, Some(question)) => {
                let rounds = self.story.answers.hands[question].get_mut(answer);
                if let Some(hands) = rounds.and_then(|rounds| rounds.get_mut(round)) {
                    *hands = count;
                }
            }
            // The question has gone since the press.
            (AnswerAction::Guess(_) | AnswerAction::Hands { .. }, None) => {}
        }
    }

    fn guess(&mut self, question: usize, answer: usize) {
        if answer >= self.lesson().predictions[question].answers.len() {
            return;
        }
        if self.guess_for(question) != Some(answer) {
            self.story.answers.guesses[question] = Some(CommittedAnswer::of(answer));
        }
        self.story.pace = Pace::Still;
        self.go_on(self.stride());
    }

    /// The question that waits for an answer.
    pub fn asked(&self) -> Option<usize> {
        let Content::Question(question) = self.slide().content else { return None };
        (self.shows_slide() && !self.is_travelling()).then_some(question)
    }

    /// The events at which the waiting question is asked and answered, while the playhead is at the first.
    pub fn open_question(&self) -> Option<(u32, u32)> {
        let question = self.asked().filter(|question| {
            !self.asks_for_change(*question) && !self.lesson().predictions[*question].asks_why()
        })?;
        self.show().questions[question].filter(|(asked, _)| Some(*asked) == self.head().event)
    }

    /// Whether a question asks which change prevents a harm, and not what happens next.
    pub fn asks_for_change(&self, question: usize) -> bool {
        self.lesson().changed_run(&self.lesson().predictions[question]).is_some()
    }

    /// Whether the learner's guess came true, if there is one.
    pub fn has_guessed_right(&self, question: usize) -> Option<bool> {
        Some(Some(self.guess_for(question)?) == self.right_answer(question))
    }

    /// The question that would come next, if a changed number has made it false.
    pub fn skipped_question(&self) -> Option<Content> {
        let next = self.story.slide + 1;
        (next < self.story.script.end && self.fits().skips(next))
            .then(|| self.slide_at(next).content)
    }

    /// The event that has just answered a question.
    pub fn ringed(&self) -> Option<u32> {
        let slide = self.slide();
        let answered = matches!(slide.content, Content::Feedback(_)) && self.shows_slide();
        self.fits().event(slide).filter(|event| answered && Some(*event) <= self.head().event)
    }

    /// The learner's guess, by its place in the lesson file.
    pub fn guess_for(&self, question: usize) -> Option<usize> {
        self.story.answers.guesses[question].as_ref().map(|guess| guess.answer)
    }

    /// The answer that holds in the question's run, by its place in the lesson file.
    pub fn right_answer(&self, question: usize) -> Option<usize> {
        let slide = self.slide_at(self.story.script.position(Content::Question(question))?);
        let run = self.current.written()[slide.variant].as_ref()?;
        let mut answers = self.lesson().predictions[question].answers.iter();
        answers.position(|answer| lockscope_lesson::unmet(run, &answer.when).is_none())
    }

    /// Whether the learner was right. A class votes instead, and has no guess.
    pub fn result_of_guess(&self, question: usize) -> Option<bool> {
        self.has_guessed_right(question).filter(|_| !self.page.is_presenting())
    }

    /// Why the learner's answer is wrong, or else why the right one is right.
    pub fn feedback(&self, question: usize) -> &str {
        let guess = self.guess_for(question).filter(|_| !self.page.is_presenting());
        let predict = &self.lesson().predictions[question];
        guess.and_then(|guess| predict.answers.get(guess)?.why.as_ref()).unwrap_or(&predict.why)
    }

    pub(super) fn question_text(&self, question: usize) -> String {
        let predict = &self.lesson().predictions[question];
        let order = self.lesson().answer_order(question).into_iter().enumerate();
        order.fold(predict.question.clone(), |text, (place, answer)| {
            format!("{text} {}: {}.", place + 1, predict.answers[answer].text.trim_end_matches('.'))
        })
    }

    pub(crate) fn feedback_text(&self, question: usize) -> String {
        let answers = &self.lesson().predictions[question].answers;
        let right = self.right_answer(question).map_or("", |answer| &answers[answer].text);
        let reason = strings::titled(right, self.feedback(question));
        match self.result_of_guess(question) {
            Some(is_right) => strings::titled(strings::result_of_guess(is_right), &reason),
            None => reason,
        }
    }
}
