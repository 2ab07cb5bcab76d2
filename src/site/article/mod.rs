//! The article: one page that explains distributed locks with figures that readers drag.
//!
//! The build simulates every value of each figure's control, and puts the pictures into the page.
//! `static/figure.js` only chooses among them, so the article needs no WebAssembly.
//!
//! | To change | open |
//! |---|---|
//! | the text, a figure's words or range, or its runs | `lessons/article/` |
//! | the keys of those files | `source.rs` |
//! | how a figure is simulated and checked | `simulate.rs` |
//! | a figure's pictures, and its data for the script | `frames.rs` |
//! | a figure's HTML; its control and band | `figure.rs`; `control.rs` |
//! | the article's page, and the page of one figure | `pages.rs` |

mod control;
mod debate_table;
mod figure;
mod frames;
mod pages;
mod preview;
mod prose;
mod simulate;
mod source;

use std::sync::{Arc, OnceLock};

use lockscope_lesson::Lesson;

use crate::files::Files;
use crate::folder::Folder;
use crate::pages::{ARTICLE, FIGURE_PAGES, Shell};
use crate::tools::add_scenario;
use crate::unwritten::Unwritten;
use figure::FigureMarkup;
pub use simulate::{Simulated, Trial};
use source::{FIGURES, TEXT};
pub use source::{FigureSource, Section, Text};

/// The name of the picture that a link to the article shows.
pub const PREVIEW: &str = "article";
/// The name by which the text places the table of the debate.
const DEBATE: &str = "debate";

/// The article's sources.
pub struct Article {
    /// The prose.
    pub text: Text,
    /// The figures.
    pub figures: Vec<FigureSource>,
    /// The scenarios that the figures run. Each gets a page, for *Open in the simulator*.
    pub scenarios: Vec<Lesson>,
    /// The lesson whose points make the closing table.
    debate: Lesson,
    /// Each figure appears on two pages, but is simulated only once.
    markup: Vec<OnceLock<Result<FigureMarkup, String>>>,
}

impl Article {
    /// Reads the built-in article, if a site of these folders has it.
    ///
    /// The format is internal. So a site has the article only if it has the built-in lessons, or an
    /// unchanged copy of the article's text, and if no lesson of its own takes the place of one that
    /// the article needs.
    ///
    /// # Errors
    /// The first mistake in a file.
    pub fn read(
        folders: &[&Folder],
        built_in: &Folder,
        lessons: &[Lesson],
    ) -> Result<Option<Article>, String> {
        let Some(written) = built_in.text(TEXT)? else { return Ok(None) };
        let has_it = |folder: &&Folder| folder.text(TEXT).ok().flatten().as_ref() == Some(&written);
        if !folders.iter().any(has_it) {
            return Ok(None);
        }
        let text: Text = source::parse(built_in, TEXT)?;
        let figures = source::parse::<source::Figures>(built_in, FIGURES)?.figure;
        let scenarios = source::scenarios(built_in)?;
        let lesson = |id: &str| lessons.iter().find(|lesson| lesson.id == id);
        let debate = lesson(&text.debate.lesson).filter(|debate| text.debate.fits(debate));
        let is_taken = scenarios.iter().any(|scenario| lesson(&scenario.id).is_some());
        let has_links = prose::linked_lessons(&text).iter().all(|id| lesson(id).is_some());
        let Some(debate) = debate.filter(|_| has_links && !is_taken).cloned() else {
            return Ok(None);
        };
        let markup = figures.iter().map(|_| OnceLock::new()).collect();
        Ok(Some(Article { text, figures, scenarios, debate, markup }))
    }

    /// Adds the article's page, and one page for each figure and each scenario.
    pub(crate) fn add_pages(
        self: &Arc<Article>,
        files: &mut Files,
        unwritten: &mut Unwritten,
    ) -> Result<(), String> {
        let article = self.clone();
        unwritten.add(ARTICLE, move |shell| article.page(shell));
        for (index, figure) in self.figures.iter().enumerate() {
            let article = self.clone();
            let path = format!("{FIGURE_PAGES}{}.html", figure.id);
            unwritten.add(path, move |shell| {
                Ok(pages::figure_page(
                    &article.figures[index],
                    article.figure_markup(index)?,
                    shell,
                ))
            });
        }
        self.scenarios
            .iter()
            .try_for_each(|scenario| add_scenario(scenario.clone(), files, unwritten))
    }

    /// Simulates every value of a figure, and checks what the figure claims.
    ///
    /// # Errors
    /// A run does not compile, or a claim is false.
    pub fn simulate<'a>(&'a self, figure: &'a FigureSource) -> Result<Simulated<'a>, String> {
        Simulated::of(figure, &self.scenarios)
            .map_err(|why| format!("{FIGURES}: in the figure `{}`, {why}", figure.id))
    }

    /// The SVG file from which the picture for link previews is made.
    ///
    /// # Errors
    /// The first figure cannot be simulated.
    pub fn preview_svg(&self) -> Result<String, String> {
        let first = self.figures.first().ok_or(format!("{FIGURES} has no figure"))?;
        Ok(preview::svg(&self.text.title, &self.simulate(first)?))
    }

    fn page(&self, shell: &Shell<'_>) -> Result<String, String> {
        let figure = |id: &str| {
            if id == DEBATE {
                return debate_table::table(&self.text.debate, &self.debate, &self.figures);
            }
            let index = self.figures.iter().position(|figure| figure.id == id);
            let index = index.ok_or_else(|| format!("{TEXT}: there is no figure `{id}`"))?;
            Ok(self.figure_markup(index)?.in_article())
        };
        pages::article_page(&self.text, &figure, shell)
    }

    fn figure_markup(&self, index: usize) -> Result<&FigureMarkup, String> {
        let write = || Ok(FigureMarkup::of(&self.simulate(&self.figures[index])?));
        self.markup[index].get_or_init(write).as_ref().map_err(Clone::clone)
    }
}
