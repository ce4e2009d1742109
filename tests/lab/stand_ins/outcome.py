"""What a tool on the ssh host prints, and its exit code."""

from dataclasses import dataclass


@dataclass
class Outcome:
    code: int = 0
    stdout: str = ""
    stderr: str = ""
