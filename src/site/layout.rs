//! The parts that a site has besides its lessons, and the start page that leads to them.

use std::collections::BTreeSet;
use std::sync::Arc;

use lockscope_lesson::Lesson;
use lockscope_playground::Play;
use lockscope_problem::Problem;

use crate::article::Articles;
use crate::files::Files;
use crate::index_page;
use crate::pages::{Areas, Course, SEARCH_INDEX, search_index};
use crate::scripts::Imports;
use crate::tools::Tools;

/// What the pages' tags need to know of a site, besides its lessons.
pub struct Layout {
    pub course: Course,
    /// The pages of the lessons that are in the course's language. Built-in ones stay English.
    pub translated: BTreeSet<String>,
    pub tools: Tools,
    pub articles: Option<Arc<Articles>>,
    pub problems: Vec<Problem>,
    /// The lessons that the quiz asks about.
    pub quizzed: BTreeSet<String>,
    /// The system of the playground's first tab.
    pub playground: Option<String>,
    /// The modules that the boot script imports.
    pub imports: Imports,
}

impl Layout {
    /// Adds the start page and the search's index.
    pub fn add_start_page(
        &self,
        lessons: &[Lesson],
        play: Option<&Play>,
        files: &mut Files,
    ) -> Result<(), String> {
        let Layout { course, tools, articles, quizzed, .. } = self;
        let texts = articles.as_ref().map_or(&[][..], |articles| &articles.all);
        let (room, has_quiz) = (tools.interview(), !quizzed.is_empty());
        let index = search_index(course, lessons, &tools.all, room, texts, has_quiz);
        files.insert(SEARCH_INDEX.into(), index.into());
        index_page::add(course, &self.areas(lessons), play, files)
    }

    pub fn areas<'a>(&'a self, lessons: &'a [Lesson]) -> Areas<'a> {
        Areas {
            lessons,
            tools: &self.tools.all,
            problems: &self.problems,
            has_article: self.articles.is_some(),
            has_challenges: !self.course.challenges_among(lessons).is_empty(),
        }
    }
}
