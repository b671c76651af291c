//! Completes a proposal with the threshold and the number of rounds that its category needs.

use std::collections::BTreeMap;

use aegis_client::Client;
use aegis_ledger::{Category, Document, Method, Name, Policy, Ratio, SpaceId};
use serde::Deserialize;

use crate::terminal::failure::{Exit, Failure};

#[derive(Deserialize)]
struct SpacePolicies {
    id: SpaceId,
    policies: BTreeMap<Category, Name>,
}

#[derive(Deserialize)]
struct PolicyThresholds {
    policies: Vec<PolicyThreshold>,
}

#[derive(Deserialize)]
struct PolicyThreshold {
    name: Name,
    categories: Vec<Category>,
    method: Method,
    threshold: Ratio,
    max_rounds: u32,
}

/// Adds what the author has left out to a canonical document. An invalid document stays as it is, since the cluster
/// says what is wrong with it.
pub(super) async fn complete(client: &Client, text: String) -> Result<String, Failure> {
    let Some(document) = Document::read(&text)
        .ok()
        .filter(Document::may_need_threshold)
    else {
        return Ok(text);
    };
    let used = policy_of(client, &document).await?;
    let policy = Policy {
        method: used.method,
        threshold: used.threshold,
        max_rounds: used.max_rounds,
        ..Policy::initial(document.category)
    };
    Ok(document.with_threshold_of(&text, &policy))
}

/// Returns the policy that applies to a document: the choice of its space, or else that of the cluster.
async fn policy_of(client: &Client, document: &Document) -> Result<PolicyThreshold, Failure> {
    let category = document.category;
    let chosen = match &document.space {
        Some(id) => {
            let spaces: Vec<SpacePolicies> = client.all("/spaces?limit=1000", "spaces").await?;
            let own = spaces.into_iter().find(|space| space.id == *id);
            own.and_then(|mut space| space.policies.remove(&category))
        }
        None => None,
    };
    let PolicyThresholds { policies } = client.get("/policies").await?.read()?;
    let used = policies.into_iter().find(|policy| match &chosen {
        Some(name) => policy.name == *name,
        None => policy.categories.contains(&category),
    });
    used.ok_or_else(|| {
        let what = format!(
            "the node names no policy for the category {}",
            category.as_str()
        );
        Failure::say(Exit::Failed, what)
    })
}
