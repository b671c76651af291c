//! Uses the promised items that are new in this release. Its manual has the same program as the previous release.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::fs::File;
use std::io::{BufRead, Read, Seek};
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::answering::ApprovalWithJson;
use aegis_client::answers::approvals::{ApprovalDetails, ApprovalSelection};
use aegis_client::answers::audit::AuditLogEntry;
use aegis_client::answers::bundle::{BundleAuthor, SaltedText};
use aegis_client::answers::cluster::{Member, NodeSettings};
use aegis_client::answers::drafts::Draft;
use aegis_client::answers::meetings::MeetingAnswer;
use aegis_client::answers::node::{ClusterStatus, NodeReading};
use aegis_client::answers::proposals::{
    Proposal, ProposalDraft, ProposalStepped, ProposalSubmitted,
};
use aegis_client::answers::shared::{SharedChangeRequest, SharedType};
use aegis_client::answers::spaces::CallerSpace;
use aegis_client::consent::DescribedDocument;
use aegis_client::crypto::claims::{AgentType, BallotAnswer, Step};
use aegis_client::crypto::secret::{BallotSeed, EncryptedBallot};
use aegis_client::crypto::{Committee, Digest, SecretKey};
use aegis_client::definitions::CertifiedDefinition;
use aegis_client::download::Download;
use aegis_client::encryption::{CommitteeSource, Encrypter};
use aegis_client::ledger::meetings::Replay;
use aegis_client::ledger::{
    Act, AgentId, AuditEntry, CheckedBallot, Document, Founding, FoundingFile, Genesis, Level,
    Name, Ordered, Principal, ProposalNo, SignerDefinition, SpaceId, Statement,
};
use aegis_client::proposing::{TieredDocument, TypedOption};
use aegis_client::readings::NodeReport;
use aegis_client::temporary::{TemporaryAgent, TemporaryAgents};
use aegis_client::{
    ActReceipt, Answer, AnswerStream, CheckedBallotForm, Client, ClientError, CommandKey,
    CommandKeyError, CommandKeys, CommandSigner, DraftClient, NewAgent, NodeAnswer, ProposingError,
    Registrar, ReportProgress, Reporter, Signer, TrustError, answering, committee_keys, download,
    encryption, home, others, proposing, readings, shared, temporary, trusted,
};
use aegis_verify::{
    AuditExportError, AuditVerifier, AuthorFault, Check, CheckFault, Checks, Epochs, MinutesFault,
    ProvenBundle, ProvenMinutes, VerifiedAuditLog, VerifyError,
};
use jiff::Timestamp;
use serde_json::Value;
use serde_json::value::RawValue;

struct OwnReporter;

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

// Programs create these structs with literals, so they cannot get more fields.
#[rustfmt::skip]
const _: fn(CommandKeys) = |CommandKeys { administrator_key, agent, default_administrator_key, default_registrar_key, is_agent_default, key, registrar_key }| ();

functions! {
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
}

fields! {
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
}

variants! {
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
}

const _: usize = proposing::DOCUMENT_BYTES_MAX;
const _: Duration = readings::PATIENCE;
const _: Level = temporary::LEVEL_OF_GUESTS;
const _: &str = temporary::STILL_REGISTERED;

mod paths {
    use aegis_client::answers::bundle::AUTHOR_SIGNATURE as _;
    use aegis_client::answers::cluster::{LIVE_SNAPSHOT as _, SETTINGS as _};
    use aegis_client::answers::meetings::{
        ATTENDANCE as _, BUNDLE as _, LIST as _, MINUTES as _, READ as _,
    };
    use aegis_client::answers::spaces::{OF_CALLER as _, SIZE as _};
}
