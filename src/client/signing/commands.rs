//! Sends the commands that must be signed if the cluster has a committee. Without one, the API token is enough for most.
//!
//! Each method takes the signer of the command, or `None` to rely on the token.

use std::collections::BTreeMap;

use aegis_answers::agents::{self, AgentRegistered};
use aegis_answers::approvals;
use aegis_answers::erasures::ErasureOrdered;
use aegis_answers::proposals::ProposalStepped;
use aegis_answers::{ApiPath, Raw};
use aegis_crypto::{Digest, Jwk, SecretKey};
use aegis_ledger::acts::RemoveAgents;
use aegis_ledger::{Act, AgentId, Command, LedgerTime, Ordered, Ppb, Principal, ProposalNo, Report, Step};
use http::Method;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer, WriteName};
use crate::signing::numbering::Numbering;
use crate::signing::statements::sign_order;

/// The facts about a cluster that determine how its commands are signed.
#[derive(Clone, Copy, Debug)]
pub struct SigningRules {
    pub cluster_id: Digest,
    pub has_committee: bool,
}

impl SigningRules {
    #[must_use]
    pub const fn signer(self, by: Principal, key: &SecretKey) -> CommandSigner<'_> {
        CommandSigner { rules: self, by, key }
    }

    /// Whether the cluster takes the signature of `by` for a command. Without a committee, agents sign steps and acts,
    /// and others only changes of keys.
    #[must_use]
    pub fn takes_signature(self, by: &Principal, command: &Ordered) -> bool {
        let is_agents = matches!((by, command), (Principal::Agent(_), Ordered::Step { .. } | Ordered::Act(_)));
        is_agents || self.needs_signature(command)
    }

    /// Whether no token is enough for a command.
    pub(crate) fn needs_signature(self, command: &Ordered) -> bool {
        self.has_committee || Command::from(command.clone()).changes_keys_unattested()
    }
}

/// An agent, the registrar or an administrator with their key.
pub struct CommandSigner<'k> {
    rules: SigningRules,
    by: Principal,
    key: &'k SecretKey,
}

impl CommandSigner<'_> {
    fn sign(&self, command: &Ordered, seq: Option<u64>) -> String {
        sign_order(self.rules.cluster_id, &self.by, self.key, command, seq)
    }
}

/// The answer to an act.
#[derive(Clone, Debug, Deserialize)]
#[serde(untagged)]
pub enum ActReceipt {
    /// The act has changed the status of a proposal.
    Stepped(ProposalStepped),
    ErasureOrdered(ErasureOrdered),
    MeetingPlanned(aegis_answers::meetings::MeetingPlanned),
    /// Most acts are answered without a body.
    Done,
}

/// A command, and the HTTP request that sends it.
struct CommandRequest {
    method: Method,
    path: String,
    /// The fields of the body besides the signature.
    body: Map<String, Value>,
    command: Ordered,
}

impl CommandRequest {
    fn post(path: &str, body: Map<String, Value>, command: Ordered) -> Self {
        Self { method: Method::POST, path: path.to_owned(), body, command }
    }

    /// The body is the act's document without the field that is part of the path.
    fn of_act(act: Act) -> Self {
        let declared = act.declared();
        let document: BTreeMap<String, Map<String, Value>> =
            serde_json::from_str(&act.document()).expect("an act's document is an object in an object");
        let mut body = document.into_values().next().unwrap_or_default();
        let subject = declared.subject().and_then(|subject| body.remove(subject.name));
        let (method, path) = declared.route();
        let path = ApiPath::<Raw>::new(path);
        let subject = subject.as_ref().and_then(Value::as_str);
        let target = subject.map_or_else(|| path.target(), |id| path.of(id));
        Self {
            method: method.parse().expect("acts are declared with methods"),
            path: target.as_str().to_owned(),
            body,
            command: Ordered::Act(act),
        }
    }
}

impl Client {
    /// Asks the cluster how its commands are signed.
    pub async fn signing_rules(&self) -> Result<SigningRules, ClientError> {
        let genesis = self.genesis().await?;
        Ok(SigningRules { cluster_id: genesis.cluster_id(), has_committee: self.has_committee(&genesis).await? })
    }

    /// Carries out an act, such as a delegation or an appeal.
    pub async fn act(&self, act: Act, signer: Option<&CommandSigner<'_>>) -> Result<Answer<ActReceipt>, ClientError> {
        let raw = self.command(&CommandRequest::of_act(act), signer).await?;
        // The act has taken effect, even if its answer is empty or of a kind that this version does not know.
        let value = raw.read().unwrap_or(ActReceipt::Done);
        Ok(Answer { value, raw })
    }

    /// Takes a step in a proposal's life cycle, such as opening or cancelling it.
    pub async fn step(
        &self,
        proposal: ProposalNo,
        step: Step,
        signer: Option<&CommandSigner<'_>>,
    ) -> Result<Answer<ProposalStepped>, ClientError> {
        let path = format!("/proposals/{proposal}/{}", step.kind());
        let request = CommandRequest::post(&path, Map::new(), Ordered::Step { proposal, step });
        Answer::parse(self.command(&request, signer).await?)
    }

    /// Marks an approval as used. A second use is refused. The answer is not parsed: once the approval is used, one
    /// faulty node must not keep its action from being carried out.
    pub async fn use_approval(
        &self,
        proposal: ProposalNo,
        signer: Option<&CommandSigner<'_>>,
    ) -> Result<NodeAnswer, ClientError> {
        let (path, step) = (approvals::USE_ONCE.of(proposal), Step::Execute);
        let command = Ordered::Step { proposal, step };
        let request = CommandRequest::post(path.as_str(), Map::new(), command);
        self.command(&request, signer).await
    }

    /// Removes an agent for good. The answer has no body.
    pub async fn remove_agent(
        &self,
        id: &AgentId,
        signer: Option<&CommandSigner<'_>>,
    ) -> Result<NodeAnswer, ClientError> {
        let request = CommandRequest {
            method: Method::DELETE,
            path: agents::REMOVE.of(id).as_str().to_owned(),
            body: Map::new(),
            command: Ordered::RemoveAgent { agent: id.clone() },
        };
        self.command(&request, signer).await
    }

    /// Removes up to [`aegis_ledger::ACT_LIST_MAX`] agents of one space with one command. Returns false, and removes none, if they must be
    /// removed one by one, because one of them is gone already.
    pub async fn remove_together(
        &self,
        agents: &[AgentId],
        signer: Option<&CommandSigner<'_>>,
    ) -> Result<bool, ClientError> {
        let agents = agents.to_vec();
        match self.act(RemoveAgents { agents }.into(), signer).await {
            Ok(_) => Ok(true),
            Err(error) => match error.refusal() {
                Some("unknown_agent" | "agent_removed") => Ok(false),
                _ => Err(error),
            },
        }
    }

    /// Replaces the key of an agent that is not attested.
    pub async fn replace_key(
        &self,
        id: &AgentId,
        key: Jwk,
        signer: Option<&CommandSigner<'_>>,
    ) -> Result<Answer<AgentRegistered>, ClientError> {
        let (path, agent) = (agents::REPLACE_KEY.of(id), id.clone());
        let body = Map::from_iter([("public_key".to_owned(), json!(key))]);
        let request = CommandRequest::post(path.as_str(), body, Ordered::ReplaceKey { agent, key });
        Answer::parse(self.command(&request, signer).await?)
    }

    /// Reports an oracle's measurements of an agent. The answer has no body.
    pub async fn report(
        &self,
        id: &AgentId,
        report: Report,
        signer: Option<&CommandSigner<'_>>,
    ) -> Result<NodeAnswer, ClientError> {
        let (path, agent) = (agents::REPORT.of(id), id.clone());
        let body = report_body(&report);
        let request = CommandRequest::post(path.as_str(), body, Ordered::Report { agent, report });
        self.command(&request, signer).await
    }

    async fn command(
        &self,
        request: &CommandRequest,
        signer: Option<&CommandSigner<'_>>,
    ) -> Result<NodeAnswer, ClientError> {
        let command = &request.command;
        let signer = signer.filter(|signer| signer.rules.takes_signature(&signer.by, command));
        let Some(signer) = signer.filter(|signer| signer.rules.has_committee) else {
            let statement = signer.map(|signer| signer.sign(command, None));
            return self.send_command(request, statement).await;
        };
        let mut numbering = Numbering::new(self);
        loop {
            let statement = signer.sign(command, Some(numbering.draw()));
            match self.send_command(request, Some(statement)).await {
                Err(error) => numbering.pause(error).await?,
                answer => return answer,
            }
        }
    }

    async fn send_command(
        &self,
        request: &CommandRequest,
        statement: Option<String>,
    ) -> Result<NodeAnswer, ClientError> {
        let mut body = request.body.clone();
        let name = match statement {
            Some(statement) => {
                body.insert("signature".to_owned(), statement.into());
                WriteName::Own
            }
            None => WriteName::Fresh,
        };
        let body = Some(&body).filter(|body| !body.is_empty());
        let answer = self.order(request.method.clone(), &request.path, body, name);
        answer.await
    }
}

/// Builds the request body of a report.
fn report_body(report: &Report) -> Map<String, Value> {
    let number = |ppb| -> Value { serde_json::from_str(&Ppb(ppb).to_string()).expect("a decimal is a JSON number") };
    Map::from_iter([
        ("measured_at".to_owned(), LedgerTime(report.measured_at).rfc3339().into()),
        ("phi".to_owned(), number(report.phi_ppb)),
        ("coherence".to_owned(), number(report.coherence_ppb)),
        ("stability".to_owned(), number(report.stability_ppb)),
        ("divergence".to_owned(), number(report.divergence_ppb)),
        ("consciousness_level".to_owned(), number(report.consciousness_level_ppb)),
    ])
}

#[cfg(test)]
mod tests {
    use aegis_ledger::acts::Appeal;

    use super::*;

    #[test]
    fn the_request_for_a_report_has_decimals_and_a_time() {
        let report = Report {
            measured_at: 1_830_297_599_000,
            phi_ppb: 250_000_000,
            coherence_ppb: 1_000_000_000,
            stability_ppb: 0,
            divergence_ppb: 500_000_000,
            consciousness_level_ppb: 750_000_000,
        };
        assert_eq!(
            Value::Object(report_body(&report)),
            json!({
                "phi": 0.25, "coherence": 1, "stability": 0, "divergence": 0.5,
                "consciousness_level": 0.75, "measured_at": "2027-12-31T23:59:59.000Z",
            })
        );
    }

    #[test]
    fn the_request_body_omits_the_field_that_is_in_the_path() {
        let act = Act::Appeal(Appeal { proposal: ProposalNo(7), grounds: "unheard".to_owned() });
        let CommandRequest { method, path, body, .. } = CommandRequest::of_act(act.clone());
        assert_eq!((method, path.as_str()), (Method::POST, "/proposals/prop_7/appeals"));
        assert_eq!(Value::from(body), json!({"grounds": "unheard"}));
        assert_eq!(act.document(), r#"{"appeal":{"grounds":"unheard","proposal":"prop_7"}}"#);
    }
}
