"""Drives the incidents one after the other."""

import time
from pathlib import Path

from . import collect, lab, scenarios, truth
from .downtime import Meter

QUIET_S = 8


def measure(name: str, scenario: scenarios.Scenario) -> truth.Truth:
    meter = Meter(scenario.service)
    with meter:
        began = time.time()
        for step in scenario.fault:
            lab.run(*step)
        lab.wait_for(f"{name}: outage and recovery of {scenario.service}", meter.recovered)
        if scenario.repair:
            lab.run("settle")
        else:
            lab.wait_healthy()
    return truth.Truth(name, scenario.cause, scenario.subject, began, time.time(), scenario.service, *meter.bounds())


def drive(out: Path) -> None:
    out.mkdir(parents=True, exist_ok=True)
    collect.remove_earlier_run(out)
    since = time.time()
    if not lab.is_up():
        lab.run("up")
    scenarios.add_db()
    lab.wait_healthy()
    truths = []
    for name, prepare in scenarios.ALL.items():
        scenario = prepare()
        dc = lab.dc()
        time.sleep(QUIET_S)
        measured = measure(name, scenario)
        truths.append(measured)
        truth.save(out, truths)
        downtime = f"{measured.service} down {measured.down_least_s:.2f} to {measured.down_most_s:.2f} s"
        print(f"{name:18} {measured.subject or '-':10} DC {dc}  {downtime}", flush=True)
        if scenario.repair:
            time.sleep(QUIET_S)
            for step in scenario.repair:
                lab.run(*step)
            lab.wait_healthy()
    collect.copy_records(out)
    collect.make_archives(out, since)
