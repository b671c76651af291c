//! Converts objects to answers.

use aegis_answers::comments::{Comment, CommentedPassage};
use aegis_answers::drafts::{
    Draft, DraftChanges, DraftField, DraftRights, DraftSubmission, Suggestion, SuggestionStatus, TextSplice,
};
use aegis_answers::{Text, Time};
use aegis_drafts::{
    self as rules, CommentView, Crdt, DraftId, DraftRefusal, DraftRole, DraftState, DraftText, Splice, SuggestionView,
    TextRange, Version,
};
use aegis_ledger::{AgentId, Archive, DEFAULT_SPACE, LedgerTime, ProposalNo, Record as _, SpaceId, SpaceRecord, query};

use super::access::visible_draft;
use crate::problem::Problem;
use crate::service::DraftCaller;

pub(super) const fn time(unix_ms: u64) -> Time {
    Time(LedgerTime(unix_ms))
}

pub(super) fn space_name(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<String, Problem> {
    let Some(space) = space else {
        return Ok(DEFAULT_SPACE.to_owned());
    };
    let record = SpaceRecord::read(archive, space)?;
    Ok(record.map_or_else(|| space.to_string(), |record| record.name.to_string()))
}

pub(super) fn agents(ids: Vec<&AgentId>) -> Vec<AgentId> {
    ids.into_iter().cloned().collect()
}

/// Returns true unless this node knows that the answers of the proposal's vote are not hidden.
fn may_be_hidden(archive: &dyn Archive, proposal: ProposalNo) -> Result<bool, Problem> {
    Ok(query::proposal(archive, proposal)?.is_none_or(|view| view.is_hidden))
}

/// Builds the answer for a draft. `after` is the version from which on the caller wants the splices.
pub(super) fn draft(
    archive: &dyn Archive,
    id: &DraftId,
    crdt: &Crdt,
    caller: &DraftCaller,
    after: Option<&Version>,
) -> Result<Draft, Problem> {
    let draft = visible_draft(crdt, caller)?;
    let (texts, submission) = (draft.texts(), draft.submission());
    let is_hidden = match submission {
        Some(submission) => may_be_hidden(archive, submission.proposal)?,
        None => false,
    };
    // A node that is cut off can accept these after the submission. They could reveal an answer.
    let hidden_since_ms = submission.filter(|_| is_hidden).map(|it| it.at_ms);
    let is_shown = |at_ms| hidden_since_ms.is_none_or(|since_ms| at_ms <= since_ms);
    let (mut comments, mut suggestions) = (draft.comments(), draft.suggestions());
    comments.retain(|it| is_shown(it.at_ms));
    suggestions.retain(|it| is_shown(it.at_ms));
    let after = after.filter(|after| crdt.knows(after));
    let expires_at_ms = draft.age().expires_at_ms(query::retention_days(archive, draft.owner())?);
    Ok(Draft {
        id: id.to_string(),
        space: space_name(archive, draft.owner().space().as_ref())?,
        owner: draft.owner().clone(),
        editors: agents(draft.editors()),
        created_at: time(draft.created_at_ms()),
        changed_at: time(crdt.changed_at_ms()),
        expires_at: time(expires_at_ms.unwrap_or(aegis_answers::drafts::NEVER_MS)),
        version: crdt.version().to_string(),
        title: texts.title,
        text: texts.text,
        options: texts.options,
        method: draft.method().map(str::to_owned),
        period_s: draft.period_s(),
        changes: after.map(|after| changes(&draft, after)).transpose()?,
        comments: comments.into_iter().map(comment).collect(),
        suggestions: suggestions.into_iter().map(suggestion).collect(),
        supporters: (!is_hidden).then(|| agents(draft.supporters())),
        submission_id: draft.jti(id),
        submission: submission.map(|submission| DraftSubmission {
            proposal_id: Text(submission.proposal),
            submitted_at: time(submission.at_ms),
            has_later_edits: draft.has_unsubmitted_edits(),
        }),
        may: rights(&draft, caller),
    })
}

fn rights(draft: &DraftState<'_>, caller: &DraftCaller) -> DraftRights {
    let role = draft.role(&caller.actor.agent);
    let comment = caller.may_write && draft.submission().is_none();
    DraftRights {
        comment,
        edit: comment && role >= DraftRole::Editor,
        submit: comment && role == DraftRole::Owner,
        delete: role == DraftRole::Owner || caller.actor.is_manager,
    }
}

pub(super) fn changes(draft: &DraftState<'_>, after: &Version) -> Result<DraftChanges, DraftRefusal> {
    let splices = |field| {
        let splice = |Splice { at, delete, insert }| TextSplice { at, delete, insert };
        let splices = draft.splices_since(field, after)?.into_iter();
        Ok::<_, DraftRefusal>(splices.map(splice).collect())
    };
    Ok(DraftChanges {
        title: splices(DraftText::Title)?,
        text: splices(DraftText::Text)?,
        options: splices(DraftText::Options)?,
    })
}

const fn draft_field(text: DraftText) -> DraftField {
    match text {
        DraftText::Title => DraftField::Title,
        DraftText::Text => DraftField::Text,
        DraftText::Options => DraftField::Options,
    }
}

pub(super) fn comment(view: CommentView) -> Comment {
    let passage = |TextRange { field, start, end }| CommentedPassage { field: draft_field(field), start, end };
    Comment {
        id: view.id.to_string(),
        author: view.author,
        created_at: time(view.at_ms),
        text: view.text,
        reply_to: view.reply_to.map(|id| id.to_string()),
        passage: view.place.map(passage),
    }
}

fn suggestion(view: SuggestionView) -> Suggestion {
    let splices = view.changes.into_iter().map(|change| TextSplice {
        at: change.at,
        delete: change.old.chars().count(),
        insert: change.new,
    });
    let status = match view.status {
        rules::SuggestionStatus::Open => SuggestionStatus::Open,
        rules::SuggestionStatus::Accepted => SuggestionStatus::Accepted,
        rules::SuggestionStatus::Rejected => SuggestionStatus::Rejected,
    };
    Suggestion {
        id: view.id.to_string(),
        author: view.author,
        created_at: time(view.at_ms),
        field: draft_field(view.field),
        note: view.note,
        splices: splices.collect(),
        status: status.into(),
    }
}
