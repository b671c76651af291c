//! The cluster's deciders, as `aegis status` shows them.

use std::fmt::Write as _;

use aegis_answers::agents::{DecidedBy, Deciders};
use aegis_client::Client;
use aegis_explain::missing_deciders;
use aegis_explain::time::local;
use aegis_ledger::AgentId;

use crate::terminal::console::Console;

fn listed(names: &[AgentId]) -> String {
    let names: Vec<_> = names.iter().map(AgentId::as_str).collect();
    names.join(", ")
}

/// Warns if nobody can decide on changes of the cluster. The command has done its work, so it does not fail if the status
/// cannot be read.
pub(crate) async fn warn_if_missing(console: &mut Console, client: &Client) {
    let deciders = client.status().await.ok().and_then(|status| status.value.deciders);
    if let Some(missing) = deciders.as_ref().and_then(missing_deciders) {
        console.warn(format_args!("{}: {}", missing.problem, missing.remedy));
    }
}

/// Renders the lines for `aegis status`.
pub(crate) fn render(deciders: &Deciders) -> String {
    let decides = match deciders.decided_by.known() {
        Some(DecidedBy::Deciders) => listed(&deciders.deciders),
        Some(DecidedBy::Residents) => {
            "the agents that were members of the space default before there were other spaces".to_owned()
        }
        _ => "all members of the space default".to_owned(),
    };
    let voting_min = deciders.voting_min.map_or_else(String::new, |least| format!(" (at least {least} must vote)"));
    let mut text = format!("deciders   {decides}{voting_min}\n");
    if !deciders.are_missing && deciders.decided_by == DecidedBy::Residents {
        text.push_str("           Administrators can name deciders: `aegis cluster name-deciders`\n");
    }
    if let Some(next) = &deciders.next {
        let refused = match next.refused_by.as_slice() {
            [] => String::new(),
            names => format!("; refused by {}", listed(names)),
        };
        writeln!(
            text,
            "DECIDERS   from {} on: {}, unless more than half of the present deciders run `aegis cluster \
             refuse-deciders`{refused}",
            local(next.from.timestamp()),
            listed(&next.deciders),
        )
        .expect("writing to a string cannot fail");
    }
    for key in &deciders.new_keys {
        let (agent, kid) = (&key.agent_id, key.kid);
        writeln!(
            text,
            "NEW KEY    somebody else gave {agent} a key, which counts for the cluster's decisions from {} on; \
             {agent} can refuse it: `aegis agent refuse-key {agent} {kid}`",
            local(key.counts_from.timestamp()),
        )
        .expect("writing to a string cannot fail");
    }
    text
}

#[cfg(test)]
mod tests {
    const KID: &str = "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k";

    fn render(json: serde_json::Value) -> String {
        super::render(&serde_json::from_value(json).unwrap())
    }

    #[test]
    fn a_status_shows_present_and_future_deciders() {
        let members = serde_json::json!({
            "decided_by": "members", "deciders": [], "voting_min": null, "next": null, "new_keys": [],
            "restricted_from_level": null,
        });
        assert_eq!(render(members.clone()), "deciders   all members of the space default\n");
        let mut named = members;
        named["decided_by"] = "deciders".into();
        named["deciders"] = serde_json::json!(["ann", "ben", "cyd"]);
        named["voting_min"] = 2.into();
        named["next"] = serde_json::json!({
            "deciders": ["dan"], "from": "2027-01-31T13:27:00Z", "refused_by": ["ann"],
        });
        named["new_keys"] = serde_json::json!([
            {"agent_id": "ben", "kid": KID, "counts_from": "2027-01-31T13:27:00Z"},
        ]);
        let shown = render(named);
        assert!(shown.starts_with("deciders   ann, ben, cyd (at least 2 must vote)\nDECIDERS   from 2027-01-31"));
        assert!(shown.contains(": dan, unless more than half of the present deciders run"));
        assert!(shown.contains("refused by ann\nNEW KEY    somebody else gave ben a key"), "{shown}");
        assert!(shown.contains(&format!("`aegis agent refuse-key ben {KID}`")));
    }
}
