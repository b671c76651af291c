//! Sends a prepared request, and checks its answer.

use std::net::SocketAddr;

use anyhow::{Result, bail, ensure};
use bytes::{Buf as _, Bytes};
use http_body_util::{BodyExt as _, Full};
use hyper::client::conn::{http1, http2};
use hyper::header::{AUTHORIZATION, CONTENT_TYPE, HOST, HeaderValue, TE};
use hyper::{Method, Request, StatusCode, Uri};
use hyper_util::rt::{TokioExecutor, TokioIo};
use serde_json::Value;
use tokio::net::TcpStream;

pub(crate) struct PreparedExchange {
    target: Uri,
    body: Bytes,
    /// A part of the right answer.
    expected: Bytes,
    authorization: Option<HeaderValue>,
}

pub(crate) enum LoadConnection {
    Http(http1::SendRequest<Full<Bytes>>),
    Grpc(http2::SendRequest<Full<Bytes>>),
}

/// In the file, each field of an exchange follows its length.
pub(crate) fn read(mut file: Bytes) -> Result<Vec<PreparedExchange>> {
    let mut all = Vec::new();
    while !file.is_empty() {
        let [target, body, expected, authorization] = [(); 4].map(|()| {
            let length = file.get_u32();
            file.split_to(length as usize)
        });
        let authorization = Some(HeaderValue::from_maybe_shared(authorization)?).filter(|it| !it.is_empty());
        all.push(PreparedExchange { target: Uri::from_maybe_shared(target)?, body, expected, authorization });
    }
    Ok(all)
}

impl LoadConnection {
    pub(crate) async fn open(address: SocketAddr, is_grpc: bool) -> Result<Self> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        // The next request reports a connection that has failed.
        if is_grpc {
            let (sender, connection) = http2::handshake(TokioExecutor::new(), TokioIo::new(stream)).await?;
            tokio::spawn(connection);
            return Ok(Self::Grpc(sender));
        }
        let (sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
        tokio::spawn(connection);
        Ok(Self::Http(sender))
    }

    /// Reads a path of the API, or posts a body to it. Fails for any answer but a success.
    pub(crate) async fn ask(&mut self, path: &str, token: Option<&str>, body: Option<&Value>) -> Result<Value> {
        let Self::Http(sender) = self else { bail!("the API does not speak gRPC") };
        let method = if body.is_some() { Method::POST } else { Method::GET };
        let request = Request::builder().method(method).uri(format!("/api/v1/consensus{path}"));
        let mut request = request.header(HOST, "localhost").header(CONTENT_TYPE, "application/json");
        if let Some(token) = token {
            request = request.header(AUTHORIZATION, format!("Bearer {token}"));
        }
        sender.ready().await?;
        let answer = sender.send_request(request.body(body.map(Value::to_string).unwrap_or_default().into())?).await?;
        let (status, answer) = (answer.status(), answer.into_body().collect().await?.to_bytes());
        ensure!(status.is_success(), "{path}: {status}, {answer:?}");
        Ok(serde_json::from_slice(&answer)?)
    }

    /// Returns false if the server is too busy, and fails for any other answer than the right one.
    pub(crate) async fn exchange(&mut self, exchange: &PreparedExchange) -> Result<bool> {
        let PreparedExchange { target, body, expected, authorization } = exchange;
        let method = if body.is_empty() { Method::GET } else { Method::POST };
        let (request, content) = (Request::builder().method(method).uri(target), Full::new(body.clone()));
        let answer = match self {
            Self::Http(sender) => {
                let mut request = request.header(HOST, "localhost").header(CONTENT_TYPE, "application/json");
                if let Some(authorization) = authorization {
                    request = request.header(AUTHORIZATION, authorization);
                }
                sender.ready().await?;
                sender.send_request(request.body(content)?).await?
            }
            Self::Grpc(sender) => {
                let request = request.header(TE, "trailers").header(CONTENT_TYPE, "application/grpc");
                sender.send_request(request.body(content)?).await?
            }
        };
        // These are the codes RESOURCE_EXHAUSTED and UNAVAILABLE.
        let is_busy = answer.headers().get("grpc-status").is_some_and(|it| it == "8" || it == "14");
        let (status, answer) = (answer.status(), answer.into_body().collect().await?);
        if is_busy || [StatusCode::TOO_MANY_REQUESTS, StatusCode::SERVICE_UNAVAILABLE].contains(&status) {
            return Ok(false);
        }
        let is_done = match self {
            // A repeated ballot gets 200.
            Self::Http(_) => status == if body.is_empty() { StatusCode::OK } else { StatusCode::CREATED },
            Self::Grpc(_) => answer.trailers().and_then(|it| it.get("grpc-status")).is_some_and(|it| it == "0"),
        };
        let answer = answer.to_bytes();
        ensure!(is_done && answer.windows(expected.len()).any(|it| it == expected), "{target}: {status}, {answer:?}");
        Ok(true)
    }
}
