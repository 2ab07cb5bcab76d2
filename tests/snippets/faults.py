"""Puts a fault at each place of a run.

`start`, `first` and `second` make a worker’s run from a connection and the number of the round.
"""

from script import parts


def places(snippet, part=""):
    """How many statements can lie before a fault. The last place is a lost reply to the end."""
    return range(1, len(parts(snippet.text)[part]) + 1)


def crashes(snippet, db, start, part=""):
    """A worker dies after each statement in turn, and another retries. Yields the retry."""
    for place in places(snippet, part):
        start(db.connect(), place).steps(place).connection.close()
        yield start(db.connect(), place).finish()


def pauses(snippet, db, first, second, part=""):
    """A worker is paused after each statement in turn, while a rival runs. Yields both."""
    for place in places(snippet, part):
        paused = first(db.connect(), place).steps(place)
        rival = db.meanwhile(second(db.connect(), place).finish)
        yield paused.finish(), rival.result()
