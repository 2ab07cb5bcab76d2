//! The page's settings, as the browser stores them.

use lockscope_state::page::settings::{ALL, LETTERS, PageSettings};

#[test]
fn settings_survive_the_browser() {
    for setting in ALL {
        assert!(setting.choice(setting.default).is_some(), "{}", setting.key);
        for (word, _) in setting.choices {
            let stored =
                PageSettings::parse(&PageSettings::default().with(setting.key, word).line());
            for other in ALL {
                let expected = if other.key == setting.key { word } else { other.default };
                assert_eq!(stored.get(other), expected);
            }
        }
    }
}

#[test]
fn what_cannot_be_read_keeps_its_default() {
    let parsed = PageSettings::parse("1 theme=pink letters=off = wait stops=on new=1");
    assert!(!parsed.is_on(&LETTERS));
    assert_eq!(parsed.with("letters", "on"), PageSettings::default());
    for strange in ["", "2 theme=dark", "theme=dark", "\u{0}"] {
        assert_eq!(PageSettings::parse(strange), PageSettings::default());
    }
}
