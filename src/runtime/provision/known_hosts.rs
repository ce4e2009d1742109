//! The file with the ssh host keys of the machines that hatui makes. Clusters with the same name share it.
//!
//! hatui makes these keys itself, so that ssh never accepts an unknown one. The file is in the state directory, beside
//! the log of all steps.
#![expect(clippy::disallowed_methods, reason = "this reads and writes that file")]

use core::net::IpAddr;
use std::io::Write as _;
use std::path::Path;

use crate::transport::private_file;

/// The comment of a line that only a cluster file has claimed: the machine may have another address.
const UNCONFIRMED: &str = "unconfirmed";

/// The lines of the file.
pub(crate) struct KnownHosts(Vec<String>);

/// The kind and the value of a public key, without its comment; `None`: it is none.
fn plain_key(key: &str) -> Option<String> {
    let mut words = key.split_whitespace();
    Some(format!("{} {}", words.next()?, words.next()?))
}

impl KnownHosts {
    pub(crate) fn read(path: &Path) -> Self {
        Self(std::fs::read_to_string(path).unwrap_or_default().lines().map(str::to_owned).collect())
    }

    /// The address that the machine with a key had when it was made.
    pub(super) fn address_of(&self, key: &str) -> Option<IpAddr> {
        let key = plain_key(key)?;
        self.0.iter().find_map(|line| line.split_once(' ').filter(|(_, rest)| *rest == key)?.0.parse().ok())
    }

    /// Lets ssh accept this key at this address, and no other one. `is_new`: whether the machine is made with this address.
    pub(super) fn set(&mut self, address: IpAddr, key: &str, is_new: bool) {
        let Some(key) = plain_key(key) else { return };
        let line = format!("{address} {key}");
        let claimed = format!("{line} {UNCONFIRMED}");
        if !self.0.contains(&line) && !self.0.contains(&claimed) {
            // The claims of other files for the old key end with it.
            let old_keys = self.0.iter().filter_map(|old| plain_key(old.strip_prefix(&format!("{address} "))?));
            let claims: Vec<_> = old_keys.map(|key| format!(" {key} {UNCONFIRMED}")).collect();
            self.0.retain(|old| {
                !old.starts_with(&format!("{address} ")) && !claims.iter().any(|claim| old.ends_with(claim))
            });
            self.0.push(if is_new { line } else { claimed });
        }
    }

    /// Removes the keys at these addresses, also at other ones.
    pub(crate) fn remove(&mut self, addresses: &[IpAddr]) {
        let parts =
            |line: &String| line.split_once(' ').map(|(address, key)| (address.parse::<IpAddr>().ok(), plain_key(key)));
        let is_own = |address: &Option<IpAddr>| address.is_some_and(|address| addresses.contains(&address));
        let keys: Vec<_> =
            self.0.iter().filter_map(parts).filter(|(address, _)| is_own(address)).map(|(_, key)| key).collect();
        self.0.retain(|line| parts(line).is_some_and(|(_, key)| !keys.contains(&key)));
    }

    /// Writes the file; an empty one is deleted.
    pub(crate) fn write(&self, path: &Path) {
        if self.0.is_empty() {
            let _ = std::fs::remove_file(path);
            return;
        }
        let written = private_file(path).and_then(|mut file| {
            file.set_len(0)?;
            file.write_all((self.0.join("\n") + "\n").as_bytes())
        });
        if let Err(error) = written {
            log::error!("cannot write {}: {error}", path.display());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn claim_of_a_second_file_ends_with_the_machine() {
        let [own, claimed] = [220, 120].map(|last| IpAddr::from([192, 168, 122, last]));
        let mut known = KnownHosts(Vec::new());
        known.set(own, "ssh-ed25519 OLD", true);
        known.set(claimed, "ssh-ed25519 OLD", false);
        known.set(own, "ssh-ed25519 NEW", true);
        known.remove(&[own]);
        assert_eq!(known.0, [""; 0]);
    }

    #[test]
    fn second_file_neither_removes_nor_confirms_an_address() {
        let [first, second] = [220, 120].map(|last| IpAddr::from([192, 168, 122, last]));
        let mut hosts = KnownHosts(vec![format!("{first} ssh-ed25519 AAAA")]);
        hosts.set(second, "ssh-ed25519 AAAA\n* ssh-rsa evil", false);
        assert_eq!(hosts.0, [format!("{first} ssh-ed25519 AAAA"), format!("{second} ssh-ed25519 AAAA unconfirmed")]);
        hosts.0.reverse();
        assert_eq!(hosts.address_of("ssh-ed25519 AAAA a comment"), Some(first));
        hosts.remove(&[first]);
        assert!(hosts.0.is_empty());
    }
}
