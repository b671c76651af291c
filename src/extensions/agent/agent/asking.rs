//! The tools with which a model requests, uses and withdraws an approval.

use aegis_answers::proposals::Proposal;
use aegis_answers::{exact_json, rounded_number};
use aegis_client::ApprovalRequest;
use aegis_crypto::Digest;
use aegis_gate::{RequiredApprovals, use_up};
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{Principal, ProposalNo, Step};
use jiff::{SignedDuration, Timestamp};
use serde_json::value::RawValue;
use serde_json::{Map, Value, json};

use super::{ModelAgent, RECEIPT_PATIENCE, read};
use crate::error::{AgentError, wrong};
use crate::run::{self, ModelRun};
use crate::tools::{ApprovalArguments, Use};

/// The default time that approvers have to answer, in seconds.
const WITHIN_S: u64 = 1_800;
/// A request without a name is compared with those of this time.
const RECENT: SignedDuration = SignedDuration::from_hours(2);
/// The cluster keeps the `jti` of a refused submission too, so a name has several.
const ATTEMPTS_MAX: u32 = 20;

impl ModelAgent {
    pub(super) async fn ask(&self, mut request: ApprovalArguments) -> Result<Value, AgentError> {
        // Checks first whether a receipt could be verified, so that nobody is asked for an approval that could not be
        // used.
        self.trust.begin(&self.client).await?;
        unpack_details(&mut request.action)?;
        let (asked, need, mut metadata) = match &request.rule {
            Some(rule) if request.approvers.is_empty() && request.need.is_none() => {
                let rule = rule.parse().map_err(|error| wrong(format!("`rule`: {error}")))?;
                let requester = Principal::Agent(self.id.clone());
                let ruled = RequiredApprovals::under_rule(&self.client, &rule, &requester).await?;
                let approvers = ruled.approvers.iter().map(ToString::to_string);
                (approvers.collect(), ruled.need, ruled.metadata)
            }
            Some(_) => return Err(wrong("with `rule`, leave out `approvers` and `need`")),
            None => {
                let named = u64::try_from(request.approvers.len()).unwrap_or(u64::MAX);
                let need = request.need.unwrap_or(named);
                if named == 0 || need > named {
                    let what = format!("`need` is {need}, but `approvers` names {named}");
                    return Err(wrong(what));
                }
                let need = u32::try_from(need).map_err(wrong)?;
                (request.approvers, need, json!({}))
            }
        };
        let run = ModelRun::draw();
        let asking = ApprovalRequest {
            requester: self.id.as_str(),
            title: &request.title,
            reason: &request.reason,
            action: &request.action,
            approvers: &asked,
            need,
            within_s: request.within.unwrap_or(WITHIN_S),
            run_sha256: run.sha256(&self.key),
        };
        let mut document = asking.document()?;
        metadata["nonce"] = json!(run.nonce);
        if let Some(name) = &request.name {
            metadata["name"] = json!(name);
            document["metadata"] = metadata;
            return self.submit_once(name, &document).await;
        }
        document["metadata"] = metadata;
        let remark = self.remark_on_repeat(&request.action.into()).await?;
        let mut submitted = self.submit(&document.to_string(), None).await?;
        if let Some(remark) = remark {
            submitted["earlier"] = remark.into();
        }
        Ok(submitted)
    }

    pub(super) async fn use_approval(&self, arguments: Map<String, Value>) -> Result<Value, AgentError> {
        let wanted: Use = read("use_approval", arguments)?;
        self.admit().await?;
        let (id, document) = self.own_request(&wanted.id).await?;
        let digest = Digest::of(&document);
        let approval = self.client.approval(id).await?;
        if approval.status != ApprovalStatus::Approved {
            let status = approval.result();
            return Err(wrong(format!("{id} is {status}; do not carry out its action")));
        }
        let trust = self.trust.begin(&self.client).await?;
        if let Some(trust) = &trust {
            trust.check(&self.client, id, digest, RECEIPT_PATIENCE).await?;
        }
        use_up(&self.orderer, &self.client, trust.as_ref(), id).await?;
        let document = exact_json(&document).map_err(wrong)?;
        Ok(json!({"go": true, "action": document["content"]["action"]}))
    }

    pub(super) async fn withdraw(&self, wanted: &Use) -> Result<Value, AgentError> {
        let (id, _) = self.own_request(&wanted.id).await?;
        self.orderer.step(&self.client, id, Step::Cancel).await?;
        Ok(json!({"id": wanted.id, "withdrawn": true}))
    }

    /// Returns a request that the model has made through its tools, with its document.
    async fn own_request(&self, id: &str) -> Result<(ProposalNo, String), AgentError> {
        let id: ProposalNo = id.parse().map_err(|error| wrong(format!("`id`: {error}")))?;
        let document = self.client.document(id).await?;
        if run::is_own(&document.body, self.id.as_str(), &self.key) {
            Ok((id, String::from_utf8(document.body.to_vec()).map_err(wrong)?))
        } else {
            Err(wrong(format!("you have not requested {id} with request_approval, so you cannot use it")))
        }
    }

    async fn submit_once(&self, name: &str, document: &Value) -> Result<Value, AgentError> {
        for attempt in 0..ATTEMPTS_MAX {
            let has_name = |it: &Proposal| member(it.metadata.as_deref(), "name") == name;
            if let Some(earlier) = self.client.named_request(&self.id, name, Timestamp::MIN, has_name).await? {
                let id = earlier.proposal_id;
                let found = self.client.document(*id).await?.body;
                return if is_request_for(&serde_json::from_slice(&found).map_err(wrong)?, document) {
                    Ok(json!({"proposal_id": id, "status": earlier.status, "repeated": true}))
                } else {
                    Err(wrong(format!(
                        "{id} has this `name`, but another action or other approvers; choose a new name"
                    )))
                };
            }
            let jti = Digest::of(format!("approval/{name}/{attempt}")).to_string();
            match self.submit(&document.to_string(), Some(&jti)).await {
                Err(AgentError::Client(error)) if error.refusal() == Some("idempotency_mismatch") => {}
                submitted => return submitted,
            }
        }
        Err(wrong("too many requests with this `name` were refused; choose a new name"))
    }

    /// Returns a remark if the same action waits for its approvers, is approved, or was just refused.
    async fn remark_on_repeat(&self, action: &Value) -> Result<Option<String>, AgentError> {
        let is_same = |it: &Proposal| member(Some(&it.content), "action") == *action;
        let earlier = self.client.requests_of(&self.id, Timestamp::now() - RECENT, 1, is_same).await?;
        let Some(id) = earlier.first().map(|it| it.proposal_id) else {
            return Ok(None);
        };
        let approval = self.client.approval(id).await?.value;
        Ok(match approval.status.known() {
            Some(ApprovalStatus::Pending | ApprovalStatus::Approved) => Some(format!(
                "{id} asks for the same action, and is still open. Unless you mean to act twice, withdraw one."
            )),
            _ => (!approval.refused_by.is_empty() && approval.status == ApprovalStatus::Refused)
                .then(|| format!("The same action was just refused in {id}.")),
        })
    }
}

fn is_request_for(found: &Value, wanted: &Value) -> bool {
    let is_same = |pointer| found.pointer(pointer) == wanted.pointer(pointer);
    let need = |document: &Value| document["quorum"].as_str()?.split('/').next()?.parse::<u32>().ok();
    // The approvers of a rule can change, and a tier can raise their number.
    let rule = "/metadata/aegis/rule/name";
    let asks_same = wanted.pointer(rule).is_some() || (is_same("/electorate") && need(found) >= need(wanted));
    is_same("/content/action") && is_same(rule) && asks_same
}

fn member(object: Option<&RawValue>, name: &str) -> Value {
    let object = object.and_then(|text| serde_json::from_str::<Value>(text.get()).ok());
    object.and_then(|object| object.get(name).cloned()).unwrap_or_default()
}

/// Moves the fields of `details_json` into the action. In strict mode, a model can write no other field than the schema's.
fn unpack_details(action: &mut Map<String, Value>) -> Result<(), AgentError> {
    let details = match action.remove("details_json").unwrap_or_default() {
        Value::Null => return Ok(()),
        Value::String(text) if text.trim().is_empty() => return Ok(()),
        Value::String(text) => text,
        other => other.to_string(),
    };
    if let Some(number) = rounded_number(&details) {
        return Err(wrong(format!(
            "`details_json` has the number {number}, whose digits cannot be kept; write it as a string"
        )));
    }
    let details: Map<String, Value> =
        serde_json::from_str(&details).map_err(|error| wrong(format!("`details_json`: {error}")))?;
    if let Some(name) = details.keys().find(|name| action.contains_key(*name)) {
        return Err(wrong(format!("`{name}` is both in the action and in `details_json`")));
    }
    action.extend(details);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_detail_is_dropped_or_replaces_another_field() {
        let unpacked = |details: Value| {
            let mut action = Map::from_iter([("what".into(), "pay".into()), ("details_json".into(), details)]);
            unpack_details(&mut action).ok().map(|()| Value::Object(action))
        };
        for details in [json!({"cents": 5}), json!(r#"{"cents": 5}"#)] {
            assert_eq!(unpacked(details), Some(json!({"what": "pay", "cents": 5})));
        }
        for details in [json!([1, 2]), json!(7), json!(r#"{"what": "read"}"#)] {
            assert_eq!(unpacked(details), None);
        }
    }

    #[test]
    fn a_name_finds_no_request_that_asks_others_or_fewer() {
        let asking = |electorate: [&str; 2], quorum| json!({"content": {"action": {}}, "electorate": electorate, "quorum": quorum});
        assert!(is_request_for(&asking(["a", "b"], "2/2"), &asking(["a", "b"], "1/2")));
        assert!(!is_request_for(&asking(["a", "b"], "1/2"), &asking(["a", "b"], "2/2")));
        assert!(!is_request_for(&asking(["a", "c"], "2/2"), &asking(["a", "b"], "2/2")));
    }
}
