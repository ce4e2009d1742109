"""The costs of the monitor on a pseudo-terminal: idle, for a new status, and for an arrow key on each page."""

import fcntl
import os
import re
import select
import struct
import subprocess
import sys
import termios
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from costs import Cost, own_seconds, peak_kib
from shapes import with_moved_fence_device

IDLE_SECONDS = 6
PRESSES = 6
LONGEST_WAIT_SECONDS = 120
DOWN, UP, ESCAPE = b"\x1b[B", b"\x1b[A", b"\x1b"
ROWS, COLUMNS = 35, 120
# A control sequence, a title, or text.
OUTPUT = re.compile(r"\x1b\[([0-?]*)[ -/]*([@-~])|\x1b\][^\a\x1b]*|([^\0-\x1f]+)")

# The keys that open each page from the overview, and a sign of that page.
Pages = dict[str, tuple[bytes, str]]
PAGES: Pages = {
    "overview": (b"", r"\[0 Overview\]"),
    "nodes": (b"1", "▸1 Nodes"),
    "resources": (b"2", "▸2 Resources"),
    "replication": (b"3", "▸3 Replication"),
    "quorum": (b"4", "▸4 Quorum"),
    "event pane": (b"5", "▸5 Events"),
    "findings": (b"6", "▸6 Findings"),
    "details": (b"1\r", "┏ node node-"),
    "events": (b"e", r"\[e events"),
    "why": (b"6w", "┏ why"),
    "config": (b"o", "┏ configuration.*service-"),
    "history": (b"H", "History, 20"),
    "per-node view": (b"v", "┏ per-node view"),
    "raw output": (b"y", "┏ raw output of"),
    "commands": (b"@", "commands run by hatui"),
    "menu": (b"M", "┏ menu"),
    "palette": (b":", "┏ Command"),
    "help": (b"?", "┏ help"),
    "safe to reboot": (b"b", "┏ safe to reboot"),
    # `x` stops the simulations, of which there is one for each resource.
    "what-if": (b"Wx", "┏ what if.*node-1 lost"),
}
# A recorded state refuses these.
LIVE_PAGES: Pages = {
    "stage": (b"S", "i details"),
    "fencing": (b"B", "fenceable by"),
    "times": (b"T", "┏ failover and action times"),
    "changes": (b"Z", "┏ changes"),
    "logs": (b"1L", "┏ logs: node-"),
    "preview": (b"1gs", "Now → after|The cluster would|┏ standby.* Up Down scroll"),
}


class Monitor:
    def __init__(self, command: list[str]) -> None:
        self.terminal, side = os.openpty()
        fcntl.ioctl(side, termios.TIOCSWINSZ, struct.pack("4H", ROWS, COLUMNS, 0, 0))
        self.process = subprocess.Popen(["setsid", "--ctty", *command], stdin=side, stdout=side, stderr=side)
        os.close(side)
        self.drawn = b""

    def press(self, key: bytes, seconds: float) -> None:
        os.write(self.terminal, key)
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            if select.select([self.terminal], [], [], left)[0]:
                self.drawn += os.read(self.terminal, 1 << 16)

    def screen(self) -> str:
        cells: dict[tuple[int, int], str] = {}
        row = column = 1
        for numbers, order, text in OUTPUT.findall(self.drawn.decode(errors="replace")):
            if order == "H":
                row, column = map(int, (numbers or "1;1").split(";"))
            elif order == "J":
                cells.clear()
            for letter in text:
                cells[row, column] = letter
                column += 1
        rows = ("".join(cells.get((y + 1, x + 1), " ") for x in range(COLUMNS)) for y in range(ROWS))
        return "\n".join(rows)

    def wait_for(self, sign: str) -> None:
        """Exits unless the screen shows the sign."""
        end = time.monotonic() + LONGEST_WAIT_SECONDS
        while not re.search(sign, self.screen(), re.DOTALL):
            if time.monotonic() > end:
                sys.exit(f"the monitor does not show {sign!r}:\n{self.screen()}")
            self.press(b"", 0.2)

    def has_scheduler(self) -> bool:
        return subprocess.run(["pgrep", "-x", "crm_simulate"], stdout=subprocess.DEVNULL, check=False).returncode == 0

    def settle(self) -> None:
        """Waits for the answers of the scheduler. A large cluster can keep the monitor busy without any."""
        end = time.monotonic() + LONGEST_WAIT_SECONDS
        seconds_without_scheduler = 0
        while time.monotonic() < end:
            is_busy = self.cost(lambda: self.press(b"", 1)).seconds >= 0.1
            seconds_without_scheduler = 0 if self.has_scheduler() else seconds_without_scheduler + 1
            if seconds_without_scheduler >= (5 if is_busy else 1):
                return
        print(f"    the monitor is still busy after {LONGEST_WAIT_SECONDS} s", file=sys.stderr)

    def cost(self, work: Callable[[], object], times: int = 1) -> Cost:
        before = own_seconds(self.process.pid)
        work()
        return Cost((own_seconds(self.process.pid) - before) / times, peak_kib(self.process.pid))

    def idle_cost(self) -> Cost:
        return self.cost(lambda: self.press(b"", IDLE_SECONDS))

    def is_running(self) -> bool:
        return Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()[0] == "R"

    def press_arrows(self) -> None:
        for key in [DOWN, UP] * (PRESSES // 2):
            self.press(key, 0.1)
            # A slow key counts in full, and does not share its frame with the next one.
            end = time.monotonic() + LONGEST_WAIT_SECONDS
            while self.is_running() and time.monotonic() < end:
                self.press(b"", 0.02)

    def key_cost(self, keys: bytes, sign: str) -> Cost:
        self.press(keys, 0.1)
        self.wait_for(sign)
        self.settle()
        cost = self.cost(self.press_arrows, PRESSES)
        # A key that follows at once would be taken for a part of an escape sequence.
        self.press(ESCAPE, 0.3)
        self.press(b"0", 0.1)
        self.wait_for(r"\[0 Overview\].* q quit")
        return cost

    def refresh_cost(self, cib: Path) -> Cost:
        """Of a new status, in which the fence device has moved, until the monitor has settled."""
        newer = cib.with_suffix(".new")
        newer.write_text(with_moved_fence_device(cib.read_text()))

        def refresh() -> None:
            newer.replace(cib)
            self.wait_for(r"\d\d:\d\d:\d\d +\S +fence ")
            # The check of the next failover follows after a pause.
            self.press(b"", IDLE_SECONDS)
            self.settle()

        return self.cost(refresh)


@contextmanager
def open_monitor(command: list[str]) -> Iterator[Monitor]:
    monitor = Monitor(command)
    try:
        monitor.wait_for("2 Resources.*service-")
        monitor.settle()
        yield monitor
    finally:
        os.close(monitor.terminal)
        monitor.process.terminate()
        monitor.process.wait()
