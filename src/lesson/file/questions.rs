//! Parses the predictions and recall questions in the front matter.

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::exercise::{Answer, Predict, Recall};
use crate::misconception::{MISCONCEPTIONS, misconception};
use crate::variant::BASE;

impl FrontMatterReader<'_, '_> {
    pub(super) fn predictions(&mut self, value: &TomlValue<'_>) -> Option<Vec<Predict>> {
        self.table_list(value, "tables `[[predict]]`", "this prediction", |reader, f| {
            let id = reader.required(f, "id", Self::id);
            let question = reader.required(f, "question", Self::words);
            let at = reader.required(f, "at", Self::line);
            let variant = reader.optional(f, "variant", Self::id);
            let answers = reader.required(f, "answers", Self::answers);
            let shown = reader.required(f, "shown", Self::line);
            let look = reader.optional(f, "look", Self::truth).unwrap_or_default();
            let why = reader.required(f, "why", Self::words);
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
        let answers = self.table_list(value, "a list of answers", "this answer", |reader, f| {
            let text = reader.required(f, "text", Self::words);
            let when = reader.required(f, "when", Self::line);
            let misconception = reader.optional(f, "misconception", Self::belief);
            let why = reader.optional(f, "why", Self::words);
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
        self.table_list(value, "tables `[[recall]]`", "this recall item", |reader, f| {
            let question = reader.required(f, "question", Self::words);
            let answer = reader.required(f, "answer", Self::words);
            let from = reader.optional(f, "from", |r, v| r.id(v).and_then(|_| r.line(v)));
            Some(Recall { question: question?, answer: answer?, from })
        })
    }
}
