"""The basic incidents. Each function prepares the cluster and returns the steps for its present state."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from . import lab
from .downtime import node_of, runs_on

Step = tuple[str, ...] | Callable[[], None]
# Without the delay, a move can fall between two samples of the meter.
DB = b"""<resources><primitive id="db" class="ocf" provider="lab" type="Faulty">
<operations><op id="db-monitor-3s" name="monitor" interval="3s" timeout="20s"/>
<op id="db-start" name="start" interval="0" timeout="20s" start-delay="500ms"/></operations></primitive></resources>"""


@dataclass(frozen=True)
class Scenario:
    """Steps are commands of `lab`, or functions that wait. Without a repair, the cluster recovers fully by itself."""

    cause: str
    subject: str | None
    service: str
    fault: Sequence[Step]
    repair: Sequence[Step] = ()
    # What the cause or the story must contain.
    mentions: Sequence[str] = ()
    has_outage: bool = True


def on(node: str, script: str) -> Step:
    return ("exec", node, "sh", "-ec", script)


def add_db() -> None:
    lab.shell(lab.NODES[0], "cibadmin --modify --allow-create --scope resources --xml-pipe", DB)


def place(service: str, node: str) -> None:
    if runs_on(service, node):
        return
    lab.shell(node, f"crm_resource --move -r {service} --node {node}")
    lab.wait_for(f"{service} on {node}", lambda: runs_on(service, node))
    lab.run("settle")
    lab.shell(node, f"crm_resource --clear -r {service}")
    lab.run("settle")


def lose(node: str, service: str, fault: Step, *repair: Step) -> Scenario:
    """The node stays off after its fencing, until the repair."""
    lab.run("fence-fault", node, "noboot")
    return Scenario("node-lost", node, service, [fault], [*repair, ("fence-fault", node, "ok"), ("power", "on", node)])


def power_loss() -> Scenario:
    if node_of("web") == lab.dc():
        place("web", lab.other_than(lab.dc()))
    node = node_of("web")
    return lose(node, "web", ("power", "off", node))


def move_by_hand() -> Scenario:
    node, dc = node_of("web"), lab.dc()
    target = dc if node != dc else lab.other_than(node)
    move = on(node, f"crm_resource --move -r web --node {target}")
    return Scenario("configuration-changed", None, "web", [move], [on(node, "crm_resource --clear -r web")])


def power_loss_of_dc() -> Scenario:
    node = lab.dc()
    place("web", node)
    return lose(node, "web", ("power", "off", node))


def failed_monitor() -> Scenario:
    node = node_of("web")
    cleanup = on(node, "crm_resource --cleanup -r web-app")
    return Scenario("operation-failed", "web-app", "web", [("kill-resource", "web-app", node)], [cleanup])


def failed_stop() -> Scenario:
    """A failed monitor causes the stop. The fencing removes the fault and the fail count."""
    fault = on(node_of("db"), "echo 1 >/run/Faulty-db.stop; rm /run/Dummy-db.state")
    return Scenario("operation-failed", "db", "db", [fault])


def cut_links() -> Scenario:
    node = node_of("web")
    majority = ",".join(other for other in lab.NODES if other != node)
    return replace(lose(node, "web", ("split", f"{majority}|{node}"), ("heal",)), cause="cluster-split")


def changed_parameter() -> Scenario:
    """IPaddr2 cannot reload. The value differs from that of an earlier run on the same lab."""
    script = "old=$(crm_resource -r web-ip -g arp_count) || old=1; crm_resource -r web-ip -p arp_count -v $((old + 1))"
    return Scenario("configuration-changed", None, "web", [on(lab.NODES[0], script)])


def standby() -> Scenario:
    node = node_of("web")
    command = f"crm_standby --node {node} -v"
    return Scenario("configuration-changed", None, "web", [on(node, f"{command} on")], [on(node, f"{command} off")])


def fencing_by_hand() -> Scenario:
    node = node_of("web")
    return Scenario("fenced-on-request", node, "web", [on(lab.other_than(node), f"stonith_admin --reboot {node}")])


def clean_stop() -> Scenario:
    node = node_of("web")
    return Scenario("node-shutdown", node, "web", [("stack", "stop", node)], [("stack", "start", node)])


def failed_start() -> Scenario:
    """A failed monitor causes the start. The resource then starts on another node."""
    node = node_of("db")
    fault = on(node, "echo 1 >/run/Faulty-db.start; rm /run/Dummy-db.state")
    repair = on(node, "rm /run/Faulty-db.start; crm_resource --cleanup -r db")
    return Scenario("operation-failed", "db", "db", [fault], [repair])


ALL: dict[str, Callable[[], Scenario]] = {
    "power-loss": power_loss,
    "move-by-hand": move_by_hand,
    "power-loss-of-dc": power_loss_of_dc,
    "failed-monitor": failed_monitor,
    "failed-stop": failed_stop,
    "cut-links": cut_links,
    "changed-parameter": changed_parameter,
    "standby": standby,
    "fencing-by-hand": fencing_by_hand,
    "clean-stop": clean_stop,
    "failed-start": failed_start,
}
