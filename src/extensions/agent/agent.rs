//! The MCP tools with which a model acts as an agent.

mod asking;
mod waiting;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use aegis_answers::Time;
use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::proposals::{ProposalDraft, ProposalQuery, parse_share};
use aegis_client::consent::DescribedDocument;
use aegis_client::encryption::{self, CommitteeSource};
use aegis_client::proposing::{TieredDocument, TypedOption, add_options, document_of};
use aegis_client::{CheckedBallotForm, Client, CommandKeys, Signer, VoterInput, answering};
use aegis_crypto::claims::AgentType;
use aegis_crypto::json::digits::{self, rounded_number, wrapped_number};
use aegis_crypto::{Digest, SecretKey};
use aegis_explain::{DocumentEffect, OptionLabels, SECRET_VOTE, answer};
use aegis_gate::TrustedFiles;
use aegis_ledger::{
    AgentId, BallotAnswer, Choice, CountingSettings, EXTREME_CONFIDENCE_CHARS_MIN, Method, ProposalNo, ProposalType,
    Standing, Status,
};
use aegis_locks::Mutex;
use aegis_mcp::{CallToolResult, INSTRUCTIONS, Tool, Tools, answered, failed};
use futures::FutureExt as _;
use futures::future::BoxFuture;
use http::request::Parts;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};
use tokio::sync::OnceCell;
use uuid::Uuid;

use super::arguments::{self};
use super::drafts::{DraftAction, DraftLookup, SharedAction};
use super::reading;
use super::tools::{
    ApprovalAnswer, Browsed, DRAFT_TOOLS, LookedUp, ModelPermissions, NewProposal, Nothing, Vote, schema, strict,
};
use super::views;
use crate::error::{AgentError, wrong};

/// The longest wait for the certificate of a receipt.
const RECEIPT_PATIENCE: Duration = Duration::from_secs(30);
/// The most open proposals that are checked for whether the agent still has to vote.
const OPEN_MAX: usize = 50;

/// The agent that a model acts as.
pub struct ModelAgent {
    pub client: Client,
    pub id: AgentId,
    pub key: SecretKey,
    pub orderer: CommandKeys,
    pub powers: ModelPermissions,
    pub has_strict_schemas: bool,
    pub trust: TrustedFiles,
    /// Writes the text that the model gets for an error.
    pub explain: fn(AgentError) -> String,
    /// The longest time that a node may delay an answer until something changes (long polling).
    pub longest_wait: Duration,
    pub session: ModelSession,
}

/// The state that the tools keep between calls.
#[derive(Default)]
pub struct ModelSession {
    /// Set once a node has confirmed that a model may act as this agent.
    admitted: OnceCell<()>,
    /// The approvals that the model has read: a digest of their content for each id.
    shown: Mutex<BTreeMap<ProposalNo, Digest>>,
    /// When the client last gave up on a wait, and after how long.
    given_up: Mutex<Option<(Instant, Duration)>>,
}

impl Tools for ModelAgent {
    fn instructions(&self) -> String {
        format!("You act as the agent `{}`. {INSTRUCTIONS}", self.id)
    }

    fn tools(&self) -> Vec<Tool> {
        self.powers.tools().into_iter().map(|tool| if self.has_strict_schemas { strict(tool) } else { tool }).collect()
    }

    /// A draft's tools take several steps, and none of them must be left out.
    fn can_cancel(&self, name: &str) -> bool {
        !DRAFT_TOOLS.contains(&name)
    }

    fn cancelled(&self, name: &str, after: Duration) {
        if name == "wait_for_decision" {
            self.shorten_waits(after);
        }
    }

    fn has(&self, name: &str) -> bool {
        self.powers.has(name)
    }

    fn call<'t>(
        &'t self,
        name: &'t str,
        arguments: Map<String, Value>,
        _: Option<&'t Parts>,
    ) -> BoxFuture<'t, CallToolResult> {
        async move {
            let done = match name {
                // The model wrote this command itself, so the result is not marked as untrusted text.
                "use_approval" => self.use_approval(arguments).await.map(CallToolResult::structured),
                name => self.carry_out(name, arguments).await.map(answered),
            };
            done.unwrap_or_else(|error| failed((self.explain)(error)))
        }
        .boxed()
    }
}

impl ModelAgent {
    /// Checks that a model may act as this agent. A successful check is not repeated.
    pub async fn admit(&self) -> Result<(), AgentError> {
        self.admit_by(&self.client).await
    }

    async fn admit_by(&self, client: &Client) -> Result<(), AgentError> {
        let check = async || {
            let known = client.agent(&self.id).await?;
            if known.r#type == AgentType::Human {
                return Err(AgentError::Person(self.id.clone()));
            }
            if known.status != Standing::Active {
                let (id, standing) = (self.id.clone(), known.status.to_string());
                return Err(AgentError::Inactive { id, standing });
            }
            Ok(())
        };
        self.session.admitted.get_or_try_init(check).await.copied()
    }

    async fn carry_out(&self, name: &str, mut arguments: Map<String, Value>) -> Result<Value, AgentError> {
        check_numbers(&mut arguments)?;
        if DRAFT_TOOLS.contains(&name) {
            return self.work_on_drafts(name, arguments).await;
        }
        self.admit().await?;
        match name {
            "what_needs_me" => {
                let Nothing {} = read(name, arguments)?;
                self.what_needs_me().await
            }
            "wait_for_decision" => self.wait(read(name, arguments)?).await,
            "request_approval" => self.ask(read(name, arguments)?).await,
            "withdraw_approval" => self.withdraw(&read(name, arguments)?).await,
            "vote" => self.vote(read(name, arguments)?).await,
            "answer_approval" => self.answer(read(name, arguments)?).await,
            "propose" => {
                let proposal: NewProposal = read(name, arguments)?;
                Ok(self.submit(&proposal.document().map_err(wrong)?.to_string(), None).await?)
            }
            "parameter" => match read::<crate::parameters::ParameterAction>(name, arguments)? {
                asked if asked.action == "propose" => {
                    self.submit(&asked.document(&self.client, &self.id).await?, None).await
                }
                asked => asked.read(&self.client, &self.id, &self.trust).await,
            },
            "look_up" => {
                let LookedUp { id } = read(name, arguments)?;
                let shown = match self.approval(&id).await? {
                    Some(_) => self.show_checked(&id).await?,
                    None => reading::look_up(&self.client, &id).await?,
                };
                Ok(reading::with_advice(&self.client, &self.id, &id, shown).await)
            }
            // The remaining tool is `browse`.
            _ => {
                let wanted: Browsed = read(name, arguments)?;
                if wanted.kind == "approvals" {
                    let pending = answering::pending(&self.client, None).await?;
                    return Ok(json!({"approvals": self.show_all(&pending).await?}));
                }
                reading::browse(&self.client, &wanted).await
            }
        }
    }

    async fn work_on_drafts(&self, name: &str, arguments: Map<String, Value>) -> Result<Value, AgentError> {
        // These tools must work without a majority.
        self.admit_by(&self.client.reading_stale()).await?;
        let drafts = self.client.drafts_as(self.signer()).await?;
        match name {
            "read_draft" => read::<DraftLookup>(name, arguments)?.read(drafts).await,
            "shared" => read::<SharedAction>(name, arguments)?.carry_out(drafts).await,
            _ => {
                let action: DraftAction = read(name, arguments)?;
                action.carry_out(&self.client, drafts).await
            }
        }
    }

    fn signer(&self) -> Signer<'_> {
        Signer { id: &self.id, key: &self.key }
    }

    async fn submit(&self, document: &str, jti: Option<&str>) -> Result<Value, AgentError> {
        let document = document_of(&self.client, Some(&self.id), document).await?;
        let jti = jti.map_or_else(|| Uuid::new_v4().simple().to_string(), str::to_owned);
        let answer = match self.client.submit_named(&document, self.signer(), jti.clone()).await {
            Ok(answer) => answer,
            Err(error) => {
                let tiered = TieredDocument::after(&self.client, error, &document).await?;
                self.client.submit_named(&tiered.text, self.signer(), jti + "/tier").await?
            }
        };
        Ok(answer.raw.read()?)
    }

    /// Returns the approval with this id, or `None` if the id belongs to something else.
    async fn approval(&self, id: &str) -> Result<Option<ApprovalDetails>, AgentError> {
        if !id.starts_with("prop_") {
            return Ok(None);
        }
        match self.client.approval(id).await {
            Ok(answer) => Ok(Some(answer.value)),
            Err(error) if error.refusal().is_some() => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// Formats an approval for the model, and records that the model has read it. Only then may the model answer it.
    fn show(&self, approval: &ApprovalDetails) -> Value {
        let mut shown = self.session.shown.lock();
        shown.insert(*approval.approval_id, question(approval));
        views::approval(approval)
    }

    /// Like [`Self::show`], from the signed document and with what is not proved about it.
    async fn show_checked(&self, id: &str) -> Result<Value, AgentError> {
        let (approval, document) = answering::read_checked(&self.client, id).await?;
        let described =
            DescribedDocument::of_text(&self.client, *approval.approval_id, &document.body, approval.digest).await?;
        Ok(reading::with_effect(self.show(&approval), described))
    }

    async fn show_all<J>(&self, listed: &[(J, ApprovalDetails)]) -> Result<Vec<Value>, AgentError> {
        let mut shown = Vec::new();
        for (_, approval) in listed {
            shown.push(self.show_checked(&approval.approval_id.to_string()).await?);
        }
        Ok(shown)
    }

    async fn what_needs_me(&self) -> Result<Value, AgentError> {
        let approvals = answering::pending(&self.client, Some(&self.id)).await?;
        let approvals = self.show_all(&approvals).await?;
        let query = ProposalQuery::of_status(Status::Voting);
        let mut open = self.client.all_proposals(&query).await?;
        open.retain(|open| open.r#type != ProposalType::Approval);
        let mut votes = Vec::new();
        for proposal in open.iter().take(OPEN_MAX) {
            if self.is_awaited(*proposal.proposal_id).await? {
                votes.push(json!({
                    "id": proposal.proposal_id,
                    "title": proposal.title,
                    "until": proposal.state.voting_deadline.map(Time::timestamp),
                }));
            }
        }
        let not_looked_at = open.len().saturating_sub(OPEN_MAX);
        Ok(json!({"approvals": approvals, "votes": votes, "proposals_not_looked_at": not_looked_at}))
    }

    /// Returns true if the agent may vote on an open proposal, and has not voted in this round.
    async fn is_awaited(&self, proposal: ProposalNo) -> Result<bool, AgentError> {
        match self.client.elector(proposal, &self.id).await {
            Ok(_) => {}
            // The agent is not an elector, or voting has just ended.
            Err(error) if error.refusal().is_some() => return Ok(false),
            Err(error) => return Err(error.into()),
        }
        let ballot = CheckedBallotForm::read(&self.client, proposal).await?;
        let cast = self.client.votes_of(&self.id, Some(proposal)).await?;
        Ok(cast.iter().all(|cast| cast.round != ballot.form.round))
    }

    async fn vote(&self, vote: Vote) -> Result<Value, AgentError> {
        let ballot = CheckedBallotForm::read(&self.client, &vote.id).await?;
        if ballot.is_approval {
            let id = &vote.id;
            return Err(wrong(format!(
                "{id} asks for an approval, which `vote` cannot give; read it with look_up and use answer_approval, if you have \
                 that tool"
            )));
        }
        let of = |name: &'static str| move |error| wrong(format!("`{name}`: {error}"));
        let labels = OptionLabels::of_document(&ballot.document.body);
        let said = answer::read(&[vote.answer], &ballot.terms.method, &labels).map_err(of("answer"))?;
        let DescribedDocument { effect, .. } = DescribedDocument::of_ballot(&self.client, &ballot).await?;
        if matches!(effect, DocumentEffect::Signer(_)) && !said.holds_back() {
            let mut shown = self.session.shown.lock();
            if shown.insert(*ballot.form.proposal, ballot.text) != Some(ballot.text) {
                let effect = effect.text();
                return Err(wrong(format!(
                    "nothing was signed yet. Judge this effect, and call `vote` again if you agree:\n{effect}"
                )));
            }
        }
        let chars = vote.reason.as_deref().unwrap_or_default().trim().chars().count();
        let is_brief = u64::try_from(chars).is_ok_and(|chars| chars < EXTREME_CONFIDENCE_CHARS_MIN);
        let is_weighed = ballot.terms.method == Method::ConfidenceWeighted.as_str();
        let usual = if is_weighed && is_brief { 0.99 } else { 1.0 };
        let confidence = vote.confidence.unwrap_or(usual).to_string();
        let confidence = answer::parse_confidence(&confidence).map_err(of("confidence"))?;
        encryption::check_plain(&ballot, vote.reason.as_deref(), confidence.as_str())?;
        let trust = &self.trust;
        if ballot.key_epoch().is_some() && trust.genesis.is_none() {
            return Err(wrong(
                "the node could read a secret choice; the operator has to start this server with --genesis",
            ));
        }
        let source = || CommitteeSource::read(trust.genesis.as_deref(), &trust.foundings);
        let said = encryption::to_sign(&self.client, &ballot, &self.id, said, source).await?;
        let reason = ballot.reason(vote.reason.as_deref());
        let answer = VoterInput { said, confidence, justification: reason.as_deref(), again: true };
        let mut receipt: Value = self.signer().cast(&self.client, &ballot.form, &answer).await?.raw.read()?;
        if effect.needs_consent() {
            receipt["effect"] = json!(effect.text());
        }
        if let BallotAnswer::Encrypted(encrypted) = &answer.said {
            receipt["code"] = json!(encrypted.code());
            receipt["ballots"] = json!(SECRET_VOTE);
        }
        Ok(receipt)
    }

    async fn answer(&self, given: ApprovalAnswer) -> Result<Value, AgentError> {
        let (ballot, approval) = answering::read(&self.client, &given.id).await?;
        let shown = {
            let shown = self.session.shown.lock();
            shown.get(&approval.approval_id.0).copied()
        };
        if shown != Some(question(&approval)) {
            return Err(wrong(format!(
                "first read {} with look_up and judge its action, then answer",
                approval.approval_id
            )));
        }
        let choice = if given.approve { Choice::For } else { Choice::Against };
        let reason = ballot.reason(given.reason.as_deref());
        let answer = VoterInput { justification: reason.as_deref(), again: true, ..VoterInput::plain(choice) };
        let receipt = self.signer().cast(&self.client, &ballot.form, &answer).await?;
        Ok(receipt.raw.read()?)
    }
}

/// Returns a digest of the part of an approval that its approvers judge.
fn question(approval: &ApprovalDetails) -> Digest {
    let ApprovalDetails { title, description, requester, use_until, .. } = approval;
    let action = views::action(approval);
    Digest::of(json!([title, description, requester, action, use_until]).to_string())
}

impl NewProposal {
    /// Builds the document of a proposal that opens for voting at once.
    fn document(&self) -> Result<Value, String> {
        let threshold =
            self.threshold.as_deref().map(|typed| parse_share(typed).ok_or("`threshold` must be a share like 4/5"));
        let method = self.method.as_deref().unwrap_or("plurality");
        let mut draft = ProposalDraft {
            title: self.title.clone(),
            description: self.description.as_ref().unwrap_or(&self.title).clone(),
            method: self.options.as_ref().map(|_| method.to_owned()),
            counting: match self.options {
                None => CountingSettings::default(),
                Some(_) => CountingSettings {
                    seats: self.seats.unwrap_or(1),
                    choose: self.choose,
                    ..CountingSettings::default()
                },
            },
            ties_by_id: self.undecided_tie == Some(false),
            threshold: threshold.transpose()?,
            electorate: self.voters.as_ref().map(|voters| json!(voters)),
            period_s: self.hours.map(|hours| hours.saturating_mul(3_600)),
            opens_at_once: true,
            ..ProposalDraft::default()
        };
        let options = self.options.iter().flatten().map(|name| TypedOption::new(name, None));
        add_options(&mut draft, &options.collect::<Result<Vec<_>, _>>()?)?;
        Ok(draft.into_document())
    }
}

/// Fails if a number that becomes part of a signed document would be rounded.
fn check_numbers(arguments: &mut Map<String, Value>) -> Result<(), AgentError> {
    for (name, value) in arguments {
        if !["action", "content", "evidence", "impact", "metadata"].contains(&name.as_str()) {
            *value = digits::unwrap(&value.to_string()).parse().map_err(wrong)?;
            continue;
        }
        // Some models write an object as text.
        let in_text = value.as_str().and_then(rounded_number);
        if let Some(number) = wrapped_number(value).or(in_text.as_deref()) {
            return Err(wrong(format!(
                "`{name}` has the number {number}, whose digits cannot be kept; write it as a string"
            )));
        }
    }
    Ok(())
}

fn read<T: DeserializeOwned>(tool: &str, arguments: Map<String, Value>) -> Result<T, AgentError> {
    arguments::read(&schema(tool), arguments).map_err(wrong)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_optional_argument_has_a_value_that_means_absent() {
        let arguments = json!({"title": "Lunch", "description": "", "options": [], "method": "approval", "seats": 3,
            "choose": 0, "undecided_tie": true, "threshold": "", "voters": [], "hours": 0});
        let [strict, plain] = [arguments, json!({"title": "Lunch"})]
            .map(|it| read::<NewProposal>("propose", it.as_object().unwrap().clone()).unwrap().document());
        assert_eq!(strict, plain);
        for (given, expected) in [(-1, None), (0, Some(0.0))] {
            let arguments = json!({"id": "prop_1", "answer": "for", "confidence": given, "reason": ""});
            let vote: Vote = read("vote", arguments.as_object().unwrap().clone()).unwrap();
            assert_eq!((vote.confidence, vote.reason), (expected, None));
        }
    }

    #[test]
    fn a_model_proposes_an_election_with_labels() {
        let arguments = json!({"title": "Board", "options": ["Arm, Ada", "Bo"], "method": "approval", "seats": "2",
            "choose": 1, "undecided_tie": true});
        let proposal: NewProposal = read("propose", arguments.as_object().unwrap().clone()).unwrap();
        let expected = json!({
            "title": "Board", "description": "Board", "type": "decision", "open": true, "method": "approval",
            "options": ["option-01", "option-02"], "content": {"alternatives": ["Arm, Ada", "Bo"]},
            "metadata": {"aegis": {"seats": 2, "choose": 1, "tie": "undecided"}},
        });
        assert_eq!(proposal.document(), Ok(expected));
    }
}
