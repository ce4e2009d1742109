"""Runs hatui as an operator's script would."""

import json
import re
import shlex
import shutil
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from incident_proof import lab

from . import nodes

LIMIT_SECONDS = 90
CLUSTER_CHANGED = 4
TIMED_OUT = (124, 137, -9)
ATTEMPTS = 3
FIX = re.compile(r"(?:^|hatui |: |`)((?:resource|node|cluster|drbd|constraint|property|stonith) [\w =./@-]+|undo)(?:$|[`,;(])")
OFFERED_NODE = re.compile(r"several possible nodes: ([\w-]+)")
Json = dict[str, Any]


@dataclass
class Answer:
    arguments: list[str]
    exit_code: int
    seconds: float
    document: Json
    stderr: str

    @property
    def verdict(self) -> Json:
        return (self.document.get("verdict") or {}) if self.arguments[0] == "run" else {}

    @property
    def has_run(self) -> bool:
        return self.exit_code in TIMED_OUT or self.verdict.get("outcome") not in (None, "not started")

    def printed_fixes(self) -> list[str]:
        remarks = self.document.get("refused", []) + self.document.get("remarks", [])
        texts = [remark["helps"] for remark in remarks]
        texts += [finding["help"] for finding in self.document.get("findings") or []]
        texts += [failover["fix"] for failover in self.document.get("failover") or []]
        texts += self.verdict.get("notes", [])
        return [fix.strip() for text in texts for line in (text or "").splitlines() for fix in FIX.findall(line)]


@dataclass
class Action:
    preview: Answer
    result: Answer


@dataclass
class Hatui:
    program: Path
    folder: Path = lab.DIRECTORY / "operator-state"
    answers: list[Answer] = field(default_factory=list)
    result_has_forecast: bool = False

    def forget(self) -> None:
        self.answers.clear()
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir()

    def command(self, folder: Path) -> list[str]:
        nodes.update_routes()
        environment = ["env", f"XDG_STATE_HOME={folder}", f"XDG_CONFIG_HOME={folder}", "LC_ALL=C.UTF-8"]
        login = ["--ssh-config", str(lab.DIRECTORY / "ssh/config"), "--node", ",".join(nodes.members())]
        return [*nodes.in_switch_network(), *environment, str(self.program), *login]

    def ask(self, *arguments: str) -> Answer:
        command = ["timeout", "-k", "10", str(LIMIT_SECONDS), *self.command(self.folder), *arguments, "--json"]
        began = time.monotonic()
        result = subprocess.run(
            command,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        document = json.loads(result.stdout) if result.stdout.startswith("{") else {}
        answer = Answer(list(arguments), result.returncode, time.monotonic() - began, document, result.stderr)
        self.answers.append(answer)
        return answer

    def act(self, command: str, *, insist: bool) -> Action:
        words = shlex.split(command)
        if words[0] == "edit":
            (self.folder / "changes").write_text(command.removeprefix("edit ").replace("; ", "\n"))
            words = ["edit", str(self.folder / "changes")]
        for _ in range(ATTEMPTS):
            action = self.preview_and_run(words, insist=insist)
            # A consequence can end between the preview and the run, which then refuses its name.
            has_ended = bool(action.preview.document.get("consequences")) and action.result.document.get("consequences") == []
            if offered := OFFERED_NODE.search(action.result.stderr):
                words.append(offered[1])
            elif action.result.exit_code != CLUSTER_CHANGED and (action.result.has_run or not has_ended):
                break
        return action

    def preview_and_run(self, words: list[str], *, insist: bool) -> Action:
        # These commands can lack a simulation, and then only `plan` prints what they announce.
        needs_plan = not self.result_has_forecast or words[0] in ("cluster", "drbd")
        first = self.ask("plan", *words) if needs_plan else self.ask("run", "--yes", *words)
        consequences = first.document.get("consequences") or []
        is_wanted = insist if consequences else first.document.get("state") == "ready"
        if first.has_run or not is_wanted:
            return Action(first, first)
        names = first.document["confirm"]
        options = ["--confirm", names] if names else []
        if first.document["danger"] == "statement":
            options += ["--i-know-what-this-does", "--seen-powered-off"]
        result = self.ask("run", "--yes", *options, *words)
        self.result_has_forecast |= result.has_run and bool(result.document.get("forecast"))
        return Action(first, result)
