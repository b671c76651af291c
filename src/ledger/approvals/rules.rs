//! Rules for approvals. With a rule, the owners of a space determine who is asked and how many must approve.
//!
//! A request names its rule in the document (`metadata.aegis.rule`), and is otherwise an ordinary
//! [approval](crate::Approval). Every node refuses the request unless it asks exactly the agents that the newest
//! version of the rule determines. So neither the author nor a dishonest leader can omit agents, add others or ask for
//! fewer approvals. Only owners can change a rule and the groups that it names.

pub(crate) mod required;

use crate::authority::{ArgumentValue as _, Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::documents::{Document, Electorate, NamedRule, ProposalSettings};
use crate::memory::{ApprovalRuleRecord, Ledger, Voting};
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, ArchiveError, CommandError, CommandResult, Transaction};
use crate::tiers::tiers_for;
use crate::types::{
    AgentId, AuthorizedGroup, Choice, Level, Name, Permission, Principal, ProposalNo, Ratio, Role, SpaceId,
};

/// The maximum number of rules in a space, including ended ones.
pub(crate) const APPROVAL_RULES_MAX: usize = 100;

input! {
    /// Define who must approve requests that name this rule
    ///
    /// The rule applies in your own space. A request that names it must ask all members of its groups and nobody else.
    /// A rule that already exists is replaced for later requests.
    SetApprovalRule {
        /// The rule's name.
        rule: Name,
        /// The groups whose members are asked, except the requester. All of them are asked at the same time.
        groups: Vec<Name>,
        /// How many people must approve, from all groups together.
        need: u32,
        /// Whether a single refusal ends the request.
        veto: bool,
        /// The groups whose members can act without approvals in an emergency. If you name no group, nobody can.
        overriders: Option<Vec<Name>>,
    }
}

impl Operation for SetApprovalRule {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Three,
        "set_approval_rule",
        "POST /approval-rules",
        AuthorizedGroup::Owner,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = ledger.own_space(caller.by);
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SetApprovalRules)?;
        if let Some(overriders) = &self.overriders {
            overriders.check("overriders")?;
        }
        let overriders = self.overriders.unwrap_or_default();
        let before = ledger.approval_rules.newest(space.as_ref(), &self.rule);
        let version = before.map_or(0, |before| before.version).saturating_add(1);
        if before.is_none() && ledger.approval_rules.in_space(space.as_ref()).count() >= APPROVAL_RULES_MAX {
            let max = APPROVAL_RULES_MAX;
            return Err(Refusal::violation("approval_rules_max", Reason::ApprovalRules { max }).into());
        }
        let record = ApprovalRuleRecord {
            space,
            rule: self.rule,
            version,
            groups: self.groups,
            need: self.need,
            veto: self.veto,
            overriders,
            set_by: caller.by.clone(),
            set_at: tx.time,
            ended_at: None,
        };
        ledger.check_groups_of(&record)?;
        ledger.approval_rules.keep(tx, record);
        Ok(Receipt::Done)
    }
}

input! {
    /// Delete a rule that defines who must approve requests
    ///
    /// The rule is one of your own space. New requests can no longer name it.
    EndApprovalRule {
        /// The rule's name.
        rule: Name,
    }
}

impl Operation for EndApprovalRule {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Three,
        "end_approval_rule",
        "POST /approval-rules/end",
        AuthorizedGroup::Owner,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = ledger.own_space(caller.by);
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SetApprovalRules)?;
        let mut record = ledger.rule_in_force(space.as_ref(), &self.rule, "rule")?.clone();
        record.ended_at = Some(tx.time);
        ledger.approval_rules.keep(tx, record);
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Returns the principal's space, or `None` for `default`.
    pub(crate) fn own_space(&self, by: &Principal) -> Option<SpaceId> {
        self.spaces.space_of(by.agent()?).map(|space| space.id.clone())
    }

    /// Returns true if the principal owns the space. While `default` has no owner, administrators own it.
    pub(crate) fn owns(&self, by: &Principal, space: Option<&SpaceId>) -> bool {
        let owns = |role: Role, is_gone: bool| role == Role::Owner && !is_gone;
        match by {
            Principal::Agent(id) => {
                let agent = self.agents.get(id);
                let is_owner = agent.is_some_and(|it| owns(it.role, it.standing.is_final()));
                is_owner && self.own_space(by).as_ref() == space
            }
            Principal::Administrator => {
                let mut members = self.members_of(space);
                space.is_none() && !members.any(|it| owns(it.role, it.standing.is_final()))
            }
            Principal::System | Principal::Voters | Principal::Registrar => false,
        }
    }

    fn rule_in_force(&self, space: Option<&SpaceId>, rule: &Name, field: &str) -> Result<&ApprovalRuleRecord, Refusal> {
        let newest = self.approval_rules.newest(space, rule);
        let in_force = newest.filter(|rule| rule.ended_at.is_none());
        in_force.ok_or_else(|| Refusal::invalid(field, Reason::NoSuchRule(rule.clone())))
    }

    /// Returns the agents that a request under a rule must ask, by id.
    fn approvers_under(&self, rule: &ApprovalRuleRecord, requester: &Principal) -> Vec<AgentId> {
        let has_committee = self.committee.is_some();
        let members = self.members_of(rule.space.as_ref());
        let asked = members.filter(|agent| rule.asks(agent, has_committee)).map(|agent| agent.id.clone());
        asked.filter(|id| *requester != Principal::Agent(id.clone())).collect()
    }

    /// Fails if the rule names an empty group, which is probably misspelt, or needs more approvals than it has
    /// approvers.
    fn check_groups_of(&self, rule: &ApprovalRuleRecord) -> Result<(), Refusal> {
        for group in rule.groups.iter().chain(&rule.overriders) {
            let mut members = self.members_of(rule.space.as_ref());
            if !members.any(|agent| agent.is_in_any(std::slice::from_ref(group))) {
                return Err(Refusal::invalid("groups", Reason::EmptyGroup(group.clone())));
            }
        }
        if rule.need == 0 {
            let (found, least, most) = (0, 1, u64::from(u32::MAX));
            return Err(Refusal::invalid("need", Reason::Figure { found, least, most }));
        }
        let approvers = self.approvers_under(rule, &Principal::System);
        check_enough(rule, approvers.len())
    }

    /// Fails unless a rule is in force, and has at least `need` approvers.
    pub(crate) fn check_rule_can_reach(&self, space: Option<&SpaceId>, rule: &Name, need: u32) -> Result<(), Refusal> {
        let rule = ApprovalRuleRecord { need, ..self.rule_in_force(space, rule, "rule")?.clone() };
        check_enough(&rule, self.approvers_under(&rule, &Principal::System).len())
    }

    /// Fails if a rule for approvals names the group, and the principal does not own the space.
    pub(crate) fn check_group_of_rule(
        &self,
        tx: &Transaction<'_>,
        by: &Principal,
        agent: &AgentId,
        group: &Name,
    ) -> Result<(), CommandError> {
        let space = self.spaces.space_of(agent).map(|space| &space.id);
        let Some(rule) = self.approval_rules.naming(space, group) else {
            return Ok(());
        };
        let owner = Permission { by: AuthorizedGroup::Owner, role: None };
        let (group, rule) = (group.clone(), rule.rule.clone());
        let refused = Reason::ChangeGroupOfRule { group, rule };
        self.require(tx, by, owner, PermissionSubject::Space(space), refused)
    }

    /// Checks that a proposal which names a rule for approvals follows it.
    pub(crate) fn check_rule(
        &self,
        tx: &Transaction<'_>,
        author: &Principal,
        document: &Document,
        settings: &ProposalSettings,
    ) -> Result<(), CommandError> {
        match &settings.rule {
            None => Ok(()),
            Some(named) if document.is_approval() => {
                let has_tiers = !tiers_for(tx.before, document)?.is_empty();
                Ok(self.check_request(author, document, named, has_tiers)?)
            }
            Some(_) => {
                let field = "metadata.aegis.rule";
                Err(Refusal::invalid(field, Reason::OnlyApprovals).into())
            }
        }
    }

    /// Fails if a request asks other agents, or for another number of approvals, than its rule determines. If the
    /// rule has tiers, the request can ask for more approvals.
    fn check_request(
        &self,
        author: &Principal,
        document: &Document,
        named: &NamedRule,
        has_tiers: bool,
    ) -> Result<(), Refusal> {
        let field = "metadata.aegis.rule";
        if named.space != document.space {
            return Err(Refusal::invalid(field, Reason::RuleOfOtherSpace));
        }
        let rule = self.rule_in_force(document.space.as_ref(), &named.name, field)?;
        let (newest, name) = (rule.version, || rule.rule.clone());
        if named.version != newest {
            let (rule, named) = (name(), named.version);
            return Err(Refusal::invalid(field, Reason::OtherVersion { rule, newest, named }));
        }
        let approvers = self.approvers_under(rule, author);
        check_enough(rule, approvers.len())?;
        let Some(Electorate::Agents(asked)) = &document.electorate else {
            return Err(Refusal::invalid("type", Reason::FormOfApproval));
        };
        let missing = approvers.iter().find(|agent| !asked.contains(agent));
        // `approvers` is sorted by id. It can be far longer than `asked`, since the size of a document is limited.
        let other = asked.iter().find(|agent| approvers.binary_search(agent).is_err());
        let reason = match (missing, other) {
            (Some(agent), _) => Some(Reason::RuleAsks { rule: name(), agent: agent.clone() }),
            (None, Some(agent)) => Some(Reason::RuleDoesNotAsk { rule: name(), agent: agent.clone() }),
            (None, None) => (*asked != approvers).then(|| Reason::RuleAsksInOrder { rule: name() }),
        };
        if let Some(reason) = reason {
            return Err(Refusal::violation("approval_rule", reason));
        }
        let (mut need, of) = (u64::from(rule.need), count(approvers.len()));
        if let Some((asked, _)) = document.approvals_needed().filter(|_| has_tiers) {
            need = need.max(asked);
        }
        if document.quorum != Ratio::new(need, of).ok() {
            let rule = name();
            return Err(Refusal::violation("approval_rule", Reason::RuleNeeds { rule, need, of }));
        }
        Ok(())
    }

    /// Returns true if somebody has refused the request, and its rule lets a single refusal end it.
    pub(crate) fn is_vetoed(tx: &Transaction<'_>, no: ProposalNo, voting: &Voting) -> Result<bool, ArchiveError> {
        // A refusal counts here even if evidence excludes it from the tally.
        let is_refusal = |side| side == Some(Choice::Against);
        if !voting.casts().any(|(_, _, own)| is_refusal(own.side)) {
            return Ok(false);
        }
        Ok(tx.rule_of(no)?.is_some_and(|rule| rule.veto))
    }
}

impl Transaction<'_> {
    /// Returns the version of the rule that a request names.
    pub(crate) fn rule_of(&self, no: ProposalNo) -> Result<Option<ApprovalRuleRecord>, ArchiveError> {
        let settings = self.read::<ProposalSettings>(no)?;
        let Some(named) = settings.and_then(|settings| settings.rule) else {
            return Ok(None);
        };
        self.read((named.space.as_ref(), &named.name, named.version))
    }
}

/// Fails if the rule needs more approvals than the number of approvers found.
pub(crate) fn check_enough(rule: &ApprovalRuleRecord, found: usize) -> Result<(), Refusal> {
    let (found, need) = (count(found), u64::from(rule.need));
    if found >= need {
        return Ok(());
    }
    let rule = rule.rule.clone();
    let reason = Reason::TooFewApprovers { rule, found, need };
    Err(Refusal::violation("approval_rule", reason))
}

fn count(len: usize) -> u64 {
    u64::try_from(len).unwrap_or(u64::MAX)
}
