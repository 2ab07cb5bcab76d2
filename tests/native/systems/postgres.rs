//! Tests of PostgreSQL in scenarios: advisory locks, sessions, the pool, failover and cells.

use lockscope_core::judge::CellId;
use lockscope_core::run::compile;
use lockscope_core::sim::Micros;
use lockscope_core::systems::{Fact, Registry, TableRow};

use crate::support::postgres::{assert_shows, database, deposits};
use crate::support::{Case, Draws, count, seeds, sentences, world_at};

const IN_TRANSACTION: &str =
    "begin; acquire; read balance; work 1s; write balance = balance + $; commit";
const IN_SESSION: &str = "acquire; read balance; work 1s; write balance = balance + $; release";
const PAUSE: &str = "pause client-a before write#1 for 12s";

fn pair(a: &str, b: &str) -> Case {
    let mut case = database().client("client-a", "0s", a).client("client-b", "500ms", b);
    case.scenario.locks.push("other".into());
    case
}

#[test]
fn a_paused_holder_keeps_the_lock_until_it_commits() {
    deposits(IN_TRANSACTION).set("postgres.keepalive", "2s").edits(PAUSE).shows(
        "resume client-a before uncommitted client-a before commit client-a; \
         commit client-a before accept client-a before free client-a before grant client-b; \
         balance == 130 and overlap_us + orphan_us + outlived + broken_promises == 0",
    );
}

#[test]
fn a_crash_or_a_rollback_undoes_the_write_and_frees_the_lock_at_once() {
    let undone = "uncommitted client-a before rollback client-a before void client-a; \
                  grant client-b at 1450ms; torn_sections + broken_promises + lost_updates == 0";
    let killed = deposits(IN_TRANSACTION).edits("kill client-a before commit#1").shows(undone);
    assert_shows(&killed, "balance == 120");
    let rolled_back = deposits(&IN_TRANSACTION.replace("commit", "rollback")).shows(undone);
    assert_shows(&rolled_back, "balance == 100");
}

#[test]
fn a_rollback_does_not_take_an_email_back() {
    deposits(IN_TRANSACTION)
        .client(
            "client-a",
            "0s",
            "begin; acquire; read balance; write balance = balance + 10; job email; commit",
        )
        .edits("kill client-a before commit#1; at 5s restart client-a")
        .shows("balance == 130 and duplicate_work == 1");
}

#[test]
fn a_silent_client_blocks_the_lock_until_keepalive_ends_its_session() {
    for fault in ["at 1s power-off client-a", "at 1s cut client-a postgres"] {
        let case = || deposits(IN_TRANSACTION).edits(fault);
        case().shows("stalled == 1 and grants == 1");
        case()
            .set("postgres.keepalive", "8s")
            .shows("keepalive client-a at 8250ms; balance == 120");
    }
}

#[test]
fn an_ended_session_fences_the_cells_inside_the_database_but_not_those_outside() {
    for (program, end) in [
        (IN_TRANSACTION, "at 5s terminate postgres client-a"),
        (IN_TRANSACTION, "set postgres.idle_in_transaction 4s"),
        (IN_SESSION, "set postgres.idle_timeout 4s"),
        (IN_SESSION, "at 5s kill postgres; at 6s restart postgres"),
    ] {
        let case = || deposits(program).edits(PAUSE).edits(end);
        case()
            .shows("no accept client-a; balance == 120 and overlap_us > 0 and legit_rejected == 0");
        let outside = || case().set("postgres.cells", "outside");
        outside().shows("balance == 110 and lost_updates == 1");
        let fenced = outside().set("lock.token", "sequence").set("resource.check", "token");
        fenced.shows("balance == 120 and stale_rejected == 1");
    }
}

#[test]
fn a_crash_or_a_failover_repeats_a_token_unless_it_was_committed() {
    for fault in
        ["at 2s kill postgres; at 3s restart postgres", "at 2s fail-over postgres to standby"]
    {
        let case = |program: &str| {
            deposits(program)
                .client("client-b", "4s", &program.replace('$', "20"))
                .set("postgres.standby", "yes")
                .set("postgres.cells", "outside")
                .set("lock.token", "sequence")
                .set("resource.check", "token")
                .edits(PAUSE)
                .edits(fault)
        };
        case(IN_TRANSACTION).shows("grant client-b token 1; lost_updates == 1");
        case(IN_SESSION).shows("grant client-b token 2; lost_updates == 0");
    }
}

#[test]
fn a_row_rejects_a_lower_token() {
    deposits("acquire; read balance; release; write balance = balance + $")
        .set("lock.token", "sequence")
        .set("resource.check", "token")
        .edits(PAUSE)
        .shows("accept client-b token 2 before reject client-a token 1; balance == 120");
}

#[test]
fn the_rest_of_an_interrupted_transaction_does_not_run_on_a_new_session() {
    pair("begin; work 1s; write balance = 1; write balance = 2; commit; write balance = 3", "")
        .edits("at 500ms terminate postgres client-a")
        .shows("not-sent client-a#2; accept client-a#1 value 3");
}

#[test]
fn a_dead_waiter_gets_the_lock_in_its_turn_and_passes_it_on() {
    deposits(IN_SESSION)
        .client("client-c", "600ms", "acquire; release")
        .edits("at 800ms kill client-b")
        .shows("grant client-b at 1350ms before grant client-c at 1350ms");
}

#[test]
fn session_locks_stack_and_survive_a_rollback() {
    pair("begin; acquire; acquire; rollback; release; work 1s; release; release", "acquire")
        .set("lock.scope", "session")
        .shows("stack client-a value 2; release client-a#2 before grant client-b before refuse client-a");
    pair("begin; acquire; release; work 1s; commit", "acquire")
        .shows("refuse client-a before commit client-a before grant client-b");
}

#[test]
fn a_shared_try_fails_behind_a_waiting_writer() {
    pair(
        "acquire shared; work 3s",
        "acquire within 1s; if timeout goto out; write balance = 0; out:",
    )
    .client("client-c", "1s", "try-acquire shared; sleep 1s; try-acquire shared")
    .shows(
        "refuse client-c before lock-timeout client-b before grant client-c before free client-a; \
             balance == 100",
    );
}

#[test]
fn locks_with_one_key_block_each_other_unless_their_key_spaces_differ() {
    let case = || pair("acquire; work 2s; release", "acquire other").set("lock.key", "7");
    case().shows("same-key client-b before free client-a before grant client-b");
    case().set("lock.class.other", "1").shows("grant client-b before free client-a");
}

#[test]
fn a_deadlock_frees_the_victims_transaction_locks_but_not_its_session_locks() {
    let program = |a, b| format!("begin; acquire {a}; work 1s; acquire {b}; work 5s; commit");
    let case = || pair(&program("lock", "other"), &program("other", "lock"));
    case().shows("deadlock client-a at 2250ms; grant client-b#2 at 2250ms; broken_promises + overlap_us == 0");
    let sessions = case().set("lock.scope", "session");
    sessions.shows("deadlock client-a before disconnect client-a before grant client-b#2");
}

#[test]
fn a_transaction_pool_gives_a_session_lock_to_two_clients() {
    let pooled = |program, mode| deposits(program).set("pool.mode", mode);
    pooled(IN_SESSION, "transaction").shows("double_grant == 1 and lost_updates == 1");
    pooled(IN_TRANSACTION, "transaction").shows("balance == 130");
    pooled(IN_SESSION, "session").shows("balance == 130");
    pooled(IN_SESSION, "session").set("pool.size", "1").shows("pool-wait client-b; balance == 130");
}

#[test]
fn a_transaction_pool_strands_a_lock_whose_unlock_reaches_another_session() {
    let case = || {
        pair("acquire; work 1s; release", "begin; work 2s; commit")
            .client("client-c", "2s", "acquire; release")
            .set("pool.mode", "transaction")
    };
    case()
        .shows("assign client-a#2 value 2 before refuse client-a; stalled == 1 and orphan_us > 0");
    case().set("pool.idle_timeout", "20s").shows("pool-close postgres before grant client-c");
    case().edits("at 9s terminate postgres client-a").shows("grant client-c at 9s");
}

#[test]
fn a_standby_takes_over_with_the_rows_but_without_the_locks() {
    let case = || deposits(IN_SESSION).set("postgres.standby", "yes");
    let failover = "at 2s fail-over postgres to standby";
    let outside = || case().set("postgres.cells", "outside").edits(PAUSE);
    outside().edits(failover).shows("double_grant == 1 and lost_updates == 1");
    outside()
        .edits("at 1s kill postgres; at 9s restart postgres")
        .edits(failover)
        .shows("double_grant == 1; restart postgres before step-down postgres");
    let late = || case().client("client-b", "3s", &IN_SESSION.replace('$', "20")).edits(failover);
    late().shows("accept standby value 130");
    late().edits("drop postgres>standby#1").shows("balance == 120 and lost_updates == 1");
    let result = |edits| lockscope_narrate::headline(&case().edits(edits).run()).word;
    assert_eq!(result("at 9s fail-over postgres to standby"), "Safe.");
    assert_eq!(
        result("drop postgres>standby#2; at 9s fail-over postgres to standby"),
        "Commit lost."
    );
}

#[test]
fn a_transaction_alone_loses_an_update_and_a_row_lock_or_a_condition_does_not() {
    deposits(&IN_TRANSACTION.replace("acquire;", "")).shows("balance == 120 and lost_updates == 1");
    deposits(&IN_TRANSACTION.replace("acquire", "lock-row balance")).shows("balance == 130");
    for condition in ["version", "balance == seen"] {
        deposits(&format!(
            "again:; begin; read balance as seen; write balance = seen + $ where {condition}; \
             if ok goto keep; rollback; goto again; keep:; work 1s; commit"
        ))
        .shows(
            "row-wait client-b before commit client-a before reject client-b; \
             balance == 130 and corruption == 0",
        );
    }
}

#[test]
fn a_release_before_the_commit_lets_the_next_holder_read_the_old_value() {
    deposits("acquire; begin; read balance; write balance = balance + $; release; work 1s; commit")
        .shows("learn client-b value 100; lost_updates == 1 and overlap_us == 0");
}

#[test]
fn a_transaction_stays_one_section_after_a_release() {
    let add = "read balance; write balance = balance + 1";
    let program = format!("acquire; begin; {add}; release; {add}; commit");
    let case = database().client("client-a", "0s", &program);
    case.shows("balance == 102 and lost_updates + corruption == 0");
}

#[test]
fn the_facts_show_what_an_open_transaction_has_written_and_locked() {
    let program = "repeat 8; insert into jobs set n = 1; end; begin; write balance = 5; \
                   select n from jobs where id == 6 for update; delete from jobs where id == 7; \
                   update jobs set n = 2 where id == 8; insert into jobs set n = 3; \
                   work 10s; rollback; work 10s";
    let run = database().table("jobs", "n").client("client-a", "0s", program).run();
    let [client, server] = ["client-a", "postgres"].map(|id| run.names().find(id).expect(id));
    let table = |facts: &[Fact]| {
        let found = facts.iter().find_map(|fact| match fact {
            Fact::Table { rows, earlier, .. } => Some((*earlier, rows.clone())),
            _ => None,
        });
        found.expect("there is a table")
    };
    let row = |values: [i64; 2], uncommitted, locked_by| TableRow {
        values: values.into(),
        uncommitted,
        locked_by,
    };
    let (a, cell) = (Some(client), CellId(0));
    let of_cell = [Fact::Uncommitted { cell, value: 5, client }, Fact::CellLock { cell, client }];

    let open = world_at(&run, Micros::from_secs(5));
    let facts = open.facts(server);
    assert!(of_cell.iter().all(|fact| facts.contains(fact)), "{facts:?}");
    let (earlier, rows) = table(&facts);
    assert_eq!((earlier, rows.len()), (1, 8));
    assert_eq!(
        rows[4..],
        [row([6, 1], None, a), row([7, 1], None, a), row([8, 2], a, a), row([9, 3], a, None)]
    );
    let lines = crate::support::node_reports(&run, &open).swap_remove(usize::from(server.0)).lines;
    for (key, value) in [
        ("jobs", "9 rows, 2 uncommitted"),
        ("jobs row", "id 8 · n 1"),
        ("uncommitted jobs row", "id 8 · n 2"),
        ("uncommitted balance", "5"),
    ] {
        assert!(lines.contains(&(key.into(), value.into())), "{key}: {lines:?}");
    }

    let facts = world_at(&run, Micros::from_secs(15)).facts(server);
    assert!(!of_cell.iter().any(|fact| facts.contains(fact)), "{facts:?}");
    assert_eq!(table(&facts), (0, (1..=8).map(|id| row([id, 1], None, None)).collect()));
}

#[test]
fn mistakes_name_what_was_expected() {
    for (program, edits, expected) in [
        ("comit", "", "`commit`"),
        ("select id from job", "", "no table `job`"),
        ("select stat from jobs", "", "no column `stat`"),
        ("select id", "", "`FROM`"),
        ("select id state from jobs", "", "`FROM`"),
        ("insert into jobs set state = state", "", "`state`"),
        ("insert into jobs on conflict do", "", "`NOTHING`"),
        ("lock-row sent", "", "a cell that the database stores"),
        ("begin", "at 1s terminate postgres mailer", "expected a client"),
        ("begin", "set postgres.cells outside", "number of nodes"),
    ] {
        let case = pair(program, "").table("jobs", "state").outside("mailer", "sent").edits(edits);
        let errors =
            compile(&case.scenario, &case.edits, &Registry::standard()).expect_err(program);
        assert!(errors[0].message.contains(expected), "{program}: {errors:?}");
    }
}

fn random_fault(draws: &mut Draws) -> String {
    let (at, span, n) = (draws.up_to(3_000), 1 + draws.up_to(4_000), 1 + draws.up_to(6));
    let client = draws.pick(&["client-a", "client-b"]);
    let (node, peer) = draws.pick(&[(client, "postgres"), ("postgres", client)]);
    let crash = draws.pick(&["kill", "power-off"]);
    match draws.up_to(6) {
        0 => format!("at {at}ms {} {node} for {span}ms", draws.pick(&["pause", "freeze"])),
        1 => format!("at {at}ms {crash} {node}; at {}ms restart {node}", at + span),
        2 => format!("at {at}ms cut {node}>{peer} for {span}ms"),
        3 => format!("drop {node}>{peer}#{n}"),
        4 => format!("delay {node}>{peer}#{n} by {span}ms"),
        5 => format!("duplicate {node}>{peer}#{n} by {span}ms"),
        _ => format!("at {at}ms terminate postgres {client}"),
    }
}

#[test]
fn no_fault_harms_a_transfer_that_shares_a_transaction_with_its_lock() {
    // The program tests no outcome, so only the database protects it.
    const TRANSFER: &str = "repeat 3; begin; acquire; read x; read y; write x = x - 1; \
                            work 200ms; write y = y + 1; commit; end";
    for seed in seeds(100) {
        let draws = &mut Draws::new(seed);
        let mut case = Case::new(&[("x", 100), ("y", 0)])
            .system("postgres")
            .invariant("x + y == 100 and y == done")
            .set("pool.mode", draws.pick(&["none", "session", "transaction"]))
            .set("pool.size", draws.pick(&["1", "20"]))
            .set("postgres.standby", draws.pick(&["no", "yes"]))
            .set("postgres.keepalive", draws.pick(&["0s", "2s"]))
            .set("acquire.wait", draws.pick(&["queue", "retry"]))
            .client("client-a", "0s", TRANSFER)
            .client("client-b", "100ms", TRANSFER);
        for _ in 0..=draws.up_to(3) {
            case = case.edits(&random_fault(draws));
        }
        let run = case.run();
        let harm = "corruption + lost_updates + torn_sections + invariant_broken + stale_accepted";
        assert_shows(&run, &format!("{harm} == 0; y == {}", count(&run, "commit")));
    }
}

#[test]
fn a_client_can_connect_again_for_a_statement_that_it_retries() {
    let program = "acquire; sleep 2s; repeat 3; write balance = 7; until ok; release";
    let case = database().client("client-a", "0s", program);
    let case = case.edits("at 1s kill postgres; at 1200ms restart postgres");
    case.expect("balance == 100");
    case.set("postgres.reconnect", "retry").expect("balance == 7");
}

#[test]
fn a_statement_on_another_cell_is_no_retry() {
    Case::new(&[("x", 0), ("y", 0)])
        .system("postgres")
        .set("postgres.reconnect", "retry")
        .client("client-a", "0s", "begin; sleep 2s; write x = 1; write y = 1; commit")
        .edits("at 1s terminate postgres client-a")
        .expect("x == 0; y == 0");
}

#[test]
fn an_id_that_overflows_is_an_error() {
    let program = "SELECT n FROM t WHERE id = 9223372036854775806 + 5; \
                   if rejected; write balance = 1; end";
    let case = database().table("t", "n").row("t", &[("n", 5)]);
    case.client("client-a", "0s", program).expect("balance == 1");
}

#[test]
fn a_client_that_holds_both_modes_relies_on_the_stronger_one_that_is_left() {
    for program in [
        "acquire shared; work 1s; acquire; work 1s; release; work 1s; release",
        "acquire; work 1s; acquire shared; work 1s; release; work 1s; release",
        "acquire shared; begin; acquire; work 1s; commit; work 1s; release",
    ] {
        let case = database().client("client-a", "0s", program);
        let case = case.client("client-b", "1500ms", "acquire shared; work 1s; release");
        let run = case.shows("broken_promises + loss_unreported + orphan_us == 0; verdict Safe");
        assert!(sentences(&run, "free", "postgres")[0].contains("one of Client A's holds"));
    }
}
