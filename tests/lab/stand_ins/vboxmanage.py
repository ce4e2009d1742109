#!/usr/bin/python3 -IS
"""`VBoxManage` on the host of VirtualBox. It hands its arguments to `virtualbox.py`, and prints the outcome."""

import json
import socket
import sys

with socket.socket(socket.AF_UNIX) as server:
    server.connect("\0hatui-lab-virtualbox")
    server.sendall(f"{json.dumps(sys.argv[1:])}\n".encode())
    outcome = json.load(server.makefile())
sys.stdout.write(outcome["stdout"])
sys.stderr.write(outcome["stderr"])
sys.exit(outcome["code"])
