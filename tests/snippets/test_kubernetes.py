"""A leader with a Lease of Kubernetes."""

import itertools
import json

import pytest

from servers import HOST
from snippets import runs
from workers import Link, Worker

numbers = itertools.count()


@pytest.fixture
def start(snippet, cluster, stack, tmp_path):
    """Starts replicas that compete for a new Lease."""
    lease = f"job-{next(numbers)}"

    def replica(port=cluster.port):
        server = {"server": f"https://{HOST}:{port}"}
        server["certificate-authority"] = str(cluster.certificate)
        settings = {
            "current-context": "test",
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
            "clusters": [{"name": "test", "cluster": server}],
            "users": [{"name": "test", "user": {"token": cluster.token}}],
        }
        path = tmp_path / f"{next(numbers)}.json"
        path.write_text(json.dumps(settings))
        shorter = {
            "load_incluster_config()": f"load_kube_config({str(path)!r}); wait('is ready')",
            '"job-7"': repr(lease),
            "later(10,": "later(3,",
            "=15, renew_deadline=10, retry_period=2": "=4, renew_deadline=3, retry_period=1",
        }
        setup = "namespace, work = 'default', lambda: wait('leads')"
        return stack.enter_context(Worker(snippet, setup, shorter))

    return replica


@runs("leader", "Python")
def test_a_leader_keeps_its_lease_until_it_is_cut_off_and_then_ends(snippet, start, cluster, stack):
    link = stack.enter_context(Link(cluster.port))
    leader, standby = start(link.port), start()
    leader.go_on()
    leader.says("leads")
    standby.says("is ready")
    standby.go_on()
    # Without renewals, the watchdog would end the leader in this time.
    assert not leader.ends_within(3.5) and not standby.said("leads")
    link.cut()
    standby.says("leads")
    assert leader.has_ended(), "two leaders work"
