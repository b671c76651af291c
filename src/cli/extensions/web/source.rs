//! Reads from all nodes, and recounts decisions with the voter's genesis document.

use std::io::Cursor;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_answers::{Raw, Target, results};
use aegis_client::encryption::CommitteeSource;
use aegis_client::{Client, ClientError, trusted};
use aegis_explain::ProblemReason;
use aegis_language::Text;
use aegis_ledger::{Founding, Genesis, ProposalNo};
use aegis_verify::{BundleFile, Check, Checks, Pin, VerifyError};
use aegis_web::{Api, ApiError, RecountVerdict};
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;

use crate::terminal::failure::{Exit, Failure};

/// The nodes of a cluster, whose answers are verified as far as possible.
pub(super) struct VerifiedNodes {
    client: Client,
    trusted: Arc<TrustedDocuments>,
}

struct TrustedDocuments {
    genesis: Genesis,
    foundings: Vec<Founding>,
}

impl VerifiedNodes {
    pub(super) fn new(client: Client, genesis: &Path, foundings: &[PathBuf]) -> Result<Self, Failure> {
        let (genesis, foundings) = trusted::trusted_documents(genesis, foundings)?;
        Ok(Self { client, trusted: Arc::new(TrustedDocuments { genesis, foundings }) })
    }

    /// Fails if the nodes belong to another cluster than the genesis document.
    pub(super) async fn check_cluster(&self) -> Result<(), Failure> {
        let (found, expected) = (self.client.cluster_id().await?, self.trusted.genesis.cluster_id());
        if found == expected {
            Ok(())
        } else {
            Err(Failure::say(
                Exit::Failed,
                format_args!("the nodes belong to cluster {found}, but the genesis document to {expected}"),
            ))
        }
    }

    /// Where the keys of the committee come from, for secret votes.
    pub(super) fn committee_source(&self) -> CommitteeSource {
        let TrustedDocuments { genesis, foundings } = &*self.trusted;
        CommitteeSource::Trusted(Box::new(genesis.clone()), foundings.clone())
    }

    pub(super) const fn client(&self) -> &Client {
        &self.client
    }
}

impl Api for VerifiedNodes {
    fn get<'a>(&'a self, target: &'a Target<Raw>) -> BoxFuture<'a, Result<Bytes, ApiError>> {
        async move {
            match self.client.fetch(target).await {
                Ok(answer) => Ok(answer.body),
                Err(ClientError::Refused(problem)) => Err(ApiError {
                    status: problem.status,
                    code: problem.code.clone(),
                    detail: problem.detail.clone(),
                    reason: ProblemReason::of_problem(&problem),
                }),
                Err(error) => Err(ApiError {
                    status: 503,
                    code: "unreachable".to_owned(),
                    detail: error.to_string(),
                    reason: None,
                }),
            }
        }
        .boxed()
    }

    fn recount(&self, proposal: ProposalNo) -> BoxFuture<'_, Option<RecountVerdict>> {
        async move {
            let bundle = match self.client.fetch(&results::BUNDLE.of(proposal)).await {
                Ok(answer) => answer.body,
                Err(error) => return Some(RecountVerdict::Impossible(Text::untranslated(error))),
            };
            let trusted = Arc::clone(&self.trusted);
            let counted = tokio::task::spawn_blocking(move || recount(bundle, &trusted)).await;
            Some(counted.unwrap_or_else(|error| RecountVerdict::Impossible(Text::untranslated(error))))
        }
        .boxed()
    }
}

fn recount(bundle: Bytes, trusted: &TrustedDocuments) -> RecountVerdict {
    let mut report: Vec<Check> = Vec::new();
    let mut checks = Checks::new(&mut report);
    let genesis = &trusted.genesis;
    let counted = BundleFile::open(&mut checks, Cursor::new(bundle)).and_then(|bundle| {
        bundle.genesis(&mut checks, Pin::Genesis(genesis))?;
        bundle.recount(&mut checks, genesis, trusted.foundings.clone())
    });
    match counted {
        Ok(proven) => RecountVerdict::Proven {
            statement: Box::new(proven.decision().statement.clone()),
            result: proven.result().clone(),
        },
        Err(error @ VerifyError::UnknownEpoch { .. }) => RecountVerdict::Impossible(Text::untranslated(error)),
        Err(error) => {
            let failed = report.iter().rev().find_map(|check| match check {
                Check::Fails(what) => Some(what.clone()),
                _ => None,
            });
            RecountVerdict::Wrong(Text::untranslated(failed.unwrap_or_else(|| error.to_string())))
        }
    }
}
