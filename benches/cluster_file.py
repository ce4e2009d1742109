#!/usr/bin/env python3
"""Prints a drawn cluster file for the machines of stand_in_nodes.py: cluster_file.py SEED VOLUMES.

The seed draws the mix of volumes and services. The nodes are those of the same seed in shapes.py.
"""

import random
import sys

from shapes import Cluster, Trouble


def cluster_file(seed: int, volumes: int) -> str:
    nodes = Cluster(seed, 0, Trouble.SOUND).nodes
    draw = random.Random(seed)
    mix = [(draw.choice(["ext4", "xfs"]), draw.random() < 0.7, draw.random() < 0.5) for _ in range(4)]
    lines = ['name = "drawn"', "[fencing]", 'agent = "fence_ipmilan"', 'username = "admin"', 'password = "env:HOME"']
    for node in nodes:
        lines += ["[[node]]", f'name = "node-{node}"', f'address = "10.0.0.{node}"']
        lines += [f'fence = {{ ip = "10.0.1.{node}" }}']
        if node <= 2:
            lines += [f'disks.volume-{number} = "/dev/disk{number + 1}"' for number in range(volumes)]
    for number in range(volumes):
        filesystem, has_address, has_unit = mix[number % len(mix)]
        lines += ["[[volume]]", f'name = "volume-{number}"', f'mount = "/srv/volume-{number}"']
        lines += [f'filesystem = "{filesystem}"']
        if has_address or has_unit:
            lines += ["[[service]]", f'volume = "volume-{number}"']
        if has_address:
            lines += [f'address = "10.0.{2 + number // 250}.{1 + number % 250}/16"']
        if has_unit:
            lines += [f'units = ["server-{number}.service"]', f'packages = ["server-{number}"]']
    return "\n".join(lines)


if __name__ == "__main__":
    print(cluster_file(int(sys.argv[1]), int(sys.argv[2])))
