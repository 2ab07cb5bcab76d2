//! The learner's settings, which the browser remembers as one line of text.
//!
//! To add one, define it here and list it in [`ALL`]. The help dialog then offers it, the browser
//! stores it, and the root element gets the attribute `data-KEY` for the style sheets.

/// The format version. The parser ignores lines of other versions.
const VERSION: &str = "1";

/// Something that the learner can choose under *Settings* in the help dialog.
#[derive(Debug)]
pub struct Setting {
    /// Its name in the stored line, without spaces.
    pub key: &'static str,
    /// Its name in the dialog.
    pub label: &'static str,
    /// Each stored value with its label, or [`ON_OFF`] for a switch.
    pub choices: &'static [(&'static str, &'static str)],
    /// The stored value until the learner chooses.
    pub default: &'static str,
}

/// The choices of a switch.
pub const ON_OFF: &[(&str, &str)] = &[("on", ""), ("off", "")];

/// The colour theme. `static/theme.js` reads it too.
pub const THEME: Setting = Setting {
    key: "theme",
    label: "Colours",
    choices: &[("auto", "System default"), ("light", "Light"), ("dark", "Dark")],
    default: "auto",
};

/// Whether to leave out animation.
pub const MOTION: Setting = Setting {
    key: "motion",
    label: "Motion",
    choices: &[("auto", "System default"), ("reduced", "Reduced")],
    default: "auto",
};

/// How much a screen reader hears.
const VERBOSITY: Setting = Setting {
    key: "telling",
    label: "Tell a screen reader",
    choices: &[("off", "Nothing"), ("decisions", "Decisions"), ("events", "Every event")],
    default: "events",
};

/// Whether single-character shortcuts work. `static/home.js` reads it too.
pub const LETTERS: Setting =
    Setting { key: "letters", label: crate::strings::LETTERS, choices: ON_OFF, default: "on" };

/// Whether a story shows all controls, and not only those that its part asks for.
pub const EXPLORE: Setting = Setting {
    key: "explore",
    label: "Explore: show all controls",
    choices: ON_OFF,
    default: "off",
};

/// All settings, in the order of the dialog.
pub const ALL: &[Setting] = &[THEME, MOTION, VERBOSITY, LETTERS, EXPLORE];

impl Setting {
    /// The choice with this stored value, if there is one.
    pub fn choice(&self, word: &str) -> Option<&'static str> {
        self.choices.iter().map(|(value, _)| *value).find(|value| *value == word)
    }
}

/// The verbosity of screen reader announcements.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verbosity {
    /// Announces nothing.
    Off,
    /// Announces decisions.
    Decisions,
    /// Announces every step.
    Events,
}

/// The value of each setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PageSettings([&'static str; ALL.len()]);

impl Default for PageSettings {
    fn default() -> PageSettings {
        PageSettings(std::array::from_fn(|index| ALL[index].default))
    }
}

impl PageSettings {
    /// Parses a line. Invalid entries keep their defaults, because other software may have written
    /// the line.
    pub fn parse(line: &str) -> PageSettings {
        let mut words = line.split(' ');
        if words.next() != Some(VERSION) {
            return PageSettings::default();
        }
        let pairs = words.filter_map(|word| word.split_once('='));
        pairs.fold(PageSettings::default(), |settings, (key, word)| settings.with(key, word))
    }

    /// The line that [`PageSettings::parse`] reads.
    pub fn line(self) -> String {
        let pairs = ALL.iter().zip(self.0);
        pairs.fold(VERSION.into(), |line, (setting, word)| format!("{line} {}={word}", setting.key))
    }

    /// The same settings with one changed. An unknown key or value changes nothing.
    #[must_use]
    pub fn with(mut self, key: &str, word: &str) -> PageSettings {
        for (setting, value) in ALL.iter().zip(&mut self.0) {
            if setting.key == key {
                *value = setting.choice(word).unwrap_or(value);
            }
        }
        self
    }

    /// A setting's stored value.
    pub fn get(self, setting: &Setting) -> &'static str {
        let index = ALL.iter().position(|known| known.key == setting.key);
        index.map_or(setting.default, |index| self.0[index])
    }

    /// Whether a switch is on.
    pub fn is_on(self, switch: &Setting) -> bool {
        self.get(switch) == "on"
    }

    /// How much a screen reader hears.
    pub fn verbosity(self) -> Verbosity {
        match self.get(&VERBOSITY) {
            "off" => Verbosity::Off,
            "decisions" => Verbosity::Decisions,
            _ => Verbosity::Events,
        }
    }
}
