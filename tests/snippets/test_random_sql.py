"""Random statements, in any letter case, do the same on the simulated PostgreSQL and a real one.

A mutated statement may instead be refused. It may get a note only if the real server rejects it.
"""

import random
import re

import psycopg
import pytest

from databases import Postgres
from simulation import OK, REFUSED, REJECTED, SEEDS, accepted, replies, written

SCENARIO = """
    system = "postgres"
    settings = { "postgres.cells" = "outside" }
    tables = { jobs = ["a", "b", "ends"] }
"""
COLUMNS = ["id", "a", "b"]
NAMES = ["rowcount", "got"]
# A scenario's columns have no types, so a program must show them.
TYPES = [
    "INSERT INTO jobs VALUES (1, 2, 3, now() + interval '1 hour')",
    "UPDATE jobs SET a = a + 1, b = b + 1, ends = now() + interval '2 hours'",
    "INSERT INTO jobs (id, a) VALUES (2, 1)",
]
OPERANDS = [
    *["id", "a", "b", "ends", "jobs.a", "excluded.b", "0", "7", ":me", "TRUE", "false", "10s"],
    *["now()", "now", "interval '1 minute'", "interval '1' minutes", "(a = 1)", "NOT a", "- 1"],
]
OPERATORS = ["=", "==", "!=", "<", "< >", "+", "-", "--", "*", "AND", "OR", ","]
ADVISORY = [
    *["lock(1)", "xact_lock(1)", "lock_shared(1)", "unlock_all()"],
    *["unlock(1) AS got", "unlock_shared(1) AS got"],
]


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
            ends = f"jobs.ends {sign} now()"
            return self.pick(
                [*[f"{self.pick(names)} {sign} {self.number(names)}"] * 6, times, ends]
            )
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

    def control(self):
        level = self.pick(["READ COMMITTED", "REPEATABLE READ"])
        begins = ["BEGIN", "START TRANSACTION", f"BEGIN ISOLATION LEVEL {level}"]
        return self.pick([*begins, "COMMIT", "COMMIT", "ROLLBACK", "ABORT"])

    def advisory(self):
        tries = f"try_advisory_{self.maybe('xact_')}lock{self.maybe('_shared')}(1) AS got"
        return "SELECT pg_" + self.pick([tries, *[f"advisory_{self.pick(ADVISORY)}"] * 3])

    def spelled(self, text):
        """The statement in one letter case, or with a case for each word."""
        cases = self.pick(
            [[str.upper], [str.lower], [str.lower], [str.upper, str.lower, str.title]]
        )
        return re.sub(r"(?<![:\w])[A-Za-z]\w*", lambda word: self.pick(cases)(word[0]), text)

    def locking(self):
        where = self.maybe(*[f"WHERE {self.condition(COLUMNS, 1)}"] * 3)
        limit = self.maybe("", "ORDER BY id LIMIT 1", "ORDER BY a DESC, id LIMIT 2")
        select = f"SELECT id FROM jobs {where} {limit} FOR UPDATE"
        changes = [f"UPDATE jobs SET b = 9 {where}", f"DELETE FROM jobs {where}"]
        return self.spelled(self.pick([select, select, *changes]))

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
                [self.control()],
                [self.advisory()],
            ]
        )
        text = self.pick([" ", "\n  ", " -- note\n", " /* note */ "]).join(filter(None, clauses))
        if self.draws.random() < 0.2:
            alias = "jobs AS j" if text.startswith("INSERT") else f"jobs {self.maybe('AS ')}j"
            text = text.replace("jobs.", "j.").replace("jobs", alias)
        return self.spelled(text) + self.maybe(";")

    def mutated(self):
        """A statement with a slip or two, which PostgreSQL often rejects."""
        text = re.sub(r"(?i)-- note|/\* note \*/", "", self.any())
        tokens = re.findall(
            r"(?i)interval '.*?'|'.*?'::interval|now\(\)|[<>!]=|<>|[:\w.]+|\S", text
        )
        for _ in range(self.pick([0, 1, 1, 1, 2]) if len(tokens) > 2 else 0):
            at = self.draws.randrange(1, len(tokens))
            alike = OPERATORS if tokens[at].upper() in OPERATORS else OPERANDS
            longer = [tokens[at], self.pick(OPERATORS), self.pick(OPERANDS)]
            slips = [*[[self.pick(alike)]] * 3, longer, longer, [""], [tokens[at]] * 2]
            tokens[at : at + 1] = self.pick(slips)
        text = " ".join(tokens)
        return self.pick([text, text, text.lower().rstrip("; ")])


def real_reply(connection, statement):
    """The outcome, the number of rows, and the value of `got`. What is open is `None`."""
    has_failed = connection.driver.info.transaction_status == psycopg.pq.TransactionStatus.INERROR
    try:
        rows, count = connection.execute(statement, me=7)
    except psycopg.Error:
        return REJECTED, None, None
    if count < 0:
        return REJECTED if has_failed and statement.upper().startswith("COMMIT") else OK, None, None
    has_order = re.search(r"(?i)order by.*\bid\b", re.sub("--.*", "", statement))
    is_first_known = rows and (has_order or (count == 1 and "LIMIT" not in statement.upper()))
    got = rows[0].get("got") if is_first_known else None
    is_false = rows and any(value is False for value in rows[0].values())
    return OK if count and not is_false else REFUSED, count, got if isinstance(got, int) else None


def with_table(port, name):
    database = Postgres(port, name)
    columns = "id bigserial PRIMARY KEY, a bigint DEFAULT 0, b bigint DEFAULT 0"
    database.execute(f"CREATE TABLE jobs ({columns}, ends timestamptz DEFAULT 'epoch')")
    return database


def assert_agreement(database, statements):
    connection = database.connect()
    statements = [*statements, "COMMIT"]
    real = [real_reply(connection, statement) for statement in statements]
    rows = database.execute("SELECT id, a, b FROM jobs")[0]
    same = " OR ".join("id = {id} AND a = {a} AND b = {b}".format(**row) for row in rows)
    statements += ["SELECT 1 FROM jobs", f"SELECT 1 FROM jobs WHERE {same or 'false'}"]
    real += [real_reply(connection, statement) for statement in statements[-2:]]
    # A closed session ends a little later, and the next test needs the lock at once.
    connection.execute("SELECT pg_advisory_unlock_all()")
    database.close()
    simulated = replies(SCENARIO, statements, NAMES)
    for statement, ours, theirs in zip(statements, simulated, real, strict=True):
        known = [own if other is None else other for own, other in zip(ours, theirs, strict=True)]
        assert list(ours) == known, statement


@pytest.mark.parametrize("seed", SEEDS)
def test_replies_and_rows_agree(postgres_port, seed):
    source = Statements(seed)
    assert_agreement(with_table(postgres_port, f"random_{seed}"), [source.any() for _ in range(18)])


@pytest.mark.parametrize("seed", SEEDS)
def test_the_same_rows_are_locked(postgres_port, seed):
    source, database = Statements(seed), with_table(postgres_port, f"locks_{seed}")
    ids = range(1, 5)
    rows = [f"INSERT INTO jobs VALUES ({id}, {source.pick('0123')}, {id % 2})" for id in ids]
    statements = [*rows, "BEGIN", source.locking()]
    probes = [f"SELECT 1 FROM jobs WHERE id = {id} FOR UPDATE SKIP LOCKED" for id in ids]
    holder = database.connect()
    for statement in statements:
        holder.execute(statement, me=7)
    free = [database.execute(probe)[1] for probe in probes]
    database.close()
    looks = [line for probe in probes for line in [probe, "write out = rowcount"]]
    programs = {"a": ["let me = 7", *statements, "sleep 20s"], "b": ["sleep 10s", *looks]}
    assert written(SCENARIO, programs) == free, statements


@pytest.mark.parametrize("seed", SEEDS[: len(SEEDS) // 6])
def test_a_mutated_statement_agrees_or_is_refused_or_is_no_sql(postgres_port, seed):
    source, database = Statements(seed), with_table(postgres_port, f"mutated_{seed}")
    statements = accepted(SCENARIO, [*TYPES, *(source.mutated() for _ in range(24))], NAMES)
    assert statements[: len(TYPES)] == [(statement, False) for statement in TYPES]
    for statement in (statement for statement, has_note in statements if has_note):
        with pytest.raises(psycopg.Error):
            database.execute(f"EXPLAIN {statement}", me=7)
    assert_agreement(database, [statement for statement, has_note in statements if not has_note])


@pytest.mark.parametrize("seed", SEEDS[: len(SEEDS) // 20])
def test_a_valid_statement_is_not_called_rejected(seed):
    source = Statements(seed)
    statements = [*TYPES, *(source.any() for _ in range(24))]
    assert accepted(SCENARIO, statements, NAMES) == [(own, False) for own in statements]
