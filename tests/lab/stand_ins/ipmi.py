"""A BMC for each machine. The protocol, IPMI 2.0 over the network, is that of pyghmi's simulator."""

import threading

from pyghmi.ipmi.bmc import Bmc  # type: ignore[import-not-found]
from pyghmi.ipmi.private import session  # type: ignore[import-not-found]

from .machines import ADDRESS, MACHINES, PASSWORD, Machine

USER = "admin"
BOARD_PORTS = {6230: 100, 6231: 101, 6232: 102}


class Board(Bmc):  # type: ignore[misc]
    def __init__(self, machine: Machine, port: int) -> None:
        super().__init__({USER: PASSWORD}, port=port, address=ADDRESS)
        self.machine = machine

    def get_power_state(self) -> str:
        return "on" if self.machine.is_on else "off"

    def power_off(self) -> None:
        self.machine.switch(False)

    def power_on(self) -> None:
        self.machine.switch(True)


def start() -> None:
    # pyghmi wakes its thread with a packet to itself, by default over loopback.
    session.myself = ADDRESS
    for port, number in BOARD_PORTS.items():
        Board(MACHINES[number], port)
    threading.Thread(target=Board.listen, daemon=True).start()
