//! The records of looks, logos and host names, and the queries for them.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::memory::SpaceRecord;
use crate::tables::{Archive, ArchiveError, Record, key, record};
use crate::types::{Colour, Image, SpaceId};

/// The look of the cluster or of a space. Every page reads it, so the logo's file is a record of its own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LookRecord {
    /// The name that people read, in place of the name of the cluster or the space.
    pub title: Option<String>,
    pub colour: Option<Colour>,
    pub footer: Option<String>,
    pub logo: Option<LogoSummary>,
    /// The host name that leads to the space, in lower case.
    pub host_name: Option<String>,
}

record!(LookRecord in Looks, "look", look_key(space: Option<&'a SpaceId>));

impl LookRecord {
    /// The size that counts towards a space's limit of megabytes.
    pub(super) fn bytes(&self) -> usize {
        let texts = self.title.iter().chain(&self.footer).map(String::len);
        texts.chain(self.logo.map(|logo| logo.bytes)).sum()
    }
}

/// A logo without its file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogoSummary {
    /// A digest of the space and the file.
    pub id: Digest,
    pub image: Image,
    pub bytes: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogoRecord {
    /// The logo's space, or `None` for the cluster.
    pub space: Option<SpaceId>,
    pub file: Vec<u8>,
}

record!(LogoRecord in Logos, "logo", logo_key(id: &'a Digest));

/// The space to which a host name leads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HostSpace(pub SpaceId);

record!(HostSpace in HostNames, "space of a host name", host_key(host: &'a str));

/// The key of a space's look. The key of the cluster's look is empty.
pub(super) fn look_key(space: Option<&SpaceId>) -> Vec<u8> {
    space.map(key::space).unwrap_or_default()
}

pub(super) fn logo_key(id: &Digest) -> Vec<u8> {
    id.as_bytes().to_vec()
}

pub(super) fn host_key(host: &str) -> Vec<u8> {
    host.to_ascii_lowercase().into_bytes()
}

/// Returns the look of a space, or of the cluster for `None`.
pub fn look(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<LookRecord, ArchiveError> {
    Ok(LookRecord::read(archive, space)?.unwrap_or_default())
}

pub fn logo(archive: &dyn Archive, id: &Digest) -> Result<Option<LogoRecord>, ArchiveError> {
    LogoRecord::read(archive, id)
}

/// Returns the space to which a host name leads.
pub fn space_of_host(archive: &dyn Archive, host: &str) -> Result<Option<SpaceRecord>, ArchiveError> {
    match HostSpace::read(archive, host)? {
        Some(HostSpace(space)) => SpaceRecord::read(archive, &space),
        None => Ok(None),
    }
}
