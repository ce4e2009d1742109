"""hatui on a lab of two nodes, and what the cluster itself says about its changes."""

import json
import os
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

from incident_proof import lab

NODES = lab.NODES[:2]
STATE = lab.DIRECTORY / "edit-state"
SECRETS = {"OLD_SECRET": "lab-fence-password", "NEW_SECRET": "another-fence-password"}
OPERATION = re.compile(r"Result of (start|stop|reload)(?:-agent)? operation for (\S+) on")


def require(condition: object, message: str) -> None:
    if not condition:
        raise lab.LabError(message)


def require_no_secret(text: str) -> None:
    require(not any(secret in text for secret in SECRETS.values()), f"a secret in: {text}")


def ssh_config() -> str:
    return lab.run("ssh-config").decode().strip()


@dataclass
class Hatui:
    program: str
    login: tuple[str, ...] = ("--node", NODES[0])

    def command(self, *arguments: str) -> list[str]:
        return [self.program, "--ssh-config", ssh_config(), *self.login, *arguments]

    def start(self, *arguments: str) -> "subprocess.Popen[str]":
        environment = os.environ | SECRETS | {"XDG_STATE_HOME": str(STATE), "XDG_CONFIG_HOME": str(STATE)}
        return subprocess.Popen(
            self.command(*arguments, "--json"),
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        )

    def run(self, *action: str) -> None:
        result = result_of(self.start("run", "--yes", *action))
        require(outcome(result) == "done", f"{action}: {result}")


def result_of(process: "subprocess.Popen[str]") -> dict[str, Any]:
    output, errors = process.communicate(timeout=300)
    require_no_secret(output + errors)
    require(output, f"exit {process.returncode}: {errors}")
    return dict(json.loads(output))


def outcome(result: dict[str, Any]) -> str:
    return str(result["verdict"]["outcome"] if result["verdict"] else result["state"])


def configuration() -> str:
    """The configuration in a canonical form, without the empty sets that crm_resource leaves."""
    text = ElementTree.canonicalize(lab.shell(NODES[0], "cibadmin -Q -o configuration").decode(), strip_text=True)
    return re.sub(r'<meta_attributes id="[^"]*"></meta_attributes>', "", text)


class OperationLog:
    """The operations that the nodes have logged since this object was created."""

    def __init__(self) -> None:
        paths = [Path(lab.run("log", node).decode().split()[-1]) for node in NODES]
        self.sizes = {path: path.stat().st_size for path in paths}

    def read(self) -> set[str]:
        text = "".join(path.read_bytes()[size:].decode(errors="replace") for path, size in self.sizes.items())
        return {f"{task} {resource}" for task, resource in OPERATION.findall(text)}
