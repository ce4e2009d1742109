"""Copies the records of the nodes, and makes archives with the real tools."""

import shutil
import subprocess
import time
from pathlib import Path

from . import lab

# The name of the archive, and the command before the start time and the destination.
TOOLS = {"crm_report": "crm_report -f", "crmsh_report": "crm report -f", "pcs_report": "pcs cluster report --from"}
RECORDS = {
    "pacemaker.log": "cat /var/log/pacemaker/pacemaker.log",
    "corosync.log": "cat /var/log/corosync/corosync.log",
    "cib-live.xml": "cibadmin --query",
    # Without --verbose, only one successful fencing is listed.
    "fence-history.xml": "stonith_admin --history '*' --verbose --output-as=xml",
}


def archives_in(out: Path) -> list[Path]:
    return [path for name in TOOLS for path in sorted(out.glob(f"{name}.tar.*"))]


def remove_earlier_run(out: Path) -> None:
    for path in [*archives_in(out), out / "truth.json"]:
        path.unlink(missing_ok=True)
    for node in lab.NODES:
        shutil.rmtree(out / "raw" / node, ignore_errors=True)


def copy(node: str, directory: str, patterns: str, target: Path) -> None:
    subprocess.run(["tar", "-xC", target], input=lab.shell(node, f"cd {directory}; tar -c {patterns}"), check=True)


def copy_records(out: Path) -> None:
    for node in lab.NODES:
        target = out / "raw" / node
        target.mkdir(parents=True, exist_ok=True)
        copy(node, "/var/lib/pacemaker", "pengine cib", target)
        for name, command in RECORDS.items():
            (target / name).write_bytes(lab.shell(node, command))


def give_key(node: str) -> None:
    """The tools reach the other nodes by ssh, with the lab's key."""
    for source, name in (("id", "id_ed25519"), ("known_hosts", "known_hosts")):
        lab.shell(node, f"install -D -m 600 /dev/stdin /root/.ssh/{name}", (lab.DIRECTORY / "ssh" / source).read_bytes())


def make_archives(out: Path, since: float) -> None:
    node = lab.NODES[0]
    give_key(node)
    start = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(since))
    directory = lab.shell(node, "mktemp -d").decode().strip()
    for name, command in TOOLS.items():
        program = command.split()[0]
        if not shutil.which(program):
            print(f"{name}: skipped: {program} is not installed")
            continue
        began = time.monotonic()
        lab.shell(node, f"cd {directory}; timeout 300 {command} '{start}' {directory}/{name}")
        copy(node, directory, f"{name}.tar.*", out)
        print(f"{name}: made in {time.monotonic() - began:.0f} s", flush=True)
