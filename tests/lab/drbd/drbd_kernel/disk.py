"""A plain file as a disk: records at its start, and internal metadata in the format of drbdmeta at its end."""

import os
import random
import struct
from dataclasses import astuple, dataclass
from enum import IntFlag
from pathlib import Path

JUST_CREATED = 4
RECORD_BYTES = 65536
SUPERBLOCK_BYTES = 4096
GENERATIONS_OFFSET = 8
FLAGS_OFFSET = 56


class Flag(IntFlag):
    """In the order in which get-gi prints them."""

    CONSISTENT = 1
    WAS_UP_TO_DATE = 16
    PRIMARY = 2
    CONNECTED = 4
    FULL_SYNC = 8
    PEER_OUTDATED = 32
    CRASHED_PRIMARY = 64


@dataclass
class Generations:
    """Without their lowest bit, which only tells the role."""

    current: int
    bitmap: int
    younger: int
    older: int

    def begin(self) -> None:
        self.bitmap = self.current
        self.current = random.getrandbits(63) << 1

    def retire_bitmap(self) -> None:
        if self.bitmap:
            self.older = self.younger
            self.younger = self.bitmap
            self.bitmap = 0

    def descends_from(self, other: "Generations") -> bool:
        return self.current != other.current and other.current in (JUST_CREATED, self.bitmap, self.younger, self.older)


class Disk:
    def __init__(self, path: Path) -> None:
        self.file = path.open("r+b", buffering=0)
        self.superblock = path.stat().st_size - SUPERBLOCK_BYTES
        block = os.pread(self.file.fileno(), SUPERBLOCK_BYTES, self.superblock)
        self.generations = Generations(*(uuid & ~1 for uuid in struct.unpack_from(">4Q", block, GENERATIONS_OFFSET)))
        self.flags = Flag(struct.unpack_from(">I", block, FLAGS_OFFSET)[0])

    def identifiers(self) -> list[int]:
        current, *rest = astuple(self.generations)
        return [current | (Flag.PRIMARY in self.flags), *rest]

    def save(self, flags: Flag) -> None:
        self.flags = flags
        os.pwrite(self.file.fileno(), struct.pack(">4Q", *self.identifiers()), self.superblock + GENERATIONS_OFFSET)
        os.pwrite(self.file.fileno(), struct.pack(">I", flags), self.superblock + FLAGS_OFFSET)

    def read(self) -> bytes:
        return os.pread(self.file.fileno(), RECORD_BYTES, 0).rstrip(b"\0")

    def write(self, records: bytes) -> None:
        os.pwrite(self.file.fileno(), records.ljust(RECORD_BYTES, b"\0"), 0)
