"""The sound cluster on which each episode begins, and the way back to it."""

import os
from dataclasses import dataclass
from xml.etree import ElementTree

from incident_proof import lab

from . import events, nodes
from .cluster import Cluster
from .settling import settle
from .state import State, read_configuration, read_state

TOKEN_MS = 3000
REPAIR_SECONDS = 20
# What the end of a standby, a stop or a maintenance leaves. It has no effect.
DEFAULTS = {
    "standby": ("off", "false"),
    "maintenance": ("off", "false"),
    "maintenance-mode": ("false",),
    "is-managed": ("true",),
}


def essence(configuration: str) -> list[dict[str, str]]:
    return [
        element.attrib
        for element in ElementTree.fromstring(configuration or "<none/>").iter()
        if element.attrib
        and not element.tag.endswith("_attributes")
        and element.get("name") != "last-lrm-refresh"
        and element.get("value") not in DEFAULTS.get(element.get("name", ""), ())
    ]


def is_sound(state: State, configuration: str) -> bool:
    primitives = ElementTree.fromstring(configuration).iterfind(".//primitive[@class='ocf']")
    services = {primitive.attrib["id"] for primitive in primitives} - set(nodes.names())
    all_run = all(map(state.serving, services)) and set(state.primitives) == services and state.online == nodes.names()
    is_mounted = state.mounts == {node: ["/srv/store"] for node in state.serving("store")}
    is_replicated = state.is_replicated or "store" not in services
    return all_run and is_mounted and is_replicated and not state.has_failures and not state.with_job


@dataclass
class Baseline:
    suite: str
    cluster: Cluster | None = None
    configuration: str = ""

    def restore(self, cluster: Cluster) -> State:
        state = self.repair() if cluster == self.cluster else None
        if not state or not is_sound(state, self.configuration):
            state = self.build(cluster)
        if not state or not is_sound(state, self.configuration):
            raise lab.LabError(f"a new lab is not sound: {cluster}: {state}")
        return state

    def build(self, cluster: Cluster) -> State | None:
        lab.run("down")
        os.environ.setdefault("TOKEN", str(TOKEN_MS))
        lab.run("up", *cluster.lab_options, "--suite", self.suite)
        for node in nodes.names():
            # The return of a fenced node is a step of its own.
            lab.run("fence-fault", node, "noboot")
        self.cluster = cluster
        self.configuration = cluster.configuration(read_configuration())
        self.load()
        return settle()

    def load(self) -> None:
        nodes.ask_cluster("cibadmin --replace -o configuration --xml-pipe", self.configuration)

    def repair(self) -> State | None:
        """`None`: a new lab is the faster way."""
        state = read_state()
        configuration = read_configuration()
        is_reachable = all(map(nodes.has_own_address, state.powered))
        is_promotable = set(nodes.WITH_COPY) <= set(state.powered) or state.serving("store") or "store" not in state.primitives
        if not state.dc or not is_promotable or not is_reachable or "hatui-survived" in configuration:
            return None
        is_edited = essence(configuration) != essence(self.configuration)
        for node in state.powered:
            events.unmount(node)
            events.end_job(node)
        if is_edited:
            self.load()
        for node in set(nodes.names()) - set(state.with_pacemaker):
            events.power_on(node)
        events.set_drbd_fencing("on")
        if is_sound(state, self.configuration) and not is_edited:
            return state
        for node, copy in state.copies.items():
            if copy.connection == "StandAlone":
                nodes.attempt(node, "drbdadm connect store")
        settled = settle(REPAIR_SECONDS)
        if settled and settled.has_failures:
            nodes.ask_cluster("crm_resource --cleanup")
            return settle(REPAIR_SECONDS)
        return settled
