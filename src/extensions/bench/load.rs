//! Generates the load: each connection sends its next prepared request when the last one was answered (a closed loop).

use std::collections::BTreeMap;
use std::net::{SocketAddr, ToSocketAddrs as _};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use aegis_answers::{BASE, votes};
use aegis_client::ClientError;
use bytes::Bytes;
use futures::future::try_join_all;
use hdrhistogram::Histogram;
use http::{HeaderValue, Request, StatusCode, header};
use http_body_util::{BodyExt as _, Full};
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper_util::rt::TokioIo;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::{ClientConfig, RootCertStore};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::time::Instant;
use tokio_rustls::TlsConnector;

use super::cpu::CpuTimes;
use super::us;
use crate::error::BenchError;

/// The longest latency that is recorded exactly, in microseconds.
const LATENCY_US_MAX: u64 = 60_000_000;
/// The number of significant digits of a recorded latency.
const LATENCY_DIGITS: u8 = 3;
/// The timeout of a request. After it, the measurement fails.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
/// Each accepted ballot has this text in the answer to a batch.
const ACCEPTED: &[u8] = br#""status":201"#;

/// A node to which ballots are sent.
pub struct LoadTarget {
    address: SocketAddr,
    host: HeaderValue,
    /// The TLS client, and the name that the node's certificate must have.
    tls: Option<(TlsConnector, ServerName<'static>)>,
}

impl LoadTarget {
    /// Resolves an endpoint like `http://127.0.0.1:8003`. With `https`, `authority` must have signed its certificate.
    pub fn parse(endpoint: &str, authority: Option<&[u8]>) -> Result<Self, BenchError> {
        let unusable = |reason: &str| BenchError::Settings(format!("cannot measure {endpoint}: {reason}"));
        let (scheme, host) = endpoint.split_once("://").unwrap_or(("", endpoint));
        let host = host.trim_end_matches('/');
        let tls = match scheme {
            "http" => None,
            "https" => {
                let name = host.rsplit_once(':').map_or(host, |(name, _)| name);
                let name = ServerName::try_from(name.trim_matches(['[', ']']).to_owned());
                let name = name.map_err(|error| unusable(&error.to_string()))?;
                Some((connector(authority)?, name))
            }
            _ => return Err(unusable("write it like http://127.0.0.1:8003")),
        };
        let mut addresses = host.to_socket_addrs().map_err(|error| unusable(&error.to_string()))?;
        Ok(Self {
            address: addresses.next().ok_or_else(|| unusable("it has no address"))?,
            host: HeaderValue::from_str(host).map_err(|error| unusable(&error.to_string()))?,
            tls,
        })
    }
}

/// Creates a TLS client that trusts only this authority.
fn connector(authority: Option<&[u8]>) -> Result<TlsConnector, BenchError> {
    let authority = authority
        .ok_or_else(|| BenchError::Settings("--ca-file must name the authority of an https:// endpoint".to_owned()))?;
    const UNUSABLE: &str = "the authority's certificate cannot be used";
    let mut roots = RootCertStore::empty();
    for certificate in CertificateDer::pem_slice_iter(authority) {
        let certificate = certificate.map_err(ClientError::context(UNUSABLE))?;
        roots.add(certificate).map_err(ClientError::context(UNUSABLE))?;
    }
    let config = ClientConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into());
    let config = config
        .with_safe_default_protocol_versions()
        .map_err(ClientError::context(UNUSABLE))?
        .with_root_certificates(roots);
    Ok(Arc::new(config.with_no_client_auth()).into())
}

/// The settings of a run.
pub struct LoadSettings<'l> {
    pub targets: &'l [LoadTarget],
    pub connections: u32,
    pub warmup: Duration,
    pub duration: Duration,
    /// The number of ballots in a request.
    pub batch: u32,
    /// The processes whose CPU time is reported.
    pub pids: &'l [u32],
}

/// The result of a run.
pub(crate) struct LoadResult {
    pub(crate) connections: u32,
    /// The measured time, without the warm-up.
    pub(crate) elapsed: Duration,
    /// The number of requests that were answered in that time.
    pub(crate) requests: u64,
    /// The number of ballots that were recorded in that time.
    pub(crate) votes: u64,
    /// Latencies of requests, in microseconds.
    pub(crate) latency: Histogram<u64>,
    /// The number of error answers by status.
    pub(crate) errors: BTreeMap<u16, u64>,
    /// Whether the run ended early because all ballots were used up.
    pub(crate) exhausted: bool,
    /// The CPU time of each process. The key 0 is this process.
    pub(crate) cpu: BTreeMap<u32, Duration>,
}

/// The result of one connection.
struct ConnectionResult {
    requests: u64,
    votes: u64,
    latency: Histogram<u64>,
    errors: BTreeMap<u16, u64>,
    exhausted: bool,
    ended: Instant,
}

impl LoadSettings<'_> {
    /// Sends the requests until the time is over or all of them were sent.
    pub(crate) async fn fire(&self, bodies: &[Bytes]) -> Result<LoadResult, BenchError> {
        let mut senders = Vec::new();
        for (_, target) in (0..self.connections).zip(self.targets.iter().cycle()) {
            senders.push((connect(target).await?, target));
        }
        let next = AtomicUsize::new(0);
        let start = Instant::now() + self.warmup;
        let end = start + self.duration;
        let clients =
            senders.into_iter().map(|(sender, target)| self.client(sender, target, bodies, &next, (start, end)));
        let cpu = async {
            tokio::time::sleep_until(start).await;
            CpuTimes::read(self.pids)
        };
        let (seen, before) = tokio::join!(try_join_all(clients), cpu);
        let (seen, after) = (seen?, CpuTimes::read(self.pids)?);
        Ok(self.sum(seen, start, after.since(&before?)))
    }

    /// Runs one connection. It sends its next request when the last one was answered.
    async fn client(
        &self,
        mut sender: SendRequest<Full<Bytes>>,
        target: &LoadTarget,
        bodies: &[Bytes],
        next: &AtomicUsize,
        (start, end): (Instant, Instant),
    ) -> Result<ConnectionResult, BenchError> {
        let mut seen = ConnectionResult::new();
        loop {
            let began = Instant::now();
            if began >= end {
                break;
            }
            let Some(body) = bodies.get(next.fetch_add(1, Ordering::Relaxed)) else {
                seen.exhausted = true;
                break;
            };
            let sent = tokio::time::timeout(REQUEST_TIMEOUT, self.exchange(&mut sender, target, body));
            let (status, votes) =
                sent.await.map_err(ClientError::context(format!("no answer in {} s", REQUEST_TIMEOUT.as_secs())))??;
            seen.ended = Instant::now();
            if began >= start {
                seen.count(status, votes, seen.ended.duration_since(began));
            }
        }
        Ok(seen)
    }

    async fn exchange(
        &self,
        sender: &mut SendRequest<Full<Bytes>>,
        target: &LoadTarget,
        body: &Bytes,
    ) -> Result<(StatusCode, u64), BenchError> {
        let broken = ClientError::context("the connection was lost");
        let exchange = async {
            sender.ready().await?;
            let response = sender.send_request(self.request(target, body)).await?;
            let status = response.status();
            Ok::<_, hyper::Error>((status, response.into_body().collect().await?.to_bytes()))
        };
        let (status, answer) = exchange.await.map_err(broken)?;
        let votes = match status {
            _ if self.batch > 1 => count(&answer, ACCEPTED),
            StatusCode::CREATED => 1,
            _ => 0,
        };
        Ok((status, votes))
    }

    fn request(&self, target: &LoadTarget, body: &Bytes) -> Request<Full<Bytes>> {
        let path = if self.batch > 1 { votes::CAST_BATCH.template() } else { votes::CAST.template() };
        Request::post(format!("{BASE}{path}"))
            .header(header::HOST, target.host.clone())
            .header(header::CONTENT_TYPE, HeaderValue::from_static("application/json"))
            .body(Full::new(body.clone()))
            .expect("its path and headers are fixed and valid")
    }

    fn sum(&self, seen: Vec<ConnectionResult>, start: Instant, cpu: BTreeMap<u32, Duration>) -> LoadResult {
        let mut sum = ConnectionResult::new();
        sum.ended = start;
        for one in seen {
            sum.requests = sum.requests.saturating_add(one.requests);
            sum.votes = sum.votes.saturating_add(one.votes);
            sum.exhausted |= one.exhausted;
            sum.ended = sum.ended.max(one.ended);
            sum.latency.add(&one.latency).expect("all histograms have the same bounds");
            for (status, count) in one.errors {
                let errors = sum.errors.entry(status).or_default();
                *errors = errors.saturating_add(count);
            }
        }
        LoadResult {
            connections: self.connections,
            elapsed: sum.ended.duration_since(start),
            requests: sum.requests,
            votes: sum.votes,
            latency: sum.latency,
            errors: sum.errors,
            exhausted: sum.exhausted,
            cpu,
        }
    }
}

/// An empty histogram of latencies in microseconds.
pub(crate) fn histogram() -> Histogram<u64> {
    Histogram::new_with_max(LATENCY_US_MAX, LATENCY_DIGITS).expect("the bounds are within the library's")
}

impl ConnectionResult {
    fn new() -> Self {
        Self {
            requests: 0,
            votes: 0,
            latency: histogram(),
            errors: BTreeMap::new(),
            exhausted: false,
            ended: Instant::now(),
        }
    }

    fn count(&mut self, status: StatusCode, votes: u64, latency: Duration) {
        self.requests = self.requests.saturating_add(1);
        self.votes = self.votes.saturating_add(votes);
        self.latency.saturating_record(us(latency));
        if !status.is_success() {
            let errors = self.errors.entry(status.as_u16()).or_default();
            *errors = errors.saturating_add(1);
        }
    }
}

async fn connect(target: &LoadTarget) -> Result<SendRequest<Full<Bytes>>, BenchError> {
    let refused = || format!("cannot connect to {}", target.address);
    let stream = TcpStream::connect(target.address)
        .await
        .map_err(|source| BenchError::Connect { address: target.address, source })?;
    stream.set_nodelay(true).map_err(ClientError::context(refused()))?;
    let sender = match &target.tls {
        None => speak(stream).await,
        Some((connector, name)) => {
            let stream = connector.connect(name.clone(), stream).await;
            speak(stream.map_err(ClientError::context(refused()))?).await
        }
    };
    Ok(sender.map_err(ClientError::context(refused()))?)
}

async fn speak<S>(stream: S) -> hyper::Result<SendRequest<Full<Bytes>>>
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let (sender, connection) = handshake(TokioIo::new(stream)).await?;
    // This task ends when the sender is dropped. The sender gets its errors as well.
    tokio::spawn(connection);
    Ok(sender)
}

/// Counts how often a pattern occurs in a text.
fn count(text: &[u8], pattern: &[u8]) -> u64 {
    let found = text.windows(pattern.len()).filter(|window| *window == pattern);
    u64::try_from(found.count()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepted_ballots_are_counted_without_parsing() {
        let answer = br#"{"results":[{"status":201,"vote_id":"vote_1_1"},{"status":409,"code":"x"},{"status":201}]}"#;
        assert_eq!(count(answer, ACCEPTED), 2);
        assert_eq!(count(b"", ACCEPTED), 0);
    }

    #[test]
    fn an_endpoint_needs_a_scheme_and_a_port() {
        let target = LoadTarget::parse("http://127.0.0.1:8003/", None).unwrap();
        assert_eq!(target.address, "127.0.0.1:8003".parse().unwrap());
        assert_eq!(target.host, "127.0.0.1:8003");
        for endpoint in [
            // An https endpoint needs an authority.
            "https://127.0.0.1:8003",
            "http://127.0.0.1",
            "127.0.0.1:8003",
        ] {
            let refused = LoadTarget::parse(endpoint, None).err().unwrap();
            assert!(matches!(refused, BenchError::Settings(_)), "{endpoint}");
        }
    }
}
