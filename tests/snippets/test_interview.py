"""The commands and isolation levels that the interview room's answers name."""

import re
from dataclasses import replace

from faults import pauses
from script import DONE, Run
from snippets import LESSONS, on_each_database, read, runs

QUESTIONS = {one["id"]: one for one in read(LESSONS / "interview.toml")["questions"]}
# A whole command has operands. A keyword alone, such as SELECT … FOR UPDATE, is only a name.
COMMAND = r"\b(?:SET [a-z]|SELECT \S+ FROM|INSERT INTO|UPDATE \w+ SET|DELETE FROM)[^,.]*"

BOOKING = """BEGIN;
SELECT id FROM rooms WHERE id = 1;
SELECT id FROM rooms WHERE id = 1 FOR UPDATE;
SELECT count(*) AS taken FROM bookings WHERE room = 1 AND ends > 10 AND starts < 12;
-- Decide here, and roll back after an overlap.
INSERT INTO bookings VALUES (1, 10, 12);
COMMIT;"""


def test_the_room_has_one_command_and_it_takes_a_lock_that_expires(redis):
    answers = [
        part["answer"] for one in QUESTIONS.values() for part in [one, *one.get("follow_ups", [])]
    ]
    (command,) = re.findall(COMMAND, "\n".join(answers))
    _, key, value, *_, milliseconds = command.split()
    holder, rival = redis(), redis()
    assert holder.execute_command(*command.split())
    assert not rival.execute_command(*command.replace(f" {value} ", " other ").split())
    assert rival.get(key) == value.encode()
    assert 0 < rival.pttl(key) <= int(milliseconds)


ANSWER = on_each_database("booking", "In PostgreSQL or MySQL", QUESTIONS["booking"]["answer"])


@runs("booking", among=ANSWER)
def test_a_room_is_booked_once_at_the_level_that_the_answer_names(snippet, db):
    db.execute("CREATE TABLE rooms (id int PRIMARY KEY)")
    db.execute("INSERT INTO rooms VALUES (1)")
    db.execute("CREATE TABLE bookings (room int, starts int, ends int)")
    # An answer without a level has to hold at MySQL's default.
    level = "READ COMMITTED" if "READ COMMITTED" in snippet.text else "REPEATABLE READ"
    steps = replace(snippet, text=BOOKING)

    def guest(connection, _):
        connection.execute(db.LEVEL.format(level))
        return Run(steps, connection, decide=lambda run: run["taken"])

    for both in pauses(steps, db, guest, guest):
        assert [run.outcome for run in both].count(DONE) == 1, "two bookings"
        db.execute("DELETE FROM bookings")
