"""One run as a line: `CLUSTER | RUN | TROUBLES`. Reads such lines, and draws them."""

from dataclasses import dataclass
from pathlib import Path
from random import Random

from breakage_proof.faults import GARBAGE
from breakage_proof.services import NGINX

SCRIPTS = Path(__file__).parent / "scripts"
SERVERS = ("nginx", "paf")
CLUSTER_WORDS = ("nodes=2", "nodes=3", "qdevice", "drbd", "prefers", "fragile", "levels", "shutdown-lock", "graceful", "strict", *SERVERS)
# The fault `application` needs a unit of systemd.
FAULTS = ("move", "fence-passive", "fence-active", "power", "corosync", "link", "split")
SPARES_NODES = ("link", "move")
# With the word of the clusters on which a drill must leave it out: see docs/reference/drill.md.
OBSTACLES = {"move": "prefers", "power": "qdevice"}
ACTIONS = ("restart", "move", "standby", "fence")
OLD_NGINX = "/usr/lib/nginx.old"
ANSWER, FAILING_ANSWER = "return 200", "return 500"
# What an upgrade can do to a server. These commands need a cluster with `nginx`.
MISHAPS = {
    "break-service": f"echo '{GARBAGE} on;' >>{NGINX.configuration}",
    "fail-requests": f"sed -i 's/{ANSWER}/{FAILING_ANSWER}/' {NGINX.configuration}",
    "start-service": f"nginx -c {NGINX.configuration}",
    "crash-service": f"[ -e {OLD_NGINX} ] || {{ mv /usr/sbin/nginx {OLD_NGINX}; cp /root/nginx.new /usr/sbin/nginx; }}",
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
LOST_CONTROL = ("hang", "hangup", "kill")
# These can also happen to an action.
ACCIDENTS = ("cancel", "cancel-twice", "interrupt", *LOST_CONTROL, "crash", "late-crash")
EVENTS = ("lost-link", "second-operator", *ACCIDENTS)
# With the word of the clusters that can have it.
SPECIAL = {"lost-qnetd": "qdevice", "broken-level": "levels"}
LATEST_SECONDS = 20
# The steps of a rolling run, by the line that hatui prints when one begins.
STEPS = {
    "standby": "in standby",
    "stop": "stop",
    "command": "run sh",
    "start": "(start|reboot,|waiting until Corosync)",
    "online": "end standby",
    "soak": r"wait \d+ s",
}
# How many steps hatui prints, at least, for each action, and for a rolling run.
STEP_COUNTS = {"restart": 5, "move": 4, "standby": 3, "fence": 3, "rolling": 36}
ACTIONS_ON_A_CLUSTER = 5


@dataclass(frozen=True)
class Trouble:
    name: str
    # Seconds after hatui has printed its preview; `None`: as hatui starts.
    delay: float | None = None
    # With a step, the delay counts from its first line. A number is the step that hatui prints in that place.
    step: str = ""

    @staticmethod
    def parse(word: str) -> "Trouble":
        name, _, moment = word.partition("@")
        step, _, delay = moment.rpartition("+")
        return Trouble(name, float(delay) if delay else None, step)

    def __str__(self) -> str:
        return self.name if self.delay is None else f"{self.name}@{self.step}{'+' if self.step else ''}{self.delay:g}"


@dataclass(frozen=True)
class Scenario:
    cluster: tuple[str, ...]
    # `drill FAULT...`, `rolling COMMAND REBOOT` or `action ACTION`
    run: tuple[str, ...]
    troubles: tuple[Trouble, ...]

    @staticmethod
    def parse(line: str) -> "Scenario":
        cluster, run, troubles, *_ = (tuple(part.split()) for part in f"{line}||".split("|"))
        scenario = Scenario(cluster, run, tuple(map(Trouble.parse, troubles)))
        is_drill = scenario.is_drill and len(run) > 1 and set(run[1:]) <= set(FAULTS)
        is_rolling = run in [("rolling", command, reboot) for command in COMMANDS for reboot in REBOOTS]
        are_known = set(cluster) <= set(CLUSTER_WORDS) and all(one.name in (*SWITCHES, *EVENTS, *SPECIAL) for one in scenario.troubles)
        if not (are_known and (is_drill or is_rolling or run in [("action", action) for action in ACTIONS])):
            raise SystemExit(f"neither a script nor a run: {line}")
        if (is_drill and set(SERVERS) & set(cluster)) or (run[1] in MISHAPS and "nginx" not in cluster):
            raise SystemExit(f"`nginx` and `paf` are not for drills, and {', '.join(MISHAPS)} need `nginx`: {line}")
        return scenario

    def __str__(self) -> str:
        return " | ".join(" ".join(map(str, part)) for part in (self.cluster, self.run, self.troubles) if part)

    @property
    def is_drill(self) -> bool:
        return self.run[:1] == ("drill",)

    @property
    def is_action(self) -> bool:
        return self.run[:1] == ("action",)

    @property
    def faults(self) -> set[str]:
        """Those of a drill that its cluster allows."""
        return {fault for fault in self.run[1:] if self.is_drill and OBSTACLES.get(fault) not in self.cluster}

    @property
    def does_damage(self) -> bool:
        """Whether the run itself breaks something, so that it must stop."""
        if self.is_drill:
            return "fragile" in self.cluster and not self.faults <= set(SPARES_NODES)
        if self.is_action:
            return False
        _, command, reboot = self.run
        if command in ("fail", "break-service", "crash-service", "fail-requests"):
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


def draw(seed: int, count: int, server: str | None) -> list[Scenario]:
    """Drills and rolling runs alternate. With a real server, all are rolling runs, and each has a mishap."""
    random = Random(seed)
    if server:
        return [draw_upgrade(random, server) for _ in range(count)]
    return [draw_one(random, is_drill=number % 2 == 0) for number in range(count)]


def draw_cluster(random: Random, server: str) -> tuple[str, ...]:
    return (random.choice(("nodes=2", "nodes=2", "nodes=3")), *(["drbd"] if server == "nginx" and random.choice((0, 1)) else []), server)


def draw_upgrade(random: Random, server: str) -> Scenario:
    cluster = draw_cluster(random, server)
    name = random.choice([*ACCIDENTS, "crash", *(["crash-service"] * 2 if server == "nginx" else [])])
    if name in COMMANDS:
        return Scenario(cluster, ("rolling", name, "never"), ())
    cluster += ("strict",) if name == "crash" and random.choice((0, 1)) else ()
    return Scenario(cluster, ("rolling", "idle", random.choice(REBOOTS)), (draw_trouble(random, name, is_drill=False),))


def draw_actions(seed: int, count: int, server: str | None) -> list[Scenario]:
    """Each action has one accident. All accidents occur before one is repeated."""
    random = Random(seed)
    scenarios: list[Scenario] = []
    deck: list[str] = []
    while len(scenarios) < count:
        cluster = draw_cluster(random, server or random.choice(SERVERS))
        for _ in range(ACTIONS_ON_A_CLUSTER):
            deck = deck or random.sample(ACCIDENTS, len(ACCIDENTS))
            (action,) = random.choices(ACTIONS, (4, 4, 2, 1))
            trouble = Trouble(deck.pop(), random.choice((0, 0, 0.3, 0.6, 1)), str(random.randint(1, STEP_COUNTS[action])))
            scenarios.append(Scenario(cluster, ("action", action), (trouble,)))
    return scenarios[:count]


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
    names = [*EVENTS, *random.choices(list(SWITCHES), k=4)] if is_drill else list(EVENTS)
    names += [name for name, word in SPECIAL.items() if word in cluster and (is_drill or word != "levels")] * 2
    chosen = dict.fromkeys(random.sample(names, random.choice((0, 1, 1, 2))))
    if chosen.keys() <= SWITCHES.keys():
        chosen = dict.fromkeys(list(chosen)[:1])
    return Scenario(tuple(cluster), run, tuple(draw_trouble(random, name, is_drill=is_drill) for name in chosen))


def draw_trouble(random: Random, name: str, *, is_drill: bool) -> Trouble:
    is_at_start = name in (*SWITCHES, "broken-level") or (name == "second-operator" and random.choice((True, False)))
    if not (is_at_start or is_drill):
        delay = random.randint(0, 3)
        named, numbered = random.choice(list(STEPS)), str(random.randint(1, STEP_COUNTS["rolling"]))
        return Trouble(name, delay, random.choice((named, numbered)))
    return Trouble(name, None if is_at_start else random.randint(1, LATEST_SECONDS))
