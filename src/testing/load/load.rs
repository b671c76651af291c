//! Sends requests on many connections, and measures their answers.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use anyhow::Result;
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};

use crate::exchange::{LoadConnection, PreparedExchange};

pub(crate) struct LoadPlan {
    pub(crate) address: SocketAddr,
    pub(crate) is_grpc: bool,
    /// After the last one, the first follows again.
    pub(crate) exchanges: Vec<PreparedExchange>,
    pub(crate) connections: u32,
    pub(crate) duration: Duration,
    /// The time between two requests. Without it, a connection sends its next request once it has an answer.
    pub(crate) interval: Option<Duration>,
}

impl LoadPlan {
    pub(crate) async fn run(self) -> Result<Value> {
        let mut connections = Vec::new();
        for _ in 0..self.connections {
            connections.push(LoadConnection::open(self.address, self.is_grpc).await?);
        }
        let (plan, sent, start) = (Arc::new(self), Arc::new(AtomicU32::new(0)), Instant::now());
        let senders = connections.into_iter().map(|it| Arc::clone(&plan).send(it, Arc::clone(&sent), start));
        let answers = JoinSet::from_iter(senders).join_all().await;
        let seconds = start.elapsed().as_secs_f64();
        let answers = answers.into_iter().collect::<Result<Vec<_>>>()?.concat();
        let [refused, done] = [false, true]
            .map(|wanted| latencies(answers.iter().filter(|(is_done, _)| *is_done == wanted).map(|it| it.1).collect()));
        Ok(json!({"seconds": seconds, "sent": sent.load(Ordering::Relaxed), "done": done, "refused": refused}))
    }

    /// The time of a success counts from when its request was due, also if no connection was free then.
    async fn send(
        self: Arc<Self>,
        mut connection: LoadConnection,
        sent: Arc<AtomicU32>,
        start: Instant,
    ) -> Result<Vec<(bool, Duration)>> {
        let mut answers = Vec::new();
        loop {
            let (number, now) = (sent.fetch_add(1, Ordering::Relaxed), Instant::now());
            let due = self.interval.map_or(now, |interval| start + interval * number);
            if due.max(now) >= start + self.duration {
                return Ok(answers);
            }
            if due > now {
                sleep_until(due).await;
            }
            let sent_at = Instant::now();
            let is_done = connection.exchange(&self.exchanges[number as usize % self.exchanges.len()]).await?;
            answers.push((is_done, if is_done { due } else { sent_at }.elapsed()));
        }
    }
}

pub(crate) fn latencies(mut times: Vec<Duration>) -> Value {
    times.sort_unstable();
    let ms = |percent| times.get(times.len() * percent / 100).map_or(0.0, |it: &Duration| it.as_secs_f64() * 1e3);
    json!({"count": times.len(), "p50_ms": ms(50_usize), "p99_ms": ms(99)})
}
