//! The servers that `--from` names: nodes, or mirrors that the operator trusts.

use std::cmp::Reverse;
use std::time::Duration;

use aegis_answers::{Page, Raw, Target, results};
use aegis_client::read_ahead::ReadAhead;
use aegis_client::{Answer, Client, ClientError};
use aegis_crypto::Digest;
use aegis_ledger::Statement;
use futures::future::join_all;

use super::error::{SyncError, SyncResult, with_causes};
use super::follower::Follower;
use crate::{paths, status};

/// A server that needs longer for its status is left out of this sync.
const STATUS_TIMEOUT: Duration = Duration::from_secs(10);
/// The first page of a list is small, since most syncs find nothing new.
const FIRST_PAGE_ITEMS: usize = 16;

/// One endpoint of `--from`, with what its status says. Nobody has signed that.
pub(super) struct SourceServer {
    pub(super) endpoint: String,
    pub(super) client: Client,
    pub(super) ahead: ReadAhead,
    /// The ordinal up to which a mirror's list is complete. `None` for a node.
    pub(super) listed_through: Option<u64>,
    pub(super) incarnation: u64,
    /// The log index that the server has reached.
    pub(super) index: u64,
    pub(super) cluster_url: Option<String>,
    /// The number of decisions that a mirror has seen a restore lose.
    pub(super) lost: u64,
}

impl SourceServer {
    async fn ask(all: &Client, endpoint: &str, expected: Digest) -> SyncResult<Self> {
        let endpoint = endpoint.to_owned();
        let quick = all.only(&endpoint, STATUS_TIMEOUT)?;
        let client = all.among(std::slice::from_ref(&endpoint));
        let (found, server) = match quick.status().await {
            Ok(Answer { value: status, .. }) => {
                let server = Self {
                    endpoint,
                    ahead: ReadAhead::new(&client),
                    client,
                    listed_through: None,
                    incarnation: status.incarnation,
                    index: status.applied_index,
                    cluster_url: status.public_url,
                    lost: 0,
                };
                (status.cluster_id, server)
            }
            Err(error) if error.refusal() == Some("unauthenticated") => {
                return Err(SyncError::Closed { endpoint });
            }
            Err(error) if is_not_found(&error) => {
                let status = quick.read(&status::STATUS.target()).await?.value;
                if !status.is_filled {
                    return Err(SyncError::Unfilled { endpoint });
                }
                let server = Self {
                    endpoint,
                    ahead: ReadAhead::new(&client),
                    client,
                    listed_through: Some(status.listed_through),
                    incarnation: status.incarnation,
                    index: status.index,
                    cluster_url: status.cluster_url,
                    lost: status.lost.count,
                };
                (status.cluster_id, server)
            }
            Err(error) => return Err(error.into()),
        };
        if found == expected {
            Ok(server)
        } else {
            Err(SyncError::OtherCluster { endpoint: server.endpoint, found, expected })
        }
    }

    pub(super) const fn is_mirror(&self) -> bool {
        self.listed_through.is_some()
    }

    /// The places at which a server may have the certificate of a closing, or of one that replaces it. A node has one for
    /// each round, and the last one of the proposal. They differ if an approved proposal was cancelled.
    pub(super) fn certificates(&self, listed: &results::Decision) -> impl Iterator<Item = Target<Raw>> + use<> {
        let own = self.is_mirror().then(|| paths::closing_file(self.incarnation, listed.ordinal, "certificate"));
        let last = || results::CERTIFICATE.of(listed.proposal_id);
        own.into_iter().chain([last().with("round", listed.round), last()])
    }

    /// The first place at which a server may have a bundle, and the second one. A proposal whose voting never opened has no
    /// round on a node.
    pub(super) fn bundles(&self, statement: &Statement) -> (Target<Raw>, Option<Target<Raw>>) {
        let last = || results::BUNDLE.of(statement.proposal);
        match (self.is_mirror(), &statement.voting) {
            (true, _) => (paths::closing_file(self.incarnation, statement.ordinal.0, "bundle"), None),
            (false, Some(_)) => (last().with("round", statement.round), Some(last())),
            (false, None) => (last(), None),
        }
    }

    pub(super) fn sent_invalid(&self, what: &'static str, why: &dyn std::error::Error) -> SyncError {
        self.sent(what, with_causes(why))
    }

    pub(super) fn sent(&self, what: &'static str, reason: impl Into<String>) -> SyncError {
        SyncError::Invalid { endpoint: self.endpoint.clone(), what, reason: reason.into() }
    }

    pub(super) fn other_history(&self) -> SyncError {
        let endpoint = self.endpoint.clone();
        SyncError::OtherHistory { endpoint }
    }
}

/// Whether a server has answered that it has no such thing.
pub(super) fn is_not_found(error: &ClientError) -> bool {
    matches!(error, ClientError::Refused(problem) if problem.status == 404)
}

impl Follower {
    /// Returns the servers of the incarnation to follow, the most advanced one first. There is at least one. Asking all
    /// of them keeps a node that is cut off from holding the mirror back.
    pub(super) fn choose_servers(&self) -> SyncResult<Vec<SourceServer>> {
        let all = self.settings.source.reading_stale();
        let cluster = self.settings.genesis.cluster_id();
        let asked = all.endpoints().map(|it| SourceServer::ask(&all, it, cluster));
        let answers = self.network.wait(join_all(asked))?;
        let named = answers.len();
        let (mut servers, mut errors) = (Vec::new(), Vec::new());
        for answer in answers {
            match answer {
                Ok(server) => servers.push(server),
                Err(error) => errors.push(error),
            }
        }
        let shown: Vec<_> = servers.iter().map(|it| (it.incarnation, it.index)).collect();
        let former: Vec<_> = self.state.former.iter().map(|copy| copy.number).collect();
        let Some(chosen) = choose_incarnation(&shown, named, &former) else {
            let behind = servers.into_iter().map(|server| server.endpoint);
            errors.extend(behind.map(|endpoint| SyncError::Behind { endpoint }));
            let telling = errors.into_iter().min_by_key(SyncError::is_transient);
            return Err(telling.expect("a client has an endpoint"));
        };
        servers.retain(|server| server.incarnation == chosen);
        servers.sort_by_key(|server| Reverse(server.index));
        Ok(servers)
    }

    /// Reads a page of a list, and returns its items and the cursor of the next one.
    pub(super) fn read_page<P: Page + serde::de::DeserializeOwned>(
        &self,
        server: &SourceServer,
        list: Target<P>,
        cursor: Option<&str>,
    ) -> SyncResult<(Vec<P::Item>, Option<String>)> {
        let target = match cursor {
            Some(cursor) => list.largest_pages().with("cursor", cursor),
            None => list.with("limit", FIRST_PAGE_ITEMS),
        };
        let page = self.network.wait(server.client.read(&target))??;
        match page.value.into_parts() {
            (_, Some(next)) if Some(next.as_str()) == cursor => Err(server.sent("a list", "it does not end")),
            parts => Ok(parts),
        }
    }
}

/// Chooses the incarnation that most servers show, or else the one with the highest log index. `shown` has both for each
/// server that has answered, of `named` servers.
///
/// A node that has survived a restore still shows the old incarnation. So the mirror returns to one of its `former`
/// incarnations only if most of the named servers show it.
fn choose_incarnation(shown: &[(u64, u64)], named: usize, former: &[u64]) -> Option<u64> {
    let servers = |incarnation| shown.iter().filter(|it| it.0 == incarnation).count();
    let candidates = shown.iter().filter(|it| !former.contains(&it.0) || 2 * servers(it.0) > named);
    let best = candidates.max_by_key(|(incarnation, index)| (servers(*incarnation), *index));
    best.map(|(incarnation, _)| *incarnation)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_node_of_four_cannot_choose_the_incarnation() {
        let (old, new) = ((0, 900), (7, 1 << 40));
        for (shown, former, expected) in [
            (&[old, old, old, (9, u64::MAX)][..], &[][..], Some(0)),
            (&[old, new], &[], Some(7)),
            (&[old, new, new, new], &[0], Some(7)),
            (&[old], &[0], None),
            (&[old, old, new], &[0], Some(7)),
            (&[old, old, old, new], &[0], Some(0)),
            (&[], &[], None),
        ] {
            assert_eq!(choose_incarnation(shown, 4, former), expected, "{shown:?}");
        }
    }
}
