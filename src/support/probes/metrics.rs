//! Writes metrics in Prometheus' text format.

use std::fmt::Display;

pub const CONTENT_TYPE: &str = "text/plain; version=0.0.4";

/// The metric by which alerts tell a service from a node. Every service has it.
pub const INFO_NAME: &str = "aegis_service_info";
pub const INFO_HELP: &str = "Always 1; the labels show the kind of service and its version.";

/// The values of a metric, each with its labels in braces.
pub type Samples = Vec<(String, u64)>;

/// The sample of the metric [`INFO_NAME`].
pub fn info(service: &str) -> Samples {
    let version = env!("CARGO_PKG_VERSION");
    vec![(format!("{{service=\"{service}\",version=\"{version}\"}}"), 1)]
}

pub fn single(value: u64) -> Samples {
    vec![(String::new(), value)]
}

pub fn labelled<'v>(label: &str, values: impl IntoIterator<Item = (&'v str, u64)>) -> Samples {
    let sample = |(name, value): (&str, u64)| {
        let name = name.replace('\\', r"\\").replace('"', "\\\"").replace('\n', r"\n");
        (format!("{{{label}=\"{name}\"}}"), value)
    };
    values.into_iter().map(sample).collect()
}

/// Writes one metric. It is a counter if its name ends with `_total`, and otherwise a gauge.
pub fn render(name: &str, help: &str, samples: Vec<(String, impl Display)>) -> String {
    let kind = if name.ends_with("_total") { "counter" } else { "gauge" };
    let mut text = format!("# HELP {name} {help}\n# TYPE {name} {kind}\n");
    for (labels, value) in samples {
        text += &format!("{name}{labels} {value}\n");
    }
    text
}
