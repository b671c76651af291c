//! Measures the time from the step `execute` to the threshold signature, in a new cluster on
//! this machine.

use std::time::Duration;

use aegis_answers::signers::{self, SignerAnswer};
use aegis_client::temporary::{TemporaryAgent, TemporaryAgents};
use aegis_client::{CheckedBallotForm, Client, ClientError, Registrar, Reporter, VoterInput};
use aegis_crypto::Digest;
use aegis_crypto::claims::AgentType;
use aegis_files::secret;
use aegis_ledger::acts::AllowSigners;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{
    Choice, JwtRequest, JwtSettings, Name, NamedSigner, Principal, ProposalNo, SignatureRequest, SignerDefinition,
    SignerKind, SignerProposal, SignerSubject, Step,
};
use futures::future::try_join_all;
use serde::Serialize;
use serde_json::json;
use serde_json::value::to_raw_value;
use tokio::time::{Instant, sleep, timeout};

use super::load::histogram;
use super::report::{Latencies, MeasuredRun, ms};
use super::{PATIENCE, PREFIX, us};
use crate::error::BenchError;
use crate::measurement::NewCluster;

const POLL: Duration = Duration::from_millis(100);
/// The number of signatures before the measurement begins.
const WARMUP: u32 = 3;
const LIFETIME_S: u32 = 60;

#[derive(Serialize)]
pub struct SignatureRun {
    signatures: u32,
    /// From the request `execute` to the answer with the token.
    signing: Latencies,
}

impl MeasuredRun for SignatureRun {
    const HEADING: &'static str = "\
| signatures | execute to signature, p50 ms | p99 ms |
| ---: | ---: | ---: |";

    fn row(&self) -> String {
        let (p50, p99) = (ms(self.signing.p50_us), ms(self.signing.p99_us));
        format!("| {} | {p50} | {p99} |", self.signatures)
    }
}

impl SignatureRun {
    pub async fn measure(
        reporter: &mut dyn Reporter,
        cluster: &NewCluster,
        signatures: u32,
    ) -> Result<Self, BenchError> {
        let client = allow_signers(cluster).await?;
        let agents = TemporaryAgents::new(&client, PREFIX, 3).await?;
        let registrar = Registrar::new(&client, &cluster.registrar_key).await?;
        agents.register_with(reporter, &registrar, AgentType::System, 1).await?;
        let (requester, people) = (agents.host()?, &agents.all()[1..]);
        let name: Name = "bench".parse().map_err(ClientError::invalid)?;
        let kind = SignerKind::Jwt(JwtSettings { audience: None, longest_s: LIFETIME_S });
        let signer = create_signer(&client, &name, kind, people).await?;
        let mut times = histogram();
        for number in 0..WARMUP + signatures {
            let proposal = ask(&client, &signer, requester, number).await?;
            vote_for(&client, proposal, people).await?;
            let id = proposal.to_string();
            while client.approval_on_change(&id, PATIENCE / 2).await?.status == ApprovalStatus::Pending {}
            let began = Instant::now();
            agents.step(proposal, Step::Execute).await?;
            let path = signers::SIGNATURE.of(proposal).with("wait", (PATIENCE / 2).as_secs());
            if client.read(&path).await?.output.is_none() {
                let what = format!("the seats have not signed {proposal}");
                return Err(BenchError::Unexpected(what));
            }
            if number >= WARMUP {
                times.saturating_record(us(began.elapsed()));
            }
        }
        Ok(Self { signatures, signing: Latencies::of(&times) })
    }
}

/// Allows signers in a new cluster, and returns an administrator's client.
pub(super) async fn allow_signers(cluster: &NewCluster) -> Result<Client, BenchError> {
    let token = secret::read(&cluster.admin_token).map_err(ClientError::Secret)?;
    let client = Client::new(&cluster.endpoints, Some(&token), None, PATIENCE)?;
    cluster.administrator.act(&client, AllowSigners {}.into()).await?;
    Ok(client)
}

/// Creates a signer that needs all of its people, and waits until it has a key.
pub(super) async fn create_signer(
    client: &Client,
    name: &Name,
    kind: SignerKind,
    people: &[TemporaryAgent],
) -> Result<SignerAnswer, BenchError> {
    let mut ids: Vec<_> = people.iter().map(|agent| agent.id.clone()).collect();
    ids.sort();
    let definition = SignerDefinition {
        kind,
        need: ids.len().try_into().map_err(ClientError::invalid)?,
        people: ids,
        category: None,
        group: None,
        signed_requests: false,
    };
    let document = document(&SignerProposal {
        signer: NamedSigner { name: name.clone(), definition: None },
        definition: &definition,
        voters: &definition.people,
        requester: &Principal::Administrator,
        run_sha256: Digest::of(name.as_str()),
        subject: &SignerSubject::DefineSigner(definition.clone()),
    })?;
    vote_for(client, *client.submit(&document).await?.proposal_id, people).await?;
    let has_key = async || {
        let list = client.read(&signers::LIST.target()).await?.value;
        if list.signers.iter().all(|signer| signer.name != *name) {
            return Ok(None);
        }
        let signer = client.read(&signers::READ.of(name)).await?.value;
        Ok(Some(signer).filter(|signer| signer.public_key.is_some()))
    };
    until("the signer's key", has_key).await
}

async fn ask(
    client: &Client,
    signer: &SignerAnswer,
    requester: &TemporaryAgent,
    number: u32,
) -> Result<ProposalNo, BenchError> {
    let request = JwtRequest {
        action: to_raw_value(&json!({"measure": number})).map_err(ClientError::invalid)?,
        lifetime_s: LIFETIME_S,
    };
    let document = document(&SignerProposal {
        signer: NamedSigner { name: signer.name.clone(), definition: Some(*signer.defined_by) },
        definition: &signer.parsed_definition().map_err(ClientError::invalid)?,
        voters: &signer.voters,
        requester: &Principal::Agent(requester.id.clone()),
        run_sha256: Digest::of(number.to_be_bytes()),
        subject: &SignerSubject::Sign(SignatureRequest::Jwt(request)),
    })?;
    let document = serde_json::to_string(&document).map_err(ClientError::invalid)?;
    let submitted = client.submit_signed(&document, requester.signer()).await?;
    Ok(*submitted.proposal_id)
}

fn document(proposal: &SignerProposal<'_>) -> Result<impl Serialize + use<>, BenchError> {
    let mut fields = proposal.fields().map_err(ClientError::invalid)?;
    for field in ["title", "description"] {
        let text = to_raw_value("A measurement").map_err(ClientError::invalid)?;
        fields.insert(field.to_owned(), text);
    }
    Ok(fields)
}

pub(super) async fn vote_for(
    client: &Client,
    proposal: ProposalNo,
    voters: &[TemporaryAgent],
) -> Result<(), BenchError> {
    let form = CheckedBallotForm::read(client, proposal).await?.form;
    let cast = voters.iter().map(async |voter| {
        let vote = voter.signer().vote(&form, &VoterInput::plain(Choice::For));
        client.cast(&vote).await
    });
    Ok(try_join_all(cast).await.map(drop)?)
}

/// Asks again and again until there is an answer.
pub(super) async fn until<T>(
    what: &str,
    ask: impl AsyncFn() -> Result<Option<T>, BenchError>,
) -> Result<T, BenchError> {
    let answered = timeout(PATIENCE, async {
        loop {
            if let Some(answer) = ask().await? {
                return Ok(answer);
            }
            sleep(POLL).await;
        }
    });
    let answer = answered.await;
    answer.map_err(ClientError::context(format!("waiting for {what}")))?
}
