#!/usr/bin/env python3
"""Prints the CIB of a drawn cluster, sound or broken: shapes.py SEED SERVICES TROUBLE.

The seed draws the number of nodes, and the mix of services. It gives the same mix at each size, and for each trouble.
"""

import random
import sys
from dataclasses import dataclass, field
from enum import StrEnum
from xml.etree.ElementTree import Element, SubElement, fromstring, indent, tostring

from large_cib import (
    FEATURE_SET,
    FENCE_DEVICE,
    NOT_RUNNING,
    SERVICE,
    add_result,
    add_set,
    host_list,
)

DRBD = {"class": "ocf", "provider": "linbit", "type": "drbd"}
FILESYSTEM = {"class": "ocf", "provider": "heartbeat", "type": "Filesystem"}
GENERIC_ERROR = 1


class Kind(StrEnum):
    PRIMITIVE = "primitive"
    GROUP = "group"
    CLONE = "clone"
    # A primitive that is ordered after another, and runs with it.
    CHAIN = "chain"
    # A mount on a DRBD resource.
    VOLUME = "volume"


class Trouble(StrEnum):
    SOUND = "sound"
    # Each service is banned from each node.
    BANNED = "banned"
    # The start of each service has failed on each node.
    FAILED = "failed"
    # Each service has failed once, and runs again.
    RECOVERED = "recovered"
    STANDBY = "standby"
    # The last node is lost, and not fenced yet.
    UNCLEAN = "unclean"


@dataclass
class Part:
    id: str
    agent: dict[str, str]
    # The last task on each node on which it runs in a sound cluster.
    tasks: dict[int, str]
    parameters: dict[str, str] = field(default_factory=dict)
    # Whether a trouble hits this part itself.
    is_first: bool = False


class Cluster:
    def __init__(self, seed: int, services: int, trouble: Trouble) -> None:
        draw = random.Random(seed)
        self.nodes = range(1, draw.choice([2, 2, 3, 5]) + 1)
        self.trouble = trouble
        self.parts: list[Part] = []
        self.resources, self.constraints = Element("resources"), Element("constraints")
        self.add_part(
            self.resources, Part("fence", FENCE_DEVICE, {1: "start"}, {"pcmk_host_list": host_list(len(self.nodes))})
        )
        kinds = draw.choices(list(Kind), k=4)
        self.description = f"{len(self.nodes)} nodes; {', '.join(sorted(kinds))}"
        for number in range(services):
            self.add_service(f"service-{number}", kinds[number % len(kinds)], number)

    def add_part(self, parent: Element, part: Part) -> None:
        self.parts.append(part)
        primitive = SubElement(parent, "primitive", part.agent, id=part.id)
        values = SubElement(primitive, "instance_attributes", id=f"{part.id}-values")
        for name, value in part.parameters.items():
            SubElement(values, "nvpair", id=f"{part.id}-{name}", name=name, value=value)
        if part.agent == DRBD:
            operations = SubElement(primitive, "operations")
            for role, interval in (("Promoted", "29s"), ("Unpromoted", "31s")):
                SubElement(
                    operations,
                    "op",
                    id=f"{part.id}-{role}",
                    name="monitor",
                    role=role,
                    interval=interval,
                    timeout="100s",
                )

    def add_service(self, name: str, kind: Kind, number: int) -> None:
        home = self.nodes[number // 4 % len(self.nodes)]
        here, everywhere = {home: "start"}, dict.fromkeys(self.nodes, "start")
        match kind:
            case Kind.PRIMITIVE:
                self.add_part(self.resources, Part(name, SERVICE, here, is_first=True))
            case Kind.GROUP:
                group = SubElement(self.resources, "group", id=name)
                for member in range(3):
                    self.add_part(group, Part(f"{name}-{member}", SERVICE, here, is_first=member == 2))
            case Kind.CLONE:
                self.add_part(
                    SubElement(self.resources, "clone", id=name),
                    Part(f"{name}-copy", SERVICE, everywhere, is_first=True),
                )
            case Kind.CHAIN:
                self.add_part(self.resources, Part(f"{name}-base", SERVICE, here))
                self.add_part(self.resources, Part(name, SERVICE, here, is_first=True))
                self.tie(name, f"{name}-base", {}, {})
            case Kind.VOLUME:
                clone = SubElement(self.resources, "clone", id=f"{name}-clone")
                options = SubElement(clone, "meta_attributes", id=f"{name}-options")
                for option in ("promotable", "notify"):
                    SubElement(options, "nvpair", id=f"{name}-{option}", name=option, value="true")
                self.add_part(
                    clone, Part(f"{name}-drbd", DRBD, everywhere | {home: "promote"}, {"drbd_resource": name})
                )
                mount = {"device": f"/dev/drbd{number}", "directory": f"/srv/{name}", "fstype": "ext4"}
                self.add_part(self.resources, Part(name, FILESYSTEM, here, mount, is_first=True))
                self.tie(
                    name,
                    f"{name}-clone",
                    {"first-action": "promote", "then-action": "start"},
                    {"with-rsc-role": "Promoted"},
                )
        for node in self.nodes if self.trouble == Trouble.BANNED else []:
            SubElement(
                self.constraints,
                "rsc_location",
                id=f"cli-ban-{name}-on-node-{node}",
                rsc=name,
                node=f"node-{node}",
                score="-INFINITY",
            )

    def tie(self, name: str, base: str, order: dict[str, str], colocation: dict[str, str]) -> None:
        SubElement(self.constraints, "rsc_order", order, id=f"{name}-after", first=base, then=name)
        SubElement(
            self.constraints,
            "rsc_colocation",
            colocation | {"with-rsc": base},
            id=f"{name}-with",
            rsc=name,
            score="INFINITY",
        )

    def add_node_state(self, status: Element, node: int) -> None:
        is_lost = self.trouble == Trouble.UNCLEAN and node == self.nodes[-1]
        presence = (
            {"in_ccm": "false", "crmd": "offline", "join": "down"}
            if is_lost
            else {"in_ccm": "true", "crmd": "online", "join": "member"}
        )
        state = SubElement(status, "node_state", presence, expected="member", id=str(node), uname=f"node-{node}")
        attributes = {"standby": "on"} if self.trouble == Trouble.STANDBY else {}
        histories = Element("lrm_resources")
        for part in self.parts:
            attributes |= self.add_history(SubElement(histories, "lrm_resource", part.agent, id=part.id), part, node)
        values = SubElement(
            SubElement(state, "transient_attributes", id=str(node)), "instance_attributes", id=f"status-{node}"
        )
        for number, (name, value) in enumerate(attributes.items()):
            SubElement(values, "nvpair", id=f"status-{node}-{number}", name=name, value=value)
        SubElement(state, "lrm", id=str(node)).append(histories)

    def add_history(self, history: Element, part: Part, node: int) -> dict[str, str]:
        """Returns the attributes that the part has set on the node."""
        parameters = "".join(f' {name}="{value}"' for name, value in sorted(part.parameters.items()))
        attributes = {f"master-{part.id}": "10000"} if part.agent == DRBD else {}
        has_failed = part.is_first and (
            self.trouble == Trouble.FAILED or (self.trouble == Trouble.RECOVERED and node in part.tasks)
        )
        if has_failed:
            add_result(history, "start", parameters=parameters)
            key = history[0].attrib["transition-key"]
            history[0].attrib |= {
                "id": f"{part.id}_last_failure_0",
                "rc-code": str(GENERIC_ERROR),
                "transition-magic": f"0:{GENERIC_ERROR};{key}",
            }
            count = "INFINITY" if self.trouble == Trouble.FAILED else "1"
            attributes |= {f"fail-count-{part.id}#start_0": count, f"last-failure-{part.id}#start_0": "1700000000"}
        is_banned = self.trouble == Trouble.BANNED and part.is_first
        if has_failed and self.trouble == Trouble.FAILED:
            add_result(history, "stop", parameters=parameters)
        elif node in part.tasks and not is_banned and self.trouble != Trouble.STANDBY:
            add_result(history, part.tasks[node], parameters=parameters)
        else:
            add_result(history, "monitor", NOT_RUNNING, parameters=parameters)
        return attributes

    def cib(self) -> str:
        header = {"crm_feature_set": FEATURE_SET, "validate-with": "pacemaker-3.7", "have-quorum": "1", "dc-uuid": "1"}
        cib = Element("cib", header, admin_epoch="0", epoch="1", num_updates="1")
        configuration = SubElement(cib, "configuration")
        add_set(SubElement(configuration, "crm_config"), "cluster_property_set", "cluster-name", "drawn")
        nodes = SubElement(configuration, "nodes")
        configuration.extend([self.resources, self.constraints])
        add_set(SubElement(configuration, "rsc_defaults"), "meta_attributes", "resource-stickiness", "100")
        status = SubElement(cib, "status")
        for node in self.nodes:
            SubElement(nodes, "node", id=str(node), uname=f"node-{node}")
            self.add_node_state(status, node)
        indent(cib)
        return tostring(cib, encoding="unicode").replace(" />", "/>")


def with_moved_fence_device(text: str) -> str:
    """The next version of a drawn CIB."""
    cib = fromstring(text)
    cib.set("num_updates", "2")
    hosts = host_list(len(cib.findall(".//node_state")))
    for history, task in zip(cib.iterfind(".//lrm_resource[@id='fence']"), ("stop", "start"), strict=False):
        del history[:]
        add_result(history, task, parameters=f' pcmk_host_list="{hosts}"')
    return tostring(cib, encoding="unicode").replace(" />", "/>")


if __name__ == "__main__":
    print(Cluster(int(sys.argv[1]), int(sys.argv[2]), Trouble(sys.argv[3])).cib())
