"""Starts a server on a free port of the loopback interface, with a temporary folder.

Variables name the programs. `cargo xtask test --only snippets` sets them.
"""

import json
import os
import pwd
import secrets
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

HOST = "127.0.0.1"
PATIENCE_SECONDS = 60


def until(condition, what):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"expected {what}")
        time.sleep(0.01)


def free_port():
    with socket.create_server((HOST, 0)) as probe:
        return probe.getsockname()[1]


class Place:
    """A server's folder, port and user."""

    def __init__(self, folder):
        self.folder, self.port = folder, free_port()
        self.options = {"cwd": folder, "stdin": subprocess.DEVNULL}
        # PostgreSQL refuses to run as root, and no server without a password should.
        if os.geteuid() == 0:
            nobody = pwd.getpwnam("nobody")
            os.chown(folder, nobody.pw_uid, nobody.pw_gid)
            self.options |= {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}

    def reachable(self, program):
        """A download lies in the clone, which the server's user may be unable to enter."""
        return shutil.copy(program, self.folder) if "user" in self.options else program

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


@contextmanager
def consul(program):
    with place() as here:
        ports = {"http": here.port, "server": free_port(), "serf_lan": free_port()}
        ports |= {"serf_wan": -1, "dns": -1, "grpc": -1}
        settings = {"ports": ports, "disable_update_check": True, "connect": {"enabled": False}}
        Path(here.folder, "agent.json").write_text(json.dumps(settings))
        command = [here.reachable(program), "agent", "-dev", "-config-file=agent.json"]
        command += [f"-bind={HOST}", f"-client={HOST}", "-node=test"]
        # A session needs the node's health check, which this line announces.
        with here.serving(command, b"Synced node info", signal.SIGKILL) as port:
            yield port


@dataclass
class Cluster:
    port: int
    certificate: Path
    token: str


@contextmanager
def etcd(program):
    with place() as here:
        clients, peers = (f"http://{HOST}:{port}" for port in [here.port, free_port()])
        command = [here.reachable(program), "--data-dir=data", f"--initial-cluster=default={peers}"]
        command += [f"--listen-client-urls={clients}", f"--advertise-client-urls={clients}"]
        command += [f"--listen-peer-urls={peers}", f"--initial-advertise-peer-urls={peers}"]
        with here.serving(command, b"ready to serve client requests", signal.SIGKILL):
            yield clients


@contextmanager
def kubernetes(program, etcd_program):
    """Only the API server, which is all that a Lease needs."""
    with etcd(etcd_program) as store, place() as here:
        token = secrets.token_hex()
        Path(here.folder, "tokens.csv").write_text(f"{token},test,test,system:masters\n")
        here.prepare(["openssl", "genrsa", "-out", "accounts.key", "2048"])
        options = {
            "etcd-servers": store,
            "bind-address": HOST,
            "advertise-address": HOST,
            "secure-port": here.port,
            "cert-dir": ".",
            "token-auth-file": "tokens.csv",
            "service-account-issuer": "test",
            "service-account-key-file": "accounts.key",
            "service-account-signing-key-file": "accounts.key",
            # The server would refuse to publish a loopback address.
            "endpoint-reconciler-type": "none",
            # Without these, it takes a Lease before it has made its namespaces and caches.
            "disable-admission-plugins": "NamespaceLifecycle",
            "watch-cache": "false",
        }
        command = [here.reachable(program), *(f"--{key}={value}" for key, value in options.items())]
        with here.serving(command, b"Serving securely", signal.SIGKILL) as port:
            yield Cluster(port, Path(here.folder, "apiserver.crt"), token)
