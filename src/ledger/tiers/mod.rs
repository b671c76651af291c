//! Owners set the [tiers](crate::TierSet) of their space, and every proposal is checked against them: when it is
//! submitted, and again when voting opens.

pub(crate) mod demands;
mod windows;

use serde::{Deserialize, Serialize};

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, Seconds, input};
use crate::documents::{Document, ProposalSettings};
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal, TierDemand, TierFault};
use crate::rules::TierSet;
use crate::tables::{
    AfterRestore, Archive, ArchiveError, CommandError, CommandResult, ProposalRecord, Record, Transaction, key, record,
};
use crate::types::{
    AuthorizedGroup, Category, Field, Level, Name, ProposalType, RequiredTier, SpaceId, TIER_SETS_MAX, Tier,
};
use demands::{Demand, is_demanded};
use windows::Window;

pub(crate) use windows::ChangedWindows;
pub use windows::{WindowRecord, earlier_amount};

/// The sets of tiers of a space, sorted by name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TiersRecord(pub Vec<TierSet>);

record!(TiersRecord in Tiers, "tiers", key::of_space(space: Option<&'a SpaceId>));

/// Returns the sets of tiers of a space, sorted by name. `None` stands for `default`.
pub fn tiers(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<Vec<TierSet>, ArchiveError> {
    let record = TiersRecord::read(archive, space)?;
    Ok(record.map_or_else(Vec::new, |TiersRecord(sets)| sets))
}

input! {
    /// Ask for more votes or approvals if a proposal has a large amount
    ///
    /// The tiers apply in your own space, to proposals on which voting has not opened. Tiers that have the same name
    /// are replaced.
    SetTiers {
        /// A name for this set of tiers.
        name: Name,
        /// The field with the amount, like content.amount, or content.action.amount with a rule.
        field: Field,
        /// The tiers, from the lowest amount up.
        over: Vec<Tier>,
        /// The rule for approvals to whose requests the tiers apply. Without it, they apply to all other proposals.
        rule: Option<Name>,
        /// Add up the amounts of an author's open proposals, and of those that were approved within this time.
        window_s: Option<Seconds>,
    }
}

impl Operation for SetTiers {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "set_tiers",
        "POST /tiers",
        AuthorizedGroup::Owner,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = ledger.own_space(caller.by);
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SetTiers)?;
        let set = TierSet {
            name: self.name,
            field: self.field,
            rule: self.rule,
            tiers: self.over,
            window_s: self.window_s.map(|Seconds(seconds)| seconds),
            set_by: caller.by.clone(),
            set_at: tx.time,
        };
        set.check()?;
        if let Some((rule, need)) = set.rule.as_ref().zip(set.tiers.last().and_then(|it| it.need)) {
            ledger.check_rule_can_reach(space.as_ref(), rule, need)?;
        }
        let mut sets = tiers(tx.before, space.as_ref())?;
        sets.retain(|other| other.name != set.name);
        if sets.len() >= TIER_SETS_MAX {
            return Err(violation(TierFault::TooManySets).into());
        }
        sets.insert(sets.partition_point(|other| other.name < set.name), set);
        tx.put(space.as_ref(), &TiersRecord(sets));
        Ok(Receipt::Done)
    }
}

input! {
    /// Delete a set of tiers
    ///
    /// The tiers are those of your own space. Open votes do not change.
    EndTiers {
        /// The name of the set.
        name: Name,
    }
}

impl Operation for EndTiers {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "end_tiers",
        "POST /tiers/end",
        AuthorizedGroup::Owner,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = ledger.own_space(caller.by);
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SetTiers)?;
        let mut sets = tiers(tx.before, space.as_ref())?;
        let Some(position) = sets.iter().position(|set| set.name == self.name) else {
            return Err(Refusal::invalid("name", TierFault::NoSuchSet(self.name)).into());
        };
        sets.remove(position);
        tx.put(space.as_ref(), &TiersRecord(sets));
        Ok(Receipt::Done)
    }
}

input! {
    /// Allow no secret votes in a set of tiers
    ///
    /// Delegations do not count in a secret vote, so its author could leave out those who have delegated. Tiers allow
    /// secret votes until you say otherwise. They are those of your own space.
    RequireOpenVotes {
        /// The name of the set.
        name: Name,
        /// Allow secret votes again.
        lift: bool,
    }
}

impl Operation for RequireOpenVotes {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Seven,
        "require_open_votes",
        "POST /tiers/open-votes",
        AuthorizedGroup::Owner,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = ledger.own_space(caller.by);
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SetTiers)?;
        if tiers(tx.before, space.as_ref())?.iter().all(|set| set.name != self.name) {
            return Err(Refusal::invalid("name", TierFault::NoSuchSet(self.name)).into());
        }
        Demand::OpenVotes.set(tx, space.as_ref(), &self.name, !self.lift);
        Ok(Receipt::Done)
    }
}

/// Returns the sets of tiers that apply to a document.
pub(crate) fn tiers_for(archive: &dyn Archive, document: &Document) -> Result<Vec<TierSet>, ArchiveError> {
    let mut sets = tiers(archive, document.space.as_ref())?;
    sets.retain(|set| set.applies_to(document));
    Ok(sets)
}

impl Ledger {
    /// Fails if a proposal asks for less than its tier. Returns the windows with its amounts, which the caller stores
    /// when voting opens. `text` is the text of the document.
    pub(crate) fn check_tiers(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        document: &Document,
        text: &str,
    ) -> Result<ChangedWindows, CommandError> {
        let (mut required, mut windows) = (Vec::new(), ChangedWindows::default());
        let sets = tiers_for(tx.before, document)?;
        // The owners of `default` must not be able to block the cluster's deciders. In a decision, the deciders can leave
        // the field out, and any author could otherwise escape a tier by adding an action.
        let has_fixed_fields = document.kind != ProposalType::Decision;
        if sets.is_empty() || (has_fixed_fields && self.is_for_deciders(tx, document, record.effect.as_ref())?) {
            return Ok(windows);
        }
        let settings = ProposalSettings::read(document.settings.as_deref(), self.core.level);
        // The amount of an amended motion has counted for the author of the amendment, and is not the chair's.
        let has_counted = settings.as_ref().is_ok_and(|it| it.links.amendment.is_some());
        for set in &sets {
            let amount = set.amount_in(text)?;
            let window = Window::read(tx, document.space.as_ref(), set, &record.author, tx.time)?;
            let window = window.filter(|_| !has_counted);
            required.extend(set.tier_of(amount, window.as_ref().map_or(0, Window::sum)));
            if let Some((mut window, amount)) = window.zip(amount.filter(|amount| *amount > 0)) {
                if !window.add(record.no, amount) {
                    return Err(violation(TierFault::FullWindow(set.name.clone())).into());
                }
                windows.push(window);
            }
        }
        if let Some(required) = RequiredTier::strictest(&required)
            && let Some(demand) = self.unmet_demand(&required.tier, document)
        {
            return Err(violation(TierFault::Unmet { required, demand }).into());
        }
        for required in required.into_iter().filter(|_| settings.as_ref().is_ok_and(ProposalSettings::is_secret)) {
            if is_demanded(tx.before, document.space.as_ref(), Demand::OpenVotes, &required.set)? {
                let demand = TierDemand::OpenVote;
                return Err(violation(TierFault::Unmet { required, demand }).into());
            }
        }
        Ok(windows)
    }

    fn unmet_demand(&self, tier: &Tier, document: &Document) -> Option<TierDemand> {
        if let Some((need, (asked, of))) = tier.need.zip(document.approvals_needed()) {
            return match u64::from(need) {
                needed if needed > of => Some(TierDemand::Approvers { need, of }),
                needed => (needed > asked).then_some(TierDemand::Approvals(need)),
            };
        }
        let category = tier.category?;
        let policy = |category| self.policy_in(document.space.as_ref(), category);
        let own = policy(document.category);
        let chooses = document.method.is_some_and(|method| method != own.method)
            || document.threshold.is_some()
            || !document.options.is_empty()
            || document.electorate.is_some();
        if document.category == Category::Emergency {
            Some(TierDemand::NoEmergency)
        } else if chooses {
            Some(TierDemand::UsualVote)
        } else if document.category < category || own.share_needed() < policy(category).share_needed() {
            Some(TierDemand::Category(category))
        } else {
            let is_missed = |least: &_| document.counting().absent < Some(*least);
            tier.absent.filter(is_missed).map(TierDemand::Absent)
        }
    }
}

fn violation(fault: TierFault) -> Refusal {
    Refusal::violation("tiers", fault.into())
}
