//! `aegis proposal comment`: reads and writes the comments on a proposal or a draft.

use aegis_answers::comments::{CommentedPassage, DraftField, NewComment};
use aegis_answers::drafts::Draft;
use aegis_client::DraftClient;
use aegis_ledger::ProposalNo;
use clap::Args;

use super::member::MemberArgs;
use super::show;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(crate) struct CommentArgs {
    #[command(flatten)]
    request: CommentRequest,
    #[command(flatten)]
    member: MemberArgs,
}

#[derive(Debug, Args)]
pub(crate) struct CommentRequest {
    /// The id of a proposal or a draft
    id: String,
    /// Your comment; without it, the comments are shown
    text: Option<String>,
    /// Answer this comment or suggestion
    #[arg(long, value_name = "ID", requires = "text")]
    reply_to: Option<String>,
    /// In a draft: the words that the comment is about, which must occur exactly once
    #[arg(long, value_name = "PASSAGE", requires = "text")]
    on: Option<String>,
    /// Delete this comment; in a draft, also a suggestion or a kept copy
    #[arg(long, value_name = "ID", conflicts_with = "text")]
    delete: Option<String>,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &CommentArgs) -> Result<(), Failure> {
    let member = args.member.connect(context).await?;
    args.request.send(context, member.drafts().await?).await
}

impl CommentRequest {
    pub(super) async fn send(&self, context: &mut Context<'_>, drafts: DraftClient<'_>) -> Result<(), Failure> {
        if let Some(comment) = &self.delete {
            let deleted = drafts.delete_comment(&self.id, comment).await?;
            return context.console.show_answer(&deleted.raw, format_args!("Deleted {comment}."));
        }
        let Some(text) = self.text.clone() else {
            return self.show(context, drafts).await;
        };
        let mut comment = NewComment { text, reply_to: self.reply_to.clone(), ..NewComment::default() };
        if let Some(words) = &self.on {
            if self.id.parse::<ProposalNo>().is_ok() {
                return Err(Failure::say(Exit::Usage, "--on works only in drafts"));
            }
            let draft = drafts.read(&self.id).await?.value;
            comment.passage = Some(find(&draft, words)?);
            comment.base = Some(draft.version);
        }
        show::added(context, &drafts.comment(&self.id, comment).await?)
    }

    async fn show(&self, context: &mut Context<'_>, drafts: DraftClient<'_>) -> Result<(), Failure> {
        if let Ok(proposal) = self.id.parse() {
            let thread = drafts.thread(proposal).await?;
            return context.console.show_answer(&thread.raw, show::thread(&thread));
        }
        let draft = drafts.read(&self.id).await?;
        context.console.show_answer(&draft.raw, show::comments(Some(&draft), &draft.comments))
    }
}

fn find(draft: &Draft, words: &str) -> Result<CommentedPassage, Failure> {
    let mut found = Vec::new();
    for field in [DraftField::Title, DraftField::Text, DraftField::Options] {
        let text = draft.text_of(field);
        let places = text.match_indices(words).take(2);
        found.extend(places.map(|(at, _)| (field, text[..at].chars().count())));
    }
    match found[..] {
        [(field, start)] => Ok(CommentedPassage { field, start, end: start + words.chars().count() }),
        [] => Err(Failure::say(Exit::Failed, "the draft does not contain these words")),
        _ => {
            Err(Failure::say(Exit::Failed, "these words occur more than once in the draft")
                .advise("give a longer passage"))
        }
    }
}
