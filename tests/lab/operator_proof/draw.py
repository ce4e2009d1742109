"""Draws episodes in rounds. A round has each kind of step; conditions and surprises vary its episodes."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import chain
from pathlib import Path
from random import Random

from .kinds import Kinds
from .steps import SCRIPTS, Episode, Mark, Step, read_episodes

ROUND_STEPS = 145
CONDITION_CHANCE = 0.25
SURPRISE_CHANCE = 0.25
INSIST_CHANCE = 0.35
CHOICE = re.compile(r"\(([^()]*)\)")
CONDITIONS = (
    "event drbd-fencing off",
    "event prefer ({active}|{passive})",
    "event maintenance on",
    "node standby {passive}",
    "resource unmanage (web|web-fs|store-clone)",
    "constraint location web prefers {active}=(20|100|INFINITY)",
    "event mount {active}",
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
)


def templates() -> list[Episode]:
    paths = [Path(__file__).with_name("episodes.steps"), *sorted(SCRIPTS.glob("*.steps"))]
    return [episode for path in paths if path.stem != "short" for episode in read_episodes(path)]


def disturbed(episode: Episode, position: int, command: str) -> Episode:
    """After a foreign step, the later ones lose the marks that expect something."""
    unknowable = next((step.unknowable for step in episode[:position] if step.unknowable), None)
    rest = [replace(step, marks=step.marks & {Mark.INSIST}) for step in episode[position:]]
    return [*episode[:position], Step(command, unknowable=unknowable), *rest]


def varied(episode: Episode, random: Random) -> Episode:
    if random.random() < SURPRISE_CHANCE:
        episode = disturbed(episode, random.randint(1, len(episode)), random.choice(SURPRISES))
    if random.random() < CONDITION_CHANCE:
        episode = disturbed(episode, 0, random.choice(CONDITIONS))
    return [decided(step, random) for step in episode]


def decided(step: Step, random: Random) -> Step:
    command = CHOICE.sub(lambda choice: random.choice(choice[1].split("|")), step.command)
    insists = not step.is_event and Mark.HARMLESS not in step.marks and random.random() < INSIST_CHANCE
    return replace(step, command=command.strip(), marks=step.marks | ({Mark.INSIST} if insists else set()))


def draw_round(kinds: Kinds, random: Random) -> list[Episode]:
    deck = templates()
    random.shuffle(deck)
    spare = []
    for episode in list(deck):
        if not kinds.missing_in(chain.from_iterable(other for other in deck if other is not episode)):
            deck.remove(episode)
            spare.append(episode)
    drawn = [varied(episode, random) for episode in deck]
    while spare and sum(map(len, drawn)) < ROUND_STEPS:
        drawn.append(varied(spare.pop(), random))
    random.shuffle(drawn)
    return drawn


def require_all_kinds(kinds: Kinds) -> None:
    if missing := kinds.missing_in(chain.from_iterable(templates())):
        raise SystemExit(f"neither in episodes.steps nor excused in kinds.py: {', '.join(sorted(missing))}")


def draw(kinds: Kinds, seed: int) -> Iterator[Episode]:
    random = Random(seed)
    while True:
        yield from draw_round(kinds, random)
