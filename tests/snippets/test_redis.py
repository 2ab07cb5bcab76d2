"""The lock of redis-py."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from redis.exceptions import LockNotOwnedError

from script import executed
from servers import until
from snippets import runs

KEY = "job:7"


def job(snippet, client, work, ttl_seconds=600):
    """Runs the snippet. `work` gets the snippet's lock."""
    names = {
        "client": client,
        "ttl_seconds": ttl_seconds,
        "is_done": lambda: client.exists("done"),
        "mark_done": lambda: client.set("done", 1),
        "work": lambda: work(names["lock"]),
    }
    executed.add((snippet, snippet.text))
    exec(snippet.text, names)


@runs("redis")
def test_a_rival_skips_the_job_during_the_work_and_after_it(snippet, redis):
    workers = []

    def rival():
        job(snippet, redis(), lambda _: workers.append("rival"))

    def work(_):
        workers.append("holder")
        rival()

    job(snippet, redis(), work)
    assert not redis().exists(KEY)
    rival()
    assert workers == ["holder"]


@runs("redis")
def test_a_heartbeat_thread_renews_the_lock(snippet, redis):
    client = redis()

    def work(lock):
        client.expire(KEY, 60)
        with ThreadPoolExecutor() as heartbeat:
            heartbeat.submit(lock.reacquire).result()
        assert client.ttl(KEY) > 60

    job(snippet, redis(), work)
    assert client.exists("done")


@runs("redis")
def test_a_paused_holders_lock_expires_and_its_release_spares_the_next(snippet, redis):
    successor = redis().lock(KEY, timeout=600)

    def pause(_):
        until(lambda: successor.acquire(blocking=False), "the expiry")

    with pytest.raises(LockNotOwnedError):
        job(snippet, redis(), pause, ttl_seconds=0.1)
    assert successor.owned()
