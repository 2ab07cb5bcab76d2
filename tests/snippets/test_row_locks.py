"""Designs that decide under a row lock, or in one statement."""

from faults import crashes, pauses
from script import DONE, Run
from snippets import runs

BALANCES = "SELECT balance FROM accounts ORDER BY id"


def transfer(snippet, connection, key, a=1, b=2):
    def is_too_low(run):
        return run.rows[a > b]["balance"] < 10

    return Run(snippet, connection, key=key, a=a, b=b, decide=is_too_low)


@runs("transaction")
def test_two_transfers_cannot_spend_the_same_money(snippet, db):
    def worker(name):
        def start(connection, number):
            # The snippet must not rely on the connection's level.
            connection.execute(db.LEVEL.format("REPEATABLE READ"))
            return transfer(snippet, connection, f"{name}{number}")

        return start

    refill = "UPDATE accounts SET balance = 10"
    db.execute(refill)
    for both in pauses(snippet, db, worker("first"), worker("second")):
        assert [run.outcome for run in both].count(DONE) == 1
        assert db.column(BALANCES) == [0, 20]
        db.execute(refill)


@runs("transaction")
def test_opposite_transfers_do_not_deadlock(snippet, db):
    def there(connection, number):
        return transfer(snippet, connection, f"there{number}")

    def back(connection, number):
        return transfer(snippet, connection, f"back{number}", a=2, b=1)

    for both in pauses(snippet, db, there, back):
        assert [run.outcome for run in both] == [DONE, DONE]
        assert db.column(BALANCES) == [100, 100]


@runs("transaction", "key")
def test_a_keyed_transfer_happens_once_after_each_crash(snippet, db):
    retries = crashes(snippet, db, lambda connection, key: transfer(snippet, connection, str(key)))
    for count, _ in enumerate(retries, 1):
        assert db.column(BALANCES) == [100 - 10 * count, 100 + 10 * count], "not one transfer"


def one_unit(db):
    db.execute("CREATE TABLE IF NOT EXISTS stock (id int PRIMARY KEY, units int)")
    db.execute("DELETE FROM stock")
    db.execute("INSERT INTO stock VALUES (1, 1)")


@runs("guarded")
def test_the_last_unit_is_sold_once(snippet, db):
    def buyer(name):
        return lambda connection, number: Run(snippet, connection, key=f"{name}{number}", id=1)

    one_unit(db)
    for both in pauses(snippet, db, buyer("first"), buyer("second")):
        assert [run.outcome for run in both].count(DONE) == 1
        assert db.column("SELECT units FROM stock") == [0]
        one_unit(db)


@runs("guarded", "key")
def test_a_retry_tells_the_winner_from_the_loser(snippet, db):
    def buyer(name):
        return lambda connection, number: Run(snippet, connection, key=f"{name}{number}", id=1)

    one_unit(db)
    winners, losers = crashes(snippet, db, buyer("win")), crashes(snippet, db, buyer("lose"))
    for winner, loser in zip(winners, losers, strict=True):
        assert db.column("SELECT units FROM stock") == [0]
        # The replies get lost once more.
        won, lost = (Run(snippet, db, **run.values).finish().outcome for run in (winner, loser))
        assert won != lost, "both get the same answer"
        assert "yours" in won and "none is left" in lost
        one_unit(db)


@runs("refresh", "In ")
def test_one_worker_asks_the_provider_and_both_get_its_token(snippet, db):
    asked = []

    def ask(run):
        asked.append(f"token {len(asked)}")
        run.values["token"] = asked[-1]

    def worker(zone):
        def start(connection, _):
            connection.execute(zone)
            connection.execute(db.LEVEL.format("REPEATABLE READ"))
            return Run(
                snippet, connection, id=1, seconds=600, decide=lambda run: run["fresh"], send=ask
            )

        return start

    for count, both in enumerate(
        pauses(snippet, db, worker(db.ZONE_UTC), worker(db.ZONE_AHEAD)), 1
    ):
        assert len(asked) == count
        assert [run["token"] for run in both] == [asked[-1]] * 2
        db.execute("UPDATE tokens SET expires = '2000-01-01'")
