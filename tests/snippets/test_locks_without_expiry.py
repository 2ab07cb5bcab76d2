"""Locks that end with a session or a process, or when a person breaks them."""

import os
import signal
import subprocess
from pathlib import Path

import pytest

from script import DONE, Run, executed
from servers import until
from snippets import runs


@runs("session")
def test_a_session_lock_outlasts_transactions_and_ends_with_its_session(snippet, db):
    def lock(connection):
        until(lambda: Run(snippet, connection, "Lock").finish()["locked"], "the lock")

    def waits(connection):
        """PostgreSQL refuses at once, and MySQL waits. Returns the rest of the attempt."""
        attempt = db.meanwhile(Run(snippet, connection, "Lock").finish)
        assert not (attempt.done() and attempt.result()["locked"]), "two holders"
        return lambda: attempt.result()["locked"] or lock(connection)

    first, second = db.connect(), db.connect()
    lock(first)
    for statement in ["BEGIN", "COMMIT", "BEGIN", "ROLLBACK"]:
        first.execute(statement)
    go_on = waits(second)
    Run(snippet, first, "Unlock").finish()
    go_on()
    go_on = waits(first)
    second.close()
    go_on()


@runs("manual")
def test_a_record_outlasts_a_crash_and_only_its_run_deletes_it(snippet, db):
    def does(part, run):
        connection = db.connect()
        outcome = Run(snippet, connection, part, id=1, run=run).finish().outcome
        connection.close()
        return outcome == DONE

    assert does("Lock", "a")
    does("Unlock", "b")
    assert not does("Lock", "b")
    does("Unlock", "a")
    assert does("Lock", "b")


@runs("host")
@pytest.mark.skipif("FLOCK" not in os.environ, reason="flock belongs to Linux")
def test_a_file_lock_outlasts_a_pause_and_ends_with_its_processes(snippet, tmp_path):
    job, started = tmp_path / "job", tmp_path / "started"
    job.write_text("#!/bin/sh\ntouch started\nexec cat\n")
    job.chmod(0o755)
    path = f"{Path(os.environ['FLOCK']).parent}:{os.environ['PATH']}"
    variables = {"PATH": path, "lock_file": str(tmp_path / "job.lock")}
    options = {"args": snippet.text, "shell": True, "cwd": tmp_path, "env": variables}

    def rival():
        return subprocess.run(**options, stdin=subprocess.DEVNULL).returncode

    executed.add((snippet, snippet.text))
    with subprocess.Popen(**options, stdin=subprocess.PIPE, start_new_session=True) as holder:
        try:
            until(started.exists, "the job’s start")
            os.killpg(holder.pid, signal.SIGSTOP)
            assert rival() == 1
        finally:
            os.killpg(holder.pid, signal.SIGKILL)
    until(lambda: rival() == 0, "a free lock")
