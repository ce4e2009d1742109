#!/usr/bin/env python3
"""Measures what a move costs two nodes, and how long its client waits, with and without a monitor. `bench` starts the lab."""

import argparse
import os
import socket
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from incident_proof import lab

NODES = ("ha-node-1", "ha-node-2")
ADDRESS = "10.77.0.100"
UNWATCHED = "unwatched"
# A monitor makes its first checks in this time.
WARM_UP_SECONDS = 6
# A shorter pause is not the move.
LEAST_PAUSE_SECONDS = 0.3
MOVE_LIMIT_SECONDS = 120


class Move(NamedTuple):
    processor_seconds: float
    pause_seconds: float


def processor_seconds() -> float:
    """Of all processes on both nodes, with their children that have ended."""
    ticks = 0
    for node in NODES:
        first = (lab.DIRECTORY / f"run/{node}.pid").read_text().split()[0]
        for file in Path(f"/proc/{first}/root/proc").glob("[0-9]*/stat"):
            try:
                ticks += sum(map(int, file.read_text().rpartition(") ")[2].split()[11:15]))
            except OSError:
                continue
    return ticks / os.sysconf("SC_CLK_TCK")


def answers() -> bool:
    """A closed port answers from the kernel, so the client costs the nodes almost nothing."""
    try:
        socket.create_connection((ADDRESS, 9), 0.05).close()
    except ConnectionRefusedError:
        return True
    except OSError:
        return False
    return True


def move(target: str) -> Move:
    before = processor_seconds()
    began = last = time.monotonic()
    command = [lab.PROGRAM, "exec", target, "crm_resource", "--move", "-r", "web", "-N", target]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        while time.monotonic() - began < MOVE_LIMIT_SECONDS:
            if answers():
                pause, last = time.monotonic() - last, time.monotonic()
                if pause > LEAST_PAUSE_SECONDS:
                    return Move(processor_seconds() - before, pause)
            time.sleep(0.02)
    raise SystemExit(f"web has not moved to {target}")


@contextmanager
def watching(command: list[str]) -> Iterator[None]:
    tmux = ["tmux", "-f", "/dev/null", "-S", str(lab.DIRECTORY / "tmux")]
    subprocess.run([*tmux, "new-session", "-d", "-x", "140", "-y", "40", *command], check=True)
    try:
        time.sleep(WARM_UP_SECONDS)
        yield
    finally:
        # It fails if the monitor has ended by itself.
        subprocess.run([*tmux, "kill-server"], check=True)


def measure(command: list[str]) -> Move:
    active = lab.shell(NODES[0], "crm_resource --locate -q -r web-ip").decode().strip()
    with watching(command):
        measured = move(NODES[1 - NODES.index(active)])
    lab.run("settle")
    lab.shell(NODES[0], "crm_resource --clear -r web >/dev/null")
    lab.run("settle")
    return measured


def summary(values: list[float], unwatched: list[float]) -> str:
    median = statistics.median(values)
    return f"{median:.2f} s ({min(values):.2f} to {max(values):.2f}), ratio {median / statistics.median(unwatched):.2f}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rounds", type=int)
    parser.add_argument("programs", nargs="+", metavar="HATUI")
    arguments = parser.parse_args()
    config = lab.run("ssh-config").decode().strip()
    modes = {UNWATCHED: ["sleep", "infinity"], "crm_mon": ["ssh", "-t", "-F", config, NODES[0], "crm_mon", "-r"]}
    modes |= {program: [program, "--ssh-config", config, "-n", ",".join(NODES)] for program in arguments.programs}
    moves: dict[str, list[Move]] = {name: [] for name in modes}
    with tempfile.TemporaryDirectory() as state:
        os.environ["XDG_STATE_HOME"] = state
        for number in range(arguments.rounds):
            # Each mode gets both directions.
            for name in list(modes)[:: -1 if number % 2 and len(modes) % 2 == 0 else 1]:
                moves[name].append(measure(modes[name]))
    for field in Move._fields:
        for name, own in moves.items():
            print(f"{field}, {name}:", summary(*([getattr(one, field) for one in some] for some in (own, moves[UNWATCHED]))))


if __name__ == "__main__":
    main()
