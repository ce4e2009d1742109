"""No acknowledged write is lost, no commit hangs for long, and no instance stays out, unless the confirmed preview said so."""

import re
from dataclasses import dataclass, field

from operator_proof.hatui import Json

from . import site
from .site import Site, comes_true

# The longest pause of an action that interrupts no service.
PAUSE_SECONDS = 8

# "Not checked" announces none of these.
LOSS = re.compile(r"data (would|may) be lost|loses its last commits")
OUTAGE = re.compile(r"(would|can) hang|stays? down|would still not run|promoted nowhere|waits for")
REPAIR = re.compile(r"must be [\w ]+ on (ha-node-\d)|on (ha-node-\d): old primary")
UNDISTURBED = re.compile(r"no service interrupted|interrupts nothing")


@dataclass
class Judge:
    site: Site
    breaches: list[str] = field(default_factory=list)
    lost: int = 0
    # Whether a preview has announced a loss since the rows were last counted.
    may_lose: bool = False
    needs_repair: set[str] = field(default_factory=set)

    def breach(self, text: str) -> None:
        self.breaches.append(text)
        print(f"    BREACH: {text}", flush=True)

    def after_action(self, preview: Json, began: float, *, has_served: bool) -> None:
        remarks = "\n".join(remark["words"] for remark in preview["remarks"])
        self.may_lose |= bool(LOSS.search(remarks))
        self.needs_repair |= {"".join(groups) for groups in REPAIR.findall(remarks)}
        placements = (preview.get("forecast") or {}).get("placements", [])
        expected = {own["node"] for own in placements if own["resource"] == self.site.primitive} - self.needs_repair
        has_address = any(own["resource"] == "db-ip" for own in placements)

        if has_address and expected and not OUTAGE.search(remarks):
            if not comes_true(lambda: not self.site.missing(expected)):
                self.breach(f"the instances on {sorted(self.site.missing(expected))} stay out")
            # With too few standbys, a database that was down only comes back for reading.
            lacks_standbys = not has_served and len(expected) <= self.site.synchronous
            if not lacks_standbys and not comes_true(site.commits_return):
                self.breach("no commit returns")
        pause = site.longest_pause(began)
        if has_served and UNDISTURBED.search(preview["headline"] or "") and pause > PAUSE_SECONDS:
            self.breach(f"commits paused for {pause:.0f} s after: {preview['headline']}")
        self.count_rows()

    def count_rows(self) -> None:
        if not site.commits_return():
            return
        lost = site.lost_rows()
        if lost > self.lost and not self.may_lose:
            self.breach(f"{lost - self.lost} acknowledged rows are lost")
        self.lost, self.may_lose = lost, False
