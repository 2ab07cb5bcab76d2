"""Runs snippets of Python, in this process or in one that a test can pause, cut off and kill."""

import signal
import socket
import subprocess
import sys
import threading
from contextlib import suppress

from script import executed
from servers import HOST, until
from snippets import replaced

# `wait` is a piece of work that lasts until the test ends it.
PRELUDE = """
import sys

def say(*words):
    print(*words, flush=True)

def wait(*words):
    say(*words)
    sys.stdin.readline()
"""


def defined(snippet, **names):
    """The names that the snippet defines, given these."""
    executed.add((snippet, snippet.text))
    exec(snippet.text, names)
    return names


class Worker:
    """A process that runs `setup`, and then the snippet with the `shorter` times."""

    def __init__(self, snippet, setup, shorter):
        executed.add((snippet, snippet.text))
        command = [sys.executable, "-c", f"{PRELUDE}\n{setup}\n{replaced(snippet.text, shorter)}"]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
        self.process, self.lines = subprocess.Popen(command, **pipes), []
        self.reader = threading.Thread(target=lambda: self.lines.extend(self.process.stdout))
        self.reader.start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()
        self.process.__exit__(None, None, None)

    def said(self, start):
        """The last word of each line with this start."""
        return [line.split()[-1] for line in list(self.lines) if line.startswith(start)]

    def says(self, start, times=1):
        """Waits for such a line, and returns its last word."""
        until(lambda: len(self.said(start)) >= times or self.has_ended(), f"`{start}`")
        assert len(self.said(start)) >= times, f"the worker ended before `{start}`"
        return self.said(start)[times - 1]

    def has_ended(self):
        return not self.reader.is_alive()

    def ends_within(self, seconds):
        self.reader.join(seconds)
        return self.has_ended()

    def exit_code(self):
        until(self.has_ended, "the worker’s end")
        return self.process.wait()

    def go_on(self):
        self.process.stdin.write("\n")
        self.process.stdin.flush()

    def pause(self):
        self.process.send_signal(signal.SIGSTOP)

    def wake(self):
        self.process.send_signal(signal.SIGCONT)

    def kill(self):
        self.process.kill()
        self.reader.join()


class Link:
    """A way to a server. Once cut, it drops all data and closes nothing, like a partition."""

    def __init__(self, server_port):
        self.server_port, self.is_cut = server_port, False
        self.listener = socket.create_server((HOST, 0))
        self.port, self.sockets = self.listener.getsockname()[1], [self.listener]
        threading.Thread(target=self.accept, daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for one in self.sockets:
            with suppress(OSError):
                one.shutdown(socket.SHUT_RDWR)
            one.close()

    def cut(self):
        self.is_cut = True

    def accept(self):
        with suppress(OSError):
            while True:
                client, _ = self.listener.accept()
                server = socket.create_connection((HOST, self.server_port))
                self.sockets += [client, server]
                for ends in [(client, server), (server, client)]:
                    threading.Thread(target=self.carry, args=ends, daemon=True).start()

    def carry(self, source, target):
        with suppress(OSError):
            while data := source.recv(65536):
                if not self.is_cut:
                    target.sendall(data)
            if not self.is_cut:
                target.shutdown(socket.SHUT_WR)
