//! The parts of an open vote's page that change. They contain nothing that only one reader may see, so a node renders
//! them once for all readers with the same rights.

use aegis_answers::proposals::{self, Proposal};
use aegis_answers::results;
use aegis_explain::meeting::attendance;
use aegis_explain::standing::HoldProgress;
use aegis_language::{Text, t};
use aegis_ledger::EarlyClose;
use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use serde::Deserialize;

use super::signed::parse;
use super::voters::{LISTED_MAX, Voters};
use crate::api::{Api, ApiError, read};
use crate::moment::{Moment, time_left, time_left_in_meeting};
use crate::numbers::figure;
use crate::people::Person;

/// The number of squares in a row, and the size of a square with its gap.
const SQUARES: usize = 12;
const SQUARE: usize = 25;

#[derive(Template)]
#[template(ext = "html", source = r#"<span id="left">{{ left }}</span>{{ turnout }}{{ voters }}"#)]
pub(super) struct VotingProgress {
    /// Says how much time is left.
    pub(super) left: Text,
    pub(super) turnout: Turnout,
    pub(super) voters: Voters,
}

#[derive(Template)]
#[template(path = "turnout.html")]
pub(super) struct Turnout {
    heading: Text,
    quorum: Text,
    chart: TurnoutChart,
    is_hidden: bool,
    /// The votes for and against. Empty for a vote between options.
    count: Vec<(Text, Text)>,
    hold: Option<HoldProgress>,
    /// If voting stays open only for those whose delegates have voted: these electors, or none in a large electorate.
    pub(super) awaited: Option<Vec<Person>>,
}

/// A template escapes its own values.
impl HtmlSafe for Turnout {}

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

impl Turnout {
    async fn read(api: &dyn Api, proposal: &Proposal, voters: &Voters) -> Result<Self, ApiError> {
        let results = read(api, results::OF_PROPOSAL.of(proposal.proposal_id).stale()).await?;
        let (size, count) = (results.electorate_size, &results.results);
        let (voted, heads) = (count.total_votes, count.breakdown);
        let sides =
            [(t!("side-for"), heads.r#for), (t!("side-against"), heads.against), (t!("side-abstain"), heads.abstain)];
        let is_complete = if voters.links_to_absent {
            voted == size && count.delegated > 0
        } else {
            voters.absent.is_empty() && !voters.represented.is_empty()
        };
        let waits = is_complete && ends_with_last_ballot(api, proposal).await?;
        let support = proposal.state.rule.as_ref().and_then(|rule| rule.support).filter(|it| it.short && voted < size);
        let is_backed = |needed| !results.hidden && proposal.options().is_empty() && heads.r#for >= needed;
        let needed_supporters = support.map(|it| it.supporters).filter(|needed| !is_backed(*needed));
        let mut heading = t!("home-voted", voted, size).figures();
        let mut chart = TurnoutChart::new(voted, size);
        if let Some(id) = proposal.state.meeting() {
            let vote = read(api, aegis_answers::meetings::READ.of(id).stale()).await?.vote;
            if let Some(vote) = vote.filter(|it| it.proposal_id == proposal.proposal_id) {
                let (voted, present) = (vote.voted, vote.voted + u64::from(vote.awaited));
                (heading, chart) = (t!("meeting-present-voted", voted, present), TurnoutChart::new(voted, present));
            }
        }
        Ok(Self {
            awaited: waits.then(|| voters.represented.clone()),
            heading,
            quorum: figure(match count.quorum_required.saturating_sub(voted) {
                ..=1 if let Some(vote) = &proposal.state.in_meeting
                    && count.quorum_required == 1 =>
                {
                    attendance(vote)
                }
                0 if let Some(needed) = needed_supporters => t!("turnout-quorum-but-supporters", needed),
                0 => t!("turnout-enough-voted"),
                _ if !proposal.takes_ballots() => t!("turnout-too-few-voted"),

                missing => t!("turnout-one-more-more", missing),
            }),
            chart,
            is_hidden: results.hidden,
            hold: HoldProgress::of(proposal, Timestamp::now()),
            count: if proposal.options().is_empty() {
                sides.map(|(side, votes)| (side, figure(votes))).into()
            } else {
                Vec::new()
            },
        })
    }
}

/// Whether voting is open, and would end once every elector has a ballot of its own.
async fn ends_with_last_ballot(api: &dyn Api, proposal: &Proposal) -> Result<bool, ApiError> {
    #[derive(Deserialize)]
    struct Closing {
        early_close: EarlyClose,
    }
    if !proposal.takes_ballots() || HoldProgress::of(proposal, Timestamp::now()).is_some() {
        return Ok(false);
    }
    let terms = read(api, proposals::TERMS.of(proposal.proposal_id).stale()).await?;
    Ok(parse::<Closing>(&terms.policy)?.early_close != EarlyClose::Never)
}

impl VotingProgress {
    /// Reads the progress of a proposal whose voting has opened.
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Self, ApiError> {
        let is_open = proposal.takes_ballots();
        let left = match (proposal.state.in_meeting, proposal.state.voting_deadline) {
            (Some(vote), _) if is_open => time_left_in_meeting(vote.last_call_ends),
            (_, Some(until)) if is_open => time_left(until.timestamp(), Timestamp::now()),
            _ => t!("turnout-voting-ended"),
        };
        let voters = Voters::read(api, proposal).await?;
        let turnout = Turnout::read(api, proposal, &voters).await?;
        Ok(Self { left, turnout, voters })
    }

    pub(super) fn stage(proposal: &Proposal) -> String {
        format!("{} {}", proposal.state.round, proposal.takes_ballots())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_electorate_has_a_square_for_each_elector() {
        let chart = TurnoutChart::new(7, 13);
        assert_eq!(chart.squares.len(), 13);
        assert_eq!(chart.squares.iter().filter(|square| square.is_filled).count(), 7);
        assert_eq!((chart.height, chart.percent), (50, 53));
        let chart = TurnoutChart::new(50_000, 100_000);
        assert!(chart.squares.is_empty());
        assert_eq!(chart.percent, 50);
    }
}
