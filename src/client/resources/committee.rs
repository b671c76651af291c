//! The committee that certifies decisions.

use aegis_answers::committee::{self, CommitteeEvidence, CommitteeOverview, FoundingDraft, KeyLists};
use aegis_ledger::{FoundingFile, Genesis};
use bytes::Bytes;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer};

impl Client {
    /// Whether the cluster has a committee, from the beginning or appointed later.
    pub async fn has_committee(&self, genesis: &Genesis) -> Result<bool, ClientError> {
        Ok(genesis.committee().is_some() || self.status().await?.committee.is_some())
    }

    /// Reads the current committee. Refused with `no_committee` if there is none.
    pub async fn committee(&self) -> Result<Answer<CommitteeOverview>, ClientError> {
        self.read(&committee::READ.target()).await
    }

    /// Reads the committee of an epoch.
    pub async fn committee_of_epoch(&self, epoch: u64) -> Result<Answer<CommitteeOverview>, ClientError> {
        self.read(&committee::READ.target().with("epoch", epoch)).await
    }

    /// Reads all evidence that a node has against validators that contradicted themselves.
    pub async fn committee_evidence(&self) -> Result<Vec<CommitteeEvidence>, ClientError> {
        self.read_all(&committee::EVIDENCE.target()).await
    }

    /// Reads the values that administrators must sign to appoint a committee now.
    pub async fn founding_draft(&self) -> Result<Answer<FoundingDraft>, ClientError> {
        self.read(&committee::DRAFT.target()).await
    }

    /// Appoints a committee with the signed statements of the administrators.
    pub async fn found_committee(&self, founding: &FoundingFile) -> Result<NodeAnswer, ClientError> {
        self.post_once(committee::FOUND.template(), founding).await
    }

    /// Reads the newest checkpoint that a quorum has signed, as a signed note.
    pub async fn checkpoint(&self) -> Result<Bytes, ClientError> {
        Ok(self.fetch(&committee::CHECKPOINT.target()).await?.body)
    }

    /// Asks the seats to sign checkpoints with quantum-safe keys from now on. Needs an operator's token.
    pub async fn start_post_quantum(&self) -> Result<NodeAnswer, ClientError> {
        let path = committee::START_POST_QUANTUM.template();
        self.post_once(path, &serde_json::json!({})).await
    }

    /// Reads the signed lists of quantum-safe keys of an epoch, by default of the newest.
    pub async fn key_lists(&self, epoch: Option<u64>) -> Result<Answer<KeyLists>, ClientError> {
        self.read(&committee::KEY_LISTS.target().with_some("epoch", epoch)).await
    }

    /// Reads the newest checkpoint with quantum-safe cosignatures.
    pub async fn post_quantum_checkpoint(&self) -> Result<Bytes, ClientError> {
        let target = committee::POST_QUANTUM_HEAD.target();
        Ok(self.fetch(&target).await?.body)
    }

    /// Reads the newest checkpoint in the format for the tools of other transparency logs.
    pub async fn tlog_checkpoint(&self) -> Result<Bytes, ClientError> {
        Ok(self.fetch(&committee::HEAD.target()).await?.body)
    }
}
