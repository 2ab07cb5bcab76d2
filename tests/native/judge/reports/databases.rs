//! Public reports about transactions and rows.

use lockscope_narrate::headline;

use super::{database, judged};
use crate::support::Case;

/// treasure-data/digdag#264
#[test]
fn a_transaction_needs_a_second_connection_of_a_full_pool() {
    let case = |connections: &str| {
        let first = "let finished = 0; begin; update tasks set state = 1; wait:; sleep 1s; \
                     if not finished goto wait; commit";
        let case =
            database().table("tasks", "state").row("tasks", &[]).set("request.timeout", "1h");
        let case = case.set("pool.mode", "transaction").set("pool.size", "2");
        let case = case.set("postgres.connections", connections).client("thread-a", "0s", first);
        let case =
            case.task("thread-a", "nested", "sleep 2s; select state from tasks; let finished = 1");
        case.client("thread-b", "1s", "begin; update tasks set state = 2; commit")
    };
    assert!(headline(&case("per-task").run()).rest.contains("are waiting for each other"));
    judged(case("per-task"), "Deadlock|No progress", case("shared"), "Safe");
}

/// bytebase/bytebase#18615
#[test]
fn two_transactions_delete_nothing_and_both_insert() {
    let case = |body: &str| {
        let program = format!("begin; {body}; commit");
        database()
            .table("runs", "plan; result")
            .client("client-a", "0s", &program)
            .client("client-b", "10ms", &program)
    };
    let replaces =
        case("delete from runs where plan == 7; insert into runs set plan = 7, result = 1");
    let upserts = case(
        "insert into runs set id = 7, plan = 7, result = 1 on conflict do update set result = 1",
    );
    judged(replaces, "Inconsistent data|Duplicate work", upserts, "Safe");
}

/// os-autoinst/openQA#4952
#[test]
fn two_processes_update_rows_in_opposite_orders() {
    let case = |order: [u8; 2]| {
        let program = |[a, b]: [u8; 2]| {
            format!(
                "begin; update assets set size = 1 where id == {a}; update assets set size = 1 where id == {b}; commit"
            )
        };
        let case = database().table("assets", "size").row("assets", &[]).row("assets", &[]);
        case.client("client-a", "0s", &program([1, 2])).client("client-b", "10ms", &program(order))
    };
    judged(case([2, 1]), "Deadlock", case([1, 2]), "Safe");
}

/// sorintlab/stolon#173
#[test]
fn a_lagging_standby_is_promoted() {
    let case = |lag: &str| {
        let case = database().table("orders", "").set("postgres.standby", "yes");
        let case = case.client("client", "0s", "repeat 2; insert into orders; sleep 1s; end");
        case.edits(lag).edits("at 3s power-off postgres; at 4s fail-over postgres to standby")
    };
    judged(case("delay postgres>standby#2 by 10s"), "Commit lost", case(""), "Safe");
}

/// buggyblues/shadow#157
#[test]
fn two_purchases_compute_the_balance_in_the_application() {
    let case = |debit: &str| {
        let program = format!("begin; {debit}; insert into orders; out:; commit");
        let case = database()
            .table("wallets", "balance")
            .table("orders", "")
            .row("wallets", &[("balance", 100)]);
        case.client("client-a", "0s", &program).client("client-b", "20ms", &program)
    };
    let computes = "select balance as old from wallets where id == 1; if old < 30 goto out; \
                    update wallets set balance = old - 30 where id == 1";
    let guards = "update wallets set balance = balance - 30 where id == 1 and balance >= 30; if not ok goto out";
    judged(case(computes), "Lost update", case(guards), "Safe");
}

/// con2/kompassi#1016
#[test]
fn a_payment_arrives_after_its_order_was_cancelled() {
    let case = |revive: &str| {
        let cancels = "begin; update orders set state = 9 where state == 0; update stock set free = free + 1; commit";
        let pays = format!(
            "begin; insert into payments; update orders set state = 1 where state == 0; {revive}; \
             insert into tickets; commit"
        );
        let case = database()
            .table("orders", "state")
            .table("stock", "free")
            .table("payments", "")
            .table("tickets", "");
        let case = case
            .row("orders", &[])
            .row("stock", &[])
            .client("cron", "0s", cancels)
            .client("bank", "2s", &pays);
        case.at_end("count(tickets) == count(orders where state == 1)")
    };
    let revives = "if ok goto paid; update stock set free = free - 1 where free > 0; update orders set state = 1; paid:";
    judged(case(""), "Inconsistent data|Wrong data", case(revives), "Safe");
}

/// Agent-Field/agentfield#953
#[test]
fn two_handlers_write_every_column_back() {
    let case = |lock: &str| {
        let handler = |set: &str| {
            format!(
                "begin; select status as s, notes as n from runs where id == 1 {lock}; update runs set {set} where id == 1; commit"
            )
        };
        let case = database().table("runs", "status; notes").row("runs", &[("status", 1)]);
        case.client("callback", "0s", &handler("status = 2, notes = n")).client(
            "note",
            "20ms",
            &handler("status = s, notes = n + 1"),
        )
    };
    judged(case(""), "Lost update", case("for update"), "Safe");
}

/// yetone/cumora#186
#[test]
fn a_migration_and_its_ledger_row_are_two_statements() {
    let case = |begin: &str, commit: &str| {
        let program = format!(
            "select id from ledger where id == 1; if ok goto out; {begin}; insert into columns set id = 1; \
             if not ok goto out; insert into ledger set id = 1; {commit}; out:"
        );
        let case =
            database().table("ledger", "").table("columns", "").client("migrator", "0s", &program);
        case.edits("kill migrator before insert#2; at 2s restart migrator")
    };
    judged(case("", ""), "Half-finished update|No progress", case("begin", "commit"), "Safe");
}

/// dstackai/dstack#2843
#[test]
fn a_foreign_key_locks_the_parent_row() {
    let case = |parent: &str| {
        let stops = "begin; select id from runs for update; update jobs set state = 9; commit";
        let works =
            format!("begin; update jobs set state = 1; select id from runs {parent}; commit");
        let case =
            database().table("runs", "").table("jobs", "state").row("runs", &[]).row("jobs", &[]);
        case.client("request", "0s", stops).client("background", "10ms", &works)
    };
    judged(case("for update"), "Deadlock", case(""), "Safe");
}

/// runvendo/vendo#281
#[test]
fn two_transactions_each_demote_the_other_owner() {
    let case = |lock: &str| {
        let demotes = |member: u8| {
            format!(
                "begin; {lock}; select id from members where owner == 1 and id != {member}; if not ok goto out; \
                 update members set owner = 0 where id == {member}; out:; commit"
            )
        };
        let case = database()
            .table("members", "owner")
            .row("members", &[("owner", 1)])
            .row("members", &[("owner", 1)]);
        case.client("client-a", "0s", &demotes(1)).client("client-b", "10ms", &demotes(2))
    };
    judged(case(""), "Inconsistent data", case("acquire"), "Safe");
}

/// bravemaster3/GeoDeploy#28
#[test]
fn a_swallowed_error_rolls_the_later_migrations_back() {
    let case = |conflict: &str| {
        let program = format!(
            "begin; insert into columns set id = 1 {conflict}; job migrate; insert into columns set id = 2; commit"
        );
        database().table("columns", "").row("columns", &[]).client("app", "0s", &program)
    };
    judged(case(""), "Commit lost|Missed work", case("on conflict do nothing"), "Safe");
}

/// ProjectSidewalk/SidewalkWebpage#4545. An advisory lock stands for the table lock.
#[test]
fn an_abandoned_transaction_keeps_readers_out() {
    let web = "loop; begin; acquire shared within 5s; if not ok goto fail; read streets; commit; \
               goto next; fail:; rollback; next:; sleep 1s; end";
    let case = |limit: &str| {
        Case::new(&[("streets", 5)])
            .system("postgres")
            .set("postgres.idle_in_transaction", limit)
            .client("admin", "0s", "begin; acquire; work 5s; commit")
            .client("web", "1s", web)
            .edits("at 2s power-off admin")
    };
    judged(case("0s"), "No progress", case("10s"), "Safe");
}

/// timescale/pgai#823
#[test]
fn an_embedding_arrives_after_its_source_was_deleted() {
    let worker = "loop; begin; \
                  select id as row, source as wanted from pending for update skip locked; \
                  if not ok goto idle; select body from sources where id == wanted; \
                  if not ok goto gone; work 3s; insert into vectors set id = wanted, vector = body; \
                  goto finish; gone:; delete from vectors where id == wanted; \
                  finish:; delete from pending where id == row; idle:; commit; sleep 1s; end";
    let case = |clean_up: &str| {
        let app = format!(
            "begin; delete from sources where id == 1; delete from vectors where id == 1; \
             {clean_up}; commit"
        );
        let case = database().table("sources", "body").row("sources", &[("body", 5)]);
        let case = case.table("pending", "source").row("pending", &[("source", 1)]);
        case.table("vectors", "vector").client("app", "1s", &app).client("worker", "0s", worker)
    };
    // Only a final condition shows a later repair.
    let ending = |clean_up| case(clean_up).at_end("count(vectors) == count(sources)");
    ending("").expect("verdict Inconsistent data; final_broken == 1");
    ending("insert into pending set source = 1").expect("verdict Safe; final_broken == 0");
}

/// Kinto/kinto#1396. The mend is ours.
#[test]
fn a_waiting_delete_misses_a_new_tombstone() {
    let case = |create: &str, delete: &str| {
        database()
            .table("records", "gone")
            .table("tombstones", "stamp")
            .client("request-a", "0s", &format!("begin; {create}; work 1s; {delete}; commit"))
            .client("request-b", "500ms", &format!("begin; {create}; commit"))
    };
    let moves = case(
        "delete from tombstones where id == 7; insert into records set id = 7",
        "delete from records where id == 7; insert into tombstones set id = 7",
    );
    let flags = case(
        "insert into records set id = 7 on conflict do update set gone = 0",
        "update records set gone = 1 where id == 7",
    );
    judged(
        moves.row("tombstones", &[("id", 7)]),
        "Inconsistent data",
        flags.row("records", &[("id", 7), ("gone", 1)]),
        "Safe",
    );
}

/// cheddar-me/pecorino#31
#[test]
fn an_upsert_uses_a_stale_level() {
    let case = |lock: &str| {
        let program = format!(
            "begin; select level as seen from buckets where id == 1{lock}; if seen + 1 > 10 \
             goto full; insert into buckets set id = 1, level = seen + 1 on conflict do \
             update set level = seen + 1; full:; commit"
        );
        database()
            .table("buckets", "level")
            .row("buckets", &[("level", 9)])
            .client("client-a", "0s", &program)
            .client("client-b", "20ms", &program)
    };
    judged(case(""), "Lost update", case(" for update"), "Safe");
}

/// M1ha-Shvn/django-pg-bulk-update#14
#[test]
fn two_requests_create_the_same_key() {
    let case = |save: &str| {
        let client_a = format!("let v = 1; begin; {save}; commit");
        let client_b = format!("let v = 2; begin; {save}; commit");
        database()
            .table("items", "amount")
            .client("client-a", "0s", &client_a)
            .client("client-b", "20ms", &client_b)
    };
    judged(
        case(
            "select id as row from items where id == 7; if ok goto known; insert into items \
             set id = 7, amount = v; goto finish; known:; update items set amount = v where \
             id == 7; finish:",
        ),
        "Write never applied",
        case("insert into items set id = 7, amount = v on conflict do update set amount = v"),
        "Safe",
    );
}

/// SQLMesh/sqlmesh#3866. The mend is ours.
#[test]
fn two_runs_fill_one_empty_interval() {
    let case = |lock: &str| {
        let program = format!(
            "{lock}select day from intervals where day == 1; if ok goto finish; begin; job \
             load 1; delete from facts where day == 1; work 1s; insert into facts set day = \
             1; commit; insert into intervals set day = 1; finish:"
        );
        database()
            .table("facts", "day")
            .table("intervals", "day")
            .client("run-a", "0s", &program)
            .client("run-b", "200ms", &program)
    };
    judged(case(""), "Duplicate work", case("acquire; "), "Safe");
}

/// zulip/zulip#19054
#[test]
fn two_requests_flag_messages_in_opposite_orders() {
    let case = |part: &str| {
        let request_a = "begin; update inbox set flags = 1 where id == 1; update inbox set flags = 1 \
             where id == 2; commit";
        let request_b = format!(
            "begin; update inbox set flags = 1 where id == {part}; update inbox set flags = 1 \
             where id == 3 - {part}; commit"
        );
        database()
            .table("inbox", "flags")
            .row("inbox", &[])
            .row("inbox", &[])
            .client("request-a", "0s", request_a)
            .client("request-b", "20ms", &request_b)
    };
    judged(case("2"), "Deadlock|Write never applied", case("1"), "Safe");
}

/// cytoscape/appstore#14
#[test]
fn two_requests_create_the_row_of_the_day() {
    let case = |part: &str| {
        let request = format!(
            "get:; select id as row from downloads where day == 7; if ok goto found; insert \
             into downloads set {part}day = 7 returning id as row; if rejected goto get; \
             found:; update downloads set total = total + 1 where id == row"
        );
        database().table("downloads", "day; total").client("request-a", "0s", &request).client(
            "request-b",
            "20ms",
            &request,
        )
    };
    judged(case(""), "Inconsistent data|Duplicate work|Wrong data", case("id = 7, "), "Safe");
}

/// inngest/website#1912
#[test]
fn a_long_delete_and_its_retries_fill_the_pool() {
    let case = |part: &str| {
        let request =
            format!("{part}; begin; delete from accounts where id == 1 within 1h; work 1h; commit");
        let scheduler = "loop; insert into runs set state = 1; sleep 1s; end";
        database()
            .set("pool.mode", "transaction")
            .set("pool.size", "2")
            .table("accounts", "plan")
            .table("runs", "state")
            .row("accounts", &[])
            .client("request", "2s", &request)
            .client("retry", "5s", &request)
            .client("scheduler", "0s", scheduler)
    };
    judged(case(""), "No progress", case("stop"), "Safe");
}
