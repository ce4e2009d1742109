#!/usr/bin/python3 -IS
"""`VBoxManage` and `virsh` on the ssh host. It hands its name, user and arguments to `ssh_host.py`, and prints the outcome."""

import json
import os
import socket
import sys

with socket.socket(socket.AF_UNIX) as server:
    server.connect("\0hatui-lab-ssh-host")
    call = {"tool": os.path.basename(sys.argv[0]), "user": os.environ["USER"], "arguments": sys.argv[1:]}
    server.sendall(f"{json.dumps(call)}\n".encode())
    outcome = json.load(server.makefile())
sys.stdout.write(outcome["stdout"])
sys.stderr.write(outcome["stderr"])
sys.exit(outcome["code"])
