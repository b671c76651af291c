//! `aegis notify`: sends webhooks about events, and tells people that an approval or a vote waits for them.
//!
//! It runs as a separate process next to the cluster. People's addresses therefore stay out of the ledger, which keeps
//! everything, and no node needs the password of a mail server or connects to addresses that a user names.

mod approvers;
mod chat;
mod cluster;
mod config;
mod delivery;
mod ending;
mod mail;
mod message;
mod new_keys;
mod notice;
mod outbound;
mod records;
mod schedule;
mod signature;
mod trial;
mod voters;
mod webhook;

use std::fs::{File, TryLockError};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_client::follow;
use aegis_client::{Client, until_answered};
use aegis_ledger::{EventPosition, Name};
use clap::{Args, Subcommand};
use serde_json::json;
use tokio::sync::mpsc;
use tokio::task::JoinSet;

use crate::connection::context::Context;
use crate::connection::waiting;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::secret;
use crate::terminal::stop::StopSignals;
use crate::terminal::table::TextTable;
use approvers::ApprovalNotifier;
use cluster::NotifyingCluster;
use config::NotifyConfig;
use delivery::{Delivery, DeliveryJob, EventSource as _, FollowedCluster, WebhookReceiver as _};
use message::WebhookEvent;
use voters::VoteReminder;
use webhook::{DeliveryVerdict, WebhookSubscription};

/// The most notes that wait to be written.
const NOTES_MAX: usize = 64;

#[derive(Debug, Subcommand)]
pub(crate) enum NotifyCommand {
    /// Send webhooks and messages to everybody in the configuration. Continues where the last run stopped
    Serve(FileArgs),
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

pub(crate) async fn run(context: &mut Context<'_>, command: &NotifyCommand) -> Result<(), Failure> {
    match command {
        NotifyCommand::Serve(args) => serve(context, &NotifyConfig::read(&args.config)?).await,
        NotifyCommand::Status(args) => status(context, &NotifyConfig::read(&args.config)?),
        NotifyCommand::Test(args) => trial::run(context, &NotifyConfig::read(&args.config)?).await,
        NotifyCommand::Resend {
            webhook,
            event,
            file,
        } => {
            let config = NotifyConfig::read(&file.config)?;
            let subscription = WebhookSubscription::open(&config, config.webhook(webhook)?)?;
            resend(context, &subscription, *event).await
        }
    }
}

/// Passes messages for the operator from tasks to the console.
#[derive(Clone)]
struct Notes(mpsc::Sender<String>);

impl Notes {
    async fn say(&self, note: String) -> Result<(), Failure> {
        let gone = |_| Failure::say(Exit::Failed, "the task that prints notes has ended");
        self.0.send(note).await.map_err(gone)
    }
}

async fn serve(context: &mut Context<'_>, config: &NotifyConfig) -> Result<(), Failure> {
    let subscriptions = config
        .webhook
        .iter()
        .map(|webhook| WebhookSubscription::open(config, webhook))
        .collect::<Result<Vec<_>, _>>()?;
    if !config.dir.exists() {
        secret::create_folder(&config.dir).map_err(Failure::failed)?;
    }
    let _lock = lock(&config.dir)?;
    let client = Arc::new(context.client()?);
    let mut stop = StopSignals::new()?;
    let cluster = tokio::select! {
        status = waiting::for_cluster(&mut context.console, &client) => NotifyingCluster::of(status?)?,
        () = stop.asked() => return Ok(()),
    };
    let (sender, mut notes) = mpsc::channel(NOTES_MAX);
    let (notes_of_all, mut tasks) = (Notes(sender), JoinSet::new());
    for subscription in subscriptions {
        let (client, notes) = (Arc::clone(&client), notes_of_all.clone());
        let cluster = cluster.clone();
        tasks.spawn(async move { subscribe(&subscription, &client, &cluster, &notes).await });
    }
    if !config.voter.is_empty() || !config.approver.is_empty() {
        let keys = new_keys::KeyNotifier::open(config, cluster.clone())?;
        let (client, notes) = (Arc::clone(&client), notes_of_all.clone());
        tasks.spawn(async move { keys.run(&client, &notes).await });
    }
    if !config.voter.is_empty() {
        let voters = VoteReminder::open(config, cluster.clone())?;
        let (client, notes) = (Arc::clone(&client), notes_of_all.clone());
        tasks.spawn(async move { voters.run(&client, &notes).await });
    }
    if !config.approver.is_empty() {
        let approvers = ApprovalNotifier::open(config, cluster)?;
        let (client, notes) = (Arc::clone(&client), notes_of_all.clone());
        tasks.spawn(async move { approvers.run(&client, &notes).await });
    }
    context.console.line(format_args!(
        "notifying webhooks: {}, approvers: {}, voters: {}",
        config.webhook.len(),
        config.approver.len(),
        config.voter.len()
    ))?;
    loop {
        tokio::select! {
            Some(note) = notes.recv() => context.console.note(note)?,
            task = tasks.join_next() => match task {
                Some(task) => task.map_err(Failure::context("a task of this process has failed"))??,
                None => return context.console.note("no webhook wants more events"),
            },
            () = stop.asked() => return Ok(()),
        }
    }
}

/// Sends a webhook its events until the webhook ends the subscription.
async fn subscribe(
    subscription: &WebhookSubscription,
    client: &Client,
    cluster: &NotifyingCluster,
    notes: &Notes,
) -> Result<(), Failure> {
    let records = &subscription.records;
    let place = match records.place()? {
        Some(place) => place,
        None => {
            let now = until_answered(|| follow::now(client)).await?;
            records.keep_place(now)?;
            now
        }
    };
    if records.has_ended() {
        return Ok(());
    }
    let job = DeliveryJob {
        name: &subscription.webhook.name,
        kinds: &subscription.webhook.events,
        cluster,
        records,
        notes,
    };
    let delivery = Delivery::new(job, FollowedCluster::new(client, place), subscription)?;
    delivery.run().await
}

/// Locks the folder, so that a second process cannot send everything twice.
fn lock(folder: &Path) -> Result<File, Failure> {
    let path = folder.join("lock");
    let unable = || Failure::context(path.display().to_string());
    let file = File::create(&path).map_err(unable())?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(Failure::say(
            Exit::Failed,
            format_args!(
                "another `aegis notify` already uses the folder {}",
                folder.display()
            ),
        )),
        Err(TryLockError::Error(error)) => Err(unable()(error)),
    }
}

fn status(context: &mut Context<'_>, config: &NotifyConfig) -> Result<(), Failure> {
    let mut table = TextTable::new(&["WEBHOOK", "STATE", "NEXT EVENT", "REFUSED", "SECRET"]);
    let (mut rows, mut refused, mut key) = (Vec::new(), Vec::new(), None);
    for webhook in &config.webhook {
        let subscription = WebhookSubscription::open(config, webhook)?;
        let records = &subscription.records;
        let state = match records.has_ended() {
            true => "ended",
            false => "open",
        };
        let place = records.place()?.map(|place| place.to_string());
        let aside = records.all_aside()?;
        let file = records.secret_file();
        table.row(&[
            &webhook.name,
            &state,
            &place.as_deref().unwrap_or("-"),
            &aside.len(),
            &file.display(),
        ]);
        rows.push(json!({
            "webhook": webhook.name.as_str(),
            "state": state,
            "next": place,
            "refused": aside.iter().map(|(at, why)| json!({"event": at.to_string(), "reason": why})).collect::<Vec<_>>(),
            "secret": file,
        }));
        refused.extend(
            aside
                .into_iter()
                .map(|(at, why)| format!("{}: {at}: {why}", webhook.name)),
        );
        key = Some(subscription.signer.public_key());
    }
    if context.wants_json() {
        return context
            .console
            .json(&json!({"webhooks": rows, "public_key": key}));
    }
    context.console.line(table)?;
    refused
        .iter()
        .try_for_each(|line| context.console.line(line))?;
    key.map_or(Ok(()), |key| {
        context.console.line(format_args!("public key: {key}"))
    })
}

async fn resend(
    context: &mut Context<'_>,
    subscription: &WebhookSubscription,
    place: Option<EventPosition>,
) -> Result<(), Failure> {
    let client = context.client()?;
    let records = &subscription.records;
    let places = match place {
        Some(place) => vec![place],
        None => records.all_aside()?.into_iter().map(|(at, _)| at).collect(),
    };
    if places.is_empty() {
        return context.console.note("the webhook has refused no events");
    }
    let cluster = NotifyingCluster::of(client.get("/status").await?.read()?)?;
    for place in places {
        let message = find(&client, &cluster, place).await?.message;
        let id = &message.id;
        let reason = match subscription.send(&message).await {
            DeliveryVerdict::Taken => {
                records.settle(place)?;
                context.console.line(format_args!("{id} was accepted"))?;
                continue;
            }
            DeliveryVerdict::Ended => "it answers 410 Gone".to_owned(),
            DeliveryVerdict::Away(reason, _) | DeliveryVerdict::Refused(reason, _) => reason,
        };
        return Err(Failure::say(
            Exit::Failed,
            format_args!("{id} was not accepted: {reason}"),
        ));
    }
    Ok(())
}

/// Reads the event at a position.
async fn find(
    client: &Client,
    cluster: &NotifyingCluster,
    place: EventPosition,
) -> Result<WebhookEvent, Failure> {
    let none = || Failure::say(Exit::NotFound, format_args!("there is no event at {place}"));
    let next = follow::now(client).await?;
    if place >= next {
        return Err(none());
    }
    let found = FollowedCluster::new(client, place).at(place).await?;
    let event = found
        .map(|found| WebhookEvent::of(&found, cluster))
        .transpose();
    let event = event.map_err(Failure::context("an event"))?;
    event.flatten().ok_or_else(none)
}
