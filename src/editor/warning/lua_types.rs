//! Finds a script that compares a number with a string. Lua converts neither, so they always differ.

use crate::tokens::tokens;

const OPERATORS: [&str; 7] = ["+", "-", "*", "/", "%", ".", ".."];

/// Whether a script has an `==` or `~=` between a plain number and a plain string.
pub(super) fn compares_number_with_string(script: &str) -> bool {
    let script = script.replace("~=", "==").replace('#', " + ");
    let words =
        Vec::from_iter(script.lines().flat_map(|line| line.split("--").take(1).flat_map(tokens)));
    (1..words.len()).filter(|at| !OPERATORS.contains(&words[at - 1])).any(|at| {
        let Some((left, ["==", rest @ ..])) = operand(&words[at..], &words) else { return false };
        operand(rest, &words).is_some_and(|(right, _)| left != right)
    })
}

/// Whether the operand at the start of `words` is a number or else a string, and the words after
/// it. A local counts if the script assigns it only once.
fn operand<'w>(words: &'w [&'w str], script: &[&str]) -> Option<(bool, &'w [&'w str])> {
    let mut depth = 0;
    let bracket = words.iter().skip(1).position(|word| {
        depth += i32::from(["(", "["].contains(word)) - i32::from([")", "]"].contains(word));
        depth == 0
    });
    let (is_number, length) = match *words {
        ["tonumber", "(", ..] => (true, bracket? + 2),
        ["tostring", "(", ..] | ["ARGV", "[", ..] => (false, bracket? + 2),
        [call, "(", _, "get" | "GET", ..] if call.ends_with(".call") => (false, bracket? + 2),
        [number, ..] if number.parse::<u64>().is_ok() => (true, 1),
        _ => {
            let name = *words.first()?;
            let mut values = (3..script.len()).filter(|at| script[at - 2..*at] == [name, "="]);
            let at =
                values.next().filter(|at| script[at - 3] == "local" && values.next().is_none())?;
            let (is_number, rest) = operand(&script[at..], &[])?;
            // After one of these words, the value may have another type than its first operand.
            let goes_on =
                |next: &&str| ["and", "or"].contains(next) || next.starts_with(['=', '<', '>']);
            if rest.first().is_some_and(goes_on) {
                return None;
            }
            (is_number, 1)
        }
    };
    let rest = &words[length..];
    rest.first().is_none_or(|next| !OPERATORS.contains(next)).then_some((is_number, rest))
}
