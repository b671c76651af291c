//! Sends one test message to every receiver.

use std::future::ready;
use std::sync::Arc;

use aegis_client::Client;
use aegis_crypto::Digest;
use futures::future::{BoxFuture, join_all};
use uuid::Uuid;

use crate::addresses::Address;
use crate::cluster::NotifyingCluster;
use crate::config::NotifyConfig;
use crate::delivery::DeliveryVerdict;
use crate::error::NotifyError;
use crate::mail::Mailer;
use crate::message::WebhookMessage;
use crate::names::ConfiguredNames;
use crate::notice::Notice;
use crate::webhook::WebhookSubscription;

/// The receiver's answer, or the reason why it did not accept the message.
type ReceiverAnswer = Result<String, String>;

/// The result of the test for one receiver.
#[derive(Debug)]
pub struct TrialAnswer {
    pub receiver: String,
    pub is_accepted: bool,
    /// The receiver's answer, or the reason why there is none.
    pub answer: String,
}

/// Sends the message to one receiver.
type SendTrial<'a> = BoxFuture<'a, ReceiverAnswer>;

async fn to_webhook(subscription: WebhookSubscription, message: &WebhookMessage) -> ReceiverAnswer {
    match subscription.try_out(message).await {
        (DeliveryVerdict::Taken, answer) => Ok(answer),
        (_, answer) => Err(answer),
    }
}

async fn to_person(address: Arc<Address>, notice: &Notice) -> ReceiverAnswer {
    let id = Digest::of(Uuid::new_v4());
    let sent = address.send(notice, &id, None).await;
    sent.map_err(|error| error.to_string())
}

/// Members get no test message, so this only connects and logs in.
async fn to_mail_server(mailer: &Mailer) -> ReceiverAnswer {
    let connected = mailer.queue.connect().await;
    mailer.queue.hang_up().await;
    connected.map(|()| "connected; no mail was sent".to_owned()).map_err(|error| error.to_string())
}

fn name_of(address: &Address) -> String {
    match address {
        Address::Mail(_, to) => format!("mail to {}", to.email),
        Address::Chat(chat) => format!("chat ({})", chat.kind.as_str()),
    }
}

/// Tries all receivers at the same time. An agent or a space that the cluster lacks counts as a receiver that refuses.
pub async fn try_receivers(config: &NotifyConfig, client: &Client) -> Result<Vec<TrialAnswer>, NotifyError> {
    let cluster = &NotifyingCluster::of(&client.status().await?.value);
    let message = WebhookMessage::test(cluster).map_err(NotifyError::Event)?;
    let notice = Notice::test(cluster);
    let (mut names, mut trials) = (Vec::new(), Vec::<SendTrial<'_>>::new());
    for subscription in WebhookSubscription::all(config)? {
        names.push(format!("webhook {}", subscription.webhook.name));
        trials.push(Box::pin(to_webhook(subscription, &message)));
    }
    for (receiver, reason) in ConfiguredNames::of(config).unknown(client).await? {
        names.push(receiver);
        trials.push(Box::pin(ready(Err(reason))));
    }
    for (agent, addresses) in Address::book(config, config.people())? {
        for address in addresses {
            names.push(format!("{agent}: {}", name_of(&address)));
            trials.push(Box::pin(to_person(address, &notice)));
        }
    }
    if let Some(mailer) = config.mailer().filter(|_| config.mails_members()) {
        names.push("members: mail server".to_owned());
        trials.push(Box::pin(to_mail_server(mailer)));
    }
    let answers = names.into_iter().zip(join_all(trials).await);
    let answers = answers.map(|(receiver, answer)| TrialAnswer {
        receiver,
        is_accepted: answer.is_ok(),
        answer: answer.unwrap_or_else(|reason| reason),
    });
    Ok(answers.collect())
}
