//! A new key for the reader, for which an owner has asked. Every page tells of it, since whoever gets the key can vote as
//! the reader unless the reader refuses or revokes it.

use aegis_answers::invitations::{self, InvitationState};

use crate::api::{Api, ApiError, read_if_visible};
use crate::moment::Moment;
use crate::people::{Names, Person};

#[derive(Clone, Debug)]
pub(crate) struct Replacement {
    pub(crate) asked_by: Person,
    pub(crate) asked_at: Moment,
    /// The time from which the key has worked, or `None` while the reader can refuse it.
    pub(crate) used_at: Option<Moment>,
}

impl Replacement {
    /// Returns the reader's latest replacement that is open or was used.
    pub(crate) async fn read(api: &dyn Api, reader: Option<&str>) -> Result<Option<Self>, ApiError> {
        let Some(reader) = reader else {
            return Ok(None);
        };
        // Pages like that of the cluster must open without a leader.
        let found = read_if_visible(api, invitations::READ.of(reader).stale()).await?;
        let latest = found.and_then(|found| {
            let used = found.replacements().filter(|it| it.state == InvitationState::Used).last();
            found.open_replacement().or(used).cloned()
        });
        let Some((owner, latest)) = latest.and_then(|it| Some((it.asked_by.clone()?, it))) else {
            return Ok(None);
        };
        Ok(Some(Self {
            asked_by: Names::read(api, [&owner]).await?.of(&owner),
            asked_at: latest.created_at.into(),
            used_at: latest.ended_at.map(Moment::from),
        }))
    }
}
