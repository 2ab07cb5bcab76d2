//! Reading addresses.

use lockscope_lesson::Level;
use lockscope_state::Destination;
use lockscope_state::links::address::{Route, is_local};

#[test]
fn only_the_own_computer_is_local() {
    for url in ["http://localhost/", "http://127.0.0.1:8080/a.html", "http://[::1]:80/"] {
        assert!(is_local(url), "{url}");
    }
    for url in ["https://localhost.example.org/", "https://example.org/localhost"] {
        assert!(!is_local(url), "{url}");
    }
}

#[test]
fn addresses_lead_somewhere_or_say_that_they_do_not() {
    assert_eq!(Route::parse(""), Route::Home);
    assert_eq!(Route::parse("#/"), Route::Home);
    let lesson = |id: &str, place| Route::Lesson { id: id.into(), place };
    let edits = vec!["set x y".into(), "drop a>b#1".into()];
    let (variant, level) = (Some("c".into()), Some(Level::Help));
    let all = Destination {
        edition: Some(1),
        variant,
        edits: Some(edits),
        event: Some(7),
        present: true,
        level,
        unread: vec!["new=1".into()],
        ..Destination::default()
    };
    let address =
        "#/lesson/a-b?run=c&edits=set+x+y;drop+a%3Eb%231&level=help&event=7&new=1&present=1";
    assert_eq!(Route::parse(address), lesson("a-b", all));
    for unknown in ["#some-run", "#/lesson/", "#/lesson/../x", "#/lesson/%00", "#/sandbox"] {
        assert!(matches!(Route::parse(unknown), Route::Unknown(_)), "{unknown}");
    }
}
