//! A lesson without a story, for pages that only show one run.

use lockscope_core::run::{Scenario, link};

use crate::model::{BASE, Class, Lesson, PictureKind, Teach, Variant};
use crate::position::SourceText;

impl Lesson {
    /// The lesson whose only variant is this scenario with these edits.
    #[doc(hidden)]
    pub fn of_run(id: &str, title: &str, scenario: Scenario, edits: &[String]) -> Lesson {
        let edit = |text: &String| SourceText { text: text.clone(), ..SourceText::default() };
        let edits = edits.iter().map(edit).collect();
        let variant =
            Variant { name: BASE.into(), title: title.into(), edits, ..Variant::default() };
        Lesson {
            id: id.into(),
            title: title.into(),
            scenario,
            variants: vec![variant],
            picture: PictureKind::Cluster,
            edition: link::FIRST_EDITION,
            class: Class::Correctness,
            newest_edition: None,
            next: None,
            number: None,
            minutes: 0,
            covers: Vec::new(),
            faults: Vec::new(),
            hook: String::new(),
            ask: None,
            say: String::new(),
            defences: Vec::new(),
            predictions: Vec::new(),
            recall: Vec::new(),
            tasks: Vec::new(),
            cards: Vec::new(),
            debate: Vec::new(),
            rulings: Vec::new(),
            pin: None,
            race: None,
            sweeps: Vec::new(),
            evidence: Vec::new(),
            machines: Vec::new(),
            report: None,
            teach: Teach::default(),
            intro: Vec::new(),
            beats: Vec::new(),
            remember: Vec::new(),
        }
    }
}
