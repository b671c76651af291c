//! A proposal on which people vote, or whose voting has not opened yet.

use aegis_answers::proposals::Proposal;
use aegis_answers::{Time, governance};
use aegis_explain::ignored_delegations;
use aegis_explain::meeting::meeting_rules;
use aegis_explain::results::later_round;
use aegis_explain::series::series_text;
use aegis_explain::standing::early_end;
use aegis_explain::{SECRET_VOTE, closed_round, rules, sentence, tie_rule};
use aegis_ledger::{MeetingRules, ProposalType, Status, Terms};
use askama::Template;
use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;

use super::action::ActionView;
use super::advice::AdviceView;
use super::answer::{last_vote, own_answer};
use super::ballot::{BallotKind, BallotView};
use super::follow_up::FollowUp;
use super::live::{Live, OFTEN, PageStage, SELDOM};
use super::markdown::Description;
use super::progress::VotingProgress;
use super::proposing::amounts_of;
use super::signed::{SignedMembers, SignedTexts, parse};
use super::voters::Represented;
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::numbers::Figures;
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::scripts::Script;
use crate::shell::Shell;

/// The API's error code for an agent that cannot vote on the proposal.
const NOT_ELIGIBLE: &str = "not_eligible";
const CANNOT_VOTE: &str = "You can read this, but not vote on it";

#[derive(Template)]
#[template(path = "proposal.html")]
struct ProposalPage {
    shell: Shell,
    id: String,
    title: String,
    author: Person,
    /// When voting will open by itself.
    opens: Option<Moment>,
    until: Option<Moment>,
    remarks: Vec<String>,
    description: Description,
    signer_action: Option<ActionView>,
    follow_up: FollowUp,
    justification: Option<String>,
    advice: AdviceView,
    own_vote: Option<OwnVoteView>,
    /// The member who votes for the reader unless the reader votes.
    delegate: Option<Person>,
    represented: Represented,
    ballot: Option<BallotView>,
    /// The reason why the reader cannot vote. `None` if there is a ballot.
    no_ballot: Option<NoBallot>,
    /// `None` unless ballots can be cast.
    progress: Option<VotingProgress>,
    /// Refreshes the page while there is no `progress`.
    waiting: Live,
    rules: Vec<Figures>,
    /// It can name options, whose numbers must stay as they are.
    tie_rule: Option<String>,
    /// All members of the document and the terms that are not shown in words, exactly as they are signed.
    signed: SignedMembers,
    /// The voting digest: it identifies the document and the terms.
    digest: String,
}

/// The reader's own vote.
struct OwnVoteView {
    id: String,
    answer: String,
    reason: Option<String>,
    is_final: bool,
}

struct NoBallot {
    heading: &'static str,
    detail: &'static str,
    /// The exact reason, in the words of the API.
    reason: Option<String>,
}

#[derive(Deserialize)]
struct RulesContent {
    meeting_rules: MeetingRules,
}

/// The settings of a policy that matter to voters.
#[derive(Deserialize)]
struct PolicySettings {
    vote_change: bool,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    proposal: Proposal,
) -> Result<HtmlPage, ApiError> {
    let state = &proposal.state;
    let has_opened = state.voting_opened_at.is_some();
    let names = Names::read(api, [&proposal.author]).await?;
    let opens = state
        .opens_at
        .filter(|_| !has_opened && state.unopened.is_none());
    let opens_soon = opens
        .map(Time::timestamp)
        .is_some_and(|opens| opens.duration_since(Timestamp::now()) < SignedDuration::from_mins(5));
    let mut page = ProposalPage {
        id: proposal.proposal_id.to_string(),
        title: proposal.title.clone(),
        author: names.of(&proposal.author),
        opens: opens.map(Moment::from),
        until: state.voting_deadline.map(Moment::from),
        remarks: remarks(&proposal),
        description: Description::of(&proposal),
        signer_action: ActionView::of_decision(api, &proposal).await?,
        follow_up: FollowUp::read(api, &shell, &proposal).await?,
        justification: proposal.justification.clone(),
        advice: AdviceView::default(),
        own_vote: None,
        delegate: None,
        represented: Represented::default(),
        ballot: None,
        no_ballot: None,
        progress: None,
        waiting: Live {
            stage: Some(PageStage::new(format!("waits {}", proposal.status))),
            ..Live::every(if has_opened || opens_soon {
                OFTEN
            } else {
                SELDOM
            })
        },
        rules: Vec::new(),
        tie_rule: None,
        signed: Vec::new(),
        digest: String::new(),
        shell,
    };
    page.remarks
        .extend(amounts_of(api, &page.shell, &proposal).await?);
    if let Some(closed) = state.secret_round.as_ref().and_then(closed_round) {
        page.until = None;
        page.no_ballot = Some(NoBallot {
            heading: "You cannot vote now",
            detail: "This round of voting has ended, and there is no result yet.",
            reason: Some(sentence(&closed)),
        });
    }
    if proposal.takes_ballots() {
        let voting = SignedTexts::read(api, &proposal).await?;
        page.remarks
            .extend(voting.effect().remark().as_deref().map(sentence));
        let progress = VotingProgress::read(api, &proposal).await?;
        let shown_elsewhere: &[&str] = match page.description.is_empty() {
            true => &["title", "justification"],
            false => &["title", "description", "justification"],
        };
        page.digest = voting.digest();
        page.signed = voting.members(shown_elsewhere)?;
        let rules = rules(
            &voting.terms,
            state.counting.as_ref(),
            progress.turnout.quorum_required,
        );
        page.rules = rules.into_iter().map(Figures::of).collect();
        page.tie_rule = tie_rule(&proposal);
        page.progress = Some(progress);
        page.advice = AdviceView::read(api, &page.shell, *proposal.proposal_id).await;
        page.add_ballot(api, &proposal, &voting.terms).await?;
    }
    let script = match page.ballot {
        Some(_) if page.shell.signs => Script::Reading,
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
                         of their own: copy the link into yours.",
                reason: None,
            });
            return Ok(());
        };
        if self.shell.only_reads() {
            self.no_ballot = Some(NoBallot {
                heading: CANNOT_VOTE,
                detail: "You are a reader in this group. An owner can make you a member who votes.",
                reason: None,
            });
            return Ok(());
        }
        let asked = governance::ELECTORATE
            .of(proposal.proposal_id)
            .with("agent", &reader);
        let elector = match read(api, asked.stale()).await {
            Ok(found) => found.electors.into_iter().next(),
            Err(error) if error.code == NOT_ELIGIBLE || error.is_hidden() => {
                self.no_ballot = Some(NoBallot {
                    heading: CANNOT_VOTE,
                    detail: "You are not among those who decide this. Whoever joins after voting has opened takes part \
                             from the next vote on.",
                    reason: Some(
                        sentence(&error.detail.replace(&reader, "this account")).replace('`', ""),
                    ),
                });
                return Ok(());
            }
            Err(error) => return Err(error),
        };
        let may_change = parse::<PolicySettings>(&terms.policy)?.vote_change;
        let vote = last_vote(api, Some(&reader), proposal).await?;
        let is_final = vote.is_some() && !may_change;
        self.own_vote = vote.map(|vote| OwnVoteView {
            id: vote.vote_id.to_string(),
            answer: own_answer(&vote, proposal),
            reason: vote.justification,
            is_final,
        });
        let delegate = elector.as_ref().and_then(|it| it.delegate.as_ref());
        if let Some(delegate) = delegate.filter(|_| self.own_vote.is_none()) {
            self.delegate = Some(Names::read(api, [delegate]).await?.of(delegate));
        }
        if !is_final {
            self.represented = Represented::read(api, proposal, &reader).await?;
            let credits = elector.map_or(0, |elector| elector.credits);
            let view = BallotView::new(proposal, terms, credits, self.shell.signs);
            self.ballot = Some(view);
        }
        Ok(())
    }
}

/// Sentences about a proposal's schedule and settings.
fn remarks(proposal: &Proposal) -> Vec<String> {
    let is_undated = proposal.status != Status::Voting && proposal.state.opens_at.is_none();
    let opens = is_undated.then(|| "Voting has not opened yet.".to_owned());
    let unopened = proposal.state.unopened.as_ref();
    let unopened =
        unopened.map(|reason| format!("Voting could not open: {reason}.").replace('`', ""));
    let series = series_text(proposal).map(|series| format!("This is {series}."));
    let round = later_round(proposal).map(|why| sentence(&why));
    let secret = proposal
        .state
        .secret
        .then(|| format!("This vote is {SECRET_VOTE}."));
    let content = serde_json::from_str::<RulesContent>(proposal.content.get()).ok();
    let is_change = proposal.r#type == ProposalType::ConfigurationChange;
    let of_meetings = content
        .filter(|_| is_change)
        .map(|it| meeting_rules(&it.meeting_rules).join(" "));
    let chosen = proposal.has_chosen_electors();
    let chosen = chosen.then(|| "The author chose who votes on this.".to_owned());
    [
        opens,
        unopened,
        early_end(proposal),
        series,
        round,
        chosen,
        of_meetings,
        secret,
        proposal.state.ignored_delegations.map(|count| {
            format!(
                "{}. If you have delegated, vote yourself.",
                ignored_delegations(count)
            )
        }),
    ]
    .into_iter()
    .flatten()
    .collect()
}
