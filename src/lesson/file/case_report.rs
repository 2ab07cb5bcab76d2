//! Parses the front matter's `[report]` table, which names the public report behind a case study.

use super::toml_reader::{FrontMatterReader, TomlValue};
use crate::evidence::{CaseReport, is_address};

impl FrontMatterReader<'_, '_> {
    pub(super) fn report(&mut self, value: &TomlValue<'_>) -> Option<CaseReport> {
        let mut f = self.table(value, "`[report]`")?;
        let thread = self.required(&mut f, "thread", |reader, value| {
            let wanted = "a public thread such as \"owner/project#123\", \"KAFKA-123\" or an address \
                          that begins with `https://`";
            reader.words_if(value, is_thread, wanted)
        });
        let symptom = self.required(&mut f, "symptom", Self::words);
        self.rest(f);
        Some(CaseReport { thread: thread?, symptom: symptom? })
    }
}

/// Whether the text is a forge reference (`owner/project#123`), a Jira key (`KAFKA-123`) or a URL.
fn is_thread(text: &str) -> bool {
    let digits = |s: &str| !s.is_empty() && s.bytes().all(|b| b.is_ascii_digit());
    let capital = |b: u8| b.is_ascii_uppercase() || b.is_ascii_digit() || b == b'_';
    let is_key = text.split_once('-').is_some_and(|(project, number)| {
        project.starts_with(|c: char| c.is_ascii_uppercase())
            && project.bytes().all(capital)
            && digits(number)
    });
    if is_key || is_address(text) {
        return true;
    }
    let name = |s: &str| {
        let good = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
        s.chars().all(good) && s.contains(|c: char| c.is_ascii_alphanumeric())
    };
    text.split_once('#').is_some_and(|(project, number)| {
        digits(number)
            && project.split_once('/').is_some_and(|(owner, project)| name(owner) && name(project))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_thread_is_a_number_a_key_or_an_address_and_only_some_are_links() {
        for (thread, address) in [
            ("owner/project#12", Some("https://github.com/owner/project/issues/12")),
            ("https://lists.example.org/x?y=1", Some("https://lists.example.org/x?y=1")),
            ("http://example.org/", Some("http://example.org/")),
            ("KAFKA-123", None),
        ] {
            assert!(is_thread(thread), "{thread}");
            let report = CaseReport { thread: thread.into(), symptom: String::new() };
            assert_eq!(report.address().as_deref(), address);
        }
        for other in ["javascript:alert(1)", "https://", "http://a b", "https://a\"", "KAFKA-", "x"]
        {
            assert!(!is_thread(other), "{other}");
        }
    }
}
