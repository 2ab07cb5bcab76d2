//! Parses a lesson's body, a small subset of Markdown, into a closed tree of blocks.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

use super::heading::{self, BeatDraft};
use super::source::Source;
use super::toml_reader::{one_of, short};
use crate::exercise::Level;
use crate::language::is_unspaced;
use crate::summary::Summary;
use crate::text::{Block, Inline, LinkTarget};

pub const MOST_BEATS: usize = 40;
/// The maximum nesting depth of lists and quotes. Deeper text would be hard to read and render.
pub const DEEPEST: usize = 12;
const KNOWN: &str = "paragraphs, lists, quotes, code, *emphasis*, **strong**, `code`, links, \
                     marks `[^id]`, and headings `## Title {#id at=\"EVENT\"}`";

/// The sections of a body, in their order.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Section {
    Story,
    Remember,
    Deeper,
}

/// A lesson's body: the introduction, the beats and the summary.
#[derive(Debug, Default)]
pub struct LessonBody {
    /// The number of beat headings, including invalid ones.
    pub headings: usize,
    /// A heading failed to parse, so its beat is missing.
    pub misread: bool,
    pub intro: Vec<Block>,
    pub beats: Vec<BeatDraft>,
    pub remember: Summary,
    /// The byte offsets of `# Remember` and `# Go deeper`.
    pub remember_byte: Option<usize>,
    pub deeper_byte: Option<usize>,
    /// Evidence citations and links to runs, each with its target and byte offset.
    pub evidence: Vec<(String, usize)>,
    pub runs: Vec<(String, usize)>,
}

/// Parses the body from `base` to the end of the file. `exists` tells whether a linked lesson file
/// exists.
pub fn body(source: &mut Source<'_>, base: usize, exists: &dyn Fn(&str) -> bool) -> LessonBody {
    let text = source.text.get(base..).unwrap_or("");
    let mut reader = MarkdownReader {
        source,
        base,
        exists,
        stack: Vec::new(),
        too_deep: 0,
        body: LessonBody::default(),
        section: Section::Story,
        heading: None,
        links: Vec::new(),
    };
    // Old-style footnotes need no definition in the body. The front matter defines them.
    let options = Options::ENABLE_HEADING_ATTRIBUTES | Options::ENABLE_OLD_FOOTNOTES;
    for (event, range) in Parser::new_ext(text, options).into_offset_iter() {
        reader.event(event, range);
    }
    reader.check_links();
    reader.check_sections();
    reader.take_bold_headings();
    reader.body
}

#[derive(Debug)]
enum OpenBlock {
    Paragraph,
    List,
    Steps,
    Item,
    Quote,
    /// A code block. The flag is true if it is indented rather than fenced.
    Code(bool),
    Emphasis,
    Strong,
    Link(Option<LinkTarget>),
}

/// An open element and its content so far.
#[derive(Debug)]
struct OpenElement {
    open: OpenBlock,
    blocks: Vec<Block>,
    items: Vec<Vec<Block>>,
    inlines: Vec<Inline>,
}

struct MarkdownReader<'s, 't> {
    source: &'s mut Source<'t>,
    base: usize,
    exists: &'s dyn Fn(&str) -> bool,
    stack: Vec<OpenElement>,
    /// How many frames were refused because they nest too deeply.
    too_deep: usize,
    body: LessonBody,
    section: Section,
    /// The byte range and text of the heading being parsed.
    heading: Option<(Range<usize>, String)>,
    /// Links to beats, with their byte offsets.
    links: Vec<(String, usize)>,
}

impl MarkdownReader<'_, '_> {
    fn wrong(&mut self, byte: usize, message: impl Into<String>) {
        self.source.wrong(self.base + byte, message);
    }

    fn event(&mut self, event: Event<'_>, range: Range<usize>) {
        match event {
            Event::Start(tag) => self.start(tag, range),
            Event::End(tag) => self.end(tag),
            Event::Text(text) => {
                self.look(&text, range.start);
                self.text(&text);
            }
            Event::Code(text) => match &mut self.heading {
                Some((_, title)) => title.push_str(&text),
                None => self.inline(Inline::Code(text.to_string())),
            },
            Event::SoftBreak | Event::HardBreak if self.joins_unspaced(&range) => {}
            Event::SoftBreak | Event::HardBreak => self.text(" "),
            Event::Html(html) | Event::InlineHtml(html) => {
                let message = format!("found raw HTML `{}`, expected {KNOWN}", short(html.trim()));
                self.wrong(range.start, message);
            }
            Event::FootnoteReference(id) => self.evidence(&id, range.start),
            _ => self.wrong(range.start, format!("found a rule or a mark, expected {KNOWN}")),
        }
    }

    /// Whether a line breaks within Chinese or Japanese, where a space would show as a gap.
    fn joins_unspaced(&self, line_break: &Range<usize>) -> bool {
        let text = &self.source.text[self.base..];
        // Emphasis and the punctuation that all languages share say nothing about the script.
        let is_neutral = |c: char| c.is_whitespace() || "*_“”‘’…—".contains(c);
        let before = text[..line_break.start].trim_end_matches(is_neutral).chars().next_back();
        let after = text[line_break.end..].trim_start_matches(is_neutral).chars().next();
        [before, after].into_iter().all(|c| c.is_some_and(is_unspaced))
    }

    fn start(&mut self, tag: Tag<'_>, range: Range<usize>) {
        let open = match tag {
            Tag::Paragraph => OpenBlock::Paragraph,
            Tag::List(None) => OpenBlock::List,
            Tag::List(Some(_)) => OpenBlock::Steps,
            Tag::Item => OpenBlock::Item,
            Tag::BlockQuote(_) => OpenBlock::Quote,
            Tag::CodeBlock(kind) => OpenBlock::Code(matches!(kind, CodeBlockKind::Indented)),
            Tag::Emphasis => OpenBlock::Emphasis,
            Tag::Strong => OpenBlock::Strong,
            Tag::Link { dest_url, .. } => OpenBlock::Link(self.target(&dest_url, range.start)),
            Tag::Heading { .. } => return self.heading_start(range),
            Tag::HtmlBlock => return,
            Tag::FootnoteDefinition(id) => {
                let message = format!("found a footnote `[^{}]:` in the text", short(&id));
                self.wrong(range.start, format!("{message}, expected it as `[[evidence]]` above"));
                OpenBlock::Quote
            }
            Tag::Image { .. } => {
                self.wrong(range.start, format!("found an image, expected {KNOWN}"));
                OpenBlock::Emphasis
            }
            _ => {
                self.wrong(range.start, format!("found something else, expected {KNOWN}"));
                return;
            }
        };
        if self.stack.len() >= DEEPEST {
            if self.too_deep == 0 {
                let message = format!("found text nested more than {DEEPEST} deep");
                self.wrong(range.start, format!("{message}, expected fewer levels"));
            }
            self.too_deep += 1;
            return;
        }
        if matches!(
            open,
            OpenBlock::List
                | OpenBlock::Steps
                | OpenBlock::Quote
                | OpenBlock::Code(_)
                | OpenBlock::Paragraph
        ) {
            self.flush();
        }
        self.stack.push(OpenElement { open, blocks: vec![], items: vec![], inlines: vec![] });
    }

    fn end(&mut self, tag: TagEnd) {
        if let TagEnd::Heading(level) = tag {
            return self.heading_end(level);
        }
        if matches!(tag, TagEnd::HtmlBlock) {
            return;
        }
        if self.too_deep > 0 {
            self.too_deep -= 1;
            return;
        }
        self.flush();
        let Some(frame) = self.stack.pop() else {
            return;
        };
        let OpenElement { open, blocks, items, inlines } = frame;
        match open {
            OpenBlock::Paragraph => self.block(Block::Paragraph(inlines)),
            OpenBlock::List => self.block(Block::List(items)),
            OpenBlock::Steps => self.block(Block::Steps(items)),
            OpenBlock::Quote => self.block(Block::Quote(blocks)),
            OpenBlock::Code(_) => {
                let text: String = inlines.iter().map(Inline::plain_text).collect();
                self.block(Block::Code(text.trim_end_matches('\n').to_string()));
            }
            OpenBlock::Item => {
                if let Some(list) = self.stack.last_mut() {
                    list.items.push(blocks);
                }
            }
            OpenBlock::Emphasis => self.inline(Inline::Emphasis(inlines)),
            OpenBlock::Strong => self.inline(Inline::Strong(inlines)),
            OpenBlock::Link(Some(target)) => self.inline(Inline::Link(target, inlines)),
            OpenBlock::Link(None) => {}
        }
    }

    /// Wraps the bare text of a tight list item in a paragraph.
    fn flush(&mut self) {
        if let Some(frame) = self.stack.last_mut()
            && matches!(frame.open, OpenBlock::Item | OpenBlock::Quote)
            && !frame.inlines.is_empty()
        {
            frame.blocks.push(Block::Paragraph(std::mem::take(&mut frame.inlines)));
        }
    }

    fn block(&mut self, block: Block) {
        match (self.stack.last_mut(), self.body.beats.last_mut()) {
            (Some(frame), _) => frame.blocks.push(block),
            (None, _) if self.section == Section::Remember => self.body.remember.lines.push(block),
            (None, Some(draft)) if self.section == Section::Deeper && !draft.beat.deeper => {
                if let Some(byte) = self.body.deeper_byte.filter(|_| !self.body.misread) {
                    let message = "found text right below `# Go deeper`, expected a part's heading";
                    self.source.wrong(byte, message);
                }
            }
            (None, Some(draft)) => draft.beat.blocks.push(block),
            (None, None) => self.body.intro.push(block),
        }
    }

    fn inline(&mut self, inline: Inline) {
        if let Some(frame) = self.stack.last_mut() {
            frame.inlines.push(inline);
        }
    }

    fn text(&mut self, text: &str) {
        if let Some((_, title)) = &mut self.heading {
            title.push_str(text);
            return;
        }
        let Some(frame) = self.stack.last_mut() else {
            return;
        };
        match frame.inlines.last_mut() {
            Some(Inline::Text(last)) => last.push_str(text),
            _ => frame.inlines.push(Inline::Text(text.to_string())),
        }
    }

    /// Reports likely mistakes in plain text: malformed headings, and unsupported Markdown that
    /// would appear verbatim.
    fn look(&mut self, text: &str, byte: usize) {
        let code = match self.stack.last().map(|frame| &frame.open) {
            _ if self.heading.is_some() => return,
            Some(OpenBlock::Code(false)) => return,
            open => matches!(open, Some(OpenBlock::Code(true))),
        };
        let above = self.source.text.get(self.base..self.base + byte).unwrap_or("");
        let above = above.trim_end_matches([' ', '\t']);
        let begins = above.is_empty() || above.ends_with('\n');
        let anchor = text.contains("{#") && text.contains("at=");
        if anchor || begins && text.starts_with("##") {
            let found = match (code, text.starts_with('#')) {
                (true, _) => "an indented heading, which Markdown reads as code",
                (false, true) => "a heading without a space after its `#`",
                (false, false) => "a heading's anchor in a line that is not a heading",
            };
            self.body.headings += 1;
            self.body.misread = true;
            let expected = "expected `## Title {#id at=\"EVENT\"}` at the start of the line";
            return self.wrong(byte, format!("found {found}, {expected}"));
        }
        let is_rule = text.contains("--") && text.chars().all(|c| "|:- ".contains(c));
        let note = match text {
            _ if code => return,
            _ if begins && text.starts_with('#') => "a heading begins with `## `",
            _ if begins && text.starts_with('|') && is_rule => "tables are not supported",
            _ if text.contains("://") => {
                "an address does not become a link; sources belong in `[[evidence]]`"
            }
            // Markdown hands over each star that it could not pair as a text of its own.
            "*" if self.source.text[self.base + byte..].starts_with("**")
                && !above.ends_with('\\') =>
            {
                "these stars make nothing bold; put punctuation outside them, as in `**Note**:`"
            }
            _ if text.contains("~~") => "strikethrough is not supported",
            _ => return,
        };
        self.source.note(self.base + byte, format!("{note}: readers see this as it is typed"));
    }

    fn evidence(&mut self, id: &str, byte: usize) {
        if self.heading.is_some() {
            let message = format!("found the mark `[^{}]` in a heading", short(id));
            self.wrong(byte, format!("{message}, expected it after a claim in the text"));
            return;
        }
        self.body.evidence.push((id.to_string(), self.base + byte));
        self.inline(Inline::Evidence(id.to_string()));
    }

    fn target(&mut self, to: &str, byte: usize) -> Option<LinkTarget> {
        if let Some(word) = to.strip_prefix("level:") {
            let level = Level::ALL.into_iter().find(|l| l.word() == word);
            if level.is_none() {
                let known = one_of(&Level::ALL.map(Level::word));
                self.wrong(byte, format!("found the level `{}`, expected {known}", short(word)));
            }
            return level.map(LinkTarget::Level);
        }
        if let Some(name) = to.strip_prefix("run:") {
            self.body.runs.push((name.to_string(), self.base + byte));
            return Some(LinkTarget::Run(name.to_string()));
        }
        if let Some(name) = to.strip_prefix("search:") {
            self.body.runs.push((name.to_string(), self.base + byte));
            return Some(LinkTarget::Search(name.to_string()));
        }
        if let Some(name) = to.strip_prefix("live:") {
            if self.section == Section::Remember {
                self.wrong(byte, "found a live number in `# Remember`, expected it in a part");
            }
            return Some(LinkTarget::Live(name.to_string()));
        }
        if let Some(id) = to.strip_prefix('#') {
            self.links.push((id.to_string(), byte));
            return Some(LinkTarget::Beat(id.to_string()));
        }
        // Cases and earlier editions lie in folders of their own.
        let beside = to.trim_start_matches("../");
        let beside = beside.strip_prefix("cases/").unwrap_or(beside);
        let stem = beside.strip_suffix(".md").filter(|s| is_file_stem(s));
        match stem.filter(|_| (self.exists)(to)) {
            Some(stem) => Some(LinkTarget::Lesson(id_of_stem(stem).to_string())),
            None => {
                let message = match stem {
                    Some(_) => format!("found a link to `{}`, which does not exist", short(to)),
                    None => format!("found a link to `{}`", short(to)),
                };
                let wanted = "expected `#ID` of a part, `run:NAME` of a variant, `search:NAME`, \
                    `live:NAME`, `level:help`, or the file of a lesson beside this one";
                self.wrong(byte, format!("{message}; {wanted}"));
                None
            }
        }
    }

    fn check_links(&mut self) {
        for (id, byte) in std::mem::take(&mut self.links) {
            if !self.body.misread && !self.body.beats.iter().any(|d| d.beat.id == id) {
                let known = self.body.beats.iter().map(|d| d.beat.id.as_str());
                let known = lockscope_core::sim::list(known);
                let message = format!("no part `#{}`; the parts are {known}", short(&id));
                self.wrong(byte, message);
            }
        }
    }
}

/// Headings: every one begins a beat or a section.
impl MarkdownReader<'_, '_> {
    fn heading_start(&mut self, range: Range<usize>) {
        if !self.stack.is_empty() {
            self.wrong(range.start, "found a heading in a list or quote, expected it on its own");
        }
        self.heading = Some((range, String::new()));
    }

    fn heading_end(&mut self, level: HeadingLevel) {
        let Some((range, title)) = self.heading.take() else {
            return;
        };
        let has_anchor = self.source.text[self.base..][range.clone()].contains('{');
        if let Some(section) = self
            .section_of(title.trim(), has_anchor, range.end)
            .filter(|_| level == HeadingLevel::H1)
        {
            return self.section_start(section, title.trim(), range.start);
        }
        if level != HeadingLevel::H2 {
            let message = format!("found a heading of level {}", level as usize);
            let expected = "expected `## ` for a part, `# Remember` or `# Go deeper`";
            self.wrong(range.start, format!("{message}, {expected}"));
            if !has_anchor {
                self.body.headings += 1;
                return;
            }
        } else if self.section == Section::Remember {
            self.wrong(
                range.start,
                "found a part in `# Remember`, expected `# Go deeper` above it",
            );
            self.section = Section::Deeper;
        }
        self.body.headings += 1;
        let in_file = self.base + range.start..self.base + range.end;
        let Some(mut draft) = heading::beat(self.source, in_file) else {
            self.body.misread = true;
            return;
        };
        draft.beat.deeper = self.section == Section::Deeper;
        // If text follows the braces, the Markdown parser leaves the braces in the title.
        let braces = title.find("{#").and_then(|a| Some((a, a + title[a..].find('}')? + 1)));
        let (before, behind) = braces.map_or((&*title, ""), |(a, b)| (&title[..a], &title[b..]));
        draft.beat.title = format!("{} {}", before.trim(), behind.trim()).trim().to_string();
        if draft.beat.title.is_empty() {
            self.wrong(range.start, "found a part without a title, expected a title");
        }
        if self.body.beats.iter().any(|d| d.beat.id == draft.beat.id) {
            let message = format!("found the part `#{}` twice", draft.beat.id);
            self.wrong(range.start, format!("{message}, expected another id"));
        }
        if self.body.beats.len() == MOST_BEATS {
            self.wrong(range.start, format!("found more than {MOST_BEATS} parts"));
        }
        if self.body.beats.len() < MOST_BEATS {
            self.body.beats.push(draft);
        }
    }

    /// The section that a heading of level 1 begins. One in the author's own words is known by
    /// what follows it: a list to remember, or a part.
    fn section_of(&self, title: &str, has_anchor: bool, end: usize) -> Option<Section> {
        let below = self.source.text[self.base + end..].trim_start();
        match title {
            "Remember" => Some(Section::Remember),
            "Go deeper" => Some(Section::Deeper),
            _ if has_anchor || self.body.headings == 0 || self.section == Section::Deeper => None,
            _ if below.starts_with("## ") => Some(Section::Deeper),
            _ => (self.section == Section::Story).then_some(Section::Remember),
        }
    }

    fn section_start(&mut self, section: Section, title: &str, byte: usize) {
        let LessonBody { remember, remember_byte, deeper_byte, .. } = &mut self.body;
        let (heading, start) = match section {
            Section::Remember => (&mut remember.heading, remember_byte),
            _ => (&mut remember.deeper_heading, deeper_byte),
        };
        *heading = (!matches!(title, "Remember" | "Go deeper")).then(|| title.into());
        *start = Some(self.base + byte);
        if section <= self.section || self.body.headings == 0 {
            let expected =
                "expected the story's parts, then one `# Remember`, then one `# Go deeper`";
            self.wrong(byte, format!("found `# {title}` out of order, {expected}"));
        }
        self.section = section;
    }

    /// A bold paragraph beside the list replaces a heading, which the author may not expect.
    fn take_bold_headings(&mut self) {
        let Some(byte) = self.body.remember_byte else { return };
        let before = self.body.remember.clone();
        self.body.remember.take_bold_headings();
        let after = &self.body.remember;
        for (own, taken, usual) in [
            (before.heading, &after.heading, "Remember"),
            (before.deeper_heading, &after.deeper_heading, "Go deeper"),
        ] {
            if let (None, Some(title)) = (own, taken) {
                let found = format!("the bold paragraph “{title}” replaces the heading “{usual}”");
                self.source
                    .note(byte, format!("{found}; move it into the list, or write `# {title}`"));
            }
        }
    }

    fn check_sections(&mut self) {
        let summary = self.body.remember.lines.as_slice();
        if let Some(byte) = self.body.remember_byte
            && !matches!(summary, [Block::List(lines) | Block::Steps(lines)] if (3..=5).contains(&lines.len()))
        {
            let found = match summary {
                [] => "nothing".into(),
                [Block::List(lines) | Block::Steps(lines)] => format!("a list of {}", lines.len()),
                _ => "other text".into(),
            };
            let expected = "expected only a list of 3 to 5 lines that begin with `- `";
            self.source.lack(byte, format!("found {found} below `# Remember`, {expected}"));
        }
    }
}

/// Whether this is a valid file stem: only lower-case letters, digits and `-`, so no folders.
fn is_file_stem(stem: &str) -> bool {
    !stem.is_empty()
        && stem.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
}

/// Strips the number from a file stem: `05-lease-expiration` becomes `lease-expiration`.
pub fn id_of_stem(stem: &str) -> &str {
    match stem.split_once('-') {
        Some((number, id)) if number.bytes().all(|b| b.is_ascii_digit()) => id,
        _ => stem,
    }
}
