//! The section that says whether a result is proven.

use aegis_answers::proposals::{self, Proposal};
use aegis_answers::votes::VoteEntry;
use aegis_answers::{Raw, Target, results};
use aegis_crypto::Digest;
use aegis_ledger::{ProposalType, Status};
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, ApiError, RecountVerdict};
use crate::page::Shell;
use crate::scripts::Script;

#[derive(Template)]
#[template(path = "proof.html")]
pub(super) struct Proof {
    id: String,
    cluster: String,
    check: ProofCheck,
    /// The outcome as the certificate names it.
    outcome: String,
    /// The id of the reader's vote. Empty if there is none.
    own_vote: String,
    /// Names the part of the page that is compared with the certificate.
    subject: &'static str,
    is_certified: bool,
    bundle: Target<Raw>,
}

/// A template escapes its own values.
impl HtmlSafe for Proof {}

enum ProofCheck {
    /// A script verifies the certificate.
    InBrowser,
    /// The reader's own machine has counted again.
    Recounted(RecountVerdict),
    /// There is nothing to verify. The value says why.
    Impossible(&'static str),
}

impl Proof {
    /// Prepares the proof of a proposal that has an outcome.
    pub(super) async fn read(
        api: &dyn Api,
        shell: &Shell,
        proposal: &Proposal,
        own_vote: Option<&VoteEntry>,
    ) -> Result<Self, ApiError> {
        let (id, state) = (*proposal.proposal_id, &proposal.state);
        let document = api.get(&proposals::DOCUMENT.of(id).stale()).await?;
        let check = if !shell.has_committee {
            ProofCheck::Impossible("No other servers check the results here.")
        } else if Digest::of(&document) != proposal.digest {
            ProofCheck::Impossible(
                "The text that was voted on is erased, so it cannot be compared with the result.",
            )
        } else if state.hidden && proposal.status == Status::Cancelled {
            ProofCheck::Impossible("The answers stay hidden, so nobody can count them.")
        } else {
            let verdict = api.recount(id).await;
            verdict.map_or(ProofCheck::InBrowser, ProofCheck::Recounted)
        };
        let outcome = state.outcome.as_ref();
        Ok(Self {
            id: id.to_string(),
            cluster: shell.cluster.clone(),
            check,
            outcome: outcome.map(ToString::to_string).unwrap_or_default(),
            own_vote: own_vote.map_or_else(String::new, |vote| vote.vote_id.to_string()),
            subject: match proposal.r#type == ProposalType::Approval {
                true => "the request with this title",
                false => "the text shown here",
            },
            is_certified: state.certified,
            bundle: results::BUNDLE.of(id),
        })
    }

    /// Whether a certificate is still to come.
    pub(super) const fn is_awaited(&self) -> bool {
        !self.is_certified && !matches!(self.check, ProofCheck::Impossible(_))
    }

    pub(super) const fn script(&self) -> Script {
        match self.check {
            ProofCheck::InBrowser => Script::Verifying,
            ProofCheck::Recounted(_) | ProofCheck::Impossible(_) => Script::Reading,
        }
    }
}
