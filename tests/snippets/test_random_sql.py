"""Random statements get the same replies from the simulated PostgreSQL and from a real one."""

import random

import psycopg
import pytest

from databases import Postgres
from simulation import OK, REFUSED, REJECTED, SEEDS, replies

SCENARIO = """
    system = "postgres"
    settings = { "postgres.cells" = "outside" }
    tables = { jobs = ["a", "b"] }
"""
COLUMNS = ["id", "a", "b"]


class Statements:
    def __init__(self, seed):
        self.draws = random.Random(seed)
        self.pick = self.draws.choice

    def maybe(self, *clauses):
        return self.pick(["", *clauses])

    def number(self, names, depth=1):
        if depth == 0 or self.draws.random() < 0.5:
            return self.pick([*names, *names, "0", "1", "2", "3", ":me"])
        a, b = self.number(names, depth - 1), self.number(names, 0)
        return self.pick([f"{a} + {b}", f"{a}-{b}", f"({a} - {b}) * 2", f"- {a} + 2 * {b}"])

    def condition(self, names, depth=2):
        if depth == 0 or self.draws.random() < 0.5:
            sign = self.pick(["=", "=", "<>", "!=", "<", "<=", ">", ">="])
            times = f"now() + interval '1 minute' {sign} now() + '60 seconds'::interval"
            return self.pick([*[f"{self.pick(names)} {sign} {self.number(names)}"] * 6, times])
        a, b = self.condition(names, depth - 1), self.condition(names, depth - 1)
        return self.pick([f"{a} AND {b}", f"{a} OR {b}", f"NOT {a}", f"({a} OR {b}) AND NOT {a}"])

    def assignments(self, names):
        columns = self.draws.sample(["a", "b"], self.pick([1, 2]))
        return ", ".join(f"{column} = {self.number(names)}" for column in columns)

    def insert(self):
        columns = self.draws.sample(COLUMNS, self.pick([1, 2, 3]))
        values = ", ".join(self.number([]) for _ in columns)
        rows = self.pick([f"({', '.join(columns)}) VALUES ({values})", f"VALUES ({values})"])
        names = ["jobs.a", "jobs.b", "excluded.a", "excluded.b"]
        update = f"ON CONFLICT (id) DO UPDATE SET {self.assignments(names)}"
        nothing = ["ON CONFLICT DO NOTHING", "ON CONFLICT (id) DO NOTHING"]
        conflict = self.maybe(*nothing, update, f"{update} WHERE {self.condition(names)}")
        return ["INSERT INTO jobs", self.pick([*[rows] * 9, "DEFAULT VALUES"]), conflict]

    def any(self):
        where, column = self.maybe(*[f"WHERE {self.condition(COLUMNS)}"] * 4), self.pick(COLUMNS)
        returning = self.maybe(f"RETURNING {column} AS got")
        order = f"ORDER BY {self.pick(COLUMNS)}{self.maybe(' ASC', ' DESC')}, id"
        locks = self.maybe("FOR UPDATE", "FOR UPDATE SKIP LOCKED", "FOR UPDATE NOWAIT")
        limit = self.maybe("LIMIT 1", "LIMIT 2", "LIMIT 0")
        clauses = self.pick(
            [
                *[[*self.insert(), returning]] * 4,
                *[["UPDATE jobs", f"SET {self.assignments(COLUMNS)}", where, returning]] * 2,
                *[[f"SELECT {column} AS got", "FROM jobs", where, order, limit, locks]] * 2,
                [self.pick(["SELECT *", "SELECT 1"]), "FROM jobs", where],
                ["DELETE FROM jobs", where, returning],
                [self.pick(["BEGIN", "START TRANSACTION", "COMMIT", "COMMIT", "ROLLBACK"])],
            ]
        )
        text = self.pick([" ", "\n  ", " -- note\n", " /* note */ "]).join(filter(None, clauses))
        return self.pick([text + self.maybe(";"), text.lower() + ";"])


def real_reply(connection, statement):
    """The outcome, the number of rows, and the value of `got`. What is open is `None`."""
    has_failed = connection.driver.info.transaction_status == psycopg.pq.TransactionStatus.INERROR
    try:
        rows, count = connection.execute(statement, me=7)
    except psycopg.Error:
        return REJECTED, None, None
    if count < 0:
        return REJECTED if has_failed and statement.upper().startswith("COMMIT") else OK, None, None
    is_first_known = rows and (count == 1 or "ORDER BY" in statement.upper())
    return OK if count else REFUSED, count, rows[0].get("got") if is_first_known else None


@pytest.mark.parametrize("seed", SEEDS)
def test_replies_and_rows_agree(postgres_port, seed):
    database, source = Postgres(postgres_port, f"random_{seed}"), Statements(seed)
    columns = "id bigserial PRIMARY KEY, a bigint DEFAULT 0, b bigint DEFAULT 0"
    database.execute(f"CREATE TABLE jobs ({columns})")
    connection = database.connect()
    statements = [*(source.any() for _ in range(18)), "COMMIT"]
    real = [real_reply(connection, statement) for statement in statements]
    rows = database.execute("SELECT * FROM jobs")[0]
    same = " OR ".join("id = {id} AND a = {a} AND b = {b}".format(**row) for row in rows)
    statements += ["SELECT 1 FROM jobs", f"SELECT 1 FROM jobs WHERE {same or 'false'}"]
    real += [real_reply(connection, statement) for statement in statements[-2:]]
    database.close()
    simulated = replies(SCENARIO, statements, ["rowcount", "got"])
    for statement, ours, theirs in zip(statements, simulated, real, strict=True):
        known = [own if other is None else other for own, other in zip(ours, theirs, strict=True)]
        assert list(ours) == known, statement
