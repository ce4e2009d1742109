"""The sound cluster on which each episode begins, and the way back to it."""

import os
from dataclasses import dataclass
from xml.etree import ElementTree

from incident_proof import lab

from . import events, nodes
from .settling import settle
from .state import State, read_configuration, read_state

TOKEN_MS = 3000
REPAIR_SECONDS = 20
SERVICES = ("store", "web-fs", "web-ip", "web-app", "batch")
OPERATIONS = {
    "store-stop": {"timeout": "8s"},
    "store-demote": {"timeout": "8s"},
    "store-start": {"timeout": "30s"},
    "store-promote": {"timeout": "30s"},
    "store-monitor-promoted": {"interval": "4s"},
    "store-monitor-unpromoted": {"interval": "3s"},
}
# What the end of a standby, a stop or a maintenance leaves. It has no effect.
DEFAULTS = {
    "standby": ("off", "false"),
    "maintenance": ("off", "false"),
    "maintenance-mode": ("false",),
    "is-managed": ("true",),
}


def dummy(name: str, state_file: str) -> ElementTree.Element:
    return ElementTree.fromstring(f"""<primitive id="{name}" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="{name}-parameters"><nvpair id="{name}-state" name="state" value="{state_file}"/></instance_attributes>
        <operations><op id="{name}-monitor" name="monitor" interval="3s" timeout="20s"/></operations></primitive>""")


def adapted(configuration: str) -> str:
    """The set `records` with short times, an application on the volume, and a service without data."""
    root = ElementTree.fromstring(configuration)
    for operation in root.iter("op"):
        operation.attrib.update(OPERATIONS.get(operation.attrib["id"], {}))
    root.findall("resources/group")[0].append(dummy("web-app", "/srv/store/web-app.state"))
    root.findall("resources")[0].append(dummy("batch", "/run/Dummy-batch.state"))
    return ElementTree.tostring(root, encoding="unicode")


def essence(configuration: str) -> list[dict[str, str]]:
    return [
        element.attrib
        for element in ElementTree.fromstring(configuration or "<none/>").iter()
        if element.attrib
        and not element.tag.endswith("_attributes")
        and element.get("name") != "last-lrm-refresh"
        and element.get("value") not in DEFAULTS.get(element.get("name", ""), ())
    ]


def is_sound(state: State) -> bool:
    all_run = all(len(state.serving(name)) == 1 for name in SERVICES) and set(state.primitives) == set(SERVICES)
    is_mounted = state.mounts == {node: ["/srv/store"] for node in state.serving("store")}
    return all_run and is_mounted and state.is_replicated and not state.has_failures


@dataclass
class Baseline:
    suite: str
    configuration: str = ""

    def restore(self) -> State:
        state = self.repair() if self.configuration else None
        if not state or not is_sound(state):
            state = self.build()
        if not state or not is_sound(state):
            raise lab.LabError(f"a new lab is not sound: {state}")
        return state

    def build(self) -> State | None:
        lab.run("down")
        os.environ.setdefault("TOKEN", str(TOKEN_MS))
        lab.run("up", "--nodes", "2", "--set", "records", "--suite", self.suite)
        for node in nodes.NODES:
            # The return of a fenced node is a step of its own.
            lab.run("fence-fault", node, "noboot")
        self.configuration = adapted(read_configuration())
        self.load()
        return settle()

    def load(self) -> None:
        nodes.ask_cluster("cibadmin --replace -o configuration --xml-pipe", self.configuration)

    def repair(self) -> State | None:
        """`None`: a new lab is the faster way."""
        state = read_state()
        configuration = read_configuration()
        is_reachable = all(map(nodes.has_own_address, state.powered))
        is_promotable = len(state.powered) == len(nodes.NODES) or state.serving("store")
        if not state.dc or not is_promotable or not is_reachable or "hatui-survived" in configuration:
            return None
        is_edited = essence(configuration) != essence(self.configuration)
        for node in state.powered:
            events.unmount(node)
        if is_edited:
            self.load()
        for node in set(nodes.NODES) - set(state.with_pacemaker):
            events.power_on(node)
        events.set_drbd_fencing("on")
        if is_sound(state) and not is_edited:
            return state
        for node, copy in state.copies.items():
            if copy.connection == "StandAlone":
                nodes.attempt(node, "drbdadm connect store")
        settled = settle(REPAIR_SECONDS)
        if settled and settled.has_failures:
            nodes.ask_cluster("crm_resource --cleanup")
            return settle(REPAIR_SECONDS)
        return settled
