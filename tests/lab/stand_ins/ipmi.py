"""A BMC for each machine. The protocol, IPMI 2.0 over the network, is that of pyghmi's simulator."""

import threading
from typing import Any

from pyghmi.ipmi.bmc import Bmc  # type: ignore[import-not-found]
from pyghmi.ipmi.private import session  # type: ignore[import-not-found]

from .machines import ADDRESS, MACHINES, PASSWORD, SLOW_PORT_OFFSET, VIEWER, Machine

USER = "admin"
FIRST_BOARD_PORT = 6230
# Completion codes.
ACCEPTED = 0
INSUFFICIENT_PRIVILEGE = 0xD4
NOT_IN_PRESENT_STATE = 0xD5


class Board(Bmc):  # type: ignore[misc]
    def __init__(self, machine: Machine, port: int) -> None:
        super().__init__({USER: PASSWORD, VIEWER: PASSWORD}, port=port, address=ADDRESS)
        self.machine = machine

    def get_power_state(self) -> str:
        return "on" if self.machine.is_on else "off"

    def control_chassis(self, request: object, client: Any) -> None:
        if client.username.decode() == VIEWER:
            client.send_ipmi_response(code=INSUFFICIENT_PRIVILEGE)
        else:
            super().control_chassis(request, client)

    def power_off(self) -> None:
        self.machine.request(False)

    def power_on(self) -> int:
        return ACCEPTED if self.machine.request(True) else NOT_IN_PRESENT_STATE


class SlowBoard(Board):
    """Ignores the question for its ciphers, as some real boards do. `ipmitool` repeats that question in each login."""

    def send_cipher_suites(self, *_: object) -> None:
        pass


def start() -> None:
    # pyghmi wakes its thread with a packet to itself, by default over loopback.
    session.myself = ADDRESS
    for machine in MACHINES.values():
        port = machine.board_port(FIRST_BOARD_PORT)
        Board(machine, port)
        SlowBoard(machine, port + SLOW_PORT_OFFSET)
    threading.Thread(target=Board.listen, daemon=True).start()
