#!/usr/bin/env python3
"""Tests changes of the configuration on a running lab of two nodes with the set `demo`.

lab enter edits.py prove HATUI [PATTERN]    the cases whose names match; exits with 1 at the first miss
lab enter edits.py time HATUI               compares with pcs
"""

import re
import sys
from collections.abc import Callable
from functools import partial

from edit_proof import changes, faults, timing
from edit_proof.cluster import STATE, Hatui, require_no_secret
from incident_proof.lab import LabError


def cases(hatui: Hatui) -> dict[str, Callable[[], str]]:
    found: dict[str, Callable[[], str]] = {}
    for number, change in enumerate(changes.CHANGES, start=1):
        found[f"change {number}: {change.splitlines()[0]}"] = partial(changes.prove_change, hatui, change)
    found["warnings"] = partial(changes.prove_warnings, hatui)
    found["sudo rules"] = partial(changes.prove_sudo_rules, hatui)
    found["fault failing_start"] = partial(faults.failing_start, hatui)
    for fault in (faults.second_writer, faults.lost_connection, faults.kill):
        for point in faults.POINTS:
            found[f"fault {fault.__name__} {point}"] = partial(fault, hatui, point)
    return found


def prove(hatui: Hatui, pattern: str = "") -> None:
    for name, case in cases(hatui).items():
        if re.search(pattern, name):
            print(f"{name}: ", end="", flush=True)
            print(case(), flush=True)
    for path in STATE.glob("hatui/*.jsonl"):
        require_no_secret(path.read_text())


def main() -> None:
    match sys.argv[1:]:
        case ["prove", program, *pattern]:
            STATE.mkdir(exist_ok=True)
            prove(Hatui(program), *pattern)
        case ["time", program]:
            timing.compare_with_pcs(Hatui(program))
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main()
    except LabError as error:
        sys.exit(f"MISS: {error}")
