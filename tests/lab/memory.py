#!/usr/bin/env python3
"""Measures the memory of open monitors while the resources of two nodes move to and fro. `bench` starts the lab."""

import argparse
import subprocess
import tempfile
import time
from pathlib import Path

from incident_proof import lab

NODES = ("ha-node-1", "ha-node-2")
# The large window has the timeline of the history.
WINDOWS = ((120, 35), (170, 50))
STEP = 1000
# The monitor's checks, and its readings of the history, wait for a quiet cluster.
REST_SECONDS = 12


def resident_mib(pid: str) -> float:
    status = Path(f"/proc/{pid}/status").read_text()
    return int(status.partition("VmRSS:")[2].split()[0]) / 1024


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("events", type=int)
    parser.add_argument("hatui")
    arguments = parser.parse_args()
    command = [arguments.hatui, "--ssh-config", lab.run("ssh-config").decode().strip(), "-n", ",".join(NODES)]

    with tempfile.TemporaryDirectory() as folder, (events := Path(folder, "events")).open("w") as output:
        tmux = ["tmux", "-u", "-f", "/dev/null", "-S", f"{folder}/tmux"]
        pids = []
        for columns, rows in WINDOWS:
            window = ["new-session", "-d", "-P", "-F", "#{pane_pid}", "-x", str(columns), "-y", str(rows)]
            state = ["env", f"XDG_STATE_HOME={folder}/{columns}"]
            pids.append(subprocess.check_output([*tmux, *window, *state, *command], text=True).strip())
        counter = subprocess.Popen([*command, "events", "--follow"], stdout=output)
        try:
            moves = 0
            for goal in range(0, arguments.events + 1, STEP):
                while (count := len(events.read_text().splitlines())) < goal:
                    for node, value in ((NODES[moves % 2], "off"), (NODES[1 - moves % 2], "on")):
                        lab.run("exec", NODES[0], "crm_attribute", "--node", node, "--name", "standby", "--update", value)
                    lab.run("settle")
                    moves += 1
                time.sleep(REST_SECONDS)
                sizes = [f"{columns}x{rows}: {resident_mib(pid):.1f} MiB" for (columns, rows), pid in zip(WINDOWS, pids, strict=True)]
                print(f"{count:6} events, {moves:4} moves", *sizes, sep="   ", flush=True)
        finally:
            counter.terminate()
            counter.wait()
            subprocess.run([*tmux, "kill-server"], check=True)


if __name__ == "__main__":
    main()
