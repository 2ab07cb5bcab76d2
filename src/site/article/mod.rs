//! The articles: pages that explain distributed locks with figures that readers drag.
//!
//! The build simulates every value of each figure's control, and puts the pictures into the page.
//! `static/figure.js` only chooses among them, so an article needs no WebAssembly.
//!
//! | To change | open |
//! |---|---|
//! | the text, a figure's words or range, or its runs | `lessons/article/` |
//! | the code that readers download | `lessons/article/*.py` |
//! | the drawing of the lock service | `lessons/article/lock-service/architecture.svg` |
//! | the keys of those files | `source.rs` |
//! | how a figure is simulated and checked | `simulate.rs` |
//! | a figure's pictures, and its data for the script | `frames.rs` |
//! | a figure's HTML; its control and band | `figure.rs`; `control.rs` |
//! | an article's page, and the page of one figure | `pages.rs` |

mod control;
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
use crate::pages::{ARTICLE, FIGURE_PAGES, LISTINGS, Shell, WALK_THROUGH};
use crate::tools::add_scenario;
use crate::unwritten::Unwritten;
use figure::FigureMarkup;
pub use simulate::{Simulated, Trial};
pub use source::{Article, FigureSource, Section, Text};
use source::{FIRST, LOCK_SERVICE};

/// The articles' sources. They share their figures and scenarios.
pub struct Articles {
    /// The introduction to locks, and the walk-through of a lock service's design.
    pub all: [Article; 2],
    /// The figures.
    pub figures: Vec<FigureSource>,
    /// The scenarios that the figures run. Each gets a page, for *Open in the simulator*.
    pub scenarios: Vec<Lesson>,
    /// Each figure appears on several pages, but is simulated only once.
    markup: Vec<OnceLock<Result<FigureMarkup, String>>>,
}

impl Articles {
    /// Reads the built-in articles, if a site of these folders has them.
    ///
    /// The format is internal, so authors cannot supply their own articles. Returns `None` unless
    /// one of `folders` has the first article's unchanged text, as the built-in folder does. Also
    /// returns `None` if a lesson that the articles need is missing, or if a lesson has the id of
    /// one of their scenarios.
    ///
    /// # Errors
    /// The first mistake in a file.
    pub fn read(
        folders: &[&Folder],
        built_in: &Folder,
        lessons: &[Lesson],
        warnings: &mut Vec<String>,
    ) -> Result<Option<Articles>, String> {
        let first_text = |folder: &Folder| folder.text(&source::text_file(FIRST));
        let Some(written) = first_text(built_in)? else { return Ok(None) };
        let has_it =
            |folder: &&Folder| first_text(folder).ok().flatten().as_ref() == Some(&written);
        if !folders.iter().any(has_it) {
            return Ok(None);
        }
        let all = [
            Article::read(built_in, FIRST, ARTICLE)?,
            Article::read(built_in, LOCK_SERVICE, WALK_THROUGH)?,
        ];
        let mut figures = source::figures(built_in, FIRST)?;
        figures.extend(source::figures(built_in, LOCK_SERVICE)?);
        let scenarios = source::scenarios(built_in)?;
        let lesson = |id: &str| lessons.iter().find(|lesson| lesson.id == id);
        let taken = scenarios.iter().find_map(|scenario| lesson(&scenario.id));
        let mut links = all.iter().flat_map(|article| prose::linked_lessons(&article.text));
        let lacks = links.find(|id| lesson(id).is_none());
        let why = taken.map(|own| format!("a lesson has the id `{}`", own.id));
        if let Some(why) = why.or(lacks.map(|id| format!("they link to the lesson `{id}`"))) {
            warnings.push(format!("The site leaves out the articles, because {why}."));
            return Ok(None);
        }
        let markup = figures.iter().map(|_| OnceLock::new()).collect();
        Ok(Some(Articles { all, figures, scenarios, markup }))
    }

    /// Adds one page for each article, each figure and each scenario, and the listings as files.
    pub(crate) fn add_pages(
        self: &Arc<Articles>,
        files: &mut Files,
        unwritten: &mut Unwritten,
    ) -> Result<(), String> {
        for (index, article) in self.all.iter().enumerate() {
            let articles = self.clone();
            unwritten.add(article.page, move |shell| articles.page(&articles.all[index], shell));
            let listings = article.files.iter().filter(|(name, _)| !pages::is_drawing(name));
            files.extend(
                listings.map(|(name, code)| (format!("{LISTINGS}{name}"), code.clone().into())),
            );
        }
        for (index, figure) in self.figures.iter().enumerate() {
            let (articles, home) = (self.clone(), self.home_of(figure)?.page);
            unwritten.add(format!("{FIGURE_PAGES}{}.html", figure.id), move |shell| {
                let markup = articles.figure_markup(index)?;
                Ok(pages::figure_page(&articles.figures[index], markup, home, shell))
            });
        }
        self.scenarios
            .iter()
            .try_for_each(|scenario| add_scenario(scenario.clone(), files, unwritten))
    }

    /// What the simulator says to a reader who comes from a figure. There is one line for each
    /// place where a figure runs this scenario: its address, a space, and what to try.
    pub(crate) fn invitations(&self, scenario: &str) -> Option<String> {
        let runs_it = |figure: &&FigureSource| {
            figure.designs.iter().any(|design| design.run.split('/').next() == Some(scenario))
        };
        let mut lines = Vec::new();
        for article in &self.all {
            let shown = prose::images(&article.text);
            let figures = self.figures.iter().filter(runs_it).filter(|one| shown.contains(&one.id));
            lines.extend(figures.map(|one| format!("{}#{} {}", article.page, one.id, one.to_try)));
        }
        (!lines.is_empty()).then(|| lines.join("\n"))
    }

    /// The ids of each article's sections and figures, by its page.
    pub(crate) fn anchors(&self) -> impl Iterator<Item = (&'static str, Vec<String>)> {
        self.all.iter().map(|Article { page, text, .. }| {
            let ids = text.sections.iter().flat_map(|one| one.former_ids.iter().chain([&one.id]));
            (*page, ids.cloned().chain(prose::images(text)).collect())
        })
    }

    /// The first article that shows a figure.
    fn home_of(&self, figure: &FigureSource) -> Result<&Article, String> {
        let shows_it = |article: &&Article| prose::images(&article.text).contains(&figure.id);
        let home = self.all.iter().find(shows_it);
        home.ok_or_else(|| format!("no article shows the figure `{}`", figure.id))
    }

    /// Simulates every value of a figure, and checks what the figure claims.
    ///
    /// # Errors
    /// A run does not compile, or a claim is false.
    pub fn simulate<'a>(&'a self, figure: &'a FigureSource) -> Result<Simulated<'a>, String> {
        Simulated::of(figure, &self.scenarios)
            .map_err(|why| format!("in the articles' figure `{}`, {why}", figure.id))
    }

    /// The SVG file from which the picture for an article's link previews is made.
    ///
    /// # Errors
    /// Its first figure cannot be simulated.
    pub fn preview_svg(&self, article: &Article) -> Result<String, String> {
        let figure = |id: &String| self.figures.iter().find(|figure| figure.id == *id);
        let first = prose::images(&article.text).iter().find_map(figure);
        let first = first.ok_or_else(|| format!("{} has no figure", article.page))?;
        Ok(preview::svg(&article.text.title, &self.simulate(first)?))
    }

    fn page(&self, article: &Article, shell: &Shell<'_>) -> Result<String, String> {
        let figure = |id: &str| {
            if let Some(content) = article.files.get(id) {
                return Ok(pages::file_in_text(id, content));
            }
            let index = self.figures.iter().position(|figure| figure.id == id);
            let index =
                index.ok_or_else(|| format!("{}: there is no figure `{id}`", article.page))?;
            Ok(self.figure_markup(index)?.in_article(article.page))
        };
        pages::article_page(article, &figure, shell)
    }

    /// A figure's markup. The figure is simulated on the first call, and the result is cached.
    fn figure_markup(&self, index: usize) -> Result<&FigureMarkup, String> {
        let write = || Ok(FigureMarkup::of(&self.simulate(&self.figures[index])?));
        self.markup[index].get_or_init(write).as_ref().map_err(Clone::clone)
    }
}
