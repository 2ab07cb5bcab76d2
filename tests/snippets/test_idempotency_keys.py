"""A request with a stored key: a charge through stripe-python, and one to any other receiver."""

from contextlib import suppress
from datetime import timedelta

import pytest
import requests
import stripe

from receiver import DECLINED_CARD, serving
from snippets import runs
from workers import defined

CHARGE, REQUEST = "The charge", "The request"
ONE_CHARGE = [("pm_first", 3000)]
# Before and after each of the two statements. The request lies between the second and the third.
CRASH_PLACES = range(4)


class Crash(BaseException):
    """No `except Exception` may survive it."""


class Interrupted:
    """A connection that calls `fault` at one place before or after a statement."""

    def __init__(self, driver, place, fault):
        self.driver, self.left, self.fault = driver, place, fault

    def passes(self):
        self.left -= 1
        if self.left == -1:
            self.fault()

    def execute(self, *statement):
        self.passes()
        cursor = self.driver.execute(*statement)
        self.passes()
        return cursor


def crash():
    raise Crash


@pytest.fixture
def receiver():
    with serving() as stand_in:
        yield stand_in


def connection(tables, at):
    driver = tables.connect().driver
    return Interrupted(driver, *at) if at else driver


@pytest.fixture
def pay(snippet, tables, receiver):
    """Each call is a new worker. The library's own retries would hide the faults."""

    def call(card="pm_first", order="order-7", at=None):
        options = {"base_addresses": {"api": receiver.url}, "max_network_retries": 0}
        client = stripe.StripeClient("sk_test_stand_in", **options)
        return defined(snippet)["pay"](connection(tables, at), client, order, card, 3000)

    return call


@pytest.fixture
def send(snippet, tables, receiver):
    def call(text="first", job="job-7", at=None):
        db, window = connection(tables, at), timedelta(hours=23)
        return defined(snippet)["send"](db, receiver.url, job, {"text": text}, window)

    return call


@runs("key", CHARGE)
def test_a_retry_after_a_lost_reply_charges_once(snippet, pay, receiver):
    receiver.loses_reply = True
    with pytest.raises(stripe.APIConnectionError):
        pay()
    assert receiver.effects == ONE_CHARGE, "nothing is charged"
    # The customer has seen an error, and tries another card.
    assert pay("pm_second") == pay() == "succeeded"
    assert receiver.effects == ONE_CHARGE, "a second charge"


@runs("key", CHARGE)
def test_a_card_is_charged_once_after_each_crash(snippet, pay, receiver):
    for place in CRASH_PLACES:
        with pytest.raises(Crash):
            pay(order=f"order-{place}", at=(place, crash))
        assert pay(order=f"order-{place}") == "succeeded"
        assert receiver.effects == ONE_CHARGE * (place + 1), "not one charge for each order"


@runs("key", CHARGE)
def test_a_card_is_charged_once_if_a_rival_overtakes_at_each_step(snippet, pay, receiver):
    for place in CRASH_PLACES:
        order, results = f"order-{place}", []

        def rival(order=order, results=results):
            results.append(pay(order=order))

        results.append(pay(order=order, at=(place, rival)))
        assert results == ["succeeded"] * 2
        assert receiver.effects == ONE_CHARGE * (place + 1), "not one charge for each order"


@runs("key", CHARGE)
def test_a_conflict_with_a_charge_under_way_opens_no_new_attempt(snippet, pay, receiver):
    statuses = []

    def rival():
        for _ in range(2):
            try:
                pay()
            except stripe.APIError as error:
                statuses.append(error.http_status)

    receiver.meanwhile = rival
    try:
        assert pay() == "succeeded"
    finally:
        assert receiver.effects == ONE_CHARGE, "a second charge"
    assert statuses == [409, 409]


@runs("key", CHARGE)
def test_a_second_card_pays_after_a_decline(snippet, pay, receiver):
    receiver.loses_reply = True
    with pytest.raises(stripe.APIConnectionError):
        pay(DECLINED_CARD)
    assert pay(DECLINED_CARD) == "declined"
    assert pay("pm_second") == "succeeded", "the second card is not tried"
    # A late retry of the first call must not open a third attempt.
    assert pay(DECLINED_CARD) == "succeeded"
    assert receiver.effects == [("pm_second", 3000)]


@runs("key", CHARGE)
def test_an_error_500_leaves_the_attempt_open(snippet, pay, receiver, tables):
    receiver.fails_after_effect = True
    for card in ["pm_first", "pm_second"]:
        with suppress(stripe.APIError):
            pay(card)
    assert receiver.effects == ONE_CHARGE, "a second charge"
    assert tables.column("SELECT status FROM attempts") == ["open"]


@runs("key", CHARGE)
def test_no_charge_is_retried_once_its_key_may_be_forgotten(snippet, pay, receiver, tables):
    assert pay(order="paid") == "succeeded"
    receiver.loses_reply = True
    with pytest.raises(stripe.APIConnectionError):
        pay(order="open")
    tables.execute("UPDATE attempts SET started = started - interval '24 hours'")
    receiver.forget_keys()
    results = [pay(order="paid"), pay(order="open")]
    assert receiver.effects == ONE_CHARGE * 2, "a second charge"
    assert results == ["succeeded", "unknown"]


@runs("key", REQUEST)
def test_a_request_acts_once_after_each_crash_and_a_lost_reply(snippet, send, receiver):
    for place in CRASH_PLACES:
        with pytest.raises(Crash):
            send(job=f"job-{place}", at=(place, crash))
        assert send(job=f"job-{place}") == f'{{"number": {place + 1}}}', "a second effect"
    receiver.effects.clear()
    receiver.loses_reply = True
    with pytest.raises(requests.ConnectionError):
        send()
    assert send("written again") == '{"number": 1}'
    assert receiver.effects == [{"text": "first"}]


@runs("key", REQUEST)
def test_a_conflict_is_not_stored_as_the_reply(snippet, send, receiver, tables):
    stored = []

    def rival():
        with suppress(requests.HTTPError):
            send()
        stored.extend(tables.column("SELECT reply FROM sends"))

    receiver.meanwhile = rival
    assert send() == send() == '{"number": 1}'
    assert stored == [None], "the conflict counts as the reply"


@runs("key", REQUEST)
def test_no_request_is_retried_once_its_key_may_be_forgotten(snippet, send, receiver, tables):
    reply = send(job="done")
    receiver.loses_reply = True
    with pytest.raises(requests.ConnectionError):
        send(job="open")
    tables.execute("UPDATE sends SET started = started - interval '24 hours'")
    receiver.forget_keys()
    assert [send(job="done"), send(job="open")] == [reply, None], "a second effect"
    assert len(receiver.effects) == 2
