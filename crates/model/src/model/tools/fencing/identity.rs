//! What a node reports of its machine, which shows whether a fence device names that machine.

use core::net::IpAddr;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MachineIdentity {
    /// That of SMBIOS. Only root can read it.
    pub uuid: Option<String>,
    /// The address of its management board.
    pub bmc: Option<IpAddr>,
}

impl MachineIdentity {
    /// Whether a plug or an address is that of this machine.
    pub fn has(&self, value: &str) -> bool {
        self.bmc.is_some_and(|address| value.parse() == Ok(address))
            || self.uuid.as_ref().is_some_and(|uuid| is_same_uuid(uuid, value))
    }
}

/// Firmware and hypervisors disagree about the byte order of the first three fields.
pub fn is_same_uuid(one: &str, other: &str) -> bool {
    let mut fields: Vec<Vec<u8>> = one.split('-').map(Vec::from).collect();
    for field in fields.iter_mut().take(3) {
        *field = field.rchunks(2).flatten().copied().collect();
    }
    one.eq_ignore_ascii_case(other) || fields.join(&b'-').eq_ignore_ascii_case(other.as_bytes())
}
