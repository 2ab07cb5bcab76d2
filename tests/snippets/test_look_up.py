"""A request under a row lock, whose result the next worker can look up at the receiver."""

from faults import crashes
from script import DONE, Run
from snippets import runs


def attempt(snippet, connection, key, look_up_and_send):
    def send(run):
        run.values["result"] = look_up_and_send()

    return Run(snippet, connection, key=key, decide=lambda run: run["result"], send=send)


@runs("refresh", "With a look-up")
def test_a_result_is_stored_after_each_crash(snippet, db):
    def start(connection, place):
        return attempt(snippet, connection, f"job-{place}", lambda: f"result-{place}")

    results = [retry["result"] for retry in crashes(snippet, db, start)]
    assert db.column("SELECT result FROM results ORDER BY id") == results


@runs("refresh", "With a look-up")
def test_no_rival_looks_up_while_the_holder_sends(snippet, db):
    holder = attempt(snippet, db.connect(), "job", lambda: "first").until("UPDATE")
    rival = db.meanwhile(attempt(snippet, db.connect(), "job", lambda: "second").finish)
    assert holder.finish().outcome == DONE
    assert rival.result()["result"] == "first", "both send"
