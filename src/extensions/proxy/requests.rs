//! The proxy's requests in the ledger: it finds, makes, uses and withdraws them.

use std::time::Duration;

use aegis_answers::proposals::Proposal;
use aegis_client::proposing::{TieredDocument, document_of};
use aegis_client::{Client, ClientError, CommandKeys, Signer, home};
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Digest, SecretKey};
use aegis_gate::{GateRequest, RequiredApprovals, Trust, TrustedFiles, check_nodes, use_up};
use aegis_ledger::acts::ReportEffect;
use aegis_ledger::{AgentId, Principal, ProposalNo, Step};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::binding::{BoundCall, is_sealed, sealed};
use crate::error::{ProxyError, denied};
use crate::policy::CallApprovers;

/// An approval can be used until this long after the time for answers.
const USABLE: SignedDuration = SignedDuration::from_hours(1);
/// The cluster remembers a `jti` for a day, so requests are looked for somewhat longer.
const REMEMBERED: SignedDuration = SignedDuration::from_hours(26);
const FORGED_MAX: usize = 20;
const RECEIPT_PATIENCE: Duration = Duration::from_secs(30);

/// The agent in whose name the proxy asks.
pub struct ProxyAgent {
    pub client: Client,
    pub id: AgentId,
    pub key: SecretKey,
    pub orderer: CommandKeys,
    pub trust: TrustedFiles,
    /// Whether arguments may go into a space that everybody can read.
    pub allows_public: bool,
    /// Whether a use counts that fewer nodes have confirmed than may be dishonest, plus one.
    pub accepts_fewer_nodes: bool,
}

/// A request that this proxy, or one with the same key, has written.
pub(crate) struct CallRequest {
    pub(crate) id: ProposalNo,
    pub(crate) document: Digest,
    pub(crate) closed_at: Option<Timestamp>,
}

impl ProxyAgent {
    /// Fails if no approval could be verified and used, or if strangers could read the arguments.
    pub async fn check(&self) -> Result<(), ProxyError> {
        self.trust().await?;
        if self.client.agent(&self.id).await?.r#type == AgentType::Human {
            return Err(denied(format_args!(
                "{} is registered as a person; the proxy needs an agent of its own",
                self.id
            )));
        }
        let is_public = match home::of_agent(&self.client, &self.id).await? {
            Some(id) => self.client.spaces().await?.iter().any(|space| space.id == id && space.public),
            None => true,
        };
        if is_public && !self.allows_public {
            Err(denied(
                "the arguments of guarded calls would be in the space `default` or a public one, which mirrors can copy; use an \
             agent of a private space, or add --allow-public",
            ))
        } else {
            Ok(())
        }
    }

    async fn trust(&self) -> Result<Option<Trust<'_>>, ProxyError> {
        let trust = self.trust.begin(&self.client).await?;
        check_nodes(&self.client, trust.as_ref(), self.accepts_fewer_nodes).await?;
        Ok(trust)
    }

    /// Returns the newest request for a call.
    pub(crate) async fn find(&self, call: &BoundCall) -> Result<Option<CallRequest>, ProxyError> {
        let has_fingerprint = |metadata: &Value| metadata["fingerprint"] == call.fingerprint.as_str();
        let fits = |it: &Proposal| {
            it.metadata
                .as_deref()
                .is_some_and(|text| serde_json::from_str(text.get()).is_ok_and(|it| has_fingerprint(&it)))
        };
        let since = Timestamp::now() - REMEMBERED - SignedDuration::from_secs(call.terms.within_s.into());
        let mut forged = Vec::new();
        while forged.len() < FORGED_MAX {
            let fits = |it: &Proposal| fits(it) && !forged.contains(&*it.proposal_id);
            let Some(listed) = self.client.named_request(&self.id, &call.fingerprint, since, fits).await? else {
                return Ok(None);
            };
            // The list is the node's word. Only the document, whose digest the receipt names, says what is approved.
            let id = *listed.proposal_id;
            let document = self.client.document(id).await?.body;
            let is_this = serde_json::from_slice::<Value>(&document).is_ok_and(|it| has_fingerprint(&it["metadata"]));
            if is_this && is_sealed(&document, &self.key) {
                let closed_at = listed.state.closed_at.map(|time| time.timestamp());
                return Ok(Some(CallRequest { id, document: Digest::of(&document), closed_at }));
            }
            forged.push(id);
        }
        Err(denied("another program has made too many copies of this request"))
    }

    /// Asks the approvers. Returns `None` if the `jti` is taken, for example by another proxy that was faster.
    pub(crate) async fn ask(
        &self,
        call: &BoundCall,
        reason: &str,
        jti: &str,
    ) -> Result<Option<CallRequest>, ProxyError> {
        self.check().await?;
        let mut asked = match &call.terms.approvers {
            CallApprovers::Rule(rule) => {
                RequiredApprovals::under_rule(&self.client, rule, &Principal::Agent(self.id.clone())).await?
            }
            CallApprovers::Named { of, need } => RequiredApprovals::named(&self.client, *need, of, &[], None).await?,
        };
        asked.metadata["fingerprint"] = json!(call.fingerprint);
        let request = GateRequest {
            requester: self.id.as_str(),
            title: format!("Call {} on {}", call.tool, call.action["server"].as_str().unwrap_or_default()),
            reason,
            action: &call.action,
            run_sha256: Digest::ZERO,
        };
        let within = SignedDuration::from_secs(call.terms.within_s.into());
        let use_until = Timestamp::from_second((Timestamp::now() + within + USABLE).as_second()).map_err(denied)?;
        let document = request.document(&asked, call.terms.within_s.into(), Some(use_until))?;
        let mut document = sealed(&document_of(&self.client, Some(&self.id), &document).await?, &self.key)?;
        let signer = || Signer { id: &self.id, key: &self.key };
        let mut submitted = self.client.submit_named(&document, signer(), jti.to_owned()).await;
        if let Err(error) = submitted {
            submitted = match TieredDocument::after(&self.client, error, &document).await {
                Ok(tiered) => {
                    document = sealed(&tiered.text, &self.key)?;
                    self.client.submit_named(&document, signer(), format!("{jti}/tier")).await
                }
                Err(error) => Err(error),
            };
        }
        match submitted {
            Ok(submitted) => {
                Ok(Some(CallRequest { id: *submitted.proposal_id, document: Digest::of(&document), closed_at: None }))
            }
            Err(error) if error.refusal() == Some("idempotency_mismatch") => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// Verifies the receipt on this machine. Only then can the approval be used.
    pub(crate) async fn verify(&self, request: &CallRequest) -> Result<VerifiedApproval<'_>, ProxyError> {
        let trust = self.trust().await?;
        if let Some(trust) = &trust {
            trust.check(&self.client, request.id, request.document, RECEIPT_PATIENCE).await?;
        }
        Ok(VerifiedApproval { agent: self, trust, id: request.id })
    }

    pub(crate) async fn has_report(&self, id: ProposalNo) -> Result<bool, ProxyError> {
        match self.client.effectiveness(id).await {
            Ok(_) => Ok(true),
            Err(error) if error.refusal().is_some() => Ok(false),
            Err(error) => Err(error.into()),
        }
    }

    /// Records whether the call has succeeded. Its result never goes into the ledger.
    pub(crate) async fn report(&self, proposal: ProposalNo, effective: bool) -> Result<(), ProxyError> {
        let report = if effective { "The tool has answered." } else { "The call has ended with an error." };
        let act = ReportEffect { proposal, effective, report: report.to_owned() };
        Ok(self.orderer.act(&self.client, act.into()).await.map(drop)?)
    }

    pub(crate) async fn withdraw(&self, id: ProposalNo) -> Result<(), ProxyError> {
        if !is_sealed(&self.client.document(id).await?.body, &self.key) {
            return Err(denied(format_args!("the proxy has not requested {id}")));
        }
        Ok(self.orderer.step(&self.client, id, Step::Cancel).await.map(drop)?)
    }
}

pub(crate) struct VerifiedApproval<'a> {
    agent: &'a ProxyAgent,
    trust: Option<Trust<'a>>,
    id: ProposalNo,
}

impl VerifiedApproval<'_> {
    /// After an error the approval may be used all the same, and the call must not run.
    pub(crate) async fn use_up(self) -> Result<(), ClientError> {
        use_up(&self.agent.orderer, &self.agent.client, self.trust.as_ref(), self.id).await
    }
}
