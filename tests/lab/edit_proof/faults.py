"""A second writer, a lost connection and a kill, before and after each of the two patches of a deletion."""

import subprocess
from pathlib import Path

from incident_proof import lab

from .cluster import NODES, STATE, Hatui, configuration, outcome, require, result_of

POINTS = ("before-1", "after-1", "before-2", "after-2")
DELETED = POINTS[-1]
JOURNAL = STATE / "hatui/journal.jsonl"


def deletion_paused_at(hatui: Hatui, point: str) -> "subprocess.Popen[str]":
    script = f"""
        [ -e /usr/local/lib/cibadmin ] || {{ mv /usr/sbin/cibadmin /usr/local/lib; cat >/usr/sbin/cibadmin; }}
        chmod 755 /usr/sbin/cibadmin
        rm -rf /run/pause; mkdir /run/pause; mkfifo /run/pause/next; echo {point} >/run/pause/at
    """
    lab.shell(NODES[0], script, stdin=Path(__file__).with_name("cibadmin").read_bytes())
    process = hatui.start("run", "--yes", "resource", "delete", "batch")
    lab.shell(NODES[0], "timeout 90 sh -c 'until [ -e /run/pause/reached ]; do sleep 0.1; done'")
    return process


def resume(how: str) -> None:
    lab.shell(NODES[0], f": >/run/pause/at; echo {how} >/run/pause/next")


def require_restored(hatui: Hatui, point: str, before: str) -> None:
    if point == DELETED:
        hatui.run("undo")
    require(configuration() == before, "the configuration is not as before")
    left = result_of(hatui.start("plan", "undo"))
    require("no change left" in left["headline"], f"left to undo: {left['title']}")
    lab.run("settle")
    require(b"running on" in lab.shell(NODES[0], "crm_resource --locate -r batch"), "batch does not run")


def second_writer(hatui: Hatui, point: str) -> str:
    before = configuration()
    process = deletion_paused_at(hatui, point)
    lab.shell(NODES[1], "crm_attribute --name batch-limit --update 7")
    resume("continue")
    result = result_of(process)
    require(outcome(result) == ("done" if point == DELETED else "failed"), str(result))
    require(point.startswith("after") or "exit 103" in str(result), f"the daemon has not refused the patch: {result}")
    lab.shell(NODES[1], "crm_attribute --name batch-limit --query; crm_attribute --name batch-limit --delete")
    require_restored(hatui, point, before)
    return str(result["verdict"]["notes"])


def lost_connection(hatui: Hatui, point: str) -> str:
    before = configuration()
    process = deletion_paused_at(hatui, point)
    resume("disconnect")
    result = result_of(process)
    is_deleted = point.startswith("after")
    require(outcome(result) == ("done, with warnings" if is_deleted else "failed"), str(result))
    require_restored(hatui, DELETED if is_deleted else point, before)
    return str(result["verdict"]["notes"])


def kill(hatui: Hatui, point: str) -> str:
    before = configuration()
    process = deletion_paused_at(hatui, point)
    process.kill()
    process.wait()
    resume("exit")
    require('"resource":"batch"' in JOURNAL.read_text(), "the stop is not in the journal")
    JOURNAL.unlink()
    if point in ("after-1", "before-2"):
        # This is the command that the next monitor offers for that line.
        lab.shell(NODES[0], "crm_resource -r batch --meta -d target-role")
    require_restored(hatui, point, before)
    return "restored"


def failing_start(hatui: Hatui) -> str:
    before = configuration()
    result = result_of(hatui.start("run", "--yes", "resource create broken ocf:pacemaker:Dummy state=/missing/state"))
    require(outcome(result) == "failed", str(result))
    lab.run("settle")
    require_restored(hatui, DELETED, before)
    return str(result["verdict"]["notes"])
