//! The metrics of a mirror, in Prometheus' text format.

use aegis_probes::metrics::{self, INFO_HELP, INFO_NAME, Samples, labelled, single};
use jiff::Timestamp;

use crate::gossip::GossipStatus;
use crate::status::{MirrorAlarmKind, MirrorStatus};

struct MirrorMetric {
    name: &'static str,
    help: &'static str,
    samples: fn(&MirrorStatus, &GossipStatus) -> Samples,
}

const METRICS: [MirrorMetric; 14] = [
    MirrorMetric { name: INFO_NAME, help: INFO_HELP, samples: |_, _| metrics::info("mirror") },
    MirrorMetric {
        name: "aegis_mirror_alarm",
        help: "1 while an alarm of this kind is raised, otherwise 0.",
        samples: |status, _| {
            let is_raised = |kind| status.alarms.iter().any(|it| it.kind.known() == Some(kind));
            let kinds = MirrorAlarmKind::ALL.map(|(kind, name)| (name, is_raised(kind).into()));
            labelled("kind", kinds)
        },
    },
    MirrorMetric {
        name: "aegis_mirror_closings",
        help: "The cluster's closings, by what the mirror has of them.",
        samples: |status, _| labelled("state", status.closings.named()),
    },
    MirrorMetric {
        name: "aegis_mirror_lost_closings",
        help: "The certified closings that restores have lost.",
        samples: |status, _| single(status.lost.count),
    },
    MirrorMetric {
        name: "aegis_mirror_entries",
        help: "The audit entries in the mirror's tree.",
        samples: |status, _| single(status.entries),
    },
    MirrorMetric {
        name: "aegis_mirror_synced_timestamp_seconds",
        help: "When the last complete sync ended.",
        samples: |status, _| time(status.synced_at),
    },
    MirrorMetric {
        name: "aegis_mirror_confirmed_timestamp_seconds",
        help: "When a quorum of the committee last confirmed the mirror's history.",
        samples: |status, _| time(status.confirmed_at),
    },
    MirrorMetric {
        name: "aegis_mirror_bundles_fetched_total",
        help: "The bundles that the mirror has fetched and recounted.",
        samples: |status, _| {
            let (source, neighbours) = (status.downloads.from_source, status.downloads.from_neighbours);
            labelled("from", [("source", source), ("neighbour", neighbours)])
        },
    },
    MirrorMetric {
        name: "aegis_mirror_neighbours",
        help: "The neighbours that answer.",
        samples: |status, _| {
            let answering = status.neighbours.iter().filter(|it| it.is_answering);
            single(answering.count() as u64)
        },
    },
    MirrorMetric {
        name: "aegis_mirror_addresses",
        help: "The addresses of other mirrors that the mirror knows.",
        samples: |_, gossip| single(gossip.addresses as u64),
    },
    MirrorMetric {
        name: "aegis_mirror_gossip_exchanges_total",
        help: "The exchanges of gossip with other mirrors.",
        samples: |_, gossip| single(gossip.exchanges),
    },
    MirrorMetric {
        name: "aegis_mirror_gossip_failures_total",
        help: "The calls to other mirrors that failed.",
        samples: |_, gossip| single(gossip.failures),
    },
    MirrorMetric {
        name: "aegis_mirror_gossip_sent_bytes_total",
        help: "The bytes of gossip that the mirror has sent.",
        samples: |_, gossip| single(gossip.bytes_sent),
    },
    MirrorMetric {
        name: "aegis_mirror_bans_total",
        help: "The neighbours that were banned because they sent something invalid.",
        samples: |_, gossip| single(gossip.bans),
    },
];

/// A time that is not known has no sample.
fn time(time: Option<Timestamp>) -> Samples {
    let seconds = time.and_then(|time| u64::try_from(time.as_second()).ok());
    seconds.map(single).unwrap_or_default()
}

/// The names of all metrics of a mirror.
pub fn metric_names() -> impl Iterator<Item = &'static str> {
    METRICS.iter().map(|metric| metric.name)
}

pub(crate) fn render(status: &MirrorStatus, gossip: &GossipStatus) -> String {
    let render = |metric: &MirrorMetric| metrics::render(metric.name, metric.help, (metric.samples)(status, gossip));
    METRICS.iter().map(render).chain([aegis_probes::process::render()]).collect()
}
