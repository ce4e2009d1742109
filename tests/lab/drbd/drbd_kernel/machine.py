"""One boot of a node, as the files of the lab and the host's /proc show it."""

import asyncio
import logging
from dataclasses import dataclass
from pathlib import Path

LOG = logging.getLogger(__name__)
NAMESPACES = {"mount": "mnt", "uts": "uts", "ipc": "ipc", "net": "net", "pid": "pid"}


def text_of(path: Path) -> str:
    try:
        return path.read_text().strip()
    except OSError:
        return ""


@dataclass(frozen=True)
class Machine:
    name: str
    process: Path

    @staticmethod
    def named(name: str) -> "Machine":
        return Machine(name, Path("/proc", Path(f"run/{name}.pid").read_text().split()[0]))

    def path(self, absolute: str) -> Path:
        return self.process / f"root{absolute}"

    def is_on(self) -> bool:
        return text_of(self.path("/etc/hostname")) == self.name

    def is_plugged_in(self) -> bool:
        return self.is_on() and not any(Path(f"run/{self.name}.{fault}").exists() for fault in ("ring1.down", "frozen"))

    def side(self) -> str:
        return text_of(Path(f"run/{self.name}.group")) or "0"

    def reaches(self, other: "Machine") -> bool:
        return self.is_plugged_in() and other.is_plugged_in() and self.side() == other.side()

    def has_mounted(self, device: str) -> bool:
        return f"\n{device} " in text_of(self.process / "mounts")

    async def call_handler(self, handler: str, resource: str) -> int:
        namespaces = [f"--{option}={self.process}/ns/{name}" for option, name in NAMESPACES.items()]
        environment = {"HOME": "/", "TERM": "linux", "PATH": "/sbin:/usr/sbin:/bin:/usr/bin"}
        child = await asyncio.create_subprocess_exec("nsenter", *namespaces, "drbdadm", handler, resource, env=environment)
        code = await child.wait()
        LOG.info("%s: drbdadm %s %s: exit code %d", self.name, handler, resource, code)
        return code
