"""A leader with a session of Consul."""

import pytest
from consul import Consul

from servers import HOST, until
from snippets import runs
from workers import Link, Worker

KEY = "service/job-7/leader"


@pytest.fixture
def agent(consul_port):
    client = Consul(HOST, consul_port)
    client.kv.delete(KEY)
    for session in client.session.list()[1]:
        client.session.destroy(session["ID"])
    return client


@pytest.fixture
def start(snippet, consul_port, agent, stack):
    def worker(port=consul_port, deadline_seconds=60):
        setup = f"host, port = '{HOST}', {port}\nstep = lambda token: wait('leads with', token)"
        shorter = {
            "sleep(2)": "sleep(0.05)",
            "lock_delay=15": "lock_delay=0",
            "later(8,": f"later({deadline_seconds},",
        }
        return stack.enter_context(Worker(snippet, setup, shorter))

    return worker


def holder(agent):
    return agent.kv.get(KEY)[1]["Session"]


def stops(leader):
    """Ends the leader's step, and tells whether it then ends without another."""
    steps = len(leader.said("leads"))
    leader.go_on()
    until(lambda: leader.has_ended() or len(leader.said("leads")) > steps, "an end or a step")
    return leader.has_ended()


@runs("consul")
def test_a_standby_takes_over_when_the_leaders_session_ends(snippet, start, agent):
    leader = start()
    old = int(leader.says("leads"))
    standby = start()
    until(lambda: len(agent.session.list()[1]) == 2, "the standby’s session")
    assert not stops(leader) and not standby.said("leads")
    assert agent.session.info(holder(agent))[1]["TTL"] == "10s", "a crash would hold the key"
    # A failed health check or an expiry ends it in the same way.
    agent.session.destroy(holder(agent))
    assert int(standby.says("leads")) > old
    assert stops(leader) and not stops(standby)


@runs("consul")
def test_a_leader_stops_once_its_key_was_deleted(snippet, start, agent):
    leader = start()
    leader.says("leads")
    agent.kv.delete(KEY)
    start().says("leads")
    assert stops(leader), "two leaders go on"


@runs("consul")
def test_a_leader_that_is_cut_off_in_a_step_ends_at_its_deadline(
    snippet, start, consul_port, stack
):
    link = stack.enter_context(Link(consul_port))
    leader = start(link.port, deadline_seconds=1.5)
    leader.says("leads")
    link.cut()
    assert leader.ends_within(10), "the leader goes on"
