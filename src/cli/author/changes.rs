//! Checks that a proposal which is meant to change the cluster will do so.

use std::collections::BTreeMap;

use aegis_explain::DocumentEffect;
use aegis_ledger::ProposalType;
use serde_json::value::{RawValue, to_raw_value};

use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::text_file;
use crate::voter::policy_file;

type Members = BTreeMap<String, Box<RawValue>>;

/// Lets a `policy_update` contain policies as `aegis policy show -o json` prints them. Fails for a bare policy, which the
/// cluster would accept and ignore. Any other text stays as it is.
pub(super) fn with_policies(text: String) -> Result<String, Failure> {
    let mut document: Members = serde_json::from_str(&text).unwrap_or_default();
    let kind = document.get("type").and_then(|kind| serde_json::from_str(kind.get()).ok());
    let Some(content) = document.get("content").filter(|_| kind == Some(ProposalType::PolicyUpdate)) else {
        return Ok(text);
    };
    if policy_file::parse(content.get()).is_ok() {
        let failure =
            Failure::say(Exit::Usage, "the content is a bare policy, which would change nothing; nothing was proposed");
        return Err(failure.advise(r#"write the content as {"policy": ...}, for example with jq '{policy: .}'"#));
    }
    let mut content: Members = serde_json::from_str(content.get()).unwrap_or_default();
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

/// Warns if a document only looks like a change of the cluster.
pub(super) fn warn_if_outside(console: &mut Console, document: &str) {
    let effect = DocumentEffect::of(document, None);
    if let (DocumentEffect::Outside { .. }, Some(remark)) = (&effect, effect.remark()) {
        console.warn(remark);
    }
}
