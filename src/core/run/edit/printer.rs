//! Prints an edit in its canonical form. Links and branch ids contain this text, so it never changes.

use std::fmt;

use super::{Edit, EditArgument, EditTarget, Ways, When};
use crate::sim::Micros;

impl fmt::Display for Edit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let When::At(at) = &self.when {
            write!(f, "at {at} ")?;
        }
        write!(f, "{} {}", self.fault.word, self.target)?;
        match &self.argument {
            EditArgument::None => {}
            EditArgument::Step(by) => {
                let sign = if *by < 0 { '-' } else { '+' };
                write!(f, " {sign}{}", Micros(by.unsigned_abs()))?;
            }
            EditArgument::Rate(rate) => write!(f, " {rate}")?,
            EditArgument::Token(token) => write!(f, " {token}")?,
            EditArgument::Successor(node) => write!(f, " to {node}")?,
            EditArgument::Client(text) | EditArgument::Lock(text) | EditArgument::Value(text) => {
                write!(f, " {text}")?
            }
        }
        if let When::Before(word, number) = &self.when {
            write!(f, " before {word}#{number}")?;
        }
        if let (Some(word), Some(span)) = (self.fault.form.duration_word(), self.lasts) {
            write!(f, " {word} {span}")?;
        }
        Ok(())
    }
}

impl fmt::Display for EditTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            EditTarget::Node(name) | EditTarget::Setting(name) => f.write_str(name),
            EditTarget::Task(node, task) => write!(f, "{node}.{task}"),
            EditTarget::Links(Ways::Between(a, b)) => write!(f, "{a} {b}"),
            EditTarget::Links(Ways::OneWay(a, b)) => write!(f, "{a}>{b}"),
            EditTarget::Links(Ways::Groups(a, b)) => {
                write!(f, "{{{}}}|{{{}}}", a.join(" "), b.join(" "))
            }
            EditTarget::Message(from, to, number) => write!(f, "{from}>{to}#{number}"),
        }
    }
}
