//! Small changes to a program, as a learner makes them by mistake.

use crate::support::Draws;

const COMPARISONS: [&str; 6] = ["<", "<=", ">", ">=", "==", "!="];
const OUTCOMES: [&str; 3] = ["ok", "refused", "timeout"];

/// Drops one line, or changes one word. The result need not compile.
pub fn mutate(programs: &[String], draws: &mut Draws) -> Vec<String> {
    let role = draws.up_to(programs.len() as u64 - 1) as usize;
    let mut lines = Vec::from_iter(programs[role].lines().map(String::from));
    let drops_line = draws.up_to(3) == 0;
    // Some programs have no word to change.
    for tries_left in (0..200).rev() {
        let index = draws.up_to(lines.len() as u64 - 1) as usize;
        if drops_line || tries_left == 0 {
            lines.remove(index);
            break;
        }
        if let Some(line) = with_other_word(&lines[index], draws) {
            lines[index] = line;
            break;
        }
    }
    let mut mutant = programs.to_vec();
    mutant[role] = lines.join("\n");
    mutant
}

/// Each word of a program has the same chance, however long its line is.
fn with_other_word(line: &str, draws: &mut Draws) -> Option<String> {
    let mut words = Vec::from_iter(line.split_whitespace().map(String::from));
    let word = words.get_mut(draws.up_to(27) as usize)?;
    *word = other_word(word, draws).filter(|other| other != word)?;
    Some(words.join(" "))
}

fn other_word(word: &str, draws: &mut Draws) -> Option<String> {
    if COMPARISONS.contains(&word) || word == "=" {
        Some(draws.pick(&COMPARISONS).into())
    } else if OUTCOMES.contains(&word) {
        Some(draws.pick(&OUTCOMES).into())
    } else if word == "all" {
        Some((1 + draws.up_to(4)).to_string())
    } else {
        let digits = word.trim_matches(|letter: char| !letter.is_ascii_digit());
        let number: u64 = digits.parse().ok()?;
        let other = if number < 10 {
            draws.up_to(number + 3)
        } else {
            number * (30 + draws.up_to(140)) / 100
        };
        Some(word.replace(digits, &other.to_string()))
    }
}
