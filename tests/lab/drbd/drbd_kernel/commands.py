"""The commands of drbdsetup. One that is not imitated fails, and says so."""

import asyncio
import os
import stat
import time
from collections.abc import Callable

from . import output
from .kernel import TICK_SECONDS, Kernel
from .machine import Machine
from .replica import Connection, Network, Options, RefusedError, Replica

WRITE_SECONDS = 60


async def wait_until(is_so: Callable[[], bool], seconds: int) -> None:
    deadline = time.monotonic() + seconds
    while not is_so():
        if seconds and time.monotonic() > deadline:
            raise RefusedError(5, "")
        await asyncio.sleep(TICK_SECONDS)


async def run(kernel: Kernel, machine: Machine, arguments: list[str]) -> str:
    words = [word for word in arguments if not word.startswith("--")]
    pairs = (word[2:].partition("=") for word in arguments if word.startswith("--") and word != "--set-defaults")
    options = {name: value for name, _, value in pairs}
    if words and words[0].isdigit():
        words.reverse()  # drbdmeta names the minor first.
    subject = words[1] if len(words) > 1 else "all"
    replicas = [replica for replica in kernel.on(machine) if subject in names_of(replica)]
    match words:
        case ["events2", *_]:
            return output.initial_events(output.objects(replicas))
        case ["show", *_]:
            return "".join(map(output.configuration, replicas))
        case ["sh-status", *_]:
            return "".join(output.shell_status(replica) for replica in replicas if replica.minor)
        case ["new-resource", name]:
            if not replicas:
                kernel.replicas.append(Replica(machine, name))
        case ["down", _]:
            for replica in replicas:
                kernel.take_down(replica)
        case _ if replicas:
            return await run_on(replicas[0], words, options)
        case ["disconnect", *_]:
            raise RefusedError(10, "??: Failure: (162) Invalid configuration request")
        case _ if subject.removeprefix("/dev/drbd").isdigit():
            raise RefusedError(10, f"{subject}: Failure: (127) Device minor not allocated")
        case _:
            raise RefusedError(10, f"{subject}: Failure: (158) Unknown resource")
    return ""


def names_of(replica: Replica) -> list[str | None]:
    return ["all", replica.name, replica.minor, replica.device, replica.network.own_address if replica.network else None]


async def run_on(replica: Replica, words: list[str], options: Options) -> str:
    match words:
        case ["role", _]:
            return output.roles(replica)
        case ["cstate", _]:
            return replica.connection.name
        case ["dstate", _]:
            return output.disk_states(replica)
        case ["get-gi", _]:
            return output.generations(replica)
        case ["new-minor", _, minor, "0"]:
            if replica.minor is None:
                replica.minor = minor
                # Not DRBD's major number, with which it would be a device of the host.
                os.mknod(replica.machine.path(replica.device), stat.S_IFBLK | 0o600, os.makedev(0, 0))
        case ["attach", _, path, _, "internal"]:
            replica.attach(path, options)
        case ["disk-options", _]:
            replica.disk_options = options
        case ["connect", _, own, peer]:
            if replica.network:
                raise RefusedError(10, f"{replica.name}: Failure: (102) Local address(port) already in use.")
            discards_data = options.pop("discard-my-data", None) is not None
            if discards_data and replica.is_primary:
                raise RefusedError(10, f"{replica.name}: Failure: (123) --discard-my-data not allowed when primary.")
            replica.network = Network(own, peer, options, discards_data)
            replica.connection = Connection.WFConnection
        case ["disconnect", *_]:
            replica.disconnect()
        case ["wait-connect", _]:
            await wait_until(lambda: replica.connection != Connection.WFConnection, int(options.get("wfc-timeout", 0)))
        case ["primary", _]:
            await replica.promote(force="force" in options)
        case ["secondary", _]:
            replica.demote()
        case ["outdate", _]:
            replica.outdate()
        case ["invalidate", _]:
            replica.invalidate()
        case ["lab-open", _]:
            if not replica.is_primary:
                raise RefusedError(1, "mount(2) system call failed: Wrong medium type.")
        case ["lab-write", _, record]:
            await wait_until(lambda: not replica.is_blocked(), WRITE_SECONDS)
            replica.write(record)
        case _:
            raise RefusedError(20, f"the lab's stand-in for drbdsetup does not imitate: {' '.join(words)}")
    return ""
