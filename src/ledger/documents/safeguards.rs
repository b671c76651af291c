//! Reads what the [safeguards](crate::SupportRule) need from a document.

use crate::documents::{Deadline, Document, LedgerChange};
use crate::rules::round_ms;
use crate::tables::{ElectorRights, FrozenTerms, Safeguards, Sanction};
use crate::types::{SafeguardEdition, Standing};

impl Safeguards {
    /// Returns `None` for an approval, which names the number of its approvers.
    pub fn of(document: &Document, frozen: &FrozenTerms, edition: SafeguardEdition) -> Option<Self> {
        if document.is_approval() || edition == SafeguardEdition::Without {
            return None;
        }
        let period_s = match document.deadline {
            Deadline::After(period_s) => Some(period_s),
            Deadline::Policy => Some(frozen.policy.voting_period_s),
            Deadline::At(_) => None,
        };
        let period_s = period_s.filter(|_| frozen.meeting.is_none());
        let change = document.change();
        Some(Self {
            changes_cluster: change.is_some(),
            round_ms: period_s.map(|period_s| round_ms(period_s, frozen.max_rounds)),
            rights: (edition == SafeguardEdition::Rights).then(|| ElectorRights {
                asks_all_members: document.electorate.is_none(),
                ignores_delegations: false,
                sanction: sanction_of(document, change),
            }),
        })
    }
}

fn sanction_of(document: &Document, change: Option<LedgerChange>) -> Option<Sanction> {
    let LedgerChange::Standing(standing) = change? else {
        return None;
    };
    if standing.is_suspension() {
        return document.target.as_ref()?.parse().ok().map(Sanction::Suspension);
    }
    (standing == Standing::Terminated).then_some(Sanction::Removal)
}
