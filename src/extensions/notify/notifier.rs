//! Runs a task for each webhook, and one each for approvals, votes, reports, new keys, comments and the mail to members.

use std::fs::{File, TryLockError};
use std::path::Path;
use std::sync::Arc;

use aegis_client::Client;
use aegis_files::secret;
use aegis_files::state::StateError;
use aegis_probes::ServiceHealth;
use tokio::sync::mpsc;
use tokio::task::JoinSet;

use crate::approvers::ApprovalNotifier;
use crate::cluster::NotifyingCluster;
use crate::comments::CommentNotifier;
use crate::config::NotifyConfig;
use crate::error::NotifyError;
use crate::members::MemberNotifier;
use crate::names::ConfiguredNames;
use crate::new_keys::KeyNotifier;
use crate::notes::Notes;
use crate::reviews::ReportReminder;
use crate::voters::VoteReminder;
use crate::webhook::WebhookSubscription;

/// The most notes that wait to be written.
const NOTES_MAX: usize = 64;

/// A notifier that has locked its folder, and is ready to start.
pub struct Notifier<'c> {
    config: &'c NotifyConfig,
    subscriptions: Vec<WebhookSubscription>,
    lock: File,
}

impl<'c> Notifier<'c> {
    pub fn open(config: &'c NotifyConfig) -> Result<Self, NotifyError> {
        let subscriptions = WebhookSubscription::all(config)?;
        if !config.dir.exists() {
            secret::create_folder(&config.dir)?;
        }
        Ok(Self { config, subscriptions, lock: lock(&config.dir)? })
    }

    /// Starts the tasks on the current tokio runtime. They continue where the last run stopped.
    pub fn start(
        self,
        client: Client,
        cluster: NotifyingCluster,
        health: &ServiceHealth,
    ) -> Result<RunningNotifier, NotifyError> {
        let (config, client) = (self.config, Arc::new(client));
        let (sender, notes) = mpsc::channel(NOTES_MAX);
        let shared = || (Arc::clone(&client), Notes(sender.clone()));
        let mut tasks = JoinSet::new();
        let (names, (reader, notes_of_names)) = (ConfiguredNames::of(config), shared());
        tasks.spawn(async move { names.warn(&reader, &notes_of_names).await });
        for subscription in self.subscriptions {
            let ((client, notes), cluster) = (shared(), cluster.clone());
            let task = health.task(&format!("webhook:{}", subscription.webhook.name));
            tasks.spawn(async move { subscription.run(&client, &cluster, &notes, &task).await });
        }
        if !config.voter.is_empty() || !config.approver.is_empty() {
            let keys = KeyNotifier::open(config, cluster.clone(), health.task("new_keys"))?;
            let (client, notes) = shared();
            tasks.spawn(async move { keys.run(&client, &notes).await });
            let reports = ReportReminder::open(config, cluster.clone(), health.task("reports"))?;
            let (client, notes) = shared();
            tasks.spawn(async move { reports.run(&client, &notes).await });
            let comments = CommentNotifier::open(config, cluster.clone(), health.task("comments"))?;
            let (client, notes) = shared();
            tasks.spawn(async move { comments.run(&client, &notes).await });
        }
        if !config.voter.is_empty() {
            let voters = VoteReminder::open(config, cluster.clone(), health.task("voters"))?;
            let (client, notes) = shared();
            tasks.spawn(async move { voters.run(&client, &notes).await });
        }
        if let (Some(members), Some(mailer)) = (&config.members, config.mailer().cloned()) {
            let (client, notes) = shared();
            let members =
                MemberNotifier::open(config, members, mailer, cluster.clone(), notes, health.task("members"))?;
            tasks.spawn(async move { members.run(&client).await });
        }
        if !config.approver.is_empty() {
            let approvers = ApprovalNotifier::open(config, cluster, health.task("approvers"))?;
            let (client, notes) = shared();
            tasks.spawn(async move { approvers.run(&client, &notes).await });
        }
        Ok(RunningNotifier { tasks, notes, _lock: self.lock })
    }
}

/// The tasks of a notifier. They stop when it is dropped.
pub struct RunningNotifier {
    tasks: JoinSet<Result<(), NotifyError>>,
    notes: mpsc::Receiver<String>,
    _lock: File,
}

impl RunningNotifier {
    /// Waits for the next note for the operator. Returns `None` once no receiver wants more events. The call is
    /// cancel-safe.
    pub async fn next_note(&mut self) -> Result<Option<String>, NotifyError> {
        loop {
            tokio::select! {
                biased;
                Some(note) = self.notes.recv() => return Ok(Some(note)),
                task = self.tasks.join_next() => match task {
                    Some(task) => task.map_err(NotifyError::Task)??,
                    None => return Ok(None),
                },
            }
        }
    }
}

/// Locks the folder, so that a second process cannot send everything twice.
fn lock(folder: &Path) -> Result<File, NotifyError> {
    let path = folder.join("lock");
    let file = File::create(&path).map_err(StateError::at(&path))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(NotifyError::FolderInUse(folder.to_owned())),
        Err(TryLockError::Error(error)) => Err(StateError::at(&path)(error).into()),
    }
}
