"""The state of a resource on one node, and its changes. A resource has one volume and one peer."""

import asyncio
import random
from collections.abc import Coroutine
from dataclasses import dataclass, field, replace
from enum import Enum, IntEnum, auto

from .disk import Disk, Flag
from .machine import Machine

RESYNC_SECONDS = 1
Options = dict[str, str]


class DiskState(IntEnum):
    Diskless = auto()
    Inconsistent = auto()
    Outdated = auto()
    DUnknown = auto()
    Consistent = auto()
    UpToDate = auto()


class Connection(Enum):
    StandAlone = auto()
    WFConnection = auto()
    Connected = auto()
    SyncSource = auto()
    SyncTarget = auto()


@dataclass
class RefusedError(Exception):
    exit_code: int
    message: str


@dataclass
class Network:
    own_address: str
    peer_address: str
    options: Options
    discards_data: bool


@dataclass(eq=False)
class Replica:
    machine: Machine
    name: str
    minor: str | None = None
    attached: Disk | None = None
    disk_path: str = ""
    disk_options: Options = field(default_factory=dict)
    network: Network | None = None
    peer: "Replica | None" = None
    connection: Connection = Connection.StandAlone
    state: DiskState = DiskState.Diskless
    absent_peer_state: DiskState = DiskState.DUnknown
    is_primary: bool = False
    has_crashed_as_primary: bool = False
    is_suspended: bool = False
    connections: int = 0
    missed_pings: int = 0
    tasks: set[asyncio.Task[object]] = field(default_factory=set)

    @property
    def disk(self) -> Disk:
        if self.attached is None:
            raise RefusedError(1, "Device has no disk")
        return self.attached

    @property
    def device(self) -> str:
        return f"/dev/drbd{self.minor}"

    @property
    def peer_state(self) -> DiskState:
        return self.peer.state if self.peer else self.absent_peer_state

    @property
    def has_fencing(self) -> bool:
        return self.disk_options.get("fencing", "dont-care") != "dont-care"

    def refusal(self, exit_code: int, reason: str) -> RefusedError:
        return RefusedError(exit_code, f"{self.minor}: State change failed: {reason}")

    def in_background(self, work: Coroutine[None, None, object]) -> None:
        task = asyncio.create_task(work)
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)

    def save(self) -> None:
        flags = {
            Flag.CONSISTENT: self.state > DiskState.Inconsistent,
            Flag.WAS_UP_TO_DATE: self.state > DiskState.Outdated,
            Flag.PRIMARY: self.is_primary,
            Flag.CONNECTED: self.peer is not None,
            Flag.PEER_OUTDATED: self.peer_state in (DiskState.Inconsistent, DiskState.Outdated),
            Flag.CRASHED_PRIMARY: self.has_crashed_as_primary,
        }
        if self.attached:
            self.attached.save(Flag(sum(flag for flag, is_set in flags.items() if is_set)))

    def attach(self, path: str, options: Options) -> None:
        if self.attached:
            raise RefusedError(10, f"{self.minor}: Failure: (124) Device is attached to a disk (use detach first)")
        self.attached = Disk(self.machine.path(path))
        self.disk_path = path
        self.disk_options = options
        flags = self.disk.flags
        self.has_crashed_as_primary = bool(flags & (Flag.PRIMARY | Flag.CRASHED_PRIMARY))
        if Flag.PEER_OUTDATED in flags:
            self.absent_peer_state = DiskState.Outdated
        if Flag.CONSISTENT not in flags:
            self.state = DiskState.Inconsistent
        elif Flag.WAS_UP_TO_DATE not in flags:
            self.state = DiskState.Outdated
        elif Flag.PEER_OUTDATED in flags or not self.has_fencing:
            self.state = DiskState.UpToDate
        else:
            self.state = DiskState.Consistent

    def outdate(self) -> None:
        if self.state < DiskState.Outdated:
            raise self.refusal(5, "(-17) Disk state is lower than outdated")
        if self.peer:
            return  # The connection makes it UpToDate again.
        if self.is_primary:
            raise self.refusal(17, "(-2) Need access to UpToDate data")
        self.state = DiskState.Outdated

    def invalidate(self) -> None:
        if self.connection in (Connection.SyncSource, Connection.SyncTarget):
            raise self.refusal(11, "(-8) Can not start OV/resync since it is already active")
        if self.peer and self.peer.state == DiskState.UpToDate:
            self.peer.start_resync(self)
        elif self.peer or self.is_primary:
            raise self.refusal(17, "(-2) Need access to UpToDate data")
        else:
            self.state = DiskState.Inconsistent

    async def promote(self, *, force: bool) -> None:
        if self.is_primary:
            return
        lacks_data = DiskState.UpToDate not in (self.state, self.peer_state)
        is_forced = force and lacks_data and self.attached is not None
        if lacks_data and not is_forced:
            if self.state == DiskState.Consistent and await self.fence_peer():
                self.state = DiskState.UpToDate
            if DiskState.UpToDate not in (self.state, self.peer_state):
                raise self.refusal(17, "(-2) Need access to UpToDate data")
        if self.has_fencing and self.peer_state == DiskState.DUnknown and not await self.fence_peer() and not self.peer:
            if not force:
                raise self.refusal(11, "(-7) Refusing to be Primary while peer is not outdated")
            self.absent_peer_state = DiskState.Outdated
        if self.peer and self.peer.is_primary:
            raise self.refusal(11, "(-1) Multiple primaries not allowed by config")
        self.is_primary = True
        if is_forced:
            self.state = DiskState.UpToDate
            self.disk.generations.begin()
            if self.peer:
                self.start_resync(self.peer)
        self.diverge()

    def demote(self) -> None:
        if self.machine.has_mounted(self.device):
            raise self.refusal(11, "(-12) Device is held open by someone")
        self.is_primary = False

    def diverge(self) -> None:
        """A Primary that can write without its peer begins a generation of its own, once."""
        can_write = self.is_primary and self.state == DiskState.UpToDate and not self.is_suspended
        if can_write and not self.peer and not self.disk.generations.bitmap:
            self.disk.generations.begin()

    async def fence_peer(self) -> bool:
        """Whether the peer can no longer be promoted, by the exit code of the handler."""
        if self.state < DiskState.Consistent:
            self.is_suspended = False
            return False
        connections = self.connections
        code = await self.machine.call_handler("fence-peer", self.name)
        is_fenced = code in (4, 7) or (code == 5 and self.state == DiskState.UpToDate)
        if not is_fenced or connections != self.connections:
            return False
        self.absent_peer_state = DiskState.Outdated
        self.is_suspended = False
        self.diverge()
        return True

    def disconnect(self) -> None:
        if peer := self.peer:
            for one, other in ((self, peer), (peer, self)):
                if one.is_primary and one.state < DiskState.UpToDate:
                    raise self.refusal(17, "(-2) Need access to UpToDate data")
                if one.is_primary and one.has_fencing:
                    other.state = min(other.state, DiskState.Outdated)
            self.lose_peer()
            peer.lose_peer()
        self.network = None
        self.connection = Connection.StandAlone

    def lose_peer(self) -> None:
        self.absent_peer_state = min(self.peer_state, DiskState.DUnknown)
        self.peer = None
        self.connection = Connection.WFConnection
        if self.is_primary and self.has_fencing and self.peer_state == DiskState.DUnknown:
            self.is_suspended = self.disk_options["fencing"] == "resource-and-stonith"
            self.in_background(self.fence_peer())
        self.diverge()

    def shake_hands(self, other: "Replica") -> None:
        pair = (self, other)
        source = max(pair, key=lambda one: one.claim_against(other if one is self else self))
        target = other if source is self else self
        is_decided = source.claim_against(target) > target.claim_against(source)
        is_split = not is_decided and self.disk.generations.current != other.disk.generations.current
        needs_resync = is_decided or any(one.has_crashed_as_primary for one in pair)
        if is_split or (target.is_primary and (needs_resync or source.is_primary)):
            for one in pair:
                one.disconnect()
                if is_split:
                    one.in_background(one.machine.call_handler("split-brain", one.name))
            return
        self.peer = other
        other.peer = self
        for one in pair:
            one.connection = Connection.Connected
            one.connections += 1
            one.is_suspended = False
            if one.network:
                one.network.discards_data = False
            if one.state > DiskState.Inconsistent:
                one.state = DiskState.UpToDate
        if needs_resync and source.state == DiskState.UpToDate:
            source.start_resync(target)

    def claim_against(self, other: "Replica") -> list[bool]:
        """The reasons to be the source of a resync, the strongest first."""
        is_equal = self.disk.generations.current == other.disk.generations.current
        follows_crash = is_equal and (self.has_crashed_as_primary or other.has_crashed_as_primary)
        return [
            self.state > DiskState.Inconsistent,
            self.disk.generations.descends_from(other.disk.generations),
            follows_crash and self.is_primary,
            follows_crash and self.has_crashed_as_primary,
            not is_equal and other.network is not None and other.network.discards_data,
        ]

    def start_resync(self, target: "Replica") -> None:
        self.connection = Connection.SyncSource
        target.connection = Connection.SyncTarget
        target.state = DiskState.Inconsistent
        self.disk.generations.retire_bitmap()
        self.disk.generations.bitmap = target.disk.generations.current = random.getrandbits(63) << 1
        self.in_background(self.finish_resync(target, self.connections))

    async def finish_resync(self, target: "Replica", connections: int) -> None:
        await asyncio.sleep(RESYNC_SECONDS)
        while self.peer is target and not self.machine.reaches(target.machine) and self.machine.is_on():
            await asyncio.sleep(RESYNC_SECONDS)
        if self.peer is not target or connections != self.connections or not self.machine.is_on():
            return
        self.disk.generations.retire_bitmap()
        target.disk.write(self.disk.read())
        target.disk.generations = replace(self.disk.generations)
        target.state = DiskState.UpToDate
        for one in (self, target):
            one.connection = Connection.Connected
            one.has_crashed_as_primary = False
        await target.machine.call_handler("after-resync-target", self.name)

    def is_blocked(self) -> bool:
        """Whether a write has to wait: for the fencing of the peer, or for its answer."""
        return self.is_suspended or (self.peer is not None and not self.machine.reaches(self.peer.machine))

    def write(self, record: str) -> None:
        if not self.machine.has_mounted(self.device):
            raise RefusedError(1, f"{self.device} is not mounted")
        copies = [one for one in (self, self.peer) if one and one.state == DiskState.UpToDate]
        if not copies:
            raise RefusedError(1, f"{self.device}: Input/output error")
        for copy in copies:
            copy.disk.write(copy.disk.read() + f"{record}\n".encode())
