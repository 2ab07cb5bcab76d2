"""Designs whose write names a version, a token or an owner."""

import pytest

from databases import Mysql
from script import DONE, Run
from snippets import runs

BODY = "SELECT body FROM documents"


@pytest.fixture
def document(db):
    columns = f"id int PRIMARY KEY, body text, version int, token int, requests {db.EMPTY_LIST}"
    db.execute(f"CREATE TABLE documents ({columns})")
    db.execute("INSERT INTO documents (id, body, version, token) VALUES (1, '', 1, 0)")


@runs("version")
@pytest.mark.usefixtures("document")
def test_a_late_write_is_rejected_and_its_retry_succeeds(snippet, db):
    def read(connection):
        return Run(snippet, connection, "Read", id=1).finish()

    def write(seen, key):
        values = seen.values | {"body": seen["body"] + key, "key": key}
        return Run(snippet, seen.connection, "Write", **values).finish().outcome

    # Python's database drivers switch autocommit off by default, and MySQL then keeps a snapshot.
    slow = db.connect(*(["SET autocommit = 0"] if isinstance(db, Mysql) else []))
    old = read(slow)
    first = read(db.connect())
    assert write(first, "b") == DONE
    assert write(first, "b") != DONE, "a repeat after a lost reply acts again"
    assert "b" in read(first.connection)["requests"]
    assert write(old, "a") != DONE
    assert write(read(slow), "a") == DONE, "the retry reads the old version"
    assert db.column(BODY) == ["ba"]


@runs("fenced", "The storage’s check")
@pytest.mark.usefixtures("document")
def test_an_old_token_is_rejected_once_a_newer_one_has_read(snippet, db):
    connections = {1: db.connect(), 2: db.connect()}

    def passes(part, token, body=None):
        run = Run(snippet, connections[token], part, id=1, token=token, body=body)
        return run.finish().outcome == DONE

    assert passes("Read", 1) and passes("Read", 2)
    assert not passes("Write", 1, "old") and not passes("Read", 1)
    # The holder may repeat each request, as after a lost reply.
    assert passes("Read", 2) and passes("Write", 2, "new") and passes("Write", 2, "new")
    assert db.column(BODY) == ["new"]


def buyer(snippet, connection, checkout):
    return lambda part: Run(snippet, connection, part, id=1, checkout=checkout).finish().outcome


@runs("reservation")
def test_a_hold_lasts_in_every_time_zone(snippet, db):
    db.execute("INSERT INTO seats (id) VALUES (1)")
    assert buyer(snippet, db.connect(db.ZONE_UTC), "a")("Hold") == DONE
    assert buyer(snippet, db.connect(db.ZONE_AHEAD), "b")("Hold") != DONE, "a fresh hold is taken"


@runs("reservation")
def test_a_slow_buyer_cannot_confirm_a_hold_that_has_passed_on(snippet, db):
    db.execute("INSERT INTO seats (id) VALUES (1)")
    slow, quick = buyer(snippet, db.connect(), "a"), buyer(snippet, db.connect(), "b")
    eleven_minutes_pass = "UPDATE seats SET expires = expires - INTERVAL '11' MINUTE"
    assert slow("Hold") == DONE
    db.execute(eleven_minutes_pass)
    assert quick("Hold") == DONE
    assert slow("Confirm") != DONE
    assert db.column("SELECT owner FROM seats WHERE sold") == []
    assert quick("Confirm") == quick("Confirm") == DONE
    db.execute(eleven_minutes_pass)
    assert slow("Hold") != DONE and slow("Confirm") != DONE
    assert db.column("SELECT owner FROM seats WHERE sold") == ["b"]
