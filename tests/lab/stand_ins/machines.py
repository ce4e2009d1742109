"""The machines that all platforms switch, and how the platforms are reached."""

import os
import socket
import sys
import threading
import time
from dataclasses import dataclass, field
from enum import Enum

ADDRESS = "10.77.0.1"
PASSWORD = "Pl4tform pass!"
# A node of the lab has no firmware. It would be back before its agent has reported the fencing.
BOOT_SECONDS = 10
# The user who may see the machines, but not switch them.
VIEWER = "viewer"
# Each platform also listens this far above its port. There, a login is slow.
SLOW_PORT_OFFSET = 1000
SLOW_LOGIN_SECONDS = 10
SLOW_SWITCH_SECONDS = 30
FIRST_NUMBER = 100


class Fault(Enum):
    # An `off` or `on` is accepted at once, and takes effect later.
    LATE = "late"
    # An `off` or `on` is answered only when it has taken effect.
    BLOCKING = "blocking"
    # An `on` is accepted, and the machine stays off.
    DEAD = "dead"
    # An `on` is answered with an error.
    REFUSED = "refused"


@dataclass
class Machine:
    number: int
    name: str
    # The node of the lab; without one, the machine only remembers its state.
    node: str | None
    remembers_on: bool = True
    firmware: threading.Timer | None = None
    faults: set[Fault] = field(default_factory=set)

    @property
    def uuid(self) -> str:
        return f"6f1c52e0-7d3a-4b8e-9c41-{self.number:012}"

    @property
    def is_on(self) -> bool:
        if not self.node:
            return self.remembers_on
        is_booting = self.firmware is not None and self.firmware.is_alive()
        return is_booting or ask_lab(f"status {self.node}") == "on"

    def board_port(self, first: int) -> int:
        return first + self.number - FIRST_NUMBER

    def request(self, on: bool, lag: int = 0) -> bool:
        """Takes an order that needs `lag` seconds after its answer. Returns whether the platform accepts it."""
        if on and self.faults & {Fault.DEAD, Fault.REFUSED}:
            return Fault.REFUSED not in self.faults
        if Fault.BLOCKING in self.faults:
            time.sleep(SLOW_SWITCH_SECONDS)
        if Fault.LATE in self.faults:
            lag = SLOW_SWITCH_SECONDS
        if lag:
            effect = threading.Timer(lag, self.switch, [on])
            effect.daemon = True
            effect.start()
        else:
            self.switch(on)
        return True

    def switch(self, on: bool) -> None:
        # One write, because several threads print.
        sys.stdout.write(f"{'on' if on else 'off'} {self.name}\n")
        sys.stdout.flush()
        if not self.node:
            self.remembers_on = on
        elif not on:
            if self.firmware:
                self.firmware.cancel()
                self.firmware.join()
            ask_lab(f"off {self.node}")
        elif not self.is_on:
            self.firmware = threading.Timer(BOOT_SECONDS, ask_lab, [f"on {self.node}"])
            self.firmware.daemon = True
            self.firmware.start()


MACHINES = {
    100: Machine(100, "mail", None),
    101: Machine(101, "ha-node-1", "ha-node-1"),
    102: Machine(102, "second", "ha-node-2"),
}


def find(plug: str) -> Machine | None:
    return next((machine for machine in MACHINES.values() if plug in (machine.name, machine.uuid)), None)


def define(argument: str) -> None:
    """Gives a machine its faults, from `NAME[:FAULT]...`. A new name adds a machine, with the next number."""
    name, *faults = argument.split(":")
    machine = find(name) or Machine(max(MACHINES) + 1, name, None)
    machine.faults = {Fault(fault) for fault in faults}
    MACHINES[machine.number] = machine


def ask_lab(request: str) -> str:
    with socket.socket(socket.AF_UNIX) as power:
        power.connect(f"{os.environ['HATUI_LAB_DIR']}/power/power.sock")
        power.sendall(f"{request}\n".encode())
        return power.makefile().readline().strip()
