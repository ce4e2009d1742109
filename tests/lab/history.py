#!/usr/bin/env python3
"""Measures `hatui history` beside `crm history`, both on a node of the lab. HATUI names the binary."""

import bz2
import io
import json
import os
import re
import statistics
import tarfile
import time
from pathlib import Path

from incident_proof import collect, lab

INPUTS = "/var/lib/pacemaker/pengine"
DAY_INPUTS = 400
COPIES = 9
RUNS = 3


def make_inputs(node: str) -> None:
    """Each change of the parameter restarts a resource."""
    change = "crm_resource -r web-app -p fake -v $n >/dev/null"
    count = f"ls {INPUTS}/*.bz2 | wc -l"
    lab.shell(node, f"n=0; while [ $({count}) -lt {DAY_INPUTS} ]; do n=$((n + 1)); {change}; sleep 0.1; done")
    lab.wait_healthy()


def shifted(document: bytes, seconds: int) -> bytes:
    def earlier(match: re.Match[bytes]) -> bytes:
        return b'%s="%d"' % (match[1], int(match[2]) - seconds)

    return re.sub(rb'(execution-date|last-rc-change)="(\d+)"', earlier, document)


def copy_inputs(node: str) -> None:
    """Repeats all inputs in each of the hours before."""
    with tarfile.open(fileobj=io.BytesIO(lab.shell(node, f"cd {INPUTS} && tar -c *.bz2"))) as archive:
        documents = [bz2.decompress(file.read()) for file in map(archive.extractfile, archive) if file]
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        for hours in range(1, COPIES + 1):
            for number, document in enumerate(documents):
                content = bz2.compress(shifted(document, hours * 3600))
                entry = tarfile.TarInfo(f"pe-input-{hours * 1000 + number}.bz2")
                entry.size, entry.mtime = len(content), int(time.time()) - hours * 3600
                archive.addfile(entry, io.BytesIO(content))
    lab.shell(node, f"tar -x -C {INPUTS}", packed.getvalue())


def timed(node: str, script: str) -> tuple[float, bytes]:
    began = time.monotonic()
    output = lab.shell(node, script)
    return time.monotonic() - began, output


def measure_hatui(node: str) -> float:
    script = f"/usr/bin/time -f %M -o /tmp/peak /tmp/hatui history --json --node {','.join(lab.NODES)}"
    runs = [timed(node, script) for _ in range(RUNS)]
    seconds = statistics.median(seconds for seconds, _ in runs)
    report = json.loads(runs[-1][1])
    peak = int(lab.shell(node, "cat /tmp/peak")) / 1024
    print(f"hatui history: {report['states']} states, {len(report['incidents'])} incidents, {seconds:.2f} s, {peak:.0f} MiB")
    print(f"  gaps: {report['gaps']}")
    return seconds


def main() -> None:
    dc = lab.dc()
    node = lab.other_than(dc)
    lab.shell(node, "cat >/tmp/hatui && chmod +x /tmp/hatui", Path(os.environ["HATUI"]).read_bytes())
    collect.give_key(node)
    make_inputs(dc)
    crm, listed = timed(node, "printf 'history refresh force\\nhistory transitions\\n' | crm -f -")
    print(f"crm history: {listed.count(b'pe-')} transitions, {crm:.2f} s")
    day = measure_hatui(node)
    copy_inputs(dc)
    many = measure_hatui(node)
    print(f"crm history / hatui: {crm / day:.1f}; ten times the inputs: {many / day:.1f}")


if __name__ == "__main__":
    main()
