//! Links and saved work stay with the edition that they were made on.

use lockscope_core::sim::Micros;
use lockscope_state::action::{EditAction, PlaybackAction};
use lockscope_state::links::address::Route;
use lockscope_state::saved_work::key::SavedKey;
use lockscope_state::saved_work::store::{SavedStore, StorageStatus, TextStorage, import_summary};
use lockscope_state::{Action, Destination, State};

use super::support::{opened, race, race_in_workbench, race_lesson};
use crate::support::storage::Browser;

/// Opens one of three editions.
fn edition(edition: u32) -> State {
    let mut lesson = race_lesson();
    (lesson.edition, lesson.newest_edition) = (edition, (edition < 3).then_some(3));
    opened(lesson)
}

fn edited(state: &State, edit: &str) -> State {
    state.after(Action::Edit(EditAction::Add(edit.into())))
}

fn destination(address: &str) -> Destination {
    let Route::Lesson { place, .. } = Route::parse(address) else { panic!("{address}") };
    place
}

fn reopened(address: &str) -> State {
    let state = State::open(race_lesson(), &destination(address)).expect("it runs");
    assert!(state.page.link_notes().is_empty(), "{:?}", state.page.link_notes());
    state
}

#[test]
fn the_address_reopens_its_edition() {
    for number in 1..=3 {
        for state in [edition(number), edited(&edition(number), "at 5s crash client-b")] {
            assert_eq!(destination(&Route::of(&state)).edition, Some(number));
        }
    }
}

#[test]
fn the_address_keeps_a_time_between_two_events() {
    let time = Micros::from_millis(4_784);
    let state = race_in_workbench().after(Action::Playback(PlaybackAction::Seek(time)));
    assert_eq!(state.head().at, time);
    assert_eq!(reopened(&Route::of(&state)).head(), state.head());
    assert_eq!(reopened("#/lesson/x?time=4.784s").head(), state.head());
    assert_eq!(reopened("#/lesson/x?event=3&time=1h").head(), state.show().head(Some(3)));
}

#[test]
fn each_edition_keeps_its_own_work_and_lists_the_others() {
    let first = edited(&edition(1), "at 5s cut {client-a}|{lock-service}");
    let second = edited(&edition(2), "at 6s crash client-b");
    let (mut store, browser) = (SavedStore::default(), Browser::default());
    store.keep(&browser, &first.saved_key(), &first.to_keep(1));
    let stored = browser.get("lockscope.kept.lease-expiration").expect("the released key");
    assert!(stored.starts_with(r#"{"lockscope":2,"#), "an older page can read it");
    store.keep(&browser, &second.saved_key(), &second.to_keep(1));
    assert_eq!(browser.get("lockscope.kept.lease-expiration"), Some(stored));

    let (file, elsewhere) = (store.file(&browser), Browser::default());
    let came = SavedStore::default().load(&elsewhere, file.as_bytes()).expect("it can be read");
    assert_eq!(
        import_summary(&came, &second.saved_key(), true),
        "Loaded: 2 runs in another version of this lesson; 2 runs in this lesson."
    );
    let others = |key: &str| SavedStore::default().other_editions(&elsewhere, key);
    let editions: Vec<u32> = others("lease-expiration.3").iter().map(|o| o.edition).collect();
    assert_eq!(editions, [1, 1, 2, 2]);
    assert!(others("lease-expiration.file").is_empty() && others("lease").is_empty());
    let address = others(&second.saved_key())[1].address("lease-expiration");
    assert_eq!(destination(&address).edition, Some(1));
    assert_eq!(reopened(&address).run_key(), first.run_key());
}

#[test]
fn unreadable_work_of_another_edition_is_left_alone() {
    let (mut store, browser) = (SavedStore::default(), Browser::with("lockscope.kept.x.2", "?"));
    assert_eq!(store.other_editions(&browser, "x"), []);
    store.keep(&browser, "x", &race().to_keep(1));
    assert_eq!(store.keeping, StorageStatus::All);
    assert_eq!(browser.get("lockscope.kept.x.2").as_deref(), Some("?"));
}

#[test]
fn a_key_has_one_spelling() {
    for key in ["", ".2", "x.", "x.0", "x.1", "x.02", "x.+2", "x.2.file", "X"] {
        assert_eq!(SavedKey::parse(key), None, "{key}");
    }
}
