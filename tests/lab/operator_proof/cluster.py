"""The cluster of an episode, as the words of a line `lab nodes=3 drbd clones`, and its configuration."""

from dataclasses import dataclass
from random import Random
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

# One word of each row is drawn. An empty one leaves the feature out.
CHOICES = (
    ("nodes=2", "nodes=2", "nodes=3", "nodes=3", "nodes=4"),
    ("policy=stop", "policy=stop", "policy=freeze", "policy=ignore", "policy=demote", "policy=suicide"),
    ("qdevice", "", ""),
    ("remote", "", "", ""),
    ("drbd", ""),
    ("clones", ""),
    ("promotable", ""),
    ("interleave", ""),
    ("migration", ""),
    ("sets", ""),
)
SERVICES = {
    "drbd": ("web", "store-clone"),
    "clones": ("base-clone", "app-clone"),
    "promotable": ("db-clone", "db-client"),
    "migration": ("guest",),
    "sets": ("first", "second", "third"),
    "remote": ("edge",),
}
OPERATIONS = {
    "store-stop": {"timeout": "8s"},
    "store-demote": {"timeout": "8s"},
    "store-start": {"timeout": "30s"},
    "store-promote": {"timeout": "30s"},
    "store-monitor-promoted": {"interval": "4s"},
    "store-monitor-unpromoted": {"interval": "3s"},
}


@dataclass(frozen=True)
class Cluster:
    words: frozenset[str]

    @staticmethod
    def parse(line: str) -> "Cluster":
        words = frozenset(line.split()[1:])
        if unknown := words.difference(*CHOICES):
            raise SystemExit(f"{line}: unknown: {', '.join(sorted(unknown))}")
        return Cluster(words)

    def completed(self, random: Random) -> "Cluster":
        """With a random word of each row that is still open."""
        words = self.words | {random.choice(row) for row in CHOICES if self.words.isdisjoint(row)}
        # The algorithm ffsplit is for an even number of nodes.
        return Cluster(words - {"", "qdevice"} if "nodes=3" in words else words - {""})

    def __contains__(self, word: str) -> bool:
        return word in self.words

    def __str__(self) -> str:
        return " ".join(["lab", *dict.fromkeys(word for row in CHOICES for word in row if word in self)])

    def value(self, key: str, default: str) -> str:
        return next((word.partition("=")[2] for word in self.words if word.startswith(f"{key}=")), default)

    @property
    def member_count(self) -> int:
        return int(self.value("nodes", "2"))

    @property
    def services(self) -> list[str]:
        return ["batch", *(name for word, names in SERVICES.items() if word in self for name in names)]

    @property
    def lab_options(self) -> list[str]:
        switches = [f"--{word}" for word in ("qdevice", "remote") if word in self]
        return ["--nodes", str(self.member_count), "--set", "records" if "drbd" in self else "empty", *switches]

    def configuration(self, of_lab: str) -> str:
        """The set of the lab with short times, and with the services of this cluster."""
        root = ElementTree.fromstring(of_lab)
        for operation in root.iter("op"):
            operation.attrib.update(OPERATIONS.get(operation.attrib["id"], {}))
        policy = {"id": "policy", "name": "no-quorum-policy", "value": self.value("policy", "stop")}
        SubElement(root.findall("crm_config/cluster_property_set")[0], "nvpair", policy)
        if "drbd" not in self:
            # Without it, the placement depends on the order in which the cluster notices things.
            SubElement(root, "rsc_defaults").append(ElementTree.fromstring(pairs("rsc", "meta", {"resource-stickiness": "10"})))
        for group in root.findall("resources/group"):
            group.append(ElementTree.fromstring(primitive("web-app", state="/srv/store/web-app.state")))
        for element in ElementTree.fromstring(f"<parts>{''.join(self.parts())}</parts>"):
            section_of(root, element).append(element)
        return ElementTree.tostring(root, encoding="unicode")

    def parts(self) -> list[str]:
        interleave = str("interleave" in self).lower()
        parts = [primitive("batch")]
        if "clones" in self:
            parts += [clone(name, primitive(name), interleave=interleave) for name in ("base", "app")]
            parts += [order("base-clone", "app-clone"), colocation("app-clone", "base-clone")]
        if "promotable" in self:
            monitors = monitor("db", "4s", "role='Promoted'") + monitor("db", "5s", "role='Unpromoted'")
            parts += [clone("db", primitive("db", "pacemaker:Stateful", monitors), promotable="true", interleave=interleave)]
            parts += [primitive("db-client"), order("db-clone", "db-client", "first-action='promote' then-action='start'")]
            parts += [colocation("db-client", "db-clone", "with-rsc-role='Promoted'")]
        if "promotable" in self and "clones" in self:
            parts += [order("base-clone", "db-clone")]
        if "migration" in self:
            parts += [primitive("guest", "lab:Guest", meta=pairs("guest", "meta", {"allow-migrate": "true"}))]
        if "sets" in self:
            members = "".join(f"<resource_ref id='{name}'/>" for name in SERVICES["sets"])
            parts += map(primitive, SERVICES["sets"])
            parts += [f"<rsc_order id='in-order'><resource_set id='in-order-set'>{members}</resource_set></rsc_order>"]
            together = f"<resource_set id='together-set'>{members}</resource_set>"
            parts += [f"<rsc_colocation id='together' score='INFINITY'>{together}</rsc_colocation>"]
        if "remote" in self:
            node = f"ha-node-{self.member_count + 1}"
            start = "<op id='remote-start' name='start' interval='0' timeout='10s'/>"
            operations = f"<operations>{start}<op id='remote-monitor' name='monitor' interval='2s' timeout='8s'/></operations>"
            parts += [f"<primitive id='{node}' class='ocf' provider='pacemaker' type='remote'>{operations}</primitive>"]
            parts += [primitive("edge"), location("edge", node, "100"), location("batch", node, "-INFINITY")]
        return parts


def section_of(configuration: Element, part: Element) -> Element:
    return configuration.findall("constraints" if part.tag.startswith("rsc_") else "resources")[0]


def pairs(owner: str, kind: str, values: dict[str, str]) -> str:
    items = "".join(f"<nvpair id='{owner}-{name}' name='{name}' value='{value}'/>" for name, value in values.items())
    return f"<{kind}_attributes id='{owner}-{kind}'>{items}</{kind}_attributes>"


def monitor(owner: str, interval: str, role: str = "") -> str:
    return f"<op id='{owner}-monitor-{interval}' name='monitor' interval='{interval}' timeout='20s' {role}/>"


def primitive(name: str, agent: str = "pacemaker:Dummy", monitors: str = "", *, state: str = "", meta: str = "") -> str:
    provider, kind = agent.split(":")
    parameters = pairs(name, "instance", {"state": state or f"/run/Dummy-{name}.state"})
    operations = f"<operations>{monitors or monitor(name, '3s')}</operations>"
    return f"<primitive id='{name}' class='ocf' provider='{provider}' type='{kind}'>{parameters}{meta}{operations}</primitive>"


def clone(name: str, member: str, **options: str) -> str:
    return f"<clone id='{name}-clone'>{pairs(f'{name}-clone', 'meta', options)}{member}</clone>"


def order(first: str, then: str, actions: str = "") -> str:
    return f"<rsc_order id='{first}-then-{then}' first='{first}' then='{then}' {actions}/>"


def colocation(dependent: str, primary: str, role: str = "") -> str:
    return f"<rsc_colocation id='{dependent}-with-{primary}' rsc='{dependent}' with-rsc='{primary}' score='INFINITY' {role}/>"


def location(resource: str, node: str, score: str) -> str:
    return f"<rsc_location id='{resource}-on-{node}' rsc='{resource}' node='{node}' score='{score}'/>"
