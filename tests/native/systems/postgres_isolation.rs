//! Programs under REPEATABLE READ, with the results of the recording `write_skew`.

use crate::support::Case;
use crate::support::postgres::{database, deposits};

/// Each doctor leaves if the other is on call.
fn doctors(level: &str, before: &str, lock: &str, after: &str) -> Case {
    let program = |me| {
        format!(
            "{before}; select id as other from doctors where id != {me} and on_call == 1 {lock}; \
             if ok; work 1s; update doctors set on_call = 0 where id == {me}; end; {after}"
        )
    };
    let case = database().set("postgres.isolation", level).table("doctors", "on_call");
    let case = case.row("doctors", &[("on_call", 1)]).row("doctors", &[("on_call", 1)]);
    case.at_end("doctors.on_call == 1").client("client-a", "0s", &program(1)).client(
        "client-b",
        "500ms",
        &program(2),
    )
}

#[test]
fn write_skew_on_rows_is_inconsistent_data_and_its_mends_are_safe() {
    doctors("repeatable-read", "begin; acquire", "", "commit")
        .shows("verdict Inconsistent data; final_broken == 1; overlap_us == 0");
    doctors("read-committed", "begin; acquire", "", "commit")
        .shows("verdict Safe; no snapshot postgres");
    doctors("repeatable-read", "acquire; begin", "", "commit; release").shows("verdict Safe");
    doctors("repeatable-read", "begin; acquire", "for update", "commit")
        .shows("serialization-failure client-b; verdict Safe");
}

#[test]
fn a_snapshot_hides_a_new_row() {
    let program = "begin; acquire; select seat from bookings where seat == 7; \
                   if refused; work 1s; insert into bookings set seat = 7; end; commit";
    let case = deposits(program).table("bookings", "seat");
    case.shows("no insert client-b; verdict Safe");
    case.set("postgres.isolation", "repeatable-read")
        .shows("insert client-b; verdict Inconsistent data");
}

#[test]
fn the_second_writer_of_a_row_fails_and_its_retry_is_safe() {
    deposits("loop; begin; read balance; work 1s; write balance = balance + $; commit; until ok")
        .set("postgres.isolation", "repeatable-read")
        .shows("serialization-failure client-b; balance == 130; verdict Safe");
}

#[test]
fn a_reader_of_an_old_snapshot_does_no_harm() {
    let case = Case::new(&[("x", 1), ("y", 1)])
        .system("postgres")
        .client("client-a", "0s", "begin; read x; work 2s; read y; commit")
        .client("client-b", "500ms", "begin; write x = 0; write y = 2; commit");
    case.shows("learn client-a#2 value 2; verdict Inconsistent data");
    case.set("postgres.isolation", "repeatable-read")
        .shows("learn client-a#2 value 1; verdict Safe");
}
