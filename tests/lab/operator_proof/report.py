"""The lines of a run, the files of each breach, and the summary."""

import json
import time
from dataclasses import asdict, dataclass, field
from pathlib import Path

from .cluster import Cluster
from .hatui import Answer
from .kinds import Kinds
from .laws import Breach
from .steps import Episode, Step
from .truth import Truth


@dataclass
class Played:
    step: Step
    seconds: float
    answers: list[Answer]
    truth: Truth
    breaches: list[Breach]
    cib_before: str
    log: str
    screen: str
    times: str
    views: dict[str, str]


@dataclass
class Report:
    folder: Path
    kinds: Kinds
    began: float = field(default_factory=time.monotonic)
    steps: list[Step] = field(default_factory=list)
    effective: list[Step] = field(default_factory=list)
    clusters: set[Cluster] = field(default_factory=set)
    changing: int = 0
    compared: int = 0
    comparing_seconds: float = 0
    breached: list[int] = field(default_factory=list)

    @property
    def seconds(self) -> float:
        return time.monotonic() - self.began

    @property
    def has_too_few_comparisons(self) -> bool:
        """Law (m) holds trivially where the cluster never rests."""
        return self.compared * 2 < len(self.steps)

    def add_comparison(self, seconds: float, *, is_judged: bool) -> None:
        self.compared += is_judged
        self.comparing_seconds += seconds

    def add(self, episode: Episode, played: Played) -> None:
        """Counts the last step of an episode."""
        step = episode.steps[-1]
        self.clusters.add(episode.cluster)
        self.steps.append(step)
        self.changing += played.truth.is_change
        if step.is_event or any(answer.has_run for answer in played.answers):
            self.effective.append(step)
        with (self.folder / "all.steps").open("a") as file:
            file.write(f"\n{episode.cluster}\n{step}\n" if len(episode.steps) == 1 else f"{step}\n")
        line = f"{len(self.steps):3} {played.seconds:5.1f} s {'*' if played.truth.is_change else ' '} {played.step}"
        for last in played.answers[-1:]:
            headline = last.document.get("headline") or last.document.get("outlook") or last.stderr.partition("\n")[0]
            line += f" -> exit {last.exit_code}: {headline}"
        print(line, flush=True)
        if played.breaches:
            self.breached.append(len(self.steps))
            self.save(episode, played)

    def save(self, episode: Episode, played: Played) -> None:
        folder = self.folder / f"breach-{len(self.steps):03}"
        folder.mkdir(exist_ok=True)
        lines = [f"# {breach}".replace("\n", " ") for breach in played.breaches] + list(map(str, [episode.cluster, *episode.steps]))
        (folder / "replay.steps").write_text("\n".join(lines) + "\n")
        (folder / "hatui.json").write_text(json.dumps([asdict(answer) for answer in played.answers], indent=1))
        (folder / "truth.json").write_text(json.dumps(asdict(played.truth), indent=1, default=sorted))
        (folder / "cib-before.xml").write_text(played.cib_before)
        (folder / "cluster.log").write_text(played.log)
        (folder / "screen.txt").write_text(played.screen)
        (folder / "times.jsonl").write_text(played.times)
        (folder / "views.txt").write_text("".join(f"==== {view}\n{text}\n" for view, text in played.views.items()))
        print(f"BREACH {folder}", *lines, sep="\n      ", flush=True)

    def summary(self) -> str:
        count = len(self.steps)
        wanted = self.kinds.missing_in([])
        missing = self.kinds.missing_in(self.steps)
        never_run = self.kinds.missing_in(self.effective) - missing
        return (
            f"{count} steps on {len(self.clusters)} clusters in {self.seconds:.0f} s, {self.changing} changed the cluster\n"
            f"kinds: {len(wanted - missing)} of {len(wanted)}; drawn but never run: {', '.join(sorted(never_run)) or 'none'}\n"
            f"views compared after {self.compared} steps, in {self.comparing_seconds:.0f} s\n"
            f"steps with a breach: {len(self.breached)}; steps since the last: {count - max(self.breached, default=0)}"
        )
