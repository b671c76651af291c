//! Checks that a proposal which is meant to change the cluster will do so.

use aegis_answers::proposals::DocumentMembers;
use aegis_client::Client;
use aegis_explain::DocumentEffect;
use aegis_ledger::ProposalType;
use serde::Deserialize as _;
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Value, json};

use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::text_file;
use crate::voter::policy_file::{self, ListedCategories};

/// Lets a `policy_update` contain policies as `aegis policy show -o json` prints them. Fails for a bare policy, which the
/// cluster would accept and ignore. Any other text stays as it is.
pub(super) fn with_policies(text: String) -> Result<String, Failure> {
    let mut document: DocumentMembers = serde_json::from_str(&text).unwrap_or_default();
    let kind = document.get("type").and_then(|kind| serde_json::from_str(kind.get()).ok());
    let Some(content) = document.get("content").filter(|_| kind == Some(ProposalType::PolicyUpdate)) else {
        return Ok(text);
    };
    if policy_file::parse(content.get()).is_ok() {
        let failure =
            Failure::say(Exit::Usage, "the content is a bare policy, which would change nothing; nothing was proposed");
        return Err(failure.advise(r#"write the content as {"policy": ...}, for example with jq '{policy: .}'"#));
    }
    let mut content: DocumentMembers = serde_json::from_str(content.get()).unwrap_or_default();
    let mut is_changed = false;
    let mut cleaned = |policy: &RawValue| {
        if policy_file::is_printed(policy.get()) {
            is_changed = true;
            let parsed = policy_file::parse(policy.get());
            parsed.map(|policy| raw(&policy)).map_err(|error| text_file::json_fault("the policy", policy.get(), &error))
        } else {
            Ok(policy.to_owned())
        }
    };
    if let Some(policy) = content.get_mut("policy") {
        *policy = cleaned(policy)?;
    }
    if let Some(policies) = content.get_mut("policies")
        && let Ok(all) = serde_json::from_str::<Vec<&RawValue>>(policies.get())
    {
        *policies = raw(&all.into_iter().map(&mut cleaned).collect::<Result<Vec<_>, _>>()?);
    }
    document.insert("content".to_owned(), raw(&content));
    Ok(if is_changed { raw(&document).to_string() } else { text })
}

fn raw(value: &impl serde::Serialize) -> Box<RawValue> {
    to_raw_value(value).expect("all keys are texts")
}

/// Warns if the printed policies of a `policy_update` list categories that do not use them.
pub(super) async fn warn_of_categories(console: &mut Console, client: &Client, text: &str) {
    let document: Value = serde_json::from_str(text).unwrap_or_default();
    if document["type"] != ProposalType::PolicyUpdate.as_str() {
        return;
    }
    let content = &document["content"];
    let policies = content["policies"].as_array().into_iter().flatten().chain([&content["policy"]]);
    for listed in policies.filter_map(|it| ListedCategories::deserialize(it).ok()).filter(|it| !it.is_empty()) {
        let remedy =
            |category: &str| format!("also propose {}", json!({"category": category, "policy": listed.name()}));
        listed.compare(console, client, remedy).await;
    }
}

/// Warns if a document only looks like a change of the cluster.
pub(super) fn warn_if_outside(console: &mut Console, document: &str) {
    let effect = DocumentEffect::of(document, None);
    if let (DocumentEffect::Outside { .. }, Some(remark)) = (&effect, effect.remark()) {
        console.warn(remark);
    }
}
