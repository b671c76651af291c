//! The options with which a voter checks the key of a secret vote.

use std::path::{Path, PathBuf};

use aegis_client::encryption::{CommitteeSource, Encrypter};
use aegis_client::{CheckedBallotForm, Client};
use aegis_explain::SECRET_VOTE;
use aegis_offline::folder::GENESIS;
use clap::Args;

use crate::connection::context::Context;
use crate::terminal::failure::Failure;
use crate::terminal::options::SharedOption as _;
use crate::terminal::shell::quoted;

const UNVERIFIED_COMMITTEE: &str = "without the cluster's genesis document, the node could name a key with which it can \
    read your choice; get the file from somebody you trust, and add --genesis";

/// The documents with which a voter checks the key of a secret vote.
#[derive(Debug, Args)]
pub(crate) struct CommitteeArgs {
    /// In a secret vote: the cluster's genesis document, from someone you trust; by default genesis.json beside your
    /// token or key
    #[arg(genesis())]
    genesis: Option<PathBuf>,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    accept_founding: Vec<PathBuf>,
}

impl CommitteeArgs {
    /// The trusted genesis document, if there is one, and the accepted foundings.
    pub(crate) fn trusted(&self) -> Option<(&Path, &[PathBuf])> {
        Some((self.genesis.as_deref()?, &self.accept_founding))
    }

    /// Returns these options as a shell needs them, each after a space.
    pub(crate) fn as_words(&self) -> String {
        let genesis = self.genesis.iter().map(|path| ("--genesis", path));
        let foundings = self.accept_founding.iter();
        let options = genesis.chain(foundings.map(|path| ("--accept-founding", path)));
        options.map(|(option, path)| format!(" {option} {}", quoted(&path.to_string_lossy()))).collect()
    }

    /// Says what a voter should know about a secret vote. Returns `None` if the vote is not secret.
    pub(crate) async fn encrypter<'b>(
        &self,
        context: &mut Context<'_>,
        client: &Client,
        ballot: &'b CheckedBallotForm,
    ) -> Result<Option<Encrypter<'b>>, Failure> {
        let genesis = self.genesis.clone().or_else(|| context.global.public_file(GENESIS));
        if ballot.key_epoch().is_some() {
            context.console.note(format_args!("the vote is {SECRET_VOTE}"));
            if genesis.is_none() {
                context.console.settle_doubt(UNVERIFIED_COMMITTEE)?;
            }
        }
        let source = || CommitteeSource::read(genesis.as_deref(), &self.accept_founding);
        Ok(Encrypter::new(client, ballot, source).await?)
    }
}
