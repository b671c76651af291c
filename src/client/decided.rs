//! Reads what a space has decided, and trusts no node: its parameters, and its verdicts in their order.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use aegis_answers::parameters::{self, Parameter, ParameterAnswer};
use aegis_answers::results::VERDICTS;
use aegis_ledger::{Founding, Genesis, Name, ParameterRecord, ProblemCode, ProposalNo, SpaceId};
use aegis_verify::{LostVerdicts, PageFault, ProvenVerdict, VerdictCursor, VerdictFault, VerdictTrust};
use tokio::sync::watch;
use tokio::time::Instant;

use crate::error::ClientError;
use crate::nodes::Client;
use crate::pause::pause_for;

/// The first and the longest pause after all nodes were asked in vain.
const PAUSES: (Duration, Duration) = (Duration::from_millis(50), Duration::from_secs(2));

/// A space, and the documents with which its decisions are verified. Get them from somebody you trust.
#[derive(Clone, Debug)]
pub struct TrustedSpace {
    pub genesis: Genesis,
    pub foundings: Vec<Founding>,
    /// `None` for `default`.
    pub space: Option<SpaceId>,
    /// Whether to believe the nodes where there is no proof: without a committee, and for values from before level 10.
    pub accepts_uncertified: bool,
}

impl TrustedSpace {
    fn trust(&self) -> VerdictTrust<'_> {
        let (genesis, foundings) = (&self.genesis, &self.foundings);
        VerdictTrust { genesis, foundings, accepts_uncertified: self.accepts_uncertified }
    }

    /// The cursor before the first verdict.
    pub fn first_cursor(&self) -> VerdictCursor {
        VerdictCursor::new(self.genesis.cluster_id(), self.space.clone())
    }
}

/// A parameter or a verdict cannot be delivered.
#[derive(Debug, thiserror::Error)]
pub enum DecidedError {
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error("the proof is not valid")]
    Invalid(#[from] VerdictFault),
    #[error("the nodes have an earlier state than was read before, so the cluster was restored or set back")]
    Behind,
    #[error(transparent)]
    Restored(#[from] LostVerdicts),
    #[error("the document of {0} is erased")]
    Erased(ProposalNo),
    #[error("the newest version of {0} is not proved yet")]
    Unproved(Name),
    /// A watch waits for the first version. The error is the node's refusal.
    #[error(transparent)]
    NeverSet(ClientError),
    #[error("{0} was set before the cluster gave proofs")]
    NoProof(Name),
    #[error("the cursor belongs to another cluster or space")]
    OtherCursor,
}

/// Asks one node after the other, so that none can hold a reader back.
struct Rotation {
    nodes: Vec<Client>,
    at: usize,
    stalls: watch::Sender<String>,
}

impl Rotation {
    fn of(client: &Client, trusted: &TrustedSpace) -> Self {
        let client = client.in_space_with_id(trusted.space.as_ref());
        let nodes = client.endpoints().map(|endpoint| client.among(&[endpoint.to_owned()])).collect();
        Self { nodes, at: 0, stalls: watch::Sender::default() }
    }

    /// Returns the first answer. `ask` returns `None` if a node has no news. An error ends the search once more than half
    /// of the nodes have one that does not pass by itself, or at the deadline. The first round in which every node has an
    /// error is reported as a stall.
    async fn first<'n, T, F: Future<Output = Result<Option<T>, DecidedError>>>(
        &'n mut self,
        deadline: Option<Instant>,
        ask: impl Fn(&'n Client) -> F,
    ) -> Result<T, DecidedError> {
        let (mut failing, mut rounds, mut has_stalled) = (BTreeMap::new(), 0, false);
        loop {
            let (began, mut passing, mut reasons) = (Instant::now(), None, Vec::new());
            for (at, node) in self.nodes.iter().enumerate().cycle().skip(self.at).take(self.nodes.len()) {
                failing.remove(&at);
                let answer = ask(node).await;
                reasons.extend(answer.as_ref().err().map(|error| reason_of(node, error)));
                match answer {
                    Ok(Some(answer)) => {
                        self.at = at;
                        return Ok(answer);
                    }
                    Ok(None) => {}
                    Err(DecidedError::Client(error)) if error.is_unanswered() => {
                        passing = passing.or(Some(error.into()))
                    }
                    Err(error @ (DecidedError::Unproved(_) | DecidedError::NeverSet(_))) => passing = Some(error),
                    Err(error) if 2 * (failing.len() + 1) > self.nodes.len() => return Err(error),
                    Err(error) => drop(failing.insert(at, error)),
                }
            }
            if deadline.is_some_and(|deadline| Instant::now() >= deadline)
                && let Some(error) = failing.pop_first().map(|(_, error)| error).or(passing)
            {
                return Err(error);
            }
            if !has_stalled && reasons.len() == self.nodes.len() {
                has_stalled = true;
                self.stalls.send_replace(reasons.join("; "));
            }
            rounds = if began.elapsed() < PAUSES.1 { rounds + 1 } else { 1 };
            tokio::time::sleep_until(began + pause_for(rounds, PAUSES.0, PAUSES.1, None)).await;
        }
    }
}

/// Describes an error with its causes, and names the node.
fn reason_of(node: &Client, error: &DecidedError) -> String {
    let first: &dyn std::error::Error = error;
    let causes = std::iter::successors(Some(first), |error| (*error).source());
    let reason = Vec::from_iter(causes.map(ToString::to_string)).join(": ");
    match node.endpoints().next().filter(|endpoint| !reason.contains(*endpoint)) {
        Some(endpoint) => format!("{endpoint}: {reason}"),
        None => reason,
    }
}

fn wait_of(node: &Client) -> String {
    format!("{}s", node.held_for().as_secs())
}

/// Delivers each verdict of a space once, in order.
pub struct VerdictFeed<'t> {
    nodes: Rotation,
    trusted: &'t TrustedSpace,
    cursor: VerdictCursor,
    page: VecDeque<ProvenVerdict>,
    needs_document: fn(&ProvenVerdict) -> bool,
}

impl<'t> VerdictFeed<'t> {
    /// Begins after `cursor`.
    pub fn new(client: &Client, trusted: &'t TrustedSpace, cursor: VerdictCursor) -> Result<Self, DecidedError> {
        if (cursor.cluster, &cursor.space) != (trusted.genesis.cluster_id(), &trusted.space) {
            return Err(DecidedError::OtherCursor);
        }
        Ok(Self {
            nodes: Rotation::of(client, trusted),
            trusted,
            cursor,
            page: VecDeque::new(),
            needs_document: |_| true,
        })
    }

    /// Chooses the verdicts at which the feed stops if their documents are erased. By default these are all.
    #[must_use]
    pub fn needing_documents(self, needs_document: fn(&ProvenVerdict) -> bool) -> Self {
        Self { needs_document, ..self }
    }

    /// The cursor after the verdict that was delivered last. Save it once that verdict is handled.
    pub const fn cursor(&self) -> &VerdictCursor {
        &self.cursor
    }

    /// Gets the reasons of all nodes when [`Self::next`] goes on waiting although none of them works, once for each call.
    pub fn stalls(&self) -> watch::Receiver<String> {
        self.nodes.stalls.subscribe()
    }

    /// Whether the next verdict needs no request.
    pub fn has_more(&self) -> bool {
        !self.page.is_empty()
    }

    /// Waits for the next verdict, also while no node answers.
    pub async fn next(&mut self) -> Result<ProvenVerdict, DecidedError> {
        loop {
            if let Some(verdict) = self.page.pop_front() {
                self.cursor.advance(&verdict);
                return Ok(verdict);
            }
            let (cursor, trusted, needs_document) = (&self.cursor, self.trusted, self.needs_document);
            self.page = self.nodes.first(None, |node| page_after(node, cursor, trusted, needs_document)).await?;
        }
    }
}

async fn page_after(
    node: &Client,
    cursor: &VerdictCursor,
    trusted: &TrustedSpace,
    needs_document: fn(&ProvenVerdict) -> bool,
) -> Result<Option<VecDeque<ProvenVerdict>>, DecidedError> {
    let page = node.read(&VERDICTS.target().with("after", cursor.number()).with("wait", wait_of(node))).await?;
    let mut verdicts = cursor.verify(page.value, trusted.trust()).map_err(|fault| match fault {
        PageFault::Invalid(fault) => DecidedError::Invalid(fault),
        PageFault::Behind => DecidedError::Behind,
        PageFault::Restored(lost) => DecidedError::Restored(lost),
    })?;
    match verdicts.iter().position(|it| it.document().is_none() && needs_document(it)) {
        Some(0) => return Err(DecidedError::Erased(verdicts.swap_remove(0).verdict().proposal)),
        Some(erased) => verdicts.truncate(erased),
        None => {}
    }
    Ok((!verdicts.is_empty()).then(|| verdicts.into()))
}

/// A version of a parameter that a vote of the whole space has set.
#[derive(Clone, Debug, serde::Serialize)]
pub struct DecidedParameter {
    #[serde(flatten)]
    pub parameter: Parameter,
    /// False if only the node says so.
    #[serde(rename = "verified")]
    pub is_verified: bool,
    /// The incarnation of the verdict, or 0 without one.
    #[serde(skip)]
    incarnation: u64,
}

impl DecidedParameter {
    /// After a restore, a lower version can be the newer one.
    const fn place(&self) -> (u64, u64) {
        (self.incarnation, self.parameter.version)
    }
}

/// Reads the versions of a parameter. It can skip some, and never goes back.
pub struct ParameterWatch<'t> {
    nodes: Rotation,
    trusted: &'t TrustedSpace,
    name: Name,
    last: Option<DecidedParameter>,
}

impl<'t> ParameterWatch<'t> {
    pub fn new(client: &Client, trusted: &'t TrustedSpace, name: Name) -> Self {
        Self { nodes: Rotation::of(client, trusted), trusted, name, last: None }
    }

    /// Reads the present version, and waits for its proof for `timeout` at most. It fails with the refusal
    /// `unknown_parameter` if there is none.
    pub async fn get(&mut self, timeout: Duration) -> Result<DecidedParameter, DecidedError> {
        let (trusted, name, last) = (self.trusted, &self.name, self.last.as_ref());
        let found =
            self.nodes.first(Some(Instant::now() + timeout), |node| present_version(node, trusted, name, last)).await?;
        Ok(self.last.insert(found).clone())
    }

    /// Like [`VerdictFeed::stalls`]. It also tells that the parameter was never set.
    pub fn stalls(&self) -> watch::Receiver<String> {
        self.nodes.stalls.subscribe()
    }

    /// Returns the present version at first. Then it waits for a later one, also while no node answers.
    pub async fn next(&mut self) -> Result<DecidedParameter, DecidedError> {
        let (trusted, name, last) = (self.trusted, &self.name, self.last.as_ref());
        let found = self.nodes.first(None, |node| version_after(node, trusted, name, last)).await?;
        Ok(self.last.insert(found).clone())
    }
}

async fn present_version(
    node: &Client,
    trusted: &TrustedSpace,
    name: &Name,
    last: Option<&DecidedParameter>,
) -> Result<Option<DecidedParameter>, DecidedError> {
    let found = verified(node.read(&parameters::READ.of(name)).await?.value, trusted, name)?;
    last.is_none_or(|last| found.place() >= last.place()).ok_or(DecidedError::Behind)?;
    Ok(Some(found))
}

async fn version_after(
    node: &Client,
    trusted: &TrustedSpace,
    name: &Name,
    last: Option<&DecidedParameter>,
) -> Result<Option<DecidedParameter>, DecidedError> {
    let after = last.map_or(0, |last| last.parameter.version);
    let found = match node.read(&parameters::READ.of(name).with("after", after).with("wait", wait_of(node))).await {
        Err(error) if error.refusal() == Some(ProblemCode::UnknownParameter.as_str()) => {
            return Err(if last.is_some() { DecidedError::Behind } else { DecidedError::NeverSet(error) });
        }
        answer => verified(answer?.value, trusted, name)?,
    };
    match last.map(DecidedParameter::place) {
        Some(last) if found.place() < last => Err(DecidedError::Behind),
        last => Ok((Some(found.place()) != last).then_some(found)),
    }
}

fn verified(answer: ParameterAnswer, trusted: &TrustedSpace, name: &Name) -> Result<DecidedParameter, DecidedError> {
    let ParameterAnswer { mut parameter, unproved, proof, .. } = answer;
    let proof = match proof {
        Some(proof) => proof,
        None if unproved => return Err(DecidedError::Unproved(name.clone())),
        None if trusted.accepts_uncertified && parameter.version == 1 => {
            return Ok(DecidedParameter { parameter, is_verified: false, incarnation: 0 });
        }
        None => return Err(DecidedError::NoProof(name.clone())),
    };
    let proven = ProvenVerdict::of_file(proof.verdict, trusted.trust())?;
    parameter.name = name.clone();
    let record = ParameterRecord {
        name: name.clone(),
        value: Some(parameter.value.get().to_owned()),
        version: parameter.version,
        since: parameter.since.0,
        proposal: *parameter.proposal_id,
    };
    proven.has_set(trusted.space.as_ref(), &record, (proof.index, proof.size, &proof.path))?;
    Ok(DecidedParameter {
        parameter,
        is_verified: proven.signed_by().is_some(),
        incarnation: proven.verdict().incarnation,
    })
}
