//! Shareable links: a run's inputs and the playhead, encoded as a URL fragment.
//!
//! The format is `#/lesson/ID?v=1.1.abcd.efgh&run=fixed&event=57&e=…`. `v` holds the format
//! version, the rules version, a checksum of the rest, and a checksum of the run. The other
//! parameters hold the differences from the lesson's initial state.
//!
//! A link may be mistyped, truncated, old, or from a future release. Opening it must never be worse
//! than opening the plain lesson. So the parser keeps all readable parts and reports the rest.
//!
//! A hand-written link has no `v` and carries its edits as text:
//! `?edits=at+3s+pause+client-a+for+12s;…`.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use super::edit_codec::{mark, shorten};
use super::fnv::Fnv;
use crate::sim::Micros;

/// The version of the link format. New pieces in the edit codec do not need a new version.
pub const VERSION: u32 = 1;

/// The version of the simulation rules. The page shows a notice when a link has another version.
///
/// Raise it whenever the same scenario, edits and seed produce a different record. Examples are
/// changes to event order, times, system or resource rules, and random draws. Texts, pictures and
/// verdicts do not count. Neither do features that no earlier link could express.
pub const RULES: u32 = 10;

/// The edition of every lesson file, link and piece of saved work that names none.
pub const FIRST_EDITION: u32 = 1;

/// The content of a link.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Link {
    /// The lesson's id.
    pub lesson: String,
    /// Whether the lesson comes from the user's own file, and not from the site.
    pub own_file: bool,
    /// The lesson's edition, if the link names it. [`ParsedLink::edition`] covers the other links.
    pub edition: Option<u32>,
    /// The variant's name. `None` for the first variant.
    pub variant: Option<String>,
    /// The task. `None` for the story.
    pub level: Option<String>,
    /// The seed, if it differs from the lesson's.
    pub seed: Option<u64>,
    /// The last event that has happened.
    pub event: Option<u32>,
    /// The playhead's time, if it stands between that event and the next.
    pub time: Option<Micros>,
    /// The position in the story: letters, digits, `-` and `.`.
    pub part: Option<String>,
    /// All edits, if they differ from the variant's.
    pub edits: Option<Vec<String>>,
    /// Whether the page opens in presenter mode.
    pub present: bool,
    /// Whether the page opens with the workbench.
    pub workbench: bool,
    /// The view to show. `None` for the diagram.
    pub view: Option<String>,
}

/// The result of a link's integrity check.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Integrity {
    /// The link is hand-written and has no version or checksum.
    #[default]
    Unmarked,
    /// The link is mistyped or truncated.
    Damaged,
    /// The link uses another format version.
    Version(u32),
    /// The link is intact.
    Whole {
        /// The rules version that the link was made with.
        rules: u32,
        /// The run's checksum, to compare with [`run_mark`].
        run: [u8; 4],
    },
}

/// A link, parsed as far as possible without its lesson.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct ParsedLink {
    /// The parsed content. Only plain-text edits are included.
    pub link: Link,
    /// The encoded edits. Decode them with [`super::lengthen`] and the lesson's nodes.
    pub short: Option<String>,
    /// The result of the integrity check.
    pub mark: Integrity,
    /// The parameters that the parser could not use.
    pub unread: Vec<String>,
}

impl Link {
    /// Ties the link to an edition. Omits the first edition where the link implies it.
    #[must_use]
    pub fn of_edition(self, edition: u32) -> Link {
        let implied = edition == FIRST_EDITION && self.names_a_run();
        Link { edition: (!implied).then_some(edition), ..self }
    }

    /// Whether the link has a parameter whose meaning depends on the lesson's runs.
    fn names_a_run(&self) -> bool {
        self.variant.is_some()
            || self.level.is_some()
            || self.seed.is_some()
            || self.event.is_some()
            || self.edits.is_some()
    }

    /// The fragment, with its `#`. `nodes` are the ids of the variant's nodes, `run` is the run's hash.
    pub fn write(&self, nodes: &[String], run: u64) -> String {
        let mut parts = self.parameters();
        parts.extend(self.edits.as_ref().map(|e| format!("e={}", shorten(e, nodes))));
        let lesson = &self.lesson;
        let present = if self.present { "&present=1" } else { "" };
        let workbench = if self.workbench { "&workbench=1" } else { "" };
        if parts.is_empty() && !self.present && !self.workbench {
            return format!("#/lesson/{lesson}");
        }
        let rest = parts.join("&");
        let marks = format!("{}.{}", checked(lesson, &rest), mark(run));
        let and = if rest.is_empty() { "" } else { "&" };
        format!("#/lesson/{lesson}?v={VERSION}.{RULES}.{marks}{and}{rest}{workbench}{present}")
    }

    /// The fragment in its hand-written form, which a reader can type from paper.
    pub fn write_plain(&self) -> String {
        format!("#/lesson/{}{}", self.lesson, self.plain_query('?'))
    }

    /// The hand-written form on the lesson's own page, relative to the folder of those pages.
    pub fn write_for_page(&self) -> String {
        format!("{}.html{}", self.lesson, self.plain_query('#'))
    }

    /// The parameters after this sign, or nothing.
    fn plain_query(&self, sign: char) -> String {
        let mut parts = self.parameters();
        parts.extend(self.edits.as_ref().map(|e| format!("edits={}", encode(&e.join(";")))));
        parts.extend(self.workbench.then(|| "workbench=1".into()));
        parts.extend(self.present.then(|| "present=1".into()));
        if parts.is_empty() { String::new() } else { format!("{sign}{}", parts.join("&")) }
    }

    /// The parameters that both forms write alike.
    fn parameters(&self) -> Vec<String> {
        let mut parts = Vec::new();
        let mut say = |key: &str, value: Option<String>| {
            parts.extend(value.map(|value| format!("{key}={value}")));
        };
        say("file", self.own_file.then(|| "1".into()));
        say("edition", self.edition.map(|e| e.to_string()));
        say("run", self.variant.as_deref().map(encode));
        say("level", self.level.as_deref().map(encode));
        say("seed", self.seed.map(|s| s.to_string()));
        say("event", self.event.map(|e| e.to_string()));
        say("time", self.time.map(|t| t.to_string()));
        say("part", self.part.as_deref().map(encode));
        say("view", self.view.as_deref().map(encode));
        parts
    }

    /// Parses a fragment, with or without its `#`. Returns `None` if it is not a lesson link.
    pub fn read(fragment: &str) -> Option<ParsedLink> {
        let text = fragment.strip_prefix('#').unwrap_or(fragment).strip_prefix("/lesson/")?;
        let text = without_what_follows(text);
        let (id, query) = text.split_once('?').unwrap_or((text, ""));
        let good = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        if id.is_empty() || !id.chars().all(good) {
            return None;
        }
        let mut reading = ParsedLink::default();
        reading.link.lesson = id.into();
        let (mut version, mut marked) = (None, Vec::new());
        for pair in query.split('&').filter(|p| !p.is_empty()) {
            // Some programs escape `&` as an HTML entity.
            let pair =
                pair.strip_prefix("amp;").or_else(|| pair.strip_prefix("amp%3B")).unwrap_or(pair);
            match pair.split_once('=') {
                Some(("v", value)) => version = Some(value),
                // Users add these parameters by hand, so the checksum excludes them.
                Some(("present", on @ ("0" | "1"))) => reading.link.present = on == "1",
                Some(("workbench", on @ ("0" | "1"))) => reading.link.workbench = on == "1",
                Some(("present" | "workbench", _)) => reading.unread.push(decode(pair)),
                Some(("theme", _)) => {}
                split => {
                    // For a repeated key, only the first value counts.
                    let again =
                        |key| marked.iter().any(|m: &&str| m.split('=').next() == Some(key));
                    match split {
                        Some((key, value)) if !again(key) => reading.take(key, value, pair),
                        _ => reading.unread.push(decode(pair)),
                    }
                    marked.push(pair);
                }
            }
        }
        reading.mark = match version {
            Some(version) => trust(version, &checked(id, &marked.join("&"))),
            // Encoded edits are never hand-written, so a missing `v` means damage.
            None if reading.short.is_some() => Integrity::Damaged,
            None => Integrity::Unmarked,
        };
        Some(reading)
    }
}

/// Strips trailing sentence punctuation from a link, even if a browser percent-encoded it. An
/// encoded `}` stays, because an edit can end with one.
fn without_what_follows(mut text: &str) -> &str {
    const SIGNS: &str = ".,;:!)>]}\"'”’“»";
    loop {
        let before = text;
        text = text.trim_end_matches(|c: char| c == ' ' || SIGNS.contains(c));
        for sign in SIGNS.chars().filter(|c| *c != '}') {
            let written = encode(sign.encode_utf8(&mut [0; 4]));
            let start = text.len().saturating_sub(written.len());
            let ends = text.get(start..).is_some_and(|end| end.eq_ignore_ascii_case(&written));
            if ends && written.len() > 1 {
                text = &text[..start];
            }
        }
        if text == before {
            return text;
        }
    }
}

impl ParsedLink {
    /// The edition that the link opens. `None` for the newest.
    ///
    /// A link with checksums was made on a run, even if it has no other parameter. That run was of
    /// the first edition, because the links of later editions name theirs.
    pub fn edition(&self) -> Option<u32> {
        let made_on_a_run = self.link.names_a_run() || self.mark != Integrity::Unmarked;
        self.link.edition.or(made_on_a_run.then_some(FIRST_EDITION))
    }

    fn take(&mut self, key: &str, value: &str, pair: &str) {
        let link = &mut self.link;
        match key {
            "file" if value == "1" => link.own_file = true,
            "edition" if let Ok(edition @ FIRST_EDITION..) = value.parse() => {
                link.edition = Some(edition)
            }
            "time" if let Some(time) = Micros::parse(value) => link.time = Some(time),
            "part" if is_part(value) => link.part = Some(value.into()),
            "run" => link.variant = Some(decode(value)),
            "level" => link.level = Some(decode(value)),
            "view" => link.view = Some(decode(value)),
            "seed" if let Ok(seed) = value.parse() => link.seed = Some(seed),
            "event" if let Some(event) = number(value) => link.event = Some(event),
            "e" => self.short = Some(decode(value)),
            "edits" if value.is_empty() => link.edits = Some(Vec::new()),
            // Some programs percent-encode `;`. No edit contains one, so decode before splitting.
            "edits" => link.edits = Some(decode(value).split(';').map(String::from).collect()),
            _ => self.unread.push(decode(pair)),
        }
    }
}

fn is_part(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'.')
}

/// Parses an event number. An overflow saturates, which points beyond the end of any run.
fn number(text: &str) -> Option<u32> {
    let digits = !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    digits.then(|| text.parse().unwrap_or(u32::MAX))
}

/// The checksum of a lesson id and a link's parameters.
fn checked(lesson: &str, rest: &str) -> String {
    let mut hash = Fnv::new();
    hash.bytes(lesson.as_bytes());
    hash.bytes(b"?");
    hash.bytes(rest.as_bytes());
    mark(hash.0 ^ (hash.0 >> 24))
}

/// The run checksum that links carry, derived from the run's hash.
pub fn run_mark(hash: u64) -> [u8; 4] {
    mark(hash).as_bytes().try_into().unwrap_or_default()
}

/// Parses `v` and verifies it against `check`, the checksum of the rest of the link.
fn trust(version: &str, check: &str) -> Integrity {
    let mut parts = version.split('.');
    let mut next = || parts.next().unwrap_or_default();
    let Ok(version) = next().parse::<u32>() else { return Integrity::Damaged };
    if version != VERSION {
        return Integrity::Version(version);
    }
    let (rules, found, run) = (next().parse::<u32>(), next(), next().as_bytes().try_into());
    match (rules, run) {
        (Ok(rules), Ok(run)) if found == check && parts.next().is_none() => {
            Integrity::Whole { rules, run }
        }
        _ => Integrity::Damaged,
    }
}

/// Percent-encodes a text. Spaces become `+`. Letters, digits and a few signs stay readable.
pub fn encode(text: &str) -> String {
    const ESCAPED: AsciiSet = NON_ALPHANUMERIC
        .remove(b' ')
        .remove(b'-')
        .remove(b'_')
        .remove(b'.')
        .remove(b'~')
        .remove(b'/')
        .remove(b':')
        .remove(b',');
    utf8_percent_encode(text, &ESCAPED).to_string().replace(' ', "+")
}

/// The inverse of `encode`. Malformed escapes stay unchanged, so that the next parser can report
/// them.
pub fn decode(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::{Integrity, Link, ParsedLink, RULES, VERSION, decode, encode, run_mark};
    use crate::run::lengthen;
    use crate::sim::Micros;

    #[test]
    fn a_percent_sign_before_a_space_is_no_escape() {
        assert_eq!(decode("50%+for+%2B1s%"), "50% for +1s%");
    }

    fn link() -> Link {
        Link {
            lesson: "a-b".into(),
            variant: Some("c".into()),
            level: Some("help".into()),
            view: Some("topology".into()),
            seed: Some(u64::MAX),
            event: Some(7),
            edits: Some(vec!["at 3s pause client-a for 12s".into(), "drop a>b#1".into()]),
            present: true,
            ..Link::default()
        }
    }

    fn nodes() -> Vec<String> {
        vec!["client-a".into()]
    }

    #[test]
    fn a_link_reads_back_as_it_was_written() {
        let text = link().write(&nodes(), 0xDEAD_BEEF);
        let read = Link::read(&text).unwrap();
        assert_eq!(read.mark, Integrity::Whole { rules: RULES, run: run_mark(0xDEAD_BEEF) });
        let edits = lengthen(&read.short.unwrap(), &nodes()).into_iter().collect::<Result<_, _>>();
        assert_eq!(Link { edits: Some(edits.unwrap()), ..read.link }, link());
        assert_eq!(read.unread, Vec::<String>::new());
        let plain = Link { lesson: "x".into(), ..Link::default() };
        assert_eq!(plain.write(&nodes(), 1), "#/lesson/x");
        let shown = Link { present: true, ..plain };
        assert_eq!(Link::read(&shown.write(&nodes(), 1)).unwrap().link, shown);
    }

    #[test]
    fn a_link_carries_its_source_and_its_position_in_the_story() {
        let link = Link {
            own_file: true,
            edition: Some(2),
            time: Some(Micros(11_000_250)),
            part: Some("beat-it.2".into()),
            workbench: true,
            edits: None,
            ..link()
        };
        let text = link.write(&nodes(), 1);
        assert_eq!(Link::read(&text).unwrap().link, link);
        let closed = Link::read(&text.replace("&workbench=1", "")).unwrap();
        assert!(matches!(closed.mark, Integrity::Whole { .. }));
        let odd = ["edition=0", "time=-1s", "part=a/b", "workbench=yes", "file=2"];
        assert_eq!(Link::read(&format!("/lesson/x?{}", odd.join("&"))).unwrap().unread, odd);
    }

    #[test]
    fn only_a_link_without_a_run_opens_the_newest_edition() {
        let opens = |query: &str| Link::read(&format!("/lesson/x?{query}")).unwrap().edition();
        for query in ["", "present=1", "workbench=1&theme=dark", "view=topology", "part=end"] {
            assert_eq!(opens(query), None, "{query}");
        }
        for query in ["run=a", "event=0", "edits=", "e=eop", "seed=1", "level=help", "v=1.2.a.b"] {
            assert_eq!(opens(query), Some(1), "{query}");
            assert_eq!(opens(&format!("{query}&edition=3")), Some(3), "{query}");
        }
        assert_eq!(link().of_edition(1), link());
        assert_eq!(link().of_edition(2).edition, Some(2));
        assert_eq!(Link::default().of_edition(1).edition, Some(1));
    }

    #[test]
    fn whatever_is_cut_off_or_changed_is_noticed() {
        let text = Link { present: false, ..link() }.write(&nodes(), 1);
        let from = text.find("?v=").unwrap();
        for cut in from + 2..text.len() {
            let read = Link::read(&text[..cut]).unwrap();
            assert!(!matches!(read.mark, Integrity::Whole { .. }), "{}", &text[..cut]);
        }
        for place in text.find("&run").unwrap()..text.len() {
            let mut bytes = text.clone().into_bytes();
            bytes[place] = if bytes[place] == b'x' { b'y' } else { b'x' };
            let read = Link::read(std::str::from_utf8(&bytes).unwrap()).unwrap();
            assert_eq!(read.mark, Integrity::Damaged, "{place}");
        }
        // User-added parameters and trailing punctuation do not count as damage.
        for kind in [
            format!("{text}&present=1&theme=dark"),
            format!("{text})."),
            text.replace('&', "&amp;"),
            text.replace('&', "&amp%3B"),
            format!("{text}%3E"),
            format!("{text}%E2%80%9D."),
            format!("{text}%22)%e2%80%99"),
        ] {
            assert!(matches!(Link::read(&kind).unwrap().mark, Integrity::Whole { .. }), "{kind}");
        }
    }

    #[test]
    fn other_versions_are_told_apart_and_read_as_far_as_they_go() {
        let text = link().write(&nodes(), 1).replace(&format!("v={VERSION}."), "v=7.") + "&tempo=3";
        let read = Link::read(&text).unwrap();
        assert_eq!((read.mark, read.link.event), (Integrity::Version(7), Some(7)));
        assert_eq!(read.unread, ["tempo=3"]);
        assert_eq!(Link::read("#/lesson/x?v=0&edits=set+a+b").unwrap().mark, Integrity::Version(0));
        let other_rules =
            link().write(&nodes(), 1).replace(&format!("v={VERSION}.{RULES}."), "v=1.9.");
        assert!(matches!(
            Link::read(&other_rules).unwrap().mark,
            Integrity::Whole { rules: 9, .. }
        ));
    }

    #[test]
    fn a_link_written_by_hand_needs_no_mark() {
        let edits = vec!["set x y".into(), "drop a>b#1".into()];
        let expected = Link { seed: None, view: None, edits: Some(edits), ..link() };
        let unread = vec!["new=1".to_string()];
        let address =
            "#/lesson/a-b?run=c&edits=set+x+y;drop+a%3Eb%231&level=help&event=7&new=1&present=1";
        assert_eq!(
            Link::read(address),
            Some(ParsedLink { link: expected, unread, ..ParsedLink::default() })
        );
        let encoded = address.replace(';', "%3B") + "%3E";
        assert_eq!(Link::read(&encoded), Link::read(address));
        let ends = Link::read("/lesson/x?edits=at+5s+cut+%7Ba%7D%7C%7Bb%7D").unwrap();
        assert_eq!(ends.link.edits, Some(vec!["at 5s cut {a}|{b}".to_string()]));
        let none = Link::read("/lesson/x?edits=&event=-3").unwrap();
        assert_eq!((none.link.edits, none.link.event), (Some(Vec::new()), None));
        // Unusable parameters are reported, even in a hand-written link.
        let odd = "/lesson/x?event=99999999999999&tempo=3&event=5&present=yes&seed=-1&&loud";
        let odd = Link::read(odd).unwrap();
        assert_eq!(
            (odd.link.event, odd.link.seed, odd.link.present),
            (Some(u32::MAX), None, false)
        );
        assert_eq!(odd.unread, ["tempo=3", "event=5", "present=yes", "seed=-1", "loud"]);
        for unknown in ["#some-run", "#/lesson/", "#/lesson/../x", "#/lesson/%00", "#/sandbox"] {
            assert_eq!(Link::read(unknown), None, "{unknown}");
        }
    }

    #[test]
    fn an_edit_survives_the_address() {
        for edit in ["pause client-a before write#1 for 12s", "at 5s cut {a b}|{c} + %41;&=", "ü"]
        {
            assert_eq!(decode(&encode(edit)), edit);
        }
        assert_eq!(encode("at 3s pause client-a for 12s"), "at+3s+pause+client-a+for+12s");
        assert_eq!(encode("-_.~/:,*+ü\n"), "-_.~/:,%2A%2B%C3%BC%0A");
    }

    #[test]
    fn a_malformed_escape_stays_unchanged() {
        for (text, decoded) in
            [("5%", "5%"), ("%4", "%4"), ("%zz%41", "%zzA"), ("%ü", "%ü"), ("%c3+", "\u{fffd} ")]
        {
            assert_eq!(decode(text), decoded);
        }
    }
}
