//! Runs a command in an emergency, without the approvals that a rule asks for.

use std::path::{Path, PathBuf};

use aegis_client::{Signer, trusted};
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_gate::{KeptOverride, draw_run, overridden_version};
use aegis_ledger::Name;
use jiff::Timestamp;

use super::GateArgs;
use super::running::end;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;

/// Runs the command at once, and records that its requester has overridden the rule.
pub(super) async fn run(context: &mut Context<'_>, args: &GateArgs, reason: &str, rule: &Name) -> Result<(), Failure> {
    let action = args.prepare()?;
    super::check_arguments(context, &args.command)?;
    let client = context.client()?;
    let Some((id, key)) = args.author.signer() else {
        let what = "--override needs --agent and --key, since you sign that you override the rule";
        return Err(Failure::say(Exit::Usage, what));
    };
    let Some(genesis) = &args.trust.files().genesis else {
        let what = "--override needs --genesis, the cluster's genesis document, since the signature names the cluster";
        return Err(Failure::say(Exit::Usage, what));
    };
    let version = overridden_version(&client, rule, id).await?.unwrap_or(args.rule_version);
    let document = args.request(&action, &draw_run()?).overridden(rule, version)?;
    let key = secret::read_key(key).map_err(Failure::failed)?;
    let signer = Signer { id, key: &key };
    let cluster = trusted::cluster_of(genesis)?;
    let statement = signer.overriding(cluster, (rule, version), Digest::of(&document), reason);
    let kept = KeptOverride { statement, document };
    let file = PathBuf::from(format!("override-{}.json", Timestamp::now().as_millisecond()));
    kept.write(&file)?;
    let name = file.display();
    context.console.note(format_args!(
        "{id} overrides the rule {rule}: {reason}\nthe signed statement stays in {name} until the cluster has \
         recorded it"
    ));
    let mut stop = StopSignals::new()?;
    let by = args.keys(context);
    let running = action.run(async || stop.terminated().await);
    let (ended, recorded) = tokio::join!(running, kept.record(&client, &by));
    report_override(context, recorded.map_err(Failure::from), &file)?;
    end(context, ended.map_err(Failure::from))
}

/// Tells the requester whether the override is recorded.
fn report_override(context: &mut Context<'_>, recorded: Result<(), Failure>, file: &Path) -> Result<(), Failure> {
    match recorded {
        Ok(()) => {
            KeptOverride::remove(file)?;
            context.console.note("the override is recorded");
            Ok(())
        }
        Err(failure) => {
            context.console.note(format_args!(
                "the override is not recorded yet: {failure}\nonce the cluster answers again, run: aegis approval \
             record-override {}",
                file.display()
            ));
            Ok(())
        }
    }
}
