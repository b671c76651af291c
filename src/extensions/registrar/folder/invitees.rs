//! The names of people who were invited. The ledger does not know them until they join.
//!
//! Each space has one file in the registrar's folder. It contains no links, and nothing from which anybody without the
//! registrar's key could make one.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_crypto::claims::AgentType;
use aegis_files::state::{self, StateError};
use aegis_ledger::{AgentId, SpaceId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::folder::files_of_kind;
use crate::invitation::Invitation;
use crate::lists::RowFingerprint;

/// The most people who are invited to one space.
pub(crate) const INVITEES_MAX: usize = 200_000;
/// The kind of a file with the invitees of a space.
const OF_SPACE: &str = "invitees";
/// The kind of a file with one invitee, as released versions wrote it. The id in hexadecimal digits names it.
const SINGLE: &str = "invitee";
/// The registrar and the command line write only while they hold the lock on this file.
const LOCK: &str = "invitees.lock";
/// Expiry times that are closer than this, in seconds, may be those of equal invitations.
const CLOSE_S: u64 = 60;

/// Somebody who was invited.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitee {
    /// The display name.
    pub name: String,
    /// The time until which the invitation is valid, in Unix seconds.
    pub(crate) until: i64,
    #[serde(default = "human")]
    pub(crate) r#type: AgentType,
    /// Tells namesakes apart if a list is loaded again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) fingerprint: Option<RowFingerprint>,
}

const fn human() -> AgentType {
    AgentType::Human
}

impl Invitee {
    pub fn has_expired(&self) -> bool {
        self.until <= Invitation::until(Duration::ZERO)
    }
}

/// An invitation that is not signed yet.
#[derive(Clone, Debug)]
pub(crate) struct DraftInvitation {
    pub(crate) invitation: Invitation,
    pub(crate) fingerprint: Option<RowFingerprint>,
}

/// The invitees in a registrar's folder.
#[derive(Clone, Debug)]
pub struct Invitees(pub(crate) PathBuf);

type InviteesById = BTreeMap<AgentId, Invitee>;

impl Invitees {
    fn file(&self, space: Option<&SpaceId>) -> PathBuf {
        let space = space.map_or(aegis_ledger::DEFAULT_SPACE, SpaceId::as_str);
        self.0.join(format!("{space}.{OF_SPACE}"))
    }

    /// Remembers whom invitations are for. Changes their expiry by seconds where one would equal an earlier invitation:
    /// signatures are deterministic, so its link would be that of the earlier one, which has to end.
    pub(crate) fn note(&self, drafts: &mut [DraftInvitation]) -> Result<(), StateError> {
        let _lock = self.lock()?;
        let space_of = |draft: &DraftInvitation| draft.invitation.agent_id.space();
        for drafts in drafts.chunk_by_mut(|a, b| space_of(a) == space_of(b)) {
            let file = self.file(drafts.first().and_then(space_of).as_ref());
            let mut invitees = read_file(&file)?;
            for DraftInvitation { invitation, fingerprint } in drafts {
                let earlier = invitees.get(&invitation.agent_id);
                if let Some(until) = earlier.map(|earlier| earlier.until)
                    && until.abs_diff(invitation.exp) < CLOSE_S
                {
                    invitation.exp = invitation.exp.max(until.saturating_add(1));
                }
                // A list that is loaded again still has the name under which a member was invited.
                let member = earlier.filter(|_| invitation.keys.is_some());
                let invitee = Invitee {
                    name: member.map_or(&invitation.name, |it| &it.name).clone(),
                    until: invitation.exp,
                    r#type: invitation.r#type,
                    fingerprint: fingerprint.or(earlier.and_then(|earlier| earlier.fingerprint)),
                };
                invitees.insert(invitation.agent_id.clone(), invitee);
            }
            state::write_json(&file, &invitees)?;
        }
        Ok(())
    }

    /// Deletes what is known about some people.
    pub(crate) fn forget(&self, is_forgotten: impl Fn(&AgentId, &Invitee) -> bool) -> Result<(), StateError> {
        let _lock = self.lock()?;
        for (id, invitee) in self.singles()? {
            if is_forgotten(&id, &invitee) {
                let name = hex::encode(id.as_str());
                state::remove(&self.0.join(format!("{name}.{SINGLE}")))?;
            }
        }
        for file in files_of_kind(&self.0, OF_SPACE)? {
            let mut invitees = read_file(&file)?;
            let count = invitees.len();
            invitees.retain(|id, invitee| !is_forgotten(id, invitee));
            if invitees.len() < count {
                state::write_json(&file, &invitees)?;
            }
        }
        Ok(())
    }

    fn lock(&self) -> Result<File, StateError> {
        let path = self.0.join(LOCK);
        let file = File::create(&path).map_err(StateError::at(&path))?;
        file.lock().map_err(StateError::at(&path))?;
        Ok(file)
    }

    /// Everybody who was invited.
    pub fn all(&self) -> Result<InviteesById, StateError> {
        let mut invitees = self.singles()?;
        for file in files_of_kind(&self.0, OF_SPACE)? {
            invitees.extend(read_file(&file)?);
        }
        Ok(invitees)
    }

    /// Everybody who was invited to a space; `None` stands for `default`.
    pub(crate) fn of_space(&self, space: Option<&SpaceId>) -> Result<InviteesById, StateError> {
        let mut invitees = self.singles()?;
        invitees.retain(|id, _| id.space().as_ref() == space);
        invitees.extend(read_file(&self.file(space))?);
        Ok(invitees)
    }

    fn singles(&self) -> Result<InviteesById, StateError> {
        let mut invitees = BTreeMap::new();
        for file in files_of_kind(&self.0, SINGLE)? {
            let id = file.file_stem().and_then(|id| id.to_str());
            let id = id.and_then(|id| String::from_utf8(hex::decode(id).ok()?).ok());
            let Some(id) = id.and_then(|id| id.parse().ok()) else {
                continue;
            };
            invitees.extend(read_json(&file)?.map(|invitee| (id, invitee)));
        }
        Ok(invitees)
    }
}

fn read_file(file: &Path) -> Result<InviteesById, StateError> {
    Ok(read_json(file)?.unwrap_or_default())
}

/// Unlike [`state::read_json`], this reads files of any size.
fn read_json<T: DeserializeOwned>(file: &Path) -> Result<Option<T>, StateError> {
    match fs::read(file) {
        Ok(text) => serde_json::from_slice(&text).map_err(StateError::at(file)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(StateError::at(file)(error)),
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;

    use super::*;

    const SPACE: &str = "0123456789abcdef";

    fn draft(id: &str) -> DraftInvitation {
        let (id, name) = (id.parse().unwrap(), "Ann".to_owned());
        let invitation = Invitation::new(Digest::ZERO, id, name, AgentType::Human, Duration::ZERO);
        DraftInvitation { invitation: Invitation { exp: 1_000, ..invitation }, fingerprint: None }
    }

    #[test]
    fn spaces_are_kept_apart_and_files_of_released_versions_are_read() {
        let folder = tempfile::tempdir().unwrap();
        let released = folder.path().join("62656e.invitee");
        fs::write(released, r#"{"name":"Ben","until":5}"#).unwrap();
        let invitees = Invitees(folder.path().to_owned());
        let member = format!("{SPACE}.ann");
        invitees.note(&mut [draft("ann"), draft(&member)]).unwrap();
        let ids = |found: InviteesById| found.into_keys().map(String::from).collect::<Vec<_>>();
        assert_eq!(ids(invitees.of_space(None).unwrap()), ["ann", "ben"]);
        let space = SPACE.parse().unwrap();
        assert_eq!(ids(invitees.of_space(Some(&space)).unwrap()), [member]);
        assert_eq!(invitees.all().unwrap().len(), 3);
        invitees.forget(|id, _| id.as_str() != "ann").unwrap();
        assert_eq!(ids(invitees.all().unwrap()), ["ann"]);
    }

    #[test]
    fn a_link_for_another_key_keeps_the_name_of_the_first_invitation() {
        let folder = tempfile::tempdir().unwrap();
        let invitees = Invitees(folder.path().to_owned());
        let mut renamed = draft("ann");
        renamed.invitation.name = "Ann, flat 3".to_owned();
        renamed.invitation.keys = Some(Digest::ZERO);
        invitees.note(&mut [draft("ann"), renamed]).unwrap();
        assert_eq!(invitees.all().unwrap().pop_first().unwrap().1.name, "Ann");
    }

    #[test]
    fn invitations_in_the_same_second_differ() {
        let folder = tempfile::tempdir().unwrap();
        let invitees = Invitees(folder.path().to_owned());
        for expected in 1_000..1_003 {
            let mut drafts = [draft("ann")];
            invitees.note(&mut drafts).unwrap();
            assert_eq!(drafts[0].invitation.exp, expected);
        }
    }
}
