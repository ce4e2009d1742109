"""Random clusters. The scheduler itself writes their status."""

import xml.etree.ElementTree as ET
from random import Random

from .cib import Cib

POLICIES = ("stop", "suicide", "freeze", "demote", "ignore")


def pairs(tag: str, owner: str, values: dict[str, object]) -> str:
    lines = [f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items()]
    return f'<{tag} id="{owner}-{tag}">{"".join(lines)}</{tag}>'


def primitive(name: str, meta: dict[str, object] | None = None, agent: str = "Dummy") -> str:
    attributes = f'id="{name}" class="ocf" provider="pacemaker" type="{agent}"'
    monitor = f'<operations><op id="{name}-monitor" name="monitor" interval="10s"/></operations>'
    return f"<primitive {attributes}>{pairs('meta_attributes', name, meta or {})}{monitor}</primitive>"


def group(name: str) -> str:
    return f'<group id="{name}">{primitive(f"{name}-1")}{primitive(f"{name}-2")}</group>'


def clone(random: Random, name: str, meta: dict[str, object]) -> str:
    meta = {"interleave": random.choice(["true", "false"]), "ordered": random.choice(["true", "false"]), **meta}
    if random.random() < 0.2:
        meta["clone-max"] = random.choice([1, 2])
    is_group = "promotable" not in meta and random.random() < 0.25
    inner = group(f"in-{name}") if is_group else primitive(f"in-{name}")
    return f'<clone id="{name}">{pairs("meta_attributes", name, meta)}{inner}</clone>'


def bundle(random: Random, name: str) -> str:
    inner = primitive(f"in-{name}", {"container-attribute-target": "host"})
    container = f'<podman image="db" replicas="{random.choice([1, 2])}" promoted-max="{random.choice([0, 1])}"/>'
    return f'<bundle id="{name}">{container}<network control-port="3123"/>{inner}</bundle>'


def draw_resources(random: Random) -> dict[str, str]:
    resources = {
        "base": clone(random, "base", {}),
        "db": clone(random, "db", {"promotable": "true", "promoted-max": random.choice([1, 1, 1, 2])}),
        "app": clone(random, "app", {}),
        "vm": primitive("vm", {"allow-migrate": "true"}),
        "web": group("web"),
    }
    rare = {
        "box": bundle(random, "box"),
        "host": primitive("host", {"remote-node": "guest"}),
        "far": primitive("far", agent="remote"),
    }
    return resources | {name: xml for name, xml in rare.items() if random.random() < 0.15}


def draw_constraints(random: Random, names: list[str], nodes: list[str]) -> str:
    """Each constraint points to an earlier resource, so that they form no circle."""
    lines = ['<rsc_order id="base-app" first="base" then="app"/>']
    for index, name in enumerate(names):
        if random.random() < 0.3:
            place = f'node="{random.choice(nodes)}" score="{random.choice(["50", "500", "-INFINITY"])}"'
            lines.append(f'<rsc_location id="{name}-place" rsc="{name}" {place}/>')
        if name in ("db", "vm", "web", "box") and random.random() < 0.6:
            first = random.choice(names[: min(index, 4)])
            action, role = ("promote", "Promoted") if first == "db" else ("start", "Started")
            order = f'first="{first}" first-action="{action}" then="{name}" then-action="start"'
            lines.append(f'<rsc_order id="{name}-order" {order} kind="{random.choice(["Mandatory"] * 3 + ["Optional"])}"/>')
            if name != "box" and random.random() < 0.6:
                partner = f'with-rsc="{first}" with-rsc-role="{role}"'
                lines.append(f'<rsc_colocation id="{name}-with" score="INFINITY" rsc="{name}" {partner}/>')
    return "".join(lines)


def draw(seed: int) -> Cib:
    """Five seeds in a row have each `no-quorum-policy`."""
    random = Random(seed)
    nodes = list("abcd"[: random.choice([2, 3, 3, 3, 4])])
    resources = draw_resources(random)
    members = states = ""
    for number, node in enumerate(nodes, 1):
        scores = pairs("instance_attributes", node, {"master-in-db": 100 - number, "master-in-box": 100 - number})
        members += f'<node id="{number}" uname="{node}">{scores}</node>'
        states += f'<node_state id="{number}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member"/>'
    # `crm_simulate` would add a node that has no state as a full member.
    for owner, node in (("far", "far"), ("host", "guest"), ("box", "box-0"), ("box", "box-1")):
        states += f'<node_state id="{node}" uname="{node}" remote_node="true"/>' if owner in resources else ""
    hosts = pairs("instance_attributes", "fence", {"pcmk_host_list": ",".join([*nodes, "far"])})
    text = f"""<cib crm_feature_set="3.7.0" validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="1"
      have-quorum="1" dc-uuid="1"><configuration>
      <crm_config>{pairs("cluster_property_set", "option", {"no-quorum-policy": POLICIES[seed % len(POLICIES)]})}</crm_config>
      <nodes>{members}</nodes>
      <resources><primitive id="fence" class="stonith" type="fence_ipmilan">{hosts}</primitive>
      {"".join(resources.values())}</resources>
      <constraints>{draw_constraints(random, list(resources), nodes)}</constraints>
      <rsc_defaults>{pairs("meta_attributes", "default", {"resource-stickiness": random.choice([1, 100, 100])})}</rsc_defaults>
      </configuration><status>{states}</status></cib>"""
    # A resource starts on a guest or Remote node only when that is online.
    return Cib(ET.fromstring(text)).after_transition().after_transition()
