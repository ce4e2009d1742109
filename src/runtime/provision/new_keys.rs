//! Random material for new machines and clusters, and the user's own public keys.
#![expect(clippy::disallowed_methods, reason = "keys are files")]

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Read as _;
use std::path::Path;

use crate::provision::{Input, KeyPair, NewKeys};
use crate::transport::{Connection, Lane, OwnFolder, Transport};
use crate::wire::{Argv, Exit};

/// The timeout of a command on this host.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(20);

/// The length of Corosync's key, in bytes.
const AUTHKEY_BYTES: usize = 256;

/// Makes the keys for a new cluster. Private keys are in a folder in `directory` for a moment.
pub(super) async fn make(directory: &Path, home: Option<&Path>, names: &[String]) -> Result<NewKeys, String> {
    let local = Transport::Local.connect(COMMAND_TIMEOUT).await.map_err(|error| error.to_string())?;
    let folder = OwnFolder::create(directory).map_err(|error| error.to_string())?;
    let pairs = async {
        let mut hosts = BTreeMap::new();
        for name in names {
            hosts.insert(name.clone(), pair(&local, &folder.path, name).await?);
        }
        Ok::<_, String>((hosts, pair(&local, &folder.path, "hatui-fence").await?))
    };
    let pairs = pairs.await;
    let _ = std::fs::remove_dir_all(&folder.path);
    let (host_keys, fence_key) = pairs?;
    let mut authkey = vec![0; AUTHKEY_BYTES];
    let random = std::fs::File::open("/dev/urandom").and_then(|mut random| random.read_exact(&mut authkey));
    random.map_err(|error| format!("/dev/urandom: {error}"))?;
    Ok(NewKeys { logins: logins(&local, home).await, host_keys, fence_key, authkey: Input::Hidden(authkey) })
}

/// The keys with the user's present ones, if there was none: `ssh-keygen` may have run since.
pub(super) async fn with_logins(mut keys: NewKeys, home: Option<&Path>) -> NewKeys {
    if keys.logins.is_empty()
        && let Ok(local) = Transport::Local.connect(COMMAND_TIMEOUT).await
    {
        keys.logins = logins(&local, home).await;
    }
    keys
}

/// Dummy keys, for simulated machines.
pub(super) fn simulated(names: &[String]) -> NewKeys {
    let pair = |name: &str| KeyPair {
        private: Input::Hidden(format!("PRIVATE {name}\n").into_bytes()),
        public: format!("ssh-ed25519 AAAA{name}"),
    };
    NewKeys {
        logins: vec!["ssh-ed25519 AAAAlogin demo".to_owned()],
        host_keys: names.iter().map(|name| (name.clone(), pair(name))).collect(),
        fence_key: pair("fence"),
        authkey: Input::Hidden(vec![7; AUTHKEY_BYTES]),
    }
}

/// A new ssh key pair.
async fn pair(local: &Connection, folder: &Path, name: &str) -> Result<KeyPair, String> {
    let path = folder.join(format!("key-{name}"));
    let argv = Argv::new("ssh-keygen").args(["-q", "-t", "ed25519", "-N", "", "-C", name, "-f"]);
    let done = local.run(&argv.arg(path.to_string_lossy()), Lane::Command, COMMAND_TIMEOUT).await;
    if done.exit != Exit::Code(0) {
        return Err(format!("ssh-keygen: {}", done.exit));
    }
    let read = |path: &Path| std::fs::read(path).map_err(|error| format!("{}: {error}", path.display()));
    let public = read(&folder.join(format!("key-{name}.pub")))?;
    // The comment is dropped: comparisons of keys must not depend on it.
    let public = String::from_utf8_lossy(&public).split_whitespace().take(2).collect::<Vec<_>>().join(" ");
    Ok(KeyPair { private: Input::Hidden(read(&path)?), public })
}

/// The user's own public keys: from the ssh agent and from `~/.ssh`.
async fn logins(local: &Connection, home: Option<&Path>) -> Vec<String> {
    let agent = local.run(&Argv::new("ssh-add").arg("-L"), Lane::Command, COMMAND_TIMEOUT).await;
    let mut texts = vec![String::from_utf8_lossy(&agent.stdout).into_owned()];
    let folder = home.and_then(|home| std::fs::read_dir(home.join(".ssh")).ok());
    let paths = folder.into_iter().flatten().flatten().map(|entry| entry.path());
    let keys = paths.filter(|path| path.extension().is_some_and(|end| end == "pub"));
    texts.extend(keys.filter_map(|path| std::fs::read_to_string(path).ok()));
    let lines: BTreeSet<&str> = texts.iter().flat_map(|text| text.lines()).map(str::trim).filter(is_key).collect();
    lines.into_iter().map(str::to_owned).collect()
}

/// Whether a line is a public key, and no certificate.
fn is_key(line: &&str) -> bool {
    let kind = line.split(' ').next().unwrap_or_default();
    ["ssh-", "ecdsa-", "sk-"].iter().any(|start| kind.starts_with(start)) && !kind.contains("-cert-")
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use super::*;

    #[tokio::test]
    async fn key_that_the_user_has_made_since_is_found() {
        let home = TempFolder::new("later");
        std::fs::create_dir_all(home.join(".ssh")).unwrap();
        std::fs::write(home.join(".ssh/id.pub"), "ssh-ed25519 AAAA later\n").unwrap();
        let keys = with_logins(NewKeys::default(), Some(&home.join(""))).await;
        assert!(keys.logins.contains(&"ssh-ed25519 AAAA later".to_owned()), "{keys:?}");
    }

    #[tokio::test]
    async fn new_keys_are_distinct_and_leave_no_file() {
        if !hatui_test_harness::require_ssh() {
            return;
        }
        let directory = TempFolder::new("fresh");
        let names = ["a".to_owned(), "b".to_owned()];
        let home = directory.join("home");
        std::fs::create_dir_all(home.join(".ssh")).unwrap();
        std::fs::write(home.join(".ssh/id.pub"), "ssh-ed25519 AAAA me\n").unwrap();
        std::fs::write(home.join(".ssh/id-cert.pub"), "ssh-ed25519-cert-v01@openssh.com AAAA me\n").unwrap();
        let new_keys = make(&directory.join("run"), Some(&home), &names).await.unwrap();
        let [first, second] = names.map(|name| &new_keys.host_keys[&name]);
        assert!(first.public.starts_with("ssh-ed25519 ") && first.public != second.public, "{new_keys:?}");
        assert!(new_keys.logins.contains(&"ssh-ed25519 AAAA me".to_owned()), "{new_keys:?}");
        assert!(new_keys.logins.iter().all(|key| !key.contains("-cert-")), "{new_keys:?}");
        let Input::Hidden(key) = &first.private else { panic!("{new_keys:?}") };
        assert!(key.starts_with(b"-----BEGIN OPENSSH PRIVATE KEY-----"));
        let left = std::fs::read_dir(directory.join("run")).unwrap().flatten().filter(|entry| entry.path().is_dir());
        assert_eq!(left.count(), 0);
    }
}
