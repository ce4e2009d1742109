"""No acknowledged write is lost, no commit hangs for long, and no instance stays out, unless the confirmed preview said so."""

import re
import time
from collections import Counter
from dataclasses import dataclass, field
from typing import NamedTuple

from operator_proof import nodes
from operator_proof.hatui import Json
from operator_proof.state import read_state

from . import site
from .site import Site, comes_true

# The longest pause of an action that interrupts no service.
PAUSE_SECONDS = 8
# How far a replica that follows can lag.
LAG_SECONDS = 2

# "Not checked" announces none of these.
LOSS = re.compile(r"data (would|may) be lost")
LAST_COMMITS = re.compile(r"loses its last commits")
HANG = re.compile(r"commits of \S+ (would|can) hang")
AWAITED = re.compile(r"can stay down: its agent waits for (ha-node-\d)")
REPAIR = re.compile(r"must be [\w ]+ on (ha-node-\d)|on (ha-node-\d): old primary")
UNDISTURBED = re.compile(r"no service interrupted|interrupts nothing")


class Period(NamedTuple):
    began: float
    ended: float


class Before(NamedTuple):
    """The database before an action."""

    at: float
    serves: bool
    roles: dict[str, str]
    missing: set[str]
    vetoed: set[str]


@dataclass
class Judge:
    site: Site
    breaches: list[str] = field(default_factory=list)
    lost: set[float] = field(default_factory=set)
    # The rows of these periods were announced as lost, since the rows were last counted.
    given_up: list[Period] = field(default_factory=list)
    # When the instance of each node was last seen to have the writes.
    current: dict[str, float] = field(default_factory=dict)
    refusals: Counter[str] = field(default_factory=Counter)
    needs_repair: set[str] = field(default_factory=set)

    def breach(self, text: str) -> None:
        self.breaches.append(text)
        print(f"    BREACH: {text}", flush=True)

    def before_action(self) -> Before:
        serves, roles, missing = site.commits_return(), self.site.roles(), self.site.missing(set(nodes.members()))
        self.current |= dict.fromkeys(roles.keys() - missing, time.time())
        return Before(time.time(), serves, roles, missing, set(filter(self.site.is_vetoed, roles)))

    def after_refusal(self, command: str, preview: Json, before: Before) -> None:
        reasons = [self.danger(name, before) for name in preview.get("consequences") or []] or [self.obstacle(command, before)]
        if not all(reasons) or preview.get("state") not in ("refused", "ready"):
            self.breach(f"`{command}` has not run, although nothing is in its way: {preview.get('headline')}")
        self.refusals.update(filter(None, reasons))

    def danger(self, consequence: str, before: Before) -> str | None:
        """What the judge sees of a consequence that the operator has not confirmed."""
        kind, _, node = consequence.partition(":")
        is_primary = before.roles.get(node) == "Promoted"
        if kind == "old-primary" and (node in self.needs_repair or (self.site.database == "pgsql" and is_primary)):
            return "an old primary"
        if kind == "veto" and node in before.missing:
            return "a replica that does not follow"
        if kind == "veto" and node in before.vetoed:
            return "a veto of the agent"
        if kind == "data-loss" and before.missing and ("Promoted" not in before.roles.values() or before.missing & before.roles.keys()):
            return "an old replica could be promoted"
        return None

    def obstacle(self, command: str, before: Before) -> str | None:
        """Why an action cannot work, or has nothing to do."""
        _, verb, subject, *rest = *command.split(), ""
        state = read_state()
        if state.waits_for_quorum or not state.dc:
            return "no quorum"
        if verb == "fence" and state.online == [subject]:
            return "no other node"
        if verb == "online" and "on" not in (nodes.ask_cluster(f"crm_standby -N {subject} -G -q") or "").split():
            return "nothing to do"
        if verb == "start" and "Stopped" not in (nodes.ask_cluster(f"crm_resource -r {subject} --meta -g target-role") or ""):
            return "nothing to do"
        if verb == "move" and rest[0] in state.serving(subject.removesuffix("-clone")):
            return "nothing to do"
        if verb == "move" and rest[0] in before.missing:
            return "a replica that does not follow"
        if verb == "move" and rest[0] in before.vetoed:
            return "a veto of the agent"
        if verb == "move" and self.site.database == "redis" and self.site.score(rest[0]) < max(map(self.site.score, before.roles)):
            return "the role would move back"
        return None

    def after_action(self, preview: Json, before: Before) -> None:
        remarks = "\n".join(remark["words"] for remark in preview["remarks"])
        if LOSS.search(remarks):
            self.given_up.append(Period(min(self.current.values(), default=before.at) - LAG_SECONDS, time.time()))
        elif LAST_COMMITS.search(remarks):
            self.given_up.append(Period(before.at - LAG_SECONDS, time.time()))
        self.needs_repair |= {"".join(groups) for groups in REPAIR.findall(remarks)}
        self.await_forecast((preview.get("forecast") or {}).get("placements", []), remarks, before)
        pause = site.longest_pause(before.at)
        if before.serves and UNDISTURBED.search(preview["headline"] or "") and pause > PAUSE_SECONDS:
            self.breach(f"commits paused for {pause:.0f} s after: {preview['headline']}")
        self.count_rows()

    def await_forecast(self, placements: list[Json], remarks: str, before: Before) -> None:
        """A remark covers only what it says, and only if the judge sees its cause."""
        expected = {own["node"] for own in placements if own["resource"] == self.site.primitive} - self.needs_repair
        has_address = any(own["resource"] == "db-ip" for own in placements)
        is_waiting = not expected.issuperset(AWAITED.findall(remarks))
        lacks_majority = self.site.database == "galera" and 2 * len(expected) <= len(before.roles)
        if HANG.search(remarks) and lacks_majority:
            return
        if not has_address or not expected or is_waiting:
            if not comes_true(lambda: expected <= self.site.roles().keys()):
                self.breach(f"the instances on {sorted(expected - self.site.roles().keys())} do not run")
            return
        if not comes_true(lambda: not self.site.missing(expected)):
            self.breach(f"the instances on {sorted(self.site.missing(expected))} stay out")
        # With too few standbys, a database that was down only comes back for reading.
        may_hang = len(expected) <= self.site.synchronous and (HANG.search(remarks) or not before.serves)
        if not may_hang and not comes_true(site.commits_return):
            self.breach("no commit returns")

    def count_rows(self) -> None:
        if not site.commits_return():
            return
        lost = site.lost_rows()
        if unannounced := [at for at in lost - self.lost if not any(one.began <= at <= one.ended for one in self.given_up)]:
            self.breach(f"{len(unannounced)} acknowledged rows are lost")
        self.lost, self.given_up = lost, []
