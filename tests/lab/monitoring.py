#!/usr/bin/env python3
"""Times `check`, `metrics` and `status --all` beside `ssh node crm_mon -1`.

`bench` starts it in the network of the lab: monitoring.py SSH_CONFIG NODE,NODE… [ENTRIES…]
"""

import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections import Counter
from dataclasses import dataclass


@dataclass
class Run:
    seconds: float
    peak_kib: int
    output: str


def run(command: list[str], *, check: bool = True) -> Run:
    start = time.monotonic()
    done = subprocess.run(["time", "-f", "%M", *command], capture_output=True, text=True, check=check)
    return Run(time.monotonic() - start, int(done.stderr.split()[-1]), done.stdout)


def compare_with_crm_mon(hatui: list[str], nodes: str, ssh_config: str) -> None:
    commands = {"ssh node crm_mon -1": ["ssh", "-F", ssh_config, "ha-node-1", "crm_mon", "-1"]}
    commands |= {f"hatui {name}": [*hatui, name, "-n", nodes] for name in ("check", "metrics")}
    rounds = [[run(command).seconds for command in commands.values()] for _ in range(9)]
    medians = [statistics.median(times) for times in zip(*rounds)]
    for name, median in zip(commands, medians):
        print(f"{name}: {median * 1000:.0f} ms, ratio {median / medians[0]:.1f}", flush=True)


def read_fleet(hatui: list[str], nodes: str, entries: int) -> None:
    with tempfile.NamedTemporaryFile("w") as config:
        config.writelines(f"[cluster.c{number}]\nnodes = '{nodes}'\n" for number in range(entries))
        config.flush()
        result = run([*hatui, "status", "--all", "--json", "--config", config.name], check=False)
    verdicts = dict(Counter(cluster["verdict"] for cluster in json.loads(result.output)["clusters"]))
    print(f"status --all, {verdicts}: {result.seconds:.1f} s, {result.peak_kib / 1024:.1f} MiB", flush=True)


def main(ssh_config: str, nodes: str, *fleet_sizes: str) -> None:
    hatui = [os.environ["HATUI"], "--ssh-config", ssh_config]
    compare_with_crm_mon(hatui, nodes, ssh_config)
    for entries in fleet_sizes:
        read_fleet(hatui, nodes, int(entries))


if __name__ == "__main__":
    main(*sys.argv[1:])
