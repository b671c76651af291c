//! `aegis erasure list`: lists the orders to erase texts, and shows which nodes have removed the texts from their files.

use aegis_answers::erasures::{self, Erasure, ErasureOrdered, ErasureReceipt, ErasureStatus, UndecidedProposal};
use aegis_answers::spaces::Space;
use aegis_explain::time::local;
use aegis_ledger::{DEFAULT_SPACE, ErasureNo, SpaceId, Status};

use crate::connection::context::Context;
use crate::connection::whole_list::WholeList;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

/// Describes an erasure that was just ordered.
pub(super) fn describe_ordered(ordered: &ErasureOrdered) -> String {
    let (id, due) = (ordered.erasure_id, local(ordered.due_at.timestamp()));
    format!(
        "{id}: the texts are erased on {due}, but not before the decisions about them are final. \
         `aegis erasure show {id}` shows what stays, and which nodes have done it"
    )
}

fn waits_for(proposal: &UndecidedProposal) -> String {
    let (id, status) = (proposal.proposal_id, plain(&proposal.status.to_string()));
    match proposal.status.known() {
        Some(Status::Draft | Status::Review) => {
            format!("waits    for {id}, on which voting has not begun; cancel the draft: aegis proposal cancel {id}")
        }
        _ => format!("waits    until the decision on {id} is final (now: {status})"),
    }
}

/// A deleted space has only its id.
fn subject(erasure: &Erasure, spaces: &[Space]) -> String {
    let named = |id: &SpaceId| match spaces.iter().find(|space| space.id == *id) {
        Some(space) => format!("{} ({id})", space.space),
        None => id.to_string(),
    };
    if let Some(space) = &erasure.space_id {
        return format!("the whole space {}", named(space));
    }
    if let Some(ballots) = &erasure.ballots {
        let space = ballots.space.as_ref().map_or_else(|| DEFAULT_SPACE.to_owned(), named);
        let (first, last) = (ballots.first_closing, ballots.last_closing);
        return format!("the ballots of closings {first} to {last} in the space {space}");
    }
    let agent = erasure.agent_id.as_ref().map(ToString::to_string);
    let proposal = erasure.proposal_id.as_ref().map(ToString::to_string);
    let subjects: Vec<_> = agent.into_iter().chain(proposal).collect();
    subjects.join(" on ")
}

pub(crate) fn state(erasure: &Erasure) -> String {
    let status = plain(&erasure.status.to_string());
    match (erasure.ended_at, erasure.suspended_until) {
        (Some(ended), _) => format!("{status} {}", local(ended.timestamp())),
        (None, Some(until)) => format!("suspended until {}", local(until.timestamp())),
        (None, None) => format!("{status}, due {}", local(erasure.due_at.timestamp())),
    }
}

/// Says what an erasure waits for, which texts it leaves, and how to erase those.
fn remains(receipt: &ErasureReceipt) -> Vec<String> {
    if let Some(ballots) = &receipt.erasure.ballots {
        let stays = "stays    proposals, results and certificates; the ballots of cancelled hidden votes, of approvals that can \
                     be used, and of decisions with an effect on the ledger";
        return vec![format!("export   {}", ballots.export), stays.to_owned()];
    }
    if receipt.erasure.space_id.is_some() {
        let waits = receipt.obstacle.iter().map(|obstacle| format!("waits    {}", plain(obstacle)));
        return waits.chain(["stays    the ids and keys of the members, and the certificates".to_owned()]).collect();
    }
    let mut lines: Vec<_> = receipt.waits_for.iter().map(waits_for).collect();
    lines.extend(receipt.waits_for_signer.iter().map(|name| {
        format!("waits    until the signer {name}, which this proposal defines, has ended: aegis signer delete {name}")
    }));
    let Some(agent) = &receipt.erasure.agent_id else {
        lines.push("stays    the ids of the proposal's options, in results and events too".into());
        return lines;
    };
    lines.extend(
        receipt
            .kept_proposals
            .iter()
            .map(|id| format!("stays    {id}, which {agent} wrote; to erase it: aegis erasure erase-proposal {id}")),
    );
    if receipt.keeps_overrides {
        lines.push(format!("stays    the reasons for overrides; to erase them: aegis erasure erase-texts {agent}"));
    }
    if receipt.truncated {
        lines.push(format!("There may be more proposals; `aegis agent export {agent}` lists all."));
    }
    lines
}

pub(crate) async fn list(context: &mut Context<'_>) -> Result<(), Failure> {
    let client = &context.client()?;
    let list = WholeList::read(client, &erasures::LIST.target().largest_pages()).await?;
    let mut table = TextTable::new(&["ID", "TEXTS OF", "STATE", "ERASED", "GROUND", "ORDERED BY"]);
    let spaces = client.spaces().await?;
    for erasure in list.items() {
        table.row(&[
            &erasure.erasure_id,
            &subject(erasure, &spaces),
            &state(erasure),
            &erasure.texts,
            &erasure.ground,
            &erasure.ordered_by,
        ]);
    }
    context.console.show(&list, table)
}

pub(crate) async fn show(context: &mut Context<'_>, no: ErasureNo) -> Result<(), Failure> {
    let client = &context.client()?;
    let answer = client.erasure(no).await?;
    let spaces = client.spaces().await?;
    context.console.show_answer(&answer.raw, describe(&answer, &spaces))
}

fn describe(receipt: &ErasureReceipt, spaces: &[Space]) -> String {
    let erasure = &receipt.erasure;
    let is_deletion = erasure.ballots.is_some() || erasure.space_id.is_some();
    let (does, items) = if is_deletion { ("deletes", "ballots") } else { ("texts of", "texts") };
    let mut text = format!(
        "{}: {does} {}\nstate    {}\nerased   {} {items}\nordered  by {}, ground: {}",
        erasure.erasure_id,
        subject(erasure, spaces),
        state(erasure),
        erasure.texts,
        erasure.ordered_by,
        plain(&erasure.ground.to_string())
    );
    if erasure.status != ErasureStatus::Withdrawn {
        for line in remains(receipt) {
            text.push_str(&format!("\n{line}"));
        }
    }
    let is_space_gone = erasure.space_id.is_some() && erasure.status == ErasureStatus::Done;
    if erasure.ended_at.is_some() && (erasure.texts > 0 || is_space_gone) {
        for node in &receipt.nodes {
            let state = match node.clean_since {
                Some(at) => format!("reports that its files are clean since {}", local(at.timestamp())),
                None => "still has the texts in its files".to_owned(),
            };
            text.push_str(&format!("\n{}: {state}", plain(&node.name)));
        }
        let kept = if is_deletion { "The audit log stays" } else { "Votes, signatures and the audit log stay" };
        text.push_str(&format!("\n{kept}. Backups, sent messages and copies of others are not erased."));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_receipt_names_the_nodes_whose_files_are_clean() {
        let answer = r#"{"erasure_id":"erasure_1","agent_id":"p-1","proposal_id":"prop_2","ground":"request","ordered_by":"p-1","ordered_at":"2027-01-31T10:00:00Z","due_at":"2027-02-07T10:00:00Z","suspended_until":null,"status":"done","ended_at":"2027-02-07T10:00:00Z","texts":3,"nodes":[{"node":1,"name":"node-1","clean_since":"2027-02-08T10:00:00Z"},{"node":2,"name":"node-2","clean_since":null}]}"#;
        let text = describe(&serde_json::from_str(answer).unwrap(), &[]);
        assert!(text.starts_with("erasure_1: texts of p-1 on prop_2\n"), "{text}");
        assert!(text.contains("node-1: reports that its files are clean since"), "{text}");
        assert!(text.contains("node-2: still has the texts"), "{text}");
    }

    #[test]
    fn a_receipt_says_what_to_order_next() {
        let answer = r#"{"erasure_id":"erasure_1","agent_id":"dee","proposal_id":null,"ground":"request","ordered_by":"dee","ordered_at":"2027-01-31T10:00:00Z","due_at":"2027-02-07T10:00:00Z","suspended_until":null,"status":"done","ended_at":"2027-02-07T10:00:00Z","texts":3,"nodes":[],"kept_proposals":["prop_4"],"waits_for_signer":"prod","keeps_overrides":true,"truncated":true}"#;
        let text = describe(&serde_json::from_str(answer).unwrap(), &[]);
        for next in [
            "aegis erasure erase-proposal prop_4",
            "aegis signer delete prod",
            "aegis erasure erase-texts dee",
            "aegis agent export dee",
        ] {
            assert!(text.contains(next), "{text}");
        }
    }
}
