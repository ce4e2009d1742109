"""Answers the drbdsetup of all nodes. Runs in the directory of the lab; a request is a line with the node and the arguments."""

import asyncio
import logging
from functools import partial

from . import commands
from .kernel import TICK_SECONDS, Kernel
from .machine import Machine
from .replica import RefusedError


async def answer(kernel: Kernel, request: asyncio.StreamReader, reply: asyncio.StreamWriter) -> None:
    name, *arguments = (await request.readline()).decode().split()
    machine = Machine.named(name)
    kernel.machines.add(machine)
    if arguments[:1] == ["events2"] and "--now" not in arguments:
        kernel.listen(machine, reply)
        return
    try:
        reply.write(f"0 {await commands.run(kernel, machine, arguments)}".encode())
    except RefusedError as refusal:
        reply.write(f"{refusal.exit_code} {refusal.message}".encode())
    finally:
        kernel.publish()
        reply.close()


async def main() -> None:
    logging.basicConfig(format="%(asctime)s %(message)s", level=logging.INFO)
    kernel = Kernel()
    async with await asyncio.start_unix_server(partial(answer, kernel), "power/drbd.sock"):
        while True:
            await asyncio.sleep(TICK_SECONDS)
            kernel.ping()
            kernel.publish()


asyncio.run(main())
