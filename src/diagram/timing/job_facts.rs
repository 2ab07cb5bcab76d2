//! How often a scheduled job has taken effect.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_narrate::{self as narrate, Schedule};

use super::coordinates::Span;
use super::story_facts::{Look, Note, StoryFacts};

impl StoryFacts {
    /// Adds a lane that shows how often a scheduled job has run. A job that writes counts at the
    /// first accepted write of its section, and any other job counts at once.
    pub(super) fn add_job(&mut self, run: &Run, Schedule { job, due }: &Schedule) {
        let Some(number) = run.names().jobs.iter().position(|name| name == job) else { return };
        let lane = self.add_lane(job, false);
        let texts = vec![format!("{job} is due {due}"), due.clone()];
        self.notes.push(Note { at: Micros::ZERO, texts });
        let since = |from| Span { from, to: run.end };
        self.begin(
            lane,
            since(Micros::ZERO),
            vec!["due, and not done".into(), "due".into()],
            Look::Plain,
        );
        let (mut named, mut count) = (Vec::new(), 0);
        for event in &run.record.events {
            let client = match event.note() {
                Some(&Testimony::Job { section, job, writes, .. })
                    if usize::from(job) == number =>
                {
                    if writes {
                        named.push(section);
                        continue;
                    }
                    section.client
                }
                Some(Testimony::Accept(op, ..)) if named.contains(&op.section) => {
                    named.retain(|section| *section != op.section);
                    op.section.client
                }
                _ => continue,
            };
            count += 1;
            let (times, look) = match count {
                1 => ("once".into(), Look::Owned(client)),
                2 => ("twice".into(), Look::Wrong),
                _ => (format!("{count} times"), Look::Wrong),
            };
            let by = if count == 1 {
                format!(", by {}", narrate::short_name(run, client))
            } else {
                String::new()
            };
            self.begin(
                lane,
                since(event.at),
                vec![format!("done {times}{by}"), format!("done {times}"), times],
                look,
            );
        }
    }
}
