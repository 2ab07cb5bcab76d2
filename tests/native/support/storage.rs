//! An in-memory fake of browser storage with a quota.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use lockscope_state::saved_work::store::TextStorage;

/// The storage of one browser. It outlives the tabs.
pub struct Browser {
    pub texts: RefCell<BTreeMap<String, String>>,
    /// The quota in bytes, including keys.
    pub room: Cell<usize>,
}

impl Default for Browser {
    fn default() -> Browser {
        Browser { texts: RefCell::default(), room: Cell::new(5_000_000) }
    }
}

impl Browser {
    /// A storage that already holds one entry.
    pub fn with(name: &str, text: &str) -> Browser {
        let browser = Browser::default();
        browser.texts.borrow_mut().insert(name.into(), text.into());
        browser
    }

    pub fn letters(&self) -> usize {
        self.texts.borrow().iter().map(|(name, text)| name.len() + text.len()).sum()
    }
}

impl TextStorage for Browser {
    fn names(&self) -> Vec<String> {
        self.texts.borrow().keys().cloned().collect()
    }

    fn get(&self, name: &str) -> Option<String> {
        self.texts.borrow().get(name).cloned()
    }

    fn set(&self, name: &str, text: &str) -> bool {
        let before = self.get(name).map_or(0, |old| name.len() + old.len());
        let fits = self.letters() - before + name.len() + text.len() <= self.room.get();
        if fits {
            self.texts.borrow_mut().insert(name.into(), text.into());
        }
        fits
    }

    fn remove(&self, name: &str) {
        self.texts.borrow_mut().remove(name);
    }
}
