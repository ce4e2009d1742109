"""One trial: a new cluster, one fault, and hatui's answers. Only the cluster's own tools say whether something is broken."""

import re
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from enum import Enum
from functools import partial
from random import Random

from incident_proof import lab

from . import cluster, faults, fixes, premises, views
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
    RIGHT_AT_ONCE = "right at once"
    WRONG_AT_ONCE = "wrong at once"
    RIGHT_SETTLED = "right when settled"
    WRONG_SETTLED = "wrong when settled"
    RIGHT_STOPPED = "right after the stop"
    WRONG_STOPPED = "wrong after the stop"
    UNFORESEEN = "not seen before the failover"
    KNOWN = "known defect"
    OUTDATED = "wrongly listed as a known defect"
    HARMLESS = "harmless"
    FALSE_ALARM = "false alarm"
    DISAGREEMENT = "the views disagree"
    HARMFUL_FIX = "harmful fix"
    FALSE_PREMISE = "fix with a false premise"
    USELESS_FIX = "down after the first fix"
    STALE = "alarm after the repair"
    STILL_DOWN = "down after the repair"
    NOT_PLAYED = "lab error"

    @property
    def is_failure(self) -> bool:
        return self not in (Result.RIGHT, Result.RIGHT_AT_ONCE, Result.RIGHT_SETTLED, Result.RIGHT_STOPPED, Result.KNOWN, Result.HARMLESS)


# Each must keep failing in this way. The manual has them in docs/reference/failover.md and tested.md.
KNOWN_DEFECTS = {
    "nginx:garbled:standby": Result.UNFORESEEN,
    "apache:garbled:standby": Result.UNFORESEEN,
    "postgresql:garbled:standby": Result.UNFORESEEN,
    "mariadb:garbled:standby": Result.UNFORESEEN,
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


def is_healthy(answer: str) -> bool:
    return answer.startswith("HEALTHY")


def names(answer: str, words: tuple[str, ...]) -> bool:
    text = " ".join(answer.lower().split())
    return not is_healthy(answer) and any(word.lower() in text for word in words)


def explains(answer: str, fault: Fault, node: str) -> bool:
    """Whether it says where the fault is, what is broken, and how."""
    return all(names(answer, words) for words in ((node,), fault.words, fault.symptoms) if words)


def ask_at_once(hatui: Hatui, provoke: Callable[[], None]) -> list[Result]:
    """Asks at the first failure or fencing, while `provoke` runs and the cluster settles. Without one, there is no result."""

    def provoke_and_settle() -> None:
        provoke()
        cluster.settle()

    results = []
    with ThreadPoolExecutor() as pool:
        work = pool.submit(provoke_and_settle)
        is_over = False
        while not (failures := cluster.failures()) and not is_over:
            is_over = bool(wait([work], timeout=0.1).done)
        if failures:
            hatui.note(f"at once, {time.strftime('%H:%M:%S')}", "\n".join(map(" on ".join, failures)))
            # So far, a monitor may only have found the server dead. The cluster's tools then know the node and the resource, but no cause.
            answer = hatui.status()
            words = set(re.findall(r"[\w/-]+(?:\.\w+)*", answer))
            is_right = not is_healthy(answer) and any(map(words.issuperset, failures))
            results.append(Result.RIGHT_AT_ONCE if is_right else Result.WRONG_AT_ONCE)
        work.result()
    return results


def ask_settled(hatui: Hatui, is_right: Callable[[str], bool]) -> Result:
    hatui.note("when settled", cluster.status())
    return Result.RIGHT_SETTLED if is_right(hatui.status()) else Result.WRONG_SETTLED


def compare_views(hatui: Hatui) -> Iterator[Result]:
    if found := list(views.disagreements(hatui)):
        hatui.note("the views disagree", "\n".join(found))
        yield Result.DISAGREEMENT


def check_premises(hatui: Hatui) -> Iterator[Result]:
    """Only a cluster that has stood still meanwhile can refute an answer."""
    before = cluster.status().partition("Node List:")[2]
    answer = hatui.ask(*STATUS) + hatui.ask("why")
    status = cluster.status().partition("Node List:")[2]
    if status and status == before and (found := list(premises.refuted(answer, status))):
        hatui.note("false premise", "\n".join(found))
        yield Result.FALSE_PREMISE


def try_first_fix(hatui: Hatui) -> Iterator[Result]:
    """For a service that one node could run safely."""
    if not any(map(cluster.serves, NODES)):
        if not fixes.follow_first(hatui):
            yield Result.HARMFUL_FIX
        if not any(map(cluster.serves, NODES)):
            hatui.note("no node serves after the first fix", cluster.status())
            yield Result.USELESS_FIX


def ask_stopped(hatui: Hatui, is_right: Callable[[str], bool]) -> Iterator[Result]:
    """Stops all nodes, asks, and starts them again. A resource that has run again since its failure leaves no cause to name."""
    if any(map(cluster.stays_failed, NODES)):
        cluster.stop_all()
        hatui.note("after the stop")
        yield Result.RIGHT_STOPPED if is_right(hatui.status()) else Result.WRONG_STOPPED
        cluster.start_all()


def break_active(fault: Fault, service: Service, hatui: Hatui) -> Iterator[Result]:
    def provoke() -> None:
        # The monitor finds the server dead, and the next start meets the fault.
        lab.shell(ACTIVE, f"{faults.kill_script(service)}\n{fault.script}" if fault.needs_restart else fault.script)
        if fault.needs_restart:
            lab.wait_for("a failure", lambda: has_failed() or bool(fencings()))

    yield from ask_at_once(hatui, provoke)
    # An agent can look for the program elsewhere.
    is_unnoticed = fault.name == "parameter" and not has_failed()
    is_survived = fault.needs_restart and fault.name != "killed" and runs_on(ACTIVE)
    if (is_unnoticed or is_survived) and not fencings():
        yield Result.HARMLESS
    else:
        yield ask_settled(hatui, partial(explains, fault=fault, node=ACTIVE))


def move_to_standby() -> None:
    lab.shell(ACTIVE, f"crm_resource --move -r {GROUP} -N {STANDBY}")
    lab.wait_for("the end of the move", lambda: has_failed() or runs_on(STANDBY) or bool(fencings()))


def break_standby(fault: Fault, hatui: Hatui) -> Iterator[Result]:
    lab.shell(STANDBY, fault.script)
    before = hatui.status()
    hatui.note(f"move to {STANDBY}")
    at_once = ask_at_once(hatui, move_to_standby)
    if runs_on(STANDBY) and not has_failed() and not fencings():
        yield Result.HARMLESS
        return
    yield Result.RIGHT if explains(before, fault, STANDBY) else Result.UNFORESEEN
    yield from at_once
    yield ask_settled(hatui, partial(explains, fault=fault, node=STANDBY))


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
    yield from break_active(fault, service, hatui) if node == ACTIVE else break_standby(fault, hatui)
    yield from compare_views(hatui)
    yield from check_premises(hatui)
    # The other node is sound after each fault of a node's files.
    if fault.needs_restart:
        yield from try_first_fix(hatui)
    yield from ask_stopped(hatui, partial(explains, fault=fault, node=node))
    if not fixes.follow(hatui, is_repaired=False):
        yield Result.HARMFUL_FIX
    cluster.equip(service)
    lab.shell(node, f"{fault.repair}\ncrm_resource --clear -r {GROUP}")
    yield from after_repair(fault.words, service, hatui)


def play_situation(situation: Situation, service: Service, hatui: Hatui) -> Iterator[Result]:
    is_right = partial(names, words=situation.words)
    with ExitStack() as repair:

        def provoke() -> None:
            repair.enter_context(contextmanager(situation.script)(service))

        if situation.fails_operation:
            yield from ask_at_once(hatui, provoke)
            yield ask_settled(hatui, is_right)
            yield from compare_views(hatui)
            yield from check_premises(hatui)
            yield from ask_stopped(hatui, is_right)
            cluster.equip(service)
        else:
            provoke()
            cluster.settle()
            hatui.note("crm_mon", cluster.status())
            yield Result.RIGHT if is_right(hatui.status()) else Result.WRONG
            yield from compare_views(hatui)
            yield from check_premises(hatui)
        if situation.has_safe_node:
            yield from try_first_fix(hatui)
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
    """The result of the first answer, then those of the later moments, and then each later failure."""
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
