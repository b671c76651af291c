//! The health of the cluster.

use std::collections::BTreeMap;

use aegis_answers::cluster::MemberState;
use aegis_answers::node::ClusterStatus;
use aegis_answers::{committee, node};
use aegis_explain::{ClusterHealth, Diagnosis, Examination, Finding, sentence};
use askama::Template;
use jiff::Timestamp;

use super::live::{Live, OFTEN};
use super::outcome::status_text;
use crate::api::{Api, ApiError, read_if_visible};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "cluster.html")]
struct ClusterPage {
    shell: Shell,
    health: ClusterHealth,
    now: Moment,
    nodes: Vec<NodeRow>,
    proposals: Vec<(String, u64)>,
    findings: Vec<FindingRow>,
    status: ClusterStatus,
    live: Live,
}

struct NodeRow {
    name: String,
    role: String,
    mark: &'static str,
    state: String,
    lag: String,
    address: String,
}

struct FindingRow {
    node: String,
    problem: String,
    since: Option<Moment>,
    /// The words of the remedy, each with whether it is a command or a key.
    remedy: Vec<(String, bool)>,
}

impl From<Finding> for FindingRow {
    fn from(finding: Finding) -> Self {
        let remedy = sentence(&finding.remedy);
        let parts = remedy.split('`').map(str::to_owned);
        Self {
            node: finding.node.unwrap_or_else(|| "Cluster".to_owned()),
            problem: sentence(&finding.problem).replace('`', ""),
            since: finding.since.map(Moment),
            remedy: parts.zip([false, true].into_iter().cycle()).collect(),
        }
    }
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    status: ClusterStatus,
) -> Result<HtmlPage, ApiError> {
    // Older nodes do not have this route.
    let readings = read_if_visible(api, node::READINGS.target()).await?;
    let readings = readings.map_or_else(|| vec![status.reading()], |readings| readings.nodes);
    let committee = match status.committee {
        Some(_) => read_if_visible(api, committee::READ.target().stale()).await?,
        None => None,
    };
    let now = Timestamp::now();
    let examination = Examination {
        status: &status,
        nodes: &readings,
        committee: committee.as_ref(),
        api_faults: &BTreeMap::new(),
        unused_id: None,
        now,
    };
    let Diagnosis { health, findings } = examination.diagnose();
    let nodes = status.members.iter().map(|member| NodeRow {
        name: member.name.clone(),
        role: status_text(member.shown_role()),
        mark: match member.state.known() {
            Some(MemberState::Silent) => "is late",
            Some(MemberState::Unknown) => "is off",
            _ => "is",
        },
        state: status_text(&member.state),
        lag: member
            .lag
            .map_or_else(|| "-".to_owned(), |lag| lag.to_string()),
        address: member.api_address.clone(),
    });
    let proposals = status.proposals.iter().filter(|(_, count)| **count > 0);
    let page = ClusterPage {
        health,
        now: Moment(now),
        findings: findings.into_iter().map(Into::into).collect(),
        nodes: nodes.collect(),
        proposals: proposals
            .map(|(name, count)| (name.replace('_', " "), *count))
            .collect(),
        status,
        live: Live::every(OFTEN),
        shell,
    };
    Ok(HtmlPage::render(200, &page, Script::Reading, None))
}
