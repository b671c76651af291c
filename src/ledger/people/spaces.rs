//! Spaces: separate groups of agents in one cluster.
//!
//! Everything that existed before the first space was created belongs to the space `default`. The id of an agent in
//! another space begins with the space's id: `<space>.<rest>`. So every signed statement that names an agent also shows
//! its space, and no leader can let it vote in another one. A proposal's document contains its space. Agents cannot see
//! other spaces: to them, the proposals and agents there do not exist.

use aegis_crypto::Hasher;

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, Subject, forbidden, input};
use crate::documents::{Ballot, Document};
use crate::memory::{ErasureSubject, Ledger, Quota, SpaceRecord};
use crate::refusals::{DeletionFault, Limit, Reason, Receipt, Refusal};
use crate::rules::Policy;
use crate::tables::{
    AfterRestore, AgentSummary, ArchiveError, CommandError, CommandResult, Effect, Transaction, UndoRecord,
};
use crate::types::{
    AgentId, AuthorizedGroup, Category, DEFAULT_SPACE, LedgerTime, Level, Name, Principal, Role, SpaceId,
};

/// The maximum number of spaces in a cluster.
pub const SPACES_MAX: usize = 10_000;
const MEGABYTE: u64 = 1_000_000;
const DAY_MS: u64 = 86_400_000;
/// The size that is counted for the statement of a hidden ballot.
const HIDDEN_BALLOT_BYTES: usize = 1_000;
/// The longest justification that a full space accepts. Voters must be able to give a short one: if ballots are weighed
/// by confidence, a ballot without a justification costs reputation.
const SHORT_REASON_BYTES: usize = 1_000;

input! {
    /// Create a space
    ///
    /// A space has its own members and proposals, which members of other spaces cannot see.
    CreateSpace {
        /// The name of the space.
        space: Name,
        /// Whether everybody can read the content of the space.
        public: bool,
    }
}

impl Operation for CreateSpace {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Two,
        "create_space",
        "POST /spaces",
        AuthorizedGroup::Operator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::CreateSpaces)?;
        let Self { space: name, public } = self;
        if name.as_str() == DEFAULT_SPACE || ledger.spaces.named(&name).is_some() {
            return Err(Refusal::invalid("space", Reason::SpaceExists(name)).into());
        }
        if ledger.spaces.present().count() >= SPACES_MAX {
            let reason = Reason::Spaces { max: SPACES_MAX };
            return Err(Refusal::violation("spaces_max", reason).into());
        }
        // The id depends on the audit log, so nobody can know it in advance, and no agent can have an id that begins
        // with it.
        let digest = Hasher::tagged("aegis/space/1").bytes(ledger.core.audit_head.as_bytes()).u64(tx.index.0).finish();
        let id = digest.to_string().chars().take(SpaceId::CHARS).collect();
        let space = SpaceRecord { is_public: public, ..SpaceRecord::new(SpaceId::drawn(id), name, tx.time) };
        tx.record_space(&space.id);
        ledger.fix_residents(tx);
        ledger.spaces.keep(tx, space);
        ledger.core.spaces = ledger.core.spaces.saturating_add(1);
        Ok(Receipt::Done)
    }
}

input! {
    /// Set the limits of a space
    ///
    /// If you leave out a limit, the space has no such limit.
    LimitSpace {
        /// The space.
        space: Name,
        /// The largest number of members.
        members: Option<u32>,
        /// The largest number of undecided proposals.
        open_proposals: Option<u32>,
        /// The largest number of ballots in a day (UTC).
        ballots_a_day: Option<u32>,
        /// The largest size of all documents and ballots together, in megabytes.
        megabytes: Option<u32>,
    }
}

impl Operation for LimitSpace {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Two,
        "limit_space",
        "POST /spaces/{id}/quota",
        AuthorizedGroup::Operator,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::LimitSpaces)?;
        let mut space = ledger.named_space(&self.space)?.clone();
        space.quota = Quota {
            members: self.members,
            open_proposals: self.open_proposals,
            ballots_a_day: self.ballots_a_day,
            megabytes: self.megabytes,
        };
        tx.record_space(&space.id);
        ledger.spaces.keep(tx, space);
        Ok(Receipt::Done)
    }
}

input! {
    /// Choose a policy for a space
    ///
    /// The space then uses another of the cluster's policies for one category of proposals.
    ChoosePolicy {
        /// The space.
        space: Name,
        /// The category.
        category: Category,
        /// The policy's name. Without it, the space uses the cluster's policy for the category again.
        policy: Option<Name>,
    }
}

impl Operation for ChoosePolicy {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Two,
            "choose_policy",
            "POST /spaces/{id}/policies",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { space, category, policy } = self;
        let found = ledger.spaces.named(&space).cloned();
        let about = match &found {
            Some(space) => PermissionSubject::Space(Some(&space.id)),
            None => PermissionSubject::Nothing,
        };
        Self::admit(ledger, tx, caller, about, Reason::ChoosePolicies)?;
        let mut space = found.ok_or_else(|| unknown(&space))?;
        match policy {
            Some(policy) if ledger.policies.get(&policy).is_none() => {
                return Err(Refusal::invalid("policy", Reason::NoSuchPolicy(policy)).into());
            }
            Some(policy) => drop(space.policies.insert(category, policy)),
            None => drop(space.policies.remove(&category)),
        }
        tx.record_space(&space.id);
        ledger.spaces.keep(tx, space);
        Ok(Receipt::Done)
    }
}

input! {
    /// Give an agent a role
    ///
    /// The role applies in the agent's space: `reader`, `member`, `manager` or `owner`.
    GrantRole {
        /// The agent.
        agent: AgentId,
        /// The role.
        role: Role,
    }
}

impl Operation for GrantRole {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Two,
            "grant_role",
            "POST /agents/{id}/role",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent: id, role } = self;
        Self::admit(ledger, tx, caller, PermissionSubject::Agent(&id), Reason::GrantRoles)?;
        let mut record = ledger.agent_record(tx, &id)?;
        ledger.note_special_rights(tx, &id)?;
        record.role = role;
        ledger.store_agent(tx, &record);
        if ledger.core.level.records_departures() {
            ledger.review_right_to_vote(tx, &id)?;
        } else if ledger.core.level.ignores_lapsed_approvals() {
            ledger.review_approvals_of(tx, &id)?;
        }
        Ok(Receipt::Done)
    }
}

pub(crate) fn unknown(space: &Name) -> Refusal {
    Refusal::invalid("space", Reason::NoSuchSpace(space.clone()))
}

impl Ledger {
    pub(crate) fn named_space(&self, name: &Name) -> Result<&SpaceRecord, Refusal> {
        self.spaces.named(name).ok_or_else(|| unknown(name))
    }

    /// Records that a command concerns an agent, and so the agent's space.
    pub(crate) fn record_space_of(&self, tx: &mut Transaction<'_>, agent: &AgentId) {
        if let Some(space) = self.spaces.space_of(agent) {
            tx.record_space(&space.id);
        }
    }

    /// Refuses commands of readers, unless they concern only the reader itself.
    pub(crate) fn check_reader(&self, by: &Principal, subjects: &[Subject]) -> Result<(), Refusal> {
        let Principal::Agent(id) = by else {
            return Ok(());
        };
        let is_itself = |subject: &Subject| matches!(subject, Subject::Agent(agent) if agent == id);
        let is_for_itself = !subjects.is_empty() && subjects.iter().all(is_itself);
        let reads = |agent: &AgentSummary| agent.role == Role::Reader;
        if !is_for_itself && self.agents.get(id).is_some_and(reads) {
            Err(forbidden(by, Reason::ActAsReader))
        } else {
            Ok(())
        }
    }

    /// Refuses commands that concern an agent or a proposal of another space, as if these did not exist.
    pub(crate) fn check_space(
        &self,
        tx: &mut Transaction<'_>,
        by: &Principal,
        subjects: &[Subject],
    ) -> Result<(), CommandError> {
        if self.spaces.is_empty() {
            return Ok(());
        }
        let caller = by.agent().and_then(|id| self.agents.get(id));
        let own = caller.map(|caller| self.spaces.space_of(&caller.id).map(|space| &space.id));
        if let (Some(Some(space)), Some(caller)) = (own, caller) {
            tx.record_space(space);
            if self.spaces.is_deleted(Some(space)) {
                return Err(Refusal::unknown_agent(&caller.id).into());
            }
        }
        for subject in subjects {
            let space = match subject {
                Subject::Agent(id) => self.spaces.space_of(id).map(|space| space.id.clone()),
                Subject::Proposal(no) => tx.space_of(*no)?,
            };
            if own.is_some_and(|own| own != space.as_ref()) || self.spaces.is_deleted(space.as_ref()) {
                return Err(match subject {
                    Subject::Agent(id) => Refusal::unknown_agent(id),
                    Subject::Proposal(no) => Refusal::unknown_proposal(no),
                }
                .into());
            }
            if let Some(space) = &space {
                tx.record_space(space);
            }
        }
        Ok(())
    }

    /// Returns the space that a document names. It must be the author's space.
    pub(crate) fn space_for(&self, author: &Principal, document: &Document) -> Result<Option<&SpaceRecord>, Refusal> {
        let named = document.space.as_ref();
        match author {
            Principal::Agent(id) => {
                let own = self.spaces.space_of(id);
                let own_id = own.map(|space| &space.id);
                if own_id != named {
                    let reason = Reason::OwnSpace(own_id.cloned());
                    return Err(Refusal::invalid("space", reason));
                }
                Ok(own)
            }
            Principal::System | Principal::Administrator | Principal::Voters | Principal::Registrar => named
                .map(|id| {
                    let space = self.spaces.get(id);
                    space.ok_or_else(|| Refusal::invalid("space", Reason::NoSuchSpaceId))
                })
                .transpose(),
        }
    }

    /// Refuses effects of a space's decision on anything outside the space.
    pub(crate) fn check_effect_in(
        &self,
        tx: &Transaction<'_>,
        space: &SpaceRecord,
        effect: Option<&Effect>,
    ) -> Result<(), CommandError> {
        let sets_parameters = |of| {
            let undo = tx.read::<UndoRecord>(of)?;
            Ok::<_, ArchiveError>(undo.is_some_and(|undo| matches!(undo.effect, Effect::ParameterChange(_))))
        };
        match effect {
            None | Some(Effect::MeetingRules(_) | Effect::ParameterChange(_)) => Ok(()),
            Some(Effect::Rollback(of)) if sets_parameters(*of)? => Ok(()),
            Some(Effect::Standing(id, _)) if self.spaces.space_of(id).is_some_and(|of| of.id == space.id) => Ok(()),
            Some(Effect::Parameters(_)) if self.core.level.has_versions() => {
                Err(Refusal::violation("space", crate::refusals::ParameterFault::FormOfDefault.into()).into())
            }
            Some(_) => Err(Refusal::violation("space", Reason::OfTheCluster).into()),
        }
    }

    /// Returns the policy that a space uses for a category.
    pub(crate) fn policy_in(&self, space: Option<&SpaceId>, category: Category) -> &Policy {
        let space = space.and_then(|id| self.spaces.get(id));
        self.policies.chosen(space, category)
    }

    /// Refuses a new agent if the space already has the maximum number of members.
    pub(crate) fn check_members(&self, id: &AgentId) -> Result<(), Refusal> {
        match self.spaces.space_of(id) {
            Some(space) => self.check_is_open(space).and(within(Limit::Members, space.quota.members, space.members)),
            None => Ok(()),
        }
    }

    /// Refuses new members and proposals from the order to delete a space on.
    pub(crate) fn check_is_open(&self, space: &SpaceRecord) -> Result<(), Refusal> {
        let order = self.erasures.open_for(&ErasureSubject::Space(space.id.clone()));
        if space.is_deleted || order.is_some() {
            Err(Refusal::violation("space", DeletionFault::Closed.into()))
        } else {
            Ok(())
        }
    }

    /// Refuses a new proposal if the space has reached a limit. Nobody can use up another author's only open proposal.
    pub(crate) fn check_proposals_in(
        &self,
        space: &SpaceRecord,
        author: &Principal,
        bytes: usize,
    ) -> Result<(), CommandError> {
        self.check_is_open(space)?;
        if let Some(max) = space.quota.open_proposals {
            let open = u32::try_from(self.agenda.active_in(&space.id).count()).unwrap_or(u32::MAX);
            let is_first = self.agenda.active_in(&space.id).all(|record| record.author != *author);
            if !(is_first && max > 0 && self.core.level.keeps_room_for_first_proposals()) {
                within(Limit::OpenProposals, Some(max), open)?;
            }
        }
        Ok(space.check_room(bytes)?)
    }

    /// Refuses a ballot if the voter's space has reached a limit. `bytes` is the size that is counted for the ballot,
    /// and `last` is when the voter last voted on the proposal. A member's first ballot of a day on a proposal is
    /// always accepted, so nobody can use up the votes of others. Only a long justification can still be refused.
    pub(crate) fn check_ballot_in(
        &self,
        voter: &AgentId,
        ballot: &Ballot,
        bytes: usize,
        last: Option<LedgerTime>,
        now: LedgerTime,
    ) -> Result<(), Refusal> {
        let Some(space) = self.spaces.space_of(voter) else {
            return Ok(());
        };
        let is_first_today = last.is_none_or(|last| day(last) != day(now));
        if is_first_today && self.core.level.keeps_room_for_first_ballots() {
            let room = space.check_room(bytes);
            let reason_len = ballot.justification.as_ref().map_or(0, String::len);
            return match space.quota.megabytes.filter(|_| room.is_err()) {
                Some(max) if reason_len > SHORT_REASON_BYTES => {
                    let reason = Reason::NoRoomForReasons { max };
                    Err(Refusal::violation("quota", reason))
                }
                _ => Ok(()),
            };
        }
        let today = space.ballots_on_day_of(now);
        within(Limit::Ballots, space.quota.ballots_a_day, today)?;
        space.check_room(bytes)
    }

    /// Returns the number of bytes that a ballot adds to its space's size. It must not depend on a hidden answer:
    /// members see the size, and a statement with `against` is longer than one with `for`.
    pub(crate) fn bytes_of(&self, ballot: &Ballot, hides_answers: bool) -> usize {
        let reason = ballot.justification.as_ref().filter(|_| self.core.level.counts_justification_sizes());
        self.counted_bytes(ballot.jws.len(), reason.map_or(0, String::len), hides_answers)
    }

    pub(crate) fn counted_bytes(&self, jws_len: usize, reason_len: usize, hides_answers: bool) -> usize {
        let reason_len = self.core.level.size_of_reason(reason_len, hides_answers);
        let statement_len = if hides_answers { HIDDEN_BALLOT_BYTES } else { jws_len };
        statement_len.saturating_add(reason_len)
    }
}

impl SpaceRecord {
    /// Refuses data of this size if the space has no room for it.
    pub(crate) fn check_room(&self, bytes: usize) -> Result<(), Refusal> {
        let used = self.bytes.saturating_add(as_u64(bytes)) / MEGABYTE;
        let used = u32::try_from(used).unwrap_or(u32::MAX);
        within(Limit::Megabytes, self.quota.megabytes, used)
    }

    /// Adds the size of a document or a ballot.
    pub(crate) fn take_bytes(&mut self, bytes: usize) {
        self.bytes = self.bytes.saturating_add(as_u64(bytes));
    }

    /// Subtracts the size of an erased text.
    pub(crate) fn free_bytes(&mut self, bytes: usize) {
        self.bytes = self.bytes.saturating_sub(as_u64(bytes));
    }

    /// Returns the number of ballots on the day of `now`. Only the number for the day of the last ballot is stored, so
    /// the result is 0 for all other days.
    pub const fn ballots_on_day_of(&self, now: LedgerTime) -> u32 {
        if self.day == day(now) { self.ballots } else { 0 }
    }

    /// Adds a ballot.
    pub(crate) fn take_ballot(&mut self, now: LedgerTime, bytes: usize) {
        if self.day != day(now) {
            (self.day, self.ballots) = (day(now), 0);
        }
        self.ballots = self.ballots.saturating_add(1);
        self.take_bytes(bytes);
    }
}

const fn day(time: LedgerTime) -> u64 {
    time.0 / DAY_MS
}

fn as_u64(bytes: usize) -> u64 {
    u64::try_from(bytes).unwrap_or(u64::MAX)
}

/// Refuses another item if the limit is reached.
fn within(what: Limit, most: Option<u32>, found: u32) -> Result<(), Refusal> {
    match most {
        Some(max) if found >= max => Err(Refusal::violation("quota", Reason::Quota { what, max })),
        _ => Ok(()),
    }
}
