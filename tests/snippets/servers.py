"""Starts a server on a free port of the loopback interface, with a temporary folder.

Variables name the programs. `cargo xtask test --only snippets` sets them.
"""

import os
import pwd
import signal
import socket
import subprocess
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

HOST = "127.0.0.1"
PATIENCE_SECONDS = 60


def until(condition, what):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"expected {what}")
        time.sleep(0.01)


class Place:
    """A server's folder, port and user."""

    def __init__(self, folder):
        self.folder = folder
        with socket.create_server((HOST, 0)) as probe:
            self.port = probe.getsockname()[1]
        self.options = {"cwd": folder, "stdin": subprocess.DEVNULL}
        # PostgreSQL refuses to run as root, and no server without a password should.
        if os.geteuid() == 0:
            nobody = pwd.getpwnam("nobody")
            os.chown(folder, nobody.pw_uid, nobody.pw_gid)
            self.options |= {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}

    def prepare(self, command):
        done = subprocess.run(command, capture_output=True, text=True, **self.options)
        if done.returncode != 0:
            raise RuntimeError(f"{command[0]} failed:\n{done.stdout}{done.stderr}")

    @contextmanager
    def serving(self, command, ready, stop):
        """Runs the server from when its log says `ready`, and ends it with the signal `stop`."""
        log = Path(self.folder, "log")
        with log.open("wb") as output:
            server = subprocess.Popen(command, stdout=output, stderr=output, **self.options)
        try:
            until(lambda: server.poll() is not None or ready in log.read_bytes(), ready)
            if server.poll() is not None:
                raise RuntimeError(f"{command[0]} ended:\n{log.read_text()}")
            yield self.port
        finally:
            server.send_signal(stop)
            server.wait()


@contextmanager
def place():
    with tempfile.TemporaryDirectory(prefix="lockscope-") as folder:
        yield Place(folder)


@contextmanager
def postgres():
    program = Path(os.environ["POSTGRES"]).resolve()
    with place() as here:
        options = ["--username=postgres", "--auth=trust", "--locale=C", "--encoding=UTF8"]
        here.prepare([program.with_name("initdb"), "--no-sync", *options, "data"])
        command = [program, "-D", "data", "-F", "-h", HOST, "-p", str(here.port), "-k", ""]
        with here.serving(command, b"ready to accept connections", signal.SIGQUIT) as port:
            yield port


@contextmanager
def mysql():
    program = os.environ["MYSQLD"]
    with place() as here:
        command = [program, "--no-defaults", f"--datadir={here.folder}/data"]
        if b"MariaDB" in subprocess.check_output([program, "--version"]):
            # Without accounts, it needs no system tables.
            here.prepare(["mkdir", "data"])
            command.append("--skip-grant-tables")
        else:
            here.prepare([*command, "--initialize-insecure"])
            command.append("--mysqlx=OFF")
        command += [f"--bind-address={HOST}", f"--port={here.port}", "--socket=socket"]
        command.append("--innodb-flush-log-at-trx-commit=0")
        with here.serving(command, b"ready for connections", signal.SIGKILL) as port:
            yield port


@contextmanager
def redis():
    with place() as here:
        command = [os.environ["REDIS_SERVER"], "--bind", HOST, "--port", str(here.port)]
        with here.serving(command, b"Ready to accept connections", signal.SIGKILL) as port:
            yield port


@contextmanager
def zookeeper():
    """It may not listen yet, so a client must wait for it."""
    with place() as here:
        config = Path(here.folder, "zoo.cfg")
        lines = [f"dataDir={here.folder}", f"clientPortAddress={HOST}", f"clientPort={here.port}"]
        # Short ticks allow short sessions, and end them on time.
        lines += ["tickTime=200", "maxSessionTimeout=60000"]
        config.write_text("\n".join([*lines, "admin.enableServer=false", "forceSync=no", ""]))
        here.options["env"] = os.environ | {"JMXDISABLE": "true", "ZOO_LOG_DIR": here.folder}
        command = [os.environ["ZOOKEEPER_SERVER"], "start-foreground", config]
        with here.serving(command, b"Using config", signal.SIGKILL) as port:
            yield port
