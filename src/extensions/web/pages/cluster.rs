//! The health of the cluster.

use std::collections::BTreeMap;

use aegis_answers::cluster::{Member, MemberState};
use aegis_answers::node::ClusterStatus;
use aegis_answers::{committee, node};
use aegis_explain::{ClusterHealth, Diagnosis, Examination, Finding, sentence, status_name};
use aegis_language::{Text, t};
use aegis_ledger::Status;
use askama::Template;
use jiff::Timestamp;

use super::live::{Live, OFTEN};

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
    /// The number of proposals with each status.
    proposals: Text,
    findings: Vec<FindingRow>,
    status: ClusterStatus,
    live: Live,
}

struct NodeRow {
    name: String,
    role: Text,
    mark: &'static str,
    state: Text,
    lag: String,
    address: String,
}

struct FindingRow {
    node: Text,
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
            node: finding
                .node
                .map_or_else(|| t!("cluster-cluster"), Text::verbatim),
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
        role: role_of(member),
        mark: match member.state.known() {
            Some(MemberState::Silent) => "is late",
            Some(MemberState::Unknown) => "is off",
            _ => "is",
        },
        state: match member.state.known() {
            Some(MemberState::Leading) => t!("cluster-leading"),
            Some(MemberState::Following) => t!("cluster-following"),
            Some(MemberState::Silent) => t!("cluster-silent"),
            Some(MemberState::Unknown) | None => t!("cluster-unknown"),
        },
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
        proposals: Text::series(proposals.map(|(name, count)| {
            let status = Status::ALL
                .into_iter()
                .find(|status| status.as_str() == name);
            let status =
                status.map_or_else(|| Text::untranslated(name), |it| status_name(&it.into()));
            t!("cluster-proposals-with-status", count, status)
        })),
        status,
        live: Live::every(OFTEN),
        shell,
    };
    Ok(HtmlPage::render(
        page.shell.language,
        200,
        &page,
        Script::Reading,
        None,
    ))
}

fn role_of(member: &Member) -> Text {
    match (member.witness, member.standby, member.votes()) {
        (true, ..) => t!("cluster-witness"),
        (_, true, _) => t!("cluster-standby"),
        (.., true) => t!("cluster-role-voter"),
        (.., false) => t!("cluster-learner"),
    }
}
