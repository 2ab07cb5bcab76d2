"""These tests run last, and pass only after all others have run."""

import os

import downloads
from script import executed, parts
from snippets import SHOWN, UNSAFE, caught, label


def can_run(snippet):
    if snippet.design == "host":
        return "FLOCK" in os.environ
    programs = {"consul": ["consul"], "leader": ["kube-apiserver", "etcd"]}
    return not downloads.skipped.intersection(programs.get(snippet.design, []))


def test_every_statement_of_every_snippet_was_run():
    wanted = {(one, one.text) for one in SHOWN if not one.database}
    for snippet in (one for one in SHOWN if one.database):
        wanted |= {(snippet, one.sql) for part in parts(snippet.text).values() for one in part}
    wanted = {(snippet, text) for snippet, text in wanted if can_run(snippet)}
    assert sorted((label(snippet), text) for snippet, text in wanted - executed) == []


def test_every_unsafe_snippet_was_caught():
    assert [(label(one), one.fails) for one in set(UNSAFE) - caught if can_run(one)] == []
