//! Parses the predictions and recall questions in the front matter.

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::exercise::{Answer, Predict, Recall};
use crate::misconception::{MISCONCEPTIONS, misconception};
use crate::variant::BASE;

impl FrontMatterReader<'_, '_> {
    pub(super) fn predictions(&mut self, value: &TomlValue<'_>) -> Option<Vec<Predict>> {
        self.list(value, "tables `[[predict]]`", |reader, value| {
            let mut f = reader.table(value, "this prediction")?;
            let id = reader.required(&mut f, "id", Self::id);
            let question = reader.required(&mut f, "question", Self::words);
            let at = reader.required(&mut f, "at", Self::line);
            let variant = reader.optional(&mut f, "variant", Self::id);
            let answers = reader.required(&mut f, "answers", Self::answers);
            let shown = reader.required(&mut f, "shown", Self::line);
            let look = reader.optional(&mut f, "look", Self::truth).unwrap_or_default();
            let why = reader.required(&mut f, "why", Self::words);
            reader.rest(f);
            Some(Predict {
                id: id?,
                question: question?,
                at: at?,
                variant: variant.unwrap_or_else(|| BASE.into()),
                answers: answers?,
                shown: shown?,
                look,
                why: why?,
            })
        })
    }

    fn answers(&mut self, value: &TomlValue<'_>) -> Option<Vec<Answer>> {
        let answers = self.list(value, "a list of answers", |reader, value| {
            let mut f = reader.table(value, "this answer")?;
            let text = reader.required(&mut f, "text", Self::words);
            let when = reader.required(&mut f, "when", Self::line);
            let misconception = reader.optional(&mut f, "misconception", Self::belief);
            let why = reader.optional(&mut f, "why", Self::words);
            reader.rest(f);
            Some(Answer { text: text?, when: when?, misconception, why })
        })?;
        self.within(value, answers.len(), "answers", 2..=4);
        Some(answers)
    }

    /// A misconception's id, or a sentence. A mistyped id must not pass for a sentence.
    fn belief(&mut self, value: &TomlValue<'_>) -> Option<String> {
        let text = self.words(value)?;
        let is_id = text.chars().all(|c| matches!(c, 'M' | 'm' | ' ' | '-' | '0'..='9'));
        if is_id { self.misconception(value) } else { Some(text) }
    }

    pub(super) fn misconception(&mut self, value: &TomlValue<'_>) -> Option<String> {
        let last = MISCONCEPTIONS.len();
        let list = "`lockscope help misconceptions` lists them";
        let expected = format!("a misconception from \"M1\" to \"M{last}\"; {list}");
        self.words_if(value, |text| misconception(text).is_some(), &expected)
    }

    pub(super) fn recalls(&mut self, value: &TomlValue<'_>) -> Option<Vec<Recall>> {
        self.list(value, "tables `[[recall]]`", |reader, value| {
            let mut f = reader.table(value, "this recall item")?;
            let question = reader.required(&mut f, "question", Self::words);
            let answer = reader.required(&mut f, "answer", Self::words);
            let from = reader.optional(&mut f, "from", |r, v| r.id(v).and_then(|_| r.line(v)));
            reader.rest(f);
            Some(Recall { question: question?, answer: answer?, from })
        })
    }
}
