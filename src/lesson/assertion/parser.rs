//! Parses an assertion.

use lockscope_core::run::{Names, event};
use lockscope_core::sim::{Expr, LineError, Scanner};

use super::events::{EventFact, EventRef};
use super::model::{Assertion, AssertionForm, variables};
use super::restriction::Without;
use crate::figures::FIGURES;

impl Assertion {
    /// Parses an assertion about runs with these names.
    ///
    /// # Errors
    /// A syntax error, with the found text, the expected text and the position in the line.
    pub fn parse(text: &str, names: &Names) -> Result<Assertion, LineError> {
        let mut s = Scanner::new(text);
        let form = AssertionForm::scan(&mut s, names)?;
        s.end()?;
        Ok(Assertion(form))
    }
}

impl AssertionForm {
    fn scan(s: &mut Scanner<'_>, names: &Names) -> Result<AssertionForm, LineError> {
        if s.accept("no") {
            let event = EventRef::scan(s, names)?;
            if s.peek_text() == "before" {
                let (first, then) = s.line().split_once("before").unwrap_or_default();
                let (first, then) = (first.trim().trim_start_matches("no "), then.trim());
                return Err(s.expected(&format!(
                    "the end of the line: `no` says that one event never happens, and an order is \
                     written `{then} before {first}`"
                )));
            }
            return Ok(AssertionForm::Never(event));
        }
        let second = s.peek_second();
        if second.starts_with(char::is_alphabetic) && s.accept("setting") {
            let key = s.take("a setting such as `resource.check`")?.text.to_string();
            return Ok(AssertionForm::Setting(key, s.take("its value")?.text.to_string()));
        }
        if let Some(words) = scan_verdict(s) {
            return Ok(AssertionForm::Verdict(words));
        }
        if second == "most" && s.accept("at") {
            s.demand("most")?;
            let most = s.number("how many faults, a whole number")? as usize;
            s.demand("faults")?;
            return Ok(AssertionForm::AtMost(most));
        }
        if second == "of" && s.peek_text().starts_with(|c: char| c.is_ascii_digit()) {
            return AssertionForm::scan_count(s);
        }
        if second == "every" && s.accept("after") {
            s.demand("every")?;
            s.demand("crash")?;
            return scan_expr(s, names).map(AssertionForm::AfterEveryCrash);
        }
        let joins = ["", "and", "or"].contains(&second);
        if second.starts_with(char::is_alphabetic) && !joins && s.peek_text() != "not" {
            if s.accept("without") {
                return Without::scan(s, names).map(AssertionForm::Without);
            }
            if second == "less" && s.accept("paused") {
                s.demand("less")?;
                s.demand("than")?;
                return s.duration().map(AssertionForm::PausedLess);
            }
            return AssertionForm::scan_event(s, names);
        }
        let figure = FIGURES.iter().position(|f| f.key == s.peek_text());
        if let Some(index) = figure {
            let mut ahead = s.clone();
            ahead.take("a figure")?;
            let wanted = ahead.peek_text() == "==";
            if (wanted || ahead.peek_text() == "!=") && ahead.peek_second() == "null" {
                ahead.take("a comparison")?;
                ahead.demand("null")?;
                *s = ahead;
                return Ok(AssertionForm::Null(index, wanted));
            }
        }
        scan_expr(s, names).map(AssertionForm::Holds).map_err(|error| {
            let event = s.peek_text();
            if event == "no" || event::kinds(names.events).any(|kind| kind == event) {
                let rest: String = s.line().chars().skip(error.at).collect();
                return s.expected(&format!("a figure; write `{rest}` as an assertion of its own"));
            }
            error
        })
    }

    fn scan_count(s: &mut Scanner<'_>) -> Result<AssertionForm, LineError> {
        let harmful = s.number("how many pauses do harm, a whole number")? as usize;
        s.demand("of")?;
        let tried = s.number("how many pauses the search tries, a whole number")? as usize;
        let form = if s.accept("pauses") {
            AssertionForm::Pauses { harmful, tried }
        } else if s.accept("crashes") {
            AssertionForm::Crashes { harmful, tried }
        } else {
            return Err(s.expected("`pauses` or `crashes`"));
        };
        s.demand("do")?;
        s.demand("harm")?;
        Ok(form)
    }

    fn scan_event(s: &mut Scanner<'_>, names: &Names) -> Result<AssertionForm, LineError> {
        let mut events = Vec::new();
        loop {
            let event = EventRef::scan(s, names)?;
            events.push((event, AssertionForm::scan_facts(s)?));
            if !s.accept("before") {
                return Ok(AssertionForm::Happen(events));
            }
        }
    }

    fn scan_facts(s: &mut Scanner<'_>) -> Result<Vec<EventFact>, LineError> {
        let mut facts = Vec::new();
        while s.peek().is_some() && s.peek_text() != "before" {
            if s.accept("at") {
                facts.push(EventFact::At(s.duration()?));
            } else if s.accept("token") {
                facts.push(EventFact::Token(s.whole("a token, a whole number")?));
            } else if s.accept("value") {
                facts.push(EventFact::Value(s.whole("a value, a whole number")?));
            } else {
                return Err(s.expected("`before`, `at`, `token`, `value` or the end of the line"));
            }
        }
        Ok(facts)
    }
}

/// Takes the whole line if it is `verdict WORDS`. A cell may be called `verdict` too.
fn scan_verdict(s: &mut Scanner<'_>) -> Option<String> {
    const QUOTES: [char; 4] = ['"', '\'', '“', '”'];
    let second = s.peek_second();
    let is_word = second.starts_with(|c: char| c.is_alphabetic() || QUOTES.contains(&c));
    (is_word && !["and", "or"].contains(&second) && s.accept("verdict")).then(|| {
        let words = s.rest().trim().trim_matches(QUOTES).trim_end_matches('.').into();
        while s.take("a word").is_ok() {}
        words
    })
}

fn scan_expr(s: &mut Scanner<'_>, names: &Names) -> Result<Expr, LineError> {
    let known: Vec<String> = variables(names).map(String::from).collect();
    Expr::parse(s, &known)
}

#[cfg(test)]
mod tests {

    use lockscope_core::run::compile;
    use lockscope_core::systems::Registry;

    use super::*;

    fn error(text: &str) -> (usize, String) {
        let scenario = r#"{
            "system": "lease",
            "cells": { "balance": 0 },
            "clients": { "client-a": { "program": ["acquire"] } }
        }"#;
        let scenario = serde_json::from_str(scenario).unwrap();
        let names = compile(&scenario, &[], &Registry::standard()).unwrap().names;
        match Assertion::parse(text, &names) {
            Ok(_) => (usize::MAX, String::new()),
            Err(error) => (error.at, error.message),
        }
    }

    #[test]
    fn assertions_that_can_be_read() {
        for text in [
            "balance == 90",
            "not balance",
            "invariant_broken == null",
            "wait_us_p50 != null",
            "grant client-a before expire client-a#2 before accept client-a",
            "accept client-a token 18446744073709551615 value -5 at 1.5s",
            "no grant client-a#3",
            "grant client-a token 41 before accept client-a value 90 at 2s before expire client-a",
            "setting resource.check token",
            "at most 2 faults",
        ] {
            assert_eq!(error(text).0, usize::MAX, "{text}: {}", error(text).1);
        }
    }

    #[test]
    fn what_cannot_be_read_is_said_with_its_place() {
        for (text, at, said) in [
            ("balnce == 90", 0, "there is no `balnce` here"),
            ("corruption == nil", 14, "there is no `nil` here"),
            ("balance == null", 11, "there is no `null` here"),
            ("grnt client-a", 0, "no kind of event `grnt`; did you mean `grant`?"),
            ("grant client-b", 6, "no node `client-b`; the nodes are `client-a`"),
            ("grant client-a#0", 15, "expected a number from 1"),
            ("grant client-a before", 21, "expected the kind of an event"),
            ("grant client-a after", 15, "expected `before`, `at`, `token`"),
            ("grant client-a token x", 21, "expected a token, a whole number"),
            ("grant client-a at -1s", 18, "expected a duration"),
            ("no", 2, "expected the kind of an event"),
            ("at most two faults", 8, "expected how many faults"),
            ("without paus", 8, "did you mean `pause`?"),
            ("without pause on", 16, "the id of a node"),
            ("0 of 81 pauses", 14, "`do`"),
            ("at most 2", 9, "`faults`"),
            ("", 0, "expected a number, a name or `(`"),
        ] {
            let (place, message) = error(text);
            assert_eq!(place, at, "{text}: {message}");
            assert!(message.contains(said), "{text}: {message}");
        }
    }
}
