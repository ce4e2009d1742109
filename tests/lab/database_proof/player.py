"""Draws and takes the steps. In the end, the printed fixes alone must bring the database back."""

import json
import random
import re
from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass
from pathlib import Path

from incident_proof import lab
from operator_proof import nodes
from operator_proof.hatui import Answer, Hatui

from . import site
from .judge import Judge
from .site import Site, comes_true

SITES = {
    "paf": ("paf:3:0", "paf:3:1", "paf:3:2", "paf:2:0"),
    "pgsql": ("pgsql:2:1", "pgsql:3:0"),
    "redis": ("redis:2:0", "redis:3:0"),
    "galera": ("galera:3:0",),
}
MOST_FIXES = 10
# The commands of the node's own tools in the repair of an old primary.
TOOL = re.compile(r": ((?:rm|crm_attribute|crm_resource) [\w ./-]+)")


@dataclass
class Player:
    """A step is a command of hatui, with `!` if its consequences are confirmed, or `fix N`: the Nth fix that `status` prints."""

    site: Site
    hatui: Hatui
    judge: Judge
    # The steps that have changed something.
    taken: int = 0

    def draw(self, dice: random.Random, steps: int) -> Iterator[str]:
        clone = f"{self.site.primitive}-clone"
        for _ in range(steps * 5):
            if self.taken >= steps:
                return
            roles = self.site.roles()
            idle = [node for node in nodes.members() if node not in roles]
            choices = [f"fix {dice.randrange(9)}", f"node online {dice.choice(idle)}"] * 3 if idle else []
            if roles:
                node = dice.choice(sorted(roles))
                moved = "db-ip" if self.site.database == "galera" else clone
                choices += [f"node standby {node}"] * 4 + [f"resource move {moved} {node}"] * 2
                choices += [f"resource restart {clone}", f"resource stop {clone}", f"node fence {node}"]
            else:
                choices += [f"resource start {clone}"] * 2
            yield dice.choice(choices) + dice.choice(("", "!"))
        if self.taken < steps:
            self.judge.breach(f"only {self.taken} of {steps * 5} steps have run")

    def play(self, steps: Iterable[str]) -> None:
        for step in steps:
            print(f"  {step}", flush=True)
            command = step.removesuffix("!")
            if command.startswith("fix "):
                self.follow_fix(int(command.removeprefix("fix ")))
            else:
                self.act(command, insist=step.endswith("!"))
            if self.judge.breaches:
                return
        print("  the way back", flush=True)
        for attempt in range(MOST_FIXES):
            if self.is_whole() or (not self.follow_fix(attempt) and comes_true(self.is_whole, 15)):
                break
        if not comes_true(self.is_whole):
            self.judge.breach("the printed fixes do not bring all instances back")
        self.judge.count_rows()

    def is_whole(self) -> bool:
        return site.commits_return() and not self.site.missing(set(nodes.members()))

    def act(self, command: str, *, insist: bool) -> None:
        before = self.judge.before_action()
        # Only `plan` prints the first line of the preview.
        self.hatui.result_has_forecast = False
        action = self.hatui.act(command, insist=insist)
        preview = action.preview.document
        outcome = action.result.document.get("headline") if action.result.has_run else "not run"
        print(f"    {preview.get('headline')} -> {outcome}", flush=True)
        if action.result.has_run:
            self.taken += 1
            self.judge.after_action(preview, before)
        elif insist and preview.get("consequences"):
            self.judge.breach(f"`{command}` has not run, although it was confirmed")
        else:
            self.judge.after_refusal(command, preview, before)

    def follow_fix(self, number: int) -> bool:
        """Previews each printed fix, and runs one. Returns whether there was one."""
        status = self.hatui.ask("status")
        fixes = []
        for fix in dict.fromkeys(status.printed_fixes()):
            plan = self.hatui.ask("plan", *fix.split()).document
            if plan.get("consequences"):
                self.judge.breach(f"the fix `{fix}` leads to {plan['consequences']}")
            elif plan.get("state") == "ready":
                fixes.append(fix)
            # The cluster can have changed since the status.
            elif plan.get("state") == "refused" and fix in self.hatui.ask("status").printed_fixes():
                self.judge.breach(f"the fix `{fix}` is refused: {plan['headline']}")
        if self.repair_old_primary(status):
            return True
        if fixes:
            print(f"    fix: {fixes[number % len(fixes)]}", flush=True)
            self.act(fixes[number % len(fixes)], insist=False)
        return bool(fixes)

    def repair_old_primary(self, status: Answer) -> bool:
        primaries = [node for node, role in self.site.roles().items() if role == "Promoted"]
        for finding in status.document.get("findings") or []:
            needs_backup = "pg_basebackup" in (finding["help"] or "")
            if finding["rule"] != "old-primary" or (needs_backup and not primaries):
                continue
            node = finding["subject"].split()[-1]
            print(f"    fix: the repair of {node}", flush=True)
            if needs_backup:
                lab.run("copy", node, "rebuild")
            member = next(filter(nodes.runs_pacemaker, nodes.members()))
            for command in TOOL.findall(finding["help"]):
                lab.run("exec", node if command.startswith("rm ") else member, *command.split())
            self.judge.needs_repair.discard(node)
            return True
        return False


def play(run: str, program: Path, suite: str, out: Path, seed: int, steps: int) -> bool:
    """Plays `DATABASE`, `SITE` or `SITE,STEP,STEP...`. Returns whether a law was breached."""
    dice = random.Random(seed)
    name, *script = run.split(",")
    chosen = Site.parse(dice.choice(SITES.get(name, (name,))))
    print(f"{chosen}, seed {seed}", flush=True)
    chosen.start(suite)
    player = Player(chosen, Hatui(program), Judge(chosen))
    player.hatui.forget()
    try:
        player.hatui.ask("cluster", "wait")
        player.play(script or player.draw(dice, steps))
        print(f"  {len(site.acknowledged_times())} rows acknowledged, {len(player.judge.lost)} lost, {len(player.judge.breaches)} breaches")
        for reason, count in player.judge.refusals.items():
            print(f"  {count} not run: {reason}")
    finally:
        player.hatui.ask("status")
        (out / f"{chosen}-{seed}.json").write_text(json.dumps([asdict(answer) for answer in player.hatui.answers], indent=1))
        lab.run("down")
    return bool(player.judge.breaches)
