#!/usr/bin/env python3
"""Tries a pair with the settings that hatui writes, with or without a qdevice. `bench` starts the lab, with the set `records`."""

import argparse
import itertools
import statistics
import subprocess
import threading
import time
from typing import NamedTuple

from incident_proof import lab
from moves import NODES, UNWATCHED, Mode, active_node, answers, await_whole, power_cut

POWER_LOG = lab.DIRECTORY / "log/power.log"
SLOW_SWITCH_SECONDS = 4
# Longer than a split takes to be noticed.
BUSY_SECONDS = 22
# A node that has booted alone gets this long to do harm.
ALONE_SECONDS = 40


class Split(NamedTuple):
    active: str
    dc: str
    switch_seconds: int
    is_dc_busy: bool
    outlasts_reboot: bool = False


def configure() -> None:
    """A plain pair gets its delays. With a qdevice there are none, and Corosync has its default timeouts and `wait_for_all`."""
    has_vote = (lab.DIRECTORY / "run/qdevice").exists()
    script = "crm_resource -r fence-1 -d pcmk_delay_base; crm_attribute -t rsc_defaults -n priority -v 1\n"
    script += f"crm configure primitive slow ocf:heartbeat:Delay params startdelay={BUSY_SECONDS} stopdelay=0 mondelay=0"
    script += " op start timeout=90s meta target-role=Stopped\n"
    if not has_vote:
        script += "crm_attribute -n priority-fencing-delay -v 15s; for n in 1 2; do crm_resource -r fence-$n -p pcmk_delay_max -v 5s; done"
    lab.shell(NODES[0], script)
    if has_vote:
        lab.shell(NODES[0], "crm_attribute -n stop-all-resources -v true; crm_resource --wait")
        for node in NODES:
            lab.shell(node, "sed -i '/timeout:/d; /provider:/a wait_for_all: 1\\nexpected_votes: 3' /etc/corosync/corosync.conf")
            lab.run("stack", "stop", node)
        for node in NODES:
            lab.run("stack", "start", node)
        for node in NODES:
            lab.run("wait-online", node)
        lab.shell(NODES[0], "crm_attribute -n stop-all-resources -D")
    await_whole()


def fencings() -> list[str]:
    return [line for line in POWER_LOG.read_text(errors="replace").splitlines() if "reboot" in line and ": ok" in line]


def write_records(acknowledged: list[str], is_over: threading.Event) -> None:
    """On both nodes, as a client would that still reaches the old one."""
    while not is_over.wait(0.3):
        for node in NODES:
            word = f"row-{time.monotonic_ns()}"
            if subprocess.run([lab.PROGRAM, "write", node, word], capture_output=True, check=False).returncode == 0:
                acknowledged.append(word)


def arrange(split: Split) -> None:
    if lab.dc() != split.dc:
        other = NODES[1 - NODES.index(split.dc)]
        lab.run("stack", "stop", other, "pacemaker")
        lab.run("stack", "start", other)
        await_whole()
    if active_node() != split.active:
        lab.shell(NODES[0], f"crm_resource --move -r web -N {split.active}; crm_resource --wait; crm_resource --clear -r web")
    for node in NODES:
        lab.run("fence-fault", node, f"delay={split.switch_seconds}")
    lab.run("settle")
    if split.is_dc_busy:
        lab.shell(NODES[0], f"crm_resource --move -r slow -N {split.dc}; crm_resource -r slow --meta -p target-role -v Started")


def play(split: Split) -> bool:
    """Returns whether exactly one node was fenced, and no write was lost."""
    arrange(split)
    before = len(fencings())
    acknowledged: list[str] = []
    is_over = threading.Event()
    writer = threading.Thread(target=write_records, args=(acknowledged, is_over))
    writer.start()
    try:
        time.sleep(1)
        lab.run("split", "|".join(NODES))
        lab.wait_for("a fencing", lambda: len(fencings()) > before)
        written = len(acknowledged)
        lab.wait_for("the service writes again", lambda: len(acknowledged) > written + 1 and answers())
        time.sleep(ALONE_SECONDS if split.outlasts_reboot else split.switch_seconds + 1)
        lab.run("heal")
    finally:
        is_over.set()
        writer.join()
    for node in NODES:
        lab.run("wait-online", node, "120")
    lab.shell(NODES[0], "crm_resource -r slow --meta -p target-role -v Stopped; crm_resource --clear -r slow")
    await_whole()
    lost = {word for node in NODES for word in set(acknowledged) - set(lab.run("records", node).decode().split())}
    fenced = [next(node for node in NODES if node in line) for line in fencings()[before:]]
    print(f"{split}: fenced {', '.join(fenced)}; {len(acknowledged)} writes, {len(lost)} lost", flush=True)
    return len(fenced) == 1 and not lost


def loses_qnetd_unharmed() -> bool:
    before = len(fencings())
    lab.run("qnetd", "off")
    began = last = time.monotonic()
    longest = 0.0
    while time.monotonic() - began < ALONE_SECONDS:
        if answers():
            last = time.monotonic()
        longest = max(longest, time.monotonic() - last)
        time.sleep(0.1)
    lab.run("qnetd", "on")
    print(f"without qnetd: longest pause {longest:.1f} s, {len(fencings()) - before} fencings")
    return longest < 1 and len(fencings()) == before


def splits() -> bool:
    kinds = itertools.product(NODES, NODES, (0, SLOW_SWITCH_SECONDS), (False, True))
    cases = [Split(active, dc, seconds, is_busy) for dc, active, seconds, is_busy in kinds]
    cases += [Split(active, dc, SLOW_SWITCH_SECONDS, False, True) for dc in NODES for active in NODES]
    results = [play(split) for split in cases]
    return loses_qnetd_unharmed() and all(results)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=["power", "splits"])
    parser.add_argument("rounds", type=int, nargs="?", default=6)
    arguments = parser.parse_args()
    configure()
    if arguments.part == "splits":
        raise SystemExit(not splits())
    pauses = [power_cut(Mode(UNWATCHED, ["sleep", "infinity"])).pause_seconds for _ in range(arguments.rounds)]
    print(f"pause: {statistics.median(pauses):.1f} s ({min(pauses):.1f} to {max(pauses):.1f})")


if __name__ == "__main__":
    main()
