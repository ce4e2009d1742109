"""What can break, with the words of which a right answer has one. The words come from the fault, not from hatui."""

from dataclasses import dataclass
from pathlib import PurePath

from .services import BACKUP, DATA, PORT, Service

GARBAGE = "wombat"
UNOPENED = ("cannot", "could not", "can't", "failed to")
MISSING = ("lacks", "missing", "no such file", "not found", "not exist", "n't exist", *UNOPENED)
REJECTED = ("syntax", "unexpected", "unknown", "unrecognized", "invalid")


@dataclass(frozen=True)
class Fault:
    name: str
    script: str
    """It runs on the broken node."""
    repair: str
    words: tuple[str, ...]
    needs_restart: bool = True
    """Whether a running server notices it only at its next start."""
    symptoms: tuple[str, ...] = ()
    """Where the words only name the broken thing: what is wrong with it. A right answer has one of these too."""


def kill_script(service: Service) -> str:
    return f"for name in {service.process}; do pkill -9 -x $name || true; done; while ss -ltn | grep -q :{PORT}; do :; done"


def of_service(service: Service) -> list[Fault]:
    """The faults that either node can have."""
    file = service.configuration
    name = PurePath(file).name
    listener = f"setsid socat TCP6-LISTEN:{PORT},ipv6only=0,reuseaddr,fork /dev/null </dev/null >/dev/null 2>&1 &"
    restore = f"cp -p {BACKUP} {file}"
    return [
        Fault("removed", f"rm {file}", restore, (name,), symptoms=MISSING),
        Fault("unreadable", f"chown root {file}; chmod 0 {file}", restore, (name, "permission denied"), symptoms=("denied", *UNOPENED)),
        Fault("garbled", f"echo '{GARBAGE}=1' >>{file}", restore, (GARBAGE, name), symptoms=REJECTED),
        Fault("port", f"{listener} echo $! >/run/squatter", "[ ! -e /run/squatter ] || kill $(cat /run/squatter)", (str(PORT), "already in use")),
        Fault("full", f"cat /dev/zero >{DATA}/filler 2>/dev/null || true", f"rm -f {DATA}/filler", ("no space", "% full", "disk full")),
    ]


def of_active_node(service: Service) -> list[Fault]:
    change = f"crm_resource -r app -p {service.parameter} -v"
    program = service.agent.partition(f" {service.parameter}=")[2].split()[0]
    return [
        Fault("parameter", f"{change} /usr/bin/{GARBAGE}", f"{change} {program}", (GARBAGE,), needs_restart=False),
        Fault("card", "ip link set service down", "ip link set service up", ("card service",), needs_restart=False, symptoms=("down",)),
        Fault("killed", "true", "true", ("app",), symptoms=("monitor", "not running")),
    ]


def wrong_plug(node: str) -> Fault:
    """The operator tests the device, because only a real attempt shows that."""
    device = f"fence-{node[-1]}"
    only_plug = f"crm_resource -r {device} -p pcmk_host_argument -v plug"
    script = f"{only_plug}; crm_resource -r {device} -p plug -v {GARBAGE}; crm_resource --wait; ! stonith_admin --reboot {node} -t 20"
    repair = f"crm_resource -r {device} -p plug -v {node}; stonith_admin --cleanup --history {node}"
    return Fault("plug", script, repair, (GARBAGE,), needs_restart=False)
