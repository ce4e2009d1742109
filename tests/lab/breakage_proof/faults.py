"""What can break, with the words of which a right answer has one. The words come from the fault, not from hatui."""

from dataclasses import dataclass
from pathlib import PurePath

from .services import DATA, PORT, Service

GARBAGE = "wombat"


@dataclass(frozen=True)
class Fault:
    name: str
    script: str
    """It runs on the broken node."""
    words: tuple[str, ...]
    needs_restart: bool = True
    """Whether a running server notices it only at its next start."""


def of_service(service: Service) -> list[Fault]:
    """The faults that either node can have."""
    file = service.configuration
    name = PurePath(file).name
    listener = f"setsid socat TCP6-LISTEN:{PORT},ipv6only=0,reuseaddr,fork /dev/null </dev/null >/dev/null 2>&1 &"
    return [
        Fault("removed", f"rm {file}", (name,)),
        Fault("unreadable", f"chown root {file}; chmod 0 {file}", (name, "permission denied")),
        Fault("garbled", f"echo '{GARBAGE}=1' >>{file}", (GARBAGE, name)),
        Fault("port", listener, (str(PORT), "already in use")),
        Fault("full", f"cat /dev/zero >{DATA}/filler 2>/dev/null || true", ("no space", "% full", "disk full")),
    ]


def of_active_node(service: Service) -> list[Fault]:
    wrong = f"crm_resource -r app -p {service.parameter} -v /usr/bin/{GARBAGE}"
    return [
        Fault("parameter", wrong, (GARBAGE,), needs_restart=False),
        Fault("card", "ip link set service down", ("card service",), needs_restart=False),
        Fault("killed", "true", ("app",)),
    ]


def wrong_plug(node: str) -> Fault:
    """The operator tests the device, because only a real attempt shows that."""
    device = f"fence-{node[-1]}"
    script = f"crm_resource -r {device} -p plug -v {GARBAGE}; crm_resource --wait; ! stonith_admin --reboot {node} -t 20"
    return Fault("plug", script, (GARBAGE,), needs_restart=False)
