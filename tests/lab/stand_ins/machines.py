"""The machines that all platforms switch, and how the platforms are reached."""

import os
import socket
import threading
from dataclasses import dataclass

ADDRESS = "10.77.0.1"
PASSWORD = "Pl4tform pass!"
# A node of the lab has no firmware. It would be back before its agent has reported the fencing.
BOOT_SECONDS = 10


@dataclass
class Machine:
    number: int
    name: str
    # The node of the lab; without one, the machine only remembers its state.
    node: str | None
    remembers_on: bool = True
    firmware: threading.Timer | None = None

    @property
    def uuid(self) -> str:
        return f"6f1c52e0-7d3a-4b8e-9c41-{self.number:012}"

    @property
    def is_on(self) -> bool:
        if not self.node:
            return self.remembers_on
        is_booting = self.firmware is not None and self.firmware.is_alive()
        return is_booting or ask_lab(f"status {self.node}") == "on"

    def switch(self, on: bool) -> None:
        print("on" if on else "off", self.name, flush=True)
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


def ask_lab(request: str) -> str:
    with socket.socket(socket.AF_UNIX) as power:
        power.connect(f"{os.environ['HATUI_LAB_DIR']}/power/power.sock")
        power.sendall(f"{request}\n".encode())
        return power.makefile().readline().strip()
