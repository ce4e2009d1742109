"""Reads the facts from the output of hatui's commands."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from ..hatui import Json
from .facts import (
    NO,
    NONE,
    UNKNOWN,
    YES,
    Facts,
    Instance,
    Subject,
    Takeover,
    Topic,
    cost,
    places,
    unknown_cost,
    unknown_places,
    yes_no,
)
from .logins import Output
from .reference import Reference

VERDICTS = {0: "healthy", 1: "degraded", 2: "critical", 3: UNKNOWN}
ANSWERS = {"yes": YES, "no": NO, "confined": NO, "not-checked": UNKNOWN}
SAMPLE = re.compile(r"^(\w+)\{(.*)\} (\S+)$", re.MULTILINE)
LABEL = re.compile(r'(\w+)="([^"]*)"')


def verdict_of(output: Output) -> str:
    return VERDICTS.get(output.exit_code, f"exit {output.exit_code}")


def status_instances(resources: list[Json], reference: Reference) -> Iterator[Instance]:
    for part in resources:
        yield from status_instances(part["members"], reference)
        for node in part["nodes"]:
            yield reference.instance(part["id"], node, part["role"], has_failed=bool(part["failed"]))


def read_status(output: Output, reference: Reference) -> Facts:
    status = output.document
    verdict = verdict_of(output)
    if status.get("verdict") != verdict:
        verdict = f"{status.get('verdict')} with exit {output.exit_code}"
    facts = {Subject(Topic.VERDICT): verdict}
    quorum = status.get("quorum") or {}
    facts[Subject(Topic.QUORUM)] = yes_no(quorum["quorate"] if quorum.get("fresh") else None)
    facts[Subject(Topic.VOTES)] = f"{quorum['votes']}/{quorum['expected']}" if quorum.get("fresh") else UNKNOWN
    if status.get("resources") is None:
        facts |= unknown_places(reference.services)
    else:
        facts |= places(list(status_instances(status["resources"], reference)), reference.services)
    for node in reference.members:
        rows = [row for row in status.get("failover") or [] if row["node"] == node]
        takeovers = [Takeover(row["service"], ANSWERS[row["answer"]], row["to"] or []) for row in rows]
        facts |= unknown_cost(node) if status.get("failover") is None else cost(node, takeovers, reference.volumes)
    return facts


def read_check(output: Output, _: Reference) -> Facts:
    figures = dict(re.findall(r"(\w+)=(\d+);", output.stdout.partition("\n")[0]))
    return {
        Subject(Topic.VERDICT): verdict_of(output),
        Subject(Topic.QUORUM): {"1": YES, "0": NO}.get(figures.get("quorum", ""), UNKNOWN),
        Subject(Topic.DOWN_COUNT): figures.get("services_down", UNKNOWN),
    }


@dataclass(frozen=True)
class Metrics:
    text: str

    def samples(self, name: str) -> list[tuple[dict[str, str], float]]:
        return [(dict(LABEL.findall(labels)), float(value)) for own, labels, value in SAMPLE.findall(self.text) if own == name]

    def true(self, name: str) -> list[dict[str, str]]:
        return [labels for labels, value in self.samples(name) if value]


def metrics_quorum(metrics: Metrics, reference: Reference) -> Facts:
    facts = {subject: UNKNOWN for subject in reference.facts if subject.topic == Topic.QUORUM and subject.node}
    votes = {(labels["reporter"], labels["type"]): value for labels, value in metrics.samples("ha_cluster_corosync_quorum_votes")}
    for labels, value in metrics.samples("ha_cluster_corosync_quorate"):
        node = labels["reporter"]
        facts[Subject(Topic.QUORUM, node=node)] = yes_no(bool(value))
        total, expected = (votes.get((node, kind)) for kind in ("total_votes", "expected_votes"))
        facts[Subject(Topic.VOTES, node=node)] = UNKNOWN if total is None or expected is None else f"{total:.0f}/{expected:.0f}"
    return facts


def metrics_services(metrics: Metrics, reference: Reference) -> Facts:
    down = {labels["service"]: yes_no(bool(value)) for labels, value in metrics.samples("hatui_service_down")}
    facts = {Subject(Topic.DOWN, service): down.get(service, UNKNOWN) for service in reference.services.values()}
    if not down:
        return facts | unknown_places(reference.services)
    flags = [labels for labels in metrics.true("ha_cluster_pacemaker_resources") if labels["node"]]
    failed = {(one["resource"], one["node"]) for one in flags if one["status"] == "failed"}
    instances = [
        reference.instance(one["resource"], one["node"], one["role"].capitalize(), has_failed=(one["resource"], one["node"]) in failed)
        for one in flags
    ]
    return facts | places(instances, reference.services) | {Subject(Topic.DOWN_COUNT): str(list(down.values()).count(YES))}


def read_metrics(output: Output, reference: Reference) -> Facts:
    metrics = Metrics(output.stdout)
    facts = {Subject(Topic.VERDICT): " ".join(labels["verdict"] for labels in metrics.true("hatui_verdict")) or "not shown"}
    answers = metrics.samples("hatui_service_can_fail_over") + [(labels, 0) for labels in metrics.true("hatui_service_confined")]
    for node in reference.members:
        takeovers = [Takeover(labels["service"], yes_no(bool(value))) for labels, value in answers if labels["node"] == node]
        own = cost(node, takeovers, reference.volumes)
        if metrics.true("hatui_failover_checked"):
            facts |= own
        elif answers:
            # The metrics do not tell whose loss is not checked.
            facts |= {subject: value for subject, value in own.items() if subject.topic == Topic.RECOVERS}
        else:
            facts |= unknown_cost(node)
    return facts | metrics_quorum(metrics, reference) | metrics_services(metrics, reference)


def simulated_cost(node: str, takeovers: list[Takeover], reference: Reference, *, fails: bool, pauses: bool) -> Facts:
    """If the loss `fails` for a reason that the scheduler ignores, the places that it has found promise nothing."""
    facts = cost(node, takeovers, reference.volumes)
    if fails:
        facts = {subject: value for subject, value in facts.items() if value == NO} | {Subject(Topic.ALL_RECOVER, node=node): NO}
    elif not takeovers:
        facts[Subject(Topic.PAUSE, node=node)] = yes_no(pauses)
    return facts


def read_what_if(node: str, output: Output, reference: Reference) -> Facts:
    answer = next(iter(output.document.get("answers", [])), None)
    if not answer or answer["outlook"] == UNKNOWN:
        return unknown_cost(node)
    fates = {"recovered": YES, "down": NO, UNKNOWN: UNKNOWN}
    affected = [service for service in answer["services"] if not service["fence_device"] and service["fate"] in fates]
    takeovers = [Takeover(service["id"], fates[service["fate"]], service["then"] or []) for service in affected]
    pauses = bool((answer["time"] or {}).get("writes_pause"))
    return simulated_cost(node, takeovers, reference, fails=answer["outlook"] == "down", pauses=pauses)


def read_preview(node: str, output: Output, reference: Reference) -> Facts:
    """A fencing that hatui refuses without a forecast has no cost, but only if the cluster gives a reason for that."""
    plan = output.document
    forecast = plan.get("forecast")
    if plan.get("state") == "refused" and not forecast and not reference.can_fence:
        return {}
    if not forecast:
        return unknown_cost(node)
    interrupted = {reference.services.get(name, name) for name in forecast["interrupted"]}
    # The forecast also lists what is down already. That counts only if the fencing interrupts another part of its service.
    down = {
        reference.services[name]
        for name in forecast["down"]
        if reference.facts.get(Subject(Topic.PLACE, name), NONE) != NONE or reference.services.get(name) in interrupted
    }
    serving = [one for one in forecast["placements"] if one["role"] != "Unpromoted"]
    takeovers = [
        Takeover(name, yes_no(name not in down), [one["node"] for one in serving if reference.services.get(one["resource"]) == name])
        for name in down | interrupted
    ]
    pauses = bool(plan["preview"]["write_pause"])
    return simulated_cost(node, takeovers, reference, fails=bool(down or forecast["old_copies"]), pauses=pauses)
