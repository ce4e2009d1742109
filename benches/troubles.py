#!/usr/bin/env python3
"""Measures hatui's own processor time and memory on drawn clusters, sound and broken, at a usual size and at ten times that.

It needs Pacemaker's tools, but no cluster. The results are in BENCHMARKS.md.
"""

import argparse
import ctypes
import fcntl
import os
import re
import select
import struct
import subprocess
import sys
import tempfile
import termios
import time
from dataclasses import dataclass
from pathlib import Path

from shapes import Cluster, Trouble

MOST_GROWTH = 1.2
MOST_BESIDE_SOUND = 2.0
IDLE_SECONDS = 6
PRESSES = 6
DOWN, UP = b"\x1b[B", b"\x1b[A"

COMMANDS = {
    "status": ["status"],
    "status, JSON": ["status", "--json"],
    "why": ["why"],
    "why, JSON": ["why", "--json"],
    "why SERVICE": ["why", "service-0"],
    "what-if": ["what-if", "node-down", "node-1"],
    "what-if, JSON": ["what-if", "node-down", "node-1", "--json"],
    "preview": ["plan", "node", "standby", "node-1"],
    "preview, JSON": ["plan", "node", "standby", "node-1", "--json"],
    "config": ["config"],
}
# The key that opens each page.
PAGES = {"overview": b"0", "nodes": b"1", "resources": b"2", "findings": b"6", "events": b"e", "why": b"w"}


@dataclass
class Cost:
    """Without the tools that hatui starts."""

    seconds: float
    peak_kib: int


def own_seconds(pid: int) -> float:
    """Also of a process that has ended, until it is waited for."""
    clock = ctypes.c_int()
    if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)):
        sys.exit(f"no clock for the process {pid}")
    return time.clock_gettime(clock.value)


def peak_kib(pid: int) -> int:
    found = re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) if found else 0


def command_cost(command: list[str]) -> Cost:
    with tempfile.TemporaryFile("w+") as output:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        peak = 0
        while not os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT):
            peak = max(peak, peak_kib(process.pid))
            time.sleep(0.005)
        seconds = own_seconds(process.pid)
        if process.wait() not in range(4):
            output.seek(0)
            sys.exit(f"{command} gave no answer:\n{output.read()[-2000:]}")
    return Cost(seconds, peak)


class Monitor:
    def __init__(self, command: list[str]) -> None:
        self.terminal, side = os.openpty()
        fcntl.ioctl(side, termios.TIOCSWINSZ, struct.pack("4H", 35, 120, 0, 0))
        self.process = subprocess.Popen(["setsid", "--ctty", *command], stdin=side, stdout=side, stderr=side)
        os.close(side)

    def watch(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            if select.select([self.terminal], [], [], left)[0]:
                os.read(self.terminal, 1 << 16)

    def cost(self, keys: list[bytes], seconds: float) -> Cost:
        """Of one key, and the time after it."""
        before = own_seconds(self.process.pid)
        for key in keys:
            os.write(self.terminal, key)
            self.watch(seconds)
        return Cost((own_seconds(self.process.pid) - before) / len(keys), peak_kib(self.process.pid))

    def settle(self) -> None:
        """Waits for the answers of the scheduler."""
        for _ in range(30):
            if self.cost([b""], 1).seconds < 0.05 and not self.has_scheduler():
                return

    def has_scheduler(self) -> bool:
        return subprocess.run(["pgrep", "-x", "crm_simulate"], stdout=subprocess.DEVNULL, check=False).returncode == 0


def monitor_costs(hatui: list[str]) -> dict[str, Cost]:
    monitor = Monitor(hatui)
    try:
        monitor.settle()
        costs = {f"monitor: {IDLE_SECONDS} idle seconds": monitor.cost([b""], IDLE_SECONDS)}
        for page, key in PAGES.items():
            monitor.cost([b"0", key], 0.1)
            monitor.settle()
            costs[f"monitor: an arrow key, {page}"] = monitor.cost([DOWN, UP] * (PRESSES // 2), 0.1)
        return costs
    finally:
        monitor.process.kill()
        monitor.process.wait()
        os.close(monitor.terminal)


@dataclass
class Trial:
    cib_bytes: int
    costs: dict[str, Cost]


def trial(options: argparse.Namespace, cluster: Cluster, cib: Path) -> Trial:
    size = cib.write_text(cluster.cib())
    hatui = [options.hatui, "--from", str(cib)]
    costs = {name: command_cost(hatui + call) for name, call in COMMANDS.items() if re.search(options.only, name)}
    return Trial(size, costs | (monitor_costs(hatui) if re.search(options.only, "monitor") else {}))


def report(trouble: Trouble, small: Trial, large: Trial, sound: Trial) -> int:
    """Returns the number of rows that miss an aim."""
    misses = 0
    size = large.cib_bytes / small.cib_bytes
    print(f"  {trouble}: {small.cib_bytes} and {large.cib_bytes} bytes, {size:.1f} times")
    for name, cost in large.costs.items():
        growth, memory = cost.seconds / small.costs[name].seconds, cost.peak_kib / max(small.costs[name].peak_kib, 1)
        beside = (cost.seconds / large.cib_bytes) / (sound.costs[name].seconds / sound.cib_bytes)
        is_miss = max(growth, memory) > MOST_GROWTH * size or beside > MOST_BESIDE_SOUND
        misses += is_miss
        figures = f"{cost.seconds * 1000:8.1f} ms, growth {growth:5.1f}; {cost.peak_kib / 1024:4.0f} MiB, growth {memory:4.1f}"
        print(f"    {name:35}{figures}; {beside:5.1f} times the sound one{'  MISS' if is_miss else ''}", flush=True)
    return misses


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("hatui")
    parser.add_argument("seeds", type=int, nargs="+", help="each draws one shape")
    parser.add_argument("--services", type=int, default=20, help="the usual size")
    parser.add_argument("--only", default="", help="a regular expression for the commands, or `monitor`")
    parser.add_argument("--troubles", type=Trouble, nargs="+", default=list(Trouble)[1:])
    options = parser.parse_args()
    rows = misses = 0
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {"PATH": os.environ["PATH"] + ":/usr/sbin", "TERM": "xterm", "XDG_STATE_HOME": folder}
        cib = Path(folder, "cib.xml")
        for seed in options.seeds:
            print(f"seed {seed}: {Cluster(seed, 0, Trouble.SOUND).description}")
            sound = None
            for trouble in [Trouble.SOUND, *options.troubles]:
                small, large = (
                    trial(options, Cluster(seed, options.services * times, trouble), cib) for times in (1, 10)
                )
                sound = sound or large
                misses += report(trouble, small, large, sound)
                rows += len(large.costs)
    print(f"{misses} of {rows} rows miss an aim")


if __name__ == "__main__":
    main()
