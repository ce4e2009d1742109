//! Checks a `[[service]]` of a cluster file.

use std::path::Path;

use ipnet::IpNet;

use super::check::{Checker, is_system_path, position_among, remaining_nodes};
use super::objection::is_system_state;
use super::with_prefix;
use super::{DataSource, Secret, Service, ServiceKind};
use crate::draft::{Draft, ServiceDraft};
use crate::input::{quoted, value};
use crate::kinds::Kind;

impl Service {
    pub(super) fn of(file: &Draft, index: usize, checker: &mut Checker) -> Self {
        let draft = &file.services[index];
        let key = |name: &str| format!("service.{index}.{name}");
        let address = draft.address.as_ref().and_then(|text| checker.read(&key("address"), text, "an IP address", net));
        if let Some(net) = address {
            checker.check_unique(&key("address"), "address", net.addr());
        }
        let kind = draft.kind.as_ref().and_then(|text| checker.read(&key("kind"), text, "a kind", kind));
        let name = draft.name.as_ref().and_then(|text| checker.name(&key("name"), text));
        if let Some(name) = &name {
            checker.check_unique(&key("name"), "service", name);
        }
        let mut service = Self {
            name,
            kind,
            address,
            packages: checker.packages(&key("packages"), &draft.packages),
            timeout: checker.within(&key("timeout"), draft.timeout, " seconds", 20..=3600),
            ..Self::default()
        };
        if let Some(kind) = kind {
            checker.check_unique(&key("kind"), "kind", kind);
            if draft.address.is_none() {
                checker.report(key("address"), format!("missing: the clients of {} need one", kind.get().title()));
            }
        }
        service.read_units(draft, &key("units"), checker);
        service.read_clients(draft, &key("clients"), checker);
        service.read_password(draft, &key("password"), checker);
        service.read_data(file, draft, &key("data"), checker);
        service.read_source(file, draft, &key("data-from"), checker);
        if file.adopted && (draft.kind.is_some() || !draft.data.is_empty()) {
            let name = if draft.kind.is_some() { "kind" } else { "data" };
            checker.report(key(name), "not for an adopted cluster, which hatui never changes");
        }
        service
    }

    fn read_units(&mut self, draft: &ServiceDraft, key: &str, checker: &mut Checker) {
        let of_kind = self.ready().map(Kind::unit);
        if let Some(unit) = of_kind {
            checker.check_unique(key, "unit", unit);
        }
        let is_postgresql = self.kind == Some(ServiceKind::Postgresql);
        let unit = |text: &str| {
            let unit = value::unit(text)?;
            let is_server = is_postgresql && matches!(unit.split(['.', '@']).next(), Some("postgresql"));
            if is_server || of_kind == Some(&unit) {
                return Err("`kind` starts this server already: leave it out".to_owned());
            }
            Ok(unit)
        };
        for text in &draft.units {
            let unit = checker.read(key, text, "a unit such as `nginx`", unit);
            self.units.extend(unit.inspect(|unit| checker.check_unique(key, "unit", unit)));
        }
    }

    fn read_clients(&mut self, draft: &ServiceDraft, key: &str, checker: &mut Checker) {
        if !self.kind.is_some_and(ServiceKind::restricts_clients) {
            if !draft.clients.is_empty() && (self.kind.is_some() || draft.kind.is_none()) {
                checker.report(key, "only for the kinds `postgresql` and `nfs`");
            }
            return;
        }
        let named = draft.clients.iter().filter_map(|text| checker.read(key, text, "a network", network));
        self.clients = named.collect();
        self.has_named_clients = !draft.clients.is_empty();
        if !self.has_named_clients {
            self.clients.extend(self.address.map(|net| net.trunc()));
        }
    }

    fn read_password(&mut self, draft: &ServiceDraft, key: &str, checker: &mut Checker) {
        let Some(text) = &draft.password else { return };
        let file = text.strip_prefix("file:").map(|path| Secret::File(path.to_owned()));
        self.password = file.or_else(|| text.strip_prefix("env:").map(|name| Secret::Env(name.to_owned())));
        if self.password.is_none() {
            checker.report(key, "a secret does not belong into this file: use `file:PATH` or `env:NAME`");
        } else if !self.ready().is_some_and(Kind::has_password) {
            checker.report(key, "only for the kind `postgresql`");
        }
    }

    fn read_data(&mut self, file: &Draft, draft: &ServiceDraft, key: &str, checker: &mut Checker) {
        if !draft.data.is_empty() && draft.units.is_empty() {
            checker.report(key, "needs `units`: these are the directories of those units");
        }
        for (position, text) in draft.data.iter().enumerate() {
            let mounts = file.volumes.iter().map(|volume| &volume.mount);
            let of_others = file.services.iter().take_while(|other| !core::ptr::eq(*other, draft));
            let mut taken = mounts.chain(of_others.flat_map(|other| &other.data)).chain(&draft.data[..position]);
            let directory = |text: &str| {
                let path = value::plain_path(text)?;
                if is_system_path(&path) || is_system_state(&path) {
                    return Err("each node needs its own files there: name the directory of the data".to_owned());
                }
                match taken.find(|other| Path::new(other).starts_with(&path) || Path::new(&path).starts_with(other)) {
                    Some(other) => Err(format!("overlaps with {}, which is on a volume already", quoted(other))),
                    None => Ok(path),
                }
            };
            self.data.extend(checker.read(key, text, "a directory such as `/var/lib/mysql`", directory));
        }
    }

    fn read_source(&mut self, file: &Draft, draft: &ServiceDraft, key: &str, checker: &mut Checker) {
        let Some(text) = &draft.data_from else { return };
        let source = |text: &str| match text {
            "volume" => Ok(DataSource::Volume),
            name => position_among(name, remaining_nodes(file).map(|node| &node.name), "node").map(DataSource::Node),
        };
        self.data_from = checker.read(key, text, "the name of a node, or `volume`", source);
        if draft.kind.is_none() && draft.data.is_empty() {
            checker.report(key, "needs `kind` or `data`");
        }
    }
}

fn net(text: &str) -> Result<IpNet, String> {
    match value::address_with_prefix(text)? {
        (address, Some(prefix)) => Ok(with_prefix(address, prefix)),
        (address, None) => Err(format!("prefix length missing: write for example `{address}/24`")),
    }
}

/// A network, or one machine. An address with a shorter prefix could mean either.
fn network(text: &str) -> Result<IpNet, String> {
    let (address, prefix) = value::address_with_prefix(text)?;
    let net = prefix.map_or(address.into(), |prefix| with_prefix(address, prefix));
    if net.trunc() == net {
        Ok(net)
    } else {
        Err(format!("write `{}` for the network, or `{address}` for this machine alone", net.trunc()))
    }
}

fn kind(text: &str) -> Result<ServiceKind, String> {
    let word = match text.to_ascii_lowercase().as_str() {
        "nginx" => "web",
        "postgres" | "pgsql" => "postgresql",
        _ => value::choice(text, &ServiceKind::ALL.map(ServiceKind::word))
            .map_err(|why| format!("{why}; for any other service, use `units` and `data`"))?,
    };
    ServiceKind::named(word).ok_or_else(String::new)
}
