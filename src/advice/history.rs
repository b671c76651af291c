//! Reads the proposals with which a proposal is compared.

use std::ops::ControlFlow;

use aegis_crypto::Digest;
use aegis_ledger::{
    AgentId, Archive, ArchiveError, Outcome, ProposalNo, ProposalRecord, ProposalSpace, ProposalType, Record as _,
    ScanOrder, SpaceId, Status, Table, key, query,
};

use crate::cache::AdviceCache;
use crate::json::JsonTree;

/// The most proposals that are compared.
const PROPOSALS_MAX: usize = 1_000;
/// No further document is read after this many bytes.
const DOCUMENT_BYTES_MAX: usize = 16 << 20;

/// A proposal with its document.
pub(crate) struct ComparedProposal {
    pub(crate) record: ProposalRecord,
    /// `Null` if the texts were erased.
    pub(crate) document: JsonTree,
    /// Whether voting has closed, but its result is still hidden.
    is_result_hidden: bool,
    bytes: usize,
}

impl ComparedProposal {
    pub(crate) fn read(archive: &dyn Archive, record: ProposalRecord) -> Result<Self, ArchiveError> {
        let unreadable = |reason: &dyn std::fmt::Display| ArchiveError {
            reason: format!("the document of {}: {reason}", record.no),
        };
        let bytes = query::document(archive, record.no)?.ok_or_else(|| unreadable(&"it is missing"))?;
        let text = str::from_utf8(&bytes).map_err(|error| unreadable(&error))?;
        let document = JsonTree::parse(text).map_err(|error| unreadable(&error))?;
        let may_hide = *document.at(&["metadata", "aegis", "results"]) != JsonTree::Null;
        let is_result_hidden = match &record.closed {
            Some(closed) if may_hide => query::closing(archive, closed.ordinal)?.is_none(),
            _ => false,
        };
        let is_erased = Digest::of(&bytes) != record.digest;
        Ok(Self {
            record,
            document: if is_erased { JsonTree::Null } else { document },
            is_result_hidden,
            bytes: bytes.len(),
        })
    }

    pub(crate) const fn no(&self) -> ProposalNo {
        self.record.no
    }

    pub(crate) fn is_approval(&self) -> bool {
        self.record.kind == ProposalType::Approval
    }

    pub(crate) fn is_erased(&self) -> bool {
        self.document == JsonTree::Null
    }

    /// Returns the status, unless it would tell a hidden result.
    pub(crate) fn status(&self) -> Status {
        match self.record.status {
            status if !self.is_result_hidden || status == Status::Cancelled => status,
            _ => Status::Voting,
        }
    }

    /// Returns the outcome of a vote that has ended, unless it is hidden or the proposal was cancelled.
    pub(crate) fn outcome(&self) -> Option<Outcome> {
        let closed = self.record.closed.as_ref()?;
        let stands = !matches!(self.status(), Status::Voting | Status::Cancelled);
        stands.then_some(closed.outcome)
    }

    pub(crate) fn is_approved(&self) -> bool {
        self.outcome() == Some(Outcome::Approved)
    }

    /// Returns the action of an approval, or the content of any other proposal.
    pub(crate) fn content(&self) -> &JsonTree {
        if self.is_approval() { self.document.at(&["content", "action"]) } else { self.document.at(&["content"]) }
    }

    /// Returns the program, if this is the approval of a command.
    pub(crate) fn program(&self) -> Option<&str> {
        self.text_of_action("program")
    }

    /// Returns the program, or the tool of a call.
    pub(crate) fn callee(&self) -> Option<&str> {
        self.program().or_else(|| self.text_of_action("tool"))
    }

    fn text_of_action(&self, name: &str) -> Option<&str> {
        self.content().at(&[name]).as_text().filter(|_| self.is_approval())
    }

    /// Returns the name of the approval rule that the request follows.
    pub(crate) fn rule(&self) -> Option<&str> {
        let name = self.document.at(&["metadata", "aegis", "rule", "name"]);
        name.as_text().filter(|_| self.is_approval())
    }

    /// Returns the name of the signer that the proposal is about.
    pub(crate) fn signer(&self) -> Option<&str> {
        self.document.at(&["metadata", "aegis", "signer", "name"]).as_text()
    }

    /// Returns the electors that the author chose, or `Null`.
    pub(crate) fn electorate(&self) -> &JsonTree {
        self.document.at(&["electorate"])
    }

    /// Returns the agents that the document names as its electors.
    fn named_electors(&self) -> impl Iterator<Item = &str> {
        let named = match self.electorate() {
            JsonTree::List(ids) => ids.as_slice(),
            _ => &[],
        };
        named.iter().filter_map(JsonTree::as_text)
    }
}

/// The other proposals of a space, without erased ones. Approvals are compared only with approvals, and votes with votes.
pub(crate) struct SpaceHistory {
    /// The proposals, newest first.
    pub(crate) proposals: Vec<ComparedProposal>,
    /// The indexes of the proposals that `accepted` returns.
    accepted: Vec<usize>,
}

impl SpaceHistory {
    pub(crate) fn read(
        archive: &dyn Archive,
        subject: &ComparedProposal,
        records: &[ProposalRecord],
    ) -> Result<Self, ArchiveError> {
        let (mut proposals, mut accepted, mut bytes) = (Vec::new(), Vec::new(), 0);
        let mut approvers: Vec<&str> = subject.named_electors().collect();
        approvers.sort_unstable();
        let others = records.iter().filter(|record| {
            let is_approval = record.kind == ProposalType::Approval;
            record.no != subject.no() && is_approval == subject.is_approval()
        });
        for record in others {
            let other = ComparedProposal::read(archive, record.clone())?;
            bytes += other.bytes;
            if bytes > DOCUMENT_BYTES_MAX {
                break;
            }
            if other.is_erased() {
                continue;
            }
            if other.is_approved() && has_same_deciders(archive, subject, &approvers, &other)? {
                accepted.push(proposals.len());
            }
            proposals.push(other);
        }
        Ok(Self { proposals, accepted })
    }

    /// Returns the proposals that those who decide now have approved, newest first. Only these say what is usual.
    /// Otherwise an author could make anything look usual by letting a friend approve it first.
    pub(crate) fn accepted(&self) -> impl Iterator<Item = &ComparedProposal> + Clone {
        self.accepted.iter().map(|&index| &self.proposals[index])
    }

    pub(crate) fn is_accepted(&self, no: ProposalNo) -> bool {
        let newest_first = |&index: &usize| no.cmp(&self.proposals[index].no());
        self.accepted.binary_search_by(newest_first).is_ok()
    }
}

/// Returns true if a vote was open to everybody or had the subject's electors. A request must have followed the subject's
/// rule, or one of the subject's `approvers`, which are sorted, must have approved it.
fn has_same_deciders(
    archive: &dyn Archive,
    subject: &ComparedProposal,
    approvers: &[&str],
    approved: &ComparedProposal,
) -> Result<bool, ArchiveError> {
    if !subject.is_approval() {
        return Ok([&JsonTree::Null, subject.electorate()].contains(&approved.electorate()));
    }
    if subject.rule().is_some() && subject.rule() == approved.rule() {
        return Ok(true);
    }
    let is_approver = |id: &str| approvers.binary_search(&id).is_ok();
    let strangers = approved.named_electors().filter(|id| !is_approver(id)).count();
    let needed = approved.record.frozen.as_ref().map_or(0, |frozen| frozen.quorum_required);
    // The ballots are read only if the lists of approvers leave the answer open.
    if u64::try_from(strangers).is_ok_and(|strangers| strangers < needed) {
        return Ok(true);
    }
    if strangers == approved.named_electors().count() {
        return Ok(false);
    }
    let approved_by = approved_by(archive, approved.no())?;
    Ok(approved_by.iter().any(|id| is_approver(id.as_str())))
}

pub(crate) fn approved_by(archive: &dyn Archive, request: ProposalNo) -> Result<Vec<AgentId>, ArchiveError> {
    let approval = query::approval(archive, request)?;
    Ok(approval.map_or_else(Vec::new, |approval| approval.approved_by))
}

pub(crate) fn space_of(archive: &dyn Archive, no: ProposalNo) -> Result<Option<SpaceId>, ArchiveError> {
    let space = ProposalSpace::read(archive, no)?;
    Ok(space.map(|ProposalSpace(id)| id))
}

/// Returns the newest proposals of a space that the archive shows, newest first.
pub(crate) fn newest_records(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    cache: &AdviceCache,
) -> Result<Vec<ProposalRecord>, ArchiveError> {
    let last = query::core(archive)?.proposals;
    let (searched_to, known) = cache.with(space, |cached| {
        // Another reader may have had a newer view of the tables.
        if cached.searched_to <= last { (cached.searched_to, cached.proposals.clone()) } else { (0, Vec::new()) }
    });
    let mut records = search(archive, space, searched_to, None)?;
    for no in known.into_iter().take(PROPOSALS_MAX - records.len()) {
        records.extend(ProposalRecord::read(archive, no)?);
    }
    cache.with(space, |cached| {
        // A reader who may not see the space finds nothing, and must not record that.
        if cached.searched_to < last && !records.is_empty() {
            cached.searched_to = last;
            cached.proposals = records.iter().map(|record| record.no).collect();
        }
    });
    Ok(records)
}

/// Returns the last proposals of a space before this one, newest first.
pub(crate) fn records_before(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    before: ProposalNo,
) -> Result<Vec<ProposalRecord>, ArchiveError> {
    search(archive, space, 0, Some(before))
}

fn search(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    after: u64,
    before: Option<ProposalNo>,
) -> Result<Vec<ProposalRecord>, ArchiveError> {
    let from = key::proposal(ProposalNo(after.saturating_add(1)));
    let to = before.map(key::proposal);
    let (mut records, mut result) = (Vec::new(), Ok(()));
    let mut keep = |value: &[u8]| {
        let record = ProposalRecord::decode(value)?;
        if space_of(archive, record.no)?.as_ref() == space {
            records.push(record);
        }
        Ok(records.len() < PROPOSALS_MAX)
    };
    let mut visit = |_: &[u8], value: &[u8]| match keep(value) {
        Ok(true) => ControlFlow::Continue(()),
        ended => {
            result = ended.map(drop);
            ControlFlow::Break(())
        }
    };
    let order = ScanOrder::Descending;
    archive.scan(Table::Proposals, &from, to.as_deref(), order, &mut visit)?;
    result.map(|()| records)
}
