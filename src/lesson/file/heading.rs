//! Parses the braces of a beat's heading: `{#id at="EVENT" variant="NAME" do="NAME" ...}`.

use std::ops::Range;

use super::source::Source;
use super::toml_reader::{ID_FORM, is_id, one_of, short};
use crate::beat::{Beat, Deed, Detail, PictureKind};
use crate::position::SourceText;
use crate::variant::BASE;

const KEYS: [&str; 12] = [
    "at", "variant", "do", "button", "on", "goal", "hint", "sweep", "picture", "mark", "beside",
    "explains",
];
const DETAILS: [(&str, Detail); 2] = [("value", Detail::Value), ("validity", Detail::Validity)];
const TIMING: &str = "timing";
const WANTED: &str = "expected `{#id at=\"EVENT\"}` at the end of the heading";
const UNCLOSED: &str = "found no `}` in this line, expected the whole heading on one line, as in \
    `## Title {#id at=\"EVENT\" do=\"VARIANT\" button=\"WORDS\"}`";
const INNER_QUOTE: &str = "found a double quote too many, expected one at each end of a value and \
    single quotes inside it, as in `hint=\"Try a 'longer' pause.\"`";

/// A beat, with the byte offsets of its attributes. A missing attribute has that of the heading.
#[derive(Debug)]
pub struct BeatDraft {
    pub beat: Beat,
    pub heading_byte: usize,
    pub at_byte: usize,
    pub variant_byte: usize,
    pub do_byte: usize,
    pub goal_byte: usize,
    pub mark_byte: usize,
    pub on_byte: usize,
    pub beside_byte: usize,
    /// The beat starts with the timing diagram shown. Packed lessons list such beats in their terms.
    pub shows_timing: bool,
}

/// An attribute's value and its byte offset, if the heading has it.
type Attribute<'t> = Option<(&'t str, usize)>;

/// Reads the heading in this range of the file as a beat without title and text.
pub fn beat(source: &mut Source<'_>, heading: Range<usize>) -> Option<BeatDraft> {
    let heading_byte = heading.start;
    let (id, [at, variant, leads_to, button, on, goal, hint, sweep, shown, mark, beside, explains]) =
        attributes(source, heading)?;
    let (Some((id, id_byte)), Some((at, at_byte))) = (id, at) else {
        source.wrong(heading_byte, format!("found no anchor, {WANTED}"));
        return None;
    };
    if !is_id(id) {
        source.wrong(id_byte, format!("found `{}`, expected {ID_FORM}", short(id)));
    }
    let shows_timing = shown.is_some_and(|(word, _)| word == TIMING);
    let pictures = [
        ("history", PictureKind::History),
        ("cluster", PictureKind::Cluster),
        (TIMING, PictureKind::Cluster),
    ];
    let beat = Beat {
        id: id.into(),
        title: String::new(),
        at: SourceText { text: at.into(), place: source.place(at_byte) },
        variant: variant.map_or(BASE, |(name, _)| name).into(),
        blocks: Vec::new(),
        deed: deed(source, [leads_to, button, on, goal, hint]),
        sweep: sweep.map(|(id, _)| id.into()),
        picture: choice(source, shown, "picture", pictures),
        explains: choice(source, explains, "detail", DETAILS),
        mark: mark.map(|(id, _)| id.into()),
        beside: beside.map(|(name, _)| name.into()),
        deeper: false,
    };
    let byte_of = |found: Attribute<'_>| found.map_or(heading_byte, |(_, byte)| byte);
    Some(BeatDraft {
        beat,
        heading_byte,
        at_byte,
        variant_byte: byte_of(variant),
        do_byte: byte_of(leads_to),
        goal_byte: byte_of(goal),
        mark_byte: byte_of(mark),
        on_byte: byte_of(on),
        beside_byte: byte_of(beside),
        shows_timing,
    })
}

fn choice<T: Copy, const N: usize>(
    source: &mut Source<'_>,
    attribute: Attribute<'_>,
    what: &str,
    choices: [(&str, T); N],
) -> Option<T> {
    let (word, byte) = attribute?;
    let chosen = choices.iter().find(|choice| choice.0 == word).map(|choice| choice.1);
    if chosen.is_none() {
        let known = one_of(&choices.map(|choice| choice.0));
        source.wrong(byte, format!("found the {what} `{}`, expected {known}", short(word)));
    }
    chosen
}

fn deed(
    source: &mut Source<'_>,
    [leads_to, button, on, goal, hint]: [Attribute<'_>; 5],
) -> Option<Deed> {
    if let (None, Some((_, byte))) = (goal, hint) {
        source.wrong(byte, "found a hint without a goal, expected `goal=\"ASSERTION\"`");
    }
    let Some((variant, byte)) = leads_to else {
        let (_, byte) = button.or(on).or(goal)?;
        source.wrong(byte, "found an action that leads to no run, expected `do=\"VARIANT\"`");
        return None;
    };
    let Some((button, _)) = button.filter(|(words, _)| !words.trim().is_empty()) else {
        source.wrong(byte, "found an action without a button, expected `button=\"WORDS\"`");
        return None;
    };
    let goal = goal.map(|(text, byte)| SourceText { text: text.into(), place: source.place(byte) });
    let hint = hint.map(|(words, _)| words.into());
    Some(Deed {
        variant: variant.into(),
        button: button.into(),
        on: on.map(|(id, _)| id.into()),
        goal,
        hint,
    })
}

/// The id, and the values in the order of [`KEYS`].
fn attributes<'t>(
    source: &mut Source<'t>,
    heading: Range<usize>,
) -> Option<(Attribute<'t>, [Attribute<'t>; KEYS.len()])> {
    let whole = source.text.get(heading.clone())?;
    let (mut id, mut values) = (None, [None; KEYS.len()]);
    let Some((from, to)) = whole.rfind('{').zip(whole.rfind('}')).filter(|(a, b)| a < b) else {
        let Some(open) = whole.find("{#") else { return Some((id, values)) };
        source.wrong(heading.start + open, UNCLOSED);
        return None;
    };
    for (equals, _) in whole.match_indices('=').filter(|(byte, _)| !(from..to).contains(byte)) {
        let key = whole[..equals].rsplit([' ', '}']).next().unwrap_or_default();
        if KEYS.contains(&key) {
            let message = format!("readers see `{key}=…` in the title; move it inside the braces");
            source.note(heading.start + equals - key.len(), message);
        }
    }
    let mut rest = whole.get(from + 1..to)?;
    while !rest.trim_start().is_empty() {
        rest = rest.trim_start();
        let byte = heading.start + to - rest.len();
        let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
        if let Some(name) = rest[..end].strip_prefix('#') {
            id = Some((name, byte + 1));
            rest = &rest[end..];
            continue;
        }
        let follows_quote = source.text[..byte].ends_with('"');
        if follows_quote && rest.split('=').next().is_some_and(|key| key.contains('"')) {
            source.wrong(byte, INNER_QUOTE);
            return None;
        }
        let quoted = rest.split_once("=\"").and_then(|(k, v)| Some((k, v.split_once('"')?)));
        let Some((key, (value, after))) = quoted else {
            source.wrong(byte, format!("found `{}`, {WANTED}", short(&rest[..end])));
            return None;
        };
        match KEYS.iter().position(|known| *known == key) {
            Some(index) => values[index] = Some((value, byte + key.len() + 2)),
            None => {
                let (found, known) = (short(key), one_of(&KEYS));
                source.wrong(byte, format!("found the attribute `{found}`, expected {known}"));
            }
        }
        rest = after;
    }
    Some((id, values))
}
