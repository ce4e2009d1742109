#!/usr/bin/env python3
"""Times the progress line and the answer of `status` and `why` in trouble, in turn with the floor.

`bench` starts it in the network of the lab: news.py HATUI ROUNDS
"""

import os
import re
import statistics
import subprocess
import sys
import termios
import time
from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass

from incident_proof import lab

NEWS = re.compile(rb"(\.\.\.|\xe2\x80\xa6) (WARNING|CRITICAL): ")
FLOOR = "the floor"


@dataclass
class Answer:
    news_seconds: float
    seconds: float


def time_floor(config: str, nodes: tuple[str, ...]) -> float:
    """Each node sends its status, and simulates the loss of the next one."""
    least = "crm_mon -1 --output-as=xml && crm_simulate -LS --output-as=xml --node-fail"
    commands = [["ssh", "-F", config, node, least, nodes[at - 1]] for at, node in enumerate(nodes)]
    began = time.monotonic()
    started = [subprocess.Popen(command, stdout=subprocess.DEVNULL) for command in commands]
    for process in started:
        if process.wait():
            sys.exit(f"failed: {process.args!r}")
    return time.monotonic() - began


def time_on_terminal(command: list[str]) -> Answer:
    terminal, side = os.openpty()
    termios.tcsetwinsize(side, (24, 80))
    began = time.monotonic()
    process = subprocess.Popen(["setsid", "--ctty", *command], stdin=side, stdout=side, stderr=side)
    os.close(side)
    output = b""
    news = None
    # Reading fails once the program has closed its side.
    with suppress(OSError):
        while part := os.read(terminal, 1 << 16):
            output += part
            if news is None and NEWS.search(output):
                news = time.monotonic() - began
    process.wait()
    os.close(terminal)
    if news is None:
        sys.exit(f"no finding in the progress line:\n{output.decode(errors='replace')}")
    return Answer(news, time.monotonic() - began)


def measure(trouble: str, hatui: str, rounds: int, living: tuple[str, ...]) -> None:
    config = lab.run("ssh-config").decode().strip()
    times: dict[str, list[float]] = defaultdict(list)
    for _ in range(rounds):
        times[FLOOR].append(time_floor(config, living))
        for name in ("status", "why"):
            answer = time_on_terminal([hatui, "--ssh-config", config, "-n", ",".join(lab.NODES), name])
            times[f"{name}: the worst finding"].append(answer.news_seconds)
            times[f"{name}: the answer"].append(answer.seconds)
    print(f"{trouble} (n={rounds})")
    for name, values in times.items():
        median = statistics.median(values)
        print(f"  {name:28}{median * 1000:7.0f} ms, ratio {median / statistics.median(times[FLOOR]):.2f}", flush=True)


def main(hatui: str, rounds: int) -> None:
    os.environ["TERM"] = "xterm"
    first, last = lab.NODES[0], lab.NODES[-1]
    for node in lab.NODES:
        lab.shell(first, f"crm_resource --ban -r batch -N {node}")
    lab.run("settle")
    measure("a service is banned from all nodes", hatui, rounds, lab.NODES)

    lab.shell(first, "crm_resource --clear -r batch")
    lab.run("fence-fault", last, "noboot")
    lab.run("power", "off", last)
    lab.wait_for("the fencing", lambda: b"OFFLINE: [" in lab.shell(first, "crm_mon -1"))
    lab.run("settle")
    measure("a node is dead", hatui, rounds, lab.NODES[:-1])


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
