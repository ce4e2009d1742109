"""Asks hatui for the preview of a case."""

import json
import os
import shlex
import socket
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from .cases import Case
from .cib import Cib

# hatui sets its own PATH for the tools. Without the network, a daemon of this host cannot be reached.
MOUNTS = 'for tool in corosync-*; do mount --bind "$tool" "/usr/sbin/$tool"; done; mount -t tmpfs none /etc/corosync; exec "$@"'
WITH_STUBS = ["unshare", "--map-root-user", "--mount", "--net", "sh", "-ec", MOUNTS, "sh"]


def quorum_status(members: list[str], up: list[str], ids: dict[str, str]) -> str:
    """What `corosync-quorumtool -s` prints on the first node that is up."""
    rows = "".join(f"{ids[node]:>10}          1 {node}{' (local)' if node == up[0] else ''}\n" for node in up)
    return f"""Quorum information
------------------
Quorum provider:  corosync_votequorum
Nodes:            {len(up)}
Node ID:          {ids[up[0]]}
Ring ID:          1.12
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   {len(members)}
Highest expected: {len(members)}
Total votes:      {len(up)}
Quorum:           {len(members) // 2 + 1}
Flags:            Quorate

Membership information
----------------------
    Nodeid      Votes Name
{rows}"""


def link_status(up: list[str], ids: dict[str, str]) -> str:
    """What `corosync-cfgtool -s` prints there."""
    rows = "".join(f"\t\tnodeid: {ids[node]}:\t{'localhost' if node == up[0] else 'connected'}\n" for node in up)
    return f"Local node ID {ids[up[0]]}, transport knet\nLINK ID 0 udp\n\taddr\t= 127.0.0.1\n\tstatus:\n{rows}"


def corosync_ids(cib: Cib) -> dict[str, str]:
    """Old CIBs have names or UUIDs as the ids of their nodes."""
    nodes = enumerate(cib.root.findall("configuration/nodes/node"), start=1001)
    return {node.attrib["uname"]: node.attrib["id"] if node.attrib["id"].isdigit() else str(spare) for spare, node in nodes}


def preview(hatui: Path, case: Case) -> dict[str, Any]:
    """The JSON of `hatui plan`.

    A CIB records no votes. So where they decide, this host acts as a node: Pacemaker's tools read the file, and those of Corosync
    are stubs.
    """
    with tempfile.TemporaryDirectory() as name:
        home = Path(name)
        file = home / "cib.xml"
        case.cib.write(file)
        variables = {"PATH": os.environ["PATH"], "HOME": name, "TZ": "UTC"}
        argv = [str(hatui), "plan", "--json", "--wait", "120", *case.action]
        if case.voters:
            members, up = case.voters
            ids = corosync_ids(case.cib)
            outputs = {"quorumtool": quorum_status(members, up, ids), "cfgtool": link_status(up, ids), "cmapctl": ""}
            for tool, output in outputs.items():
                (home / f"corosync-{tool}").write_text(f"#!/bin/sh\nprintf %s {shlex.quote(output)}\n")
                (home / f"corosync-{tool}").chmod(0o755)
            # With the second variable, `crm_node -n` needs no daemon.
            variables |= {"CIB_file": str(file), "OCF_RESKEY_CRM_meta_on_node": up[0]}
            argv = [*WITH_STUBS, *argv, "--node", socket.gethostname()]
        else:
            argv += ["--from", str(file)]
        result = subprocess.run(
            argv, cwd=home, env=variables, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
        )
    return dict(json.loads(result.stdout)) if result.stdout else {"error": result.stderr}
