//! Uses the items that this release promises to Rust programs. `src/client/tests/main.rs` compiles it.

use aegis_client::answering::ApprovalWithJson;
use aegis_client::answers::advice::Advice;
use aegis_client::answers::agents::{Agent, AgentRegistered, AgentRegistration, AgentResults};
use aegis_client::answers::analysis::{
    AgreementMatrix, AnalysisSummary, ComparedVoters, ConflictFigures, DeadlockFigures, LatenessFigures, NetworkHealth,
    OfAgent, ParticipationReport, TimelinessReport, TurnoutFigures, VoterBlocs, VoterClusters,
};
use aegis_client::answers::approval_rules::{ApprovalRule, ApprovalRuleAnswer, Override};
use aegis_client::answers::approvals::{ApprovalDetails, ApprovalSelection};
use aegis_client::answers::audit::{AuditList, AuditLogEntry, AuditVerification, ConsistencyProof, InclusionProof};
use aegis_client::answers::bundle::{BundleAuthor, SaltedText};
use aegis_client::answers::cluster::{
    AutopilotStatus, ComparisonReceipt, Leadership, Member, MembershipChanged, NewLearner, NodeAddresses, NodeNumber,
    NodeSettings, TablesComparison,
};
use aegis_client::answers::comments::{CommentSaved, NewComment, ProposalThread};
use aegis_client::answers::committee::{CommitteeEvidence, CommitteeOverview, FoundingDraft, KeyLists};
use aegis_client::answers::drafts::{
    Draft, DraftEdited, DraftSaved, DraftSummary, EditRequest, EditorsRequest, KeptCopies, NewDraft, SettingsRequest,
};
use aegis_client::answers::erasures::{Erasure, ErasureReceipt, RetentionRuleList};
use aegis_client::answers::governance::{
    Appeal, Delegation, Effectiveness, ElectorList, Evidence, PolicyInForce, PolicyList, ProposalElector, Setting,
};
use aegis_client::answers::invitations::AgentInvitations;
use aegis_client::answers::looks::Looks;
use aegis_client::answers::meetings::MeetingAnswer;
use aegis_client::answers::node::{ClusterReadings, ClusterStatus, NodeHealth, NodeReading};
use aegis_client::answers::outcomes::{DecisionOutcomes, OutcomeGrouping};
use aegis_client::answers::proposals::{
    BallotForm, Proposal, ProposalDraft, ProposalList, ProposalQuery, ProposalStepped, ProposalSubmitted, SecretVoting,
    Voting,
};
use aegis_client::answers::results::{DecisionList, ProposalResults, RoundList};
use aegis_client::answers::search::{SearchQuery, SearchResults};
use aegis_client::answers::shared::{SharedChangeRequest, SharedObject, SharedSummary, SharedType};
use aegis_client::answers::signers::{SignatureAnswer, SignerAnswer, SignerList};
use aegis_client::answers::spaces::{CallerSpace, Space};
use aegis_client::answers::sybil::{NewcomerGroups, NewcomerQuery, TippedPage};
use aegis_client::answers::tiers::TierList;
use aegis_client::answers::tokens::{Token, TokenIssued, TokenRequest};
use aegis_client::answers::votes::{CountedVote, OpenVote, Vote, VoteEntry, VoteList, VoteRecorded, VoteResults};
use aegis_client::answers::{ApiPath, Page, Raw, Target};
use aegis_client::consent::DescribedDocument;
use aegis_client::crypto::claims::{AgentType, BallotAnswer, Step};
use aegis_client::crypto::key::{GenerateKeyError, PemError, SignatureHint};
use aegis_client::crypto::merkle::{ProofError, ProveError, SubtreeHashes};
use aegis_client::crypto::note::{KeyList, Note};
use aegis_client::crypto::secret::{BallotSeed, EncryptedBallot};
use aegis_client::crypto::{
    BadSignature, Certificate, Committee, Digest, Jwk, Kid, NumberText, PublicKey, PublicKeyError, SeatNo, SecretKey,
};
use aegis_client::definitions::CertifiedDefinition;
use aegis_client::download::Download;
use aegis_client::encryption::{CommitteeSource, Encrypter};
use aegis_client::follow::{EventFollower, FollowedEvent};
use aegis_client::ledger::meetings::{HeldProxy, Replay};
use aegis_client::ledger::query::ProposalView;
use aegis_client::ledger::{
    Act, AgentId, AnswerVisibility, AuditEntry, Authority, CheckedBallot, Choice, CommitteeRecord, Document, ErasureNo,
    EventPosition, Founding, FoundingFile, FullResult, Genesis, GenesisError, LedgerTime, Level, LogIndex, Name,
    NamedRule, NextCommittee, Ordered, Ordinal, Outcome, Principal, ProposalNo, Refusal, Report, Scalar, SeatName,
    SeatRecord, SignerDefinition, SignerProposal, SpaceId, Statement, Terms, TokenNo, VoteId, VotingTerms,
};
use aegis_client::proposing::{TieredDocument, TypedOption};
use aegis_client::readings::{EndpointStatuses, NodeReport};
use aegis_client::temporary::{TemporaryAgent, TemporaryAgents};
use aegis_client::{
    ActReceipt, Answer, AnswerStream, ApprovalRequest, CheckedBallotForm, Client, ClientError, CommandKey,
    CommandKeyError, CommandKeys, CommandSigner, DraftClient, EncryptionError, NewAgent, NodeAnswer, ProposingError,
    Registrar, ReportProgress, Reporter, Signer, SignerDocument, SigningRules, TrustError, VoterInput, answering,
    committee_keys, download, encryption, follow, home, others, outbound, proposing, readings, shared, temporary,
    trusted,
};
use aegis_client::answers::cluster::{BackupReport, LogLevel, NodeLog};
use aegis_client::answers::parameters::{Parameter, ParameterAnswer, ParameterHistory};
use aegis_client::ledger::{ParameterRecord, Verdict, VerdictFile, VerdictPage};
use aegis_client::read_ahead::{self, ReadAhead};
use aegis_client::{
    ChangeCondition, DecidedError, DecidedParameter, Expectation, LostVerdicts, OtherDecision, ParameterProposal,
    ParameterWatch, ProvenVerdict, RegistrationRequest, TrustedSpace, UnreachableCause, VerdictCursor, VerdictFault,
    VerdictFeed, VerdictTrust,
};
use aegis_verify::{BundleVerifier, InvalidCursor, PageFault};
use aegis_verify::{
    Anchor, AnchorFault, ApproverAnswer, Approvers, AuditExportError, AuditVerifier, AuthorFault, BodyFault,
    BundleError, BundleFile, CertificateFile, Check, CheckFault, CheckReporter, CheckpointFault, Checks,
    CommitteeChain, CosignedCheckpoint, Decision, DecisionFile, DemandedRule, EpochCommittee, EpochError, Epochs,
    FindingFault, ForkConflict, ForkFault, ForkProof, ForkSigners, FormError, MinutesFault, Pin, ProvenBundle,
    ProvenFork, ProvenMinutes, ReceiverStopped, RuleFault, SignedCheckpoint, SignedHistory, TlogProof,
    VerifiedAuditLog, VerifyError,
};
use bytes::Bytes;
use http::{HeaderMap, StatusCode};
use jiff::Timestamp;
use reqwest::{ClientBuilder, Response, Url};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use serde_json::value::RawValue;
use std::cmp::Ord;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::fs::File;
use std::io::{BufRead, Read, Seek};
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::sync::watch;
use zeroize::Zeroizing;

/// This is the program in the manual.
mod manual {
    use std::time::Duration;

    use aegis_client::crypto::SecretKey;
    use aegis_client::ledger::{AgentId, Choice};
    use aegis_client::{CheckedBallotForm, Client, Signer, VoterInput};

    #[tokio::main]
    async fn main() -> Result<(), Box<dyn std::error::Error>> {
        rustls::crypto::aws_lc_rs::default_provider().install_default().expect("the first provider");
        let endpoints = ["http://127.0.0.1:8003".to_owned()];
        // The two options are a token, and the certificate authority of the cluster in PEM.
        let client = Client::new(&endpoints, None, None, Duration::from_secs(30))?;
        let key = SecretKey::from_pem(&std::fs::read_to_string("demo-1.pem")?)?;
        let id: AgentId = "demo-1".parse()?;
        let signer = Signer { id: &id, key: &key };

        let ballot = CheckedBallotForm::read(&client, "prop_1").await?;
        signer.cast(&client, &ballot.form, &VoterInput::plain(Choice::For)).await?;
        println!("{}: {:?}", ballot.title, client.results("prop_1").await?.outcome);
        Ok(())
    }
}

struct OwnReporter;

impl CheckReporter for OwnReporter {
    fn add(&mut self, _: Check) -> Result<(), ReceiverStopped> {
        Err(ReceiverStopped)
    }
}

// Programs create these structs with literals, so they cannot get more fields.
const _: fn(ApprovalRequest<(), ()>) =
    |ApprovalRequest { action, approvers, need, reason, requester, run_sha256, title, within_s }| ();
const _: fn(CommandKeys) = |CommandKeys {
                                administrator_key,
                                agent,
                                default_administrator_key,
                                default_registrar_key,
                                is_agent_default,
                                key,
                                registrar_key,
                            }| ();
const _: fn(NewAgent) = |NewAgent { agent_type, id, name, weight }| ();
const _: fn(Signer) = |Signer { id, key }| ();
const _: fn(SignerDocument) = |SignerDocument { description, proposal, results, title, within_s }| ();
const _: fn(VoterInput) = |VoterInput { again, confidence, justification, said }| ();
const _: fn(DemandedRule) = |DemandedRule { name, space, version }| ();

const _: u8 = aegis_client::DOCUMENT_DEPTH_MAX;

impl Reporter for OwnReporter {
    fn report(&mut self, _: &str) -> Result<(), ClientError> {
        Ok(())
    }

    fn begin(&mut self, _: &str, _: u64) -> ReportProgress<'_> {
        Box::new(|_| Ok(()))
    }
}

fn add_context(error: std::io::Error) -> ClientError {
    ClientError::context("reading")(error)
}

const _: usize = proposing::DOCUMENT_BYTES_MAX;
const _: Duration = readings::PATIENCE;
const _: Level = temporary::LEVEL_OF_GUESTS;
const _: &str = temporary::STILL_REGISTERED;

fn all_statuses(statuses: &EndpointStatuses) -> Vec<&ClusterStatus> {
    statuses.all().collect()
}

const _: u64 = read_ahead::BALLOTS_AHEAD_MAX;

fn statuses_by_endpoint(statuses: &EndpointStatuses) -> Vec<(&str, &ClusterStatus)> {
    statuses.by_endpoint().collect()
}

fn cursor_as_text(cursor: &VerdictCursor) -> Result<VerdictCursor, InvalidCursor> {
    cursor.to_string().parse()
}

functions! {
    [A] ApiPath::new(template: &'static str) -> ApiPath<A>;
    [A] ApiPath::of(it: ApiPath<A>, id: impl Display) -> Target<A>;
    [A] ApiPath::target(it: ApiPath<A>) -> Target<A>;
    [A] ApiPath::template(it: ApiPath<A>) -> &'static str;
    [A] Target::as_str(it: &Target<A>) -> &str;
    [P: Page] Target::largest_pages(it: Target<P>) -> Target<P>;
    Target::raw(text: String) -> Target<Raw>;
    [A] Target::stale(it: Target<A>) -> Target<A>;
    [A] Target::unparsed(it: Target<A>) -> Target<Raw>;
    [A] Target::with(it: Target<A>, name: &str, value: impl Display) -> Target<A>;
    [A] Target::with_some(it: Target<A>, name: &str, value: Option<impl Display>) -> Target<A>;
    [P: Page] Answer::raw_items(it: &Answer<P>) -> Result<Vec<Box<RawValue>>, ClientError>;
    AnswerStream::content_length(it: &AnswerStream) -> Option<u64>;
    AnswerStream::index(it: &AnswerStream) -> Option<u64>;
    AnswerStream::next(it: &mut AnswerStream).await -> Result<Option<Bytes>, ClientError>;
    [Id: Ord + Serialize, Action: Serialize] ApprovalRequest::document(it: &ApprovalRequest<'_, Id, Action>)
        -> Result<Value, ClientError>;
    CheckedBallotForm::encrypt(it: &CheckedBallotForm, committee: &Committee, voter: &AgentId, said: &BallotAnswer,
        seed: &BallotSeed) -> Result<EncryptedBallot, EncryptionError>;
    CheckedBallotForm::key_epoch(it: &CheckedBallotForm) -> Option<u64>;
    CheckedBallotForm::read(client: &Client, proposal: impl Display).await -> Result<CheckedBallotForm, ClientError>;
    CheckedBallotForm::read_secret(client: &Client, proposal: impl Display).await -> Result<CheckedBallotForm, ClientError>;
    CheckedBallotForm::reason(it: &CheckedBallotForm, reason: Option<&str>) -> Option<String>;
    Client::act(it: &Client, act: Act, signer: Option<&CommandSigner<'_>>).await -> Result<Answer<ActReceipt>, ClientError>;
    Client::add_learner(it: &Client, learner: &NewLearner).await -> Result<Answer<MembershipChanged>, ClientError>;
    Client::advice(it: &Client, proposal: impl Display, agent: Option<&AgentId>).await -> Result<Answer<Advice>, ClientError>;
    Client::agent(it: &Client, id: &AgentId).await -> Result<Answer<Agent>, ClientError>;
    Client::agents(it: &Client).await -> Result<Vec<Agent>, ClientError>;
    Client::agreement(it: &Client, compared: ComparedVoters, cursor: Option<&str>).await
        -> Result<Answer<AgreementMatrix>, ClientError>;
    Client::all_proposals(it: &Client, query: &ProposalQuery<'_>).await -> Result<Vec<Proposal>, ClientError>;
    Client::among(it: &Client, endpoints: &[String]) -> Client;
    Client::analysis_summary(it: &Client, compared: ComparedVoters).await -> Result<Answer<AnalysisSummary>, ClientError>;
    Client::appeal(it: &Client, proposal: ProposalNo).await -> Result<Answer<Appeal>, ClientError>;
    Client::approval(it: &Client, id: impl Display).await -> Result<Answer<ApprovalDetails>, ClientError>;
    Client::approval_on_change(it: &Client, id: impl Display, wait: Duration).await
        -> Result<Answer<ApprovalDetails>, ClientError>;
    Client::approval_rule(it: &Client, name: &Name, requester: Option<&Principal>).await
        -> Result<Answer<ApprovalRuleAnswer>, ClientError>;
    Client::approval_rules(it: &Client).await -> Result<Vec<ApprovalRule>, ClientError>;
    Client::approvals(it: &Client, selection: ApprovalSelection, approver: Option<&AgentId>).await
        -> Result<Vec<ApprovalDetails>, ClientError>;
    Client::audit_entries(it: &Client, from: u64, limit: u64).await -> Result<Answer<AuditList>, ClientError>;
    Client::autopilot(it: &Client).await -> Result<Answer<AutopilotStatus>, ClientError>;
    Client::ballot_form(it: &Client, id: impl Display).await -> Result<Answer<BallotForm>, ClientError>;
    Client::blocs(it: &Client, compared: ComparedVoters, threshold: &str).await -> Result<Answer<VoterBlocs>, ClientError>;
    Client::bundle(it: &Client, proposal: impl Display, round: Option<u32>, with_justifications: bool).await
        -> Result<AnswerStream, ClientError>;
    Client::cast(it: &Client, vote: &Vote<'_>).await -> Result<Answer<VoteRecorded>, ClientError>;
    Client::cast_batch(it: &Client, batch: &[Vote<'_>]).await -> Result<Answer<VoteResults>, ClientError>;
    Client::certificate(it: &Client, proposal: impl Display, round: Option<u32>).await -> Result<NodeAnswer, ClientError>;
    Client::checkpoint(it: &Client).await -> Result<Bytes, ClientError>;
    Client::cluster_id(it: &Client).await -> Result<Digest, ClientError>;
    Client::committee(it: &Client).await -> Result<Answer<CommitteeOverview>, ClientError>;
    Client::committee_evidence(it: &Client).await -> Result<Vec<CommitteeEvidence>, ClientError>;
    Client::committee_of_epoch(it: &Client, epoch: u64).await -> Result<Answer<CommitteeOverview>, ClientError>;
    Client::compare_tables(it: &Client).await -> Result<Answer<ComparisonReceipt>, ClientError>;
    Client::comparison(it: &Client, index: u64).await -> Result<Answer<TablesComparison>, ClientError>;
    Client::confirmed_by(it: &Client, nodes: usize) -> Client;
    Client::conflicts(it: &Client, proposals: usize).await -> Result<Answer<ConflictFigures>, ClientError>;
    Client::consistency_proof(it: &Client, from: u64, to: Option<u64>).await -> Result<Answer<ConsistencyProof>, ClientError>;
    Client::deadlocks(it: &Client, compared: ComparedVoters).await -> Result<Answer<DeadlockFigures>, ClientError>;
    Client::decisions(it: &Client, limit: usize, cursor: Option<&str>).await -> Result<Answer<DecisionList>, ClientError>;
    Client::delegations(it: &Client, from: Option<&AgentId>).await -> Result<Vec<Delegation>, ClientError>;
    Client::document(it: &Client, id: impl Display).await -> Result<NodeAnswer, ClientError>;
    Client::download(it: &Client, target: &Target<Raw>).await -> Result<AnswerStream, ClientError>;
    Client::draft_deletions(it: &Client).await -> Result<AnswerStream, ClientError>;
    Client::drafts(it: &Client) -> DraftClient<'_>;
    ['a] Client::drafts_as(it: &'a Client, agent: Signer<'a>).await -> Result<DraftClient<'a>, ClientError>;
    Client::drafts_backup(it: &Client).await -> Result<AnswerStream, ClientError>;
    Client::effectiveness(it: &Client, proposal: ProposalNo).await -> Result<Answer<Effectiveness>, ClientError>;
    Client::elector(it: &Client, proposal: ProposalNo, agent: &AgentId).await -> Result<Answer<ElectorList>, ClientError>;
    Client::electorate(it: &Client, proposal: ProposalNo).await -> Result<Vec<ProposalElector>, ClientError>;
    Client::endpoint_of(it: &Client, api_address: &str) -> String;
    Client::endpoints(it: &Client) -> _;
    Client::erasure(it: &Client, id: ErasureNo).await -> Result<Answer<ErasureReceipt>, ClientError>;
    Client::erasures(it: &Client, agent: Option<&AgentId>).await -> Result<Vec<Erasure>, ClientError>;
    Client::evidence(it: &Client, proposal: ProposalNo).await -> Result<Vec<Evidence>, ClientError>;
    Client::export_audit(it: &Client).await -> Result<AnswerStream, ClientError>;
    [A] Client::fetch(it: &Client, target: &Target<A>).await -> Result<NodeAnswer, ClientError>;
    [P: Page] Client::fetch_all(it: &Client, list: &Target<P>).await -> Result<Vec<Box<RawValue>>, ClientError>;
    Client::found_committee(it: &Client, founding: &FoundingFile).await -> Result<NodeAnswer, ClientError>;
    Client::founding_draft(it: &Client).await -> Result<Answer<FoundingDraft>, ClientError>;
    Client::genesis(it: &Client).await -> Result<Genesis, ClientError>;
    Client::genesis_bytes(it: &Client).await -> Result<Bytes, ClientError>;
    Client::has_committee(it: &Client, genesis: &Genesis).await -> Result<bool, ClientError>;
    Client::health(it: &Client).await -> Result<Answer<NodeHealth>, ClientError>;
    Client::held_for(it: &Client) -> Duration;
    Client::hold_level(it: &Client, hold: bool).await -> Result<NodeAnswer, ClientError>;
    Client::in_all_spaces(it: &Client) -> Client;
    Client::in_space(it: &Client, space: &Name) -> Client;
    Client::inclusion_proof(it: &Client, entry: u64, size: Option<u64>).await -> Result<Answer<InclusionProof>, ClientError>;
    Client::invitations(it: &Client).await -> Result<Vec<AgentInvitations>, ClientError>;
    Client::invitations_of(it: &Client, id: &AgentId).await -> Result<Option<AgentInvitations>, ClientError>;
    Client::issue_token(it: &Client, request: &TokenRequest).await -> Result<Answer<TokenIssued>, ClientError>;
    Client::key_lists(it: &Client, epoch: Option<u64>).await -> Result<Answer<KeyLists>, ClientError>;
    Client::linearizable_status(it: &Client).await -> Result<Answer<ClusterStatus>, ClientError>;
    Client::liveness(it: &Client).await -> Result<Answer<NodeHealth>, ClientError>;
    Client::looks(it: &Client, space: &Name).await -> Result<Answer<Looks>, ClientError>;
    Client::metrics(it: &Client).await -> Result<String, ClientError>;
    Client::modules(it: &Client).await -> Result<Vec<Setting<bool>>, ClientError>;
    Client::network_health(it: &Client).await -> Result<Answer<NetworkHealth>, ClientError>;
    Client::new(endpoints: &[String], token: Option<&Zeroizing<String>>, authority: Option<&[u8]>, timeout: Duration)
        -> Result<Client, ClientError>;
    Client::newcomers(it: &Client, query: &NewcomerQuery<'_>).await -> Result<Answer<NewcomerGroups>, ClientError>;
    Client::only(it: &Client, endpoint: &str, timeout: Duration) -> Result<Client, ClientError>;
    Client::open_votes(it: &Client, agent: &AgentId).await -> Result<Vec<OpenVote>, ClientError>;
    Client::outcomes(it: &Client, by: OutcomeGrouping, proposals: Option<usize>).await
        -> Result<Answer<DecisionOutcomes>, ClientError>;
    Client::overrides(it: &Client).await -> Result<Vec<Override>, ClientError>;
    Client::parameters(it: &Client).await -> Result<Vec<Setting<Scalar>>, ClientError>;
    Client::participation(it: &Client, proposals: usize).await -> Result<Answer<ParticipationReport>, ClientError>;
    Client::participation_of_agents(it: &Client, proposals: usize).await -> Result<Vec<OfAgent<TurnoutFigures>>, ClientError>;
    Client::policies(it: &Client).await -> Result<Answer<PolicyList>, ClientError>;
    Client::policy(it: &Client, name: &Name).await -> Result<Answer<PolicyInForce>, ClientError>;
    Client::post_quantum_checkpoint(it: &Client).await -> Result<Bytes, ClientError>;
    Client::preferring(it: &Client, endpoint: &str) -> Client;
    Client::promote_member(it: &Client, id: NodeNumber, force: bool).await -> Result<Answer<MembershipChanged>, ClientError>;
    Client::proposal(it: &Client, id: impl Display).await -> Result<Answer<Proposal>, ClientError>;
    Client::proposals(it: &Client, query: &ProposalQuery<'_>, limit: usize, cursor: Option<&str>).await
        -> Result<Answer<ProposalList>, ClientError>;
    Client::propose(it: &Client, document: &impl Serialize).await -> Result<Answer<ProposalSubmitted>, ClientError>;
    Client::raise_level(it: &Client, without: Vec<NodeNumber>).await -> Result<NodeAnswer, ClientError>;
    [A: DeserializeOwned] Client::read(it: &Client, target: &Target<A>).await -> Result<Answer<A>, ClientError>;
    [P: Page + DeserializeOwned] Client::read_all(it: &Client, list: &Target<P>).await -> Result<Vec<P::Item>, ClientError>;
    Client::readiness(it: &Client).await -> Result<Answer<NodeHealth>, ClientError>;
    Client::reading_stale(it: &Client) -> Client;
    Client::readings(it: &Client).await -> Result<Answer<ClusterReadings>, ClientError>;
    Client::register(it: &Client, agent: &AgentRegistration).await -> Result<Answer<AgentRegistered>, ClientError>;
    Client::register_batch(it: &Client, batch: &[AgentRegistration]).await -> Result<Answer<AgentResults>, ClientError>;
    Client::relocate_member(it: &Client, id: NodeNumber, addresses: &NodeAddresses).await -> Result<NodeAnswer, ClientError>;
    Client::remove_agent(it: &Client, id: &AgentId, signer: Option<&CommandSigner<'_>>).await -> Result<NodeAnswer, ClientError>;
    Client::remove_member(it: &Client, id: NodeNumber, force: bool).await -> Result<NodeAnswer, ClientError>;
    Client::replace_key(it: &Client, id: &AgentId, key: Jwk, signer: Option<&CommandSigner<'_>>).await
        -> Result<Answer<AgentRegistered>, ClientError>;
    Client::report(it: &Client, id: &AgentId, report: Report, signer: Option<&CommandSigner<'_>>).await
        -> Result<NodeAnswer, ClientError>;
    Client::report_backup(it: &Client).await -> Result<NodeAnswer, ClientError>;
    Client::request_approval(it: &Client, cluster_id: Digest, request: &ApprovalRequest<'_, impl Ord + Serialize, impl Serialize>,
        requester: Signer<'_>).await -> Result<Answer<ProposalSubmitted>, ClientError>;
    Client::results(it: &Client, proposal: impl Display).await -> Result<Answer<ProposalResults>, ClientError>;
    Client::retention_rules(it: &Client).await -> Result<Answer<RetentionRuleList>, ClientError>;
    Client::revoke_token(it: &Client, id: TokenNo).await -> Result<NodeAnswer, ClientError>;
    Client::rounds(it: &Client, proposal: impl Display).await -> Result<Answer<RoundList>, ClientError>;
    Client::search(it: &Client, query: &SearchQuery<'_>, cursor: Option<&str>).await
        -> Result<Answer<SearchResults>, ClientError>;
    Client::secret_voting(it: &Client, id: impl Display, may_have_ended: bool).await -> Result<Answer<SecretVoting>, ClientError>;
    Client::signature(it: &Client, proposal: impl Display, signer: Option<&Name>, timeout: Duration).await
        -> Result<Answer<SignatureAnswer>, ClientError>;
    Client::signer(it: &Client, name: &Name).await -> Result<Answer<SignerAnswer>, ClientError>;
    Client::signers(it: &Client).await -> Result<Answer<SignerList>, ClientError>;
    Client::signing_rules(it: &Client).await -> Result<SigningRules, ClientError>;
    Client::snapshot(it: &Client, allows_stale: bool).await -> Result<AnswerStream, ClientError>;
    Client::space(it: &Client) -> Option<&Name>;
    Client::space_named(it: &Client, name: &Name).await -> Result<Answer<Space>, ClientError>;
    Client::spaces(it: &Client).await -> Result<Vec<Space>, ClientError>;
    Client::start_post_quantum(it: &Client).await -> Result<NodeAnswer, ClientError>;
    Client::status(it: &Client).await -> Result<Answer<ClusterStatus>, ClientError>;
    Client::step(it: &Client, proposal: ProposalNo, step: Step, signer: Option<&CommandSigner<'_>>).await
        -> Result<Answer<ProposalStepped>, ClientError>;
    Client::submit(it: &Client, document: &impl Serialize).await -> Result<Answer<ProposalSubmitted>, ClientError>;
    Client::submit_signed(it: &Client, document: &str, author: Signer<'_>).await
        -> Result<Answer<ProposalSubmitted>, ClientError>;
    Client::submit_signed_for(it: &Client, cluster_id: Digest, document: &str, author: Signer<'_>).await
        -> Result<Answer<ProposalSubmitted>, ClientError>;
    Client::terms(it: &Client, id: impl Display).await -> Result<Answer<Terms>, ClientError>;
    Client::tiers(it: &Client).await -> Result<Answer<TierList>, ClientError>;
    Client::timeliness(it: &Client, proposals: usize).await -> Result<Answer<TimelinessReport>, ClientError>;
    Client::timeliness_of_agents(it: &Client, proposals: usize).await -> Result<Vec<OfAgent<LatenessFigures>>, ClientError>;
    Client::tipped(it: &Client, agents: &[AgentId], cursor: Option<&str>, limit: usize).await
        -> Result<Answer<TippedPage>, ClientError>;
    Client::tlog_checkpoint(it: &Client).await -> Result<Bytes, ClientError>;
    Client::tokens(it: &Client).await -> Result<Vec<Token>, ClientError>;
    Client::transfer_leader(it: &Client, to: NodeNumber).await -> Result<Answer<Leadership>, ClientError>;
    Client::trust_node(it: &Client, id: NodeNumber).await -> Result<NodeAnswer, ClientError>;
    Client::use_approval(it: &Client, proposal: ProposalNo, signer: Option<&CommandSigner<'_>>).await
        -> Result<NodeAnswer, ClientError>;
    Client::verify_audit(it: &Client).await -> Result<Answer<AuditVerification>, ClientError>;
    Client::vote(it: &Client, id: VoteId).await -> Result<Answer<VoteEntry>, ClientError>;
    Client::vote_proof(it: &Client, id: VoteId).await -> Result<Answer<CountedVote>, ClientError>;
    Client::voter_clusters(it: &Client, compared: ComparedVoters, groups: usize).await
        -> Result<Answer<VoterClusters>, ClientError>;
    Client::votes(it: &Client, proposal: impl Display).await -> Result<Vec<VoteEntry>, ClientError>;
    Client::votes_of(it: &Client, agent: &AgentId, proposal: Option<ProposalNo>).await -> Result<Vec<VoteEntry>, ClientError>;
    Client::votes_of_bodies(it: &Client, proposal: impl Display).await -> Result<Answer<VoteList>, ClientError>;
    Client::voting(it: &Client, id: impl Display).await -> Result<Answer<Voting>, ClientError>;
    ClientError::is_unanswered(it: &ClientError) -> bool;
    ClientError::refusal(it: &ClientError) -> Option<&str>;
    DraftClient::accept(it: &DraftClient<'_>, id: &str, suggestion: &str).await -> Result<Answer<DraftSaved>, ClientError>;
    DraftClient::change_editors(it: &DraftClient<'_>, id: &str, change: &EditorsRequest).await
        -> Result<Answer<DraftSaved>, ClientError>;
    DraftClient::change_settings(it: &DraftClient<'_>, id: &str, change: &SettingsRequest).await
        -> Result<Answer<DraftSaved>, ClientError>;
    DraftClient::change_shared(it: &DraftClient<'_>, name: &str, change: SharedChangeRequest).await
        -> Result<Answer<SharedObject>, ClientError>;
    DraftClient::comment(it: &DraftClient<'_>, id: &str, comment: NewComment).await -> Result<Answer<CommentSaved>, ClientError>;
    DraftClient::create(it: &DraftClient<'_>, draft: NewDraft).await -> Result<Answer<Draft>, ClientError>;
    DraftClient::delete(it: &DraftClient<'_>, id: &str).await -> Result<(), ClientError>;
    DraftClient::delete_comment(it: &DraftClient<'_>, id: &str, comment: &str).await -> Result<Answer<CommentSaved>, ClientError>;
    DraftClient::delete_shared(it: &DraftClient<'_>, name: &str).await -> Result<(), ClientError>;
    DraftClient::edit(it: &DraftClient<'_>, id: &str, edit: EditRequest).await -> Result<Answer<DraftEdited>, ClientError>;
    DraftClient::keep(it: &DraftClient<'_>, id: &str, name: &str).await -> Result<Answer<CommentSaved>, ClientError>;
    DraftClient::kept(it: &DraftClient<'_>, id: &str).await -> Result<Answer<KeptCopies>, ClientError>;
    DraftClient::list(it: &DraftClient<'_>).await -> Result<Vec<DraftSummary>, ClientError>;
    DraftClient::list_shared(it: &DraftClient<'_>).await -> Result<Vec<SharedSummary>, ClientError>;
    DraftClient::read(it: &DraftClient<'_>, id: &str).await -> Result<Answer<Draft>, ClientError>;
    DraftClient::read_after(it: &DraftClient<'_>, id: &str, version: &str).await -> Result<Answer<Draft>, ClientError>;
    DraftClient::read_shared(it: &DraftClient<'_>, name: &str).await -> Result<Answer<SharedObject>, ClientError>;
    DraftClient::register_shared(it: &DraftClient<'_>, name: &str, kind: SharedType).await
        -> Result<Answer<SharedObject>, ClientError>;
    DraftClient::reject(it: &DraftClient<'_>, id: &str, suggestion: &str).await -> Result<Answer<DraftSaved>, ClientError>;
    DraftClient::submit(it: &DraftClient<'_>, draft: &Draft, document: &str).await
        -> Result<Answer<ProposalSubmitted>, ClientError>;
    DraftClient::suggest(it: &DraftClient<'_>, id: &str, edit: EditRequest).await -> Result<Answer<CommentSaved>, ClientError>;
    DraftClient::support(it: &DraftClient<'_>, id: &str, supports: bool).await -> Result<Answer<DraftSaved>, ClientError>;
    DraftClient::thread(it: &DraftClient<'_>, proposal: ProposalNo).await -> Result<Answer<ProposalThread>, ClientError>;
    NewAgent::attested(it: &NewAgent, cluster_id: Digest, registrar: &SecretKey, agent: &SecretKey) -> AgentRegistration;
    NewAgent::binding(it: &NewAgent, cluster_id: Digest, registrar: &SecretKey, key: &SecretKey) -> (String, String);
    NewAgent::unattested(it: &NewAgent, public_key: Jwk) -> AgentRegistration;
    ['a, T: Deserialize<'a>] NodeAnswer::read(it: &'a NodeAnswer) -> Result<T, ClientError>;
    Signer::cast(it: &Signer<'_>, client: &Client, form: &BallotForm, answer: &VoterInput<'_>).await
        -> Result<Answer<VoteRecorded>, ClientError>;
    Signer::overriding(it: &Signer<'_>, cluster_id: Digest, argument2: (&Name, u32), digest: Digest, reason: &str) -> String;
    Signer::proposal(it: &Signer<'_>, cluster_id: Digest, document: &str) -> String;
    ['b] Signer::vote(it: &Signer<'_>, form: &BallotForm, answer: &VoterInput<'b>) -> Vote<'b>;
    SignerDocument::text(it: &SignerDocument<'_>) -> Result<String, Refusal>;
    SigningRules::signer(it: SigningRules, by: Principal, key: &SecretKey) -> CommandSigner<'_>;
    SigningRules::takes_signature(it: SigningRules, by: &Principal, command: &Ordered) -> bool;
    VoterInput::plain(choice: Choice) -> VoterInput<'_>;
    aegis_client::certificate(client: &Client, proposal: impl Display, timeout: Duration).await
        -> Result<NodeAnswer, ClientError>;
    ['c] EventFollower::about(it: EventFollower<'c>, proposal: &str) -> EventFollower<'c>;
    ['c] EventFollower::new(client: &'c Client, from: EventPosition) -> EventFollower<'c>;
    ['c] EventFollower::next(it: &mut EventFollower<'c>).await -> Result<FollowedEvent, ClientError>;
    ['c] EventFollower::place(it: &EventFollower<'c>) -> EventPosition;
    follow::now(client: &Client).await -> Result<EventPosition, ClientError>;
    others::client_of_others(url: &Url, timeout: Duration) -> reqwest::Result<reqwest::Client>;
    others::client_trusting(url: &Url, timeout: Duration, authority: Option<&[u8]>) -> reqwest::Result<reqwest::Client>;
    others::is_loopback(url: &Url) -> bool;
    others::one_line(text: &str) -> String;
    others::read_within(response: Response, bytes_max: usize).await -> reqwest::Result<Option<Bytes>>;
    others::reason_of(error: &reqwest::Error) -> String;
    others::refusal(status: StatusCode, body: &[u8]) -> String;
    others::retry_after(headers: &HeaderMap) -> Option<Duration>;
    others::words(body: &[u8]) -> String;
    outbound::has_private_ip(url: &Url) -> bool;
    outbound::is_public(address: IpAddr) -> bool;
    outbound::public_only(http: ClientBuilder, refusal: fn(&str) -> std::io::Error) -> ClientBuilder;
    aegis_client::pause_for(failures: u32, first: Duration, longest: Duration, asked: Option<Duration>) -> Duration;
    [T, F: Future<Output = Result<T, ClientError>>] aegis_client::until_answered(ask: impl Fn() -> F).await
        -> Result<T, ClientError>;
    Digest::as_bytes(it: &Digest) -> &[u8; 32];
    Digest::from_bytes(bytes: [u8; 32]) -> Digest;
    Digest::of(bytes: impl AsRef<[u8]>) -> Digest;
    PublicKey::from_bytes(bytes: &[u8; 32]) -> Result<PublicKey, PublicKeyError>;
    PublicKey::from_checked_bytes(bytes: [u8; 32]) -> PublicKey;
    PublicKey::kid(it: &PublicKey) -> Kid;
    PublicKey::to_bytes(it: &PublicKey) -> [u8; 32];
    PublicKey::verify(it: &PublicKey, message: &[u8], signature: &[u8; 64]) -> Result<(), BadSignature>;
    PublicKey::verify_for_batch(it: &PublicKey, message: &[u8], signature: &[u8; 64]) -> Result<SignatureHint, BadSignature>;
    SecretKey::derive(it: &SecretKey, tag: &str, context: &[u8]) -> Zeroizing<[u8; 32]>;
    SecretKey::from_pem(pem: &str) -> Result<SecretKey, PemError>;
    SecretKey::from_seed(seed: &[u8; 32]) -> SecretKey;
    SecretKey::generate() -> Result<SecretKey, GenerateKeyError>;
    SecretKey::public(it: &SecretKey) -> PublicKey;
    SecretKey::sign(it: &SecretKey, message: &[u8]) -> [u8; 64];
    SecretKey::to_jwk_json(it: &SecretKey) -> Zeroizing<String>;
    SecretKey::to_pem(it: &SecretKey) -> Zeroizing<String>;
    AgentId::as_str(it: &AgentId) -> &str;
    AgentId::host(it: &AgentId) -> Option<AgentId>;
    AgentId::is_of(it: &AgentId, host: &AgentId) -> bool;
    AgentId::space(it: &AgentId) -> Option<SpaceId>;
    Genesis::administrators(it: &Genesis) -> &[PublicKey];
    Genesis::bytes(it: &Genesis) -> &[u8];
    Genesis::cluster_id(it: &Genesis) -> Digest;
    Genesis::committee(it: &Genesis) -> Option<&Committee>;
    Genesis::key_of(it: &Genesis, authority: Authority, kid: &Kid) -> Result<PublicKey, Refusal>;
    Genesis::name(it: &Genesis) -> &str;
    Genesis::parse(bytes: Vec<u8>) -> Result<Genesis, GenesisError>;
    Genesis::registrar(it: &Genesis) -> &PublicKey;
    Genesis::seats(it: &Genesis) -> &[SeatRecord];
    Anchor::check_committee(it: &Anchor, epochs: &Epochs) -> Result<(), CheckpointFault>;
    Anchor::list(it: &Anchor) -> &KeyList;
    Anchor::parse(bytes: &[u8]) -> Option<Anchor>;
    Anchor::signed_by(it: &Anchor) -> usize;
    BundleFile::genesis(it: &BundleFile, checks: &mut Checks<'_>, pin: Pin<'_>) -> Result<Genesis, VerifyError>;
    BundleFile::open(checks: &mut Checks<'_>, source: impl Read + Seek + 'static) -> Result<BundleFile, VerifyError>;
    BundleFile::recount(it: BundleFile, checks: &mut Checks<'_>, genesis: &Genesis, foundings: Vec<Founding>)
        -> Result<ProvenBundle, VerifyError>;
    CertificateFile::add_committees(it: &CertificateFile, checks: &mut Checks<'_>, epochs: &mut Epochs)
        -> Result<(), VerifyError>;
    CertificateFile::certificate(it: &CertificateFile) -> &[u8];
    CertificateFile::check_cluster(it: &CertificateFile, genesis: &Genesis) -> Result<(), VerifyError>;
    CertificateFile::parse(bytes: &[u8]) -> Result<CertificateFile, FormError>;
    CertificateFile::verify(it: &CertificateFile, checks: &mut Checks<'_>, epochs: &Epochs) -> Result<Decision, VerifyError>;
    ['r] Checks::fails(it: &mut Checks<'r>, what: &str, fault: impl Into<CheckFault>) -> VerifyError;
    ['r] Checks::lacks(it: &mut Checks<'r>, what: impl Display) -> Result<(), VerifyError>;
    ['r] Checks::new(report: &'r mut dyn CheckReporter) -> Checks<'r>;
    CommitteeChain::advance(it: &mut CommitteeChain, envelope: &str) -> Result<(), EpochError>;
    CommitteeChain::branch(it: &CommitteeChain, changes: &[String]) -> Result<CommitteeChain, EpochError>;
    CommitteeChain::changes(it: &CommitteeChain) -> &[String];
    CommitteeChain::changes_until(it: &CommitteeChain, epoch: u64) -> &[String];
    CommitteeChain::epochs(it: &CommitteeChain) -> &Epochs;
    CommitteeChain::new(first: Epochs) -> CommitteeChain;
    Decision::signed_by(it: &Decision) -> String;
    DecisionFile::to_text(it: &DecisionFile) -> String;
    DemandedRule::check(it: &DemandedRule, checks: &mut Checks<'_>, proven: &ProvenBundle) -> Result<(), VerifyError>;
    EpochCommittee::founded(it: &EpochCommittee) -> String;
    EpochCommittee::name(it: &EpochCommittee, seat: SeatNo) -> &SeatName;
    EpochCommittee::record(it: &EpochCommittee) -> CommitteeRecord;
    Epochs::advance(it: &mut Epochs, envelope: &[u8]) -> Result<Decision, EpochError>;
    Epochs::cluster(it: &Epochs) -> Digest;
    Epochs::committee(it: &Epochs, epoch: u64) -> Result<&EpochCommittee, EpochError>;
    Epochs::newest(it: &Epochs) -> &EpochCommittee;
    Epochs::of(genesis: &Genesis, accepted: Vec<Founding>) -> Result<Epochs, EpochError>;
    Epochs::verify(it: &Epochs, envelope: &[u8]) -> Result<Decision, EpochError>;
    ForkFault::unknown_epoch(it: &ForkFault) -> Option<(u64, u64)>;
    ForkProof::parse(bytes: &[u8]) -> Result<ForkProof, ForkFault>;
    ForkProof::shortened(it: &ForkProof, bytes_max: usize) -> ForkProof;
    ForkProof::to_text(it: &ForkProof) -> String;
    ForkProof::verify(it: &ForkProof, known: &CommitteeChain) -> Result<ProvenFork, ForkFault>;
    Pin::cluster(it: &Pin<'_>) -> Option<Digest>;
    ProvenBundle::approvers(it: &ProvenBundle) -> Option<&Approvers>;
    ProvenBundle::check_anchor(it: &ProvenBundle, checks: &mut Checks<'_>, anchor: &Anchor, proof: &[u8])
        -> Result<(), VerifyError>;
    ProvenBundle::check_log(it: &ProvenBundle, checks: &mut Checks<'_>) -> Result<(), VerifyError>;
    ProvenBundle::decision(it: &ProvenBundle) -> &Decision;
    ProvenBundle::document(it: &ProvenBundle) -> &str;
    ProvenBundle::into_decision_file(it: ProvenBundle) -> DecisionFile;
    ProvenBundle::result(it: &ProvenBundle) -> &FullResult;
    ProvenBundle::view(it: &ProvenBundle, document: &Document) -> ProposalView;
    ProvenFork::is_by_retired_keys(it: &ProvenFork, current: &Committee) -> bool;
    SignedCheckpoint::signed_by(it: &SignedCheckpoint) -> String;
    SignedHistory::changes(it: &SignedHistory) -> &[String];
    SignedHistory::checkpoint(it: &SignedHistory) -> &SignedCheckpoint;
    SignedHistory::committee(it: &SignedHistory) -> &Committee;
    SignedHistory::committees(it: &SignedHistory) -> &CommitteeChain;
    [T: SubtreeHashes] SignedHistory::fork_with(it: &SignedHistory, tree: &T, other: &SignedHistory)
        -> Result<Option<ForkProof>, ProveError<T::Error>>;
    [T: SubtreeHashes] SignedHistory::fork_with_certificate(it: &SignedHistory, tree: &T, envelope: &str)
        -> Result<Option<ForkProof>, ProveError<T::Error>>;
    SignedHistory::fork_with_larger(it: &SignedHistory, larger: &SignedHistory, proof: &ConsistencyProof)
        -> Result<Option<ForkProof>, ProofError>;
    SignedHistory::is_by_retired_keys(it: &SignedHistory, current: &Committee) -> bool;
    SignedHistory::new(committees: CommitteeChain, note: &[u8]) -> Result<SignedHistory, CheckpointFault>;
    SignedHistory::note(it: &SignedHistory) -> &str;
    SignedHistory::reaches(it: &SignedHistory, other: &SignedHistory) -> bool;
    TlogProof::parse(bytes: &[u8]) -> Option<TlogProof>;
    aegis_verify::check_bodies(checks: &mut Checks<'_>, parent: &ProvenBundle, bodies: &[ProvenBundle])
        -> Result<(), VerifyError>;
    aegis_verify::first_committee(checks: &mut Checks<'_>, genesis: &Genesis, foundings: Vec<Founding>)
        -> Result<Epochs, VerifyError>;
    aegis_verify::last_ballot(bundle: impl Read + Seek + 'static, statement: &Statement, voter: &AgentId)
        -> Result<Option<CheckedBallot>, CheckFault>;
    aegis_verify::newest_changes(changes: &[String], bytes_max: usize) -> &[String];
    aegis_verify::next_committee(checks: &mut Checks<'_>, epochs: &mut Epochs, name: &str, envelope: &[u8])
        -> Result<(), VerifyError>;
    aegis_verify::verify_checkpoint(epochs: &Epochs, text: &[u8]) -> Result<SignedCheckpoint, CheckpointFault>;
    aegis_verify::verify_cosigned(epochs: &Epochs, incarnation: u64, text: &[u8]) -> Result<CosignedCheckpoint, CheckpointFault>;
    aegis_verify::verify_fork(checks: &mut Checks<'_>, known: &CommitteeChain, file: &[u8]) -> Result<ProvenFork, VerifyError>;
    Client::advice_in_passing(it: &Client, proposal: ProposalNo, agent: Option<&AgentId>).await -> Vec<_>;
    Client::bundle_with(it: &Client, proposal: impl Display, round: Option<u32>, with_justifications: bool,
        with_author_signature: bool).await -> Result<AnswerStream, ClientError>;
    Client::checked_proposal(it: &Client, id: &str).await -> Result<(Answer<Proposal>, NodeAnswer), ClientError>;
    Client::export_agent(it: &Client, id: &AgentId).await -> Result<Vec<Value>, ClientError>;
    Client::meeting(it: &Client, id: Digest).await -> Result<Answer<MeetingAnswer>, ClientError>;
    Client::node_settings(it: &Client).await -> Result<Answer<NodeSettings>, ClientError>;
    Client::remove_together(it: &Client, agents: &[AgentId], signer: Option<&CommandSigner<'_>>).await
        -> Result<bool, ClientError>;
    Client::requests_of(it: &Client, agent: &AgentId, after: Timestamp, most: usize, fits: impl Fn(&Proposal) -> bool).await
        -> Result<Vec<Proposal>, ClientError>;
    Client::submit_named(it: &Client, document: &str, author: Signer<'_>, jti: String).await
        -> Result<Answer<ProposalSubmitted>, ClientError>;
    Client::with_stall_timeout(it: &Client, stall_timeout: Duration) -> Client;
    ClientError::invalid(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> ClientError;
    ClientError::is_unknown_committee(it: &ClientError) -> bool;
    CommandKey::principal(it: &CommandKey) -> Option<&Principal>;
    CommandKey::signer(it: &CommandKey) -> Option<CommandSigner<'_>>;
    CommandKeys::act(it: &CommandKeys, client: &Client, act: Act).await -> Result<Answer<ActReceipt>, ClientError>;
    CommandKeys::key_for(it: &CommandKeys, client: &Client, command: &Ordered).await -> Result<CommandKey, ClientError>;
    CommandKeys::step(it: &CommandKeys, client: &Client, proposal: ProposalNo, step: Step).await
        -> Result<Answer<ProposalStepped>, ClientError>;
    ['r] Registrar::new(client: &'r Client, key_file: &Path).await -> Result<Registrar<'r>, ClientError>;
    ['r] Registrar::register(it: &Registrar<'r>, agents: &[(NewAgent, &SecretKey)]).await -> Result<usize, ClientError>;
    answering::pending(client: &Client, me: Option<&AgentId>).await -> Result<Vec<ApprovalWithJson>, ClientError>;
    answering::read(client: &Client, id: &str).await -> Result<(CheckedBallotForm, ApprovalDetails), ClientError>;
    answering::read_all(client: &Client, selection: ApprovalSelection).await -> Result<Vec<ApprovalWithJson>, ClientError>;
    answering::read_checked(client: &Client, id: &str).await -> Result<(Answer<ApprovalDetails>, NodeAnswer), ClientError>;
    answering::read_ending(client: &Client, approval: &ApprovalDetails).await -> Result<_, ClientError>;
    committee_keys::committee_changes(client: &Client).await -> Result<Vec<String>, ClientError>;
    committee_keys::committee_of(client: &Client, trusted: Option<&Epochs>, epoch: u64).await -> Result<Committee, ClientError>;
    DescribedDocument::of_ballot(client: &Client, ballot: &CheckedBallotForm).await -> Result<DescribedDocument, ClientError>;
    DescribedDocument::of_text(client: &Client, id: ProposalNo, text: &[u8], digest: Option<Digest>).await
        -> Result<DescribedDocument, ClientError>;
    CertifiedDefinition::creation(it: &CertifiedDefinition, client: &Client, source: &CommitteeSource, name: &Name).await
        -> Result<(ProposalNo, Digest), ClientError>;
    CertifiedDefinition::read(client: &Client, source: &CommitteeSource, name: &Name, proposal: ProposalNo).await
        -> Result<CertifiedDefinition, ClientError>;
    Download::begin(file: &Path) -> Result<Download, ClientError>;
    Download::begin_replacing(file: &Path) -> Result<Download, ClientError>;
    Download::file(it: &Download) -> Result<File, ClientError>;
    Download::keep(it: Download, mode: u32) -> Result<(), ClientError>;
    Download::path(it: &Download) -> &Path;
    [E: From<ClientError>] Download::receive(it: &mut Download, stream: &mut AnswerStream, progress: impl FnMut(u64) -> Result<(),
        E>).await -> Result<u64, E>;
    download::save(stream: &mut AnswerStream, file: &Path).await -> Result<u64, ClientError>;
    CommitteeSource::certified(it: &CommitteeSource, client: &Client, proposal: ProposalNo, patience: Duration).await
        -> Result<Statement, ClientError>;
    CommitteeSource::cluster_id(it: &CommitteeSource, client: &Client).await -> Result<Digest, ClientError>;
    CommitteeSource::committee(it: &CommitteeSource, client: &Client, epoch: u64).await -> Result<Committee, ClientError>;
    CommitteeSource::present_committee(it: &CommitteeSource, client: &Client, epoch: u64).await -> Result<Committee, ClientError>;
    CommitteeSource::read(genesis: Option<&Path>, foundings: &[PathBuf]) -> Result<CommitteeSource, ClientError>;
    ['b] Encrypter::encrypt(it: &Encrypter<'b>, voter: &AgentId, said: &BallotAnswer)
        -> Result<(EncryptedBallot, BallotSeed), ClientError>;
    ['b] Encrypter::encrypt_from(it: &Encrypter<'b>, voter: &AgentId, said: &BallotAnswer, seed: &BallotSeed)
        -> Result<EncryptedBallot, ClientError>;
    ['b] Encrypter::new(client: &Client, ballot: &'b CheckedBallotForm, source: impl FnOnce() -> Result<CommitteeSource,
        ClientError>).await -> Result<Option<Encrypter<'b>>, ClientError>;
    encryption::check_plain(ballot: &CheckedBallotForm, reason: Option<&str>, confidence: &str) -> Result<(), ClientError>;
    encryption::to_sign(client: &Client, ballot: &CheckedBallotForm, voter: &AgentId, said: BallotAnswer, source: impl FnOnce() ->
        Result<CommitteeSource, ClientError>).await -> Result<BallotAnswer, ClientError>;
    home::agent(client: &Client, id: &AgentId).await -> Result<AgentId, ClientError>;
    home::agent_if_any(client: &Client, id: Option<&AgentId>).await -> Result<Option<AgentId>, ClientError>;
    home::author(client: &Client, typed: Option<&str>).await -> Result<Option<String>, ClientError>;
    home::current(client: &Client).await -> Result<Option<SpaceId>, ClientError>;
    home::drawn() -> String;
    home::new_id(client: &Client, given: Option<&AgentId>).await -> Result<AgentId, ClientError>;
    home::of_agent(client: &Client, agent: &AgentId).await -> Result<Option<SpaceId>, ClientError>;
    home::of_caller(client: &Client).await -> Result<Option<CallerSpace>, ClientError>;
    others::with_causes(error: &dyn std::error::Error) -> String;
    TieredDocument::after(client: &Client, failure: ClientError, text: &str).await -> Result<TieredDocument, ClientError>;
    TypedOption::new(name: &str, cost: Option<u64>) -> Result<TypedOption, String>;
    proposing::add_labelled(draft: &mut ProposalDraft, options: &[TypedOption]) -> Result<(), String>;
    proposing::add_options(draft: &mut ProposalDraft, options: &[TypedOption]) -> Result<(), String>;
    proposing::canonical(text: &str) -> Result<String, ClientError>;
    proposing::check_draft(draft: &Draft, version: Option<&str>) -> Result<(), ClientError>;
    proposing::document_of(client: &Client, author: Option<&AgentId>, text: &str).await -> Result<String, ClientError>;
    proposing::document_of_draft(client: &Client, draft: &Draft, choices: ProposalDraft).await -> Result<String, ClientError>;
    NodeReport::reading(it: &NodeReport) -> NodeReading;
    readings::first_status(client: &Client).await -> Result<(Client, Answer<ClusterStatus>), ClientError>;
    readings::read_nodes(client: &Client, members: &[Member]).await -> Vec<Result<NodeReport, ClientError>>;
    shared::addition(drafts: DraftClient<'_>, name: &str, value: &str, kind: Option<SharedType>).await
        -> Result<SharedChangeRequest, ClientError>;
    shared::assignment(value: &str) -> SharedChangeRequest;
    TemporaryAgent::signer(it: &TemporaryAgent) -> Signer<'_>;
    ['c] TemporaryAgents::all(it: &TemporaryAgents<'c>) -> &[TemporaryAgent];
    ['c] TemporaryAgents::cancel(it: &TemporaryAgents<'c>, proposal: ProposalNo).await -> Result<bool, ClientError>;
    ['c] TemporaryAgents::genesis(it: &TemporaryAgents<'c>) -> &Genesis;
    ['c] TemporaryAgents::host(it: &TemporaryAgents<'c>) -> Result<&TemporaryAgent, ClientError>;
    ['c] TemporaryAgents::new(client: &'c Client, prefix: &str, count: u64).await -> Result<TemporaryAgents<'c>, ClientError>;
    ['c] TemporaryAgents::propose(it: &TemporaryAgents<'c>, document: &Value).await -> Result<ProposalNo, ClientError>;
    ['c] TemporaryAgents::register(it: &TemporaryAgents<'c>, reporter: &mut dyn Reporter, registrar: &Registrar<'_>,
        agent_type: AgentType).await -> Result<(), ClientError>;
    ['c] TemporaryAgents::register_with(it: &TemporaryAgents<'c>, reporter: &mut dyn Reporter, registrar: &Registrar<'_>,
        agent_type: AgentType, weight: u32).await -> Result<(), ClientError>;
    ['c] TemporaryAgents::remove(it: &TemporaryAgents<'c>, reporter: &mut dyn Reporter, registrar: &Registrar<'_>).await
        -> Result<(), ClientError>;
    ['c] TemporaryAgents::step(it: &TemporaryAgents<'c>, proposal: ProposalNo, step: Step).await -> Result<(), ClientError>;
    temporary::level(client: &Client).await -> Result<u32, ClientError>;
    trusted::cluster_of(genesis: &Path) -> Result<Digest, ClientError>;
    trusted::last_ballots(bundle: &Path, statement: &Statement, is_wanted: impl Fn(&AgentId) -> bool)
        -> Result<BTreeMap<AgentId, CheckedBallot>, ClientError>;
    trusted::liars_max(genesis: &Path, foundings: &[PathBuf]) -> Result<Option<usize>, ClientError>;
    trusted::open_bundle(path: &Path) -> Result<File, ClientError>;
    trusted::proven(bundle: &Path, genesis: &Path, foundings: &[PathBuf]) -> Result<Statement, ClientError>;
    trusted::read(path: &Path) -> Result<Vec<u8>, ClientError>;
    trusted::read_founding(path: &Path) -> Result<FoundingFile, ClientError>;
    trusted::read_foundings(files: &[PathBuf], genesis: &Genesis) -> Result<Vec<Founding>, ClientError>;
    trusted::read_genesis(path: &Path) -> Result<Genesis, ClientError>;
    trusted::trusted_documents(genesis: &Path, foundings: &[PathBuf]) -> Result<(Genesis, Vec<Founding>), ClientError>;
    AuditVerifier::expecting(published: Option<Digest>) -> AuditVerifier;
    AuditVerifier::push(it: &mut AuditVerifier, read: AuditLogEntry) -> Result<AuditEntry, AuditExportError>;
    AuditVerifier::push_line(it: &mut AuditVerifier, text: &[u8]) -> Result<AuditEntry, AuditExportError>;
    AuditVerifier::verified(it: &AuditVerifier) -> VerifiedAuditLog;
    Check::within(it: Check, part: &str) -> Option<Check>;
    ProvenMinutes::verify(checks: &mut Checks<'_>, file: &[u8], genesis: &Genesis, foundings: &[Founding])
        -> Result<ProvenMinutes, VerifyError>;
    aegis_verify::audit_entry(read: AuditLogEntry, line: u64) -> Result<AuditEntry, AuditExportError>;
    aegis_verify::last_ballots(bundle: impl Read + Seek + 'static, statement: &Statement, is_wanted: impl Fn(&AgentId) -> bool)
        -> Result<BTreeMap<AgentId, CheckedBallot>, CheckFault>;
    aegis_verify::read_audit_export(export: impl BufRead) -> Result<Vec<AuditEntry>, AuditExportError>;
    aegis_verify::requester_of(document: &Document) -> Option<AgentId>;
    aegis_verify::verify_author(author: &BundleAuthor, genesis: &Genesis, document: Digest, expected: Option<&AgentId>)
        -> Result<AgentId, AuthorFault>;
    Client::add_learner_as(it: &Client, learner: &NewLearner, standby: Option<bool>).await
        -> Result<Answer<MembershipChanged>, ClientError>;
    Client::has_endpoint(it: &Client, endpoint: &str) -> bool;
    Client::member_settings(it: &Client, member: NodeNumber).await -> Result<Answer<NodeSettings>, ClientError>;
    Client::named_request(it: &Client, agent: &AgentId, name: &str, after: Timestamp, fits: impl Fn(&Proposal) -> bool).await
        -> Result<Option<Proposal>, ClientError>;
    Client::reported(it: &Client, endpoint: &str, timeout: Duration) -> Result<Client, ClientError>;
    Client::trust_node_on(it: &Client, id: NodeNumber, member: NodeNumber).await -> Result<NodeAnswer, ClientError>;
    EndpointStatuses::first_current(it: &EndpointStatuses) -> &Answer<ClusterStatus>;
    EndpointStatuses::of_leader(it: &EndpointStatuses) -> &Answer<ClusterStatus>;
    EndpointStatuses::read(client: &Client).await -> Result<EndpointStatuses, ClientError>;
    aegis_client::await_decision(client: &Client, proposal: impl Display, timeout: Duration).await -> Result<bool, ClientError>;
    PublicKey::from_pem(pem: &str) -> Option<PublicKey>;
    aegis_verify::last_ballot(bundle: impl Read + Seek + 'static, statement: &Statement, voter: &AgentId)
        -> Result<Option<CheckedBallot>, CheckFault>;
    Client::comparing_incarnations(it: &Client) -> Client;
    Client::namesakes(it: &Client, agents: &[Agent]).await -> Result<BTreeSet<AgentId>, ClientError>;
    Client::without_outdated(it: &Client).await -> Result<Option<Client>, ClientError>;
    ClientError::may_take_effect(it: &ClientError) -> bool;
    aegis_client::verdict(client: &Client, proposal: impl Display, timeout: Duration).await -> Result<NodeAnswer, ClientError>;
    Client::caller(it: &Client).await -> Result<CallerSpace, ClientError>;
    Client::in_space_with_id(it: &Client, space: Option<&SpaceId>) -> Client;
    Client::log_file(it: &Client, after: u64, until: u64).await -> Result<AnswerStream, ClientError>;
    Client::log_lines(it: &Client, member: NodeNumber, level: LogLevel, from: Option<u64>).await
        -> Result<Answer<NodeLog>, ClientError>;
    Client::reading_as(it: &Client, agent: &AgentId, key: &SecretKey) -> Client;
    Client::reading_with_key_file(it: &Client, agent: &AgentId, key: &Path) -> Client;
    Client::send_backup_report(it: &Client, report: BackupReport).await -> Result<NodeAnswer, ClientError>;
    AnswerStream::from(answer: NodeAnswer) -> AnswerStream;
    NewAgent::request(it: &NewAgent, cluster_id: Digest, key: &SecretKey) -> RegistrationRequest;
    RegistrationRequest::accept(it: &RegistrationRequest, cluster_id: Digest, registrar: Option<&SecretKey>)
        -> Result<AgentRegistration, ClientError>;
    ParameterProposal::document(it: &ParameterProposal, client: &Client, author: Option<&AgentId>).await
        -> Result<String, ClientError>;
    TrustedSpace::first_cursor(it: &TrustedSpace) -> VerdictCursor;
    ['t] VerdictFeed::new(client: &Client, trusted: &'t TrustedSpace, cursor: VerdictCursor)
        -> Result<VerdictFeed<'t>, DecidedError>;
    ['t] VerdictFeed::needing_documents(it: VerdictFeed<'t>, needs_document: fn(&ProvenVerdict) -> bool) -> VerdictFeed<'t>;
    VerdictFeed::cursor(it: &VerdictFeed<'_>) -> &VerdictCursor;
    VerdictFeed::has_more(it: &VerdictFeed<'_>) -> bool;
    VerdictFeed::next(it: &mut VerdictFeed<'_>).await -> Result<ProvenVerdict, DecidedError>;
    VerdictFeed::stalls(it: &VerdictFeed<'_>) -> watch::Receiver<String>;
    ['t] ParameterWatch::new(client: &Client, trusted: &'t TrustedSpace, name: Name) -> ParameterWatch<'t>;
    ParameterWatch::get(it: &mut ParameterWatch<'_>, timeout: Duration).await -> Result<DecidedParameter, DecidedError>;
    ParameterWatch::next(it: &mut ParameterWatch<'_>).await -> Result<DecidedParameter, DecidedError>;
    ParameterWatch::stalls(it: &ParameterWatch<'_>) -> watch::Receiver<String>;
    ReadAhead::new(client: &Client) -> ReadAhead;
    ReadAhead::expect(it: &ReadAhead, targets: impl IntoIterator<Item = Target<Raw>>);
    ReadAhead::fetch(it: &ReadAhead, target: &Target<Raw>).await -> Result<NodeAnswer, ClientError>;
    ReadAhead::download(it: &ReadAhead, target: &Target<Raw>).await -> Result<AnswerStream, ClientError>;
    home::why_absent(client: &Client, id: &AgentId).await -> Result<Option<String>, ClientError>;
    proposing::with_defaults(text: &str) -> Result<String, ClientError>;
    aegis_verify::group_of(verdict: &Verdict) -> String;
    BundleVerifier::new(genesis: Genesis, foundings: Vec<Founding>) -> BundleVerifier;
    BundleVerifier::verify(it: &BundleVerifier, source: impl Read + Seek + 'static) -> Result<ProvenBundle, VerifyError>;
    Expectation::of(content: &str) -> Result<Expectation, _>;
    ProvenBundle::budget_voters(it: &ProvenBundle) -> Option<&BTreeMap<String, u64>>;
    ProvenVerdict::verify(file: &[u8], trust: VerdictTrust<'_>) -> Result<ProvenVerdict, VerdictFault>;
    ProvenVerdict::of_file(file: VerdictFile, trust: VerdictTrust<'_>) -> Result<ProvenVerdict, VerdictFault>;
    ProvenVerdict::document(it: &ProvenVerdict) -> Option<&str>;
    ProvenVerdict::has_set(it: &ProvenVerdict, space: Option<&SpaceId>, parameter: &ParameterRecord,
        proof: (u64, u64, &[Digest])) -> Result<(), VerdictFault>;
    ProvenVerdict::id(it: &ProvenVerdict) -> String;
    ProvenVerdict::is_yes_of_group(it: &ProvenVerdict) -> bool;
    ProvenVerdict::says_yes_to(it: &ProvenVerdict, expected: &Expectation) -> Result<(), OtherDecision>;
    ProvenVerdict::signed_by(it: &ProvenVerdict) -> Option<&str>;
    ProvenVerdict::verdict(it: &ProvenVerdict) -> &Verdict;
    VerdictCursor::new(cluster: Digest, space: Option<SpaceId>) -> VerdictCursor;
    VerdictCursor::advance(it: &mut VerdictCursor, handled: &ProvenVerdict);
    VerdictCursor::number(it: &VerdictCursor) -> u64;
    VerdictCursor::space_name(it: &VerdictCursor) -> &str;
    VerdictCursor::verify(it: &VerdictCursor, page: VerdictPage, trust: VerdictTrust<'_>) -> Result<Vec<ProvenVerdict>, PageFault>;
}

fields! {
    Answer<()> { raw: NodeAnswer, value: () }
    AnswerStream { endpoint: String }
    ApprovalRequest<(), ()> { action: &(), approvers: &[()], need: u32, reason: &str, requester: &str, run_sha256: Digest,
        title: &str, within_s: u64 }
    CheckedBallotForm { document: NodeAnswer, form: BallotForm, terms: Terms, text: Digest, title: String }
    NewAgent { agent_type: AgentType, id: AgentId, name: String, weight: u32 }
    NodeAnswer { body: Bytes, endpoint: String, index: Option<u64> }
    Signer { id: &AgentId, key: &SecretKey }
    SignerDocument { description: &str, proposal: SignerProposal<'_>, results: AnswerVisibility, title: &str,
        within_s: Option<u64> }
    SigningRules { cluster_id: Digest, has_committee: bool }
    VoterInput { again: bool, confidence: NumberText, justification: Option<&str>, said: BallotAnswer }
    FollowedEvent { at: EventPosition, text: String }
    Statement { audit_entry: u64, audit_hash: Digest, ballots_count: u64, ballots_root: Digest, closed_at: LedgerTime,
        cluster: Digest, evidence: Digest, final_after: LedgerTime, incarnation: u64, index: LogIndex,
        next_committee: Option<NextCommittee>, next_round: Option<u32>, objections: Option<Digest>, ordinal: Ordinal,
        outcome: Outcome, proposal: ProposalNo, proposal_digest: Digest, result: Digest, round: u32, ruling: Option<Digest>,
        supersedes: Option<Ordinal>, version: u32, voting: Option<VotingTerms> }
    ApproverAnswer { agent: AgentId, reason: Option<String>, signed_at: String }
    Approvers { approved_by: Vec<ApproverAnswer>, asked: Vec<AgentId>, refused_by: Vec<ApproverAnswer>, rule: Option<NamedRule>,
        until: String }
    CosignedCheckpoint { note: Note, root: Digest, signed_at: Timestamp, size: u64 }
    Decision { certificate: Certificate, committee: EpochCommittee, signers: Vec<(SeatNo, SeatName)>, statement: Statement }
    DecisionFile { certificate: String, committee_changes: Vec<String>, document: String, result: String }
    DemandedRule { name: Name, space: Option<SpaceId>, version: Option<u32> }
    EpochCommittee { committee: Committee, seats: Vec<SeatRecord> }
    ForkSigners { epoch: u64, seats: Vec<SeatRecord> }
    ProvenFork { conflict: ForkConflict, culprits: Vec<SeatName>, id: Digest, incarnation: u64, proof: ForkProof,
        signers: [ForkSigners; 2] }
    SignedCheckpoint { chain: Digest, epoch: u64, incarnation: u64, ordinal: Ordinal, root: Digest, signers: Vec<(SeatNo,
        SeatName)>, size: u64 }
    TlogProof { checkpoint: Note, index: u64, key_lists: Vec<String>, path: Vec<Digest> }
    CheckedBallotForm { is_approval: bool }
    CommandKeys { administrator_key: Option<PathBuf>, agent: Option<AgentId>, default_administrator_key: Option<PathBuf>,
        default_registrar_key: Option<PathBuf>, is_agent_default: bool, key: Option<PathBuf>, registrar_key: Option<PathBuf> }
    Registrar { cluster_id: Digest }
    DescribedDocument { doubts: Vec<String>, effect: _, replaced: Option<SignerDefinition> }
    CertifiedDefinition { definition: SignerDefinition, digest: Digest, proposal: ProposalNo, replaced: Option<ProposalNo>,
        space: Option<SpaceId> }
    TieredDocument { note: String, text: String }
    TypedOption { name: String }
    NodeReport { metrics: String, raw_status: Box<RawValue>, status: ClusterStatus }
    TemporaryAgent { id: AgentId, key: SecretKey }
    ProvenMinutes { replay: Replay, texts: Vec<SaltedText>, votes: Vec<ProvenBundle> }
    VerifiedAuditLog { entries: u64, found: Option<u64>, head: Digest }
    ProvenMinutes { proxies: Vec<HeldProxy> }
    DecidedParameter { is_verified: bool, parameter: Parameter }
    Expectation { action: Option<String>, rule: Option<Name>, rule_version: Option<u32>, space: Option<SpaceId>,
        target: Option<String> }
    LostVerdicts { incarnation: u64, kept: Box<VerdictCursor>, lost: String }
    ParameterProposal { condition: ChangeCondition, description: Option<String>, period_s: Option<u64>, title: Option<String>,
        values: BTreeMap<Name, Option<Box<RawValue>>> }
    RegistrationRequest { name: String, proof: String }
    TrustedSpace { accepts_uncertified: bool, foundings: Vec<Founding>, genesis: Genesis, space: Option<SpaceId> }
    VerdictCursor { cluster: Digest, space: Option<SpaceId> }
    VerdictTrust<'_> { accepts_uncertified: bool, foundings: &[Founding], genesis: &Genesis }
}

variants! {
    ActReceipt { Done, ErasureOrdered, Stepped }
    ClientError { Answer, Document, Encryption, Endpoint, Genesis, NoBallotForm, NotAnObject, OnlyReads, Refused,
        RepeatedApprover, Setup, Token, TooFew, TooFewApprovers, Unknown, Unreachable, Unserved, WrongBallotForm }
    EncryptionError { Encrypt, Form, Key, NotSecret, Option }
    Choice { Abstain, Against, For }
    Outcome { Approved, Cancelled, Contested, Escalated, Expired, Halted, NoConsensus, NoQuorum, Rejected, Sealed }
    AnchorFault { Checkpoint, Form, NoBallots, NoQuorum, OtherCluster, OtherEntry }
    BodyFault { NoBallot, NotCounted, OtherBallot }
    BundleError { Ballot, Form, Json, Read, Spelling }
    CertificateFile { Certificate, DecisionFile }
    Check { Fails, Holds, Unproven }
    CheckFault { Anchor, Body, Bundle, Checkpoint, CheckpointNotMissing, ContestedDecryption, Differs, Document, Epoch, Finding,
        Fork, Form, Genesis, Inclusion, Justification, Key, KeySignature, NoTerms, NotContested, NotOmitted, NotOpened, NotSecret,
        OtherCluster, OtherText, Recount, Rule, SecretEvidence, TooFewObject }
    CheckpointFault { Body, Epoch, Line, Lines, Note, Origin, Quorum, SeatName, Signatures }
    EpochError { Certificate, Committee, DecidesNone, NoCommittee, OtherCluster, Range, Sequence, Skips, Statement, Unknown }
    FindingFault { Evidence, Key, NoRuling, NotRuled, Ruling }
    ForkConflict { Closing, Entries, Statements }
    ForkFault { Certificate, Checkpoint, Committees, Consistent, Incarnations, Json, Other, Tree, Version }
    FormError { Bundle, DecisionFile, Json, Version }
    Pin { Genesis, Id, None }
    RuleFault { NoRule, NotApproved, OtherRule }
    VerifyError { Invalid, OtherGenesis, Rewritten, Stopped, UnknownEpoch, Unreadable }
    ActReceipt { MeetingPlanned }
    ClientError { CommandKey, DownloadToOutput, IdInSpace, Incomplete, Invalid, ItemRefused, LevelUnknown, NewKey, NoAgentId,
        NoVoters, NotAddable, OtherApproval, Proposing, RevealingBallot, Secret, Trust, UncheckedKey, Unreported, Untyped,
        Unusable }
    CommandKeyError { Missing, NeedsToken }
    ProposingError { Draft, Json, LevelTooLow, NoPolicy, TooLong }
    TrustError { Bundle, Forged, Founding, ReplacedCommittee, UnknownCommittee }
    CommitteeSource { Nodes, Trusted }
    AuditExportError { Chain, Form, Read, Time }
    AuthorFault { Key, OtherDocument, Signature }
    CheckFault { Author, Minutes }
    MinutesFault { File, Json, Key, LeftOut, Log, Lot, NeedlessLog, NoBundle, NoDraft, OtherBundle, Rules, Spelling, Text,
        Unsigned, Version }
    ClientError { RivalIncarnations }
    ChangeCondition { Overwrite, Unchanged, Version }
    DecidedError { Behind, Client, Erased, Invalid, NeverSet, NoProof, OtherCursor, Restored, Unproved }
    UnreachableCause { CertificateName, CertificateTime, LostAnswer, Network, UntrustedCertificate }
    OtherDecision { Conflict, Content, Election, Erased, Field, Group, No, Space }
    PageFault { Behind, Invalid, Restored }
    VerdictFault { Committee, Document, Json, OtherCluster, OtherSpace, Parameter, Path, Previous, Proof, Signature, Signers,
        Uncertified, Verdict, Version }
}

mod paths {
    use aegis_client::answers::advice::READ as _;
    use aegis_client::answers::agents::{
        LIST as _, READ as _, REGISTER as _, REGISTER_BATCH as _, REMOVE as _, REPLACE_KEY as _, REPORT as _,
    };
    use aegis_client::answers::analysis::{
        AGREEMENT as _, BLOCS as _, CLUSTERS as _, CONFLICTS as _, DEADLOCKS as _, HEALTH as _, PARTICIPATION as _,
        SUMMARY as _, TIMELINESS as _,
    };
    use aegis_client::answers::approval_rules::{LIST as _, OVERRIDES as _, READ as _};
    use aegis_client::answers::approvals::{ASK as _, LIST as _, READ as _, USE_ONCE as _};
    use aegis_client::answers::audit::{CONSISTENCY as _, EXPORT as _, LIST as _, PROOF as _, VERIFY as _};
    use aegis_client::answers::bundle::AUTHOR_SIGNATURE as _;
    use aegis_client::answers::cluster::{
        ADD_LEARNER as _, AUTOPILOT as _, COMPARE as _, COMPARISON as _, DRAFT_DELETIONS as _, DRAFTS as _,
        HOLD_LEVEL as _, LIVE_SNAPSHOT as _, PROMOTE as _, RAISE_LEVEL as _, RELOCATE as _, REMOVE as _,
        REPORT_BACKUP as _, SETTINGS as _, SNAPSHOT as _, TRANSFER_LEADER as _, TRUST as _,
    };
    use aegis_client::answers::comments::{ADD as _, DELETE as _, RECENT as _, THREAD as _};
    use aegis_client::answers::committee::{
        CHECKPOINT as _, DRAFT as _, EVIDENCE as _, FOUND as _, HEAD as _, KEY_LISTS as _, POST_QUANTUM_HEAD as _,
        READ as _, START_POST_QUANTUM as _,
    };
    use aegis_client::answers::drafts::{
        ACCEPT as _, COMMENT as _, CREATE as _, DELETE as _, DELETE_COMMENT as _, EDIT as _, KEEP as _, KEPT as _,
        LIST as _, READ as _, REJECT as _, SET_EDITORS as _, SET_SETTINGS as _, SUBMIT as _, SUGGEST as _,
        SUPPORT as _,
    };
    use aegis_client::answers::erasures::{LIST as _, READ as _, RULES as _};
    use aegis_client::answers::events::FOLLOW as _;
    use aegis_client::answers::governance::{
        APPEAL as _, DELEGATIONS as _, EFFECTIVENESS as _, ELECTORATE as _, EVIDENCE as _, MODULES as _,
        PARAMETERS as _, POLICIES as _, POLICY as _,
    };
    use aegis_client::answers::invitations::{LIST as _, READ as _};
    use aegis_client::answers::looks::{LOGO as _, READ as _};
    use aegis_client::answers::meetings::{ATTENDANCE as _, BUNDLE as _, LIST as _, MINUTES as _, READ as _};
    use aegis_client::answers::node::{
        ACTIVITY as _, DOCS as _, DOCS_FILE as _, DOCS_INDEX as _, GENESIS as _, HEALTH as _, LIVEZ as _, METRICS as _,
        OPENAPI as _, READINGS as _, READYZ as _, STATUS as _,
    };
    use aegis_client::answers::outcomes::READ as _;
    use aegis_client::answers::people::{GROUPS as _, LIST as _, NAMES as _};
    use aegis_client::answers::proposals::{
        BALLOT as _, DOCUMENT as _, LIST as _, PROPOSE as _, READ as _, SECRET_BALLOT as _, SUBMIT as _, TERMS as _,
        VOTING as _,
    };
    use aegis_client::answers::results::{
        BUNDLE as _, CERTIFICATE as _, DECISIONS as _, OF_PROPOSAL as _, ROUNDS as _,
    };
    use aegis_client::answers::search::SEARCH as _;
    use aegis_client::answers::shared::{CHANGE as _, DELETE as _, LIST as _, READ as _, REGISTER as _};
    use aegis_client::answers::signers::{JWKS as _, LIST as _, READ as _, SIGNATURE as _};
    use aegis_client::answers::spaces::{LIST as _, OF_CALLER as _, READ as _, SIZE as _};
    use aegis_client::answers::sybil::{NEWCOMERS as _, TIPPED as _};
    use aegis_client::answers::tiers::LIST as _;
    use aegis_client::answers::tokens::{ISSUE as _, LIST as _, REVOKE as _};
    use aegis_client::answers::votes::{
        CAST as _, CAST_BATCH as _, CURRENT as _, NON_VOTERS as _, OF_AGENT as _, OF_BODIES as _, OF_PROPOSAL as _,
        OPEN_OF_AGENT as _, PROVE as _, READ as _, WRITE as _,
    };
    use aegis_client::answers::cluster::{LOG as _, LOG_LINES as _};
    use aegis_client::answers::parameters::{HISTORY as _, READ as _};
    use aegis_client::answers::results::{VERDICT as _, VERDICTS as _};
}
