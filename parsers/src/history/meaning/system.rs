//! The messages of a node's kernel and system services. They warn of much that is harmless, so only these rows count.

use super::TroubleTopic::{Clock, Crash, Disk, Hardware, Memory, Network, Stall, Watchdog};
use super::wording::{Parts, Wording, asks_reboot, means, routine, trouble};
use super::{DaemonEnd, Meaning};

pub(super) const KERNEL: &[Wording] = &[
    means("Linux version ", |_| Some(Meaning::Booted)),
    trouble(Memory, "~of memory: Kill"),
    trouble(Memory, "~invoked oom-killer"),
    trouble(Memory, "~page allocation failure"),
    // Virtual machines have empty floppy and CD drives.
    routine("~I/O error, dev fd0"),
    routine("~I/O error, dev sr0"),
    trouble(Disk, "~I/O error"),
    trouble(Disk, "~ error, dev "),
    trouble(Disk, "~rejecting I/O to "),
    trouble(Disk, "~timing out command"),
    trouble(Disk, "~exception Emask"),
    trouble(Disk, "nvme~ timeout, "),
    trouble(Disk, "EXT%-fs error"),
    trouble(Disk, "BTRFS error"),
    trouble(Disk, "XFS (~Corruption"),
    trouble(Disk, "XFS (~Shutting down filesystem"),
    trouble(Disk, "~Remounting filesystem read-only"),
    trouble(Disk, "md/~Disk failure on "),
    trouble(Disk, "device-mapper: ~Failing path"),
    trouble(Disk, "connection~detected conn error"),
    trouble(Disk, "sd ~reservation conflict"),
    trouble(Network, "~Link is Down"),
    trouble(Network, "~Link is down"),
    trouble(Network, "~: Link down"),
    trouble(Network, "~: link down"),
    trouble(Network, "~link status definitely down"),
    trouble(Network, "~without any active interface"),
    trouble(Network, "~NETDEV WATCHDOG"),
    trouble(Network, "~ Unit Hang"),
    trouble(Network, "nf_conntrack: ~table full"),
    trouble(Network, "nfs: server % not responding"),
    trouble(Stall, "~soft lockup"),
    trouble(Stall, "~hard LOCKUP"),
    trouble(Stall, "~blocked for more than"),
    trouble(Stall, "~detected stall"),
    trouble(Stall, "BUG: workqueue lockup"),
    trouble(Stall, "PM: suspend entry"),
    trouble(Hardware, "~[Hardware Error]"),
    trouble(Hardware, "~temperature above threshold"),
    trouble(Hardware, "~critical temperature reached"),
    trouble(Hardware, "~NMI received for unknown reason"),
    trouble(Crash, "Kernel panic"),
    trouble(Crash, "BUG: "),
    trouble(Crash, "kernel BUG at "),
    trouble(Crash, "Oops: "),
    trouble(Crash, "~general protection"),
    trouble(Crash, "~: segfault at "),
    trouble(Crash, "~Trigger a crash"),
    trouble(Crash, "sysrq: ~Resetting"),
    trouble(Watchdog, "softdog: Initiating "),
];

pub(super) const SERVICES: &[Wording] = &[
    asks_reboot("System is rebooting"),
    asks_reboot("System is powering down"),
    asks_reboot("System is halting"),
    asks_reboot("The system will ~ now!"),
    asks_reboot("Power key pressed"),
    asks_reboot("Reboot requested from client"),
    asks_reboot("Poweroff requested from client"),
    asks_reboot("shutting down for system "),
    asks_reboot("guest-shutdown called"),
    means("%.service: % process exited, code=%, status=%", unit_ended),
    trouble(Memory, "%: A process of this unit has been killed by the OOM killer"),
    trouble(Memory, "Killed % due to memory "),
    trouble(Disk, "~No space left on device"),
    trouble(Disk, "~remaining active paths: 0"),
    trouble(Clock, "System clock was stepped by "),
    trouble(Clock, "% time jump detected"),
];

fn unit_ended([unit, process, code, status, _]: Parts<'_>) -> Option<Meaning<'_>> {
    let daemon = match unit {
        "pacemaker" => "pacemakerd",
        "pacemaker_remote" => "pacemaker-remoted",
        "corosync" | "corosync-qdevice" | "sbd" => unit,
        _ => return None,
    };
    let number = status.split('/').next()?;
    let end = if code == "exited" { DaemonEnd::Status(number) } else { DaemonEnd::Signal(number) };
    (process.eq_ignore_ascii_case("main") && number != "0").then_some(Meaning::DaemonEnded { daemon, end })
}
