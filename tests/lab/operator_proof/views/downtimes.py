"""Compares the outages in the header, times.jsonl, the metrics and the history with each other, and with the probe."""

import math
import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from ..hatui import Json
from ..monitor import stored_in
from ..outages import TOLERANCE_SECONDS
from ..probe import Probe
from .commands import Metrics
from .logins import Login

# The figures of the header and of some logs are whole seconds.
ROUNDING_SECONDS = 1
HEADER = re.compile(r"  (?:last )?downtime ([\d.]+)(?:–([\d.]+))? (s|min)")


@dataclass(frozen=True)
class Downtime:
    """It lies between `began` and `ended`, and has a length between `least` and `most`."""

    service: str
    began: float
    ended: float
    least: float
    most: float

    def __str__(self) -> str:
        return f"{self.least:.1f}–{self.most:.1f} s"

    @property
    def subject(self) -> str:
        return f"the outage of {self.service} at {datetime.fromtimestamp(self.began).astimezone():%T}"

    def coincides(self, other: "Downtime") -> bool:
        return self.began - TOLERANCE_SECONDS < other.ended and other.began < self.ended + TOLERANCE_SECONDS

    def fits(self, others: list["Downtime"], tolerance: float) -> bool:
        """One view can have several outages where another has one."""
        ranges = [(one.least, one.most) for one in others]
        ranges.append((sum(one.least for one in others), sum(one.most for one in others)))
        return any(least - tolerance <= self.most and self.least <= most + tolerance for least, most in ranges)


def in_history(history: Json) -> list[Downtime]:
    downtimes = []
    for incident in history.get("incidents", []):
        began, ended = (datetime.fromisoformat(incident[key]).timestamp() for key in ("began", "ended"))
        for one in incident["downtimes"]:
            most = math.inf if one["most_ms"] is None or one["to"] is None else one["most_ms"] / 1000
            if one["kind"] == "down":
                downtimes.append(Downtime(one["service"], began, ended, one["least_ms"] / 1000, most))
    return downtimes


def in_times(login: Login, services: dict[str, str]) -> list[Downtime]:
    return [
        Downtime(services.get(one.service, one.service), one.began, one.ended, one.least, math.inf if one.is_open else one.most)
        for one in stored_in(login.folder)
        if one.service
    ]


def in_metrics(metrics: Metrics, services: dict[str, str]) -> list[Downtime]:
    bounds = {(labels["service"], labels["bound"]): value for labels, value in metrics.samples("hatui_last_downtime_seconds")}
    downtimes = []
    for labels, began in metrics.samples("hatui_last_downtime_timestamp_seconds"):
        name = labels["service"]
        least, most = bounds[name, "lower"], bounds[name, "upper"]
        downtimes.append(Downtime(services.get(name, name), began, began + most, least, most))
    return downtimes


def in_probe(probe: Probe, services: dict[str, str]) -> list[Downtime]:
    """The outages that are over, of the services that the probe knows completely."""
    downtimes = []
    for service in set(services.values()):
        members = [name for name, own in services.items() if own == service]
        outages = probe.outages(members) if set(members) <= probe.signs.keys() else []
        downtimes += [Downtime(service, one.began, one.ended, one.least, one.most) for one in outages if one.is_over]
    return downtimes


def misfits(view: str, own: list[Downtime], source: str, others: list[Downtime], tolerance: float = ROUNDING_SECONDS) -> Iterator[str]:
    """The outages that both have, with lengths that exclude each other."""
    for one in own:
        same = [other for other in others if other.service == one.service and other.coincides(one)]
        parts = [part for part in own if part.service == one.service and any(map(part.coincides, same))]
        if same and not one.fits(same, tolerance) and not any(other.fits(parts, tolerance) for other in same):
            yield f"{one.subject}: {one} in {view}, but {', '.join(map(str, same))} in {source}"


def omissions(view: str, own: list[Downtime], source: str, others: list[Downtime]) -> Iterator[str]:
    """The outages that a view lacks, unless they may have been too short to be seen."""
    for other in others:
        is_known = any(one.service == other.service and one.coincides(other) for one in own)
        if not is_known and other.least > TOLERANCE_SECONDS and math.isfinite(other.most):
            yield f"{other.subject}: {other} in {source}, but missing in {view}"


def newest(downtimes: list[Downtime]) -> list[Downtime]:
    """The last outage of each service that is over."""
    over = sorted((one for one in downtimes if math.isfinite(one.most)), key=lambda one: one.began)
    return list({one.service: one for one in over}.values())


def wrong_header(view: str, screen: str, known: list[Downtime]) -> Iterator[str]:
    """The header has the figure of the last outage, or of one at the same time."""
    last = max(known, key=lambda one: one.ended, default=None)
    if not last:
        return
    candidates = [one for one in known if one.coincides(last)]
    figures = ", ".join(f"{one} for {one.service}" for one in candidates)
    shown = HEADER.search(screen)
    if not shown:
        yield f"last downtime: missing in {view}, but {figures} in times.jsonl or the history"
        return
    unit = 60 if shown[3] == "min" else 1
    figure = Downtime(last.service, last.began, last.ended, float(shown[1]) * unit, float(shown[2] or shown[1]) * unit)
    if not any(figure.fits([one], unit * ROUNDING_SECONDS) for one in candidates):
        yield f"{shown[0]} in {view}, but {figures} in times.jsonl or the history"
