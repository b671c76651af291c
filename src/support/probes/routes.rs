//! `/livez`, `/readyz` and `/metrics`. The answers name only tasks, since the reason of a failure can contain an address.

use axum::Router;
use axum::extract::State;
use axum::routing::get;
use http::{StatusCode, header};

use crate::health::{ServiceHealth, TaskReading};
use crate::metrics::{self, CONTENT_TYPE, INFO_HELP, INFO_NAME, Samples};
use crate::process;

const OK: &str = "ok\n";

struct ServiceMetric {
    name: &'static str,
    help: &'static str,
    samples: fn(&str, &[TaskReading]) -> Samples,
}

const METRICS: [ServiceMetric; 3] = [
    ServiceMetric { name: INFO_NAME, help: INFO_HELP, samples: |service, _| metrics::info(service) },
    ServiceMetric {
        name: "aegis_service_ready",
        help: "1 if /readyz answers 200, else 0.",
        samples: |_, tasks| {
            let is_ready = !tasks.iter().any(TaskReading::prevents_readiness);
            metrics::single(is_ready.into())
        },
    },
    ServiceMetric {
        name: "aegis_service_behind_seconds",
        help: "Time for which a task has been unable to finish some of its work; 0 if it keeps up.",
        samples: |_, tasks| {
            let values = tasks.iter().map(|task| (task.name.as_str(), seconds(task)));
            metrics::labelled("task", values)
        },
    },
];

/// The names of the metrics that [`routes`] serves.
pub fn metric_names() -> impl Iterator<Item = &'static str> {
    METRICS.iter().map(|metric| metric.name)
}

/// Returns the three routes of a service. `service` is its kind, such as `registrar`.
pub fn routes(service: &'static str, health: ServiceHealth) -> Router {
    let ready = async |State(health): State<ServiceHealth>| readiness(&health);
    let metrics = move |State(health): State<ServiceHealth>| {
        let headers = [(header::CONTENT_TYPE, CONTENT_TYPE)];
        std::future::ready((headers, render(service, &health)))
    };
    Router::new()
        .route("/livez", get(async || OK))
        .route("/readyz", get(ready))
        .route("/metrics", get(metrics))
        .with_state(health)
}

/// A task that is behind has at least one second, so 0 always means that it keeps up.
fn seconds(task: &TaskReading) -> u64 {
    task.behind.map_or(0, |time| time.as_secs().max(1))
}

fn readiness(health: &ServiceHealth) -> (StatusCode, String) {
    let tasks = health.readings().into_iter();
    let lines: String = tasks
        .filter(TaskReading::prevents_readiness)
        .map(|task| format!("{} is {} s behind\n", task.name, seconds(&task)))
        .collect();
    if lines.is_empty() { (StatusCode::OK, OK.to_owned()) } else { (StatusCode::SERVICE_UNAVAILABLE, lines) }
}

fn render(service: &str, health: &ServiceHealth) -> String {
    let tasks = health.readings();
    let render = |metric: &ServiceMetric| metrics::render(metric.name, metric.help, (metric.samples)(service, &tasks));
    METRICS.iter().map(render).chain([process::render()]).collect()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_chore_can_be_behind_while_the_service_is_ready() {
        let health = ServiceHealth::default();
        let has = |line: &str| render("relay", &health).lines().any(|it| it == line);
        let _chore = health.chore("tidy").overdue(Duration::from_secs(90));
        assert_eq!(readiness(&health), (StatusCode::OK, OK.to_owned()));
        assert!(has("aegis_service_ready 1"));
        assert!(has("aegis_service_behind_seconds{task=\"tidy\"} 90"));

        let setback = health.task("a\"b").setback();
        let (status, text) = readiness(&health);
        assert_eq!((status.as_u16(), text.as_str()), (503, "a\"b is 1 s behind\n"));
        assert!(has("aegis_service_ready 0"));
        drop(setback);
        assert!(has(r#"aegis_service_behind_seconds{task="a\"b"} 0"#));
    }
}
