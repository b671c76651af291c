//! `aegis draft edit` and `aegis draft suggest`.

use std::env;
use std::ffi::OsString;
use std::io::{self, IsTerminal as _, Write as _};
use std::path::{Path, PathBuf};
use std::process::Command;

use aegis_answers::comments::DraftField;
use aegis_answers::drafts::EditRequest;
use aegis_client::DraftClient;
use clap::{Args, ValueEnum};
use tempfile::NamedTempFile;

use super::show;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::text_file;

/// Nodes refuse much shorter texts, and name their limit.
pub(super) const FILE_BYTES_MAX: usize = 1 << 20;

#[derive(Clone, Copy, Debug, Default, ValueEnum)]
pub(crate) enum FieldArg {
    Title,
    #[default]
    Text,
    Options,
}

impl From<FieldArg> for DraftField {
    fn from(field: FieldArg) -> Self {
        match field {
            FieldArg::Title => Self::Title,
            FieldArg::Text => Self::Text,
            FieldArg::Options => Self::Options,
        }
    }
}

#[derive(Debug, Args)]
pub(crate) struct EditArgs {
    /// The draft's id
    id: String,
    /// The text to change; the options are one on each line
    #[arg(long, value_enum, default_value_t)]
    field: FieldArg,
    /// Replace this passage, which must occur exactly once, with --new
    #[arg(long, value_name = "TEXT", requires = "new", allow_hyphen_values = true)]
    old: Option<String>,
    /// The new text; without --old, it replaces the whole text as it is now
    #[arg(long, value_name = "TEXT", allow_hyphen_values = true)]
    new: Option<String>,
    /// Replace the whole text as it is now with this file; - is standard input
    #[arg(long, value_name = "FILE", conflicts_with = "new")]
    file: Option<PathBuf>,
}

/// Edits the text, or suggests the change if there is a note, which can be empty.
pub(super) async fn run(
    context: &mut Context<'_>,
    drafts: DraftClient<'_>,
    args: &EditArgs,
    note: Option<&str>,
) -> Result<(), Failure> {
    let draft = drafts.read(&args.id).await?;
    let field = args.field.into();
    let old = args.old.as_deref().unwrap_or(draft.text_of(field));
    let mut typed = None;
    let new = match (&args.new, &args.file) {
        (Some(new), _) => new.clone(),
        (None, Some(path)) => read_text(path, old)?,
        // Nobody should type a change that will be refused.
        (None, None) if draft.submission.is_some() => {
            return Err(Failure::say(Exit::Failed, "the draft was submitted, and cannot be changed any more"));
        }
        (None, None) if note.is_none() && !draft.may.edit => {
            return Err(Failure::say(Exit::Failed, "you are not an editor of this draft")
                .advise(format_args!("suggest the change: aegis draft suggest {}", args.id)));
        }
        (None, None) => {
            let (new, file) = open_editor(old)?;
            typed = Some(file);
            new
        }
    };
    if new == old {
        context.console.note("Nothing was changed.");
        return Ok(());
    }
    let request = EditRequest {
        id: None,
        base: Some(draft.version.clone()),
        field,
        splices: None,
        old: Some(old.to_owned()),
        new: Some(new),
        note: note.map(str::to_owned),
    };
    let sent = send(context, drafts, &args.id, request).await;
    sent.map_err(|failure| match typed {
        Some(file) => keep(file, failure),
        None => failure,
    })
}

async fn send(
    context: &mut Context<'_>,
    drafts: DraftClient<'_>,
    id: &str,
    request: EditRequest,
) -> Result<(), Failure> {
    if request.note.is_some() {
        let saved = drafts.suggest(id, request).await?;
        return show::added(context, &saved);
    }
    let edited = drafts.edit(id, request).await?;
    let merged = if edited.changes == Default::default() { "" } else { " It was merged with the edits of others." };
    let saved = show::saved(edited.copies);
    context.console.show_answer(&edited.raw, format_args!("{saved}{merged}"))
}

/// Reads a file. Editors end the last line, which is no change.
pub(super) fn read_text(path: &Path, old: &str) -> Result<String, Failure> {
    let mut text = text_file::read(path, FILE_BYTES_MAX)?;
    if !old.contains('\r') {
        text = text.replace("\r\n", "\n");
    }
    if text.ends_with('\n') && !old.ends_with('\n') {
        text.pop();
    }
    Ok(text)
}

/// Returns the text that the user has saved, and its file.
fn open_editor(text: &str) -> Result<(String, NamedTempFile), Failure> {
    let mut builder = tempfile::Builder::new();
    let mut file = builder
        .prefix("aegis-draft-")
        .suffix(".md")
        .tempfile()
        .map_err(Failure::context("cannot write a temporary file"))?;
    file.write_all(text.as_bytes()).map_err(Failure::context("cannot write a temporary file"))?;
    let variables = ["VISUAL", "EDITOR"].into_iter().filter_map(env::var_os);
    let mut named = variables.filter(|editor| !editor.is_empty());
    let mut script = named.next().unwrap_or_else(|| OsString::from("vi"));
    // As in git, the variable can have arguments, like `code --wait`.
    script.push(" \"$1\"");
    let mut shell = Command::new("sh");
    if !io::stdout().is_terminal() {
        // A program reads the result, which may be JSON.
        shell.stdout(io::stderr());
    }
    let status =
        shell.arg("-c").arg(script).arg("sh").arg(file.path()).status().map_err(Failure::context("cannot run sh"))?;
    if status.success() {
        return match read_text(file.path(), text) {
            Ok(typed) => Ok((typed, file)),
            Err(failure) => Err(keep(file, failure)),
        };
    }
    let failure = Failure::say(Exit::Failed, format_args!("the editor ended with {status}, so nothing was sent"));
    Err(match read_text(file.path(), text) {
        Ok(typed) if typed == text => failure.advise("set EDITOR, or use --old and --new"),
        _ => keep(file, failure),
    })
}

/// Keeps what the user has typed, and says where it is.
fn keep(file: NamedTempFile, failure: Failure) -> Failure {
    failure.noting(&match file.keep() {
        Ok((_, path)) => format!("your text is in {}", path.display()),
        Err(error) => format!("your text could not be kept: {error}"),
    })
}
