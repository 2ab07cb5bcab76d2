"""Random commands and scripts get the same replies from the simulated Redis and from a real one."""

import random
import time
from dataclasses import dataclass

import pytest
from redis import ResponseError

from simulation import OK, REFUSED, REJECTED, SEEDS, accepted, replies

KEYS = ["lock", "lock:other"]
# The two servers have their own clocks. TTLs differ by more than that, so they compare alike.
SLACK_SECONDS = 300
SCENARIO = 'system = "redis"'
# A count of 0 is a result, and no refusal.
COUNTS = ["INCR", "DECR", "INCRBY", "DECRBY", "TTL", "PTTL"]


@dataclass
class FromNow:
    """A time on each server's own clock."""

    ms: int

    def __str__(self):
        return f"now() + {self.ms}"


class Calls:
    def __init__(self, seed):
        self.draws, self.seconds = (
            random.Random(seed),
            random.Random(seed).sample(range(1, 999), 400),
        )
        self.pick, self.locals = self.draws.choice, []

    def ttl(self, unit=1):
        return self.seconds.pop() * 1000 * unit if self.draws.random() < 0.9 else self.pick([0, -5])

    def command(self, key):
        """A command's name and arguments."""
        value = self.pick([0, 1, 7, 7, 12])
        options = [
            self.pick([[], ["NX"], ["XX"]]) if key == "lock" else [],
            self.pick([[], ["GET"]]),
        ]
        options.append(self.pick([[], ["KEEPTTL"], ["EX", self.ttl()], ["PX", self.ttl(1000)]]))
        self.draws.shuffle(options)
        bounds = self.pick([[], [], ["NX"], ["XX"], ["GT"], ["LT"]])
        name, *rest = self.pick(
            [
                *[["SET", value, *sum(options, [])]] * 3,
                ["SETNX" if key == "lock" else "GETSET", value],
                ["GETSET", value],
                ["SETEX", self.ttl(), value],
                ["PSETEX", self.ttl(1000), value],
                ["EXPIRE", self.ttl(), *bounds],
                ["PEXPIRE", self.ttl(1000), *bounds],
                [self.pick(["GET", "DEL", "EXISTS", "INCR", "DECR"])],
                [self.pick(["GET", "DEL", "EXISTS", "INCR", "DECR"])],
                [self.pick(["INCRBY", "DECRBY"]), value],
            ]
        )
        cased = [self.pick([own, own.lower()]) if isinstance(own, str) else own for own in rest]
        return [self.pick([name, name.lower()]), key, *cased]

    def call(self):
        name, key, *rest = self.command(self.pick(KEYS))
        arguments = [self.pick([f"KEYS[{KEYS.index(key) + 1}]", f"'{key}'"]), *map(repr, rest)]
        if len(arguments) == 2 and "expire" not in name.lower() and self.draws.random() < 0.5:
            arguments[1] = self.term(1)
        return f"redis.{self.pick(['call', 'call', 'pcall'])}('{name}', {', '.join(arguments)})"

    def term(self, depth):
        plain = ["1", "2", "7", "7", "'7'", "'a'", "' 3'", "ARGV[1]", "ARGV[2]", "#KEYS"]
        if depth == 0:
            return self.pick(
                [*plain, *plain, *self.locals * 4, "nil", "false", "true", "ARGV[3]", "0"]
            )
        a, b = self.term(depth - 1), self.term(self.draws.randrange(depth))
        sign = self.pick(["==", "==", "~=", "<", ">=", "and", "or", "+", "-", ".."])
        # A product with 0 could be Lua's negative zero, which the simulation lacks.
        return self.pick(
            [
                *[lambda: f"{a} {sign} {b}", lambda: f"({a} {sign} {b})", self.call] * 2,
                lambda: f"not {a}",
                lambda: f"{self.pick(['tonumber', 'tonumber', 'math.floor'])}({a})",
                lambda: f"{a} {self.pick(['* 3', '% 3', '+ 5 % -3'])}",
                lambda: f"math.floor(({a}) / 2) + math.ceil(({b}) / 3) + 0",
                lambda: f"math.{self.pick(['min', 'max'])}({a}, {b})",
                lambda: f"(redis.call('ttl', KEYS[1]) {self.pick(['> 0', '== -1', '== -2'])})",
            ]
        )()

    def block(self, depth):
        outer, lines = len(self.locals), []
        for _ in range(self.draws.randrange(3)):
            kind = self.pick(["local", "local", "call", "if" if depth else "set"])
            if kind == "local":
                name = self.pick("abc")
                lines.append(f"local {name} = {self.term(self.draws.randrange(3))}")
                self.locals.append(name)
            elif kind == "set" and self.locals:
                lines.append(f"{self.pick(self.locals)} = {self.term(1)}")
            elif kind == "if":
                head, other = f"if {self.term(1)} then", self.pick(["else", "elseif ARGV[2] then"])
                lines += [head, *self.block(depth - 1), other, *self.block(depth - 1), "end"]
            else:
                lines.append(self.call())
        if self.draws.random() < 0.8:
            lines.append(f"return {self.term(self.draws.randrange(3))}")
        del self.locals[outer:]
        return lines

    def any(self):
        if self.draws.random() < 0.1:
            return [self.pick(["TTL", "PTTL"]), self.pick(KEYS)]
        if self.draws.random() < 0.1:
            ends = self.pick([30, 30_000, FromNow(self.seconds.pop() * 1_000_000), FromNow(-5000)])
            return ["SET", self.pick(KEYS), 7, self.pick(["EXAT", "PXAT", "pxat"]), ends]
        if self.draws.random() < 0.5:
            return self.command(self.pick(KEYS))
        script = self.pick([" ", "\n"]).join(self.block(1))
        return ["EVAL", f"{script} ", 2, *KEYS, 7, self.pick([40, -1])]


def real_reply(redis, call):
    connection = redis.connection_pool.get_connection()
    try:
        now = int(time.time() * 1000)
        connection.send_command(*(now + a.ms if isinstance(a, FromNow) else a for a in call))
        reply = connection.read_response()
    except ResponseError:
        return REJECTED, 0
    finally:
        redis.connection_pool.release(connection)
    if reply is None or (reply == 0 and call[0].upper() not in COUNTS):
        return REFUSED, 0
    if isinstance(reply, int):
        return OK, reply
    is_number = reply.lstrip(b"-").isdigit() and b"%d" % int(reply) == reply
    return OK, int(reply) if is_number else int(reply == b"OK")


def typed(call):
    name, *rest = call
    return " ".join(map(str, [name, f'"{rest[0]}"', *rest[1:]] if name == "EVAL" else call))


def line(call):
    return f"let reply = 0\n{typed(call)} as reply"


@pytest.mark.parametrize("seed", SEEDS)
def test_replies_and_keys_agree(redis, seed):
    server, source = redis(), Calls(seed)
    calls = [call for call, _ in accepted(SCENARIO, [source.any() for _ in range(16)], [], line)]
    assert len(calls) >= 8
    real = [real_reply(server, call) for call in calls]
    for key in KEYS:
        value = server.get(key)
        expected = "false" if value is None else repr(value.decode())
        calls += [["EVAL", f"return redis.call('get', '{key}') == {expected}", 0], ["TTL", key]]
        real += [(OK, 1), real_reply(server, calls[-1])]
    simulated = replies(SCENARIO, map(line, calls), ["reply"])
    for call, ours, theirs in zip(calls, simulated, real, strict=True):
        slack = SLACK_SECONDS * {"TTL": 1, "PTTL": 1000}.get(call[0], 0) * (theirs[1] > 0)
        assert ours[0] == theirs[0] and abs(ours[1] - theirs[1]) <= slack, typed(call)
