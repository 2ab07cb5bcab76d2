//! The four layouts of every page. Each window has exactly one of them.
//!
//! A style sheet writes `@media (--phone)`, and the site's build puts the condition in its place.

/// How a page is arranged, by the size of the window's inside.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Layout {
    /// A laptop: the panel and both pictures.
    Wide,
    /// A tablet or an iframe: the panel and one picture.
    Medium,
    /// One picture, the words and the buttons, one below the other.
    Phone,
    /// A phone on its side, or a page that is zoomed in. The page scrolls as a whole.
    Low,
}

impl Layout {
    /// All layouts.
    pub const ALL: [Layout; 4] = [Layout::Wide, Layout::Medium, Layout::Phone, Layout::Low];

    /// What a style sheet writes in a media query.
    pub fn name(self) -> &'static str {
        match self {
            Layout::Wide => "(--wide)",
            Layout::Medium => "(--medium)",
            Layout::Phone => "(--phone)",
            Layout::Low => "(--low)",
        }
    }

    /// The media query. It has only `and`, so it can follow `screen and`.
    pub fn query(self) -> &'static str {
        match self {
            Layout::Wide => "(width >= 75rem) and (height >= 32rem)",
            Layout::Medium => "(44rem <= width < 75rem) and (height >= 32rem)",
            Layout::Phone => "(width < 44rem) and (height >= 32rem)",
            Layout::Low => "(height < 32rem)",
        }
    }
}
