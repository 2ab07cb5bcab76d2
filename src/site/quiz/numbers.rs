//! Chooses a template's numbers, and puts them into its texts.

use std::fmt;

use lockscope_core::sim::{Expr, Scanner};
use sha2::{Digest, Sha256};

use super::file::{Mistake, Template, Text};

const MOST_COMBINATIONS: usize = 10_000;
const MOST_INSTANCES: usize = 12;

/// One value for each name of a template.
#[derive(Clone, Default)]
pub struct Numbers {
    names: Vec<String>,
    values: Vec<i64>,
}

impl fmt::Display for Numbers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs =
            self.names.iter().zip(&self.values).map(|(name, value)| format!("{name} = {value}"));
        f.write_str(&Vec::from_iter(pairs).join(", "))
    }
}

impl Numbers {
    /// The numbers of a template's instances. Its answers take turns in being right.
    pub fn chosen_for(template: &Template) -> Result<Vec<Numbers>, Mistake> {
        let mut all = Numbers::combinations(template)?;
        // In the order of the lists, the first twelve would all have the same first number.
        all.sort_by_cached_key(|numbers| numbers.instance_id(template));
        let mut by_answer = vec![Vec::new(); template.answers.len()];
        for numbers in all {
            if template.require.as_ref().map_or(Ok(true), |require| numbers.satisfy(require))? {
                by_answer[numbers.answer_by_rule(template)?].push(numbers);
            }
        }
        let turns = (0..MOST_INSTANCES)
            .flat_map(|turn| by_answer.iter().filter_map(move |list| list.get(turn)));
        let chosen = Vec::from_iter(turns.take(MOST_INSTANCES).cloned());
        if chosen.is_empty() {
            return Err(Mistake::of(
                &template.id,
                "found no `values` that meet `require`, expected at least one combination",
            ));
        }
        Ok(chosen)
    }

    /// Each way to take one number from each list in the template's `values`.
    fn combinations(template: &Template) -> Result<Vec<Numbers>, Mistake> {
        let mut all = vec![Vec::new()];
        for list in template.values.values() {
            if all.len() * list.len() > MOST_COMBINATIONS {
                return Err(Mistake::of(
                    &template.id,
                    format!(
                        "found more than {MOST_COMBINATIONS} combinations of `values`, expected shorter lists"
                    ),
                ));
            }
            all = all
                .iter()
                .flat_map(|earlier| list.iter().map(|value| [&earlier[..], &[*value]].concat()))
                .collect();
        }
        all.sort();
        all.dedup();
        let names = Vec::from_iter(template.values.keys().cloned());
        Ok(all.into_iter().map(|values| Numbers { names: names.clone(), values }).collect())
    }

    /// The name in links and in saved guesses. A guess is an answer's index, so the answers' order is part of it.
    pub fn instance_id(&self, template: &Template) -> String {
        let rules =
            String::from_iter(template.answers.iter().map(|answer| answer.rule.get_ref().as_str()));
        let hash = Sha256::digest(format!("{} {self} {rules}", template.id.get_ref()));
        format!("{:07x}", u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]]) >> 4)
    }

    /// The index of the one answer whose rule holds.
    pub fn answer_by_rule(&self, template: &Template) -> Result<usize, Mistake> {
        let mut right = Vec::new();
        for (index, answer) in template.answers.iter().enumerate() {
            right.extend(self.satisfy(&answer.rule)?.then_some(index));
        }
        match right[..] {
            [only] => Ok(only),
            _ => Err(Mistake::of(
                &template.id,
                format!(
                    "the `rule` of {} answers holds, expected exactly one (with {self})",
                    right.len()
                ),
            )),
        }
    }

    /// Whether an expression is true for these numbers.
    pub fn satisfy(&self, condition: &Text) -> Result<bool, Mistake> {
        Ok(self.value(condition.get_ref()).map_err(|why| Mistake::of(condition, why))? != 0)
    }

    fn value(&self, expression: &str) -> Result<i64, String> {
        let mut scanner = Scanner::new(expression);
        let parsed = Expr::parse(&mut scanner, &self.names)
            .and_then(|parsed| scanner.end().map(|()| parsed));
        Ok(parsed
            .map_err(|error| format!("in `{expression}`: {}", error.message))?
            .eval(&self.values))
    }

    /// A text with a value in the place of each `{{…}}`.
    pub fn fill(&self, text: &Text) -> Result<String, Mistake> {
        let (mut filled, mut rest) = (String::new(), text.get_ref().as_str());
        while let Some((before, inside)) = rest.split_once("{{") {
            let (placeholder, after) = inside
                .split_once("}}")
                .ok_or_else(|| Mistake::of(text, "found `{{`, expected `}}` after it"))?;
            filled += before;
            filled += &self.word(placeholder).map_err(|why| Mistake::of(text, why))?;
            rest = after;
        }
        Ok(filled + rest)
    }

    /// `ttl - 2` gives a number, and `who:A|B` one of its words.
    fn word(&self, placeholder: &str) -> Result<String, String> {
        let Some((expression, words)) = placeholder.split_once(':') else {
            return Ok(self.value(placeholder)?.to_string());
        };
        let value = self.value(expression)?;
        let word = usize::try_from(value).ok().and_then(|index| words.split('|').nth(index));
        word.map(String::from).ok_or_else(|| {
            format!("`{expression}` is {value}, expected 0 to {}", words.matches('|').count())
        })
    }
}
