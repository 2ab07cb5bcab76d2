//! Suggestions for an unknown name in an error message: "did you mean", or the valid names.

use strsim::levenshtein;

/// Formats names for an error message: `a`, `b` and `c`, each in backquotes.
pub fn list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    listed(&mut names.into_iter())
}

/// The public functions are generic, so the page would have a copy of their bodies for each caller.
fn listed(names: &mut dyn Iterator<Item = &str>) -> String {
    let names: Vec<String> = names.map(|n| format!("`{n}`")).collect();
    match names.split_last() {
        None => "none".into(),
        Some((last, [])) => last.clone(),
        Some((last, rest)) => format!("{} and {last}", rest.join(", ")),
    }
}

/// The maximum number of valid names that an error message lists in full.
const FEW: usize = 9;

/// How much of a name is compared with others, in bytes.
const LONGEST_NAME: usize = 60;

/// Suggests alternatives to an unknown name: all names if there are few, otherwise the nearest.
/// `what` names their kind, as in `nodes`.
pub fn instead<'a>(word: &str, what: &str, names: impl IntoIterator<Item = &'a str>) -> String {
    alternatives(word, what, &mut names.into_iter())
}

fn alternatives(word: &str, what: &str, names: &mut dyn Iterator<Item = &str>) -> String {
    let mut names: Vec<&str> = names.filter(|name| !name.is_empty()).collect();
    // Truncate the word, because an overlong word is close to no name anyway.
    let word = word.get(..LONGEST_NAME).unwrap_or(word);
    let meant = meant(word, names.iter().copied());
    if names.len() <= FEW {
        return format!("; the {what} are {}{meant}", list(names));
    }
    if !meant.is_empty() {
        return meant;
    }
    // A part of a name counts as well: `ttl` of `lease.ttl`.
    let far = |name: &&str| {
        let parts = name.split(['.', '-', '_']).map(|part| 1 + levenshtein(word, part));
        parts.min().unwrap_or(0).min(levenshtein(word, name))
    };
    super::sort_by_key(&mut names, far);
    names.truncate(3);
    format!("; the nearest {what} are {}", list(names))
}

/// Terms from other tools, each with its equivalent here.
const ELSEWHERE: [(&str, &str); 16] = [
    ("lock", "acquire"),
    ("unlock", "release"),
    ("wait", "sleep"),
    ("get", "read"),
    ("load", "read"),
    ("set", "write"),
    ("put", "write"),
    ("save", "write"),
    ("update", "write"),
    ("extend", "renew"),
    ("heartbeat", "renew"),
    ("stop", "pause"),
    ("partition", "cut"),
    ("disconnect", "cut"),
    ("reconnect", "heal"),
    ("start", "restart"),
];

/// A "did you mean" hint if a valid name is a near match or a synonym. Otherwise an empty string.
pub fn meant<'a>(word: &str, names: impl IntoIterator<Item = &'a str>) -> String {
    near_match(word, &mut names.into_iter())
}

fn near_match(word: &str, names: &mut dyn Iterator<Item = &str>) -> String {
    let far = |name: &str| {
        let same = ELSEWHERE.contains(&(word, name));
        if same { (false, 1) } else { (true, levenshtein(word, name)) }
    };
    let near = names.map(|name| (far(name), name)).min();
    match near {
        Some(((other, far), name))
            if 0 < far && far <= 2 && (!other || far < word.len().div_ceil(2)) =>
        {
            format!("; did you mean `{name}`?")
        }
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelt_name_is_told_the_nearest_and_a_strange_one_nothing() {
        let names = ["client-a", "client-b", "lock-service", "resource"];
        for (word, found) in [
            ("resorce", "resource"),
            ("clinet-b", "client-b"),
            ("lockservice", "lock-service"),
            ("client-", "client-a"),
        ] {
            assert_eq!(meant(word, names), format!("; did you mean `{found}`?"), "{word}");
        }
        for word in ["redis", "a", "", "resource", "xresourcexx"] {
            assert_eq!(meant(word, names), "", "{word}");
        }
    }

    #[test]
    fn of_many_names_the_nearest_are_said_and_of_few_all() {
        let many = "acquire release read write renew sleep work lease.ttl link.delay claim";
        let said = |word| instead(word, "words", many.split(' '));
        assert_eq!(said("aquire"), "; did you mean `acquire`?");
        assert_eq!(said("unlock"), "; did you mean `release`?");
        assert!(
            said("ttl").starts_with("; the nearest words are `lease.ttl`, "),
            "{}",
            said("ttl")
        );
        assert_eq!(said("ttl").matches('`').count(), 6);
        assert_eq!(instead("x", "locks", ["a", "b"]), "; the locks are `a` and `b`");
    }
}
