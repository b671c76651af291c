//! Asks a language model behind an endpoint with the API of OpenAI's chat completions. The model gets no tools.

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use aegis_client::others::{
    check_credential_to, check_password_in, client_of_others, one_line, read_within, reason_of, refusal, retry_after,
    words,
};
use aegis_files::secret;
use bytes::Bytes;
use http::StatusCode;
use reqwest::Url;
use serde_json::{Value, json};
use zeroize::Zeroizing;

use crate::terminal::failure::Failure;

/// The longest answer, in bytes. It is generous, since some models include their reasoning.
const ANSWER_BYTES_MAX: usize = 1 << 20;
/// A model is asked up to this many times until its answer can be used.
const ATTEMPTS: usize = 3;
/// This tag ends a model's reasoning, which some endpoints leave in the answer.
const THOUGHTS_END: &str = "</think>";

/// A request got no answer that can be used.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ModelError {
    #[error("the endpoint refuses the request: {0}")]
    Refused(String),
    /// The model gave [`ATTEMPTS`] answers that could not be used.
    #[error(transparent)]
    Unusable(#[from] UnusableAnswer),
    #[error("the answer has more than {ANSWER_BYTES_MAX} bytes")]
    TooLong,
    /// The endpoint fails for every request.
    #[error(transparent)]
    Away(#[from] ModelUnavailable),
}

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum UnusableAnswer {
    #[error("the answer is not a chat completion: {words}")]
    Form { words: String },
    #[error("the answer was cut off at the endpoint's limit of tokens")]
    CutOff,
    #[error("the answer has no {wanted}: {words}")]
    Lacks { wanted: &'static str, words: String },
}

/// An endpoint does not work.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ModelUnavailable {
    #[error("the endpoint answers {refusal}")]
    Status { status: StatusCode, refusal: String, retry_after: Option<Duration> },
    /// The endpoint judges no reason, not even a harmless one.
    #[error("the endpoint does not judge any reason: {0}")]
    Useless(String),
    #[error("the model has failed its test: {0}")]
    Unfit(String),
    #[error("the endpoint has not answered within {} s (--patience)", .0.as_secs())]
    Silent(Duration),
    #[error("the endpoint does not answer: {0}")]
    Http(String),
}

impl ModelUnavailable {
    /// How long to wait before the next request, if the endpoint says so.
    pub(crate) const fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::Status { retry_after, .. } => *retry_after,
            Self::Useless(_) | Self::Unfit(_) | Self::Silent(_) | Self::Http(_) => None,
        }
    }

    /// Returns true if a person has to solve the problem, for example by paying or by correcting the address.
    pub(crate) fn needs_a_person(&self) -> bool {
        match self {
            Self::Status { status, .. } => {
                let passes = [StatusCode::REQUEST_TIMEOUT, StatusCode::TOO_MANY_REQUESTS];
                status.is_client_error() && !passes.contains(status)
            }
            Self::Useless(_) | Self::Unfit(_) => true,
            Self::Silent(_) | Self::Http(_) => false,
        }
    }
}

/// The answer of a model.
#[derive(Debug)]
pub(crate) struct Completion {
    /// The answer, without the reasoning before it.
    pub(crate) content: Option<String>,
    /// If a model does not end its reasoning, some endpoints return the whole answer here.
    pub(crate) reasoning: Option<String>,
}

impl Completion {
    pub(crate) fn parse(answer: &[u8]) -> Result<Self, UnusableAnswer> {
        let read: Value = serde_json::from_slice(answer).unwrap_or_default();
        let choice = &read["choices"][0];
        let Some(message) = choice.get("message") else {
            let words = or_nothing(words(answer));
            return Err(UnusableAnswer::Form { words });
        };
        if choice["finish_reason"] == "length" {
            return Err(UnusableAnswer::CutOff);
        }
        let text = |name: &str| Some(text_of(&message[name])).filter(|it| !it.trim().is_empty());
        Ok(Self {
            content: text("content").and_then(|it| it.rsplit(THOUGHTS_END).next().map(str::to_owned)),
            reasoning: text("reasoning").or_else(|| text("reasoning_content")),
        })
    }

    /// Returns the error for an answer that lacks what was asked for.
    pub(crate) fn lacks(&self, wanted: &'static str) -> UnusableAnswer {
        let words = or_nothing(one_line(self.content.as_deref().unwrap_or_default()));
        UnusableAnswer::Lacks { wanted, words }
    }
}

/// Reads a string, or the text parts of a list.
fn text_of(content: &Value) -> String {
    let parts = content.as_array().into_iter().flatten();
    let texts = parts.filter(|part| part["type"] == "text").map(|part| &part["text"]);
    texts.chain([content]).filter_map(Value::as_str).collect()
}

fn or_nothing(words: String) -> String {
    if words.is_empty() { "nothing".to_owned() } else { words }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct ChatRequest<'a> {
    pub(crate) instructions: &'a str,
    /// The texts of other people, as JSON.
    pub(crate) data: &'a str,
    /// The JSON Schema of the answer, which small models need.
    pub(crate) schema: &'a Value,
}

/// A model behind a chat completions endpoint.
pub(crate) struct ChatModel {
    http: reqwest::Client,
    url: Url,
    name: String,
    token: Option<Zeroizing<String>>,
    patience: Duration,
    refuses_schemas: AtomicBool,
}

impl ChatModel {
    pub(crate) fn new(url: &Url, name: &str, api_key_file: Option<&Path>, patience: Duration) -> Result<Self, Failure> {
        let http = client_of_others(url, patience).map_err(Failure::context("cannot set up the HTTP client"))?;
        api_key_file.map_or_else(|| check_password_in(url), |_| check_credential_to(url)).map_err(Failure::failed)?;
        let token = api_key_file.map(secret::read).transpose();
        Ok(Self {
            http,
            url: url.clone(),
            name: name.to_owned(),
            token: token.map_err(Failure::failed)?,
            patience,
            refuses_schemas: AtomicBool::new(false),
        })
    }

    /// Asks until `read` accepts an answer, at most [`ATTEMPTS`] times.
    pub(crate) async fn ask<T>(
        &self,
        request: ChatRequest<'_>,
        read: impl Fn(&Completion) -> Result<T, UnusableAnswer>,
    ) -> Result<T, ModelError> {
        let mut attempt = 1;
        loop {
            let completion = Completion::parse(&self.answer(request).await?);
            match completion.and_then(|completion| read(&completion)) {
                Err(_) if attempt < ATTEMPTS => attempt += 1,
                read => return Ok(read?),
            }
        }
    }

    /// Leaves the schema out if the endpoint answers only without it.
    async fn answer(&self, request: ChatRequest<'_>) -> Result<Bytes, ModelError> {
        let has_schema = !self.refuses_schemas.load(Ordering::Relaxed);
        match self.send(request, has_schema).await {
            Err(ModelError::Refused(_)) if has_schema => {
                let answer = self.send(request, false).await?;
                self.refuses_schemas.store(true, Ordering::Relaxed);
                Ok(answer)
            }
            answer => answer,
        }
    }

    /// Sends one request. It has no `temperature` and no `max_tokens`: reasoning models refuse them, and work best with
    /// their defaults.
    async fn send(&self, request: ChatRequest<'_>, has_schema: bool) -> Result<Bytes, ModelError> {
        let mut question = json!({
            "model": self.name,
            "messages": [
                {"role": "system", "content": request.instructions},
                {"role": "user", "content": request.data},
            ],
        });
        if has_schema {
            let schema = json!({"name": "answer", "schema": request.schema});
            question["response_format"] = json!({"type": "json_schema", "json_schema": schema});
        }
        let mut request = self.http.post(self.url.clone()).json(&question);
        if let Some(token) = &self.token {
            request = request.bearer_auth(token.as_str());
        }
        let response = request.send().await.map_err(|error| self.away(error))?;
        let (status, retry_after) = (response.status(), retry_after(response.headers()));
        let answer = read_within(response, ANSWER_BYTES_MAX).await.map_err(|error| self.away(error))?;
        let answer = answer.ok_or(ModelError::TooLong)?;
        if status.is_success() {
            return Ok(answer);
        }
        let refusal = refusal(status, &answer);
        if may_be_about_the_request(status) {
            return Err(ModelError::Refused(refusal));
        }
        let away = ModelUnavailable::Status { status, refusal, retry_after };
        Err(away.into())
    }

    fn away(&self, error: reqwest::Error) -> ModelUnavailable {
        if error.is_timeout() {
            ModelUnavailable::Silent(self.patience)
        } else {
            ModelUnavailable::Http(reason_of(&error))
        }
    }
}

/// Returns true if the status may mean that the endpoint refuses only this request.
fn may_be_about_the_request(status: StatusCode) -> bool {
    matches!(
        status,
        StatusCode::BAD_REQUEST
            | StatusCode::FORBIDDEN
            | StatusCode::PAYLOAD_TOO_LARGE
            | StatusCode::UNPROCESSABLE_ENTITY
    )
}
