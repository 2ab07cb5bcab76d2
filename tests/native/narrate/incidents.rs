//! Small cases of public incidents: what their verdicts, logs and pictures must say, and must not.

use std::process::Command;

/// Runs the program on a file of `incidents/`, and returns what it prints.
fn output(command: &str, name: &str, flags: &[&str]) -> String {
    let ending = if name.ends_with(".md") { "" } else { ".toml" };
    let file =
        format!("{}/tests/native/narrate/incidents/{name}{ending}", env!("CARGO_MANIFEST_DIR"));
    let mut program = Command::new(env!("CARGO_BIN_EXE_lockscope"));
    let output = program.args([command, &file]).args(flags).output().expect("the program runs");
    String::from_utf8_lossy(&output.stdout).into()
}

#[track_caller]
fn assert_says(text: &str, says: &[&str], never: &[&str]) {
    let missing = Vec::from_iter(says.iter().filter(|words| !text.contains(**words)));
    let wrong = Vec::from_iter(never.iter().filter(|words| text.contains(**words)));
    assert!(missing.is_empty() && wrong.is_empty(), "lacks {missing:?}, has {wrong:?}:\n{text}");
}

#[track_caller]
fn assert_log(name: &str, says: &[&str], never: &[&str]) {
    assert_says(&output("run", name, &["--format", "log"]), says, never);
}

fn picture(name: &str) -> String {
    output("run", name, &["--format", "story-svg"])
}

#[test]
fn waiting_for_a_dead_holders_lease_is_no_attack() {
    let flags = ["--goal", "any", "--faults", "crash:clients"];
    assert_says(&output("search", "restart-is-no-outage", &flags), &["No attack"], &["stalled"]);
}

#[test]
fn a_client_that_its_own_key_keeps_out_is_no_deadlock() {
    let says = ["Packer kept looping", "Packer line 1 SETEX lock 90 5 → ok"];
    assert_verdict("each-other", &[], &says, &["each other"]);
}

#[test]
fn a_client_without_a_connection_does_not_find_the_lock_taken() {
    let says = ["line 1 BEGIN → timeout", "no connection"];
    assert_verdict("free-lock-called-taken", &[], &says, &["taken", "took"]);
}

#[test]
fn a_candidate_hangs_on_its_lost_request() {
    let says = ["acquire → its request to Kubernetes is lost", "acquire → has not returned"];
    assert_verdict("candidate-hangs", &[], &says, &["becomes free"]);
}

#[test]
fn an_overwrite_is_no_release_and_no_renewal() {
    let says = ["has overwritten its own key", "SET lock 3 on all → ok"];
    let never = ["has released it", "asks to renew", "without being asked"];
    assert_log("overwrite-called-release", &says, &never);
    assert_says(
        &picture("overwrite-called-release"),
        &["no TTL", "not using it"],
        &["unrequested"],
    );
}

#[test]
fn a_verdict_shows_the_transaction_in_which_now_stands_still() {
    let says = ["line 1 BEGIN → ok", "expires < now() → refused; reply 0 rows", "in 9 rounds"];
    assert_verdict("frozen-now", &[], &says, &[]);
}

#[test]
fn a_waiters_expired_session_is_in_the_log_and_in_the_verdict() {
    let says = ["deletes Picker's znode because its session has expired", "session expired at"];
    assert_log("waiter-expired", &says, &[]);
}

#[test]
fn a_release_by_another_task_names_that_task() {
    let says = ["Packer, cleanup line 3 release → ok; frees the lock"];
    assert_verdict("other-task-releases", &[], &says, &[]);
}

#[test]
fn missed_work_keeps_the_causes_of_its_stall() {
    let says = ["cut Packer off", "cuts Picker off", "Packer and Picker stopped leading"];
    assert_log("missed-work-omits-the-cuts", &says, &[]);
}

#[test]
fn the_log_shows_each_poll_with_its_reply_and_the_picture_folds_them() {
    let says = ["sends EXISTS lock", "sends TTL lock", "reply to its TTL from Redis: 89"];
    assert_log("ttl-polls", &says, &[]);
    assert_says(&picture("ttl-polls"), &["counting down"], &[">60<"]);
}

#[test]
fn a_picture_shows_how_long_a_stall_lasts() {
    assert_says(&picture("frozen-now"), &["no progress for 25"], &[]);
    assert_says(&picture("waiter-expired"), &["no progress for 49"], &[]);
}

#[test]
fn a_picture_explains_an_unused_lock_and_names_each_lease_after_its_client() {
    let says = ["has the lock, but is not using it", "with lease Picker"];
    assert_says(&picture("waiter-works-without-a-lock"), &says, &["#b1<", "b00001<"]);
}

#[test]
fn await_as_tells_a_lost_connection_from_a_deletion() {
    assert_log("await-on-disconnect", &["stock = 2"], &[]);
    assert_log("await-as-on-disconnect", &["stock = 0", "stock = 1"], &[]);
}

#[test]
fn exists_says_that_it_has_guessed_the_name() {
    assert_log("exists-without-a-listing", &["may have another prefix"], &["does not exist"]);
}

/// The verdict and its evidence with single spaces, without the log before them.
#[track_caller]
fn assert_verdict(name: &str, edits: &[&str], says: &[&str], never: &[&str]) {
    let flags = Vec::from_iter(edits.iter().flat_map(|edit| ["--edit", edit]));
    let log = output("run", name, &[&["--format", "log"], &flags[..]].concat());
    let (_, verdict) = log.split_once("\n\n").expect("a verdict follows the log");
    let words = |line: &str| Vec::from_iter(line.split_whitespace()).join(" ") + "\n";
    assert_says(&String::from_iter(verdict.lines().map(words)), says, never);
}

#[test]
fn a_job_is_owed_for_each_subject() {
    let says = ["Missed work.", "“receipt” for 42 was never done", "Client B gave up"];
    assert_verdict("job-with-a-subject", &[], &says, &[]);
}

#[test]
fn a_holder_that_swaps_its_value_keeps_its_grant() {
    assert_verdict("holder-changes-its-value", &[], &["Safe."], &["assumed", "It rests on"]);
}

#[test]
fn a_release_with_the_old_value_is_quoted_beside_the_new_one() {
    let says = ["keeper line 3 SET lock 2 IFEQ 1", "DELEX lock IFEQ 1 → refused; reply 0"];
    assert_verdict("release-with-the-old-value", &[], &says, &[]);
    assert_log("release-with-the-old-value", &["key to 2"], &["disconnected"]);
}

#[test]
fn a_refused_release_leaves_another_tasks_write_in_time() {
    assert_verdict("refused-release-in-another-task", &[], &["Safe."], &["too late"]);
}

#[test]
fn a_verdict_names_the_task_whose_lock_another_task_deleted() {
    let says =
        ["A, booking line 2 SET lock 2 NX PX 9000 → ok", "A line 3 DEL lock → ok; reply 1; frees"];
    assert_verdict("one-task-deletes-the-others-key", &[], &says, &["after releasing"]);
}

#[test]
fn missed_work_is_explained_by_the_client_that_had_the_job() {
    assert_verdict("stopped-task-swaps", &[], &["Client B gave up"], &["Client A gave up"]);
}

#[test]
fn a_verdict_quotes_the_release_that_the_database_rejected() {
    let says = ["line 5 release → rejected", "the transaction has already failed"];
    assert_verdict("unlock-rejected", &[], &says, &["had asked to release", "sent no release"]);
}

#[test]
fn a_verdict_shows_the_work_that_outlasts_a_lease() {
    assert_verdict(
        "never-renewed",
        &[],
        &["a TTL of 3 s", "A line 3 work 7s", "expires"],
        &["renews"],
    );
}

#[test]
fn a_livelock_is_explained_by_all_its_rounds() {
    let says = ["W01 line 5 if head == n break → false", "W02 line 7 delete"];
    assert_verdict("livelock", &[], &says, &[]);
}

#[test]
fn a_livelock_that_has_ended_does_not_hide_what_ended_it() {
    assert_verdict("livelock", &["at 18s kill zk-a"], &["ZooKeeper A, which stays down"], &[]);
}

#[test]
fn a_verdict_shows_that_a_job_stands_before_the_lock() {
    let edits = ["kill client-a before SET#1", "at 2s restart client-a"];
    let says = ["Duplicate work.", "0.00 s A line 1 job receipt", "2.00 s A line 1 job receipt"];
    assert_verdict("job-before-the-lock", &edits, &says, &[]);
}

#[test]
fn an_attack_that_leaves_work_undone_names_the_client_the_job_and_the_cause() {
    let flags = ["--goal", "any", "--faults", "crash:clients"];
    let found = output("search", "waiter-runs-out-of-tries", &flags);
    let found = Vec::from_iter(found.split_whitespace()).join(" ");
    assert_says(
        &found,
        &["“notice” was never done", "Client B's own key"],
        &["is stalled", "tested"],
    );
}

#[test]
fn a_scripts_yes_is_no_refusal() {
    let name = "yes-is-called-a-refusal.md";
    let sends = |who| format!("{who} line 2 EVAL \"…\" 1 lock 7 → ok; reply 1");
    assert_verdict(name, &[], &[&sends("A"), &sends("B"), "deletes Client A's lock"], &["failed"]);
    assert_log(name, &["two holders at once"], &["was refused", "had not freed"]);
}

#[test]
fn a_partition_is_named_beside_three_lost_writes() {
    let says = ["A partition cut Client A off from Redis", "was lost, three times"];
    assert_verdict("wrong-fault-is-blamed.md", &[], &says, &["enough"]);
}

#[test]
fn a_release_that_fails_is_shown() {
    let says = ["A line 5 release → closed", "A line 6 sleep 1m"];
    assert_verdict("failed-release-is-no-release.md", &[], &says, &["no release"]);
}

#[test]
fn a_request_at_the_end_of_the_run_has_lost_no_reply() {
    let says = ["A line 4 EXPIRE lock 5 → ok; reply 1", "in 29 rounds"];
    assert_verdict("end-of-run-is-a-lost-reply.md", &[], &says, &["No reply", "lock 5 → has not"]);
}

#[test]
fn a_delayed_reply_is_shown_with_its_request_and_with_the_branch_on_it() {
    let says = [
        "2.20 s A line 8 GET lock → the reply from Redis is delayed by 6 s",
        "8.30 s A line 8 GET lock → ok; reply 1; owner = 1",
        "8.30 s A line 9 if owner == me → true",
        "8.35 s A line 10 write seats = 8 → ok; overwrites Client B's write",
    ];
    assert_verdict("check-is-left-out.md", &[], &says, &[]);
}

#[test]
fn the_rows_of_public_incidents_have_the_step_that_goes_wrong() {
    for (name, says) in [
        (
            "timeout-is-not-tested.md",
            &["acquire within 10s → timeout", "overwrites Client A's"][..],
        ),
        ("delete-is-not-retried.md", &["reply lock-1; mine = 1", "0000000001 → closed"]),
        ("timeouts-differ.md", &["span_ms = 4000", "if refused stop → true"]),
        ("zero-is-true.md", &["refused; reply 0; Redis renews Client A's lease"]),
        ("quorum-of-those-reached.md", &["need = 2, votes = 2", "need = 3, votes = 3"]),
        ("election-runs-once.md", &["A, election line 9 let active = 0", "cuts Client B off"]),
        ("expired-key-is-not-claimed.md", &["C line 6", "B line 6", "seen = 10000"]),
        ("session-lock-outlives-rollback.md", &["ROLLBACK → ok", "has not returned"]),
        ("each-attempt-counts-anew.md", &["starts counting 20 s on its own clock; in 40 rounds"]),
    ] {
        assert_verdict(name, &[], says, &["no work got done", "began with", "new version"]);
    }
}

/// A client's three spans in the table of holders: truth, promise and belief.
fn spans(name: &str, client: &str) -> Vec<String> {
    let log = output("run", name, &[]);
    let (_, table) = log.split_once("\nHolders\n").expect("the log has the table");
    let row = table.lines().find(|row| row.contains(client)).expect("the client has a row");
    let cells = row.split("  ").map(str::trim).filter(|cell| !cell.is_empty());
    cells.skip(2).map(String::from).collect()
}

#[test]
fn the_table_of_holders_claims_no_hold_that_no_server_recorded() {
    assert_eq!(spans("expired-key-is-not-claimed.md", "Client C"), ["–", "–", "10.10 to 12.30 s"]);
    assert_eq!(spans("quorum-of-those-reached.md", "Client A")[..2], ["–", "–"]);
    // Client B takes the row over at 4.45 s, but only the programs know what the row means.
    assert_eq!(spans("timeouts-differ.md", "Client A"), ["unknown", "unknown", "0.20 to 14.30 s"]);
}
