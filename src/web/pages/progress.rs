//! The turnout of an open vote. It contains nothing personal, so a node renders it once for all readers with the same
//! rights.

use std::collections::BTreeSet;

use aegis_answers::governance::{self, ProposalElector};
use aegis_answers::proposals::{self, Proposal};
use aegis_answers::{results, votes};
use aegis_crypto::Digest;
use aegis_ledger::{AgentId, ProposalNo, Standing};
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, ApiError, read};
use crate::numbers::listed_up_to;
use crate::page::HtmlPage;

/// Larger electorates are not listed, so that a vote with 100,000 electors opens as fast as one with ten.
const LISTED_MAX: u64 = 60;
/// The number of names that the page shows.
const NAMES_SHOWN: usize = 12;
/// The number of squares in a row, and the size of a square with its gap.
const SQUARES: usize = 12;
const SQUARE: usize = 25;

#[derive(Debug, Template)]
#[template(path = "progress.html")]
pub(super) struct VotingProgress {
    id: String,
    is_open: bool,
    /// Differs whenever the content differs.
    version: String,
    turnout: String,
    quorum: String,
    pub(super) quorum_required: u64,
    chart: TurnoutChart,
    awaited: Option<String>,
    is_hidden: bool,
    /// The votes for and against. Empty for a vote between options.
    count: Vec<(&'static str, u64)>,
}

/// A template escapes its own values.
impl HtmlSafe for VotingProgress {}

/// A square for each elector, or a bar if there are too many.
#[derive(Debug)]
struct TurnoutChart {
    squares: Vec<Square>,
    side: usize,
    height: usize,
    percent: u64,
}

#[derive(Debug)]
struct Square {
    x: usize,
    y: usize,
    is_filled: bool,
}

impl TurnoutChart {
    fn new(voted: u64, size: u64) -> Self {
        let count = usize::try_from(size).unwrap_or(usize::MAX);
        let squares = match size {
            ..=LISTED_MAX => (0..count)
                .map(|place| Square {
                    x: place % SQUARES * SQUARE,
                    y: place / SQUARES * SQUARE,
                    is_filled: u64::try_from(place).is_ok_and(|place| place < voted),
                })
                .collect(),
            _ => Vec::new(),
        };
        Self {
            side: SQUARE - 4,
            height: squares.len().div_ceil(SQUARES) * SQUARE,
            percent: (voted.saturating_mul(100)).checked_div(size).unwrap_or(0),
            squares,
        }
    }
}

impl VotingProgress {
    /// Reads the turnout of a proposal whose voting has opened.
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Self, ApiError> {
        let id = *proposal.proposal_id;
        let results = read(api, results::OF_PROPOSAL.of(id).stale()).await?;
        let (size, count) = (results.electorate_size, &results.results);
        let voted = count.total_votes;
        let awaited = match size {
            ..=LISTED_MAX => awaited(api, id, proposal.state.round).await?,
            _ => None,
        };
        let breakdown = &count.breakdown;
        let mut progress = Self {
            id: id.to_string(),
            is_open: proposal.state.outcome.is_none(),
            version: String::new(),
            turnout: format!("{voted} of {size} have voted"),
            quorum: match count.quorum_required.saturating_sub(voted) {
                0 => "Enough have voted.".to_owned(),
                1 => "One more has to vote.".to_owned(),
                missing => format!("{missing} more have to vote."),
            },
            quorum_required: count.quorum_required,
            chart: TurnoutChart::new(voted, size),
            awaited,
            is_hidden: proposal.state.hidden,
            count: match proposal.options().is_empty() {
                true => vec![
                    ("For", breakdown.r#for),
                    ("Against", breakdown.against),
                    ("Abstain", breakdown.abstain),
                ],
                false => Vec::new(),
            },
        };
        let version = Digest::of(format!("{progress:?}")).to_string();
        progress.version = version.chars().take(16).collect();
        Ok(progress)
    }
}

/// The electors who have not voted in this round.
async fn awaited(api: &dyn Api, id: ProposalNo, round: u32) -> Result<Option<String>, ApiError> {
    let electors = governance::ELECTORATE.of(id).with("limit", LISTED_MAX);
    let electors = read(api, electors.stale()).await?.electors;
    let votes = read(api, votes::OF_PROPOSAL.of(id).largest_pages().stale()).await?;
    let votes = votes.votes.into_iter().filter(|vote| vote.round == round);
    let voters: BTreeSet<AgentId> = votes.map(|vote| vote.voter).collect();
    let may_vote = |elector: &ProposalElector| {
        let status = elector.status.as_ref();
        status.is_none_or(|status| {
            matches!(
                status.known(),
                Some(Standing::Active | Standing::Restricted)
            )
        })
    };
    let awaited = electors
        .iter()
        .filter(|elector| may_vote(elector) && !voters.contains(&elector.agent_id));
    let names: Vec<&str> = awaited.map(|elector| elector.agent_id.as_str()).collect();
    Ok((!names.is_empty()).then(|| listed_up_to(&names, NAMES_SHOWN)))
}

/// Renders the turnout alone, for pages that refresh it. Returns its version as well.
///
/// # Errors
/// The API refuses the request, or voting has not opened.
pub async fn progress(api: &dyn Api, id: &str) -> Result<(String, HtmlPage), ApiError> {
    let proposal = read(api, proposals::READ.of(id).stale()).await?;
    let progress = VotingProgress::read(api, &proposal).await?;
    Ok((progress.version.clone(), HtmlPage::part(&progress)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_electorate_has_a_square_for_each_elector() {
        let chart = TurnoutChart::new(7, 13);
        assert_eq!(chart.squares.len(), 13);
        assert_eq!(
            chart
                .squares
                .iter()
                .filter(|square| square.is_filled)
                .count(),
            7
        );
        assert_eq!((chart.height, chart.percent), (50, 53));
        let chart = TurnoutChart::new(50_000, 100_000);
        assert!(chart.squares.is_empty());
        assert_eq!(chart.percent, 50);
    }
}
