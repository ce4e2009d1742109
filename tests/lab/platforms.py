#!/usr/bin/python3
"""Stand-ins for the platforms behind real fence agents: Proxmox VE, vCenter, Redfish, IPMI, VirtualBox and libvirt.

They switch the nodes of a running lab, and a third machine that exists only here. Start it with `lab enter`. It prints `ready`, then
each switching, and ends with its standard input.

Usage: platforms.py [NAME[:FAULT]...]...    gives a machine its faults; a new name adds a machine
"""

import sys

from stand_ins import https, ipmi, machines, ssh_host


def main() -> None:
    for argument in sys.argv[1:]:
        machines.define(argument)
    https.start()
    ipmi.start()
    with ssh_host.host():
        print("ready", flush=True)
        sys.stdin.read()


if __name__ == "__main__":
    main()
