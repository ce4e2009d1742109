"""A host of VirtualBox and libvirt: a real sshd, behind which `host_tool.py` stands in for their tools."""

import json
import os
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path
from socketserver import StreamRequestHandler, ThreadingUnixStreamServer

from . import libvirt, virtualbox
from .machines import ADDRESS, PASSWORD, SLOW_LOGIN_SECONDS, SLOW_PORT_OFFSET

# An abstract socket exists only in its network namespace. `host_tool.py` connects to it.
SOCKET = "\0hatui-lab-ssh-host"
SLOW_PORT = 22 + SLOW_PORT_OFFSET
TOOLS = {"VBoxManage": virtualbox.manage, "virsh": libvirt.virsh}


class Server(ThreadingUnixStreamServer):
    daemon_threads = True


class Call(StreamRequestHandler):
    def handle(self) -> None:
        call = json.loads(self.rfile.readline())
        outcome = TOOLS[call["tool"]](call["user"], call["arguments"])
        self.wfile.write(json.dumps(asdict(outcome)).encode())


@contextmanager
def host() -> Iterator[None]:
    threading.Thread(target=Server(SOCKET, Call).serve_forever, daemon=True).start()
    namespaces = ["unshare", "--mount", "--pid", "--fork", "--mount-proc"]
    init = [str(Path(__file__).with_name("ssh-host-init")), os.environ["HATUI_LAB_DIR"], ADDRESS, PASSWORD]
    slow_login = [str(SLOW_PORT), str(SLOW_LOGIN_SECONDS)]
    with subprocess.Popen([*namespaces, *init, *slow_login], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        if not process.stdout or process.stdout.readline() != b"ready\n":
            raise SystemExit("the sshd of the ssh host did not start")
        yield
