//! Finds terms that make a decision easier to get or harder to correct.

use aegis_answers::advice::WarningKind;
use aegis_ledger::{Archive, ArchiveError, Effect, Policy, ProposalRecord, Record as _, UndoRecord, query};

use super::list::WarningList;
use crate::history::{ComparedProposal, SpaceHistory};
use crate::json::JsonTree;

/// The usual voting period is the median of this many approved proposals, at least and at most.
const PERIODS_MIN: usize = 3;
const PERIODS_MAX: usize = 20;

pub(super) fn check_approvals(
    subject: &ComparedProposal,
    last_approved: Option<&ComparedProposal>,
    found: &mut WarningList,
) {
    let needed = |it: &ComparedProposal| Some(it.record.frozen.as_ref()?.quorum_required);
    if let Some(last) = last_approved
        && let Some((now, before)) = needed(subject).zip(needed(last))
        && now < before
    {
        let no = last.no();
        let text = format!("{no} needed {before} approvals, and this request needs only {now}.");
        found.add(WarningKind::FewerApprovals, Some(no), text);
    }
}

/// Checks what the author has declared and chosen.
pub(super) fn check_choices(subject: &ComparedProposal, history: &SpaceHistory, found: &mut WarningList) {
    let mut warn = |kind, text| found.add(kind, None, text);
    let reversible = subject.document.at(&["impact", "reversible"]);
    if reversible.as_scalar() == Some("false") {
        let text = "The author says that it cannot be undone.";
        warn(WarningKind::Irreversible, text.to_owned());
    }
    if !subject.is_approval() && *subject.electorate() != JsonTree::Null {
        let text = "The author chose who votes.";
        warn(WarningKind::ChosenElectors, text.to_owned());
    }
    let Some(frozen) = &subject.record.frozen else {
        return;
    };
    // A vote between options always needs a method of its own.
    if !subject.is_approval() && frozen.options.is_empty() && frozen.method != frozen.policy.method {
        let [chosen, usual] = [frozen.method, frozen.policy.method].map(|it| it.as_str());
        let text = format!("The author chose the method {chosen}. The policy has {usual}.");
        warn(WarningKind::ChosenMethod, text);
    }
    if let Some((period, usual)) = period_s(subject).zip(usual_period_s(history))
        && period.saturating_mul(4) < usual
    {
        let [period, usual] = [period, usual].map(roughly);
        let text = format!("There is little time to answer: {period}, where {usual} is usual.");
        warn(WarningKind::ShortPeriod, text);
    }
}

/// Returns the length of the first round.
fn period_s(proposal: &ComparedProposal) -> Option<u64> {
    let frozen = proposal.record.frozen.as_ref().filter(|_| proposal.record.round == 1)?;
    Some(frozen.deadline.since_ms(frozen.opened_at) / 1_000)
}

fn usual_period_s(history: &SpaceHistory) -> Option<u64> {
    let mut periods: Vec<_> = history.accepted().filter_map(period_s).take(PERIODS_MAX).collect();
    periods.sort_unstable();
    (periods.len() >= PERIODS_MIN).then(|| periods[periods.len() / 2])
}

/// Rounds a duration to the largest unit of which it has at least two, or exactly one.
fn roughly(seconds: u64) -> String {
    let mut units = [(86_400, "day"), (3_600, "hour"), (60, "minute")].into_iter();
    let unit = units.find(|(length, _)| seconds == *length || seconds >= 2 * length);
    let (length, unit) = unit.unwrap_or((1, "second"));
    match seconds.saturating_add(length / 2) / length {
        1 => format!("1 {unit}"),
        count => format!("{count} {unit}s"),
    }
}

/// Compares the policies that a proposal would install with those that they replace.
pub(super) fn check_policies(
    archive: &dyn Archive,
    record: &ProposalRecord,
    found: &mut WarningList,
) -> Result<(), ArchiveError> {
    let effect = match &record.effect {
        _ if record.executed_at.is_some() => None,
        Some(Effect::Rollback(of)) => UndoRecord::read(archive, *of)?.map(|undo| undo.effect),
        effect => effect.clone(),
    };
    let Some(effect) = effect else {
        return Ok(());
    };
    let policies = query::policies(archive)?;
    let installed = match effect {
        Effect::Policy(policy) => vec![*policy],
        Effect::Policies(policies) => policies,
        Effect::Category(category, name) => {
            if let Some(new) = policies.get(&name) {
                let what = format!("the category {}", category.as_str());
                compare(&what, policies.for_category(category), &new.policy, found);
            }
            return Ok(());
        }
        _ => return Ok(()),
    };
    for new in installed {
        if let Some(old) = policies.get(&new.name) {
            let what = format!("the policy {}", new.name);
            compare(&what, &old.policy, &new, found);
        }
    }
    Ok(())
}

fn compare(what: &str, old: &Policy, new: &Policy, found: &mut WarningList) {
    fn lowered<T: Ord>(name: &str, [old, new]: [T; 2], show: fn(T) -> String) -> Option<String> {
        (new < old).then(|| format!("the {name} from {} to {}", show(old), show(new)))
    }
    let both = [old, new];
    let lowered = [
        lowered("threshold", both.map(|it| it.threshold), |it| it.to_string()),
        lowered("quorum", both.map(|it| it.quorum_minimum), |it| it.to_string()),
        lowered("least number of voters", both.map(|it| it.quorum_heads_min), |it| it.to_string()),
        lowered("appeal window", both.map(|it| it.appeal_window_s), roughly),
    ];
    let lowered: Vec<_> = lowered.into_iter().flatten().collect();
    if !lowered.is_empty() {
        let text = format!("For {what}, it lowers {}.", lowered.join(", and "));
        found.add(WarningKind::WeakerPolicy, None, text);
    }
}
