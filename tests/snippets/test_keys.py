"""Designs that make a retry harmless with a key or an offset."""

from faults import crashes, pauses
from script import DONE, Run
from snippets import runs

BALANCE = "SELECT balance FROM accounts WHERE id = 1"


@runs("constraint")
def test_a_deposit_counts_once_after_each_crash_and_pause(snippet, db):
    def deposit(name):
        return lambda connection, number: Run(snippet, connection, key=f"{name}{number}", id=1)

    for count, _ in enumerate(crashes(snippet, db, deposit("crash")), 1):
        assert db.column(BALANCE) == [100 + 10 * count]
    for more, both in enumerate(pauses(snippet, db, deposit("pause"), deposit("pause")), 1):
        assert [run.outcome for run in both].count(DONE) == 1
        assert db.column(BALANCE) == [100 + 10 * (count + more)]


@runs("claim")
def test_a_recorded_job_is_sent_at_most_once(snippet, db):
    sent = []

    def job(name):
        return lambda connection, number: Run(
            snippet,
            connection,
            key=f"{name}{number}",
            outcome="paid",
            send=lambda run: sent.append(run["key"]),
        )

    assert all(retry.outcome != DONE for retry in crashes(snippet, db, job("crash")))
    for paused, rival in pauses(snippet, db, job("pause"), job("pause")):
        assert paused.outcome == DONE != rival.outcome
    assert sent == ["crash1", "crash2", "pause1", "pause2"]
    assert db.column("SELECT id FROM jobs WHERE outcome IS NULL") == ["crash1"]


@runs("group")
def test_a_message_is_applied_once_by_two_consumers(snippet, db):
    db.execute("CREATE TABLE progress (id int PRIMARY KEY, applied bigint)")
    db.execute("INSERT INTO progress VALUES (0, -1), (1, -1)")

    def consumer(partition):
        return lambda connection, number: Run(
            snippet, connection, partition=partition, offset=number - 1, id=1
        )

    for count, _ in enumerate(crashes(snippet, db, consumer(0)), 1):
        assert db.column(BALANCE) == [100 + 10 * count]
    for more, _ in enumerate(pauses(snippet, db, consumer(1), consumer(1)), 1):
        assert db.column(BALANCE) == [100 + 10 * (count + more)]
