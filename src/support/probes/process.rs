//! The standard metrics of a process, with the names that Prometheus' own libraries use.

use std::fmt::Display;

use crate::metrics;

/// Reads the metrics from the kernel, and writes those that it offers.
pub fn render() -> String {
    let process = metrics_process::collector::collect();
    [
        metric("process_cpu_seconds_total", "User and system CPU time.", process.cpu_seconds_total),
        metric("process_open_fds", "Open file descriptors.", process.open_fds),
        metric("process_max_fds", "The limit of open file descriptors.", process.max_fds),
        metric("process_resident_memory_bytes", "Resident memory.", process.resident_memory_bytes),
        metric("process_virtual_memory_bytes", "Virtual memory.", process.virtual_memory_bytes),
        metric("process_start_time_seconds", "Unix time at which the process started.", process.start_time_seconds),
        metric("process_threads", "Threads of the process.", process.threads),
    ]
    .concat()
}

fn metric(name: &str, help: &str, value: Option<impl Display>) -> String {
    let text = value.map(|value| metrics::render(name, help, vec![(String::new(), value)]));
    text.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_metrics_are_read() {
        let text = render();
        let samples = text.lines().filter(|line| !line.starts_with('#'));
        let values = samples.map(|line| line.split_once(' ').unwrap().1.parse::<f64>().unwrap());
        let values = Vec::from_iter(values);
        assert!(values.len() == 7 && values[1..].iter().all(|value| *value >= 1.0), "{text}");
        assert!(text.contains("# TYPE process_cpu_seconds_total counter\n"));
    }
}
