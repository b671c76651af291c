//! Tests deliveries to receivers that fail for hours. The paused clock skips the time in which nothing happens.

use std::sync::Mutex;

use aegis_ledger::LogIndex;
use tokio::sync::mpsc;
use tokio::time::timeout;

use super::*;
use crate::cluster::tests::cluster;

const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3_600);
const DAY: Duration = Duration::from_secs(86_400);

/// Events with the time since the start at which each one happens. The first event has the index 1.
struct TimedEvents {
    start: Instant,
    times: Vec<Duration>,
    next: usize,
}

fn numbered_event(number: usize) -> FollowedEvent {
    FollowedEvent { at: place(number), text: r#"{"type":"vote_cast","time":null}"#.to_owned() }
}

fn place(number: usize) -> EventPosition {
    EventPosition { index: LogIndex(number.try_into().unwrap()), ordinal: 0 }
}

impl EventSource for TimedEvents {
    async fn next(&mut self) -> Result<FollowedEvent, NotifyError> {
        let Some(time) = self.times.get(self.next) else {
            return std::future::pending().await;
        };
        tokio::time::sleep_until(self.start + *time).await;
        self.next += 1;
        Ok(numbered_event(self.next))
    }

    fn place(&self) -> EventPosition {
        place(self.next + 1)
    }

    async fn at(&self, place: EventPosition) -> Result<Option<FollowedEvent>, NotifyError> {
        Ok(Some(numbered_event(place.index.0.try_into().unwrap())))
    }
}

/// A receiver whose answer depends on the time since the start and on the event's number.
struct Answering<F> {
    start: Instant,
    answer: F,
    /// The events that the receiver accepted, with the time of each.
    taken: Mutex<Vec<(usize, Duration)>>,
    /// All events that were sent to the receiver, with the time of each attempt.
    came: Mutex<Vec<(usize, Duration)>>,
}

impl<F: Fn(Duration, usize) -> DeliveryVerdict + Sync> WebhookReceiver for Answering<F> {
    async fn send(&self, message: &WebhookMessage) -> DeliveryVerdict {
        let number = message.id.split('_').nth(1).unwrap().parse().unwrap();
        let at = self.start.elapsed();
        let verdict = (self.answer)(at, number);
        self.came.lock().unwrap().push((number, at));
        if verdict == DeliveryVerdict::Taken {
            self.taken.lock().unwrap().push((number, at));
        }
        verdict
    }
}

/// The result of a delivery.
struct Delivered {
    taken: Vec<(usize, Duration)>,
    came: Vec<(usize, Duration)>,
    aside: Vec<(EventPosition, String)>,
    /// The time for which the webhook had been behind at the end.
    behind: Option<Duration>,
}

/// Runs a delivery for the time `length`. At most `aside_max` events are set aside.
async fn deliver(
    times: &[Duration],
    aside_max: usize,
    length: Duration,
    answer: impl Fn(Duration, usize) -> DeliveryVerdict + Sync,
) -> Delivered {
    let folder = tempfile::tempdir().unwrap();
    let name = "all".parse().unwrap();
    let records = WebhookRecords::open(folder.path(), &name).unwrap();
    let (sender, mut notes) = mpsc::channel(1);
    tokio::spawn(async move { while notes.recv().await.is_some() {} });
    let start = Instant::now();
    let receiver = Answering { start, answer, taken: Mutex::default(), came: Mutex::default() };
    let job = DeliveryJob {
        name: &name,
        kinds: &Kind::all(),
        cluster: &cluster("prod"),
        records: &records,
        notes: &Notes(sender),
        task: &WatchedTask::default(),
    };
    let history = TimedEvents { start, times: times.to_vec(), next: 0 };
    let mut delivery = Delivery::new(job, history, &receiver).unwrap();
    delivery.aside_max = aside_max;
    let mut running = std::pin::pin!(delivery.run());
    let ended = timeout(length, &mut running).await;
    assert!(ended.is_err(), "the delivery ended by itself");
    let (taken, came) = (receiver.taken.lock().unwrap().clone(), receiver.came.lock().unwrap().clone());
    Delivered { taken, came, behind: job.task.behind(), aside: records.all_aside().unwrap() }
}

fn error() -> DeliveryVerdict {
    DeliveryVerdict::Refused("it answers 500".to_owned(), None)
}

#[tokio::test(start_paused = true)]
async fn a_receiver_that_fails_for_half_an_hour_gets_each_event_once() {
    let times = [Duration::ZERO, MINUTE, 2 * HOUR];
    let delivered = deliver(&times, ASIDE_MAX, DAY, |at, _| match at {
        at if at < 30 * MINUTE => error(),
        _ => DeliveryVerdict::Taken,
    })
    .await;
    // The first event was set aside. It follows as soon as the second has been taken.
    let numbers: Vec<_> = delivered.taken.iter().map(|(number, _)| *number).collect();
    assert_eq!(numbers, [2, 1, 3]);
    let [second, first, _] = delivered.taken[..] else { panic!("{:?}", delivered.taken) };
    assert_eq!(first.1, second.1);
    assert!(first.1 < 40 * MINUTE, "{first:?}");
    assert_eq!(delivered.aside, []);
}

#[tokio::test(start_paused = true)]
async fn an_event_is_retried_for_days_even_if_no_other_follows() {
    let delivered = deliver(&[Duration::ZERO], ASIDE_MAX, 9 * DAY, |at, _| match at {
        at if at < 3 * DAY => error(),
        _ => DeliveryVerdict::Taken,
    })
    .await;
    let [(1, at)] = delivered.taken[..] else { panic!("{:?}", delivered.taken) };
    assert!((3 * DAY..5 * DAY).contains(&at), "{at:?}");
    assert!(delivered.came.len() < 30, "{:?}", delivered.came);
    assert_eq!(delivered.aside, []);
}

#[tokio::test(start_paused = true)]
async fn an_event_that_is_always_refused_delays_the_others_only_once() {
    let times: Vec<_> = (0..200).map(|number| number * HOUR).collect();
    let delivered = deliver(&times, ASIDE_MAX, 10 * DAY, |_, number| match number {
        1 => error(),
        _ => DeliveryVerdict::Taken,
    })
    .await;
    let numbers: Vec<_> = delivered.taken.iter().map(|(number, _)| *number).collect();
    assert_eq!(numbers, Vec::from_iter(2..=200));
    let late = delivered.taken.iter().zip(&times[1..]).any(|((_, at), time)| *at > *time + MINUTE);
    assert!(!late, "{:?}", delivered.taken);
    let bad = delivered.came.iter().filter(|(number, _)| *number == 1);
    let bad = bad.count();
    assert!((15..40).contains(&bad), "{bad}");
    assert_eq!(delivered.aside, [(place(1), "it answers 500".to_owned())]);
    assert_eq!(delivered.behind, None);
}

#[tokio::test(start_paused = true)]
async fn no_more_events_are_read_once_enough_are_set_aside() {
    let times = [Duration::ZERO; 5];
    let delivered = deliver(&times, 2, 20 * DAY, |at, _| match at {
        at if at < 10 * DAY => error(),
        _ => DeliveryVerdict::Taken,
    })
    .await;
    let before = delivered.came.iter().filter(|(_, at)| *at < 10 * DAY);
    assert_eq!(before.map(|(number, _)| *number).max(), Some(3));
    let mut numbers: Vec<_> = delivered.taken.iter().map(|(number, _)| *number).collect();
    numbers.sort();
    assert_eq!(numbers, [1, 2, 3, 4, 5]);
    assert_eq!(delivered.aside, []);
}

#[tokio::test(start_paused = true)]
async fn an_unreachable_receiver_later_gets_all_events_in_order() {
    let times = [Duration::ZERO, MINUTE];
    let delivered = deliver(&times, ASIDE_MAX, 2 * DAY, |at, _| match at {
        at if at < DAY => DeliveryVerdict::Away("it answers 503".to_owned(), Some(Duration::ZERO)),
        _ => DeliveryVerdict::Taken,
    })
    .await;
    let numbers: Vec<_> = delivered.taken.iter().map(|(number, _)| *number).collect();
    assert_eq!(numbers, [1, 2]);
    assert!(delivered.taken[0].1 < DAY + 10 * MINUTE);
    assert!(delivered.came.len() < 320, "{}", delivered.came.len());
}

#[tokio::test(start_paused = true)]
async fn a_webhook_is_behind_until_its_receiver_accepts_an_event() {
    let away = || DeliveryVerdict::Away("it answers 503".to_owned(), None);
    let failures: [fn() -> DeliveryVerdict; 2] = [error, away];
    for failure in failures {
        for (length, behind) in [(HOUR, Some(HOUR)), (DAY, None)] {
            let delivered = deliver(&[Duration::ZERO], ASIDE_MAX, length, |at, _| match at {
                at if at < 2 * HOUR => failure(),
                _ => DeliveryVerdict::Taken,
            })
            .await;
            assert_eq!(delivered.behind, behind, "{:?}", failure());
        }
    }
}
