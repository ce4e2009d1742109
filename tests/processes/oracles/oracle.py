"""Runs commands of pcs and crmsh on a CIB in a file. Their modules are loaded once, because that takes most of their time.

Usage: /usr/bin/python3 oracle.py FOLDER. Each line of the input is JSON with `command` and `cib`; each answer has `cib` or `error`.
The command `validate` checks the CIB against its schema.
"""

import functools
import importlib
import json
import os
import shlex
import sys
import traceback
from pathlib import Path
from typing import Any

etree = importlib.import_module("lxml.etree")


@functools.cache
def schema(name: str) -> Any:
    return etree.RelaxNG(file=f"/usr/share/pacemaker/{name}.rng")


def validate(cib: str) -> dict[str, str]:
    root = etree.fromstring(cib)
    grammar = schema(root.get("validate-with"))
    return {"cib": cib} if grammar.validate(root) else {"error": str(grammar.error_log)}


@functools.cache
def load(tool: str) -> Any:
    if tool == "pcs":
        return importlib.import_module("pcs.app")
    # With this argument, crmsh writes no log file.
    importlib.import_module("crmsh.log").setup_logging(only_help=True)
    return importlib.import_module("crmsh.main")


def exit_code(tool: Any, argv: list[str], file: Path) -> int:
    try:
        if argv[0] == "pcs":
            tool.main(["-f", str(file), *argv[1:]])
            return 0
        sys.argv = argv
        return int(tool.run() or 0)
    except SystemExit as end:
        return 1 if end.code else 0
    except Exception:  # noqa: BLE001 - a crash of the tool is its answer
        traceback.print_exc()
        return 1


def run(command: str, cib: str, file: Path) -> dict[str, str]:
    """Both tools keep their state in global variables, so each command gets a child process."""
    argv = shlex.split(command)
    tool = load(argv[0])
    log = file.with_name("output")
    file.write_text(cib)
    child = os.fork()
    if child == 0:
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(os.open(log, os.O_WRONLY | os.O_CREAT | os.O_TRUNC), 1)
        os.dup2(1, 2)
        code = exit_code(tool, argv, file)
        sys.stdout.flush()
        os._exit(code)
    return {"error": log.read_text()} if os.waitpid(child, 0)[1] else {"cib": file.read_text()}


def main() -> None:
    file = Path(sys.argv[1], "cib.xml")
    # With this variable, no tool of Pacemaker contacts a cluster.
    os.environ.update(CIB_file=str(file), HOME=sys.argv[1], TMPDIR=sys.argv[1])
    for line in sys.stdin:
        request = json.loads(line)
        command = request["command"]
        answer = validate(request["cib"]) if command == "validate" else run(command, request["cib"], file)
        print(json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()
