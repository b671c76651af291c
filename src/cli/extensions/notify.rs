//! `aegis notify`: sends webhooks about events, and tells people that an approval or a vote waits for them.

use std::path::PathBuf;

use aegis_ledger::{EventPosition, Name};
use aegis_notify::{
    Notifier, NotifyConfig, NotifyError, NotifyingCluster, WebhookStatus, WebhookSubscription, try_receivers,
};
use clap::{Args, Subcommand};
use serde_json::{Value, json};

use crate::connection::context::Context;
use crate::connection::waiting;
use crate::extensions::supervision::SupervisionArgs;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
use crate::terminal::table::TextTable;

#[derive(Debug, Subcommand)]
pub(crate) enum NotifyCommand {
    /// Send webhooks and messages to everybody in the configuration. Continues where the last run stopped
    Serve {
        #[command(flatten)]
        file: FileArgs,
        #[command(flatten)]
        supervision: SupervisionArgs,
    },
    /// Show each webhook's state, the events that it refused, and the file with its secret
    Status(FileArgs),
    /// Send one test message to every webhook, mail address and chat, and show what each answers
    Test(FileArgs),
    /// Send the events that a webhook refused again, or one event
    Resend {
        /// The webhook's name
        webhook: Name,
        /// The event's number from `aegis notify status`, like 17.0; by default all refused events
        event: Option<EventPosition>,
        #[command(flatten)]
        file: FileArgs,
    },
}

#[derive(Debug, Args)]
pub(crate) struct FileArgs {
    /// The configuration file, which only its owner may read (0600)
    #[arg(long, value_name = "FILE", default_value = "notify.toml")]
    config: PathBuf,
}

impl From<NotifyError> for Failure {
    fn from(error: NotifyError) -> Self {
        match error {
            NotifyError::Client(error) => error.into(),
            NotifyError::Config { .. } => Self::new(Exit::Negative, error),
            NotifyError::NoEvent(_) => Self::new(Exit::NotFound, error),
            NotifyError::UnknownWebhook { ref known, .. } => {
                let names: Vec<_> = known.iter().map(Name::as_str).collect();
                let advice = format!("its webhooks are: {}", names.join(", "));
                Self::new(Exit::NotFound, error).advise(advice)
            }
            error => Self::failed(error),
        }
    }
}

pub(crate) async fn run(context: &mut Context<'_>, command: &NotifyCommand) -> Result<(), Failure> {
    match command {
        NotifyCommand::Serve { file, supervision } => {
            serve(context, &NotifyConfig::read(&file.config)?, supervision).await
        }
        NotifyCommand::Status(args) => status(context, &NotifyConfig::read(&args.config)?),
        NotifyCommand::Test(args) => test(context, &NotifyConfig::read(&args.config)?).await,
        NotifyCommand::Resend { webhook, event, file } => {
            let config = NotifyConfig::read(&file.config)?;
            let subscription = WebhookSubscription::named(&config, webhook)?;
            resend(context, &subscription, *event).await
        }
    }
}

async fn serve(context: &mut Context<'_>, config: &NotifyConfig, supervision: &SupervisionArgs) -> Result<(), Failure> {
    config.unused_settings().for_each(|unused| context.console.warn(unused));
    let notifier = Notifier::open(config)?;
    let client = context.client()?;
    let mut supervision = supervision.begin(context, "notifier", &client).await?;
    let mut stop = StopSignals::new()?;
    let cluster = tokio::select! {
        status = waiting::for_cluster(&mut context.console, &client) => NotifyingCluster::of(&status?),
        () = stop.asked() => return Ok(()),
    };
    let mut notifier = notifier.start(client, cluster, &supervision.health)?;
    supervision.mark_started();
    let (webhooks, approvers, voters) = config.receivers();
    let members = if config.mails_members() { ", and the members who have entered an address" } else { "" };
    context.console.show(
        &json!({"webhooks": webhooks, "approvers": approvers, "voters": voters}),
        format_args!("notifying webhooks: {webhooks}, approvers: {approvers}, voters: {voters}{members}"),
    )?;
    loop {
        tokio::select! {
            note = notifier.next_note() => match note? {
                Some(note) => context.console.note(note),
                None => {
                    context.console.note("no webhook wants more events");
                    return Ok(());
                }
            },
            () = stop.asked() => return Ok(()),
        }
    }
}

fn status(context: &mut Context<'_>, config: &NotifyConfig) -> Result<(), Failure> {
    let webhooks = WebhookSubscription::all(config)?;
    let webhooks = webhooks.iter().map(WebhookSubscription::status).collect::<Result<Vec<_>, _>>()?;
    let key = webhooks.last().map(|webhook| &webhook.public_key);
    let rows: Vec<_> = webhooks.iter().map(status_json).collect();
    let status = json!({"webhooks": rows, "public_key": key});
    context.console.json(&status)?;
    let mut table = TextTable::new(&["WEBHOOK", "STATE", "NEXT EVENT", "REFUSED", "SECRET"]);
    for webhook in &webhooks {
        let next = webhook.next.map(|next| next.to_string());
        table.row(&[
            &webhook.name,
            &state(webhook),
            &next.as_deref().unwrap_or("-"),
            &webhook.refused.len(),
            &webhook.secret_file.display(),
        ]);
    }
    context.console.line(table);
    for WebhookStatus { name, refused, .. } in &webhooks {
        for (at, reason) in refused {
            context.console.line(format_args!("{name}: {at}: {reason}"));
        }
    }
    if let Some(key) = key {
        context.console.line(format_args!("public key: {key}"));
    }
    Ok(())
}

const fn state(webhook: &WebhookStatus) -> &'static str {
    if webhook.has_ended { "ended" } else { "open" }
}

fn status_json(webhook: &WebhookStatus) -> Value {
    let refused = webhook.refused.iter().map(|(at, reason)| json!({"event": at.to_string(), "reason": reason}));
    json!({
        "webhook": webhook.name.as_str(),
        "state": state(webhook),
        "next": webhook.next.map(|next| next.to_string()),
        "refused": refused.collect::<Vec<_>>(),
        "secret": webhook.secret_file.to_string_lossy(),
    })
}

async fn test(context: &mut Context<'_>, config: &NotifyConfig) -> Result<(), Failure> {
    config.unused_settings().for_each(|unused| context.console.warn(unused));
    let answers = try_receivers(config, &context.client()?).await?;
    let mut table = TextTable::new(&["RECEIVER", "ACCEPTED", "ANSWER"]);
    for one in &answers {
        let accepted = if one.is_accepted { "yes" } else { "no" };
        table.row(&[&one.receiver, &accepted, &one.answer]);
    }
    let receivers =
        answers.iter().map(|one| json!({"receiver": one.receiver, "taken": one.is_accepted, "answer": one.answer}));
    let receivers: Vec<_> = receivers.collect();
    context.console.show(&json!({"receivers": receivers}), table)?;
    match answers.iter().filter(|one| !one.is_accepted).count() {
        0 => Ok(()),
        failed => Err(Failure::say(
            Exit::Negative,
            format_args!("{failed} of {} receivers did not accept the message", answers.len()),
        )),
    }
}

async fn resend(
    context: &mut Context<'_>,
    subscription: &WebhookSubscription,
    place: Option<EventPosition>,
) -> Result<(), Failure> {
    let client = context.client()?;
    let places = match place {
        Some(place) => vec![place],
        None => subscription.refused()?.into_iter().map(|(at, _)| at).collect(),
    };
    if places.is_empty() {
        context.console.note("the webhook has refused no events");
        return context.console.json(&json!({"accepted": []}));
    }
    let cluster = NotifyingCluster::of(&client.status().await?.value);
    let mut accepted = Vec::new();
    for place in places {
        let id = subscription.resend(&client, &cluster, place).await?;
        context.console.line(format_args!("{id} was accepted"));
        accepted.push(id.to_string());
    }
    context.console.json(&json!({"accepted": accepted}))
}
