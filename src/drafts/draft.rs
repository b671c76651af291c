//! The rules of a draft.
//!
//! Members of its space comment, suggest and support. Editors also edit, and decide on suggestions. The owner also
//! chooses the editors, and submits. The owner and managers delete the draft, and remove the comments of others.

use std::collections::BTreeSet;

use aegis_ledger::{AgentId, Method, ProposalNo};

use crate::clock::Version;
use crate::comments::{self, Actor, NewComment, check_request};
use crate::crdt::{Crdt, Delta, OperationBuilder, Writer};
use crate::edit::{TextChange, TextEdit};
use crate::entries::{DraftSubmission, KeptCopy, MapEntry, MapKey, RegisterName, StoredSuggestion, Texts};
use crate::expiry::DraftAge;
use crate::ids::{DraftId, DraftText, NoteId};
use crate::limits::{
    CHARACTERS_DELETED_MAX, CHARACTERS_TYPED_MAX, EDITORS_MAX, EDITS_MAX, KEPT_COPIES_MAX, SET_ITEMS_MAX,
    SINGLE_TAGS_MAX, TEXT_BYTES_MAX,
};
use crate::refusal::{DraftRefusal, check_count, check_size, require};
use crate::rga::{Rga, Splice, TextOp};
use crate::views::{self, CommentView, NoteReader, SuggestionStatus, SuggestionView};

#[derive(Clone, Debug)]
pub struct NewDraft {
    pub owner: AgentId,
    pub texts: Texts,
    pub editors: Vec<AgentId>,
    pub method: Option<String>,
    pub period_s: Option<u64>,
}

#[derive(Clone, Debug)]
pub enum DraftChange {
    Comment(NewComment),
    /// Removes a comment, a suggestion or a kept copy.
    RemoveNote(NoteId),
    Suggest {
        edit: TextEdit,
        note: String,
    },
    Accept(NoteId),
    Reject(NoteId),
    Support(bool),
    /// Makes a manager the owner. The caller has checked that the owner can no longer submit the draft.
    TakeOver,
    Editors {
        add: Vec<AgentId>,
        remove: Vec<AgentId>,
    },
    /// `None` leaves a setting as it is. An empty method and a period of 0 clear it.
    Settings {
        method: Option<String>,
        period_s: Option<u64>,
    },
    Keep {
        request: String,
        name: String,
    },
    /// The ledger remembers a refused proposal by its `jti`, so the next attempt needs a new one.
    RenewJti,
    Submitted {
        proposal: ProposalNo,
        version: Version,
    },
    Delete,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DraftRole {
    Member,
    Editor,
    Owner,
}

/// Prepares the first delta of a draft. If two nodes do so for the same request, the merged draft has its texts once.
pub fn create(writer: &Writer, new: NewDraft) -> Result<Delta, DraftRefusal> {
    let empty = Crdt::default();
    let draft = DraftState { crdt: &empty, owner: &new.owner, created_at_ms: writer.now_ms };
    let mut operation = empty.operation(writer);
    operation.put(MapEntry::Owner { agent: new.owner.clone(), at_ms: writer.now_ms })?;
    for field in DraftText::ALL {
        let splice = Splice { insert: new.texts.get(field).to_owned(), ..Splice::default() };
        let edit = TextEdit {
            request: "first".to_owned(),
            base: Version::default(),
            field,
            change: TextChange::Splices(vec![splice]),
        };
        let op = edit.resolve(&empty, edit.digest("create", &new.owner))?;
        if !op.is_empty() {
            draft.check_room(field, &op)?;
            operation.edit(field, op);
        }
    }
    draft.change_editors(&mut operation, new.editors, &[])?;
    change_settings(&mut operation, new.method, new.period_s)?;
    Ok(operation.finish())
}

#[derive(Clone, Copy, Debug)]
pub struct DraftState<'a> {
    crdt: &'a Crdt,
    owner: &'a AgentId,
    created_at_ms: u64,
}

impl<'a> DraftState<'a> {
    pub fn of(crdt: &'a Crdt) -> Result<Self, DraftRefusal> {
        if crdt.is_deleted() {
            return Err(DraftRefusal::Deleted);
        }
        let entries = crdt.map().get(&MapKey::Owner);
        let owners = entries.filter_map(|entry| match entry {
            MapEntry::Owner { agent, at_ms } => Some((*at_ms, agent)),
            _ => None,
        });
        let (created_at_ms, owner) = owners.min().ok_or(DraftRefusal::NotFound("draft"))?;
        Ok(Self { crdt, owner, created_at_ms })
    }

    pub const fn owner(&self) -> &'a AgentId {
        self.owner
    }

    pub const fn created_at_ms(&self) -> u64 {
        self.created_at_ms
    }

    pub fn age(&self) -> DraftAge {
        match self.submission() {
            Some(submission) => DraftAge::Submitted { at_ms: submission.at_ms },
            None => DraftAge::Open { changed_at_ms: self.crdt.changed_at_ms() },
        }
    }

    pub fn text(&self, field: DraftText) -> String {
        self.crdt.text(field).text()
    }

    pub fn texts(&self) -> Texts {
        Texts {
            title: self.text(DraftText::Title),
            text: self.text(DraftText::Text),
            options: self.text(DraftText::Options),
        }
    }

    /// Returns the splices that turn the text of a version into the present text.
    pub fn splices_since(&self, field: DraftText, version: &Version) -> Result<Vec<Splice>, DraftRefusal> {
        self.crdt.check_known(version)?;
        let text = self.crdt.text(field);
        Ok(if text.has_edits_outside(version) { text.at(version).splices_to_present() } else { Vec::new() })
    }

    /// The owner is not in this list.
    pub fn editors(&self) -> Vec<&'a AgentId> {
        self.list(|entry| match entry {
            MapEntry::Editor(agent) => Some(agent),
            _ => None,
        })
    }

    pub fn supporters(&self) -> Vec<&'a AgentId> {
        self.list(|entry| match entry {
            MapEntry::Supporter(agent) => Some(agent),
            _ => None,
        })
    }

    /// The oldest copy comes first.
    pub fn kept(&self) -> Vec<&'a KeptCopy> {
        let mut copies = self.list(|entry| match entry {
            MapEntry::Kept(copy) => Some(copy),
            _ => None,
        });
        copies.sort_by_key(|it| it.at_ms);
        copies
    }

    fn list<T>(&self, select: fn(&'a MapEntry) -> Option<T>) -> Vec<T> {
        self.crdt.map().values().filter_map(select).collect()
    }

    pub fn comments(&self) -> Vec<CommentView> {
        NoteReader::new(self.crdt).comments()
    }

    pub fn suggestions(&self) -> Vec<SuggestionView> {
        NoteReader::new(self.crdt).suggestions()
    }

    pub fn method(&self) -> Option<&'a str> {
        let (_, method) = self.crdt.map().register(RegisterName::Method)?;
        (!method.is_empty()).then_some(method)
    }

    pub fn period_s(&self) -> Option<u64> {
        let (_, period_s) = self.crdt.map().register(RegisterName::Period)?;
        period_s.parse().ok().filter(|period_s| *period_s > 0)
    }

    pub fn role(&self, agent: &AgentId) -> DraftRole {
        if agent == self.owner {
            DraftRole::Owner
        } else if self.crdt.map().contains(&MapKey::Editor(agent.clone())) {
            DraftRole::Editor
        } else {
            DraftRole::Member
        }
    }

    pub fn submission(&self) -> Option<&'a DraftSubmission> {
        let entries = self.crdt.map().get(&MapKey::Submission);
        let submissions = entries.filter_map(|entry| match entry {
            MapEntry::Submission(submission) => Some(submission),
            _ => None,
        });
        submissions.min_by_key(|it| it.at_ms)
    }

    /// Whether the texts have edits that the submitted version lacks.
    pub fn has_unsubmitted_edits(&self) -> bool {
        self.submission().is_some_and(|submission| {
            let mut texts = DraftText::ALL.iter().map(|field| self.crdt.text(*field));
            texts.any(|text| text.has_edits_outside(&submission.version))
        })
    }

    /// The `jti` of the proposal. It is the same on every node and device, so a draft becomes at most one proposal.
    pub fn jti(&self, id: &DraftId) -> String {
        format!("{id}.{}", self.refusals())
    }

    fn refusals(&self) -> u64 {
        let entries = self.crdt.map().get(&MapKey::Refusals);
        let counts = entries.filter_map(|entry| match entry {
            MapEntry::Refusals(count) => Some(*count),
            _ => None,
        });
        counts.max().unwrap_or(0)
    }

    /// Prepares an edit. Also returns the version that has exactly the client's text: the base and this edit.
    pub fn edit(&self, writer: &Writer, actor: &Actor, edit: &TextEdit) -> Result<(Delta, Version), DraftRefusal> {
        let rule = "only editors can edit this draft; suggest the change instead";
        require(self.role(&actor.agent) >= DraftRole::Editor, rule)?;
        self.crdt.check_known(&edit.base)?;
        let request = edit.digest("edit", &actor.agent);
        let mut operation = self.crdt.operation(writer);
        let tag = match self.crdt.text(edit.field).tag_of_request(request) {
            Some(tag) => tag,
            None => {
                self.check_not_submitted()?;
                let op = edit.resolve(self.crdt, request)?;
                if op.is_empty() {
                    return Ok((operation.finish(), edit.base.clone()));
                }
                self.check_room(edit.field, &op)?;
                operation.edit(edit.field, op)
            }
        };
        let own = edit.base.clone().with(tag).ok_or_else(|| {
            DraftRefusal::Invalid(format!(
                "at most {SINGLE_TAGS_MAX} edits in a row can continue from `own`; continue from `version`"
            ))
        })?;
        Ok((operation.finish(), own))
    }

    /// Prepares any other change. Also returns the id of the comment, suggestion or copy that it adds.
    pub fn change(
        &self,
        writer: &Writer,
        actor: &Actor,
        change: DraftChange,
    ) -> Result<(Delta, Option<NoteId>), DraftRefusal> {
        self.authorize(actor, &change)?;
        let mut builder = self.crdt.operation(writer);
        let (operation, agent) = (&mut builder, &actor.agent);
        let mut added = None;
        match change {
            DraftChange::Comment(comment) => {
                added = Some(comments::add(self.crdt, operation, actor, comment)?);
            }
            DraftChange::RemoveNote(id) => operation.delete_note(&id)?,
            DraftChange::Suggest { edit, note } => {
                added = Some(self.suggest(operation, agent, &edit, note)?);
            }
            DraftChange::Accept(id) => self.accept(operation, &id)?,
            DraftChange::Reject(id) => self.reject(operation, id)?,
            DraftChange::Support(true) => self.support(operation, agent)?,
            DraftChange::Support(false) => operation.remove(&MapKey::Supporter(agent.clone())),
            DraftChange::TakeOver => {
                operation.remove(&MapKey::Editor(agent.clone()));
                operation.put(MapEntry::Owner { agent: agent.clone(), at_ms: self.created_at_ms })?;
            }
            DraftChange::Editors { add, remove } => self.change_editors(operation, add, &remove)?,
            DraftChange::Settings { method, period_s } => {
                change_settings(operation, method, period_s)?;
            }
            DraftChange::Keep { request, name } => {
                added = Some(self.keep(operation, agent, &request, name)?);
            }
            DraftChange::RenewJti => {
                operation.put(MapEntry::Refusals(self.refusals().saturating_add(1)))?;
            }
            DraftChange::Submitted { proposal, version } => {
                self.submit(operation, proposal, version)?;
            }
            DraftChange::Delete => return Ok((Delta::deletion(), None)),
        }
        Ok((builder.finish(), added))
    }

    fn authorize(&self, actor: &Actor, change: &DraftChange) -> Result<(), DraftRefusal> {
        let role = self.role(&actor.agent);
        let (is_editor, is_owner) = (role >= DraftRole::Editor, role == DraftRole::Owner);
        let moderates = is_owner || actor.is_manager;
        // The arms that return are also allowed after the submission.
        match change {
            DraftChange::Delete => {
                return require(moderates, "only the owner and managers can delete a draft");
            }
            DraftChange::RemoveNote(id) => {
                let author = comments::note_author(self.crdt, id)
                    .ok_or(DraftRefusal::NotFound("comment, suggestion or copy"))?;
                let rule = "only its author, the draft's owner and managers can remove it";
                return require(moderates || *author == actor.agent, rule);
            }
            DraftChange::Submitted { .. } => {
                return require(is_owner, "only the owner can submit a draft");
            }
            DraftChange::RenewJti => require(is_owner, "only the owner can submit a draft")?,
            DraftChange::TakeOver => require(actor.is_manager, "only managers can take over a draft")?,
            DraftChange::Editors { .. } => require(is_owner, "only the owner can choose editors")?,
            DraftChange::Accept(_) | DraftChange::Reject(_) => {
                require(is_editor, "only editors can accept or reject a suggestion")?;
            }
            DraftChange::Settings { .. } => require(is_editor, "only editors can change settings")?,
            DraftChange::Keep { .. } => require(is_editor, "only editors can keep a copy")?,
            DraftChange::Comment(_) | DraftChange::Suggest { .. } | DraftChange::Support(_) => {}
        }
        self.check_not_submitted()
    }

    fn check_not_submitted(&self) -> Result<(), DraftRefusal> {
        self.submission().map_or(Ok(()), |_| Err(DraftRefusal::Submitted))
    }

    /// A draft that is too large or full can still be shortened.
    fn check_room(&self, field: DraftText, op: &TextOp) -> Result<(), DraftRefusal> {
        let remedy = "export the draft, and import it as a new one";
        let text = self.crdt.text(field);
        let bytes = text.bytes_after(op);
        if bytes > text.live_bytes() {
            check_size("the text", bytes, TEXT_BYTES_MAX)?;
        }
        let only_shortens = op.inserted_bytes() == 0 && bytes < text.live_bytes();
        if !only_shortens {
            let typed = self.crdt.sum(Rga::typed_chars) + op.inserted_chars();
            check_count(typed, CHARACTERS_TYPED_MAX, "typed characters", remedy)?;
            let edits = self.crdt.sum(Rga::edit_count) + 1;
            check_count(edits, EDITS_MAX, "edits", remedy)?;
        }
        let deleted = self.crdt.sum(Rga::deleted_chars) + op.deleted_chars();
        check_count(deleted, CHARACTERS_DELETED_MAX, "deleted characters", remedy)
    }

    fn suggest(
        &self,
        operation: &mut OperationBuilder<'_>,
        author: &AgentId,
        edit: &TextEdit,
        note: String,
    ) -> Result<NoteId, DraftRefusal> {
        let id = NoteId::of_suggestion(author, &edit.request);
        let request = edit.digest("suggest", author);
        match comments::note(self.crdt, &id) {
            Some(MapEntry::Suggestion(stored)) if stored.edit.request == request => return Ok(id),
            Some(_) => return Err(comments::reused_request()),
            None => comments::check_room_for_comment(self.crdt)?,
        }
        let op = edit.resolve(self.crdt, request)?;
        if op.is_empty() {
            return Err(DraftRefusal::invalid("the suggestion changes nothing"));
        }
        operation.put(MapEntry::Suggestion(StoredSuggestion {
            id: id.clone(),
            author: author.clone(),
            at_ms: operation.now_ms(),
            field: edit.field,
            note,
            edit: op.key,
        }))?;
        operation.put(MapEntry::SuggestedEdit(id.clone(), op))?;
        Ok(id)
    }

    fn suggestion(&self, id: &NoteId) -> Result<&'a StoredSuggestion, DraftRefusal> {
        match comments::note(self.crdt, id) {
            Some(MapEntry::Suggestion(suggestion)) => Ok(suggestion),
            _ => Err(DraftRefusal::NotFound("suggestion")),
        }
    }

    fn accept(&self, operation: &mut OperationBuilder<'_>, id: &NoteId) -> Result<(), DraftRefusal> {
        let suggestion = self.suggestion(id)?;
        if views::status(self.crdt, suggestion) != SuggestionStatus::Accepted {
            let op = views::suggested_edit(self.crdt, id).ok_or(DraftRefusal::NotFound("suggestion"))?;
            // Merging does not check a suggested edit, so a dishonest node can have written any.
            let text = self.crdt.text(suggestion.field);
            text.check([op].into_iter()).map_err(DraftRefusal::invalid)?;
            self.check_room(suggestion.field, op)?;
            operation.edit(suggestion.field, op.clone());
        }
        operation.remove(&MapKey::SuggestedEdit(id.clone()));
        operation.remove(&MapKey::Rejection(id.clone()));
        Ok(())
    }

    fn reject(&self, operation: &mut OperationBuilder<'_>, id: NoteId) -> Result<(), DraftRefusal> {
        match views::status(self.crdt, self.suggestion(&id)?) {
            SuggestionStatus::Open => operation.put(MapEntry::Rejection(id)),
            SuggestionStatus::Rejected => Ok(()),
            SuggestionStatus::Accepted => {
                Err(DraftRefusal::Conflict(format!("{id} was accepted; edit the text to undo it")))
            }
        }
    }

    fn support(&self, operation: &mut OperationBuilder<'_>, agent: &AgentId) -> Result<(), DraftRefusal> {
        let others = self.supporters().into_iter().filter(|it| *it != agent);
        let remedy = "write a comment instead";
        check_count(others.count() + 1, SET_ITEMS_MAX, "supporters", remedy)?;
        operation.put(MapEntry::Supporter(agent.clone()))
    }

    fn change_editors(
        &self,
        operation: &mut OperationBuilder<'_>,
        add: Vec<AgentId>,
        remove: &[AgentId],
    ) -> Result<(), DraftRefusal> {
        let add: BTreeSet<_> = add.into_iter().filter(|it| it != self.owner).collect();
        if !add.is_empty() {
            let staying = self.editors().into_iter().filter(|it| !remove.contains(it));
            let editors: BTreeSet<_> = staying.chain(&add).collect();
            check_count(editors.len(), EDITORS_MAX, "editors", "remove some")?;
        }
        for agent in remove {
            operation.remove(&MapKey::Editor(agent.clone()));
        }
        let mut entries = add.into_iter().map(MapEntry::Editor);
        entries.try_for_each(|entry| operation.put(entry))
    }

    fn keep(
        &self,
        operation: &mut OperationBuilder<'_>,
        author: &AgentId,
        request: &str,
        name: String,
    ) -> Result<NoteId, DraftRefusal> {
        check_request(request)?;
        let id = NoteId::of_kept_copy(author, request);
        if comments::note(self.crdt, &id).is_none() {
            let count = self.kept().len() + 1;
            check_count(count, KEPT_COPIES_MAX, "kept copies", "remove one")?;
            operation.put(MapEntry::Kept(KeptCopy {
                id: id.clone(),
                author: author.clone(),
                at_ms: operation.now_ms(),
                name,
                texts: self.texts(),
            }))?;
        }
        Ok(id)
    }

    fn submit(
        &self,
        operation: &mut OperationBuilder<'_>,
        proposal: ProposalNo,
        version: Version,
    ) -> Result<(), DraftRefusal> {
        match self.submission() {
            Some(submission) if submission.proposal == proposal => Ok(()),
            Some(_) => Err(DraftRefusal::Submitted),
            None => {
                self.crdt.check_known(&version)?;
                operation.put(MapEntry::Submission(DraftSubmission { proposal, version, at_ms: operation.now_ms() }))
            }
        }
    }
}

fn change_settings(
    operation: &mut OperationBuilder<'_>,
    method: Option<String>,
    period_s: Option<u64>,
) -> Result<(), DraftRefusal> {
    if let Some(method) = method {
        let names = Method::ALL.map(Method::as_str);
        if !method.is_empty() && !names.contains(&method.as_str()) {
            let error = format!("the method must be one of {}", names.join(", "));
            return Err(DraftRefusal::Invalid(error));
        }
        operation.write(RegisterName::Method, method)?;
    }
    period_s.map_or(Ok(()), |period_s| operation.write(RegisterName::Period, period_s.to_string()))
}
