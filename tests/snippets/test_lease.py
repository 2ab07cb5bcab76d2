"""The lease row."""

import re
import time
from concurrent.futures import wait

from faults import places
from script import DONE, Run
from snippets import runs

BALANCE = "SELECT balance FROM accounts WHERE id = 1"
TTL_PASSES = "UPDATE leases SET expires = '2000-01-01'"
LONG_SECONDS = 600
# What a busy machine may add to a timeout.
SLACK_SECONDS = 3


class Worker:
    def __init__(self, snippet, connection, seconds=LONG_SECONDS, token=None):
        self.snippet, self.connection = snippet, connection
        self.seconds, self.token = seconds, token

    def start(self, part):
        values = {"id": 1, "account": 1, "seconds": self.seconds, "token": self.token}
        return Run(self.snippet, self.connection, part, **values)

    def does(self, part):
        run = self.start(part).finish()
        self.token = run["token"]
        return run.outcome == DONE


@runs("lease")
def test_a_lease_has_one_holder_in_every_time_zone(snippet, db):
    holder = Worker(snippet, db.connect(db.ZONE_UTC))
    rival = Worker(snippet, db.connect(db.ZONE_AHEAD))
    assert holder.does("Take")
    assert not rival.does("Take"), "a fresh lease is taken"
    assert holder.does("Release")
    assert not holder.does("Renew"), "a late renewal takes the lease back"
    assert rival.does("Take") and rival.token > holder.token


@runs("lease")
def test_no_write_of_an_earlier_holder_commits_after_a_takeover(snippet, db):
    for place in places(snippet, "Work"):
        old, new = Worker(snippet, db.connect()), Worker(snippet, db.connect())
        assert old.does("Take")
        db.execute(TTL_PASSES)
        (before,) = db.column(BALANCE)
        paused = old.start("Work").steps(place)
        takeover = db.meanwhile(lambda new=new: new.does("Take"))
        paused.finish()
        # Either the takeover came first, or the commit did and renewed the lease.
        assert takeover.result() != (paused.outcome == DONE)
        assert db.column(BALANCE) == [before if takeover.result() else before + 10]
        if takeover.result():
            old.does("Release")
            assert not old.does("Renew") and not old.does("Take")
        db.execute(TTL_PASSES)


@runs("lease")
def test_a_heartbeat_keeps_the_lease_during_a_transaction_longer_than_the_ttl(snippet, db):
    holder = Worker(snippet, db.connect(), seconds=1)
    assert holder.does("Take")
    work = holder.start("Work").until("UPDATE accounts").steps(1)
    heartbeat = Worker(snippet, db.connect(), token=holder.token)
    renewal = db.meanwhile(lambda: heartbeat.does("Renew"))
    assert renewal.done(), "the holder blocks its own heartbeat"
    time.sleep(holder.seconds)
    assert renewal.result() and not Worker(snippet, db.connect()).does("Take")
    assert work.finish().outcome == DONE


@runs("lease")
def test_a_renewal_inside_a_long_transaction_counts_from_its_own_time(snippet, db):
    holder = Worker(snippet, db.connect(), seconds=1)
    assert holder.does("Take")
    work = holder.start("Work").until("UPDATE accounts")
    before = db.column("SELECT expires FROM leases")[0]
    time.sleep(holder.seconds)
    assert work.finish().outcome == DONE
    after = db.column("SELECT expires FROM leases")[0]
    assert (after - before).total_seconds() >= holder.seconds, "the renewal wrote a past time"


@runs("lease")
def test_a_holder_that_falls_silent_in_a_transaction_is_replaced(snippet, db):
    holder, rival = Worker(snippet, db.connect()), Worker(snippet, db.connect())
    assert holder.does("Take")
    db.execute(TTL_PASSES)
    holder.start("Work").until("COMMIT")
    takeover = db.meanwhile(lambda: rival.does("Take"))
    idle_seconds = sum(map(int, re.findall(r"_timeout = '?(\d+)", snippet.text)))
    assert wait([takeover], idle_seconds + SLACK_SECONDS).done, "the takeover still waits"
    assert takeover.result() and rival.does("Work")
    assert db.column(BALANCE) == [110]
