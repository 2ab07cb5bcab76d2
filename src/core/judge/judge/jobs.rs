//! Finds the section that performs a job, where that is not the one that named it.

use super::Judge;
use crate::judge::ids::Section;

impl Judge {
    /// A job that is named just before a section begins belongs to that section.
    pub(super) fn begin_section(&mut self, section: Section) {
        let task = self.tasks.of(section);
        let named = task.named.filter(|_| task.has_just_named);
        task.section = Some(section);
        let state = self.sections.state(section);
        (state.performs, state.serves[0]) = (named, named);
    }

    /// A call of this section has failed, or has got no answer.
    pub(super) fn note_failed_attempt(&mut self, section: Section) {
        let (task, state) = (self.tasks.of(section), self.sections.get(section));
        task.unconfirmed.fail();
        if task.named.is_some() && state.is_some_and(|state| state.performs == task.named) {
            task.failed_attempt = Some(section);
        }
    }

    /// A later section that writes the same data as a failed attempt tries the same job again.
    pub(super) fn resume_job(&mut self, section: Section) {
        let (task, sections) = (self.tasks.of(section), &self.sections);
        let is_retried = |failed: &mut Section| {
            let both = sections.get(*failed).zip(sections.get(section));
            *failed != section && both.is_some_and(|(old, new)| old.shares_data_with(new))
        };
        if task.failed_attempt.take_if(is_retried).is_some() {
            self.sections.state(section).performs = task.named;
        }
    }
}
