//! An NFS share, of version 4.1 and later.
//!
//! It is a plain unit, because the agent `nfsserver` of Debian 12 and 13 leaves daemons running and then fails to stop. Version 4
//! needs only the records of its clients on the volume, and the same name of the server on each node.

use core::net::IpAddr;

use super::{Kind, KindPrograms, Obstacle, ServiceFile, Site, assertion, drop_in};
use crate::Machine;
use crate::model::units::joined;
use crate::os::Os;

/// The unit for Pacemaker. That of the server is inactive while it waits for its helpers, and Pacemaker 3.0.0 takes that for a
/// failed start. This one waits for nothing.
const SHARE: &str = "hatui-nfs.service";

const SERVER: &str = "nfs-server.service";
const MOUNT_DAEMON: &str = "nfs-mountd.service";

/// The daemon that records which clients may reclaim their locks.
const CLIENT_TRACKER: &str = "nfsdcld.service";

/// The program that starts and stops the server for these units.
const STEPS: &str = "/etc/hatui/nfs-share.sh";

pub(super) struct Nfs;

impl Kind for Nfs {
    fn title(&self) -> &'static str {
        "an NFS share"
    }

    fn packages(&self, _os: Os) -> Vec<String> {
        vec!["nfs-kernel-server".to_owned(), "nfs-common".to_owned()]
    }

    fn folder(&self) -> &'static str {
        "nfs"
    }

    fn local_directory(&self, _os: Os) -> Option<String> {
        None
    }

    fn unit(&self) -> &'static str {
        SHARE
    }

    fn displaced_units(&self, _os: Os) -> Vec<String> {
        [SERVER, MOUNT_DAEMON, CLIENT_TRACKER].map(str::to_owned).into()
    }

    fn agents(&self) -> &'static [&'static str] {
        &["nfsserver", "exportfs"]
    }

    fn restricts_clients(&self) -> bool {
        true
    }

    /// A client that reaches a server without its export gets errors, instead of waiting.
    fn precedes_address(&self) -> bool {
        true
    }

    fn files(&self, site: &Site<'_>) -> Vec<ServiceFile> {
        let Site { directory, address, volume, .. } = site;
        let clients = volume.service.clients.iter();
        let clients =
            joined(clients.map(|network| format!("{network}(rw,sync,root_squash,no_subtree_check,fsid=0)")), " ");
        let guard = assertion(&volume.mount);
        let share = format!(
            "[Unit]\n\
             Description=NFS share\n\
             BindsTo={SERVER} {MOUNT_DAEMON} {CLIENT_TRACKER}\n\
             StartLimitIntervalSec=0\n\
             [Service]\n\
             Type=oneshot\n\
             RemainAfterExit=yes\n\
             ExecStart=/usr/bin/systemctl start {SERVER}\n\
             # The server itself ignores a mistake in its exports.\n\
             ExecStart=/usr/sbin/exportfs -r\n\
             # Also after a failed start: a server that stays would keep the volume busy.\n\
             ExecStopPost=/bin/sh {STEPS} stop\n"
        );
        let server = format!(
            "[Unit]\n\
             {guard}\
             # In a shutdown, Pacemaker stops it.\n\
             Before=pacemaker.service\n\
             # The unit itself has no process that could fail.\n\
             BindsTo={MOUNT_DAEMON} {CLIENT_TRACKER}\n\
             # Whoever starts the server, the stop of the share ends it.\n\
             Wants={SHARE}\n\
             StartLimitIntervalSec=0\n\
             [Service]\n\
             ExecStart=\n\
             ExecStart=/usr/bin/unshare --uts /bin/sh {STEPS} start\n"
        );
        vec![
            ServiceFile {
                path: STEPS.to_owned(),
                text: format!("address={address}\n{}", include_str!("nfs-share.sh")),
            },
            ServiceFile {
                path: "/etc/nfs.conf.d/hatui.conf".to_owned(),
                text: format!("[nfsd]\nvers3=n\nvers4.0=n\n[nfsdcld]\nstoragedir={directory}/state\n"),
            },
            ServiceFile {
                path: "/etc/exports.d/hatui.exports".to_owned(),
                text: format!("{directory}/share {clients}\n"),
            },
            ServiceFile { path: drop_in(SERVER, "nfs"), text: server },
            ServiceFile { path: drop_in(CLIENT_TRACKER, "nfs"), text: format!("[Unit]\nPartOf={SERVER}\n{guard}") },
            ServiceFile { path: format!("/etc/systemd/system/{SHARE}"), text: share },
        ]
    }

    fn start_file(&self) -> Option<&'static str> {
        Some(STEPS)
    }

    fn risk(&self, machine: &Machine) -> Option<&'static str> {
        (!machine.files.contains_key(STEPS))
            .then_some("a reboot of the active node gets it fenced, and an upgrade leaves the share stopped")
    }

    fn obstacle(&self, site: &Site<'_>, machine: &Machine, _uses_volume: bool) -> Option<Obstacle> {
        let export = machine.exports.first()?;
        Some(Obstacle {
            what: format!("its NFS server exports {export}, which would end"),
            fix: format!(
                "remove that from /etc/exports or /etc/exports.d; later copy its files to {}/share",
                site.directory
            ),
        })
    }

    fn connection(&self, address: IpAddr, _directory: &str) -> String {
        format!("To use the NFS share: mount -t nfs4 {}:/ /mnt", super::host(address))
    }

    fn programs(&self) -> &'static KindPrograms {
        &KindPrograms {
            steps: include_str!("nfs.sh"),
            client: concat!(include_str!("nfs.sh"), include_str!("client.sh")),
            record: "write",
            writes: true,
        }
    }
}
