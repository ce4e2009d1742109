"""What happens to the cluster without hatui. An event that the state does not allow has no effect."""

import time
from collections.abc import Callable
from contextlib import suppress

from incident_proof import lab

from . import nodes
from .journal import Journal
from .settling import settle

RESOURCE_FILE = "/etc/drbd.d/store.res"
NOTICE_SECONDS = 5
LOSS_SECONDS = 40
# How much later than Corosync a slow Pacemaker records a loss. pacemakerd kills a daemon that is silent for much longer.
LAG_SECONDS = 10
# The delays of the fencings in a split. Both sides have reported the loss of the other before the first one.
LOSER_DELAY = "3s"
WINNER_DELAY = "20s"


def power_cut(node: str) -> None:
    lab.run("power", "off", node)


def slow_power_cut(node: str) -> None:
    survivors = [other for other in nodes.members() if other != node and nodes.runs_pacemaker(other)]
    status = f"corosync-cmapctl -g runtime.members.{node[-1]}.status"
    for other in survivors:
        nodes.attempt(other, "kill -STOP $(pidof pacemaker-controld)")
    power_cut(node)
    lab.wait_for("Corosync notices the loss", lambda: "joined" not in (nodes.ask_cluster(status) or ""), LOSS_SECONDS)
    time.sleep(LAG_SECONDS)
    for other in survivors:
        nodes.attempt(other, "kill -CONT $(pidof pacemaker-controld)")


def split(node: str) -> None:
    """Cuts the node off until a node is fenced. It loses the race, unless the quorum decides."""
    for other in nodes.members():
        delay = LOSER_DELAY if other == node else WINNER_DELAY
        nodes.ask_cluster(f"crm_resource -r fence-{other[-1]} -p pcmk_delay_base -v {delay}")
    settle()
    journal = Journal()
    lab.run("split", ",".join(other for other in nodes.names() if other != node) + f"|{node}")
    with suppress(lab.LabError):  # Without quorum on either side nobody fences.
        lab.wait_for("a node is fenced", lambda: bool(journal.fenced()), LOSS_SECONDS)
    lab.run("heal")


def power_on(node: str) -> None:
    if node in nodes.powered():
        nodes.attempt(node, "lab-stack start >/dev/null 2>&1")
    else:
        lab.run("power", "on", node)
        nodes.update_routes()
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


def demote(node: str) -> None:
    nodes.attempt(node, "umount /srv/store || true; drbdadm secondary store")


def start_job(node: str) -> None:
    if "/srv/store" in nodes.mount_points(node):
        job = f"/run/{nodes.JOB}"
        nodes.attempt(node, f"cp /bin/sleep {job}; setsid {job} 3600 </dev/null >/srv/store/dump 2>&1 & echo $! >{job}.pid")
        lab.wait_for("the job runs", lambda: nodes.runs_job(node))


def end_job(node: str) -> None:
    if nodes.runs_job(node):
        nodes.attempt(node, f"kill $(cat /run/{nodes.JOB}.pid)")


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
    "slow-power-cut": slow_power_cut,
    "split": split,
    "power-on": power_on,
    "blackout": blackout,
    "mount": mount,
    "unmount": unmount,
    "demote": demote,
    "start-job": start_job,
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
QUESTIONS = {"power-cut": "node-down", "slow-power-cut": "node-down", "standby": "reboot"}
