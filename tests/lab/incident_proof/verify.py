"""Compares the output of `hatui history` with `truth.json`."""

import json
import math
import subprocess
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from . import collect, lab, truth

SECRET = "lab-fence-password"
# Pacemaker records most times in whole seconds.
EARLY_S = 2
TIMEOUT_S = 120


class SourceError(Exception):
    """hatui gave no usable report for a source."""


@dataclass(frozen=True)
class Incident:
    """An incident as reported. A downtime is the least and the most seconds of all outages of a service."""

    began: float
    cause: str
    subject: str | None
    certainty: str
    text: str
    downtimes: dict[str, tuple[float, float]]


def parse_incident(fields: dict[str, Any]) -> Incident:
    downtimes: dict[str, tuple[float, float]] = {}
    for entry in fields["downtimes"]:
        least, most = downtimes.get(entry["service"], (0.0, 0.0))
        most += math.inf if entry["most_ms"] is None else entry["most_ms"] / 1000
        downtimes[entry["service"]] = (least + entry["least_ms"] / 1000, most)
    began = datetime.fromisoformat(fields["began"]).timestamp()
    cause = fields["cause"]
    text = "\n".join(part["text"] for part in [cause, *fields["story"]])
    return Incident(began, cause["kind"], cause["subject"], cause["certainty"], text, downtimes)


def read_history(command: list[str]) -> list[Incident]:
    try:
        result = subprocess.run(command, input="", capture_output=True, text=True, timeout=TIMEOUT_S, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise SourceError(error) from error
    if SECRET in result.stdout + result.stderr:
        raise SourceError("fence password in the output")
    if result.returncode:
        raise SourceError(f"exit {result.returncode}: {result.stderr.strip()}")
    try:
        return sorted(map(parse_incident, json.loads(result.stdout)["incidents"]), key=lambda incident: incident.began)
    except (ValueError, KeyError, TypeError) as error:
        raise SourceError(f"invalid report: {error!r}") from error


def mismatch(expected: truth.Truth, incidents: list[Incident]) -> str | None:
    """Judges the incidents that began in the period of `expected`."""
    if not incidents:
        return "no incident"
    if len(incidents) > 1:
        return f"several incidents: {', '.join(each.cause for each in incidents)}"
    return wrong_cause(expected, incidents[0]) or wrong_downtime(expected, incidents[0])


def wrong_cause(expected: truth.Truth, incident: Incident) -> str | None:
    if incident.cause != expected.cause:
        return f"cause {incident.cause}, expected {expected.cause}"
    if expected.subject is not None and incident.subject != expected.subject:
        return f"subject {incident.subject}, expected {expected.subject}"
    if incident.certainty != "certain":
        return f"cause is {incident.certainty}"
    return next((f"no mention of {term}" for term in expected.mentions if term not in incident.text), None)


def wrong_downtime(expected: truth.Truth, incident: Incident) -> str | None:
    if expected.service not in incident.downtimes:
        return f"no downtime of {expected.service}" if expected.down_most_s else None
    if not expected.down_most_s:
        return f"a downtime of {expected.service}, which kept running"
    least, most = incident.downtimes[expected.service]
    if max(least, expected.down_least_s) > min(most, expected.down_most_s):
        return "measured downtime outside the range"
    return None


def format_range(seconds: tuple[float, float] | None) -> str:
    return f"{seconds[0]:.2f} to {seconds[1]:.2f} s" if seconds else "-"


def print_row(source: str, name: str, measured: str, reported: str, result: str) -> None:
    print(f"{source:21} {name:21} {measured:17} {reported:17} {result}")


def count_matches(source: str, command: list[str], truths: list[truth.Truth]) -> int:
    try:
        incidents = read_history(command)
    except SourceError as error:
        print_row(source, "all", "-", "-", f"MISS: {error}")
        return 0
    matches = 0
    for expected in truths:
        found = [each for each in incidents if expected.began - EARLY_S <= each.began <= expected.ended]
        reason = mismatch(expected, found)
        measured = format_range((expected.down_least_s, expected.down_most_s))
        reported = format_range(found[0].downtimes.get(expected.service) if found else None)
        print_row(source, expected.name, measured, reported, f"MISS: {reason}" if reason else "ok")
        matches += reason is None
    return matches


def verify(out: Path, hatui: str, *, live: bool) -> bool:
    truths = truth.load(out)
    archives = collect.archives_in(out)
    # The archives are made last.
    if not archives:
        raise lab.LabError(f"incomplete run in {out}")
    history = [hatui, "history", "--json"]
    sources = {}
    if live:
        nodes = [word for node in lab.NODES for word in ("-n", node)]
        config = lab.run("ssh-config").decode().strip()
        since = f"@{int(truths[0].began) - EARLY_S}"
        sources["live"] = [lab.PROGRAM, "enter", *history, "--since", since, "--ssh-config", config, *nodes]
    sources |= {archive.name: [*history, "--from", str(archive)] for archive in archives}
    print_row("source", "incident", "measured", "reported", "result")
    matches = sum(count_matches(source, command, truths) for source, command in sources.items())
    total = len(sources) * len(truths)
    print(f"{matches} of {total} match")
    return matches == total
