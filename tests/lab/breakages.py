#!/usr/bin/env python3
"""Breaks one thing of a real cluster, looks for the cause in `hatui status`, and runs the printed fixes. Exits with 1 after a failure."""

import argparse
import os
import sys
import textwrap
import time
from collections import Counter
from pathlib import Path

from breakage_proof.hatui import Hatui
from breakage_proof.trial import KNOWN_DEFECTS, Result, all_trials, draw, play


def main() -> int:
    trials = {str(trial): trial for trial in all_trials()}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("hatui", type=Path)
    parser.add_argument("trials", nargs="*", metavar="SERVICE:FAULT:NODE", help="such as nginx:garbled:active; default: random ones")
    parser.add_argument("--first-seed", type=int, default=os.environ.get("HATUI_FIRST_SEED", "0"))
    parser.add_argument("--seeds", type=int, default=os.environ.get("HATUI_SEEDS", "3"))
    parser.add_argument("--known", action="store_true", help="play the known defects, which must keep failing")
    parser.add_argument("--verbose", action="store_true", help="print the right answers too")
    arguments = parser.parse_intermixed_args()
    if arguments.known:
        arguments.trials += KNOWN_DEFECTS
    if unknown := set(arguments.trials) - set(trials):
        parser.error(f"no such trial: {', '.join(unknown)}; there are: {', '.join(trials)}")

    seeds = range(arguments.first_seed, arguments.first_seed + arguments.seeds)
    results: Counter[Result] = Counter()
    for trial in [trials[name] for name in arguments.trials] or map(draw, seeds):
        hatui = Hatui(arguments.hatui.resolve())
        began = time.monotonic()
        outcome = list(dict.fromkeys(play(trial, hatui)))
        results.update(outcome)
        print(f"{trial}: {', '.join(result.value for result in outcome)} ({time.monotonic() - began:.0f} s)", flush=True)
        if arguments.verbose or any(result.is_failure for result in outcome):
            print(textwrap.indent("\n".join(hatui.transcript), "    "), flush=True)
    print(", ".join(f"{number} {result.value}" for result, number in results.items()))
    return int(any(result.is_failure for result in results))


if __name__ == "__main__":
    sys.exit(main())
