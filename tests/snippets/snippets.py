"""Reads the advisor's snippets, and gives each test the ones that it is about."""

import functools
import os
import tomllib
from dataclasses import dataclass
from pathlib import Path

import pytest

HERE = Path(__file__).parent
LESSONS = HERE.parents[1] / "lessons"
DATABASES = ["PostgreSQL", "MySQL"]


@dataclass(frozen=True)
class Snippet:
    design: str
    title: str
    text: str
    # For an unsafe snippet: the test that it must fail, and a pattern for that failure.
    fails: str | None = None
    because: str | None = None
    # Marks a case as one database's.
    database: str | None = None


def read(path):
    return tomllib.loads(path.read_text(encoding="utf-8"))


def on_each_database(design, title, text, **failure):
    named = [name for name in DATABASES if name in title]
    return [Snippet(design, title, text, **failure, database=name) for name in named or [None]]


SHOWN = [
    snippet
    for design in read(LESSONS / "advisor.toml")["designs"]
    for code in design.get("code", [])
    if "text" in code
    for snippet in on_each_database(design["id"], code["title"], code["text"])
]


def shown(design, title):
    (snippet,) = (one for one in SHOWN if one.design == design and title in one.title)
    return snippet


def replaced(text, changes):
    for old, new in changes.items():
        if old not in text:
            raise LookupError(f"expected `{old}` in:\n{text}")
        text = text.replace(old, new)
    return text


def flawed(unsafe):
    """The text of an unsafe snippet: its own, or a shown one with a change."""
    if "text" in unsafe:
        return unsafe["text"]
    return replaced(shown(unsafe["design"], unsafe["of"]).text, {unsafe["old"]: unsafe["new"]})


UNSAFE = [
    snippet
    for unsafe in read(HERE / "unsafe.toml")["snippets"]
    if os.environ.get("ALL_CASES") or not unsafe.get("slow")
    for fails, because in unsafe["fails"].items()
    for snippet in on_each_database(
        unsafe["design"], unsafe["title"], flawed(unsafe), fails=fails, because=because
    )
]

# The unsafe snippets that have failed as they must.
caught = set()


def runs(design, title="", among=SHOWN):
    """Runs a test for each of a design's snippets whose title contains `title`.

    It also runs the test for each unsafe snippet that names it, and expects the failure.
    """

    def decorate(test):
        @functools.wraps(test)
        def judged(snippet, **fixtures):
            if not snippet.fails:
                return test(snippet, **fixtures)
            with pytest.raises(Exception, match=snippet.because):
                test(snippet, **fixtures)
            return caught.add(snippet)

        cases = [one for one in among if one.design == design and title in one.title]
        if not cases:
            raise LookupError(f"`{design}` has no snippet with `{title}` in its title")
        cases += [one for one in UNSAFE if one.fails == test.__name__]
        return pytest.mark.parametrize("snippet", cases, ids=label)(judged)

    return decorate


def label(snippet):
    words = ["unsafe" if snippet.fails else None, snippet.design, snippet.title.replace("’", "'")]
    return "-".join(filter(None, [*words, snippet.database if " or " in snippet.title else None]))
