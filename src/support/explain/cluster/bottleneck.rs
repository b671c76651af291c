//! Names what limited a cluster during a measurement.

use aegis_answers::node::NodeReading;

/// A part that was busy for a smaller share of the time did not limit the others.
const BUSY: f64 = 0.75;

/// Compares readings of all nodes from before and after a measurement, and names the busiest part. Returns a sentence
/// without a full stop, or `None` if no node has reported its load.
pub fn bottleneck(before: &[NodeReading], after: &[NodeReading], elapsed_s: f64) -> Option<String> {
    let mut parts = Vec::new();
    for after in after {
        let Some(before) = before.iter().find(|before| before.name == after.name) else {
            continue;
        };
        let used = |metric: &str| {
            let used = after.metrics.get(metric)? - before.metrics.get(metric)?;
            Some(used / elapsed_s)
        };
        let cpus = after.metrics.get("aegis_machine_cpus").copied();
        let cpu = used("aegis_machine_cpu_busy_seconds").zip(cpus);
        let name = &after.name;
        parts.extend([
            (cpu.map(|(busy, cpus)| busy / cpus), format!("the processors of {name}'s machine")),
            (used("aegis_fsync_duration_seconds_sum"), format!("the disk of {name}")),
            (used("aegis_apply_duration_seconds_sum"), format!("the thread of {name} that applies entries")),
        ]);
    }
    let parts = parts.into_iter();
    let known = parts.filter_map(|(share, part)| Some((share?.min(1.0), part)));
    let (share, part) = known.max_by(|(one, _), (other, _)| one.total_cmp(other))?;
    let percent = 100.0 * share;
    Some(if share >= BUSY {
        format!("{part} limited the rate: busy for {percent:.0} % of the time")
    } else {
        format!("no node was busy, so more connections would raise the rate: {part} reached {percent:.0} %")
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::read_metrics;

    fn node(name: &str, metrics: &str) -> NodeReading {
        NodeReading { name: name.to_owned(), metrics: read_metrics(metrics), ..NodeReading::default() }
    }

    #[test]
    fn the_busiest_part_is_named() {
        let metrics = |cpu: f64, sync: f64| {
            format!(
                "aegis_machine_cpus 4\naegis_machine_cpu_busy_seconds {cpu}\naegis_fsync_duration_seconds_sum {sync}\n\
                 aegis_apply_duration_seconds_sum 0"
            )
        };
        let idle = [node("node-1", &metrics(100.0, 5.0)), node("node-2", &metrics(100.0, 5.0))];
        let told = |cpu, sync| {
            let busy = [idle[0].clone(), node("node-2", &metrics(cpu, sync))];
            bottleneck(&idle, &busy, 10.0).unwrap()
        };
        assert_eq!(told(139.0, 6.0), "the processors of node-2's machine limited the rate: busy for 98 % of the time");
        assert_eq!(told(110.0, 14.0), "the disk of node-2 limited the rate: busy for 90 % of the time");
        assert!(told(110.0, 8.0).starts_with("no node was busy"));
        let silent = [node("node-1", "")];
        assert_eq!(bottleneck(&silent, &silent, 10.0), None);
    }
}
