#!/usr/bin/env python3
"""Compares the interrupted services and the fencings in hatui's previews with the plans of crm_simulate. Exits with 1 if they differ."""

import argparse
import json
import os
import sys
import xml.etree.ElementTree as ET
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

from preview_proof.cases import Case, Cases
from preview_proof.cib import Cib, NoAnswerError
from preview_proof.draw import POLICIES, draw
from preview_proof.hatui import preview
from preview_proof.judge import Outcome

AGREES, DIFFERS, REFUSED = "agree", "differ", "refused without a forecast"
MISSES_SECOND_PLAN: str = "miss the second transition, a known limit"


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("hatui", type=Path)
    parser.add_argument("cibs", type=Path, nargs="*", help="CIB files, or folders with them; default: random CIBs")
    parser.add_argument("--first-seed", type=int, default=os.environ.get("HATUI_FIRST_SEED", "0"))
    parser.add_argument("--seeds", type=int, default=os.environ.get("HATUI_SEEDS", str(len(POLICIES))))
    parser.add_argument("--every", type=int, default=1, metavar="N", help="take only each Nth file")
    parser.add_argument("--out", type=Path, help="a folder for the CIB and the preview of each difference")
    return parser.parse_intermixed_args()


def cibs(arguments: argparse.Namespace) -> Iterator[tuple[str, Callable[[], Cib]]]:
    if not arguments.cibs:
        for seed in range(arguments.first_seed, arguments.first_seed + arguments.seeds):
            yield f"seed-{seed}", partial(draw, seed)
    files = [file for path in arguments.cibs for file in (sorted(path.glob("*.xml")) if path.is_dir() else [path])]
    for file in files[:: arguments.every]:
        yield file.stem, partial(Cib, ET.parse(file).getroot())


def compare(case: Case, plan: dict[str, Any]) -> tuple[str, str]:
    """The result of a case, and what hatui has said."""
    forecast = plan.get("forecast")
    if forecast is None:
        if plan.get("state") == "refused":
            return REFUSED, plan["headline"]
        if plan.get("state") == "ready" and not plan["commands"]:
            return "nothing to do", ""
        return DIFFERS, f"no forecast: {plan.get('error') or plan.get('headline')}"
    interrupted = frozenset(forecast["interrupted"])
    if interrupted - case.expected.disks:
        interrupted |= case.expected.disks
    said = Outcome(interrupted, frozenset(forecast["fenced"]) - case.expected.implied)
    if (said.interrupted, said.fenced) == (case.expected.interrupted, case.expected.fenced):
        return AGREES, str(said)
    # The judge knows no agents, so hatui may announce more where it foresees their reactions.
    has_all = said.interrupted >= case.expected.interrupted and said.fenced >= case.expected.fenced
    if has_all and (forecast["later"] or forecast["failures"]):
        return "announce more, after reactions of agents", str(said)
    if case.first_plan and compare(case._replace(expected=case.first_plan, first_plan=None), plan)[0] == AGREES:
        return MISSES_SECOND_PLAN, str(said)
    return DIFFERS, str(said)


def results(name: str, make_cib: Callable[[], Cib], arguments: argparse.Namespace) -> Iterator[str]:
    """Yields the result of each case on one CIB, and prints the differences."""
    try:
        makers = Cases(make_cib(), Random(name)).all()
    except NoAnswerError:
        yield "CIBs that crm_simulate cannot run"
        return
    for make in makers:
        try:
            case = make()
        except NoAnswerError:
            yield "without an answer of Pacemaker's tools"
            continue
        if case is None:
            continue
        plan = preview(arguments.hatui.resolve(), case)
        result, said = compare(case, plan)
        title = f"{name}-{make.__name__}"
        if result == REFUSED:
            print(f"{title}: {' '.join(case.action)}: refused: {said}", flush=True)
        if result in (DIFFERS, MISSES_SECOND_PLAN):
            print(f"{title}: {' '.join(case.action)} ({result})\n  judge: {case.expected}\n  hatui: {said}", flush=True)
            if arguments.out:
                arguments.out.mkdir(parents=True, exist_ok=True)
                case.cib.write(arguments.out / f"{title}.xml")
                (arguments.out / f"{title}.json").write_text(json.dumps(plan, indent=2))
        yield result


def main() -> int:
    arguments = parse_arguments()
    counts = Counter(result for name, make in cibs(arguments) for result in results(name, make, arguments))
    print("previews:", "; ".join(f"{count} {result}" for result, count in counts.most_common()))
    # A run that compares little proves nothing.
    return int(counts[DIFFERS] > 0 or 2 * counts[AGREES] <= counts.total())


if __name__ == "__main__":
    sys.exit(main())
