"""A host of VirtualBox: a real sshd, and the four commands of `VBoxManage` that `fence_vbox` calls."""

import json
import os
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path
from socketserver import StreamRequestHandler, ThreadingUnixStreamServer

from .machines import ADDRESS, MACHINES, PASSWORD, Machine

# An abstract socket exists only in its network namespace. `vboxmanage.py` connects to it.
SOCKET = "\0hatui-lab-virtualbox"


@dataclass
class Outcome:
    code: int = 0
    stdout: str = ""
    stderr: str = ""


def failure(*lines: str, code: int = 1) -> Outcome:
    return Outcome(code, stderr="".join(f"VBoxManage: error: {line}\n" for line in lines))


def manage(arguments: list[str]) -> Outcome:
    match arguments:
        case ["list", "vms" | "runningvms" as kind]:
            listed = [machine for machine in MACHINES.values() if kind == "vms" or machine.is_on]
            return Outcome(stdout="".join(f'"{machine.name}" {{{machine.uuid}}}\n' for machine in listed))
        case ["startvm", plug, "--type", "headless"] | ["controlvm", plug, "poweroff"]:
            for machine in MACHINES.values():
                if plug in (machine.name, machine.uuid):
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
    machine.switch(True)
    return Outcome(stdout=f'Waiting for VM "{plug}" to power on...\nVM "{plug}" has been successfully started.\n')


def power_off(machine: Machine, plug: str) -> Outcome:
    if not machine.is_on:
        return failure(f"Machine '{plug}' is not currently running")
    machine.switch(False)
    return Outcome(stderr="...".join(f"{percent}%" for percent in range(0, 101, 10)) + "\n")


class Call(StreamRequestHandler):
    def handle(self) -> None:
        outcome = manage(json.loads(self.rfile.readline()))
        self.wfile.write(json.dumps(asdict(outcome)).encode())


@contextmanager
def host() -> Iterator[None]:
    threading.Thread(target=ThreadingUnixStreamServer(SOCKET, Call).serve_forever, daemon=True).start()
    namespaces = ["unshare", "--mount", "--pid", "--fork", "--mount-proc"]
    init = [str(Path(__file__).with_name("virtualbox-init")), os.environ["HATUI_LAB_DIR"], ADDRESS, PASSWORD]
    with subprocess.Popen([*namespaces, *init], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        if not process.stdout or process.stdout.readline() != b"ready\n":
            raise SystemExit("the sshd of the VirtualBox host did not start")
        yield
