//! Detects connections on which nothing happens.
//!
//! An HTTP/2 client that only answers pings could keep its connection forever, and so could a client that never reads
//! an answer. So neither pings nor unread answers count as activity here.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use axum::body::Body;
use bytes::Bytes;
use hyper::body::{Frame, SizeHint};
use tokio::time::Instant;

pub(crate) struct Activity {
    opened: Instant,
    /// The time of the last activity, in milliseconds since the connection was opened.
    last_activity_ms: AtomicU64,
    /// Whether the connection has had a request.
    had_request: AtomicBool,
    /// The number of requests that are being received or handled. They have their own timeouts.
    active_requests: AtomicUsize,
}

impl Activity {
    pub(crate) fn new() -> Arc<Self> {
        Arc::new(Self {
            opened: Instant::now(),
            last_activity_ms: AtomicU64::new(0),
            had_request: AtomicBool::new(false),
            active_requests: AtomicUsize::new(0),
        })
    }

    pub(crate) fn has_had_request(&self) -> bool {
        self.had_request.load(Ordering::Relaxed)
    }

    /// Records a new request. The request counts as active until the returned value is dropped.
    pub(crate) fn begin(self: &Arc<Self>) -> ActiveRequest {
        self.had_request.store(true, Ordering::Relaxed);
        self.active_requests.fetch_add(1, Ordering::AcqRel);
        ActiveRequest(Arc::clone(self))
    }

    fn record_activity(&self) {
        let now = self.opened.elapsed().as_millis();
        let now = u64::try_from(now).unwrap_or(u64::MAX);
        self.last_activity_ms.fetch_max(now, Ordering::AcqRel);
    }

    /// Returns once there has been no request and no other activity for `limit`.
    pub(crate) async fn wait_until_idle(&self, limit: Duration) {
        loop {
            let active_requests = self.active_requests.load(Ordering::Acquire) > 0;
            let last_activity = Duration::from_millis(self.last_activity_ms.load(Ordering::Acquire));
            let since = self.opened.elapsed().saturating_sub(last_activity);
            let rest = limit.saturating_sub(since);
            match (active_requests, rest.is_zero()) {
                (false, true) => return,
                (false, false) => tokio::time::sleep(rest).await,
                // The end of the request counts as activity, so the connection stays open for at least `limit` after
                // it.
                (true, _) => tokio::time::sleep(limit).await,
            }
        }
    }
}

/// A request that is being handled.
pub(crate) struct ActiveRequest(Arc<Activity>);

impl ActiveRequest {
    /// Ends the handling of the request. Reading the answer's body then counts as activity.
    pub(crate) fn answer(self, body: Body) -> AnswerBody {
        AnswerBody { body, activity: Arc::clone(&self.0) }
    }
}

impl Drop for ActiveRequest {
    fn drop(&mut self) {
        self.0.record_activity();
        self.0.active_requests.fetch_sub(1, Ordering::AcqRel);
    }
}

/// A body that records activity whenever the client receives a piece of it.
pub(crate) struct AnswerBody {
    body: Body,
    activity: Arc<Activity>,
}

impl hyper::body::Body for AnswerBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        let this = self.get_mut();
        let polled = Pin::new(&mut this.body).poll_frame(context);
        if polled.is_ready() {
            this.activity.record_activity();
        }
        polled
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIMIT: Duration = Duration::from_secs(30);
    const PART: Duration = Duration::from_secs(20);

    /// Measures how long it takes until a connection counts as idle.
    async fn idle_after(activity: &Activity) -> Duration {
        let since = Instant::now();
        activity.wait_until_idle(LIMIT).await;
        since.elapsed()
    }

    fn assert_near(took: Duration, expected: Duration) {
        assert!(took.abs_diff(expected).as_millis() < 10, "{took:?}");
    }

    #[tokio::test(start_paused = true)]
    async fn a_connection_without_requests_becomes_idle() {
        let activity = Activity::new();
        assert_near(idle_after(&activity).await, LIMIT);
        assert!(!activity.has_had_request());
    }

    #[tokio::test(start_paused = true)]
    async fn the_idle_time_begins_after_the_last_request() {
        let activity = Activity::new();
        let (one, other) = (activity.begin(), activity.begin());
        assert!(activity.has_had_request());
        let work = async {
            tokio::time::sleep(5 * LIMIT).await;
            drop(one);
            tokio::time::sleep(PART).await;
            drop(other);
        };
        let (took, ()) = tokio::join!(idle_after(&activity), work);
        assert_near(took, 5 * LIMIT + PART + LIMIT);
    }

    #[tokio::test(start_paused = true)]
    async fn reading_an_answer_counts_as_activity() {
        use http_body_util::BodyExt as _;
        let activity = Activity::new();
        let pieces = [(); 9].map(|()| Ok::<_, std::io::Error>(Bytes::from_static(b"x")));
        let body = Body::from_stream(futures::stream::iter(pieces));
        let mut answer = activity.begin().answer(body);
        let take = async {
            for _ in 0..5 {
                tokio::time::sleep(PART).await;
                answer.frame().await.unwrap().unwrap();
            }
        };
        let (took, ()) = tokio::join!(idle_after(&activity), take);
        assert_near(took, 5 * PART + LIMIT);
    }
}
