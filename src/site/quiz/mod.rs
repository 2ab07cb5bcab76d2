//! Makes the quiz's questions from `quiz.toml`. `static/quiz.js` draws a round from them.

mod answer_key;
mod bank;
mod file;
mod instance;
mod numbers;

pub(crate) use answer_key::{ANSWER_KEY, answer_key};
pub use bank::{Bank, BlindScores};
