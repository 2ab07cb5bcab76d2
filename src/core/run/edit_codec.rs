//! The edit codec: a compact encoding of edits for links, in characters that messengers leave
//! unchanged.
//!
//! The encoder splits an edit into dictionary pieces, node indices and literal characters. The
//! decoder joins them again, so any text round-trips, even an invalid edit. A new kind of edit
//! needs no change here. Adding a piece only makes it shorter.

/// The alphabet. No letter needs escaping in a URL, and none ends a link in running text.
const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
/// The separator between edits. It is outside the alphabet, so one damaged edit leaves the others
/// readable.
const BETWEEN: char = '.';
/// The placeholder for a number in a piece.
const SLOT: char = '?';

/// Pieces with a one-letter code. Published links depend on this order, so never change it. The
/// table is full.
const FEW: [&str; 48] = [
    "at ?s ",
    "at ?ms ",
    "at ?us ",
    " for ?s",
    " for ?ms",
    " for ?us",
    " by ?s",
    " by ?ms",
    " by ?us",
    "#?",
    "pause ",
    " before ",
    "write",
    "read",
    "acquire",
    "release",
    "cut ",
    "heal ",
    "crash ",
    "kill ",
    "restart ",
    "drop ",
    "delay ",
    "duplicate ",
    "suspend ",
    "freeze ",
    "power-off ",
    "shut-down ",
    "clock ",
    "rate ",
    "set ",
    "send ",
    ">",
    " ",
    "?",
    " +?s",
    " -?s",
    " ?/?",
    " ?s",
    " ?ms",
    "resource.check ",
    "token",
    "none",
    ".heartbeat ",
    "{",
    "}|{",
    "}",
    ".",
];

/// Pieces with a two-letter code. Append only: never reorder.
const MANY: &[&str] = &[
    " at ?s",
    " at ?ms",
    " at ?us",
    " +?ms",
    " -?ms",
    " ?us",
    "us",
    "ms",
    "s",
    "renew",
    "check",
    "work",
    "sleep",
    "fail-over ",
    " to ",
    "evict ",
    "lock",
    "lease.",
    "client.",
    "resource.",
    "link.",
    "request.timeout ",
    "acquire.wait ",
    "acquire.retry ",
    "lease.ttl ",
    "lease.token ",
    "lease.clock ",
    "lease.deadline ",
    "link.delay ",
    "link.jitter ",
    "lock.first_token ",
    "lock.delay ",
    "resume.order ",
    "resource.reads ",
    "resource.gap ",
    "client.clock ",
    "client.margin ",
    "deadline.rule ",
    "renew.failure ",
    "renew.rule ",
    "release.rule ",
    "token-once",
    "token-racy",
    "token-volatile",
    "version",
    "claim",
    "session",
    "gateway",
    "plain",
    "queue",
    "retry",
    "generation",
    "random",
    "timestamp",
    "set-then-incr",
    "read-late",
    "mono",
    "wall",
    "boot",
    "receipt",
    "program-first",
    "timers-first",
    "checked",
    "timer",
    "carry-on",
    "stop",
    "stop-and-undo",
    "correct",
    "careless",
    "get-then-del",
    "insert",
    "begin",
    "gateway.bypass ",
    "gateway.order ",
    "concurrent",
    "serial",
    ".main ",
    ".on-lost ",
];

/// The first code that denotes a node.
const NODE: usize = 48;
/// The number of nodes with a one-letter code.
const NEAR_NODES: usize = 10;
/// The prefix of an explicit node index.
const FAR_NODE: usize = 58;
/// The first of two prefixes for an index into [`MANY`]. Each prefix covers 64 pieces.
const MANY_PIECES: usize = 59;
/// The prefix of a literal: a length, then that many letters.
const SPELLED: usize = 61;
/// The prefix of a byte encoded in two letters.
const BYTE: usize = 62;

/// Encodes all edits of a run. `nodes` lists the node ids in lane order.
pub fn shorten(edits: &[String], nodes: &[String]) -> String {
    let mut out = String::new();
    for (index, edit) in edits.iter().enumerate() {
        if index > 0 {
            out.push(BETWEEN);
        }
        shorten_one(edit, nodes, &mut out);
    }
    out
}

/// Decodes edits. Each unreadable edit yields an error message.
pub fn lengthen(short: &str, nodes: &[String]) -> Vec<Result<String, String>> {
    if short.is_empty() {
        return Vec::new();
    }
    short.split(BETWEEN).take(super::MOST_EDITS + 1).map(|one| lengthen_one(one, nodes)).collect()
}

fn shorten_one(text: &str, nodes: &[String], out: &mut String) {
    let mut rest = text;
    while !rest.is_empty() {
        let few = longest(&mut FEW.iter().map(|piece| begins(rest, piece)));
        let many = longest(&mut MANY.iter().map(|piece| begins(rest, piece)));
        let named = nodes.iter().take(LETTERS.len());
        let node = longest(&mut named.map(|id| rest.starts_with(id).then_some(id.len())));
        let taken = if node.1 > few.1.max(many.1) {
            push_node(node.0, out);
            node.1
        } else if many.1 > few.1 {
            push(MANY_PIECES + many.0 / LETTERS.len(), out);
            push(many.0 % LETTERS.len(), out);
            push_numbers(MANY.get(many.0).copied().unwrap_or_default(), rest, out);
            many.1
        } else if few.1 > 0 {
            push(few.0, out);
            push_numbers(FEW.get(few.0).copied().unwrap_or_default(), rest, out);
            few.1
        } else {
            spell(rest, out)
        };
        rest = rest.get(taken..).unwrap_or_default();
    }
}

/// The index and the length of the longest match. On a tie, the first one wins.
fn longest(lengths: &mut dyn Iterator<Item = Option<usize>>) -> (usize, usize) {
    let all = lengths.map(Option::unwrap_or_default).enumerate();
    all.fold((0, 0), |best, next| if next.1 > best.1 { next } else { best })
}

/// The length in bytes of a piece's match at the start of a text.
fn begins(text: &str, piece: &str) -> Option<usize> {
    let mut rest = text;
    for (index, fixed) in piece.split(SLOT).enumerate() {
        if index > 0 {
            rest = rest.get(digits(rest)?.1..)?;
        }
        rest = rest.strip_prefix(fixed)?;
    }
    Some(text.len() - rest.len())
}

/// The leading number of a text and its digit count. Only the canonical form matches, without
/// leading zeros.
fn digits(text: &str) -> Option<(u64, usize)> {
    let count = text.bytes().take_while(u8::is_ascii_digit).count();
    let number: u64 = text.get(..count)?.parse().ok()?;
    (number.to_string().len() == count).then_some((number, count))
}

fn push(value: usize, out: &mut String) {
    out.push(LETTERS.get(value).copied().map_or(BETWEEN, char::from));
}

fn push_node(index: usize, out: &mut String) {
    if index < NEAR_NODES {
        push(NODE + index, out);
    } else {
        push(FAR_NODE, out);
        push(index, out);
    }
}

/// Encodes the numbers in a piece's slots, taken from the start of `text`.
fn push_numbers(piece: &str, text: &str, out: &mut String) {
    let mut rest = text;
    for (index, fixed) in piece.split(SLOT).enumerate() {
        if index > 0 {
            let (number, count) = digits(rest).unwrap_or_default();
            push_number(number, out);
            rest = rest.get(count..).unwrap_or_default();
        }
        rest = rest.strip_prefix(fixed).unwrap_or_default();
    }
}

/// Encodes five bits per letter, lowest first. All letters but the last come from the alphabet's
/// upper half.
fn push_number(mut number: u64, out: &mut String) {
    while number >= 32 {
        push(32 + (number % 32) as usize, out);
        number /= 32;
    }
    push(number as usize, out);
}

/// Encodes text that matches no piece: alphabet letters literally, other characters as bytes.
/// Returns the number of bytes consumed.
fn spell(text: &str, out: &mut String) -> usize {
    let plain = text.bytes().take_while(|b| LETTERS.contains(b)).take(LETTERS.len() - 1).count();
    if plain > 0 {
        push(SPELLED, out);
        push(plain, out);
        out.push_str(text.get(..plain).unwrap_or_default());
        return plain;
    }
    let first = text.chars().next().map_or(0, char::len_utf8);
    for byte in text.bytes().take(first) {
        push(BYTE, out);
        push(usize::from(byte >> 6), out);
        push(usize::from(byte & 63), out);
    }
    first
}

fn lengthen_one(short: &str, nodes: &[String]) -> Result<String, String> {
    let mut reader = EditDecoder { letters: short.as_bytes(), at: 0, out: Vec::new() };
    while reader.at < reader.letters.len() {
        reader.piece(nodes)?;
    }
    if reader.out.is_empty() {
        return Err("it is empty".into());
    }
    String::from_utf8(reader.out).map_err(|_| "its characters are not valid text".into())
}

struct EditDecoder<'s> {
    letters: &'s [u8],
    at: usize,
    out: Vec<u8>,
}

impl EditDecoder<'_> {
    fn letter(&mut self) -> Result<usize, String> {
        let Some(letter) = self.letters.get(self.at) else {
            return Err("its end is missing".into());
        };
        self.at += 1;
        let value = LETTERS.iter().position(|l| l == letter);
        value.ok_or_else(|| format!("its character {} is invalid", self.at))
    }

    fn piece(&mut self, nodes: &[String]) -> Result<(), String> {
        let value = self.letter()?;
        match value {
            NODE..FAR_NODE => self.node(value - NODE, nodes),
            FAR_NODE => {
                let index = self.letter()?;
                self.node(index, nodes)
            }
            MANY_PIECES..SPELLED => {
                let index = (value - MANY_PIECES) * LETTERS.len() + self.letter()?;
                self.fill(MANY.get(index).copied())
            }
            SPELLED => {
                for _ in 0..self.letter()? {
                    self.letter()?;
                    self.out.extend(self.letters.get(self.at - 1));
                }
                Ok(())
            }
            BYTE => {
                let byte = self.letter()? << 6 | self.letter()?;
                self.out.push(u8::try_from(byte).map_err(|_| "its characters are not valid text")?);
                Ok(())
            }
            _ => self.fill(FEW.get(value).copied()),
        }
    }

    fn node(&mut self, index: usize, nodes: &[String]) -> Result<(), String> {
        let missing = || format!("it names node {}, but there are only {}", index + 1, nodes.len());
        self.out.extend_from_slice(nodes.get(index).ok_or_else(missing)?.as_bytes());
        Ok(())
    }

    fn fill(&mut self, piece: Option<&str>) -> Result<(), String> {
        let at = self.at;
        let piece = piece
            .ok_or_else(|| format!("its character {at} needs a newer version of Lockscope"))?;
        for (index, fixed) in piece.split(SLOT).enumerate() {
            if index > 0 {
                let number = self.number()?;
                self.out.extend_from_slice(number.to_string().as_bytes());
            }
            self.out.extend_from_slice(fixed.as_bytes());
        }
        Ok(())
    }

    fn number(&mut self) -> Result<u64, String> {
        let (mut number, mut scale) = (0_u64, 1_u64);
        loop {
            let digit = self.letter()? as u64;
            let more = (digit % 32).checked_mul(scale).and_then(|d| number.checked_add(d));
            number = more.ok_or("a number in it is too large")?;
            if digit < 32 {
                return Ok(number);
            }
            scale = scale.checked_mul(32).ok_or("a number in it is too large")?;
        }
    }
}

/// The lowest 24 bits of a number, in four letters.
pub(super) fn mark(number: u64) -> String {
    let mut out = String::new();
    (0..4).for_each(|i| push((number >> (6 * i)) as usize % LETTERS.len(), &mut out));
    out
}

#[cfg(test)]
mod tests {
    use super::{FEW, LETTERS, MANY, digits, lengthen, shorten};

    fn nodes() -> Vec<String> {
        ["client-a", "client-b", "lock-service", "resource"].map(String::from).into()
    }

    fn both_ways(text: &str) -> String {
        let edits = [text.to_string(), "heal client-a resource".into()];
        let short = shorten(&edits, &nodes());
        let again: Vec<_> = lengthen(&short, &nodes()).into_iter().map(Result::unwrap).collect();
        assert_eq!(again, edits, "{short}");
        shorten(&edits[..1], &nodes())
    }

    #[test]
    fn every_text_comes_back_as_it_was() {
        for text in [
            "pause client-a before write#1 for 12s",
            "at 18446744073709551615us cut {client-a resource}|{lock-service zk-1} for 00s",
            "at 99999999999999999999s set resource.check ü\u{10ffff}; \"?\"",
            "client-ab client-a. ? #? . .. -_",
            "set x 007",
            "\u{0}",
        ] {
            both_ways(text);
        }
        assert_eq!(lengthen("", &nodes()), Vec::new());
        assert_eq!(shorten(&[], &nodes()), "");
    }

    #[test]
    fn common_edits_are_short() {
        for (text, most) in [
            ("pause client-a before write#1 for 12s", 8),
            ("at 3s pause client-a for 12s", 6),
            ("at 5s cut client-a>lock-service for 6s", 8),
            ("drop client-a>resource#1", 6),
            ("delay client-a>resource#1 by 4s", 8),
            ("set resource.check token", 3),
            ("at 4s clock lock-service -8s", 6),
            ("at 11284ms rate client-a 4/5", 9),
        ] {
            let short = both_ways(text);
            assert!(short.len() <= most, "{text}: {short}");
        }
    }

    #[test]
    fn what_is_damaged_says_so_and_leaves_the_others() {
        let edits = ["at 3s pause client-a for 12s".to_string(), "set resource.check token".into()];
        let short = shorten(&edits, &nodes());
        for cut in 0..short.len() {
            for one in lengthen(&short[..cut], &nodes()).iter().flatten() {
                assert!(edits.iter().any(|e| e.starts_with(one.as_str())), "{one}");
            }
        }
        let spoilt = short.replacen('A', "!", 1);
        assert_eq!(
            lengthen(&spoilt, &nodes()),
            [Err("its character 1 is invalid".into()), Ok(edits[1].clone())]
        );
        assert!(lengthen(".", &nodes()).iter().all(Result::is_err));
        let error = |short: &str, nodes: &[String]| lengthen(short, nodes).remove(0).unwrap_err();
        assert!(error("x", &nodes()[..1]).contains("there are only 1"));
        assert!(error("8_", &nodes()).contains("newer version"));
        assert!(error(&"i".repeat(3_000), &nodes()).contains("too large"));
        assert!(lengthen(&"A.".repeat(3_000), &nodes()).len() < 300);
    }

    #[test]
    fn pieces_that_links_stand_on_never_move() {
        assert!(FEW.len() <= 48 && MANY.len() <= 2 * LETTERS.len());
        assert_eq!(digits("12s"), Some((12, 2)));
        let all: Vec<&str> = FEW.iter().chain(MANY).copied().collect();
        let mut once = all.clone();
        once.sort_unstable();
        once.dedup();
        assert_eq!(once.len(), all.len(), "a piece stands twice");
        // A link from the first release. It must stay readable for ever.
        let short = "KwLMJBDM.AFQwgyDG.eop.BkrKKxEf.AEcykI";
        expect_test::expect![[r#"
            pause client-a before write#1 for 12s
            at 5s cut client-a>lock-service for 6s
            set resource.check token
            at 10596ms pause client-b for 31ms
            at 4s clock lock-service -8s
        "#]]
        .assert_eq(
            &lengthen(short, &nodes())
                .into_iter()
                .map(|e| e.unwrap_or_else(|e| e) + "\n")
                .collect::<String>(),
        );
    }
}
