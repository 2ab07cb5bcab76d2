"""The fixtures. A server starts when the first test needs it."""

import itertools
from contextlib import ExitStack

import pytest
from redis import Redis

import servers
from databases import Mysql, Postgres
from script import Run
from snippets import SHOWN

numbers = itertools.count()


@pytest.fixture(scope="session")
def postgres_port():
    with servers.postgres() as port:
        yield port


@pytest.fixture(scope="session")
def mysql_port():
    with servers.mysql() as port:
        yield port


@pytest.fixture(scope="session")
def redis_port():
    with servers.redis() as port:
        yield port


@pytest.fixture(scope="session")
def zookeeper_port():
    with servers.zookeeper() as port:
        yield port


@pytest.fixture
def db(request, snippet):
    """The snippet's database, with the tables that the snippet creates and two accounts of $100."""
    kinds = {"PostgreSQL": (Postgres, "postgres_port"), "MySQL": (Mysql, "mysql_port")}
    kind, port = kinds[snippet.database]
    database = kind(request.getfixturevalue(port), f"test_{next(numbers)}")
    database.execute("CREATE TABLE accounts (id int PRIMARY KEY, balance int)")
    database.execute("INSERT INTO accounts VALUES (1, 100), (2, 100)")
    if snippet.text.startswith("CREATE"):
        Run(snippet, database, "CREATE").finish()
    yield database
    database.close()


@pytest.fixture
def tables(postgres_port, snippet):
    """For Python code: a PostgreSQL with the tables that the snippet's design creates."""
    database = Postgres(postgres_port, f"test_{next(numbers)}")
    for one in SHOWN:
        if one.design == snippet.design and one.database == "PostgreSQL":
            Run(one, database, "CREATE").finish()
    yield database
    database.close()


@pytest.fixture
def stack():
    """Ends what a test has started."""
    with ExitStack() as started:
        yield started


@pytest.fixture
def redis(redis_port):
    """Opens connections to an empty Redis."""

    def connect():
        return Redis(servers.HOST, redis_port)

    connect().flushall()
    return connect


def pytest_collection_modifyitems(items):
    # These tests judge what all others have run.
    items.sort(key=lambda item: item.path.name == "test_coverage.py")
