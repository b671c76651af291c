//! Drafts, comments and shared state. Any node serves them, also without a Raft majority.

use std::time::Duration;

use aegis_answers::comments::{self, CommentChoice, CommentSaved, NewComment, ProposalThread};
use aegis_answers::drafts::{
    self, Draft, DraftEdited, DraftSaved, DraftSummary, EditRequest, EditorsRequest, KeepRequest, KeptCopies, NewDraft,
    SettingsRequest, SubmitDraftRequest, SuggestionChoice, SupportRequest,
};
use aegis_answers::proposals::ProposalSubmitted;
use aegis_answers::shared::{self, NewSharedObject, SharedChangeRequest, SharedObject, SharedSummary, SharedType};
use aegis_answers::{Raw, Target};
use aegis_crypto::json::digits::wrapped_number;
use aegis_crypto::{Digest, Typ};
use aegis_ledger::ProposalNo;
use http::Method;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;
use tokio::time::{Instant, sleep};
use uuid::Uuid;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{Client, WriteName};
use crate::reader::pass_header;
use crate::signing::statements::{Signer, signed_document};
use crate::signing::submit::canonical;

/// The pause before a write is sent again to a node that lacks its base version.
const VERSION_PAUSE: Duration = Duration::from_millis(250);

type Reply<A> = Result<Answer<A>, ClientError>;

/// Works on drafts, comments and shared state as one agent. A request without an `id` gets a random one, so that the
/// client can send it again.
#[derive(Clone, Copy)]
pub struct DraftClient<'a> {
    client: &'a Client,
    signer: Option<(Digest, Signer<'a>)>,
}

impl Client {
    /// Works on drafts as the owner of the token.
    #[must_use]
    pub const fn drafts(&self) -> DraftClient<'_> {
        DraftClient { client: self, signer: None }
    }

    /// Works on drafts as an agent that has a key. It needs no token.
    pub async fn drafts_as<'a>(&'a self, agent: Signer<'a>) -> Result<DraftClient<'a>, ClientError> {
        Ok(DraftClient { client: self, signer: Some((self.cluster_id().await?, agent)) })
    }
}

fn named(id: &mut Option<String>) {
    id.get_or_insert_with(|| Uuid::new_v4().to_string());
}

impl DraftClient<'_> {
    pub async fn create(&self, mut draft: NewDraft) -> Reply<Draft> {
        named(&mut draft.id);
        self.post(drafts::CREATE.target(), &draft).await
    }

    pub async fn list(&self) -> Result<Vec<DraftSummary>, ClientError> {
        let list = drafts::LIST.target().largest_pages();
        self.authorized().read_all(&list).await
    }

    pub async fn read(&self, id: &str) -> Reply<Draft> {
        self.get(drafts::READ.of(id)).await
    }

    /// Waits up to [`Client::held_for`] until the draft has a change that `version` lacks, and reads it.
    pub async fn read_after(&self, id: &str, version: &str) -> Reply<Draft> {
        let wait = format!("{}s", self.client.held_for().as_secs());
        let target = drafts::READ.of(id).with("after", version);
        self.get(target.with("wait", wait)).await
    }

    pub async fn edit(&self, id: &str, mut edit: EditRequest) -> Reply<DraftEdited> {
        named(&mut edit.id);
        self.post(drafts::EDIT.of(id), &edit).await
    }

    pub async fn suggest(&self, id: &str, mut edit: EditRequest) -> Reply<CommentSaved> {
        named(&mut edit.id);
        self.post(drafts::SUGGEST.of(id), &edit).await
    }

    pub async fn accept(&self, id: &str, suggestion: &str) -> Reply<DraftSaved> {
        let suggestion = suggestion.to_owned();
        let choice = SuggestionChoice { suggestion };
        self.post(drafts::ACCEPT.of(id), &choice).await
    }

    pub async fn reject(&self, id: &str, suggestion: &str) -> Reply<DraftSaved> {
        let suggestion = suggestion.to_owned();
        let choice = SuggestionChoice { suggestion };
        self.post(drafts::REJECT.of(id), &choice).await
    }

    pub async fn support(&self, id: &str, supports: bool) -> Reply<DraftSaved> {
        let request = SupportRequest { supports };
        self.post(drafts::SUPPORT.of(id), &request).await
    }

    pub async fn change_editors(&self, id: &str, change: &EditorsRequest) -> Reply<DraftSaved> {
        self.post(drafts::SET_EDITORS.of(id), change).await
    }

    pub async fn change_settings(&self, id: &str, change: &SettingsRequest) -> Reply<DraftSaved> {
        self.post(drafts::SET_SETTINGS.of(id), change).await
    }

    /// Keeps a copy of the draft's texts.
    pub async fn keep(&self, id: &str, name: &str) -> Reply<CommentSaved> {
        let name = name.to_owned();
        let mut request = KeepRequest { id: None, name };
        named(&mut request.id);
        self.post(drafts::KEEP.of(id), &request).await
    }

    pub async fn kept(&self, id: &str) -> Reply<KeptCopies> {
        self.get(drafts::KEPT.of(id)).await
    }

    pub async fn delete(&self, id: &str) -> Result<(), ClientError> {
        self.remove(drafts::DELETE.of(id)).await
    }

    /// Submits `document`, the text of a proposal that was made from `draft`. This needs a majority. A draft becomes one
    /// proposal, however often it is submitted.
    pub async fn submit(&self, draft: &Draft, document: &str) -> Reply<ProposalSubmitted> {
        let document = canonical(document)?;
        let proposal = match self.signer {
            Some((cluster_id, owner)) => {
                let jti = draft.submission_id.clone();
                signed_document(&document, &owner.named_proposal(cluster_id, &document, jti))
            }
            None => RawValue::from_string(document).expect("a canonical document is JSON"),
        };
        let version = draft.version.clone();
        let request = SubmitDraftRequest { version, proposal };
        self.post(drafts::SUBMIT.of(&draft.id), &request).await
    }

    /// Reads the comments on a proposal.
    pub async fn thread(&self, proposal: ProposalNo) -> Reply<ProposalThread> {
        self.get(comments::THREAD.of(proposal)).await
    }

    /// Comments on the draft or the proposal with this id.
    pub async fn comment(&self, id: &str, mut comment: NewComment) -> Reply<CommentSaved> {
        named(&mut comment.id);
        let path = match id.parse::<ProposalNo>() {
            Ok(_) => comments::ADD,
            Err(_) => drafts::COMMENT,
        };
        self.post(path.of(id), &comment).await
    }

    /// Deletes a comment on the draft or the proposal with this id, or a suggestion or kept copy of the draft.
    pub async fn delete_comment(&self, id: &str, comment: &str) -> Reply<CommentSaved> {
        let path = match id.parse::<ProposalNo>() {
            Ok(_) => comments::DELETE,
            Err(_) => drafts::DELETE_COMMENT,
        };
        let comment = comment.to_owned();
        self.post(path.of(id), &CommentChoice { comment }).await
    }

    pub async fn list_shared(&self) -> Result<Vec<SharedSummary>, ClientError> {
        let list = shared::LIST.target().largest_pages();
        self.authorized().read_all(&list).await
    }

    pub async fn read_shared(&self, name: &str) -> Reply<SharedObject> {
        self.get(shared::READ.of(name)).await
    }

    pub async fn register_shared(&self, name: &str, r#type: SharedType) -> Reply<SharedObject> {
        let object = NewSharedObject { r#type };
        self.write(Method::PUT, shared::REGISTER.of(name), &object).await
    }

    pub async fn change_shared(&self, name: &str, mut change: SharedChangeRequest) -> Reply<SharedObject> {
        if change.set.as_ref().and_then(wrapped_number).is_some() {
            return Err(ClientError::NotAddable(
                "the value has a number whose digits cannot be kept; write that as a string",
            ));
        }
        named(&mut change.id);
        if change.set.is_some() && change.time_ms.is_none() {
            let present = match change.r#type {
                Some(r#type) => self.register_shared(name, r#type).await?,
                None => self.read_shared(name).await?,
            };
            change.time_ms = present.write_time_ms;
        }
        self.post(shared::CHANGE.of(name), &change).await
    }

    pub async fn delete_shared(&self, name: &str) -> Result<(), ClientError> {
        self.remove(shared::DELETE.of(name)).await
    }

    /// Each request gets a new pass, so none expires in a program that runs for long.
    fn authorized(&self) -> Client {
        let pass = self
            .signer
            .map(|(cluster, agent)| pass_header(drafts::PASS_SCHEME, Typ::DRAFT_PASS, cluster, (agent.id, agent.key)));
        self.client.authorized_by(pass)
    }

    async fn get<A: DeserializeOwned>(&self, target: Target<A>) -> Reply<A> {
        let answer = self.authorized().read(&target).await?;
        self.client.stay_with(&answer.raw.endpoint);
        Ok(answer)
    }

    async fn post<A: DeserializeOwned>(&self, target: Target<A>, body: &impl Serialize) -> Reply<A> {
        self.write(Method::POST, target, body).await
    }

    async fn write<A: DeserializeOwned>(&self, method: Method, target: Target<A>, body: &impl Serialize) -> Reply<A> {
        let client = self.authorized();
        let deadline = Instant::now() + client.timeout();
        loop {
            let sent = client.order(method.clone(), target.as_str(), Some(body), WriteName::Own);
            match sent.await {
                Err(error) if error.refusal() == Some("unknown_version") && Instant::now() < deadline => {
                    sleep(VERSION_PAUSE).await;
                }
                answer => {
                    let answer = answer?;
                    self.client.stay_with(&answer.endpoint);
                    return Answer::parse(answer);
                }
            }
        }
    }

    async fn remove(&self, target: Target<Raw>) -> Result<(), ClientError> {
        self.authorized().delete(target.as_str()).await.map(drop)
    }
}
