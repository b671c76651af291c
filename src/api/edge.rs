//! The state that all requests share.

use std::sync::Arc;

use aegis_http::LimitedResource;
use http::HeaderValue;
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use crate::backend::Backend;
use crate::feed::Feed;
use crate::metrics::HTTP_IN_FLIGHT;
use crate::service::Service;
use crate::settings::ApiSettings;

/// Renders the process's metrics in Prometheus' text format.
pub type RenderMetrics = Box<dyn Fn() -> String + Send + Sync>;

/// The maximum number of verifications of the whole audit log that run at the same time. Further requests are refused.
const VERIFICATIONS_MAX: usize = 1;

/// The API of a node. All its listeners share it.
pub struct Edge {
    pub(crate) service: Arc<Service>,
    pub(crate) feed: Feed,
    pub(crate) settings: ApiSettings,
    /// When this token is cancelled, listeners accept no more connections, and requests that wait or receive events
    /// end.
    pub(crate) stop: CancellationToken,
    pub(crate) verifications: Arc<Semaphore>,
    /// Limits the subscribers to events.
    pub(crate) subscribers: LimitedResource,
    /// Limits the memory for request bodies, in bytes.
    pub(crate) body_memory: LimitedResource,
    pub(crate) render_metrics: RenderMetrics,
    pub(crate) in_flight: metrics::Gauge,
}

/// The operating system provides no random bytes.
#[derive(Debug, thiserror::Error)]
#[error("the operating system provides no random bytes")]
pub struct NoRandomness(#[from] getrandom::Error);

impl Edge {
    /// Creates the API of a node. It runs until `stop` is cancelled. If the process records metrics, install the
    /// recorder first.
    /// Fails if the operating system provides no random bytes for request ids.
    pub fn new(
        backend: Arc<dyn Backend>,
        settings: ApiSettings,
        render_metrics: RenderMetrics,
        stop: CancellationToken,
    ) -> Result<Arc<Self>, NoRandomness> {
        let service = Arc::new(Service::new(backend, &settings)?);
        Ok(Arc::new(Self {
            feed: Feed::new(Arc::clone(&service)),
            service,
            stop,
            subscribers: LimitedResource::per_holder(settings.events.clients_max),
            body_memory: LimitedResource::per_holder(settings.body_memory_bytes),
            settings,
            verifications: Arc::new(Semaphore::new(VERIFICATIONS_MAX)),
            render_metrics,
            in_flight: HTTP_IN_FLIGHT.with([]),
        }))
    }

    /// Creates a unique id for a request, which logs contain.
    pub(crate) fn request_id(&self) -> HeaderValue {
        let id = self.service.fresh_request_id();
        HeaderValue::try_from(id).expect("hexadecimal digits are visible ASCII")
    }
}
