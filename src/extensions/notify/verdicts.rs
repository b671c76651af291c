//! Sends the verdicts of a space to a webhook, each with its proof.
//!
//! Verdicts go out in their order, and none is set aside. The receiver verifies them, so the notifier needs no genesis
//! document.

use std::time::Duration;

use aegis_answers::results::{VERDICT, VERDICTS};
use aegis_client::{Client, ClientError, home, pause_for, until_answered};
use aegis_ledger::{DEFAULT_SPACE, Name, SpaceId, Verdict, VerdictFile, VerdictPage, VerdictSpan};
use aegis_probes::Setback;
use tokio::time::Instant;

use crate::delivery::{DeliveryJob, DeliveryOutcome, DeliveryVerdict, PAUSES, SAVE_AFTER, WebhookReceiver};
use crate::error::NotifyError;
use crate::message::WebhookMessage;

/// The pause after a page without verdicts, in case the node has not waited for one.
const EMPTY_PAGE_PAUSE: Duration = Duration::from_millis(200);
const PAGE_VERDICTS_MAX: usize = 100;

/// Sends the verdicts of one space to one webhook.
pub(crate) struct VerdictDelivery<'a, R> {
    job: DeliveryJob<'a>,
    receiver: &'a R,
    /// The failures since the receiver has last accepted a verdict, or had all of them.
    failures: u32,
    setback: Option<Setback>,
}

/// How the verdicts of a page were delivered.
enum PageDelivery {
    Done(DeliveryOutcome),
    /// The reason, and the pause that the receiver asks for.
    Failed(String, Option<Duration>),
}

impl<'a, R: WebhookReceiver> VerdictDelivery<'a, R> {
    pub(crate) const fn new(job: DeliveryJob<'a>, receiver: &'a R) -> Self {
        Self { job, receiver, failures: 0, setback: None }
    }

    /// Sends verdicts until the receiver ends the subscription. A space that cannot be read holds up no other message.
    pub(crate) async fn run(mut self, client: &Client, name: &Name) -> Result<(), NotifyError> {
        let (named, mut known) = (client.in_space(name), None);
        loop {
            let delivery = match &known {
                Some(space) => self.send_page(client, Option::as_ref(space)).await,
                None => match until_answered(|| home::current(&named)).await {
                    Ok(space) => {
                        known = Some(space);
                        continue;
                    }
                    Err(error) => Err(error.into()),
                },
            };
            let (reason, asked) = match delivery {
                Ok(PageDelivery::Done(DeliveryOutcome::End)) => return Ok(()),
                Ok(PageDelivery::Done(DeliveryOutcome::Next)) => {
                    self.record_success();
                    continue;
                }
                Ok(PageDelivery::Failed(reason, asked)) => (reason, asked),
                Err(NotifyError::Client(error)) => (error.to_string(), None),
                Err(error) => return Err(error),
            };
            self.failures = self.failures.saturating_add(1);
            self.job.task.record(&mut self.setback, true);
            if self.failures == 1 {
                self.job.say(format!("the verdicts of {name} wait: {reason}")).await?;
            }
            tokio::time::sleep(pause_for(self.failures, PAUSES.0, PAUSES.1, asked)).await;
        }
    }

    fn record_success(&mut self) {
        (self.failures, self.setback) = (0, None);
    }

    async fn send_page(&mut self, client: &Client, space: Option<&SpaceId>) -> Result<PageDelivery, NotifyError> {
        let (job, client) = (self.job, &client.in_space_with_id(space));
        let space = space.map_or(DEFAULT_SPACE, SpaceId::as_str);
        let Some(mut sent) = job.records.sent_verdicts(space)? else {
            job.records.keep_sent_verdicts(space, &page_after(client, 0, Duration::ZERO).await?.history)?;
            return Ok(PageDelivery::Done(DeliveryOutcome::Next));
        };
        let page = page_after(client, last_of(&sent), client.held_for()).await?;
        let kept = common_history(&sent, &page.history);
        if kept != sent {
            if sent.iter().any(|span| span.incarnation == page.incarnation) {
                return Ok(PageDelivery::Failed("the node lacks verdicts that were sent".to_owned(), None));
            }
            let (kept_last, sent_last) = (last_of(&kept), last_of(&sent));
            job.say(format!("a restore has lost the verdicts {} to {sent_last} of {space}", kept_last + 1)).await?;
            job.records.keep_sent_verdicts(space, &kept)?;
            return Ok(PageDelivery::Done(DeliveryOutcome::Next));
        }
        if page.verdicts.is_empty() {
            tokio::time::sleep(EMPTY_PAGE_PAUSE).await;
        }
        let delivery = self.send_verdicts(client, space, page, &mut sent).await;
        if sent != kept {
            job.records.keep_sent_verdicts(space, &sent)?;
        }
        delivery
    }

    /// Adds the accepted verdicts to `sent`. The caller saves the last of them.
    async fn send_verdicts(
        &mut self,
        client: &Client,
        space: &str,
        page: VerdictPage,
        sent: &mut Vec<VerdictSpan>,
    ) -> Result<PageDelivery, NotifyError> {
        let (job, mut saved_at) = (self.job, Instant::now());
        for listed in page.verdicts {
            if saved_at.elapsed() >= SAVE_AFTER {
                job.records.keep_sent_verdicts(space, sent)?;
                saved_at = Instant::now();
            }
            let Ok(verdict) = Verdict::parse(&listed.verdict) else {
                return Ok(PageDelivery::Failed("this version cannot read the next one".to_owned(), None));
            };
            // In a page, only the last verdict has a proof.
            let target = VERDICT.of(verdict.proposal);
            let file: VerdictFile = until_answered(|| client.fetch(&target)).await?.read()?;
            if file.verdict != listed.verdict {
                return Ok(PageDelivery::Failed(format!("the verdict of {} has changed", verdict.proposal), None));
            }
            let message = WebhookMessage::of_verdict(&verdict, &file, job.cluster).map_err(NotifyError::Event)?;
            match self.receiver.send(&message).await {
                DeliveryVerdict::Taken => self.record_success(),
                DeliveryVerdict::Ended => return job.end(&message.id).await.map(PageDelivery::Done),
                DeliveryVerdict::Away(reason, asked) | DeliveryVerdict::Refused(reason, asked) => {
                    return Ok(PageDelivery::Failed(format!("{} was not accepted: {reason}", message.id), asked));
                }
            }
            VerdictSpan::extend(sent, verdict.incarnation, verdict.number);
        }
        Ok(PageDelivery::Done(DeliveryOutcome::Next))
    }
}

async fn page_after(client: &Client, after: u64, wait: Duration) -> Result<VerdictPage, ClientError> {
    let target = VERDICTS.target().with("after", after).with("limit", PAGE_VERDICTS_MAX).with("wait", wait.as_secs());
    Ok(until_answered(|| client.read(&target)).await?.value)
}

fn last_of(history: &[VerdictSpan]) -> u64 {
    history.last().map_or(0, |span| span.last)
}

/// Returns the sent verdicts that the cluster still has.
fn common_history(sent: &[VerdictSpan], of_cluster: &[VerdictSpan]) -> Vec<VerdictSpan> {
    let mut common = Vec::new();
    for (own, other) in sent.iter().zip(of_cluster).take_while(|(own, other)| own.incarnation == other.incarnation) {
        common.push(VerdictSpan { last: own.last.min(other.last), ..*own });
        if own != other {
            break;
        }
    }
    common
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_a_restore_the_delivery_goes_on_from_the_last_verdict_that_is_kept() {
        let history = |spans: &[(u64, u64)]| {
            Vec::from_iter(spans.iter().map(|&(incarnation, last)| VerdictSpan { incarnation, last }))
        };
        let sent = history(&[(0, 5), (7, 9)]);
        for (of_cluster, kept) in [
            (history(&[(0, 5), (7, 12), (8, 13)]), sent.clone()),
            (history(&[(0, 5), (7, 6), (8, 20)]), history(&[(0, 5), (7, 6)])),
            (history(&[(0, 8), (8, 20)]), history(&[(0, 5)])),
            (history(&[(8, 20)]), Vec::new()),
        ] {
            assert_eq!(common_history(&sent, &of_cluster), kept, "{of_cluster:?}");
        }
    }
}
