"""Runs a snippet of SQL as its reader would, comments included.

An empty line starts a new part. The first word of the part's opening comment is its name.
A comment below a statement acts by its first words:

- `No row` or `Error 1062`: the run stops in that case, and rolls back if the comment says so.
- `Decide` or `Send`: the test's function of that name runs. A true result stops the run.
"""

from dataclasses import dataclass, field

import pymysql

DONE = "done"
DUPLICATE_KEY = 1062

# The text of each statement that a test has run, with its snippet.
executed = set()


@dataclass
class Statement:
    sql: str
    comments: list[str] = field(default_factory=list)

    def comment(self, start):
        return next((text for text in self.comments if text.startswith(start)), None)


def parts(text):
    """The statements of each part. The part that creates tables is named `CREATE`."""
    found = {}
    for paragraph in text.strip().split("\n\n"):
        name, statements, pending = "CREATE" if paragraph.startswith("CREATE") else "", [], ""
        for line in paragraph.splitlines():
            sql, _, comment = (piece.strip() for piece in line.partition("--"))
            pending = f"{pending} {sql}".strip()
            if pending.endswith(";"):
                statements.append(Statement(pending))
                pending = ""
            if comment and statements:
                statements[-1].comments.append(comment)
            elif comment:
                name = name or comment.split()[0].strip(".,")
        if pending or name in found:
            raise ValueError(f"expected a part with its own name that ends in `;`: {paragraph}")
        found[name] = statements
    return found


class Run:
    """One worker's way through a part. Each returned column becomes a parameter."""

    def __init__(self, snippet, connection, part="", *, decide=None, send=None, **values):
        self.snippet, self.connection, self.values = snippet, connection, values
        self.left = parts(snippet.text)[part]
        self.actions = {"Decide": decide, "Send": send}
        self.rows = []
        # The comment at which the run stopped, or `DONE`.
        self.outcome = None

    def __getitem__(self, name):
        return self.values[name]

    def finish(self):
        return self.steps(len(self.left))

    def until(self, start):
        """Stops before the first statement with this start."""
        return self.steps([one.sql.startswith(start) for one in self.left].index(True))

    def steps(self, count):
        for _ in range(count):
            if self.outcome is None:
                self.outcome = self.step(self.left.pop(0)) or (None if self.left else DONE)
        return self

    def step(self, statement):
        executed.add((self.snippet, statement.sql))
        try:
            self.rows, count = self.connection.execute(statement.sql, **self.values)
        except pymysql.IntegrityError as error:
            if error.args[0] != DUPLICATE_KEY or not statement.comment("Error 1062"):
                raise
            return self.stop(statement.comment("Error 1062"))
        if count == 0 and statement.comment("No row"):
            return self.stop(statement.comment("No row"))
        self.values.update(*self.rows[:1])
        for word, action in self.actions.items():
            if statement.comment(word) and action(self):
                return self.stop(statement.comment(word))
        return None

    def stop(self, comment):
        if "roll back" in comment:
            self.connection.execute("ROLLBACK")
        return comment
