"""The four commands of `VBoxManage` that `fence_vbox` calls."""

from .machines import MACHINES, VIEWER, Machine, find
from .outcome import Outcome


def failure(*lines: str, code: int = 1) -> Outcome:
    return Outcome(code, stderr="".join(f"VBoxManage: error: {line}\n" for line in lines))


def manage(user: str, arguments: list[str]) -> Outcome:
    # VirtualBox has no roles: a user sees only the machines that are their own.
    is_owner = user != VIEWER
    match arguments:
        case ["list", "vms" | "runningvms" as kind]:
            listed = [machine for machine in MACHINES.values() if is_owner and (kind == "vms" or machine.is_on)]
            return Outcome(stdout="".join(f'"{machine.name}" {{{machine.uuid}}}\n' for machine in listed))
        case ["startvm", plug, "--type", "headless"] | ["controlvm", plug, "poweroff"]:
            if is_owner and (machine := find(plug)):
                return start(machine, plug) if arguments[0] == "startvm" else power_off(machine, plug)
            return failure(
                f"Could not find a registered machine named '{plug}'",
                "Details: code VBOX_E_OBJECT_NOT_FOUND (0x80bb0001), component VirtualBoxWrap, interface IVirtualBox",
            )
    return failure(f"Invalid command '{' '.join(arguments)}'", code=2)


def start(machine: Machine, plug: str) -> Outcome:
    if machine.is_on:
        return failure(
            f"The machine '{machine.name}' is already locked by a session (or being locked or unlocked)",
            "Details: code VBOX_E_INVALID_OBJECT_STATE (0x80bb0007), component MachineWrap, interface IMachine",
        )
    if not machine.request(True):
        return failure(
            "Could not open the medium (VERR_FILE_NOT_FOUND)",
            "Details: code NS_ERROR_FAILURE (0x80004005), component MediumWrap, interface IMedium",
        )
    return Outcome(stdout=f'Waiting for VM "{plug}" to power on...\nVM "{plug}" has been successfully started.\n')


def power_off(machine: Machine, plug: str) -> Outcome:
    if not machine.is_on:
        return failure(f"Machine '{plug}' is not currently running")
    machine.request(False)
    return Outcome(stderr="...".join(f"{percent}%" for percent in range(0, 101, 10)) + "\n")
