"""The APIs of Proxmox VE, vCenter and Redfish, as far as their fence agents use them. The certificate is self-signed."""

import base64
import json
import ssl
import subprocess
import tempfile
import threading
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

from .machines import ADDRESS, MACHINES, PASSWORD, Machine

TICKET = "a-ticket"
# A board serves one machine, so each has a port.
BOARD_PORTS = {8440: 100, 8441: 101, 8442: 102}
PORTS = [443, 8006, *BOARD_PORTS]
# A board accepts a reset at once, and carries it out later.
RESET_SECONDS = 2


@dataclass
class Answer:
    code: int
    body: object


class Api(BaseHTTPRequestHandler):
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

    def login(self) -> str:
        return base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic ")).decode()

    def proxmox(self, path: list[str], body: str) -> Answer:
        match path[1:]:
            case ["access", "ticket"] if parse_qs(body) == {"username": ["root@pam"], "password": [PASSWORD]}:
                return Answer(200, {"data": {"ticket": TICKET, "CSRFPreventionToken": TICKET}})
            case _ if TICKET not in self.headers.get("Cookie", ""):
                return Answer(401, {"data": None})
            case ["nodes"]:
                return Answer(200, {"data": [{"node": "pve"}]})
            case ["nodes", "pve", "qemu"]:
                return Answer(200, {"data": [proxmox_machine(machine) for machine in MACHINES.values()]})
            case ["nodes", "pve", "qemu", number, "status", verb] if number.isdigit() and int(number) in MACHINES:
                machine = MACHINES[int(number)]
                if verb in ("start", "stop"):
                    machine.switch(verb == "start")
                return Answer(200, {"data": proxmox_machine(machine)})
        return Answer(500, {"data": None})

    def vcenter(self, path: list[str], body: str) -> Answer:
        match path:
            case ["com", "vmware", "cis", "session"] if self.login().partition(":")[2] == PASSWORD:
                return Answer(200, {"value": TICKET})
            case _ if self.headers.get("vmware-api-session-id") != TICKET:
                return Answer(401, {"value": {"messages": [{"default_message": "Authentication required."}]}})
            case ["vcenter", "vm"]:
                names = parse_qs(urlsplit(self.path).query).get("filter.names")
                found = [machine for machine in MACHINES.values() if names is None or machine.name in names]
                return Answer(200, {"value": [vcenter_machine(machine) for machine in found]})
            case ["vcenter", "vm", name, "power", verb]:
                MACHINES[int(name.removeprefix("vm-"))].switch(verb == "start")
                return Answer(200, {})
        return Answer(404, {"value": {"messages": [{"default_message": "Not found."}]}})

    def redfish(self, path: list[str], body: str) -> Answer:
        machine = MACHINES[BOARD_PORTS.get(self.connection.getsockname()[1], 100)]
        system = "/redfish/v1/Systems/1"
        match path[1:]:
            case []:
                return Answer(200, {"Systems": {"@odata.id": "/redfish/v1/Systems"}})
            case _ if self.login() != f"admin:{PASSWORD}":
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
                reset = threading.Timer(RESET_SECONDS, machine.switch, [kind == "On"])
                reset.daemon = True
                reset.start()
                return Answer(204, None)
        return Answer(404, {"error": {"code": "Base.1.0.ResourceMissingAtURI"}})


def proxmox_machine(machine: Machine) -> dict[str, object]:
    return {"vmid": machine.number, "name": machine.name, "status": "running" if machine.is_on else "stopped"}


def vcenter_machine(machine: Machine) -> dict[str, object]:
    state = "POWERED_ON" if machine.is_on else "POWERED_OFF"
    return {"vm": f"vm-{machine.number}", "name": machine.name, "power_state": state}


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
    for port in PORTS:
        server = ThreadingHTTPServer((ADDRESS, port), Api)
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
