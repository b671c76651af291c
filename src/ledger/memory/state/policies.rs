//! The policies in force.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::memory::SpaceRecord;
use crate::rules::Policy;
use crate::tables::{Archive, ArchiveError, Record, key, record};
use crate::types::{Category, LedgerTime, Level, Name, ProposalNo};

/// A version of a policy, and its origin.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyRecord {
    pub policy: Policy,
    /// When the version came into force.
    pub since: LedgerTime,
    /// The decision that installed the version. `None` if an administrator did, or if it is an initial policy.
    pub proposal: Option<ProposalNo>,
}

record!(PolicyRecord in Policies, "policy", key::policy(name: &'a Name, version: u32));

/// The policy that a category uses.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CategoryRecord {
    pub policy: Name,
}

record!(CategoryRecord in Categories, "category", key::category(category: Category));

/// The newest version of each policy, and the policy that each category uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Policies {
    pub(crate) newest: BTreeMap<Name, PolicyRecord>,
    pub(crate) categories: BTreeMap<Category, Name>,
}

impl Policies {
    /// The policies with which a cluster begins.
    pub fn initial() -> Self {
        let newest = Policy::all_initial().into_iter().map(|policy| {
            let record = PolicyRecord { policy, since: LedgerTime(0), proposal: None };
            (record.policy.name.clone(), record)
        });
        let categories = Category::ALL.map(|category| (category, category.first_policy()));
        Self { newest: newest.collect(), categories: categories.into() }
    }

    /// Reads the policies from the tables. Initial policies that were never changed are not stored there.
    /// Fails if the archive cannot be read.
    pub fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut policies = Self::initial();
        // The versions of a policy are in ascending order, so the newest one comes last.
        policies.newest.extend(PolicyRecord::all(archive)?.into_iter().map(|it| (it.policy.name.clone(), it)));
        for category in Category::ALL {
            if let Some(record) = CategoryRecord::read(archive, category)? {
                policies.categories.insert(category, record.policy);
            }
        }
        Ok(policies)
    }

    /// The newest version of a policy.
    pub fn get(&self, name: &Name) -> Option<&PolicyRecord> {
        self.newest.get(name)
    }

    /// Returns the policy that a category uses.
    pub fn for_category(&self, category: Category) -> &Policy {
        let name = self.categories.get(&category);
        let record = name.and_then(|name| self.newest.get(name));
        &record.expect("each category uses an existing policy").policy
    }

    /// Returns the policy that a category uses in a space, which can have its own choice.
    pub fn chosen(&self, space: Option<&SpaceRecord>, category: Category) -> &Policy {
        let own = space.and_then(|space| space.policies.get(&category)).and_then(|name| self.newest.get(name));
        own.map_or_else(|| self.for_category(category), |record| &record.policy)
    }

    /// Returns the first policies of a level that must replace older ones: only initial policies that nobody has
    /// changed are replaced.
    pub fn upgrade(&self, level: Level) -> Vec<Policy> {
        let earlier = Level::ALL.into_iter().filter(|earlier| !earlier.reaches(level));
        let earlier: Vec<Policy> = earlier.flat_map(Policy::all_first).collect();
        let mut newer = Policy::all_first(level);
        newer.retain(|policy| {
            self.get(&policy.name).is_some_and(|record| {
                let in_force = &record.policy;
                !in_force.has_same_rules(policy) && earlier.iter().any(|first| in_force.has_same_rules(first))
            })
        });
        newer
    }

    /// Returns all policies, sorted by name, with the categories that use them.
    pub fn iter(&self) -> impl Iterator<Item = (&PolicyRecord, Vec<Category>)> {
        self.newest.values().map(|record| {
            let pointing = self.categories.iter().filter(|(_, name)| **name == record.policy.name);
            (record, pointing.map(|(category, _)| *category).collect())
        })
    }
}
