//! Deletion of removed guests.
//!
//! An import registers a guest for each ballot in its file, and then removes all guests. From level 3 on, the ledger
//! deletes the record of a removed guest if its host is removed too and the guest is an elector of no open vote. Each
//! log entry begins with the deletion of a few guests. The following data is kept (see ADR 20):
//!
//! - the guest's ballots and the keys that verify them, with the registrar's statement about each key. No other agent
//!   can register such a key, so a signature always has one signer;
//! - the guest's place in frozen electorates;
//! - the record of the host. While the host is removed, nobody can register a guest of it, so no id is used twice.

use std::ops::ControlFlow;

use aegis_crypto::key::SIGNATURE_LEN;
use aegis_crypto::{Jwk, Jws, Kid, Typ, jws};
use serde::{Deserialize, Serialize};

use crate::authority::STATEMENT_BYTES_MAX;
use crate::memory::Ledger;
use crate::refusals::Refusal;
use crate::tables::{
    AgentKey, AgentRecord, AgentSummary, Archive, ArchiveError, CommandError, OrderSeqRecord, ScanOrder, Table,
    Transaction, key, record,
};
use crate::types::AgentId;

/// How many removed guests each log entry checks.
const GUESTS_PER_ENTRY: usize = 8;

/// A key of a deleted guest who has voted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GuestKeyRecord {
    /// The guest.
    pub agent: AgentId,
    key: Jwk,
    bond: KeyStatements,
}

/// The registrar's statement about a key, and the statement signed with the key itself. Both usually have the same
/// payload.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum KeyStatements {
    /// Both statements as they were submitted.
    Apart { attestation: Option<String>, proof: Option<String> },
    /// The common payload and both signatures, which take half as many bytes.
    Together { payload: Vec<u8>, registrar: Kid, attested: Vec<u8>, proved: Vec<u8> },
}

record!(GuestKeyRecord in GuestKeys, "key of a guest", key::kid(kid: &'a Kid));

impl KeyStatements {
    fn new(key: &AgentKey) -> Self {
        let apart = || Self::Apart { attestation: key.attestation.clone(), proof: key.proof.clone() };
        let (Some(attestation), Some(proof)) = (&key.attestation, &key.proof) else {
            return apart();
        };
        let read = |text| Jws::parse(text, Typ::REGISTRATION, STATEMENT_BYTES_MAX);
        let (Ok(attested), Ok(proved)) = (read(attestation), read(proof)) else {
            return apart();
        };
        let together = Self::Together {
            payload: attested.payload().to_vec(),
            registrar: *attested.kid(),
            attested: attested.signature().to_vec(),
            proved: proved.signature().to_vec(),
        };
        let written = together.statements(&key.key.public_key().kid());
        // If another program has encoded a statement differently, the statements must be stored as they are.
        if written == (key.attestation.clone(), key.proof.clone()) { together } else { apart() }
    }

    /// Both statements, byte for byte as they were submitted.
    fn statements(&self, kid: &Kid) -> (Option<String>, Option<String>) {
        match self {
            Self::Apart { attestation, proof } => (attestation.clone(), proof.clone()),
            Self::Together { payload, registrar, attested, proved } => {
                let written = |kid: &Kid, signature: &[u8]| {
                    let signature = <&[u8; SIGNATURE_LEN]>::try_from(signature).ok()?;
                    Some(jws::assemble(Typ::REGISTRATION, kid, payload, signature))
                };
                (written(registrar, attested), written(kid, proved))
            }
        }
    }
}

impl GuestKeyRecord {
    fn new(agent: AgentId, key: &AgentKey) -> Self {
        Self { agent, bond: KeyStatements::new(key), key: key.key }
    }

    /// The key with the statements that bind it to the guest.
    pub(crate) fn into_key(self) -> AgentKey {
        let (attestation, proof) = self.bond.statements(&self.key.public_key().kid());
        AgentKey { key: self.key, attestation, proof }
    }
}

impl AgentId {
    /// The id of the host, if this is the id of a guest that has one: `fair` for `fair:1`.
    pub fn host(&self) -> Option<Self> {
        let (host, _) = self.as_str().split_once(':')?;
        host.parse().ok()
    }
}

impl Ledger {
    /// Deletes some removed guests who are electors of no open vote. It does the work of this many log `entries`.
    pub(crate) fn delete_removed_guests(
        &mut self,
        tx: &mut Transaction<'_>,
        entries: usize,
    ) -> Result<(), ArchiveError> {
        // The effects of closings on their voters come first. Until a closing is certified, the committee may contest
        // it since a ballot is missing, and needs the key of that voter.
        let is_certified = self.committee.is_none() || self.core.uncertified(self.certified_from) == 0;
        if !self.core.level.deletes_removed_guests() || self.is_unsettled() || !is_certified {
            return Ok(());
        }
        let count = entries.saturating_mul(GUESTS_PER_ENTRY);
        for id in self.agents.some_removed_guests(tx.index, count) {
            let guest = self.agents.get(&id).map(|guest| guest.no).filter(|_| self.removed_host(&id).is_some());
            if guest.is_some_and(|guest| !self.agenda.has_elector(guest)) {
                self.delete_guest(tx, &id)?;
            }
        }
        Ok(())
    }

    /// The host of an agent, if the host is a guest itself and was removed.
    fn removed_host(&self, id: &AgentId) -> Option<AgentId> {
        let host = self.agents.get(&id.host()?)?;
        let is_removed = host.is_guest() && host.standing.is_final();
        is_removed.then(|| host.id.clone())
    }

    fn delete_guest(&mut self, tx: &mut Transaction<'_>, id: &AgentId) -> Result<(), ArchiveError> {
        let Some(record) = tx.read::<AgentRecord>(id)? else {
            return Ok(());
        };
        let has_voted = has_voted(tx.before, id)? || self.spaces.is_deleted(id.space().as_ref());
        for kid in record.kids() {
            if let Some(bound) = record.bound_key(&kid).filter(|_| has_voted) {
                let key_record = GuestKeyRecord::new(id.clone(), &bound);
                tx.put(&kid, &key_record);
            }
            tx.remove::<OrderSeqRecord>(&kid);
        }
        tx.remove::<AgentRecord>(id);
        tx.remove::<AgentSummary>(id);
        self.delegations.end_all(tx, record.no, id);
        self.conduct.delete(tx, record.no);
        self.agents.delete(id);
        Ok(())
    }

    /// Fails if the host of a new guest was removed: the id may have belonged to a deleted guest.
    pub(crate) fn check_host(&self, id: &AgentId) -> Result<(), Refusal> {
        let host = self.removed_host(id);
        match host.filter(|_| self.core.level.deletes_removed_guests()) {
            Some(agent) => Err(Refusal::AgentRemoved { agent }),
            None => Ok(()),
        }
    }

    /// Fails if a deleted guest has voted with this key.
    pub(crate) fn check_key_of_guests(&self, tx: &Transaction<'_>, jwk: &Jwk) -> Result<(), CommandError> {
        let kid = jwk.public_key().kid();
        match tx.read::<GuestKeyRecord>(&kid)? {
            Some(GuestKeyRecord { agent, .. }) => Err(Refusal::KeyInUse { kid, agent }.into()),
            None => Ok(()),
        }
    }
}

fn has_voted(archive: &dyn Archive, id: &AgentId) -> Result<bool, ArchiveError> {
    let (prefix, mut found) = (key::voter(id), false);
    let end = key::after_prefix(&prefix);
    let mut visit = |_: &[u8], _: &[u8]| {
        found = true;
        ControlFlow::Break(())
    };
    archive.scan(Table::VotesByVoter, &prefix, end.as_deref(), ScanOrder::Ascending, &mut visit)?;
    Ok(found)
}
