//! The state that a node keeps in memory: open proposals and their counts, agents, spaces and policies.

pub(crate) mod electorate;
pub(crate) mod key_stock;
pub(crate) mod load;
pub(crate) mod marks;
pub(crate) mod poll;
pub(crate) mod settlement;
pub(crate) mod signers;
pub(crate) mod state;
pub(crate) mod support;
pub(crate) mod tally;
pub(crate) mod voting_rights;

pub(crate) use key_stock::SECRET_BALLOTS_PARAMETER;
pub(crate) use poll::{HOPS_MAX, Poll};
pub(crate) use signers::{
    AdmittedForSigner, FORMER_KEYS_MAX, KEEP_OLD_KEY_PARAMETER, SIGNERS_PARAMETER, SIGNING_KEY_PARAMETER, SignerEffect,
    Signers,
};
pub(crate) use state::Ledger;
pub(crate) use state::agenda::OpenProposal;
pub(crate) use state::approval_rules::ApprovalRuleRecord;
pub(crate) use state::conduct::ConductRecord;
pub(crate) use state::deciders::{DeciderList, DecidersRecord, NextDeciders, SignedDeciderList};
pub(crate) use state::delegations::DelegationRecord;
pub(crate) use state::erasures::{
    CleanedNodeRecord, ERASED, ErasureProgress, ErasureRecord, ErasureStage, ErasureState, ErasureSubject,
    MovedReasons, OldBallots, RetentionRecord,
};
pub(crate) use state::policies::{CategoryRecord, Policies, PolicyRecord};
pub(crate) use state::spaces::{EntrySpace, ProposalSpace, Quota, SpaceRecord, space_of, space_of_agent};
pub(crate) use state::verdicts::AwaitedVerdict;
pub(crate) use state::voting::{StatementId, Voting};
pub(crate) use support::{CountWithoutTarget, Support, SupportFigures};
pub(crate) use tally::{OutstandingVotes, TallyRules, is_contested, side_of_most};
