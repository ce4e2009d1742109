"""What happens to the cluster without hatui. An event that the state does not allow has no effect."""

from collections.abc import Callable
from contextlib import suppress

from incident_proof import lab

from . import nodes
from .journal import Journal

RESOURCE_FILE = "/etc/drbd.d/store.res"
NOTICE_SECONDS = 5


def power_cut(node: str) -> None:
    lab.run("power", "off", node)


def power_on(node: str) -> None:
    if node in nodes.powered():
        nodes.attempt(node, "lab-stack start >/dev/null 2>&1")
    else:
        lab.run("power", "on", node)
    with suppress(lab.LabError):  # A wrong configuration can end Pacemaker at once.
        lab.wait_for("Pacemaker runs", lambda: nodes.runs_pacemaker(node), NOTICE_SECONDS)


def blackout(returning: str) -> None:
    lab.run("blackout")
    power_on(returning)


def mount(node: str) -> None:
    nodes.attempt(node, "drbdadm primary store; mount -t tmpfs /dev/drbd0 /mnt")


def unmount(node: str) -> None:
    if "/mnt" in nodes.mount_points(node):
        nodes.attempt(node, "umount /mnt")


def drbd_up(resource: str) -> None:
    for node in nodes.powered():
        nodes.attempt(node, f"drbdadm up {resource}")


def split_brain(node: str) -> None:
    """A Secondary begins a generation of its own."""
    nodes.attempt(node, "for task in disconnect 'primary --force' secondary connect; do drbdadm $task store; done")


def set_drbd_fencing(switch: str) -> None:
    edit = "s/^#//" if switch == "on" else "/fenc/ s/^/#/"
    for node in nodes.powered():
        if ("\n#" in nodes.proc_file(node, f"root{RESOURCE_FILE}")) == (switch == "on"):
            nodes.attempt(node, f"sed -i '{edit}' {RESOURCE_FILE}; drbdadm disk-options store")


def set_maintenance(switch: str) -> None:
    nodes.ask_cluster(f"crm_attribute -n maintenance-mode {'-v true' if switch == 'on' else '-D'}")


def prefer(node: str) -> None:
    constraint = f'<rsc_location id="cli-prefer-web" rsc="web" role="Started" node="{node}" score="INFINITY"/>'
    nodes.ask_cluster("cibadmin --create -o constraints --xml-pipe", constraint)


def standby(node: str) -> None:
    nodes.ask_cluster(f"crm_attribute -N {node} -n standby -v on")


def crash(resource: str) -> None:
    journal = Journal()
    for node in nodes.powered():
        nodes.attempt(node, f"rm -f /run/Dummy-{resource}.state /srv/store/{resource}.state")
    with suppress(lab.LabError):  # In maintenance no monitor runs.
        lab.wait_for("a monitor fails", lambda: bool(journal.failures()), NOTICE_SECONDS)


def break_agent(action: str) -> None:
    """Lets an action of the resource `flaky` fail."""
    for node in nodes.powered():
        nodes.attempt(node, f"rm -f /run/Faulty-flaky.*; echo {7 if action == 'monitor' else 1} >/run/Faulty-flaky.{action}")


EVENTS: dict[str, Callable[[str], None]] = {
    "power-cut": power_cut,
    "power-on": power_on,
    "blackout": blackout,
    "mount": mount,
    "unmount": unmount,
    "drbd-up": drbd_up,
    "split-brain": split_brain,
    "drbd-fencing": set_drbd_fencing,
    "maintenance": set_maintenance,
    "prefer": prefer,
    "standby": standby,
    "crash": crash,
    "break-agent": break_agent,
}
# The question for `hatui what-if` that an event answers.
QUESTIONS = {"power-cut": "node-down", "standby": "reboot"}
