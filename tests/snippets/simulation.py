"""Runs programs in Lockscope, and returns what each call has replied."""

import json
import os
import re
import subprocess
import tempfile
from pathlib import Path

OK, REFUSED, REJECTED = range(3)
SEEDS = range(int(os.environ.get("CASES", "60")))


def sentences(export):
    return "\n".join(event["sentence"] for event in json.loads(export)["events"])


def program_of(calls, names):
    """The lines, each with the index of its call."""
    locals_ = ["let me = 7", *(f"let {name} = 0" for name in names if name != "rowcount")]
    program = [(None, line) for line in locals_]
    for index, call in enumerate(calls):
        lines = [*call.split("\n"), f"let outcome = {OK}"]
        lines += ["if refused", f"let outcome = {REFUSED}"]
        lines += ["else if not ok", f"let outcome = {REJECTED}", "end"]
        lines += [f"write out = {name}" for name in ["outcome", *names]]
        program += [(index, line) for line in lines]
    return program


def run(scenario, programs):
    """Returns the finished process, and the number of the file's lines before the first program."""
    clients = "\n".join(
        f"[scenario.clients.{name}]\nprogram = {json.dumps(lines, indent=0)}"
        for name, lines in programs.items()
    )
    lesson = f"""
        id = "random"
        title = "Random"
        hook = "Random calls."
        [scenario]
        until = "600s"
        cells = {{ out = 0 }}
        {scenario}
        {clients}
        [variants.base]
    """
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "random.toml")
        file.write_text(lesson)
        command = [os.environ["LOCKSCOPE"], "run", file, "--format", "json"]
        done = subprocess.run(command, capture_output=True, text=True)
    return done, lesson.split("program = [")[0].count("\n") + 1


def alone(program):
    return {"client-a": [line for _, line in program]}


def accepted(scenario, calls, names, line_of=str):
    """The calls that Lockscope does not refuse, each with whether a note calls it no SQL."""
    while True:
        program = program_of(map(line_of, calls), names)
        done, before = run(scenario, alone(program))
        errors = re.findall(r"toml:(\d+):\d+:", done.stderr)
        refused = {program[int(line) - before - 1][0] for line in errors}
        if not refused:
            break
        calls = [call for index, call in enumerate(calls) if index not in refused]
    notes = re.findall(r"client-a, line (\d+): .*would reject", done.stderr)
    noted = {program[int(line) - 1][0] for line in notes}
    return [(call, index in noted) for index, call in enumerate(calls)]


def written(scenario, programs):
    """The values that these clients write to `out`, in order."""
    done, _ = run(scenario, programs)
    assert done.stdout, done.stderr
    values = re.findall(r"accepts .*?\(out = (-?\d+)", sentences(done.stdout))
    return [int(value) for value in values]


def replies(scenario, calls, names):
    """For each call, its outcome and the values of these locals."""
    values, width = written(scenario, alone(program_of(calls, names))), 1 + len(names)
    return [tuple(values[at : at + width]) for at in range(0, len(values), width)]
