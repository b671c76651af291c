//! A proposal on which people vote, or whose voting has not opened yet.

use aegis_answers::governance;
use aegis_answers::proposals::Proposal;
use aegis_explain::ignored_delegations;
use aegis_explain::meeting::meeting_rules;
use aegis_explain::results::later_round;
use aegis_explain::series::series_text;
use aegis_explain::standing::early_end;
use aegis_explain::{DocumentEffect, OptionLabels, closed_round, refusal_sentence, rules_of, secret_warning, tie_rule};
use aegis_language::{Text, t};
use aegis_ledger::{MeetingRules, ProposalType, Status, Terms};
use askama::Template;
use serde::Deserialize;

use super::action::ActionView;
use super::advice::AdviceView;
use super::answer::{last_vote, own_answer};
use super::ballot::{BallotKind, BallotView, EarlierAnswer};
use super::follow_up::FollowUp;
use super::markdown::Description;
use super::progress::VotingProgress;
use super::proposing::amounts_of;
use super::signed::{SignedMembers, SignedTexts, parse};
use super::voters::Represented;
use crate::api::{Api, ApiError, read};
use crate::following::NewsSubject;
use crate::moment::Moment;

use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::scripts::Script;
use crate::shell::Shell;

/// The API's error code for an agent that cannot vote on the proposal.
const NOT_ELIGIBLE: &str = "not_eligible";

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
    remarks: Vec<Text>,
    description: Description,
    signer_action: Option<ActionView>,
    follow_up: FollowUp,
    justification: Option<String>,
    /// The names of the options, until the ballot shows them.
    unopened_options: Vec<String>,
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
    rules: Vec<Text>,
    /// It can name options, whose numbers must stay as they are.
    tie_rule: Option<Text>,
    /// All members of the document and the terms that are not shown in words, exactly as they are signed.
    signed: SignedMembers,
    /// The voting digest: it identifies the document and the terms.
    digest: String,
}

/// The reader's own vote.
struct OwnVoteView {
    answer: Text,
    reason: Option<String>,
    is_final: bool,
}

struct NoBallot {
    heading: Text,
    detail: Text,
    /// The exact reason.
    reason: Option<Text>,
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

pub(super) async fn page(api: &dyn Api, shell: Shell, proposal: Proposal) -> Result<HtmlPage, ApiError> {
    let state = &proposal.state;
    let has_opened = state.voting_opened_at.is_some();
    let names = Names::read(api, [&proposal.author]).await?;
    let opens = state.opens_at.filter(|_| !has_opened && state.unopened.is_none());
    let labels = OptionLabels::of(&proposal);
    let mut page = ProposalPage {
        unopened_options: labels.names(labels.ids().filter(|_| !has_opened)),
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
        rules: Vec::new(),
        tie_rule: None,
        signed: Vec::new(),
        digest: String::new(),
        shell,
    };
    page.remarks.extend(amounts_of(api, &page.shell, &proposal).await?);
    if let Some(closed) = state.secret_round.as_ref().and_then(closed_round) {
        page.until = None;
        page.no_ballot = Some(NoBallot {
            heading: t!("proposal-you-cannot-vote-now"),
            detail: t!("proposal-round-voting-ended"),
            reason: Some(closed.sentence()),
        });
    }
    if proposal.takes_ballots() {
        let voting = SignedTexts::read(api, &proposal).await?;
        page.remarks.extend(voting.effect().remark().map(Text::sentence));
        let progress = VotingProgress::read(api, &proposal).await?;
        let shown_elsewhere: &[&str] = if page.description.is_empty() {
            &["title", "justification"]
        } else {
            &["title", "description", "justification"]
        };
        page.digest = voting.digest();
        page.signed = voting.members(shown_elsewhere)?;
        page.rules = rules_of(&proposal).into_iter().map(Text::figures).collect();
        page.tie_rule = tie_rule(&proposal);
        page.progress = Some(progress);
        page.shell.follow(NewsSubject::Vote(*proposal.proposal_id), VotingProgress::stage(&proposal));
        // In a meeting, the ballot must be on the first screen of a phone.
        if state.in_meeting.is_none() {
            page.advice = AdviceView::read(api, &page.shell, *proposal.proposal_id).await;
        }
        page.add_ballot(api, &proposal, &voting.terms).await?;
        let replaces = DocumentEffect::remark_of(&proposal).filter(|_| !proposal.state.replaces.is_empty());
        page.remarks.extend(replaces.map(Text::sentence));
    } else {
        page.remarks.extend(DocumentEffect::remark_of(&proposal).map(Text::sentence));
    }
    let script = match page.ballot {
        Some(_) if page.shell.signs => Script::Reading,
        Some(_) => Script::Voting,
        None => Script::Reading,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, script, None))
}

impl ProposalPage {
    /// Adds the form for the reader's vote, or the reason why there is none.
    async fn add_ballot(&mut self, api: &dyn Api, proposal: &Proposal, terms: &Terms) -> Result<(), ApiError> {
        let Some(reader) = self.shell.reader.clone() else {
            self.no_ballot = Some(NoBallot {
                heading: t!("proposal-browser-no-key-yours"),
                detail: t!("proposal-vote-open-page"),
                reason: None,
            });
            return Ok(());
        };
        if self.shell.only_reads() {
            self.no_ballot = Some(NoBallot {
                heading: t!("proposal-you-can-read"),
                detail: t!("proposal-you-reader-group"),
                reason: None,
            });
            return Ok(());
        }
        let asked = governance::ELECTORATE.of(proposal.proposal_id).with("agent", &reader);
        let elector = match read(api, asked.stale()).await {
            Ok(found) => found.electors.into_iter().next(),
            Err(error) if error.code == NOT_ELIGIBLE || error.is_hidden() => {
                self.no_ballot = Some(NoBallot {
                    heading: t!("proposal-you-can-read"),
                    detail: t!("proposal-you-not-among"),
                    reason: Some(refusal_sentence(
                        &error.detail.replace(&reader, "this account").replace('`', ""),
                        error.reason.as_ref(),
                    )),
                });
                return Ok(());
            }
            Err(error) => return Err(error),
        };
        let may_change = parse::<PolicySettings>(&terms.policy)?.vote_change;
        let vote = last_vote(api, Some(&reader), proposal).await?;
        let is_final = vote.is_some() && !may_change;
        let earlier = vote.as_ref().map(EarlierAnswer::from).unwrap_or_default();
        self.own_vote =
            vote.map(|vote| OwnVoteView { answer: own_answer(&vote, proposal), reason: vote.justification, is_final });
        let delegate = elector.as_ref().and_then(|it| it.delegate.as_ref());
        if let Some(delegate) = delegate.filter(|_| self.own_vote.is_none()) {
            self.delegate = Some(Names::read(api, [delegate]).await?.of(delegate));
        }
        if !is_final {
            self.represented = Represented::read(api, proposal, &reader).await?;
            let credits = elector.map_or(0, |elector| elector.credits);
            let view = BallotView::new(proposal, terms, credits, earlier, &self.shell);
            self.ballot = Some(view);
        }
        Ok(())
    }
}

/// Sentences about a proposal's schedule and settings.
fn remarks(proposal: &Proposal) -> Vec<Text> {
    let is_undated = proposal.status != Status::Voting && proposal.state.opens_at.is_none();
    let opens = is_undated.then(|| t!("proposal-voting-not-opened-yet"));
    let unopened = proposal.state.unopened.as_ref();
    let unopened = unopened
        .map(|reason| t!("proposal-voting-could-not-open", reason = Text::untranslated(reason.replace('`', ""))));
    let series = series_text(proposal).map(|series| t!("proposal-this-is", series));
    let round = later_round(proposal).map(Text::sentence);
    let secret = proposal.state.secret.then(secret_warning);
    let content = serde_json::from_str::<RulesContent>(proposal.content.get()).ok();
    let is_change = proposal.r#type == ProposalType::ConfigurationChange;
    let of_meetings = content.filter(|_| is_change).map(|it| Text::paragraph(meeting_rules(&it.meeting_rules)));
    let chosen = proposal.has_chosen_electors().then(|| t!("proposal-author-chose-who-votes"));
    [
        opens,
        unopened,
        early_end(proposal),
        series,
        round,
        chosen,
        of_meetings,
        secret,
        proposal
            .state
            .ignored_delegations
            .map(|count| Text::paragraph([ignored_delegations(count).sentence(), t!("proposal-if-you-delegated")])),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Returns the place in which a script shows the code of an encrypted ballot.
fn code_place(name: &str) -> Text {
    Text::default().within("code", &[("translate", "no"), ("data-challenge", name)])
}
