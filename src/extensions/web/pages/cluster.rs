//! A live picture of the cluster: its health, the log, the committee and the last minutes.

mod activity;
mod nodes;
mod seats;

use aegis_answers::node::ClusterStatus;
use aegis_answers::{committee, node, results};
use aegis_explain::{ClusterHealth, Examination, Finding, sentence};
use aegis_language::{Language, Text, t};
use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;

use self::activity::ActivityChart;
use self::nodes::NodeRow;
use self::seats::SeatRow;
use super::way::Certainty;
use crate::api::{Api, ApiError, read_if_visible, visible_items};
use crate::following::NewsSubject;
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::scripts::Script;
use crate::shell::Shell;

const DECISIONS_SHOWN: usize = 5;

#[derive(Template)]
#[template(path = "cluster.html")]
struct ClusterPage {
    shell: Shell,
    picture: Picture,
}

/// The parts of the page that change. Readers with the same rights share them.
#[derive(Template)]
#[template(path = "cluster-picture.html")]
struct Picture {
    health: ClusterHealth,
    now: Moment,
    findings: Vec<FindingRow>,
    leadership: Text,
    nodes: Vec<NodeRow>,
    quorum: Option<Text>,
    seats: Vec<SeatRow>,
    decisions: Vec<(results::Decision, Certainty)>,
    charts: Vec<ActivityChart>,
    status: ClusterStatus,
}

impl HtmlSafe for Picture {}

struct FindingRow {
    node: Text,
    problem: String,
    since: Option<Moment>,
    /// The words of the remedy, each with whether it is a command or a key.
    remedy: Vec<(String, bool)>,
}

impl From<&Finding> for FindingRow {
    fn from(finding: &Finding) -> Self {
        let explanation = finding.explanation().map_or_else(String::new, |it| format!(" {it}"));
        let (problem, remedy) = (without_paths(&finding.problem), without_paths(&finding.remedy));
        let is_whole = problem == finding.problem && remedy == finding.remedy;
        let remedy = sentence(&remedy) + &explanation + if is_whole { "" } else { " `aegis status` shows the paths." };
        let parts = remedy.split('`').map(str::to_owned);
        Self {
            node: finding.node.as_ref().map_or_else(|| t!("cluster-cluster"), Text::verbatim),
            problem: sentence(&problem).replace('`', ""),
            since: finding.since.map(Moment),
            remedy: parts.zip([false, true].into_iter().cycle()).collect(),
        }
    }
}

/// Leaves out the paths of a node's files, but not those of the manual, and no addresses.
fn without_paths(text: &str) -> String {
    let is_path = |word: &str| {
        let has_folders = word.starts_with('/') || word.matches('/').count() > 1;
        has_folders && !word.starts_with("docs/") && !word.contains("://")
    };
    let mut is_in_path = false;
    let pieces = text.split_inclusive([' ', '`']).map(|piece| {
        let word = piece.trim_end_matches([' ', '`', ',', ';', ':']);
        // The rest of a path with spaces has further slashes, or ends with the shell's quote.
        let continues = is_in_path && (word.contains('/') || word.ends_with('\''));
        is_in_path = continues || is_path(word.trim_start_matches(['\'', '"', '(']));
        if is_in_path { piece.replacen(word, "…", 1) } else { piece.to_owned() }
    });
    pieces.collect()
}

impl Picture {
    async fn read(api: &dyn Api, status: &ClusterStatus) -> Result<Self, ApiError> {
        let readings = read_if_visible(api, node::READINGS.target()).await?;
        let activity = read_if_visible(api, node::ACTIVITY.target()).await?;
        let readings = readings.map_or_else(|| vec![status.reading()], |readings| readings.nodes);
        let committee = match status.committee {
            Some(_) => read_if_visible(api, committee::READ.target().stale()).await?,
            None => None,
        };
        let decisions = visible_items(api, results::DECISIONS.target().with("limit", DECISIONS_SHOWN).stale()).await?;
        let decisions = decisions.into_iter().map(|decision| {
            let certainty = Certainty::of_closing(status, decision.certified, Some(decision.ordinal));
            (decision, certainty)
        });
        let now = Timestamp::now();
        let diagnosis = Examination::new(status.clone(), readings.clone(), committee.clone(), now).diagnose();
        Ok(Self {
            findings: diagnosis.causes().map(Into::into).collect(),
            health: diagnosis.health,
            now: Moment(now),
            leadership: match status.leader.and_then(|leader| status.member(leader)) {
                Some(leader) => t!("cluster-leads-in-term", node = Text::verbatim(&leader.name), term = status.term),
                None => t!("cluster-nobody-leads-in-term", term = status.term),
            },
            nodes: NodeRow::all(status, &readings),
            quorum: committee.as_ref().map(seats::quorum_text),
            seats: committee.iter().flat_map(|committee| SeatRow::all(status, committee)).collect(),
            decisions: decisions.collect(),
            charts: activity.iter().flat_map(|it| ActivityChart::both(it, status.committee.is_some())).collect(),
            status: status.clone(),
        })
    }
}

pub(super) async fn page(api: &dyn Api, mut shell: Shell, status: &ClusterStatus) -> Result<HtmlPage, ApiError> {
    shell.follow(NewsSubject::Cluster, String::new());
    let page = ClusterPage { picture: Picture::read(api, status).await?, shell };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}

/// Renders the parts that change. They have the time, so each rendering is news.
pub(super) async fn parts(
    api: &dyn Api,
    status: Option<&ClusterStatus>,
    language: Language,
) -> Result<HtmlPage, ApiError> {
    Ok(HtmlPage::part(language, &Picture::read(api, status.ok_or_else(ApiError::hidden)?).await?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn findings_name_no_folders_of_a_node() {
        for (finding, shown) in [
            ("/var/lib/aegis/data.old has earlier data", "… has earlier data"),
            ("the old one in data/node-1/seat.pem, which", "the old one in …, which"),
            ("run `rm -r /srv/old` on this node's machine", "run `rm -r …` on this node's machine"),
            ("run `rm '/srv/our club/old data'` there", "run `rm … … …` there"),
        ] {
            assert_eq!(without_paths(finding), shown);
        }
        let plain = "see docs/operations/problems.md, and https://example.org/a/b over HTTP/2";
        assert_eq!(without_paths(plain), plain);
    }
}
