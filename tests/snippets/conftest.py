"""The fixtures. A server starts when the first test needs it."""

import itertools
import os
from contextlib import ExitStack, nullcontext

import pytest
from redis import Redis

import downloads
import servers
from databases import Mysql, Postgres
from script import Run
from snippets import SHOWN

numbers = itertools.count()
# An HTTP client would send even a request for this machine to the user's proxy.
os.environ["no_proxy"] = ",".join(filter(None, [servers.HOST, os.environ.get("no_proxy")]))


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


@pytest.fixture(scope="session", autouse=True)
def downloaded(request):
    """Finds a program that may need a download. That goes on while the other tests run."""
    is_needed = any(needs_download(item) for item in request.session.items)
    with downloads.started() if is_needed else nullcontext() as find:
        yield find


@pytest.fixture(scope="module")
def consul_port(downloaded):
    with servers.consul(downloaded("consul")) as port:
        yield port


@pytest.fixture(scope="module")
def cluster(downloaded):
    with servers.kubernetes(downloaded("kube-apiserver"), downloaded("etcd")) as started:
        yield started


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


def needs_download(item):
    return not {"consul_port", "cluster"}.isdisjoint(item.fixturenames)


def pytest_collection_modifyitems(items):
    # The coverage tests judge what all others have run.
    items.sort(key=lambda item: (item.path.name == "test_coverage.py", needs_download(item)))
