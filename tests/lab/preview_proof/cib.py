"""A CIB, and what Pacemaker's tools do with it."""

import os
import subprocess
import tempfile
import xml.etree.ElementTree as ET
from copy import deepcopy
from pathlib import Path
from typing import NamedTuple

TIMEOUT = 60
# The reasons for a restart that crm_simulate plans again and again, because it does not record their end.
ECHOES = ("resource definition change", "required stonith")


class NoAnswerError(Exception):
    """A tool of Pacemaker has failed on this CIB."""


class Plan(NamedTuple):
    """One transition."""

    status: ET.Element
    """The nodes and resources before it."""
    graph: ET.Element
    after: "Cib | None"
    """`None`: crm_simulate cannot run it."""
    is_echo: bool
    """Whether it only restarts resources, for one of the ECHOES."""


class Cib:
    """A CIB in memory. A method that changes it returns a copy."""

    def __init__(self, root: ET.Element) -> None:
        self.root = root
        self.plans: dict[tuple[str, ...], Plan] = {}

    def copy(self) -> "Cib":
        return Cib(deepcopy(self.root))

    def write(self, file: Path) -> None:
        file.write_bytes(ET.tostring(self.root))

    def run(self, *argv: str) -> tuple[str, dict[str, ET.Element]]:
        """Runs a tool on the file cib.xml. Returns its output, and the files in its folder."""
        schema = self.root.get("validate-with", "none")
        copy = self.copy()
        # The tools spend most of their time on the schema. They need it only to upgrade an old CIB.
        if schema.startswith("pacemaker-3"):
            copy.root.set("validate-with", "none")
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            copy.write(folder / "cib.xml")
            variables = {"PATH": os.environ["PATH"], "TZ": "UTC", "CIB_file": "cib.xml", "CIB_shadow_dir": name}
            try:
                output = subprocess.check_output(
                    argv, cwd=folder, env=variables, stderr=subprocess.DEVNULL, text=True, timeout=TIMEOUT
                )
            except subprocess.SubprocessError as error:
                raise NoAnswerError(error) from error
            files = {file.stem: ET.parse(file).getroot() for file in folder.glob("*.xml")}
        for root in files.values():
            if root.get("validate-with") == "none":
                root.set("validate-with", schema)
        return output, files

    def changed_by(self, *argv: str) -> "Cib":
        return Cib(self.run(*argv)[1]["cib"])

    def plan(self, *events: str) -> Plan:
        if events not in self.plans:
            options = ("--xml-file=cib.xml", "--save-graph=graph.xml", "--output-as=xml", *events)
            try:
                output, files = self.run("crm_simulate", "--simulate", "--save-output=next.xml", *options)
            except NoAnswerError:
                output, files = self.run("crm_simulate", "--run", *options)
            result = ET.fromstring(output)
            actions = [action for action in result.iter("rsc_action") if action.get("blocked") != "true"]
            only_restarts = all(action.get("action") in ("restart", "re-promote", "reload") for action in actions)
            is_echo = only_restarts and any(action.get("reason") in ECHOES for action in actions)
            after = Cib(files["next"]) if "next" in files else None
            self.plans[events] = Plan(result.findall("cluster_status")[0], files["graph"], after, is_echo)
        return self.plans[events]

    def after_transition(self) -> "Cib":
        """A plan that cannot run changes nothing."""
        return self.plan().after or self

    def with_dc(self, node_id: str) -> "Cib":
        copy = self.copy()
        copy.root.set("dc-uuid", node_id)
        return copy

    def with_standby(self, node: str, value: str) -> "Cib":
        return self.changed_by("crm_attribute", "--type=nodes", f"--node={node}", "--name=standby", f"--update={value}")

    def with_stop(self, service: str) -> "Cib":
        options = ("--meta", "--set-parameter=target-role", "--parameter-value=Stopped")
        return self.changed_by("crm_resource", f"--resource={service}", *options)

    def with_location(self, attributes: dict[str, str]) -> "Cib":
        copy = self.copy()
        ET.SubElement(copy.root.findall("configuration/constraints")[0], "rsc_location", attributes)
        return copy

    def without_location(self, name: str) -> "Cib":
        copy = self.copy()
        constraints = copy.root.findall("configuration/constraints")[0]
        constraints.remove(constraints.findall(f"*[@id='{name}']")[0])
        return copy

    def with_higher_score(self, primitive: str, primary: str, demoted: str) -> "Cib":
        """Gives the new primary the higher of the two nodes' promotion scores, as most agents do."""
        copy: Cib = self.copy()
        new, old = (copy.root.find(f".//*[@uname='{node}']//nvpair[@name='master-{primitive}']") for node in (primary, demoted))
        if new is not None and old is not None:
            old.attrib["value"], new.attrib["value"] = sorted((old.attrib["value"], new.attrib["value"]), key=float)
        return copy

    def with_least_score(self, primitive: str, node: str) -> "Cib":
        copy = self.copy()
        for score in copy.root.findall(f".//*[@uname='{node}']//nvpair[@name='master-{primitive}']"):
            score.set("value", "1")
        return copy

    def with_first_score(self, primitive: str, node: str) -> "Cib":
        """An agent offers a new instance for promotion. A score that its node has already stays."""
        name = f"master-{primitive}"
        if self.root.find(f".//*[@uname='{node}']//nvpair[@name='{name}']") is not None:
            return self
        copy = self.copy()
        for state in copy.root.findall(f"status/node_state[@uname='{node}']"):
            owner = state.find("transient_attributes")
            if owner is None:
                owner = ET.SubElement(state, "transient_attributes", id=state.attrib["id"])
            pairs = ET.SubElement(owner, "instance_attributes", id=f"judge-{node}-{primitive}")
            ET.SubElement(pairs, "nvpair", id=f"judge-{node}-{name}", name=name, value="1")
        return copy

    def without_node(self, node: str) -> "Cib":
        """The state that the controller records after a shutdown or a fencing."""
        copy = self.copy()
        for state in copy.root.findall(f"status/node_state[@uname='{node}']"):
            state.attrib.update(in_ccm="false", crmd="offline", join="down", expected="down")
            state[:] = []
        return copy

    def with_node(self, node: str) -> "Cib":
        """The state after a join. With `--node-up`, crm_simulate would also make full members of the Remote nodes."""
        copy = self.copy()
        for state in copy.root.findall(f"status/node_state[@uname='{node}']"):
            state.attrib.update(in_ccm="true", crmd="online", join="member", expected="member")
        return copy

    def without_quorum(self) -> "Cib":
        """The scheduler obeys `no-quorum-policy=suicide` only if the controller has recorded that there was a quorum before."""
        copy = self.copy()
        copy.root.attrib.update({"have-quorum": "0", "no-quorum-panic": "1"})
        return copy
