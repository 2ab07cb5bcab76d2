//! What a problem's page gets, and its links.

use lockscope_problem::Problem;
use lockscope_site::Folder;
use lockscope_state::problem::{PackedProblem, ProblemLink, stage_of};

fn problems() -> Vec<Problem> {
    Folder::Disk(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons").into()).problems().unwrap()
}

#[test]
fn each_problem_arrives_whole_and_has_a_stage() {
    for problem in problems() {
        assert!(stage_of(&problem, &problem.starters(), None).unwrap().cluster().is_some());
        let packed = PackedProblem { problem, ladder: Vec::new(), lesson: None };
        assert_eq!(PackedProblem::unpack(&packed.pack()), Ok(packed));
    }
}

#[test]
fn a_link_carries_any_text_and_notices_a_cut() {
    let problem = problems().into_iter().find(|problem| problem.roles.len() == 2).unwrap();
    let programs = ["a + b &program=1 # 100%\n\tü".to_owned(), "?x=\"y\"".into()];
    let route = ProblemLink::route(&problem.id, &programs, false);
    for whole in [route.clone(), route.replace('&', "&amp;")] {
        let link = ProblemLink::read(&whole, &problem);
        assert_eq!((link.programs, link.note), (programs.to_vec(), None));
    }
    for length in route.find('&').unwrap()..route.len() {
        let link = ProblemLink::read(&route[..length], &problem);
        assert!(link.note.is_some(), "{}", &route[..length]);
        assert_eq!(link.first_programs(&problem).len(), 2);
    }
}
