//! Tests of the headline and the log. They must name the culprit, the number of occurrences, and
//! the client's knowledge.

use lockscope_core::run::Run;
use lockscope_lesson::Assertion;
use lockscope_narrate as narrate;

use crate::support::{self, Case};

/// A holder whose renewal reply is lost. It gives up although its lease is still valid.
fn gives_up() -> Case {
    let heartbeat = "loop; sleep 3s; renew; if timeout goto lost; end; lost:; give-up; stop main";
    Case::new(&[("n", 0)])
        .set("lease.ttl", "10s")
        .set("request.timeout", "2s")
        .client("client-a", "0s", "acquire; repeat 30; work 500ms; end; release")
        .task("client-a", "heartbeat", heartbeat)
        .client("client-b", "1s", "acquire; read n; write n = n + 1; release")
        .edits("drop lock-service>client-a#2")
}

/// A client whose handler goes on writing after its own deadline.
fn drains() -> Case {
    let writes = "begin; read n; work 500ms; write n = n + 1";
    let mut case = Case::new(&[("n", 0)])
        .set("lease.ttl", "15s")
        .set("client.margin", "5s")
        .set("deadline.rule", "timer")
        .set("request.timeout", "2s")
        .set("renew.failure", "stop")
        .client("client-a", "0s", &format!("acquire; loop; {writes}; end"))
        .task("client-a", "heartbeat", "loop; sleep 2s; renew; end")
        .client("client-b", "1s", &format!("acquire; repeat 10; {writes}; end; release"))
        .edits("at 4.5s cut client-a lock-service for 60s");
    let client = case.scenario.clients.get_mut("client-a").expect("just made");
    client.on.insert("lost".into(), support::lines(&format!("repeat 12; {writes}; end")));
    case
}

fn in_turn(cells: &[(&str, i64)], ttl: &str, program: &str) -> Case {
    let case = Case::new(cells).set("lease.ttl", ttl);
    case.client("client-a", "0s", program).client("client-b", "1s", program)
}

fn said(run: &Run) -> String {
    let headline = narrate::headline(run);
    format!("{} {}", headline.word, headline.rest)
}

/// Asserts that each run's headline contains the given text.
fn assert_said(cases: impl IntoIterator<Item = (Case, &'static str)>) {
    for (case, part) in cases {
        let said = said(&case.run());
        assert!(said.contains(part), "{said}\nhas no\n{part}");
    }
}

#[test]
fn the_headline_says_whose_fault_it_was_and_what_its_client_knew() {
    let steps = Case::new(&[("n", 0)])
        .set("lease.ttl", "30s")
        .set("lease.clock", "wall")
        .client("client-a", "0s", "acquire; read n; work 10s; write n = n + 1; release")
        .client("client-b", "1s", "acquire; read n; work 8s; write n = n + 1; release")
        .edits("at 4s clock lock-service +60s");
    let finds_nothing = Case { scenario: steps.scenario.clone(), edits: steps.edits.clone() };
    let finds_nothing =
        finds_nothing.client("client-a", "0s", "acquire; read n; work 10s; abort; release");
    assert_said([
        (
            gives_up(),
            "Safe. The lock had at most one holder at a time. The lock stayed assigned to Client \
             A for 8.05 s although Client A had abandoned it. Meanwhile, Client B waited for 8.05 \
             s.",
        ),
        (
            gives_up().client("client-b", "20s", "acquire; release"),
            "although Client A had abandoned it.",
        ),
        (
            steps,
            "Lost update. The lock service's clock jumped forward by 60 s, and Client A's lease \
             expired 26.05 s early. The lock had two holders at once for 6.25 s. ",
        ),
        (
            finds_nothing,
            "Near miss. The lock service's clock jumped forward by 60 s, and Client A's lease \
             expired 26.05 s early. \
             The lock had two holders at once for 6.15 s. No stale write reached the data.",
        ),
        (
            drains().set("resource.check", "token").set("resource.reads", "token"),
            "than token 42. \
             In total, ",
        ),
    ]);
}

#[test]
fn the_headline_says_how_often_it_was_done_and_what_was_refused() {
    let mail = "acquire; job report; work 8s; write mail = 1; insert sent = 1; release";
    let once = "acquire; job report; work 8s; insert sent = 1; release";
    let report = "acquire; job report; work 8s; write sent = 1; release";
    let mut shared = Case::new(&[("x", 0), ("y", 0)])
        .set("lock.first_token.a", "1000")
        .set("lock.first_token.b", "998")
        .set("resource.check", "token")
        .set("resource.marks", "shared")
        .client("client-a", "0s", "acquire a; write x = 1 under a; release a")
        .client(
            "client-b",
            "1s",
            "repeat 5; acquire b; write y = 1 under b; release b; sleep 1s; end",
        );
    shared.scenario.locks = vec!["a".into(), "b".into()];
    assert_said([
        (
            in_turn(&[("mail", 0), ("sent", 0)], "5s", mail),
            "a rejection does not undo other writes. The job “report” ran twice.",
        ),
        (
            in_turn(&[("sent", 0)], "5s", report).client("client-c", "2s", report),
            "Duplicate work. Client A's lease expired after 5 s. \
             The lock had two holders at once for 6.2 s in total. The overlaps \
             involved three clients. The job “report” ran three times.",
        ),
        (
            in_turn(&[("sent", 0)], "3s", report).client("client-c", "2s", report),
            "Duplicate work. Client A's lease expired after 3 s. \
             The lock had up to three holders at once for ",
        ),
        (
            in_turn(&[("sent", 0)], "5s", once),
            "rejected Client B's duplicate insert of “sent”, so the data was not harmed.",
        ),
        (
            shared,
            "because token 998 is lower than token 1000 from the lock “a”. Client B held the lock \
             “b” at the time. In total, two requests from a holder were rejected.",
        ),
    ]);
}

#[test]
fn the_log_says_where_a_program_stops_and_which_corruption_was_the_first() {
    let log = narrate::log(&drains().run());
    let lines = [
        "Client A treats the lock as lost because its local deadline has passed. Client A stops \
         its program.",
        "with token 41, although it no longer thinks it holds the lock.",
        "The data is now inconsistent.",
        "This operation adds another inconsistency.",
        "Client A finishes its program.",
        "time a client had a lock that it was not using, requesting or releasing",
    ];
    let mut rest = log.lines();
    for line in lines {
        assert!(rest.any(|l| l.contains(line)), "no {line} in its place in\n{log}");
    }
    let (events, _) = log.split_once("\n\n").expect("a verdict follows the events");
    assert_eq!(events.matches("is now inconsistent").count(), 1, "{log}");
    assert!(narrate::log(&gives_up().run()).contains("Client A finishes its program."));
}

#[test]
fn an_assertion_finds_a_lost_message_from_both_its_ends() {
    let run = gives_up().run();
    for line in ["lose lock-service at 3.05s", "lose client-a", "no lose client-b"] {
        let claim = Assertion::parse(line, run.names()).expect("it can be read");
        assert_eq!(claim.test(&run), Ok(()), "{line}");
    }
}

#[test]
fn a_promise_that_its_holder_gave_up_is_no_lease_that_ended() {
    let run = Case::new(&[("x", 0)])
        .client("client-a", "0s", "acquire; write x = 1 within 120ms; release; sleep 5s")
        .edits("delay client-a>resource#1 by 100ms")
        .run();
    let said = narrate::log(&run);
    assert!(
        said.contains("right to the lock had ended") && !said.contains("lease had ended"),
        "{said}"
    );
}

#[test]
fn a_client_that_ends_after_a_rejected_write_is_not_safe() {
    let case = |program| Case::new(&[("x", 0)]).client("client-a", "0s", program);
    let verdict = narrate::headline(&case("write x = 1").set("resource.check", "token").run());
    assert_eq!(verdict.word, "Write never applied.");
    assert!(verdict.rest.contains("came without a token"), "{}", verdict.rest);
    case("write x = 1 where x == 5").expect("verdict Safe");
}

#[test]
fn a_dead_holders_etcd_lock_ends_with_its_lease() {
    let case = Case::new(&[]).system("etcd").client("client-a", "0s", "acquire; work 1h");
    let case = case.client("client-b", "1s", "acquire").edits("at 900ms kill client-a");
    let said = narrate::headline(&case.until("30s").run()).rest;
    assert!(said.contains("Client A's lease has 30.4 s left"), "{said}");
}

#[test]
fn the_log_says_when_a_row_lock_ends() {
    let case = Case::new(&[("x", 0)]).system("postgres");
    let said = narrate::log(&case.client("client-a", "0s", "begin; lock-row x; commit").run());
    assert!(said.contains("locks the “x” row until Client A's transaction ends."), "{said}");
}
