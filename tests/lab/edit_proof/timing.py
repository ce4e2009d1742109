"""Times a checked and previewed change of a parameter beside pcs."""

import os
import statistics
import subprocess
import time

from incident_proof import lab

from .cluster import NODES, STATE, Hatui, ssh_config

ROUNDS = 11


def seconds(command: list[str]) -> float:
    lab.run("settle")
    environment = os.environ | {"XDG_STATE_HOME": str(STATE)}
    start = time.monotonic()
    subprocess.run(command, env=environment, capture_output=True, check=True)
    return time.monotonic() - start


def compare_with_pcs(hatui: Hatui) -> None:
    # Pacemaker reloads for this parameter, so that neither tool waits for a restart.
    programs = {
        "ssh node pcs resource update": ["ssh", "-F", ssh_config(), NODES[0], "pcs"],
        "hatui plan resource update": hatui.command("plan"),
        "hatui run --yes resource update": hatui.command("run", "--yes"),
    }
    times: dict[str, list[float]] = {name: [] for name in programs}
    for _ in range(ROUNDS):
        for name, program in programs.items():
            times[name].append(seconds([*program, "resource", "update", "batch", f"fake={time.monotonic_ns()}"]))
    medians = [statistics.median(measured) for measured in times.values()]
    for name, median in zip(times, medians):
        print(f"{name}: {median * 1000:.0f} ms, ratio {median / medians[0]:.2f}", flush=True)
