//! Finds similar proposals, and what became of them.

use std::collections::BTreeMap;

use aegis_answers::Text;
use aegis_answers::advice::{AppealState, Precedent, PrecedentReport, ReportedResult};
use aegis_ledger::{Archive, ArchiveError, Effect, ProposalNo, ProposalRecord, Status, query};

use crate::history::{ComparedProposal, SpaceHistory};
use crate::json::JsonTree;
use crate::similarity::{WordBag, ranked};

pub(crate) const PRECEDENTS_MAX: usize = 3;

/// Returns the proposals that are similar to the subject, most similar first.
pub(crate) fn similar<'h>(subject: &ComparedProposal, history: &'h SpaceHistory) -> Vec<&'h ComparedProposal> {
    let indexes = ranked(words(subject), history.proposals.iter().map(words)).into_iter();
    indexes.map(|index| &history.proposals[index]).collect()
}

/// A request is compared by its action alone, since the requester can give it any title.
fn words(proposal: &ComparedProposal) -> WordBag {
    let content = proposal.content();
    let text = |name| proposal.document.at(&[name]);
    let mut bag = WordBag::default();
    let parts = if proposal.program().is_some() {
        vec![content.at(&["program"]), content.at(&["arguments"])]
    } else if proposal.callee().is_some() && *content.at(&["arguments"]) != JsonTree::Null {
        vec![content.at(&["tool"]), content.at(&["arguments"])]
    } else if proposal.is_approval() {
        content.names().for_each(|name| bag.add(name));
        vec![content]
    } else {
        // The title counts twice.
        let names = ["title", "title", "action", "target", "options"];
        let texts = [content, text("description"), text("justification")];
        names.map(text).into_iter().chain(texts).collect()
    };
    for part in parts {
        part.each_scalar(&mut |_, text| bag.add(text));
    }
    bag
}

/// The decisions that are undone, each with the decision that has undone it.
pub(crate) struct Rollbacks(BTreeMap<ProposalNo, ProposalNo>);

impl Rollbacks {
    /// Finds the rollbacks among proposals that are sorted newest first.
    pub(crate) fn among(records: &[ProposalRecord]) -> Self {
        let mut undone = BTreeMap::new();
        for record in records.iter().filter(|it| it.executed_at.is_some()) {
            if let Some(Effect::Rollback(target)) = record.effect
                && !undone.contains_key(&record.no)
            {
                undone.insert(target, record.no);
            }
        }
        Self(undone)
    }
}

pub(crate) fn precedent(
    archive: &dyn Archive,
    proposal: &ComparedProposal,
    rollbacks: &Rollbacks,
) -> Result<Precedent, ArchiveError> {
    let no = proposal.no();
    let appeal = query::appeal(archive, no)?.map(|appeal| match appeal.decision {
        Some(decision) if decision.revote => AppealState::Revote,
        None if proposal.status() == Status::Appealed => AppealState::Pending,
        _ => AppealState::Upheld,
    });
    let report = query::effectiveness(archive, no)?.map(|report| {
        let result = match report.effective {
            false => ReportedResult::Failed,
            // `aegis gate` reports the exit code, which says nothing about the effect.
            true if proposal.is_approval() => ReportedResult::Ran,
            true => ReportedResult::Worked,
        };
        PrecedentReport { result: result.into(), text: report.report }
    });
    let expected = proposal.document.at(&["metadata", "review", "expect"]);
    let approval = if proposal.is_approval() && proposal.status() != Status::Voting {
        query::approval(archive, no)?
    } else {
        None
    };
    Ok(Precedent {
        proposal_id: Text(no),
        title: proposal.record.title.clone(),
        status: proposal.status().into(),
        ending: approval.and_then(|approval| approval.ending()).map(Into::into),
        appeal: appeal.map(Into::into),
        rolled_back_by: rollbacks.0.get(&no).copied().map(Text),
        expected: expected.as_text().map(str::to_owned),
        report,
    })
}
