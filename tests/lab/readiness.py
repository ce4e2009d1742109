#!/usr/bin/env python3
"""Times the check of the nodes' programs and files beside `hatui status`, of which it is a part.

`bench` starts it in the network of the lab: readiness.py HATUI ROUNDS

The commands of that check are taken from a real `status`, and run again on all nodes at once, over open connections.
Within `status` they run beside the simulations and need no ssh process, so they add less than their time here.
"""

import statistics
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from incident_proof import lab

SOURCES = Path(__file__).resolve().parents[2] / "crates/model/src/observe"
PROGRAM = b"".join((SOURCES / name).read_bytes() for name in ("chain/hosts.sh", "data.sh", "equipment.sh"))
# Below sshd, bash reads ~/.bashrc before each command.
RECORDER = rb"""[[ $BASH_EXECUTION_STRING != *hatui-equipment* ]] || echo "$BASH_EXECUTION_STRING" >>/root/commands"""


def time_status(status: list[str]) -> float:
    began = time.monotonic()
    subprocess.run(status, stdout=subprocess.DEVNULL, check=True)
    return time.monotonic() - began


def recorded_commands(status: list[str]) -> dict[str, str]:
    for node in lab.NODES:
        lab.shell(node, "cat >/root/.bashrc", RECORDER)
    time_status(status)
    commands = {node: lab.shell(node, "cd /root; rm .bashrc; cat commands; rm commands").decode() for node in lab.NODES}
    if any(command.count(f"head -c {len(PROGRAM)})") != 1 for command in commands.values()):
        sys.exit(f"hatui did not run the equipment.sh of this source once on each node: {commands}")
    return commands


@contextmanager
def connection(config: str, node: str) -> Iterator[list[str]]:
    ssh = ["ssh", "-F", config, "-S", str(lab.DIRECTORY / f"{node}.socket")]
    subprocess.run([*ssh, "-M", "-f", "-N", node], check=True)
    try:
        yield [*ssh, node]
    finally:
        subprocess.run([*ssh, "-O", "exit", node], capture_output=True, check=False)


def time_check(commands: list[list[str]]) -> float:
    began = time.monotonic()
    with ExitStack() as stack:
        outputs = []
        for command in commands:
            process = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
            assert process.stdin and process.stdout
            # The input stays open, because a query ends with it.
            process.stdin.write(PROGRAM)
            process.stdin.flush()
            outputs.append(process.stdout)
        if not all(output.read().endswith(b"\nend\n") for output in outputs):
            sys.exit("a node gave no complete report")
        return time.monotonic() - began


def main(hatui: str, rounds: str) -> None:
    config = lab.run("ssh-config").decode().strip()
    status = [hatui, "--ssh-config", config, "status", "-n", ",".join(lab.NODES)]
    of_status = []
    of_check = []
    with ExitStack() as stack:
        recorded = recorded_commands(status)
        commands = [[*stack.enter_context(connection(config, node)), command] for node, command in recorded.items()]
        for _ in range(int(rounds)):
            of_status.append(time_status(status))
            of_check.append(time_check(commands))
    whole = statistics.median(of_status)
    part = statistics.median(of_check)
    print(f"hatui status: {whole * 1000:.0f} ms")
    print(f"its check of programs and files, alone: {part * 1000:.0f} ms, ratio {part / whole:.3f}")


if __name__ == "__main__":
    main(*sys.argv[1:])
