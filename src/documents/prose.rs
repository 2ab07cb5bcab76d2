//! Builds document elements, and renders a lesson's prose as elements.

use lockscope_core::run::Link;
use lockscope_diagram::Element;
pub use lockscope_diagram::{tag, text_tag};
use lockscope_lesson::{BASE, Beat, Block, Evidence, Inline, Lesson, LinkTarget, Variant};
use lockscope_narrate::isolated;

/// A text node.
pub fn plain(text: impl Into<String>) -> Element {
    Element { text: text.into(), ..Element::new("") }
}

/// Where a piece of evidence stands. If that ends with a web address, the words before it link there.
pub fn citation(evidence: &Evidence) -> Element {
    let Some(address) = evidence.address() else { return plain(isolated(&evidence.place)) };
    let name = evidence.place.trim_end().trim_end_matches(address).trim_end_matches([' ', ',']);
    let link = text_tag("a", "", isolated(if name.is_empty() { address } else { name }));
    link.with("href", address).with("rel", "noreferrer")
}

/// A link to a variant's run.
pub fn run_link(lesson: &Lesson, variant: &str) -> Link {
    // A link that names no run would open the race.
    let variant = (variant != BASE || lesson.race.is_some()).then(|| variant.into());
    Link { lesson: lesson.id.clone(), variant, ..Link::default() }
}

/// The URL of a link, relative to a lesson's static page. The URL is tied to the edition, because
/// paper and bookmarks outlive it.
pub fn address(lesson: &Lesson, link: Link) -> String {
    link.of_edition(lesson.edition).write_for_page()
}

/// The renderer for a lesson's prose.
#[derive(Clone, Copy)]
pub struct Prose<'l> {
    /// The lesson that the prose belongs to.
    pub lesson: &'l Lesson,
    /// False for paper.
    pub links: bool,
}

impl Prose<'_> {
    /// Renders the blocks.
    pub fn blocks(&self, blocks: &[Block]) -> Vec<Element> {
        blocks.iter().map(|block| self.block(block)).collect()
    }

    /// Lists the variants that a beat links to, if they have a `shows` summary.
    pub fn linked(&self, beat: &Beat) -> Option<Element> {
        let item = |variant: &Variant| {
            let shows = variant.shows.as_ref().filter(|_| variant.name != beat.variant)?;
            let told = beat.blocks.iter().any(|b| b.links_to(&variant.name));
            let title = text_tag("strong", "", format!("{}. ", variant.title));
            told.then(|| tag("li", "", [title, plain(shows)]))
        };
        let items: Vec<Element> = self.lesson.variants.iter().filter_map(item).collect();
        (!items.is_empty()).then(|| tag("ul", "", items))
    }

    fn block(&self, block: &Block) -> Element {
        match block {
            Block::Paragraph(line) if block.is_row() => tag("p", "run-row", self.inlines(line)),
            Block::Paragraph(line) => tag("p", "", self.inlines(line)),
            Block::List(items) => tag("ul", "", self.items(items)),
            Block::Steps(items) => tag("ol", "", self.items(items)),
            Block::Code(text) => tag("pre", "", [text_tag("code", "", text)]).with("tabindex", 0),
            Block::Quote(inner) => tag("blockquote", "", self.blocks(inner)),
        }
    }

    fn items(&self, items: &[Vec<Block>]) -> Vec<Element> {
        items.iter().map(|item| tag("li", "", self.blocks(item))).collect()
    }

    fn inlines(&self, line: &[Inline]) -> Vec<Element> {
        line.iter().map(|inline| self.inline(inline)).collect()
    }

    fn inline(&self, inline: &Inline) -> Element {
        match inline {
            Inline::Text(text) => plain(text),
            Inline::Emphasis(inner) => tag("em", "", self.inlines(inner)),
            Inline::Strong(inner) => tag("strong", "", self.inlines(inner)),
            Inline::Code(text) => text_tag("code", "", text),
            Inline::Link(target, inner) => match self.address(target) {
                Some(to) => self.link(to, self.inlines(inner)),
                None => tag("span", "", self.inlines(inner)),
            },
            Inline::Evidence(id) => self.mark(id),
        }
    }

    /// The footnote mark after a claim: the number of its evidence.
    pub fn mark(&self, id: &str) -> Element {
        let all = &self.lesson.evidence;
        let number = all.iter().position(|e| e.id == id).map_or(0, |i| i + 1);
        tag("sup", "", [self.link(evidence(id), [plain(format!("[{number}]"))])])
    }

    fn link(&self, to: String, inner: impl IntoIterator<Item = Element>) -> Element {
        match self.links {
            true => Element::new("a").with("href", to).holding(inner),
            false => tag("span", "", inner),
        }
    }

    /// The URL of a link target, relative to the static lesson pages.
    fn address(&self, target: &LinkTarget) -> Option<String> {
        let lesson = self.lesson;
        let link = match target {
            LinkTarget::Live(_) => return None,
            LinkTarget::Beat(id) => return Some(format!("#{id}")),
            LinkTarget::Lesson(id) => return Some(format!("{id}.html")),
            LinkTarget::Run(name) => run_link(lesson, name),
            LinkTarget::Search(name) => Link { workbench: true, ..run_link(lesson, name) },
            LinkTarget::Level(level) => {
                let (_, task) = lesson.task(*level)?;
                Link { level: Some(level.word().into()), ..run_link(lesson, &task.variant) }
            }
        };
        Some(address(lesson, link))
    }

    /// The sources for claims that no run can show, numbered like the footnote marks.
    pub fn evidence(&self) -> Option<Element> {
        let items = self.lesson.evidence.iter().map(|e| {
            let kind = format!("{}. ", e.kind.word());
            let words = [text_tag("strong", "", kind), plain(format!("{} ", e.says))];
            let item = tag("li", "", words).holding([tag(
                "cite",
                "",
                [if self.links { citation(e) } else { plain(&e.place) }],
            )]);
            let id = evidence(&e.id);
            if self.links { item.with("id", id.trim_start_matches('#')) } else { item }
        });
        (!self.lesson.evidence.is_empty()).then(|| tag("ol", "sources", items))
    }
}

fn evidence(id: &str) -> String {
    format!("#evidence-{id}")
}
