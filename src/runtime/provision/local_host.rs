//! What a plan needs on this host: that it is no node of the cluster, and the secrets that the cluster file names.
#![expect(clippy::disallowed_methods, reason = "secrets are in files and variables that the cluster file names")]

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use crate::input::value::expand_home;
use crate::provision::platforms::TYPED_PASSWORD;
use crate::provision::spec::{Secret, Spec};
use crate::provision::{Facts, Plan, Request, Workstation};
use crate::runtime::select::is_local_host;
use crate::runtime::state_folder;
use crate::runtime::user_file::read_bytes;
use crate::wire::sha256_hex;

/// The largest file with a secret, in bytes.
const MAX_SECRET: u64 = 64 << 10;

/// The password that was typed in the wizard. It stands for a variable, so that it is read wherever a secret is.
static TYPED: Mutex<Option<String>> = Mutex::new(None);

pub(super) fn set_typed_password(password: Option<&str>) {
    *TYPED.lock().unwrap_or_else(PoisonError::into_inner) = password.map(str::to_owned);
}

/// The identity of this host.
#[derive(Debug, Clone, Default)]
pub(crate) struct LocalHost {
    /// Its name; `None`: unknown.
    pub(crate) name: Option<String>,
    /// Its machine id; empty: unknown.
    pub(crate) id: String,
    /// What the id of each lock begins with that a repair takes from here.
    pub(crate) lock_name: String,
}

impl LocalHost {
    /// Reads the machine id of this host, called `name`.
    pub(crate) fn read(name: Option<String>) -> Self {
        let id = std::fs::read_to_string("/etc/machine-id").unwrap_or_default().trim().to_owned();
        // The repairs that share a state directory exclude each other by its log, so only they may share this name.
        let place = format!("{id} {name:?} {:?}", state_folder());
        Self { name, id, lock_name: format!("{:.8}", sha256_hex(place)) }
    }

    /// What the planner checks of this host. The secrets are read now.
    fn workstation(&self, spec: &Spec) -> Workstation {
        let unreadable = |secret: &Secret| Some((secret.clone(), read_secret(secret).err()?));
        Workstation {
            namesakes: spec.names().into_iter().filter(|node| is_local_host(self.name.as_deref(), node)).collect(),
            machine_id: Some(self.id.clone()).filter(|id| !id.is_empty()),
            lock_name: self.lock_name.clone(),
            unreadable_secrets: spec.secrets().filter_map(unreadable).collect(),
        }
    }

    /// The plan for a request from this host.
    pub(crate) fn plan(&self, request: &Request, spec: &Spec, facts: &Facts) -> Plan {
        Request { workstation: Some(self.workstation(spec)), ..request.clone() }.plan(spec, facts)
    }
}

/// The SHA-256 sums of the secrets of a cluster file. Another host than the one that made the cluster may lack them.
pub(super) fn secret_sums(spec: &Spec) -> BTreeMap<Secret, String> {
    let sum = |secret: &Secret| Some((secret.clone(), sha256_hex(read_secret(secret).ok()?)));
    spec.secrets().filter_map(sum).collect()
}

/// The first line of a file, without a byte order mark.
fn password(bytes: &[u8], path: &str) -> Result<Vec<u8>, String> {
    let text = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
    if text.contains(&0) {
        return Err(format!("the secret in the file {path} has NUL bytes, as in UTF-16: save it as UTF-8"));
    }
    Ok(text.split(|byte| b"\r\n".contains(byte)).next().unwrap_or_default().to_vec())
}

/// Reads a secret of the cluster file.
pub(crate) fn read_secret(secret: &Secret) -> Result<Vec<u8>, String> {
    let (name, value) = match secret {
        Secret::File(path) | Secret::Key(path) => {
            let whole = expand_home(Path::new(path), crate::runtime::home_dir().as_deref());
            let bytes = read_bytes(&whole, MAX_SECRET)
                .map_err(|error| format!("cannot read the secret {path}: {}", error.cause))?;
            let bytes = if let Secret::File(_) = secret { password(&bytes, path)? } else { bytes };
            (format!("file {path}"), bytes)
        }
        Secret::Env(name) => {
            let typed = TYPED.lock().unwrap_or_else(PoisonError::into_inner).clone().filter(|_| name == TYPED_PASSWORD);
            (format!("variable {name}"), typed.or_else(|| std::env::var(name).ok()).unwrap_or_default().into_bytes())
        }
    };
    crate::secrets::known::add(str::from_utf8(&value).unwrap_or_default());
    if value.is_empty() { Err(format!("the {name} has no secret")) } else { Ok(value) }
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use super::*;
    use crate::provision::{Level, Machine, Probe};

    #[test]
    fn local_node_is_refused_by_name_or_machine_id() {
        let spec = Spec::parse(crate::provision::EXAMPLE).unwrap();
        let machine = Machine { id: "1f".to_owned(), ..Machine::default() };
        let facts = Facts { nodes: vec![Probe::Absent, Probe::Read(Box::new(machine))], ..Facts::default() };
        let refused = |name: &str, id: &str| {
            let plan = LocalHost { name: Some(name.to_owned()), id: id.to_owned(), ..LocalHost::default() }.plan(
                &Request::default(),
                &spec,
                &facts,
            );
            plan.checks.into_iter().filter(|check| check.level == Level::Refused).find_map(|check| check.node)
        };
        assert_eq!(refused(&spec.nodes[0].name, "2e").as_ref(), Some(&spec.nodes[0].name));
        assert_eq!(refused("desk", "1f").as_ref(), Some(&spec.nodes[1].name));
        assert_eq!(refused("desk", ""), None);
    }

    #[test]
    fn missing_secret_is_reported_without_machine_facts() {
        let text = crate::provision::EXAMPLE.replace("#[fencing]", "[fencing]").replace("#agent", "agent");
        let text = text.replace("#password = \"file:/root/ipmi-password\"", "password = \"file:/no/such\"");
        let spec = Spec::parse(&text).unwrap();
        let facts = Facts { nodes: vec![Probe::Absent; 2], ..Facts::default() };
        let plan = LocalHost::default().plan(&Request::default(), &spec, &facts);
        assert!(plan.checks.iter().any(|check| check.what.contains("/no/such")), "{:?}", plan.checks);
    }

    #[test]
    fn secret_file_is_read_checked_and_hashed() {
        let folder = TempFolder::new("secret");
        let path = folder.join("secret");
        let secret = Secret::File(path.display().to_string());
        assert!(read_secret(&secret).unwrap_err().starts_with("cannot read the secret "));
        std::fs::write(&path, "\n").unwrap();
        assert!(read_secret(&secret).unwrap_err().ends_with("has no secret"));
        std::fs::write(&path, b"\xff\xfeh\0\n\0").unwrap();
        assert!(read_secret(&secret).unwrap_err().ends_with("save it as UTF-8"));
        std::fs::write(&path, "\u{feff}hush\r\nmore\n").unwrap();
        assert_eq!(read_secret(&secret), Ok(b"hush".to_vec()));
        let text = crate::provision::EXAMPLE.replace("#[fencing]", "[fencing]").replace("#agent", "agent");
        let text =
            text.replace("#password = \"file:/root/ipmi-password", &format!("password = \"file:{}", path.display()));
        // printf hush | sha256sum
        assert_eq!(
            secret_sums(&Spec::parse(&text).unwrap())[&secret],
            "dc8331bcb2283e89d275a1c2fe66f7bf5ac3163ec1967f149dd7e27906365f0c"
        );
    }
}
