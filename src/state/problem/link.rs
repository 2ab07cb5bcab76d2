//! A link to a problem, which may carry programs.

use lockscope_core::run::link::{decode, encode};
use lockscope_editor::Mistake;
use lockscope_problem::Problem;

use super::packed::page_id;
use crate::links::address::checksum;
use crate::strings::problem as strings;

/// What a link asks of a problem's page.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct ProblemLink {
    /// One program for each role, or none.
    pub programs: Vec<String>,
    /// Whether the page attacks the programs at once.
    pub attacks: bool,
    /// The id of the interview question that has led here.
    pub question: Option<String>,
    /// What is wrong with the link.
    pub note: Option<String>,
}

impl ProblemLink {
    /// Reads a route. A link whose programs cannot be used opens the plain problem, with a note.
    pub fn read(route: &str, problem: &Problem) -> ProblemLink {
        let query = route.split_once('?').map_or("", |(_, query)| query);
        // Some programs escape `&` as an HTML entity.
        let pairs = query.split('&').map(|pair| pair.trim_start_matches("amp;"));
        let (mut link, mut sum) = (ProblemLink::default(), None);
        for (key, value) in pairs.filter_map(|pair| pair.split_once('=')) {
            match key {
                "program" => link.programs.push(decode(value).replace('\r', "")),
                "attack" => link.attacks = value == "1",
                "question" => link.question = Some(decode(value)),
                "sum" => sum = Some(value),
                _ => {}
            }
        }
        if let Some(mistake) = link.programs.iter().find_map(|text| Mistake::of_size(text)) {
            let note = Some(strings::link_refused(&mistake.message));
            return ProblemLink { note, ..ProblemLink::default() };
        }
        if sum.is_some_and(|sum| sum != checksum(&link.programs)) {
            link.note = Some(strings::LINK_CUT_OFF.into());
        }
        if !link.programs.is_empty() {
            link.programs.resize(problem.roles.len(), String::new());
        }
        link
    }

    /// The route that carries these programs. The checksum comes first, so that it outlasts a cut.
    pub fn route(problem_id: &str, programs: &[String], attacks: bool) -> String {
        let mut route = format!("#/lesson/{}?sum={}", page_id(problem_id), checksum(programs));
        route.extend(programs.iter().map(|program| format!("&program={}", encode(program))));
        route + if attacks { "&attack=1" } else { "" }
    }

    /// The name under which the browser keeps what is typed for a role. A linked program has its
    /// own, so that it never replaces the learner's.
    pub fn draft_key(&self, problem: &Problem, role: usize) -> String {
        let own = format!("{}.{}", page_id(&problem.id), problem.roles[role].name);
        if self.programs.is_empty() { own } else { format!("{own}.{}", checksum(&self.programs)) }
    }

    /// The programs before anything is typed.
    pub fn first_programs(&self, problem: &Problem) -> Vec<String> {
        if self.programs.is_empty() { problem.starters() } else { self.programs.clone() }
    }
}
