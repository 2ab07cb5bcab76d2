//! Public reports about leaders and their locks.

use lockscope_narrate::headline;

use super::{database, judged};
use crate::support::Case;

fn pods(program: &str) -> Case {
    let case = Case::new(&[("next", 0)]).system("kubernetes").until("120s");
    case.client("pod-a", "0s", program).client("pod-b", "2s", program)
}

/// Smana/runlore#250
#[test]
fn no_replica_stands_again_after_losing_the_lease() {
    let program = |after: &str| {
        format!(
            "elect:; acquire; loop; check; if lost goto lost; write next = 1; sleep 2s; end; lost:; {after}"
        )
    };
    let outages = "at 5s cut pod-a api-server for 20s; at 50s cut pod-b api-server for 20s";
    let [once, again] =
        ["sleep 1h", "goto elect"].map(|after| pods(&program(after)).edits(outages));
    judged(once, "No progress", again, "Safe");
}

/// cilium/cilium#42920
#[test]
fn a_leader_goes_on_while_its_shutdown_hangs() {
    let case = |on_loss: &str| {
        let program = "acquire; loop; read next; work 2s; write next = next + 1; end";
        pods(program).set("renew.failure", on_loss).edits("at 5s cut pod-a api-server")
    };
    judged(case("carry-on"), "Inconsistent data|Duplicate work|Lost update", case("stop"), "Safe");
}

/// tikv/pd#11106
#[test]
fn a_leader_with_a_stalled_disk_keeps_its_lease() {
    let case = |fault: &str| {
        let program = "acquire; loop; write next = 1; sleep 1s; end";
        let case = Case::new(&[("next", 0)])
            .system("etcd")
            .set("lease.ttl", "10s")
            .client("pd-a", "0s", program);
        case.client("pd-b", "2s", program).edits(fault)
    };
    judged(
        case("at 5s pause pd-a.main for 48m"),
        "No progress",
        // The stalled leader still thinks that it leads, but it writes nothing.
        case("at 5s pause pd-a for 48m"),
        "Safe|Near miss",
    );
}

/// gzigzigzeo/sidekiq-grouping#23
#[test]
fn a_key_never_gets_its_expiry() {
    let case = |ttl: &str| {
        let program = "loop; acquire within 500ms; if not ok goto later; write flushed = 1; release; later:; sleep 5s; end";
        let case = Case::new(&[("flushed", 0)]).system("redis").set("lock.ttl", ttl);
        case.client("worker-a", "0s", program)
            .client("worker-b", "1s", program)
            .edits("kill worker-a before write#1")
    };
    judged(case("none"), "No progress", case("10s"), "Safe");
}

/// open-ace/open-ace#2862
#[test]
fn a_rollback_frees_the_schedulers_lock_before_its_job() {
    let case =
        |program: &str| database().client("node-a", "0s", program).client("node-b", "1s", program);
    let early =
        case("begin; try-acquire; if not ok goto skip; rollback; job cleanup; work 5s; skip:");
    let held = case("try-acquire; if not ok goto skip; job cleanup; work 5s; release; skip:");
    judged(early, "Duplicate work", held, "Safe");
}

/// timescale/prometheus-postgresql-adapter#91
#[test]
fn an_adapter_keeps_leading_after_its_session_ends() {
    let case = |check: &str| {
        let program = format!(
            "elect:; acquire; loop; {check}; job samples every 5s; write samples = 1; sleep 5s; end"
        );
        let case = database().outside("store", "samples").client("adapter-a", "0s", &program);
        case.client("adapter-b", "1s", &program).edits("at 15s terminate postgres adapter-a")
    };
    judged(
        case(""),
        "Duplicate work",
        case("renew; if not ok goto elect"),
        "Duplicate work|Near miss",
    );
}

/// apache/kvrocks-controller#353
#[test]
fn a_controller_leads_again_without_resuming_its_work() {
    let case = |on_loss: &str| {
        let program = format!(
            "let was_leader = 0; elect:; acquire; if was_leader goto suspended; let was_leader = 1; \
             loop; check; if lost goto lost; write next = 1; sleep 2s; end; \
             lost:; {on_loss}; goto elect; suspended:; sleep 1h"
        );
        pods(&program)
            .edits("at 5s cut pod-a api-server for 25s; at 40s cut pod-b api-server for 25s")
    };
    judged(case(""), "No progress", case("let was_leader = 0"), "Safe");
}

/// percona/percona-server-mongodb-operator#2526
#[test]
fn a_backup_falls_due_between_two_leaders() {
    let case = |catch_up: &str| {
        let backup = "job backup every 30s; write next = 1";
        let first = format!("acquire; loop; {backup}; sleep 30s; end");
        let second = format!(
            "acquire; {}; sleep 16s; loop; {backup}; sleep 30s; end",
            catch_up.replace('$', backup)
        );
        pods(&first).client("pod-b", "2s", &second).edits("at 29s kill pod-a")
    };
    judged(case(""), "Missed work", case("$"), "Safe");
}

/// kube-vip/kube-vip#947
#[test]
fn two_elections_guard_one_address() {
    let announce = |lease: &str, node: u8| {
        format!("acquire {lease}; loop; write route = {node} under {lease}; sleep 3s; end")
    };
    let case = |lease: &str| {
        let mut case = Case::new(&[("route", 0)]).system("kubernetes");
        case.scenario.locks = vec!["plane".into(), "service".into()];
        let case = case.client("node-a", "0s", &announce("plane", 1));
        case.client("node-b", "1s", &announce(lease, 2))
    };
    let harm = "Lost update|Inconsistent data|Wrong data|Duplicate work";
    judged(case("service"), harm, case("plane"), "Safe");
}

/// apache/apisix-ingress-controller#2774
#[test]
fn a_returning_leader_pushes_its_old_revision() {
    let case = |shortcut: &str| {
        let program = format!(
            "let cached = 0; elect:; acquire; {shortcut}; read revision as cached; sync:; loop; \
             check; if lost goto elect; write revision = cached + 1 where revision <= cached + 1; \
             if not ok goto later; let cached = cached + 1; later:; sleep 2s; end"
        );
        let case = Case::new(&[("revision", 0)]).system("kubernetes").until("180s");
        let case = case.client("pod-a", "0s", &program).client("pod-b", "2s", &program);
        case.edits("at 5s cut pod-a api-server for 25s; at 50s cut pod-b api-server for 25s")
    };
    let stale = case("if cached > 0 goto sync");
    judged(stale, "No progress|The lock holder was rejected", case(""), "Safe");
}

/// operator-framework/operator-sdk#1305
#[test]
fn an_evicted_pod_stays_leader_for_life() {
    let program = "acquire; loop; read volumes; write volumes = volumes + 1; sleep 2s; end";
    let case = || {
        let case =
            Case::new(&[("volumes", 0)]).set("lease.ttl", "none").set("acquire.wait", "retry");
        case.client("pod-a", "0s", program).client("pod-b", "6s", program).edits("at 5s kill pod-a")
    };
    judged(case(), "No progress|Deadlock", case().edits("at 8s evict lock-service lock"), "Safe");
}

/// kubernetes/kubernetes#111899
#[test]
fn a_leader_that_cannot_work_keeps_its_lease() {
    let case = |on_failure: &str| {
        let program = format!(
            "acquire; loop; read next; if not ok goto {on_failure}; write next = next + 1; \
             rest:; sleep 2s; end; resign:; release"
        );
        Case::new(&[("next", 0)])
            .system("kubernetes")
            .client("pod-a", "0s", &program)
            .client("pod-b", "2s", &program)
            .until("120s")
            .edits("at 6s cut pod-a resource")
    };
    judged(case("rest"), "No progress", case("resign"), "Safe");
}

/// linkerd/linkerd2#12021
#[test]
fn a_change_between_two_leaders_is_dropped() {
    let case = |guard: &str| {
        let informer = format!(
            "let seen = 0; loop; sleep 1s; {guard}read wanted; if wanted == seen goto next; \
             let seen = wanted; if leading == 0 goto next; write actual = wanted; next:; end"
        );
        Case::new(&[("wanted", 0), ("actual", 0)])
            .system("kubernetes")
            .client("pod-a", "0s", "let leading = 0; acquire; let leading = 1; sleep 1h")
            .client("pod-b", "2s", "let leading = 0; acquire; let leading = 1; sleep 1h")
            .client("user", "3s", "write wanted = 1; sleep 9s; write wanted = 2")
            .task("pod-a", "informer", &informer)
            .task("pod-b", "informer", &informer)
            .until("120s")
            .at_end("actual == wanted")
            .edits("at 10s kill pod-a")
    };
    judged(case(""), "Missed work|Wrong data", case("if leading == 0 goto next; "), "Safe");
}

/// kubernetes/kubernetes#81306
#[test]
fn a_deposed_scheduler_goes_on_binding() {
    let case = |on_loss: &str| {
        let program = "acquire; loop; read pending; read bound; if pending == bound goto rest; job bind \
             pending; work 2s; write bound = pending where version; rest:; sleep 1s; end";
        Case::new(&[("pending", 0), ("bound", 0)])
            .system("kubernetes")
            .set("renew.failure", on_loss)
            .client("pod-a", "0s", program)
            .client("pod-b", "2s", program)
            .client("user", "3s", "write pending = 1; sleep 40s; write pending = 2")
            .until("120s")
            .edits("at 8s cut pod-a api-server for 25s")
    };
    judged(case("carry-on"), "Stale write rejected|Near miss|Harmless", case("stop"), "Safe");
}

/// d2iq-archive/marathon#1553
#[test]
fn a_reelected_leader_acts_on_the_cache_of_its_first_term() {
    let case = |part: &str| {
        let master = format!(
            "let cached = 0; elect:; acquire; if cached goto lead; read apps; let cached = 1; \
             lead:; loop; check; if lost goto deposed; let apps = apps + 1; write apps = \
             apps; sleep 2s; end; deposed:; {part}; goto elect"
        );
        Case::new(&[("apps", 0)])
            .system("zookeeper")
            .until("90s")
            .client("master-a", "0s", &master)
            .client("master-b", "2s", &master)
            .edits("at 5s cut {master-a}|{zk-a zk-b zk-c} for 20s; at 45s kill master-b")
    };
    judged(case(""), "Lost update|Inconsistent data", case("let cached = 0"), "Safe");
}

/// apache/helix#394
#[test]
fn a_reelected_controller_has_no_handlers() {
    let case = |part: &str| {
        let controller = format!(
            "let handlers = 1; elect:; acquire; {part}; loop; sleep 1s; check; if lost goto \
             deposed; if handlers == 0 goto idle; write view = 1; idle:; end; deposed:; let \
             handlers = 0; goto elect"
        );
        Case::new(&[("view", 0)])
            .system("zookeeper")
            .until("120s")
            .client("controller", "0s", &controller)
            .edits("at 5s cut {controller}|{zk-a zk-b zk-c} for 20s")
    };
    judged(case(""), "No progress", case("let handlers = 1"), "Safe");
}

/// flynn/flynn#1182
#[test]
fn an_old_and_a_new_scheduler_start_the_same_process() {
    let case = |part: &str| {
        let scheduler = "acquire; loop; read wanted; read running; if running >= wanted goto idle; job \
             start wanted; work 2s; write running = running + 1; idle:; sleep 1s; end";
        let user = "write wanted = 1";
        Case::new(&[("wanted", 0), ("running", 0)])
            .system("etcd")
            .set("lease.ttl", "10s")
            .set("renew.failure", part)
            .client("scheduler-a", "0s", scheduler)
            .client("scheduler-b", "2s", scheduler)
            .client("user", "25s", user)
            .edits("at 5s cut {scheduler-a}|{etcd-a etcd-b etcd-c}")
    };
    // The report suggests "Duplicate work" and "Safe", but the judge is right for this scenario.
    // Both starts also increment one counter, and the old scheduler reads once more before it stops.
    case("carry-on").expect("duplicate_work == 1");
    assert!(headline(&case("stop").run()).rest.contains("after Scheduler B had got the lock"));
    judged(case("carry-on"), "Lost update", case("stop"), "Near miss");
}
