//! Proposals: their submission, the steps of their life cycle, and opening the vote, which fixes its terms.

mod cancelling;
pub(crate) mod completion;
mod counting;
mod prepare;
mod preview;
mod settings;
mod standing;
mod threshold;

use aegis_crypto::claims::{ProposalClaims, Step};
use aegis_crypto::{Digest, Jws, Typ};

use crate::authority::{
    OperationSpec, PermissionSubject, STATEMENT_BYTES_MAX, StatementClock, check_order_times, forbidden,
};
use crate::documents::{Approval, Deadline, Document, Electorate, ProposalSettings, read_document_text};
use crate::meetings::MeetingOpening;
use crate::memory::{Ledger, ProposalSpace, SpaceRecord, Voting};
use crate::refusals::{Reason, Receipt, Refusal};
use crate::rules::{Policy, RuleInput, SECRET_BALLOTS_MIN, VOTING_PERIOD_MAX_S};
use crate::tables::{
    AfterRestore, AgentSummary, ArchiveError, AuthorSignature, Change, CommandError, CommandResult, Elector,
    ElectorateRecord, FrozenTerms, IgnoredDelegations, ProposalRecord, Table, Transaction, key,
};
use crate::types::{
    AgentId, AuthorizedGroup, Category, EventKind, LedgerTime, Level, Method, Name, Outcome, PowerSource, Ppb,
    Principal, ProposalNo, ProposalType, Ratio, Role, Status,
};
use prepare::PreparedProposal;

/// The terms of confidence-weighted voting if the author chose it and the policy has another method.
pub(crate) const CONFIDENCE_THRESHOLD: Ratio = Ratio::per_mille(670);
pub(crate) const CONFIDENCE_ROUNDS: u32 = 5;
const CONFIDENCE_PARTICIPANTS: u64 = 3;

pub(crate) const PROPOSE: OperationSpec = OperationSpec::without_input(
    Level::One,
    "propose",
    "POST /proposals",
    AuthorizedGroup::Proposer,
    AfterRestore::Harmless,
    &["Submit a proposal"],
);

impl Ledger {
    /// Submits a proposal, and opens voting at once if the document asks for that.
    pub(crate) fn propose(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        text: &str,
        signature: Option<&str>,
    ) -> CommandResult {
        let PreparedProposal { mut record, opening, space, settings, windows, for_signer, item } =
            self.prepare(tx, principal, text, signature)?;
        let (no, digest) = (record.no, record.digest);
        if opening.is_some() {
            record.status = Status::Voting;
        }
        let status = record.status;
        self.enter_proposal(tx, &record, text, space, &settings);
        if let Some(jws) = signature.filter(|_| self.core.level.keeps_author_signatures()) {
            tx.put(no, &AuthorSignature(jws.to_owned()));
        }
        if let Some(admitted) = for_signer {
            self.enter_for_signer(tx, no, admitted);
        }
        if let Some(item) = item {
            self.enter_item(tx, item)?;
        }
        match opening {
            Some(opening) => {
                windows.store(tx);
                self.begin_voting(tx, record, opening)?;
                self.continue_series(tx, no, tx.time)?;
            }
            None => tx.put(no, &record),
        }
        Ok(Receipt::Proposed { proposal: no, status, created_at: tx.time, digest })
    }

    /// Stores a new proposal that has passed all checks, and adds an event.
    pub(crate) fn enter_proposal(
        &mut self,
        tx: &mut Transaction<'_>,
        record: &ProposalRecord,
        text: &str,
        space: Option<SpaceRecord>,
        settings: &ProposalSettings,
    ) {
        let no = record.no;
        self.core.proposals = no.0;
        tx.changes.push(Change { table: Table::Documents, key: key::proposal(no), value: Some(text.into()) });
        let space_id = space.as_ref().map(|space| space.id.clone());
        if let Some(mut space) = space {
            tx.put(no, &ProposalSpace(space.id.clone()));
            space.take_bytes(text.len());
            self.spaces.keep(tx, space);
        }
        if *settings != ProposalSettings::default() {
            tx.put(no, settings);
        }
        self.agenda.add(tx, record.clone(), space_id);
        self.count_status(None, record.status);
        self.add_event(
            tx,
            EventKind::ProposalCreated { proposal: no, author: record.author.clone(), status: record.status },
        );
    }

    /// Checks that the requester of an approval is the proposal's author, and that all named approvers can vote.
    fn check_approval(&self, author: &Principal, document: &Document) -> Result<(), Refusal> {
        let approval = Approval::read(&document.content)?;
        if approval.requester != author.to_string() {
            let (named, author) = (approval.requester, author.to_string());
            return Err(Refusal::mismatch("content.requester", named, author));
        }
        let Some(Electorate::Agents(asked)) = &document.electorate else {
            return Err(Refusal::invalid("type", Reason::FormOfApproval));
        };
        for id in asked {
            if *author == Principal::Agent(id.clone()) {
                return Err(Refusal::violation("approvers", Reason::RequesterApproves));
            }
            let agent = self.present_agent(id)?;
            let may_answer = agent.standing.may_vote() && agent.role > Role::Reader;
            if !may_answer || agent.is_guest() {
                let reason = Reason::CannotApprove(id.clone());
                return Err(Refusal::violation("approvers", reason));
            }
        }
        Ok(())
    }

    /// Checks that the author may propose: it is an administrator or an active agent. If there is a signature, it must
    /// be the agent's signature for this document. The node that received the proposal has verified it; in a cluster
    /// with a committee, every replica verifies it too.
    fn check_author(
        &self,
        principal: &Principal,
        signature: Option<&str>,
        digest: Digest,
        clock: StatementClock,
    ) -> Result<(), Refusal> {
        let author = match principal {
            Principal::Administrator => None,
            Principal::Agent(id) => Some(self.proposer(principal, id)?),
            Principal::System | Principal::Voters | Principal::Registrar => {
                return Err(forbidden(principal, Reason::Propose));
            }
        };
        let Some(jws) = signature else { return Ok(()) };
        let bad = |error| Refusal::bad_signature(&error);
        let statement = Jws::parse(jws, Typ::PROPOSAL, STATEMENT_BYTES_MAX).map_err(bad)?;
        let claims: ProposalClaims = self.core.level.claims(&statement).map_err(bad)?;
        let author = author.ok_or_else(|| forbidden(principal, Reason::SignProposal))?;
        let cluster = self.trust.cluster_id;
        if claims.aud != cluster {
            return Err(Refusal::mismatch("aud", claims.aud, cluster));
        }
        if claims.sub != author.id.as_str() {
            let signed: String = claims.sub.chars().take(80).collect();
            return Err(Refusal::mismatch("sub", signed, &author.id));
        }
        if claims.digest != digest {
            return Err(Refusal::mismatch("digest", claims.digest, digest));
        }
        if author.key_named(statement.kid()).is_none() {
            return Err(Refusal::other_key(*statement.kid(), *author.key.kid()));
        }
        check_order_times(claims.iat, claims.exp, clock)?;
        self.check_signature(&statement, author)
    }

    /// Returns an agent if it can submit proposals.
    pub(crate) fn proposer(&self, principal: &Principal, id: &AgentId) -> Result<&AgentSummary, Refusal> {
        let agent = self.present_agent(id)?;
        self.check_reader(principal, &[])?;
        if !agent.standing.may_propose() {
            let action = Reason::ProposeWhile(agent.standing);
            return Err(forbidden(principal, action));
        }
        Ok(agent)
    }

    /// Returns an agent unless it was removed or excluded permanently.
    pub(crate) fn present_agent(&self, id: &AgentId) -> Result<&AgentSummary, Refusal> {
        let agent = self.known_agent(id)?;
        if agent.standing.is_final() {
            return Err(Refusal::AgentRemoved { agent: id.clone() });
        }
        Ok(agent)
    }

    /// Returns an agent, even if it was removed.
    pub(crate) fn known_agent(&self, id: &AgentId) -> Result<&AgentSummary, Refusal> {
        self.agents.get(id).ok_or_else(|| Refusal::unknown_agent(id))
    }

    /// Checks the limit of open proposals for each author. It does not apply to administrators.
    fn check_open_proposals(&self, principal: &Principal, document: &Document, policy: &Policy) -> Result<(), Refusal> {
        let Principal::Agent(author) = principal else {
            return Ok(());
        };
        let own = |record: &&ProposalRecord| {
            let is_alike = (record.kind == ProposalType::Approval) == document.is_approval();
            record.author == *principal && (is_alike || !self.core.level.limits_approvals_apart())
        };
        let open = self.agenda.active().filter(own).count();
        let open = u64::try_from(open).unwrap_or(u64::MAX);
        if open < policy.open_proposals_per_author {
            return Ok(());
        }
        Err(Refusal::TooManyOpen { author: author.clone(), open, limit: policy.open_proposals_per_author })
    }

    /// Returns a group that the document names but that has no members. Its name is probably misspelt.
    fn empty_group(&self, document: &Document) -> Option<Name> {
        let Some(Electorate::Filter(filter)) = &document.electorate else {
            return None;
        };
        let is_empty = |group: &&Name| {
            let mut members = self.members_of(document.space.as_ref());
            !members.any(|agent| agent.is_in_any(std::slice::from_ref(group)))
        };
        filter.groups.iter().flatten().find(is_empty).cloned()
    }

    fn check_named_electors(&self, document: &Document) -> Result<(), Refusal> {
        if let Some(Electorate::Agents(agents)) = &document.electorate {
            for id in agents {
                if self.spaces.space_of(id).map(|space| &space.id) != document.space.as_ref() {
                    return Err(Refusal::unknown_agent(id));
                }
                let agent = self.present_agent(id)?;
                if !self.can_be_elector(agent) {
                    let detail = Reason::ElectorNotAttested(id.clone());
                    return Err(Refusal::violation("attested_electors", detail));
                }
            }
        }
        Ok(())
    }

    /// Changes a proposal's status at the request of its author or an administrator.
    pub(crate) fn take_step(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        no: ProposalNo,
        kind: Step,
    ) -> CommandResult {
        let record = match self.agenda.get(no) {
            Some(proposal) => proposal.record.clone(),
            None => tx.read::<ProposalRecord>(no)?.ok_or_else(|| Refusal::unknown_proposal(no))?,
        };
        if let Principal::Agent(id) = principal
            && self.core.level.refuses_steps_of_removed_agents()
        {
            self.present_agent(id)?;
        }
        self.check_step_in_meeting(tx, principal, &record, kind)?;
        let refused = Reason::ActOn { proposal: no, author: record.author.clone() };
        let who = OperationSpec::of_step(kind);
        self.require(tx, principal, who, PermissionSubject::Proposal(&record), refused)?;
        if matches!(kind, Step::Cancel | Step::Tally) {
            self.check_relay_does_not_end(tx, principal, &record)?;
        }
        if kind == Step::Cancel {
            self.check_may_cancel(tx, principal, &record)?;
            self.remove_item(tx, no)?;
        }
        if let (Step::Open, Status::Draft | Status::Review, Principal::Agent(id)) = (kind, record.status, principal)
            && self.core.level.expires_drafts_of_restricted_authors()
            && record.author == *principal
            && let Err(refusal) = self.proposer(principal, id)
        {
            self.check_turn(tx, &record)?;
            self.expire_unopened(tx, no, record.next_at.unwrap_or(tx.time), refusal)?;
            return Ok(Receipt::Stepped { proposal: no, status: Status::Expired });
        }
        self.carry_out_step(tx, record, kind)
    }

    /// Changes a proposal's status, without checking who asks for it.
    pub(crate) fn carry_out_step(
        &mut self,
        tx: &mut Transaction<'_>,
        record: ProposalRecord,
        kind: Step,
    ) -> CommandResult {
        let no = record.no;
        let illegal = Refusal::IllegalTransition { proposal: no, status: record.status, action: Reason::Stepped(kind) };
        let waits = self.awaits_certificate(&record);
        let is_withdrawable = record.kind == ProposalType::Approval && self.core.level.withdraws_approvals();
        let status = match (kind, record.status) {
            (Step::Review, Status::Draft) => self.review(tx, record)?,
            (Step::Open, Status::Draft | Status::Review) => {
                self.check_turn(tx, &record)?;
                self.open_voting(tx, record, None)?
            }
            (Step::Cancel, Status::Halted) if waits => {
                return Err(Refusal::NotCertified { proposal: no }.into());
            }
            // Validators may still object to the closing, and they look only at a proposal's last one.
            (Step::Cancel, Status::Approved) if is_withdrawable => {
                return Err(Refusal::NotCertified { proposal: no }.into());
            }
            (Step::Cancel, Status::Implementation) if is_withdrawable => {
                self.withdraw_approval(tx, record)?;
                Status::Cancelled
            }
            (Step::Cancel | Step::Execute, _) if is_withdrawable && record.executed_at.is_some() => {
                return Err(Refusal::ApprovalUsed { proposal: no }.into());
            }
            (Step::Cancel, Status::Approved | Status::Appealed | Status::Implementation)
                if self.is_signed_by_execution(tx, &record)? =>
            {
                self.withdraw_approval(tx, record)?;
                Status::Cancelled
            }
            (Step::Cancel, _) if self.key_stock.is_awaited_by(no) => self.cancel_waiting_vote(tx, record)?,
            // The ballots of a secret vote are being decrypted.
            (Step::Cancel, Status::Voting) if record.closed.is_some() => return Err(illegal.into()),
            (Step::Cancel, status) if status.is_active() => {
                self.close(tx, no, Outcome::Cancelled)?;
                Status::Cancelled
            }
            (Step::Cancel, Status::Halted) => {
                self.close_again(tx, record, Outcome::Cancelled, None)?;
                Status::Cancelled
            }
            (Step::Tally, status) => self.tally(tx, &record, status)?,
            (Step::Execute, Status::Approved | Status::Implementation) => self.acknowledge(tx, record)?,
            _ => return Err(illegal.into()),
        };
        Ok(Receipt::Stepped { proposal: no, status })
    }

    fn review(&mut self, tx: &mut Transaction<'_>, mut record: ProposalRecord) -> Result<Status, CommandError> {
        self.move_to(tx, &mut record, Status::Review);
        let space = tx.space_of(record.no)?;
        self.agenda.add(tx, record, space);
        Ok(Status::Review)
    }

    pub(crate) fn move_to(&mut self, tx: &mut Transaction<'_>, record: &mut ProposalRecord, status: Status) {
        assert!(record.status.leads_to(status), "no step leads from {} to {}", record.status.as_str(), status.as_str());
        self.count_status(Some(record.status), status);
        record.status = status;
        tx.put(record.no, record);
        self.add_event(tx, EventKind::ProposalUpdated { proposal: record.no, status });
    }

    pub(crate) fn open_voting(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        meeting: Option<&MeetingOpening<'_>>,
    ) -> Result<Status, CommandError> {
        let (text, document) = read_document_text(tx, record.no)?;
        let policy = self.policy_for(&document, record.category).clone();
        let setting = match meeting {
            Some(meeting) => VoteSetting::Meeting(meeting),
            None => self.setting_of(tx, &document, &record)?,
        };
        let settings = tx.read::<ProposalSettings>(record.no)?.unwrap_or_default();
        let opening = self.freeze(&record, &document, &settings, policy, tx.time, setting)?;
        self.check_removal_can_open(tx, &document, &opening.frozen)?;
        self.check_tiers(tx, &record, &document, &text)?.store(tx);
        let (no, planned) = (record.no, record.next_at.take());
        self.move_to(tx, &mut record, Status::Voting);
        self.begin_voting(tx, record, opening)?;
        self.continue_series(tx, no, planned.unwrap_or(tx.time))?;
        Ok(Status::Voting)
    }

    /// Returns the policy that a category has for a document. An owner can give a space a weaker policy, so the cluster's
    /// policy decides on the rules for meetings.
    pub(crate) fn policy_for(&self, document: &Document, category: Category) -> &Policy {
        let space =
            document.space.as_ref().filter(|_| !self.core.level.has_meetings() || document.meeting_rules().is_none());
        self.policy_in(space, category)
    }

    /// Returns the setting of a vote outside of a meeting.
    fn setting_of(
        &self,
        tx: &Transaction<'_>,
        document: &Document,
        record: &ProposalRecord,
    ) -> Result<VoteSetting<'static>, ArchiveError> {
        Ok(if self.is_for_deciders(tx, document, record.effect.as_ref())? {
            VoteSetting::Deciders
        } else {
            VoteSetting::Usual
        })
    }

    /// Computes all terms that are fixed when voting opens, without changing anything.
    fn freeze(
        &self,
        record: &ProposalRecord,
        document: &Document,
        settings: &ProposalSettings,
        policy: Policy,
        now: LedgerTime,
        setting: VoteSetting<'_>,
    ) -> Result<OpeningTerms, Refusal> {
        let by_deciders = matches!(setting, VoteSetting::Deciders);
        let (policy, meeting) = match setting {
            VoteSetting::Usual => (policy, None),
            VoteSetting::Deciders => (self.policy_of_deciders(policy), None),
            VoteSetting::Meeting(opening) => (opening.meeting.basis.rules.applied_to(policy), Some(opening)),
        };
        self.check_secret_vote(settings, document, &policy)?;
        self.check_threshold(document, &policy)?;
        let level = self.core.level;
        document.check_suspension(settings, level)?;
        let terms = settings.check_counting(document, &policy, level)?;
        let deadline = match meeting {
            Some(opening) => opening.deadline(&policy, now)?,
            None => round_ends(document, &policy, terms.max_rounds, now)?,
        };
        settings.check_standing(document, &policy, &terms, now)?;
        let category = record.category;
        let mut electorate = self.electorate(document, (document.kind, category), &policy, terms.power, now)?;
        if by_deciders {
            electorate = self.deciders_among(electorate)?;
        }
        let meeting = meeting.map(|opening| opening.call_roll(&mut electorate, settings.is_secret())).transpose()?;
        self.check_credits(document, &policy, &electorate)?;
        let mut min_participants = terms.min_participants;
        if settings.is_secret() {
            min_participants = min_participants.max(SECRET_BALLOTS_MIN);
        }
        let delegators = electorate.electors.iter().filter(|it| it.delegate.is_some());
        let ignored_delegations = if settings.is_secret() && level.counts_ignored_delegations() {
            u64::try_from(delegators.count()).unwrap_or(u64::MAX)
        } else {
            0
        };
        if level.has_elector_rights() && matches!(setting, VoteSetting::Usual) && settings.signer.is_none() {
            let default = document.plain_form();
            let by_default = ((document.kind, category) != default)
                .then(|| self.electorate(document, default, &policy, terms.power, now));
            electorate.mark_ignored_delegates(by_default.transpose()?, settings.is_secret());
        }
        if settings.is_secret() || settings.signer.is_some() {
            for elector in &mut electorate.electors {
                elector.delegate = None;
            }
        }
        let electorate_size = u64::try_from(electorate.electors.len()).unwrap_or(u64::MAX);
        if electorate_size < min_participants {
            let (found, min) = (electorate_size, min_participants);
            let is_secret_rule = min > terms.min_participants;
            let too_small = if is_secret_rule && self.core.level.names_minimum_of_secret_votes() {
                Reason::SecretElectorateTooSmall { found, min }
            } else {
                Reason::ElectorateTooSmall { found, min }
            };
            let detail = self.empty_group(document).map(Reason::EmptyGroup).unwrap_or(too_small);
            return Err(Refusal::violation("min_participants", detail));
        }
        if self.core.level.requires_eligible_voters() {
            self.check_somebody_may_vote(&electorate, &policy, terms.power)?;
        }
        let joint_key = if settings.is_secret() { Some(self.ready_key()?) } else { None };
        let terms = FrozenTerms::without_electorate(document, settings, &terms, policy, now, deadline);
        let critical = category == Category::Critical;
        let mut frozen = FrozenTerms { critical, electorate_size, joint_key, meeting, ..terms };
        frozen.add_safeguards(document, level);
        if let Some(rights) = frozen.safeguards.as_mut().and_then(|it| it.rights.as_mut()) {
            rights.ignores_delegations = electorate.electors.iter().any(|it| it.ignored_delegate.is_some());
        }
        frozen.deadline = deadline.max(now.plus_ms(frozen.round_ms_min(false)));
        frozen.set_electorate(&electorate, document.quorum);
        frozen.voting_digest = frozen.binding(record.digest);
        Ok(OpeningTerms { frozen, electorate, by_deciders, ignored_delegations })
    }

    /// Checks that at least one elector can vote. Otherwise the proposal would stay open until its deadline without a
    /// decision.
    fn check_somebody_may_vote(
        &self,
        electorate: &ElectorateRecord,
        policy: &Policy,
        power: PowerSource,
    ) -> Result<(), Refusal> {
        let electors = || electorate.electors.iter();
        if !electors().any(|elector| elector.power > Ppb(0)) {
            let reason = Reason::NobodyHasPower(power);
            return Err(Refusal::violation("electorate", reason));
        }
        let floor = policy.awareness_floor;
        let is_aware = |elector: &Elector| {
            let agent = self.agents.get(&elector.id);
            agent.is_some_and(|agent| agent.reaches(floor))
        };
        if !electors().any(is_aware) {
            let reason = Reason::NobodyAware { floor };
            return Err(Refusal::violation("awareness_floor", reason));
        }
        Ok(())
    }

    fn begin_voting(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        opening: OpeningTerms,
    ) -> Result<(), ArchiveError> {
        let OpeningTerms { frozen, electorate, by_deciders, ignored_delegations } = opening;
        let no = record.no;
        if by_deciders {
            Self::mark_for_deciders(tx, no);
        }
        if ignored_delegations > 0 {
            tx.put(no, &IgnoredDelegations(ignored_delegations));
        }
        self.await_verdict(tx, no);
        record.frozen = Some(frozen.clone());
        tx.put(no, &record);
        tx.put_electorate(no, &electorate.electors, self.core.level)?;
        self.use_key(tx, no, record.round, &frozen);
        let hides_answers = self.begin_hiding(tx, no, &frozen)?;
        let voting = Voting::new(frozen, &electorate, record.earlier_ballots, hides_answers);
        tx.put(no, &voting.poll.tally());
        self.agenda.begin_voting(record, voting);
        Ok(())
    }

    /// Closes voting now, if the policy allows that. Returns the proposal's status, also if voting was already closed.
    fn tally(
        &mut self,
        tx: &mut Transaction<'_>,
        record: &ProposalRecord,
        status: Status,
    ) -> Result<Status, CommandError> {
        let frozen = record.frozen.as_ref();
        let may_close = |frozen: &FrozenTerms| frozen.policy.tally_closes && frozen.joint_key.is_none();
        if !frozen.is_some_and(may_close) {
            return Err(Refusal::violation("tally", Reason::NoTally).into());
        }
        if status == Status::Voting {
            self.close_round(tx, record.no)?;
        }
        let record = tx.read::<ProposalRecord>(record.no)?;
        Ok(record.map_or(status, |record| record.status))
    }
}

/// The setting in which a vote opens.
#[derive(Clone, Copy)]
enum VoteSetting<'m> {
    Usual,
    /// Only the cluster's deciders vote.
    Deciders,
    Meeting(&'m MeetingOpening<'m>),
}

/// The terms that are fixed when voting opens.
pub(crate) struct OpeningTerms {
    frozen: FrozenTerms,
    electorate: ElectorateRecord,
    /// Whether only the cluster's deciders vote.
    by_deciders: bool,
    ignored_delegations: u64,
}

/// The terms of a vote that follow from the policy and the author's choices.
pub(crate) struct OpeningRules {
    pub(crate) method: Method,
    pub(crate) threshold: Ratio,
    pub(crate) power: PowerSource,
    pub(crate) max_rounds: u32,
    min_participants: u64,
}

impl OpeningRules {
    pub(crate) fn of(policy: &Policy, document: &Document, level: Level) -> Result<Self, Refusal> {
        if document.is_approval() {
            return Ok(Self {
                method: Method::KOfN,
                threshold: policy.threshold,
                power: PowerSource::Equal,
                max_rounds: 1,
                min_participants: 1,
            });
        }
        let method = document.method.unwrap_or(policy.method);
        let own = Self {
            method,
            threshold: policy.threshold,
            // A good record gives no say over the ledger or its members.
            power: Some(policy.power)
                .filter(|power| *power != PowerSource::Record || document.is_question())
                .unwrap_or(PowerSource::Equal),
            max_rounds: policy.max_rounds,
            min_participants: policy.min_participants,
        };
        let mut terms = if method == Method::ConfidenceWeighted && method != policy.method {
            Self {
                threshold: CONFIDENCE_THRESHOLD,
                power: PowerSource::Reputation,
                max_rounds: CONFIDENCE_ROUNDS,
                min_participants: policy.min_participants.max(CONFIDENCE_PARTICIPANTS),
                ..own
            }
        } else if method != policy.method && level.methods_set_thresholds() {
            let of_method = method.own_threshold().unwrap_or(own.threshold);
            Self { threshold: own.threshold.max(of_method), ..own }
        } else {
            own
        };
        terms.threshold = document.threshold.unwrap_or(terms.threshold);
        let least = policy.quorum_minimum;
        if let Some(asked) = document.quorum.filter(|asked| *asked < least) {
            let detail = Reason::QuorumOfPolicy { least, asked };
            return Err(Refusal::violation("quorum", detail));
        }
        if let Some(rounds) = document.max_rounds {
            if rounds > terms.max_rounds {
                let max = terms.max_rounds;
                let detail = Reason::RoundsOfPolicy { max, rounds };
                return Err(Refusal::violation("max_rounds", detail));
            }
            terms.max_rounds = rounds;
        }
        Ok(terms)
    }
}

pub(crate) fn check_ethics(policy: &Policy, document: &Document, text: &str, level: Level) -> Result<(), Refusal> {
    let subject =
        RuleInput { kind: document.kind, action: document.action.as_deref(), evidence: document.evidence, text, level };
    policy.rules.iter().try_for_each(|rule| rule.check(&subject))
}

/// Returns the end of the first round if voting opens now. All `rounds` rounds have the same length.
pub(crate) fn round_ends(
    document: &Document,
    policy: &Policy,
    rounds: u32,
    now: LedgerTime,
) -> Result<LedgerTime, Refusal> {
    let until = voting_ends(document, policy, rounds, now)?;
    let period_ms = until.since_ms(now).checked_div(u64::from(rounds));
    Ok(now.plus_ms(period_ms.unwrap_or(0)))
}

/// Returns the end of the last of `rounds` rounds if voting opens now.
fn voting_ends(document: &Document, policy: &Policy, rounds: u32, now: LedgerTime) -> Result<LedgerTime, Refusal> {
    let deadline = match document.deadline {
        Deadline::At(deadline) => deadline,
        Deadline::After(seconds) => now.plus_s(seconds),
        Deadline::Policy => now.plus_s(policy.voting_period_s),
    };
    let (earliest, latest) =
        (now.plus_s(policy.voting_period_min_s.saturating_mul(rounds.into())), now.plus_s(VOTING_PERIOD_MAX_S));
    if (earliest..=latest).contains(&deadline) {
        return Ok(deadline);
    }
    let detail = Reason::Deadline { deadline, policy: policy.name.clone(), rounds, earliest, latest };
    Err(Refusal::violation("voting_period", detail))
}

#[cfg(test)]
mod tests;
