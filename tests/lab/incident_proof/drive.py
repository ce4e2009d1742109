"""Drives the incidents one after the other."""

import time
from collections.abc import Sequence
from pathlib import Path

from . import collect, lab, scenarios, troubles, truth
from .downtime import Meter

QUIET_S = 8
INCIDENTS = scenarios.ALL | troubles.ALL


def perform(steps: Sequence[scenarios.Step]) -> None:
    for step in steps:
        if isinstance(step, tuple):
            lab.run(*step)
        else:
            step()


def measure(name: str, scenario: scenarios.Scenario) -> truth.Truth:
    meter = Meter(scenario.service)
    with meter:
        began = time.time()
        perform(scenario.fault)
        if scenario.has_outage:
            lab.wait_for(f"{name}: outage and recovery of {scenario.service}", meter.recovered)
            lab.run("settle")
        if not scenario.repair:
            lab.wait_healthy()
    return truth.Truth(
        name, scenario.cause, scenario.subject, began, time.time(), scenario.service, *meter.bounds(), scenario.mentions
    )


def drive(out: Path, names: Sequence[str]) -> None:
    out.mkdir(parents=True, exist_ok=True)
    collect.remove_earlier_run(out)
    since = time.time()
    if not lab.is_up():
        lab.run("up")
    scenarios.add_db()
    lab.wait_healthy()
    truths = []
    for name in names:
        scenario = INCIDENTS[name]()
        dc = lab.dc()
        time.sleep(QUIET_S)
        measured = measure(name, scenario)
        truths.append(measured)
        truth.save(out, truths)
        downtime = f"{measured.service} down {measured.down_least_s:.2f} to {measured.down_most_s:.2f} s"
        print(f"{name:21} {measured.subject or '-':10} DC {dc}  {downtime}", flush=True)
        if scenario.repair:
            time.sleep(QUIET_S)
            perform(scenario.repair)
            lab.wait_healthy()
    collect.copy_records(out)
    collect.make_archives(out, since)
