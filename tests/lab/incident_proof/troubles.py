"""Incidents of the kinds that users report. In most, the cause is not the last thing that happened before the outage."""

import time
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from . import lab
from .downtime import node_of, runs, runs_on
from .scenarios import Scenario, Step, lose, on, place

FIRST = lab.NODES[0]
LAST = lab.NODES[-1]
# A change without any effect, shortly before the real cause.
DECOY = on(FIRST, "crm_resource -r batch --meta -p note -v $(date +%s); sleep 2")
REMOVE_CONSTRAINT = on(FIRST, "cibadmin --delete --xpath '//constraints/*[@id=\"db-placement\"]'")
CLEAN_UP = on(FIRST, "crm_resource --cleanup -r db")


def constrain(tag: str, attributes: str, content: str = "") -> None:
    xml = f'<{tag} id="db-placement" rsc="db" {attributes}>{content}</{tag}>'
    lab.shell(FIRST, "cibadmin --create --scope constraints --xml-pipe", xml.encode())
    lab.run("settle")


def prefer(node: str) -> None:
    constrain("rsc_location", f'node="{node}" score="100"')


def wait_until_moved_from(node: str) -> None:
    lab.wait_for(f"db on another node than {node}", lambda: not runs_on("db", node) and runs("db"))


def leave_down() -> None:
    lab.wait_for("db to stop", lambda: not runs("db"))
    time.sleep(5)


def on_each(*command: str) -> list[Step]:
    return [(*command, node) for node in lab.NODES]


def hung_monitor() -> Scenario:
    """Only one monitor hangs, so that the restart succeeds."""
    fault = "/run/Faulty-db.monitor"
    script = f"echo hang >{fault}; until pgrep -fx 'sleep 600'; do sleep 0.2; done; rm {fault} /run/Dummy-db.state"
    hang = ("exec", node_of("db"), "timeout", "60", "sh", "-ec", script)
    return Scenario("operation-failed", "db", "db", [hang, DECOY], [CLEAN_UP], mentions=["Timed"])


def failback_on_expiry() -> Scenario:
    node = node_of("db")
    prefer(node)
    meta = "crm_resource -r db --meta"
    lab.shell(node, f"{meta} -p migration-threshold -v 1; {meta} -p failure-timeout -v 25s")
    lab.run("kill-resource", "db", node)
    wait_until_moved_from(node)
    repair = [REMOVE_CONSTRAINT, on(node, f"{meta} -d migration-threshold; {meta} -d failure-timeout")]
    return Scenario("failure-expired", "db", "db", [DECOY], repair, mentions=["expired"])


def expired_ban() -> Scenario:
    """Only the date differs between the scheduler's inputs."""
    node = node_of("db")
    prefer(node)
    lab.shell(node, f"crm_resource --ban -r db --node {node} --lifetime PT25S")
    wait_until_moved_from(node)
    repair = [REMOVE_CONSTRAINT, on(node, "crm_resource --clear -r db")]
    return Scenario("date-reached", f"cli-ban-db-on-{node}", "db", [DECOY], repair)


def lost_connectivity() -> Scenario:
    """Sets the attribute as ocf:pacemaker:ping does."""
    for each in lab.NODES:
        lab.shell(each, "attrd_updater -n pingd -U 1")
    expression = '<expression id="db-pingd" attribute="pingd" operation="eq" value="0"/>'
    constrain("rsc_location", "", f'<rule id="db-connected" score="-INFINITY">{expression}</rule>')
    node = node_of("db")
    fault = [DECOY, on(node, "attrd_updater -n pingd -U 0")]
    return Scenario("attribute-changed", node, "db", fault, [REMOVE_CONSTRAINT], mentions=["pingd"])


def bad_health() -> Scenario:
    node = node_of("web")
    strategy = "crm_attribute -n node-health-strategy"
    health = "attrd_updater -n '#health-disk'"
    lab.shell(node, f"{strategy} -v migrate-on-red")
    fault = [DECOY, on(node, f"{health} -U red")]
    repair = [on(node, f"{health} -D; {strategy} -D")]
    return Scenario("attribute-changed", node, "web", fault, repair, mentions=["#health-disk"])


def revoked_ticket() -> Scenario:
    ticket = "crm_ticket --ticket site-a --force"
    lab.shell(FIRST, f"{ticket} --grant")
    constrain("rsc_ticket", 'ticket="site-a" loss-policy="stop"')
    fault = [DECOY, on(FIRST, f"{ticket} --revoke"), leave_down, on(FIRST, f"{ticket} --grant")]
    return Scenario("ticket-changed", "site-a", "db", fault, [REMOVE_CONSTRAINT], mentions=["revoked"])


def active_twice() -> Scenario:
    """Someone starts a second copy by hand. A probe finds it, and Pacemaker stops both."""
    node = lab.other_than(node_of("db"))
    fault = [DECOY, on(node, f"touch /run/Dummy-db.state; crm_resource --refresh -r db --node {node}")]
    return Scenario("active-twice", "db", "db", fault, [CLEAN_UP])


def failback_on_join() -> Scenario:
    prefer(LAST)
    lab.run("stack", "stop", LAST)
    lab.run("settle")
    return Scenario("node-joined", LAST, "db", [DECOY, ("stack", "start", LAST)], [REMOVE_CONSTRAINT])


def killed_corosync() -> Scenario:
    """The service runs on until the node is fenced."""
    node = node_of("web")
    kill = on(node, "kill -KILL $(pidof corosync)")
    return replace(lose(node, "web", kill), cause="daemon-failed", mentions=["Corosync"])


def fencing_by_attribute() -> Scenario:
    """As with `crm node fence`, it is the controller that asks the fencer."""
    node = node_of("web")
    request = on(lab.other_than(node), f"crm_attribute --type status --node {node} -n terminate -v true")
    return replace(lose(node, "web", request), cause="fenced-on-request")


def wait_for_failed_fencing(node: str) -> None:
    witness = lab.other_than(node)
    query = f"sleep 1; stonith_admin --history {node} --verbose --output-as=xml"
    lab.wait_for(f"a failed fencing of {node}", lambda: b'status="failed"' in lab.shell(witness, query))


def failed_fencing() -> Scenario:
    """The power switch fails with its node. The service is down until someone confirms that the node is off."""
    node = node_of("web")
    lab.run("fence-fault", node, "fail")
    confirm = on(lab.other_than(node), f"stonith_admin --confirm {node}")
    fault: list[Step] = [("power", "off", node), partial(wait_for_failed_fencing, node), confirm]
    repair = [("fence-fault", node, "ok"), ("power", "on", node)]
    return Scenario("node-lost", node, "web", fault, repair, mentions=["failed", "confirmed"])


def lost_quorum() -> Scenario:
    """The second clean stop takes the quorum from the node that runs the service."""
    place("db", FIRST)
    lab.run("stack", "stop", LAST)
    lab.run("settle")
    # Stops in quick succession are one incident.
    time.sleep(25)
    node = lab.other_than(FIRST, LAST)
    fault: list[Step] = [("stack", "stop", node), leave_down, ("stack", "start", node)]
    return Scenario("node-shutdown", node, "db", fault, [("stack", "start", LAST)], mentions=["quorum"])


def reboot_in_maintenance() -> Scenario:
    """Pacemaker leaves the service running. The reboot ends it, and only the probes after the join show that."""
    maintenance = "crm_attribute -n maintenance-mode"
    lab.shell(FIRST, f"{maintenance} -v true")
    reboot: list[Step] = [*on_each("stack", "stop"), ("blackout",), *on_each("power", "on"), lab.wait_healthy]
    fault = [*reboot, leave_down, on(FIRST, f"{maintenance} -D")]
    return Scenario("node-shutdown", None, "db", fault, mentions=["maintenance"])


def wait_until_pacemaker_has_ended() -> None:
    query = "sleep 0.2; pidof pacemakerd || true"
    lab.wait_for("Pacemaker to end", lambda: not any(lab.shell(node, query) for node in lab.NODES))


def watchdog_without_sbd() -> Scenario:
    """Pacemaker ends itself on all nodes, and leaves the services running. It cannot start with the option."""
    option = "crm_attribute -n stonith-watchdog-timeout"
    fault = [on(FIRST, f"{option} -v 10"), wait_until_pacemaker_has_ended]
    remove = f"CIB_file=/var/lib/pacemaker/cib/cib.xml {option} -D; lab-stack start corosync"
    repair = [*(on(node, remove) for node in lab.NODES), *on_each("stack", "start")]
    mentions = ["stonith-watchdog-timeout", "SBD"]
    return Scenario("daemon-failed", None, "db", fault, repair, mentions=mentions, has_outage=False)


ALL: dict[str, Callable[[], Scenario]] = {
    "hung-monitor": hung_monitor,
    "failback-on-expiry": failback_on_expiry,
    "expired-ban": expired_ban,
    "lost-connectivity": lost_connectivity,
    "bad-health": bad_health,
    "revoked-ticket": revoked_ticket,
    "active-twice": active_twice,
    "failback-on-join": failback_on_join,
    "killed-corosync": killed_corosync,
    "fencing-by-attribute": fencing_by_attribute,
    "failed-fencing": failed_fencing,
    "lost-quorum": lost_quorum,
    "reboot-in-maintenance": reboot_in_maintenance,
    "watchdog-without-sbd": watchdog_without_sbd,
}
