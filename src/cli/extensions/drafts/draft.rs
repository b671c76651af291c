//! `aegis draft`: writes a proposal together with others.

use std::path::{Path, PathBuf};

use aegis_answers::drafts::{DraftSaved, EditorsRequest, NewDraft, SettingsRequest};
use aegis_client::{Answer, DraftClient};
use aegis_explain::time::parse_seconds;
use aegis_ledger::{AgentId, Method};
use clap::{ArgGroup, Args, Subcommand};
use serde_json::json;

use super::comment::CommentRequest;
use super::edit::{self, EditArgs, FILE_BYTES_MAX};
use super::member::{ActingMember, MemberArgs};
use super::show;
use super::submit::{self, SubmitArgs};
use crate::author::propose::words;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::text_file;

#[derive(Debug, Args)]
pub(crate) struct DraftArgs {
    #[command(subcommand)]
    command: DraftCommand,
    #[command(flatten)]
    member: MemberArgs,
}

#[derive(Debug, Subcommand)]
enum DraftCommand {
    /// Start a draft, and print its id
    Create(NewDraftArgs),
    /// List the drafts of your space
    List,
    /// Show a draft with its suggestions and comments
    Show {
        /// The draft's id
        id: String,
        /// Show the kept copies instead
        #[arg(long)]
        kept: bool,
    },
    /// Change a text in $EDITOR, and merge it with the edits of others
    Edit(EditArgs),
    /// Set the voting method or the period
    #[command(group = ArgGroup::new("change").args(["method", "period", "clear"]).required(true).multiple(true))]
    Set {
        /// The draft's id
        id: String,
        #[command(flatten)]
        settings: DraftSettingArgs,
        /// Clear the settings that are not given, so that the policy decides
        #[arg(long)]
        clear: bool,
    },
    /// Read, write or delete comments
    Comment(CommentRequest),
    /// Suggest a change, which an editor can accept
    Suggest {
        #[command(flatten)]
        edit: EditArgs,
        /// The reason for the change
        #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
        note: String,
    },
    /// Apply a suggestion
    Accept(SuggestionArgs),
    /// Decline a suggestion
    Reject(SuggestionArgs),
    /// Show that you support a draft; this is not a vote
    Support {
        /// The draft's id
        id: String,
        /// Withdraw your support
        #[arg(long)]
        withdraw: bool,
    },
    /// List, add and remove editors
    Editors(EditorsArgs),
    /// Keep a copy of the texts as they are now
    Keep {
        /// The draft's id
        id: String,
        /// A name for the copy
        #[arg(long, default_value = "", hide_default_value = true)]
        name: String,
    },
    /// Show the exact proposal, sign it and submit it
    Submit(Box<SubmitArgs>),
    /// Delete a draft on all nodes, for good
    Delete {
        /// The draft's id
        id: String,
    },
    /// Print the texts, settings and editors as JSON
    Export {
        /// The draft's id
        id: String,
    },
    /// Start a draft from a file of `export`
    Import {
        /// The file; - is standard input
        file: PathBuf,
    },
}

#[derive(Debug, Args)]
struct NewDraftArgs {
    /// What is proposed, in one line
    #[arg(long)]
    title: String,
    /// A longer text, in Markdown
    #[arg(long, alias = "description")]
    text: Option<String>,
    /// Read the longer text from this file; - is standard input
    #[arg(long, value_name = "FILE", conflicts_with = "text")]
    file: Option<PathBuf>,
    /// An option to choose from; repeat it for each option
    #[arg(long, value_name = "LABEL", requires = "method")]
    option: Vec<String>,
    /// A member who can edit the draft too; repeat it for each editor
    #[arg(long, value_name = "ID", value_delimiter = ',')]
    editor: Vec<AgentId>,
    #[command(flatten)]
    settings: DraftSettingArgs,
}

#[derive(Debug, Args)]
struct DraftSettingArgs {
    /// How votes are counted; by default as the policy says
    #[arg(long, value_parser = words(Method::ALL.map(Method::as_str)))]
    method: Option<String>,
    /// How long voting lasts, like 90m, 12h or 7d; by default as the policy says
    #[arg(long, value_name = "DURATION", value_parser = parse_seconds)]
    period: Option<u64>,
}

#[derive(Debug, Args)]
struct SuggestionArgs {
    /// The draft's id
    id: String,
    /// The suggestion's id
    suggestion: String,
}

#[derive(Debug, Args)]
struct EditorsArgs {
    /// The draft's id
    id: String,
    /// The members who become editors, like ada,ben
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    add: Vec<AgentId>,
    /// The editors to remove
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    remove: Vec<AgentId>,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &DraftArgs) -> Result<(), Failure> {
    let member = args.member.connect(context).await?;
    let drafts = member.drafts().await?;
    match &args.command {
        DraftCommand::Create(args) => create(context, drafts, args.draft(&member).await?).await,
        DraftCommand::Import { file } => create(context, drafts, read_export(file)?).await,
        DraftCommand::Export { id } => export(context, drafts, id).await,
        DraftCommand::List => list(context, drafts).await,
        DraftCommand::Show { id, kept: false } => {
            let draft = drafts.read(id).await?;
            context.console.show_answer(&draft.raw, show::draft(&draft))
        }
        DraftCommand::Show { id, kept: true } => {
            let copies = drafts.kept(id).await?;
            context.console.show_answer(&copies.raw, show::kept(&copies.kept))
        }
        DraftCommand::Edit(args) => edit::run(context, drafts, args, None).await,
        DraftCommand::Suggest { edit, note } => edit::run(context, drafts, edit, Some(note)).await,
        DraftCommand::Set { id, settings, clear } => {
            let change = SettingsRequest {
                method: settings.method.clone().or(clear.then(String::new)),
                period_s: settings.period.or(clear.then_some(0)),
            };
            report(context, &drafts.change_settings(id, &change).await?)
        }
        DraftCommand::Comment(request) => request.send(context, drafts).await,
        DraftCommand::Accept(args) => report(context, &drafts.accept(&args.id, &args.suggestion).await?),
        DraftCommand::Reject(args) => report(context, &drafts.reject(&args.id, &args.suggestion).await?),
        DraftCommand::Support { id, withdraw } => report(context, &drafts.support(id, !withdraw).await?),
        DraftCommand::Editors(args) => editors(context, &member, drafts, args).await,
        DraftCommand::Keep { id, name } => show::added(context, &drafts.keep(id, name).await?),
        DraftCommand::Submit(args) => submit::run(context, &member, drafts, args).await,
        DraftCommand::Delete { id } => delete(context, drafts, id).await,
    }
}

fn report(context: &mut Context<'_>, saved: &Answer<DraftSaved>) -> Result<(), Failure> {
    context.console.show_answer(&saved.raw, show::saved(saved.copies))
}

impl NewDraftArgs {
    async fn draft(&self, member: &ActingMember) -> Result<NewDraft, Failure> {
        Ok(NewDraft {
            id: None,
            title: self.title.clone(),
            text: match &self.file {
                Some(path) => edit::read_text(path, "")?,
                None => self.text.clone().unwrap_or_default(),
            },
            options: self.option.join("\n"),
            editors: member.others(&self.editor).await?,
            method: self.settings.method.clone(),
            period_s: self.settings.period,
        })
    }
}

async fn create(context: &mut Context<'_>, drafts: DraftClient<'_>, new: NewDraft) -> Result<(), Failure> {
    let draft = drafts.create(new).await?;
    context.console.show_answer(&draft.raw, plain(&draft.id))
}

fn read_export(path: &Path) -> Result<NewDraft, Failure> {
    let text = text_file::read(path, FILE_BYTES_MAX)?;
    let what = format!("{} is not an exported draft", text_file::name_of(path));
    serde_json::from_str(&text).map_err(Failure::context(what))
}

async fn export(context: &mut Context<'_>, drafts: DraftClient<'_>, id: &str) -> Result<(), Failure> {
    let draft = drafts.read(id).await?.value;
    context.console.deliver_json(&NewDraft {
        id: None,
        title: draft.title,
        text: draft.text,
        options: draft.options,
        editors: draft.editors,
        method: draft.method,
        period_s: draft.period_s,
    })
}

async fn list(context: &mut Context<'_>, drafts: DraftClient<'_>) -> Result<(), Failure> {
    let found = drafts.list().await?;
    let result = json!({"drafts": found, "next_cursor": null});
    context.console.show(&result, show::list(&found))
}

async fn editors(
    context: &mut Context<'_>,
    member: &ActingMember,
    drafts: DraftClient<'_>,
    args: &EditorsArgs,
) -> Result<(), Failure> {
    if !args.add.is_empty() || !args.remove.is_empty() {
        let change = EditorsRequest {
            add: member.others(&args.add).await?,
            remove: member.others(&args.remove).await?,
            take_over: false,
        };
        drafts.change_editors(&args.id, &change).await?;
    }
    let draft = drafts.read(&args.id).await?;
    let editors = draft.editors.iter().map(|editor| format!("\n{editor}"));
    let text = format!("{} (owner){}", draft.owner, editors.collect::<String>());
    context.console.show_answer(&draft.raw, text)
}

async fn delete(context: &mut Context<'_>, drafts: DraftClient<'_>, id: &str) -> Result<(), Failure> {
    if !context.global.yes {
        let title = plain(&drafts.read(id).await?.title);
        let question = format!("Delete “{title}” with its comments and kept copies, for everybody?");
        if !context.console.confirm(&question)? {
            return Err(Failure::not_confirmed("--yes"));
        }
    }
    drafts.delete(id).await?;
    context.console.note(format_args!("Deleted {id}."));
    Ok(())
}
