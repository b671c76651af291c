//! Installing policies: by decisions or, before the first proposal, by an administrator.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::{CategoryRecord, Ledger, PolicyRecord};
use crate::refusals::{Reason, Receipt, Refusal};
use crate::rules::Policy;
use crate::tables::{AfterRestore, CommandResult, Transaction};
use crate::types::{AgentId, AuthorizedGroup, Category, DEFAULT_SPACE, Level, Name, ProposalNo, RuleSet};

input! {
    /// Install a policy, a named set of rules for votes
    ///
    /// This is possible only before the first proposal. Later, submit a proposal of the type `policy_update`.
    InstallPolicy {
        /// The complete policy.
        policy: Box<Policy>,
        /// The category that uses the policy.
        category: Option<Category>,
    }
}

impl Operation for InstallPolicy {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "install_policy",
        "POST /policies",
        AuthorizedGroup::Administrator,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { policy, category } = self;
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::InstallPolicies)?;
        if ledger.core.proposals > 0 {
            return Err(Refusal::violation("bootstrap", Reason::ProposalsAlready).into());
        }
        ledger.check_policy(&policy)?;
        let name = policy.name.clone();
        ledger.install_policy(tx, *policy, None);
        if let Some(category) = category {
            ledger.assign_policy(tx, category, name);
        }
        Ok(Receipt::Done)
    }
}

input! {
    /// Install the policy `panel`, and let a space use it
    ///
    /// The space uses it for the category `standard`. An installed policy of this name is never replaced.
    InstallPanel {
        /// The space. For `default` this is possible only before the first proposal, and it then applies to all spaces.
        space: Name,
    }
}

impl Operation for InstallPanel {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Nine,
        "install_panel",
        "POST /spaces/{id}/panel",
        AuthorizedGroup::Administrator,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::InstallPolicies)?;
        let space = match Some(self.space).filter(|name| name.as_str() != DEFAULT_SPACE) {
            Some(name) => Some(ledger.named_space(&name)?.clone()),
            None if ledger.core.proposals > 0 => {
                return Err(Refusal::violation("bootstrap", Reason::PanelNeedsSpace).into());
            }
            None => None,
        };
        let panel = Policy::panel();
        let name = panel.name.clone();
        match ledger.policies.get(&name).map(|installed| installed.policy.power == panel.power) {
            Some(true) => {}
            Some(false) => return Err(Refusal::violation("panel", Reason::OtherPanelPolicy).into()),
            None => drop(ledger.install_policy(tx, panel, None)),
        }
        match space {
            Some(mut space) => {
                space.policies.insert(Category::Standard, name);
                tx.record_space(&space.id);
                ledger.spaces.keep(tx, space);
            }
            None => drop(ledger.assign_policy(tx, Category::Standard, name)),
        }
        Ok(Receipt::Done)
    }
}

impl Ledger {
    pub(crate) fn policy(&self, name: &Name) -> Result<&Policy, Refusal> {
        let record = self.policies.get(name);
        record.map(|record| &record.policy).ok_or_else(|| Refusal::UnknownPolicy { name: name.clone() })
    }

    /// Checks a policy before it is installed: its settings, and the agents that it names.
    pub(crate) fn check_policy(&self, policy: &Policy) -> Result<(), Refusal> {
        policy.check()?;
        let named = [&policy.reviewers, &policy.trusted].into_iter().flatten().chain(&policy.arbiter);
        named.into_iter().try_for_each(|id: &AgentId| {
            let agent = self.present_agent(id)?;
            if self.core.level.requires_attested_agents_in_policies() && !self.can_be_elector(agent) {
                let reason = Reason::NamedNotAttested(id.clone());
                return Err(Refusal::violation("attested_names", reason));
            }
            Ok(())
        })
    }

    /// Installs the next version of a policy, and returns the previous one.
    pub(crate) fn install_policy(
        &mut self,
        tx: &mut Transaction<'_>,
        mut policy: Policy,
        proposal: Option<ProposalNo>,
    ) -> Option<Policy> {
        let name = policy.name.clone();
        let before = self.policies.newest.get(&name).map(|record| record.policy.clone());
        let version = before.as_ref().map_or(0, |policy| policy.version);
        policy.version = version.saturating_add(1);
        let record = PolicyRecord { policy, since: tx.time, proposal };
        tx.put((&name, record.policy.version), &record);
        self.policies.newest.insert(name, record);
        before
    }

    /// Installs the first policies of the cluster's level, except where somebody has changed the earlier ones.
    pub(crate) fn install_first_policies(&mut self, tx: &mut Transaction<'_>) {
        for policy in self.policies.upgrade(self.core.level) {
            self.install_policy(tx, policy, None);
        }
    }

    /// Installs the policies for services under the names that are free. A new cluster uses them if its genesis says so.
    pub(crate) fn install_rules_for_services(&mut self, tx: &mut Transaction<'_>) {
        for (category, policy) in Category::ALL.into_iter().zip(Policy::all_for_services()) {
            let name = policy.name.clone();
            if self.policies.get(&name).is_none() {
                self.install_policy(tx, policy, None);
            }
            if self.trust.rules == RuleSet::Services && self.core.proposals == 0 {
                self.assign_policy(tx, category, name);
            }
        }
    }

    /// Changes the policy that a category uses, and returns the name of the previous one.
    pub(crate) fn assign_policy(&mut self, tx: &mut Transaction<'_>, category: Category, policy: Name) -> Name {
        let record = CategoryRecord { policy: policy.clone() };
        tx.put(category, &record);
        let before = self.policies.categories.insert(category, policy);
        before.unwrap_or_else(|| category.first_policy())
    }
}
