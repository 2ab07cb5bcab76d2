//! Parses the top-level keys of a lesson's TOML front matter.

use lockscope_core::run::link::FIRST_EDITION;
use toml::de::DeTable;

use super::grammar::fault_words;
use super::toml_reader::{Fields, FrontMatterReader, TomlValue};
use super::variants::default_base;
use crate::beat::PictureKind;
use crate::model::{Class, Lesson};

pub const MOST_MENU_FAULTS: usize = 4;
pub const MOST_MINUTES: u32 = 60;

impl FrontMatterReader<'_, '_> {
    /// Reads the TOML tree into a lesson without its text.
    ///
    /// Missing values that the scenario does not need get defaults. The same pass can then find the
    /// scenario's own errors.
    pub(super) fn front(&mut self, table: &DeTable<'_>) -> Option<Lesson> {
        let mut f = Fields::root(table);
        let id = self.required_to_publish(&mut f, "id", Self::id);
        let edition = self.optional(&mut f, "edition", Self::edition).unwrap_or(FIRST_EDITION);
        let title = self.required_to_publish(&mut f, "title", Self::words);
        let minutes = self.required_to_publish(&mut f, "minutes", Self::minutes);
        let class = self.required_to_publish(&mut f, "class", Self::class);
        let covers = self.optional(&mut f, "covers", Self::covers).unwrap_or_default();
        let faults = self.optional(&mut f, "faults", Self::faults).unwrap_or_default();
        let picture = self.optional(&mut f, "picture", Self::picture).unwrap_or_default();
        let hook = self.required_to_publish(&mut f, "hook", Self::words);
        let ask = self.optional(&mut f, "ask", Self::words);
        let say = self.required_to_publish(&mut f, "say", Self::words);
        let scenario = self.required(&mut f, "scenario", Self::scenario);
        let variants = self.required_to_publish(&mut f, "variants", Self::variants);
        let defences = self.optional(&mut f, "defence", Self::defences).unwrap_or_default();
        let predictions = self.optional(&mut f, "predict", Self::predictions).unwrap_or_default();
        let recall = self.optional(&mut f, "recall", Self::recalls).unwrap_or_default();
        let tasks = self.optional(&mut f, "task", Self::tasks_to_do).unwrap_or_default();
        let cards = self.optional(&mut f, "card", Self::cards).unwrap_or_default();
        let debate = self.optional(&mut f, "debate", Self::debate).unwrap_or_default();
        let rulings = self.optional(&mut f, "verdict", Self::rulings).unwrap_or_default();
        let pin = self.optional(&mut f, "pin", Self::pin);
        let race = self.optional(&mut f, "race", Self::race);
        let sweeps = self.optional(&mut f, "sweep", Self::sweeps).unwrap_or_default();
        let evidence = self.optional(&mut f, "evidence", Self::evidence).unwrap_or_default();
        let machines = self.optional(&mut f, "machine", Self::machines).unwrap_or_default();
        let report = self.optional(&mut f, "report", Self::report);
        let teach = self.optional(&mut f, "teach", Self::teach);
        // The playground reads this table itself. Its file must still run like any other.
        if scenario.is_some() && table.contains_key("scenarios") {
            f.get("scenarios");
        }
        // Mark these keys as known. `story_terms.rs` reads them.
        for key in super::story_terms::KEYS {
            f.get(key);
        }
        f.data_names.extend(scenario.iter().flat_map(super::story_terms::data_names));
        self.rest(f);
        Some(Lesson {
            id: id.unwrap_or_default(),
            edition,
            title: title.unwrap_or_default(),
            minutes: minutes.unwrap_or_default(),
            class: class.unwrap_or(Class::Correctness),
            covers,
            faults,
            picture,
            hook: hook.unwrap_or_default(),
            ask,
            say: say.unwrap_or_default(),
            variants: variants.unwrap_or_else(|| vec![default_base()]),
            defences,
            predictions,
            recall,
            tasks,
            cards,
            debate,
            rulings,
            pin,
            race,
            sweeps,
            evidence,
            machines,
            report,
            teach: teach.unwrap_or_default(),
            ..Lesson::of_scenario(scenario?)
        })
    }

    fn edition(&mut self, value: &TomlValue<'_>) -> Option<u32> {
        let edition = u32::try_from(self.whole(value)?).ok().filter(|n| *n > 0);
        if edition.is_none() {
            self.unexpected(value, "an edition: 1, 2, 3 and so on");
        }
        edition
    }

    fn minutes(&mut self, value: &TomlValue<'_>) -> Option<u32> {
        let number = self.whole(value)?;
        let minutes = u32::try_from(number).ok().filter(|n| (1..=MOST_MINUTES).contains(n));
        if minutes.is_none() {
            let message = format!("found {number} minutes, expected 1 to {MOST_MINUTES}");
            self.wrong(value.span().start, message);
        }
        minutes
    }

    fn picture(&mut self, value: &TomlValue<'_>) -> Option<PictureKind> {
        self.choice(value, &PictureKind::ALL, PictureKind::word)
    }

    fn covers(&mut self, value: &TomlValue<'_>) -> Option<Vec<String>> {
        self.list(value, "a list of topic keys such as \"A4\"", |reader, value| {
            reader.words_if(value, is_atom, "a topic key such as \"A4\" or \"B15.1\"")
        })
    }

    fn faults(&mut self, value: &TomlValue<'_>) -> Option<Vec<String>> {
        let faults = self.list(value, "a list of kinds of fault", |reader, value| {
            reader.choice(value, &fault_words(), |word| word).map(String::from)
        })?;
        self.within(value, faults.len(), "kinds of fault", 0..=MOST_MENU_FAULTS)?;
        Some(faults)
    }
}

/// Whether the text is a curriculum id such as `A4` or `B15.1`.
fn is_atom(text: &str) -> bool {
    let Some(rest) = text.strip_prefix(['A', 'B', 'C']) else {
        return false;
    };
    let number = |n: &str| (1..=2).contains(&n.len()) && n.bytes().all(|b| b.is_ascii_digit());
    rest.split('.').count() <= 2 && rest.split('.').all(number)
}
