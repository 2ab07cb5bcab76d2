"""The outbox, with a receiver that drops each key that it has seen."""

import re

from faults import crashes, pauses
from script import DONE, Run
from servers import until
from snippets import runs

WAITING = "SELECT body FROM outbox"


class Receiver:
    def __init__(self, snippet):
        self.snippet, self.accepted, self.requests = snippet, {}, 0
        self.key = re.search(r"with its (\w+) as the key", snippet.text)[1]

    def send(self, run):
        self.requests += 1
        self.accepted.setdefault(run[self.key], run["body"])

    def relay(self, connection, _=None, seconds=600):
        return Run(self.snippet, connection, "Relay", seconds=seconds, send=self.send)

    def bodies(self):
        return sorted(self.accepted.values())


def add(snippet, connection, *bodies):
    for body in bodies:
        Run(snippet, connection, "Add", body=body).finish()


@runs("outbox")
def test_a_job_arrives_once_after_each_crash_of_a_relay(snippet, db):
    receiver, jobs = Receiver(snippet), ["job 0"]
    add(snippet, db, *jobs)

    def hasty(connection, _=None):
        return receiver.relay(connection, seconds=0)

    for _ in crashes(snippet, db, hasty, "Relay"):
        # A relay skips the row until the server has noticed the crash.
        until(lambda: hasty(db).finish() and not db.column(WAITING), "an empty outbox")
        assert receiver.bodies() == jobs
        jobs.append(f"job {len(jobs)}")
        add(snippet, db, jobs[-1])
    assert receiver.requests > len(receiver.accepted)


@runs("outbox")
def test_two_relays_take_different_jobs(snippet, db):
    receiver = Receiver(snippet)
    add(snippet, db, "a", "b")
    for count, both in enumerate(pauses(snippet, db, receiver.relay, receiver.relay, "Relay"), 1):
        assert [run.outcome for run in both] == [DONE, DONE]
        assert receiver.requests == len(receiver.accepted) == 2 * count
        add(snippet, db, "a", "b")


@runs("outbox")
def test_a_new_job_arrives_although_its_id_was_used_before(snippet, db):
    receiver = Receiver(snippet)
    for body in ["before", "after"]:
        add(snippet, db, body)
        receiver.relay(db.connect()).finish()
        # A promoted standby that lagged behind counts from an earlier ID too.
        db.execute(db.RESTART_IDS.format("outbox"))
    assert receiver.bodies() == ["after", "before"], "the new job is dropped"
