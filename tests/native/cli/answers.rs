//! Small programs that are easy to misread or to misjudge, each with its right result.

use super::lockscope;
use crate::support::words;

/// Runs each command on a file in `files/answers`. It must exit with the code, and print each text,
/// except one that begins with `!`.
fn assert_answers(rows: &[(&str, i32, &[&str])]) {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/native/cli/files/answers");
    for (command, code, texts) in rows {
        let is_file = |word: &str| [".md", ".txt", ".toml"].iter().any(|end| word.ends_with(end));
        let with_folder =
            |word: String| if is_file(&word) { format!("{folder}/{word}") } else { word };
        let arguments = Vec::from_iter(words(command).into_iter().map(with_folder));
        let said = lockscope(&Vec::from_iter(arguments.iter().map(String::as_str)), b"");
        let all = said.err + &said.out;
        assert_eq!(said.code, Some(*code), "{command}\n{all}");
        for text in *texts {
            let holds =
                text.strip_prefix('!').map_or(all.contains(text), |absent| !all.contains(absent));
            assert!(holds, "{command}: {text}\n{all}");
        }
    }
}

#[test]
fn a_line_means_what_it_does_in_python() {
    assert_answers(&[
        ("run not-gt.md", 0, &["(x = 1)"]),
        ("run else-colon.md", 0, &["(x = 1)", "!(x = 2)"]),
        ("run try-except.md", 2, &["there are no exceptions"]),
        ("run label-block.md", 2, &["`timeout:` opens no block"]),
        ("run div-zero.md", 0, &["Arithmetic error.", "divided by zero in “let q = 10 / z”"]),
    ]);
}

#[test]
#[ignore = "long"]
fn a_solution_that_negates_a_comparison_passes() {
    assert_answers(&[("attack take-turns not-solution.txt", 0, &[])]);
}

#[test]
fn a_statement_means_what_it_does_on_postgresql() {
    assert_answers(&[
        ("run sql-lower-for-update.md", 0, &["locks row 3", "\nSafe."]),
        ("run sql-lower-rowcount.md", 0, &["(x = 3)"]),
        ("run sql-lower-not.md", 0, &["deletes row 1", "!deletes row 2"]),
        ("run sql-order-upper.md", 0, &["(x = 3)"]),
        ("run select-stale.md", 0, &["!(x = 1)"]),
        ("run sql-values.md", 0, &["inserts row 7"]),
        ("run sql-limit.md", 0, &["(x = 2)"]),
        ("run sql-overflow.md", 0, &["bigint out of range", "(x = 5)", "!\nSafe."]),
        ("run sql-unset-time.md", 2, &["0 for a time that was never set"]),
    ]);
}

#[test]
fn a_command_means_what_it_does_on_redis() {
    let no_words: &[&str] = &["return 1 for yes and 0 for no"];
    assert_answers(&[
        ("run exat-fixed.md", 2, &["for a TTL, write `EX`"]),
        ("run ex-no-let.md", 2, &["write `PX`"]),
        ("run eval-minus.md", 0, &["(x = 2)"]),
        ("run expire-nx.md", 0, &["NX demands", "GT demands", "LT demands", "\nSafe."]),
        ("run exat-past.md", 0, &["the key expires at once", "!  grants"]),
        ("run exat-past-own.md", 0, &["the key expires at once", "!line 1"]),
        ("run decr-zero.md", 0, &["(sold = 1)"]),
        ("run local-among-the-keys.md", 2, &["read the local from `ARGV`"]),
        ("run word-means-ok.md", 2, no_words),
        ("run word-ok-is-zero.md", 2, no_words),
        ("run word-in-a-condition.md", 2, no_words),
        (
            "run paused-redis.md --edit 'at 5s pause redis-a for 7s' --edit 'at 11s clock redis-a -8s'",
            0,
            &["0.05 to 13.35 s", "!expire"],
        ),
    ]);
}

#[test]
fn a_library_does_what_the_real_one_does() {
    assert_answers(&[
        ("run dynamo-21s.md --edit 'at 1s kill client-a'", 0, &["accepts Client B's write"]),
        (
            "run dynamo-reacquire.md --edit 'at 1s pause client-a for 30s'",
            0,
            &["tries to take over the lock", "(x = 1, "],
        ),
        ("run kafka-short-session.md", 0, &["less than 6 s", "group.min.session.timeout.ms"]),
    ]);
}

#[test]
fn the_judge_finds_the_harm_that_a_run_shows() {
    let alone =
        "run ../../../../../lessons/playground.toml --until 15s --edit 'at 0s kill client-b'";
    assert_answers(&[
        (
            "run own-two-deposits.md --edit 'delay client-a>resource#2 by 2500ms'",
            0,
            &["\nLost update."],
        ),
        (&format!("{alone} --edit 'delay client-a>resource#2 by 9s'"), 0, &["\nLost update."]),
        ("run write-skew.md", 0, &["\nInconsistent data."]),
        ("run write-skew-reread.md", 0, &["\nInconsistent data."]),
        ("run audit.md", 0, &["\nInconsistent data."]),
        ("run overdraft.md", 0, &["\nInconsistent data."]),
        (
            "run job-before-transaction.md --edit 'drop postgres>client-a#3'",
            0,
            &["\nDuplicate work."],
        ),
        ("run job-with-version.md --edit 'drop resource>client-a#2'", 0, &["\nDuplicate work."]),
        ("run repeat-read.md", 0, &["\nInconsistent data."]),
        (
            "run crash-no-inner.md --edit 'kill client-a before write#2'",
            0,
            &["\nHalf-finished update."],
        ),
        (
            "run crash-inner-release.md --edit 'kill client-a before acquire#2'",
            0,
            &["\nHalf-finished update."],
        ),
        ("search crash-inner-release.md --faults kill", 1, &["Half-finished update."]),
        ("run two-rounds.md", 0, &["\nCannot tell.", "start each with “begin”"]),
        ("run refused-for-ever.md", 0, &["\nNo progress."]),
        (
            "run idle-leader.md",
            0,
            &["\nCannot tell. Client B has waited since 1.00 s.", "“job” line"],
        ),
    ]);
}

#[test]
fn the_judge_finds_no_harm_in_a_right_program() {
    let late = "--edit 'delay client-a>resource#2 by 3s'";
    assert_answers(&[
        ("run tested-sum.md", 0, &["\nSafe."]),
        ("run wait-for-state.md", 0, &["\nSafe."]),
        ("run leader-with-job.md", 0, &["\nSafe"]),
        (&format!("run job-with-version.md {late}"), 0, &["\nSafe."]),
        (&format!("run retry-with-version.md {late}"), 0, &["\nSafe."]),
        ("run retry-with-version.md --edit 'drop resource>client-a#1'", 0, &["\nSafe."]),
    ]);
}

#[test]
fn a_search_passes_only_if_it_has_decided_that_there_is_no_harm() {
    let failover = "--edit 'at 0s cut postgres standby' --edit 'at 3s kill postgres' \
        --edit 'at 4s fail-over postgres to standby'";
    assert_answers(&[
        ("search final-pause.md", 1, &["final_broken"]),
        ("search final-always.md", 1, &["without a pause", "!does no harm"]),
        (&format!("search lost-commit.md {failover}"), 1, &["lost_commits"]),
        (
            "search lease-expiration --edit 'set resource.check token' --faults pause:clients --budget 10",
            3,
            &["partial"],
        ),
        ("search two-rounds.md", 3, &["undecided even without a pause", "This is no pass"]),
        ("search div-zero.md --faults crash", 3, &["This is no pass"]),
        ("search div-zero.md --faults kill", 3, &["partial"]),
    ]);
}
