//! A call of a tool, without anything else that the host has sent with it.

use std::sync::atomic::{AtomicU32, Ordering};

use rmcp::model::{ProgressNotificationParam, ProgressToken};
use rmcp::{Peer, RoleServer};
use serde_json::{Map, Value};
use tokio_util::sync::CancellationToken;

pub struct HostCall {
    pub name: String,
    pub arguments: Map<String, Value>,
    /// Cancelled when the host gives up.
    pub cancelled: CancellationToken,
    /// `None` unless the host has asked for progress.
    pub(crate) progress: Option<(Peer<RoleServer>, ProgressToken)>,
    /// Progress must increase, so that of the server begins after the proxy's own reports.
    pub(crate) reports: AtomicU32,
}

impl HostCall {
    /// Tells the host what the call waits for.
    pub async fn report(&self, message: String) {
        if let Some((_, token)) = &self.progress {
            self.pass_on(ProgressNotificationParam::new(token.clone(), 0.0).with_message(message)).await;
            self.reports.fetch_add(1, Ordering::Relaxed);
        }
    }

    pub(crate) async fn pass_on(&self, mut news: ProgressNotificationParam) {
        if let Some((host, token)) = &self.progress {
            let reports = f64::from(self.reports.load(Ordering::Relaxed));
            news.progress_token = token.clone();
            news.progress += reports;
            news.total = news.total.map(|total| total + reports);
            if host.notify_progress(news).await.is_err() {
                self.cancelled.cancel();
            }
        }
    }
}
