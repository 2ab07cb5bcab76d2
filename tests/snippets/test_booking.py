"""The SQL of the interview's answer “Design ticket booking”."""

import psycopg
import pytest

from faults import crashes, pauses
from script import DONE, Run, parts
from snippets import LESSONS, SHOWN, on_each_database, read, runs

(QUESTION,) = [
    one for one in read(LESSONS / "interview.toml")["questions"] if one["id"] == "seat-hold"
]
SQL = "\n".join(section["code"] for section in QUESTION["sections"] if "code" in section)
BOOKING = on_each_database("tickets", "In PostgreSQL", SQL)
ELEVEN_MINUTES_PASS = "UPDATE seats SET expires = expires - interval '11 minutes'"
BUYERS = "SELECT owner FROM seats WHERE sold"


class Shop:
    """The steps of a checkout. The payment provider acts once for each key."""

    def __init__(self, snippet, db):
        self.snippet, self.db = snippet, db
        self.captured, self.cancelled = set(), set()
        db.execute("INSERT INTO seats (id) SELECT generate_series(1, 9)")

    def step(self, part, checkout, connection=None, seat=1):
        return Run(
            self.snippet,
            connection or self.db.connect(),
            part,
            id=seat,
            checkout=checkout,
            send=lambda _: self.captured.add(checkout),
        )

    def holds(self, checkout, seat=1):
        return self.step("Hold", checkout, seat=seat).finish().outcome == DONE

    def payment_arrives(self, checkout):
        if self.step("Sell", checkout).finish().outcome != DONE:
            self.cancelled.add(checkout)
            self.step("Cancel", checkout).finish()

    def states(self):
        return self.db.column("SELECT id || ' ' || state FROM checkouts ORDER BY id")


@runs("tickets", among=BOOKING)
def test_of_two_buyers_at_once_one_gets_the_hold(snippet, db):
    shop = Shop(snippet, db)

    def buyer(name):
        return lambda connection, seat: shop.step("Hold", f"{name}{seat}", connection, seat)

    for both in pauses(snippet, db, buyer("a"), buyer("b"), "Hold"):
        (winner,) = [run for run in both if run.outcome == DONE]
        seat = winner["id"]
        assert db.column(f"SELECT owner FROM seats WHERE id = {seat}") == [winner["checkout"]]
        assert db.column(f"SELECT id FROM checkouts WHERE seat = {seat}") == [winner["checkout"]]


@runs("tickets", among=BOOKING)
def test_a_late_payment_gets_a_seat_that_nobody_has_taken(snippet, db):
    shop = Shop(snippet, db)
    assert shop.holds("a") and not shop.holds("b")
    db.execute(ELEVEN_MINUTES_PASS)
    shop.payment_arrives("a")
    assert not shop.holds("b")
    assert (db.column(BUYERS), shop.captured, shop.states()) == (["a"], {"a"}, ["a paid"])


@runs("tickets", among=BOOKING)
@pytest.mark.parametrize("payments", ["ab", "ba", "abab"])
def test_a_late_payment_is_cancelled_once_the_hold_has_passed_on(snippet, db, payments):
    shop = Shop(snippet, db)
    assert shop.holds("a")
    db.execute(ELEVEN_MINUTES_PASS)
    assert shop.holds("b")
    for checkout in payments:
        shop.payment_arrives(checkout)
    assert (db.column(BUYERS), shop.captured, shop.cancelled) == (["b"], {"b"}, {"a"})
    assert shop.states() == ["a cancelled", "b paid"]


@runs("tickets", among=BOOKING)
def test_a_late_sale_and_a_new_hold_never_both_win(snippet, db):
    shop = Shop(snippet, db)

    def hold(connection, seat):
        assert shop.holds(f"a{seat}", seat)
        db.execute(ELEVEN_MINUTES_PASS)
        return shop.step("Hold", f"b{seat}", connection, seat)

    def sale(connection, seat):
        return shop.step("Sell", f"a{seat}", connection, seat)

    sold = [
        (held.outcome == DONE, late.outcome == DONE)
        for held, late in pauses(snippet, db, hold, sale, "Hold")
    ]
    # The sale wins only while the new hold has not reached the row.
    assert sold == [(False, True), (True, False), (True, False), (True, False)]
    assert shop.captured == {"a1"}


@runs("tickets", among=BOOKING)
def test_another_process_finishes_a_sale_after_a_crash(snippet, db):
    shop = Shop(snippet, db)

    def sale(connection, seat):
        shop.holds(f"a{seat}", seat)
        return shop.step("Sell", f"a{seat}", connection, seat)

    assert all(retry.outcome == DONE for retry in crashes(snippet, db, sale, "Sell"))
    assert (shop.captured, shop.states()) == ({"a1", "a2"}, ["a1 paid", "a2 paid"])


@runs("tickets", among=BOOKING)
def test_a_cancelled_checkout_cannot_hold_the_seat_again(snippet, db):
    shop = Shop(snippet, db)
    for checkout in "ab":
        assert shop.holds(checkout)
        db.execute(ELEVEN_MINUTES_PASS)
    shop.payment_arrives("a")
    with pytest.raises(psycopg.errors.UniqueViolation):
        shop.holds("a")
    assert db.column("SELECT owner FROM seats WHERE id = 1") == ["b"]


def test_the_hold_and_the_sale_are_those_of_the_advisor():
    def updates(snippet):
        statements = [one.sql for part in parts(snippet.text).values() for one in part]
        return [sql for sql in statements if sql.startswith("UPDATE seats")]

    (design,) = [
        one for one in SHOWN if (one.design, one.database) == ("reservation", "PostgreSQL")
    ]
    assert updates(BOOKING[0]) == updates(design) != []
