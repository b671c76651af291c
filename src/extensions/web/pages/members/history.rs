//! Who invited a member, and who asked for new keys for it.

use aegis_answers::invitations::{self, InvitationEntry, InvitationState};
use aegis_language::{Text, t};

use crate::api::{Api, ApiError, read_if_visible};
use crate::moment::Moment;
use crate::people::{Names, Person};

#[derive(Default)]
pub(super) struct InvitationHistory {
    /// `None` if the member has joined without a recorded invitation.
    pub(super) inviter: Option<Inviter>,
    pub(super) new_keys: Vec<RequestedKey>,
}

pub(super) enum Inviter {
    Operator,
    Member(Person),
}

pub(super) struct RequestedKey {
    pub(super) asker: Person,
    pub(super) at: Moment,
    pub(super) outcome: Text,
}

impl InvitationHistory {
    pub(super) async fn read(api: &dyn Api, id: &str) -> Result<Self, ApiError> {
        let Some(found) = read_if_visible(api, invitations::READ.of(id)).await? else {
            return Ok(Self::default());
        };
        let askers = found.invitations.iter().flat_map(|entry| &entry.asked_by);
        let names = Names::read(api, askers).await?;
        let asker = |entry: &InvitationEntry| entry.asked_by.as_ref().map(|id| names.of(id));
        let new_keys = found.replacements().filter_map(|entry| {
            Some(RequestedKey {
                asker: asker(entry)?,
                at: entry.created_at.into(),
                outcome: match entry.state.known() {
                    Some(InvitationState::Open) => t!("member-does-not-work-yet"),
                    Some(InvitationState::Used) => t!("member-added"),
                    Some(InvitationState::Refused) => t!("member-member-refused"),
                    Some(InvitationState::Expired | InvitationState::Revoked) => {
                        t!("approval-not-used")
                    }
                    None => Text::default(),
                },
            })
        });
        let joined_with = found.joined_with();
        Ok(Self {
            new_keys: new_keys.collect(),
            inviter: joined_with.map(|entry| asker(entry).map_or(Inviter::Operator, Inviter::Member)),
        })
    }
}
