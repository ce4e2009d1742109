"""Commands and queries for the namespace lab in HATUI_LAB_DIR."""

import os
import shlex
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

PROGRAM = str(Path(__file__).resolve().parent.parent / "lab")
DIRECTORY = Path(os.environ.get("HATUI_LAB_DIR", "/tmp/hatui-lab"))
NODES = ("ha-node-1", "ha-node-2", "ha-node-3")


class LabError(Exception):
    """A command failed, or the cluster did not reach a state."""


def run(*arguments: str, stdin: bytes = b"") -> bytes:
    """Runs a command of `lab` and returns its output."""
    result = subprocess.run([PROGRAM, *arguments], input=stdin, capture_output=True, check=False)
    if result.returncode:
        output = (result.stdout + result.stderr).decode(errors="replace")[-2000:]
        raise LabError(f"lab {shlex.join(arguments)}: exit {result.returncode}\n{output}")
    return result.stdout


def shell(node: str, script: str, stdin: bytes = b"") -> bytes:
    return run("exec", node, "sh", "-ec", script, stdin=stdin)


def is_up() -> bool:
    return subprocess.run([PROGRAM, "ssh-config"], capture_output=True, check=False).returncode == 0


def dc() -> str:
    return shell(NODES[0], "crmadmin -D").decode().split()[-1]


def other_than(*nodes: str) -> str:
    return next(node for node in NODES if node not in nodes)


def wait_for(description: str, condition: Callable[[], bool], seconds: float = 90) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise LabError(f"timeout {seconds} s: {description}")
        time.sleep(0.05)


def wait_healthy() -> None:
    for node in NODES:
        run("wait-online", node)
    run("settle")
