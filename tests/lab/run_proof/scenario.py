"""One run as a line: `CLUSTER | RUN | TROUBLES`. Reads such lines, and draws them."""

from dataclasses import dataclass
from pathlib import Path
from random import Random

from breakage_proof.faults import GARBAGE
from breakage_proof.services import NGINX

SCRIPTS = Path(__file__).parent / "scripts"
CLUSTER_WORDS = ("nodes=2", "nodes=3", "qdevice", "drbd", "prefers", "fragile", "levels", "shutdown-lock", "graceful", "nginx")
# The fault `application` needs a unit of systemd.
FAULTS = ("move", "fence-passive", "fence-active", "power", "corosync", "link", "split")
SPARES_NODES = ("link", "move")
# With the word of the clusters on which a drill must leave it out: see docs/reference/drill.md.
OBSTACLES = {"move": "prefers", "power": "qdevice"}
# What an upgrade can do to a server. These commands need a cluster with `nginx`.
MISHAPS = {
    "break-service": f"echo '{GARBAGE} on;' >>{NGINX.configuration}",
    "start-service": f"nginx -c {NGINX.configuration}",
}
# What an upgrade of packages can do to a node.
COMMANDS = {
    "idle": "sleep 4",
    "long": "sleep 12",
    "start-pacemaker": "sleep 4; systemctl start pacemaker",
    "restart-corosync": "sleep 4; systemctl restart corosync",
    "start-and-stop": "systemctl start pacemaker; sleep 6; systemctl stop corosync",
    "ask-for-reboot": "touch /run/reboot-required",
    "fail": "exit 1",
    **MISHAPS,
}
REBOOTS = ("never", "if-needed", "always")
# With the fault of the lab's power switch.
SWITCHES = {"slow-switch": "delay=8", "failing-reboot": "noreboot", "dead-switch": "fail"}
EVENTS = ("lost-link", "second-operator", "kill", "interrupt")
# With the word of the clusters that can have it.
SPECIAL = {"lost-qnetd": "qdevice", "broken-level": "levels"}
LATEST_SECONDS = 20
# The steps of a rolling run, by the line that hatui prints when one begins.
STEPS = {"standby": "in standby", "stop": "stop", "command": "run sh", "start": "(start|wait until)", "online": "end standby"}


@dataclass(frozen=True)
class Trouble:
    name: str
    # Seconds after hatui has printed its preview; `None`: as hatui starts.
    delay: int | None = None
    # With a step, the delay counts from its first line.
    step: str = ""

    @staticmethod
    def parse(word: str) -> "Trouble":
        name, _, moment = word.partition("@")
        step, _, delay = moment.rpartition("+")
        return Trouble(name, int(delay) if delay else None, step)

    def __str__(self) -> str:
        return self.name if self.delay is None else f"{self.name}@{self.step}{'+' if self.step else ''}{self.delay}"


@dataclass(frozen=True)
class Scenario:
    cluster: tuple[str, ...]
    # `drill FAULT...` or `rolling COMMAND REBOOT`
    run: tuple[str, ...]
    troubles: tuple[Trouble, ...]

    @staticmethod
    def parse(line: str) -> "Scenario":
        cluster, run, troubles, *_ = (tuple(part.split()) for part in f"{line}||".split("|"))
        scenario = Scenario(cluster, run, tuple(map(Trouble.parse, troubles)))
        is_drill = scenario.is_drill and len(run) > 1 and set(run[1:]) <= set(FAULTS)
        is_rolling = run in [("rolling", command, reboot) for command in COMMANDS for reboot in REBOOTS]
        are_known = set(cluster) <= set(CLUSTER_WORDS) and all(one.name in (*SWITCHES, *EVENTS, *SPECIAL) for one in scenario.troubles)
        if not (are_known and (is_drill or is_rolling)):
            raise SystemExit(f"neither a script nor a run: {line}")
        if (is_drill and "nginx" in cluster) or (run[1] in MISHAPS and "nginx" not in cluster):
            raise SystemExit(f"`nginx` is only for rolling runs, and {' and '.join(MISHAPS)} need it: {line}")
        return scenario

    def __str__(self) -> str:
        return " | ".join(" ".join(map(str, part)) for part in (self.cluster, self.run, self.troubles) if part)

    @property
    def is_drill(self) -> bool:
        return self.run[:1] == ("drill",)

    @property
    def faults(self) -> set[str]:
        """Those of a drill that its cluster allows."""
        return {fault for fault in self.run[1:] if self.is_drill and OBSTACLES.get(fault) not in self.cluster}

    @property
    def does_damage(self) -> bool:
        """Whether the run itself breaks something, so that it must stop."""
        if self.is_drill:
            return "fragile" in self.cluster and not self.faults <= set(SPARES_NODES)
        _, command, reboot = self.run
        if command in ("fail", "break-service"):
            return True
        if reboot == "always" or (command, reboot) == ("ask-for-reboot", "if-needed"):
            return "fragile" in self.cluster
        return command == "start-service"

    def has(self, *troubles: str) -> bool:
        return any(trouble.name in troubles for trouble in self.troubles)


def read_script(name: str) -> list[Scenario]:
    files = [] if "|" in name else [path for path in (Path(name), SCRIPTS / f"{name}.runs") if path.is_file()]
    lines = files[0].read_text().splitlines() if files else [name]
    return [Scenario.parse(line) for line in lines if line.strip() and not line.startswith("#")]


def draw(seed: int, count: int) -> list[Scenario]:
    """Drills and rolling runs alternate."""
    random = Random(seed)
    return [draw_one(random, is_drill=number % 2 == 0) for number in range(count)]


def draw_one(random: Random, *, is_drill: bool) -> Scenario:
    # The algorithm ffsplit is for an even number of nodes.
    cluster = random.choice(("nodes=2", "nodes=2 qdevice", "nodes=3")).split()
    shares = {"drbd": 0.5, "prefers": 0.3, "fragile": 0.25, "levels": 0.4, "shutdown-lock": 0.3, "graceful": 0.4}
    cluster += [word for word, share in shares.items() if random.random() < share]
    if is_drill:
        run = ("drill", *sorted(random.sample(FAULTS, random.choice((1, 1, 2))), key=FAULTS.index))
    else:
        run = ("rolling", random.choice([*COMMANDS, *MISHAPS]), random.choice(REBOOTS))
    if run[1] in MISHAPS:
        cluster = [*(word for word in cluster if word != "graceful"), "nginx"]
    # A rolling run does not use the switches.
    names = [*EVENTS, random.choice(list(SWITCHES)), random.choice(list(SWITCHES))] if is_drill else list(EVENTS)
    names += [name for name, word in SPECIAL.items() if word in cluster and (is_drill or word != "levels")] * 2
    chosen = dict.fromkeys(random.sample(names, random.choice((0, 1, 1, 2))))
    if chosen.keys() <= SWITCHES.keys():
        chosen = dict.fromkeys(list(chosen)[:1])
    return Scenario(tuple(cluster), run, tuple(draw_trouble(random, name, is_drill=is_drill) for name in chosen))


def draw_trouble(random: Random, name: str, *, is_drill: bool) -> Trouble:
    is_at_start = name in (*SWITCHES, "broken-level") or (name == "second-operator" and random.choice((True, False)))
    if not (is_at_start or is_drill):
        return Trouble(name, random.randint(0, 3), random.choice(list(STEPS)))
    return Trouble(name, None if is_at_start else random.randint(1, LATEST_SECONDS))
