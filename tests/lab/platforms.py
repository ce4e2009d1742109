#!/usr/bin/python3
"""Stand-ins for the platforms behind real fence agents: Proxmox VE, vCenter, Redfish, IPMI and VirtualBox.

They switch the nodes of a running lab, and a third machine that exists only here. Start it with `lab enter`. It prints `ready`, then
each switching, and ends with its standard input.
"""

import sys

from stand_ins import https, ipmi, virtualbox


def main() -> None:
    https.start()
    ipmi.start()
    with virtualbox.host():
        print("ready", flush=True)
        sys.stdin.read()


if __name__ == "__main__":
    main()
