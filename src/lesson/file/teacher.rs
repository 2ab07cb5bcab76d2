//! Parses the teacher's notes (`[teach]`) in the front matter.

use lockscope_core::sim::list;
use toml::de::DeValue;

use super::markdown::LessonBody;
use super::source::Source;
use super::toml_reader::{FrontMatterReader, TomlValue, short};
use crate::position::SourceText;
use crate::teacher::{Cue, Teach};

/// The last minute of a teacher's script, which must stay shorter than a lecture.
pub const LAST_MINUTE: i64 = 9;
/// The maximum line length of a sketch. Longer lines fit neither a board nor a page.
pub const BOARD_WIDTH: usize = 72;

impl FrontMatterReader<'_, '_> {
    pub(super) fn teach(&mut self, value: &TomlValue<'_>) -> Option<Teach> {
        let mut f = self.table(value, "`[teach]`")?;
        let script = self.optional(&mut f, "script", Self::script).unwrap_or_default();
        let board = self.optional(&mut f, "board", Self::board).unwrap_or_default();
        let discuss = self.optional(&mut f, "discuss", Self::discussion).unwrap_or_default();
        self.rest(f);
        Some(Teach { script, board, discuss })
    }

    fn script(&mut self, value: &TomlValue<'_>) -> Option<Vec<Cue>> {
        let script =
            self.table_list(value, "a list of tables", "this line of the script", |reader, f| {
                let minute = reader.required(f, "minute", Self::minute);
                let say = reader.required(f, "say", Self::words);
                let show = reader.optional(f, "show", Self::line);
                Some(Cue { minute: minute?, say: say?, show })
            })?;
        if script.is_empty() {
            self.wrong(value.span().start, "found an empty script, expected what to say");
        }
        let turn = script.windows(2).position(|pair| pair[0].minute > pair[1].minute);
        if let (Some(turn), DeValue::Array(lines)) = (turn, value.get_ref()) {
            let at = lines.get(turn + 1).map_or(value.span().start, |line| line.span().start);
            self.wrong(
                at,
                "this minute comes before the one above it, expected chronological order",
            );
        }
        Some(script)
    }

    fn minute(&mut self, value: &TomlValue<'_>) -> Option<u32> {
        let number = self.whole(value)?;
        if !(0..=LAST_MINUTE).contains(&number) {
            let message = format!("found minute {number}, expected 0 to {LAST_MINUTE}");
            self.wrong(value.span().start, message);
            return None;
        }
        u32::try_from(number).ok()
    }

    /// Reads a sketch drawn in plain text.
    fn board(&mut self, value: &TomlValue<'_>) -> Option<String> {
        let text = self.words(value)?;
        let text = text.trim_matches('\n').trim_end();
        if let Some(line) = text.lines().find(|l| l.chars().count() > BOARD_WIDTH) {
            let message = format!("the line `{}` of the board is too long", short(line.trim()));
            let expected = format!("expected at most {BOARD_WIDTH} characters");
            self.wrong(value.span().start, format!("{message}, {expected}"));
        }
        Some(text.to_string())
    }

    fn discussion(&mut self, value: &TomlValue<'_>) -> Option<Vec<(String, String)>> {
        let questions =
            self.table_list(value, "a list of tables", "this question", |reader, f| {
                let question = reader.required(f, "question", Self::words);
                let answer = reader.required(f, "answer", Self::words);
                Some((question?, answer?))
            })?;
        if questions.is_empty() {
            self.wrong(value.span().start, "found no question, expected at least one to discuss");
        }
        Some(questions)
    }
}

/// Checks that every beat that the script shows exists.
pub(super) fn check(source: &mut Source<'_>, teach: &Teach, words: &LessonBody) {
    let unknown = |show: &&SourceText| !words.beats.iter().any(|draft| draft.beat.id == show.text);
    for show in teach.script.iter().filter_map(|cue| cue.show.as_ref()).filter(unknown) {
        let known = list(words.beats.iter().map(|draft| draft.beat.id.as_str()));
        let message = format!("no part `{}` to show; the parts are {known}", short(&show.text));
        source.wrong_at(show.place, message);
    }
}
