#!/usr/bin/env python3
"""Writes the logs and the scheduler inputs of a drawn cluster: records.py SEED SERVICES EVENTS quiet|incidents FOLDER.

A quiet event is a run of the scheduler that plans nothing. The seed draws the order of the incidents.
"""

import bz2
import random
import sys
import time
from pathlib import Path
from xml.etree.ElementTree import Element, SubElement, fromstring, tostring

from large_cib import NOT_RUNNING, add_result
from shapes import Cluster, Part, Trouble

DC = 1
# The part, its task, and the node.
Operation = tuple[Part, str, int]


class Records:
    def __init__(self, cluster: Cluster, folder: Path) -> None:
        self.cluster, self.folder = cluster, folder
        self.cib = fromstring(cluster.cib())
        self.states = dict(zip(cluster.nodes, self.cib.iter("node_state"), strict=True))
        self.histories = {
            (history.attrib["id"], node): history
            for node, state in self.states.items()
            for history in state.iter("lrm_resource")
        }
        self.logs: dict[int, list[str]] = {node: [] for node in cluster.nodes}
        self.members = set(cluster.nodes)
        self.now = 1_700_003_600.0
        self.calls = 0
        # The history tells operations apart by their calls.
        for entry in self.cib.iter("lrm_rsc_op"):
            self.calls += 1
            entry.set("call-id", str(self.calls))
        # The bytes are those before the compression.
        self.inputs = self.bytes = 0
        for node in cluster.nodes:
            (folder / f"node-{node}/pengine").mkdir(parents=True)

    def log(self, node: int, daemon: str, function: str, message: str) -> None:
        self.now += 0.002
        stamp = time.strftime("%b %d %H:%M:%S", time.gmtime(self.now)) + f".{int(self.now % 1 * 1000):03}"
        self.logs[node].append(f"{stamp} node-{node} pacemaker-{daemon:10}[100] ({function}) \t{message}\n")

    def count(self, version: str) -> None:
        self.cib.set(version, str(int(self.cib.attrib[version]) + 1))

    def finish(self, part: Part, task: str, node: int, code: int = 0) -> None:
        self.calls += 1
        interval = 10_000 if code else 0
        result = f"{task} operation for {part.id} on node-{node}: {'not running' if code else 'ok'}"
        details = f"call={self.calls} key={part.id}_{task}_{interval} rc={code}"
        self.log(node, "controld", "log_executor_event", f"notice: Result of {result} | {details}")
        history = self.histories[part.id, node]
        del history[1 if code else 0 :]
        add_result(history, task, interval_ms=interval)
        entry = history[-1].attrib
        entry |= {"call-id": str(self.calls), "last-rc-change": str(int(self.now))}
        if code:
            magic = f"0:{code};{entry['transition-key']}"
            entry |= {"id": f"{part.id}_last_failure_0", "rc-code": str(code), "transition-magic": magic}
        self.count("num_updates")

    def transition(self, plan: list[str], operations: list[Operation], fenced: int | None = None) -> None:
        number, name = self.inputs, f"pe-input-{self.inputs}.bz2"
        path = f"/var/lib/pacemaker/pengine/{name}"
        self.cib.set("execution-date", str(int(self.now)))
        document = tostring(self.cib).replace(b" />", b"/>")
        (self.folder / f"node-{DC}/pengine" / name).write_bytes(bz2.compress(document, 1))
        self.inputs += 1
        self.bytes += len(document)
        self.log(DC, "controld", "do_state_transition", "notice: State transition S_IDLE -> S_POLICY_ENGINE")
        for action in plan:
            self.log(DC, "schedulerd", "log_list_item", f"notice: Actions: {action}")
        saved = f"notice: Calculated transition {number}, saving inputs in {path}"
        self.log(DC, "schedulerd", "pcmk__log_transition_summary", saved)
        if fenced:
            self.fence(fenced)
        for step, (part, task, node) in enumerate(operations):
            begun = f"notice: Initiating {task} operation {part.id}_{task}_0 on node-{node} | action {step}"
            self.log(DC, "controld", "execute_rsc_action", begun)
            self.finish(part, task, node)
        counts = f"Complete={len(operations)}, Pending=0, Fired=0, Skipped=0, Incomplete=0, Source={path}"
        self.log(DC, "controld", "pcmk__execute_graph", f"notice: Transition {number} ({counts}): Complete")
        self.log(DC, "controld", "do_state_transition", "notice: State transition S_TRANSITION_ENGINE -> S_IDLE")

    def fence(self, node: int) -> None:
        self.log(
            DC, "controld", "controld_execute_fence_action", f"notice: Requesting fencing (reboot) of node node-{node}"
        )
        self.now += 3
        done = (
            f"Operation 'reboot' targeting node-{node} by node-{DC} for pacemaker-controld.100@node-{DC}: OK (complete)"
        )
        self.log(DC, "fenced", "finalize_op", f"notice: {done} | id={self.inputs:08x}")
        self.states[node].set("expected", "down")
        for part in self.cluster.parts:
            del self.histories[part.id, node][:]

    def set_member(self, node: int, is_member: bool) -> None:
        self.members ^= {node}
        self.states[node].attrib |= (
            {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}
            if is_member
            else {"in_ccm": "false", "crmd": "offline", "join": "down"}
        )
        self.count("num_updates")
        news = f"notice: Node node-{node} state is now {'member' if is_member else 'lost'} | nodeid={node}"
        for member in sorted(self.members):
            self.log(member, "controld", "update_peer_state_iter", news)

    def changes(self, node: int, is_leaving: bool) -> tuple[list[str], list[Operation]]:
        """The plan and the operations by which the services of a node go to the DC, or come back."""
        source, target = (node, DC) if is_leaving else (DC, node)
        plan: list[str] = []
        stops: list[Operation] = []
        starts: list[Operation] = []
        for part in (part for part in self.cluster.parts if node in part.tasks):
            if len(part.tasks) == 1:
                plan.append(f"Move {part.id} ( node-{source} -> node-{target} )")
                stops.append((part, "stop", source))
                starts.append((part, "start", target))
                continue
            plan.append(f"{'Stop' if is_leaving else 'Start'} {part.id}:{node - 1} ( node-{node} )")
            (stops if is_leaving else starts).append((part, "stop" if is_leaving else "start", node))
            if part.tasks[node] == "promote":
                plan.append(f"Promote {part.id}:{target - 1} ( Unpromoted -> Promoted node-{target} )")
                stops.append((part, "demote", source))
                starts.append((part, "promote", target))
        return plan, [operation for operation in stops[::-1] + starts if operation[2] in self.members]

    def recheck(self) -> None:
        self.count("num_updates")
        for node in self.cluster.nodes:
            self.log(
                node,
                "based",
                "cib_process_ping",
                f"info: Reporting our current digest to node-{DC}: {self.inputs:032x}",
            )
        self.transition([], [])

    def fail_service(self, draw: random.Random) -> None:
        part = draw.choice([part for part in self.cluster.parts if part.is_first])
        node = draw.choice(list(part.tasks))
        self.finish(part, "monitor", node, NOT_RUNNING)
        self.transition([f"Recover {part.id} ( node-{node} )"], [(part, "stop", node), (part, "start", node)])

    def lose_node(self, draw: random.Random) -> None:
        node = draw.choice(self.cluster.nodes[1:])
        self.set_member(node, False)
        reason = "peer is no longer part of the cluster"
        self.log(DC, "schedulerd", "pe_fence_node", f"warning: Cluster node node-{node} will be fenced: {reason}")
        plan, operations = self.changes(node, True)
        self.transition([f"Fence (reboot) node-{node} '{reason}'", *plan], operations, node)
        self.now += 60
        self.set_member(node, True)
        self.transition(*self.changes(node, False))

    def spare_node(self, draw: random.Random) -> None:
        node = draw.choice(self.cluster.nodes[1:])
        entry = list(self.cib.iter("node"))[node - 1]
        for value in ("on", "off"):
            entry[:] = [Element("instance_attributes", id=f"nodes-{node}")]
            SubElement(entry[0], "nvpair", id=f"nodes-{node}-standby", name="standby", value=value)
            self.count("epoch")
            self.transition(*self.changes(node, value == "on"))
            self.now += 60

    def write(self, seed: int, events: int, has_incidents: bool) -> None:
        draw = random.Random(seed)
        mix = draw.sample([self.fail_service, self.fail_service, self.lose_node, self.spare_node], 4)
        self.recheck()
        for number in range(events):
            self.now += 900
            if has_incidents:
                mix[number % len(mix)](draw)
            else:
                self.recheck()
        self.now += 900
        self.recheck()
        for node, lines in self.logs.items():
            self.bytes += (self.folder / f"node-{node}/pacemaker.log").write_text("".join(lines))


if __name__ == "__main__":
    records = Records(Cluster(int(sys.argv[1]), int(sys.argv[2]), Trouble.SOUND), Path(sys.argv[5]))
    records.write(int(sys.argv[1]), int(sys.argv[3]), sys.argv[4] == "incidents")
