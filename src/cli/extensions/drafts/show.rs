//! Formats drafts and comments for a terminal.

use aegis_answers::comments::{Comment, CommentSaved, ProposalThread, ThreadState};
use aegis_answers::drafts::{Draft, DraftSummary, KeptCopy, Suggestion, SuggestionStatus};
use aegis_client::Answer;
use aegis_explain::time::{duration, local};
use aegis_ledger::AgentId;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

/// Writes the id of what was added. Scripts can read it, since the rest goes to standard error.
pub(super) fn added(context: &mut Context<'_>, added: &Answer<CommentSaved>) -> Result<(), Failure> {
    context.console.show_answer(&added.raw, plain(&added.id))?;
    context.console.note(saved(added.copies));
    Ok(())
}

pub(super) fn saved(copies: usize) -> String {
    match copies {
        ..=1 => "Saved on 1 node.".to_owned(),
        _ => format!("Saved on {copies} nodes."),
    }
}

/// Puts `prefix` before each line. Users' texts are indented, so that they cannot imitate the lines around them.
pub(super) fn indented(prefix: &str, text: &str) -> String {
    let line = |line: &str| format!("{prefix}{}", plain(&line.replace('\t', "    ")));
    text.lines().map(line).collect::<Vec<_>>().join("\n")
}

fn names(agents: &[AgentId]) -> String {
    let names: Vec<_> = agents.iter().map(AgentId::as_str).collect();
    names.join(", ")
}

/// Joins the parts that are not empty.
fn join(separator: &str, parts: impl IntoIterator<Item = String>) -> String {
    let parts: Vec<_> = parts.into_iter().filter(|it| !it.is_empty()).collect();
    parts.join(separator)
}

fn section(heading: &str, body: &str) -> String {
    match body {
        "" => String::new(),
        body => format!("{heading}\n{body}"),
    }
}

fn texts(title: &str, text: &str, options: &str) -> String {
    let texts = [("Title", title), ("Text", text), ("Options", options)];
    let sections = texts.map(|(heading, text)| section(heading, &indented("  ", text)));
    join("\n\n", sections)
}

pub(super) fn draft(draft: &Draft) -> String {
    let submitted = draft.submission.as_ref().map(|it| {
        if it.has_later_edits {
            format!("as {}, without some later edits below", it.proposal_id)
        } else {
            format!("as {}", it.proposal_id)
        }
    });
    let facts = [
        ("draft", Some(draft.id.clone())),
        ("owner", Some(draft.owner.to_string())),
        ("editors", Some(names(&draft.editors))),
        ("supporters", draft.supporters.as_deref().map(names)),
        ("method", draft.method.clone()),
        ("period", draft.period_s.map(|seconds| duration(seconds).to_string())),
        ("submitted", submitted),
        ("changed", Some(local(draft.changed_at.timestamp()))),
        ("expires", draft.expiry().map(local)),
        ("version", Some(draft.version.clone())),
    ];
    let facts = facts.into_iter().filter_map(|(name, value)| {
        let value = value.filter(|value| !value.is_empty())?;
        Some(format!("{name:<12}{}", plain(&value)))
    });
    let suggestions = draft.suggestions.iter().map(|it| suggestion(draft, it));
    let comments = draft.comments.iter().map(|it| comment(Some(draft), it));
    let parts = [
        join("\n", facts),
        texts(&draft.title, &draft.text, &draft.options),
        section("Suggestions", &join("\n", suggestions)),
        section("Comments", &join("\n", comments)),
    ];
    join("\n\n", parts)
}

fn suggestion(draft: &Draft, suggestion: &Suggestion) -> String {
    let Suggestion { id, author, status, .. } = suggestion;
    let time = local(suggestion.created_at.timestamp());
    let mut lines = vec![plain(&format!("  {id}  {author}  {time}  {status}")), indented("    ", &suggestion.note)];
    let splices = suggestion.splices.iter();
    for splice in splices.filter(|_| *status == SuggestionStatus::Open) {
        let old = draft.passage(suggestion.field, splice.at, splice.delete);
        lines.extend([indented("    - ", &old), indented("    + ", &splice.insert)]);
    }
    join("\n", lines)
}

fn comment(draft: Option<&Draft>, comment: &Comment) -> String {
    let time = local(comment.created_at.timestamp());
    let reply = comment.reply_to.as_ref();
    let reply = reply.map_or_else(String::new, |id| format!("  in reply to {id}"));
    let quote = draft
        .zip(comment.passage)
        .map(|(draft, it)| draft.passage(it.field, it.start, it.end.saturating_sub(it.start)));
    let lines = [
        plain(&format!("  {}  {}  {time}{reply}", comment.id, comment.author)),
        indented("    > ", &quote.unwrap_or_default()),
        indented("    ", &comment.text),
    ];
    join("\n", lines)
}

pub(super) fn comments(draft: Option<&Draft>, comments: &[Comment]) -> String {
    match comments {
        [] => "There are no comments.".to_owned(),
        _ => section("Comments (not signed)", &join("\n", comments.iter().map(|it| comment(draft, it)))),
    }
}

pub(super) fn thread(thread: &ProposalThread) -> String {
    let state = match thread.state.known() {
        Some(ThreadState::Paused) => "Nobody can comment during a hidden or secret vote.",
        Some(ThreadState::Closed) => "Comments are open only in review and in voting.",
        Some(ThreadState::Open) | None => "",
    };
    let supporters = thread.supporters.as_deref().map(names).unwrap_or_default();
    let parts = [
        comments(None, &thread.comments),
        section("Supporters of the draft", &indented("  ", &supporters)),
        state.to_owned(),
    ];
    join("\n\n", parts)
}

pub(super) fn list(drafts: &[DraftSummary]) -> String {
    if drafts.is_empty() {
        return "There are no drafts.".to_owned();
    }
    let headings = ["ID", "OWNER", "CHANGED", ">COMMENTS", ">SUGGESTIONS", "PROPOSAL", "TITLE"];
    let mut table = TextTable::new(&headings);
    for draft in drafts {
        let proposal = draft.proposal_id.map(|it| it.to_string());
        table.row(&[
            &draft.id,
            &draft.owner,
            &local(draft.changed_at.timestamp()),
            &draft.comments,
            &draft.open_suggestions,
            &proposal.unwrap_or_default(),
            &draft.title,
        ]);
    }
    table.to_string()
}

pub(super) fn kept(copies: &[KeptCopy]) -> String {
    if copies.is_empty() {
        return "There are no kept copies.".to_owned();
    }
    let copy = |it: &KeptCopy| {
        let time = local(it.created_at.timestamp());
        let head = plain(&format!("{}  {}  {time}  {}", it.id, it.author, it.name));
        section(&head, &texts(&it.title, &it.text, &it.options))
    };
    join("\n\n", copies.iter().map(copy))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_cannot_control_the_terminal_or_imitate_a_heading() {
        let text = indented("  ", "one\r\nComments\n\x1b[2J\ttwo");
        assert_eq!(text, "  one\n  Comments\n  \u{fffd}[2J    two");
    }
}
