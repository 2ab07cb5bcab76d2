//! Scenarios on PostgreSQL, and a check of their runs.

use lockscope_core::run::{NodeKind, ResourceSpec, Run, rules_behind};
use lockscope_core::sim::{EventId, What};
use lockscope_lesson::Assertion;
use lockscope_narrate as narrate;

use super::{Case, lines};

/// An account of 100 inside the database.
pub fn database() -> Case {
    Case::new(&[("balance", 100)]).system("postgres")
}

/// A and B run a program in which `$` is their deposit, 10 and 20.
pub fn deposits(program: &str) -> Case {
    let (a, b) = (program.replace('$', "10"), program.replace('$', "20"));
    database().client("client-a", "0s", &a).client("client-b", "500ms", &b)
}

impl Case {
    pub fn table(mut self, name: &str, columns: &str) -> Case {
        self.scenario.tables.insert(name.into(), lines(columns));
        self
    }

    /// Adds a first row to a table.
    pub fn row(mut self, table: &str, values: &[(&str, i64)]) -> Case {
        let row = values.iter().map(|(column, value)| (column.to_string(), *value)).collect();
        self.scenario.rows.entry(table.into()).or_default().push(row);
        self
    }

    /// Adds a resource outside the database, with one cell that starts at 0.
    pub fn outside(mut self, id: &str, cell: &str) -> Case {
        let cells = [(cell.to_string(), 0)].into();
        self.scenario.resources.insert(id.into(), ResourceSpec { label: None, cells, lock: None });
        self
    }

    #[track_caller]
    pub fn shows(&self, assertions: &str) -> Run {
        let run = self.run();
        assert!(run.unused_edits.is_empty(), "{:?}", run.unused_edits);
        assert_shows(&run, assertions);
        run
    }
}

/// Tests assertions as lessons write them, and that each act of a server has a sentence and a rule.
#[track_caller]
pub fn assert_shows(run: &Run, assertions: &str) {
    for text in lines(assertions) {
        if let Err(why) = Assertion::parse(&text, run.names()).expect(&text).test_with_searches(run)
        {
            panic!("{text}: {why}\n{}", narrate::log(run));
        }
    }
    for (id, event) in (0..).map(EventId).zip(&run.record.events) {
        let acts = matches!(event.what, What::Note(_) | What::Send(..));
        if acts && run.names().node(event.node).kind == NodeKind::Service {
            let sentence = narrate::sentence(run, id);
            assert!(!sentence.contains('{') && !rules_behind(run, id).is_empty(), "{sentence}");
        }
    }
}
