//! Acts: governance commands such as delegating votes, appealing or installing a policy.
//!
//! An act is a small JSON object with one field, whose name is the kind of the act. In a cluster with a committee, the
//! SHA-256 of its canonical form is signed (`aegis-command+jws`, `command` `act`, `digest`). Therefore each act has
//! exactly one form: all fields are present, and are `null` if they have no value.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::authority::{Caller, Operation as _, OperationInput as _, OperationSpec, Subject, written};
use crate::memory::Ledger;
use crate::tables::{CommandResult, Transaction};
use crate::types::{Level, PowerSource, Principal};

pub use crate::appeals::{Appeal, DecideAppeal, HearAppeal, ReviewAppeal};
pub use crate::approvals::overrides::RecordOverride;
pub use crate::approvals::rules::required::{AllowAnyApprovers, RequireApprovalRules, RequireSignedRequests};
pub use crate::approvals::rules::{EndApprovalRule, SetApprovalRule};
pub use crate::decisions::after::{ReportEffect, Resume, Rule};
pub use crate::decisions::clock::CorrectTime;
pub use crate::decisions::truth::{GiveTruth, VerifyOutcome};
pub use crate::deletions::{DeleteSpace, RecordExport, SetBallotRetention};
pub use crate::detection::{Analyse, Judge};
pub use crate::documents::policies::{InstallPanel, InstallPolicy};
pub use crate::look::host_names::SetHostName;
pub use crate::look::{SetLogo, SetLook};
pub use crate::meetings::statements::{
    AcceptProxy, Attend, CallLast, CancelVote, DraftMinutes, EndMeeting, GiveNotice, GiveProxy, OpenVote, PlanMeeting,
    RecordLot, ReviseMinutes, SignMinutes,
};
pub use crate::people::agents::ReportStake;
pub use crate::people::conduct::ResetReputations;
pub use crate::people::custody::RefuseKey;
pub use crate::people::deciders::{NameDeciders, RefuseDeciders};
pub use crate::people::delegations::{Delegate, DelegateUntil, Revoke, RevokeAll};
pub use crate::people::emptied::RemoveSpace;
pub use crate::people::groups::{JoinGroup, LeaveGroup};
pub use crate::people::invitations::{RecordInvitations, RevokeInvitation, UseInvitation};
pub use crate::people::keys::{AddKey, EndKey};
pub use crate::people::names::{RenameAgent, RenameSpace};
pub use crate::people::operators::{AppointOperator, DismissOperator};
pub use crate::people::removal::RemoveAgents;
pub use crate::people::spaces::{ChoosePolicy, CreateSpace, GrantRole, LimitSpace};
pub use crate::secret::rules::AllowSecretVotes;
pub use crate::signers::lifecycle::RequestSignature;
pub use crate::signers::revocation::RevokeRequest;
pub use crate::signers::submission::AllowSigners;
pub use crate::texts::orders::{EraseProposal, EraseTexts, ResumeErasure, SuspendErasure, WithdrawErasure};
pub use crate::texts::retention::SetRetention;
pub use crate::tiers::{EndTiers, RequireOpenVotes, SetTiers};

/// Defines [`Act`] and the functions that handle each kind.
macro_rules! acts {
    ($($act:ident,)+) => {
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub enum Act {
            $($act($act),)+
        }

        $(
            impl From<$act> for Act {
                fn from(act: $act) -> Self {
                    Self::$act(act)
                }
            }
        )+

        impl Act {
            /// All kinds of acts, in the order of their encoding.
            pub const ALL: &[OperationSpec] = &[$($act::DECLARED),+];

            /// Returns the description of this kind of act.
            pub const fn declared(&self) -> OperationSpec {
                match self {
                    $(Self::$act(_) => $act::DECLARED,)+
                }
            }
        }

        impl Act {
            pub(crate) fn subjects(&self) -> Vec<Subject> {
                match self {
                    $(Self::$act(act) => act.subjects(),)+
                }
            }
        }

        impl Ledger {
            /// Carries out an act. Its signature has been verified if one is required.
            pub(crate) fn act(
                &mut self,
                tx: &mut Transaction<'_>,
                caller: Caller<'_>,
                act: Act,
            ) -> CommandResult {
                if let Principal::Agent(id) = caller.by
                    && !act.is_refusal_by_decider()
                {
                    self.present_agent(id)?;
                }
                match act {
                    $(Act::$act(act) => {
                        act.check()?;
                        act.carry_out(self, tx, caller)
                    })+
                }
            }
        }
    };
}

// The ledger encodes an act by its position here. Append new acts, and never reorder them.
acts! {
    Delegate,
    Revoke,
    Appeal,
    ReviewAppeal,
    HearAppeal,
    DecideAppeal,
    Rule,
    Resume,
    ReportEffect,
    VerifyOutcome,
    Judge,
    ResetReputations,
    InstallPolicy,
    Analyse,
    ReportStake,
    CorrectTime,
    RevokeAll,
    AddKey,
    EndKey,
    CreateSpace,
    LimitSpace,
    ChoosePolicy,
    GrantRole,
    JoinGroup,
    LeaveGroup,
    AppointOperator,
    DismissOperator,

    // Deciders.
    NameDeciders,
    RefuseDeciders,
    RefuseKey,

    // Rules for approvals.
    SetApprovalRule,
    EndApprovalRule,
    RecordOverride,

    // Delegations with an end.
    DelegateUntil,

    // Agents and spaces.
    RenameAgent,
    RenameSpace,

    // Erasure of texts.
    EraseTexts,
    EraseProposal,
    SuspendErasure,
    ResumeErasure,
    WithdrawErasure,
    SetRetention,
    RemoveSpace,

    // Secret votes.
    AllowSecretVotes,

    // Spaces that require rules for approvals.
    RequireApprovalRules,
    AllowAnyApprovers,

    // Looks and host names.
    SetLook,
    SetLogo,
    SetHostName,

    // Invitations.
    RecordInvitations,
    RevokeInvitation,
    UseInvitation,

    // Tiers.
    SetTiers,
    EndTiers,

    // Signers.
    AllowSigners,
    RequestSignature,

    // Level 7.
    RevokeRequest,
    RequireSignedRequests,
    RequireOpenVotes,
    SetBallotRetention,
    RecordExport,
    DeleteSpace,

    // Meetings.
    PlanMeeting,
    GiveNotice,
    Attend,
    GiveProxy,
    AcceptProxy,
    OpenVote,
    CallLast,
    CancelVote,
    RecordLot,
    EndMeeting,
    DraftMinutes,
    SignMinutes,

    RemoveAgents,

    // Panels.
    InstallPanel,
    GiveTruth,

    ReviseMinutes,
}

impl Act {
    /// Returns true if a decider refuses a change that somebody else made. A decider can do so even after it was
    /// removed, and with a key that somebody else has revoked.
    pub const fn is_refusal_by_decider(&self) -> bool {
        matches!(self, Self::RefuseDeciders(_) | Self::RefuseKey(_))
    }

    /// Returns the first level at which all nodes can decode the act.
    pub(crate) fn level(&self) -> Level {
        if matches!(self, Self::InstallPolicy(it) if it.policy.power == PowerSource::Record) {
            Level::first(Level::has_records)
        } else {
            self.declared().level
        }
    }

    /// The canonical JSON document, which is signed.
    pub fn document(&self) -> String {
        written(self)
    }

    /// SHA-256 of the document.
    pub fn digest(&self) -> Digest {
        Digest::of(self.document())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use aegis_crypto::{JsonLimits, from_slice_strict};

    use super::*;

    #[test]
    fn declared_names_equal_the_names_in_json() {
        let names: BTreeSet<_> = Act::ALL.iter().map(|act| act.name).collect();
        assert_eq!(names.len(), Act::ALL.len());
        for act in Act::ALL {
            let document = format!(r#"{{"{}":{{"?":1}}}}"#, act.name);
            let refusal = from_slice_strict::<Act>(document.as_bytes(), JsonLimits::default());
            let refusal = refusal.unwrap_err().to_string();
            assert!(refusal.contains("unknown field"), "{}: {refusal}", act.name);
        }
    }

    #[test]
    fn paths_contain_an_id_if_the_act_has_a_subject() {
        for act in Act::ALL {
            let (_, path) = act.route();
            assert_eq!(path.contains("{id}"), act.subject().is_some(), "{path}");
            assert!(path.starts_with('/'), "{path}");
        }
    }
}
