#!/usr/bin/env python3
"""Prints the CIB of a healthy cluster, as `cibadmin -Q` does: large_cib.py RESOURCES NODES.

The resources form groups of five, which are spread over the nodes. Each node has probed each resource.
"""

import hashlib
import sys
from xml.etree.ElementTree import Element, SubElement, indent, tostring

GROUP_SIZE = 5
FEATURE_SET = "3.2.0"
SERVICE = {"class": "ocf", "provider": "pacemaker", "type": "Dummy"}
FENCE_DEVICE = {"class": "stonith", "type": "fence_xvm"}
NOT_RUNNING = 7


def host_list(nodes: int) -> str:
    return " ".join(f"node-{node}" for node in range(1, nodes + 1))


def add_set(parent: Element, kind: str, name: str, value: str) -> None:
    SubElement(SubElement(parent, kind, id=f"{name}-set"), "nvpair", id=name, name=name, value=value)


def add_configuration(cib: Element, resources: int, nodes: int) -> None:
    configuration = SubElement(cib, "configuration")
    add_set(SubElement(configuration, "crm_config"), "cluster_property_set", "cluster-name", "large")
    section = SubElement(configuration, "nodes")
    for node in range(1, nodes + 1):
        SubElement(section, "node", id=str(node), uname=f"node-{node}")
    section = SubElement(configuration, "resources")
    device = SubElement(section, "primitive", FENCE_DEVICE, id="fence")
    add_set(device, "instance_attributes", "pcmk_host_list", host_list(nodes))
    for number in range(resources):
        if number % GROUP_SIZE == 0:
            SubElement(section, "group", id=f"group-{number // GROUP_SIZE}")
        operations = SubElement(SubElement(section[-1], "primitive", SERVICE, id=f"service-{number}"), "operations")
        SubElement(operations, "op", id=f"monitor-{number}", name="monitor", interval="10s")
    SubElement(configuration, "constraints")
    add_set(SubElement(configuration, "rsc_defaults"), "meta_attributes", "resource-stickiness", "100")


def add_result(history: Element, task: str, code: int = 0, interval_ms: int = 0, parameters: str = "") -> None:
    resource = history.attrib["id"]
    key = f"1:1:{code}:00000000-0000-0000-0000-000000000000"
    # With another digest, the scheduler would restart the resource.
    digest = hashlib.md5(f" <parameters{parameters}/>\n".encode(), usedforsecurity=False)
    attributes = {
        "id": f"{resource}_{task if interval_ms else 'last'}_{interval_ms}",
        "operation_key": f"{resource}_{task}_{interval_ms}",
        "operation": task,
        "crm-debug-origin": "do_update_resource",
        "crm_feature_set": FEATURE_SET,
        "transition-key": key,
        "transition-magic": f"0:{code};{key}",
        "exit-reason": "",
        "call-id": str(len(history) + 1),
        "rc-code": str(code),
        "op-status": "0",
        "interval": str(interval_ms),
        "last-rc-change": "1700000000",
        "exec-time": "10",
        "queue-time": "0",
        "op-digest": digest.hexdigest(),
    }
    SubElement(history, "lrm_rsc_op", attributes)


def add_node_state(status: Element, node: int, resources: int, nodes: int) -> None:
    online = {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}
    state = SubElement(status, "node_state", online, id=str(node), uname=f"node-{node}")
    histories = SubElement(SubElement(state, "lrm", id=str(node)), "lrm_resources")
    device = SubElement(histories, "lrm_resource", FENCE_DEVICE, id="fence")
    if node == nodes:
        add_result(device, "start", parameters=f' pcmk_host_list="{host_list(nodes)}"')
    else:
        add_result(device, "monitor", NOT_RUNNING)
    for number in range(resources):
        history = SubElement(histories, "lrm_resource", SERVICE, id=f"service-{number}")
        if number // GROUP_SIZE % nodes + 1 == node:
            add_result(history, "start")
            add_result(history, "monitor", interval_ms=10_000, parameters=' CRM_meta_timeout="20000"')
        else:
            add_result(history, "monitor", NOT_RUNNING)


def large_cib(resources: int, nodes: int) -> str:
    header = {"crm_feature_set": FEATURE_SET, "validate-with": "pacemaker-3.2", "have-quorum": "1", "dc-uuid": "1"}
    cib = Element("cib", header, admin_epoch="0", epoch="1", num_updates="1")
    add_configuration(cib, resources, nodes)
    status = SubElement(cib, "status")
    for node in range(1, nodes + 1):
        add_node_state(status, node, resources, nodes)
    indent(cib)
    return tostring(cib, encoding="unicode").replace(" />", "/>")


if __name__ == "__main__":
    print(large_cib(int(sys.argv[1]), int(sys.argv[2])))
