//! The space whose decisions a command reads, and the documents with which it verifies them.

use std::path::PathBuf;

use aegis_client::{Client, DecidedError, TrustedSpace, VerdictFault, home, trusted};
use aegis_ledger::SpaceId;
use aegis_offline::folder::GENESIS;
use aegis_verify::EpochError;
use clap::Args;

use crate::connection::context::Context;
use crate::connection::verification::unknown_committee;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;

#[derive(Debug, Args)]
pub(crate) struct SpaceTrustArgs {
    /// The cluster's genesis document, from someone you trust; by default genesis.json beside the token or the key
    #[arg(genesis())]
    genesis: Option<PathBuf>,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    accept_founding: Vec<PathBuf>,
    /// Believe the nodes where there is no proof: in a cluster without a committee, and for parameters from before level 10
    #[arg(long, hide_short_help = true)]
    accept_uncertified: bool,
}

impl SpaceTrustArgs {
    pub(super) async fn open(&self, context: &Context<'_>) -> Result<(Client, TrustedSpace), Failure> {
        let Some(genesis) = self.genesis.clone().or_else(|| context.global.public_file(GENESIS)) else {
            return Err(Failure::say(
                Exit::Usage,
                "what the nodes say cannot be verified without the genesis document",
            )
            .advise("name it with --genesis or AEGIS_GENESIS"));
        };
        let (genesis, foundings) = trusted::trusted_documents(&genesis, &self.accept_founding)?;
        let (client, space) = client_of_space(context).await?;
        Ok((client, TrustedSpace { genesis, foundings, space, accepts_uncertified: self.accept_uncertified }))
    }
}

/// The space is that of `--space`, or else that of the agent, or else `default`. No node can choose it.
pub(super) async fn client_of_space(context: &Context<'_>) -> Result<(Client, Option<SpaceId>), Failure> {
    let client = context.client()?;
    let space = match client.space() {
        Some(_) => home::current(&client).await?,
        None => context.global.agent.as_ref().and_then(|(agent, _)| agent.space()),
    };
    Ok((client.in_space_with_id(space.as_ref()), space))
}

impl From<DecidedError> for Failure {
    fn from(error: DecidedError) -> Self {
        match error {
            DecidedError::Client(error) | DecidedError::NeverSet(error) => error.into(),
            DecidedError::Invalid(VerdictFault::Committee(
                error @ (EpochError::NoCommittee | EpochError::Unknown { .. }),
            )) => Self::failed(unknown_committee(error)),
            DecidedError::Invalid(VerdictFault::Uncertified) | DecidedError::NoProof(_) => {
                Self::failed(error).advise("--accept-uncertified believes the nodes where there can be no proof")
            }
            DecidedError::Invalid(_) | DecidedError::Behind => Self::new(Exit::Negative, error),
            DecidedError::Restored(ref lost) => {
                let advice =
                    format!("undo what they have caused, and go on with --accept-restore {}", lost.incarnation);
                Self::new(Exit::Negative, error).advise(advice)
            }
            DecidedError::Erased(_) => {
                Self::failed(error).advise("--allow-erased delivers its verdict without the document")
            }
            DecidedError::Unproved(_) => Self::failed(error).advise("`aegis parameter watch` waits for it"),
            DecidedError::OtherCursor => Self::new(Exit::Usage, error),
        }
    }
}
