"""Nodes without daemons, for the commands that have no `--from`: a real sshd, and Pacemaker's tools on a CIB in a file.

It needs root. Nothing leaves the namespaces of the benchmark.
"""

import ctypes
import subprocess
from dataclasses import dataclass
from pathlib import Path

CLONE_NEWNET = 0x40000000
NODE = Path(__file__).resolve().with_name("stand_in_node.sh")


def leave_network() -> None:
    """Keeps this process and its children from the drawn addresses. Without root it fails, as does each login."""
    ctypes.CDLL(None).unshare(CLONE_NEWNET)


@dataclass
class StandIns:
    folder: Path
    nodes: int
    # Without it, the machines are new.
    cib: Path | None = None
    is_last_lost: bool = False
    blank_disks: int = 0

    def options(self) -> list[str]:
        """Returns the options with which hatui reaches them."""
        key, known, config = (self.folder / name for name in ("key", "known_hosts", "ssh_config"))
        if not key.exists():
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
        known.write_text(f"* {key.with_suffix('.pub').read_text()}")
        namespaces = "unshare --net --mount --uts --pid --kill-child --mount-proc"
        members = self.nodes - self.is_last_lost
        values = f"NODES={self.nodes} MEMBERS={members} DISKS={self.blank_disks} CIB_file={self.cib or ''}"
        config.write_text(
            f"User root\nIdentityFile {key}\nIdentitiesOnly yes\nUserKnownHostsFile {known}\n"
            f"ProxyCommand env {values} {namespaces} {NODE} %h {key}\n"
        )
        return ["--ssh-config", str(config)]
