//! The treasurers of the private space are a body, which has one vote in the public space.

use serde_json::json;

use super::group::Group;
use super::shell::{Shell, retry, text};

/// The name of the body's signer, and its id in the parent.
pub const BODY: &str = "tenants";

/// Lets the body join its parent. After a restore it has a new key, and joins again.
pub async fn join(group: &Group) {
    let (operator, relay) = (&group.operator, &group.residents[0]);
    let registrar = "--registrar-key c/operator/registrar.pem";
    let lost_key = operator.get(&format!("/agents/{BODY}")).await["kid"].take();
    let invite = format!("registrar invite --id {BODY} --name Tenants --type system {registrar}");
    let join = format!("federation join {BODY} {}", operator.ok(&invite).await);
    tokio::join!(relay.ok(&join), async {
        let request = open_vote(relay, &format!("Let {BODY} join its parent")).await;
        group.approve(&request).await;
    });
    if let Some(kid) = lost_key.as_str() {
        operator.ok(&format!("agent revoke-key {registrar} {BODY} -- {kid}")).await;
    }
}

/// The body's result decides a public vote, and the two bundles prove that.
pub async fn vote(group: &Group) {
    let (operator, relay, author) = (&group.operator, &group.residents[0], &group.deciders[0]);
    let _relay = relay.start("federation serve", "relay");
    let title = group.public_title("A playground");
    let parent = group.propose(author, &title, &format!("--electorate {BODY},{}", author.id)).await;
    group.vote(&parent, author, "abstain").await;
    let local = open_vote(relay, &title).await;
    group.vote(&local, &group.residents[1], "against").await;
    group.decide(&local, &group.residents[2..4], "for").await;
    let decided = group.certified(&parent).await;
    assert_eq!(decided["votes"], json!({"for": 1, "against": 0, "abstain": 1, "total": 2}), "{decided}");

    for (proposal, file) in [(&parent, "parent.bundle"), (&local, "body.bundle")] {
        operator.save(&format!("proposals bundle {proposal} --justifications"), file).await;
    }
    let verify = "verify --bundle parent.bundle --with body.bundle --genesis genesis.json";
    let verified = operator.run(verify).await.unwrap();
    assert!(verified.contains("ok   body's decision"), "{verified}");
}

/// Waits until the relay has opened a vote with this title, and returns its id.
async fn open_vote(relay: &Shell, title: &str) -> String {
    retry(async || {
        let open = relay.proposals(&format!("status=voting&author={}", relay.id)).await;
        let found = open.iter().find(|proposal| proposal["title"] == title);
        let log = || crate::support::cluster::read(&relay.path("logs/relay.log"));
        let found = found.ok_or_else(|| format!("{title:?} is not open. The relay said:\n{}", log()))?;
        Ok(text(&found["proposal_id"]))
    })
    .await
}
