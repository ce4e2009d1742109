#!/usr/bin/env python3
"""Stands in for Ubuntu's server installer, as the first process of the live system.

It takes the same answers, leaves the same settings behind, and waits where that one waits. It is stricter in one point: an
unknown key is an error. It does not use the network, and it knows only the layout `direct`.
"""

import importlib
import os
import signal
import subprocess
import time
import traceback
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from fnmatch import fnmatch
from pathlib import Path
from typing import Any, NoReturn

# The live system has this module for cloud-init. The host that checks the types need not have it.
yaml = importlib.import_module("yaml")

Answers = dict[str, Any]

TARGET = Path("/target")
LOGS = Path("/var/log/installer")
SERVER_LOG = LOGS / "subiquity-server-debug.log"
CURTIN_LOG = LOGS / "curtin-install.log"
CASPER = Path("/cdrom/casper")
KEYS: dict[type, str] = {
    int: "version",
    str: "debconf-selections locale proxy shutdown timezone updates",
    list: "early-commands error-commands interactive-sections late-commands packages snaps zdevs",
    dict: "active-directory apt codecs drivers identity kernel kernel-crash-dumps keyboard network oem refresh-installer "
    "reporting source ssh storage ubuntu-advantage ubuntu-pro user-data",
}


class AutoinstallError(Exception):
    """Answers that the installer refuses."""


def append(path: Path, text: str) -> None:
    with path.open("a") as file:
        print(text, file=file)


def log(level: str, text: str) -> None:
    append(SERVER_LOG, f"{time.strftime('%F %T')},000 {level} subiquity.server.server:1 {text}")


def run(*argv: str | Path, stdin: str = "") -> str:
    return subprocess.run(argv, input=stdin, stdout=subprocess.PIPE, text=True, check=True).stdout


def wait(text: str) -> NoReturn:
    print(text)
    while True:
        signal.pause()


@contextmanager
def step(name: str, description: str = "") -> Iterator[None]:
    """Reports the start and the end of a step on the console."""
    print(f"start: subiquity/{name}: {description}")
    log("DEBUG", f"start: {name}")
    try:
        yield
    except Exception as error:
        description = str(error)
        raise
    finally:
        print(f"finish: subiquity/{name}: {description}")


def run_commands(stage: str, commands: list[str | list[str]]) -> None:
    """Runs commands of the answers. The console shows each command itself, but not the output of a late one."""
    environment = os.environ | ({"TARGET_MOUNT_POINT": str(TARGET)} if stage == "Late" else {})
    with (LOGS / "installer-journal.txt").open("a") as journal:
        output = journal if stage == "Late" else None
        for index, command in enumerate(commands):
            text, argv = (command, ["sh", "-c", command]) if isinstance(command, str) else (" ".join(command), command)
            with step(f"{stage}/run/command_{index}", text):
                subprocess.run(argv, env=environment, stdout=output, stderr=output, check=stage != "Error")


def disks() -> list[Path]:
    return sorted(disk for disk in Path("/sys/block").iterdir() if disk.name.startswith(("vd", "sd", "sr")))


def find_answers() -> object:
    """The value of `autoinstall` on the NoCloud disk. Like cloud-init, this ignores a disk with any fault."""
    seed = Path("/run/seed")
    seed.mkdir()
    for disk in disks():
        device = f"/dev/{disk.name}"
        try:
            if run("blkid", "-p", "-o", "value", "-s", "LABEL", device).strip() not in ("cidata", "CIDATA"):
                continue
            run("mount", "-o", "ro", device, seed)
            (seed / "meta-data").read_text()
            text = (seed / "user-data").read_text()
            content = yaml.safe_load(text) if text.startswith("#cloud-config") else None
        except (OSError, subprocess.CalledProcessError, yaml.YAMLError):
            continue
        return content.get("autoinstall") if isinstance(content, dict) else None
    return None


def validate(answers: Answers) -> None:
    types = {key: kind for kind, keys in KEYS.items() for key in keys.split()}
    for key, value in answers.items():
        if key not in types:
            raise AutoinstallError(f"Unrecognized top-level key {key!r}")
        if not isinstance(value, types[key]):
            raise AutoinstallError(f"Malformed autoinstall in {key!r} section")
    network = network_of(answers)
    for key, is_valid in {
        "version": answers.get("version") == 1,
        "shutdown": answers.get("shutdown", "reboot") in ("reboot", "poweroff"),
        "updates": answers.get("updates", "security") in ("security", "all"),
        "network": network.get("version") == 2,
    }.items():
        if not is_valid:
            raise AutoinstallError(f"Malformed autoinstall in {key!r} section")
    if "identity" not in answers and "user-data" not in answers:
        raise AutoinstallError("neither identity nor user-data provided")


def network_of(answers: Answers) -> Answers:
    network: Answers = answers.get("network", {"version": 2, "ethernets": {"ens3": {"dhcp4": True}}})
    inner: Answers = network.get("network", network)
    return inner


def size_of(disk: Path) -> int:
    return int((disk / "size").read_text()) * 512


def choose_disk(layout: Answers) -> Path:
    if layout.get("name") != "direct":
        raise AutoinstallError("this stand-in has only the layout 'direct'")
    match = layout.get("match", {"size": "largest"})
    found = [
        disk
        for disk in disks()
        if (disk / "ro").read_text().strip() == "0"
        and not disk.name.startswith("sr")
        and fnmatch(f"/dev/{disk.name}", match.get("path", "*"))
        and ("serial" not in match or fnmatch((disk / "serial").read_text(), match["serial"]))
    ]
    if not found:
        raise AutoinstallError(f"{match} matched no disk")
    if "size" in match:
        found.sort(key=size_of, reverse=match["size"] == "largest")
    return found[0]


def extract(disk: Path) -> None:
    """Writes the system to the disk. The cause of a failure is only in curtin's log, and not in its last line."""
    device, partition = f"/dev/{disk.name}", f"/dev/{disk.name}1"
    append(CURTIN_LOG, "curtin: Installation started.")
    if size_of(disk) < int((CASPER / "ubuntu-server.size").read_text()):
        for line in (
            'rsync: [receiver] write failed on "/target/usr/lib/firmware/blob": No space left on device (28)',
            "rsync error: error in file IO (code 11)",
            "curtin: Installation failed with exception: Unexpected error while running command.",
            "Command: ['curtin', 'extract']",
            "Exit code: 3",
            "Reason: -",
            "Stderr: ''",
        ):
            append(CURTIN_LOG, line)
        raise subprocess.CalledProcessError(3, ["systemd-run", "--wait", "--", "python3", "-m", "curtin", "install"])
    run("dd", f"if={CASPER}/boot-loader", f"of={device}", "bs=1M", "conv=fsync", "status=none")
    run("sfdisk", "--quiet", device, stdin="label: dos\nstart=2048, type=83, bootable\n")
    run("dd", f"if={CASPER}/ubuntu-server.ext4", f"of={partition}", "bs=4M", "oflag=direct", "status=none")
    run("resize2fs", "-f", partition)
    TARGET.mkdir()
    run("mount", partition, TARGET)
    append(CURTIN_LOG, "curtin: Installation finished.")


def write(path: str, text: str, mode: int = 0o644) -> None:
    file = TARGET / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    file.chmod(mode)


def configure(answers: Answers) -> None:
    """Ties the system to this one machine. The network is in the files of both older and newer releases."""
    first_boot: Answers = {"growpart": {"mode": "off"}, "resize_rootfs": False}
    name = answers.get("identity", {}).get("hostname")
    if name:
        first_boot["preserve_hostname"] = True
    first_boot |= answers.get("user-data", {})
    disable = {"path": "/etc/cloud/cloud-init.disabled", "content": "Disabled after the first boot.\n", "defer": True}
    first_boot["write_files"] = [*first_boot.get("write_files", []), disable]
    source = {"userdata_raw": f"#cloud-config\n{yaml.dump(first_boot)}", "metadata": {"instance-id": str(uuid.uuid4())}}
    network = yaml.dump({"network": network_of(answers)})
    files = {
        "etc/cloud/cloud.cfg.d/99-installer.cfg": yaml.dump({"datasource_list": ["None"], "datasource": {"None": source}}),
        "etc/cloud/ds-identify.cfg": "policy: enabled\n",
        "etc/cloud/cloud.cfg.d/90-installer-network.cfg": network,
        "etc/cloud/cloud.cfg.d/subiquity-disable-cloudinit-networking.cfg": "network: {config: disabled}\n",
        "etc/netplan/00-installer-config.yaml": network,
    }
    for path, text in files.items():
        write(path, text, 0o600)
    paths = " ".join(f"/{path}" for path in files)
    write("etc/cloud/clean.d/99-installer", f"#!/bin/sh\nrm -f {paths} {disable['path']}\n", 0o755)
    write("etc/machine-id", f"{uuid.uuid4().hex}\n", 0o444)
    write("etc/hostname", f"{name or 'localhost.localdomain'}\n")
    if name:
        append(TARGET / "etc/hosts", f"127.0.1.1 {name}")
    if answers["storage"].get("swap", {}).get("size") != 0:
        run("fallocate", "-l", "512M", TARGET / "swap.img")
        run("mkswap", TARGET / "swap.img")
        append(TARGET / "etc/fstab", "/swap.img none swap sw 0 0")


def configure_apt(apt: Answers) -> None:
    """Writes the mirrors of the answers into the sources. Without any, the sources stay, also if their release has ended."""
    sources = TARGET / "etc/apt/sources.list.d/ubuntu.sources"
    for key, server in {"primary": "archive", "security": "security"}.items():
        for mirror in apt.get(key, []):
            if sources.exists() and {"default", "amd64"} & set(mirror["arches"]):
                sources.write_text(sources.read_text().replace(f"http://{server}.ubuntu.com/ubuntu/", mirror["uri"]))


def install_ssh(is_wanted: bool) -> None:
    """The system comes with sshd. Its package would make host keys."""
    if is_wanted:
        with step("Install/install/postinstall/install_openssh-server", "installing openssh-server"):
            for kind in ("ecdsa", "ed25519"):
                run("ssh-keygen", "-q", "-t", kind, "-N", "", "-f", TARGET / f"etc/ssh/ssh_host_{kind}_key")
    else:
        run("curtin", "in-target", "-t", TARGET, "--", "dpkg", "--purge", "--force-depends", "openssh-server")


def confirm() -> None:
    if "autoinstall" in Path("/proc/cmdline").read_text().split():
        return
    print("Confirmation is required to continue.")
    while input("\nContinue with autoinstall? (yes|no)\n") != "yes":
        pass


def install(answers: Answers) -> None:
    with step("load_autoinstall_config"):
        validate(answers)
    run_commands("Early", answers.get("early-commands", []))
    with step("Filesystem/apply_autoinstall_config"):
        disk = choose_disk(answers.get("storage", {}).get("layout", {"name": "lvm"}))
    confirm()
    with step("Install/install/curtin_install", "installing system"):
        extract(disk)
    with step("Install/install/postinstall/configure_cloud_init", "configuring cloud-init"):
        configure(answers)
    configure_apt(answers.get("apt", {}))
    install_ssh(answers.get("ssh", {}).get("install-server", False))
    run_commands("Late", answers.get("late-commands", []))
    with step("Shutdown/copy_logs_to_target"):
        run("cp", "-aT", LOGS, TARGET / "var/log/installer")
    run("umount", TARGET)


def main() -> None:
    if os.getpid() != 1 or not CASPER.is_dir():
        raise SystemExit("refused: this program erases a disk, and runs only from its ISO")
    LOGS.mkdir(parents=True, exist_ok=True)
    print("waiting for cloud-init...")
    answers = find_answers()
    if not isinstance(answers, dict) or answers.get("interactive-sections"):
        wait("[ Continue in rich mode > ]\n[ Continue in basic mode > ]")
    try:
        install(answers)
    except Exception:  # noqa: BLE001 (each failure ends at the prompt)
        log("ERROR", f"top level error\n{traceback.format_exc().rstrip()}")
        log("DEBUG", "generating crash report")
        run_commands("Error", answers.get("error-commands", []))
        wait("An error occurred. Press enter to start a shell")
    mode = answers.get("shutdown", "reboot")
    with step("Shutdown/shutdown", f"mode={mode.upper()}"):
        run("busybox", mode, "-f")


if __name__ == "__main__":
    main()
