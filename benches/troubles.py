#!/usr/bin/env python3
"""Measures hatui's own processor time and memory on drawn clusters, sound and broken, at a usual size and at ten times that.

It needs Pacemaker's tools, but no cluster. The rows `metrics`, `live monitor` and `provision plan` also need root and sshd.
The results are in BENCHMARKS.md.
"""

import argparse
import math
import os
import re
import tempfile
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from cluster_file import cluster_file
from costs import Cost, command_cost
from monitor import IDLE_SECONDS, LIVE_PAGES, PAGES, Monitor, Pages, open_monitor
from records import Records
from shapes import Cluster, Trouble
from stand_in_nodes import StandIns, leave_network

MOST_GROWTH = 1.2
MOST_BESIDE_SOUND = 2.0

# The arguments of each command, and the signs of its whole answer in text and in JSON.
COMMANDS = {
    "status": ("status", r"^RESOURCES\n(.*\n)*.*service-0", r'"id": "service-0'),
    "why": ("why", "^(cause: |No finding needs)", r'"incidents": (.*\n)*  "error": null'),
    "why SERVICE": ("why service-0", r"^node-1 .*\(score ", r'"no_scores": null(.*\n)*.*"score": "'),
    "what-if": ("what-if node-down node-1", "^Services:", r'"complete": true(.*\n)*  "cib": "'),
    "preview": ("plan node standby node-1", "^The cluster would", r'"preview": \{\n.*"cib": ".*\n.*"missing": null'),
    "config": ("config", "^Resources", '"service-0'),
}


@dataclass
class Trial:
    """The rows of one input."""

    options: argparse.Namespace
    bytes: int
    costs: dict[str, Cost] = field(default_factory=dict)

    def wants(self, *names: str) -> bool:
        return any(re.search(self.options.only, name) for name in names)

    def command(self, name: str, arguments: list[str], *signs: str) -> None:
        if self.wants(name):
            self.costs[name] = command_cost([self.options.hatui, *arguments], *signs)

    def text_and_json(self, name: str, arguments: list[str], text_sign: str, json_sign: str) -> None:
        self.command(name, arguments, text_sign)
        self.command(f"{name}, JSON", [*arguments, "--json"], json_sign)

    def monitor(self, name: str, arguments: list[str], pages: Pages, live_cib: Path | None = None) -> None:
        rows: dict[str, Callable[[Monitor], Cost]] = {f"{name}: {IDLE_SECONDS} idle seconds": Monitor.idle_cost}
        if live_cib:
            rows[f"{name}: a new status"] = partial(Monitor.refresh_cost, cib=live_cib)
        for page, (keys, sign) in pages.items():
            rows[f"{name}: an arrow key, {page}"] = partial(Monitor.key_cost, keys=keys, sign=sign)
        if self.wants(*rows):
            with open_monitor([self.options.hatui, *arguments]) as monitor:
                self.costs |= {row: measure(monitor) for row, measure in rows.items() if self.wants(row)}


def cluster_trial(options: argparse.Namespace, cluster: Cluster, folder: Path) -> Trial:
    cib = folder / "cib.xml"
    trial = Trial(options, cib.write_text(cluster.cib()))
    recorded = ["--from", str(cib)]
    for name, (arguments, text_sign, json_sign) in COMMANDS.items():
        # A standby would change nothing there.
        words = arguments.replace("standby", "online") if cluster.trouble == Trouble.STANDBY else arguments
        trial.text_and_json(name, recorded + words.split(), text_sign, json_sign)
    trial.monitor("monitor", recorded, PAGES)
    live = StandIns(folder, len(cluster.nodes), cib, is_last_lost=cluster.trouble == Trouble.UNCLEAN).options()
    live += ["--node", ",".join(f"node-{node}" for node in cluster.nodes)]
    signs = ["^hatui_up.* 1$", "^hatui_service_down.*service-0", '^hatui_verdict.*"unknown"} 0$']
    trial.command("metrics", [*live, "metrics", "--timeout", "600"], *signs)
    trial.monitor("live monitor", live, LIVE_PAGES, cib)
    return trial


def history_trial(options: argparse.Namespace, seed: int, services: int, events: int, has_incidents: bool) -> Trial:
    trial = Trial(options, 0)
    if not trial.wants("history", "history, JSON"):
        return trial
    with tempfile.TemporaryDirectory() as folder:
        records = Records(Cluster(seed, services, Trouble.SOUND), Path(folder))
        records.write(seed, events, has_incidents)
        trial.bytes = records.bytes
        # The return of a node can be a further incident.
        least = events if has_incidents else 0
        text_sign = rf"\A(?=(?s:.*)^  {records.inputs} scheduler inputs(?s:.*)^  service-0 .*%)(?>(?s:.*?)^INCIDENT of ){{{least}}}"
        json_sign = rf'"states": {records.inputs},(?>(?s:.*?)^      "began"){{{least}}}'
        trial.text_and_json("history", ["history", "--from", folder], text_sign, json_sign)
    return trial


def provision_trial(options: argparse.Namespace, seed: int, volumes: int, folder: Path) -> Trial:
    file = folder / "cluster.toml"
    trial = Trial(options, file.write_text(cluster_file(seed, volumes)))
    machines = StandIns(folder, len(Cluster(seed, 0, Trouble.SOUND).nodes), blank_disks=volumes)
    text_sign = rf"\Adrawn: \d+ steps(.*\n)*.*the volume volume-{volumes - 1}:"
    trial.text_and_json(
        "provision plan", [*machines.options(), "provision", "plan", str(file)], text_sign, '^  "state": "due"'
    )
    return trial


@dataclass
class Report:
    rows: int = 0
    misses: int = 0

    def add(self, title: str, small: Trial, large: Trial, sound: Trial, most_beside: float = MOST_BESIDE_SOUND) -> None:
        if not large.costs:
            return
        size = large.bytes / small.bytes
        print(f"  {title}: {small.bytes} and {large.bytes} bytes, {size:.1f} times")
        for name, cost in large.costs.items():
            growth = cost.seconds / small.costs[name].seconds
            memory = cost.peak_kib / max(small.costs[name].peak_kib, 1)
            beside = (cost.seconds / large.bytes) / (sound.costs[name].seconds / sound.bytes)
            is_miss = max(growth, memory) > MOST_GROWTH * size or beside > most_beside
            self.rows += 1
            self.misses += is_miss
            figures = f"{cost.seconds * 1000:8.1f} ms, growth {growth:5.1f}; {cost.peak_kib / 1024:4.0f} MiB, growth {memory:4.1f}"
            print(f"    {name:40}{figures}; {beside:5.1f} times the sound one{'  MISS' if is_miss else ''}", flush=True)


def measure_shape(options: argparse.Namespace, seed: int, folder: Path, report: Report) -> None:
    print(f"seed {seed}: {Cluster(seed, 0, Trouble.SOUND).description}")
    usual = options.services
    sound = None
    for trouble in [Trouble.SOUND, *options.troubles]:
        small, large = (cluster_trial(options, Cluster(seed, size, trouble), folder) for size in (usual, usual * 10))
        sound = sound or large
        report.add(trouble, small, large, sound)
    for grown, services, events in (("services", usual * 10, options.events), ("events", usual, options.events * 10)):
        quiet = None
        for kind, has_incidents in (("quiet records", False), ("records of incidents", True)):
            small = history_trial(options, seed, usual, options.events, has_incidents)
            large = history_trial(options, seed, services, events, has_incidents)
            quiet = quiet or large
            # Incidents may cost more than a quiet time.
            report.add(f"{kind}, more {grown}", small, large, quiet, most_beside=math.inf)
    small, large = (
        provision_trial(options, seed, volumes, folder) for volumes in (options.volumes, options.volumes * 10)
    )
    report.add("cluster file", small, large, large)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("hatui")
    parser.add_argument("seeds", type=int, nargs="+", help="each draws one shape")
    parser.add_argument("--services", type=int, default=20, help="the usual size of a cluster")
    parser.add_argument("--events", type=int, default=20, help="the usual length of a history")
    parser.add_argument("--volumes", type=int, default=4, help="the usual size of a cluster file")
    parser.add_argument("--only", default="", help="a regular expression for the names of the rows")
    parser.add_argument("--troubles", type=Trouble, nargs="*", default=list(Trouble)[1:])
    options = parser.parse_args()
    report = Report()
    leave_network()
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {"PATH": os.environ["PATH"] + ":/usr/sbin", "TERM": "xterm", "LC_ALL": "C.UTF-8"}
        os.environ |= dict.fromkeys(["XDG_CONFIG_HOME", "XDG_RUNTIME_DIR", "XDG_STATE_HOME"], folder)
        for seed in options.seeds:
            measure_shape(options, seed, Path(folder), report)
    if not report.rows:
        parser.error("--only matches no row")
    print(f"{report.misses} of {report.rows} rows miss an aim")


if __name__ == "__main__":
    main()
