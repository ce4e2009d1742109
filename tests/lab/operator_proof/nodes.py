"""The nodes, reached without the program `lab`, which is too slow for polling."""

import subprocess
from pathlib import Path

from incident_proof import lab

WITH_COPY = lab.NODES[:2]
ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C"}
COMMAND_SECONDS = 30
# A program that has a file open on the volume.
JOB = "nightly-dump"


def text_of(path: Path) -> str:
    try:
        return path.read_text(errors="replace")
    except OSError:
        return ""


def counted(file: str) -> list[str]:
    return [f"ha-node-{number + 1}" for number in range(int(text_of(lab.DIRECTORY / "run" / file) or 0))]


def names() -> list[str]:
    return counted("nodes")


def members() -> list[str]:
    """Without the Remote node."""
    return counted("members")


def process_of(name: str) -> Path | None:
    """The folder in /proc of a node that is on, or of the switch."""
    recorded = text_of(lab.DIRECTORY / f"run/{name}.pid").split()
    if not recorded:
        return None
    pid, start_time = recorded
    fields = text_of(Path("/proc", pid, "stat")).rpartition(") ")[2].split()
    return Path("/proc", pid) if fields[19:20] == [start_time] else None


def powered() -> list[str]:
    return [node for node in names() if process_of(node)]


def proc_file(name: str, path: str) -> str:
    process = process_of(name)
    return text_of(process / path) if process else ""


def runs_pacemaker(node: str) -> bool:
    return "@crmd" in proc_file(node, "net/unix") or "@pacemakerd" in proc_file(node, "net/unix")


def address_of(node: str) -> str:
    return f"10.77.0.1{node[-1]}"


def has_own_address(node: str) -> bool:
    return f"{address_of(node)}\n" in proc_file(node, "net/fib_trie")


def mount_points(node: str) -> list[str]:
    return [line.split()[1] for line in proc_file(node, "mounts").splitlines() if line.startswith("/dev/drbd0 ")]


def runs_job(node: str) -> bool:
    pid = proc_file(node, f"root/run/{JOB}.pid").strip()
    return bool(pid) and JOB in proc_file(node, f"root/proc/{pid}/cmdline")


def in_switch_network() -> list[str]:
    return ["nsenter", f"--net={process_of('switch')}/ns/net"]


def update_routes() -> None:
    """Lets ssh to a node without power fail at once, instead of after its timeout."""
    routes = (f"{address_of(node)} dev mgmt" if process_of(node) else f"unreachable {address_of(node)}" for node in names())
    lines = (f"route replace {route}" for route in routes)
    subprocess.run([*in_switch_network(), "ip", "-batch", "-"], input="\n".join(lines), text=True, check=True)


def attempt(node: str, script: str, stdin: str = "") -> str | None:
    """The output of a script; `None`: it has failed, or the node is off."""
    process = process_of(node)
    if not process:
        return None
    enter = ["nsenter", "-t", process.name, "-m", "-u", "-i", "-n", "-p"]
    command = [*enter, "timeout", str(COMMAND_SECONDS), "sh", "-ec", script]
    result = subprocess.run(command, input=stdin, env=ENVIRONMENT, capture_output=True, text=True, check=False)
    return None if result.returncode else result.stdout


def ask_cluster(script: str, stdin: str = "") -> str | None:
    """Runs a script on the first node with Pacemaker."""
    node = next(filter(runs_pacemaker, members()), None)
    return attempt(node, script, stdin) if node else None
