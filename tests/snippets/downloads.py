"""The servers that Debian 12 lacks. micromamba installs them from conda-forge into `target/`.

A variable, such as `KUBE_APISERVER`, names another copy. Without either, the program's tests are
skipped, except in CI.
"""

import os
import platform
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import pytest

# `[sources]` in lessons/advisor.toml names these versions.
PACKAGES = {
    "consul": "consul=1.7.3",
    "etcd": "etcd=3.4.16",
    "kube-apiserver": "kubernetes-server=1.34.3",
}
FOLDER = Path(__file__).parents[2] / "target" / "conda"

# The programs whose tests were skipped.
skipped = set()


def variable(program):
    return program.upper().replace("-", "_")


def install():
    """The folder of the programs, or `None` if this machine cannot get them."""
    wanted = [package for name, package in PACKAGES.items() if variable(name) not in os.environ]
    prefix, stamp = FOLDER / "servers", FOLDER / "installed.txt"
    if stamp.exists() and set(wanted) <= set(stamp.read_text().split()):
        return prefix / "bin"
    is_supported = (platform.system(), platform.machine()) == ("Linux", "x86_64")
    if not (wanted and is_supported and shutil.which("micromamba")):
        return None
    shutil.rmtree(FOLDER, ignore_errors=True)
    command = ["micromamba", "create", "--yes", "--quiet", "--root-prefix", FOLDER]
    # The programs need nothing but the system's C library.
    command += ["--prefix", prefix, "--override-channels", "--channel=conda-forge", "--no-deps"]
    done = subprocess.run([*command, *wanted], capture_output=True, text=True)
    if done.returncode != 0:
        raise RuntimeError(f"micromamba failed (is there a network?):\n{done.stdout}{done.stderr}")
    # The archives would double the folder's size.
    shutil.rmtree(FOLDER / "pkgs", ignore_errors=True)
    stamp.write_text("\n".join(wanted))
    return prefix / "bin"


@contextmanager
def started():
    """Yields a function that waits for a program, and returns its path."""
    with ThreadPoolExecutor() as background:
        folder = background.submit(install)

        def find(program):
            if variable(program) in os.environ:
                return os.environ[variable(program)]
            if folder.result():
                return folder.result() / program
            why = f"expected {program}'s path in {variable(program)}, or micromamba on x86-64 Linux"
            if os.environ.get("CI"):
                raise RuntimeError(why)
            skipped.add(program)
            pytest.skip(why)

        yield find
