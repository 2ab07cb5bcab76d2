"""These tests run last, and pass only after all others have run."""

import os

from script import executed, parts
from snippets import SHOWN, UNSAFE, caught, label


def test_every_statement_of_every_snippet_was_run():
    wanted = {(one, one.text) for one in SHOWN if not one.database}
    for snippet in (one for one in SHOWN if one.database):
        wanted |= {(snippet, one.sql) for part in parts(snippet.text).values() for one in part}
    if "FLOCK" not in os.environ:
        wanted = {(snippet, text) for snippet, text in wanted if snippet.design != "host"}
    assert sorted((label(snippet), text) for snippet, text in wanted - executed) == []


def test_every_unsafe_snippet_was_caught():
    assert [(label(one), one.fails) for one in UNSAFE if one not in caught] == []
