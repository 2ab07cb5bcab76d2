//! Programs that make ZooKeeper's own calls.

use lockscope_core::judge::Testimony;

use crate::support::{Case, counters, seeds, stream};

const WAIT: &str = "loop; getChildren lock; pick highest below mine as ahead; if refused break; \
                    exists lock/ahead watch; if ok; await; end; end";
const WORK: &str = "locked; read x; work 1s; write x = x + 1; delete lock/mine";

fn three(create: &str, wait: &str) -> Case {
    let program = format!("{create}; {wait}; {WORK}");
    counters("zookeeper", &program, "100ms").client("client-c", "200ms", &program)
}

fn recipe() -> Case {
    three("create lock ephemeral sequential as mine", WAIT)
}

#[test]
fn each_holder_of_the_recipe_has_its_true_grant_and_a_rising_token() {
    let case = recipe();
    case.expect("grants == 3 and wakeups == 2 and overlap_us == 0 and stale_accepted == 0");
    let run = case.run();
    let tokens = run.record.events.iter().filter_map(|event| match event.note()? {
        Testimony::Write(op, _) => op.token,
        _ => None,
    });
    let tokens = Vec::from_iter(tokens);
    assert!(run.has_ordered_tokens() && tokens.len() == 3 && tokens.is_sorted(), "{tokens:?}");
}

#[test]
fn the_usual_spellings_make_the_same_run() {
    let wait = WAIT.replace("getChildren lock", "get_children \"/locks/lock\"");
    let wait = wait.replace("lock/ahead watch", "ahead, watch=True");
    for create in ["/locks/lock/lock- EPHEMERAL_SEQUENTIAL", "\"/lock/\" sequential, ephemeral"] {
        let case = three(&format!("create {create} as mine"), &wait);
        assert_eq!(case.run().hash(), recipe().run().hash(), "{create}");
    }
}

#[test]
fn whichever_clients_crash_the_recipe_has_one_holder_and_the_others_end() {
    for seed in seeds(30) {
        let (mut draw, mut case) = (stream(seed, 0), recipe());
        for client in ["client-a", "client-b", "client-c"] {
            let at = draw(5_000);
            if draw(2) == 0 {
                case = case.edits(&format!("at {at}ms kill {client}"));
            }
        }
        case.expect("overlap_us == 0 and lost_updates == 0");
        assert_eq!(case.run().cut_off, []);
    }
}

/// The whole recipe, which looks for its own znode in each list.
fn checking_recipe() -> Case {
    let create = "create lock ephemeral sequential";
    let check =
        format!("if not ok continue; pick own as mine; if refused; {create}; continue; end; pick");
    three(create, &WAIT.replace("pick", &check))
}

#[test]
fn a_program_finds_its_own_znode_after_any_lost_message_and_after_an_expiry() {
    for seed in seeds(30) {
        let mut draw = stream(seed, 0);
        let client = ["client-a", "client-b", "client-c"][draw(2) as usize];
        // Only the first calls and the wait are hit, because no recipe saves a paused holder.
        let fault = match draw(2) {
            0 => format!("drop zk-a>{client}#{}", 2 + draw(1)),
            1 => format!("drop {client}>zk-a#{}", 2 + draw(1)),
            _ => format!("pause {client} before getChildren#1 for {}ms", 1 + draw(25_000)),
        };
        let case = checking_recipe().set("zookeeper.servers", "1").at_end("x == 3").edits(&fault);
        case.expect("verdict Safe; overlap_us == 0 and final_broken == 0 and stalled == 0");
    }
}

#[test]
fn pick_takes_its_bounds_in_either_order() {
    for bounds in ["above 0 below 3", "below 3 above 0"] {
        let program = format!(
            "repeat 5; create lock sequential; end; getChildren; pick highest {bounds} as n; write x = n"
        );
        let case = Case::new(&[("x", 0)]).system("zookeeper").client("client-a", "0s", &program);
        assert_eq!(case.run().judgement.values[0], 2);
    }
}

#[test]
#[ignore = "long"]
fn a_loop_of_picks_meets_the_limit_for_scans() {
    let program = "repeat 300; create lock sequential; end; getChildren; loop; repeat 1000; pick lowest as n; end; sleep 1ms; end";
    let case = Case::new(&[]).system("zookeeper").set("link.delay", "1us").until("1s");
    assert!(case.client("client-a", "0s", program).run().limit().is_some());
}

#[test]
fn a_number_that_repeats_means_the_newest_znode() {
    let program = "create lock/read- ephemeral sequential as mine; delete lock/mine; \
                   create lock/write- ephemeral sequential as mine; delete lock/mine; \
                   if ok; write x = 1; end";
    let case = Case::new(&[("x", 0)]).system("zookeeper").set("zookeeper.created", "2147483647");
    case.client("client-a", "0s", program).expect("x == 1");
}
