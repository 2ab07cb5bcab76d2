//! User settings, serialised as one line of text for browser storage.
#![allow(deprecated, reason = "stored settings still have `wait`")]

/// The format version. The parser ignores lines of other versions.
const VERSION: &str = "1";

/// The colour theme.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Theme {
    /// Follows the system setting.
    #[default]
    Auto,
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
}

/// The motion preference.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Motion {
    /// Follows the system setting.
    #[default]
    Auto,
    /// No animation.
    Reduced,
}

/// The verbosity of screen reader announcements.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Verbosity {
    /// Announces nothing.
    Off,
    /// Announces decisions.
    Decisions,
    /// Announces every step.
    #[default]
    Events,
}

/// A setting whose values each have a stored name.
pub trait NamedValues: Copy + PartialEq + 'static {
    /// All values with their names, in display order.
    const ALL: &'static [(Self, &'static str)];

    /// The value's stored name.
    fn word(self) -> &'static str {
        Self::ALL.iter().find(|v| v.0 == self).map_or("", |v| v.1)
    }

    /// Parses a stored name.
    fn of(word: &str) -> Option<Self> {
        Self::ALL.iter().find(|v| v.1 == word).map(|v| v.0)
    }
}

impl NamedValues for Theme {
    const ALL: &'static [(Theme, &'static str)] =
        &[(Theme::Auto, "auto"), (Theme::Light, "light"), (Theme::Dark, "dark")];
}

impl NamedValues for Motion {
    const ALL: &'static [(Motion, &'static str)] =
        &[(Motion::Auto, "auto"), (Motion::Reduced, "reduced")];
}

impl NamedValues for Verbosity {
    const ALL: &'static [(Verbosity, &'static str)] = &[
        (Verbosity::Off, "off"),
        (Verbosity::Decisions, "decisions"),
        (Verbosity::Events, "events"),
    ];
}

impl NamedValues for bool {
    const ALL: &'static [(bool, &'static str)] = &[(true, "on"), (false, "off")];
}

/// All settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PageSettings {
    /// The colour theme.
    pub theme: Theme,
    /// The motion preference.
    pub motion: Motion,
    /// The verbosity of screen reader announcements.
    pub verbosity: Verbosity,
    /// Whether single-character shortcuts are enabled.
    pub letters: bool,
    /// Has no effect.
    #[deprecated(since = "0.4.0", note = "every part waits for a press")]
    pub wait: bool,
    /// Whether the learner left the workbench open. The page ignores it: each lesson opens without.
    pub workbench: bool,
}

impl Default for PageSettings {
    fn default() -> PageSettings {
        PageSettings {
            theme: Theme::Auto,
            motion: Motion::Auto,
            verbosity: Verbosity::Events,
            letters: true,
            wait: false,
            workbench: false,
        }
    }
}

impl PageSettings {
    /// Parses a line. Invalid entries keep their defaults, because other software may have written
    /// the line.
    pub fn parse(line: &str) -> PageSettings {
        let mut settings = PageSettings::default();
        let mut words = line.split(' ');
        if words.next() != Some(VERSION) {
            return settings;
        }
        for (key, word) in words.filter_map(|w| w.split_once('=')) {
            match key {
                "theme" => take(&mut settings.theme, word),
                "motion" => take(&mut settings.motion, word),
                "telling" => take(&mut settings.verbosity, word),
                "letters" => take(&mut settings.letters, word),
                "wait" => take(&mut settings.wait, word),
                "workbench" => take(&mut settings.workbench, word),
                _ => {}
            }
        }
        settings
    }

    /// The line that [`PageSettings::parse`] reads.
    pub fn line(self) -> String {
        let PageSettings { theme, motion, verbosity, letters, wait, workbench } = self;
        let words = [
            VERSION,
            " theme=",
            theme.word(),
            " motion=",
            motion.word(),
            " telling=",
            verbosity.word(),
            " letters=",
            letters.word(),
            " wait=",
            wait.word(),
            " workbench=",
            workbench.word(),
        ];
        words.concat()
    }
}

fn take<T: NamedValues>(place: &mut T, word: &str) {
    if let Some(value) = T::of(word) {
        *place = value;
    }
}

#[cfg(test)]
mod tests {
    use super::{Motion, NamedValues, PageSettings, Theme, Verbosity};

    #[test]
    fn settings_survive_the_browser() {
        for (theme, _) in Theme::ALL {
            for (motion, _) in Motion::ALL {
                for (verbosity, _) in Verbosity::ALL {
                    for (letters, wait, workbench) in [(true, false, true), (false, true, false)] {
                        let (theme, motion, verbosity) = (*theme, *motion, *verbosity);
                        let all =
                            PageSettings { theme, motion, verbosity, letters, wait, workbench };
                        assert_eq!(PageSettings::parse(&all.line()), all);
                    }
                }
            }
        }
    }

    #[test]
    fn what_cannot_be_read_keeps_its_default() {
        let parsed = PageSettings::parse("1 theme=pink letters=off = wait stops=on new=1");
        assert_eq!(parsed, PageSettings { letters: false, ..PageSettings::default() });
        for strange in ["", "2 theme=dark", "theme=dark", "\u{0}"] {
            assert_eq!(PageSettings::parse(strange), PageSettings::default());
        }
    }
}
