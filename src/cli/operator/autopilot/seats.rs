//! The commands that move the committee seats of dead nodes. Only the agents can approve such a change.

use aegis_answers::cluster::NodeNumber;
use aegis_answers::node::ClusterStatus;
use aegis_answers::quoted;
use aegis_client::Client;
use aegis_explain::lost_quorum_remedy;
use aegis_files::secret;
use aegis_ledger::SeatName;
use aegis_offline::folder::Register;

use crate::connection::context::Context;
use crate::operator::key_history::KeyHistory;
use crate::operator::operator_shell::OperatorShell;
use crate::operator::proposed_keys::proposed_keys;
use crate::terminal::failure::Failure;

/// Returns a paragraph for each silent seat.
pub(super) async fn advice(
    context: &Context<'_>,
    client: &Client,
    status: &ClusterStatus,
    shell: &OperatorShell,
) -> Result<Vec<String>, Failure> {
    let committee = status.committee.as_ref();
    let silent = committee.map_or(&[][..], |committee| &committee.silent_seats);
    if silent.is_empty() {
        return Ok(Vec::new());
    }
    if let Some(remedy) = lost_quorum_remedy(status) {
        let names: Vec<_> = silent.iter().map(SeatName::as_str).collect();
        return Ok(vec![format!(
            "The committee certifies nothing, not even a change of itself, because the seats {} are silent: {}",
            names.join(", "),
            shell.text(&remedy)
        )]);
    }
    let mut spare = spare_keys(context, client, status).await?.into_iter();
    let proposed = proposed_keys(client).await?;
    let paragraphs = silent.iter().map(|seat| {
        if let Some(id) = proposed.get(seat) {
            return format!("The committee's seat {seat} is silent. {id} proposes a new key for it, and waits for the agents' votes.");
        }
        let rotate = |key: &str| shell.command(&format!("aegis committee rotate-key {} {key}", quoted(seat.as_str())));
        let how = match spare.next() {
            Some((node, key)) => format!(
                "propose to give the seat to node {node}:\n  {}",
                rotate(&format!("--public-key {}", quoted(&key)))
            ),
            None => format!(
                "propose a new key:\n  {}\n\
                 Move the file into the folder `seat-keys` of a node without a seat.",
                rotate("--out seat-key.pem")
            ),
        };
        format!("No node that answers signs for the committee's seat {seat}. If its node is lost, {how}")
    });
    Ok(paragraphs.collect())
}

/// Returns the nodes that `aegis init --add-node` gave a key and that answer and have no seat, voting nodes first, each
/// with its key as JSON.
async fn spare_keys(
    context: &Context<'_>,
    client: &Client,
    status: &ClusterStatus,
) -> Result<Vec<(NodeNumber, String)>, Failure> {
    let operator = context.global.token_file.as_deref().map(secret::parent);
    let Some(register) = operator.map(Register::read).transpose()?.flatten() else {
        return Ok(Vec::new());
    };
    let history = KeyHistory::ask(client).await?;
    let mut answering: Vec<_> = status.members.iter().filter(|member| !member.is_silent()).collect();
    answering.sort_by_key(|member| !member.votes());
    let spare = answering.into_iter().filter_map(|member| {
        let key = register.nodes.get(&member.id.0)?.seat_key?;
        let is_used = history.has_dropped(key)
            || history.present.iter().any(|seat| seat.public_key == key || seat.node == Some(member.id));
        (!is_used).then(|| (member.id, serde_json::json!(key).to_string()))
    });
    Ok(spare.collect())
}
