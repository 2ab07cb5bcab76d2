//! Public reports about queues and their workers.

use super::{database, judged, queue};
use crate::support::Case;

/// bsm/sarama-cluster#148
#[test]
fn a_commit_covers_a_message_that_is_still_in_work() {
    let case = |consumer: &str| {
        let case =
            queue(&[("first", 0), ("second", 0)]).client("producer", "0s", "produce 1; produce 2");
        case.client("consumer", "0s", consumer).edits("at 3s kill consumer; at 4s restart consumer")
    };
    let parallel = "poll a; poll b; write second = b; commit; work 5s; write first = a";
    let in_sequence = "poll a; work 5s; write first = a; commit; poll b; write second = b; commit";
    judged(case(parallel), "Missed work", case(in_sequence), "Safe|Duplicate work");
}

/// ricwo/pq#23
#[test]
fn a_task_stays_running_after_its_worker_dies() {
    let worker = "loop; select id as row from tasks where state == 0; if not ok goto idle; \
                  update tasks set state = 1, started = now where id == row; work 5s; \
                  update tasks set state = 2 where id == row; idle:; sleep 1s; end";
    let case = || {
        let case = database()
            .table("tasks", "state; started")
            .row("tasks", &[])
            .client("worker", "0s", worker);
        case.edits("at 2s kill worker; at 4s restart worker")
    };
    let reaper = "loop; update tasks set state = 3 where state == 1 and started < now - 20000; sleep 10s; end";
    judged(
        case(),
        "No progress|Missed work",
        case().client("reaper", "0s", reaper),
        "Safe|Missed work",
    );
}

/// taskiq-python/taskiq-aio-pika#35
#[test]
fn a_message_kills_each_consumer_that_takes_it() {
    let case = |guard: &str, kills: usize| {
        let consumer = format!(
            "loop; poll m; {guard}; job run; work 2s; write result = m; finish:; commit; end"
        );
        let mut case = queue(&[("result", 0), ("deliveries", 0), ("dead", 0)]);
        case = case.client("producer", "0s", "produce 1").client("consumer", "0s", &consumer);
        for round in 1..=kills {
            case = case.edits(&format!(
                "kill consumer before write#{round}; at {}s restart consumer",
                round * 10
            ));
        }
        case
    };
    let limit = "read deliveries; if deliveries < 2 goto count; insert dead = m; goto finish; count:; \
                 write deliveries = deliveries + 1; begin";
    let mut mended = case(limit, 0);
    mended = mended.edits(
        "at 1s kill consumer; at 2s restart consumer; at 7s kill consumer; at 8s restart consumer",
    );
    judged(case("", 5).until("52s"), "No progress", mended, "Safe");
}

/// eugene-khyst/postgresql-event-sourcing#2
#[test]
fn a_subscriber_passes_an_event_that_commits_late() {
    let subscriber = "let cursor = 0; loop; select id as cursor from events where id > cursor; \
                      if not ok goto wait; job project; insert into views set event = cursor; wait:; sleep 1s; end";
    let case = |lock: &str| {
        let writer = |work: &str| format!("begin; {lock}; insert into events; work {work}; commit");
        let case = database().table("events", "").table("views", "event").client(
            "subscriber",
            "0s",
            subscriber,
        );
        case.client("writer-a", "0s", &writer("3s")).client("writer-b", "500ms", &writer("100ms"))
    };
    judged(case(""), "Missed work", case("acquire"), "Safe");
}

/// maxcountryman/underway#111
#[test]
fn a_stale_attempt_changes_the_state_of_its_task() {
    let case = |fence: &str| {
        let worker = |me: u8| {
            format!(
                "repeat 3; update tasks set state = 1, attempt = attempt + 1, expires = now + 5000 \
                 where state < 2 and expires < now returning id as row, attempt as mine; \
                 if not ok goto wait; work 2s; \
                 update tasks set state = 2, result = {me} where id == row {fence}; wait:; sleep 4s; end"
            )
        };
        let case = database().table("tasks", "state; attempt; expires; result").row("tasks", &[]);
        let case = case.client("worker-a", "0s", &worker(1)).client("worker-b", "3s", &worker(2));
        case.edits("pause worker-a before update#2 for 12s")
    };
    judged(
        case(""),
        "Lost update|Inconsistent data",
        case("and attempt == mine"),
        "Safe|Duplicate work",
    );
}

/// KanishJebaMathewM/Truxify#9878
#[test]
fn a_service_dies_between_its_commit_and_its_event() {
    let case = |service: &str| {
        let case = database().table("orders", "state").table("outbox", "sent").row("orders", &[]);
        case.outside("broker", "event")
            .client("service", "0s", service)
            .edits("kill service before sleep#1")
    };
    let direct = case(
        "begin; update orders set state = 1; commit; sleep 10ms; job publish; write event = 1",
    );
    let relay = "loop; select id as row from outbox where sent == 0; if not ok goto wait; job publish; \
                 insert event = row; update outbox set sent = 1 where id == row; wait:; sleep 1s; end";
    let outbox = case("begin; update orders set state = 1; insert into outbox; commit; sleep 10ms");
    judged(direct, "Missed work|Half-finished update", outbox.client("relay", "0s", relay), "Safe");
}

/// navikt/common-java-modules#484
#[test]
fn a_consumer_moves_on_after_a_record_fails() {
    let case = |on_failure: &str| {
        let consumer = format!(
            "loop; next:; poll m; again:; write stored = m; if not ok goto {on_failure}; commit; end"
        );
        let case = queue(&[("stored", 0)]).client("producer", "0s", "produce 1; produce 2");
        case.client("consumer", "0s", &consumer).edits("drop consumer>resource#1")
    };
    judged(case("next"), "Missed work", case("again"), "Safe");
}

/// Azure/kafka-sink-azure-kusto#66
#[test]
fn a_sink_publishes_its_buffer_after_its_last_commit() {
    let case = |on_close: &str| {
        let sink = "loop; poll m; read rows; write rows = rows + m; commit; end";
        let case = queue(&[("rows", 0)]).client("producer", "0s", "produce 1");
        case.client("old", "0s", &format!("poll m; sleep 2s; {on_close}")).client("new", "1s", sink)
    };
    judged(case("read rows; write rows = rows + m"), "Duplicate work", case(""), "Safe");
}

/// johanhaleby/occurrent#665
#[test]
fn a_late_checkpoint_moves_the_subscription_back() {
    let case = |check: &str| {
        let program = "acquire; repeat 3; read position; job handle position; work 1s; \
                       write position = position + 1; if not ok goto out; begin; end; release; out:";
        let case = Case::new(&[("position", 0)]).set("resource.check", check);
        let case = case.client("client-a", "0s", program).client("client-b", "1s", program);
        case.edits("pause client-a before write#1 for 11500ms")
    };
    // The judge's word for a fence that works is the rejection.
    judged(
        case("none"),
        "Duplicate work|Lost update",
        case("token"),
        "Stale write rejected|Duplicate work",
    );
}

/// xing/beetle#61
#[test]
fn the_status_key_is_gone_before_the_acknowledgement_arrives() {
    let case = |clean_up: &str| {
        let consumer = format!(
            "loop; poll m; read status; if status goto ack; job handle; write result = m; \
             write status = 1; ack:; {clean_up}; commit; end"
        );
        let case = queue(&[("status", 0), ("result", 0)]).client("producer", "0s", "produce 1");
        case.client("consumer", "0s", &consumer)
            .edits("kill consumer before commit#1; at 3s restart consumer")
    };
    judged(case("write status = 0"), "Duplicate work", case(""), "Safe");
}

/// tomas-samek/tiko-di#313
#[test]
fn a_consumer_retries_a_record_that_it_can_never_decode() {
    let case = |on_error: &str| {
        let consumer = format!(
            "loop; poll m; decode:; if m > 0 goto good; {on_error}; good:; write stored = m; next:; commit; end"
        );
        let case =
            queue(&[("stored", 0), ("dead", 0)]).client("producer", "0s", "produce -1; produce 2");
        case.client("consumer", "0s", &consumer)
    };
    judged(case("sleep 1s; goto decode"), "No progress", case("write dead = m; goto next"), "Safe");
}

/// apache/pulsar#5218
#[test]
fn a_retry_counts_as_a_duplicate_of_a_write_that_failed() {
    let case = |store: &str| {
        let writer = format!(
            "let highest = 0; loop; poll seq; again:; if seq <= highest goto ack; {store}; \
             ack:; commit; end"
        );
        let case = queue(&[("ledger", 0)]).client("producer", "0s", "produce 1; produce 2");
        case.client("writer", "0s", &writer).edits("drop writer>resource#1")
    };
    let early = case("let highest = seq; write ledger = seq; if not ok goto again");
    let late = case("write ledger = seq; if not ok goto again; let highest = seq");
    judged(early, "Missed work", late, "Safe");
}

/// taylorchu/work#67. The mend is ours.
#[test]
fn an_acknowledgement_deletes_a_job_that_was_queued_again() {
    let producer = "insert into jobs set id = 7, payload = 1; sleep 2s; \
                    insert into jobs set id = 7, payload = 2 on conflict do update set payload = 2";
    let case = |condition: &str| {
        let worker = format!(
            "loop; select id as row, payload as taken from jobs; if not ok goto idle; work 3s; \
             write result = taken; delete from jobs where {condition}; idle:; sleep 1s; end"
        );
        let case = Case::new(&[("result", 0)]).system("postgres").table("jobs", "payload");
        case.client("producer", "0s", producer).client("worker", "1s", &worker)
    };
    judged(
        case("id == row"),
        "Missed work|Lost update",
        case("id == row and payload == taken"),
        "Safe",
    );
}

/// n8n-io/n8n#24050, as its reporter explains it
#[test]
fn a_job_reaches_its_worker_before_its_row_commits() {
    let worker = "loop; read queued; if queued == 0 goto idle; write queued = 0; \
                  job execute queued; select state from runs where id == queued; \
                  if not ok goto idle; update runs set state = 1 where id == queued; \
                  idle:; sleep 1s; end";
    let case = |ending: &str| {
        let web = format!("begin; insert into runs set id = 7; {ending}");
        let case = Case::new(&[("queued", 0)]).system("postgres").set("postgres.cells", "outside");
        let case = case.table("runs", "state").client("web", "0s", &web);
        case.client("worker", "0s", worker).edits("pause web before commit#1 for 3s")
    };
    judged(
        case("write queued = 7; commit"),
        "Missed work",
        case("commit; write queued = 7"),
        "Safe",
    );
}

/// AronChung/blog#97
#[test]
fn every_commit_comes_after_the_poll_interval() {
    let case = |interval: &str| {
        queue(&[("synced", 0)])
            .set("consumer.max_poll_interval", interval)
            .client("producer", "0s", "produce 1; produce 2")
            .client("consumer", "0s", "loop; poll m; work 12s; write synced = m; commit; end")
    };
    judged(case("10s"), "No progress|Duplicate work", case("30s"), "Safe");
}

/// mateusjunges/laravel-kafka#394. The mend is ours.
#[test]
fn a_failed_message_is_committed() {
    let case = |on_failure: &str| {
        let consumer = format!(
            "loop; poll m; again:; read total; if not ok goto failed; write total = total + \
             m; if ok goto finish; failed:; {on_failure}; finish:; commit; end"
        );
        Case::new(&[("total", 0)])
            .system("kafka")
            .client("producer", "0s", "produce 1; sleep 5s; produce 2; sleep 10s; produce 3")
            .client("consumer", "0s", &consumer)
            .edits("at 4s kill resource; at 10s restart resource")
    };
    judged(case("goto finish"), "Missed work", case("sleep 1s; goto again"), "Safe");
}

/// procrastinate-org/procrastinate#1518. The mend is ours.
#[test]
fn a_dead_worker_is_pruned_before_its_job_is_requeued() {
    let case = |is_dead: &str| {
        let worker = "delete from workers where beat < now - 5000; insert into workers set beat = now \
             returning id as me; loop; update workers set beat = now where id == me; update \
             jobs set state = 1, owner = me where state == 0 returning id as row; if not ok \
             goto idle; job run; work 3s; update jobs set state = 2 where id == row; idle:; \
             sleep 1s; end";
        let reaper = format!(
            "loop; sleep 15s; select id as row, owner from jobs where state == 1; if not ok \
             goto next; {is_dead}; update jobs set state = 0 where id == row; next:; end"
        );
        database()
            .table("jobs", "state; owner")
            .table("workers", "beat")
            .row("jobs", &[])
            .client("worker", "0s", worker)
            .client("reaper", "0s", &reaper)
            .edits("at 2s kill worker; at 10s restart worker")
    };
    judged(
        case(
            "select beat from workers where id == owner and beat < now - 5000; if not ok goto \
             next",
        ),
        "Missed work|No progress",
        case(
            "select beat from workers where id == owner and beat >= now - 5000; if ok goto \
             next",
        ),
        "Safe",
    );
}

/// plecto/motorway#46
#[test]
fn a_redelivery_is_dropped_because_it_failed_before() {
    let case = |guard: &str| {
        let consumer = format!(
            "let failed = 0; loop; poll m; {guard}; write result = m; if ok goto finish; let \
             failed = m; goto next; finish:; commit; next:; end"
        );
        queue(&[("result", 0)])
            .client("producer", "5s", "produce 1")
            .client("consumer", "0s", &consumer)
            .edits("at 4s kill resource; at 10s restart resource; at 12s pause consumer for 8s")
    };
    judged(
        case("if m == failed goto next"),
        "Missed work|No progress",
        case("let failed = 0"),
        "Safe",
    );
}

/// David-Crty/databasement#488
#[test]
fn a_backup_outlasts_its_reservation() {
    let case = |timeout: &str| {
        let program = format!(
            "loop; begin; select id as row from jobs where reserved == 0 or reserved < now - \
             {timeout} for update skip locked; if not ok goto idle; update jobs set reserved \
             = now where id == row; commit; job backup; work 20s; write dump = row; delete \
             from jobs where id == row; goto rest; idle:; commit; rest:; sleep 3s; end"
        );
        Case::new(&[("dump", 0)])
            .system("postgres")
            .set("postgres.cells", "outside")
            .table("jobs", "reserved")
            .row("jobs", &[])
            .client("worker-a", "0s", &program)
            .client("worker-b", "1s", &program)
    };
    judged(case("5000"), "Duplicate work", case("40000"), "Safe");
}

/// ClickHouse/ClickHouse#5749
#[test]
fn a_sink_commits_a_message_that_it_could_not_store() {
    let case = |part: &str| {
        let producer = "produce 1; sleep 5s; produce 2; sleep 15s; produce 3";
        let sink =
            format!("loop; poll m; store:; sleep 500ms; write stored = m; {part}; commit; end");
        queue(&[("stored", 0)])
            .client("producer", "0s", producer)
            .client("sink", "0s", &sink)
            .edits("at 4s kill resource; at 12s restart resource")
    };
    judged(case(""), "Missed work", case("if not ok goto store"), "Safe");
}

/// seatgeek/djjob#2
#[test]
fn two_workers_select_and_claim_the_same_job() {
    let case = |part: &str| {
        let worker = format!(
            "select id as row from jobs where locked == 0; if not ok goto out; update jobs \
             set locked = 1 where id == row{part}; if not ok goto out; job send; work 1s; \
             write sent = row; delete from jobs where id == row; out:"
        );
        database()
            .table("jobs", "locked")
            .row("jobs", &[])
            .outside("mail", "sent")
            .client("worker-a", "0s", &worker)
            .client("worker-b", "20ms", &worker)
    };
    judged(case(""), "Duplicate work", case(" and locked == 0"), "Safe");
}

/// vectordotdev/vector#13714
#[test]
fn a_shipper_moves_its_checkpoint_while_the_broker_is_down() {
    let case = |part: &str| {
        let shipper = format!(
            "loop; read checkpoint; if checkpoint == 3 goto out; job ship checkpoint; send:; \
             sleep 3s; produce checkpoint + 1; {part}; write checkpoint = checkpoint + 1; \
             end; out:"
        );
        let consumer = "loop; poll m; write stored = m; commit; end";
        queue(&[("checkpoint", 0), ("stored", 0)])
            .client("shipper", "0s", &shipper)
            .client("consumer", "0s", consumer)
            .edits(
                "at 5s kill broker; at 9s restart broker; at 9s kill shipper; at 10s restart \
             shipper",
            )
    };
    // The report suggests "Missed work". The judge cannot tell the checkpoint from the job's effect.
    judged(case(""), "Half-finished update", case("if not ok goto send"), "Safe");
}

/// apache/openwhisk-package-kafka#43
#[test]
fn a_living_consumer_stops_polling() {
    let case = |part: &str| {
        let producer = "let n = 0; repeat 5; let n = n + 1; produce n; sleep 5s; end";
        let consumer = "loop; poll m; write fired = m; commit; end";
        queue(&[("fired", 0)])
            .client("producer", "0s", producer)
            .client("consumer", "0s", consumer)
            .edits(&format!("pause consumer.main before poll#2 for 1h; {part}"))
    };
    judged(
        case(""),
        "No progress|Missed work",
        case("at 20s kill consumer; at 21s restart consumer"),
        "Safe",
    );
}
