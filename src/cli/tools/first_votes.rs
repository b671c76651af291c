//! Open votes with which a newcomer can begin in a browser, within the first minute.

use std::collections::BTreeSet;
use std::net::SocketAddr;

use aegis_answers::proposals::ProposalQuery;
use aegis_client::{CheckedBallotForm, Client, Signer, VoterInput};
use aegis_crypto::NumberText;
use aegis_files::secret;
use aegis_ledger::{AgentId, BallotAnswer, Rank, Status};
use aegis_offline::folder::ClusterFolder;
use serde_json::{Value, json};

use crate::terminal::failure::Failure;
use crate::tools::trial_agents::TrialAgent;
use crate::tools::trial_registrar::TrialRegistrar;

/// The voting period, in seconds.
const OPEN_S: u32 = 7 * 86_400;
/// The registrar's port is this much above that of the node which serves the pages.
pub(crate) const REGISTRAR_PORT_STEP: u16 = 7;

/// The registrar of a trial cluster, and the link for the first voter.
pub(crate) struct FirstVotes {
    pub(crate) registrar: TrialRegistrar,
    pub(crate) link: String,
}

impl FirstVotes {
    /// Opens the votes, unless they are open already. The trial agents vote at once, so the newcomer's vote decides.
    pub(crate) async fn open(
        client: Client,
        folder: &ClusterFolder,
        endpoint: &str,
        api: SocketAddr,
        newcomer: &AgentId,
        guests: &[TrialAgent],
    ) -> Result<Self, Failure> {
        let open = client.all_proposals(&ProposalQuery::of_status(Status::Voting)).await?;
        let open: BTreeSet<_> = open.into_iter().map(|proposal| proposal.core.title).collect();
        let ids = guests.iter().map(|guest| &guest.id);
        let electorate: Vec<_> = ids.chain([newcomer]).collect();
        for (mut document, answers) in votes() {
            if open.contains(document["title"].as_str().unwrap_or_default()) {
                continue;
            }
            document["electorate"] = json!(electorate);
            document["voting_period_s"] = json!(OPEN_S);
            document["open"] = json!(true);
            let id = client.submit(&document).await?.proposal_id.to_string();
            let ballot = CheckedBallotForm::read(&client, &id).await?;
            for (guest, answer) in guests.iter().zip(answers) {
                let key = secret::read_key(&guest.key_file).map_err(Failure::failed)?;
                let signer = Signer { id: &guest.id, key: &key };
                let input =
                    VoterInput { said: answer, confidence: NumberText::from(1), justification: None, again: true };
                signer.cast(&client, &ballot.form, &input).await?;
            }
        }
        Self::link_only(client, folder, endpoint, api, newcomer).await
    }

    /// Opens no votes. A newcomer who is not registered yet becomes so with the link.
    pub(crate) async fn link_only(
        client: Client,
        folder: &ClusterFolder,
        endpoint: &str,
        api: SocketAddr,
        newcomer: &AgentId,
    ) -> Result<Self, Failure> {
        let listen = SocketAddr::new(api.ip(), api.port().saturating_add(REGISTRAR_PORT_STEP));
        let registrar = TrialRegistrar::new(client, endpoint, folder, listen, newcomer).await?;
        Ok(Self { link: registrar.link(newcomer, "Demo voter").await?, registrar })
    }
}

/// Formats the link for the terminal. It is not indented, because the indented lines are commands.
pub(crate) fn offer(link: &str, site: &str) -> String {
    format!(
        "\nWatch the log and the committee at {site}/cluster\nTo vote in your browser, open this link. It works once.\n\n{link}"
    )
}

/// The documents of the votes, each with the answers of the three trial agents. They leave the decision to the newcomer.
fn votes() -> [(Value, [BallotAnswer; 3]); 2] {
    let ranking = |options: [&str; 2]| {
        let ranks = options.map(|option| Rank::One(option.to_owned()));
        BallotAnswer::Ranking(ranks.into())
    };
    [
        (
            json!({
                "title": "Where should the bicycle shelter go?",
                "description": "The shelter holds 24 bicycles and needs 3 by 8 metres. The car park would cost two \
                    spaces, the courtyard some of the lawn.",
                "type": "decision",
                "method": "ranked_choice",
                "options": ["courtyard", "north-gate", "behind-the-laundry", "car-park"],
                "content": {"alternatives": ["Courtyard", "North gate", "Behind the laundry", "Car park"]},
                // The newcomer's first vote should have a winner.
                "metadata": {"aegis": {"tie": "by_id"}},
            }),
            [
                ranking(["courtyard", "north-gate"]),
                ranking(["north-gate", "car-park"]),
                ranking(["behind-the-laundry", "north-gate"]),
            ],
        ),
        (
            json!({
                "title": "Should the laundry open at seven?",
                "description": "It opens at eight now. The machines can be heard in the flat above.",
                "type": "decision",
                "content": {},
            }),
            ["for", "against", "abstain"].map(|side| BallotAnswer::Choice(side.to_owned())),
        ),
    ]
}
