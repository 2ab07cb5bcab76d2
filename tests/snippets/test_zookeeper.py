"""The lock of kazoo, with and without a token, and the gateway that checks the token."""

import threading
from concurrent.futures import ThreadPoolExecutor, wait

import pytest
from kazoo.client import KazooClient

from servers import HOST, PATIENCE_SECONDS, until
from snippets import SHOWN, runs, shown
from workers import Link, Worker, defined

PATH = "/locks/job-7"
WORK = """
def work():
    wait("works")

steps = [lambda token: wait("works with", token), lambda token: say("goes on with", token)]
"""


@pytest.fixture(scope="module")
def zk(zookeeper_port):
    client = KazooClient(f"{HOST}:{zookeeper_port}")
    client.start(PATIENCE_SECONDS)
    yield client
    client.stop()
    client.close()


@pytest.fixture
def start(snippet, zookeeper_port, zk, stack):
    """Starts workers, on a lock that no earlier test's session holds."""
    zk.delete(PATH, recursive=True)
    zk.ensure_path(PATH)

    def worker(port=zookeeper_port, session_seconds=30, limit_seconds=600, setup=""):
        setup = f"hosts, limit_seconds = '{HOST}:{port}', {limit_seconds}\n{WORK}\n{setup}"
        shorter = {"timeout=30": f"timeout={session_seconds}"}
        return stack.enter_context(Worker(snippet, setup, shorter))

    return worker


def test_the_gateway_shows_the_lock_that_these_tests_run():
    assert shown("gateway", "kazoo").text == shown("fenced", "kazoo").text


WITH_KAZOO = [one for one in SHOWN if "kazoo" in one.title]


@pytest.mark.parametrize("snippet", WITH_KAZOO, ids=lambda one: one.design)
def test_a_rival_waits_until_the_holder_has_finished(snippet, start, zk):
    holder = start()
    holder.says("works")
    rival = start()
    until(lambda: len(zk.get_children(PATH)) == 2, "the rival’s znode")
    assert not rival.said("works")
    holder.go_on()
    assert holder.exit_code() == 0
    assert len(zk.get_children(PATH)) == 1, "the lock outlives its holder"
    rival.says("works")


@runs("fenced", "kazoo")
def test_tokens_rise_although_the_locks_parent_was_deleted(snippet, start, zk):
    tokens = []
    for _ in range(2):
        holder = start()
        holder.go_on()
        assert holder.exit_code() == 0
        tokens.append(int(holder.says("goes on")))
        zk.delete(PATH)
    assert tokens[0] < tokens[1], "the token does not rise"


@runs("fenced", "kazoo")
def test_a_holder_whose_session_expired_has_the_lower_token_and_stops(snippet, start, zk):
    # The first step ends once kazoo has seen the break. A step that ends earlier is the storage's
    # to reject.
    setup = """
import time

def first(token):
    wait("works with", token)
    while zk.state == "CONNECTED" and zk.client_id == session:
        time.sleep(0.01)
    zk.retry(zk.exists, "/")

def note(token):
    global session
    session = zk.client_id

steps[:1] = [note, first]
"""
    paused = start(session_seconds=3, setup=setup)
    old = int(paused.says("works"))
    paused.pause()
    assert int(start().says("works")) > old
    paused.wake()
    paused.go_on()
    assert paused.exit_code() == 1 and not paused.said("goes on"), "the old holder goes on"
    assert len(zk.get_children(PATH)) == 1, "the successor has lost its znode"


@runs("fenced", "kazoo")
def test_a_stuck_holder_gives_up_the_lock_and_takes_no_further_step(snippet, start):
    stuck = start(limit_seconds=1)
    old = int(stuck.says("works"))
    assert int(start().says("works")) > old
    stuck.go_on()
    assert stuck.exit_code() == 1 and not stuck.said("goes on"), "the old holder goes on"


@runs("unfenced", "kazoo")
def test_a_holder_that_is_cut_off_ends_before_its_session(snippet, start, zookeeper_port, stack):
    link = stack.enter_context(Link(zookeeper_port))
    holder = start(link.port, session_seconds=3)
    holder.says("works")
    link.cut()
    start().says("works")
    assert holder.has_ended(), "two holders work"


@runs("unfenced", "kazoo")
def test_a_stuck_holder_ends_at_its_limit(snippet, start):
    stuck = start(limit_seconds=1)
    stuck.says("works")
    assert stuck.ends_within(10), "the stuck holder stays"


@runs("unfenced", "kazoo")
def test_a_grant_that_has_passed_on_starts_no_work(snippet, start, zk):
    setup = """
from kazoo.recipe.lock import Lock

acquire = Lock.acquire
Lock.acquire = lambda lock: (acquire(lock), wait("granted"))
work = lambda: say("works")
"""
    late = start(setup=setup)
    late.says("granted")
    zk.delete(PATH, recursive=True)
    late.go_on()
    assert late.exit_code() == 1 and not late.said("works"), "it works without the lock"


@runs("gateway", "in Python")
def test_a_restarted_gateway_rejects_an_old_token(snippet, tables):
    sent = []

    def forward(token, request):
        defined(snippet, send=sent.append)["forward"](tables.connect().driver, token, request)

    # A czxid has the leader's epoch in its upper half.
    old, new = 1 << 32, 2 << 32
    for token, request in [(old, "old read"), (new, "new read"), (new, "new write")]:
        forward(token, request)
    with pytest.raises(PermissionError):
        forward(old, "old write")
    assert sent == ["old read", "new read", "new write"]


@runs("gateway", "in Python")
def test_no_request_overtakes_one_that_the_gateway_has_forwarded(snippet, tables):
    arrived, is_sent, may_arrive = [], threading.Event(), threading.Event()

    def send(request):
        if request == "old write":
            is_sent.set()
            may_arrive.wait(PATIENCE_SECONDS)
        arrived.append(request)

    forward = defined(snippet, send=send)["forward"]
    with ThreadPoolExecutor() as threads:
        threads.submit(forward, tables.connect().driver, 1, "old write")
        is_sent.wait(PATIENCE_SECONDS)
        # Nothing shows that a thread waits for its turn, so the read gets time to overtake.
        wait([threads.submit(forward, tables.connect().driver, 2, "new read")], timeout=0.5)
        may_arrive.set()
    assert arrived == ["old write", "new read"], "the read overtakes"
