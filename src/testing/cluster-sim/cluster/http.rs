//! The driver's own requests, as the administrator. It speaks HTTP/1.0, whose answers end with their connection.

use std::time::Duration;

use serde_json::Value;

use super::{API_PORT, Cluster, OPERATOR};
use crate::world::{Exchange, address};

const API: &str = "/api/v1/consensus";
const TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Clone, Debug)]
pub struct Answer {
    pub status: u16,
    pub headers: String,
    pub text: String,
    /// `Null` if the text is not JSON.
    pub body: Value,
}

impl Answer {
    fn parse(bytes: &[u8]) -> Option<Self> {
        let (headers, text) = str::from_utf8(bytes).ok()?.split_once("\r\n\r\n")?;
        Some(Self {
            status: headers.split(' ').nth(1)?.parse().ok()?,
            headers: headers.to_owned(),
            text: text.to_owned(),
            body: serde_json::from_str(text).unwrap_or_default(),
        })
    }

    /// Checks the status, and returns the body.
    #[track_caller]
    pub fn is(self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}", self.text);
        self.body
    }

    /// Checks that this is a refusal with this code that says when to retry.
    #[track_caller]
    pub fn is_temporary(self, code: &str) {
        assert!(self.headers.contains("retry-after: "), "{self:?}");
        assert_eq!(self.is(503)["code"], code);
    }
}

impl Cluster {
    pub(super) fn finish(&mut self, exchange: Exchange, timeout: Duration) -> Option<Vec<u8>> {
        let limit = self.world.now() + timeout;
        while !self.world.is_answered(&exchange) && self.world.now() < limit {
            self.step(limit);
        }
        self.world.close(exchange)
    }

    fn request(&mut self, id: u64, head: &str, body: &str) -> Option<Exchange> {
        let (to, token) = (address(id, API_PORT), self.read("c/operator/admin.token"));
        let (token, length) = (token.trim(), body.len());
        let request =
            format!("{head}\r\nhost: {to}\r\nauthorization: Bearer {token}\r\ncontent-length: {length}\r\n\r\n{body}");
        self.world.request(OPERATOR, to, request.as_bytes())
    }

    /// Waits for the answer. Returns `None` if there is none.
    pub fn answer(&mut self, exchange: Option<Exchange>) -> Option<Answer> {
        Answer::parse(&self.finish(exchange?, TIMEOUT)?)
    }

    /// Sends a POST request without waiting for the answer. A `key` makes it idempotent.
    pub fn send(&mut self, id: u64, path: &str, key: Option<&str>, body: &Value) -> Option<Exchange> {
        self.note(OPERATOR, format_args!("POST {path} to node {id}"));
        let key = key.map_or_else(String::new, |key| format!("\r\nidempotency-key: {key}"));
        let head = format!("POST {API}{path} HTTP/1.0\r\ncontent-type: application/json{key}");
        self.request(id, &head, &body.to_string())
    }

    pub fn try_post(&mut self, id: u64, path: &str, key: Option<&str>, body: &Value) -> Option<Answer> {
        let exchange = self.send(id, path, key, body);
        self.answer(exchange)
    }

    #[track_caller]
    pub fn post(&mut self, id: u64, path: &str, body: &Value) -> Answer {
        self.try_post(id, path, None, body).expect("the node answers")
    }

    /// Requests a path outside the API, such as `/readyz`.
    pub fn get_root(&mut self, id: u64, path: &str) -> Option<Answer> {
        let exchange = self.request(id, &format!("GET {path} HTTP/1.0"), "");
        self.answer(exchange)
    }

    pub fn try_get(&mut self, id: u64, path: &str) -> Option<Answer> {
        self.get_root(id, &format!("{API}{path}"))
    }

    #[track_caller]
    pub fn get(&mut self, id: u64, path: &str) -> Answer {
        self.try_get(id, path).expect("the node answers")
    }

    /// Reads from the node's own data. Returns `None` unless the status is 200.
    pub fn get_stale(&mut self, id: u64, path: &str) -> Option<Answer> {
        let separator = if path.contains('?') { '&' } else { '?' };
        let answer = self.try_get(id, &format!("{path}{separator}consistency=stale"));
        answer.filter(|answer| answer.status == 200)
    }

    /// Reads all pages of a list from the first running node. `name` is the member that has the items.
    #[track_caller]
    pub fn list(&mut self, path: &str, name: &str) -> Vec<Value> {
        let (node, mut items, mut cursor) = (self.running()[0], Vec::new(), String::new());
        loop {
            let page = self.get(node, &format!("{path}?limit=100{cursor}")).is(200);
            items.extend(page[name].as_array().unwrap().iter().cloned());
            match page["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => return items,
            }
        }
    }

    /// Waits until the node's own data meet a condition.
    #[track_caller]
    pub fn shown(&mut self, id: u64, path: &str, condition: impl Fn(&Value) -> bool) -> Value {
        self.until(&format!("{path} is as expected on node {id}"), |this| {
            Some(this.get_stale(id, path)?.body).filter(&condition)
        })
    }
}
