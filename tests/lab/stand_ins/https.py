"""The APIs of Proxmox VE, vCenter and Redfish, as far as their fence agents use them. The certificate is self-signed."""

import base64
import json
import ssl
import subprocess
import sys
import tempfile
import threading
import time
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs, parse_qsl, urlsplit

from .machines import (
    ADDRESS,
    MACHINES,
    PASSWORD,
    SLOW_LOGIN_SECONDS,
    SLOW_PORT_OFFSET,
    VIEWER,
    Machine,
)

PLATFORM_PORTS = [443, 8006]
# A board serves one machine, so each has a port.
FIRST_BOARD_PORT = 8440
# A board accepts a reset at once, and carries it out later.
RESET_SECONDS = 2
# The ticket of a session shows what its user may do.
TICKET = "a-ticket"
VIEWER_TICKET = "a-ticket-to-look"


@dataclass
class Answer:
    code: int
    body: object


class Server(ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self, port: int, board: Machine | None, is_slow: bool) -> None:
        super().__init__((ADDRESS, port + (SLOW_PORT_OFFSET if is_slow else 0)), Api)
        self.board = board
        self.is_slow = is_slow

    def handle_error(self, request: Any, client_address: Any) -> None:
        # Pacemaker kills an agent that is late.
        if not isinstance(sys.exc_info()[1], OSError):
            super().handle_error(request, client_address)


class Api(BaseHTTPRequestHandler):
    server: Server

    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        path = urlsplit(self.path).path.strip("/").split("/")
        api = {"api2": self.proxmox, "rest": self.vcenter}.get(path[0], self.redfish)
        answer = api(path[1:], body)
        data = b"" if answer.body is None else json.dumps(answer.body).encode()
        self.send_response(answer.code)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_POST = do_DELETE = do_GET

    def log_message(self, format: str, *args: object) -> None:
        pass

    def log_in(self, user: str, password: str) -> str | None:
        """Returns the user if the password is right."""
        if self.server.is_slow:
            time.sleep(SLOW_LOGIN_SECONDS)
        return user if password == PASSWORD else None

    def basic_login(self) -> str | None:
        login = base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic ")).decode()
        user, _, password = login.partition(":")
        return self.log_in(user, password)

    def proxmox(self, path: list[str], body: str) -> Answer:
        match path[1:]:
            case ["access", "ticket"]:
                form = dict(parse_qsl(body))
                user = self.log_in(form.get("username", ""), form.get("password", ""))
                ticket = {"root@pam": TICKET, f"{VIEWER}@pve": VIEWER_TICKET}.get(user or "")
                if not ticket:
                    return Answer(401, {"data": None})
                return Answer(200, {"data": {"ticket": ticket, "CSRFPreventionToken": ticket}})
            case _ if TICKET not in self.headers.get("Cookie", ""):
                return Answer(401, {"data": None})
            case ["nodes"]:
                return Answer(200, {"data": [{"node": "pve"}]})
            case ["nodes", "pve", "qemu"]:
                return Answer(200, {"data": [proxmox_machine(machine) for machine in MACHINES.values()]})
            case ["nodes", "pve", "qemu", number, "status", verb] if number.isdigit() and int(number) in MACHINES:
                machine = MACHINES[int(number)]
                if verb not in ("start", "stop"):
                    return Answer(200, {"data": proxmox_machine(machine)})
                if VIEWER_TICKET in self.headers["Cookie"]:
                    return Answer(403, {"data": None})
                if machine.request(verb == "start"):
                    return Answer(200, {"data": f"UPID:pve:qm{verb}:{number}:"})
        return Answer(500, {"data": None})

    def vcenter(self, path: list[str], body: str) -> Answer:
        ticket = self.headers.get("vmware-api-session-id")
        match path:
            case ["com", "vmware", "cis", "session"] if self.command == "DELETE":
                return Answer(200, None)
            case ["com", "vmware", "cis", "session"] if user := self.basic_login():
                return Answer(200, {"value": VIEWER_TICKET if user == VIEWER else TICKET})
            case _ if ticket not in (TICKET, VIEWER_TICKET):
                return vcenter_error(401, "Authentication required.")
            case ["vcenter", "vm"]:
                names = parse_qs(urlsplit(self.path).query).get("filter.names")
                found = [machine for machine in MACHINES.values() if names is None or machine.name in names]
                return Answer(200, {"value": [vcenter_machine(machine) for machine in found]})
            case ["vcenter", "vm", name, "power", verb]:
                machine = MACHINES[int(name.removeprefix("vm-"))]
                if ticket == VIEWER_TICKET:
                    return vcenter_error(403, "Permission to perform this operation was denied.")
                if machine.is_on == (verb == "start"):
                    return vcenter_error(400, "The virtual machine is already in the desired state.")
                if not machine.request(verb == "start"):
                    return vcenter_error(500, "The host does not have sufficient memory resources.")
                return Answer(200, {})
        return vcenter_error(404, "Not found.")

    def redfish(self, path: list[str], body: str) -> Answer:
        machine = self.server.board
        missing = Answer(404, {"error": {"code": "Base.1.0.ResourceMissingAtURI"}})
        if not machine:
            return missing
        # The agent has no session: each request but the first is a login.
        user = self.basic_login() if path[1:] else None
        system = "/redfish/v1/Systems/1"
        match path[1:]:
            case []:
                return Answer(200, {"Systems": {"@odata.id": "/redfish/v1/Systems"}})
            case _ if user not in ("admin", VIEWER):
                return Answer(401, {"error": {"code": "Base.1.0.InsufficientPrivilege"}})
            case ["Systems"]:
                return Answer(200, {"Members": [{"@odata.id": system}]})
            case ["Systems", "1"]:
                actions = {"#ComputerSystem.Reset": {"target": f"{system}/Actions/ComputerSystem.Reset"}}
                return Answer(200, {"PowerState": "On" if machine.is_on else "Off", "Actions": actions})
            case ["Systems", "1", "Actions", "ComputerSystem.Reset"]:
                kind = json.loads(body)["ResetType"]
                if kind not in ("On", "ForceOff"):
                    return Answer(501, {"error": {"code": "Base.1.0.ActionNotSupported"}})
                if user == VIEWER:
                    return Answer(403, {"error": {"code": "Base.1.0.InsufficientPrivilege"}})
                if not machine.request(kind == "On", RESET_SECONDS):
                    return Answer(500, {"error": {"code": "Base.1.0.InternalError"}})
                return Answer(204, None)
        return missing


def proxmox_machine(machine: Machine) -> dict[str, object]:
    return {"vmid": machine.number, "name": machine.name, "status": "running" if machine.is_on else "stopped"}


def vcenter_machine(machine: Machine) -> dict[str, object]:
    state = "POWERED_ON" if machine.is_on else "POWERED_OFF"
    return {"vm": f"vm-{machine.number}", "name": machine.name, "power_state": state}


def vcenter_error(code: int, message: str) -> Answer:
    return Answer(code, {"value": {"messages": [{"default_message": message}]}})


def self_signed() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.NamedTemporaryFile() as file:
        key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", file.name]
        certificate = ["-x509", "-subj", "/CN=stand-in", "-out", file.name]
        subprocess.run(["openssl", "req", *key, *certificate], check=True, capture_output=True)
        context.load_cert_chain(file.name)
    return context


def start() -> None:
    context = self_signed()
    boards = {machine.board_port(FIRST_BOARD_PORT): machine for machine in MACHINES.values()}
    for port in [*PLATFORM_PORTS, *boards]:
        for is_slow in (False, True):
            server = Server(port, boards.get(port), is_slow)
            server.socket = context.wrap_socket(server.socket, server_side=True)
            threading.Thread(target=server.serve_forever, daemon=True).start()
