//! A new key for the reader, for which an owner has asked. Every page tells of it, since whoever gets the key can vote as
//! the reader unless the reader refuses it in time.

use aegis_answers::invitations;

use crate::api::{Api, ApiError, read_if_visible};
use crate::moment::Moment;
use crate::people::{Names, Person};

#[derive(Clone, Debug)]
pub(crate) struct Replacement {
    pub(crate) asked_by: Person,
    pub(crate) asked_at: Moment,
}

impl Replacement {
    /// Returns `None` if the reader is unknown, or has no such key to refuse.
    pub(crate) async fn read(
        api: &dyn Api,
        reader: Option<&str>,
    ) -> Result<Option<Self>, ApiError> {
        let Some(reader) = reader else {
            return Ok(None);
        };
        // Pages like that of the cluster must open without a leader.
        let found = read_if_visible(api, invitations::READ.of(reader).stale()).await?;
        let open = found.as_ref().and_then(|found| found.open_replacement());
        let Some((owner, time)) =
            open.and_then(|open| Some((open.asked_by.clone()?, open.created_at)))
        else {
            return Ok(None);
        };
        Ok(Some(Self {
            asked_by: Names::read(api, [&owner]).await?.of(&owner),
            asked_at: time.into(),
        }))
    }
}
