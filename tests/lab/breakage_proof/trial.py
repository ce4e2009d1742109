"""One trial: a new cluster, one fault, and hatui's answers. Only the cluster's own tools say whether something is broken."""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from enum import Enum
from functools import partial
from random import Random

from incident_proof import lab

from . import cluster, faults, fixes
from .cluster import ACTIVE, GROUP, NODES, STANDBY, fencings, has_failed, runs_on
from .faults import Fault
from .hatui import STATUS, Hatui
from .services import GATEWAY, SERVICES, Service
from .situations import SITUATIONS, Situation

ALARMS = ("stray-part", "part-missing", "service-unreachable")
MOVES = (STANDBY, ACTIVE) * 3


class Result(Enum):
    RIGHT = "right"
    WRONG = "wrong"
    UNFORESEEN = "not seen before the failover"
    KNOWN = "known defect"
    OUTDATED = "wrongly listed as a known defect"
    HARMLESS = "harmless"
    FALSE_ALARM = "false alarm"
    HARMFUL_FIX = "harmful fix"
    STALE = "alarm after the repair"
    STILL_DOWN = "down after the repair"
    NOT_PLAYED = "lab error"

    @property
    def is_failure(self) -> bool:
        return self not in (Result.RIGHT, Result.KNOWN, Result.HARMLESS)


# Each must keep failing in this way. The manual has them in docs/reference/failover.md and tested.md.
KNOWN_DEFECTS = {
    "nginx:garbled:standby": Result.UNFORESEEN,
    "apache:garbled:standby": Result.UNFORESEEN,
    "postgresql:garbled:standby": Result.UNFORESEEN,
    "postgresql:unreadable:standby": Result.UNFORESEEN,
    "postgresql:full:standby": Result.UNFORESEEN,
    "postgresql:removed:standby": Result.UNFORESEEN,
    "mariadb:garbled:standby": Result.UNFORESEEN,
    "mariadb:unreadable:standby": Result.UNFORESEEN,
    "mariadb:full:standby": Result.UNFORESEEN,
    "nginx:host-name:standby": Result.WRONG,
}


@dataclass(frozen=True)
class Trial:
    service: Service
    name: str
    node: str
    steps: Callable[[Service, Hatui], Iterator[Result]]

    def __str__(self) -> str:
        return f"{self.service.name}:{self.name}:{'active' if self.node == ACTIVE else 'standby'}"


def all_trials() -> list[Trial]:
    trials = []
    for service in SERVICES:
        placed = [(fault, node) for node in NODES for fault in faults.of_service(service)]
        placed += [(fault, ACTIVE) for fault in [*faults.of_active_node(service), faults.wrong_plug(ACTIVE)]]
        trials += [Trial(service, fault.name, node, partial(play_fault, fault, node)) for fault, node in placed]
    trials += [Trial(each.service, each.name, each.node, partial(play_situation, each)) for each in SITUATIONS]
    return trials + [Trial(service, "move", ACTIVE, play_moves) for service in (*SERVICES, GATEWAY)]


def draw(seed: int) -> Trial:
    return Random(seed).choice(all_trials())


def answer_afterwards(hatui: Hatui, since: str) -> str:
    """A fencing erases the failures of its node, so only the history has the cause."""
    return hatui.cause_in_history(since) if fencings() else hatui.status()


def is_healthy(answer: str) -> bool:
    return answer.startswith("HEALTHY")


def names(answer: str, words: tuple[str, ...]) -> bool:
    text = " ".join(answer.lower().split())
    return not is_healthy(answer) and any(word.lower() in text for word in words)


def explains(answer: str, fault: Fault, node: str) -> bool:
    """Whether it says where the fault is, what is broken, and how."""
    return all(names(answer, words) for words in ((node,), fault.words, fault.symptoms) if words)


def break_active(fault: Fault, service: Service, hatui: Hatui) -> Result:
    since = time.strftime("%H:%M:%S")
    # The monitor finds the server dead, and the next start meets the fault.
    lab.shell(ACTIVE, f"{faults.kill_script(service)}\n{fault.script}" if fault.needs_restart else fault.script)
    if fault.needs_restart:
        lab.wait_for("a failure", lambda: has_failed() or bool(fencings()))
    cluster.settle()
    # An agent can look for the program elsewhere.
    if fault.name == "parameter" and not has_failed() and not fencings():
        return Result.HARMLESS
    if fault.needs_restart and fault.name != "killed" and runs_on(ACTIVE) and not fencings():
        return Result.HARMLESS
    return Result.RIGHT if explains(answer_afterwards(hatui, since), fault, ACTIVE) else Result.WRONG


def break_standby(fault: Fault, hatui: Hatui) -> Result:
    since = time.strftime("%H:%M:%S")
    lab.shell(STANDBY, fault.script)
    before = hatui.status()
    hatui.note(f"move to {STANDBY}")
    lab.shell(ACTIVE, f"crm_resource --move -r {GROUP} -N {STANDBY}")
    lab.wait_for("the end of the move", lambda: has_failed() or runs_on(STANDBY) or bool(fencings()))
    cluster.settle()
    if runs_on(STANDBY) and not has_failed() and not fencings():
        return Result.HARMLESS
    if explains(before, fault, STANDBY):
        return Result.RIGHT
    return Result.UNFORESEEN if explains(answer_afterwards(hatui, since), fault, STANDBY) else Result.WRONG


def after_repair(words: tuple[str, ...], service: Service, hatui: Hatui) -> Iterator[Result]:
    cluster.equip(service)
    cluster.settle()
    hatui.note("repaired")
    if not fixes.follow(hatui, is_repaired=True):
        yield Result.HARMFUL_FIX
    answer = hatui.status()
    remaining = [finding["words"] for finding in hatui.document(*STATUS)["findings"] or [] if names(finding["words"], words)]
    if not any(map(cluster.serves, NODES)):
        hatui.note("no node serves", cluster.status())
        yield Result.STILL_DOWN
    elif remaining or not is_healthy(answer):
        hatui.note("alarm after the repair", "\n".join([*remaining, cluster.status()]))
        yield Result.STALE


def play_fault(fault: Fault, node: str, service: Service, hatui: Hatui) -> Iterator[Result]:
    yield break_active(fault, service, hatui) if node == ACTIVE else break_standby(fault, hatui)
    if not fixes.follow(hatui, is_repaired=False):
        yield Result.HARMFUL_FIX
    cluster.equip(service)
    lab.shell(node, f"{fault.repair}\ncrm_resource --clear -r {GROUP}")
    yield from after_repair(fault.words, service, hatui)


def play_situation(situation: Situation, service: Service, hatui: Hatui) -> Iterator[Result]:
    with contextmanager(situation.script)(service):
        cluster.settle()
        hatui.note("crm_mon", cluster.status())
        yield Result.RIGHT if names(hatui.status(), situation.words) else Result.WRONG
        if not fixes.follow(hatui, is_repaired=False):
            yield Result.HARMFUL_FIX
    yield from after_repair(situation.words, service, hatui)


def move_back_and_forth() -> None:
    for node in MOVES:
        cluster.configure(f"location home {GROUP} 100: {node}\n")
        cluster.wait_running(node)
    cluster.settle()


def play_moves(_: Service, hatui: Hatui) -> Iterator[Result]:
    answers = []
    with ThreadPoolExecutor() as pool:
        moves = pool.submit(move_back_and_forth)
        while not moves.done():
            answers.append(hatui.document(*STATUS))
        moves.result()
    alarms = [finding["words"] for answer in answers for finding in answer["findings"] or [] if finding["rule"] in ALARMS]
    hatui.note(f"{len(answers)} answers during {len(MOVES)} moves", "\n".join(alarms))
    yield Result.RIGHT if is_healthy(hatui.status()) and not alarms else Result.FALSE_ALARM


def play(trial: Trial, hatui: Hatui) -> Iterator[Result]:
    """The result of the first answer, and then each later failure."""
    try:
        cluster.build(trial.service)
        if is_healthy(hatui.status()):
            hatui.transcript.clear()
            results = trial.steps(trial.service, hatui)
            if known := KNOWN_DEFECTS.get(str(trial)):
                first = next(results)
                yield from [Result.KNOWN] if first is known else [first, Result.OUTDATED]
            yield from results
        else:
            yield Result.FALSE_ALARM
    except lab.LabError as error:
        hatui.note(str(error), cluster.status())
        yield Result.NOT_PLAYED
    finally:
        lab.run("down")
