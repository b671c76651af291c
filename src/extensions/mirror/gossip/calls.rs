//! Makes one gossip call.

use std::time::{Duration, Instant};

use aegis_client::others::{read_within, reason_of, refusal};
use bytes::Bytes;
use http::{StatusCode, header};
use reqwest::Client;

use super::PATH;
use super::addresses::MirrorUrl;
use super::exchange::{CallAnswer, CallBodies};
use super::message::{GossipMessage, MESSAGE_BYTES_MAX, MessageFault};

pub(super) struct PreparedCall {
    pub(super) to: MirrorUrl,
    pub(super) http: Client,
    /// The time for each request, with its whole answer.
    pub(super) timeout: Duration,
    pub(super) bodies: CallBodies,
}

pub(super) struct EndedCall {
    pub(super) to: MirrorUrl,
    pub(super) bytes_sent: usize,
    /// The answer, or a sentence that says why there is none.
    pub(super) answer: Result<Box<CallAnswer>, String>,
}

impl PreparedCall {
    pub(super) async fn make(self) -> EndedCall {
        let mut bytes_sent = self.bodies.first.len();
        let mut answer = self.post(&self.bodies.first).await;
        if let Some(body) = &self.bodies.with_changes
            && answer.as_ref().is_ok_and(|it| it.message.wants_changes)
        {
            bytes_sent += body.len();
            answer = self.post(body).await;
        }
        EndedCall { to: self.to, bytes_sent, answer: answer.map(Box::new) }
    }

    async fn post(&self, body: &Bytes) -> Result<CallAnswer, String> {
        let began = Instant::now();
        let request = self.http.post(format!("{}{PATH}", self.to)).header(header::CONTENT_TYPE, "application/json");
        let response = request.timeout(self.timeout).body(body.clone()).send();
        let response = response.await.map_err(|error| reason_of(&error))?;
        let (status, server) = (response.status(), response.remote_addr());
        let body = read_within(response, MESSAGE_BYTES_MAX).await.map_err(|error| reason_of(&error))?;
        let body = body.ok_or_else(|| MessageFault::TooLong.in_words())?;
        if status != StatusCode::OK {
            return Err(refusal(status, &body));
        }
        Ok(CallAnswer {
            round_trip: began.elapsed(),
            server: server.ok_or("the address of its server is unknown")?,
            message: GossipMessage::parse(&body).map_err(|fault| fault.in_words())?,
        })
    }
}
