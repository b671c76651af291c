//! A proposal on which people vote, or whose voting has not opened yet.

use std::collections::BTreeMap;

use aegis_answers::proposals::{self, Proposal, SecretVoting, Voting};
use aegis_answers::votes::{self, VoteEntry};
use aegis_answers::{Time, governance};
use aegis_crypto::{Digest, canonicalize};
use aegis_explain::results::series_text;
use aegis_explain::{SECRET_VOTE, closed_round, repeated_round, rules, sentence};
use aegis_ledger::{ProposalNo, Status, Terms};
use askama::Template;
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::value::RawValue;

use super::ballot::{BallotKind, BallotView};
use super::progress::VotingProgress;
use super::text::{TextPart, author_name, own_answer, with_links};
use crate::api::{Api, ApiError, read, visible_items};
use crate::moment::{Moment, time_left};
use crate::page::{HtmlPage, Shell};
use crate::scripts::Script;

/// The API's error code for an agent that cannot vote on the proposal.
const NOT_ELIGIBLE: &str = "not_eligible";
/// The maximum depth of nested JSON values in a document.
const DEPTH_MAX: u8 = 16;
/// The members of a document that the page shows elsewhere, in words.
const SHOWN_ELSEWHERE: [&str; 3] = ["title", "description", "justification"];

#[derive(Template)]
#[template(path = "proposal.html")]
struct ProposalPage {
    shell: Shell,
    id: String,
    title: String,
    author: String,
    /// The deadline, and the time that is left.
    until: Option<(Moment, String)>,
    remarks: Vec<String>,
    description: Vec<TextPart>,
    justification: Option<String>,
    own_vote: Option<OwnVoteView>,
    delegated: Option<String>,
    ballot: Option<BallotView>,
    /// The reason why the reader cannot vote. `None` if there is a ballot.
    no_ballot: Option<NoBallot>,
    progress: Option<VotingProgress>,
    rules: Vec<String>,
    /// All members of the document and the terms that are not shown in words, exactly as they are signed.
    signed: Vec<(String, String)>,
    /// The voting digest: it identifies the document and the terms.
    digest: String,
}

/// The reader's own vote.
pub(super) struct OwnVoteView {
    pub(super) answer: String,
    pub(super) reason: Option<String>,
    pub(super) changeable: String,
}

struct NoBallot {
    heading: &'static str,
    detail: String,
}

/// The document and the terms that voters sign.
pub(super) struct SignedTexts {
    document: String,
    terms: Terms,
}

impl SignedTexts {
    pub(super) async fn read(
        api: &dyn Api,
        id: ProposalNo,
        is_secret: bool,
    ) -> Result<Self, ApiError> {
        if is_secret {
            let SecretVoting {
                document, terms, ..
            } = read(api, proposals::SECRET_BALLOT.of(id)).await?;
            return Ok(Self { document, terms });
        }
        let Voting {
            document, terms, ..
        } = read(api, proposals::VOTING.of(id)).await?;
        Ok(Self { document, terms })
    }

    /// The voting digest, which every ballot on this text and these terms contains.
    pub(super) fn digest(&self) -> String {
        self.terms
            .voting_digest(Digest::of(&self.document))
            .to_string()
    }
}

/// The settings of a policy that matter to voters.
#[derive(Deserialize)]
struct PolicySettings {
    vote_change: bool,
}

/// The reader's last vote on a proposal, if there is one.
pub(super) async fn last_vote(
    api: &dyn Api,
    reader: Option<&str>,
    proposal: &Proposal,
) -> Result<Option<VoteEntry>, ApiError> {
    let Some(reader) = reader else {
        return Ok(None);
    };
    let list = votes::OF_AGENT
        .of(reader)
        .with("proposal", proposal.proposal_id);
    let mut votes = visible_items(api, list.largest_pages().stale())
        .await?
        .into_iter();
    Ok(votes.rfind(|vote| vote.round == proposal.state.round))
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    proposal: Proposal,
) -> Result<HtmlPage, ApiError> {
    let now = Timestamp::now();
    let mut page = ProposalPage {
        id: proposal.proposal_id.to_string(),
        title: proposal.title.clone(),
        author: author_name(&proposal.author),
        until: None,
        remarks: remarks(&proposal),
        description: with_links(&proposal.description),
        justification: proposal.justification.clone(),
        own_vote: None,
        delegated: None,
        ballot: None,
        no_ballot: None,
        progress: None,
        rules: Vec::new(),
        signed: Vec::new(),
        digest: String::new(),
        shell,
    };
    if let Some(closed) = proposal.state.secret_round.as_ref().and_then(closed_round) {
        page.no_ballot = Some(NoBallot {
            heading: "You cannot vote now",
            detail: sentence(&closed),
        });
    }
    if proposal.takes_ballots() {
        let voting = SignedTexts::read(api, *proposal.proposal_id, proposal.state.secret).await?;
        let progress = VotingProgress::read(api, &proposal).await?;
        let until = proposal.state.voting_deadline.map(Time::timestamp);
        page.until = until.map(|until| (Moment(until), time_left(until, now)));
        page.digest = voting.digest();
        page.signed = signed_members(&voting, &SHOWN_ELSEWHERE)?;
        page.rules = rules(&voting.terms, progress.quorum_required);
        page.progress = Some(progress);
        page.add_ballot(api, &proposal, &voting.terms).await?;
    }
    let script = match page.ballot {
        Some(_) if page.shell.signs => Script::Reading,
        Some(_) if proposal.state.secret => Script::SecretVoting,
        Some(_) => Script::Voting,
        None => Script::Reading,
    };
    Ok(HtmlPage::render(200, &page, script, None))
}

impl ProposalPage {
    /// Adds the form for the reader's vote, or the reason why there is none.
    async fn add_ballot(
        &mut self,
        api: &dyn Api,
        proposal: &Proposal,
        terms: &Terms,
    ) -> Result<(), ApiError> {
        let Some(reader) = self.shell.reader.clone() else {
            self.no_ballot = Some(NoBallot {
                heading: "This browser has no key of yours",
                detail: "To vote, open this page in the browser in which you joined. Mail programs often have a browser \
                         of their own: copy the link into yours."
                    .to_owned(),
            });
            return Ok(());
        };
        let asked = governance::ELECTORATE
            .of(proposal.proposal_id)
            .with("agent", &reader);
        let elector = match read(api, asked.stale()).await {
            Ok(found) => found.electors.into_iter().next(),
            Err(error) if error.code == NOT_ELIGIBLE || error.is_hidden() => {
                self.no_ballot = Some(NoBallot {
                    heading: "You can read this, but not vote on it",
                    detail: sentence(&error.detail),
                });
                return Ok(());
            }
            Err(error) => return Err(error),
        };
        let may_change = parse::<PolicySettings>(&terms.policy)?.vote_change;
        let vote = last_vote(api, Some(&reader), proposal).await?;
        let is_final = vote.is_some() && !may_change;
        self.own_vote = vote.map(|vote| OwnVoteView {
            answer: own_answer(&vote, proposal),
            reason: vote.justification,
            changeable: match may_change {
                true => "You can change it until voting ends.".to_owned(),
                false => "It is final.".to_owned(),
            },
        });
        if self.own_vote.is_none() {
            let delegate = elector
                .as_ref()
                .and_then(|elector| elector.delegate.as_ref());
            self.delegated = delegate
                .map(|delegate| format!("{delegate} votes for you unless you vote yourself."));
        }
        if !is_final {
            let credits = elector.map_or(0, |elector| elector.credits);
            let view = BallotView::new(proposal, terms, credits, self.shell.signs);
            self.ballot = Some(view);
        }
        Ok(())
    }
}

/// Sentences about a proposal's schedule and settings.
fn remarks(proposal: &Proposal) -> Vec<String> {
    let opens = match (proposal.status.known(), proposal.state.opens_at) {
        (Some(Status::Draft), Some(opens)) => Some(format!(
            "Voting opens at {}.",
            opens.timestamp().strftime("%Y-%m-%d %H:%M UTC")
        )),
        (Some(Status::Draft), None) => Some("Voting has not opened yet.".to_owned()),
        _ => None,
    };
    let unopened = proposal.state.unopened.as_ref();
    let unopened = unopened.map(|reason| format!("Voting could not open: {reason}."));
    let series = proposal.state.series.as_ref();
    let series = series.map(|series| format!("This vote repeats: {}.", series_text(series)));
    let round = match proposal.state.secret_round.as_ref().and_then(repeated_round) {
        Some(why) => Some(sentence(&why)),
        None => (proposal.state.round > 1).then(|| {
            format!(
                "This is round {}. The last one ended without a decision, so everybody votes again.",
                proposal.state.round
            )
        }),
    };
    let secret = proposal
        .state
        .secret
        .then(|| format!("This vote is {SECRET_VOTE}."));
    let chosen = proposal.has_chosen_electors();
    let chosen = chosen.then(|| "The author chose the electors.".to_owned());
    [opens, unopened, series, round, chosen, secret]
        .into_iter()
        .flatten()
        .collect()
}

fn parse<'a, T: Deserialize<'a>>(json: &'a str) -> Result<T, ApiError> {
    serde_json::from_str(json).map_err(|error| ApiError::unreadable("the terms of a vote", &error))
}

/// Lists what a voter signs, member by member, without the members of the document that the page shows elsewhere. The page's script compares it with what it is about to sign.
pub(super) fn signed_members(
    voting: &SignedTexts,
    shown_elsewhere: &[&str],
) -> Result<Vec<(String, String)>, ApiError> {
    let terms = serde_json::to_string(&voting.terms).expect("terms have only text keys");
    let mut members = Vec::new();
    for (part, object) in [
        ("document", voting.document.as_str()),
        ("terms", terms.as_str()),
    ] {
        for (name, value) in parse::<BTreeMap<String, &RawValue>>(object)? {
            if part == "document" && shown_elsewhere.contains(&name.as_str()) {
                continue;
            }
            let text = match value.get().starts_with('"') {
                true => parse::<String>(value.get())?,
                false => canonicalize(value.get(), DEPTH_MAX)
                    .map_err(|error| ApiError::unreadable("the terms of a vote", &error))?,
            };
            members.push((format!("{part}.{name}"), text));
        }
    }
    Ok(members)
}
