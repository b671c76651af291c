//! Says what a founding does, before the administrator signs it.

use std::fmt::Display;
use std::path::Path;

use aegis_answers::proposals::ProposalQuery;
use aegis_client::Client;
use aegis_crypto::SeatCount;
use aegis_ledger::{Standing, Status};

use crate::operator::tolerance::tolerance;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

/// The warning of a restore and of a founding in a cluster with signers.
pub(crate) const LOST_KEYS: &str = "every signer gets a new key, which its verifiers must fetch again (`aegis signer key`).\n\
    A Safe has no new owners: it pays only as long as a quorum of the seats have their old keys, so keep these.";

const LISTED_MAX: usize = 20;

/// `names` are those of the new seats, and `file` gets the founding.
pub(super) async fn describe(client: &Client, names: &[&str], file: &Path) -> Result<String, Failure> {
    let client = client.in_all_spaces();
    let present = match client.committee().await {
        Err(error) if error.refusal() == Some("no_committee") => None,
        answer => Some(answer?.value),
    };
    let mut lines = Vec::from_iter(SeatCount::new(names.len()).map(tolerance));
    if let Some(present) = &present {
        let lost = present.members.iter().filter(|seat| !names.contains(&seat.name.as_str()));
        let lost = Vec::from_iter(lost.map(|seat| seat.name.as_str()));
        if names.len() < present.members.len() {
            lines.push(format!(
                "warning: the committee has {} seats so far, and tolerates {} dishonest. These seats are lost: {}.\n\
                 If their nodes are only late, start them first.",
                present.n,
                present.tolerates,
                lost.join(", ")
            ));
        }
        if present.joint_keys.is_some_and(|keys| keys.has_signing_key) {
            lines.push(format!("warning: {LOST_KEYS}"));
        }
    }
    lines.push(open_votes(&client, present.is_none()).await?);
    let agents = client.agents().await?;
    let unattested = agents.iter().filter(|it| !it.attested && it.status != Standing::Removed).map(|it| &it.agent_id);
    lines.push(match Vec::from_iter(unattested) {
        agents if agents.is_empty() => "Only agents that the registrar has attested can vote, as all present ones are.".to_owned(),
        agents => format!(
            "Only agents that the registrar has attested can vote. These need `aegis agent add-key --registrar-key` first:{}",
            list(&agents)
        ),
    });
    lines.push(format!(
        "No earlier committee confirms the new one. So `aegis` and the clients can check its certificates only with the file:\n\
         --accept-founding {}. The pages cannot check them.",
        file.display()
    ));
    Ok(lines.join("\n"))
}

/// The first committee repeats all undecided votes, and a later one only the secret ones.
async fn open_votes(client: &Client, is_first: bool) -> Result<String, Failure> {
    let mut repeated = Vec::new();
    for status in [Status::Voting, Status::Escalated, Status::Halted] {
        let open = client.all_proposals(&ProposalQuery::of_status(status)).await?;
        let open = open.iter().filter(|it| is_first || it.state.secret);
        repeated.extend(open.map(|it| format!("{}: {}", it.proposal_id, plain(&it.title))));
    }
    Ok(match (repeated.is_empty(), is_first) {
        (true, true) => "No vote is open.".to_owned(),
        (true, false) => "Open votes keep their ballots, but a secret one without a result starts again.".to_owned(),
        (false, _) => format!("These votes start again, and their ballots stop counting:{}", list(&repeated)),
    })
}

fn list(items: &[impl Display]) -> String {
    let lines = items.iter().take(LISTED_MAX).map(|it| format!("\n  {it}"));
    let more = (items.len() > LISTED_MAX).then(|| format!("\n  and {} more", items.len() - LISTED_MAX));
    lines.chain(more).collect()
}
