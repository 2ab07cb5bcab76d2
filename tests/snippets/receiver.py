"""A stand-in for a service that takes idempotency keys, on the loopback interface.

It follows Stripe's pages “Idempotent requests” and “Errors” for API v1. The first reply for a key
is stored, even an error. The same key with other content is refused, and so is a request whose
key is still at work. Neither refusal is stored. The path of PaymentIntents charges a card, and
any other path just accepts its body.
"""

import json
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

from servers import HOST

DECLINED_CARD = "pm_declined"


def error(status, kind):
    return status, {"error": {"type": kind, "message": kind}}


class Receiver:
    def __init__(self):
        self.url = None
        # What has really happened: each charge as (card, cents), or each accepted body.
        self.effects = []
        # By key: the request, and its reply once there is one.
        self.requests, self.replies = {}, {}
        self.guard = threading.Lock()
        # Each of these faults hits the next request.
        self.loses_reply, self.fails_after_effect, self.meanwhile = False, False, None

    def forget_keys(self):
        self.requests.clear()
        self.replies.clear()

    def answer(self, key, path, body):
        if key is None:
            return self.act(path, body)
        with self.guard:
            if key in self.requests:
                if self.requests[key] != (path, body):
                    return error(400, "idempotency_error")
                return self.replies.get(key) or error(409, "idempotency_error")
            self.requests[key] = path, body
        self.replies[key] = self.act(path, body)
        return self.replies[key]

    def act(self, path, body):
        meanwhile, self.meanwhile = self.meanwhile, None
        if meanwhile:
            meanwhile()
        if path == "/v1/payment_intents":
            reply = self.charge(dict(parse_qsl(body)))
        else:
            self.effects.append(json.loads(body))
            reply = 200, {"number": len(self.effects)}
        fails, self.fails_after_effect = self.fails_after_effect, False
        return error(500, "api_error") if fails else reply

    def charge(self, fields):
        if fields.get("confirm") != "true":
            return 200, {"object": "payment_intent", "status": "requires_confirmation"}
        if fields["payment_method"] == DECLINED_CARD:
            return error(402, "card_error")
        self.effects.append((fields["payment_method"], int(fields["amount"])))
        return 200, {"object": "payment_intent", "status": "succeeded"}


@contextmanager
def serving():
    receiver = Receiver()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"])).decode()
            status, reply = receiver.answer(self.headers["Idempotency-Key"], self.path, body)
            loses, receiver.loses_reply = receiver.loses_reply, False
            if not loses:
                self.send_response(status)
                self.end_headers()
                self.wfile.write(json.dumps(reply).encode())

        def log_message(self, *_):
            """The tests read the effects, not a log."""

    with ThreadingHTTPServer((HOST, 0), Handler) as server:
        receiver.url = f"http://{HOST}:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            yield receiver
        finally:
            server.shutdown()
