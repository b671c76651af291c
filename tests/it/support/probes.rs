//! Asks the registrar, the notifier and the relay for their health, as a supervisor and Prometheus do.

use std::fs;
use std::path::Path;

use reqwest::StatusCode;

use crate::support::cluster::{PATIENCE, client, eventually, metric};

/// The option with which a service serves its health on a free port.
pub const ON_A_FREE_PORT: [&str; 2] = ["--metrics-listen", "127.0.0.1:0"];

pub struct Probes {
    http: reqwest::Client,
    root: String,
}

impl Probes {
    /// Waits until a service has written the address into its log.
    pub async fn in_log(log: &Path) -> Self {
        let root = eventually("the service names the address of its metrics", || async {
            let log = fs::read_to_string(log).ok()?;
            let (_, rest) = log.split_once("health checks and metrics are at ")?;
            Some(rest.split_once('\n')?.0.to_owned())
        });
        Self { root: root.await, http: client(PATIENCE) }
    }

    /// Waits until exactly these tasks keep the service from being ready, and checks that the other paths agree.
    pub async fn until_behind(&self, tasks: &[&str]) {
        eventually(&format!("exactly {tasks:?} are behind"), || async {
            let (status, text) = self.get("/readyz").await;
            let behind = text.lines().filter_map(|line| line.split_once(" is "));
            let behind: Vec<_> = behind.map(|(task, _)| task).collect();
            assert_eq!(status.as_u16(), if behind.is_empty() { 200 } else { 503 });
            let ready = self.metric("aegis_service_ready").await;
            (behind == tasks && (ready > 0.0) == tasks.is_empty()).then_some(())
        })
        .await;
        for task in tasks {
            let series = format!("aegis_service_behind_seconds{{task=\"{task}\"}}");
            assert!(self.metric(&series).await > 0.0, "{task}");
        }
        assert_eq!(self.get("/livez").await.0, StatusCode::OK);
    }

    pub async fn until_ready(&self) {
        self.until_behind(&[]).await;
    }

    async fn metric(&self, series: &str) -> f64 {
        metric(&self.http, &self.root, series).await.expect(series)
    }

    async fn get(&self, path: &str) -> (StatusCode, String) {
        let answer = self.http.get(format!("{}{path}", self.root)).send();
        let answer = answer.await.unwrap();
        (answer.status(), answer.text().await.unwrap())
    }
}
