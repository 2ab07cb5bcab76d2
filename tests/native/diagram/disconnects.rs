//! The pictures of a ZooKeeper client that has lost its connection show what its program then does.

use lockscope_core::run::Run;
use lockscope_diagram::timing::whole_run;

use super::story::{SIZES, assert_in_order, story};
use super::timing_stalls::labels;
use crate::support::Case;

fn booking(work: &str) -> String {
    format!("acquire; read seats; work {work}; write seats = seats - 1; release")
}

/// A runs this program, and B books a seat after it.
fn seats(program: &str) -> Case {
    let case = Case::new(&[("seats", 9)]).system("zookeeper");
    case.client("client-a", "0s", program).client("client-b", "1s", &booking("2s"))
}

/// The only server is down when A releases the lock. `release` says whether A tries again.
fn release_in_an_outage(release: &str) -> Run {
    let case = seats(&(booking("2s") + "; sleep 1m")).until("30s");
    let case = case.set("zookeeper.servers", "1").set("lock.release", release);
    case.edits("at 1500ms kill zk-a; at 5s restart zk-a").run()
}

#[test]
fn the_timing_diagram_does_not_say_that_a_client_stops_if_it_goes_on_to_write() {
    let cut = "at 1s cut {client-a}|{zk-a zk-b zk-c} for 20s";
    let picture = whole_run(&seats(&booking("14s")).edits(cut).run());
    let labels = labels(&picture);
    assert!(labels.contains(&"disconnected") && labels.contains(&"8, should be 7"), "{labels:?}");
    assert!(labels.iter().all(|label| !label.contains("stops")), "{labels:?}");
}

#[test]
fn both_pictures_show_a_release_that_fails_for_lack_of_a_connection() {
    let run = release_in_an_outage("once");
    assert!(labels(&whole_run(&run)).contains(&"release fails"));
    for size in SIZES {
        let rows = ["write 9 − 1", "A’s release fails: no connection", "restarts"];
        assert_in_order(&story(&run, size, &[]), &rows);
    }
}

#[test]
fn a_release_that_waits_for_the_next_connection_has_not_failed() {
    let run = release_in_an_outage("again");
    assert!(!labels(&whole_run(&run)).contains(&"release fails"));
    assert!(!format!("{:?}", story(&run, SIZES[0], &[]).marks).contains("fails"));
}
