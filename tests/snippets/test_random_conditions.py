"""Random expressions have the value that Python gives them, or are refused."""

import random

import pytest

from simulation import SEEDS, accepted, written

SCENARIO = 'system = "lease"'
LOCALS = {"a": 0, "b": 1, "c": 2, "d": -3}
OPERATORS = ["and", "or", "and", "or", "==", "!=", "<", "<=", ">", ">=", "+", "-", "*", "% 3 +"]


def expression(draws, depth):
    """Operands and operators in any order, so that only precedence decides the value."""
    words = []
    for _ in range(draws.randint(1, 4)):
        is_nested = depth > 0 and draws.random() < 0.2
        plain = draws.choice([*LOCALS, *LOCALS, "0", "1", "2"])
        words += draws.choice([[], [], [], ["not"], ["not"], ["not", "not"]])
        words += [f"({expression(draws, depth - 1)})" if is_nested else plain]
        words += [draws.choice(OPERATORS)]
    return " ".join(words[:-1])


def in_python(text):
    """The value, or `None` if Python refuses the expression."""
    try:
        return int(eval(text, dict(LOCALS)))
    except SyntaxError:
        return None


def lines(text):
    """Writes the value, and then 1 or 0 for the branch that it takes."""
    given = [f"let {name} = {value}" for name, value in LOCALS.items()]
    branch = [f"if {text}", "write out = 1", "else:", "write out = 0", "end"]
    return [*given, f"let value = {text}", "write out = value", *branch]


@pytest.mark.parametrize("seed", SEEDS[: len(SEEDS) // 6])
def test_values_and_branches_agree(seed):
    draws = random.Random(seed)
    texts = [expression(draws, 2) for _ in range(20)]
    kept = [own for own, _ in accepted(SCENARIO, texts, [], lambda own: "\n".join(lines(own)))]
    assert kept == [text for text in texts if in_python(text) is not None]
    values = written(SCENARIO, {"client-a": [line for text in kept for line in lines(text)]})
    for text, value, branch in zip(kept, values[::2], values[1::2], strict=True):
        assert (value, branch) == (in_python(text), bool(in_python(text))), text
