"""The processor time and the memory of one process, without the tools that it starts."""

import ctypes
import os
import re
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path


@dataclass
class Cost:
    seconds: float
    peak_kib: int


def own_seconds(pid: int) -> float:
    """Also of a process that has ended, until it is waited for."""
    clock = ctypes.c_int()
    if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)):
        sys.exit(f"no clock for the process {pid}")
    return time.clock_gettime(clock.value)


def peak_kib(pid: int) -> int:
    found = re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) if found else 0


def command_cost(command: list[str], *signs: str) -> Cost:
    """Exits unless the standard output matches each sign, a regular expression that only a whole answer matches."""
    with tempfile.TemporaryFile("w+") as output, tempfile.TemporaryFile("w+") as errors:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=errors)
        peak = 0
        while not os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT):
            peak = max(peak, peak_kib(process.pid))
            time.sleep(0.005)
        seconds = own_seconds(process.pid)
        code = process.wait()
        output.seek(0)
        errors.seek(0)
        answer = output.read()
        missing = [sign for sign in signs if not re.search(sign, answer, re.MULTILINE)]
        if missing or "no simulation" in answer or code not in range(4):
            sys.exit(
                f"{command} gave no whole answer: exit {code}, missing {missing}\n{answer[:2000]}\n{errors.read()}"
            )
    return Cost(seconds, peak)
