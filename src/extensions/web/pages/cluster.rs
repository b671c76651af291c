//! The health of the cluster.

use std::collections::BTreeMap;

use aegis_answers::cluster::{Member, MemberState};
use aegis_answers::node::ClusterStatus;
use aegis_answers::{committee, node};
use aegis_explain::{ClusterHealth, DISK_FREE, Diagnosis, Examination, Finding, sentence};
use aegis_language::{Text, t};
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
    version: String,
    free: Text,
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
            node: finding.node.map_or_else(|| t!("cluster-cluster"), Text::verbatim),
            problem: sentence(&finding.problem).replace('`', ""),
            since: finding.since.map(Moment),
            remedy: parts.zip([false, true].into_iter().cycle()).collect(),
        }
    }
}

pub(super) async fn page(api: &dyn Api, shell: Shell, status: ClusterStatus) -> Result<HtmlPage, ApiError> {
    // Older nodes do not have this route.
    let readings = read_if_visible(api, node::READINGS.target()).await?;
    let readings = readings.map_or_else(|| vec![status.reading()], |readings| readings.nodes);
    let committee = match status.committee {
        Some(_) => read_if_visible(api, committee::READ.target().stale()).await?,
        None => None,
    };
    let now = Timestamp::now();
    let examination = Examination {
        proposed_keys: &BTreeMap::new(),
        status: &status,
        nodes: &readings,
        committee: committee.as_ref(),
        api_faults: &BTreeMap::new(),
        unused_id: None,
        now,
    };
    let Diagnosis { health, mut findings } = examination.diagnose();
    // The finding of a silent node covers its seat.
    let has_finding =
        |seat: &str| findings.iter().any(|it| it.code == "node_silent" && it.node.as_deref() == Some(seat));
    if status.committee.iter().flat_map(|it| &it.silent_seats).all(|seat| has_finding(seat.as_str())) {
        findings.retain(|it| it.code != "seat_silent");
    }
    let reading = |member: &Member| readings.iter().find(|it| it.id == member.id.0);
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
        lag: member.lag.map_or_else(|| "-".to_owned(), |lag| lag.to_string()),
        version: reading(member).map(|it| it.version.clone()).unwrap_or_default(),
        free: reading(member)
            .and_then(|it| it.metrics.get(DISK_FREE))
            .map(|bytes| t!("cluster-gigabytes", size = Text::number(format!("{:.1}", bytes / 1e9))))
            .unwrap_or_default(),
        address: member.api_address.clone(),
    });
    let page = ClusterPage {
        health,
        now: Moment(now),
        findings: findings.into_iter().map(Into::into).collect(),
        nodes: nodes.collect(),
        status,
        live: Live::every(OFTEN),
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}

fn role_of(member: &Member) -> Text {
    match (member.witness, member.standby, member.votes()) {
        (true, ..) => t!("cluster-witness"),
        (_, true, _) => t!("cluster-standby"),
        (.., true) => t!("cluster-role-voter"),
        (.., false) => t!("cluster-learner"),
    }
}
