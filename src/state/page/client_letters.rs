//! Finds the clients' letters in an English sentence, so that a translator leaves them alone.

/// Words that follow the client A and never the article, besides verbs that end in `s`.
const AFTER_A_CLIENT: &str = "and or can cannot could did had may must will would never now \
    still then also only already just got took wrote sent found saw kept went asked";

/// A stretch of a sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Piece<'t> {
    /// Words to translate.
    Words(&'t str),
    /// A letter from `A` to `E` that names a client.
    Client(&'t str),
}

/// The text in pieces. In `A lease ends while A sleeps`, only the second `A` is a client.
pub fn pieces(text: &str) -> Vec<Piece<'_>> {
    let (mut pieces, mut start) = (Vec::new(), 0);
    for (index, letter) in text.match_indices(|letter| ('A'..='E').contains(&letter)) {
        let (before, after) = (&text[..index], &text[index + 1..]);
        let is_word =
            !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric);
        if is_word && !(letter == "A" && is_article(before, after)) {
            pieces.extend([Piece::Words(&text[start..index]), Piece::Client(letter)]);
            start = index + 1;
        }
    }
    pieces.push(Piece::Words(&text[start..]));
    pieces.retain(|piece| *piece != Piece::Words(""));
    pieces
}

/// Whether an `A` between these texts is the article: it begins a sentence, and no verb or the like
/// follows.
fn is_article(before: &str, after: &str) -> bool {
    let before = before.trim_end();
    let begins_sentence = !before.ends_with(|last: char| last.is_alphanumeric() || last == ',');
    let Some(rest) = after.strip_prefix(' ') else { return false };
    let next = rest.split([' ', ',', '.']).next().unwrap_or_default();
    let is_verb =
        next.ends_with('s') && !["ss", "’s", "is", "us"].iter().any(|end| next.ends_with(end));
    let follows_a_client =
        is_verb || next == "is" || AFTER_A_CLIENT.split(' ').any(|word| word == next);
    begins_sentence && !follows_a_client
}
