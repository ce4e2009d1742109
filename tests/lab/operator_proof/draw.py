"""Draws episodes in rounds, and their clusters. A round has each kind of step; conditions and surprises vary its episodes."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from random import Random

from .cluster import Cluster
from .kinds import Kinds
from .steps import SCRIPTS, Episode, Mark, Step, read_episodes

ROUND_STEPS = 145
# The steps on one cluster: from the round, and with those from clusters.steps.
DEALT_STEPS = 6
CLUSTER_STEPS = 14
CONDITION_CHANCE = 0.25
SURPRISE_CHANCE = 0.25
INSIST_CHANCE = 0.35
CHOICE = re.compile(r"\(([^()]*)\)")
# The names that only a cluster with DRBD has.
DRBD_NAMES = re.compile(r"\b(web|store|drbd|mount|start-job|prefer)\b")
CONDITIONS = (
    "event drbd-fencing off",
    "event prefer ({active}|{passive})",
    "event maintenance on",
    "node standby {passive}",
    "resource unmanage (web|web-fs|store-clone)",
    "constraint location web prefers {active}=(20|100|INFINITY)",
    "event mount {active}",
    "event start-job {active}",
    "cluster stop {other}",
    "event crash (batch|web-app)",
)
SURPRISES = (
    "event power-cut ({active}|{active}|{passive})",
    "event standby {active}",
    "node standby ({active}|{passive})",
    "resource move web",
    "resource restart (web|web-ip|store-clone)",
    "resource (cleanup|refresh)",
    "resource stop (web|store-clone)",
    "fix",
    "resource restart {service}",
    "event split ({active}|{passive})",
)


def general_episodes() -> list[Episode]:
    return read_episodes(Path(__file__).with_name("clusters.steps"))


def templates() -> list[Episode]:
    paths = [Path(__file__).with_name("episodes.steps"), *sorted(SCRIPTS.glob("*.steps"))]
    return [episode for path in paths if path.stem != "short" for episode in read_episodes(path)]


def steps_of(episodes: Iterable[Episode]) -> list[Step]:
    return [step for episode in episodes for step in episode.steps]


def disturbed(steps: list[Step], position: int, command: str) -> list[Step]:
    """After a foreign step, the later ones lose the marks that expect something."""
    unknowable = next((step.unknowable for step in steps[:position] if step.unknowable), None)
    rest = [replace(step, marks=step.marks & {Mark.INSIST}) for step in steps[position:]]
    return [*steps[:position], Step(command, unknowable=unknowable), *rest]


def varied(episode: Episode, cluster: Cluster, random: Random) -> Episode:
    def one_of(commands: Iterable[str]) -> str:
        return random.choice([command for command in commands if "drbd" in cluster or not DRBD_NAMES.search(command)])

    steps = episode.steps
    if random.random() < SURPRISE_CHANCE:
        steps = disturbed(steps, random.randint(1, len(steps)), one_of(SURPRISES))
    if random.random() < CONDITION_CHANCE:
        steps = disturbed(steps, 0, one_of(CONDITIONS))
    service = random.choice(cluster.services)
    return Episode(cluster, [decided(step, service, random) for step in steps])


def decided(step: Step, service: str, random: Random) -> Step:
    command = CHOICE.sub(lambda choice: random.choice(choice[1].split("|")), step.command).replace("{service}", service)
    insists = not step.is_event and Mark.HARMLESS not in step.marks and random.random() < INSIST_CHANCE
    return replace(step, command=command.strip(), marks=step.marks | ({Mark.INSIST} if insists else set()))


def draw_round(kinds: Kinds, random: Random) -> list[Episode]:
    deck = templates()
    random.shuffle(deck)
    spare = []
    for episode in list(deck):
        if not kinds.missing_in(steps_of(other for other in deck if other is not episode)):
            deck.remove(episode)
            spare.append(episode)
    while spare and len(steps_of(deck)) < ROUND_STEPS:
        deck.append(spare.pop())
    random.shuffle(deck)
    return deck


def deal(deck: list[Episode], cluster: Cluster, dealt: list[Episode], steps: int) -> None:
    """Moves the episodes that the cluster can play from the deck, until there are that many steps."""
    for episode in list(deck):
        if len(steps_of(dealt)) < steps and episode.cluster.words <= cluster.words:
            deck.remove(episode)
            dealt.append(episode)


def require_all_kinds(kinds: Kinds) -> None:
    if missing := kinds.missing_in(steps_of(templates())):
        raise SystemExit(f"neither in episodes.steps nor excused in kinds.py: {', '.join(sorted(missing))}")


def draw(kinds: Kinds, seed: int) -> Iterator[Episode]:
    random = Random(seed)
    deck: list[Episode] = []
    while True:
        deck = deck or draw_round(kinds, random)
        general = general_episodes()
        random.shuffle(general)
        cluster = random.choice([deck, general])[0].cluster.completed(random)
        dealt: list[Episode] = []
        deal(deck, cluster, dealt, DEALT_STEPS)
        deal(general, cluster, dealt, CLUSTER_STEPS)
        random.shuffle(dealt)
        yield from (varied(episode, cluster, random) for episode in dealt)
