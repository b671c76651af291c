//! The form of an encrypted ballot: its options, and how many of them a voter can choose.

use aegis_crypto::Digest;
use aegis_crypto::secret::{BallotContext, ChoiceRule, JointKey};

use crate::tables::{FrozenTerms, Terms};
use crate::types::{AgentId, Choice, Method, ProposalNo};

/// What a voter has to know to encrypt a ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BallotForm {
    pub key: JointKey,
    pub rule: ChoiceRule,
    /// `for`, `against` and `abstain`, or the ids of the proposal's options. The ballot has a ciphertext for each, in
    /// this order.
    pub options: Vec<String>,
}

impl BallotForm {
    /// `proves_abstentions` and `choose` matter only with the method `approval`.
    fn new(
        key: JointKey,
        is_approval: bool,
        proves_abstentions: bool,
        choose: Option<u32>,
        mut options: Vec<String>,
    ) -> Self {
        let limit = choose.map(|limit| u8::try_from(limit).unwrap_or(u8::MAX));
        let rule = match (is_approval, proves_abstentions) {
            (true, true) => ChoiceRule::SomeOrNone(limit.unwrap_or(u8::try_from(options.len()).unwrap_or(u8::MAX))),
            (true, false) => limit.map_or(ChoiceRule::Any, ChoiceRule::AtMost),
            (false, _) => ChoiceRule::ExactlyOne,
        };
        if options.is_empty() {
            options = Choice::ALL.map(|side| side.as_str().to_owned()).into();
        } else if !is_approval || proves_abstentions {
            options.push(Choice::Abstain.as_str().to_owned());
        }
        Self { key, rule, options }
    }
}

impl Terms {
    /// Returns the form of the ballots, or `None` if the vote is not secret. `choose` is the limit of choices in the
    /// document. The voting digest covers the terms and the document, so a node cannot exchange the options.
    pub fn ballot_form(&self, choose: Option<u32>) -> Option<BallotForm> {
        let is_approval = self.method == Method::Approval.as_str();
        let options = self.options.iter().map(|option| option.id.clone());
        Some(BallotForm::new(self.joint_key?, is_approval, self.proves_abstentions, choose, options.collect()))
    }
}

impl FrozenTerms {
    /// Returns the form of the ballots, or `None` if the vote is not secret.
    pub fn ballot_form(&self) -> Option<BallotForm> {
        let key = self.joint_key?;
        let is_approval = self.method == Method::Approval;
        let options = self.options.iter().map(|option| option.id.to_string());
        Some(BallotForm::new(key, is_approval, self.proves_abstentions(), self.counting.choose, options.collect()))
    }

    /// Returns what the proof of a ballot is bound to, or `None` if the vote is not secret.
    pub fn ballot_context<'a>(
        &self,
        cluster: Digest,
        proposal: ProposalNo,
        round: u32,
        voter: &'a AgentId,
    ) -> Option<BallotContext<'a>> {
        Some(BallotContext {
            cluster,
            proposal: proposal.0,
            voting_digest: self.voting_digest,
            round,
            voter: voter.as_str(),
            key: self.joint_key?,
        })
    }
}
