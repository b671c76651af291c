//! Sends requests before their answers are needed, so that a copy of many files does not wait for each round trip.

use std::collections::VecDeque;
use std::sync::Arc;

use aegis_answers::{Raw, Target};
use aegis_locks::Mutex;
use tokio_util::task::AbortOnDropHandle;

use crate::error::ClientError;
use crate::nodes::{AnswerStream, Client, NodeAnswer};

/// The most requests that are under way, or whose answers wait.
const AHEAD_MAX: usize = 64;
/// A longer answer is dropped, and requested again in its turn.
const ANSWER_BYTES_MAX: usize = 1 << 20;
/// The bundle of a vote with more ballots than this may be too long to be read ahead.
pub const BALLOTS_AHEAD_MAX: u64 = 300;

/// `None` if the answer is too long, or the request has failed without a refusal.
type EarlyAnswer = Option<Result<NodeAnswer, ClientError>>;

struct ExpectedRead {
    path: String,
    task: Option<AbortOnDropHandle<EarlyAnswer>>,
}

/// Reads like a [`Client`], and gives the same answers. An answer can be as old as the call of [`expect`](Self::expect).
pub struct ReadAhead {
    client: Arc<Client>,
    expected: Mutex<VecDeque<ExpectedRead>>,
}

impl ReadAhead {
    pub fn new(client: &Client) -> Self {
        Self { client: Arc::new(client.copy()), expected: Mutex::default() }
    }

    /// Names the next reads in their order. The caller may leave out some, and read others in between.
    pub fn expect(&self, targets: impl IntoIterator<Item = Target<Raw>>) {
        let reads = targets.into_iter().map(|target| ExpectedRead { path: target.as_str().to_owned(), task: None });
        *self.expected.lock() = reads.collect();
    }

    pub async fn fetch(&self, target: &Target<Raw>) -> Result<NodeAnswer, ClientError> {
        match self.early_answer(target).await {
            Some(answer) => answer,
            None => self.client.fetch(target).await,
        }
    }

    pub async fn download(&self, target: &Target<Raw>) -> Result<AnswerStream, ClientError> {
        match self.early_answer(target).await {
            Some(answer) => answer.map(AnswerStream::from),
            None => self.client.download(target).await,
        }
    }

    async fn early_answer(&self, target: &Target<Raw>) -> EarlyAnswer {
        let task = {
            let mut expected = self.expected.lock();
            let skipped = expected.iter().position(|read| read.path == target.as_str())?;
            expected.drain(..skipped);
            for read in expected.iter_mut().take(AHEAD_MAX) {
                let begin = || tokio::spawn(read_early(Arc::clone(&self.client), read.path.clone()));
                read.task = read.task.take().or_else(|| Some(AbortOnDropHandle::new(begin())));
            }
            expected.pop_front()?.task?
        };
        task.await.ok()?
    }
}

async fn read_early(client: Arc<Client>, path: String) -> EarlyAnswer {
    let mut stream = match client.stream(&path).await {
        Err(refusal @ ClientError::Refused(_)) => return Some(Err(refusal)),
        stream => stream.ok()?,
    };
    let mut body = Vec::new();
    while let Some(piece) = stream.next().await.ok()? {
        body.extend_from_slice(&piece);
        if body.len() > ANSWER_BYTES_MAX {
            return None;
        }
    }
    Some(Ok(NodeAnswer { index: stream.index(), endpoint: stream.endpoint, body: body.into() }))
}
