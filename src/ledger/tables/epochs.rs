//! The committee's epochs: which committee certifies which closings, and how the committee changes.
//!
//! The genesis document names the seats of epoch 0. To change one seat, somebody proposes a `configuration_change`
//! whose content is exactly `{"committee": {"add": {"name", "public_key"}}}`, `{"committee": {"remove": {"name"}}}` or
//! `{"committee": {"rotate": {"name", "public_key"}}}`. If it is approved, the [statement](crate::Statement) about its
//! closing names the next committee, and the present committee certifies that statement. The next epoch begins with the
//! closing after it, once the certificate is recorded. Anyone who trusts the genesis document can therefore verify
//! every later committee by certificates alone.
//!
//! Until that certificate is recorded, the epoch of later closings is undecided, and they have to wait. A change is
//! applied to the committee of the epoch to which its closing belongs, so if two changes overlap, the later one sees
//! the result of the earlier one. If a change can no longer be applied then, its statement names no next committee, and
//! nothing changes.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use aegis_crypto::committee::SEATS_MAX;
use aegis_crypto::{Committee, CommitteeError, JsonError, JsonLimits, Jwk, PublicKey, from_slice_strict};
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::refusals::{Reason, Refusal};
use crate::tables::{
    Archive, ArchiveError, CommitteeChange, CommitteeRecord, CoreRecord, Record, ScanOrder, SeatRecord, Table,
    TrustRoot, UncertifiedRecord, key,
};
use crate::types::{Ordinal, SeatName};

impl CommitteeRecord {
    /// Returns the committee in the form that verifies signatures.
    /// Fails if the seats are not a valid committee, which cannot happen with stored records.
    pub fn committee(&self) -> Result<Committee, CommitteeError> {
        let keys = self.seats.iter().map(|seat| *seat.public_key.public_key());
        Committee::new(self.epoch, keys.collect())
    }

    /// Returns the seats after a change.
    /// Fails if the change cannot be applied to these seats.
    pub(crate) fn changed(&self, change: &CommitteeChange, trust: &TrustRoot) -> Result<Vec<SeatRecord>, Refusal> {
        let mut seats = self.seats.clone();
        match change {
            CommitteeChange::Add { name, public_key } => {
                if self.seat_index(name).is_some() {
                    return Err(Refusal::SeatExists { name: name.clone() });
                }
                if seats.len() >= usize::from(SEATS_MAX) {
                    return Err(too_many_or_few(seats.len()));
                }
                self.check_key_is_free(public_key, trust)?;
                seats.push(SeatRecord { name: name.clone(), public_key: *public_key });
            }
            CommitteeChange::Remove { name } => {
                let index = self.seat_index(name).ok_or_else(|| unknown(name))?;
                if seats.len() == 1 {
                    return Err(too_many_or_few(seats.len()));
                }
                seats.remove(index);
            }
            CommitteeChange::Rotate { name, public_key } => {
                self.check_key_is_free(public_key, trust)?;
                let seat = seats.iter_mut().find(|seat| seat.name == *name);
                seat.ok_or_else(|| unknown(name))?.public_key = *public_key;
            }
        }
        Ok(seats)
    }

    fn seat_index(&self, name: &SeatName) -> Option<usize> {
        self.seats.iter().position(|seat| seat.name == *name)
    }

    /// Checks that no other seat has the key, and that it is not a key of the registrar or an administrator.
    fn check_key_is_free(&self, jwk: &Jwk, trust: &TrustRoot) -> Result<(), Refusal> {
        let key = jwk.public_key();
        let seat = self.seats.iter().find(|seat| seat.public_key == *jwk);
        let holder = match seat {
            Some(seat) => Reason::KeyOfSeat(seat.name.clone()),
            None => match trust.authority_of(key) {
                Some(authority) => authority,
                None => return Ok(()),
            },
        };
        let kid = key.kid();
        Err(Refusal::SeatKeyInUse { kid, holder })
    }
}

fn unknown(name: &SeatName) -> Refusal {
    Refusal::UnknownSeat { name: name.clone() }
}

fn too_many_or_few(seats: usize) -> Refusal {
    let max = SEATS_MAX;
    Refusal::violation("committee_size", Reason::CommitteeSize { seats, max })
}

impl TrustRoot {
    /// Returns whether the registrar or an administrator has this key.
    pub(crate) fn authority_of(&self, key: &PublicKey) -> Option<Reason> {
        if *key == self.registrar {
            Some(Reason::KeyOfRegistrar)
        } else if self.administrators.contains(key) {
            Some(Reason::KeyOfAdministrator)
        } else {
            None
        }
    }
}

impl CommitteeChange {
    /// Parses the content of a configuration change. Returns `None` if it has no field `committee`.
    /// Fails if `committee` is not the only field, or not a valid change.
    pub(crate) fn parse(content: &str) -> Result<Option<Self>, Refusal> {
        let members: BTreeMap<String, &RawValue> = read(content).map_err(|error| Refusal::invalid("content", error))?;
        let Some(change) = members.get("committee") else {
            return Ok(None);
        };
        if members.len() > 1 {
            return Err(Refusal::invalid("content", Reason::CommitteeNotAlone));
        }
        read(change.get()).map(Some).map_err(|error| Refusal::invalid("content.committee", error))
    }
}

fn read<'a, T: Deserialize<'a>>(text: &'a str) -> Result<T, JsonError> {
    from_slice_strict(text.as_bytes(), JsonLimits::default())
}

/// The committee that certifies a closing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Epoch {
    Decided(CommitteeRecord),
    /// The committee is not known until the certificate of an earlier closing is recorded.
    Undecided {
        /// The earlier closing, whose statement names the next committee.
        until: Ordinal,
    },
}

/// Returns the committee of an epoch, or `None` if the epoch has not begun.
pub(crate) fn committee(
    archive: &dyn Archive,
    trust: &TrustRoot,
    epoch: u64,
) -> Result<Option<CommitteeRecord>, ArchiveError> {
    match epoch {
        0 => Ok(trust.committee.clone()),
        epoch => CommitteeRecord::read(archive, epoch),
    }
}

/// The first closing that a committee certifies. It is closing 1, unless administrators appointed the first committee
/// later.
pub(crate) fn certified_from(archive: &dyn Archive, trust: &TrustRoot) -> Result<Ordinal, ArchiveError> {
    let first = match committee(archive, trust, 0)? {
        Some(first) => Some(first),
        None => committee(archive, trust, 1)?,
    };
    Ok(first.map_or(Ordinal(1), |first| first.since))
}

/// Returns the committee of the newest epoch.
pub(crate) fn newest(archive: &dyn Archive, trust: &TrustRoot) -> Result<Option<CommitteeRecord>, ArchiveError> {
    let mut newest = None;
    archive.scan(Table::Committees, &[], None, ScanOrder::Descending, &mut |_, value| {
        newest = Some(CommitteeRecord::decode(value));
        ControlFlow::Break(())
    })?;
    match newest {
        Some(record) => record.map(Some),
        None => Ok(trust.committee.clone()),
    }
}

/// Returns the committee that certifies a closing, which need not have happened yet. Returns `None` if the cluster has
/// no committee, or had none at that closing.
pub(crate) fn of_ordinal(
    archive: &dyn Archive,
    trust: &TrustRoot,
    ordinal: Ordinal,
) -> Result<Option<Epoch>, ArchiveError> {
    let Some(mut record) = newest(archive, trust)? else {
        return Ok(None);
    };
    if ordinal >= record.since {
        let undecided = first_change(archive, trust, &record, ordinal)?;
        return Ok(Some(match undecided {
            Some(until) => Epoch::Undecided { until },
            None => Epoch::Decided(record),
        }));
    }
    // Closings are certified soon, so this loop passes few epochs.
    while let Some(before) = record.epoch.checked_sub(1)
        && ordinal < record.since
    {
        record = match committee(archive, trust, before)? {
            Some(record) => record,
            None if before == 0 => return Ok(None),
            None => {
                let reason = format!("epoch {before} of the committee is missing");
                return Err(ArchiveError { reason });
            }
        };
    }
    Ok(Some(Epoch::Decided(record)))
}

/// Returns the first uncertified closing of the newest epoch, before `ordinal`, that changes the committee.
fn first_change(
    archive: &dyn Archive,
    trust: &TrustRoot,
    newest: &CommitteeRecord,
    ordinal: Ordinal,
) -> Result<Option<Ordinal>, ArchiveError> {
    // Changes are rare, and many closings may be uncertified. Usually this check avoids reading them.
    let core = CoreRecord::read(archive, ())?.unwrap_or_default();
    if core.changes_waiting == 0 {
        return Ok(None);
    }
    let mut found = Ok(None);
    archive.scan(
        Table::Uncertified,
        &key::number(newest.since.0),
        Some(&key::number(ordinal.0)),
        ScanOrder::Ascending,
        &mut |row_key, value| match waiting(row_key, value) {
            Ok((closing, waiting)) => {
                let applies = |change| newest.changed(change, trust).is_ok();
                if waiting.change.as_ref().is_some_and(applies) {
                    found = Ok(Some(closing));
                    return ControlFlow::Break(());
                }
                ControlFlow::Continue(())
            }
            Err(error) => {
                found = Err(error);
                ControlFlow::Break(())
            }
        },
    )?;
    found
}

/// Decodes a row of the table of uncertified closings.
pub(crate) fn waiting(row_key: &[u8], value: &[u8]) -> Result<(Ordinal, UncertifiedRecord), ArchiveError> {
    let number = <[u8; 8]>::try_from(row_key)
        .map_err(|_| ArchiveError { reason: format!("an ordinal's key has {} bytes", row_key.len()) })?;
    let ordinal = Ordinal(u64::from_be_bytes(number));
    Ok((ordinal, UncertifiedRecord::decode(value)?))
}
