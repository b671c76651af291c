//! Sends signed event messages to a webhook, and interprets its answers.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use aegis_client::others::{read_within, reason_of, refusal, retry_after};
use aegis_client::{Client, follow, until_answered};
use aegis_ledger::{EventPosition, Name};
use aegis_probes::WatchedTask;
use futures::FutureExt as _;
use futures::future::select_all;
use http::StatusCode;
use jiff::Timestamp;
use reqwest::{Client as HttpClient, Response, header};

use crate::cluster::NotifyingCluster;
use crate::config::{NotifyConfig, Webhook};
use crate::delivery::{Delivery, DeliveryJob, DeliveryVerdict, EventSource as _, FollowedCluster, WebhookReceiver};
use crate::error::NotifyError;
use crate::message::{Kind, WebhookEvent, WebhookMessage};
use crate::notes::Notes;
use crate::outbound;
use crate::records::WebhookRecords;
use crate::signature::WebhookSigner;
use crate::verdicts::VerdictDelivery;

/// The file with the key that signs the messages to all webhooks.
const KEY: &str = "signing-key.pem";
/// The most bytes that are read of a response.
const ANSWER_BYTES_MAX: usize = 64 << 10;

impl DeliveryVerdict {
    /// Interprets the status of a response. `words` describes the response in error messages.
    fn of(status: StatusCode, words: &str, pause: Option<Duration>) -> Self {
        match status {
            status if status.is_success() => Self::Taken,
            StatusCode::GONE => Self::Ended,
            StatusCode::TOO_MANY_REQUESTS
            | StatusCode::BAD_GATEWAY
            | StatusCode::SERVICE_UNAVAILABLE
            | StatusCode::GATEWAY_TIMEOUT => Self::Away(format!("it answers {words}"), pause),
            status if status.is_redirection() => {
                let reason = format!("it answers {words}, but redirects are not followed");
                Self::Refused(reason, pause)
            }
            _ => Self::Refused(format!("it answers {words}"), pause),
        }
    }
}

/// The progress of a webhook.
#[derive(Debug)]
pub struct WebhookStatus {
    pub name: Name,
    /// Whether the receiver wants no more events.
    pub has_ended: bool,
    /// The position of the next event; `None` if the webhook has never run.
    pub next: Option<EventPosition>,
    /// The events that the receiver refused, each with the reason.
    pub refused: Vec<(EventPosition, String)>,
    pub secret_file: PathBuf,
    /// The key that receivers can verify signatures with. It is the same for all webhooks.
    pub public_key: String,
}

/// A webhook with its records, its signer and an HTTP client.
pub struct WebhookSubscription {
    pub(crate) webhook: Webhook,
    records: WebhookRecords,
    signer: WebhookSigner,
    http: HttpClient,
}

impl WebhookSubscription {
    /// Opens all webhooks of a configuration. Creates their folders and secrets if they do not exist.
    pub fn all(config: &NotifyConfig) -> Result<Vec<Self>, NotifyError> {
        config.webhook.iter().map(|webhook| Self::open(config, webhook)).collect()
    }

    /// Opens the webhook of this name.
    pub fn named(config: &NotifyConfig, name: &Name) -> Result<Self, NotifyError> {
        Self::open(config, config.webhook(name)?)
    }

    fn open(config: &NotifyConfig, webhook: &Webhook) -> Result<Self, NotifyError> {
        let records = WebhookRecords::open(&config.dir, &webhook.name)?;
        let unusable = |source| NotifyError::Webhook { name: webhook.name.clone(), source };
        Ok(Self {
            signer: WebhookSigner::open(&records.secret_file(), &config.dir.join(KEY))?,
            http: outbound::client(&webhook.url, webhook.private).map_err(unusable)?,
            webhook: webhook.clone(),
            records,
        })
    }

    pub fn status(&self) -> Result<WebhookStatus, NotifyError> {
        Ok(WebhookStatus {
            name: self.webhook.name.clone(),
            has_ended: self.records.has_ended(),
            next: self.records.place()?,
            refused: self.refused()?,
            secret_file: self.records.secret_file(),
            public_key: self.signer.public_key(),
        })
    }

    /// The events that the receiver refused, each with the reason.
    pub fn refused(&self) -> Result<Vec<(EventPosition, String)>, NotifyError> {
        Ok(self.records.all_aside()?)
    }

    /// Sends the events and the verdicts until the receiver ends the subscription.
    pub(crate) async fn run(
        &self,
        client: &Client,
        cluster: &NotifyingCluster,
        notes: &Notes,
        task: &WatchedTask,
    ) -> Result<(), NotifyError> {
        let records = &self.records;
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
        let job = DeliveryJob { name: &self.webhook.name, kinds: &self.webhook.events, cluster, records, notes, task };
        let delivery = Delivery::new(job, FollowedCluster::new(client, place), self)?;
        let mut deliveries = vec![delivery.run().boxed()];
        for space in &self.webhook.verdicts {
            deliveries.push(VerdictDelivery::new(job, self).run(client, space).boxed());
        }
        select_all(deliveries).await.0
    }

    /// Sends the event at a position once more. Returns the id of its last message.
    pub async fn resend(
        &self,
        client: &Client,
        cluster: &NotifyingCluster,
        place: EventPosition,
    ) -> Result<String, NotifyError> {
        let event = find(client, cluster, place, &self.webhook.events).await?.ok_or(NotifyError::NoEvent(place))?;
        let (id, verdict) = self.send_all(&event).await;
        let reason = match verdict {
            DeliveryVerdict::Taken => {
                self.records.settle(place)?;
                return Ok(id.to_owned());
            }
            DeliveryVerdict::Ended => "it answers 410 Gone".to_owned(),
            DeliveryVerdict::Away(reason, _) | DeliveryVerdict::Refused(reason, _) => reason,
        };
        Err(NotifyError::NotAccepted { id: id.to_owned(), reason })
    }

    async fn post(&self, message: &WebhookMessage) -> reqwest::Result<Response> {
        let now = Timestamp::now().as_second();
        let name = &self.webhook.name;
        let signature = self.signer.sign(name, &message.id, now, &message.body);
        let request = self
            .http
            .post(self.webhook.url.clone())
            .header(header::CONTENT_TYPE, "application/json")
            .header(header::USER_AGENT, concat!("aegis/", env!("CARGO_PKG_VERSION")))
            .header("webhook-id", &message.id)
            .header("webhook-timestamp", now)
            .header("webhook-signature", signature)
            .body(message.body.clone());
        request.send().await
    }

    /// Sends a message, and also returns a description of the response.
    pub(crate) async fn try_out(&self, message: &WebhookMessage) -> (DeliveryVerdict, String) {
        match self.post(message).await {
            Ok(response) => {
                let (status, pause) = (response.status(), retry_after(response.headers()));
                let answer = read_within(response, ANSWER_BYTES_MAX).await;
                // The status is enough, even if the body cannot be read.
                let words = refusal(status, &answer.ok().flatten().unwrap_or_default());
                (DeliveryVerdict::of(status, &words, pause), words)
            }
            Err(error) => {
                let reason = reason_of(&error);
                (DeliveryVerdict::Away(reason.clone(), None), reason)
            }
        }
    }
}

impl WebhookReceiver for WebhookSubscription {
    async fn send(&self, message: &WebhookMessage) -> DeliveryVerdict {
        self.try_out(message).await.0
    }
}

/// Reads the event at a position, if there is one.
async fn find(
    client: &Client,
    cluster: &NotifyingCluster,
    place: EventPosition,
    wanted: &BTreeSet<Kind>,
) -> Result<Option<WebhookEvent>, NotifyError> {
    if place >= follow::now(client).await? {
        return Ok(None);
    }
    match FollowedCluster::new(client, place).at(place).await? {
        Some(found) => WebhookEvent::of(&found, cluster, wanted).map_err(NotifyError::Event),
        None => Ok(None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_http_status_determines_whether_a_message_is_sent_again() {
        let verdict = |status| DeliveryVerdict::of(StatusCode::from_u16(status).unwrap(), "", None);
        assert_eq!(verdict(204), DeliveryVerdict::Taken);
        assert_eq!(verdict(410), DeliveryVerdict::Ended);
        for away in [429, 502, 503, 504] {
            assert!(matches!(verdict(away), DeliveryVerdict::Away(..)), "{away}");
        }
        for refused in [301, 307, 400, 401, 404, 500] {
            assert!(matches!(verdict(refused), DeliveryVerdict::Refused(..)), "{refused}");
        }
    }
}
