"""One trial: a new cluster, one fault, and hatui's answer. Only the cluster's own tools say whether something is broken."""

import subprocess
import time
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum
from pathlib import Path
from random import Random

from incident_proof import lab

from . import faults
from .services import DATA, PORT, SERVICES, Service

ACTIVE, STANDBY = lab.NODES[:2]
FIRST_LINES = 10


class Result(Enum):
    RIGHT = "right"
    WRONG = "wrong"
    UNFORESEEN = "not seen before the failover"
    HARMLESS = "harmless"
    FALSE_ALARM = "false alarm"


@dataclass(frozen=True)
class Trial:
    service: Service
    fault: faults.Fault
    node: str

    def __str__(self) -> str:
        return f"{self.service.name}:{self.fault.name}:{'active' if self.node == ACTIVE else 'standby'}"


def all_trials() -> list[Trial]:
    trials = []
    for service in SERVICES:
        for node in (ACTIVE, STANDBY):
            trials += [Trial(service, fault, node) for fault in faults.of_service(service)]
        trials += [Trial(service, fault, ACTIVE) for fault in [*faults.of_active_node(service), faults.wrong_plug(ACTIVE)]]
    return trials


def draw(seed: int) -> Trial:
    return Random(seed).choice(all_trials())


def build(service: Service) -> None:
    lab.run("up", "--suite", "trixie", "--nodes", "2", "--set", "empty")
    for node in (ACTIVE, STANDBY):
        card = "ip link add service type veth peer name switch; ip link set switch up; ip link set service up"
        lab.shell(node, f"{card}; mkdir -p {DATA}; mount -t tmpfs -o size=96m,mode=755 app {DATA}; cd /\n{service.set_up}")
    configuration = f"""
primitive address IPaddr2 params ip=10.88.0.100 cidr_netmask=24 nic=service op monitor interval=5s
primitive app {service.agent} op start timeout=30s op stop timeout=40s op monitor interval=3s timeout=30s
group site address app
location home site 100: {ACTIVE}
"""
    lab.shell(ACTIVE, "cat >/tmp/site.crm; crm -F configure load update /tmp/site.crm", stdin=configuration.encode())
    lab.wait_for("the first start", lambda: runs_on(ACTIVE))
    lab.run("settle")


def status() -> str:
    """From the first node that answers, because one can be fenced."""
    for node in (STANDBY, ACTIVE):
        with suppress(lab.LabError):
            return lab.shell(node, "crm_mon -1rf --include=fencing").decode()
    return ""


def runs_on(node: str) -> bool:
    return any(" app\t" in line and f"Started {node}" in line for line in status().splitlines())


def has_failed() -> bool:
    return "Failed " in status()


def was_fenced() -> bool:
    return " successful: " in status()


def ask(hatui: Path, *command: str) -> str:
    config = lab.run("ssh-config").decode().strip()
    home = ["env", f"XDG_STATE_HOME={lab.DIRECTORY}/state", f"XDG_CONFIG_HOME={lab.DIRECTORY}/config"]
    call = [lab.PROGRAM, "enter", *home, str(hatui), "--ssh-config", config, "-n", ACTIVE, "-n", STANDBY, *command]
    return subprocess.run(call, capture_output=True, check=False, stdin=subprocess.DEVNULL, text=True).stdout


def first_lines(hatui: Path) -> str:
    return "\n".join(ask(hatui, "status", "--wait", "60").splitlines()[:FIRST_LINES])


def answer_afterwards(hatui: Path, since: str) -> str:
    """A fencing erases the failures of its node, so only the history has the cause."""
    if not was_fenced():
        return first_lines(hatui)
    for node in (ACTIVE, STANDBY):
        lab.run("wait-online", node)
    return "\n".join(ask(hatui, "history", "--since", since).partition("\nCause:")[2].splitlines()[:FIRST_LINES])


def settle() -> None:
    """The node that is asked can be fenced meanwhile."""
    with suppress(lab.LabError):
        lab.run("settle", "180")
    lab.run("settle", "180")


def names(answer: str, fault: faults.Fault) -> bool:
    text = " ".join(answer.lower().split())
    return not answer.startswith("HEALTHY") and any(word.lower() in text for word in fault.words)


def break_active(trial: Trial, hatui: Path) -> tuple[Result, str]:
    since = time.strftime("%H:%M:%S")
    # The monitor finds the server dead, and the next start meets the fault.
    kill = f"for name in {trial.service.process}; do pkill -9 -x $name || true; done; while ss -ltn | grep -q :{PORT}; do :; done"
    lab.shell(ACTIVE, f"{kill}\n{trial.fault.script}" if trial.fault.needs_restart else trial.fault.script)
    if trial.fault.needs_restart:
        lab.wait_for("a failure", has_failed)
    settle()
    # An agent can look for the program elsewhere.
    if trial.fault.name == "parameter" and not has_failed() and not was_fenced():
        return Result.HARMLESS, ""
    if trial.fault.needs_restart and trial.fault.name != "killed" and runs_on(ACTIVE) and not was_fenced():
        return Result.HARMLESS, ""
    answer = answer_afterwards(hatui, since)
    return Result.RIGHT if names(answer, trial.fault) else Result.WRONG, answer


def break_standby(trial: Trial, hatui: Path) -> tuple[Result, str]:
    since = time.strftime("%H:%M:%S")
    lab.shell(STANDBY, trial.fault.script)
    before = first_lines(hatui)
    lab.shell(ACTIVE, f"crm_resource --move -r site -N {STANDBY}")
    lab.wait_for("the end of the move", lambda: has_failed() or runs_on(STANDBY) or was_fenced())
    settle()
    if runs_on(STANDBY) and not has_failed() and not was_fenced():
        return Result.HARMLESS, before
    if names(before, trial.fault):
        return Result.RIGHT, before
    after = answer_afterwards(hatui, since)
    return Result.UNFORESEEN if names(after, trial.fault) else Result.WRONG, f"{before}\n--- after the move\n{after}"


def play(trial: Trial, hatui: Path) -> tuple[Result, str]:
    """The result, and what hatui has said."""
    try:
        build(trial.service)
        sound = first_lines(hatui)
        if not sound.startswith("HEALTHY"):
            return Result.FALSE_ALARM, sound
        return break_active(trial, hatui) if trial.node == ACTIVE else break_standby(trial, hatui)
    finally:
        lab.run("down")
