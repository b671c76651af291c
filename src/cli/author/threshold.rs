//! Completes a proposal with the threshold and the number of rounds that its category needs.

use aegis_client::Client;
use aegis_ledger::{Document, Policy};

use crate::terminal::failure::{Exit, Failure};

/// Adds what the author has left out to a canonical document. An invalid document stays as it is, since the cluster
/// says what is wrong with it.
pub(super) async fn complete(client: &Client, text: String) -> Result<String, Failure> {
    let Some(document) = Document::read(&text)
        .ok()
        .filter(Document::may_need_threshold)
    else {
        return Ok(text);
    };
    let policy = policy_of(client, &document).await?;
    Ok(document.with_threshold_of(&text, &policy))
}

/// Returns the policy that applies to a document: the choice of its space, or else that of the cluster.
async fn policy_of(client: &Client, document: &Document) -> Result<Policy, Failure> {
    let category = document.category;
    let chosen = match &document.space {
        Some(id) => {
            let own = client
                .spaces()
                .await?
                .into_iter()
                .find(|space| space.id == *id);
            own.and_then(|mut space| space.policies.remove(&category.into()))
        }
        None => None,
    };
    let policies = client.policies().await?.value.policies;
    let used = policies.into_iter().find(|used| match &chosen {
        Some(name) => used.policy.name == *name,
        None => used.categories.contains(&category.into()),
    });
    used.map(|used| used.policy).ok_or_else(|| {
        let what = format!(
            "the node names no policy for the category {}",
            category.as_str()
        );
        Failure::say(Exit::Failed, what)
    })
}
