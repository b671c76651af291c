//! Turns a draft into the document of a proposal.

use aegis_answers::drafts::Draft;
use aegis_answers::plain;
use aegis_answers::proposals::ProposalDraft;
use aegis_explain::sums::split_cost;
use aegis_ledger::{DEFAULT_SPACE, Method};
use serde_json::json;

use super::document_of;
use super::options::{TypedOption, add_labelled};
use crate::error::{ClientError, ProposingError};
use crate::nodes::Client;

/// Checks that the caller can submit the draft, and that it has not changed since the caller read `version`.
pub fn check_draft(draft: &Draft, version: Option<&str>) -> Result<(), ClientError> {
    let fault = match &draft.submission {
        Some(submission) => format!("the draft was already submitted as {}", submission.proposal_id),
        None if !draft.may.submit => {
            format!("only the owner, {}, can submit this draft", draft.owner)
        }
        None if version.is_some_and(|version| version != draft.version) => {
            "the draft has changed since that version; read it again".to_owned()
        }
        None => return Ok(()),
    };
    Err(ProposingError::Draft(fault).into())
}

/// Builds the canonical document from the draft, and from what its owner chooses at the submission.
pub async fn document_of_draft(client: &Client, draft: &Draft, choices: ProposalDraft) -> Result<String, ClientError> {
    let proposal = proposal(draft, choices).map_err(ProposingError::Draft)?;
    let mut document = proposal.into_document();
    document["metadata"]["draft"] = draft.metadata();
    // An owner who has only a key may not be allowed to list the spaces.
    if let Some(space) = draft.owner.space().filter(|_| draft.space != DEFAULT_SPACE) {
        document["space"] = json!(space);
    }
    document_of(&client.in_all_spaces(), None, &document.to_string()).await
}

fn proposal(draft: &Draft, choices: ProposalDraft) -> Result<ProposalDraft, String> {
    let title = draft.title.replace(char::is_control, " ").trim().to_owned();
    if title.is_empty() {
        return Err("the draft has no title".to_owned());
    }
    let mut proposal = ProposalDraft {
        description: match draft.text.trim() {
            "" => title.clone(),
            text => text.to_owned(),
        },
        title,
        method: draft.method.clone(),
        period_s: draft.period_s,
        ..choices
    };
    let has_costs = draft.method.as_deref() == Some(Method::Budget.as_str());
    let lines = draft.options.lines().filter(|it| !it.trim().is_empty());
    let options = lines.map(|line| match split_cost(line) {
        _ if !has_costs => TypedOption::new(line, None),
        Some((name, cost)) => TypedOption::new(name, Some(cost)),
        None => Err(plain(&format!("the option “{line}” must end with its cost"))),
    });
    let options = options.collect::<Result<Vec<_>, _>>()?;
    if draft.method.is_none() && !options.is_empty() {
        return Err("the draft has options, but no method to count them; set one, such as plurality".to_owned());
    }
    add_labelled(&mut proposal, &options)?;
    Ok(proposal)
}
