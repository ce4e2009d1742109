#!/usr/bin/env python3
"""Measures hatui on generated CIBs, beside `crm_simulate`: large_cluster.py HATUI simulations|growth [ROUNDS].

It needs Pacemaker's tools, but no cluster. The results are in BENCHMARKS.md.
"""

import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

from large_cib import large_cib

SOURCES = Path(__file__).parent.parent / "crates"
PARTS = (
    "model/src/observe/prelude.sh",
    "action/src/forecast/preview/scheduler.sh",
    "action/src/forecast/preview/preview.sh",
)
PREVIEW = "".join((SOURCES / part).read_text() for part in PARTS)


@dataclass
class Usage:
    """The processor time and the memory are those of the program itself, without the tools that it starts."""

    seconds: float
    own_seconds: float
    peak_kib: int


def measure(command: list[str], expected: str) -> Usage:
    with tempfile.TemporaryFile("w+") as output:
        began = time.monotonic()
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        folder = Path(f"/proc/{process.pid}")
        peak_kib = 0
        # Until the process is waited for, /proc has its own times apart from those of its children.
        while not os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT):
            if found := re.search(r"VmHWM:\s*(\d+)", (folder / "status").read_text()):
                peak_kib = int(found[1])
            time.sleep(0.01)
        seconds = time.monotonic() - began
        ticks = sum(map(int, (folder / "stat").read_text().split()[13:15]))
        process.wait()
        output.seek(0)
        text = output.read()
    if expected not in text or "no simulation" in text:
        sys.exit(f"{command[-5:]} gave no full answer:\n{text[-2000:]}")
    return Usage(seconds, ticks / os.sysconf("SC_CLK_TCK"), peak_kib)


def simulations(hatui: str, cib: Path, rounds: int) -> None:
    cib.write_text(large_cib(500, 2))
    scheduler = ["crm_simulate", "--run", "--xml-file", str(cib)]
    what_if = [hatui, "--from", str(cib), "what-if"]
    # A recorded state allows no action, so the previews are measured as they run on a node.
    preview = ["env", f"CIB_file={cib}", "sh", "-c", PREVIEW, "hatui-preview", "0" * 16, "-"]
    stop = ["set", "resource", "group-0", "target-role", "Stopped", "plan", "0"]
    start = ["unset", "resource", "group-0", "target-role", "plan", "0"]
    cases = {
        "crm_simulate --run": (scheduler, "Transition Summary"),
        "crm_simulate --run --node-fail": ([*scheduler, "--node-fail", "node-1"], "Move"),
        "what-if node-down": ([*what_if, "node-down", "node-1"], "group-0"),
        "what-if resource-fail": ([*what_if, "resource-fail", "service-0"], "group-0"),
        "preview of a stop": ([*preview, *stop], "why=done"),
        "preview of a standby": ([*preview, "set", "node", "node-1", "standby", "on", "plan", "0"], "why=done"),
        "preview of a restart, in two stages": ([*preview, *stop, *start], "why=done"),
    }
    times = [[measure(*case).seconds for case in cases.values()] for _ in range(rounds)]
    medians = [statistics.median(column) for column in zip(*times, strict=True)]
    for name, median in zip(cases, medians, strict=True):
        print(f"{name}: {median * 1000:.0f} ms, ratio {median / medians[0]:.1f}")


def status(hatui: str, cib: Path, resources: int) -> dict[str, float]:
    size = cib.write_text(large_cib(resources, 16))
    usage = measure([hatui, "--from", str(cib), "status"], "recover")
    return {
        "CIB, MB": size / 1e6,
        "time until the check is complete, s": usage.seconds,
        "processor time of hatui, s": usage.own_seconds,
        "memory of hatui, MiB": usage.peak_kib / 1024,
    }


def growth(hatui: str, cib: Path) -> None:
    small = status(hatui, cib, 50)
    large = status(hatui, cib, 500)
    for name, value in small.items():
        print(f"{name}: {value:.2f} with 50 resources, {large[name]:.2f} with 500, ratio {large[name] / value:.1f}")


def main(hatui: str, part: str, rounds: str = "5") -> None:
    os.environ["PATH"] += ":/usr/sbin"
    with tempfile.TemporaryDirectory() as folder:
        cib = Path(folder, "cib.xml")
        if part == "simulations":
            simulations(hatui, cib, int(rounds))
        elif part == "growth":
            growth(hatui, cib)
        else:
            sys.exit(__doc__)


if __name__ == "__main__":
    main(*sys.argv[1:])
