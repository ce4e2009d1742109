"""Plays scenarios one after the other, each in a new lab, and reports."""

import shutil
import time
from collections import Counter
from pathlib import Path

from incident_proof import lab

from . import site
from .player import Player
from .scenario import Scenario


def play(scenarios: list[Scenario], program: Path, suite: str, out: Path, seconds: float) -> bool:
    """Returns whether a law was breached, or a lab has failed."""
    deadline = time.monotonic() + seconds
    verdicts = Counter[str]()
    outcomes = Counter[str]()
    runs_without_quorum = 0
    (out / "all.runs").write_text("".join(f"{scenario}\n" for scenario in scenarios))
    for number, scenario in enumerate(scenarios, 1):
        began = time.monotonic()
        if began > deadline:
            verdicts["not played"] += 1
            continue
        folder = out / f"run-{number:02}"
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        (folder / "replay.runs").write_text(f"{scenario}\n")
        print(f"{folder.name}: {scenario}", flush=True)
        try:
            player = Player(scenario, site.build(scenario.cluster, suite), program, folder)
            breaches = player.play()
        except lab.LabError as error:
            verdicts["not judged"] += 1
            print(f"  the lab has failed: {error}", flush=True)
            continue
        verdicts["with a breach" if breaches else "without a breach"] += 1
        outcomes[f"{scenario.run[0]} {player.runs[0].outcome}"] += 1
        outcomes["outages by a lost quorum device"] += player.unavoidable
        runs_without_quorum += bool(player.unavoidable)
        calls = ", ".join(f"{call.name} {call.outcome}" for call in player.calls)
        lines = [f"  {time.monotonic() - began:.0f} s: {calls}", *(f"  BREACH {breach}" for breach in breaches)]
        (folder / "verdict").write_text("\n".join(lines) + "\n")
        print(*lines, sep="\n", flush=True)
    for counts in (outcomes, verdicts):
        print(", ".join(f"{count} {name}" for name, count in sorted(counts.items())))
    print(f"output: {out}", flush=True)
    # The quorum device must be lost in the few seconds in which a node is away.
    most = 1 + len(scenarios) // 16
    if is_excused_too_often := runs_without_quorum > most:
        print(f"a lost quorum device has excused an outage in {runs_without_quorum} runs; at most {most} may")
    return bool(verdicts["with a breach"] or verdicts["not judged"] or is_excused_too_often)
