//! Finding the clients' letters in a sentence.

use lockscope_state::page::client_letters::{Piece, pieces};

#[test]
fn clients_are_told_from_articles() {
    for marked in [
        "A lease ends while [A] sleeps.",
        "[A] pauses. [B] and [C] wait. A process can stop.",
        "[A]’s write is late. A client’s clock is wrong. [A] is back.",
        "A Redis node runs DEL. Pause [A]",
        "Next: A GC pause",
    ] {
        let text = marked.replace(['[', ']'], "");
        let found = pieces(&text).into_iter().map(|piece| match piece {
            Piece::Words(words) => words.to_owned(),
            Piece::Client(letter) => format!("[{letter}]"),
        });
        assert_eq!(String::from_iter(found), marked);
    }
}
