//! Runs a command in an emergency, without the approvals that a rule asks for.
//!
//! The requester signs a statement that they override the rule, and why. The statement is kept in a file until the
//! cluster has recorded it, since the cluster may be unreachable in an emergency.

use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::{Client, Signer};
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_ledger::{AgentId, Name};
use jiff::Timestamp;
use serde_json::json;
use tokio::time::timeout;

use super::GateArgs;
use super::action::Action;
use super::pending::end;
use super::run_number::draw_run;
use crate::auditor::verify;
use crate::author::propose::canonical;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
use crate::voter::approvals::{KeptOverride, remove_override};

/// How long to wait for the cluster's answer about the rule. After that, the command runs without it.
const ANSWERS_WITHIN: Duration = Duration::from_secs(3);

/// Runs the command at once, and records that its requester has overridden the rule.
pub(super) async fn run(
    context: &mut Context<'_>,
    args: &GateArgs,
    reason: &str,
    rule: &Name,
) -> Result<(), Failure> {
    let action = args.prepare()?;
    let client = context.client()?;
    let Some((id, key)) = args.author.signer() else {
        let what = "--override needs --agent and --key, since you sign that you override the rule";
        return Err(Failure::say(Exit::Usage, what));
    };
    let Some(genesis) = &args.trust.genesis else {
        let what = "--override needs --genesis, the cluster's genesis document, since the signature names the cluster";
        return Err(Failure::say(Exit::Usage, what));
    };
    let version = version(&client, rule, id)
        .await?
        .unwrap_or(args.rule_version);
    let document = document(args, &action, rule, version)?;
    let key = secret::read_key(key).map_err(Failure::failed)?;
    let signer = Signer { id, key: &key };
    let cluster = verify::cluster_of(genesis)?;
    let statement = signer.overriding(cluster, (rule, version), Digest::of(&document), reason);
    let kept = KeptOverride {
        statement,
        document,
    };
    let file = PathBuf::from(format!(
        "override-{}.json",
        Timestamp::now().as_millisecond()
    ));
    kept.write(&file)?;
    let name = file.display();
    context.console.note(format_args!(
        "{id} overrides the rule {rule}: {reason}\nthe signed statement stays in {name} until the cluster has \
         recorded it"
    ))?;
    let mut stop = StopSignals::new()?;
    let by = args.author.orderer();
    let recorded = kept.record(context, &client, &by);
    let (ended, recorded) = tokio::join!(action.run(&mut stop), recorded);
    report_override(context, recorded, &file)?;
    end(context, ended)
}

/// Tells the requester whether the override is recorded.
fn report_override(
    context: &mut Context<'_>,
    recorded: Result<(), Failure>,
    file: &Path,
) -> Result<(), Failure> {
    match recorded {
        Ok(()) => {
            remove_override(file)?;
            context.console.note("the override is recorded")
        }
        Err(failure) => context.console.note(format_args!(
            "the override is not recorded yet: {failure}\nonce the cluster answers again, run: aegis approvals \
             record-override {}",
            file.display()
        )),
    }
}

/// The newest version of a rule, or `None` if the cluster does not answer. Fails if the agent may not override it.
async fn version(client: &Client, rule: &Name, agent: &AgentId) -> Result<Option<u32>, Failure> {
    let answer = timeout(ANSWERS_WITHIN, client.approval_rule(rule, None)).await;
    let known = match answer.map(|answer| answer.map_err(Failure::from)) {
        Ok(Ok(known)) => known,
        Ok(Err(failure)) if failure.exit() == Exit::NotFound => return Err(failure),
        Ok(Err(_)) | Err(_) => return Ok(None),
    };
    match known.overriders.iter().any(|it| it.agent_id == *agent) {
        true => Ok(Some(known.rule.version)),
        false => {
            let what = format!("{agent} may not override the rule {rule}");
            let advice = format!("`aegis approvals rules {rule}` shows who may");
            Err(Failure::say(Exit::Failed, what).advise(advice))
        }
    }
}

/// The request for approval that is not sent. It is recorded with the override to show what ran.
fn document(
    args: &GateArgs,
    action: &Action,
    rule: &Name,
    version: u32,
) -> Result<String, Failure> {
    let run = draw_run()?;
    let document = json!({
        "type": "approval",
        "title": args.title(),
        "description": args.reason,
        "content": {
            "requester": args.requester(),
            "run_sha256": Digest::of(run.as_bytes()),
            "action": action.shown,
        },
        "metadata": {"aegis": {"rule": {"name": rule, "version": version}}},
    });
    canonical(&document.to_string())
}
