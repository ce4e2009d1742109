#!/usr/bin/env python3
"""Measures what a move or a power cut costs two nodes, and how long its client waits, with and without a monitor. `bench` starts the lab."""

import argparse
import os
import socket
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from incident_proof import lab

NODES = ("ha-node-1", "ha-node-2")
ADDRESS = "10.77.0.100"
UNWATCHED = "unwatched"
# A monitor makes its first checks in this time.
WARM_UP_SECONDS = 7
# A shorter pause is not the failover.
LEAST_PAUSE_SECONDS = 0.3
LIMIT_SECONDS = 120


class Failover(NamedTuple):
    processor_seconds: float
    pause_seconds: float


class Mode(NamedTuple):
    name: str
    command: list[str]
    columns: int = 140
    rows: int = 40
    # Whether the monitor's key starts the move.
    has_key: bool = False


def processor_seconds() -> float:
    """Of all processes on the nodes that are on, with their children that have ended."""
    ticks = 0
    for node in lab.DIRECTORY.glob("run/ha-node-?.pid"):
        for file in Path(f"/proc/{node.read_text().split()[0]}/root/proc").glob("[0-9]*/stat"):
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


def failover(command: list[str]) -> Failover:
    """From the start of the command until the address answers again."""
    before = processor_seconds()
    began = last = time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        while time.monotonic() - began < LIMIT_SECONDS:
            if answers():
                pause, last = time.monotonic() - last, time.monotonic()
                if pause > LEAST_PAUSE_SECONDS:
                    return Failover(processor_seconds() - before, pause)
            time.sleep(0.02)
    raise SystemExit(f"no failover after: {' '.join(command)}")


@contextmanager
def watching(mode: Mode) -> Iterator[list[str]]:
    """Gives the command for its terminal."""
    with tempfile.TemporaryDirectory() as folder:
        tmux = ["tmux", "-u", "-f", "/dev/null", "-S", f"{folder}/tmux"]
        subprocess.run([*tmux, "new-session", "-d", "-x", str(mode.columns), "-y", str(mode.rows), *mode.command], check=True)
        try:
            time.sleep(WARM_UP_SECONDS)
            yield tmux
        finally:
            subprocess.run([*tmux, "kill-server"], check=False, stderr=subprocess.DEVNULL)


def active_node() -> str:
    return lab.shell(NODES[0], "crm_resource --locate --quiet -r web-ip").decode().strip()


def await_text(tmux: list[str], text: str) -> None:
    lab.wait_for(text, lambda: text in subprocess.check_output([*tmux, "capture-pane", "-p"], text=True))


def move(mode: Mode) -> Failover:
    target = NODES[1 - NODES.index(active_node())]
    with watching(mode) as tmux:
        await_text(tmux, "" if mode.name == UNWATCHED else "web-ip")
        if mode.has_key:
            subprocess.run([*tmux, "send-keys", "f"], check=True)
            await_text(tmux, "Now → after")
            time.sleep(1)
            measured = failover([*tmux, "send-keys", "y"])
            await_text(tmux, f"moved web to {target} in")
        else:
            measured = failover([lab.PROGRAM, "exec", target, "crm_resource", "--move", "-r", "web", "-N", target])
    lab.shell(target, "crm_resource --clear -r web >/dev/null")
    lab.run("settle")
    return measured


def power_cut(mode: Mode) -> Failover:
    """The node is unplugged first, because a machine that loses its power closes no connection."""
    node = active_node()
    with watching(mode):
        measured = failover(["sh", "-c", '"$0" link down "$1" mgmt; "$0" power off "$1"', lab.PROGRAM, node])
    lab.run("link", "up", node, "mgmt")
    await_whole()
    return measured


def await_whole() -> None:
    for node in NODES:
        lab.run("wait-online", node, "120")
    is_ready = "grep -q UpToDate/UpToDate /run/proc-drbd && ! cibadmin -Q -o constraints | grep -q drbd-fence && echo yes || true"
    lab.wait_for("the copies are in sync", lambda: all(lab.shell(node, is_ready) for node in NODES))
    lab.run("settle")


def summary(values: list[float], unwatched: list[float]) -> str:
    median = statistics.median(values)
    return f"{median:.2f} s ({min(values):.2f} to {max(values):.2f}), ratio {median / statistics.median(unwatched):.2f}"


def modes_for(program: str, fault: str) -> list[Mode]:
    config = lab.run("ssh-config").decode().strip()
    monitor = [program, "--ssh-config", config, "-n", ",".join(NODES)]
    ssh = ["ssh", "-t", "-F", config, NODES[0]]
    modes = [Mode(UNWATCHED, ["sleep", "infinity"]), Mode("crm_mon", [*ssh, "crm_mon", "-r"]), Mode("monitor", monitor)]
    if fault == "move":
        lab.shell(NODES[0], "install /dev/stdin /run/hatui", Path(program).read_bytes())
        lab.shell(NODES[0], "tar -xP", subprocess.check_output(["tar", "-cPh", str(Path(config).parent)]))
        on_node = [*ssh, "LANG=C.UTF-8", "/run/hatui", *monitor[1:]]
        modes += [Mode("170x50", monitor, 170, 50), Mode("on a node", on_node), Mode("key f", monitor, has_key=True)]
    return modes


def main() -> None:
    faults: dict[str, Callable[[Mode], Failover]] = {"move": move, "power": power_cut}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("fault", choices=faults)
    parser.add_argument("rounds", type=int)
    parser.add_argument("program", metavar="HATUI")
    arguments = parser.parse_args()
    modes = modes_for(arguments.program, arguments.fault)
    results: dict[str, list[Failover]] = {mode.name: [] for mode in modes}
    with tempfile.TemporaryDirectory() as state:
        os.environ["XDG_STATE_HOME"] = state
        for number in range(arguments.rounds):
            # Each mode gets both directions.
            for mode in modes[:: -1 if number % 2 and len(modes) % 2 == 0 else 1]:
                results[mode.name].append(faults[arguments.fault](mode))
    # A node that is off has lost its count.
    for field in Failover._fields if arguments.fault == "move" else ["pause_seconds"]:
        for name, own in results.items():
            print(f"{field}, {name}:", summary(*([getattr(one, field) for one in some] for some in (own, results[UNWATCHED]))))


if __name__ == "__main__":
    main()
