//! Formats tokens, times, numbers and lists for display.

use lockscope_core::judge::{Operation, Token};
use lockscope_core::run::{Names, Run};
use lockscope_core::sim::{Halt, Local, Micros};
use lockscope_core::systems::{Body, NumberFormat};

/// Formats a token for display.
pub fn figure(names: &Names, token: Token) -> String {
    // A program or an edit can send a small number of its own, which `(0,1)` would show as a zxid.
    if names.mixes_tokens && i32::try_from(token.0).is_ok() {
        return token.0.to_string();
    }
    match names.wording.token_format {
        // A token is easier to compare as one number. The epoch matters only once it has changed,
        // or beside such numbers. An ensemble's first epoch is 1, and a single server's is 0.
        NumberFormat::Pair if !names.mixes_tokens && (0..=1).contains(&(token.0 >> 32)) => {
            (token.0 & i64::from(u32::MAX)).to_string()
        }
        format => written(format, token.0),
    }
}

/// The token on a message, with its name: `czxid 6`, `token 1`. `op` is the message's operation.
/// A number that a program sends with `fence` need not be the one that came with its lock.
pub fn named_token(run: &Run, op: Option<&Operation>, token: Token) -> String {
    let name = if op.is_some_and(|op| op.fenced) { "token" } else { run.names().wording.token };
    format!("{name} {}", figure(run.names(), token))
}

/// Formats the number of a replicated change for display.
pub fn change(names: &Names, number: i64) -> String {
    written(names.wording.change_format, number)
}

/// Formats the number in a message: a change number in replication messages, otherwise a token.
pub fn carried(names: &Names, body: &Body) -> Option<String> {
    let among = names.deployment.replicates(body.name);
    body.token.map(|token| if among { change(names, token.0) } else { figure(names, token) })
}

fn written(figures: NumberFormat, number: i64) -> String {
    match figures {
        NumberFormat::Decimal => number.to_string(),
        NumberFormat::Hex => hex(number),
        NumberFormat::Pair => format!("({},{})", number >> 32, number & i64::from(u32::MAX)),
    }
}

/// Formats a number in hexadecimal, as real tools print it.
pub(super) fn hex(number: i64) -> String {
    format!("0x{number:x}")
}

/// An ordinal: `first`, `second`.
pub fn ordinal(which: impl Into<u32>) -> String {
    match which.into() {
        1 => "first".into(),
        2 => "second".into(),
        3 => "third".into(),
        n => match (n % 10, n / 10 % 10) {
            (1, 0 | 2..) => format!("{n}st"),
            (2, 0 | 2..) => format!("{n}nd"),
            (3, 0 | 2..) => format!("{n}rd"),
            _ => format!("{n}th"),
        },
    }
}

/// Formats a time: `12.40 s`, or `12.345 s` if two decimals would hide a difference.
///
/// Digits beyond a millisecond are truncated, not rounded. So an earlier time never reads as a
/// later one.
pub fn moment(at: Micros) -> String {
    moment_with(at, if fits_two_decimals(at) { 2 } else { 3 })
}

/// Whether two decimals represent a time exactly.
pub(super) fn fits_two_decimals(at: Micros) -> bool {
    at.0.is_multiple_of(10_000)
}

/// A moment with two or three decimals, for columns that must line up.
pub(super) fn moment_with(at: Micros, decimals: usize) -> String {
    let (seconds, rest) = (at.0 / 1_000_000, at.0 % 1_000_000);
    if decimals == 2 {
        format!("{seconds}.{:02} s", rest / 10_000)
    } else {
        format!("{seconds}.{:03} s", rest / 1_000)
    }
}

/// Formats a duration: `2.2 s`, `250 ms`, `12 s`, and from an hour on `23 h 59 min`.
pub fn span(d: Micros) -> String {
    match d.0 {
        0 => "0 s".into(),
        n @ 1..1_000 => format!("{n} µs"),
        n @ 1_000..1_000_000 => format!("{} ms", decimal(n, 1_000)),
        n @ 1_000_000..HOUR => format!("{} s", decimal(n, 1_000_000)),
        n => {
            let parts = [(n / HOUR, "h"), (n % HOUR / 60_000_000, "min")];
            let parts = parts.into_iter().filter(|part| part.0 > 0);
            let mut words: Vec<String> =
                parts.map(|(count, unit)| format!("{count} {unit}")).collect();
            let rest = n % 60_000_000;
            if rest > 0 {
                words.push(span(Micros(rest)));
            }
            words.join(" ")
        }
    }
}

const HOUR: u64 = 3_600_000_000;

/// An amount in the scenario's currency: `$20`, `−5`.
pub fn amount(run: &Run, amount: i64) -> String {
    let currency = one_line(run.compiled.scenario.currency.as_deref().unwrap_or_default());
    format!("{}{currency}{}", if amount < 0 { "−" } else { "" }, amount.unsigned_abs())
}

/// Formats a clock reading, which may be negative: `12.40 s`, `-0.50 s`.
pub fn reading(at: Local) -> String {
    let sign = if at.0 < 0 { "-" } else { "" };
    format!("{sign}{}", moment(Micros(at.0.unsigned_abs())))
}

/// `1 request`, `1,350 requests`.
pub fn tally(count: u32, noun: &str) -> String {
    format!("{} {noun}{}", thousands(count), if count == 1 { "" } else { "s" })
}

/// `10,000`.
pub(super) fn thousands(n: u32) -> String {
    match n {
        0..1_000 => n.to_string(),
        _ => format!("{},{:03}", thousands(n / 1_000), n % 1_000),
    }
}

/// Formats `n / unit` with up to three decimals and no trailing zeros.
fn decimal(n: u64, unit: u64) -> String {
    let (whole, thousandths) = (n / unit, n % unit * 1_000 / unit);
    if thousandths == 0 {
        return whole.to_string();
    }
    format!("{whole}.{thousandths:03}").trim_end_matches('0').to_string()
}

/// The adjective for a kind of stop: `paused`.
pub fn stopped(how: Halt) -> &'static str {
    match how {
        Halt::Pause => "paused",
        Halt::Suspend => "suspended",
        Halt::Freeze => "frozen",
    }
}

/// `A`, `A and B`, `A, B and C`.
pub fn and(items: &[String]) -> String {
    match items {
        [] => String::new(),
        [one] => one.clone(),
        [most @ .., last] => format!("{} and {last}", most.join(", ")),
    }
}

/// The texts in their order, each once.
pub(super) fn distinct(texts: impl Iterator<Item = String>) -> Vec<String> {
    let mut kept = Vec::new();
    for text in texts {
        kept.extend((!kept.contains(&text)).then_some(text));
    }
    kept
}

/// A small number as a word: `two`.
pub(super) fn count(n: usize) -> String {
    const WORDS: [&str; 11] =
        ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
    WORDS.get(n).map_or_else(|| n.to_string(), |w| (*w).to_string())
}

/// Capitalises the first letter if it is ASCII. Unicode case tables would add 20 kB to the page. A
/// name such as `iOS app` stays unchanged.
pub fn capital(text: &str) -> String {
    let word = text.split(' ').next().unwrap_or_default();
    if word.chars().any(|c| c.is_ascii_uppercase()) {
        return text.into();
    }
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |c| c.to_ascii_uppercase().to_string() + chars.as_str())
}

/// Wraps right-to-left names in a formula or fact line in bidi isolates (U+2068, U+2069). Otherwise
/// such a name reorders its neighbours, and a browser shows an assignment reversed: `90 = יתרה`.
pub fn isolated(text: &str) -> String {
    let turns = |c: char| matches!(c, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}');
    let mut out = String::new();
    let mut rest = text;
    // Prose keeps its natural direction. A lone name is isolated, because a number may appear
    // beside it.
    let alone = text.chars().all(|c| turns(c) || c == ' ');
    while let Some(start) = rest.find(turns).filter(|_| alone || text.contains(['=', '·'])) {
        let (before, name) = rest.split_at(start);
        let words = name.char_indices().take_while(|(_, c)| turns(*c) || *c == ' ');
        let end = words.filter(|(_, c)| turns(*c)).last().map_or(0, |(at, c)| at + c.len_utf8());
        let (name, after) = name.split_at(end);
        out.push_str(&format!("{before}\u{2068}{name}\u{2069}"));
        rest = after;
    }
    out.push_str(rest);
    out
}

/// Replaces control characters with spaces, so that any label stays on one line.
pub(super) fn one_line(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect()
}

/// Quotes an author's name for a cell, lock or job, because a bare `sent` would read as a verb.
pub(super) fn quoted(name: &str) -> String {
    format!("“{}”", one_line(name))
}

/// `once`, `twice`, `three times`.
pub(super) fn times(n: usize) -> String {
    match n {
        1 => "once".into(),
        2 => "twice".into(),
        n => format!("{} times", count(n)),
    }
}

/// Replaces each `{placeholder}` in a template. A placeholder without a value stays visible, so that
/// tests find it.
pub(super) fn fill_template(template: &str, value: &dyn Fn(&str) -> Option<String>) -> String {
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, inside)) = rest.split_once('{')
        && let Some((name, after)) = inside.split_once('}')
    {
        text += before;
        text += &value(name).unwrap_or_else(|| format!("{{{name}}}"));
        rest = after;
    }
    text + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_begins_a_sentence_and_a_formula_as_it_is_written() {
        let words = ["client asks", "iOS app asks", "eBay asks", "ärger", ""].map(capital);
        assert_eq!(words, ["Client asks", "iOS app asks", "eBay asks", "ärger", ""]);
        assert_eq!(isolated("10 - יתרה = x"), "10 - \u{2068}יתרה\u{2069} = x");
        assert_eq!(isolated("2 · שני לקוחות · 2 min"), "2 · \u{2068}שני לקוחות\u{2069} · 2 min");
        assert_eq!(isolated("יתרה"), "\u{2068}יתרה\u{2069}");
        assert_eq!(isolated("write balance = 90"), "write balance = 90");
        assert_eq!(isolated("שלום - עולם"), "שלום - עולם", "prose has its own order");
    }

    #[test]
    fn moments_and_spans_read_well() {
        let moments = [0, 12_400_000, 12_345_999, 600_000_000].map(|n| moment(Micros(n)));
        assert_eq!(moments, ["0.00 s", "12.40 s", "12.345 s", "600.00 s"]);
        let long = [3_600_000_000, 86_340_000_000, 7_200_500_000].map(|n| span(Micros(n)));
        assert_eq!(long, ["1 h", "23 h 59 min", "2 h 500 ms"]);
        let spans = [0, 250, 1_500, 250_000, 999_999, 2_200_000, 12_000_000, 3_000_001];
        assert_eq!(
            spans.map(|n| span(Micros(n))),
            ["0 s", "250 µs", "1.5 ms", "250 ms", "999.999 ms", "2.2 s", "12 s", "3 s"]
        );
    }

    #[test]
    fn lists_and_counts_are_words() {
        let list = |n: usize| and(&["A", "B", "C"].map(String::from)[..n]);
        assert_eq!([0, 1, 2, 3].map(list), ["", "A", "A and B", "A, B and C"]);
        assert_eq!([2, 11].map(count), ["two", "11"]);
        assert_eq!(
            [2_u32, 4, 12, 21, 103].map(ordinal),
            ["second", "4th", "12th", "21st", "103rd"]
        );
    }
}
