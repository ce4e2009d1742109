"""The state in the formats of drbdsetup and /proc/drbd. Nothing is counted: all statistics are zero."""

from .disk import Flag
from .replica import Connection, Options, Replica

VERSION = "version: 8.4.11 (api:1/proto:86-101)\n"
# The properties of each object of events2, by the words that name it.
Objects = dict[str, str]

# The disk of 4 MiB, without its metadata.
SIZE_KIB = 4056


def role(replica: Replica | None) -> str:
    if replica is None:
        return "Unknown"
    return "Primary" if replica.is_primary else "Secondary"


def roles(replica: Replica) -> str:
    return f"{role(replica)}/{role(replica.peer)}"


def disk_states(replica: Replica) -> str:
    return f"{replica.state.name}/{replica.peer_state.name}"


def generations(replica: Replica) -> str:
    identifiers = [f"{identifier:016X}" for identifier in replica.disk.identifiers()]
    return ":".join(identifiers + [str(int(flag in replica.disk.flags)) for flag in Flag])


def summary(replica: Replica) -> str:
    flags = f"{'C' if replica.network else ' '} {'s' if replica.is_suspended else 'r'}-----"
    return f"{replica.minor:>2}: cs:{replica.connection.name} ro:{roles(replica)} ds:{disk_states(replica)} {flags}"


def proc(replicas: list[Replica]) -> str:
    counters = "    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0"
    return VERSION + "".join(f"{summary(replica)}\n{counters}\n" for replica in replicas if replica.minor)


def shell_status(replica: Replica) -> str:
    return (
        f"_minor={replica.minor}\n_res_name={replica.name}\n_volume=0\n_known=Configured\n"
        f"_cstate={replica.connection.name}\n_role={role(replica)}\n_peer={role(replica.peer)}\n"
        f"_disk={replica.state.name}\n_pdsk={replica.peer_state.name}\n_sh_status_process\n"
    )


def section(name: str, options: Options) -> str:
    return f"{name} {{\n" + "".join(f"{option} {value};\n" for option, value in options.items()) + "}\n"


def address(argument: str) -> str:
    return f"address {argument.replace(':', ' ', 1)};\n"


def configuration(replica: Replica) -> str:
    remote = own = disk = ""
    if network := replica.network:
        remote = section("net", network.options) + f"_remote_host {{\n{address(network.peer_address)}}}\n"
        own = address(network.own_address)
    if replica.attached:
        disk = f'disk "{replica.disk_path}";\nmeta-disk internal;\n' + section("disk", replica.disk_options)
    if replica.minor:
        own += f"volume 0 {{\ndevice minor {replica.minor};\n{disk}}}\n"
    return f"resource {replica.name} {{\n{remote}_this_host {{\n{own}}}\n}}\n"


def objects(replicas: list[Replica]) -> Objects:
    found = {}
    for replica in replicas:
        name = f"name:{replica.name}"
        peer = f"{name} peer-node-id:0" + (" conn-name:peer" if replica.network else "")
        connection = "Connecting" if replica.network else "StandAlone"
        replication = "Off"
        if replica.peer:
            connection = "Connected"
            replication = "Established" if replica.connection == Connection.Connected else replica.connection.name
        found[f"resource {name}"] = f"role:{role(replica)} suspended:{'fencing' if replica.is_suspended else 'no'}"
        found[f"connection {peer}"] = f"connection:{connection} role:{role(replica.peer)}"
        if replica.minor:
            found[f"device {name} volume:0 minor:{replica.minor}"] = f"disk:{replica.state.name} size:{SIZE_KIB}"
            found[f"peer-device {peer} volume:0"] = (
                f"replication:{replication} peer-disk:{replica.peer_state.name} resync-suspended:no"
            )
    return found


def initial_events(now: Objects) -> str:
    return "".join(f"exists {name} {properties}\n" for name, properties in now.items()) + "exists -\n"


def later_events(before: Objects, now: Objects) -> str:
    """A connection that becomes StandAlone is destroyed. Only the initial events list it, without a name."""
    lines = []
    for name in reversed(before):
        if name not in now:
            unnamed = now.get(name.replace(" conn-name:peer", ""))
            lines += [f"change {name} {unnamed}"] if unnamed else []
            lines.append(f"destroy {name}")
    for name, properties in now.items():
        if before.get(name) != properties:
            lines.append(f"{'change' if name in before else 'create'} {name} {properties}")
    return "".join(f"{line}\n" for line in lines if "peer-node-id" not in line or "conn-name" in line)
