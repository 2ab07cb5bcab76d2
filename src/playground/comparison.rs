//! The stop after the first stories, with a table of how their locks differ.

use lockscope_cluster::Caption;
use lockscope_diagram::{Element, tag, text_tag};
use lockscope_narrate::{Tone, isolated};

use crate::scenario::Playground;

/// Each tab's title, and the facts of its first story: a row's heading, and the tab's cell in it.
#[derive(Debug)]
pub struct Comparison<'p>(Vec<(&'p str, &'p [[String; 2]])>);

impl Playground {
    /// `None` unless there are several tabs, and each one's first story has facts.
    pub(crate) fn comparison(&self) -> Option<Comparison<'_>> {
        let columns = self.lesson.variants.iter().enumerate().map(|(tab, variant)| {
            let facts = &self.first_story(tab)?.facts;
            (!facts.is_empty()).then_some((&*variant.title, &facts[..]))
        });
        Option::<Vec<_>>::from_iter(columns).filter(|all| all.len() > 1).map(Comparison)
    }
}

impl Comparison<'_> {
    /// The words beside the table. [`check`](crate::check) has seen each tab fail so.
    pub(crate) fn caption() -> Caption {
        Caption {
            tone: Tone::Calm,
            title: "Each of these locks can fail if its holder pauses beyond the timeout.".into(),
            text: "The holder can pause right after it has checked its lock. So only the storage \
 can stop its write."
                .into(),
        }
    }

    /// The table, with a column for each tab. The first tab decides the rows.
    pub fn markup(&self) -> Element {
        let heading = |scope, words: &str| text_tag("th", "", isolated(words)).with("scope", scope);
        let titles = self.0.iter().map(|(title, _)| heading("col", title));
        let rows = self.0[0].1.iter().map(|[row, _]| {
            let cells = self.0.iter().map(|(_, facts)| {
                let fact = facts.iter().find(|fact| fact[0] == *row);
                text_tag("td", "", isolated(fact.map_or("", |fact| &fact[1])))
            });
            tag("tr", "", [heading("row", row)]).holding(cells)
        });
        let head = tag("tr", "", [tag("td", "", [])]).holding(titles);
        tag("table", "compared-locks", [tag("thead", "", [head]), tag("tbody", "", rows)])
    }
}
