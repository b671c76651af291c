//! The cluster that notifications come from.

use aegis_answers::node::ClusterStatus;
use aegis_crypto::Digest;
use aegis_ledger::ProposalNo;

/// How many digits of the cluster's id are part of each message id: enough to keep the messages of different clusters
/// apart.
const ID_DIGITS: usize = 16;

/// The facts about a cluster that its messages contain.
#[derive(Clone, Debug)]
pub struct NotifyingCluster {
    pub(crate) id: Digest,
    pub(crate) name: String,
    public_url: Option<String>,
}

impl NotifyingCluster {
    pub fn of(status: &ClusterStatus) -> Self {
        Self { id: status.cluster_id, name: status.cluster_name.clone(), public_url: status.public_url.clone() }
    }

    /// The beginning of the cluster's id.
    pub(crate) fn short_id(&self) -> String {
        format!("{:.ID_DIGITS$}", self.id)
    }

    /// The URL of the page on which people answer, or `None` if the cluster has no public address (`api.public_url`).
    pub(crate) fn page_of(&self, proposal: ProposalNo) -> Option<String> {
        self.page(&proposal.to_string())
    }

    /// The URL of any page, or `None` if the cluster has no public address.
    pub(crate) fn page(&self, path: &str) -> Option<String> {
        let url = self.public_url.as_ref()?;
        Some(format!("{}/{path}", url.trim_end_matches('/')))
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    pub(crate) fn cluster(name: &str) -> NotifyingCluster {
        NotifyingCluster {
            id: Digest::of(name),
            name: name.to_owned(),
            public_url: Some(format!("https://{name}.example.org")),
        }
    }

    #[test]
    fn the_page_needs_a_public_address() {
        let mut cluster = cluster("prod");
        assert_eq!(cluster.short_id().len(), ID_DIGITS);
        assert_eq!(cluster.page_of(ProposalNo(7)).as_deref(), Some("https://prod.example.org/prop_7"));
        cluster.public_url = None;
        assert_eq!(cluster.page_of(ProposalNo(7)), None);
    }
}
