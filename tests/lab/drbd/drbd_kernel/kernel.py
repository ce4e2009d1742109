"""What happens without a command: connections come and go, and each change reaches the disk, /proc/drbd and events2."""

import asyncio
import logging
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import combinations

from . import output
from .machine import Machine, text_of
from .replica import Connection, Replica

LOG = logging.getLogger(__name__)
TICK_SECONDS = 0.2
TICKS_UNTIL_PEER_IS_LOST = 10


@dataclass
class Listener:
    machine: Machine
    stream: asyncio.StreamWriter
    known: output.Objects


@dataclass
class Kernel:
    replicas: list[Replica] = field(default_factory=list)
    listeners: list[Listener] = field(default_factory=list)
    machines: set[Machine] = field(default_factory=set)

    def on(self, machine: Machine) -> list[Replica]:
        return [replica for replica in self.replicas if replica.machine == machine]

    def listen(self, machine: Machine, stream: asyncio.StreamWriter) -> None:
        known = output.objects(self.on(machine))
        stream.write(output.initial_events(known).encode())
        self.listeners.append(Listener(machine, stream, known))

    def take_down(self, replica: Replica) -> None:
        replica.demote()
        replica.disconnect()
        replica.save()
        replica.machine.path(replica.device).unlink(missing_ok=True)
        self.replicas.remove(replica)

    def ping(self) -> None:
        for replica in self.replicas:
            peer = replica.peer
            is_silent = peer is not None and not replica.machine.reaches(peer.machine)
            replica.missed_pings = replica.missed_pings + 1 if is_silent else 0
            if peer and (peer.peer is not replica or replica.missed_pings > TICKS_UNTIL_PEER_IS_LOST):
                replica.lose_peer()
        waiting = [one for one in self.replicas if one.connection == Connection.WFConnection and one.attached]
        for one, other in combinations(waiting, 2):
            if one.name == other.name and one.machine.reaches(other.machine):
                one.shake_hands(other)

    def publish(self) -> None:
        self.machines = {machine for machine in self.machines if machine.is_on()}
        self.replicas = [replica for replica in self.replicas if replica.machine in self.machines]
        self.listeners = [listener for listener in self.listeners if not listener.stream.is_closing()]
        for replica in self.replicas:
            replica.save()
        for machine in self.machines:
            with suppress(OSError):  # The power can go at any moment.
                self.write_proc(machine)
        for listener in self.listeners:
            now = output.objects(self.on(listener.machine))
            listener.stream.write(output.later_events(listener.known, now).encode())
            listener.known = now

    def write_proc(self, machine: Machine) -> None:
        path = machine.path("/run/proc-drbd")
        text = output.proc(self.on(machine))
        if text.strip() != text_of(path):
            path.with_suffix(".new").write_text(text)
            path.with_suffix(".new").replace(path)
            LOG.info("%s:%s", machine.name, ";".join(text.splitlines()[1::2]) or " down")
