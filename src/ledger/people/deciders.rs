//! Deciders: the agents who vote on decisions that affect all spaces, such as those on the committee, on policies and
//! on agents in other spaces.
//!
//! More than half of the administrators name the deciders by signing the same list. Later the deciders can change the
//! list by a decision. Administrators can replace it too, but only after seven days, in which the deciders can refuse
//! the new list. Otherwise a thief of the operator's folder, which contains the administrators' keys, could replace the
//! committee.
//!
//! Until deciders are named, all agents of the space `default` decide. If the cluster has other spaces, only those
//! agents decide who were in `default` when level 3 began or the first other space was created, whichever was later.
//! If the genesis document lists deciders, nobody decides until all of them can vote.

use std::collections::BTreeMap;

use aegis_crypto::{Jws, Typ};

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, STATEMENT_BYTES_MAX, input, written};
use crate::documents::Document;
use crate::memory::{DeciderList, DecidersRecord, Ledger, NextDeciders, SignedDeciderList};
use crate::refusals::{ParameterFault, Reason, Receipt, Refusal};
use crate::rules::Policy;
use crate::tables::{
    AfterRestore, Archive, ArchiveError, CommandError, CommandResult, Effect, ElectorateRecord, ProposalRecord, Table,
    Tally, Transaction, UndoRecord, key,
};
use crate::types::{AgentId, AgentNo, AuthorizedGroup, LedgerTime, Level, PowerSource, Ppb, ProposalNo};

/// The time in seconds before a list by administrators takes effect, and before a key counts that somebody else has
/// added to a decider.
pub(crate) const OBJECTION_S: u64 = 7 * 86_400;
/// The maximum number of refusals that a list needs to be dropped, even if far more agents decide.
const REFUSALS_MAX: usize = 1_000;
/// The minimum number of electors in a cluster with several spaces while no deciders are named.
const RESIDENTS_MIN: usize = 3;
/// The number of electors who must vote in a cluster with several spaces while no deciders are named.
const RESIDENTS_VOTING_MIN: u64 = 2;

input! {
    /// Name the agents who vote on decisions that affect all spaces
    ///
    /// These agents are the deciders. They vote on changes of the committee, of policies, parameters and modules, and
    /// on measures against agents of other spaces. More than half of them must vote.
    ///
    /// More than half of the administrators must sign the same list. In a cluster without proposals it takes effect at
    /// once, otherwise after seven days, unless more than half of the present deciders refuse it.
    NameDeciders {
        /// The deciders, who must be agents of the space `default`.
        deciders: Vec<AgentId>,
    }
}

impl Operation for NameDeciders {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Three,
        "name_deciders",
        "POST /deciders",
        AuthorizedGroup::Administrator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::NameDeciders)?;
        let document = written(&BTreeMap::from([(Self::DECLARED.name, &self)]));
        let mut deciders = self.deciders;
        deciders.sort_unstable();
        ledger.check_deciders(&deciders)?;
        let mut record = ledger.deciders.clone();
        let signed = caller.statement.map(|statement| SignedDeciderList::read(statement, document)).transpose()?;
        let mut naming = record.take_unsigned(&deciders, signed.as_ref());
        if let Some(same) = record.newest().filter(|newest| newest.deciders == deciders) {
            same.add(signed);
            ledger.store_deciders(tx, record);
            return Ok(Receipt::Done);
        }
        naming.add(signed);
        // Without a committee the token of one administrator is enough.
        let needed = match ledger.committee {
            Some(_) => (ledger.trust.administrators.len() / 2).saturating_add(1),
            None => 0,
        };
        if naming.statements.len() < needed {
            record.unsigned.push(naming);
        } else if ledger.core.proposals == 0 {
            record.next = None;
            record.named = Some(naming);
        } else {
            record.next = Some(NextDeciders { naming, from: tx.time.plus_s(OBJECTION_S), refused_by: Vec::new() });
        }
        ledger.store_deciders(tx, record);
        Ok(Receipt::Done)
    }
}

input! {
    /// Object to a new list of deciders before it takes effect
    ///
    /// Deciders are the agents who vote on decisions that affect all spaces. If more than half of the present deciders
    /// object, the list that the administrators have named is dropped.
    RefuseDeciders {}
}

impl Operation for RefuseDeciders {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Three,
        "refuse_deciders",
        "POST /deciders/refusal",
        AuthorizedGroup::Decider,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::RefuseDeciders)?;
        let id = caller.agent(Reason::RefuseDeciders)?;
        let mut record = ledger.deciders.clone();
        let next = record.next.as_mut().ok_or_else(|| Refusal::violation("deciders", Reason::NoNewDeciders))?;
        // Agents who have refused the list may have been replaced as deciders.
        next.refused_by.retain(|agent| ledger.decides(agent));
        if !next.refused_by.contains(id) {
            next.refused_by.push(id.clone());
        }
        if next.refused_by.len() >= ledger.refusals_needed(&next.refused_by) {
            record.next = None;
        }
        ledger.store_deciders(tx, record);
        Ok(Receipt::Done)
    }
}

impl DeciderList {
    const fn of(deciders: Vec<AgentId>) -> Self {
        Self { deciders, statements: Vec::new(), proposal: None }
    }

    /// Adds an administrator's signature. It replaces an earlier one of the same administrator.
    fn add(&mut self, signed: Option<SignedDeciderList>) {
        if let Some(signed) = signed {
            self.statements.retain(|other| other.kid != signed.kid);
            self.statements.push(signed);
        }
    }
}

impl SignedDeciderList {
    fn read(statement: &str, document: String) -> Result<Self, Refusal> {
        let read = Jws::parse(statement, Typ::COMMAND, STATEMENT_BYTES_MAX);
        let read = read.map_err(|error| Refusal::bad_signature(&error))?;
        Ok(Self { kid: *read.kid(), statement: statement.to_owned(), document })
    }
}

impl DecidersRecord {
    /// Removes the pending list with these deciders from the record and returns it, or returns a new list. Also removes
    /// the administrator's signatures from all other pending lists, since an administrator supports only one list at a
    /// time.
    fn take_unsigned(&mut self, deciders: &[AgentId], signed: Option<&SignedDeciderList>) -> DeciderList {
        for naming in &mut self.unsigned {
            let is_other = |other: &SignedDeciderList| signed.is_none_or(|signed| signed.kid != other.kid);
            naming.statements.retain(is_other);
        }
        self.unsigned.retain(|naming| !naming.statements.is_empty());
        let pending = self.unsigned.iter().position(|naming| naming.deciders == deciders);
        match pending {
            Some(index) => self.unsigned.remove(index),
            None => DeciderList::of(deciders.to_vec()),
        }
    }

    /// Returns the list that is going to take effect or, without one, the current list.
    fn newest(&mut self) -> Option<&mut DeciderList> {
        match &mut self.next {
            Some(next) => Some(&mut next.naming),
            None => self.named.as_mut(),
        }
    }

    /// The named deciders, or `None` if none are named.
    pub fn list(&self) -> Option<&[AgentId]> {
        self.named.as_ref().map(|named| named.deciders.as_slice())
    }

    /// The number of deciders who must vote, or `None` if all agents of `default` decide.
    pub fn voting_min(&self) -> Option<u64> {
        match (self.list(), self.residents) {
            (Some(named), _) => {
                let named = u64::try_from(named.len()).unwrap_or(u64::MAX);
                Some((named / 2).saturating_add(1))
            }
            (None, Some(_)) => Some(RESIDENTS_VOTING_MIN),
            (None, None) => None,
        }
    }

    /// Fails if this number of deciders who can vote is too small for a decision.
    pub(crate) fn check_number(&self, found: usize) -> Result<(), Refusal> {
        if self.named.is_none() && found < RESIDENTS_MIN {
            let reason = Reason::DecidersMissing { found };
            return Err(Refusal::violation("deciders", reason));
        }
        let needed = self.voting_min().unwrap_or(0);
        if u64::try_from(found).unwrap_or(u64::MAX) < needed {
            let reason = Reason::DecidersGone { found, needed };
            return Err(Refusal::violation("deciders", reason));
        }
        Ok(())
    }

    /// Returns true if an agent of the space `default` is a decider, regardless of its standing.
    pub(crate) fn includes(&self, id: &AgentId, no: AgentNo) -> bool {
        match (self.list(), self.residents) {
            (Some(named), _) => named.contains(id),
            (None, residents) => residents.is_none_or(|last| no <= last),
        }
    }
}

impl Ledger {
    /// The record of the deciders.
    pub const fn deciders(&self) -> &DecidersRecord {
        &self.deciders
    }

    fn store_deciders(&mut self, tx: &mut Transaction<'_>, record: DecidersRecord) {
        tx.put((), &record);
        self.deciders = record;
    }

    /// Lets the next list of deciders take effect if its time has come.
    pub(crate) fn advance_deciders(&mut self, tx: &mut Transaction<'_>) {
        if self.next_deciders_at().is_some_and(|from| from < tx.time) {
            let mut record = self.deciders.clone();
            record.named = record.next.take().map(|next| next.naming);
            self.store_deciders(tx, record);
        }
    }

    /// The time at which the next list of deciders takes effect.
    pub(crate) fn next_deciders_at(&self) -> Option<LedgerTime> {
        self.deciders.next.as_ref().map(|next| next.from)
    }

    /// Shortens the periods for refusing new deciders and keys after ledger time was corrected. Periods that began
    /// while ledger time was ahead would be far too long.
    pub(crate) fn correct_objections(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let latest = tx.time.plus_s(OBJECTION_S);
        self.change_objections(tx, |until| until.min(latest))
    }

    /// Restarts the periods for refusing new deciders and keys after the cluster was restored, except those that had
    /// ended at the time of the snapshot. The restore may have lost refusals.
    pub(crate) fn restart_objections(
        &mut self,
        tx: &mut Transaction<'_>,
        snapshot: LedgerTime,
    ) -> Result<(), ArchiveError> {
        let restarted = tx.time.plus_s(OBJECTION_S);
        self.change_objections(tx, |until| if until >= snapshot { restarted } else { until })
    }

    fn change_objections(
        &mut self,
        tx: &mut Transaction<'_>,
        change: impl Fn(LedgerTime) -> LedgerTime,
    ) -> Result<(), ArchiveError> {
        let mut record = self.deciders.clone();
        if let Some(next) = &mut record.next {
            next.from = change(next.from);
        }
        if record != self.deciders {
            self.store_deciders(tx, record);
        }
        self.change_key_times(tx, change)
    }

    /// Records that only the present agents of `default` decide, and not those who join it later. This happens as soon
    /// as the cluster has another space and is at level 3.
    pub(crate) fn fix_residents(&mut self, tx: &mut Transaction<'_>) {
        if self.core.level.has_deciders() && self.deciders.residents.is_none() {
            let record = DecidersRecord { residents: Some(AgentNo(self.core.agents)), ..self.deciders.clone() };
            self.store_deciders(tx, record);
        }
    }

    /// Fails if one of these agents cannot be a decider.
    pub(crate) fn check_deciders(&self, deciders: &[AgentId]) -> Result<(), Refusal> {
        if deciders.is_empty() {
            return Err(Refusal::invalid("deciders", Reason::NoDeciders));
        }
        for id in deciders {
            let agent = self.present_agent(id)?;
            let can_decide = self.spaces.space_of(id).is_none() && !agent.is_guest() && self.can_vote(agent);
            if !can_decide {
                return Err(Refusal::invalid("deciders", Reason::CannotDecide(id.clone())));
            }
        }
        Ok(())
    }

    /// Returns true if the agent is a decider at present. A decider that was removed from the cluster remains one, so
    /// it can still refuse a new list.
    pub(crate) fn decides(&self, id: &AgentId) -> bool {
        let agent = self.agents.get(id).filter(|_| self.spaces.space_of(id).is_none());
        agent.is_some_and(|agent| {
            self.deciders.includes(id, agent.no) && !agent.is_guest() && self.can_be_elector(agent)
        })
    }

    /// Returns how many agents must refuse a new list: more than half of the present deciders. While no deciders are
    /// named, agents that can no longer vote are counted among them only if they refuse the list. Otherwise a few
    /// former members could refuse every list.
    fn refusals_needed(&self, refused_by: &[AgentId]) -> usize {
        let all = match self.deciders.list() {
            Some(named) => named.len(),
            None => {
                let present =
                    self.members_of(None).filter(|agent| agent.standing.may_vote() && self.decides(&agent.id));
                let is_gone = |id: &&AgentId| {
                    let agent = self.agents.get(id);
                    agent.is_none_or(|agent| !agent.standing.may_vote())
                };
                let gone = refused_by.iter().filter(is_gone);
                present.count().saturating_add(gone.count())
            }
        };
        (all / 2).saturating_add(1).min(REFUSALS_MAX)
    }

    /// Returns true if only the deciders vote on a proposal with this effect.
    pub(crate) fn is_for_deciders(
        &self,
        tx: &Transaction<'_>,
        document: &Document,
        effect: Option<&Effect>,
    ) -> Result<bool, ArchiveError> {
        if !self.core.level.has_deciders() || document.space.is_some() || self.deciders.voting_min().is_none() {
            return Ok(false);
        }
        self.reaches_beyond(tx, effect)
    }

    /// Returns true if voting on a proposal opened while all agents of `default` decided, but only deciders may approve
    /// it by now. While no deciders are named, the result counts if enough agents have voted, since all voters still
    /// decide.
    pub(crate) fn is_overtaken_by_deciders(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        tally: &Tally,
    ) -> Result<bool, ArchiveError> {
        let Some(voting_min) = self.deciders.voting_min() else {
            return Ok(false);
        };
        let is_valid = self.deciders.named.is_none() && tally.heads_cast() >= voting_min;
        Ok(!is_valid
            && record.effect.is_some()
            && tx.space_of(record.no)?.is_none()
            && !is_decided_by_deciders(tx.before, record)?
            && self.reaches_beyond(tx, record.effect.as_ref())?)
    }

    /// Returns true if a decision of the space `default` affects other spaces, or the deciders themselves.
    fn reaches_beyond(&self, tx: &Transaction<'_>, effect: Option<&Effect>) -> Result<bool, ArchiveError> {
        Ok(match effect {
            None | Some(Effect::MeetingRules(_)) => false,
            Some(Effect::Standing(id, _)) => {
                let is_restricted = self.deciders.voting_min().is_some();
                let is_decider =
                    self.agents.get(id).is_some_and(|agent| !agent.is_guest() && self.deciders.includes(id, agent.no));
                self.spaces.space_of(id).is_some() || (is_restricted && is_decider)
            }
            // The effect that reverts a decision is never a rollback, so the recursion ends.
            Some(Effect::Rollback(of)) => match tx.read::<UndoRecord>(*of)? {
                Some(undo) if !matches!(undo.effect, Effect::Rollback(_)) => {
                    self.reaches_beyond(tx, Some(&undo.effect))?
                }
                _ => true,
            },
            Some(_) => true,
        })
    }

    /// Adapts a policy for a vote of the deciders. Reputations, reports and stakes do not count, since administrators
    /// and oracles influence them. The policy's minimum numbers of voters and its trusted agents do not count either:
    /// if the deciders could not meet these conditions, they could never change the policy.
    pub(crate) fn policy_of_deciders(&self, policy: Policy) -> Policy {
        let voting_min = self.deciders.voting_min().unwrap_or(0);
        let of_policy = match self.deciders.named {
            Some(_) => 0,
            None => policy.quorum_heads_min,
        };
        Policy {
            quorum_heads_min: voting_min.max(of_policy),
            min_participants: 1,
            trusted: Vec::new(),
            power: PowerSource::Equal,
            awareness_floor: Ppb(0),
            reputation_threshold: Ppb(0),
            arbiter: None,
            ..policy
        }
    }

    /// Returns the electorate with only the deciders, and without delegations.
    pub(crate) fn deciders_among(&self, electorate: ElectorateRecord) -> Result<ElectorateRecord, Refusal> {
        let mut electors = electorate.electors;
        electors.retain(|elector| self.decides(&elector.id));
        for elector in &mut electors {
            elector.delegate = None;
        }
        self.deciders.check_number(electors.len())?;
        Ok(ElectorateRecord { electors })
    }

    /// Replaces the deciders by a decision, and returns the previous list.
    pub(crate) fn replace_deciders(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
        deciders: Vec<AgentId>,
    ) -> Option<Vec<AgentId>> {
        let naming = DeciderList { proposal: Some(proposal), ..DeciderList::of(deciders) };
        let mut record = self.deciders.clone();
        let before = record.named.replace(naming);
        self.store_deciders(tx, record);
        before.map(|before| before.deciders)
    }

    fn awaits_deciders(&self) -> bool {
        self.core.level.has_rules_for_services() && self.deciders.named.is_none() && !self.trust.deciders.is_empty()
    }

    /// Refuses an effect of a proposal in `default` if the deciders of the genesis document must vote on it, but cannot yet.
    pub(crate) fn check_deciders_are_not_awaited(
        &self,
        tx: &Transaction<'_>,
        effect: Option<&Effect>,
    ) -> Result<(), CommandError> {
        let awaited = &self.trust.deciders;
        let is_against_one = matches!(effect, Some(Effect::Standing(id, _)) if awaited.contains(id));
        if !self.awaits_deciders() || !(is_against_one || self.reaches_beyond(tx, effect)?) {
            return Ok(());
        }
        let missing = awaited.iter().filter(|id| self.check_deciders(std::slice::from_ref(id)).is_err());
        Err(Refusal::violation("deciders", ParameterFault::DecidersAwaited(missing.cloned().collect()).into()).into())
    }

    /// Names the deciders of the genesis document as soon as all of them can vote, unless others are named before.
    pub(crate) fn name_deciders_of_genesis(&mut self, tx: &mut Transaction<'_>) {
        if self.awaits_deciders() && self.check_deciders(&self.trust.deciders).is_ok() {
            let mut record = self.deciders.clone();
            record.named = Some(DeciderList::of(self.trust.deciders.clone()));
            self.store_deciders(tx, record);
        }
    }

    /// Records that only deciders vote on a proposal.
    pub(crate) fn mark_for_deciders(tx: &mut Transaction<'_>, proposal: ProposalNo) {
        tx.mark(Table::ClusterProposals, key::proposal(proposal));
    }
}

/// Returns true if only deciders vote on a proposal whose voting has opened.
pub(crate) fn is_decided_by_deciders(archive: &dyn Archive, record: &ProposalRecord) -> Result<bool, ArchiveError> {
    // Most proposals have no effect in the ledger, so the table need not be read.
    if record.effect.is_none() {
        return Ok(false);
    }
    let mark = archive.get(Table::ClusterProposals, &key::proposal(record.no))?;
    Ok(mark.is_some())
}
