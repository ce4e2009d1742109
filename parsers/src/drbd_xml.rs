//! `drbdadm dump-xml RESOURCE`: the hosts of a DRBD resource, and their volumes. Options are not read: one of them is a secret.

use crate::ParseError;
use crate::xml::{self, Element, Fault, Text};

/// `resource`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resource<'a> {
    /// Its hosts.
    pub hosts: Vec<Host<'a>>,
    /// The number of connections between all hosts. DRBD 8.4 lists none.
    pub connections: usize,
}

/// `host`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Host<'a> {
    /// `None`: it is `floating`, or any of several machines.
    pub name: Option<Text<'a>>,
    /// Its volumes.
    pub volumes: Vec<Volume>,
}

/// `volume`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Volume {
    /// Its number in the resource.
    pub number: u32,
    /// Whether the host has a disk for it.
    pub has_disk: bool,
}

/// Parses a document.
pub fn parse(document: &[u8]) -> Result<Resource<'_>, ParseError> {
    xml::read("drbdadm dump-xml", &["resource"], document, |root| {
        Ok(Resource { hosts: root.all("host", host)?, connections: root.each("connection").count() })
    })
}

fn host<'a>(e: Element<'_, 'a>) -> Result<Host<'a>, Fault> {
    Ok(Host { name: e.text("name").filter(|name| !name.contains(' ')), volumes: e.all("volume", volume)? })
}

fn volume(e: Element<'_, '_>) -> Result<Volume, Fault> {
    let has_disk = e.child("disk").is_some_and(|disk| disk.content().starts_with('/'));
    Ok(Volume { number: e.number("vnr")?.unwrap_or_default(), has_disk })
}
