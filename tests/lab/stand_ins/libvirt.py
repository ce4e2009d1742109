"""The four commands of `virsh` that `fence_virsh` calls."""

from .machines import MACHINES, VIEWER, Machine, find
from .outcome import Outcome


def failure(*lines: str) -> Outcome:
    return Outcome(1, stderr="".join(f"error: {line}\n" for line in lines))


def virsh(user: str, arguments: list[str]) -> Outcome:
    match arguments:
        case ["list", "--all"]:
            rows = "".join(f" {machine.number}   {machine.name}   {state(machine)}\n" for machine in MACHINES.values())
            return Outcome(stdout=f" Id   Name   State\n--------------------\n{rows}\n")
        case ["domstate" | "start" | "destroy" as verb, plug]:
            machine = find(plug)
            if not machine:
                return failure(f"failed to get domain '{plug}'")
            return Outcome(stdout=f"{state(machine)}\n\n") if verb == "domstate" else switch(user, verb, machine)
    return failure(f"unknown command: '{' '.join(arguments)}'")


def state(machine: Machine) -> str:
    return "running" if machine.is_on else "shut off"


def switch(user: str, verb: str, machine: Machine) -> Outcome:
    on = verb == "start"
    failed = f"Failed to {verb} domain '{machine.name}'"
    if user == VIEWER:
        return failure(failed, "operation forbidden: read only access")
    if machine.is_on == on:
        return failure("Domain is already active") if on else failure(failed, "domain is not running")
    if not machine.request(on):
        return failure(failed, "Cannot access storage file: No such file or directory")
    return Outcome(stdout=f"Domain '{machine.name}' {'started' if on else 'destroyed'}\n\n")
